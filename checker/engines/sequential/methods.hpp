#pragma once

#include <span>

#include "checker/engines/engine.hpp"
#include "checker/engines/sequential/key_clusters.hpp"
#include "checker/engines/stage.hpp"

// The one place that chooses how an order of some keys' operations is found: a table of methods, each of which belongs to a stage.
namespace clio::sequential {

/// Keys whose operations need one order.
struct Part {
  const BaseRelations& relations;
  std::span<const KeyId> keys;  ///< sorted
  UnknownCas unknown_cas;
  KeyClusters* clusters;  ///< null unless the part is one register
};

/// Tries the methods of the stage until one answers. Stage::search is complete without the others.
[[nodiscard]] Finding decide_in_stage(const Part& part, Stage stage, Budget& budget);
/// Path::complete: a search over all sources for registers, and by the specification for other objects.
[[nodiscard]] Finding decide_by_general_search(const Part& part, Budget& budget);

}  // namespace clio::sequential
