#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

namespace clio {

/// Delta debugging (Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input", 2002). Leaves out chunks of half, a
/// quarter, ... of the parts, and then single parts until none can go. `fails_without(gone)` gets a mark for each part that is left out,
/// and returns whether the failure remains. What is left is 1-minimal unless `late()` became true. Returns whether a part could go. Cost:
/// O(parts^2) tries at most, about k log(parts) if k parts are needed.
template <class FailsWithout, class Late>
bool leave_out(std::size_t parts, const FailsWithout& fails_without, const Late& late) {
  std::vector<bool> gone(parts);
  bool changed = false;
  for (std::size_t chunk = std::max<std::size_t>(1, parts / 2);; chunk = std::max<std::size_t>(1, chunk / 2)) {
    bool progress = false;
    for (std::size_t begin = 0; begin < parts && !late(); begin += chunk) {
      std::vector<bool> more = gone;
      std::fill_n(more.begin() + static_cast<std::ptrdiff_t>(begin), std::min(chunk, parts - begin), true);
      if (more == gone || !fails_without(more)) continue;
      gone = more;
      progress = changed = true;
    }
    if (late() || (chunk == 1 && !progress)) return changed;
  }
}

}  // namespace clio
