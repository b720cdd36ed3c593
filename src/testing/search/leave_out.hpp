#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

namespace clio {

/// Removes as many parts of a failing input as possible, and returns true if it removed any. It tries to remove halves, then quarters, and
/// so on down to single parts. This is delta debugging (Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input", 2002).
/// - `fails_without(gone)` must return true if the failure still occurs. `gone[i]` is true if part i is to be left out.
/// - `late()` returns true to stop the search early. If it never does, the result is 1-minimal: no single part can be removed.
/// Cost: at most O(parts^2) attempts, and about k log(parts) if k parts are needed.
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
