#pragma once

#include <optional>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

struct TimeScale {
  int power = 0;       ///< the power of ten by which the parser multiplied the times: 2 if "0.25" became 25
  bool local = false;  ///< true if the times are dates without a UTC offset
};

/// Returns the factor by which the parser scaled the times in `text`, the file from which `history` was read. Clio needs this factor to
/// compare the times of two files, because parsers scale fractional times up to integers. Dates become nanoseconds (power 9).
///
/// The function compares each operation's time with the numbers on its line. It returns `nullopt` if no single factor fits all operations,
/// for example because the parser shifted a time to break a tie. The file's times then cannot be compared with those of another file.
/// Precondition: the history is timed and not empty.
[[nodiscard]] std::optional<TimeScale> time_scale_of(const History& history, std::string_view text);

}  // namespace clio
