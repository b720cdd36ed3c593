#pragma once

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

class Trials {
 public:
  /// The object is borrowed. `initial` is that of the history's header.
  Trials(const UserObject& object, Value initial) : object_(object), server_(object.serve()), initial_(std::move(initial)) {}

  [[nodiscard]] Trial of(const std::string& operation, Value::Members arguments, const Value& process);

  /// Whether null is one of several answers that operations of this name have, as it is for taking from an empty queue. The first
  /// request of a name decides.
  [[nodiscard]] bool null_tells_something(const std::string& operation, const Value::Members& arguments, const Value& process);

 private:
  const UserObject& object_;
  std::unique_ptr<UserObject::Server> server_;
  Value initial_;
  std::map<std::string, bool> null_tells_;
};

}  // namespace clio::events
