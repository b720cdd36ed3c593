#include "base/text/line_cursor.hpp"

#include <algorithm>
#include <utility>
#include <charconv>
#include <limits>

#include "base/text/encoding.hpp"
#include "base/text/utf8.hpp"

namespace clio {
namespace {

constexpr std::size_t kShownCharacters = 24;

template <class Number>
std::optional<Number> number_at(std::string_view line, std::size_t& at) {
  Number number{};
  const auto [end, error] = std::from_chars(line.data() + at, line.data() + line.size(), number);
  if (error != std::errc()) return std::nullopt;
  at = static_cast<std::size_t>(end - line.data());
  return number;
}

}  // namespace

std::optional<std::int64_t> LineCursor::integer() {
  skip_blanks();
  return number_at<std::int64_t>(line_, at_);
}

std::optional<std::uint64_t> LineCursor::natural() {
  skip_blanks();
  return number_at<std::uint64_t>(line_, at_);
}

std::optional<Value> LineCursor::number() {
  if (const auto signed_one = integer()) return Value(*signed_one);
  if (const auto unsigned_one = natural()) return Value(*unsigned_one);
  return std::nullopt;
}

std::string_view LineCursor::word(std::string_view stops) {
  skip_blanks();
  const std::size_t begin = at_;
  while (at_ < line_.size() && !is_blank(line_[at_]) && stops.find(line_[at_]) == std::string_view::npos) ++at_;
  return line_.substr(begin, at_ - begin);
}

bool LineCursor::is_utf8() {
  const auto invalid = first_invalid_utf8(line_);
  if (invalid) at_ = *invalid;
  return !invalid;
}

std::string LineCursor::wrong(std::string_view expected) {
  skip_blanks();
  std::string found = "the end of the line";
  std::string shown = at_ < line_.size() ? shortened(line_.substr(at_), kShownCharacters) : std::string();
  if (const auto invalid = first_invalid_utf8(line_); invalid && (*invalid <= at_ || first_invalid_utf8(shown))) {
    found = "a byte that is not UTF-8";
    at_ = *invalid;
  } else if (at_ < line_.size()) {
    found = std::move(shown);
    std::replace_if(found.begin(), found.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20; }, ' ');
    found = "'" + found + "'";
  }
  return "column " + std::to_string(column_of(line_, at_)) + ": found " + found + "; expected " + std::string(expected);
}

std::string_view first_line_of(std::string_view beginning) {
  if (beginning.starts_with(kByteOrderMark)) beginning.remove_prefix(kByteOrderMark.size());
  const std::size_t first = beginning.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos) return {};
  beginning.remove_prefix(first);
  return beginning.substr(0, beginning.find('\n'));
}

}  // namespace clio
