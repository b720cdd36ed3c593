#pragma once

#include <cstdint>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// How an operation appears in a view of a history.
enum class Shown : std::uint8_t { as_recorded, as_unknown, not_at_all };

/// The history as it looked before some operations had ended or begun. `shown` has an entry for each operation.
[[nodiscard]] SubHistory earlier_view(const History& history, const std::vector<Shown>& shown);

/// Leaves out the unknown operations, and those shown so, that real time puts after every recorded answer. They cannot explain an answer,
/// so linearizability does not depend on them.
void hide_late_unknowns(const History& history, std::vector<Shown>& shown);

}  // namespace clio::watch
