#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

// The parts of request templates and HTTP headers that may be secret (docs/try.md).
namespace clio {

/// {env.NAME} is escaped as its context needs, and {env.NAME:raw} is inserted as it is.
inline constexpr std::string_view kVariablePlaceholder = "{env.", kRawVariableEnd = ":raw}";

/// Returns each NAME for which the text has the placeholder {env.NAME}, with the value of that environment variable if it is set.
[[nodiscard]] std::map<std::string, std::optional<std::string>> variables_in(std::string_view text);
/// Fills in only the placeholders {env.NAME:raw}. In these three functions, a variable that is not set counts as 0.
[[nodiscard]] std::string with_raw_variables(std::string_view text);
/// Fills in all variables, without escaping them.
[[nodiscard]] std::string with_variables(std::string_view text);
/// Fills in all variables of a shell command.
[[nodiscard]] std::string command_with_variables(std::string_view command);
/// Quotes `value` so that the shell takes it literally if it follows `command`, which may end inside quotation marks.
[[nodiscard]] std::string quoted_after(const std::string& command, const std::string& value);

/// True for "Name: value".
[[nodiscard]] bool is_header(std::string_view text);
/// Calls `visit` with the position and length of each part of the header that may be secret, from left to right. That is the whole value,
/// except for placeholders such as {key}, and the label of a variable, as in "Bearer {env.NAME}". A routine header has no secret.
void for_each_secret_of_header(std::string_view header, const std::function<void(std::size_t begin, std::size_t size)>& visit);
/// Returns the header with each of these parts replaced by the result of `replacement`.
[[nodiscard]] std::string header_with_secrets_replaced(const std::string& header,
                                                       const std::function<std::string(const std::string& secret)>& replacement);

}  // namespace clio
