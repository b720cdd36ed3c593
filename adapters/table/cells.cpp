// Tested by tests/adapters/table_test.cpp, csv_test.cpp and json_test.cpp.
#include "adapters/table/cells.hpp"

#include <algorithm>

#include "adapters/names/names.hpp"
#include "base/json/strict_json.hpp"
#include "base/text/digits.hpp"

namespace clio::table {
namespace {

constexpr int kDepthMax = 16;  // of arrays, as in the native format

bool is_value(const Json& json, bool objects, int depth = 0) {
  if ((json.type == Json::Type::object && !objects) || depth > kDepthMax) return false;
  return std::ranges::all_of(json.items, [&](const Json& item) { return is_value(item, objects, depth + 1); }) &&
         std::ranges::all_of(json.members, [&](const auto& member) { return is_value(member.value, objects, depth + 1); });
}

/// Whether the text is how JSON writes an integer.
bool is_json_integer(std::string_view text, std::int64_t& integer) {
  return is_integer(text, integer) && (text.size() == 1 || text[text.front() == '-' ? 1 : 0] != '0');
}

/// Likewise of a cell, also in full width.
bool holds_integer(const Cell& cell, std::int64_t& integer) {
  if (is_json_integer(cell.text, integer)) return true;
  if (cell.type != Cell::Type::bare || !cell.text.starts_with('\xEF')) return false;
  const std::optional<std::string> half = names::half_width(cell.text);
  return half && is_json_integer(*half, integer);
}

/// Whether a text can be JSON other than a number that is_json_integer() takes; most words cannot.
bool may_be_json(std::string_view text) {
  if (is_digit(text.front())) return !looks_hexadecimal(text);
  return text.front() == '-' || text.front() == '"' || text.front() == '[' || text == "true" || text == "false";
}

std::string spreadsheet_error(std::string_view text) {
  return "found " + shown(text) + ", which is a spreadsheet's error indicator; expected the actual value (fix the cell before saving)";
}

std::string rounded_number(std::string_view text) {
  return "found " + shown(text) +
         ", which a spreadsheet has rounded; expected all digits (format the column as text or as a whole number before saving)";
}

}  // namespace

bool is_rounded_number(std::string_view text) {
  const std::size_t exponent = text.find("E+");
  if (exponent == std::string_view::npos || exponent == 0 || exponent > 8 || text.size() - exponent > 4) return false;
  const std::string_view digits = text.substr(text.front() == '-' ? 1 : 0, exponent - (text.front() == '-' ? 1 : 0));
  return !digits.empty() && is_digit(digits.front()) && digits.find_first_not_of("0123456789.,") == std::string_view::npos &&
         text.substr(exponent + 2).find_first_not_of("0123456789") == std::string_view::npos;
}

bool looks_hexadecimal(std::string_view text) {
  const std::size_t letter = text.find_first_not_of("0123456789");
  return letter != 0 && letter != std::string_view::npos && (text[letter] == 'e' || text[letter] == 'E') && letter + 1 < text.size() &&
         text.find_first_not_of("0123456789", letter + 1) == std::string_view::npos;
}

bool is_spreadsheet_error(std::string_view text) {
  if (!text.starts_with('#') || text.size() < 3) return false;
  if (text.find_first_not_of('#') == std::string_view::npos) return true;  // the column was too narrow
  return text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ/0", 1) == text.size() - 1 && (text.back() == '!' || text.back() == '?');
}

std::optional<std::string> without_groups(std::string_view text) {
  std::string digits;
  std::string_view between;
  std::size_t in_group = 0;
  while (!text.empty()) {
    if (is_digit(text.front())) {
      digits += text.front();
      text.remove_prefix(1);
      ++in_group;
      continue;
    }
    std::string_view sign;
    for (const std::string_view known : {",", "'", " ", "\u00a0", "\u202f", "\u2009", "\u2019"}) {
      if (text.starts_with(known)) sign = known;
    }
    if (sign.empty() || (between.empty() ? in_group == 0 || in_group > 3 : in_group != 3 || sign != between)) return std::nullopt;
    between = sign;
    text.remove_prefix(sign.size());
    in_group = 0;
  }
  return !between.empty() && in_group == 3 ? std::optional(digits) : std::nullopt;
}

bool says_blank(const Cell& cell) {
  if (cell.type == Cell::Type::json) return cell.text == "null" || cell.text == "NaN";
  static constexpr std::string_view kWords[] = {"null", "NULL", "Null",  "None",   "NaN",    "nan",   "N/A",    "n/a", "#N/A",     "<NA>",
                                                "NaT",  "nil",  "<nil>", "<null>", "(null)", "(nil)", "[null]", "\\N", "undefined"};
  return std::ranges::contains(kWords, cell.text);
}

std::string read_value(const Cell& cell, bool objects, Value& out) {
  out = Value();
  if (cell.type == Cell::Type::missing || (cell.type != Cell::Type::string && is_blank(cell))) return {};
  if (std::int64_t number = 0; cell.type != Cell::Type::string && holds_integer(cell, number)) {
    out = number;
    return {};
  }
  const bool plain = cell.type == Cell::Type::bare && !may_be_json(cell.text) && !(objects && cell.text.front() == '{');
  if (plain && is_spreadsheet_error(cell.text)) return spreadsheet_error(cell.text);
  out = std::string(cell.text);
  if (plain || cell.type == Cell::Type::string) return {};
  if (cell.type == Cell::Type::bare && is_rounded_number(cell.text)) return rounded_number(cell.text);
  const Result<Json, JsonFault> json = parse_json(cell.text);
  if (json && is_value(*json, objects))
    out = to_value(*json);
  else if (cell.type != Cell::Type::bare)
    return json ? "found " + json->description() + " as a value; expected null, a boolean, a number, a string or an array of these"
                : json.error().message;
  return {};
}

std::string read_value(const Cell& cell, HistoryBuilder& builder, ValueId& out, bool& array) {
  std::int64_t number = 0;
  if (cell.type == Cell::Type::string || holds_integer(cell, number)) {  // most are, and need no Value of their own
    out = cell.type == Cell::Type::string ? builder.value(cell.text) : builder.value(number);
    return {};
  }
  Value value;
  std::string wrong = read_value(cell, false, value);
  array = value.as_array() != nullptr;
  out = builder.value(value);
  return wrong;
}

std::string read_name(const Cell& cell, Value& out) {
  if (cell.type == Cell::Type::bare && is_spreadsheet_error(cell.text)) return spreadsheet_error(cell.text);
  if (cell.type != Cell::Type::string) {
    if (std::int64_t number = 0; holds_integer(cell, number)) {
      out = Value(number);
      return {};
    }
    if (cell.type == Cell::Type::bare && !cell.text.empty() && cell.text.front() <= '9' && is_rounded_number(cell.text))
      return rounded_number(cell.text);
    if (cell.type == Cell::Type::json || may_be_json(cell.text)) {
      const Result<Json, JsonFault> json = parse_json(cell.text);
      if (json && (json->scalar.as_int() || json->scalar.as_string() || std::holds_alternative<std::uint64_t>(json->scalar.data()))) {
        out = json->scalar;
        return {};
      }
      if (cell.type == Cell::Type::json && json && (json->type == Json::Type::object || json->type == Json::Type::array))
        return "found " + json->description() + "; expected an integer or a name";
    }
  }
  out = Value(std::string(cell.text));
  return {};
}

bool is_infinite_time(std::string_view text) {
  if (text.starts_with('9'))
    return text.size() == 19 ? text.starts_with("922337203685477") : text.starts_with("9.22337") && text.ends_with("+18");
  if (text.size() == 20 && text.starts_with("1844674407370955")) return true;
  return text.starts_with("2262-04-1") || text == "inf" || text == "+Inf" || text == "Infinity";
}

std::optional<bool> truth_of(const Cell& cell) {
  // Spreadsheets translate them.
  constexpr std::string_view kTrue = " true t 1 1.0 yes y wahr ja vrai oui verdadero verdadeiro vero waar ",
                             kFalse = " false f 0 0.0 no n falsch nein faux non falso onwaar nee ";
  const std::string word = " " + (cell.text.ends_with(".0") ? std::string(cell.text) : names::plain_word(cell.text)) + " ";
  return kTrue.contains(word) ? std::optional(true) : kFalse.contains(word) ? std::optional(false) : std::nullopt;
}

}  // namespace clio::table
