// Tested by tests/adapters/objects/lua_values_test.cpp.
#include "adapters/objects/lua_large_integer.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <limits>
#include <lua.hpp>

namespace clio::lua {
namespace {

__extension__ using Wide = __int128;

constexpr Wide kLeast = std::numeric_limits<std::int64_t>::min(), kGreatest = std::numeric_limits<std::uint64_t>::max();
const char kLargeMetatable = 0, kLargeInUse = 0;  // their addresses are keys in the registry

bool is_exact(lua_State* state, int index) { return lua_isinteger(state, index) != 0 || large_integer(state, index) != nullptr; }

/// An operand. A float is cut to a whole number, which keeps its order with every large integer.
Wide operand(lua_State* state, int index) {
  if (const std::uint64_t* const large = large_integer(state, index)) return *large;
  if (lua_isinteger(state, index) != 0) return lua_tointeger(state, index);
  if (lua_type(state, index) != LUA_TNUMBER || std::isnan(lua_tonumber(state, index)))
    luaL_error(state, "combines an integer above 2^63 - 1 with a %s value that is not a valid number", luaL_typename(state, index));
  constexpr double kBeyond = 1e20;
  return static_cast<Wide>(std::clamp(lua_tonumber(state, index), -kBeyond, kBeyond));
}

int calculate_in_floats(lua_State* state, int operation) {
  for (const int index : {1, 2}) {
    const Wide whole = operand(state, index);
    lua_pushnumber(state, is_exact(state, index) ? static_cast<lua_Number>(whole) : lua_tonumber(state, index));
  }
  lua_arith(state, operation);
  return 1;
}

template <int kOperation>
int calculate(lua_State* state) {
  if (kOperation == LUA_OPDIV || !is_exact(state, 1) || !is_exact(state, 2)) return calculate_in_floats(state, kOperation);
  const Wide a = operand(state, 1), b = operand(state, 2);
  Wide result = kGreatest + 1;
  if (kOperation == LUA_OPADD) result = a + b;
  if (kOperation == LUA_OPSUB) result = a - b;
  if (kOperation == LUA_OPMUL && std::abs(static_cast<double>(a) * static_cast<double>(b)) < 1e20) result = a * b;
  if (kOperation == LUA_OPBAND) result = a & b;
  if (kOperation == LUA_OPSHR && b >= 0) result = b < 64 ? a >> static_cast<int>(b) : 0;
  if (kOperation == LUA_OPIDIV || kOperation == LUA_OPMOD) {
    if (b == 0) return luaL_error(state, "divides an integer by zero");
    const Wide quotient = a / b - (a % b != 0 && (a < 0) != (b < 0) ? 1 : 0);  // Lua rounds down
    result = kOperation == LUA_OPIDIV ? quotient : a - quotient * b;
  }
  if (result < kLeast || result > kGreatest) return luaL_error(state, "calculates an integer outside -2^63 to 2^64 - 1");
  result < 0 ? lua_pushinteger(state, static_cast<lua_Integer>(result)) : push_unsigned(state, static_cast<std::uint64_t>(result));
  return 1;
}

template <bool kOrEqual>
int is_less(lua_State* state) {
  lua_pushboolean(state, operand(state, 1) < operand(state, 2) + (kOrEqual ? 1 : 0) ? 1 : 0);
  return 1;
}

int digits_of_large(lua_State* state) {
  std::array<char, 20> digits{};
  const char* const end = std::to_chars(digits.data(), digits.data() + digits.size(), *large_integer(state, 1)).ptr;
  lua_pushlstring(state, digits.data(), static_cast<std::size_t>(end - digits.data()));
  return 1;
}

int join_large(lua_State* state) {
  for (const int index : {1, 2}) {
    if (large_integer(state, index) != nullptr)
      luaL_tolstring(state, index, nullptr);
    else
      lua_pushvalue(state, index);
  }
  lua_concat(state, 2);
  return 1;
}

constexpr luaL_Reg kLargeMethods[] = {{"__add", calculate<LUA_OPADD>},
                                      {"__sub", calculate<LUA_OPSUB>},
                                      {"__mul", calculate<LUA_OPMUL>},
                                      {"__div", calculate<LUA_OPDIV>},
                                      {"__idiv", calculate<LUA_OPIDIV>},
                                      {"__mod", calculate<LUA_OPMOD>},
                                      {"__band", calculate<LUA_OPBAND>},
                                      {"__shr", calculate<LUA_OPSHR>},
                                      {"__lt", is_less<false>},
                                      {"__le", is_less<true>},
                                      {"__concat", join_large},
                                      {"__tostring", digits_of_large},
                                      {nullptr, nullptr}};

}  // namespace

void open_large_integers(lua_State* state) {
  lua_newtable(state);
  luaL_setfuncs(state, kLargeMethods, 0);
  lua_pushliteral(state, "large integer (above 2^63 - 1)"), lua_setfield(state, -2, "__name");  // for Lua's own messages
  lua_rawsetp(state, LUA_REGISTRYINDEX, &kLargeMetatable);
  lua_newtable(state);
  lua_newtable(state);
  lua_pushliteral(state, "v"), lua_setfield(state, -2, "__mode");
  lua_setmetatable(state, -2);
  lua_rawsetp(state, LUA_REGISTRYINDEX, &kLargeInUse);
}

void push_unsigned(lua_State* state, std::uint64_t integer) {
  const auto bits = static_cast<lua_Integer>(integer);
  if (bits >= 0) return lua_pushinteger(state, bits);
  luaL_checkstack(state, 4, "a value is nested too deeply");
  if (lua_rawgetp(state, LUA_REGISTRYINDEX, &kLargeInUse) == LUA_TNIL) {
    luaL_error(state,
               "receives an integer above 2^63 - 1, but the script also has a literal of that size, which Lua rounds to a float; "
               "write the literal as tonumber(\"18446744073709551615\")");
  }
  if (lua_rawgeti(state, -1, bits) == LUA_TNIL) {
    lua_pop(state, 1);
    *static_cast<std::uint64_t*>(lua_newuserdatauv(state, sizeof integer, 0)) = integer;
    lua_rawgetp(state, LUA_REGISTRYINDEX, &kLargeMetatable), lua_setmetatable(state, -2);
    lua_pushvalue(state, -1), lua_rawseti(state, -3, bits);
  }
  lua_remove(state, -2);
}

const std::uint64_t* large_integer(lua_State* state, int index) {
  // A script can get hold of no other full userdata.
  return lua_type(state, index) == LUA_TUSERDATA ? static_cast<const std::uint64_t*>(lua_touserdata(state, index)) : nullptr;
}

}  // namespace clio::lua
