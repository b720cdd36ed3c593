#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include "adapters/objects/lua_values.hpp"
#include "src/store/core/protocol.hpp"

namespace clio::store {

/// The limit for a message, a durable record, and a state that is copied.
inline constexpr std::size_t kScriptTableBytesMax = std::size_t{1} << 20;

/// One call of a handler: what its node knows, and what the handler has done so far.
struct HandlerCall {
  Node self{};
  std::size_t nodes = 0;
  Effects* effects = nullptr;
  bool has_lease = false;
  bool is_view_ready = false;  ///< the handler has called view_ready()
  std::size_t bytes = 0;       ///< of the effects
};

/// The serialized names of a script's timers. The interpreters of several threads share them.
struct TimerNames {
  std::mutex mutex;
  std::map<Timer, std::string> names;
};

/// The functions that a script calls, such as send() and reply(), and the tables that its handlers receive.
/// Every function that takes a lua_State may raise a Lua error.
class ScriptApi {
 public:
  /// `tables` and `timers` must outlive this object. If `has_positions`, applied() requires a position.
  ScriptApi(lua::StateText& tables, TimerNames& timers, bool has_positions)
      : tables_(tables), timers_(&timers), has_positions_(has_positions) {}

  /// Adds the functions to Lua's globals.
  void open(lua_State* state);
  /// Directs the functions' effects to `call`. With null, calling them is an error.
  void set_call(HandlerCall* call) { call_ = call; }
  void set_timers(TimerNames& timers) { timers_ = &timers; }

  static void push_request(lua_State* state, const ClientRequest& request);
  static void push_view(lua_State* state, const View& view);
  /// Pushes a table with everything that persist() has stored.
  void push_disk(lua_State* state, const Durable& durable);
  /// Pushes the name that set_timer() was given.
  void push_timer(lua_State* state, Timer timer);
  /// Serializes the value at `index`, and calls it `what` in errors. The result is valid until the script runs again.
  const std::string& bytes_of_value(lua_State* state, int index, const char* what);
  static void expect_small(lua_State* state, std::string_view bytes, const char* what);

 private:
  template <int (ScriptApi::*kFunction)(lua_State*)>
  static int dispatch(lua_State* state);

  int send(lua_State* state);
  int broadcast(lua_State* state);
  int reply(lua_State* state);
  int redirect(lua_State* state);
  int persist(lua_State* state);
  int set_timer(lua_State* state);
  int cancel_timer(lua_State* state);
  int explain(lua_State* state);
  int applied(lua_State* state);
  int applied_snapshot(lua_State* state);
  int became_leader(lua_State* state);
  int now(lua_State* state);
  int sometimes(lua_State* state);
  int view_ready(lua_State* state);
  int has_lease(lua_State* state);

  void spend(lua_State* state, std::size_t bytes);
  [[nodiscard]] Node node_argument(lua_State* state, int index) const;
  const std::string& message_argument(lua_State* state, int index);
  [[nodiscard]] std::uint64_t name_argument(lua_State* state);
  void read_context(lua_State* state);

  lua::StateText& tables_;
  TimerNames* timers_;
  const bool has_positions_;
  HandlerCall* call_ = nullptr;
  // A Lua error jumps over destructors, so whatever owns memory is a member.
  std::string bytes_;
  Answer answer_;
};

}  // namespace clio::store
