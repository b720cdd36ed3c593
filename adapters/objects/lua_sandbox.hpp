#pragma once

#include <lua.hpp>
#include <string>
#include <type_traits>

/// What every user of scripts needs besides an Interpreter and its library: loading a script, and catching its errors.
namespace clio::lua {

/// Calls a function with one argument in protected mode. Lua compares strings and prints numbers by the locale, which a program that embeds
/// Clio may have set.
[[nodiscard]] bool call_in_c_locale(lua_State* state);

/// Calls body() in protected mode, on a stack whose first slot is in use. Returns false if Lua raised an error; call take_error() then.
/// A Lua error jumps out of body(), so no frame inside it may own a resource.
template <class Body>
[[nodiscard]] bool run_protected(lua_State* state, Body& body) {
  lua_pushcfunction(state, [](lua_State* inside) {
    (*static_cast<std::remove_reference_t<Body>*>(lua_touserdata(inside, 1)))();
    return 0;
  });
  lua_pushlightuserdata(state, &body);
  return call_in_c_locale(state);
}

/// Returns the message of the error on top of the stack, and empties the stack.
[[nodiscard]] std::string take_error(lua_State* state);

/// Runs a script's top level with a new table of globals. Pushes the script's function, and then that table. May raise a Lua error.
void run_script(lua_State* state, const std::string& file, const std::string& text);

/// Makes it an error for the script to set a global. The stack must end as run_script() left it. May raise a Lua error.
void freeze_globals(lua_State* state);

}  // namespace clio::lua
