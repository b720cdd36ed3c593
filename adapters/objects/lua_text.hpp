#pragma once

#include <cstddef>
#include <string_view>

/// Static analysis of an object's script. The results are conservative: for example, the may_...() functions return true when in doubt.
namespace clio::lua {

/// True if an operation may call the Lua function choose(), which makes the operation nondeterministic.
[[nodiscard]] bool may_choose(std::string_view text);
/// True if an operation may depend on which process called it. Simply tests whether the script contains "process" or "pairs(op)".
[[nodiscard]] bool may_ask_who(std::string_view text);
/// True if the script only reads individual fields of the variable `table`, and never modifies or stores the table.
[[nodiscard]] bool only_reads_members(std::string_view text, std::string_view table);
/// True if an operation may read the request field `name`: as `op.name`, through a string literal, or by iterating over all fields.
[[nodiscard]] bool may_read_member(std::string_view text, std::string_view name);
/// True if an operation definitely reads the field: `op.name` appears outside workload() and describe().
[[nodiscard]] bool reads_member_of_op(std::string_view text, std::string_view name);
/// True if the global function named `function` may return a result. Ignores `return blocked`, which means that the operation must wait.
[[nodiscard]] bool may_return_value(std::string_view text, std::string_view function);
/// True if the function on these lines certainly does not modify a table, because it makes no calls and assigns only to variables.
[[nodiscard]] bool changes_no_table(std::string_view text, int first_line, int last_line);
/// True if the script has an integer literal from 2^63 to 2^64 - 1, which Lua rounds to a float.
[[nodiscard]] bool has_rounded_integer(std::string_view text);
/// Implements UserObject::alike_from(). If the script only stores and returns values, as a queue does, returns a length n such that the
/// script treats all lists of n or more elements alike. Returns 0 if the script may inspect the values, the key or the process.
[[nodiscard]] std::size_t alike_from(std::string_view text);

}  // namespace clio::lua
