// Lost writes are those that a final read misses, and delays come from the last of all reads that does (missed_writes.cpp). Counters and
// queues are counted by their sums instead. Tested by tests/checker/measures/write_visibility_test.cpp against the definition.

#include "checker/measures/write_visibility.hpp"

#include <algorithm>
#include <functional>
#include <limits>
#include <unordered_map>

#include "checker/engines/counter_bounds.hpp"
#include "checker/history/as_built_in.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/measures/missed_writes.hpp"
#include "checker/scans/expansion.hpp"

namespace clio {
namespace {

__extension__ using Amount = __int128;

bool has_measured_writes(const History& history) {
  const Object object = history.object();
  return !history.transactional() && (object == Object::register_ || object == Object::counter || object == Object::set ||
                                      object == Object::list || object == Object::queue);
}

std::optional<History> built_in_twin(const History& history) {
  return history.object() == Object::user && !history.transactional() ? as_built_in(history) : std::nullopt;
}

/// One counter, seen in one direction: the deltas of the other sign count as negative.
struct CounterSide {
  std::vector<Amount> adds;  ///< ok and positive
  Amount least = 0;          ///< what the adds come to at least
  std::optional<Amount> lowest_read;

  void count_into(LostWrites& lost) {
    if (!lowest_read || *lowest_read >= least) return;
    std::ranges::sort(adds, std::greater<>());
    Amount explained = 0;
    for (std::size_t i = 0; i < adds.size() && explained < least - *lowest_read; ++i, ++lost.count) explained += adds[i];
    const Amount sum = lost.amount + std::min(explained, least - *lowest_read);
    lost.amount = static_cast<std::uint64_t>(std::min<Amount>(sum, std::numeric_limits<std::uint64_t>::max()));
  }
};

/// Returns, by key, whether the counter has lost an add.
std::vector<bool> count_lost_adds(const History& history, const std::vector<OpId>& finals, LostWrites& lost) {
  const auto number = [&](ValueId value) { return Amount{*history.value_at(value).as_int()}; };
  std::vector<bool> has_lost(history.key_count());
  for (const int sign : {1, -1}) {
    std::vector<CounterSide> sides(history.key_count());
    for (const OpId read : finals) {
      const Amount shown = sign * (number(history.value(read)) - number(history.initial(history.key(read))));
      std::optional<Amount>& lowest = sides[index(history.key(read))].lowest_read;
      lowest = std::min(lowest.value_or(shown), shown);
    }
    for (std::size_t i = 0; i < history.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (history.kind(op) != Kind::add || history.status(op) == Status::fail) continue;
      const Amount delta = sign * number(history.value(op));
      CounterSide& side = sides[index(history.key(op))];
      if (history.status(op) == Status::ok || delta < 0) side.least += delta;
      if (history.status(op) == Status::ok && delta > 0) side.adds.push_back(delta);
    }
    for (std::size_t k = 0; k < sides.size(); ++k) {
      const std::size_t before = lost.count;
      sides[k].count_into(lost);
      if (lost.count > before) has_lost[k] = true;
    }
  }
  return has_lost;
}

void count_lost_enqueues(const History& history, const std::vector<bool>& drained, LostWrites& lost) {
  std::vector<std::size_t> unknown(history.key_count()), unmatched(history.key_count());
  for (const OpId op : all_operations(history)) {
    if (history.kind(op) == Kind::dequeue && history.status(op) == Status::unknown) ++unknown[index(history.key(op))];
  }
  for (const OpId op : unmatched_enqueues(history)) {
    const std::size_t key = index(history.key(op));
    if (!drained[key] || ++unmatched[key] <= unknown[key]) continue;
    ++lost.count;
    if (unknown[key] == 0) lost.writes.push_back(op);
  }
}

}  // namespace

bool can_measure_losses(const History& history) {
  const std::optional<History> twin = built_in_twin(history);
  return has_measured_writes(twin ? *twin : history);
}

std::optional<LostWrites> lost_writes(const History& history) {
  const FinalReads finals = final_reads(history);
  if (finals.reads.empty()) return std::nullopt;
  if (const std::optional<History> twin = built_in_twin(history)) return lost_writes(*twin);
  if (history.has_scans()) {
    const SubHistory reads = scans::with_reads(history);
    std::optional<LostWrites> lost = lost_writes(reads.history);
    for (std::size_t i = 0; lost && i < lost->writes.size(); ++i) lost->writes[i] = reads.origin[index(lost->writes[i])];
    return lost;
  }
  if (!has_measured_writes(history)) return std::nullopt;
  LostWrites lost{.unread_keys = finals.unread.size()};
  std::vector<bool> has_final(history.key_count());
  for (const OpId read : finals.reads) has_final[index(history.key(read))] = true;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (is_ok_write(history, id_at<OpId>(i)) && has_final[index(history.key(id_at<OpId>(i)))]) ++lost.acknowledged;
  }
  if (history.object() == Object::counter) {
    count_lost_adds(history, finals.reads, lost);
  } else if (history.object() == Object::queue) {
    count_lost_enqueues(history, has_final, lost);
  } else {
    const std::vector<OpId> missed_by = last_reads_that_miss(history, finals.reads);
    for (std::size_t i = 0; i < history.size(); ++i) {
      if (missed_by[i] != kNoOp) lost.writes.push_back(id_at<OpId>(i));
    }
    lost.count = lost.writes.size();
  }
  return lost;
}

std::vector<OpId> duplicate_dequeues(const History& history) {
  if (const std::optional<History> twin = built_in_twin(history)) return duplicate_dequeues(*twin);
  if (history.object() != Object::queue || history.transactional()) return {};
  std::unordered_map<std::uint64_t, std::int64_t> left;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) == Kind::enqueue && history.status(op) != Status::fail) ++left[packed(history.key(op), history.value(op))];
  }
  std::vector<OpId> duplicates;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) != Kind::dequeue || history.status(op) != Status::ok) continue;
    const auto found = left.find(packed(history.key(op), history.value(op)));
    if (found != left.end() && --found->second < 0) duplicates.push_back(op);
  }
  return duplicates;
}

std::optional<std::vector<WriteDelay>> write_delays(const History& history) {
  if (!history.timed() || history.has_scans()) return std::nullopt;
  if (const std::optional<History> twin = built_in_twin(history)) return write_delays(*twin);
  if (!has_measured_writes(history) || history.object() == Object::queue) return std::nullopt;
  const std::vector<OpId> finals = final_reads(history).reads;
  std::vector<bool> left_out(history.key_count());
  std::vector<OpId> lost_at(history.size(), kNoOp);
  if (history.object() == Object::counter) {
    LostWrites ignored;
    left_out = count_lost_adds(history, finals, ignored);
    const std::vector<int> signs = signs_of_deltas(history);
    for (std::size_t k = 0; k < signs.size(); ++k) left_out[k] = left_out[k] || signs[k] == 0;
  } else if (!finals.empty()) {
    lost_at = last_reads_that_miss(history, finals);
  }

  std::vector<OpId> reads;
  std::vector<Time> last_call(history.key_count(), std::numeric_limits<Time>::min());
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const std::size_t key = index(history.key(op));
    if (history.status(op) != Status::ok || !is_read(history, op) || left_out[key]) continue;
    reads.push_back(op);
    last_call[key] = std::max(last_call[key], history.call(op));
  }
  const std::vector<OpId> missed_by = last_reads_that_miss(history, reads);
  std::vector<WriteDelay> delays;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (!is_ok_write(history, op) || lost_at[i] != kNoOp) continue;
    const Amount returned = history.response(op);
    if (returned + history.header().clock_uncertainty >= last_call[index(history.key(op))]) continue;
    const Amount time = missed_by[i] == kNoOp ? 0 : history.call(missed_by[i]) - returned;
    delays.push_back({.write = op, .read = missed_by[i], .time = static_cast<Time>(std::min<Amount>(time, kNever))});
  }
  return delays;
}

}  // namespace clio
