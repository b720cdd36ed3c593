#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "checker/history/value.hpp"

namespace clio {

/// The values that the sessions read from the store before the run. Usually an earlier run left them there.
class FoundBefore {
 public:
  void add(std::size_t key, const Value& value);

  /// Returns the disputed keys. A key is disputed if sessions read different values from it, because the replicas have not converged.
  [[nodiscard]] std::vector<std::size_t> disputed() const;
  void forget(std::size_t key) { values_.erase(key); }

  /// Returns the initial value of each non-empty key. A disputed key counts as empty if any session read null. Otherwise its initial value
  /// is the first one that was read.
  [[nodiscard]] std::vector<std::pair<std::size_t, Value>> initial() const;
  /// Returns the values that were read from disputed keys but were not chosen as the initial value. Each comes from a write that may have
  /// reached only some replicas.
  [[nodiscard]] std::vector<std::pair<std::size_t, Value>> under_way() const;

  /// Returns, for each key, the first value that cannot have been written by Clio. Clio writes only positive 31-bit integers.
  [[nodiscard]] std::vector<std::pair<std::size_t, Value>> foreign() const;
  /// Whether any session found a value at the key.
  [[nodiscard]] bool held_something(std::size_t key) const;
  /// True if some session has read the key successfully, even if the key was empty.
  [[nodiscard]] bool was_read(std::size_t key) const { return values_.contains(key); }

  /// Returns an offset to add to the values that this run writes (1 to `writes`), so that they differ from the values of earlier runs. The
  /// offset is 0 if the store contains no integers, and otherwise a multiple of 100000. If possible, it keeps the values within 31 bits.
  /// Values can still repeat if the store has lost acknowledged writes or, rarely, if an earlier run had 100000 writes or more.
  [[nodiscard]] std::int64_t fresh_after(std::size_t writes) const;

 private:
  std::map<std::size_t, std::vector<Value>> values_;  ///< the distinct values of each key, with the initial value first
};

}  // namespace clio
