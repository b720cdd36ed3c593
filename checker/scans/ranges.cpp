// Tested by tests/checker/scans/agreement_test.cpp.
#include "checker/scans/ranges.hpp"

#include <algorithm>

#include "checker/history/scan.hpp"
#include "checker/support/assert.hpp"

namespace clio::scans {

Ranges::Ranges(const History& history) : history_(history), ranks_(history.key_count()), range_of_(history.size()) {
  for (std::size_t k = 0; k < history.key_count(); ++k) keys_.push_back(id_at<KeyId>(k));
  std::ranges::sort(keys_, [&](KeyId a, KeyId b) { return history.key_name(a) < history.key_name(b); });
  for (Rank rank = 0; rank < keys_.size(); ++rank) ranks_[index(keys_[rank])] = rank;
  // The first rank from `begin` up to `end` whose key does not have the property.
  const auto first_without = [&](Rank begin, Rank end, const auto& property) {
    const auto has_it = [&](KeyId key) { return property(history.key_name(key)); };
    return static_cast<Rank>(std::partition_point(keys_.begin() + begin, keys_.begin() + end, has_it) - keys_.begin());
  };
  const auto count = static_cast<Rank>(keys_.size());
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) != Kind::scan) continue;
    const Scan scan(history, op);
    range_of_[i] = static_cast<std::uint32_t>(ranges_.size());
    Range& range = ranges_.emplace_back(Range{.scan = op, .where = scan.where, .first_row = rows_.size(), .end_row = rows_.size()});
    if (history.status(op) != Status::ok) continue;
    range.begin = first_without(0, count, [&](const Value& key) { return scan.starts_after(key); });
    range.end = first_without(range.begin, count, [&](const Value& key) { return !scan.ends_before(key); });
    if (const Value* const last = cut_at(history, op); last != nullptr && scan.descending) {
      range.begin = first_without(range.begin, range.end, [&](const Value& key) { return key < *last; });
    } else if (last != nullptr) {
      range.end = first_without(range.begin, range.end, [&](const Value& key) { return key <= *last; });
    }
    for (const Value& row : rows_of(history, op)) {
      ValueId value{};
      CLIO_ASSERT(history.values().find(row.as_array()->back(), value));
      const Value& key = row.as_array()->front();
      const Rank rank = first_without(range.begin, range.end, [&](const Value& other) { return other < key; });
      if (rank < range.end && history.key_name(keys_[rank]) == key) rows_.emplace_back(rank, value);
    }
    const auto first_row = rows_.begin() + static_cast<std::ptrdiff_t>(range.first_row);
    std::sort(first_row, rows_.end());
    rows_.erase(std::unique(first_row, rows_.end(), [](RankedRow a, RankedRow b) { return a.first == b.first; }), rows_.end());
    range.end_row = rows_.size();
  }
}

}  // namespace clio::scans
