#pragma once

struct lua_State;

namespace clio::lua {

class StateText;

/// Loads the subset of Lua's standard library that scripts may use, and adds Clio's constant `null` and function `unordered`. Every
/// function is deterministic and respects the Interpreter's limits. The scripts' tostring() formats tables with `writer`, so the caller
/// must not use `writer` while a script runs. May raise a Lua error.
void open_library(lua_State* state, StateText& writer);

}  // namespace clio::lua
