// Runs a script's handlers in the sandbox of Lua objects.
//
// A node must be nothing but its table, or a search would take different states for the same one. Globals cannot be set, and any other
// change outside the table is detected. After a step of a copied node, everything is checked, so a search is sound. A simulated node is
// checked on a sample of its steps, because a check costs as much as a step, or for the state as much as the state is large.
//
// Tested by tests/store/script_test.cpp and script_errors_test.cpp.
#include "src/store/script/script_runner.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <utility>

#include "adapters/objects/lua_library.hpp"
#include "adapters/objects/lua_sandbox.hpp"
#include "adapters/objects/lua_tokens.hpp"
#include "checker/history/user_object.hpp"
#include "checker/history/value_bytes.hpp"
#include "src/store/script/required_files.hpp"

namespace clio::store {
namespace {

using Kept = ScriptState::Kept;

/// In the order of Handler.
constexpr std::array kHandlerNames{"on_start", "on_request", "on_message", "on_timer", "on_view", "invariant"};
constexpr std::uint64_t kStepsBetweenChecks = 64;

bool mentions_snapshots(std::string_view source) { return lua::Tokens(source).contain("applied_snapshot"); }

Handler handler_of(const Input& input) {
  if (std::holds_alternative<Started>(input)) return Handler::start;
  if (std::holds_alternative<ClientRequest>(input)) return Handler::request;
  if (std::holds_alternative<Received>(input)) return Handler::message;
  return std::holds_alternative<TimerFired>(input) ? Handler::timer : Handler::view;
}

}  // namespace

template <class Body>
void ScriptRunner::guarded(const Function& function, Body body) {
  lua_.begin_step();
  const bool has_ended = lua::run_protected(lua_.state(), body);
  api_.set_call(nullptr);
  if (has_ended) return;
  const std::string message = lua::take_error(lua_.state());
  if (message.starts_with(script_.name + ':')) throw UserObjectError(message);
  throw UserObjectError(script_.name + (function.line == 0 ? "" : ':' + std::to_string(function.line)) + ": " + message);
}

ScriptRunner::ScriptRunner(const Script& script, const std::string& mutant)
    : script_(script),
      mutant_(mutant),
      notes_snapshots_(std::ranges::any_of(sources_in(script.text), mentions_snapshots)),
      api_(tables_, timers_, notes_snapshots_) {
  lua_State* const state = lua_.state();
  tables_.keep_floats();
  states_.keep_floats();
  guarded({}, [&] {
    lua::open_library(state, tables_);
    api_.open(state);
    mutant.empty() ? lua_pushnil(state) : static_cast<void>(lua_pushstring(state, mutant.c_str()));
    lua_setglobal(state, "mutant");
    open_require(state, script_.text);
    lua::run_script(state, script_.name, script_.text);
    close_require(state);
    note_functions();
    lua::freeze_globals(state);
    variables_.record(state);
    lua_pushglobaltable(state);
    variables_.record(state);
    lua_getfield(state, -2, "protocol");
    write_shown();
  });
  declaration_ = value_bytes::value_of(bytes_);
  states_.refuse_tables(variables_.tables(), "which all nodes share; store a string or a new table instead");
}

std::shared_ptr<ScriptRunner> ScriptRunner::shared(const Script& script, const std::string& mutant) {
  thread_local std::map<std::pair<const Script*, std::string>, std::weak_ptr<ScriptRunner>> in_use;
  std::weak_ptr<ScriptRunner>& known = in_use[{&script, mutant}];
  std::shared_ptr<ScriptRunner> runner = known.lock();
  if (!runner) known = runner = std::make_shared<ScriptRunner>(script, mutant);
  return runner;
}

ScriptRunner& ScriptRunner::of_this_thread() {
  if (thread_ == std::this_thread::get_id()) return *this;
  thread_local std::unique_ptr<ScriptRunner> own;
  if (!own || &own->script_ != &script_ || own->mutant_ != mutant_) own = std::make_unique<ScriptRunner>(script_, mutant_);
  own->api_.set_timers(timers_);
  return *own;
}

/// The script's globals are on top of the stack.
void ScriptRunner::note_functions() {
  lua_State* const state = lua_.state();
  for (std::size_t i = 0; i < functions_.size(); ++i) {
    if (lua_getfield(state, -1, kHandlerNames.at(i)) != LUA_TFUNCTION) {
      lua_pop(state, 1);
      continue;
    }
    lua_Debug about;
    lua_pushvalue(state, -1);
    lua_getinfo(state, ">S", &about);
    functions_.at(i) = {luaL_ref(state, LUA_REGISTRYINDEX), about.linedefined};
  }
  for (lua_pushnil(state); lua_next(state, -2) != 0; lua_pop(state, 1)) {
    if (lua_type(state, -2) != LUA_TSTRING || !lua_isfunction(state, -1) || lua_iscfunction(state, -1) != 0) continue;
    other_functions_.emplace(lua_tostring(state, -2));
  }
  for (const char* name : kHandlerNames) other_functions_.erase(name);
}

void ScriptRunner::handle(ScriptState& node, const Input& input, HandlerCall& call) {
  lua_State* const state = lua_.state();
  const Handler handler = handler_of(input);
  guarded(function_of(handler), [&] {
    handler == Handler::start ? create_state(node, call) : push_state(node);
    if (defines(handler)) {
      lua_rawgeti(state, LUA_REGISTRYINDEX, function_of(handler).reference);
      const int function = lua_gettop(state);
      lua_pushvalue(state, -2);
      push_arguments(input);
      api_.set_call(&call);
      lua_call(state, lua_gettop(state) - function, 0);
    } else if (handler != Handler::start) {
      luaL_error(state, "defines no function %s", kHandlerNames.at(static_cast<std::size_t>(handler)));
    }
    finish_step(node);
  });
}

/// Pushes the table of a node that starts.
void ScriptRunner::create_state(ScriptState& node, const HandlerCall& call) {
  lua_State* const state = lua_.state();
  lua_newtable(state);
  lua_pushinteger(state, static_cast<lua_Integer>(index(call.self)));
  lua_setfield(state, -2, "id");
  lua_pushinteger(state, static_cast<lua_Integer>(call.nodes));
  lua_setfield(state, -2, "count");
  if (node.kept == Kept::as_bytes) return;
  lua_pushvalue(state, -1);
  node.table = luaL_ref(state, LUA_REGISTRYINDEX);
}

void ScriptRunner::push_state(const ScriptState& node) {
  if (node.kept == Kept::as_bytes) return tables_.read(lua_.state(), node.bytes);
  lua_rawgeti(lua_.state(), LUA_REGISTRYINDEX, node.table);
}

void ScriptRunner::push_arguments(const Input& input) {
  lua_State* const state = lua_.state();
  if (const auto* started = std::get_if<Started>(&input)) api_.push_disk(state, *started->durable);
  if (const auto* request = std::get_if<ClientRequest>(&input)) ScriptApi::push_request(state, *request);
  if (const auto* fired = std::get_if<TimerFired>(&input)) api_.push_timer(state, fired->timer);
  if (const auto* changed = std::get_if<ViewChanged>(&input)) ScriptApi::push_view(state, changed->view);
  if (const auto* received = std::get_if<Received>(&input)) {
    tables_.read(state, received->bytes);
    lua_pushinteger(state, static_cast<lua_Integer>(index(received->from)));
  }
}

/// The node's table is on top of the stack.
void ScriptRunner::finish_step(ScriptState& node) {
  ++node.steps;
  if (node.kept == Kept::as_bytes || std::has_single_bit(node.steps)) {
    bytes_.clear();
    states_.write(lua_.state(), -1, bytes_, "the node's state");
  }
  if (node.kept == Kept::as_bytes) {
    ScriptApi::expect_small(lua_.state(), bytes_, "the node's state");
    node.bytes = bytes_;
  }
  ++steps_;
  if (node.kept == Kept::as_bytes || std::has_single_bit(steps_) || steps_ % kStepsBetweenChecks == 0) expect_unchanged_variables();
}

void ScriptRunner::expect_unchanged_variables() {
  const std::string* const name = variables_.changed(lua_.state());
  if (name != nullptr) luaL_error(lua_.state(), "%s has changed, but all nodes share it; keep state in the node's table", name->c_str());
}

std::string ScriptRunner::broken(std::span<const ScriptState* const> nodes) {
  lua_State* const state = lua_.state();
  const bool is_audited = std::has_single_bit(++invariant_calls_);
  std::string message;
  guarded(function_of(Handler::invariant), [&] {
    lua_newtable(state);
    bool has_copies = false;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (nodes[i] == nullptr) continue;
      push_state(*nodes[i]);
      lua_rawseti(state, -2, static_cast<lua_Integer>(i));
      has_copies = nodes[i]->kept == Kept::as_bytes;
    }
    bytes_.clear();
    bytes_before_.clear();
    if (is_audited) tables_.write(state, -1, bytes_before_, "the node's state");
    lua_rawgeti(state, LUA_REGISTRYINDEX, function_of(Handler::invariant).reference);
    lua_pushvalue(state, -2);
    lua_call(state, 1, 1);
    if (is_audited) tables_.write(state, -2, bytes_, "the node's state");
    if (bytes_ != bytes_before_) luaL_error(state, "invariant() changes the nodes, but may only read them");
    if (has_copies) expect_unchanged_variables();
    if (lua_isnil(state, -1)) return;
    if (lua_type(state, -1) != LUA_TSTRING || *lua_tostring(state, -1) == '\0')
      luaL_error(state, "invariant() must return nothing if it holds, and otherwise a string that says what is wrong");
    message = lua_tostring(state, -1);
  });
  return message;
}

std::string ScriptRunner::bytes_of_state(const ScriptState& node) {
  if (node.table == 0) return node.bytes;
  guarded({}, [&] {
    push_state(node);
    bytes_ = api_.bytes_of_value(lua_.state(), -1, "the node's state");
  });
  return bytes_;
}

/// Serializes the value on top of the stack into bytes_. A table that appears twice is written twice.
void ScriptRunner::write_shown() {
  bool in_any_order = false;
  bytes_.clear();
  static_cast<void>(tables_.tell(lua_.state(), -1, bytes_, in_any_order));
}

clio::Value ScriptRunner::value_of(std::string_view bytes) {
  guarded({}, [&] {
    tables_.read(lua_.state(), bytes);
    write_shown();
  });
  return value_bytes::value_of(bytes_);
}

clio::Value ScriptRunner::name_of_timer(Timer timer) {
  guarded({}, [&] {
    api_.push_timer(lua_.state(), timer);
    write_shown();
  });
  return value_bytes::value_of(bytes_);
}

void ScriptRunner::release(const ScriptState& node) {
  if (node.table != 0) luaL_unref(lua_.state(), LUA_REGISTRYINDEX, node.table);
}

}  // namespace clio::store
