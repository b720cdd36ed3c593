// Tested by tests/adapters/objects/.
#include "adapters/objects/lua_values.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <cstring>
#include <lua.hpp>
#include <optional>
#include <utility>

#include "adapters/objects/lua_large_integer.hpp"
#include "adapters/objects/lua_nulls.hpp"
#include "checker/history/value_bytes.hpp"

namespace clio::lua {

/// What stands in a table, if it is no table itself. Texts stay where they are.
struct Plain {
  int type = LUA_TNIL;      // LUA_TTABLE also stands for what is no datum
  bool whole = false;       // a number without a fraction: `integer`
  bool rounded = false;     // such a one that Lua has as a float
  bool large = false;       // an integer above 2^63 - 1, whose bits are in `integer`
  lua_Integer integer = 0;  // of false and true 0 and 1
  lua_Number number = 0;
  const char* text = nullptr;
  std::size_t size = 0;
};

/// A key of a table with its value. Keys are ordered: false, true, numbers, texts.
struct TableEntry {
  Plain key, value;
};

/// A key's place in that order, as far as eight bytes tell.
struct TableRank {
  std::uint64_t begins;
  std::uint32_t at;
  std::int32_t type;
};

namespace {

constexpr int kDepthMax = 32;
constexpr lua_Number kExact = 9007199254740992.0;  // beyond, several integers are one number
constexpr int kUnordered = -1;                     // a place in no array: marks the metatable of unordered tables
const char kSharedTables = 0;                      // its address is a key in the registry

/// How many of the keys 1, 2, 3, ... a table has.
lua_Integer sequence_length(lua_State* state, int index) {
  auto length = static_cast<lua_Integer>(lua_rawlen(state, index));
  if (length == 0) return 0;
  for (lua_Integer i = 1; i <= length; ++i) {  // with gaps, Lua's length may end behind any of them
    const int type = lua_rawgeti(state, index, i);
    lua_pop(state, 1);
    if (type == LUA_TNIL) return i - 1;
  }
  return length;
}

lua_Integer size_of(lua_State* state, int index) {
  lua_Integer size = 0;
  lua_pushnil(state);
  for (; lua_next(state, index) != 0; lua_pop(state, 1)) ++size;
  return size;
}

bool is_unordered(lua_State* state, int index) {
  if (lua_getmetatable(state, index) == 0) return false;
  const bool marked = lua_rawgeti(state, -1, kUnordered) != LUA_TNIL;
  lua_pop(state, 2);
  return marked;
}

int mark_unordered(lua_State* state) {
  luaL_checktype(state, 1, LUA_TTABLE);
  lua_settop(state, 1);
  lua_pushvalue(state, lua_upvalueindex(1));
  lua_setmetatable(state, 1);
  return 1;
}

/// Pushes an object's member: of the name, or of the number that is written so.
void push_member(lua_State* state, int index, const std::string& name) {
  lua_pushlstring(state, name.data(), name.size());
  if (lua_rawget(state, index) != LUA_TNIL) return;
  const char* const end = name.data() + name.size();
  std::uint64_t digits = 0;
  if (const auto read = std::from_chars(name.data(), end, digits); read.ec == std::errc() && read.ptr == end)
    push_unsigned(state, digits);
  else if (lua_stringtonumber(state, name.c_str()) == 0)
    return;
  // Lua also takes "01", "1.0" and "0x1" for 1.
  const bool float_for_integer = lua_isinteger(state, -1) == 0 && name.ends_with(".0");
  const bool written_so = name == luaL_tolstring(state, -1, nullptr) && !float_for_integer;
  lua_pop(state, written_so ? 1 : 2);
  if (!written_so) return;
  lua_remove(state, -2);
  lua_rawget(state, index);
}

bool same_in_any_order(lua_State* state, int index, const Value::Array& expected) {
  const auto size = static_cast<lua_Integer>(expected.size());
  if (sequence_length(state, index) != size || size_of(state, index) != size) return false;
  // Each expected element takes one that is still free; a table beside holds which are taken.
  lua_createtable(state, static_cast<int>(size), 0);
  const int taken = lua_gettop(state);
  lua_Integer hint = 1;  // most answers come nearly in order
  for (const Value& element : expected) {
    bool found = false;
    for (lua_Integer step = 0; step < size && !found; ++step) {
      const lua_Integer at = (hint - 1 + step) % size + 1;
      const bool free = lua_rawgeti(state, taken, at) == LUA_TNIL;
      lua_pop(state, 1);
      if (!free) continue;
      lua_rawgeti(state, index, at);
      found = same(state, lua_gettop(state), element);
      lua_pop(state, 1);
      if (!found) continue;
      lua_pushboolean(state, 1);
      lua_rawseti(state, taken, at);
      hint = at % size + 1;
    }
    if (!found) {
      lua_pop(state, 1);
      return false;
    }
  }
  lua_pop(state, 1);
  return true;
}

bool same_table(lua_State* state, int index, const Value& expected) {
  luaL_checkstack(state, 8, "a result is nested too deeply");
  if (const Value::Array* array = expected.as_array()) {
    if (is_unordered(state, index)) return same_in_any_order(state, index, *array);
    const auto size = static_cast<lua_Integer>(array->size());
    for (lua_Integer i = 1; i <= size; ++i) {
      lua_rawgeti(state, index, i);
      const bool equal = !lua_isnil(state, -1) && same(state, lua_gettop(state), (*array)[static_cast<std::size_t>(i - 1)]);
      lua_pop(state, 1);
      if (!equal) return false;
    }
    return size_of(state, index) == size;
  }
  const Value::Array& members = std::get<Value::Array>(expected.data());
  for (std::size_t i = 0; i < members.size(); i += 2) {
    push_member(state, index, *members[i].as_string());
    const bool equal = !lua_isnil(state, -1) && same(state, lua_gettop(state), members[i + 1]);
    lua_pop(state, 1);
    if (!equal) return false;
  }
  return size_of(state, index) == static_cast<lua_Integer>(members.size() / 2);
}

/// What stands at `index`; false for tables, and for what is no datum.
bool read_plain(lua_State* state, int index, Plain& plain) {
  plain.type = lua_type(state, index);
  switch (plain.type) {
    case LUA_TNONE:
    case LUA_TNIL: return true;
    case LUA_TBOOLEAN: plain.integer = lua_toboolean(state, index); return true;
    case LUA_TSTRING: plain.text = lua_tolstring(state, index, &plain.size); return true;
    case LUA_TNUMBER:
      plain.whole = lua_isinteger(state, index) != 0;
      plain.integer = plain.whole ? lua_tointeger(state, index) : 0;
      plain.number = plain.whole ? static_cast<lua_Number>(plain.integer) : lua_tonumber(state, index);
      if (!plain.whole && std::abs(plain.number) < kExact && plain.number == std::trunc(plain.number)) {
        plain.whole = plain.rounded = true;
        plain.integer = static_cast<lua_Integer>(plain.number);
      }
      return true;
    case LUA_TUSERDATA: {
      const std::uint64_t large = *large_integer(state, index);
      plain = {.type = LUA_TNUMBER, .large = true, .integer = static_cast<lua_Integer>(large), .number = static_cast<lua_Number>(large)};
      return true;
    }
    case LUA_TLIGHTUSERDATA:
      if (lua_touserdata(state, index) == nullptr) return true;
      [[fallthrough]];
    default: plain.type = LUA_TTABLE; return false;
  }
}

/// Whether a key can be put in order.
bool orderly(const Plain& key) { return key.type == LUA_TBOOLEAN || key.type == LUA_TNUMBER || key.type == LUA_TSTRING; }

TableRank rank_of(const Plain& key, std::size_t at) {
  constexpr std::uint64_t kSign = std::uint64_t{1} << 63;
  std::uint64_t begins = 0;
  if (key.type == LUA_TSTRING) {
    for (std::size_t i = 0; i < 8; ++i) begins = begins << 8 | (i < key.size ? static_cast<unsigned char>(key.text[i]) : 0u);
  } else if (key.type == LUA_TNUMBER) {
    std::memcpy(&begins, &key.number, sizeof begins);
    begins = (begins & kSign) != 0 ? ~begins : begins | kSign;
  } else {
    begins = static_cast<std::uint64_t>(key.integer);
  }
  return {begins, static_cast<std::uint32_t>(at), key.type};
}

bool before(const TableRank& a, const TableRank& b, const Plain& a_key, const Plain& b_key) {
  if (a.type != b.type) return a.type < b.type;
  if (a.begins != b.begins) return a.begins < b.begins;
  if (a.type == LUA_TSTRING) return std::string_view(a_key.text, a_key.size) < std::string_view(b_key.text, b_key.size);
  return a_key.large != b_key.large ? b_key.large : a_key.integer < b_key.integer;
}

void push_key(lua_State* state, const Plain& key) {
  if (key.type == LUA_TSTRING)
    lua_pushlstring(state, key.text, key.size);
  else if (key.type == LUA_TBOOLEAN)
    lua_pushboolean(state, static_cast<int>(key.integer));
  else if (key.large)
    push_unsigned(state, static_cast<std::uint64_t>(key.integer));
  else if (key.whole)
    lua_pushinteger(state, key.integer);
  else
    lua_pushnumber(state, key.number);
}

/// What pairs() hands to a loop: the next key of a sorted list, with its value.
int next_of_list(lua_State* state) {
  while (true) {
    const lua_Integer at = lua_tointeger(state, lua_upvalueindex(2)) + 1;
    lua_pushinteger(state, at);
    lua_replace(state, lua_upvalueindex(2));
    if (lua_rawgeti(state, lua_upvalueindex(1), at) == LUA_TNIL) return 1;
    lua_pushvalue(state, -1);
    if (lua_rawget(state, 1) != LUA_TNIL) return 2;
    lua_pop(state, 2);  // gone since the loop began
  }
}

}  // namespace

void push_null(lua_State* state) { lua_pushlightuserdata(state, nullptr); }

void push_unordered(lua_State* state) {
  lua_createtable(state, 0, 1);
  lua_pushboolean(state, 1);
  lua_rawseti(state, -2, kUnordered);
  lua_pushcclosure(state, mark_unordered, 1);
}

int sorted_pairs(lua_State* state) {
  luaL_checktype(state, 1, LUA_TTABLE);
  lua_settop(state, 1);
  const auto size = static_cast<std::size_t>(size_of(state, 1));
  auto* const keys = static_cast<Plain*>(lua_newuserdatauv(state, (sizeof(Plain) + sizeof(TableRank)) * size + 1, 0));
  auto* const ranks = reinterpret_cast<TableRank*>(keys + size);
  std::size_t count = 0;
  lua_pushnil(state);
  for (; lua_next(state, 1) != 0; lua_pop(state, 1), ++count) {
    keys[count] = {};
    if (!read_plain(state, -2, keys[count]) || !orderly(keys[count]))
      luaL_error(state, "pairs() cannot iterate over a table that has a %s as a key", luaL_typename(state, -2));
    ranks[count] = rank_of(keys[count], count);
  }
  std::sort(ranks, ranks + count, [&](const TableRank& a, const TableRank& b) { return before(a, b, keys[a.at], keys[b.at]); });
  lua_createtable(state, static_cast<int>(count), 0);
  for (std::size_t i = 0; i < count; ++i) push_key(state, keys[ranks[i].at]), lua_rawseti(state, -2, static_cast<lua_Integer>(i) + 1);
  lua_pushinteger(state, 0);
  lua_pushcclosure(state, next_of_list, 2);
  lua_pushvalue(state, 1);
  return 2;
}

int next_in_order(lua_State* state) {
  luaL_checktype(state, 1, LUA_TTABLE);
  lua_settop(state, 2);
  const auto precedes = [](const Plain& a, const Plain& b) { return before(rank_of(a, 0), rank_of(b, 0), a, b); };
  Plain after, next;
  const bool first = lua_isnil(state, 2);
  if (!first) read_plain(state, 2, after);
  bool found = false;
  lua_pushnil(state);
  for (; lua_next(state, 1) != 0; lua_pop(state, 1)) {
    Plain key;
    if (!read_plain(state, -2, key) || !orderly(key) || (!first && !precedes(after, key)) || (found && !precedes(key, next))) continue;
    next = key;
    found = true;
  }
  if (!found) return lua_pushnil(state), 1;
  push_key(state, next);
  lua_pushvalue(state, -1);
  lua_rawget(state, 1);
  return 2;
}

namespace {

/// `nulls`: null unless the value is a part of an operation.
void push_data(lua_State* state, const Value& value, const NullArguments* nulls);

void push_null_argument(lua_State* state, const std::string& name, NullArguments::Meaning meaning) {
  if (meaning == NullArguments::Meaning::unclear) {
    luaL_error(state,
               "\"%s\" is null, which may be a real value or a missing argument (in Lua, `null` is neither nil nor false); "
               "omit the field from the history, or compare it with `null` in the script",
               name.c_str());
  }
  meaning == NullArguments::Meaning::absent ? lua_pushnil(state) : push_null(state);
}

void push_data(lua_State* state, const Value& value, const NullArguments* nulls) {
  if (const std::int64_t* integer = value.as_int()) return lua_pushinteger(state, *integer);
  if (const std::string* text = value.as_string()) return static_cast<void>(lua_pushlstring(state, text->data(), text->size()));
  if (const bool* truth = value.as_bool()) return lua_pushboolean(state, *truth ? 1 : 0);
  luaL_checkstack(state, 4, "a value is nested too deeply");
  if (const Value::Array* array = value.as_array()) {
    lua_createtable(state, static_cast<int>(array->size()), 0);
    lua_Integer at = 0;
    for (const Value& element : *array) push_data(state, element, nulls), lua_rawseti(state, -2, ++at);
    return;
  }
  if (value.is_object()) {
    const Value::Array& members = std::get<Value::Array>(value.data());
    lua_createtable(state, 0, static_cast<int>(members.size() / 2));
    for (std::size_t i = 0; i < members.size(); i += 2) {
      const std::string& name = *members[i].as_string();
      lua_pushlstring(state, name.data(), name.size());
      if (nulls != nullptr && members[i + 1].is_null())
        push_null_argument(state, name, nulls->of_inner_member(name));
      else
        push_data(state, members[i + 1], nulls);
      lua_rawset(state, -3);
    }
    return;
  }
  if (const double* number = std::get_if<double>(&value.data())) return lua_pushnumber(state, *number);
  if (const std::uint64_t* large = std::get_if<std::uint64_t>(&value.data())) return push_unsigned(state, *large);
  push_null(state);
}

}  // namespace

void push(lua_State* state, const Value& value) { push_data(state, value, nullptr); }

void push_argument(lua_State* state, const std::string& name, const Value& value, const NullArguments& nulls) {
  value.is_null() ? push_null_argument(state, name, nulls.of_member(name)) : push_data(state, value, &nulls);
}

bool same(lua_State* state, int index, const Value& expected) {
  switch (lua_type(state, index)) {
    case LUA_TNONE:
    case LUA_TNIL: return expected.is_null();
    case LUA_TLIGHTUSERDATA: return expected.is_null() && lua_touserdata(state, index) == nullptr;
    case LUA_TBOOLEAN: return expected.as_bool() != nullptr && *expected.as_bool() == (lua_toboolean(state, index) != 0);
    case LUA_TSTRING: {
      std::size_t size = 0;
      const char* text = lua_tolstring(state, index, &size);
      return expected.as_string() != nullptr && *expected.as_string() == std::string_view(text, size);
    }
    case LUA_TNUMBER:
      if (lua_isinteger(state, index) != 0) return expected.as_int() != nullptr && *expected.as_int() == lua_tointeger(state, index);
      return std::isfinite(lua_tonumber(state, index)) && expected == Value(lua_tonumber(state, index));
    case LUA_TUSERDATA: return expected == Value(*large_integer(state, index));
    case LUA_TTABLE: return (expected.as_array() != nullptr || expected.is_object()) && same_table(state, index, expected);
    default: luaL_error(state, "returned a %s, which is not a valid result", luaL_typename(state, index)); return false;
  }
}

StateText::StateText() = default;
StateText::~StateText() = default;

void StateText::write(lua_State* state, int index, std::string& out, const char* what) {
  what_ = what;
  begin(false, out);
  write_value(state, lua_absindex(state, index), out, 0);
}

bool StateText::tell(lua_State* state, int index, std::string& out, bool& in_any_order) {
  begin(true, out);
  index = lua_absindex(state, index);
  write_value(state, index, out, 0);
  in_any_order = plain_ && lua_istable(state, index) && lua_rawlen(state, index) > 1 && is_unordered(state, index);
  return plain_;
}

void StateText::begin(bool telling, const std::string& out) {
  entries_.clear(), ranks_.clear(), all_written_.clear();
  written_from_ = out.size();
  telling_ = telling;
  as_if_read_ = plain_ = true;
  gave_up_ = lost_marks_ = false;
  written_ = 0;
}

void StateText::push_text_of(lua_State* state, int index) {
  bool in_any_order = false;
  text_.clear();
  static_cast<void>(tell(state, index, text_, in_any_order));
  text_ = "table: " + value_bytes::value_of(text_).to_json();
  lua_pushlstring(state, text_.data(), text_.size());
}

/// Writes a reference if the table has been written before.
bool StateText::write_reference(const void* table, std::string& out) {
  const std::size_t known = all_written_.size();
  const std::uint32_t id = all_written_.find_or_add({table, static_cast<std::uint32_t>(out.size() - written_from_)});
  if (id == known) return false;
  const std::uint32_t offset = all_written_[id].offset;
  out[written_from_ + offset] = '&';
  std::array<char, value_bytes::kHeadBytesMax> bytes{};
  out.append(bytes.data(), value_bytes::put('r', offset, bytes.data()));
  as_if_read_ = plain_ = false;
  return true;
}

/// Whether it was read with the state and not met since: any other may also stand elsewhere, and change there.
bool StateText::stands_here_alone(const void* table) {
  const auto begin = known_.begin() + static_cast<std::ptrdiff_t>(written_);
  const auto end = known_.begin() + static_cast<std::ptrdiff_t>(std::min(tables_, kKnownMax));
  const auto found = std::find(begin, end, table);
  if (found == end) return false;
  std::iter_swap(begin, found);
  ++written_;
  return true;
}

/// Raises an error, whose format `why` begins with the %s of what_. An answer may be so, but then it has no bytes.
template <class... Words>
void StateText::refuse(lua_State* state, std::string& out, const char* why, Words... words) {
  if (!telling_) luaL_error(state, why, what_, words...);
  plain_ = false;
  out += 'n';
}

void StateText::write_value(lua_State* state, int index, std::string& out, int depth) {
  Plain plain;
  if (read_plain(state, index, plain)) return write_plain(state, plain, out);
  if (lua_istable(state, index)) return write_table(state, index, out, depth);
  if (lua_islightuserdata(state, index)) return refuse(state, out, "%s contains `blocked`, which may only be returned, not stored");
  refuse(state, out, "%s contains a %s, which cannot be stored", luaL_typename(state, index));
}

void StateText::write_plain(lua_State* state, const Plain& plain, std::string& out) {
  switch (plain.type) {
    case LUA_TNONE:
    case LUA_TNIL:
    case LUA_TLIGHTUSERDATA: out += 'n'; return;
    case LUA_TBOOLEAN: out += plain.integer != 0 ? 't' : 'f'; return;
    case LUA_TSTRING:
      if (out.size() + plain.size > kMemoryMax) luaL_error(state, "not enough memory");
      return value_bytes::write_text({plain.text, plain.size}, out);
    default: break;
  }
  if (plain.rounded && keeps_floats_ && !telling_) return value_bytes::write_number(plain.number, out);
  if (plain.rounded) as_if_read_ = false, lost_marks_ = true;
  if (plain.large) return value_bytes::write(Value(static_cast<std::uint64_t>(plain.integer)), out);
  if (plain.whole) return value_bytes::write_integer(plain.integer, out);
  if (!std::isfinite(plain.number)) return refuse(state, out, "%s contains a number that is infinite or NaN");
  if (std::abs(plain.number) >= kExact) plain_ = false;
  value_bytes::write_number(plain.number, out);
}

void StateText::write_table(lua_State* state, int index, std::string& out, int depth) {
  if (const auto refused = refused_.find(lua_topointer(state, index)); !telling_ && refused != refused_.end()) {
    luaL_error(state, "%s contains the table %s, %s", what_, refused->second.c_str(), why_refused_);
  }
  if (!telling_ && write_reference(lua_topointer(state, index), out)) return;
  if (depth == kDepthMax || gave_up_) {
    gave_up_ = true;
    return refuse(state, out, "%s is nested more than %d tables deep", kDepthMax);
  }
  if (out.size() > kMemoryMax) luaL_error(state, "not enough memory");  // a table may stand in many places of an answer
  luaL_checkstack(state, 4, "the state is nested too deeply");
  const bool unordered = is_unordered(state, index);
  if (unordered || telling_ || !stands_here_alone(lua_topointer(state, index))) as_if_read_ = false;
  if (unordered) lost_marks_ = true;
  if (telling_ && depth > 0 && unordered) plain_ = false;  // the bytes of a state tell of nothing but data
  const std::size_t begin = out.size(), first = entries_.size();
  value_bytes::Sizes sizes;
  out.append(1 + sizeof sizes, '{');
  const auto write_last = [&] { write_value(state, lua_gettop(state), out, depth + 1), lua_pop(state, 1); };
  lua_pushnil(state);
  while (lua_next(state, index) != 0) {
    if (lua_isinteger(state, -2) != 0 && lua_tointeger(state, -2) == lua_Integer{sizes.list} + 1) {  // lists nearly always come in order
      ++sizes.list;
      if (lua_isinteger(state, -1) != 0)
        value_bytes::write_integer(lua_tointeger(state, -1), out), lua_pop(state, 1);
      else
        write_last();
      continue;
    }
    TableEntry entry;
    if (!read_plain(state, -2, entry.key) || !orderly(entry.key)) {
      if (!telling_) luaL_error(state, "%s has a %s as a key, which cannot be stored", what_, luaL_typename(state, -2));
      plain_ = false;
      lua_pop(state, 1);
      continue;
    }
    read_plain(state, -1, entry.value);
    lua_pop(state, 1);
    ranks_.push_back(rank_of(entry.key, entries_.size()));
    entries_.push_back(entry);
  }
  const auto others = ranks_.begin() + static_cast<std::ptrdiff_t>(first);
  std::sort(others, ranks_.end(),
            [&](const TableRank& a, const TableRank& b) { return before(a, b, entries_[a.at].key, entries_[b.at].key); });
  const std::size_t end = ranks_.size();
  for (std::size_t r = first; r < end; ++r) {  // the rest of the list
    TableEntry& entry = entries_[ranks_[r].at];
    if (entry.key.type != LUA_TNUMBER) continue;
    as_if_read_ = false;
    if (!entry.key.whole || entry.key.integer != lua_Integer{sizes.list} + 1) continue;
    entry.key.type = LUA_TNIL;
    ++sizes.list;
    lua_rawgeti(state, index, sizes.list);
    write_last();
  }
  for (std::size_t r = first; r < end; ++r) {
    const TableEntry entry = entries_[ranks_[r].at];
    if (entry.key.type == LUA_TNIL) continue;
    ++sizes.others;
    write_plain(state, entry.key, out);
    // A name such as "1" may mean a list's first element, or a number.
    if (entry.key.type != LUA_TSTRING || std::string_view(entry.key.text, entry.key.size) == "1") plain_ = false;
    if (entry.value.type != LUA_TTABLE) {
      write_plain(state, entry.value, out);
      continue;
    }
    push_key(state, entry.key);
    lua_rawget(state, index);
    write_last();
  }
  if (sizes.list != 0 && sizes.others != 0) plain_ = false;
  if (!plain_ && out[begin] != '&') out[begin] = '(';
  std::memcpy(out.data() + begin + 1, &sizes, sizeof sizes);
  entries_.resize(first), ranks_.resize(first);
}

namespace {

/// Removes one value from the front of `bytes`. Returns false if none is there.
bool skip_value(std::string_view& bytes, int depth, bool& has_shared_table) {
  using value_bytes::take;
  const auto skip = [&](std::size_t size) { return size <= bytes.size() && (bytes.remove_prefix(size), true); };
  if (bytes.empty() || depth > kDepthMax) return false;
  const auto type = take<unsigned char>(bytes);
  if (type >= value_bytes::kSmall || type == 'n' || type == 't' || type == 'f') return true;
  if (type == 'h') return skip(2);
  if (type == 'i' || type == 'u') return skip(8);
  if (type == 'd') return bytes.size() >= 8 && std::isfinite(take<lua_Number>(bytes));
  if (type == 'r') return has_shared_table && skip(4);
  if (type == 's') return bytes.size() >= 4 && skip(take<std::uint32_t>(bytes));
  if ((type != '{' && type != '(' && type != '&') || bytes.size() < sizeof(value_bytes::Sizes)) return false;
  has_shared_table = has_shared_table || type == '&';
  const auto sizes = take<value_bytes::Sizes>(bytes);
  for (std::uint64_t left = sizes.list + 2 * std::uint64_t{sizes.others}; left > 0; --left) {
    if (!skip_value(bytes, depth + 1, has_shared_table)) return false;
  }
  return true;
}

}  // namespace

bool StateText::is_table(std::string_view bytes) {
  bool has_shared_table = false;
  return bytes.find_first_of("{(&") == 0 && skip_value(bytes, 0, has_shared_table) && bytes.empty();
}

void StateText::read(lua_State* state, std::string_view bytes) {
  tables_ = 0;
  read_from_ = bytes.data();
  read_shared_ = false;
  read_value(state, bytes);
}

void StateText::read_value(lua_State* state, std::string_view& bytes) {
  using value_bytes::take;
  const auto type = static_cast<unsigned char>(bytes.front());
  bytes.remove_prefix(1);
  if (type == '{' || type == '(' || type == '&') return read_table(state, bytes, type == '&');
  if (type >= value_bytes::kSmall) return lua_pushinteger(state, type - value_bytes::kSmall);
  switch (type) {
    case 'h': return lua_pushinteger(state, take<std::uint16_t>(bytes));
    case 'i': return lua_pushinteger(state, take<std::int64_t>(bytes));
    case 'u': return push_unsigned(state, take<std::uint64_t>(bytes));
    case 'r':
      lua_rawgetp(state, LUA_REGISTRYINDEX, &kSharedTables);
      lua_rawgeti(state, -1, take<std::uint32_t>(bytes));
      return lua_remove(state, -2);
    case 'd': return lua_pushnumber(state, take<lua_Number>(bytes));
    case 's': {
      const auto size = take<std::uint32_t>(bytes);
      lua_pushlstring(state, bytes.data(), size);
      return bytes.remove_prefix(size);
    }
    case 'n': return push_null(state);
    default: lua_pushboolean(state, type == 't' ? 1 : 0);
  }
}

void StateText::read_table(lua_State* state, std::string_view& bytes, bool shared) {
  luaL_checkstack(state, 4, "the state is nested too deeply");
  const lua_Integer offset = bytes.data() - 1 - read_from_;
  const auto sizes = value_bytes::take<value_bytes::Sizes>(bytes);
  lua_createtable(state, static_cast<int>(sizes.list), static_cast<int>(sizes.others));
  if (shared) {
    if (!std::exchange(read_shared_, true)) lua_newtable(state), lua_rawsetp(state, LUA_REGISTRYINDEX, &kSharedTables);
    lua_rawgetp(state, LUA_REGISTRYINDEX, &kSharedTables);
    lua_pushvalue(state, -2), lua_rawseti(state, -2, offset), lua_pop(state, 1);
  }
  if (tables_ < kKnownMax) known_[tables_] = lua_topointer(state, -1);
  ++tables_;
  for (std::uint32_t i = 1; i <= sizes.list; ++i) {
    const auto first = static_cast<unsigned char>(bytes.front());
    if (first >= value_bytes::kSmall)  // without a call, since lists may be long
      lua_pushinteger(state, first - value_bytes::kSmall), bytes.remove_prefix(1);
    else
      read_value(state, bytes);
    lua_rawseti(state, -2, i);
  }
  for (std::uint32_t i = 0; i < sizes.others; ++i) read_value(state, bytes), read_value(state, bytes), lua_rawset(state, -3);
}

}  // namespace clio::lua
