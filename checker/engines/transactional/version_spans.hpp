#pragma once

#include <cstdint>
#include <vector>

#include "checker/engines/transactional/accesses.hpp"

namespace clio::transactional {

class Transactions;

/// Derives the order of a register's writes from the store's versions (Header::version_order), once each read has been given a source.
///
/// A write's *span* is the range of versions during which the register certainly contained that write. For example, a write with version 3
/// that was read at version 5 has the span 3 to 5. A write without a version gets its span from its readers alone. In a valid history no
/// spans overlap, and their order is the order of the writes. Cost: O(n log n).
class VersionSpans {
 public:
  struct Span {
    std::int64_t first, last;
    Place place;
    std::uint32_t node;          ///< the write's transaction (a Node), or kFromInitial for the initial value
    OpId first_read, last_read;  ///< the reads that set `first` and `last`; kNoOp if the write's own version set that bound
  };

  explicit VersionSpans(const Transactions& transactions);

  /// Returns, for each pair of overlapping spans, the operations that define the two spans. Any overlap means that this choice of sources
  /// violates every model.
  [[nodiscard]] const std::vector<std::vector<OpId>>& overlaps() const { return overlaps_; }
  /// The spans of all writes, sorted by key (Span::place) and then by version.
  [[nodiscard]] const std::vector<Span>& all() const { return spans_; }
  /// For a write without a version, returns the read whose version determines its span. Returns kNoOp for other writes.
  [[nodiscard]] OpId placing_read(std::uint32_t node, Place place) const;

  /// Calls visit(earlier, later, place) for each pair of writes of one key (`place`) with adjacent versions. Writes that share a version
  /// are not ordered.
  template <class Visit>
  void each_step(Visit visit) const {
    for (std::size_t i = 1, previous = 0, current = 0; i < spans_.size(); ++i) {
      if (spans_[i].place != spans_[current].place) previous = current = i;
      if (spans_[i].first != spans_[current].first) previous = current, current = i;
      for (std::size_t earlier = previous; earlier < current; ++earlier) visit(spans_[earlier].node, spans_[i].node, spans_[i].place);
    }
  }

 private:
  void collect(const Transactions& transactions);
  void find_overlaps(const Transactions& transactions);

  std::vector<Span> spans_;
  std::vector<Span> placed_;  // the spans of writes without a version, sorted by node and place
  std::vector<std::vector<OpId>> overlaps_;
};

}  // namespace clio::transactional
