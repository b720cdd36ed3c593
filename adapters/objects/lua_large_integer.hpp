#pragma once

#include <cstdint>

struct lua_State;

/// Support for "large integers", from 2^63 to 2^64 - 1, which Lua's integers cannot represent. A large integer is a userdata. Equal values
/// share the same userdata, so they can be compared with == and used as table keys. They also support ordering, concatenation and the
/// operators + - * / // % & >>. Any other use raises an error.
namespace clio::lua {

/// Enables large integers in an interpreter. Without this call, push_unsigned() raises an error for every large integer.
void open_large_integers(lua_State* state);
/// Pushes a Lua integer if the value fits, and a large integer otherwise.
void push_unsigned(lua_State* state, std::uint64_t integer);
/// Returns the large integer at stack position `index`, or null if that value is not a large integer.
[[nodiscard]] const std::uint64_t* large_integer(lua_State* state, int index);

}  // namespace clio::lua
