#pragma once

#include <span>

#include "checker/engines/engine.hpp"
#include "checker/history/history.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// Runs `decide(relations)` on the sub-history that consists of `operations` (sorted), and translates the ids in its finding back to those
/// of the whole history. Cost: one copy of the operations.
template <class Decide>
[[nodiscard]] Finding decide_part(const History& history, std::span<const OpId> operations, Decide decide) {
  const SubHistory part = sub_history(history, operations);
  Finding finding = decide(BaseRelations(part.history));
  finding.sources.clear();
  for (std::vector<OpId>* named : {&finding.witness, &finding.core}) {
    for (OpId& op : *named) op = part.origin[index(op)];
  }
  return finding;
}

}  // namespace clio
