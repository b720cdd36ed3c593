#pragma once

#include <optional>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

struct TimeScale {
  int power = 0;       ///< the power of ten by which the parser multiplied the times: 2 if "0.25" became 25
  bool local = false;  ///< true if the times are dates without a UTC offset
};

/// Determines the factor by which the parser scaled the times in `text`, the file from which `history` was read.
///
/// Parsers preserve the order of a file's times, but not their values. They scale fractions up to integers, and some parsers shift a time
/// to break a tie. The times of two files can be compared only if no time was shifted and both scales are known. To find the scale, this
/// function compares each operation's time with the numbers on its line. For dates, TimeScale::power is 9, because they are read as
/// nanoseconds.
/// Returns `nullopt` unless one power fits all operations. Precondition: the history is timed and not empty.
[[nodiscard]] std::optional<TimeScale> time_scale_of(const History& history, std::string_view text);

}  // namespace clio
