// The sentences about cycles and impossible reads of registers, and of transactions over registers, lists and sets.

#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>
#include <string>

#include "checker/explain/headline.hpp"
#include "checker/explain/sentence.hpp"
#include "tests/checker/evidence/brute.hpp"
#include "tests/checker/evidence/random_transactions.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

struct HeadlineExample {
  const Model* model;
  const char* history;
  const char* explanation;
};

void expect_headlines(std::initializer_list<HeadlineExample> examples, const Decide& decide) {
  for (const HeadlineExample& example : examples) {
    const History history = history_of(example.history);
    EXPECT_EQ(explain(history, *example.model, participants_of(history), decide, {}).explanation, example.explanation) << example.history;
  }
}

TEST(VersionHeadlines, SayWhyAReadShouldHaveSeenAWrite) {
  expect_headlines(
      {{&kLinearizable, "P1: W(x)6 W(x)7\nP2:             R(x)6", "P2 read 6 after P1 had written the newer 7."},
       {&kLinearizable, "P1: W(x)1\nP2: W(y)2\nP3:       R(x)-", "P3 found no value in x (line 3) after P1 had written 1 (line 1)."},
       {&kLinearizable, "P1: W(x)1 D(x)\nP2:            R(x)1", "P2 read 1 after P1 had deleted x."},
       {&kReadYourWrites, "P1: W(x)1 R(x)-", "P1 found no value after it had written 1."},
       {&kSequential, "P1: W(x)1 W(x)2\nP2:             R(x)2 R(x)1", "P2 read 1 after it had read the newer 2."},
       {&kCausal, "P1: W(x)1\nP2: R(x)1 W(y)2\nP3: R(y)2 R(x)-",
        "P3 found no value in x after it had read 2 from y. P2 had read 1 from x before it wrote 2 to y."},
       {&kCausal, "P1: W(x)1\nP2: R(x)1 W(y)2\nP3: R(y)2 W(z)3\nP4: R(z)3 R(x)-",
        "P4 found no value in x after it had read 3 from z. P3's write of 3 to z came after P1's write of 1 to x, because of "
        "dependencies through P2, which read 1 from x."}},
      decide_by_search);
}

TEST(VersionHeadlines, NameBothSidesOfACycle) {
  expect_headlines(
      {{&kSequential, "P1: W(x)1 R(y)-\nP2: W(y)2 R(x)-",
        "P1 wrote 1 to x and found no value in y; P2 wrote 2 to y and found no value in x. Each missed the other's write."},
       {&kSequential, "P1: W(x)1\nP2: W(y)2\nP3: R(x)1 R(y)-\nP4: R(y)2 R(x)-",
        "P3 saw P1's write of 1 to x but not P2's write of 2 to y. P4 saw the second but not the first."},
       {&kSequential, "P1: W(x)0\nP2:       C(x)0>1\nP3:       C(x)0>2",
        "P2 replaced 0 with 1 (line 2), and P3 replaced the same 0 with 2 (line 3)."},
       {&kSequential, "P1: W(x)1 R(x)2\nP2: W(x)2 R(x)1", "P1 read 2 after it had written 1, but P2 read 1 after it had written 2."},
       {&kSequential, "P1: W(x)1 R(y)-\nP2: W(y)2 R(z)-\nP3: W(z)3 R(x)-",
        "P1 missed P2's write of 2 to y, and P3 missed P1's write of 1 to x. No single order allows these two results and 1 similar "
        "result."},
       {&kLinearizable, "P1: R(x)1\nP2:       W(x)1", "P1 read 1 (line 1) before P2's write of 1 (line 2) began."},
       {&kWeakCausal, "P1: R(x)1 W(y)2\nP2: R(y)2 W(x)1",
        "P2 read 2 from y, and P1 read 1 from x. Each saw the other's write before making its own."}},
      decide_by_search);
}

TEST(VersionHeadlines, TellTheAnomaliesOfTransactions) {
  expect_headlines(
      {{&kSerializable, "P1: [R(x)- W(x)1]\nP2: [R(x)- W(x)2]",
        "P1 (line 1) and P2 (line 2) both read x as empty, both wrote it, and both committed."},
       {&kReadAtomic, "P1: [W(x)1 W(y)2]\nP2: [R(x)- R(y)2]",
        "P2's transaction (line 2) read 2 from y but found no value in x. P1 wrote 1 to x and 2 to y in one transaction (line 1)."},
       {&kReadAtomic, "P1: [W(x)1 W(y)1]\nP2: [W(x)2 W(y)2]\nP3: [R(x)1 R(y)2]",
        "P3's transaction (line 3) read 1 from x and read 2 from y. P1 (line 1) and P2 (line 2) each changed both keys in one transaction, "
        "so the reader saw only half of each transaction."},
       {&kReadAtomic, "P1: W(x)1\nP2: W(x)2\nP3: [R(x)1 R(x)2]",
        "P3's transaction (line 3) read x twice: first it read 1, then it read 2."},
       {&kSerializable, "# object: list\nP1: [A(x)1 A(y)3]\nP2: [A(x)2 A(y)4]\nP3: [R(x)[1,2] R(y)[4,3]]",
        "The appends of P2 (line 3) and P1 (line 2) took effect in opposite orders: P3 found 4 before 3 in y (line 4), but P3 found 1 "
        "before 2 in x (line 4)."}},
      decide_transactions);
}

TEST(VersionHeadlines, NameTheElementOfAnImpossibleRead) {
  expect_headlines({{&kSerializable, "P1: [W(x)1]\nP2: [R(x)5]", "P2 read 5 (line 2), but nobody wrote 5."},
                    {&kSerializable, "# object: list\nP1: [A(l)1]\nP2: [R(l)[1,700000000000]]",
                     "P2 found 700000000000 (line 3), but nobody appended 700000000000."},
                    {&kSerializable, "# object: list\nP1: [A(l)1]\nP2: [A(l)2]!\nP3: [R(l)[1,2]]",
                     "P3 found 2 (line 4), but only P2 appended 2 (line 3), and that transaction failed."},
                    {&kSerializable, "# object: list\nP1: [A(l)1]\nP2: [A(l)2]\nP3: [R(l)[1,2,2]]",
                     "P3's read (line 4) shows 2 twice; it was appended once (line 3)."},
                    {&kSerializable, "# object: list\nP1: [A(l)1 A(l)2]\nP2: [A(l)3]\nP3: [R(l)[1,3,2]]",
                     "P3's read (line 4) has 3 between 1 and 2, though P1 appended those two in one transaction (line 2)."},
                    {&kSerializable, "# object: list\nP1: [A(l)1]\nP2: [A(l)2]\nP3: [A(l)3]\nP4: [R(l)[1,2]]\nP5: [R(l)[1,3]]",
                     "P5's read (line 6) has 3 after 1, but P4's read (line 5) has 2 at that position."},
                    {&kSerializable, "# object: list\nP1: [A(l)1 A(l)2 R(l)[2,1]]",
                     "P1's read (line 2) has 1 where 2 was expected. The list should end with the transaction's own appends, in order."}},
                   decide_transactions);
}

TEST(VersionHeadlines, NameAPartOfALongCycleAndShowAllOfIt) {
  const Counterexample found =
      explained(history_of("P1: W(a)1 R(b)-\nP2: W(b)2 R(c)-\nP3: W(c)3 R(d)-\nP4: W(d)4 R(e)-\nP5: W(e)5 R(a)-\n"), kSequential);
  EXPECT_EQ(found.explanation,
            "P1 missed P2's write of 2 to b, and P5 missed P1's write of 1 to a. No single order allows these two results and 3 similar "
            "results.");
  EXPECT_EQ(found.blamed, OpId{9});
  EXPECT_EQ(found.shown, found.operations);
}

TEST(VersionHeadlines, BlameAnAbortedReadAndShowTheFailedWrite) {
  const Counterexample found = explained(history_of("P1: W(x)1!\nP2:        R(x)1"), kLinearizable);
  EXPECT_EQ(found.blamed, OpId{1});
  EXPECT_EQ(found.shown, (std::vector{OpId{0}, OpId{1}}));
}

/// P1 writes 34 and then 14 at n0. P2 reads 34 at n1, 1.7 million ticks later.
History stale_read_at_a_replica(Header header) {
  HistoryBuilder builder(std::move(header));
  builder.set_timed(true);
  const auto add = [&](Kind kind, int value, Time call, std::uint32_t line) {
    const bool reads = kind == Kind::read;
    builder.add({.kind = kind,
                 .process = builder.process(reads ? "P2" : "P1"),
                 .key = builder.key("k"),
                 .value = builder.value(value),
                 .call = call,
                 .response = call + 10,
                 .node = builder.node(reads ? "n1" : "n0"),
                 .line = line});
  };
  add(Kind::write, 34, 0, 37);
  add(Kind::write, 14, 20, 40);
  add(Kind::read, 34, 1'700'030, 42);
  return std::move(builder).build().value();
}

TEST(VersionHeadlines, GiveReplicasAndDifferencesOfTime) {
  const Counterexample found = explained(stale_read_at_a_replica({.time_unit = {.exponent = -9}}), kLinearizable);
  EXPECT_EQ(found.explanation, "P2 read 34 at n1 (line 42), 1.7 ms after n0 had acknowledged the newer 14 (line 40).");
  EXPECT_EQ(found.proof,
            "P1 W(k)34 (line 37) returned 10 ns before P1 W(k)14 (line 40) was called.\n"
            "P1 W(k)14 came before P1 W(k)34, because P1 W(k)14 returned 1.7 ms before P2 R(k)34 was called, and yet P2 read 34.\n"
            "That is a cycle: P1 W(k)34 -> P1 W(k)14 -> P1 W(k)34.");
}

TEST(VersionHeadlines, LeaveStampsToTheProofAndOnlyWhereTheyAreTimes) {
  const Counterexample stamped = explained(stale_read_at_a_replica({}), kLinearizable);
  EXPECT_EQ(stamped.explanation, "P2 read 34 at n1 (line 42) after n0 had acknowledged the newer 14 (line 40).");
  EXPECT_NE(stamped.proof.find("t=1700030"), std::string::npos) << stamped.proof;
  const Counterexample ordered = explained(stale_read_at_a_replica({.order_for_times = "it has no times"}), kLinearizable);
  EXPECT_NE(ordered.proof.find("P1 W(k)14 returned before P2 R(k)34 was called"), std::string::npos) << ordered.proof;
}

/// Checks the words for the contradiction in a violated history. Returns whether there is one.
bool expect_words_for_contradiction(const History& history, const Model& model, const Decide& decide) {
  const Limits limits;
  Budget budget(limits);
  if ((model.needs_times && !history.timed()) || decide(history, model, budget).answer != Answer::violated) return false;
  const std::vector<OpId> operations = explain(history, model, participants_of(history), decide, limits).operations;
  const Core core(history, model, operations);
  const std::optional<Contradiction> contradiction = find_contradiction(core, budget);
  if (!contradiction) return false;
  const Case at(core, contradiction->sources);
  const Words words = Words(history, operations).with_keys();
  const std::string headline = headline_of(at, *contradiction, words, kNoOp).text;
  SCOPED_TRACE(std::string(model.id) + ": " + headline + "\n" + show_transactions(history));
  EXPECT_TRUE(std::ranges::any_of(operations, [&](OpId op) { return headline.contains(words.process(op)); }));
  EXPECT_LE(std::count(headline.begin(), headline.end(), '.'), 1);
  const bool names_more_reads = headline.contains("; the violation also ");
  EXPECT_LT(std::count(headline.begin(), headline.end(), ' '), names_more_reads ? 75 : 50);
  for (const char* unwanted : {"(op ", "t=", "R(", "W(", "  ", "Suppose"}) EXPECT_EQ(headline.find(unwanted), std::string::npos);
  std::istringstream proof(sentence_of(at, *contradiction, words));
  for (std::string line; std::getline(proof, line);) EXPECT_TRUE(line.ends_with('.') && line.front() >= 'A' && line.front() <= 'Z') << line;
  return true;
}

TEST(VersionHeadlines, NameAProcessInEveryContradictionOfRegisters) {
  oracle::Dice dice(random_seed(371));
  std::size_t told = 0;
  for (std::size_t i = 0; i < random_count(500); ++i) {
    const History history = oracle::history_of(oracle::random_plan(dice, {.object = Object::register_, .steps_min = 4, .steps_max = 9}));
    for (const Model* model : operation_models()) told += expect_words_for_contradiction(history, *model, decide_by_search) ? 1 : 0;
  }
  EXPECT_GT(told, 100u);
}

TEST(VersionHeadlines, NameAProcessInEveryContradictionOfTransactions) {
  for (const Object object : {Object::register_, Object::list, Object::set}) {
    oracle::Dice dice(random_seed(372 + static_cast<std::uint64_t>(object)));
    std::size_t told = 0;
    for (std::size_t i = 0; i < random_count(500); ++i) {
      const History history = random_transactions(dice, {.object = object, .transactions_max = 5});
      for (const Model* model : transaction_models()) {
        if (judged(history, *model)) told += expect_words_for_contradiction(history, *model, decide_transactions) ? 1 : 0;
      }
    }
    EXPECT_GT(told, 50u) << name_of(object);
  }
}

}  // namespace
}  // namespace clio::test
