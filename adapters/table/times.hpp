#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio::table {

/// Times as people and programs write them: whole and fractional numbers in any unit, and dates with times of day in the common spellings,
/// with or without a zone. All times of a file become integers of one scale, so that their order stays; where digits do not fit, times
/// become equal, never exchanged.
///
/// Show look() every text of the file first, then ask settle() what they have in common; of("0.25") is then 25, where no text has more than
/// two decimals.
///
/// Refused rather than guessed: numbers beside dates, zones on some of the dates, 01/02/2024 where nothing tells the day from the month,
/// numbers that a spreadsheet has rounded, and times of day that go past midnight.
class Times {
 public:
  /// Whether the text is a time. `unit`: the power of ten of its parts in a second (3: milliseconds), where its column says so.
  bool look(std::string_view text, std::optional<int> unit = std::nullopt);
  /// Takes a duration into the scale, after all times; false where it is none. Its `unit` and `times_unit`, that of the times, are powers
  /// of ten as above; dates have none.
  bool look_at_duration(std::string_view text, int unit, int times_unit);
  /// The unit of numbers that count from 1970, as their digits show it.
  [[nodiscard]] std::optional<int> unit_since_1970() const;
  [[nodiscard]] bool dates() const { return dates_; }
  /// Whether all are dates without seconds, as spreadsheets show them.
  [[nodiscard]] bool whole_minutes() const { return dates_ && !seconds_; }
  /// Why the texts seen do not go together, or an empty string.
  [[nodiscard]] std::string settle();
  /// The time, of a text that look() has taken; nothing otherwise, or beyond 64 bits.
  [[nodiscard]] std::optional<Time> of(std::string_view text, std::optional<int> unit = std::nullopt) const;
  /// How far a time may lie from what it says because it and the durations seen are rounded: one of the last digit of each. `unit` and
  /// `times_unit` as above.
  [[nodiscard]] Time rounding(int unit, int times_unit) const;
  /// What the results of of() count. `named` is the unit of the columns, as above. Precondition: settle() has been called.
  [[nodiscard]] TimeUnit unit(std::optional<int> named) const;
  /// A duration in the scale of the times.
  [[nodiscard]] std::optional<Time> duration(std::string_view text, int unit, int times_unit) const;

 private:
  bool numbers_ = false, dates_ = false;
  int unit_max_ = -1, unit_min_ = 9;  ///< the finest and the coarsest unit that a column names; -1: none
  bool unit_missing_ = false, units_ = false;
  int decimals_ = 0, whole_digits_ = 1;
  int time_decimals_ = 0, duration_decimals_ = 0;  ///< behind the point: of numbers, or of seconds
  int scale_ = 0;                                  ///< decimals that are kept
  std::string rounded_;                            ///< a number that has lost its last digits
  std::string comma_;                              ///< a number such as 1,234
  std::string point_, other_point_;                ///< numbers such as 1.234, and with other decimals
  bool has_hundreds_ = false;                      ///< some number above 99 has no point
  bool comma_known_ = false;                       ///< another shows that it is a decimal point
  char thousands_ = '\0';                          ///< what stands between thousands, where a number shows it: 1,234,567
  bool since_1970_ = true;                         ///< all numbers look like the time since then, in some unit
  bool seconds_ = false;                           ///< some date has them
  bool zones_ = false, no_zones_ = false, days_missing_ = false, days_given_ = false;
  std::string zone_, other_zone_;            ///< names of zones, such as CET
  int first_max_ = 0, second_max_ = 0;       ///< of dates such as 3/4/2024
  std::string ambiguous_, other_ambiguous_;  ///< two such dates
  bool month_first_ = false;
  std::int64_t last_time_of_day_ = -1;
  bool past_midnight_ = false;
};

}  // namespace clio::table
