#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::textbook {

// A *schedule* is an interleaving of transactions as database textbooks write it, and its *steps* are its reads and writes. All functions
// require a history that was parsed from a schedule.

/// Returns the position of the step in the schedule.
[[nodiscard]] inline std::uint32_t place_of_step(const History& history, OpId op) {
  return (*history.header().typed.steps)[index(history.id_in_file(op))];
}

[[nodiscard]] std::vector<OpId> in_step_order(const History& history, std::vector<OpId> operations);

/// The steps of the transactions that commit, in the order of the schedule.
[[nodiscard]] std::vector<OpId> committed_steps(const History& history);

/// Returns a vector indexed by operation id. For each of `steps`, the entry is the last earlier write of its key in `steps`, or kNoOp.
[[nodiscard]] std::vector<OpId> writes_before(const History& history, std::span<const OpId> steps);

/// Formats a step in textbook notation: "r1(A)".
[[nodiscard]] std::string step_text(const History& history, OpId op);

/// Returns a timed history without transactions, in which the given sorted operations run one at a time in schedule order. Drawing it shows
/// the order of the steps.
[[nodiscard]] SubHistory step_by_step(const History& history, std::span<const OpId> operations);

}  // namespace clio::textbook
