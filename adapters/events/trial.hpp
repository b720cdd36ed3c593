#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/user_object.hpp"

namespace clio::events {

/// The result of a trial run of one request on a user-defined object, usually in its initial state. Readers use trial runs to decide
/// whether an ambiguous value in a file is an argument or a result.
struct Trial {
  bool runs = false;  ///< the script raised no error; if false, the other fields are meaningless
  Value key;
  std::vector<Value> answers;       ///< the possible results; empty if the operation blocks
  std::vector<std::string> states;  ///< the possible states after the request

  friend bool operator==(const Trial&, const Trial&) = default;
};

/// The meaning of a blank (nil, or an empty table cell) as the result of an operation.
enum class Blank : std::uint8_t {
  nothing,     ///< the operation returns no value
  unrecorded,  ///< the result was probably not recorded; for operations that return "ok" or are named like an update (add, acquire)
  unclear,     ///< the operation has a result, and the blank may mean either null or "not recorded"
  null,        ///< the result is null; for reads, and for operations that can return null, such as a dequeue from an empty queue
};

class Trials {
 public:
  /// Borrows the object. `initial` is the initial value from the history's header.
  Trials(const UserObject& object, Value initial) : object_(object), server_(object.serve()), initial_(std::move(initial)) {}

  [[nodiscard]] Trial of(const std::string& operation, Value::Members arguments, const Value& process);

  using States = std::map<Value, std::string>;  ///< the object's state for each key
  /// Runs the request on `states` and updates them. If the script allows several outcomes, the first one is used.
  Trial next(States& states, const std::string& operation, Value::Members arguments, const Value& process);

  /// Returns what a blank result means for this operation. The Blank is cached by operation name, so only the first call runs a trial.
  [[nodiscard]] Blank blank_of(const std::string& operation, const Value::Members& arguments, const Value& process);

 private:
  const UserObject& object_;
  std::unique_ptr<UserObject::Server> server_;
  Value initial_;
  std::map<std::string, Blank> blanks_;
};

}  // namespace clio::events
