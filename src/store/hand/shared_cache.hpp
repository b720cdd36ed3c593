#pragma once

#include <deque>
#include <mutex>
#include <vector>

#include "src/store/hand/row_numbers.hpp"

namespace clio::store {

/// Caches a function of rows for several threads. Each thread has its own View, which needs no lock for the rows that it has met before.
template <class Value>
class SharedCache {
 public:
  class View {
   public:
    /// `cache` must outlive the view.
    explicit View(SharedCache& cache) : cache_(cache) {}

    /// Returns the value for `key`, which lives as long as the cache. Two threads may both call `compute`, and then one result is dropped.
    template <class Compute>
    const Value& get(RowNumbers::Row key, const Compute& compute) {
      const std::uint32_t hash = RowNumbers::hash_of(key);
      if (const auto number = keys_.find(key, hash)) return *values_[*number];
      const Value* value = cache_.find(key, hash);
      if (value == nullptr) value = &cache_.add(key, hash, compute());
      keys_.add(key, hash);
      return *values_.emplace_back(value);
    }
    [[nodiscard]] std::size_t bytes() const { return keys_.bytes() + values_.size() * sizeof(void*); }

   private:
    SharedCache& cache_;
    RowNumbers keys_;
    std::vector<const Value*> values_;
  };

  /// The memory use without the views, if each value needs `value_bytes`.
  [[nodiscard]] std::size_t bytes(std::size_t value_bytes = sizeof(Value)) {
    const std::lock_guard lock(mutex_);
    return keys_.bytes() + values_.size() * value_bytes;
  }

 private:
  const Value* find(RowNumbers::Row key, std::uint32_t hash) {
    const std::lock_guard lock(mutex_);
    const auto number = keys_.find(key, hash);
    return number ? &values_[*number] : nullptr;
  }
  const Value& add(RowNumbers::Row key, std::uint32_t hash, Value value) {
    const std::lock_guard lock(mutex_);
    const auto [number, is_new] = keys_.add(key, hash);
    return is_new ? values_.emplace_back(std::move(value)) : values_[number];
  }

  std::mutex mutex_;
  RowNumbers keys_;
  std::deque<Value> values_;
};

}  // namespace clio::store
