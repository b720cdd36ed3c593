// Cells that may be a number, null or a string.
//
// The idea: if each value has one spelling in the file, it does not matter whether 1.10 is a number or a string, because the same cells are
// equal either way. So every cell is mapped to its usual spelling, and the file is refused when two different cells meet there.
// Tested by tests/adapters/table_guesses_test.cpp.
#include "adapters/table/spellings.hpp"

#include <variant>

#include "adapters/table/advice.hpp"
#include "adapters/table/cells.hpp"
#include "base/json/strict_json.hpp"
#include "base/text/digits.hpp"
#include "base/text/look_alike.hpp"

namespace clio::table {
namespace {

constexpr std::string_view kNullSpelling = "null";

std::string_view spelling_of(const Cell& cell) { return cell.verbatim.empty() ? cell.text : cell.verbatim; }

/// The number that a text may stand for, as JSON writes it.
std::optional<std::string> number_spelled(std::string_view text, bool integers_only) {
  if (const std::optional<std::string> half = text.starts_with('\xEF') ? names::half_width(text) : std::nullopt) {
    std::int64_t integer = 0;
    return is_integer(*half, integer) ? half : std::nullopt;
  }
  if (!is_digit(text.front()) && text.front() != '-') return std::nullopt;
  if (std::optional<std::string> digits = without_groups(text)) return digits;
  // Some programs print a number as 1e3 or 5e12, but none as 0e12, 1e03 or 12e4.
  if (looks_hexadecimal(text) && (text.size() > 4 || text[0] == '0' || is_digit(text[1]) || text[2] == '0')) return std::nullopt;
  const Result<Json, JsonFault> json = parse_json(text);
  if (!json || (integers_only && std::holds_alternative<double>(json->scalar.data()))) return std::nullopt;
  return json->scalar.to_json();
}

/// The string that a JSON string in a cell stands for, if a cell could also say it without the quotes.
std::optional<std::string> without_quotes(const Cell& cell, bool name) {
  const auto read = [&](std::string_view text) {
    Value value;
    const Cell bare{Cell::Type::bare, text};
    return (name ? read_name(bare, value) : read_value(bare, true, value)).empty() ? value : Value();
  };
  const Value value = read(cell.text);
  const std::string* const text = value.as_string();
  return text && !text->empty() && read(*text) == value ? std::optional(*text) : std::nullopt;
}

/// The integer that a text of digits spells, also with leading zeros or in quotes.
std::optional<std::string> integer_spelled(std::string_view text) {
  if (text.size() > 2 && text.front() == '"' && text.back() == '"') text = text.substr(1, text.size() - 2);
  std::int64_t integer = 0;
  return !text.empty() && is_integer(text, integer) ? std::optional(std::to_string(integer)) : std::nullopt;
}

/// The usual spelling of what a bare cell may stand for, if the cell has another.
std::optional<std::string> usual_spelling(const Cell& cell, Spellings::Group group) {
  const bool name = group != Spellings::Group::values;  // a name is an integer or a string
  if (cell.type != Cell::Type::bare || spelling_of(cell).empty() || (!name && cell.text == kNullSpelling)) return std::nullopt;
  if (!name && is_blank(cell)) return std::string(kNullSpelling);
  if (const std::optional<std::string_view> bytes = in_python_bytes(cell.text)) return std::string(*bytes);
  std::string usual(cell.text);
  if (!usual.empty()) usual = (usual.front() == '"' ? without_quotes(cell, name) : number_spelled(cell.text, name)).value_or(usual);
  return usual == spelling_of(cell) ? std::nullopt : std::optional(std::move(usual));
}

/// Whether a number with a point or an exponent is an integer too large for a double to hold all its digits.
bool may_have_lost_digits(std::string_view text, std::string_view usual) {
  constexpr std::string_view kLargest = "9007199254740992";  // 2^53
  if (usual.starts_with('-')) usual.remove_prefix(1);
  return !text.starts_with('"') && !is_rounded_number(text) && text.contains('.') &&
         usual.find_first_not_of("0123456789") == std::string_view::npos &&
         (usual.size() > kLargest.size() || (usual.size() == kLargest.size() && usual >= kLargest));
}

}  // namespace

void Spellings::add(Group group, std::size_t column) {
  const Column& added = columns_[column];
  Cells& cells = groups_[static_cast<std::size_t>(group)];
  cells.columns.push_back(column);
  if (const std::optional<names::Spelling> said = names_.spelling_of(added.name))
    decided_.push_back({.group = group, .column = column, .exact = said == names::Spelling::exact, .text = {}});
  else
    cells.compared = cells.compared || added.unusual || (added.integers && added.point_zero);
}

void Spellings::apply(std::vector<Cell>& cells) {
  for (Decided& decided : decided_) {
    if (decided.column >= cells.size()) continue;
    Cell& cell = cells[decided.column];
    std::optional<std::string> usual = usual_spelling(cell, decided.group);
    if (!usual && !decided.exact && decided.group != Group::values) usual = integer_spelled(cell.text);
    if (!usual) continue;
    if (!decided.exact) {
      decided.text = *std::move(usual);
      cell = {Cell::Type::bare, decided.text};
    } else if (cell.text == "[null]") {
      cell = {Cell::Type::json, "[ null ]"};  // an array, spelled so that is_blank() does not take it for null
    } else {
      cell = {Cell::Type::string, cell.verbatim == "\"\"" ? cell.text : spelling_of(cell)};
    }
  }
}

std::string Spellings::ask(Group group, const char* if_exact, const char* if_loose) const {
  Mapping exact, loose;
  for (const std::size_t column : groups_[static_cast<std::size_t>(group)].columns) {
    if (names_.spelling_of(columns_[column].name)) continue;
    exact.emplace_back("exact", columns_[column].name);
    loose.emplace_back("loose", columns_[column].name);
  }
  return offer(options_, {{if_exact, exact}, {if_loose, loose}});
}

std::optional<InputError> Spellings::similar_names(const History& history) const {
  for (const Group group : {Group::keys, Group::processes}) {
    const std::vector<std::size_t>& columns = groups_[static_cast<std::size_t>(group)].columns;
    if (columns.empty() || names_.spelling_of(columns_[columns.front()].name)) continue;
    const bool keys = group == Group::keys;
    const auto name = [&](std::size_t i) { return keys ? history.key_name(id_at<KeyId>(i)) : history.process_name(id_at<ProcessId>(i)); };
    std::unordered_map<std::string, std::size_t> first;
    for (std::size_t i = 0; i < (keys ? history.key_count() : history.process_count()); ++i) {
      const std::optional<std::string> integer = integer_spelled(name(i).to_json());
      const std::size_t other = integer ? first.try_emplace(*integer, i).first->second : i;
      if (other == i) continue;
      std::size_t op = 0;
      while (op + 1 < history.size() && (keys ? index(history.key(id_at<OpId>(op))) : index(history.process(id_at<OpId>(op)))) != i) ++op;
      return InputError{history.line(id_at<OpId>(op)),
                        "found " + name(i).to_json() + " and " + name(other).to_json() + " in the column " +
                            shown(columns_[columns.front()].name) +
                            ", which are two spellings of the same integer; expected a consistent spelling." + ask(group)};
    }
  }
  return std::nullopt;
}

std::string Spellings::compare(Group group, std::size_t column, const Cell& cell, std::size_t line, Use use) {
  if (names_.spelling_of(columns_[column].name)) return {};
  const std::optional<std::string> usual = usual_spelling(cell, group);
  std::string_view spelling = spelling_of(cell);
  if (usual == kNullSpelling && use == Use::stored && spelling != "<nil>") {  // Go prints that for nil, and nobody stores it as a string
    return "found " + shown(spelling) + " in the column " + shown(columns_[column].name) +
           " as an operation's argument, where it may be a string or null." + ask(group, "it is a string", "it is null");
  }
  if (usual && may_have_lost_digits(cell.text, *usual)) {
    return "found the number " + shown(spelling) + " in the column " + shown(columns_[column].name) +
           ", which is written as a floating-point number and may have lost its last digits; expected an integer without a decimal point." +
           ask(group, "such cells are strings", "they are numbers");
  }
  if (group == Group::values && !usual && is_blank(cell)) spelling = kNullSpelling;
  // pandas writes all integers of a column with gaps as 5.0, and those of other columns as 5.
  if (usual && !columns_[column].integers && cell.text == *usual + ".0") spelling = *usual;
  const auto [first, added] =
      groups_[static_cast<std::size_t>(group)].first.try_emplace(usual.value_or(std::string(spelling)), Seen{std::string(spelling), line});
  if (added || first->second.spelling == spelling) return {};
  const std::string other = first->second.spelling == kNullSpelling ? "null or an empty cell" : shown(first->second.spelling);
  return "found " + shown(spelling_of(cell)) + " in the column " + shown(columns_[column].name) + ", but " + other + " in line " +
         std::to_string(first->second.line) + "; these may be two spellings of the same value." + ask(group);
}

}  // namespace clio::table
