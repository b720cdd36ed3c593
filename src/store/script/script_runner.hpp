#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <thread>

#include "adapters/objects/lua_interpreter.hpp"
#include "adapters/objects/lua_variables.hpp"
#include "checker/history/value.hpp"
#include "src/store/script/script.hpp"
#include "src/store/script/script_api.hpp"

namespace clio::store {

enum class Handler : std::uint8_t { start, request, message, timer, view, invariant };

/// The table of one node. A simulated node keeps it in the interpreter, so that a step takes no time for the parts that it does not touch.
/// A copy of a node keeps it as bytes, because a search has many copies and compares them.
struct ScriptState {
  enum class Kept : std::uint8_t { in_interpreter, as_bytes };
  Kept kept = Kept::in_interpreter;
  int table = 0;  ///< a reference into Lua's registry; 0 until the node has started
  std::string bytes = {};
  std::uint64_t steps = 0;
};

/// An interpreter in which a script has been loaded. It runs the handlers of all nodes of a run, on one thread. Its functions throw
/// UserObjectError with a message that begins with the file and the line.
class ScriptRunner {
 public:
  /// `script` must outlive the runner. `mutant` is empty for the correct protocol.
  ScriptRunner(const Script& script, const std::string& mutant);
  ScriptRunner(const ScriptRunner&) = delete;
  ScriptRunner& operator=(const ScriptRunner&) = delete;
  /// Returns the runner that this thread already uses for the same arguments, or else a new one.
  [[nodiscard]] static std::shared_ptr<ScriptRunner> shared(const Script& script, const std::string& mutant);
  /// Returns this runner on the thread that made it. Another thread gets a runner of its own, which can handle states that are kept as
  /// bytes.
  [[nodiscard]] ScriptRunner& of_this_thread();

  /// The script's table `protocol`.
  [[nodiscard]] const clio::Value& declaration() const { return declaration_; }
  [[nodiscard]] bool defines(Handler handler) const { return function_of(handler).line != 0; }
  /// The names of the script's global functions that are not handlers.
  [[nodiscard]] const std::set<std::string>& other_functions() const { return other_functions_; }
  /// True if the script reports state transfers with applied_snapshot().
  [[nodiscard]] bool notes_snapshots() const { return notes_snapshots_; }

  /// Calls the handler for an input that has one. Precondition: the bytes of a message pass StateText::is_table().
  void handle(ScriptState& node, const Input& input, HandlerCall& call);
  /// Returns what the script's invariant() reports, or an empty string. `nodes[i]` is null while node i is down.
  [[nodiscard]] std::string broken(std::span<const ScriptState* const> nodes);
  [[nodiscard]] std::string bytes_of_state(const ScriptState& node);
  /// Converts a serialized table for display. Precondition: `bytes` pass StateText::is_table().
  [[nodiscard]] clio::Value value_of(std::string_view bytes);
  [[nodiscard]] clio::Value name_of_timer(Timer timer);
  void release(const ScriptState& node);

 private:
  struct Function {
    int reference = 0;
    int line = 0;  ///< 0 if the script does not define it
  };

  [[nodiscard]] const Function& function_of(Handler handler) const { return functions_.at(static_cast<std::size_t>(handler)); }
  /// Calls body() in protected mode. An error without a line gets that of `function`.
  template <class Body>
  void guarded(const Function& function, Body body);
  void note_functions();
  void create_state(ScriptState& node, const HandlerCall& call);
  void push_state(const ScriptState& node);
  void push_arguments(const Input& input);
  void finish_step(ScriptState& node);
  void expect_unchanged_variables();
  void write_shown();

  const Script& script_;
  const std::string mutant_;
  TimerNames timers_;
  const std::thread::id thread_ = std::this_thread::get_id();
  const bool notes_snapshots_;
  lua::Interpreter lua_;
  lua::StateText tables_, states_;
  lua::TopLevelVariables variables_;
  ScriptApi api_;
  std::array<Function, 6> functions_;
  std::set<std::string> other_functions_;
  clio::Value declaration_;
  std::uint64_t steps_ = 0, invariant_calls_ = 0;
  std::string bytes_, bytes_before_;  ///< members, because a Lua error jumps over destructors
};

}  // namespace clio::store
