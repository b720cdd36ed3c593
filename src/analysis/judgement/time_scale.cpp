// Tested by tests/apps/cli/join_test.cpp.
#include "src/analysis/judgement/time_scale.hpp"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <string>
#include <vector>

#include "base/text/digits.hpp"
#include "checker/history/parts.hpp"

namespace clio {
namespace {

constexpr int kScaleMax = 18;
constexpr std::uint32_t kEveryScale = (1u << (kScaleMax + 1)) - 1;
constexpr int kScaleOfDates = 9;
constexpr Time kNanosecondsSince1970 = 1'000'000'000'000'000'000;  // from 2001 on

/// A bit for each power of ten that turns some number of the line into this time.
std::uint32_t scales_in_line(std::string_view line, Time time) {
  if (time == 0) return kEveryScale;
  const std::string wanted = std::to_string(time).substr(time < 0 ? 1 : 0);
  std::uint32_t scales = 0;
  for (std::size_t begin = line.find_first_of("123456789"); begin != std::string_view::npos;
       begin = line.find_first_of("123456789", begin)) {
    const std::size_t start = line.find_last_not_of("0123456789.", begin) + 1;  // npos + 1 is 0
    const std::string_view number = line.substr(start, line.find_first_not_of("0123456789.", begin) - start);
    const std::size_t point = std::min(number.find('.'), number.size());
    const std::size_t leading = number.find_first_of("123456789");
    const int whole_digits = static_cast<int>(point) - static_cast<int>(leading) + (leading > point ? 1 : 0);  // 0.05 has -1
    std::string digits(number.substr(leading));
    std::erase(digits, '.');
    digits.erase(digits.find_last_not_of('0') + 1);
    const int scale = static_cast<int>(wanted.size()) - whole_digits;
    if (scale >= 0 && scale <= kScaleMax && digits == wanted.substr(0, wanted.find_last_not_of('0') + 1)) scales |= 1u << scale;
    begin = start + number.size();
  }
  return scales;
}

/// Dates become nanoseconds since 1970. A few nanoseconds on top of whole microseconds show that ties were broken.
bool are_plain_dates(const History& history) {
  Time finest = 0;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Time call = history.call(id_at<OpId>(i));
    if (call < kNanosecondsSince1970) return false;
    finest = std::max(finest, call % 1000);
  }
  return finest == 0 || finest >= 100;
}

/// Where the sign first stands between two digits, or npos.
std::size_t between_digits(std::string_view text, char sign) {
  std::size_t at = text.find(sign, 1);
  while (at < text.size() && !(at + 1 < text.size() && is_digit(text[at - 1]) && is_digit(text[at + 1]))) at = text.find(sign, at + 1);
  return at;
}

/// Whether the line's first time of day is followed by Z, UTC, GMT or an offset.
bool has_utc_offset(std::string_view line) {
  const auto skip = [&](const char* signs) { line.remove_prefix(std::min(line.find_first_not_of(signs), line.size())); };
  line.remove_prefix(std::min(between_digits(line, ':'), line.size()));
  skip("0123456789:.");
  skip(" ");
  if (line.starts_with('+') || line.starts_with('-')) return line.size() > 1 && is_digit(line[1]);
  return line.starts_with('Z') || line.starts_with("UTC") || line.starts_with("GMT");
}

}  // namespace

std::optional<TimeScale> time_scale_of(const History& history, std::string_view text) {
  std::vector<std::string_view> lines{""};  // from 1
  for (std::size_t begin = 0; begin < text.size(); begin += lines.back().size() + 1)
    lines.push_back(text.substr(begin, text.find('\n', begin) - begin));
  std::vector<bool> begins_operation(lines.size());
  for (const OpId op : all_operations(history)) begins_operation[history.line(op) < lines.size() ? history.line(op) : 0] = true;
  // In indented JSON, an operation's line has only its opening brace, and its fields follow until the next operation.
  const auto line_of = [&](OpId op) -> std::string_view {
    const std::size_t first = history.line(op);
    if (first == 0 || first >= lines.size()) return "";
    std::size_t last = first;
    const bool is_open = lines[first].rfind('{') + 1 > lines[first].rfind('}') + 1;  // npos + 1 is 0
    while (is_open && last + 1 < lines.size() && !begins_operation[last + 1]) ++last;
    return {lines[first].begin(), lines[last].end()};
  };
  std::uint32_t scales = kEveryScale;
  for (std::size_t i = 0; i < history.size() && scales != 0; ++i) {
    const OpId op = id_at<OpId>(i);
    const std::uint32_t of_call = scales & scales_in_line(line_of(op), history.call(op));
    if (of_call != scales) scales &= of_call | scales_in_line(line_of(op), history.response(op));  // it may have an end and a duration
  }
  // In a short file other numbers may fit too, such as the value 1 beside the time 0.1.
  const bool whole_numbers = (scales & 1u) != 0 && between_digits(text, '.') == std::string_view::npos;
  if (std::has_single_bit(scales) || whole_numbers) return TimeScale{.power = std::countr_zero(scales)};
  if (!are_plain_dates(history)) return std::nullopt;
  return TimeScale{.power = kScaleOfDates, .local = !has_utc_offset(line_of(OpId{}))};
}

}  // namespace clio
