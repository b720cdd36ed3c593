// The sentence that each explanation begins with: what went wrong, as one says it to a colleague. Further examples stand in the
// transcripts.

#include <gtest/gtest.h>

#include "checker/check.hpp"
#include "tests/checker/evidence/brute.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

std::string first_sentence(const std::string& explanation) {
  const std::size_t stop = explanation.find(". ");
  return stop == std::string::npos ? explanation : explanation.substr(0, stop + 1);
}

struct Told {
  const char* sentence;
  const Model* model;
  const char* history;
};

const Told kTold[] = {
    {"P2 acquired m (line 3) while P1 still held it (line 2).", &kLinearizable, "# object: mutex\nP1: L(m)\nP2: L(m)"},
    {"P2 dequeued 12 ahead of 11, though 12 was enqueued after 11.", &kLinearizable,
     "# object: queue\nP1: E(q)11 E(q)12\nP2:               Q(q)12 Q(q)11"},
    {"P2 popped 1 from below 2, which had been pushed on top of it.", &kLinearizable,
     "# object: stack\nP1: U(s)1 U(s)2\nP2:             O(s)1"},
    {"P2 dequeued 1 (line 3), and so did P3 (line 4).", &kCache, "# object: queue\nP1: E(q)1\nP2: Q(q)1\nP3: Q(q)1"},
};

TEST(Headlines, SayWhatWentWrong) {
  for (const Told& told : kTold)
    EXPECT_EQ(first_sentence(explained(history_of(told.history), *told.model).explanation), told.sentence) << told.history;
}

TEST(Headlines, AreTheWholeExplanationWhereThereIsNothingToAdd) {
  EXPECT_EQ(explained(history_of("# object: queue\nP1: Q(q)5"), kSequential).explanation,
            "P1 dequeued 5 (line 2), but nobody had enqueued it.");
}

/// Conclusions belong into the chain of reasons, which follows.
TEST(Headlines, SayOnlyWhereNobodyElseTriedToWriteTheValue) {
  const Verdict verdict = check(history_of("P1: W(x)5!\nP2:        C(x)9>5?\nP3:                 R(x)5"), kLinearizable);
  ASSERT_TRUE(verdict.counterexample);
  EXPECT_EQ(verdict.counterexample->explanation, "P3 read 5 (line 3), but P1's write of 5 (line 1) failed.");
}

TEST(Headlines, BeginEveryExplanationAndAreShort) {
  for (const Object object : kObjects) {
    oracle::Dice dice(random_seed(91 + static_cast<std::uint64_t>(object)));
    for (std::size_t i = 0; i < random_count(100); ++i) {
      const History history = oracle::history_of(oracle::random_plan(dice, {.object = object, .steps_min = 4, .steps_max = 9}));
      for (const Model* model : {&kLinearizable, &kSequential, &kCausal}) {
        if ((model->needs_times && !history.timed()) || (model->judged != Judged::any_object && object != Object::register_)) continue;
        if (validate_counterexample(history, *model, participants_of(history)) != Confirmation::confirmed) continue;
        const std::string explanation = explained(history, *model).explanation;
        const std::string sentence = first_sentence(explanation);
        EXPECT_EQ(sentence.find("came before"), std::string::npos) << explanation;
        EXPECT_EQ(sentence.find("Suppose"), std::string::npos) << explanation;
      }
    }
  }
}

}  // namespace
}  // namespace clio::test
