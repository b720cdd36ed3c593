#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/user_object.hpp"

namespace clio::events {

/// What a user's object does if a request is the first that it gets. Readers ask this where a file does not say what a value is.
struct Trial {
  bool runs = false;  ///< the script raised no error; otherwise the rest means nothing
  Value key;
  std::vector<Value> answers;       ///< empty if the operation waits
  std::vector<std::string> states;  ///< after it

  friend bool operator==(const Trial&, const Trial&) = default;
};

/// What nil or an empty cell says in the place of an operation's answer.
enum class Blank : std::uint8_t {
  nothing,     ///< the operation returns no value
  unrecorded,  ///< it has answers, but files often leave them out: it says "ok", or is called like a change (add, acquire)
  unclear,     ///< it has answers, which the file may lack or which were null
  null,        ///< it reads, or null is one of its answers, as for taking from an empty queue
};

class Trials {
 public:
  /// The object is borrowed. `initial` is that of the history's header.
  Trials(const UserObject& object, Value initial) : object_(object), server_(object.serve()), initial_(std::move(initial)) {}

  [[nodiscard]] Trial of(const std::string& operation, Value::Members arguments, const Value& process);

  using States = std::map<Value, std::string>;  ///< by key
  /// Runs the request after those that led to `states`, and updates them. If the script has a choice, it takes the first.
  Trial next(States& states, const std::string& operation, Value::Members arguments, const Value& process);

  /// The first request of a name decides.
  [[nodiscard]] Blank blank_of(const std::string& operation, const Value::Members& arguments, const Value& process);

 private:
  const UserObject& object_;
  std::unique_ptr<UserObject::Server> server_;
  Value initial_;
  std::map<std::string, Blank> blanks_;
};

}  // namespace clio::events
