#pragma once

#include <memory>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/formats/native/line.hpp"
#include "adapters/objects/call_rows.hpp"
#include "base/json/strict_json.hpp"
#include "checker/history/user_object.hpp"

namespace clio::native {

/// Reads lines of Clio's native format for a user-defined object, which may have any operations and fields. An operation's result is in the
/// field `result` or, if that is missing, in the field named by answer_member(), such as `value` for a read. The other fields are passed to
/// the object's script as arguments, except for the process, the times and the status. `node` is passed only if the script might use it.
class CallLineReader {
 public:
  explicit CallLineReader(std::shared_ptr<const UserObject> object);

  /// Parses one line and appends all problems to `errors`. After an error, the contents of `line` are unspecified.
  void read(const Json& json, HistoryBuilder& builder, Line& line, std::vector<std::string>& errors);
  /// A fast path for an ordinary line with one operation, several times as fast as read(). Returns false if read() must handle the line.
  [[nodiscard]] bool read_fast(std::string_view text, HistoryBuilder& builder, Line& line);

 private:
  void operation(const Json& json, const Json& line, HistoryBuilder& builder, const Value& process, Operation& row,
                 std::vector<std::string>& errors);

  bool reads_node_;
  /// The reserved field names, such as "status", that the script tries to read. The script never receives these fields, so a line that has
  /// one is reported as an error.
  std::vector<std::string_view> hidden_;
  CallRows rows_;
};

/// Converts a history of a built-in object to a history of the user-defined `object`, with the same operation names, keys and values.
[[nodiscard]] HistoryOrErrors as_calls(const History& history, const std::shared_ptr<const UserObject>& object);

}  // namespace clio::native
