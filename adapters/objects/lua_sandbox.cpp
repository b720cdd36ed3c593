// Tested by tests/adapters/objects/lua_test.cpp and tests/store/script_errors_test.cpp.
#include "adapters/objects/lua_sandbox.hpp"

#include <clocale>

#include "adapters/objects/lua_values.hpp"

namespace clio::lua {

bool call_in_c_locale(lua_State* state) {
  static auto* const kPlain = newlocale(LC_ALL_MASK, "C", nullptr);
  auto* const before = uselocale(kPlain);
  const int status = lua_pcall(state, 1, 0, 0);
  uselocale(before);
  return status == LUA_OK;
}

std::string take_error(lua_State* state) {
  std::size_t size = 0;
  const char* const text = lua_type(state, -1) == LUA_TSTRING ? lua_tolstring(state, -1, &size) : nullptr;
  const std::string message = text == nullptr ? "raised an error that is not a string" : std::string(text, size);
  lua_settop(state, 0);
  return message == "not enough memory" ? "needs more than " + std::to_string(kMemoryMax >> 20) + " MB of memory" : message;
}

void run_script(lua_State* state, const std::string& file, const std::string& text) {
  if (luaL_loadbufferx(state, text.data(), text.size(), lua_pushfstring(state, "@%s", file.c_str()), "t") != LUA_OK) lua_error(state);
  lua_remove(state, -2);
  lua_createtable(state, 0, 16);
  lua_createtable(state, 0, 1);
  lua_pushglobaltable(state), lua_setfield(state, -2, "__index");
  lua_setmetatable(state, -2);
  lua_pushvalue(state, -1), lua_setupvalue(state, -3, 1);
  lua_pushvalue(state, -2), lua_call(state, 0, 0);
}

void freeze_globals(lua_State* state) {
  lua_createtable(state, 0, 0);
  lua_createtable(state, 0, 2);
  lua_pushvalue(state, -3), lua_setfield(state, -2, "__index");
  lua_pushcfunction(state, [](lua_State* inside) {
    return luaL_error(inside,
                      "sets the global %s: keep lasting data in the state that the function receives, and declare other variables as local",
                      luaL_tolstring(inside, 2, nullptr));
  });
  lua_setfield(state, -2, "__newindex");
  lua_setmetatable(state, -2);
  lua_setupvalue(state, -3, 1);
}

}  // namespace clio::lua
