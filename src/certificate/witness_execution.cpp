// Where values are distinct, each read has one possible source. Where they repeat, the engine has chosen sources, but a verdict does not
// keep them, so the engine is asked again. Tested by tests/certificate/limits_test.cpp.
#include "src/certificate/witness_execution.hpp"

#include <map>
#include <span>
#include <utility>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/support/limit_reached.hpp"

namespace clio::certificate {
namespace {

/// `sources` as in Finding. If it is empty, each read gets the one write of its value, and there is no execution where it has a choice.
std::optional<verify::Execution> execution_with(const verify::Facts& facts, std::span<const OpId> witness, std::span<const OpId> sources,
                                                Budget& budget) {
  verify::Execution execution;
  std::vector<verify::Index>& order = execution.orders[0];
  std::vector<bool> listed(facts.units.size());
  std::map<std::pair<verify::Index, ValueId>, std::vector<verify::Index>> writers;  // by cell and value
  for (const OpId op : witness) {
    stop_if_spent(&budget);
    const verify::Index unit = order.emplace_back(facts.unit_of[index(op)]);
    listed[unit] = true;
    for (const auto& [cell, value] : facts.units[unit].writes) writers[{cell, value}].push_back(unit);
  }
  for (verify::Index r = 0; r < facts.readings.size(); ++r) {
    stop_if_spent(&budget);
    const verify::Reading& reading = facts.readings[r];
    if (!facts.units[reading.unit].ok && !listed[reading.unit]) continue;
    if (!sources.empty()) {
      const OpId source = sources[index(reading.op)];
      execution.source[r] = source == kNoOp ? verify::kNone : facts.unit_of[index(source)];
      continue;
    }
    const std::vector<verify::Index>& possible = writers[{reading.cell, reading.wanted}];
    if (reading.other || possible.size() + (reading.initial ? 1 : 0) != 1) return std::nullopt;
    execution.source[r] = reading.initial ? verify::kNone : possible.front();
  }
  return execution;
}

}  // namespace

std::optional<verify::Execution> execution_of_witness(const verify::Facts& facts, const Verdict& verdict, Budget& budget) {
  if (verdict.answer != Answer::satisfied || facts.row.agreed != verify::Row::everyone || facts.row.sees == "a" || verdict.witness.empty())
    return std::nullopt;
  std::optional<verify::Execution> execution = execution_with(facts, verdict.witness, {}, budget);
  if (execution || facts.history.object() != Object::register_) return execution;
  const BaseRelations relations(facts.history);
  const Model& model = *verdict.model;
  const Finding again = judged_over_transactions(model, facts.history.transactional())
                            ? TransactionalEngine(relations).decide(model, budget)
                            : decide_causal_family(relations, model, budget);
  if (again.answer != Answer::satisfied) return std::nullopt;
  return execution_with(facts, again.witness, again.sources, budget);
}

}  // namespace clio::certificate
