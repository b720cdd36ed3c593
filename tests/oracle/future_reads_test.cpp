// Whether a model needs a read from the future, against the reference on the same history with such reads forbidden.

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "checker/check.hpp"
#include "checker/dispatch/decide_models.hpp"
#include "tests/oracle/bounds.hpp"
#include "tests/oracle/random_history.hpp"
#include "tests/oracle/random_transactions.hpp"
#include "tests/oracle/reference_transactions.hpp"
#include "tests/support/histories.hpp"

namespace clio::oracle {
namespace {

/// Moves one process far ahead in time, so that what it writes lies in the future of the others.
Plan with_a_late_process(Plan plan, Dice& dice) {
  const int process = plan.steps[dice.below(plan.steps.size())].process;
  const auto delay = static_cast<Time>(dice.between(0, 30));
  for (Step& step : plan.steps) {
    if (step.process == process) step.call += delay, step.response += step.status == Status::unknown ? 0 : delay;
  }
  return plan;
}

/// Returns how many models need such a read.
int expect_agreement(const Plan& plan) {
  const History history = history_of(plan), in_time = with_reads_in_time(history_of(plan));
  std::vector<const Model*> models;
  for (const Verdict& verdict : classify(history, {.explain = false})) {
    const bool reference_knows_sources = plan.object == Object::register_ || *verdict.model != kCache;
    if (verdict.answer == Answer::satisfied && verdict.model->change == Change::none && reference_knows_sources)
      models.push_back(verdict.model);
  }
  const std::vector<Verdict> told = check(history, models, {.explain = false, .future_reads = FutureReads::told});
  const std::vector<Verdict> staged = decide_models(BaseRelations(in_time), models, {.explain = false}, 0);
  int needed = 0;
  for (std::size_t m = 0; m < models.size(); ++m) {
    const Model& model = *models[m];
    SCOPED_TRACE(std::string(model.id) + " on\n" + show(plan));
    const bool holds = satisfied_by_definition(in_time, plan.object != Object::register_ && model == kSequential ? kSerializable : model);
    const Verdict strict = check(history, model, {.future_reads = FutureReads::forbidden});
    EXPECT_EQ(told[m].answer, Answer::satisfied);
    if (plan.object == Object::list && (strict.answer == Answer::unknown || staged[m].answer == Answer::unknown))
      continue;  // repeated values
    EXPECT_EQ(strict.answer, holds ? Answer::satisfied : Answer::violated) << strict.reason;
    EXPECT_EQ(staged[m].answer, strict.answer) << staged[m].engine;
    EXPECT_EQ(told[m].future_read, holds ? FutureRead::not_needed : FutureRead::needed);
    if (!strict.counterexample) continue;
    ++needed;
    EXPECT_FALSE(strict.counterexample->disputed) << strict.counterexample->degraded;
  }
  return needed;
}

TEST(FutureReads, AreNeededExactlyWhereTheReferenceSaysSo) {
  for (const Object object : {Object::register_, Object::set, Object::list}) {
    Dice dice(seed_of_share(0xF07));
    int needed = 0;
    for (std::uint64_t left = random_count(object == Object::register_ ? 1'500 : 500, 20'000); left > 0 && !HasFailure(); --left) {
      const Plan plan = left % 3 == 0 ? random_transactions(dice, {.object = object, .transactions_max = 4})
                                      : random_plan(dice, {.object = object, .steps_min = 4, .steps_max = 7});
      if (plan.timed) needed += expect_agreement(with_a_late_process(plan, dice));
    }
    EXPECT_GT(needed, 50) << name_of(object);
  }
}

TEST(FutureReads, OfObjectsWithoutSourcesAreFoundAnswerByAnswer) {
  for (const std::string object : {"counter\nP1: R(c)1\nP2:         A(c)1", "text\nP1: R(t)a\nP2:         A(t)a",
                                   "queue\nP1: Q(q)1\nP2:         E(q)1", "stack\nP1: O(s)1\nP2:         U(s)1"}) {
    const History history = test::history_of("# object: " + object);
    const Verdict told = check(history, kSequential, {.future_reads = FutureReads::told});
    EXPECT_EQ(told.answer, Answer::satisfied) << object;
    EXPECT_EQ(told.future_read, FutureRead::needed) << object;
    EXPECT_EQ(check(history, kSequential, {.future_reads = FutureReads::forbidden}).answer, Answer::violated) << object;
  }
  const History lagging = test::history_of("# object: counter\nP1: A(c)1\nP2:         R(c)0 R(c)1");
  EXPECT_EQ(check(lagging, kSequential, {.future_reads = FutureReads::told}).future_read, FutureRead::not_needed);
}

TEST(FutureReads, AreKnownWhenAVerdictIsFirstTold) {
  const History history = test::history_of("P1: W(x)1 R(x)-\nP2:                 D(x)");
  std::vector<FutureRead> told;
  const auto note = [&](const Verdict& verdict) { told.push_back(verdict.future_read); };
  static_cast<void>(check(history, std::vector{&kReadYourWrites, &kMonotonicReads}, {.decided = note, .future_reads = FutureReads::told}));
  EXPECT_EQ(told, (std::vector{FutureRead::needed, FutureRead::not_needed}));
  EXPECT_EQ(check(history, kReadYourWrites).future_read, FutureRead::not_needed) << "nobody asked";
}

}  // namespace
}  // namespace clio::oracle
