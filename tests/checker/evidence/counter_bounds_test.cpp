// Read-your-writes and monotonic-reads of counters: where they apply, and what their counterexamples say. tests/oracle compares verdicts.

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "checker/check.hpp"
#include "checker/validate/validate.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

History counter_history(const std::string& lines) { return test::history_of("# object: counter\n" + lines); }

std::string said_of_counter(const Model& model, const std::string& lines) {
  const Verdict verdict = check(counter_history(lines), model);
  if (!verdict.counterexample) return verdict.answer == Answer::satisfied ? "satisfied" : verdict.reason;
  EXPECT_TRUE(verdict.counterexample->validated) << lines;
  return name_of(*verdict.counterexample) + ": " + verdict.counterexample->explanation;
}

TEST(CounterBounds, AReadHasToCountTheAddsOfItsSession) {
  EXPECT_EQ(said_of_counter(kReadYourWrites, "P1: A(c)1 A(c)5 R(c)3\nP2: A(c)3"),
            "read-your-writes-violation: P1 read 3 after it had itself added 5. No addition lowers the counter.");
  EXPECT_EQ(said_of_counter(kReadYourWrites, "P1: A(c)-2 R(c)0"),
            "read-your-writes-violation: P1 read 0 after it had itself added -2. No addition raises the counter.");
  EXPECT_EQ(said_of_counter(kReadYourWrites, "P1: A(c)2? R(c)0 R(c)2"), "satisfied");
  EXPECT_EQ(said_of_counter(kMonotonicReads, "P1: A(c)2 R(c)0"), "satisfied");
}

TEST(CounterBounds, TheReadsOfASessionDoNotGoBack) {
  EXPECT_EQ(said_of_counter(kMonotonicReads, "P1: A(c)1 A(c)2\nP2: R(c)3 R(c)1"),
            "non-monotonic-read: P2 read 1 after it had read 3. No addition lowers the counter.");
  EXPECT_EQ(said_of_counter(kMonotonicReads, "P1: A(c)-1 A(c)-2\nP2: R(c)-1 R(c)-3"), "satisfied");
  EXPECT_EQ(said_of_counter(kReadYourWrites, "P1: A(c)1 A(c)2\nP2: R(c)3 R(c)1"), "satisfied");
}

TEST(CounterBounds, AReadStaysWithinWhatTheAddsCanGive) {
  for (const Model* model : {&kReadYourWrites, &kMonotonicReads}) {
    EXPECT_EQ(said_of_counter(*model, "P1: R(c)3 A(c)2\nP2: A(c)1"),
              "thin-air-read: P1 read 3, but the counter started at 0, and only 1 can have been added before the read.");
    EXPECT_EQ(said_of_counter(*model, "P1: R(c)-1\nP2: A(c)1"),
              "thin-air-read: P1 read -1 (line 2), but the counter started at 0, and no addition lowers it.");
  }
}

TEST(CounterBounds, NeedOneSignForEachKey) {
  EXPECT_EQ(said_of_counter(kReadYourWrites, "P1: A(c)1 A(c)0 A(d)-1 R(c)1 R(d)-1"), "satisfied");
  EXPECT_EQ(said_of_counter(kReadYourWrites, "P1: A(c)1 A(c)-1? R(c)1"),
            "the counter \"c\" has both positive and negative adds, so a read "
            "does not reveal which adds it saw; this model needs all adds to have the same sign");
  EXPECT_EQ(said_of_counter(kMonotonicWrites, "P1: A(c)1"), "it is not defined for a counter");
  EXPECT_EQ(said_of_counter(kReadYourWrites, "P1: [A(c)1 R(c)1]"), "it is not defined for transactions on a counter");
}

TEST(CounterBounds, TheValidatorWantsEveryAddIfAReadIsTooLarge) {
  const History history = counter_history("P1: A(c)1\nP2: A(c)2\nP3: R(c)4");
  EXPECT_EQ(validate_counterexample(history, kReadYourWrites, std::vector{test::op(0), test::op(1), test::op(2)}), Confirmation::confirmed);
  EXPECT_EQ(validate_counterexample(history, kReadYourWrites, std::vector{test::op(0), test::op(2)}), Confirmation::refuted);
}

}  // namespace
}  // namespace clio
