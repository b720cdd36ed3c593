// Lua errors jump, so all strings are members. Tested by tests/adapters/objects/lua_values_test.cpp.
#include "adapters/objects/lua_compared_tables.hpp"

#include <lua.hpp>

#include "adapters/objects/lua_tokens.hpp"

namespace clio::lua {

ComparedTables::ComparedTables(std::string_view script) {
  const Tokens t(script);
  const auto compares = [&](std::size_t symbol, std::size_t other) {
    return (t[symbol] == "==" || t[symbol] == "~=") && t[other] != "nil";
  };
  for (std::size_t i = 0; i < t.size(); ++i) {
    if (t[i].type != Token::name || t[i - 1] == "." || t[i - 1] == "#") continue;
    std::string name(t[i].as_written);
    std::size_t end = i + 1;
    for (; t[end] == "."; end += 2) name.append(".").append(t[end + 1].as_written);
    const bool whole = t[end] != "[" && t[end] != "(" && t[end] != ":";
    if (whole && (compares(i - 1, i - 2) || compares(end, end + 1))) compared_.insert(std::move(name));
  }
}

void ComparedTables::find(lua_State* state) { visit(state, 0, 0); }

void ComparedTables::keep(lua_State* state, int index, std::size_t name_begin, const char* prefix) {
  found_.emplace(lua_topointer(state, index), prefix + names_.substr(name_begin));
  lua_pushvalue(state, index);
  luaL_ref(state, LUA_REGISTRYINDEX);
}

/// Visits the value on top of the stack, whose name is names_ from `name_begin` on.
void ComparedTables::visit(lua_State* state, std::size_t name_begin, int depth) {
  constexpr int kDepthMax = 100;
  const bool table = lua_istable(state, -1);
  if (!table && !lua_isfunction(state, -1)) return;
  luaL_checkstack(state, 4, "the script's tables are nested too deeply");
  if (table && compared_.contains(std::string_view(names_).substr(name_begin))) keep(state, -1, name_begin, "");
  if (depth == kDepthMax || !visited_.insert(lua_topointer(state, -1)).second) return;
  const std::size_t end = names_.size();
  if (!table) {
    for (int i = 1; const char* const name = lua_getupvalue(state, -1, i); ++i, lua_pop(state, 1)) {
      names_ += name;
      visit(state, end, depth + 1);
      names_.resize(end);
    }
    return;
  }
  for (lua_pushnil(state); lua_next(state, -2) != 0; lua_pop(state, 1)) {
    if (lua_istable(state, -2)) keep(state, -2, name_begin, "used as a key in ");
    if (lua_type(state, -2) != LUA_TSTRING) continue;
    names_.append(end > name_begin ? "." : "").append(lua_tostring(state, -2));
    visit(state, name_begin, depth + 1);
    names_.resize(end);
  }
}

}  // namespace clio::lua
