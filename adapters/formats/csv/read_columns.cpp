// The mapping of columns as a small JSON file.
// Tested by tests/adapters/csv_test.cpp and tests/apps/cli/transcripts_test.cpp.
#include "adapters/formats/csv/csv.hpp"

#include <algorithm>

#include "base/files/input_text.hpp"
#include "base/json/strict_json.hpp"
#include "base/text/utf8.hpp"

namespace clio {

namespace {

/// One word of the file, or several, as ReadOptions::columns holds them.
std::optional<std::string> words_of(const Json& json) {
  if (json.scalar.as_string()) return *json.scalar.as_string();
  if (json.type != Json::Type::array || json.items.empty()) return std::nullopt;
  std::string words;
  for (const Json& item : json.items) {
    if (!item.scalar.as_string()) return std::nullopt;
    words += (words.empty() ? "" : "\n") + *item.scalar.as_string();
  }
  return words;
}

}  // namespace

Result<std::map<std::string, std::string>, InputError> read_columns(const std::string& path) {
  const Result<InputText, InputError> input = InputText::file(path);
  if (!input) return Unexpected(input.error());
  return columns_of_json(input->text());
}

Result<std::map<std::string, std::string>, InputError> columns_of_json(std::string_view text) {
  if (const std::optional<InputError> error = not_utf8(text)) return Unexpected(*error);
  const Result<Json, JsonFault> json = parse_json(text);
  const auto at = [&](std::size_t position, std::string message) {
    const std::string_view before = text.substr(0, position);
    const std::size_t begin = before.rfind('\n') + 1;  // npos + 1 is 0
    return InputError{static_cast<std::size_t>(std::count(before.begin(), before.end(), '\n')) + 1,
                      "column " + std::to_string(column_of(text.substr(begin), position - begin)) + ": " + std::move(message)};
  };
  if (!json) return Unexpected(at(json.error().position, json.error().message));
  if (json->type != Json::Type::object) return Unexpected(InputError{0, "found " + json->description() + "; expected an object that maps fields to column names, such as {\"process\":\"client\"}"});
  std::map<std::string, std::string> columns;
  for (const auto& [field, column] : json->members) {
    const std::optional<std::string> words = words_of(column);
    if (!words) return Unexpected(InputError{0, "the column for " + Value(shortened(field, 40)).to_json() + " is " + column.description() + "; expected a column name"});
    columns.emplace(field, *words);
  }
  return columns;
}

}  // namespace clio
