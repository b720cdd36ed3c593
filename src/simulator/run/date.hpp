#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace clio::run {

/// Seconds since 1970, in UTC.
using Date = std::int64_t;

/// When a simulated run begins, unless its scenario says otherwise: on 14 November 2023.
inline constexpr Date kUsualDate = 1'700'000'000;

/// "2023-11-14T22:13:20Z", or "2023-11-14" for midnight.
[[nodiscard]] std::string text_of_date(Date date);
/// Reads these two forms, for the years 2000 to 2049. "tomorrow" is the next midnight of the real clock.
[[nodiscard]] std::optional<Date> date_named(std::string_view text);

}  // namespace clio::run
