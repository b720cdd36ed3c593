#pragma once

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

/// Whether a column of this name may say how operations ended, such as mysql_errno or pgcode.
[[nodiscard]] bool hints_at_outcomes(std::string_view column);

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
