#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>

#include "checker/history/history.hpp"

namespace clio {

/// Shortens a value for display. A long string or array is reduced to its beginning, its end, and a count of what was omitted ("aaaa…9936
/// more…aaaa"). Short values are unchanged.
[[nodiscard]] Value shortened(const Value& value);

/// Shortens the values that appear together in an explanation or a picture. If two different values would have the same short form, their
/// short forms also include the part where they first differ.
class ShortValues {
 public:
  ShortValues() = default;
  /// Prepares short forms of the values, initial values, keys and processes of the operations. Cost: O(n log n) plus the length of the long
  /// values.
  ShortValues(const History& history, std::span<const OpId> operations);

  [[nodiscard]] Value operator()(const Value& value) const;

 private:
  std::map<Value, Value> shown_;  // only the long values
};

/// Returns a copy of the history with shortened values, keys and processes, for pictures, or nullopt if all are already short. Operations
/// keep their OpIds, but not History::id_in_file().
[[nodiscard]] std::optional<History> with_short_values(const History& history);

}  // namespace clio
