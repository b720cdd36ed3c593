#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/history/scan.hpp"

namespace clio::scans {

/// The position of a key among the sorted keys.
using Rank = std::uint32_t;
/// A key that a scan returned, with its value.
using RankedRow = std::pair<Rank, ValueId>;

/// The range of keys that a scan covered. If the scan reached its row limit, the range stops at the last returned row. A scan that failed
/// or timed out has an empty range.
struct Range {
  OpId scan{};
  Rank begin = 0, end = 0;
  const Value* where = nullptr;
  std::size_t first_row = 0, end_row = 0;
};

/// The key range and the returned rows of each scan in a history. Keys are represented by their Rank. Lifetime: borrows the history.
class Ranges {
 public:
  /// Cost: O((keys + operations + rows) log keys).
  explicit Ranges(const History& history);

  [[nodiscard]] KeyId key(Rank rank) const { return keys_[rank]; }
  [[nodiscard]] Rank rank(KeyId key) const { return ranks_[index(key)]; }

  /// The ranges of all scans, in file order.
  [[nodiscard]] std::span<const Range> all() const { return ranges_; }
  [[nodiscard]] const Range& of(OpId scan) const { return ranges_[range_of_[index(scan)]]; }
  /// The rows that the scan returned, sorted by rank.
  [[nodiscard]] std::span<const RankedRow> rows(const Range& range) const {
    return std::span(rows_).subspan(range.first_row, range.end_row - range.first_row);
  }
  [[nodiscard]] std::size_t row_count() const { return rows_.size(); }

  /// True if the scan could have returned its result while the key at `rank` had this value. Precondition: that key is in `range`.
  [[nodiscard]] bool fits(const Range& range, Rank rank, ValueId value) const {
    const std::span<const RankedRow> returned = rows(range);
    const auto row = std::ranges::partition_point(returned, [&](const RankedRow& other) { return other.first < rank; });
    if (row != returned.end() && row->first == rank) return row->second == value;
    Value small;
    return value == kNull || !matches(range.where, history_.values().at(value, small));
  }

 private:
  const History& history_;
  std::vector<KeyId> keys_;              // by rank
  std::vector<Rank> ranks_;              // by key
  std::vector<std::uint32_t> range_of_;  // by operation
  std::vector<Range> ranges_;
  std::vector<RankedRow> rows_;
};

/// True if the operation may have written its key.
[[nodiscard]] inline bool may_write(const History& history, OpId op) {
  const Kind kind = history.kind(op);
  if (kind == Kind::read || kind == Kind::scan || history.status(op) == Status::fail) return false;
  return kind != Kind::cas || history.status(op) == Status::unknown || history.success(op);
}

}  // namespace clio::scans
