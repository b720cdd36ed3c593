#pragma once

#include "src/simulator/api/api.hpp"
#include "src/simulator/api/pattern.hpp"

// Ignoring a result can hide a violation, so Clio asks for a rule for each unmatched response that does not look like an error. These
// functions recognise errors, and the results that may hide among errors and among the rejections that the probe has seen.
namespace clio::api {

/// True for an error, a redirect, or a deferred result such as "202" or "queued". Such a response never acknowledges a write.
[[nodiscard]] bool looks_like_error(Protocol protocol, const Tokens& response);
/// True if both have the same HTTP status or exit status, or the protocol has neither.
[[nodiscard]] bool has_same_status(Protocol protocol, const Tokens& rule, const Tokens& response);
/// True if a field such as "code" has another value in the response than in the rule.
[[nodiscard]] bool has_other_code(const Tokens& rule, const Tokens& response);
/// True if another number at this place is an error code, and not a counter that has changed. In "OK 3", it is a counter.
[[nodiscard]] bool is_error_code(const Tokens& response, std::size_t place);

/// True if the response may mean the same as the rule for acknowledgements.
[[nodiscard]] bool resembles_acknowledgement(Protocol protocol, const Tokens& rule, const Tokens& response);
/// True if the response to a read contains a value that a client may have written, and is not an error.
[[nodiscard]] bool resembles_value(Protocol protocol, const Tokens& response);
/// True if the response to a read may say that the key has no value, as the `rule` for missing keys does, but in other words.
[[nodiscard]] bool resembles_missing(Protocol protocol, const Tokens& rule, const Tokens& response);
/// True if the response fits the rule for values, except that the value is empty, null, or a text that no client wrote.
[[nodiscard]] bool has_damaged_value(Protocol protocol, const Tokens& rule, const Tokens& response);

}  // namespace clio::api
