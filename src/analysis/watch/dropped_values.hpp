#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// A Bloom filter of fixed size for the (key, value) pairs of the writes that class Watch has dropped from memory. It may report a value
/// that was never dropped, but never misses one that was.
class DroppedValues {
 public:
  /// The filter's size is `bytes_max` rounded down to a power of two, but at least 8 bytes. The first add() allocates it.
  explicit DroppedValues(std::size_t bytes_max);

  void add(const History& history, KeyId key, ValueId value);
  [[nodiscard]] bool may_hold(const History& history, KeyId key, ValueId value) const;

  /// Serializes the filter for a checkpoint. Empty if nothing was dropped.
  [[nodiscard]] std::string bytes() const;
  void set_bytes(const std::string& bytes);

 private:
  std::size_t words_;
  std::vector<std::uint64_t> bits_;
};

}  // namespace clio::watch
