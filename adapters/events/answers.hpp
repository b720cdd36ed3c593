#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"

/// Converts an invocation and its completion to a request and a result, for operations on a user-defined object (README.md).
namespace clio::events {

/// How a field of a completion is used: as the operation's result, as an argument, or not at all.
enum class Part : std::uint8_t {
  answer,
  argument,  ///< an argument that only the completion has, such as a generated id that the object uses as its key
  nothing,   ///< the field is ignored, because the invocation already had it
};

/// Decides how to use one field of a completion. `name` and `told` are the field's name and value. `asked` is the field's value in the
/// invocation, or null if the invocation has no such field. `has_result` is true if the completion has a field "result".
[[nodiscard]] Part part_of(std::string_view operation, std::string_view name, const Value* asked, const Value& told, bool has_result);

/// The events of one operation, without its process, times and status.
struct Call {
  std::string operation;
  Value::Members asked;  ///< the fields of the invocation
  Value::Members told;   ///< the fields of the completion, if the status is ok
  bool invoked = true;   ///< false if the file contains only the completion
};

/// Returns the field with this name, or null.
[[nodiscard]] Value* member_of(Value::Members& members, std::string_view name);

/// Describes the `value` field of a file's completions. That field may contain a result, an argument that the invocation did not have, or a
/// copy of the invocation's value.
struct ValueField {
  std::string name = "value";  ///< the name of the field in the file
  bool has_results = false;    ///< true if the file also has a separate field `result`
};

/// Fills in the request, key and result of each operation `rows[i]` from its events `calls[i]`, moving the data out of `calls`. Returns the
/// errors, and adds notes to the builder's header. Preconditions: the rows already have their process, status and line, and options.object
/// is set.
[[nodiscard]] std::vector<InputError> fill_rows(std::span<Operation> rows, std::span<Call> calls, const ValueField& field,
                                                const ReadOptions& options, HistoryBuilder& builder);

}  // namespace clio::events
