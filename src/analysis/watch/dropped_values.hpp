#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::watch {

/// The values of keys whose writes were dropped, in a fixed amount of memory: a Bloom filter. It may know a value that was never dropped,
/// but never misses one that was.
class DroppedValues {
 public:
  /// A power of two of at least 8 bytes is used, allocated with the first value.
  explicit DroppedValues(std::size_t bytes_max);

  void add(const History& history, KeyId key, ValueId value);
  [[nodiscard]] bool may_hold(const History& history, KeyId key, ValueId value) const;

  /// As bytes, for a checkpoint; empty if nothing was dropped.
  [[nodiscard]] std::string bytes() const;
  void set_bytes(const std::string& bytes);

 private:
  std::size_t words_;
  std::vector<std::uint64_t> bits_;
};

}  // namespace clio::watch
