#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::textbook {

// The steps of a schedule are its reads and writes. All functions require that the history was read from a schedule.

/// Steps with a lower place come first.
[[nodiscard]] inline std::uint32_t place_of_step(const History& history, OpId op) {
  return (*history.header().typed.steps)[index(history.id_in_file(op))];
}

/// The operations in the order of the schedule.
[[nodiscard]] std::vector<OpId> in_step_order(const History& history, std::vector<OpId> operations);

/// The steps of the transactions that commit, in the order of the schedule.
[[nodiscard]] std::vector<OpId> committed_steps(const History& history);

/// For each of `steps`, by its id, the last write of its key that comes before it in `steps`. kNoOp if there is none.
[[nodiscard]] std::vector<OpId> writes_before(const History& history, std::span<const OpId> steps);

/// "r1(A)".
[[nodiscard]] std::string step_text(const History& history, OpId op);

/// The sorted operations without their transactions, one after the other in time. A picture of it shows the order of the steps.
[[nodiscard]] SubHistory step_by_step(const History& history, std::span<const OpId> operations);

}  // namespace clio::textbook
