#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/user_object.hpp"

namespace clio::events {

/// The result of running one request on a user-defined object as an experiment, usually from the object's initial state. Readers use these
/// trial runs to decide whether an ambiguous value in a file is an argument or a result.
struct Trial {
  bool runs = false;  ///< the script raised no error; if false, the other fields are meaningless
  Value key;
  std::vector<Value> answers;       ///< the possible results; empty if the operation blocks
  std::vector<std::string> states;  ///< the object's possible states after the request, serialized

  friend bool operator==(const Trial&, const Trial&) = default;
};

/// The meaning of a blank (nil, or an empty table cell) as the result of an operation.
enum class Blank : std::uint8_t {
  nothing,  ///< the operation returns no value
  /// The result was probably not recorded. Assumed if the name suggests an update (such as add), or if a trial run returns "ok".
  unrecorded,
  unclear,  ///< the operation has a result, and the blank may mean either null or "not recorded"
  /// The operation returned null. Assumed for reads, dequeues and pops, and if a trial run returns null, unless `nothing` applies.
  null,
};

class Trials {
 public:
  /// Borrows the object. `initial` is the initial value from the history's header.
  Trials(const UserObject& object, Value initial) : object_(object), server_(object.serve()), initial_(std::move(initial)) {}

  [[nodiscard]] Trial of(const std::string& operation, Value::Members arguments, const Value& process);

  using States = std::map<Value, std::string>;  ///< the object's state for each key
  /// Runs a trial from `states` instead of the initial state, and updates `states`. If several states can result, uses the first.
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
