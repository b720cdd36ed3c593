#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "adapters/names/names.hpp"

namespace clio::names {

// Words with several meanings. They support a suggestion, or decide whether Clio asks.

/// Whether a column of this name often holds the field.
[[nodiscard]] bool hints_at(std::string_view column, Field field);

/// Whether a column of this name may hold the condition of a write, such as if_match or expectedVersion.
[[nodiscard]] bool hints_at_condition(std::string_view column);

/// Whether a column of this name may say that a write had an effect, such as applied or rows_affected.
[[nodiscard]] bool hints_at_effect(std::string_view column);

/// Whether a column of this name may say how operations ended, such as mysql_errno or commit_status.
[[nodiscard]] bool hints_at_outcomes(std::string_view column);

/// Whether the name ends like that of an error code, such as mysql_errno or pgcode, but not error_count.
[[nodiscard]] bool hints_at_error_code(std::string_view column);

/// Whether a text has several words in small letters, as a message has and a tag such as "INSERT 0 1" has not.
[[nodiscard]] bool is_message(std::string_view text);

/// Whether an error is about something else than a key, as in "no such host".
[[nodiscard]] bool is_about_the_system(std::string_view text);

struct EventInName {
  std::optional<Outcome> event;
  std::string rest;
};
/// Splits a name such as put_done or RequestSent into the event that its parts name, and its other parts.
[[nodiscard]] EventInName event_in(std::string_view name);

/// Whether a text sounds like an error, such as "deadlock detected" or ErrWrongLeader.
[[nodiscard]] bool hints_at_error(std::string_view text);

/// Whether an error says that the client got no answer.
[[nodiscard]] bool says_no_answer(std::string_view text);

/// Whether a text in a column of errors says that there was none. JavaScript and Go print a real error as {}.
[[nodiscard]] bool says_no_error(std::string_view text);

/// Clio's word for the operation or statement that a part of this name stands for, such as "read" for getItem. Empty if no part or
/// several do, or if another part may change its meaning, as in put_if_absent.
[[nodiscard]] std::string_view hinted_operation(std::string_view name);

}  // namespace clio::names
