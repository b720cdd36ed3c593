#pragma once

#include <array>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/objects/lua_nulls.hpp"
#include "adapters/objects/lua_values.hpp"
#include "checker/history/user_object.hpp"

namespace clio::lua {

class Interpreter;

/// Loads an object's Lua script and executes its operations. The result of a call never depends on earlier calls.
class Machine final : public UserObject::Server {
 public:
  /// Throws UserObjectError if the script is invalid. Both arguments must outlive the machine.
  Machine(const std::string& file, const std::string& text);
  ~Machine() override;
  Machine(const Machine&) = delete;
  Machine& operator=(const Machine&) = delete;

  [[nodiscard]] const std::vector<std::string>& operations() const { return operations_; }  ///< sorted
  [[nodiscard]] const std::vector<std::string>& reads() const { return reads_; }            ///< the read-only operations, sorted
  /// True if operations receive the calling process as `op.process`.
  [[nodiscard]] bool asks_who() const { return asks_who_; }

  /// True if an operation may call the Lua function choose(), which makes the operation nondeterministic.
  [[nodiscard]] bool chooses() const { return chooses_; }

  std::string initial(const Value& key, const Value& given) override;
  void step(std::string_view state, const UserObject::Call& call, std::vector<std::string>& after) override;
  bool reply(std::string_view state, const UserObject::Call& call, Reply& reply) override;
  std::vector<Value> answers(std::string_view state, const UserObject::Call& call) override;
  std::string text_of(std::string_view state) override;
  [[nodiscard]] std::string describe(const UserObject::Call& call);
  Value key_of(const UserObject::Call& call) override;
  /// True if the script defines the Lua function `workload`, which generates requests.
  [[nodiscard]] bool has_workload() const { return has_workload_; }
  /// Calls the script's `workload` and returns the client's next request, or null if the client has nothing to send now. `draw` makes the
  /// random choices for the script's choose(): `draw(n)` must return a number below n.
  [[nodiscard]] Value workload(const Value& client, const std::function<std::size_t(std::size_t)>& draw);

 private:
  struct Choice {
    int taken, count;
  };
  struct Word {
    std::string text;
    int at = -2;  ///< a reference into Lua's registry; LUA_NOREF if not stored yet
  };
  struct Function {
    int at = -1;  ///< a reference into Lua's registry; LUA_REFNIL if there is no function
    bool takes_request = true, only_reads = false;
    bool leaves_request = false;  ///< the function does not modify its request table, so the table can be reused
    bool leaves_state = false;    ///< the function's source code shows that it cannot modify the object's state
    std::size_t calls = 0;
    NullArguments nulls = {};
    [[nodiscard]] bool to_be_asked_twice();
  };
  /// An entry in the cache of Lua tables for requests that are executed repeatedly.
  struct Asked {
    const Value* last = nullptr;  ///< the address of the last request that used this entry
    Value request, process;
    int at = -2;  ///< the registry reference of the request's table; LUA_NOREF if not stored yet
  };

  static int choose(lua_State* state);
  void open_libraries();
  void note_operations();
  void study_operations();
  /// Calls body() in protected mode, and converts Lua errors to UserObjectError.
  template <class Body>
  void guarded(std::string_view operation, Body&& body);
  /// Like guarded(), but does not reset the limits: body() gets only the instructions and CPU time that remain from the last guarded().
  template <class Body>
  void guarded_again(std::string_view operation, Body&& body);
  [[noreturn]] void fail(std::string_view operation);
  void push_word(const std::string& text);
  void push_operation(const UserObject::Call& call, const NullArguments& nulls);
  void push_operation_again(const UserObject::Call& call, const NullArguments& nulls);
  void push_state(std::string_view held);
  void write_state(std::string_view before, const Function& function, bool unchanged);
  [[nodiscard]] bool tell_answer(Reply& reply);
  [[nodiscard]] Value last_value();
  [[nodiscard]] bool ask(std::string_view before, const Function& function, const UserObject::Call& call);
  template <class Answered>
  void each_choice(std::string_view state, const UserObject::Call& call, Answered answered);
  void step_once(std::string_view state, const UserObject::Call& call, std::vector<std::string>& after);
  [[nodiscard]] bool reply_once(std::string_view state, const Function& function, const UserObject::Call& call, bool unchanged,
                                Reply& reply);
  [[nodiscard]] Function& function_of(const std::string& operation);
  void expect_same(const std::string& operation, std::string_view before, std::string_view after);
  [[noreturn]] void fail_differing(const std::string& operation);

  const std::string& file_;
  const std::string& text_;
  std::unique_ptr<Interpreter> lua_;
  const bool asks_who_, chooses_;
  NullArguments nulls_of_key_, nulls_of_describe_;
  std::vector<std::string> operations_, reads_;
  std::vector<Function> functions_;  ///< one per operation, plus one for all unknown operations
  std::vector<Choice> choices_;
  std::array<Word, 32> words_;
  std::vector<Asked> asked_;
  int functions_at_ = 0, left_at_ = 0;
  std::size_t chosen_ = 0;
  bool choosing_ = false, tells_keys_ = false, describes_ = false, has_workload_ = false;
  /// True if the current call skips deserializing the state, and reuses the Lua table from the previous call. That table is cached in Lua's
  /// registry at `left_at_`.
  bool taken_ = false;
  /// True if the cached state table is valid, which means that it equals the serialized state in `written_`.
  bool left_ = false;
  const std::function<std::size_t(std::size_t)>* draw_ = nullptr;  ///< set only while workload() runs
  StateText states_;
  std::string written_, told_;
};

}  // namespace clio::lua
