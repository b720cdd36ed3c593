#pragma once

#include <optional>
#include <set>
#include <string>

#include "checker/history/history.hpp"

namespace clio {

/// Converts JSON field names to keys, for maps in a header or in a scan's result. Field names are always strings, so the name "7" may stand
/// for the integer key 7.
class KeysByName {
 public:
  /// Cost: O(keys log keys + operations).
  explicit KeysByName(const History& history);
  [[nodiscard]] Value key(const std::string& name) const;
  /// True if this key appears in an operation or in the header.
  [[nodiscard]] bool is_known(const std::string& name) const { return names_.contains(name); }

 private:
  std::set<std::string> strings_;  // the keys that are strings
  std::set<std::string> names_;
  bool has_strings_ = false, has_integers_ = false;
};

/// Converts a scan's rows to [key, value] pairs, if they are written as objects like [{"key":"b","value":1}] or as a map like {"b":1}. A
/// map is accepted only if all its keys are known, so that a response like {"error":"timeout"} is not mistaken for rows. Returns nullopt
/// for any other form. `keys` is a cache that is filled when the first map is found.
[[nodiscard]] std::optional<Value> rows_as_pairs(const History& history, OpId scan, std::optional<KeysByName>& keys);

}  // namespace clio
