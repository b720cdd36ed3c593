#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace clio::recording {

/// A map for integer ids that are added in increasing order, as recorders generate them. A lookup is O(1) if the ids have no gaps, and at
/// worst a binary search. Pointers to entries are valid until the next add().
template <class Entry>
class RisingIds {
 public:
  /// Returns the new entry, or null if the id is not greater than all earlier ids.
  Entry* add(std::int64_t id, Entry entry) {
    if (!known_.empty() && id <= known_.back().id) return nullptr;
    return &known_.emplace_back(Known{id, std::move(entry)}).entry;
  }

  /// Returns null if the id was not added.
  [[nodiscard]] Entry* find(std::int64_t id) {
    if (known_.empty() || id > known_.back().id) return nullptr;
    const std::uint64_t behind = static_cast<std::uint64_t>(known_.back().id) - static_cast<std::uint64_t>(id);
    if (behind < known_.size()) {
      Known& likely = known_[known_.size() - 1 - behind];
      if (likely.id == id) return &likely.entry;
    }
    const auto found =
        std::lower_bound(known_.begin(), known_.end(), id, [](const Known& known, std::int64_t wanted) { return known.id < wanted; });
    return found != known_.end() && found->id == id ? &found->entry : nullptr;
  }
  [[nodiscard]] const Entry* find(std::int64_t id) const { return const_cast<RisingIds*>(this)->find(id); }

 private:
  struct Known {
    std::int64_t id;
    Entry entry;
  };
  std::vector<Known> known_;
};

}  // namespace clio::recording
