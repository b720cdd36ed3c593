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
  std::string_view words;  ///< the value plus any further words before the next pair; empty if no words follow the value
};

/// Splits a logfmt line into pairs. A value ends at the first space outside quotes and brackets. Returns the text before the first pair.
/// Cost: O(line).
std::string_view split_pairs(std::string_view line, std::vector<LogPair>& pairs);

/// True if one of the pairs specifies a process and another specifies an operation.
[[nodiscard]] bool names_operation(const std::vector<LogPair>& pairs, const names::Names& names);

/// Hints about an operation's outcome, taken from the log text before the operation. The reader treats the log as a table, in which these
/// hints are two extra columns, named kLevel and kMessage.
struct LogWords {
  static constexpr std::string_view kLevel = "(level)", kMessage = "(message)";
  std::string level;    ///< the log level if it is a warning or an error; otherwise empty
  std::string message;  ///< the log text without the level and the date if the text reports a problem; otherwise empty
};
[[nodiscard]] LogWords log_words(std::string_view before);

/// Converts Python lists, dicts and scalars to JSON. Anything without a JSON equivalent is kept, so that the JSON reader reports it.
[[nodiscard]] std::string json_of_python(std::string_view text);

}  // namespace clio
