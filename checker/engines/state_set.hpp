#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/budget/reservation.hpp"
#include "checker/limits.hpp"

namespace clio {

/// A set of search states, each a string of bytes kept whole, so that two different states are never taken for one.
/// Memory is accounted for in `budget` while the set lives, and before it is taken: a set that may not grow stays as it is, and budget.spent() tells.
class StateSet {
 public:
  explicit StateSet(Budget& budget) : reservation_(budget) {}

  /// Adds the state; false if it was there already. True also where there is no memory left for it, so that a search never takes what was dropped for seen.
  bool insert(std::span<const std::uint8_t> state);
  [[nodiscard]] std::size_t size() const { return count_; }

 private:
  struct Slot {
    std::uint32_t hash = 0;
    std::uint32_t length = 0;  // 0: free; states are never empty
    std::uint64_t offset = 0;
  };
  [[nodiscard]] std::size_t find(std::span<const std::uint8_t> state, std::uint32_t tag) const;  ///< its slot, or a free one
  [[nodiscard]] bool grow();  ///< doubles the slots; false, and nothing changes, if there is no memory for them

  Reservation reservation_;
  std::vector<Slot> slots_;
  std::vector<std::vector<std::uint8_t>> chunks_;  // of kChunk bytes, so that growing moves nothing
  std::size_t count_ = 0, used_ = 0;
};

/// Appends a number in as few bytes as it needs.
inline void append_number(std::vector<std::uint8_t>& bytes, std::uint64_t number) {
  for (; number >= 128; number >>= 7) bytes.push_back(static_cast<std::uint8_t>(number | 128u));
  bytes.push_back(static_cast<std::uint8_t>(number));
}

}  // namespace clio
