#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/names/names.hpp"
#include "checker/history/history.hpp"

namespace clio {

/// The operations in a program's log, converted to JSON.
struct Printed {
  std::string json;             ///< has the same line numbers as the log, so that errors refer to the right line
  std::string before;           ///< the prefix of the first line with an operation, such as a date and a level
  std::size_t others = 0;       ///< the number of lines without an operation
  std::size_t first_other = 0;  ///< the first such line, 1-based
  std::size_t first_pairs = 0;  ///< the first line with an operation written as name=value pairs, or 0
  std::vector<std::pair<std::size_t, std::string_view>> skipped = {};  ///< the lines without an operation, with their numbers
};

/// How a log writes its operations.
enum class LogNotation : std::uint8_t {
  none,     ///< the text is already JSON, or is not a log
  objects,  ///< JSON after other text (`12:00:05 INFO bench: {"op":"read"}`), or Python dicts (`{'op': 'read'}`)
  pairs,    ///< logfmt (`op=read key=x`), which read_pairs() reads
};
/// Detects the notation from the first line that contains a process and an operation.
[[nodiscard]] LogNotation notation_of_log(std::string_view beginning, const names::Names& names);

/// Converts a log in LogNotation::objects to JSON. Returns nullopt for any other text. Cost: O(text).
[[nodiscard]] std::optional<Printed> json_of_printed(std::string_view text);

/// Adds a note if text before the operations was ignored, and another note if lines were skipped.
void note_left_out(const Printed& printed, Header& header);

/// True if the text begins like a log that contains operations in one of the LogNotation styles.
[[nodiscard]] bool prints_operations(std::string_view beginning);

}  // namespace clio
