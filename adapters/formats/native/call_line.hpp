#pragma once

#include <memory>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/formats/native/line.hpp"
#include "adapters/json/strict_json.hpp"
#include "adapters/objects/call_rows.hpp"
#include "checker/history/user_object.hpp"

namespace clio::native {

/// Reads lines of a history whose object a user wrote: any operation that it has, with any members. What is no time, status or answer
/// is what was asked; `node` only if the object may read it. An answer stands in `result`; of read, dequeue and pop also in `value`, of
/// contains and cas in `success`, as with built-in objects.
class CallLineReader {
 public:
  explicit CallLineReader(std::shared_ptr<const UserObject> object);

  /// Appends to `errors` all that is wrong; where it does, `line` holds rubbish.
  void read(const Json& json, HistoryBuilder& builder, Line& line, std::vector<std::string>& errors);
  /// The same for an ordinary line of one operation, several times as fast. False where the line is left to read().
  [[nodiscard]] bool read_fast(std::string_view text, HistoryBuilder& builder, Line& line);

 private:
  void operation(const Json& json, const Json& line, HistoryBuilder& builder, const Value& process, Operation& row,
                 std::vector<std::string>& errors);

  bool reads_node_;
  std::vector<std::string_view> hidden_;  ///< members that the script reads, but that belong to the format
  CallRows rows_;
};

/// The object's operations on a history that was read as one of a built-in object: the same words, keys and values.
[[nodiscard]] HistoryOrErrors as_calls(const History& history, const std::shared_ptr<const UserObject>& object);

}  // namespace clio::native
