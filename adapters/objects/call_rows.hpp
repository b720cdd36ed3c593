#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "checker/history/user_object.hpp"

namespace clio {

/// Where lines have what an operation was answered, if not in "result": of read, dequeue and pop in "value", of contains and cas in
/// "success", as with built-in objects.
[[nodiscard]] std::string_view answer_member(std::string_view operation);
/// What is wrong with an operation that the object does not have.
[[nodiscard]] std::string unknown_operation(const UserObject& object, std::string_view name);

/// Why an operation of this name cannot be a final read.
[[nodiscard]] std::string not_a_read(const UserObject& object, std::string_view name);

/// Makes a history's rows of what was asked of a user's object, for every reader.
/// A request's `"final":true` marks a final read. It stays in the request only if the object may read that member.
class CallRows {
 public:
  explicit CallRows(std::shared_ptr<const UserObject> object);

  /// Fills in what was asked, of which key, and the answer, if there is one. `request`: all that was asked, without the operation's name.
  /// Answers what is wrong, or an empty string.
  [[nodiscard]] std::string fill(Operation& row, const std::string& operation, Value::Members request, std::optional<Value> answer,
                                 const Value& process, HistoryBuilder& builder);
  /// The same for a request that is an object already, with the operation's name as its member `op`.
  [[nodiscard]] std::string fill(Operation& row, Value request, std::optional<Value> answer, const Value& process, HistoryBuilder& builder);

 private:
  [[nodiscard]] std::string take_mark(Operation& row, Value& request);

  std::shared_ptr<const UserObject> object_;
  std::unique_ptr<UserObject::Server> server_;
  std::optional<bool> reads_final_;  ///< whether the object may read the member "final"; found out at the first mark
};

}  // namespace clio
