// The ranges of a counter's reads, from prefix sums over its additions.
// Tested by tests/checker/evidence/planted_objects_test.cpp and transcript_test.cpp.

#include "checker/explain/objects/counter_ledger.hpp"

#include <algorithm>

namespace clio {
namespace {

/// The sum over a part of `all`. sums[i] is the sum of its first i operations.
WideSum sum_of_part(const std::vector<WideSum>& sums, std::span<const OpId> all, std::span<const OpId> part) {
  if (part.empty()) return 0;
  const auto first = static_cast<std::size_t>(part.data() - all.data());
  return sums[first + part.size()] - sums[first];
}

WideSum integer_or_zero(const Value& value) { return value.as_int() == nullptr ? 0 : *value.as_int(); }

}  // namespace

CounterLedger::CounterLedger(const CertainOrder& order, std::span<const OpId> operations)
    : history_(order.history()),
      order_(order),
      additions_(order, operations, [&](OpId op) { return history_.kind(op) == Kind::add; }),
      reads_(order, operations, [&](OpId op) { return history_.kind(op) == Kind::read && history_.status(op) == Status::ok; }),
      start_(integer_or_zero(history_.value_at(history_.initial(history_.key(operations.front()))))) {
  const auto sum_up = [&](std::span<const OpId> sorted, std::vector<WideSum>& raised, std::vector<WideSum>& lowered) {
    for (const OpId op : sorted) {
      raised.push_back(raised.back() + std::max<WideSum>(number(op), 0));
      lowered.push_back(lowered.back() + std::min<WideSum>(number(op), 0));
    }
  };
  sum_up(additions_.by_begin(), raised_, lowered_);
  sum_up(additions_.by_end(), raised_by_end_, lowered_by_end_);
  for (const OpId op : additions_.by_begin()) {
    acknowledged_.push_back(acknowledged_.back() + (history_.status(op) == Status::ok ? number(op) : 0));
  }
  WideSum most = 0;
  for (const OpId read : reads_.by_end()) {
    const bool first = highest_.empty() || order.lane(highest_.back()) != order.lane(read);
    const WideSum lead = direction() * (number(read) - acknowledged_until(read));
    highest_.push_back(first || direction() * (number(read) - number(highest_.back())) >= 0 ? read : highest_.back());
    most_ahead_.push_back(first || lead >= most ? read : most_ahead_.back());
    if (most_ahead_.back() == read) most = lead;
  }
}

WideSum CounterLedger::number(OpId op) const { return integer_or_zero(history_.value_at(history_.value(op))); }

WideSum CounterLedger::sum_before(OpId op) const {
  const std::span<const OpId> earlier = additions_.before(op);
  return sum_of_part(raised_by_end_, additions_.by_end(), earlier) + sum_of_part(lowered_by_end_, additions_.by_end(), earlier);
}

WideSum CounterLedger::sum_not_after(const std::vector<WideSum>& sums, OpId op) const {
  return sums.back() - sum_of_part(sums, additions_.by_begin(), additions_.after(op));
}

/// The sum of the acknowledged additions in the operation's lane that did not come after it.
WideSum CounterLedger::acknowledged_until(OpId op) const {
  return sum_of_part(acknowledged_, additions_.by_begin(), additions_.by_begin_in_lane_of(op)) -
         sum_of_part(acknowledged_, additions_.by_begin(), additions_.after(op));
}

CounterLedger::Range CounterLedger::range(OpId read) const {
  const std::span<const OpId> earlier = additions_.before(read);
  return {.low = start_ + sum_of_part(raised_by_end_, additions_.by_end(), earlier) + sum_not_after(lowered_, read),
          .high = start_ + sum_of_part(lowered_by_end_, additions_.by_end(), earlier) + sum_not_after(raised_, read)};
}

OpId CounterLedger::read_ahead_of(OpId read) const {
  const std::span<const OpId> earlier = reads_.before(read);
  if (earlier.empty() || direction() == 0) return kNoOp;
  const auto last = static_cast<std::size_t>(&earlier.back() - reads_.by_end().data());
  if (direction() * (number(highest_[last]) - number(read)) > 0) return highest_[last];
  const OpId ahead = most_ahead_[last];
  const WideSum since = sum_before(read) - acknowledged_until(ahead);
  return direction() * (number(ahead) + since - number(read)) > 0 ? ahead : kNoOp;
}

std::vector<OpId> CounterLedger::between(OpId earlier, OpId later) const {
  std::vector<OpId> found;
  for (const OpId op : additions_.before(later)) {
    if (order_.before(earlier, op)) found.push_back(op);
  }
  return found;
}

}  // namespace clio
