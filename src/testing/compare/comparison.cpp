#include "src/testing/compare/comparison.hpp"

namespace clio {

std::span<const Comparison> comparisons() {
  static constexpr Comparison kComparisons[] = {
      {"cdn", "latency and availability of read-only replicas near their clients versus one distant origin", compare_cdn},
      {"failures", "synchronous, asynchronous and consensus replication under the same faults", compare_failures},
      {"systems", "whether real stores keep their guarantees under faults (docs/recipes.md)", compare_systems, false},
      {"push-pull", "staleness and traffic when replicas get values, writes or invalidations by push or pull", compare_push_pull},
  };
  return kComparisons;
}

}  // namespace clio
