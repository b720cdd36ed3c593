#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

namespace clio::store {

/// Interns sequences ("rows") of 32-bit words: stores each distinct row once, and numbers the rows from 0 in order of first appearance. A
/// state-space search has millions of short rows, so they are packed into large blocks and never move.
class RowNumbers {
 public:
  using Row = std::span<const std::uint32_t>;

  /// Returns the row's number, and whether the row is new.
  std::pair<std::uint32_t, bool> add(const std::vector<std::uint32_t>& row) {
    if (2 * rows_.size() >= slots_.size()) grow();
    const auto hash = static_cast<std::uint32_t>(
        std::hash<std::string_view>()({reinterpret_cast<const char*>(row.data()), row.size() * sizeof(std::uint32_t)}));
    std::size_t at = hash & (slots_.size() - 1);
    for (; slots_[at].number != kFree; at = (at + 1) & (slots_.size() - 1)) {
      if (slots_[at].hash != hash) continue;
      const Row known = (*this)[slots_[at].number];
      if (std::ranges::equal(known, row)) return {slots_[at].number, false};
    }
    if (blocks_.empty() || blocks_.back().size() + row.size() >= blocks_.back().capacity()) {
      blocks_.emplace_back().reserve(std::max(kBlock, row.size() + 1));
    }
    std::vector<std::uint32_t>& block = blocks_.back();
    block.push_back(static_cast<std::uint32_t>(row.size()));
    rows_.push_back(&block.back());
    block.insert(block.end(), row.begin(), row.end());
    slots_[at] = {hash, static_cast<std::uint32_t>(rows_.size() - 1)};
    return {slots_[at].number, true};
  }

  [[nodiscard]] Row operator[](std::uint32_t number) const { return {rows_[number] + 1, *rows_[number]}; }
  [[nodiscard]] std::size_t size() const { return rows_.size(); }
  /// Returns the memory use, including the space that the next growth of the hash table needs.
  [[nodiscard]] std::size_t bytes() const {
    return blocks_.size() * kBlock * sizeof(std::uint32_t) + rows_.size() * sizeof(void*) + 3 * slots_.size() * sizeof(Slot);
  }

 private:
  static constexpr std::uint32_t kFree = ~std::uint32_t{0};
  static constexpr std::size_t kBlock = std::size_t{1} << 16;
  struct Slot {
    std::uint32_t hash = 0, number = kFree;
  };

  void grow() {
    for (const Slot& slot : std::exchange(slots_, std::vector<Slot>(std::max<std::size_t>(64, 2 * slots_.size())))) {
      if (slot.number == kFree) continue;
      std::size_t at = slot.hash & (slots_.size() - 1);
      while (slots_[at].number != kFree) at = (at + 1) & (slots_.size() - 1);
      slots_[at] = slot;
    }
  }

  std::deque<std::vector<std::uint32_t>> blocks_;
  std::deque<const std::uint32_t*> rows_;  ///< where each row starts in blocks_; a row is stored as its length and then its words
  std::vector<Slot> slots_;
};

}  // namespace clio::store
