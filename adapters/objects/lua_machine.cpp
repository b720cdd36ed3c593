// The interpreter behind objects that users write.
//
// An operation is a call of the text's function with a fresh copy of the state. Where choose() is asked, the call is made again for every
// combination of what it may return: the first call takes the first of each, and each further one changes the last choice that has more to
// offer, like a counter. The text sees a few harmless functions. What would make it answer differently the next time is absent (time,
// random numbers), in a fixed order (pairs), or refused (setting globals); and some questions are asked twice, to find what is left, such
// as a local variable that counts. Lua errors jump, so they are raised only within guarded(), where no frame owns anything: strings and
// vectors are members. Tested by tests/adapters/objects/.
#include "adapters/objects/lua_machine.hpp"

#include <algorithm>
#include <lua.hpp>
#include <set>
#include <utility>

#include "adapters/objects/lua_compared_tables.hpp"
#include "adapters/objects/lua_interpreter.hpp"
#include "adapters/objects/lua_large_integer.hpp"
#include "adapters/objects/lua_library.hpp"
#include "adapters/objects/lua_sandbox.hpp"
#include "adapters/objects/lua_text.hpp"
#include "checker/history/value_bytes.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::lua {
namespace {

constexpr std::size_t kCombinationsMax = 10'000;
constexpr std::size_t kRemembered = 256;                                // requests, as tables
constexpr std::size_t kAskedTwiceAtFirst = 12, kAskedTwiceEvery = 512;  // calls of each operation

// Addresses: of the constant `blocked`, and of what the registry holds.
const char kBlocked = 0, kInitial = 0, kKey = 0, kDescribe = 0, kWorkload = 0;

const std::string& name_of(const UserObject::Call& call) { return *call.request.member("op")->as_string(); }

constexpr std::string_view kNoOperations[] = {"describe", "initial", "key", "operations", "reads", "workload"};

}  // namespace

template <class Body>
void Machine::guarded(std::string_view operation, Body&& body) {
  lua_->begin_step();
  guarded_again(operation, std::forward<Body>(body));
}

template <class Body>
void Machine::guarded_again(std::string_view operation, Body&& body) {
  if (!run_protected(lua_->state(), body)) fail(operation);
}

void Machine::fail(std::string_view operation) {
  std::string message = take_error(lua_->state());
  choosing_ = false;
  if (!message.starts_with(file_)) message = file_ + ": " + (operation.empty() ? "" : std::string(operation) + ": ") + message;
  throw UserObjectError(message);
}

Machine::Machine(const std::string& file, const std::string& text)
    : file_(file), text_(text), lua_(std::make_unique<Interpreter>()), asks_who_(may_ask_who(text)), chooses_(may_choose(text)) {
  const bool rounds = has_rounded_integer(text);
  ComparedTables compared(text);
  guarded("", [&] {
    lua_pushboolean(lua_->state(), 0);  // in the place of the table that will be left
    left_at_ = luaL_ref(lua_->state(), LUA_REGISTRYINDEX);
    if (!rounds) open_large_integers(lua_->state());
    open_libraries();
    run_script(lua_->state(), file_, text_);
    note_operations();
    compared.find(lua_->state());
    freeze_globals(lua_->state());
  });
  states_.refuse_tables(std::move(compared).found(),
                        "which the script compares by identity; a state stores only copies of tables, so use a string instead");
  std::ranges::sort(operations_);
  std::ranges::sort(reads_);
  if (operations_.empty())
    throw UserObjectError(file_ +
                          ": defines no operations; expected one function per operation, such as: function acquire(state, op) ... end");
  for (const std::string& name : reads_) {
    if (!std::ranges::binary_search(operations_, name))
      throw UserObjectError(file_ + ": `reads` lists " + Value(name).to_json() + ", which is not an operation");
  }
  functions_.resize(operations_.size() + 1);
  asked_.resize(kRemembered);
  study_operations();
}

/// Notes what the source of each operation says about it.
void Machine::study_operations() {
  std::set<std::string_view> parameters{"op"};
  std::string_view asked_name;  // of the parameter that was looked at last: nearly always one for all functions
  bool left_alone = false;
  guarded("", [&] {
    lua_rawgeti(lua_->state(), LUA_REGISTRYINDEX, functions_at_);
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      lua_Debug about;
      lua_getfield(lua_->state(), -1, operations_[i].c_str());
      lua_pushvalue(lua_->state(), -1);
      lua_getinfo(lua_->state(), ">Su", &about);
      const char* const request = lua_getlocal(lua_->state(), nullptr, 2);  // the parameter's name
      const bool takes_one = about.nparams > 1 && about.isvararg == 0;
      if (takes_one && asked_name != request) left_alone = only_reads_members(text_, asked_name = request);
      if (takes_one) parameters.insert(request);
      const bool only_reads = std::ranges::binary_search(reads_, operations_[i]);
      functions_[i] = {.at = luaL_ref(lua_->state(), LUA_REGISTRYINDEX),
                       .takes_request = about.nparams > 1 || about.isvararg != 0,
                       .only_reads = only_reads,
                       .leaves_request = takes_one && left_alone,
                       .leaves_state = only_reads && changes_no_table(text_, about.linedefined, about.lastlinedefined)};
    }
  });
  for (std::size_t i = 0; i < operations_.size(); ++i) functions_[i].nulls = NullArguments(text_, operations_[i], operations_, parameters);
  if (tells_keys_) nulls_of_key_ = NullArguments(text_, "key", operations_, parameters);
  if (describes_) nulls_of_describe_ = NullArguments(text_, "describe", operations_, parameters);
}

Machine::~Machine() = default;

void Machine::open_libraries() {
  lua_State* const state = lua_->state();
  open_library(state, states_);
  lua_pushglobaltable(state);
  lua_pushlightuserdata(state, const_cast<char*>(&kBlocked)), lua_setfield(state, -2, "blocked");
  lua_pushlightuserdata(state, this), lua_pushcclosure(state, choose, 1), lua_setfield(state, -2, "choose");
  lua_pop(state, 1);
}

/// Functions by name, of the text's globals and of its table `operations`.
void Machine::note_operations() {
  lua_State* const state = lua_->state();
  const int globals = lua_gettop(state);
  lua_createtable(state, 0, 16);
  const int functions = lua_gettop(state);
  const auto note_all = [&](int table, bool all) {
    lua_pushnil(state);
    for (; lua_next(state, table) != 0; lua_pop(state, 1)) {
      std::size_t size = 0;
      const char* const name = lua_type(state, -2) == LUA_TSTRING ? lua_tolstring(state, -2, &size) : nullptr;
      const bool operation =
          name != nullptr && lua_isfunction(state, -1) && (all || !std::ranges::contains(kNoOperations, std::string_view(name, size)));
      if (!operation) continue;
      operations_.emplace_back(name, size);
      lua_pushvalue(state, -2), lua_pushvalue(state, -2), lua_rawset(state, functions);
    }
  };
  note_all(globals, false);
  if (lua_getfield(state, globals, "operations") == LUA_TTABLE) note_all(lua_gettop(state), true);
  if (lua_getfield(state, globals, "reads") == LUA_TTABLE) {
    for (lua_Integer i = 1; lua_rawgeti(state, -1, i) == LUA_TSTRING; ++i) {
      reads_.emplace_back(lua_tostring(state, -1));
      lua_pop(state, 1);
    }
  }
  lua_settop(state, functions);
  functions_at_ = luaL_ref(state, LUA_REGISTRYINDEX);
  lua_getfield(state, globals, "initial"), lua_rawsetp(state, LUA_REGISTRYINDEX, &kInitial);
  describes_ = lua_getfield(state, globals, "describe") == LUA_TFUNCTION;
  lua_rawsetp(state, LUA_REGISTRYINDEX, &kDescribe);
  tells_keys_ = lua_getfield(state, globals, "key") == LUA_TFUNCTION;
  lua_rawsetp(state, LUA_REGISTRYINDEX, &kKey);
  has_workload_ = lua_getfield(state, globals, "workload") == LUA_TFUNCTION;
  lua_rawsetp(state, LUA_REGISTRYINDEX, &kWorkload);
}

int Machine::choose(lua_State* state) {
  auto& self = *static_cast<Machine*>(lua_touserdata(state, lua_upvalueindex(1)));
  const int count = lua_gettop(state);
  if (!self.choosing_ && self.draw_ == nullptr) return luaL_error(state, "choose() may be called only in operations and in the workload");
  if (count == 0) return luaL_error(state, "choose() needs at least one argument");
  if (self.draw_ != nullptr) {
    lua_pushvalue(state, 1 + static_cast<int>((*self.draw_)(static_cast<std::size_t>(count))));
    return 1;
  }
  if (self.chosen_ == self.choices_.size()) self.choices_.push_back({0, count});
  lua_pushvalue(state, 1 + std::min(self.choices_[self.chosen_++].taken, count - 1));
  return 1;
}

/// Pushes a text that comes again and again, which Lua then need not look for.
void Machine::push_word(const std::string& text) {
  lua_State* const state = lua_->state();
  Word& word = words_[text.empty() ? 0 : (text.size() + static_cast<unsigned char>(text.front())) % words_.size()];
  if (word.at != LUA_NOREF && word.text == text) return static_cast<void>(lua_rawgeti(state, LUA_REGISTRYINDEX, word.at));
  lua_pushlstring(state, text.data(), text.size());
  lua_pushvalue(state, -1);
  word.text.clear();
  word.at == LUA_NOREF ? static_cast<void>(word.at = luaL_ref(state, LUA_REGISTRYINDEX)) : lua_rawseti(state, LUA_REGISTRYINDEX, word.at);
  word.text = text;
}

void Machine::push_operation(const UserObject::Call& call, const NullArguments& nulls) {
  lua_State* const state = lua_->state();
  const Value::Array& members = std::get<Value::Array>(call.request.data());
  lua_createtable(state, 0, static_cast<int>(members.size() / 2) + (asks_who_ ? 1 : 0));
  for (std::size_t i = 0; i < members.size(); i += 2) {
    push_word(*members[i].as_string());
    push_argument(state, *members[i].as_string(), members[i + 1], nulls);
    lua_rawset(state, -3);
  }
  if (asks_who_) push(state, call.process), lua_setfield(state, -2, "process");
}

/// The same for a function that leaves the table alone. It is kept from the second time on, since many requests come once.
void Machine::push_operation_again(const UserObject::Call& call, const NullArguments& nulls) {
  lua_State* const state = lua_->state();
  Asked& asked = asked_[reinterpret_cast<std::uintptr_t>(&call.request) / sizeof(Value) % asked_.size()];
  if (std::exchange(asked.last, &call.request) != &call.request) return push_operation(call, nulls);
  if (asked.at != LUA_NOREF && asked.request == call.request && (!asks_who_ || asked.process == call.process))
    return static_cast<void>(lua_rawgeti(state, LUA_REGISTRYINDEX, asked.at));
  push_operation(call, nulls);
  const Value::Array& members = std::get<Value::Array>(call.request.data());
  if (std::ranges::any_of(members, [](const Value& value) { return value.as_array() != nullptr || value.is_object(); })) return;
  lua_pushvalue(state, -1);
  asked.request = Value();
  asked.at == LUA_NOREF ? static_cast<void>(asked.at = luaL_ref(state, LUA_REGISTRYINDEX))
                        : lua_rawseti(state, LUA_REGISTRYINDEX, asked.at);
  asked.request = call.request;
  asked.process = call.process;
}

/// The state as a table that the function may change: the one that the last call left, where that is it.
void Machine::push_state(std::string_view held) {
  taken_ = std::exchange(left_, false) && held == written_;
  if (taken_)
    lua_rawgeti(lua_->state(), LUA_REGISTRYINDEX, left_at_);
  else
    states_.read(lua_->state(), held);
}

/// Takes down the state that a function left, which is the second on the stack. `unchanged`: it is known to be what it was.
void Machine::write_state(std::string_view before, const Function& function, bool unchanged) {
  lua_State* const state = lua_->state();
  if (unchanged) {
    if (!taken_) written_ = before;
  } else {
    written_.clear();
    states_.write(state, 2, written_);
    const bool only_read = function.only_reads && !states_.lost_marks() && written_ == before;
    if (!only_read && !states_.as_if_read()) return;
  }
  lua_pushvalue(state, 2);
  lua_rawseti(state, LUA_REGISTRYINDEX, left_at_);
  left_ = true;
}

/// Tells the last on the stack, if its bytes say all of it.
bool Machine::tell_answer(Reply& reply) {
  lua_State* const state = lua_->state();
  told_.clear();
  reply.in_any_order = false;
  // Many answer the whole state, whose bytes are there; if it is left, nothing in it is marked.
  if (left_ && written_.front() == '{' && lua_rawequal(state, -1, 2) != 0) return true;
  return states_.tell(state, -1, told_, reply.in_any_order);
}

/// The last on the stack, for people.
Value Machine::last_value() {
  bool in_any_order = false;
  told_.clear();
  static_cast<void>(states_.tell(lua_->state(), -1, told_, in_any_order));
  return value_bytes::value_of(told_);
}

/// Calls the operation's function; then the state is the second on the stack, and the answer the last. Answers whether the function went
/// through.
bool Machine::ask(std::string_view before, const Function& function, const UserObject::Call& call) {
  lua_State* const state = lua_->state();
  push_state(before);
  lua_rawgeti(state, LUA_REGISTRYINDEX, function.at);
  lua_pushvalue(state, 2);
  if (function.takes_request) function.leaves_request ? push_operation_again(call, function.nulls) : push_operation(call, function.nulls);
  lua_call(state, function.takes_request ? 2 : 1, 1);
  return lua_touserdata(state, -1) != &kBlocked;
}

template <class Answered>
void Machine::each_choice(std::string_view state, const UserObject::Call& call, Answered answered) {
  const std::string& operation = name_of(call);
  const Function& function = function_of(operation);
  choices_.clear();
  lua_->begin_step();
  for (std::size_t combinations = 1;; ++combinations) {
    chosen_ = 0;
    choosing_ = true;
    guarded_again(operation, [&] {
      if (ask(state, function, call)) answered();
    });
    choosing_ = false;
    while (!choices_.empty() && choices_.back().taken + 1 >= choices_.back().count) choices_.pop_back();
    if (choices_.empty()) return;
    ++choices_.back().taken;
    if (combinations == kCombinationsMax)
      throw UserObjectError(file_ + ": " + operation + ": its calls to choose() have more than " + std::to_string(kCombinationsMax) +
                            " combinations");
  }
}

void Machine::step_once(std::string_view state, const UserObject::Call& call, std::vector<std::string>& after) {
  const Function& function = function_of(name_of(call));
  each_choice(state, call, [&] {
    if (call.answer != nullptr && !same(lua_->state(), lua_gettop(lua_->state()), *call.answer)) return;
    write_state(state, function, false);
    after.push_back(written_);
  });
}

void Machine::step(std::string_view state, const UserObject::Call& call, std::vector<std::string>& after) {
  const std::size_t first = after.size();
  const std::string& operation = name_of(call);
  const bool reading = function_of(operation).only_reads;
  step_once(state, call, after);
  for (std::size_t i = first; reading && i < after.size(); ++i) expect_same(operation, state, after[i]);
  if (!function_of(operation).to_be_asked_twice()) return;
  std::vector<std::string> again;
  step_once(state, call, again);
  if (!std::equal(after.begin() + static_cast<std::ptrdiff_t>(first), after.end(), again.begin(), again.end())) fail_differing(operation);
}

bool Machine::reply_once(std::string_view state, const Function& function, const UserObject::Call& call, bool unchanged, Reply& reply) {
  bool told = false;
  choices_.clear();
  guarded(name_of(call), [&] {
    reply.waits = !ask(state, function, call);
    if (!reply.waits) write_state(state, function, unchanged);
    told = reply.waits || tell_answer(reply);
  });
  if (reply.waits) return true;
  if (reply.in_any_order) value_bytes::sort(told_);
  reply.answer = told_;
  reply.state = unchanged ? state : written_;
  return told;
}

bool Machine::reply(std::string_view state, const UserObject::Call& call, Reply& reply) {
  if (chooses_) return false;
  const std::string& operation = name_of(call);
  Function& function = function_of(operation);
  const bool twice = function.to_be_asked_twice(), reading = function.only_reads;
  // Looking through a large state takes longer than most answers, so that is left out where the source shows that nothing changes.
  if (!reply_once(state, function, call, function.leaves_state && !twice && !call.doubted, reply)) return false;
  if (reading && !reply.waits) expect_same(operation, state, reply.state);
  if (!twice) return true;
  const bool waits = reply.waits;
  const auto answer_of = [&] { return reply.answer.empty() ? reply.state : reply.answer; };
  const std::string answer(waits ? "" : answer_of()), after(waits ? "" : reply.state);
  if (!reply_once(state, function, call, false, reply) || reply.waits != waits ||
      (!waits && (answer_of() != answer || reply.state != after)))
    fail_differing(operation);
  return true;
}

Machine::Function& Machine::function_of(const std::string& operation) {
  const auto found = std::ranges::find(operations_, operation);
  return functions_[static_cast<std::size_t>(found - operations_.begin())];
}

bool Machine::Function::to_be_asked_twice() { return ++calls <= kAskedTwiceAtFirst || calls % kAskedTwiceEvery == 0; }

void Machine::expect_same(const std::string& operation, std::string_view before, std::string_view after) {
  if (after != before) throw UserObjectError(file_ + ": " + operation + ": changes the state, although `reads` lists it as read-only");
}

void Machine::fail_differing(const std::string& operation) {
  throw UserObjectError(file_ + ": " + operation + ": is not deterministic; expected its behaviour to depend only on `state` and `op`");
}

std::vector<Value> Machine::answers(std::string_view state, const UserObject::Call& call) {
  std::vector<Value> answers;
  each_choice(state, call, [&] { answers.push_back(last_value()); });
  sort_and_unique(answers);
  return answers;
}

std::string Machine::text_of(std::string_view state) { return value_bytes::value_of(state).to_json(); }

std::string Machine::initial(const Value& key, const Value& given) {
  guarded("initial", [&] {
    lua_State* const state = lua_->state();
    lua_rawgetp(state, LUA_REGISTRYINDEX, &kInitial);
    if (lua_isfunction(state, -1)) {
      key.is_null() ? lua_pushnil(state) : push(state, key);
      given.is_null() ? lua_pushnil(state) : push(state, given);
      lua_call(state, 2, 1);
    } else if (!given.is_null()) {
      luaL_error(state, "the history has an initial value, but the script does not define the function initial(key, given) to receive it");
    }
    if (lua_isnil(state, -1)) lua_createtable(state, 0, 0);
    if (!lua_istable(state, -1)) luaL_error(state, "the initial state is a %s; expected a table", luaL_typename(state, -1));
    written_.clear();
    left_ = false;
    states_.write(state, -1, written_);
  });
  return written_;
}

std::string Machine::describe(const UserObject::Call& call) {
  if (!describes_) return {};
  Value text;
  guarded("describe", [&] {
    lua_State* const state = lua_->state();
    lua_rawgetp(state, LUA_REGISTRYINDEX, &kDescribe);
    push_operation(call, nulls_of_describe_);
    lua_call(state, 1, 1);
    text = last_value();
  });
  return text.is_null() ? std::string() : text.as_string() ? *text.as_string() : text.to_json();
}

Value Machine::workload(const Value& client, const std::function<std::size_t(std::size_t)>& draw) {
  Value asked;
  draw_ = &draw;
  guarded("workload", [&] {
    lua_State* const state = lua_->state();
    lua_rawgetp(state, LUA_REGISTRYINDEX, &kWorkload);
    push(state, client);
    lua_call(state, 1, 1);
    asked = last_value();
  });
  draw_ = nullptr;
  const Value* const op = asked.member("op");
  if (asked.is_null() || (op != nullptr && op->as_string() != nullptr && std::ranges::binary_search(operations_, *op->as_string())))
    return asked;
  throw UserObjectError(file_ + ": workload: returns " + asked.to_json() + "; expected an operation, such as { op = \"" +
                        operations_.front() + "\" }, or nil");
}

Value Machine::key_of(const UserObject::Call& call) {
  if (!tells_keys_) return Server::key_of(call);
  Value key;
  guarded("key", [&] {
    lua_State* const state = lua_->state();
    lua_rawgetp(state, LUA_REGISTRYINDEX, &kKey);
    push_operation(call, nulls_of_key_);
    lua_call(state, 1, 1);
    key = last_value();
  });
  return key;
}

}  // namespace clio::lua
