#pragma once

#include <cstdint>
#include <vector>

#include "checker/engines/transactional/accesses.hpp"

namespace clio::transactional {

class Transactions;

/// The order of a register's writes under Header::version_order, for one choice of sources.
///
/// A write's *span* reaches from its own version to the highest version of a read that observed it. A write without a version gets its
/// span from its readers alone, and has none if they have no versions either. Spans must not overlap, and they order the writes.
/// Cost: O(n log n).
class VersionSpans {
 public:
  struct Span {
    std::int64_t first, last;
    Place place;
    std::uint32_t node;          ///< a Node, or kFromInitial
    OpId first_read, last_read;  ///< the reads that set `first` and `last`, or kNoOp if the write's own version does
  };

  explicit VersionSpans(const Transactions& transactions);

  /// The operations behind each two spans that overlap. Such a choice of sources violates every model.
  [[nodiscard]] const std::vector<std::vector<OpId>>& overlaps() const { return overlaps_; }
  /// The spans of all writes, by place and then by version.
  [[nodiscard]] const std::vector<Span>& all() const { return spans_; }
  /// The read that gives a write without a version its span. kNoOp for other writes.
  [[nodiscard]] OpId placing_read(std::uint32_t node, Place place) const;

  /// Calls visit(earlier, later, place) for writes with adjacent versions. Writes that share a version are not ordered.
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
  std::vector<Span> placed_;  // those of writes without a version, by node and place
  std::vector<std::vector<OpId>> overlaps_;
};

}  // namespace clio::transactional
