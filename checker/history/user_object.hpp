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

/// An object that a user describes: what one correct server would do with each operation. Histories of such an object (Object::user) name
/// it in their header, and are judged like those of a built-in one. Safe to share between threads.
///
/// States are bytes, and equal states have equal bytes. How unknown outcomes, real time and sessions are dealt with is not the object's
/// business.
class UserObject {
 public:
  /// One operation, as the server sees it.
  struct Call {
    const Value& request;  ///< an object of what was asked: {"op":"acquire","key":"backup"}
    const Value& process;
    const Value* answer = nullptr;  ///< null: any answer is right
    bool doubted = false;           ///< what only reads is not taken at its word
  };

  /// A server, which one thread at a time may ask. What it throws ends the check: UserObjectError where the object is to blame.
  class Server {
   public:
    virtual ~Server() = default;
    /// Of the objects that have this key, before any operation. `given`: what the history says that the key holds, or null.
    [[nodiscard]] virtual std::string initial(const Value& key, const Value& given) = 0;
    /// Appends the states in which the call may leave the server, having given its answer: none where a correct server could not answer so
    /// here, several where it has a choice.
    virtual void step(std::string_view state, const Call& call, std::vector<std::string>& after) = 0;
    /// What a correct server might answer here, for people; empty where it would not answer at all.
    [[nodiscard]] virtual std::vector<Value> answers(std::string_view state, const Call& call) = 0;
    /// What tells the objects of a history apart: which of them the call is for.
    [[nodiscard]] virtual Value key_of(const Call& call);
    /// The state, for people.
    [[nodiscard]] virtual std::string text_of(std::string_view state) = 0;
    /// What the server does here if it has no choice. The texts are there until this thread asks any server again.
    struct Reply {
      bool waits = false;         ///< it cannot take effect here; then the rest is not there
      std::string_view answer;    ///< as value_bytes.hpp has it; empty: the state after it, which has the same bytes
      bool in_any_order = false;  ///< the answer is a list whose order does not matter, here sorted
      std::string_view state;     ///< after it
    };
    /// Tells what step() compares, so that one call does for all recorded answers. False where there is a choice, or where an answer is no
    /// plain value: then ask step().
    [[nodiscard]] virtual bool reply(std::string_view /*state*/, const Call& /*call*/, Reply& /*reply*/) { return false; }
  };

  virtual ~UserObject() = default;
  [[nodiscard]] virtual const std::string& name() const = 0;
  /// What a history's header calls it.
  [[nodiscard]] virtual Value in_header() const { return name(); }
  /// What tells it from others of that name: its text.
  [[nodiscard]] virtual const std::string& source() const = 0;
  /// The names of its operations, sorted; empty: it takes any.
  [[nodiscard]] virtual const std::vector<std::string>& operations() const = 0;
  /// Whether operations of this name never change a state. A server that notices one that does throws.
  [[nodiscard]] virtual bool only_reads(std::string_view operation) const = 0;
  /// The call in the object's own words, for people; empty where it has none.
  [[nodiscard]] virtual std::string describe(const Call&) const { return {}; }
  /// Whether an answer may depend on who asks.
  [[nodiscard]] virtual bool asks_who() const { return true; }
  [[nodiscard]] virtual std::unique_ptr<Server> serve() const = 0;

  /// Of an object that only keeps values: it never looks at them, nor at the key or the process, and so does the same with any whole
  /// numbers and texts as `value`. The length from which on it treats all lists in its state alike, but for their elements; 0: it is no
  /// such object. Operations that cannot work with some values may raise an error instead.
  [[nodiscard]] virtual std::size_t alike_from() const { return 0; }
  /// Whether operations of this name only keep and join texts. Clio makes no use of it.
  /// It is declared so that objects which override it still compile.
  [[nodiscard]] virtual bool only_joins(std::string_view /*operation*/) const { return false; }
  /// Whether it is the shipped object `kafka` or a copy of it. Only the model `kafka` judges such an object, and never asks its server.
  [[nodiscard]] virtual bool is_kafka() const { return false; }
};

/// The object is wrong: it raised an error, ran for too long, or gave two answers for one state.
class UserObjectError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Asks the server what an operation does; its errors then say which operation it was. Appends to `after`.
void step(UserObject::Server& server, std::string_view state, const History& history, OpId op, std::vector<std::string>& after);
/// The same for Server::reply().
[[nodiscard]] bool reply(UserObject::Server& server, std::string_view state, const History& history, OpId op,
                         UserObject::Server::Reply& reply);
/// The server's view of an operation, which lasts as long as the history and `number`. Precondition: the history's object is a user's.
[[nodiscard]] UserObject::Call call_of(const History& history, OpId op, Value& number);
/// Whether it is a call that never changes a state, by its object's word.
[[nodiscard]] bool only_reads_user_object(const History& history, OpId op);
/// The name of what was asked: "acquire", or that of the kind.
[[nodiscard]] std::string_view operation_name(const History& history, OpId op);
/// The name of the history's object: "lease", or that of the built-in one.
[[nodiscard]] std::string_view object_name(const Header& header);

/// What a key may hold at some point of an order: one state, or several where the server had a choice. Its own plain form of a user's
/// object, for who checks the engines.
class UserStates {
 public:
  UserStates(const History& history, KeyId key);

  /// Lets the operation take effect; false, and nothing happens, where it could not have its answer.
  [[nodiscard]] bool apply(OpId op);
  /// The same for a long order: by Server::reply() where that knows, and not again what has left this state as it is.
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
  std::vector<OpId> idle_;  // some that have changed nothing here
};

}  // namespace clio
