// Tested by tests/oracle/version_order_test.cpp.
#include "checker/engines/transactional/version_spans.hpp"

#include <algorithm>
#include <limits>
#include <tuple>

#include "checker/engines/transactional/transactions.hpp"
#include "checker/models/declared_versions.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::transactional {

VersionSpans::VersionSpans(const Transactions& transactions) {
  collect(transactions);
  std::ranges::copy_if(spans_, std::back_inserter(placed_), [](const Span& span) { return span.first_read != kNoOp; });
  std::ranges::sort(spans_,
                    [](const Span& a, const Span& b) { return std::tie(a.place, a.first, a.node) < std::tie(b.place, b.first, b.node); });
  find_overlaps(transactions);
  std::erase_if(spans_, [](const Span& span) { return span.node == kFromInitial; });
}

void VersionSpans::collect(const Transactions& t) {
  constexpr std::int64_t kLowest = std::numeric_limits<std::int64_t>::min(), kHighest = std::numeric_limits<std::int64_t>::max();
  std::vector<std::uint32_t> first_span;  // by node
  first_span.reserve(t.size());
  spans_.reserve(t.accesses().write_count() + t.place_count());
  for (Place place = 0; place < t.place_count(); ++place) spans_.push_back({kLowest, kLowest, place, kFromInitial, kNoOp, kNoOp});
  for (Node node = 0; node < t.size(); ++node) {
    first_span.push_back(static_cast<std::uint32_t>(spans_.size()));
    for (const Place place : t.writes(node)) {
      const std::optional<std::int64_t> version = versions::of_update(t.history(), t.write_op(node, place));
      spans_.push_back({version.value_or(kHighest), version.value_or(kLowest), place, node, kNoOp, kNoOp});
    }
  }
  // Without writes that lack a version, every read has the latest write below it as its source, and so nothing can overlap.
  const auto is_empty = [](const Span& span) { return span.first > span.last; };
  if (std::ranges::none_of(spans_, is_empty)) return;
  for (Node node = 0; node < t.size(); ++node) {
    for (std::size_t i = 0; i < t.reads(node).size(); ++i) {
      const auto [place, source] = t.reads(node)[i];
      const OpId read = t.read_op(node, i);
      const std::optional<std::int64_t> version = versions::of_read(t.history(), read);
      if (source == kUndecided || !version) continue;
      const std::span<const Place> places = source == kFromInitial ? std::span<const Place>() : t.writes(source);
      const auto offset = static_cast<std::size_t>(std::ranges::lower_bound(places, place) - places.begin());
      Span& span = spans_[source == kFromInitial ? place : first_span[source] + offset];
      if (*version < span.first || is_empty(span)) span.first = *version, span.first_read = read;
      if (*version > span.last) span.last = *version, span.last_read = read;
    }
  }
  std::erase_if(spans_, is_empty);
}

void VersionSpans::find_overlaps(const Transactions& t) {
  const auto add_overlap = [&](const Span& earlier, const Span& later) {
    std::vector<OpId> operations{earlier.first_read, earlier.last_read, later.first_read, t.write_op(later.node, later.place)};
    if (earlier.node != kFromInitial) operations.push_back(t.write_op(earlier.node, earlier.place));
    std::erase(operations, kNoOp);
    sort_and_unique(operations);
    overlaps_.push_back(std::move(operations));
  };
  for (std::size_t i = 1, widest = 0; i < spans_.size(); ++i) {
    const Span &span = spans_[i], &earlier = spans_[widest];
    const bool share_a_version = span.first == earlier.first && span.first_read == kNoOp && earlier.first_read == kNoOp;
    if (span.place == earlier.place && span.first <= earlier.last && !share_a_version) add_overlap(earlier, span);
    if (span.place != earlier.place || span.last > earlier.last) widest = i;
  }
}

OpId VersionSpans::placing_read(Node node, Place place) const {
  const auto found =
      std::ranges::partition_point(placed_, [&](const Span& span) { return std::tie(span.node, span.place) < std::tie(node, place); });
  return found != placed_.end() && found->node == node && found->place == place ? found->first_read : kNoOp;
}

}  // namespace clio::transactional
