#pragma once

#include <optional>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// The power of ten by which a reader has multiplied the times that `text` writes: 2 where "0.25" became 25.
///
/// Readers keep the order of a file's times, but not their values: they scale fractions as far as that file needs, and some move a time to
/// break a tie. Times of two files can be compared only if neither happened or the scale is known. So this looks for each operation's time
/// among the numbers in its line. Dates count as 9, for nanoseconds. Nothing if no power fits all operations. Precondition: timed().
[[nodiscard]] std::optional<int> time_scale_of(const History& history, std::string_view text);

}  // namespace clio
