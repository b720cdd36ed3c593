#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio::table {

enum class TimeForm : std::uint8_t { other, iso_with_zone, iso_without_zone };

/// Recognises valid dates such as 2024-05-31T12:00:00.25Z. Times::look() learns the same from all dates that have one of the two ISO forms,
/// except for the number of decimals, which only Times::rounding() needs.
[[nodiscard]] TimeForm form_of_time(std::string_view text);

/// Parses timestamps: integers and decimals in any unit, and dates with a time of day in the common formats, with or without a time zone.
/// All times in a file are converted to integers on a common scale, preserving their order. If the integers cannot hold all digits, times
/// that are close together may become equal, but they are never reordered.
///
/// First pass every time in the file to look(), then call settle() to choose the scale. For example, if no time has more than two decimals,
/// of("0.25") then returns 25.
///
/// These kinds of ambiguous input are rejected: numbers mixed with dates; time zones on only some dates; dates such as 01/02/2024, if the
/// day cannot be distinguished from the month; numbers that a spreadsheet has rounded; and times of day that pass midnight.
class Times {
 public:
  /// Records a time, so that settle() takes it into account when choosing the scale. Returns false if `text` is not a time. `unit` is the
  /// column's unit, if known: n means 10^-n seconds, so 3 means milliseconds.
  bool look(std::string_view text, std::optional<int> unit = std::nullopt);
  /// Like look(), but for a duration; call this after look() has seen all times. Returns false if `text` is not a duration. `unit` is the
  /// unit of the duration, and `times_unit` is the unit of the times, both encoded as in look(). `times_unit` does not apply to dates.
  bool look_at_duration(std::string_view text, int unit, int times_unit);
  /// If the times are Unix timestamps, returns the unit that their number of digits implies.
  [[nodiscard]] std::optional<int> unit_since_1970() const;
  [[nodiscard]] bool dates() const { return dates_; }
  /// True if all times are dates without seconds, as spreadsheets display them.
  [[nodiscard]] bool whole_minutes() const { return dates_ && !seconds_; }
  /// Chooses the scale. Returns an error message if the times are inconsistent, or an empty string.
  [[nodiscard]] std::string settle();
  /// Converts a text that look() has accepted. Returns nullopt for other texts, and if the time does not fit in 64 bits.
  [[nodiscard]] std::optional<Time> of(std::string_view text, std::optional<int> unit = std::nullopt) const;
  /// Returns the maximum error of a return time that is computed as call time plus duration. Each of the two numbers may be off by one in
  /// its last digit. The arguments are as in look_at_duration().
  [[nodiscard]] Time rounding(int unit, int times_unit) const;
  /// Returns the unit of the converted times. `named` is the unit of the file's time columns, if known, encoded as in look().
  /// Precondition: settle() has been called.
  [[nodiscard]] TimeUnit unit(std::optional<int> named) const;
  /// Converts a duration to the scale of the times.
  [[nodiscard]] std::optional<Time> duration(std::string_view text, int unit, int times_unit) const;

 private:
  bool numbers_ = false, dates_ = false;
  int unit_max_ = -1, unit_min_ = 9;  ///< the finest and the coarsest unit that a column specifies; -1 if none
  bool unit_missing_ = false, units_ = false;
  int decimals_ = 0, whole_digits_ = 1;
  /// The most decimal places seen in a time, and in a duration. For a date such as 12:00:01.25, they are the decimals of its seconds.
  int time_decimals_ = 0, duration_decimals_ = 0;
  int scale_ = 0;        ///< the number of decimal places that are kept
  std::string rounded_;  ///< a time that a spreadsheet has rounded, for the error message
  std::string comma_;    ///< a time such as 1,234, whose comma may mark thousands or decimals
  /// `point_` is a time such as 1.234, whose point may be a thousands separator. `other_point_` is a time such as 1.5, which clearly has a
  /// decimal point.
  std::string point_, other_point_;
  bool has_hundreds_ = false;  ///< some time is an integer such as 987; next to it, 1.234 may mean 1234
  bool comma_known_ = false;   ///< some number shows that the comma is a decimal separator
  char thousands_ = '\0';      ///< the thousands separator, if a number such as 1,234,567 reveals it
  bool since_1970_ = true;     ///< all numbers look like Unix timestamps, in some unit
  bool seconds_ = false;       ///< some date includes seconds
  bool zones_ = false, no_zones_ = false, days_missing_ = false, days_given_ = false;
  std::string zone_, other_zone_;            ///< the first two zone names found, such as CET; a file may use only one
  int first_max_ = 0, second_max_ = 0;       ///< the largest first and second components of dates such as 3/4/2024
  std::string ambiguous_, other_ambiguous_;  ///< two different dates whose day and month could be swapped
  bool month_first_ = false;
  std::int64_t last_time_of_day_ = -1;
  bool past_midnight_ = false;
};

}  // namespace clio::table
