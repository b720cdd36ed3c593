// The validator accepts right proofs of single reads and refuses each kind of wrong one.
#include "checker/validate/read_proofs.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

using validate::Addend;
using validate::ReadProofs;

/// Whether the last operation is proved at its call.
bool accepts(const std::string& text, OpId source = kNoOp, const std::vector<Addend>& addends = {}) {
  const History history = history_of(text);
  const OpId read = op(history.size() - 1);
  return ReadProofs(history).check({.read = read, .instant = history.call(read), .source = source, .addends = addends}).empty();
}

TEST(ReadProofs, OfARegisterNeedASourceThatWasNotOverwritten) {
  EXPECT_TRUE(accepts("P1: W(x)1 W(x)2 R(x)2", op(1)));
  EXPECT_TRUE(accepts("P1: W(x)1 W(x)2? R(x)1", op(0)));
  EXPECT_FALSE(accepts("P1: W(x)1 W(x)2 R(x)1", op(0)));
  EXPECT_FALSE(accepts("P1: W(x)1 W(x)2 R(x)1", op(1)));
  EXPECT_FALSE(accepts("P1: W(y)1 R(x)1", op(0)));
  EXPECT_FALSE(accepts("P1: W(x)1! R(x)1", op(0)));
  EXPECT_FALSE(accepts("P1: W(x)1 R(x)-"));
}

TEST(ReadProofs, OfACounterUseEachOpenAdditionOnce) {
  const std::string text = "# object: counter\nP1: A(c)1 A(c)2? ";
  EXPECT_TRUE(accepts(text + "R(c)3", kNoOp, {{2, 1}}));
  EXPECT_FALSE(accepts(text + "R(c)3"));
  EXPECT_FALSE(accepts(text + "R(c)5", kNoOp, {{2, 2}}));
  EXPECT_FALSE(accepts(text + "R(c)5", kNoOp, {{2, 1}, {2, 1}}));
  EXPECT_FALSE(accepts(text + "R(c)2", kNoOp, {{1, 1}}));
}

TEST(ReadProofs, OfSetsAndListsShowWhatMustBeThere) {
  EXPECT_TRUE(accepts("# object: set\nP1: A(s)1 A(s)2? R(s)[1]"));
  EXPECT_FALSE(accepts("# object: set\nP1: A(s)1 A(s)2? R(s)[2]"));
  EXPECT_FALSE(accepts("# object: set\nP1: A(s)1 R(s)[1,3]"));
  EXPECT_FALSE(accepts("# object: set\nP1: A(s)1 A(s)2 R(s)[1,1]"));
  EXPECT_TRUE(accepts("# object: list\nP1: A(l)1 A(l)2 R(l)[1,2]"));
  EXPECT_FALSE(accepts("# object: list\nP1: A(l)1 A(l)2 R(l)[2,1]"));
}

TEST(ReadProofs, MustCoverEveryReadWithinItsInterval) {
  const History history = history_of("# object: set\nP1: A(s)1 R(s)[]");
  ReadProofs proofs(history);
  EXPECT_EQ(proofs.check({.read = op(1), .instant = history.call(op(0))}),
            "operation 1 has a linearization point that is not between its call and its return");
  EXPECT_EQ(proofs.check(sub_history(history, std::vector{op(1)}), std::vector{op(0)}), "an update of key \"s\" is missing from the proof");
  EXPECT_EQ(proofs.check_complete(), "operation 1 is a successful read, but the witness does not explain its result");
}

TEST(CounterWentBack, OnlyIfNoAdditionMovesItThatWay) {
  const auto went_back = [](const std::string& text) {
    return validate::counter_went_back(history_of("# object: counter\n" + text), op(1), op(2));
  };
  EXPECT_TRUE(went_back("P1: A(c)1? R(c)1 R(c)0"));
  EXPECT_FALSE(went_back("P1: A(c)1? R(c)0 R(c)1"));
  EXPECT_FALSE(went_back("P1: A(c)1? R(c)1 R(c)0 A(c)-1?"));
  EXPECT_FALSE(went_back("P1: A(c)1? R(c)1\nP2:        R(c)0"));
}

TEST(ImpossibleSum, IsConfirmedOnlyIfNoChoiceGivesIt) {
  const auto confirmation = [](const std::string& read) {
    return validate::confirm_impossible_sum(history_of("# object: counter\nP1: A(c)1 A(c)2? A(c)4? " + read), op(3));
  };
  EXPECT_EQ(confirmation("R(c)0"), Confirmation::confirmed);
  EXPECT_EQ(confirmation("R(c)4"), Confirmation::confirmed);
  EXPECT_EQ(confirmation("R(c)5"), Confirmation::refuted);
}

}  // namespace
}  // namespace clio::test
