#pragma once

#include <optional>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

struct TimeScale {
  int power = 0;       ///< of ten, by which the reader has multiplied the times: 2 where "0.25" became 25
  bool local = false;  ///< the times are dates that do not give their distance to UTC
};

/// How a reader has scaled the times that `text` writes.
///
/// Readers keep the order of a file's times, but not their values: they scale fractions as far as that file needs, and some move a time to
/// break a tie. Times of two files can be compared only if neither happened or the scale is known. So this looks for each operation's time
/// among the numbers in its line. Dates count as 9, for nanoseconds. Nothing unless one power fits all operations.
/// Precondition: the history is timed and not empty.
[[nodiscard]] std::optional<TimeScale> time_scale_of(const History& history, std::string_view text);

}  // namespace clio
