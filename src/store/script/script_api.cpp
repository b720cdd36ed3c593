// Tested by tests/store/script_test.cpp and script_errors_test.cpp.
#include "src/store/script/script_api.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <lua.hpp>
#include <utility>

#include "src/simulator/scenario/random.hpp"
#include "src/store/hand/step.hpp"
#include "src/store/protocols/fact_words.hpp"
#include "src/support/text/words.hpp"

namespace clio::store {
namespace {

constexpr std::size_t kEffectBytesMax = std::size_t{16} << 20, kBytesOfAnEffect = 256;

void set_integer(lua_State* state, const char* name, std::uint64_t value) {
  lua_pushinteger(state, static_cast<lua_Integer>(value));
  lua_setfield(state, -2, name);
}

void set_value(lua_State* state, const char* name, const Value& value) {
  if (value) set_integer(state, name, static_cast<std::uint64_t>(*value));
}

void set_nodes(lua_State* state, const char* name, NodeSet nodes) {
  lua_newtable(state);
  lua_Integer place = 0;
  for (const Node node : nodes) {
    lua_pushinteger(state, static_cast<lua_Integer>(index(node)));
    lua_rawseti(state, -2, ++place);
  }
  lua_setfield(state, -2, name);
}

/// Returns the integer at `index`, or nothing if any other value is there.
Value integer_at(lua_State* state, int index) {
  int is_integer = 0;
  const lua_Integer value = lua_tointegerx(state, index, &is_integer);
  return is_integer != 0 && lua_type(state, index) == LUA_TNUMBER ? Value(value) : Value();
}

/// Returns a field of the table at `index` that must be an integer or nil.
Value integer_field(lua_State* state, int index, const char* name) {
  const int type = lua_getfield(state, index, name);
  const Value value = integer_at(state, -1);
  if (!value && type != LUA_TNIL) {
    const char* const found = type == LUA_TNUMBER ? "fraction" : lua_typename(state, type);
    luaL_argerror(state, index, lua_pushfstring(state, "the field %s is a %s; expected an integer", name, found));
  }
  lua_pop(state, 1);
  return value;
}

/// The first argument must be a request, or a copy of one.
Token token_argument(lua_State* state) {
  const Value client = lua_istable(state, 1) ? integer_field(state, 1, "client") : Value();
  const Value id = client ? integer_field(state, 1, "id") : Value();
  const bool is_request = id > 0 && client >= 0 && client <= std::numeric_limits<std::int32_t>::max();
  luaL_argcheck(state, is_request, 1, "expected a request that on_request() has received, with its fields client and id");
  return {session_at(static_cast<std::size_t>(client.value_or(0))), static_cast<std::uint64_t>(id.value_or(0))};
}

Time milliseconds_argument(lua_State* state, int index, int least) {
  constexpr double kHour = 3'600'000;
  const lua_Number milliseconds = luaL_checknumber(state, index);
  const bool is_valid = milliseconds >= least && milliseconds <= kHour;
  if (!is_valid) luaL_argerror(state, index, lua_pushfstring(state, "expected %d to 3600000 milliseconds", least));
  return std::llround(milliseconds * kMillisecond);
}

void expect_fields_of_result(lua_State* state) {
  luaL_argexpected(state, lua_istable(state, 2), 2, "a table such as { value = 7 }");
  for (lua_pushnil(state); lua_next(state, 2) != 0; lua_pop(state, 1)) {
    const std::string_view name = lua_type(state, -2) == LUA_TSTRING ? lua_tostring(state, -2) : "";
    const bool is_known = name == "value" || name == "context" || name == "version" || name == "success";
    constexpr const char* kWrong = "a result may have only the fields value, context, version and success, but not '%s'";
    if (!is_known) luaL_argerror(state, 2, lua_pushfstring(state, kWrong, luaL_tolstring(state, -2, nullptr)));
  }
}

bool success_of_result(lua_State* state) {
  const int type = lua_getfield(state, 2, "success");
  luaL_argcheck(state, type == LUA_TNIL || type == LUA_TBOOLEAN, 2, "the field success must be true or false");
  if (type == LUA_TNIL || lua_toboolean(state, -1) != 0) return true;
  const bool is_cas = lua_getfield(state, 1, "op") != LUA_TSTRING || std::string_view(lua_tostring(state, -1)) == "cas";
  luaL_argcheck(state, is_cas, 2, "only a cas can have success = false; to refuse a request, call redirect()");
  return false;
}

}  // namespace

template <int (ScriptApi::*kFunction)(lua_State*)>
int ScriptApi::dispatch(lua_State* state) {
  auto& api = *static_cast<ScriptApi*>(lua_touserdata(state, lua_upvalueindex(1)));
  if (api.call_ == nullptr) return luaL_error(state, "only a handler, such as on_request(), may call this function");
  return (api.*kFunction)(state);
}

void ScriptApi::open(lua_State* state) {
  const luaL_Reg functions[] = {{"send", dispatch<&ScriptApi::send>},
                                {"broadcast", dispatch<&ScriptApi::broadcast>},
                                {"reply", dispatch<&ScriptApi::reply>},
                                {"redirect", dispatch<&ScriptApi::redirect>},
                                {"persist", dispatch<&ScriptApi::persist>},
                                {"set_timer", dispatch<&ScriptApi::set_timer>},
                                {"cancel_timer", dispatch<&ScriptApi::cancel_timer>},
                                {"explain", dispatch<&ScriptApi::explain>},
                                {"applied", dispatch<&ScriptApi::applied>},
                                {"applied_snapshot", dispatch<&ScriptApi::applied_snapshot>},
                                {"became_leader", dispatch<&ScriptApi::became_leader>},
                                {"now", dispatch<&ScriptApi::now>},
                                {"sometimes", dispatch<&ScriptApi::sometimes>},
                                {"view_ready", dispatch<&ScriptApi::view_ready>},
                                {"has_lease", dispatch<&ScriptApi::has_lease>},
                                {nullptr, nullptr}};
  lua_pushglobaltable(state);
  lua_pushlightuserdata(state, this);
  luaL_setfuncs(state, functions, 1);
  lua_pop(state, 1);
}

// The arguments of handlers.

void ScriptApi::push_request(lua_State* state, const ClientRequest& request) {
  const std::string_view operation = name_of(request.command.operation);
  lua_createtable(state, 0, 6);
  lua_pushlstring(state, operation.data(), operation.size());
  lua_setfield(state, -2, "op");
  set_integer(state, "client", index(request.token.session));
  set_integer(state, "id", request.token.request);
  set_integer(state, "key", request.command.key);
  set_value(state, "value", request.command.value);
  set_value(state, "expected", request.command.expected);
  lua_newtable(state);
  for (std::size_t i = 0; i < request.context.size(); ++i) {
    if (request.context[i] == 0) continue;
    lua_pushinteger(state, static_cast<lua_Integer>(request.context[i]));
    lua_rawseti(state, -2, static_cast<lua_Integer>(i));
  }
  lua_setfield(state, -2, "context");
}

void ScriptApi::push_view(lua_State* state, const View& view) {
  lua_newtable(state);
  set_integer(state, "number", view.number);
  set_integer(state, "primary", index(view.primary));
  set_nodes(state, "backups", view.members.without(view.primary));
}

// A record is a table with the name at 1 and the value at 2.
void ScriptApi::push_disk(lua_State* state, const Durable& durable) {
  lua_newtable(state);
  for (const auto& [slot, record] : durable) {
    if (!lua::StateText::is_table(record)) luaL_error(state, "the node's disk has a record that no script has written");
    tables_.read(state, record);
    lua_rawgeti(state, -1, 1);
    lua_rawgeti(state, -2, 2);
    lua_rawset(state, -4);
    lua_pop(state, 1);
  }
}

void ScriptApi::push_timer(lua_State* state, Timer timer) {
  std::unique_lock lock(timers_->mutex);
  const std::string& name = timers_->names.at(timer);
  lock.unlock();  // a Lua error jumps over destructors
  tables_.read(state, name);
}

// The arguments of the functions.

const std::string& ScriptApi::bytes_of_value(lua_State* state, int index, const char* what) {
  bytes_.clear();
  tables_.write(state, index, bytes_, what);
  expect_small(state, bytes_, what);
  return bytes_;
}

void ScriptApi::expect_small(lua_State* state, std::string_view bytes, const char* what) {
  if (bytes.size() > kScriptTableBytesMax) luaL_error(state, "%s is larger than %d MB", what, static_cast<int>(kScriptTableBytesMax >> 20));
}

void ScriptApi::spend(lua_State* state, std::size_t bytes) {
  call_->bytes += kBytesOfAnEffect + bytes;
  if (call_->bytes > kEffectBytesMax) luaL_error(state, "sends or stores too much in one step: is there an infinite loop?");
}

Node ScriptApi::node_argument(lua_State* state, int index) const {
  const lua_Integer node = luaL_checkinteger(state, index), last = static_cast<lua_Integer>(call_->nodes) - 1;
  if (node < 0 || node > last) luaL_argerror(state, index, lua_pushfstring(state, "there is no node %I; expected 0 to %I", node, last));
  return node_at(static_cast<std::size_t>(node));
}

const std::string& ScriptApi::message_argument(lua_State* state, int index) {
  const bool has_type = lua_istable(state, index) && lua_getfield(state, index, "type") == LUA_TSTRING;
  const bool is_valid = has_type && is_message_name({lua_tostring(state, -1), static_cast<std::size_t>(lua_rawlen(state, -1))});
  luaL_argcheck(state, is_valid, index, R"(expected a table whose type is one word, such as { type = "ack" })");
  return bytes_of_value(state, index, "the message");
}

/// Returns a number for the name in the first argument, and leaves the serialized name in bytes_. Managed reserves a higher number.
std::uint64_t ScriptApi::name_argument(lua_State* state) {
  luaL_argexpected(state, lua_type(state, 1) == LUA_TSTRING || integer_at(state, 1), 1, "a string or an integer as the name");
  if (const Value number = integer_at(state, 1)) {  // 2.0 is the same name as 2
    lua_pushinteger(state, *number);
    lua_replace(state, 1);
  }
  return run::hash_of(bytes_of_value(state, 1, "the name")) >> 1;
}

void ScriptApi::read_context(lua_State* state) {
  constexpr const char* kExpected = "the context must be a table with the keys 0 to 63, whose values are integers of at least 0";
  if (lua_getfield(state, 2, "context") == LUA_TNIL) return;
  luaL_argcheck(state, lua_istable(state, -1), 2, kExpected);
  for (lua_pushnil(state); lua_next(state, -2) != 0; lua_pop(state, 1)) {
    const auto place = static_cast<std::uint64_t>(integer_at(state, -2).value_or(-1));
    const std::int64_t count = integer_at(state, -1).value_or(-1);
    luaL_argcheck(state, place < kNodesMax && count >= 0, 2, kExpected);
    answer_.context.resize(std::max(answer_.context.size(), static_cast<std::size_t>(place) + 1));
    answer_.context[static_cast<std::size_t>(place)] = static_cast<std::uint64_t>(count);
  }
}

// The functions.

int ScriptApi::send(lua_State* state) {
  const Node to = node_argument(state, 1);
  spend(state, message_argument(state, 2).size());
  call_->effects->send(to, bytes_);
  return 0;
}

int ScriptApi::broadcast(lua_State* state) {
  spend(state, call_->nodes * (kBytesOfAnEffect + message_argument(state, 1).size()));
  for (const Node to : NodeSet::first(call_->nodes).without(call_->self)) call_->effects->send(to, bytes_);
  return 0;
}

int ScriptApi::reply(lua_State* state) {
  const Token token = token_argument(state);
  answer_ = {};
  if (!lua_isnoneornil(state, 2)) {
    expect_fields_of_result(state);
    answer_.value = integer_field(state, 2, "value");
    answer_.version = static_cast<Version>(integer_field(state, 2, "version").value_or(0));
    answer_.success = success_of_result(state);
    read_context(state);
  }
  spend(state, 0);
  call_->effects->reply(token, answer_);
  return 0;
}

int ScriptApi::redirect(lua_State* state) {
  const Token token = token_argument(state);
  const Node to = lua_isnoneornil(state, 2) ? kNobody : node_argument(state, 2);
  spend(state, 0);
  call_->effects->reply(token, {.outcome = Outcome::redirected, .redirect = to});
  return 0;
}

int ScriptApi::persist(lua_State* state) {
  const std::uint64_t slot = name_argument(state);
  luaL_checkany(state, 2);
  lua_settop(state, 2);
  lua_createtable(state, 2, 0);
  lua_insert(state, 1);
  lua_rawseti(state, 1, 2);
  lua_rawseti(state, 1, 1);
  spend(state, bytes_of_value(state, 1, "the record").size());
  call_->effects->persist(slot, bytes_);
  return 0;
}

int ScriptApi::set_timer(lua_State* state) {
  const Timer timer{name_argument(state)};
  const Time delay = milliseconds_argument(state, 2, 1), jitter = lua_isnoneornil(state, 3) ? 0 : milliseconds_argument(state, 3, 0);
  spend(state, bytes_.size());
  {
    const std::lock_guard lock(timers_->mutex);
    timers_->names.try_emplace(timer, bytes_);
  }
  call_->effects->set_timer(timer, delay, jitter);
  return 0;
}

int ScriptApi::cancel_timer(lua_State* state) {
  const Timer timer{name_argument(state)};
  spend(state, 0);
  call_->effects->cancel_timer(timer);
  return 0;
}

int ScriptApi::explain(lua_State* state) {
  std::string* const explanation = call_->effects->explanation;
  if (explanation == nullptr && !call_->effects->traces_explanations) return 0;
  const int parts = lua_gettop(state);
  for (int i = 1; i <= parts; ++i) {
    lua_getglobal(state, "tostring");
    lua_pushvalue(state, i);
    lua_call(state, 1, 1);
    lua_replace(state, i);
  }
  lua_concat(state, parts);
  spend(state, static_cast<std::size_t>(lua_rawlen(state, -1)));
  if (explanation != nullptr) add_sentence(*explanation, node_name(call_->self) + ' ' + lua_tostring(state, -1));
  if (explanation == nullptr) call_->effects->note({.what = Note::What::explained, .text = printable(lua_tostring(state, -1))});
  return 0;
}

int ScriptApi::applied(lua_State* state) {
  const Token token = token_argument(state);
  const auto key = static_cast<Key>(integer_field(state, 1, "key").value_or(0));
  const Value value = integer_field(state, 1, "value");
  const auto position = static_cast<Version>(has_positions_ ? luaL_checkinteger(state, 2) : luaL_optinteger(state, 2, 0));
  spend(state, 0);
  call_->effects->note({.what = Note::What::applied, .token = token, .key = key, .value = value, .version = position});
  return 0;
}

int ScriptApi::applied_snapshot(lua_State* state) {
  const Node from = node_argument(state, 1);
  const auto position = static_cast<Version>(luaL_checkinteger(state, 2));
  spend(state, 0);
  call_->effects->note({.what = Note::What::applied, .version = position, .node = from, .text = "a snapshot"});
  return 0;
}

int ScriptApi::became_leader(lua_State* state) {
  const lua_Integer term = luaL_checkinteger(state, 1);
  luaL_argcheck(state, term >= 0, 1, "expected a term of at least 0");
  const auto position = lua_isnoneornil(state, 2) ? std::nullopt : std::optional<Version>(luaL_checkinteger(state, 2));
  spend(state, 0);
  call_->effects->note({.what = Note::What::leads, .version = static_cast<Version>(term), .text = "announced", .position = position});
  return 0;
}

int ScriptApi::now(lua_State* state) {
  const std::optional<Time> clock = call_->effects->wall_clock;
  if (!clock) return luaL_error(state, "now() needs a random run; a run step by step, as in clio explore, has no clock");
  lua_pushinteger(state, *clock);
  return 1;
}

int ScriptApi::sometimes(lua_State* state) {
  constexpr std::size_t kLabelsMax = 1000;
  const char* const label = luaL_checkstring(state, 1);
  const bool holds = lua_isnone(state, 2) || lua_toboolean(state, 2) != 0;
  auto* const goals = call_->effects->goals;
  if (goals == nullptr) return 0;
  (*goals)[label] |= holds ? 1U : 0U;
  luaL_argcheck(state, goals->size() <= kLabelsMax, 1, "a run may have at most 1000 labels");
  return 0;
}

int ScriptApi::view_ready(lua_State* /*state*/) {
  call_->is_view_ready = true;
  return 0;
}

int ScriptApi::has_lease(lua_State* state) {
  lua_pushboolean(state, static_cast<int>(call_->has_lease));
  return 1;
}

}  // namespace clio::store
