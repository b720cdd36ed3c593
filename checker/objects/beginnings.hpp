#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "checker/objects/intern_table.hpp"
#include "checker/objects/object_state.hpp"

namespace clio::objects {

/// Assigns state ids to the possible contents of an append-only sequence, merging contents that no recorded read can distinguish. For
/// example, if the only read returned [1, 2], then its prefixes ("beginnings") [], [1] and [1, 2] each have their own state. All other
/// contents share the state kUnread, because no further appends can turn them into the result of a read.
///
/// A prefix is stored as its length and the range of sorted reads that start with it, so a state takes 12 bytes regardless of its contents.
/// Cost of a step: O(length of the appended piece * log reads).
template <class Item>
class Beginnings {
 public:
  using Sequence = std::span<const Item>;
  static constexpr StateId kUnread{0};

  explicit Beginnings(std::vector<Sequence> reads) : reads_(std::move(reads)) {
    std::sort(reads_.begin(), reads_.end(), before);
    const auto same = [](Sequence a, Sequence b) { return std::equal(a.begin(), a.end(), b.begin(), b.end()); };
    reads_.erase(std::unique(reads_.begin(), reads_.end(), same), reads_.end());
    forget();
  }

  [[nodiscard]] StateId of(Sequence whole) { return grown({0, static_cast<std::uint32_t>(reads_.size()), 0}, whole); }
  [[nodiscard]] StateId append(StateId state, Sequence piece) {
    return state == kUnread ? kUnread : grown(states_[static_cast<std::uint32_t>(state)], piece);
  }
  /// True if appends can turn `state` into `whole`. The caller must obtain `whole` by passing the result of a read to of().
  [[nodiscard]] bool begins(StateId state, StateId whole) const {
    const Beginning &part = states_[static_cast<std::uint32_t>(state)], &all = states_[static_cast<std::uint32_t>(whole)];
    return part.first <= all.first && all.first < part.end && part.length <= all.length;
  }
  /// Frees all states except `keep`, and returns the new id of `keep`. All earlier ids become invalid.
  [[nodiscard]] StateId compact(StateId keep) {
    const Beginning kept = states_[static_cast<std::uint32_t>(keep)];
    forget();
    return StateId{states_.find_or_add(kept)};
  }
  [[nodiscard]] std::size_t bytes() const { return states_.bytes() + reads_.capacity() * sizeof(Sequence); }

 private:
  struct Beginning {
    std::uint32_t first, end, length;  // the prefix is the first `length` items of each read in reads_[first .. end)
    friend bool operator==(const Beginning&, const Beginning&) = default;
    [[nodiscard]] std::uint64_t hash() const { return std::uint64_t{first} << 32 | length; }
  };

  /// Orders sequences by their bytes. Any total order would do, but this one can compare many bytes at once.
  static bool before(Sequence a, Sequence b) {
    static_assert(std::has_unique_object_representations_v<Item>);
    const auto bytes = [](Sequence items) { return std::string_view(reinterpret_cast<const char*>(items.data()), items.size_bytes()); };
    return bytes(a) < bytes(b);
  }

  StateId grown(Beginning from, Sequence piece) {
    const auto next = [&](Sequence read) { return read.subspan(from.length, std::min(piece.size(), read.size() - from.length)); };
    const auto begin = reads_.begin() + from.first, end = reads_.begin() + from.end;
    const auto low = std::partition_point(begin, end, [&](Sequence read) { return before(next(read), piece); });
    const auto high = std::partition_point(low, end, [&](Sequence read) { return !before(piece, next(read)); });
    if (low == high) return kUnread;
    const auto place = [&](auto at) { return static_cast<std::uint32_t>(at - reads_.begin()); };
    return StateId{states_.find_or_add({place(low), place(high), from.length + static_cast<std::uint32_t>(piece.size())})};
  }
  void forget() {
    states_.clear();
    states_.find_or_add({0, 0, 0});  // reserves kUnread; a real prefix never has an empty range of reads
  }

  std::vector<Sequence> reads_;
  InternTable<Beginning> states_;
};

}  // namespace clio::objects
