// Configurations, scenarios and results. Tested by tests/adapters/configuration_text_test.cpp.
#include "base/json/configuration_text.hpp"

#include <algorithm>

#include "base/files/input_text.hpp"
#include "base/json/strict_json.hpp"
#include "base/text/encoding.hpp"
#include "base/text/utf8.hpp"

namespace clio {

Result<std::string, std::string> configuration_text(const std::string& path) {
  const Result<InputText, InputError> input = InputText::file(path);
  if (!input) return Unexpected(path + ": " + input.error().message);
  const std::optional<InputError> encoding = legacy_encoding(input->text(), path);
  if (encoding) return Unexpected(path + ":" + std::to_string(encoding->line) + ": " + encoding->message);
  return std::string(input->text());
}

std::optional<std::string> json_fault(std::string_view text) {
  const std::optional<std::size_t> invalid = first_invalid_utf8(text);
  const Result<Json, JsonFault> json = invalid ? Unexpected(JsonFault{*invalid, "found a byte that is not UTF-8"}) : parse_json(text);
  if (json) return std::nullopt;
  const JsonFault& fault = json.error();
  const std::string_view before = text.substr(0, fault.position);
  const std::size_t begin = before.rfind('\n') + 1;  // npos + 1 is 0
  const std::string line = "line " + std::to_string(std::count(before.begin(), before.end(), '\n') + 1) + ": the text is not valid JSON: ";
  if (fault.position >= text.size()) return line + "unexpected end of input (was the file truncated?)";
  return line + "column " + std::to_string(column_of(text.substr(begin), fault.position - begin)) + ": " + fault.message;
}

}  // namespace clio
