// Numbers and dates as times.
//
// The idea: a number is read as its decimal digits, never as a double, and all numbers of a file are scaled by the same power of ten, which
// no digit of theirs needs more of; so order and equality are those of the texts. A date is a row of numbers and words, and each finds its
// place by what stands around it: 2024-05-01, 1 May 2024 and 05/01/2024 take the same path.
// Cost: some 20 ns a whole number, some 20 ns an ISO 8601 date, some 200 ns another date.
// Tested by tests/adapters/times_test.cpp.
#include "adapters/table/times.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <limits>

#include "adapters/names/names.hpp"
#include "base/text/blanks.hpp"
#include "base/text/digits.hpp"

namespace clio::table {
namespace {

constexpr int kDecimalsMax = 9;
constexpr int kDigitsMax = 18;  // that 64 bits always hold
constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kDay = 86'400 * kSecond;

bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

/// Without blanks around it, and without the apostrophe that keeps a spreadsheet from changing it; digits in full width become plain ones
/// in `plain`.
std::string_view as_typed(std::string_view text, std::string& plain) {
  text = without_blanks(text);
  if (text.starts_with('\'')) text.remove_prefix(1);
  if (text.starts_with('\xEF')) {
    if (auto half = names::half_width(text)) {
      plain = *std::move(half);
      return plain;
    }
  }
  return text;
}

enum class Comma : std::uint8_t { none, point, open };

/// digits * 10^exponent, with at most kDigitsMax digits; those behind are cut off.
struct Decimal {
  bool negative = false;
  std::int64_t digits = 0;
  int count = 0;  ///< of digits
  int exponent = 0;
  bool rounded = false;
  Comma comma = Comma::none;
};

std::optional<Decimal> decimal_of(std::string_view text) {
  Decimal decimal;
  std::size_t at = 0;
  if (at < text.size() && (text[at] == '-' || text[at] == '+')) decimal.negative = text[at++] == '-';
  bool point = false, any = false;
  int written = 0;
  for (; at < text.size() && (is_digit(text[at]) || ((text[at] == '.' || text[at] == ',') && !point)); ++at) {
    if (!is_digit(text[at])) {
      point = true;
      // 1,234 is one thousand or so, or a little more than one; only the latter where the digits around it say so.
      if (text[at] == ',') decimal.comma = at > 3 || text.size() != at + 4 || decimal.digits == 0 ? Comma::point : Comma::open;
      continue;
    }
    any = true;
    if (decimal.digits != 0 || text[at] != '0') ++written;
    if (decimal.count == kDigitsMax) {
      if (!point) ++decimal.exponent;
      continue;
    }
    decimal.digits = decimal.digits * 10 + (text[at] - '0');
    if (decimal.digits != 0) ++decimal.count;
    if (point) --decimal.exponent;
  }
  if (!any) return std::nullopt;
  if (at < text.size() && (text[at] == 'e' || text[at] == 'E')) {
    const std::size_t begin = at + 1 + (at + 1 < text.size() && text[at + 1] == '+' ? 1 : 0);
    std::int64_t exponent = 0;
    if (!is_integer(text.substr(begin), exponent) || exponent > 400 || exponent < -400) return std::nullopt;
    decimal.exponent += static_cast<int>(exponent);
    decimal.rounded = written <= 7 && decimal.count + decimal.exponent > 9;
  } else if (at != text.size()) {
    return std::nullopt;
  }
  while (decimal.digits != 0 && decimal.digits % 10 == 0) {
    decimal.digits /= 10;
    --decimal.count;
    ++decimal.exponent;
  }
  if (decimal.digits == 0) decimal.exponent = decimal.count = 0;
  return decimal;
}

/// Whether the number is a time between 2008 and 2039 in seconds since 1970, or in a thousandth of them, or less.
bool is_since_1970(const Decimal& number) {
  const int whole = number.count + number.exponent;
  if (whole < 10 || whole > 19 || whole % 3 != 1 || number.count < 2) return false;
  std::int64_t leading = number.digits;
  while (leading >= 100) leading /= 10;
  return leading >= 12 && leading < 22;
}

/// A number whose thousands stand apart, without what stands between them: 1,234,567 or 1.234,5 or 1 234. Nothing where that could be a
/// decimal point.
std::optional<std::string> without_thousands(std::string_view text, char& between) {
  std::string digits;
  std::size_t groups = 0, in_group = 0;
  between = '\0';
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (is_digit(text[at]) || (at == 0 && text[at] == '-')) {
      digits += text[at];
      in_group += is_digit(text[at]) ? 1 : 0;
      continue;
    }
    char sign = text[at];
    if (text.substr(at).starts_with("\u00a0")) sign = ' ', at += 1;
    if (text.substr(at).starts_with("\u202f")) sign = ' ', at += 2;
    if (groups != 0 ? in_group != 3 : in_group == 0 || in_group > 3) return std::nullopt;
    if (between != '\0' && sign != between && (sign == '.' || sign == ',')) {
      const std::string_view decimals = text.substr(at + 1);
      if (decimals.empty() || !std::ranges::all_of(decimals, is_digit)) return std::nullopt;
      return digits + "." + std::string(decimals);
    }
    if ((between != '\0' && sign != between) || !std::string_view(".,' ").contains(sign)) return std::nullopt;
    between = sign;
    ++groups;
    in_group = 0;
  }
  const bool may_be_point = groups == 1 && (between == '.' || between == ',');
  return groups != 0 && in_group == 3 && !may_be_point ? std::optional(digits) : std::nullopt;
}

/// Seconds that programs print in several units: Go's 1m2.5s and 2h0m0s, Python's 1 day, 0:00:02.5 and 0 days 00:00:02.500000.
std::optional<Decimal> seconds_in_parts(std::string_view text) {
  std::int64_t whole = 0;
  const auto take = [&](std::string_view behind, std::int64_t seconds) {
    const std::size_t end = text.find_first_not_of("0123456789");
    std::int64_t count = 0;
    if (end == 0 || end == std::string_view::npos || end > 9 || !text.substr(end).starts_with(behind) ||
        !is_integer(text.substr(0, end), count))
      return false;
    text.remove_prefix(end + behind.size());
    whole += count * seconds;
    return true;
  };
  if (text.ends_with('s') && text.find_first_of("hm") != std::string_view::npos) {
    const bool hours = take("h", 3600);
    if (!take("m", 60) && !hours) return std::nullopt;
    text.remove_suffix(1);
  } else {
    const bool days = take(" days ", 86'400) || take(" days, ", 86'400) || take(" day, ", 86'400) || take(" day ", 86'400);
    if (!days || !take(":", 3600) || !take(":", 60)) return std::nullopt;
  }
  std::optional<Decimal> seconds = decimal_of(text);
  if (!seconds || seconds->negative || seconds->exponent > 2 || seconds->exponent < -kDecimalsMax) return std::nullopt;
  std::int64_t one = 1;
  for (int i = seconds->exponent; i < 0; ++i) one *= 10;
  for (; seconds->exponent > 0; --seconds->exponent) seconds->digits *= 10;
  if (whole > std::numeric_limits<std::int64_t>::max() / one / 10) return std::nullopt;
  return decimal_of(std::to_string(whole * one + seconds->digits) + "e" + std::to_string(seconds->exponent));
}

/// A number with its unit behind it ("2.5ms"), which then holds instead of that of its column, or with thousands that stand apart.
std::optional<Decimal> number_of(std::string_view text, std::optional<int>& unit) {
  if (const auto decimal = decimal_of(text)) return decimal;
  if (text.empty() || !is_digit(text.front() == '-' && text.size() > 1 ? text[1] : text.front())) return std::nullopt;
  if (const auto seconds = seconds_in_parts(text)) {
    unit = 0;
    return seconds;
  }
  if (const auto said = text.ends_with('s') ? names::unit_of(text) : std::nullopt) {
    unit = said;
    return decimal_of(without_blanks(text.substr(0, text.find_last_of("0123456789.") + 1)));
  }
  char between = '\0';
  const auto digits = without_thousands(text, between);
  return digits ? decimal_of(*digits) : std::nullopt;
}

/// Rounds down, so that the order stays. Nothing beyond 64 bits.
std::optional<Time> scaled(const Decimal& decimal, int scale) {
  int exponent = decimal.exponent + scale;
  std::int64_t number = decimal.digits;
  bool rest = false;
  for (; exponent < 0 && number != 0; ++exponent) {
    rest = rest || number % 10 != 0;
    number /= 10;
  }
  for (; exponent > 0 && number != 0; --exponent) {
    if (number > std::numeric_limits<std::int64_t>::max() / 10) return std::nullopt;
    number *= 10;
  }
  return decimal.negative ? -number - (rest ? 1 : 0) : number;
}

/// A text as a date and a time of day.
struct Date {
  bool day_given = false, time_given = false, zone_given = false, seconds_given = true;
  std::string zone_name;                ///< of a zone whose distance to UTC the text does not say
  int year = 0, first = 0, second = 0;  ///< of the day: month and day, or as they stand where the text does not say which is which
  bool ambiguous = false;
  std::int64_t time = 0;  ///< of the day, in nanoseconds, less the zone's distance to UTC
};

int month_called(std::string_view word) {
  constexpr std::array<std::string_view, 12> kMonths{"january", "february", "march",     "april",   "may",      "june",
                                                     "july",    "august",   "september", "october", "november", "december"};
  const std::string name = names::plain_word(word);
  if (name.size() < 3) return 0;
  const auto found = std::ranges::find_if(kMonths, [&](std::string_view month) { return month.starts_with(name); });
  return found == kMonths.end() ? 0 : static_cast<int>(found - kMonths.begin()) + 1;
}

/// How many digits behind the point of its seconds a time of nanoseconds needs.
int decimals_of_seconds(std::int64_t time) {
  int decimals = 9;
  for (; decimals > 0 && time % 10 == 0; time /= 10) --decimals;
  return decimals;
}

bool is_weekday(std::string_view word) {
  const std::string name = names::plain_word(word);
  for (const std::string_view day : {"monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"}) {
    if (name.size() >= 3 && day.starts_with(name)) return true;
  }
  return false;
}

/// Takes a date apart, from its beginning to its end.
class DateReader {
 public:
  explicit DateReader(std::string_view text) : text_(text) {}

  std::optional<Date> read() {
    if (const std::size_t bracket = text_.find('['); bracket != std::string_view::npos && text_.ends_with(']'))
      text_ = text_.substr(0, bracket);  // Java: [Europe/Berlin]
    if (const std::size_t monotonic = text_.find(" m="); monotonic != std::string_view::npos)
      text_ = text_.substr(0, monotonic);  // Go: m=+0.001
    while (at_ < text_.size()) {
      const char c = text_[at_];
      if (is_digit(c) ? !number() : is_letter(c) ? !word() : (c == '+' || c == '-') && date_.time_given ? !offset() : !separator(c))
        return std::nullopt;
    }
    return finish() ? std::optional(date_) : std::nullopt;
  }

 private:
  struct Number {
    int value = 0;
    std::size_t digits = 0;
  };

  Number take_number() {
    Number number;
    for (; at_ < text_.size() && is_digit(text_[at_]); ++at_) {
      if (++number.digits < 9) number.value = number.value * 10 + (text_[at_] - '0');
    }
    return number;
  }
  bool take(char c) {
    if (at_ == text_.size() || text_[at_] != c) return false;
    ++at_;
    return true;
  }
  std::string_view take_word() {
    const std::size_t begin = at_;
    while (at_ < text_.size() && is_letter(text_[at_])) ++at_;
    return text_.substr(begin, at_ - begin);
  }

  /// A day, a time of day, or a part of a day that is written with words.
  bool number() {
    const Number first = take_number();
    const char sign = at_ < text_.size() ? text_[at_] : '\0';
    if (sign == ':' && first.digits <= 2 && !date_.time_given) return time_of_day(first);
    if (first.digits == 8 && !date_.day_given && parts_ == 0)
      return day(first.value / 10'000, first.value / 100 % 100, first.value % 100);  // 20240501
    if (first.digits == 6 && date_.day_given && !date_.time_given) {                 // 120000
      return clock(first.value / 10'000, first.value / 100 % 100, first.value % 100);
    }
    if ((sign == '-' || sign == '/' || sign == '.') && !date_.day_given && parts_ == 0 && !date_.time_given)
      return day_of_three(first, sign);
    if (date_.day_given || parts_ == 2) return false;
    numbers_[parts_++] = first;  // 1 May 2024
    return true;
  }

  bool day_of_three(Number first, char sign) {
    ++at_;
    if (at_ < text_.size() && is_letter(text_[at_])) {  // 01/May/2024
      const int month = month_called(take_word());
      if (!take(sign)) return false;
      const Number year = take_number();
      (void)take(':');  // Apache puts one before the time of day
      return year.digits == 4 && day(year.value, month, first.value);
    }
    const Number second = take_number();
    if (second.digits == 0 || second.digits > 2 || !take(sign)) return false;
    const Number third = take_number();
    if (first.digits == 4 && third.digits <= 2) return day(first.value, second.value, third.value);
    if (first.digits > 2 || (third.digits != 4 && (third.digits != 2 || sign == '-'))) return false;
    const int year = third.digits == 4 ? third.value : 2000 + third.value;
    if (sign == '.') return day(year, second.value, first.value);
    date_.ambiguous = date_.day_given = true;
    date_.year = year;
    date_.first = first.value;
    date_.second = second.value;
    return first.value >= 1 && second.value >= 1 && first.value <= 31 && second.value <= 31;
  }

  bool day(int year, int month, int day) {
    date_.day_given = true;
    date_.year = year;
    date_.first = month;
    date_.second = day;
    return std::chrono::year_month_day(std::chrono::year(year), std::chrono::month(static_cast<unsigned>(month)),
                                       std::chrono::day(static_cast<unsigned>(day)))
        .ok();
  }

  bool time_of_day(Number hours) {
    ++at_;
    const Number minutes = take_number();
    if (minutes.digits != 2) return false;
    if (!take(':')) {
      date_.seconds_given = false;
      return date_.day_given && clock(hours.value, minutes.value, 0);  // alone, 12:30 may be minutes and seconds
    }
    const Number seconds = take_number();
    return seconds.digits == 2 && clock(hours.value, minutes.value, seconds.value);
  }

  bool clock(int hours, int minutes, int seconds) {
    if (date_.time_given || hours > 24 || minutes > 59 || seconds > 60) return false;
    date_.time_given = true;
    hours_ = hours;
    date_.time += ((hours * 60 + minutes) * 60LL + seconds) * kSecond;
    if (at_ + 1 < text_.size() && (text_[at_] == '.' || text_[at_] == ',') && is_digit(text_[at_ + 1])) {
      ++at_;
      for (std::int64_t unit = kSecond / 10; at_ < text_.size() && is_digit(text_[at_]); ++at_, unit /= 10)
        date_.time += unit * (text_[at_] - '0');
    }
    return true;
  }

  bool word() {
    const std::string_view word = take_word();
    if (word == "T" || word == "t" || is_weekday(word) || word == "at") return true;
    const std::string plain = names::plain_word(word);
    if (date_.time_given && (plain == "am" || plain == "pm")) {
      if (hours_ < 1 || hours_ > 12) return false;
      if (plain == "am" && hours_ == 12) date_.time -= kDay / 2;
      if (plain == "pm" && hours_ != 12) date_.time += kDay / 2;
      return true;
    }
    if (const int month = month_called(word); month != 0 && month_ == 0 && !date_.day_given) {
      month_ = month;
      return true;
    }
    if (!date_.time_given || plain.size() > 5) return false;
    if (plain == "z" || plain == "utc" || plain == "gmt")
      date_.zone_given = true;
    else if (!date_.zone_given)
      date_.zone_name = word;
    return true;
  }

  bool offset() {
    const int sign = text_[at_++] == '-' ? -1 : 1;
    const Number hours = take_number();
    int minutes = hours.digits == 4 ? hours.value : hours.value * 100;
    if (hours.digits != 4 && take(':')) minutes += take_number().value;
    if (hours.digits == 0 || hours.digits == 3 || hours.digits > 4 || minutes > 1800) return false;
    date_.zone_given = true;
    date_.zone_name.clear();
    date_.time -= sign * (std::int64_t{minutes / 100} * 60 + minutes % 100) * 60 * kSecond;
    return true;
  }

  bool separator(char c) {
    ++at_;
    return c == ' ' || c == ',' || c == '(' || c == ')' || ((c == '-' || c == '_') && date_.day_given);
  }

  bool finish() {
    if (month_ != 0) {
      if (parts_ != 2) return false;
      const bool year_first = numbers_[0].digits == 4;
      if (numbers_[year_first ? 0 : 1].digits != 4 || !day(numbers_[year_first ? 0 : 1].value, month_, numbers_[year_first ? 1 : 0].value))
        return false;
    } else if (parts_ != 0) {
      return false;
    }
    return date_.time_given;
  }

  std::string_view text_;
  std::size_t at_ = 0;
  Date date_;
  int hours_ = 0, month_ = 0;
  std::array<Number, 2> numbers_{};
  std::size_t parts_ = 0;
};

struct IsoDate {
  std::int64_t time = 0;  ///< in nanoseconds since 1970
  TimeForm form = TimeForm::other;
};

/// Returns the number that two characters spell, or a negative number.
int two_digits(std::string_view text, std::size_t at) {
  return is_digit(text[at]) && is_digit(text[at + 1]) ? (text[at] - '0') * 10 + (text[at + 1] - '0') : -1;
}

/// The fast path for the usual form of a date. It leaves everything unusual, such as a leap second, to DateReader.
IsoDate iso_date(std::string_view text) {
  constexpr std::size_t kBytesToSeconds = 19;
  if (text.size() < kBytesToSeconds || text[4] != '-' || text[7] != '-' || (text[10] != 'T' && text[10] != ' ')) return {};
  const int century = two_digits(text, 0), year = two_digits(text, 2), month = two_digits(text, 5), day = two_digits(text, 8);
  const int hours = two_digits(text, 11), minutes = two_digits(text, 14), seconds = two_digits(text, 17);
  if (text[13] != ':' || text[16] != ':' || (year | month | day | hours | minutes | seconds) < 0) return {};
  const std::chrono::year_month_day date(std::chrono::year(century * 100 + year), std::chrono::month(static_cast<unsigned>(month)),
                                         std::chrono::day(static_cast<unsigned>(day)));
  if (century < 19 || century > 21 || !date.ok() || hours > 23 || minutes > 59 || seconds > 59) return {};
  std::int64_t time = std::chrono::sys_days(date).time_since_epoch().count() * kDay + ((hours * 60LL + minutes) * 60 + seconds) * kSecond;
  text.remove_prefix(kBytesToSeconds);
  if (text.size() > 1 && text[0] == '.' && is_digit(text[1])) {
    std::int64_t fraction = 0;
    std::size_t at = 1;
    for (; at < text.size() && at <= kDecimalsMax && is_digit(text[at]); ++at) fraction = fraction * 10 + (text[at] - '0');
    time += fraction * static_cast<std::int64_t>(eight_digits::kPowers[kDecimalsMax + 1 - at]);
    text.remove_prefix(at);
  }
  if (text.empty()) return {time, TimeForm::iso_without_zone};
  if (text == "Z") return {time, TimeForm::iso_with_zone};
  if (text.size() != 6 || (text[0] != '+' && text[0] != '-') || text[3] != ':') return {};
  const int zone_hours = two_digits(text, 1), zone_minutes = two_digits(text, 4);
  if ((zone_hours | zone_minutes) < 0 || zone_hours > 17 || zone_minutes > 59) return {};
  return {time - (text[0] == '-' ? -1 : 1) * (zone_hours * 60LL + zone_minutes) * 60 * kSecond, TimeForm::iso_with_zone};
}

}  // namespace

TimeForm form_of_time(std::string_view text) { return iso_date(text).form; }

bool Times::look(std::string_view text, std::optional<int> unit) {
  if (const IsoDate iso = iso_date(text); iso.form != TimeForm::other) {
    dates_ = seconds_ = days_given_ = true;
    (iso.form == TimeForm::iso_with_zone ? zones_ : no_zones_) = true;
    time_decimals_ = std::max(time_decimals_, decimals_of_seconds(iso.time));
    return true;
  }
  std::string plain;
  text = as_typed(text, plain);
  const std::size_t point = text.find('.');
  const bool whole = text.find_first_not_of("0123456789") == std::string_view::npos;
  if (whole && text.size() >= 3) has_hundreds_ = true;
  if (point != std::string_view::npos)
    (point > 0 && point < 4 && text.size() == point + 4 && text.front() != '0' ? point_ : other_point_) = text;
  if (const std::optional<Decimal> number = number_of(text, unit)) {
    numbers_ = true;
    if (char between = '\0'; !decimal_of(text) && without_thousands(text, between)) thousands_ = between;
    since_1970_ = since_1970_ && is_since_1970(*number);
    unit_max_ = std::max(unit_max_, unit.value_or(-1));
    unit_min_ = std::min(unit_min_, unit.value_or(unit_min_));
    unit_missing_ = unit_missing_ || !unit;
    if (number->rounded) rounded_ = text;
    if (number->comma == Comma::open) comma_ = text;
    comma_known_ = comma_known_ || number->comma == Comma::point;
    decimals_ = std::max(decimals_, -number->exponent);
    time_decimals_ = std::max(time_decimals_, -number->exponent);
    whole_digits_ = std::max(whole_digits_, number->count + number->exponent);
    return true;
  }
  const std::optional<Date> date = DateReader(text).read();
  if (!date) return false;
  dates_ = true;
  time_decimals_ = std::max(time_decimals_, decimals_of_seconds(date->time));
  seconds_ = seconds_ || date->seconds_given;
  (date->zone_given ? zones_ : no_zones_) = true;
  if (!date->zone_given) {
    std::string& zone = zone_.empty() ? zone_ : other_zone_;
    if (!date->zone_name.empty() && date->zone_name != zone_) zone = date->zone_name;
  }
  (date->day_given ? days_given_ : days_missing_) = true;
  if (!date->day_given) {
    past_midnight_ = past_midnight_ || last_time_of_day_ - date->time > kDay / 2;
    last_time_of_day_ = date->time;
  }
  if (date->ambiguous) {
    first_max_ = std::max(first_max_, date->first);
    second_max_ = std::max(second_max_, date->second);
    const std::string day(text.substr(0, text.find(' ')));
    if (ambiguous_.empty())
      ambiguous_ = day;
    else if (day != ambiguous_)
      other_ambiguous_ = day;
  }
  return true;
}

bool Times::look_at_duration(std::string_view text, int unit, int times_unit) {
  std::optional<int> own = unit;
  const std::optional<Decimal> number = number_of(without_blanks(text), own);
  if (number) {
    decimals_ = std::max(decimals_, *own - times_unit - number->exponent);
    duration_decimals_ = std::max(duration_decimals_, *own - unit - number->exponent);
  }
  return number && !number->negative;
}

std::optional<int> Times::unit_since_1970() const {
  if (!numbers_ || !since_1970_) return std::nullopt;
  return whole_digits_ - 10;
}

Time Times::rounding(int unit, int times_unit) const {
  const int time_decimals = std::min((time_decimals_ + 2) / 3 * 3, kDecimalsMax);  // .1 may be .100 without its zeros
  const auto last_digit = [](int power) {
    Time one = 1;
    for (; power > 0; --power) one *= 10;
    return one;
  };
  const int whole = dates_ ? 9 : scale_ + times_unit;  // the power of ten of a second's parts that times become
  return last_digit(std::min(dates_ ? 9 - time_decimals : std::max(scale_ - time_decimals, 0), kDigitsMax)) +
         last_digit(std::min(whole - unit - duration_decimals_, kDigitsMax));
}

TimeUnit Times::unit(std::optional<int> named) const {
  if (dates_) return {.exponent = -9};
  if (units_) return {.exponent = -scale_, .decimals = scale_ - unit_max_};
  return {.exponent = named ? std::optional(-scale_ - *named) : std::nullopt, .decimals = scale_};
}

std::optional<Time> Times::duration(std::string_view text, int unit, int times_unit) const {
  std::optional<int> own = unit;
  const std::optional<Decimal> number = number_of(without_blanks(text), own);
  return number ? scaled(*number, (dates_ ? 9 : scale_ + times_unit) - *own) : std::nullopt;
}

std::string Times::settle() {
  if (numbers_ && dates_) return "found both numbers and dates as times; expected only numbers or only dates";
  if (!rounded_.empty())
    return "found the time " + rounded_ +
           ", which a spreadsheet has rounded; expected all digits (format the column as a whole number before saving)";
  if (!point_.empty() && other_point_.empty() && has_hundreds_)
    return "found the time " + point_ +
           " among times without a decimal point, so its point may be a thousands separator; write all times without a separator (1234), "
           "or all with decimals (1234.000)";
  if (!comma_.empty() && !comma_known_ && thousands_ != ',')
    return "found the time " + comma_ +
           ", where the comma may be a thousands separator or a decimal separator; remove the comma (1234), or use a decimal point (1.234)";
  if (zones_ && no_zones_) return "found times with and without a time zone; expected a time zone on all times or on none";
  if (!other_zone_.empty())
    return "found times in the zones " + zone_ + " and " + other_zone_ + "; expected one zone, or offsets from UTC (+01:00)";
  if (days_given_ && days_missing_) return "found times with and without a date; expected a date on all times or on none";
  if (past_midnight_) return "found times of day that go back by more than 12 hours, as at midnight; expected times with their dates";
  if (first_max_ > 12 && second_max_ > 12)
    return "found dates with the day first and dates with the month first; expected one order, such as 2024-05-31";
  if (!other_ambiguous_.empty() && first_max_ <= 12 && second_max_ <= 12) {
    return "found the dates " + ambiguous_ + " and " + other_ambiguous_ +
           ", where the day cannot be distinguished from the month; expected dates such as 2024-05-31";
  }
  month_first_ = second_max_ > 12;
  units_ = !unit_missing_ && unit_max_ != -1;  // where nothing was looked at, all are whole numbers of one unit
  if (unit_missing_ || unit_max_ == -1)
    unit_max_ = unit_min_ = 0;  // where one column names its unit and another does not, they have the same
  scale_ = unit_max_;
  if (decimals_ > 0 || unit_min_ != unit_max_)
    scale_ = std::min(std::clamp(decimals_, 0, kDecimalsMax) + unit_max_, kDigitsMax - whole_digits_ + unit_min_);
  return {};
}

std::optional<Time> Times::of(std::string_view text, std::optional<int> unit) const {
  if (!dates_) {
    std::string plain;
    text = as_typed(text, plain);
    const auto power = [&] { return scale_ - (units_ ? unit.value_or(0) : 0); };
    if (power() == 0) {
      if (Time time = 0; is_integer(text, time)) return time;
    }
    std::string whole;
    if (thousands_ == '.' || thousands_ == ',') {
      std::ranges::copy_if(text, std::back_inserter(whole), [&](char c) { return c != thousands_; });
      text = whole;
    }
    const std::optional<Decimal> number = number_of(text, unit);
    return number ? scaled(*number, power()) : std::nullopt;
  }
  if (const IsoDate iso = iso_date(text); iso.form != TimeForm::other) return iso.time;
  const std::optional<Date> date = DateReader(without_blanks(text)).read();
  if (!date) return std::nullopt;
  if (!date->day_given) return date->time;
  const bool swapped = date->ambiguous && !month_first_;
  const auto month = static_cast<unsigned>(swapped ? date->second : date->first),
             day = static_cast<unsigned>(swapped ? date->first : date->second);
  const std::chrono::year_month_day ymd(std::chrono::year(date->year), std::chrono::month(month), std::chrono::day(day));
  if (!ymd.ok() || date->year < 1700 || date->year > 2250) return std::nullopt;
  return std::chrono::sys_days(ymd).time_since_epoch().count() * kDay + date->time;
}

}  // namespace clio::table
