#pragma once

#include <span>

#include "checker/engines/engine.hpp"
#include "checker/engines/sequential/key_clusters.hpp"
#include "checker/engines/stage.hpp"

// Chooses the algorithm that orders the operations of a group of keys. All such choices are made here, from a table that lists the
// algorithms of each Stage.
namespace clio::sequential {

/// A group of keys whose operations must be placed in a single order.
struct Part {
  const BaseRelations& relations;
  std::span<const KeyId> keys;  ///< sorted
  UnknownCas unknown_cas;
  KeyClusters* clusters;  ///< the fast check for a key whose values never repeat; null unless the part is one register
};

/// Tries the stage's algorithms until one of them reaches a verdict on the part. Stage::search can decide any part, even if the earlier
/// stages were skipped.
[[nodiscard]] Finding decide_in_stage(const Part& part, Stage stage, Budget& budget);
/// Decides the part by the complete search alone, without the faster algorithms (Path::complete). For registers it searches over the
/// possible sources of the reads, and for other objects it uses SpecificationSearch.
[[nodiscard]] Finding decide_by_general_search(const Part& part, Budget& budget);

}  // namespace clio::sequential
