// docs/semantics.md, "Partial logs".
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "checker/check.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/relations/assumed_writes.hpp"
#include "tests/oracle/random_history.hpp"
#include "tests/oracle/random_replicas.hpp"
#include "tests/oracle/random_versions.hpp"
#include "tests/oracle/reference_evaluator.hpp"

namespace clio::oracle {
namespace {

bool names_a_value(const History& history, OpId op) { return history.kind(op) != Kind::read; }
bool may_have_written(const History& history, OpId op) {
  return names_a_value(history, op) && history.status(op) != Status::fail && (history.status(op) == Status::unknown || history.success(op));
}

bool has_new_value(const History& whole, OpId update) {
  const auto has_same = [&](OpId op) {
    return op != update && names_a_value(whole, op) && whole.key(op) == whole.key(update) && whole.value(op) == whole.value(update);
  };
  return whole.value(update) != kNull && whole.value(update) != whole.initial(whole.key(update)) &&
         first_operation(whole, has_same) == kNoOp;
}

bool meets_assumptions(const History& whole, const SubHistory& piece, const History& completed) {
  const History& log = piece.history;
  const bool has_deadline = completed.header().partial == Partial::start && log.timed();
  const auto is_judged_by_versions = [&](KeyId key) {  // it shows a delete, so its missing updates may be anything
    const auto deletes_it = [&](OpId op) {
      return whole.key(op) == key && whole.kind(op) == Kind::erase && whole.status(op) == Status::ok;
    };
    return whole.header().version_order && std::ranges::any_of(piece.origin, deletes_it);
  };
  const auto breaks_one = [&](OpId op) {
    if (std::ranges::binary_search(piece.origin, op) || !may_have_written(whole, op)) return false;
    if (has_deadline && whole.response(op) > std::ranges::min(log.columns().call.all()) + longest_latency(log)) return true;
    return !completed.header().assumed->may_repeat && !has_new_value(whole, op) && !is_judged_by_versions(whole.key(op));
  };
  const std::vector<OpId> finals = final_reads(whole).reads;
  const auto is_truly_final = [&](OpId read) { return std::ranges::contains(finals, piece.origin[index(read)]); };
  return first_operation(whole, breaks_one) == kNoOp && std::ranges::all_of(final_reads(log).reads, is_truly_final);
}

class PartialLogs : public testing::Test {
 protected:
  /// Cuts the history in both ways, and checks the pieces against each model that the whole satisfies.
  void cut(const History& whole) {
    if (whole.empty() || whole.transactional()) return;
    std::vector<const Model*> models(operation_models().begin(), operation_models().end());
    models.insert(models.end(), {&kRegular, &kBoundedStaleness, &kEventual});
    std::erase_if(models, [&](const Model* model) { return check(whole, *model, {.explain = false}).answer != Answer::satisfied; });
    for (const Partial partial : {Partial::start, Partial::writes}) {
      const OpId first = id_at<OpId>(dice_.below(whole.size()));
      std::vector<OpId> kept = all_operations(whole);
      std::erase_if(kept, [&](OpId op) {
        return partial == Partial::writes ? dice_.chance(30) : whole.timed() ? whole.call(op) < whole.call(first) : op < first;
      });
      const SubHistory piece = sub_history(whole, kept);
      const History completed = with_assumed_writes(piece.history, partial);
      if (kept.empty() || !meets_assumptions(whole, piece, completed)) continue;
      for (const Model* model : models) {
        const Verdict verdict = check(completed, *model);
        ASSERT_NE(verdict.answer, Answer::violated)
            << model->id << " under " << name_of(partial) << ", case " << cases_ << ": " << verdict.counterexample->explanation;
        if (check(piece.history, *model, {.explain = false}).answer == Answer::violated) ++excused_[model->id];
      }
    }
    ++cases_;
  }

  Dice dice_{144};
  int cases_ = 0;
  std::map<std::string_view, int> excused_;  // pieces that are violated as complete logs
};

TEST_F(PartialLogs, OfAValidHistoryAreNeverViolated) {
  for (int i = 0; i < 3'000 && !HasFailure(); ++i) cut(history_of(random_plan(dice_, {.steps_min = 6, .steps_max = 14})));
  for (int i = 0; i < 3'000 && !HasFailure(); ++i) cut(random_replicated_history(dice_, {.steps_min = 6, .steps_max = 14}));
  for (const Model* model : operation_models()) EXPECT_GT(excused_[model->id], 50) << model->id;
  for (const Model* model : {&kRegular, &kBoundedStaleness, &kEventual}) EXPECT_GT(excused_[model->id], 50) << model->id;
}

TEST_F(PartialLogs, OfAValidHistoryWithVersionsAreNeverViolated) {
  for_random_plans(6'000, [&](const Plan& plan) {
    if (!HasFailure()) cut(declared(plan));
  });
  EXPECT_GT(excused_[kSequential.id], 10) << "the smoke test runs only a share of the plans";
}

TEST_F(PartialLogs, NeedNoSessionForEachOldValue) {
  Plan plan{.timed = true};
  for (int key = 0; key < 100; ++key)
    plan.steps.push_back({.kind = Kind::read, .key = key, .value = 7, .call = Time{2} * key, .response = Time{2} * key + 1});
  const History completed = with_assumed_writes(history_of(plan), Partial::start);
  EXPECT_EQ(completed.header().assumed->writes, 100U);
  EXPECT_EQ(completed.process_count(), 2U);
}

/// The definition: tries every set of missing writes that the declaration allows, each by a client of its own.
bool some_completion_satisfies(Plan plan, const Model& model, const Step& missing, const std::vector<std::pair<int, int>>& candidates,
                               std::size_t next = 0) {
  if (next == candidates.size()) return Reference(history_of(plan)).satisfies(model);
  if (some_completion_satisfies(plan, model, missing, candidates, next + 1)) return true;
  Step write = missing;
  std::tie(write.key, write.value) = candidates[next];
  write.kind = write.value == 0 ? Kind::erase : Kind::write;
  write.process = 100 + static_cast<int>(next);
  plan.steps.insert(plan.steps.begin(), write);
  return some_completion_satisfies(plan, model, missing, candidates, next + 1);
}

TEST_F(PartialLogs, AreJudgedAsDefined) {
  std::map<Answer, int> answers;
  for (int i = 0; i < 3'000; ++i) {
    Plan plan = random_plan(dice_, {.steps_min = 4, .steps_max = 7});
    std::erase_if(plan.steps, [&](const Step& step) {
      return (step.kind != Kind::read && dice_.chance(50)) || (step.kind == Kind::cas && (step.status == Status::unknown || !step.success));
    });
    if (plan.steps.empty()) continue;
    const History log = history_of(plan);
    const Partial partial = i % 2 == 0 ? Partial::start : Partial::writes;
    const History completed = with_assumed_writes(log, partial);
    const Assumed& assumed = *completed.header().assumed;
    if (!assumed.untested.empty()) continue;

    std::vector<std::pair<int, int>> candidates;  // a key and a value
    for (const Step& step : plan.steps) {
      if (step.kind != Kind::read && step.kind != Kind::cas) continue;
      const int seen = step.kind == Kind::cas ? step.expected : step.value;
      const auto has_it = [&](const Step& other) {
        return (other.kind == Kind::cas ? other.status == Status::ok : other.kind != Kind::read) && other.key == step.key &&
               other.value == seen;
      };
      const bool is_new =
          seen != plan.initial && std::ranges::none_of(plan.steps, has_it) && !std::ranges::contains(candidates, std::pair(step.key, seen));
      if (assumed.may_repeat || is_new) candidates.emplace_back(step.key, seen);
    }
    if (candidates.size() + plan.steps.size() > 10) continue;
    Step missing{.status = Status::unknown, .call = std::ranges::min(plan.steps, {}, &Step::call).call};
    if (partial == Partial::start && plan.timed) missing.status = Status::ok, missing.response = missing.call + longest_latency(log);

    for (const Model* model : operation_models()) {
      if ((model->needs_times && !plan.timed) || (assumed.may_repeat && !model->needs_times)) continue;
      const Answer answer = check(completed, *model).answer;
      ++answers[answer];
      ASSERT_EQ(answer, some_completion_satisfies(plan, *model, missing, candidates) ? Answer::satisfied : Answer::violated)
          << model->id << " under " << name_of(partial) << "\n"
          << show(plan);
    }
  }
  EXPECT_GT(answers[Answer::satisfied], 3'000);
  EXPECT_GT(answers[Answer::violated], 200);
}

}  // namespace
}  // namespace clio::oracle
