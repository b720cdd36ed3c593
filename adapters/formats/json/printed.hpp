#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/names/names.hpp"

namespace clio {

/// What programs print about operations, as JSON.
struct Printed {
  std::string json;             ///< with the lines of the text, so that errors name the right one
  std::string before;           ///< what stood before the first operation in its line, such as a date and a level
  std::size_t others = 0;       ///< lines without an operation
  std::size_t first_other = 0;  ///< the line of the first of them, 1-based
  std::size_t first_pairs = 0;  ///< the first line that has an operation as pairs, or 0
  std::vector<std::pair<std::size_t, std::string_view>> skipped = {};  ///< the lines without an operation, with their numbers
};

/// How a log writes its operations.
enum class LogNotation : std::uint8_t {
  none,     ///< it is JSON already, or no log
  objects,  ///< JSON behind other text (`12:00:05 INFO bench: {"op":"read"}`), or Python's dicts (`{'op': 'read'}`)
  pairs,    ///< logfmt (`op=read key=x`), which read_pairs() reads
};
/// Decided by the first line of the text's beginning that names a process and an operation.
[[nodiscard]] LogNotation notation_of_log(std::string_view beginning, const names::Names& names);

/// The objects of a log as JSON. Nothing if its notation is another. Cost: O(text).
[[nodiscard]] std::optional<Printed> json_of_printed(std::string_view text);

/// Adds a sentence about the words before the operations and one about the other lines, where there are any.
void note_left_out(const Printed& printed, std::vector<std::string>& notes);

/// Whether the text, of which this is the beginning, is a log in one of these notations.
[[nodiscard]] bool prints_operations(std::string_view beginning);

}  // namespace clio
