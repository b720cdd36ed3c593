#pragma once

struct lua_State;

namespace clio::lua {

class StateText;

/// Opens the part of Lua's library that scripts may use, and adds `null` and `unordered`. Every function gives the same result each time
/// and keeps the limits of the Interpreter that owns `state`. `writer` is borrowed for tostring(), and must not be in use while a script
/// runs. May raise a Lua error.
void open_library(lua_State* state, StateText& writer);

}  // namespace clio::lua
