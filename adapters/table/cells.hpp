#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "adapters/table/table.hpp"

namespace clio::table {

// What cells hold. Functions that answer a string say with it why a cell cannot be taken; it is empty where it can.

/// A value of the client's data. `objects`: whether it may hold JSON objects.
[[nodiscard]] std::string read_value(const Cell& cell, bool objects, Value& out);
/// The same without objects. `array`: whether it is an array.
[[nodiscard]] std::string read_value(const Cell& cell, HistoryBuilder& builder, ValueId& out, bool& array);
/// The name of a process, a key or a node: an integer or a string. Precondition: the cell is not empty.
[[nodiscard]] std::string read_name(const Cell& cell, Value& out);
/// Whether a spreadsheet wrote this where it had nothing to show: #DIV/0!, #NAME?, #####.
[[nodiscard]] bool is_spreadsheet_error(std::string_view text);
/// Whether a spreadsheet has rounded a long number: 1.23457E+16.
[[nodiscard]] bool is_rounded_number(std::string_view text);
/// Whether the text is digits around one letter e, such as 0e12. JSON takes it for a number, but in a bare cell it is a string.
[[nodiscard]] bool looks_hexadecimal(std::string_view text);
/// The digits of a whole number whose thousands stand apart, as in 1,200; nothing where none do.
[[nodiscard]] std::optional<std::string> without_groups(std::string_view text);
/// True or false, in any spelling of spreadsheets and languages.
[[nodiscard]] std::optional<bool> truth_of(const Cell& cell);

}  // namespace clio::table
