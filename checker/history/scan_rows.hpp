#pragma once

#include <optional>
#include <set>
#include <string>

#include "checker/history/history.hpp"

namespace clio {

/// Finds the keys that are written as names of JSON members, in a header or in the rows of a scan. There an integer has its digits.
class KeysByName {
 public:
  /// Cost: O(keys log keys + operations).
  explicit KeysByName(const History& history);
  [[nodiscard]] Value key(const std::string& name) const;
  /// Whether an operation or the header names this key.
  [[nodiscard]] bool is_known(const std::string& name) const { return names_.contains(name); }

 private:
  std::set<std::string> strings_;  // the keys that are strings
  std::set<std::string> names_;
  bool has_strings_ = false, has_integers_ = false;
};

/// The rows of a scan as pairs, if they are written as objects such as [{"key":"b","value":1}] or as a map such as {"b":1}.
/// A map must have only known keys, because it may also be something else, such as {"error":"timeout"}. `keys` is filled when a map first
/// needs it.
[[nodiscard]] std::optional<Value> rows_as_pairs(const History& history, OpId scan, std::optional<KeysByName>& keys);

}  // namespace clio
