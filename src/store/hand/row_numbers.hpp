#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "checker/support/hash_bytes.hpp"

namespace clio::store {

/// Interns sequences ("rows") of 32-bit words: stores each distinct row once, and numbers the rows from 0 in order of first appearance. A
/// state-space search has millions of short rows, so they are packed into large blocks and never move.
class RowNumbers {
 public:
  using Row = std::span<const std::uint32_t>;

  [[nodiscard]] static std::uint32_t hash_of(Row row) { return static_cast<std::uint32_t>(hash_bytes(row.data(), row.size_bytes())); }

  /// `hash` is hash_of(row), here and below.
  [[nodiscard]] std::optional<std::uint32_t> find(Row row, std::uint32_t hash) const {
    const std::uint32_t number = slots_[slot_of(row, hash)].number;
    return number == kFree ? std::nullopt : std::optional(number);
  }
  /// Begins to load the memory that add() will need.
  void prefetch(std::uint32_t hash) const { __builtin_prefetch(&slots_[hash & (slots_.size() - 1)]); }

  /// Returns the row's number, and whether the row is new.
  std::pair<std::uint32_t, bool> add(Row row, std::uint32_t hash) {
    if (2 * rows_.size() >= slots_.size()) grow();
    const std::size_t at = slot_of(row, hash);
    if (slots_[at].number != kFree) return {slots_[at].number, false};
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

  /// The row's slot, or else the free slot where it belongs.
  [[nodiscard]] std::size_t slot_of(Row row, std::uint32_t hash) const {
    std::size_t at = hash & (slots_.size() - 1);
    while (slots_[at].number != kFree && (slots_[at].hash != hash || !std::ranges::equal((*this)[slots_[at].number], row)))
      at = (at + 1) & (slots_.size() - 1);
    return at;
  }

  void grow() {
    for (const Slot& slot : std::exchange(slots_, std::vector<Slot>(2 * slots_.size()))) {
      if (slot.number == kFree) continue;
      std::size_t at = slot.hash & (slots_.size() - 1);
      while (slots_[at].number != kFree) at = (at + 1) & (slots_.size() - 1);
      slots_[at] = slot;
    }
  }

  std::deque<std::vector<std::uint32_t>> blocks_;
  std::deque<const std::uint32_t*> rows_;  ///< where each row starts in blocks_; a row is stored as its length and then its words
  std::vector<Slot> slots_ = std::vector<Slot>(64);
};

}  // namespace clio::store
