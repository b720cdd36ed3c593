#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// Rules are patterns, which match a whole response token by token (docs/try.md). Spaces between tokens do not matter.
namespace clio::api {

/// A word, a number, a placeholder such as {key}, or any other single character.
struct Token {
  std::string text;
  bool follows_space = false;
  std::int64_t value = 0;  ///< in a response, the value for which {value} or {value64} stands

  [[nodiscard]] bool is_value() const { return text == "{value}" || text == "{value64}"; }
  /// True for numbers, ids, addresses and timestamps.
  [[nodiscard]] bool has_digit() const { return !text.starts_with('{') && text.find_first_of("0123456789") != std::string::npos; }
  [[nodiscard]] bool is_positive_number() const;
};
using Tokens = std::vector<Token>;

[[nodiscard]] Tokens tokens_of(std::string_view pattern);
/// The tokens of a response, with placeholders for the request's key and for all values that the client may have written.
[[nodiscard]] Tokens masked(std::string_view response, const std::string& key);
[[nodiscard]] std::string text_of(const Tokens& tokens);
/// Shortens a long pattern for people. It keeps the status and the surroundings of {value}.
[[nodiscard]] std::string abbreviated(const std::string& pattern);

/// The name of the field that a token belongs to. It is the nearest word before it, or "number" if there is none.
[[nodiscard]] std::string field_of(const Tokens& tokens, std::size_t place);
/// True if the token is the value of a field such as "leader", so that it may change like a number does.
[[nodiscard]] bool is_node_name(const Tokens& tokens, std::size_t place);
/// The wildcard for a token whose field or form shows that it varies, such as a term or a timestamp. Empty for other tokens.
[[nodiscard]] std::string usual_wildcard(const Tokens& tokens, std::size_t place);
/// True if the response has a word such as "error" or "queued", other than in "error": null.
[[nodiscard]] bool has_error_word(const Tokens& response);

/// Returns the value in the place of {value}, or 0 if the pattern has none. If `written` is not 0, {value} matches only that.
[[nodiscard]] std::optional<std::int64_t> match(const Tokens& pattern, const Tokens& response, std::int64_t written = 0);
/// True if the response could still match after more tokens have arrived.
[[nodiscard]] bool is_beginning_of(const Tokens& pattern, const Tokens& response);
/// The places of the numbers and node names in which the response differs from the pattern. Empty if it differs in anything else.
[[nodiscard]] std::vector<std::size_t> other_numbers(const Tokens& pattern, const Tokens& response);

}  // namespace clio::api
