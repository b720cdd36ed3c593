#pragma once

#include <cstdint>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// How earlier_view() presents an operation: unchanged, with an unknown outcome (it was still running), or not at all.
enum class Shown : std::uint8_t { as_recorded, as_unknown, not_at_all };

/// Returns the history as it looked at an earlier time, when some operations were still running or had not begun. `shown` has an entry for
/// each operation.
[[nodiscard]] SubHistory earlier_view(const History& history, const std::vector<Shown>& shown);

/// Hides the operations with an unknown outcome that were called after the last ok response. This includes operations marked as_unknown.
/// They cannot affect any response, so hiding them does not change whether the history is linearizable.
void hide_late_unknowns(const History& history, std::vector<Shown>& shown);

}  // namespace clio::watch
