#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "src/testing/compare/table.hpp"

namespace clio {

/// A question of the lecture, answered by runs: the same clients and the same faults for each row.
struct Comparison {
  std::string_view id;     ///< as `clio compare` names it
  std::string_view about;  ///< one sentence
  /// Runs seeds `seed` to `seed` + `seeds` - 1 for every row. The same numbers give the same table where runs are simulated. Precondition: seeds >= 1.
  Table (*run)(std::uint64_t seed, std::size_t seeds);
  bool simulated = true;
};

[[nodiscard]] std::span<const Comparison> comparisons();

/// Read-only replicas near their clients against one far origin (cdn.cpp).
[[nodiscard]] Table compare_cdn(std::uint64_t seed, std::size_t seeds);
/// Synchronous, asynchronous and consensus replication under the same faults (failures.cpp).
[[nodiscard]] Table compare_failures(std::uint64_t seed, std::size_t seeds);
/// Push against pull, for state, operation and invalidation (push_pull.cpp).
[[nodiscard]] Table compare_push_pull(std::uint64_t seed, std::size_t seeds);
/// Real stores, started and broken on this machine (systems.cpp): other numbers each time.
[[nodiscard]] Table compare_systems(std::uint64_t seed, std::size_t seeds);

}  // namespace clio
