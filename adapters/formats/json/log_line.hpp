#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "adapters/names/names.hpp"

namespace clio {

/// One name=value pair in a log line.
struct LogPair {
  std::string_view name;
  std::string_view value;  ///< as written, including its quotes
  std::string_view words;  ///< the value plus the words after it (`timed out` in `error=timed out`); empty if none follow
};

/// Splits a logfmt line into pairs. A value ends at the first space outside quotes and brackets. Returns the text before the first pair.
/// Cost: O(line).
std::string_view split_pairs(std::string_view line, std::vector<LogPair>& pairs);

/// True if one of the pairs specifies a process and another specifies an operation.
[[nodiscard]] bool names_operation(const std::vector<LogPair>& pairs, const names::Names& names);

/// Signs of trouble in a log line's prefix, such as "WARN request failed". They help to decide the outcome of the operation on that line.
/// The log is converted to a table, and kLevel and kMessage are the names of the columns that store `level` and `message`.
struct LogWords {
  static constexpr std::string_view kLevel = "(level)", kMessage = "(message)";
  std::string level;    ///< the log level if it is a warning or an error; otherwise empty
  std::string message;  ///< the text without its level and date; empty unless it reports a problem
};
[[nodiscard]] LogWords log_words(std::string_view before);

/// Converts Python lists, dicts and scalars to JSON. Text without a JSON equivalent is copied unchanged, so that the JSON reader reports it
/// as an error.
[[nodiscard]] std::string json_of_python(std::string_view text);

}  // namespace clio
