#pragma once

struct lua_State;

namespace clio::lua {

class StateText;

/// Loads the subset of Lua's standard library that scripts may use, and adds Clio's constant `null` and function `unordered`. Every
/// function is deterministic and respects the limits of the Interpreter that owns `state`. tostring() uses `writer`, so nothing else may
/// use `writer` while a script runs. May raise a Lua error.
void open_library(lua_State* state, StateText& writer);

}  // namespace clio::lua
