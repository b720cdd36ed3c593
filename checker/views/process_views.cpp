// From a verdict to the views that prove it: find the sources of the reads, build the orders, and have them validated.
//
// A verdict does not keep the sources that its engine chose. Where values do not tell them, they come from a serial order, or from the
// engine that answered. Sources that satisfy a model also satisfy the models that it implies.
//
// Tested by tests/checker/evidence/views_test.cpp.
#include "checker/views/process_views.hpp"

#include <algorithm>
#include <new>
#include <utility>
#include <vector>

#include "checker/budget/limit_reached.hpp"
#include "checker/check.hpp"
#include "checker/engines/causal/source_search.hpp"
#include "checker/engines/serial_sources.hpp"
#include "checker/engines/stage.hpp"
#include "checker/support/assert.hpp"
#include "checker/witnesses/view_builder.hpp"

namespace clio {
namespace {

/// The model over operations from which the verdict was inferred, or else its own.
const Model& model_that_answered(const Verdict& verdict) {
  const std::span<const Model* const> models = operation_models();
  return std::ranges::contains(models, verdict.implied_by) ? *verdict.implied_by : *verdict.model;
}

Finding finding_of_serial_order(const BaseRelations& relations, const Model& model, const Verdict& serial) {
  if (serial.answer != Answer::satisfied) return Finding::unknown(serial.engine, serial.reason);
  Finding finding = Finding::satisfied(serial.engine, serial.witness);
  finding.sources = sources_in_serial_order(relations, serial.witness, model.unknown_cas);
  std::erase_if(finding.witness, [&](OpId op) { return !relations.writes(op); });
  return finding;
}

/// Sources for the verdict's model. For causal-convergent the finding also has the order of the writes.
Finding finding_with_sources(const BaseRelations& relations, const Verdict& verdict, std::span<const Verdict> others, Budget& budget) {
  const Model& model = *verdict.model;
  for (const Verdict& other : others) {
    if (*other.model == kSequential && !other.witness.empty()) return finding_of_serial_order(relations, model, other);
  }
  const Model& by = model_that_answered(verdict);
  // The sources of causal and pram give every process a serial view, so they get a short turn first.
  for (const Model* stronger : {&kCausal, &kPram}) {
    if (implies(by, kPram) || !implies(*stronger, model)) continue;
    Budget turn(budget, short_turn(relations.participant_count()));
    if (Finding finding = decide_causal_family(relations, *stronger, turn); finding.answer == Answer::satisfied) return finding;
  }
  if (by.agreed_by == Agreement::everyone && by.sees == Visibility::arbitrated_before) {
    std::vector<const Model*> asked{&by};
    if (by == kLinearizable && model != kReadYourWrites) asked.push_back(&kSequential);  // for that one, each key's order will do
    return finding_of_serial_order(relations, model,
                                   check(relations, asked, {.limits = budget.limits(), .explain = false, .witness = true}).back());
  }
  return decide_causal_family(relations, by, budget);
}

}  // namespace

bool has_views(const Model& model) { return implies(kCausal, model) || model == kCausalConvergent; }

ProcessViews process_views(const BaseRelations& relations, const Verdict& verdict, std::span<const Verdict> others, const Limits& limits,
                           std::size_t steps_max) {
  const History& history = relations.history();
  const Model& model = *verdict.model;
  const auto none = [&](std::string why) { return ProcessViews{.model = &model, .missing = std::move(why)}; };
  if (history.object() != Object::register_ || history.transactional())
    return none("they are available only for registers without transactions");
  if (history.header().version_order) return none("they are not available with --version-order");
  if (history.has_scans()) return none("they are not available for scans");
  if (!has_ok_operation(history)) return none("no operation is known to have taken effect");
  Limits one_thread = limits;  // threads that share a turn would end it by chance
  one_thread.jobs = 1;
  Budget budget(one_thread);
  try {
    causal::CertainSources certain = causal::certain_sources(causal::Candidates(relations, model));
    Finding finding = Finding::satisfied({}, verdict.witness);
    if (certain.open != 0 || (model == kCausalConvergent && verdict.witness.empty()))
      finding = finding_with_sources(relations, verdict, others, budget);
    CLIO_ASSERT(finding.answer != Answer::violated);
    if (finding.answer == Answer::unknown) return none(finding.reason);
    ProcessViews views{.model = &model};
    views.witness.sources = finding.sources.empty() ? causal::as_in_finding(std::move(certain.of)) : std::move(finding.sources);
    if (model == kCausalConvergent) views.witness.agreed = std::move(finding.witness);
    const std::size_t attempts_max = steps_max / history.size();
    views.witness.views = build_views(relations, model, views.witness, attempts_max, budget);
    if (views.witness.views.empty()) {
      return none("Clio tries at most " + std::to_string(attempts_max) + " orders in a history of this length, which was not enough");
    }
    validate_views(history, views, limits);
    return views;
  } catch (const LimitReached&) {
    return none(budget.reason());
  } catch (const std::bad_alloc&) {
    return none("out of memory");
  }
}

}  // namespace clio
