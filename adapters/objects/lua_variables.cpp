// A script can keep data between calls only in a place that existed when it was loaded: a table's entry or a function's upvalue. So it is
// enough to compare these places, each without following references. All recorded tables and functions stay in the registry, so no other
// value can take the address of one.
//
// Tested by tests/store/script_errors_test.cpp.
#include "adapters/objects/lua_variables.hpp"

#include <bit>
#include <functional>
#include <lua.hpp>
#include <string_view>

namespace clio::lua {
namespace {

std::uint64_t mixed_bits(std::uint64_t bits) {
  bits = (bits ^ (bits >> 31)) * 0x9e3779b97f4a7c15;
  return bits ^ (bits >> 29);
}

std::uint64_t bits_of_value(lua_State* state, int index) {
  const std::hash<std::string_view> hash;
  switch (lua_type(state, index)) {
    case LUA_TBOOLEAN: return static_cast<std::uint64_t>(lua_toboolean(state, index));
    case LUA_TNUMBER:
      return std::bit_cast<std::uint64_t>(lua_tonumber(state, index)) + mixed_bits(static_cast<std::uint64_t>(lua_tointeger(state, index)));
    case LUA_TSTRING: return hash({lua_tostring(state, index), static_cast<std::size_t>(lua_rawlen(state, index))});
    case LUA_TUSERDATA:
      return hash({static_cast<const char*>(lua_touserdata(state, index)), static_cast<std::size_t>(lua_rawlen(state, index))});
    default: return reinterpret_cast<std::uintptr_t>(lua_topointer(state, index));
  }
}

std::uint64_t shallow_digest(lua_State* state, int index) {
  return mixed_bits(mixed_bits(bits_of_value(state, index)) + static_cast<std::uint64_t>(lua_type(state, index)) + 1);
}

}  // namespace

void TopLevelVariables::record(lua_State* state) { record_value(state, "_ENV", 0); }

/// Adds a place of the table or function on top of the stack.
void TopLevelVariables::add(lua_State* state, const char* name, int upvalue) {
  lua_pushvalue(state, -1);
  const int owner = luaL_ref(state, LUA_REGISTRYINDEX);
  places_.push_back({name, owner, upvalue});
  places_.back().digest = digest_of(state, places_.back());
}

/// Records the value on top of the stack. A table within a list gets the list's name.
void TopLevelVariables::record_value(lua_State* state, const char* name, int depth) {
  constexpr int kNestingMax = 1000;
  if (!lua_istable(state, -1) && !lua_isfunction(state, -1)) return;
  if (!recorded_.insert(lua_topointer(state, -1)).second) return;
  if (depth == kNestingMax) luaL_error(state, "the table %s is nested too deeply", name);
  luaL_checkstack(state, 6, "the script's tables are nested too deeply");
  for (int i = 1; const char* const variable = lua_getupvalue(state, -1, i); ++i) {
    const char* const shown = *variable == '\0' ? "an iterator" : variable;  // the upvalues of C functions have no names
    record_value(state, shown, depth + 1);
    lua_pop(state, 1);
    add(state, shown, i);
  }
  if (!lua_istable(state, -1)) return;
  add(state, name, 0);
  tables_.emplace(lua_topointer(state, -1), name);
  lua_pushnil(state);
  while (lua_next(state, -2) != 0) {
    record_value(state, depth == 0 && lua_type(state, -2) == LUA_TSTRING ? lua_tostring(state, -2) : name, depth + 1);
    lua_pop(state, 1);
    record_value(state, name, depth + 1);
  }
}

std::uint64_t TopLevelVariables::digest_of(lua_State* state, const Place& place) {
  const int top = lua_gettop(state);
  std::uint64_t digest = 0;
  lua_rawgeti(state, LUA_REGISTRYINDEX, place.owner);
  if (place.upvalue != 0) {
    lua_getupvalue(state, -1, place.upvalue);
    digest = shallow_digest(state, -1);
  } else {
    for (lua_pushnil(state); lua_next(state, -2) != 0; lua_pop(state, 1))
      digest += mixed_bits(3 * shallow_digest(state, -2) + shallow_digest(state, -1));
  }
  lua_settop(state, top);
  return digest;
}

const std::string* TopLevelVariables::changed(lua_State* state) const {
  for (const Place& place : places_) {
    if (digest_of(state, place) != place.digest) return &place.name;
  }
  return nullptr;
}

}  // namespace clio::lua
