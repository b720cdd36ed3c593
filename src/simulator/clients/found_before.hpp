#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "checker/history/value.hpp"

namespace clio {

/// What the sessions of a run found in a store before it: usually what an earlier run has left there.
class FoundBefore {
 public:
  /// A session has read this of a key.
  void add(std::size_t key, const Value& value);

  /// The keys of which sessions have read different values: replicas that do not agree, or not yet.
  [[nodiscard]] std::vector<std::size_t> disputed() const;
  void forget(std::size_t key) { values_.erase(key); }

  /// What each key held that held something, by key. Of a disputed key nothing, if a session found nothing, else what was found first.
  [[nodiscard]] std::vector<std::pair<std::size_t, Value>> initial() const;
  /// What else was found of disputed keys: writes of which it is not known where they have arrived.
  [[nodiscard]] std::vector<std::pair<std::size_t, Value>> under_way() const;

  /// The first value of each key that no run can have written: runs write positive integers of 31 bits.
  [[nodiscard]] std::vector<std::pair<std::size_t, Value>> foreign() const;
  /// Whether any session found a value at the key.
  [[nodiscard]] bool held_something(std::size_t key) const;
  /// Whether any session could read the key.
  [[nodiscard]] bool was_read(std::size_t key) const { return values_.contains(key); }

  /// A number n such that no earlier run has written n + 1 to n + `writes`: 0 in a store without integers, else 100000, 200000, ...
  /// Holds for stores that keep what they acknowledge, and runs of fewer than 100000 writes; longer ones take more room, and may in rare
  /// cases share a few values with the run after them. Stays within 31 bits for as long as there is room.
  [[nodiscard]] std::int64_t fresh_after(std::size_t writes) const;

 private:
  std::map<std::size_t, std::vector<Value>> values_;  ///< by key, each once; what counts as initial comes first
};

}  // namespace clio
