// A verdict keeps neither the sources that an engine chose nor an order for each process. In a serial order the source of a read is the
// last write before it, and where values are distinct it is the only write of the value. Otherwise the engine that answered is asked
// again. An execution of a stronger model is also one of the weaker model, once each view keeps only the operations that it orders.
//
// Tested by tests/analysis/certificate/limits_test.cpp and lagging_test.cpp.
#include "src/analysis/certificate/witness_execution.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checker/budget/limit_reached.hpp"
#include "checker/check.hpp"
#include "checker/engines/engine.hpp"
#include "checker/witnesses/view_builder.hpp"

namespace clio::certificate {
namespace {

using verify::Execution;
using verify::Facts;
using verify::Index;
using verify::kNone;
using Sources = std::vector<std::optional<Index>>;  // by reading

bool serial(const Model& model) { return model.agreed_by == Agreement::everyone && model.sees == Visibility::arbitrated_before; }

std::vector<Index> units_of(const Facts& facts, std::span<const OpId> witness) {
  std::vector<Index> order;
  for (const OpId op : witness) order.push_back(facts.unit_of[index(op)]);
  return order;
}

Sources last_writes(const Facts& facts, const std::vector<Index>& order) {
  Sources sources(facts.readings.size());
  std::vector<Index> last(facts.cells.size(), kNone);
  for (const Index u : order) {
    for (const Index r : facts.units[u].readings) sources[r] = last[facts.readings[r].cell];
    for (const auto& [cell, value] : facts.units[u].writes) last[cell] = u;
  }
  return sources;
}

/// `effective`: by unit, whether it may have taken effect. `chosen` is as Finding::sources. If it is empty, each read gets the one write
/// of its value, and there is no result if a read has a choice.
std::optional<Sources> sources_among(const Facts& facts, const std::vector<bool>& effective, std::span<const OpId> chosen, Budget& budget) {
  std::map<std::pair<Index, ValueId>, std::vector<Index>> writers;  // by cell and value
  for (Index u = 0; u < facts.units.size() && chosen.empty(); ++u) {
    stop_if_spent(&budget);
    if (!effective[u]) continue;
    for (const auto& [cell, value] : facts.units[u].writes) writers[{cell, value}].push_back(u);
  }
  Sources sources(facts.readings.size());
  for (Index r = 0; r < facts.readings.size(); ++r) {
    stop_if_spent(&budget);
    const verify::Reading& reading = facts.readings[r];
    if (!facts.units[reading.unit].ok && !effective[reading.unit]) continue;
    if (!chosen.empty()) {
      const OpId source = chosen[index(reading.op)];
      sources[r] = source == kNoOp ? kNone : facts.unit_of[index(source)];
      continue;
    }
    const std::vector<Index>& possible = writers[{reading.cell, reading.wanted}];
    if (reading.other || possible.size() + (reading.initial ? 1 : 0) != 1) return std::nullopt;
    sources[r] = reading.initial ? kNone : possible.front();
  }
  return sources;
}

void add_order(const Facts& facts, Index view, const std::vector<Index>& order, Execution& execution) {
  std::ranges::copy_if(order, std::back_inserter(execution.orders.emplace_back()), [&](Index u) { return facts.ordered(view, u); });
}

/// From the witness of a model in which everyone agrees on one order.
std::optional<Execution> in_one_order(const Facts& facts, const Model& by, std::span<const OpId> witness, std::span<const OpId> chosen,
                                      Budget& budget) {
  const std::vector<Index> order = units_of(facts, witness);
  std::vector<bool> listed(facts.units.size());
  for (const Index u : order) listed[u] = true;
  std::optional<Sources> sources = serial(by) ? last_writes(facts, order) : sources_among(facts, listed, chosen, budget);
  if (!sources) return std::nullopt;
  Execution execution{.source = *std::move(sources)};
  const auto give_order = [&](Index view) {
    if (execution.order_of.contains(view)) return;
    stop_if_spent_now(&budget);
    if (execution.orders.empty() || facts.row.sees == "a") add_order(facts, view, order, execution);
    execution.order_of[view] = execution.orders.size() - 1;
  };
  if (facts.row.agreed == verify::Row::everyone) give_order(0);
  for (Index reading = 0; reading < facts.readings.size(); ++reading) {
    if (execution.source[reading]) give_order(facts.view_of(reading));
  }
  return execution;
}

/// From the sources of causal or pram.
std::optional<Execution> in_process_orders(const BaseRelations& relations, const Facts& facts, const Model& by,
                                           std::span<const OpId> chosen, Budget& budget) {
  std::optional<Sources> sources = sources_among(facts, std::vector<bool>(facts.units.size(), true), chosen, budget);
  if (!sources) return std::nullopt;
  Execution execution{.source = *std::move(sources)};
  ViewWitness witness;
  witness.sources.assign(facts.history.size(), kNoOp);
  for (Index reading = 0; reading < facts.readings.size(); ++reading) {
    const Index source = execution.source[reading].value_or(kNone);
    if (source != kNone) witness.sources[index(facts.readings[reading].op)] = facts.units[source].first;
  }
  std::map<Index, std::size_t> of_process;
  for (Index reading = 0; reading < facts.readings.size(); ++reading) {
    if (!execution.source[reading]) continue;
    const Index process = facts.process(facts.readings[reading].unit);
    const auto [known, added] = of_process.try_emplace(process, execution.orders.size());
    execution.order_of[facts.view_of(reading)] = known->second;
    if (!added) continue;
    stop_if_spent_now(&budget);
    const std::optional<std::vector<OpId>> order = complete_order(relations, by, witness, id_at<ProcessId>(process), budget);
    if (!order) return std::nullopt;
    add_order(facts, facts.view_of(reading), units_of(facts, *order), execution);
  }
  return execution;
}

std::optional<Execution> of_finding(const BaseRelations& relations, const Facts& facts, const Model& by, const Finding& finding,
                                    Budget& budget) {
  if (finding.answer != Answer::satisfied) return std::nullopt;
  if (by.agreed_by == Agreement::everyone) return in_one_order(facts, by, finding.witness, finding.sources, budget);
  return in_process_orders(relations, facts, by, finding.sources, budget);
}

/// The model from which the verdict was inferred, or else its own.
const Model& decided_by(const Verdict& verdict) { return verdict.implied_by != nullptr ? *verdict.implied_by : *verdict.model; }

/// For a model over the operations of registers.
std::optional<Execution> decided_again(const BaseRelations& relations, const Facts& facts, const Verdict& verdict, Budget& budget) {
  const Model& by = decided_by(verdict);
  if (serial(by) && (by != kCache || facts.history.key_count() == 1)) {
    Limits limits = budget.limits();
    limits.time = budget.time_left();
    const Verdict again = check(facts.history, kSequential, {.limits = limits, .explain = false, .witness = true});
    return of_finding(relations, facts, kSequential, {.answer = again.answer, .witness = again.witness}, budget);
  }
  if (by == kCausalConvergent || by == kCausal || by == kPram)
    return of_finding(relations, facts, by, decide_causal_family(relations, by, budget), budget);
  // The engines of the weakest models leave no orders, but a stronger model may hold without a search.
  for (const Model* stronger : {&kCausalConvergent, &kCausal, &kPram}) {
    if (!implies(*stronger, *verdict.model)) continue;
    Finding finding = decide_causal_family(relations, *stronger, budget, Path::fast);
    if (finding.answer == Answer::unknown) finding = decide_causal_family(relations, *stronger, budget, Path::guess);
    if (std::optional<Execution> execution = of_finding(relations, facts, *stronger, finding, budget)) return execution;
  }
  return of_finding(relations, facts, kSequential, decide_sequential(relations, budget, Path::guess), budget);
}

}  // namespace

std::optional<Execution> execution_of_witness(const Facts& facts, const Verdict& verdict, Budget& budget) {
  if (verdict.answer != Answer::satisfied) return std::nullopt;
  const Model& model = *verdict.model;
  if (!verdict.witness.empty()) {
    if (std::optional<Execution> execution = in_one_order(facts, model, verdict.witness, {}, budget)) return execution;
  }
  if (facts.history.object() != Object::register_ || serial(model) || facts.history.header().version_order) return std::nullopt;
  const BaseRelations relations(facts.history);
  if (!judged_over_transactions(model, facts.history.transactional())) return decided_again(relations, facts, verdict, budget);
  if (verdict.witness.empty()) return std::nullopt;
  // A serial order proves every row over transactions, and the verdict may have come from one.
  if (serial(decided_by(verdict))) return in_one_order(facts, kSerializable, verdict.witness, {}, budget);
  return of_finding(relations, facts, model, TransactionalEngine(relations).decide(model, budget), budget);
}

}  // namespace clio::certificate
