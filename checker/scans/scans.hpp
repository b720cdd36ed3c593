#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "checker/check.hpp"

namespace clio::scans {

/// The method for checking a history with scans. Only tests use methods other than `automatic`.
enum class Method : std::uint8_t {
  automatic,       ///< try to find an order that respects real time; if that fails, expand the scans to reads
  near_obstacles,  ///< like automatic, but treat the history as long, and make each neighbourhood() tiny
  by_reads,        ///< expand the scans to reads; if there are few misses (keys that a scan did not return), add them all at once
  in_rounds,       ///< add the misses in several rounds, even if there are few
};

/// Implements check() for a history that has scans. The verdicts are in the order of `models`.
///
/// In a counterexample, a scan counts only as reads of the keys that the explanation is about. If the ranges cover many keys, the verdict
/// may be unknown for models that do not use snapshots. `read-committed`, `adya-read-committed` and `eventual` do not have this limitation.
[[nodiscard]] std::vector<Verdict> decide(const History& history, std::span<const Model* const> models, const CheckOptions& options,
                                          Method method = Method::automatic);

/// Returns the reason why the history's scans prevent the model from applying, or an empty string if they do not.
[[nodiscard]] std::string not_applicable(const History& history, const Model& model);

}  // namespace clio::scans
