#pragma once

#include "src/simulator/api/api.hpp"
#include "src/simulator/api/pattern.hpp"

// Ignoring a success can hide a violation. These functions recognise the responses that match no rule, but may still report one.
namespace clio::api {

/// True for an error, a redirect, or a deferred result such as "202" or "queued". Such a response never acknowledges a write.
[[nodiscard]] bool looks_like_error(Protocol protocol, const Tokens& response);
/// True if both have the same HTTP status or exit status, or the protocol has neither.
[[nodiscard]] bool has_same_status(Protocol protocol, const Tokens& rule, const Tokens& response);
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
