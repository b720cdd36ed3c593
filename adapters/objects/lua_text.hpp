#pragma once

#include <cstddef>
#include <string_view>

/// What an object's text says of its operations before anybody runs it. All of it errs on the safe side.
namespace clio::lua {

/// Whether they may call choose().
[[nodiscard]] bool may_choose(std::string_view text);
/// Whether they may be told who asks: who does not say the word does not ask.
[[nodiscard]] bool may_ask_who(std::string_view text);
/// Whether nothing changes the table of this name, or keeps it: its members are read, one by one.
[[nodiscard]] bool only_reads_members(std::string_view text, std::string_view table);
/// Whether they may read the member of this name, given as `op.name` or in a string, or go through all members.
[[nodiscard]] bool may_read_member(std::string_view text, std::string_view name);
/// Whether they certainly do: the text has `op.name` outside its workload and its describe().
[[nodiscard]] bool reads_member_of_op(std::string_view text, std::string_view name);
/// False only if the global function of this name has no `return` with a value other than `blocked`.
[[nodiscard]] bool may_return_value(std::string_view text, std::string_view function);
/// Whether the function on these lines changes no table: it calls nothing and assigns only to variables.
[[nodiscard]] bool changes_no_table(std::string_view text, int first_line, int last_line);
/// Whether it has an integer from 2^63 to 2^64 - 1 in digits, which Lua rounds to a float.
[[nodiscard]] bool has_rounded_integer(std::string_view text);
/// UserObject::alike_from(), where the text makes that certain.
[[nodiscard]] std::size_t alike_from(std::string_view text);

}  // namespace clio::lua
