#pragma once

#include <cstdint>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// How an operation appears in a view of a history.
enum class Shown : std::uint8_t { as_recorded, as_unknown, not_at_all };

/// Returns the history as it looked at an earlier time, when some operations were still running or had not begun. `shown` has an entry for
/// each operation.
[[nodiscard]] SubHistory earlier_view(const History& history, const std::vector<Shown>& shown);

/// Hides each operation that has, or is shown with, an unknown outcome and was called after the last recorded response. Such an operation
/// cannot affect any response, so hiding it does not change whether the history is linearizable.
void hide_late_unknowns(const History& history, std::vector<Shown>& shown);

}  // namespace clio::watch
