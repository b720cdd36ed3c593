#pragma once

#include <cstddef>
#include <cstdint>

#include "checker/history/history.hpp"

namespace clio {

// Queries on a history whose scans were expanded to reads (expansion.hpp), for engines and explanations. They also work on sub-histories.

/// True if the operation is one of the reads that replace a scan. Such a read keeps the scan's request and the scan's
/// History::id_in_file().
[[nodiscard]] inline bool is_read_of_scan(const History& history, OpId op) {
  if (history.kind(op) != Kind::read || history.expected(op) == kNull) return false;
  Value small;
  return history.values().at(history.expected(op), small).is_object();
}

/// True if the operation is a read of a key that its scan did not return.
[[nodiscard]] inline bool is_miss_of_scan(const History& history, OpId op) {
  return is_read_of_scan(history, op) && history.value(op) == kNull;
}

/// True if both operations are reads of the same scan. Neither of two such reads precedes the other.
[[nodiscard]] inline bool are_of_one_scan(const History& history, OpId a, OpId b) {
  return is_read_of_scan(history, a) && history.id_in_file(a) == history.id_in_file(b);
}

/// True if both writes come from the same write in the file. That is the case for a write and the matching write to its shadow key (an
/// auxiliary key for a scan's predicate; see Expander).
[[nodiscard]] inline bool are_one_write(const History& history, OpId a, OpId b) { return history.id_in_file(a) == history.id_in_file(b); }

/// Returns a unique name for a shadow key (see Expander). The key is displayed as `name`, the name of the real key.
[[nodiscard]] inline Value shadow_name(const Value& name, std::size_t number) {
  return Value::object({{"shadow of", name}, {"number", static_cast<std::int64_t>(number)}});
}

[[nodiscard]] inline const Value& name_in_file(const Value& name) {
  const Value* const known = name.member("shadow of");
  return known != nullptr ? *known : name;
}
const Value& name_in_file(const Value&& name) = delete;  // rejects temporaries, because the result may refer to the argument

/// Returns the value that the client wrote. This differs from History::value() only for a shadow key, which stores null in place of a value
/// that does not match the predicate.
[[nodiscard]] inline ValueId value_in_file(const History& history, OpId op) {
  const bool may_differ = history.kind(op) == Kind::write && history.expected(op) != kNull;
  return may_differ && history.key_name(history.key(op)).member("shadow of") != nullptr ? history.expected(op) : history.value(op);
}

}  // namespace clio
