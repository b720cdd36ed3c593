// Lua's library as scripts see it.
//
// Functions that reach the world, catch errors or set metatables are removed, so a script cannot swallow the error of a limit, and no table
// has __len or __index. Some functions are wrapped: those that can loop for longer than it takes to go through the interpreter's memory,
// those that print addresses or read the clock, and those that must know large integers. A wrapper has Lua's own function as its first
// upvalue. Tested by tests/adapters/objects/lua_limits_test.cpp and lua_values_test.cpp.
#include "adapters/objects/lua_library.hpp"

#include <algorithm>
#include <bit>
#include <charconv>
#include <limits>
#include <lua.hpp>
#include <string_view>

#include "adapters/objects/lua_interpreter.hpp"
#include "adapters/objects/lua_large_integer.hpp"
#include "adapters/objects/lua_pattern.hpp"
#include "adapters/objects/lua_values.hpp"

namespace clio::lua {
namespace {

/// None of the wrapped functions has upvalues, so it can run in the wrapper's frame.
int call_wrapped(lua_State* state) { return lua_tocfunction(state, lua_upvalueindex(1))(state); }

std::string_view string_argument(lua_State* state, int index) {
  std::size_t size = 0;
  const char* const text = luaL_checklstring(state, index, &size);
  return {text, size};
}

void expect_range(lua_State* state, lua_Integer first, lua_Integer last) {
  if (first < last) Interpreter::expect_rounds(state, static_cast<std::uint64_t>(last) - static_cast<std::uint64_t>(first));
}

/// table.insert and table.remove shift what is behind a position. The length of a table with gaps can be far above its size.
template <int kArgumentsWithPosition>
int bounded_shift(lua_State* state) {
  if (lua_gettop(state) >= kArgumentsWithPosition && lua_istable(state, 1) && lua_tointeger(state, 2) > 0)
    expect_range(state, lua_tointeger(state, 2), static_cast<lua_Integer>(lua_rawlen(state, 1)));
  return call_wrapped(state);
}

int bounded_move(lua_State* state) {
  expect_range(state, luaL_checkinteger(state, 2), luaL_checkinteger(state, 3));
  return call_wrapped(state);
}

/// Whether the value on top of the stack sorts before the one below it. The second argument of the running function compares them.
bool sorts_before(lua_State* state) {
  if (lua_isnil(state, 2)) return lua_compare(state, -1, -2, LUA_OPLT) != 0;
  lua_pushvalue(state, 2);
  lua_pushvalue(state, -2);
  lua_pushvalue(state, -4);
  lua_call(state, 2, 1);
  const bool is_before = lua_toboolean(state, -1) != 0;
  lua_pop(state, 1);
  return is_before;
}

/// A stable merge sort of the first argument. Its buffer is a table, because an error jumps out of this frame.
int merge_sort(lua_State* state, lua_Integer size) {
  lua_settop(state, 2);
  lua_newtable(state);
  for (lua_Integer width = 1; width < size; width *= 2) {
    for (lua_Integer i = 1; i <= size; ++i) lua_rawgeti(state, 1, i), lua_rawseti(state, 3, i);
    for (lua_Integer first = 1; first + width <= size; first += 2 * width) {
      const lua_Integer middle = first + width, end = std::min(middle + width, size + 1);
      for (lua_Integer left = first, right = middle, to = first; left < middle; ++to) {
        lua_rawgeti(state, 3, left);
        lua_rawgeti(state, 3, right);
        const bool takes_right = right < end && sorts_before(state);
        lua_remove(state, takes_right ? -2 : -1);
        lua_rawseti(state, 1, to);
        ++(takes_right ? right : left);
      }
    }
  }
  return 0;
}

/// The hook sees a comparison that is written in Lua. Any other may compare whole strings.
int bounded_sort(lua_State* state) {
  constexpr std::uint64_t kBytesForARound = 256;
  if (lua_istable(state, 1) && (!lua_isfunction(state, 2) || lua_iscfunction(state, 2) != 0)) {
    const std::uint64_t size = lua_rawlen(state, 1);
    Interpreter::expect_rounds(state, size);
    std::uint64_t rounds = size;
    for (std::uint64_t i = 1; i <= size; ++i) {
      if (lua_rawgeti(state, 1, static_cast<lua_Integer>(i)) == LUA_TSTRING) rounds += lua_rawlen(state, -1) / kBytesForARound;
      lua_pop(state, 1);
    }
    Interpreter::expect_rounds(state, rounds * static_cast<std::uint64_t>(std::bit_width(size)));
  }
  constexpr lua_Unsigned kFixedPivotsMax = 100;  // RANLIMIT in ltablib.c: in a longer list, Lua may choose pivots by the clock
  if (!lua_istable(state, 1) || lua_rawlen(state, 1) <= kFixedPivotsMax) return call_wrapped(state);
  if (!lua_isnoneornil(state, 2)) luaL_checktype(state, 2, LUA_TFUNCTION);
  Interpreter::expect_rounds(state, lua_rawlen(state, 1));
  return merge_sort(state, static_cast<lua_Integer>(lua_rawlen(state, 1)));
}

/// Memory bounds the repetitions of all strings but the empty one.
int bounded_rep(lua_State* state) {
  const bool separated = !lua_isnoneornil(state, 3) && !string_argument(state, 3).empty();
  if (string_argument(state, 1).empty() && luaL_checkinteger(state, 2) > 1 && !separated) lua_pushinteger(state, 1), lua_replace(state, 2);
  return call_wrapped(state);
}

enum class Searcher : std::uint8_t { find, match, gmatch, gsub };

template <Searcher kFunction>
int bounded_search(lua_State* state) {
  PatternSearch search{.subject = string_argument(state, 1), .pattern = string_argument(state, 2)};
  constexpr lua_Integer kAll = std::numeric_limits<lua_Integer>::max();
  if (kFunction == Searcher::gsub) {
    search.matches = static_cast<std::uint64_t>(std::max<lua_Integer>(luaL_optinteger(state, 4, kAll), 0));
    const std::string_view replacement = lua_type(state, 3) == LUA_TSTRING ? string_argument(state, 3) : "";
    search.escapes = static_cast<std::uint64_t>(std::count(replacement.begin(), replacement.end(), '%'));
  } else {
    const auto size = static_cast<lua_Integer>(search.subject.size());
    const lua_Integer start = luaL_optinteger(state, 3, 1);
    search.start = static_cast<std::size_t>(std::clamp<lua_Integer>(start < 0 ? size + start : start - 1, 0, size + 1));
  }
  if (kFunction == Searcher::gmatch) search.matches = kAll, search.anchors = false;
  if (kFunction == Searcher::find)
    search.plain = lua_toboolean(state, 4) != 0 || search.pattern.find_first_of("^$*+?.([%-") == std::string_view::npos;
  Interpreter::expect_rounds(state, rounds_of(search, Interpreter::kRoundsMax));
  return call_wrapped(state);
}

/// Lua prints a table's address, which differs from one copy of a state to the next. Here tostring() and string.format() print what the
/// table holds. The second upvalue is the StateText.
int print_contents(lua_State* state) {
  for (int i = 1; i <= lua_gettop(state); ++i) {
    if (lua_isfunction(state, i)) lua_pushliteral(state, "function"), lua_replace(state, i);
    if (!lua_istable(state, i)) continue;
    static_cast<StateText*>(lua_touserdata(state, lua_upvalueindex(2)))->push_text_of(state, i);
    lua_replace(state, i);
  }
  return call_wrapped(state);
}

int format_without_addresses(lua_State* state) {
  const std::string_view format = string_argument(state, 1);
  for (std::size_t at = format.find('%'); at != std::string_view::npos; at = format.find('%', at + 1)) {
    at = format.find_first_not_of("-0123456789", at + 1);
    if (at == std::string_view::npos) break;
    luaL_argcheck(state, format[at] != 'p', 1, "an address would differ from run to run");
  }
  return print_contents(state);
}

/// Lua adds the line only to a string.
int error_with_contents(lua_State* state) {
  if (lua_isnone(state, 1)) lua_pushnil(state);
  if (lua_istable(state, 1))
    static_cast<StateText*>(lua_touserdata(state, lua_upvalueindex(2)))->push_text_of(state, 1);
  else if (lua_isfunction(state, 1))
    lua_pushliteral(state, "function");
  else
    luaL_tolstring(state, 1, nullptr);
  lua_replace(state, 1);
  return call_wrapped(state);
}

int type_with_large(lua_State* state) {
  if (large_integer(state, 1) != nullptr) lua_pushinteger(state, 0), lua_replace(state, 1);
  return call_wrapped(state);
}

/// For functions that return an integer as it is.
int keeping_large(lua_State* state) {
  if (large_integer(state, 1) == nullptr) return call_wrapped(state);
  return lua_settop(state, 1), 1;
}

/// With a base, Lua wraps around, and scripts that fold hashes rely on that.
int tonumber_with_large(lua_State* state) {
  if (lua_type(state, 1) != LUA_TSTRING || !lua_isnoneornil(state, 2)) return keeping_large(state);
  const std::string_view text = string_argument(state, 1);
  std::uint64_t integer = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), integer);
  if (error != std::errc() || end != text.data() + text.size()) return call_wrapped(state);
  return push_unsigned(state, integer), 1;
}

}  // namespace

void open_library(lua_State* state, StateText& writer) {
  // These work on the library that is on top of the stack.
  const auto open = [&](const char* name, lua_CFunction library) { luaL_requiref(state, name, library, 1); };
  const auto remove = [&](const char* name) { lua_pushnil(state), lua_setfield(state, -2, name); };
  const auto wrap = [&](const char* name, lua_CFunction wrapper) {
    lua_getfield(state, -1, name), lua_pushlightuserdata(state, &writer);
    lua_pushcclosure(state, wrapper, 2), lua_setfield(state, -2, name);
  };
  const int top = lua_gettop(state);

  open(LUA_GNAME, luaopen_base);
  for (const char* name : {"_G", "collectgarbage", "dofile", "getmetatable", "load", "loadfile", "pcall", "print", "rawequal", "rawget",
                           "rawlen", "rawset", "setmetatable", "warn", "xpcall"})
    remove(name);
  lua_pushcfunction(state, sorted_pairs), lua_setfield(state, -2, "pairs");
  lua_pushcfunction(state, next_in_order), lua_setfield(state, -2, "next");
  push_unordered(state), lua_setfield(state, -2, "unordered");
  push_null(state), lua_setfield(state, -2, "null");
  wrap("tostring", print_contents), wrap("tonumber", tonumber_with_large), wrap("type", type_with_large);
  wrap("error", error_with_contents);

  open(LUA_TABLIBNAME, luaopen_table);
  wrap("insert", bounded_shift<3>), wrap("remove", bounded_shift<2>), wrap("move", bounded_move), wrap("sort", bounded_sort);

  open(LUA_STRLIBNAME, luaopen_string);
  remove("dump");
  wrap("find", bounded_search<Searcher::find>), wrap("match", bounded_search<Searcher::match>);
  wrap("gmatch", bounded_search<Searcher::gmatch>), wrap("gsub", bounded_search<Searcher::gsub>);
  wrap("rep", bounded_rep), wrap("format", format_without_addresses);

  open(LUA_MATHLIBNAME, luaopen_math);
  remove("random"), remove("randomseed");
  wrap("type", type_with_large);
  for (const char* name : {"abs", "ceil", "floor", "tointeger"}) wrap(name, keeping_large);

  open(LUA_UTF8LIBNAME, luaopen_utf8);
  lua_settop(state, top);
}

}  // namespace clio::lua
