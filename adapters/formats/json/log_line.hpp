#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "adapters/names/names.hpp"

namespace clio {

/// One name=value of a log's line.
struct LogPair {
  std::string_view name;
  std::string_view value;  ///< as it is written, with its quotes
  std::string_view words;  ///< the value and the words between it and the next pair; empty if there are none
};

/// Splits a line as logfmt writes it. A value ends at a space, unless that stands in quotes or brackets. Returns the words before the first
/// pair. Cost: O(line).
std::string_view split_pairs(std::string_view line, std::vector<LogPair>& pairs);

/// Whether the pairs name a process and an operation.
[[nodiscard]] bool names_operation(const std::vector<LogPair>& pairs, const names::Names& names);

/// What the words before an operation say about how it ended. They become columns with these names.
struct LogWords {
  static constexpr std::string_view kLevel = "(level)", kMessage = "(message)";
  std::string level;    ///< a warning or an error; otherwise empty
  std::string message;  ///< the words without the level and the date, if they tell of trouble
};
[[nodiscard]] LogWords log_words(std::string_view before);

/// Python's notation of lists, dicts and scalars as JSON's. What JSON has no word for stays, and its reader says where.
[[nodiscard]] std::string json_of_python(std::string_view text);

}  // namespace clio
