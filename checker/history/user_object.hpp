#pragma once

#include <compare>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// A user-defined object: a specification of what a single correct server does with each operation. A history of such an object
/// (Object::user) names it in its header, and is checked like a history of a built-in object. Threads may share a UserObject.
///
/// States are byte strings, and equal states must have equal bytes. The checker handles unknown outcomes, real time and sessions.
class UserObject {
 public:
  /// One operation, as the server sees it.
  struct Call {
    const Value& request;  ///< the request as a JSON object: {"op":"acquire","key":"backup"}
    const Value& process;
    const Value* answer = nullptr;  ///< the recorded result; null if any result is acceptable
    bool doubted = false;           ///< if true, the server must not skip computing the next state, even for a read-only call
  };

  /// Runs the specification. Only one thread may use a server at a time. Any exception ends the check; a server throws UserObjectError if
  /// the object itself is at fault.
  class Server {
   public:
    virtual ~Server() = default;
    /// Returns the initial state of the object with this key. `given` is the key's initial value in the history, or null.
    [[nodiscard]] virtual std::string initial(const Value& key, const Value& given) = 0;
    /// Appends to `after` each state that can follow `state` if the call returns its recorded result. It appends none if a correct server
    /// could not return that result, and several if the server has a choice.
    virtual void step(std::string_view state, const Call& call, std::vector<std::string>& after) = 0;
    /// Returns the results that a correct server could return in this state, for explanations. The list is empty if the call would block.
    [[nodiscard]] virtual std::vector<Value> answers(std::string_view state, const Call& call) = 0;
    /// Returns the key of the call, which identifies one of the history's independent objects.
    [[nodiscard]] virtual Value key_of(const Call& call);
    [[nodiscard]] virtual std::string text_of(std::string_view state) = 0;
    /// The outcome of a deterministic call. The string views are valid until this thread next calls any server.
    struct Reply {
      bool waits = false;         ///< true if the call would block in this state; the other members are then unset
      std::string_view answer;    ///< encoded as in value_bytes.hpp; empty if the result has the same bytes as `state`
      bool in_any_order = false;  ///< true if the result is a list whose order does not matter; `answer` is then sorted
      std::string_view state;     ///< the state after the call
    };
    /// Computes the call's result without comparing it with the recorded result, so that one reply can be reused for many operations.
    /// Returns false if the call is nondeterministic or its result is not a plain value; the caller must then use step().
    [[nodiscard]] virtual bool reply(std::string_view /*state*/, const Call& /*call*/, Reply& /*reply*/) { return false; }
  };

  virtual ~UserObject() = default;
  [[nodiscard]] virtual const std::string& name() const = 0;
  /// The value that identifies the object in a history's header.
  [[nodiscard]] virtual Value in_header() const { return name(); }
  /// The object's source text, which distinguishes it from other objects with the same name.
  [[nodiscard]] virtual const std::string& source() const = 0;
  /// The sorted names of the object's operations. Empty if it accepts any name.
  [[nodiscard]] virtual const std::vector<std::string>& operations() const = 0;
  /// True if operations with this name never change the state. A server throws if such an operation does change the state.
  [[nodiscard]] virtual bool only_reads(std::string_view operation) const = 0;
  /// Returns the object's own description of the call, for display, or an empty string if it has none.
  [[nodiscard]] virtual std::string describe(const Call&) const { return {}; }
  /// True if a result may depend on the calling process.
  [[nodiscard]] virtual bool asks_who() const { return true; }
  [[nodiscard]] virtual std::unique_ptr<Server> serve() const = 0;

  /// Lets as_built_in() recognise objects that behave like a built-in queue, stack or list. Returns 0 unless the object is a *pure
  /// container*: one that stores its values without inspecting them, and ignores the key and the process. It behaves the same for any
  /// integer or string in `value`. An operation of a pure container may still raise an error for a value that it cannot handle.
  ///
  /// For a pure container, returns a length n such that the object treats all lists of n or more elements in its state alike. as_built_in()
  /// then needs to test only short lists.
  [[nodiscard]] virtual std::size_t alike_from() const { return 0; }
  /// True if operations with this name only store and concatenate strings. Clio does not use it; it is declared only so that objects which
  /// override it still compile.
  [[nodiscard]] virtual bool only_joins(std::string_view /*operation*/) const { return false; }
  /// True if this is Clio's bundled object definition `kafka`, or a copy of that definition. Such an object can be checked only against the
  /// model `kafka`, which never calls the object's server.
  [[nodiscard]] virtual bool is_kafka() const { return false; }
};

/// Thrown if a user-defined object has a bug: it raised an error, ran for too long, or returned two different results for the same state.
class UserObjectError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Calls Server::step() for the operation, and appends the next states to `after`. Adds the operation's id and line to any UserObjectError.
void step(UserObject::Server& server, std::string_view state, const History& history, OpId op, std::vector<std::string>& after);
/// Calls Server::reply() for the operation. Adds the operation's id and line to any UserObjectError.
[[nodiscard]] bool reply(UserObject::Server& server, std::string_view state, const History& history, OpId op,
                         UserObject::Server::Reply& reply);
/// Returns the operation as a Call. `number` is scratch storage for the result, so the Call is valid only as long as the history and
/// `number` are. Precondition: the object is user-defined.
[[nodiscard]] UserObject::Call call_of(const History& history, OpId op, Value& number);
[[nodiscard]] bool only_reads_user_object(const History& history, OpId op);
/// Returns the name of a user-defined operation, such as "acquire", or the name of a built-in operation's Kind.
[[nodiscard]] std::string_view operation_name(const History& history, OpId op);
/// Returns the name of the history's object, whether it is user-defined, such as "lease", or built in.
[[nodiscard]] std::string_view object_name(const Header& header);

/// The possible states of a key after a sequence of operations. There are several if the object is nondeterministic. This class is a simple
/// way to run a user-defined object. It is separate from the engines, so that it can be used to check them.
class UserStates {
 public:
  UserStates(const History& history, KeyId key);

  /// Applies the operation. Returns false, and leaves the states unchanged, if the operation could not have returned its recorded result.
  [[nodiscard]] bool apply(OpId op);
  /// Like apply(), but faster for long sequences of operations. It uses Server::reply() if possible, and skips calls that are already known
  /// to leave the current state unchanged.
  [[nodiscard]] bool apply_next(OpId op);
  [[nodiscard]] std::string text() const;
  [[nodiscard]] std::size_t bytes() const;
  [[nodiscard]] const std::vector<std::string>& states() const { return states_; }  ///< sorted

  friend bool operator==(const UserStates& a, const UserStates& b) { return a.states_ == b.states_; }
  friend std::strong_ordering operator<=>(const UserStates& a, const UserStates& b);

 private:
  const History* history_;
  std::shared_ptr<UserObject::Server> server_;
  std::vector<std::string> states_;
  std::vector<OpId> idle_;  // some operations that are known to leave the current state unchanged
};

}  // namespace clio
