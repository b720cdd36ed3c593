// Finds the faults of queues and stacks by counting, so that repeated values need no search.
//
// Every take has a horizon: whatever went in before it must be out. The horizon of a take that found nothing is its own call. The horizon
// of a queue's k-th dequeue of a value is the k-th enqueue of that value. A sweep over the takes moves the horizon forward and counts the
// puts that it passes. A value is missing if more of its puts were passed than takes can have returned it.
//
// A stack is counted the other way round: whatever went in after the popped value, and before the pop, must be out.
//
// A timed-out take excuses one missing value, unless a later take returns the only copy of that value.
// Tested by tests/checker/evidence/planted_objects_test.cpp and transcript_test.cpp.

#include "checker/explain/objects/queue_ledger.hpp"

#include <algorithm>
#include <functional>
#include <ranges>
#include <unordered_map>
#include <utility>

#include "checker/budget/limit_reached.hpp"
#include "checker/objects/small.hpp"

namespace clio {
namespace {

// Looking below every pop would be quadratic. A shrunk history ends with its fault, so only the last pops get an unlimited look.
constexpr std::size_t kPopDepthMax = 32, kDeepPops = 32;

bool is_put(const History& history, OpId op) { return history.kind(op) == Kind::enqueue || history.kind(op) == Kind::push; }

std::size_t excess_over(std::size_t count, std::size_t limit) { return count > limit ? count - limit : 0; }

}  // namespace

QueueLedger::QueueLedger(const CertainOrder& order, std::span<const OpId> operations, Budget& budget)
    : history_(order.history()),
      order_(order),
      budget_(budget),
      acknowledged_puts_(order, operations, [&](OpId op) { return is_put(history_, op) && history_.status(op) == Status::ok; }),
      takes_(order, operations, [&](OpId op) { return !is_put(history_, op) && history_.status(op) == Status::ok; }),
      timed_out_(order, operations, [&](OpId op) { return !is_put(history_, op) && history_.status(op) == Status::unknown; }) {
  const auto put = [&](OpId op) { return is_put(history_, op); };
  std::map<ValueId, std::vector<OpId>> by_value;
  for (const OpId op : operations) {
    stop_if_spent(&budget);
    if (put(op) || (history_.status(op) == Status::ok && history_.value(op) != kNull)) by_value[history_.value(op)].push_back(op);
  }
  for (const auto& [value, some] : by_value) {
    values_.emplace_hint(values_.end(), value, Copies{{order, some, put}, {order, some, std::not_fn(put)}});
  }
}

OpId QueueLedger::first_surplus(const Copies& copies) const {
  const std::span<const OpId> takes = copies.takes.by_end();
  std::size_t rank = 0;
  for (std::size_t i = 0; i < takes.size(); ++i) {
    rank = i > 0 && order_.lane(takes[i]) == order_.lane(takes[i - 1]) ? rank + 1 : 1;
    if (rank > copies.puts.not_after(takes[i])) return takes[i];
  }
  if (takes.size() <= copies.puts.size()) return kNoOp;
  return *std::ranges::max_element(takes, [&](OpId a, OpId b) { return earlier_in_program(history_, a, b); });
}

OpId QueueLedger::first_surplus() const {
  OpId first = kNoOp;
  for (const auto& [value, copies] : values_) {
    const OpId take = first_surplus(copies);
    if (take != kNoOp && (first == kNoOp || earlier_in_program(history_, take, first))) first = take;
  }
  return first;
}

/// The earliest enqueue that the dequeue can have got its value from; kNoOp if the order does not say.
OpId QueueLedger::earliest_source(OpId take) const {
  const Copies& of = copies(take);
  const std::span<const OpId> puts = of.puts.by_begin();
  if (puts.empty() || order_.lane(puts.front()) != order_.lane(puts.back())) return kNoOp;
  const std::size_t earlier = of.takes.before(order_.end(take)).size();
  return earlier < puts.size() ? puts[earlier] : kNoOp;
}

/// The operation at whose call the horizon of the take lies; kNoOp if it has none.
OpId QueueLedger::horizon(OpId take) const {
  if (history_.value(take) == kNull) return take;
  return history_.object() == Object::queue ? earliest_source(take) : kNoOp;
}

/// Whether later takes return copies that had to be out at this take. If the value repeats and a take timed out, that does not show where
/// the fault is: the timed-out take may have removed this copy, and a later one may have come out twice.
bool QueueLedger::taken_later(const Copies& copies, std::size_t missing, OpId take) const {
  return missing > excess_over(copies.puts.size(), copies.takes.size()) && (copies.puts.size() == 1 || timed_out_.not_after(take) == 0);
}

/// Sweeps over the takes of one lane.
std::optional<QueueLedger::Skip> QueueLedger::first_passed(std::span<const OpId> takes) const {
  std::unordered_map<std::size_t, std::size_t> passed_in_lane;
  std::unordered_map<ValueId, std::size_t> passed_of_value;
  std::vector<std::pair<OpId, std::size_t>> missing;  // a put, and its rank among the passed puts of its value
  for (const OpId take : takes) {
    const OpId limit = horizon(take);
    if (limit == kNoOp) continue;
    Skip skip{.take = take, .source = limit == take ? kNoOp : limit};
    const std::span<const OpId> puts = acknowledged_puts_.before(limit);
    for (std::size_t& next = passed_in_lane[order_.lane(limit)]; next < puts.size(); ++next) {
      stop_if_spent(&budget_);
      const Copies& of = copies(puts[next]);
      const std::size_t rank = ++passed_of_value[history_.value(puts[next])];
      const std::size_t behind = excess_over(rank, of.takes.not_after(take));
      if (taken_later(of, behind, take)) return Skip{.take = take, .skipped = puts[next], .source = skip.source, .taken_later = true};
      if (behind > 0) missing.emplace_back(puts[next], rank);
    }
    if (missing.size() <= timed_out_.not_after(take)) continue;
    std::erase_if(missing, [&](const auto& put) { return put.second <= copies(put.first).takes.not_after(take); });
    if (missing.size() <= timed_out_.not_after(take)) continue;
    // The put that tips the balance was passed at this take, because the earlier takes left no more missing than there were timeouts.
    skip.skipped = missing[timed_out_.not_after(take)].first;
    skip.missing = missing.size();
    return skip;
  }
  return std::nullopt;
}

/// The latest push that the pop can have got its value from; kNoOp if that may overlap with the pop. A push is too late if the pops that
/// certainly follow it need all copies from there on.
OpId QueueLedger::latest_source(OpId pop, std::size_t depth_max) const {
  const Copies& of = copies(pop);
  const std::span<const OpId> pushes = of.puts.before(pop);
  const std::size_t overlapping = of.puts.not_after(pop) - pushes.size();
  if (overlapping > 0) return kNoOp;
  const std::size_t popped = of.takes.before(pop).size(), in_lane = of.takes.in_lane_of(pop).size();
  for (std::size_t depth = 1; depth <= std::min(pushes.size(), depth_max); ++depth) {
    const OpId push = pushes[pushes.size() - depth];
    if (depth > excess_over(popped, in_lane - of.takes.after(push).size())) return push;
  }
  return kNoOp;
}

/// Finds a value that was pushed on top of the popped one and was still inside.
std::optional<QueueLedger::Skip> QueueLedger::covered(OpId pop, std::size_t depth_max) const {
  const OpId source = latest_source(pop, depth_max);
  if (source == kNoOp) return std::nullopt;
  const Moment since = order_.end(source);
  const std::span<const OpId> pushes = acknowledged_puts_.before(pop);
  std::map<ValueId, std::size_t> above;
  std::vector<OpId> missing;
  for (std::size_t depth = 1; depth <= std::min(pushes.size(), depth_max); ++depth) {
    stop_if_spent(&budget_);
    const OpId push = pushes[pushes.size() - depth];
    if (order_.end(push) <= since) break;
    if (order_.begin(push) <= since || history_.value(push) == history_.value(pop)) continue;
    const Copies& of = copies(push);
    const std::size_t behind = excess_over(++above[history_.value(push)], of.takes.not_after(pop) - of.takes.before(since).size());
    if (taken_later(of, behind, pop)) return Skip{.take = pop, .skipped = push, .source = source, .taken_later = true};
    if (behind > 0) missing.push_back(push);
  }
  if (missing.size() <= timed_out_.not_after(pop)) return std::nullopt;
  return Skip{.take = pop, .skipped = missing.front(), .source = source, .missing = missing.size()};
}

/// Of the copies of the skipped value, the latest that no pop can have removed.
OpId QueueLedger::uppermost(const Skip& skip) const {
  const Copies& of = copies(skip.skipped);
  const std::span<const OpId> pushes = of.puts.before(skip.take);
  for (std::size_t depth = 1; depth <= pushes.size(); ++depth) {
    const OpId push = pushes[pushes.size() - depth];
    if (skip.source != kNoOp && order_.begin(push) <= order_.end(skip.source)) break;
    if (depth > of.takes.not_after(skip.take) - of.takes.before(push).size()) return push;
  }
  return skip.skipped;
}

std::optional<QueueLedger::Skip> QueueLedger::first_skip() const {
  std::optional<Skip> first;
  for (std::span<const OpId> rest = takes_.by_end(); !rest.empty() && !first;) {
    const std::span<const OpId> lane = takes_.in_lane_of(rest.front());
    rest = rest.subspan(lane.size());
    first = first_passed(lane);
    for (std::size_t i = 0; history_.object() == Object::stack && i < lane.size() && !(first && first->take == lane[i]); ++i) {
      if (history_.value(lane[i]) == kNull) continue;
      if (std::optional<Skip> skip = covered(lane[i], i + kDeepPops < lane.size() ? kPopDepthMax : history_.size())) {
        first = skip;
        break;
      }
    }
  }
  if (first && history_.object() == Object::stack) first->skipped = uppermost(*first);
  return first;
}

std::vector<OpId> QueueLedger::unbroken_run() const {
  if (timed_out_.size() > 0) return {};
  std::vector<OpId> run;
  Moment until;
  for (const OpId put : acknowledged_puts_.by_end()) {
    const Copies& of = copies(put);
    if (of.puts.size() > 1 || of.takes.size() > 1 || (!run.empty() && until <= order_.end(put))) return {};
    const Moment out = of.takes.size() == 0 ? Moment{.time = kNever} : order_.begin(of.takes.by_begin().front());
    until = run.empty() ? out : std::max(until, out);
    run.push_back(put);
  }
  return run;
}

bool QueueLedger::left_behind(OpId put) const {
  const Copies& of = copies(put);
  const std::span<const OpId> takes = takes_.by_end();
  return std::ranges::any_of(std::views::reverse(takes), [&](OpId take) {
    const OpId limit = horizon(take);
    return limit != kNoOp && of.puts.before(limit).size() > of.takes.size();
  });
}

}  // namespace clio
