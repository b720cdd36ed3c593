#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "adapters/table/table.hpp"

namespace clio::table {

// Parsing of table cells. The read_ functions return an error message, or an empty string on success.

/// Parses a cell that contains a value that a client wrote or read. JSON objects are allowed only if `objects` is true.
[[nodiscard]] std::string read_value(const Cell& cell, bool objects, Value& out);
/// Reads a value that must not contain JSON objects, and interns it. Sets `array` if the value is an array.
[[nodiscard]] std::string read_value(const Cell& cell, HistoryBuilder& builder, ValueId& out, bool& array);
/// Parses a cell as the name of a process, a key or a node. A name is an integer or a string. Precondition: the cell is not empty.
[[nodiscard]] std::string read_name(const Cell& cell, Value& out);
/// True if `text` is a spreadsheet's error value, such as #DIV/0!, #NAME? or #####.
[[nodiscard]] bool is_spreadsheet_error(std::string_view text);
/// True if `text` is a long number that a spreadsheet has rounded, such as 1.23457E+16.
[[nodiscard]] bool is_rounded_number(std::string_view text);
/// True if `text` consists of digits around a single e, such as 0e12. JSON would parse that as a number, but in a CSV cell it is more
/// likely a hexadecimal id, so Clio treats it as a string.
[[nodiscard]] bool looks_hexadecimal(std::string_view text);
/// Removes the thousands separators from an integer such as 1,200. Returns nullopt if it has none.
[[nodiscard]] std::optional<std::string> without_groups(std::string_view text);
/// Parses a boolean in any of the spellings that spreadsheets and programming languages use.
[[nodiscard]] std::optional<bool> truth_of(const Cell& cell);

/// True if a return time says that no response arrived: the largest 64-bit integer, also rounded or as a date, or "inf".
[[nodiscard]] bool is_infinite_time(std::string_view text);

}  // namespace clio::table
