#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/support/text/secrets.hpp"

// The built-in client interprets responses with rules. Each rule is a pattern that must match a whole response token by token
// (docs/try.md). Spaces between tokens do not matter.
namespace clio::api {

/// A word, a number, a placeholder such as {key}, or any other single character.
struct Token {
  std::string text;
  bool follows_space = false;
  std::int64_t value = 0;  ///< in the result of masked(), the actual value that this {value} or {value64} token stands for

  [[nodiscard]] bool is_value() const { return text == "{value}" || text == "{value64}"; }
  /// True if the token contains a digit and is not a placeholder. Examples are numbers, ids, addresses and timestamps.
  [[nodiscard]] bool has_digit() const { return !text.starts_with('{') && text.find_first_of("0123456789") != std::string::npos; }
  [[nodiscard]] bool is_positive_number() const;
};
using Tokens = std::vector<Token>;

[[nodiscard]] Tokens tokens_of(std::string_view pattern);
/// Splits a response into tokens. Replaces `key`, and each value that the client may have written, with a placeholder such as {value}.
[[nodiscard]] Tokens masked(std::string_view response, const std::string& key);
[[nodiscard]] std::string text_of(const Tokens& tokens);
/// Like text_of(), but {any} replaces the end of a text that is longer than `length_max`.
[[nodiscard]] std::string pattern_text(Tokens tokens, std::size_t length_max);
/// Prepares a pattern, or a message that quotes responses, for output. A secret of the requests becomes ***. A secret that the server has
/// issued, such as the value of "access_token", becomes wildcards. The pattern still matches the same responses.
[[nodiscard]] std::string without_secrets(const std::string& pattern, const Secrets& of_requests);

/// Returns the name of the field that `tokens[place]` belongs to, such as "term" for the 7 in `"term": 7`. The name is the nearest
/// preceding word, or "number" if there is none.
[[nodiscard]] std::string field_of(const Tokens& tokens, std::size_t place);
/// True if `tokens[place]` is a word that directly follows a field's name and ":" or "=".
[[nodiscard]] bool is_word_of_field(const Tokens& tokens, std::size_t place);
/// True if `tokens[place]` names a node, because it is the value of a field such as "leader". Such a token may vary between responses.
[[nodiscard]] bool is_node_name(const Tokens& tokens, std::size_t place);
/// True if `tokens[place]` is the number in a field such as "code", which says whether a request has succeeded.
[[nodiscard]] bool is_status_code(const Tokens& tokens, std::size_t place);
/// True if `tokens[place]` belongs to a field such as "timestamp" or "response_time".
[[nodiscard]] bool is_time(const Tokens& tokens, std::size_t place);
/// Guesses from its field name and format whether a token varies between responses, as a Raft term or a timestamp does. If so, returns the
/// wildcard that should replace the token ({number}, {numeric} or {word}). Otherwise returns "".
[[nodiscard]] std::string usual_wildcard(const Tokens& tokens, std::size_t place);
/// True for a word such as "error" or "queued".
[[nodiscard]] bool is_error_word(const Token& token);
/// True if the response contains a word such as "error" or "queued". A JSON field such as `"error": null` does not count.
[[nodiscard]] bool has_error_word(const Tokens& response);

/// Matches a response against a pattern, and returns nullopt if it does not match. For a match, returns the number that {value} matched, or
/// 0 if the pattern has no {value}. To make {value} match only the value that the request wrote, pass that value as `written`.
[[nodiscard]] std::optional<std::int64_t> match(const Tokens& pattern, const Tokens& response, std::int64_t written = 0);
/// True if the response could still match after more tokens have arrived.
[[nodiscard]] bool is_beginning_of(const Tokens& pattern, const Tokens& response);
/// Detects a near match, in which only numbers or node names differ from the pattern. Returns the indices of the differing tokens, or an
/// empty list if this is not a near match.
[[nodiscard]] std::vector<std::size_t> other_numbers(const Tokens& pattern, const Tokens& response);

}  // namespace clio::api
