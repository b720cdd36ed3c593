#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"

/// How the two events of an operation on a user's object become its request and its answer (README.md).
namespace clio::events {

/// What a member of a completion is to its operation.
enum class Part : std::uint8_t {
  answer,
  argument,  ///< the invocation left it open, like the id that ids.lua takes its key from
  nothing,   ///< the invocation has said it
};

/// `asked` is the invocation's member of that name, or null. `has_result` says whether the completion has a member "result".
[[nodiscard]] Part part_of(std::string_view operation, std::string_view name, const Value* asked, const Value& told, bool has_result);

/// The events of one operation, without who asked, when, and how it ended.
struct Call {
  std::string operation;
  Value::Members asked;  ///< the invocation's members
  Value::Members told;   ///< the completion's, if it is ok
  bool invoked = true;   ///< false if the file has the completion alone
};

/// The member of that name, or null.
[[nodiscard]] Value* member_of(Value::Members& members, std::string_view name);

/// What a file says about the `value` of its completions, which may be an answer, a late argument or a copy of the invocation's.
struct ValueField {
  std::string name = "value";  ///< in the file
  bool has_results = false;    ///< the file has a field `result` for answers
};

/// Fills in the request, the key and the answer of each row from the call at its position, and spends the calls. The rows come with their
/// process, status and line. Returns the errors; notes go to the builder's header. Precondition: options.object is set.
[[nodiscard]] std::vector<InputError> fill_rows(std::span<Operation> rows, std::span<Call> calls, const ValueField& field,
                                                const ReadOptions& options, HistoryBuilder& builder);

}  // namespace clio::events
