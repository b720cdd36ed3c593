// Tested by tests/checker/evidence/views_test.cpp.
#include "checker/witnesses/validated_views.hpp"

#include <utility>

#include "checker/budget/limit_reached.hpp"
#include "checker/engines/causal/source_search.hpp"
#include "checker/history/parts.hpp"
#include "checker/support/assert.hpp"
#include "checker/validate/validate.hpp"
#include "checker/witnesses/view_builder.hpp"

namespace clio {

void validate_views(const History& history, ProcessViews& views, const Limits& limits) {
  Budget budget(limits);
  WitnessCheck result;
  try {
    if (!views.witness.agreed.empty())
      result = check_witness(history, *views.model, views.witness.agreed, views.witness.sources, limits.jobs, &budget);
    if (result.wrong.empty()) result.wrong = validate::wrong_views(history, *views.model, views.witness, &budget);
  } catch (const LimitReached&) {
    result.undecided = budget.reason();
  }
  if (!result.wrong.empty())
    assertion_failed("the claim that the per-process orders are valid (validator: " + result.wrong + ")", __FILE__, __LINE__);
  views.unchecked = std::move(result.undecided);
}

bool has_ok_operation(const History& history) {
  return first_operation(history, [&](OpId op) { return history.status(op) == Status::ok; }) != kNoOp;
}

std::string validate_by_views(const BaseRelations& relations, const Model& model, std::span<const OpId> sources, const Limits& limits,
                              std::size_t steps_max) {
  const History& history = relations.history();
  if (!has_ok_operation(history)) return {};
  if (history.object() != Object::register_ || history.transactional()) return kOnlyForRegisters;
  const char* const too_large = steps_max < kViewStepsMax ? "history too large; --witness raises the limit" : "history too large";
  const std::size_t attempts_max = steps_max / history.size();
  if (attempts_max < relations.session_count()) return too_large;
  Budget budget(limits);
  ProcessViews views{.model = &model};
  views.witness.sources.assign(sources.begin(), sources.end());
  try {
    if (sources.empty()) {
      causal::CertainSources certain = causal::certain_sources(causal::Candidates(relations, model));
      if (certain.open != 0) return "the engine did not report which write each read saw";
      views.witness.sources = causal::as_in_finding(std::move(certain.of));
    }
    views.witness.views = build_views(relations, model, views.witness, attempts_max, budget);
  } catch (const LimitReached&) {
    return budget.reason();
  }
  if (views.witness.views.empty()) return too_large;
  validate_views(history, views, limits);
  return views.unchecked;
}

}  // namespace clio
