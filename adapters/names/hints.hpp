#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "adapters/names/names.hpp"

namespace clio::names {

// Heuristics for ambiguous column names and values. Clio uses them only to suggest a column mapping (--columns), or to decide whether the
// user must provide one.

/// True if a column with this name often contains `field`. For example, the name "account" hints at Field::key.
[[nodiscard]] bool hints_at(std::string_view column, Field field);

/// True if a column with this name may give the order of a key's updates, such as mod_revision, but not CreateIndex.
[[nodiscard]] bool hints_at_version(std::string_view column);

/// True if a column with this name may contain the condition of a write, such as if_match or expectedVersion.
[[nodiscard]] bool hints_at_condition(std::string_view column);

/// True if a column with this name may indicate that a write took effect, such as applied or rows_affected.
[[nodiscard]] bool hints_at_effect(std::string_view column);

/// True if a column with this name may contain the outcomes of operations, such as mysql_errno or commit_status.
[[nodiscard]] bool hints_at_outcomes(std::string_view column);

/// True if the column name ends like the name of an error code. For example, mysql_errno and pgcode match, but error_count does not.
[[nodiscard]] bool hints_at_error_code(std::string_view column);

/// True if `text` looks like a message, because it has several lower-case words. False for a command tag such as "INSERT 0 1".
[[nodiscard]] bool is_message(std::string_view text);

/// True if an error message is about the infrastructure rather than about a key, such as "no such host".
[[nodiscard]] bool is_about_the_system(std::string_view text);

struct EventInName {
  std::optional<Outcome> event;
  std::string rest;
};
/// Splits a name into an event type and the remaining text. For example, put_done gives Outcome::ok and "put".
[[nodiscard]] EventInName event_in(std::string_view name);

/// True if `text` looks like an error, such as "deadlock detected" or ErrWrongLeader.
[[nodiscard]] bool hints_at_error(std::string_view text);

/// True if an error means that the client received no response.
[[nodiscard]] bool says_no_answer(std::string_view text);

/// True if an operation with this error may have taken effect, even if the log calls it a failure. True for a timeout or a broken
/// connection, but not if the client could not connect, or if the server reports that it gave up waiting for a lock.
[[nodiscard]] bool leaves_outcome_open(std::string_view text);

/// True if a status or an error may mean that the server has decided against the operation, as with "aborted" or "transaction cancelled".
[[nodiscard]] bool suggests_no_effect(std::string_view text);

/// True if a read with this error may have found that its key has no value, as with "no value" or "redigo: nil returned".
[[nodiscard]] bool suggests_nothing_found(std::string_view text);

/// True if a cas with this error may have found another value than it expected, as with "compare failed".
[[nodiscard]] bool suggests_mismatch(std::string_view text);

/// True if a boolean column with this name marks the operations without a response, such as `timeout` or Output.Unknown.
[[nodiscard]] bool flags_unknown_outcome(std::string_view column);

/// For a boolean column that says whether a read found its key, returns the value that means yes: true for `found`, false for `missing`.
[[nodiscard]] std::optional<bool> presence_flag(std::string_view column);

/// True for a name such as `hit`, which may be such a flag or may describe something else, such as a cache.
[[nodiscard]] bool hints_at_presence(std::string_view column);

/// True if a value in an error column means "no error", such as "none" or 0. Returns false for {}, because JavaScript and Go print real
/// errors that way.
[[nodiscard]] bool says_no_error(std::string_view text);

/// Guesses the operation or statement that `name` stands for, such as "read" for getItem. Returns an empty string if the words in the name
/// suggest no operation or several operations. An unfamiliar word, as in put_if_absent, also gives an empty string.
[[nodiscard]] std::string_view hinted_operation(std::string_view name);

}  // namespace clio::names
