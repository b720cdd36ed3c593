// Tested by tests/checker/textbook/, which compares both models with a brute force.
#include "checker/textbook/textbook.hpp"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <vector>

#include "checker/history/parts.hpp"
#include "checker/support/assert.hpp"
#include "checker/textbook/steps.hpp"
#include "checker/validate/schedules.hpp"

namespace clio::textbook {
namespace {

/// The first committed read whose value contradicts the order of the steps, or kNoOp. A read fits if it returns the last committed write
/// before it, or a later write of a transaction that does not commit.
OpId read_of_another_version(const History& history) {
  std::vector<std::vector<ValueId>> fitting;  // by key
  fitting.reserve(history.key_count());
  for (std::size_t key = 0; key < history.key_count(); ++key) fitting.push_back({history.initial(id_at<KeyId>(key))});
  for (const OpId op : in_step_order(history, all_operations(history))) {
    std::vector<ValueId>& values = fitting[index(history.key(op))];
    const bool commits = history.status(op) == Status::ok;
    if (history.kind(op) != Kind::read) {
      if (commits) values.clear();
      values.push_back(history.value(op));
    } else if (commits && values.front() != history.value(op) &&
               std::ranges::find(std::views::reverse(values), history.value(op)) == values.rend()) {
      return op;
    }
  }
  return kNoOp;
}

}  // namespace

std::string not_applicable(const History& history) {
  if (!is_schedule(history))
    return "it is defined only for schedules, such as r1(A) w2(A) w1(A)" +
           std::string(history.transactional() ? "; use -m serializable" : "");
  const OpId read = read_of_another_version(history);
  if (read == kNoOp) return {};
  return "it assumes that each read returns the latest preceding write, but " + step_text(history, read) + " does not; use -m serializable";
}

Verdict decide(const History& history, const Model& model, const CheckOptions& options, const Recheck& check) {
  const auto start = std::chrono::steady_clock::now();
  if (std::string why = not_applicable(history); !why.empty()) return {.model = &model, .reason = std::move(why), .applies = false};
  const std::vector<OpId> steps = committed_steps(history);
  Verdict verdict = decide_by_conflicts(history, steps);
  if (model == kViewSerializable && verdict.answer == Answer::violated) verdict = decide_by_views(history, steps, options, check);
  verdict.model = &model;
  if (verdict.answer == Answer::satisfied) CLIO_ASSERT(validate::is_equivalent_order(history, model, verdict.witness));
  if (verdict.counterexample && model == kConflictSerializable)
    CLIO_ASSERT(validate::is_cycle_of_conflicts(history, verdict.counterexample->cycle));
  if (verdict.counterexample && !options.explain) {
    verdict.counterexample = Counterexample{.operations = verdict.counterexample->operations, .degraded = "not explained, as requested"};
  }
  verdict.spent = std::chrono::steady_clock::now() - start;
  return verdict;
}

}  // namespace clio::textbook
