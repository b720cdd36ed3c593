#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "checker/check.hpp"

namespace clio::scans {

/// How a history is decided. Tests force the last three.
enum class Method : std::uint8_t {
  automatic,       ///< by an order along the times if there is one, and otherwise by reads
  near_obstacles,  ///< likewise, but as if the history were long, and with tiny neighbourhoods
  by_reads,        ///< with all misses at once if they are few
  in_rounds,       ///< as if they were many
};

/// What check() does with a history that has scans. The verdicts are in the order of `models`.
///
/// A counterexample's scans count only for the keys that its explanation is about. Where the ranges cover many keys, models without
/// snapshots may be unknown, except for `read-committed`, `adya-read-committed` and `eventual`.
[[nodiscard]] std::vector<Verdict> decide(const History& history, std::span<const Model* const> models, const CheckOptions& options,
                                          Method method = Method::automatic);

/// Why the scans of a history keep a model from applying; empty if they do not.
[[nodiscard]] std::string not_applicable(const History& history, const Model& model);

}  // namespace clio::scans
