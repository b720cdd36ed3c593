#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/check_options.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio::scans {

/// The method for checking a history with scans. Only tests use methods other than `automatic`.
enum class Method : std::uint8_t {
  automatic,       ///< try to find an order that respects real time; if that fails, expand the scans to reads
  near_obstacles,  ///< like automatic, but always try neighbourhood() before expanding; automatic does so only for long histories
  by_reads,        ///< always expand the scans to reads; if only a few keys are absent from the results, add their reads all at once
  in_rounds,       ///< like by_reads, but always add the reads of absent keys gradually, over several rounds
};

/// Decides models for a history in which reads replace the scans.
using DecideReads = std::vector<Verdict> (*)(const BaseRelations&, std::span<const Model* const>, const CheckOptions&);

/// Implements check() for a history that has scans. The verdicts are in the order of `models`.
///
/// A counterexample treats a scan as reading only the keys that the explanation mentions.
/// A verdict may be unknown if the scans' ranges contain too many keys to expand to reads. The number of keys is not a problem for
/// `read-committed`, `adya-read-committed`, `eventual`, or models that use snapshots.
[[nodiscard]] std::vector<Verdict> decide(const History& history, std::span<const Model* const> models, const CheckOptions& options,
                                          DecideReads decide_reads, Method method = Method::automatic);

}  // namespace clio::scans
