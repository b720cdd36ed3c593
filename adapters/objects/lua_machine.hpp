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

/// One Lua interpreter that has run an object's text, and answers for it. It keeps nothing from one question to the next.
class Machine final : public UserObject::Server {
 public:
  /// Throws UserObjectError where the text is wrong. Both are borrowed.
  Machine(const std::string& file, const std::string& text);
  ~Machine() override;
  Machine(const Machine&) = delete;
  Machine& operator=(const Machine&) = delete;

  [[nodiscard]] const std::vector<std::string>& operations() const { return operations_; }  ///< sorted
  [[nodiscard]] const std::vector<std::string>& reads() const { return reads_; }            ///< of these, sorted
  /// Whether operations are told their process.
  [[nodiscard]] bool asks_who() const { return asks_who_; }

  /// Whether an operation may have a choice.
  [[nodiscard]] bool chooses() const { return chooses_; }

  std::string initial(const Value& key, const Value& given) override;
  void step(std::string_view state, const UserObject::Call& call, std::vector<std::string>& after) override;
  bool reply(std::string_view state, const UserObject::Call& call, Reply& reply) override;
  std::vector<Value> answers(std::string_view state, const UserObject::Call& call) override;
  std::string text_of(std::string_view state) override;
  [[nodiscard]] std::string describe(const UserObject::Call& call);
  Value key_of(const UserObject::Call& call) override;
  /// Whether the text says what clients ask for, and what that is; null: nothing now. choose() takes one of so many arguments as `draw`
  /// says.
  [[nodiscard]] bool has_workload() const { return has_workload_; }
  [[nodiscard]] Value workload(const Value& client, const std::function<std::size_t(std::size_t)>& draw);

 private:
  struct Choice {
    int taken, count;
  };
  struct Word {
    std::string text;
    int at = -2;  ///< in the registry; LUA_NOREF: not there yet
  };
  struct Function {
    int at = -1;  ///< in the registry; LUA_REFNIL: there is none
    bool takes_request = true, only_reads = false;
    bool leaves_request = false;  ///< as it is, so that it can be given again
    bool leaves_state = false;    ///< its source shows that it changes no table
    std::size_t calls = 0;
    NullArguments nulls = {};
    [[nodiscard]] bool to_be_asked_twice();
  };
  struct Asked {
    const Value* last = nullptr;  ///< which request was asked last
    Value request, process;
    int at = -2;  ///< its table in the registry; LUA_NOREF: not there yet
  };

  static int choose(lua_State* state);
  void open_libraries();
  void run_text();
  void note_operations();
  void study_operations();
  void freeze();
  /// Calls body() so that it may raise Lua errors, which are thrown as UserObjectError.
  template <class Body>
  void guarded(std::string_view operation, Body&& body);
  /// The same within the time limit of the last call.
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
  std::vector<Function> functions_;  ///< of the operations, and one for all that it lacks
  std::vector<Choice> choices_;
  std::array<Word, 32> words_;
  std::vector<Asked> asked_;
  int functions_at_ = 0, left_at_ = 0;  ///< in the registry
  std::size_t chosen_ = 0;
  bool choosing_ = false, tells_keys_ = false, describes_ = false, has_workload_ = false;
  bool taken_ = false;                                             ///< the state pushed last was that table
  bool left_ = false;                                              ///< the table of `written_` is still there
  const std::function<std::size_t(std::size_t)>* draw_ = nullptr;  ///< while the workload is asked
  StateText states_;
  std::string written_, told_;
};

}  // namespace clio::lua
