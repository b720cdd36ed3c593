#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace clio::run {

/// Seconds since 1970, in UTC.
using Date = std::int64_t;

/// The default start date of a simulated run: 14 November 2023.
inline constexpr Date kUsualDate = 1'700'000'000;

/// Formats a date as "2023-11-14T22:13:20Z", or as "2023-11-14" if the time is midnight.
[[nodiscard]] std::string text_of_date(Date date);
/// Parses either format of text_of_date(), for the years 2000 to 2049. Also accepts "tomorrow", meaning the next midnight in real time.
[[nodiscard]] std::optional<Date> date_named(std::string_view text);

}  // namespace clio::run
