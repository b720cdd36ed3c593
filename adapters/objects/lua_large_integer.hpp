#pragma once

#include <cstdint>

struct lua_State;

/// Integers from 2^63 to 2^64 - 1, which Lua's own integers cannot hold. Each is a userdata, and equal ones are the same userdata, so they
/// work with == and as keys. They can be ordered, joined to strings and used with + - * / // % & >>; any other use raises an error.
namespace clio::lua {

/// Prepares an interpreter for them. Without this call, push_unsigned() refuses every large integer.
void open_large_integers(lua_State* state);
/// Pushes one of Lua's integers if it fits, and a large one otherwise.
void push_unsigned(lua_State* state, std::uint64_t integer);
/// The large integer at `index`, or null if something else stands there.
[[nodiscard]] const std::uint64_t* large_integer(lua_State* state, int index);

}  // namespace clio::lua
