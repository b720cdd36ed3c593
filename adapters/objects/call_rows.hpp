#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "checker/history/user_object.hpp"

namespace clio {

/// Returns the name of the field that contains the operation's result in the native format. As with built-in objects, the field is "value"
/// for read, dequeue and pop, and "success" for contains and cas. For all other operations it is "result".
[[nodiscard]] std::string_view answer_member(std::string_view operation);
/// Returns the error message for an operation that the object does not have.
[[nodiscard]] std::string unknown_operation(const UserObject& object, std::string_view name);

/// Returns the part of an error message that explains why the operation `name` cannot be a final read.
[[nodiscard]] std::string not_a_read(const UserObject& object, std::string_view name);

/// Turns requests that were sent to a user-defined object into rows (operations) of a history. The readers of all formats use this class.
class CallRows {
 public:
  explicit CallRows(std::shared_ptr<const UserObject> object);

  /// Sets the row's request, key and result (if any). `request` contains all request fields except the operation's name. If a read contains
  /// `"final":true`, the row is marked as a final read. That field is passed to the object's script only if the script might use it.
  /// Returns an error message, or an empty string.
  [[nodiscard]] std::string fill(Operation& row, const std::string& operation, Value::Members request, std::optional<Value> answer,
                                 const Value& process, HistoryBuilder& builder);
  /// Like the overload above, for a request that is already an object, with the operation's name in the field `op`.
  [[nodiscard]] std::string fill(Operation& row, Value request, std::optional<Value> answer, const Value& process, HistoryBuilder& builder);

 private:
  [[nodiscard]] std::string take_mark(Operation& row, Value& request);

  std::shared_ptr<const UserObject> object_;
  std::unique_ptr<UserObject::Server> server_;
  std::optional<bool> reads_final_;  ///< whether the script might use the field "final"; computed at the first final read
};

}  // namespace clio
