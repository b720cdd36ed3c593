// The engines assume that each update creates a version. Letting them choose which updates changed nothing would make the source of many
// reads a matter of search. So this pass finds the few reads for which the assumption matters, and the engines ignore their versions.
// Ignoring a version can only remove violations.
//
// Tested by tests/checker/evidence/real_versions_test.cpp.
#include "checker/history/versions.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <iterator>
#include <span>
#include <unordered_set>
#include <utility>

namespace clio::versions {
namespace {

constexpr std::int64_t kNone = HistoryColumns::kNoVersion;

std::uint64_t elapsed(Time from, Time to) { return static_cast<std::uint64_t>(to) - static_cast<std::uint64_t>(from); }

bool did_not_swap(const History& history, OpId op) { return history.kind(op) == Kind::cas && !history.success(op); }

/// The value that a read returned, or that a compare-and-set expected.
ValueId compared_value(const History& history, OpId op) { return history.kind(op) == Kind::cas ? history.expected(op) : history.value(op); }

bool may_have_seen(const History& history, OpId read, ValueId value) {
  return (compared_value(history, read) == value) != did_not_swap(history, read);
}

/// An operation and the number by which it is sorted, which is a version or a time.
struct Ranked {
  std::int64_t rank;
  OpId op = kNoOp;

  friend bool operator<(const Ranked& a, const Ranked& b) { return a.rank < b.rank; }
};

/// A merge sort, because a history is nearly in order already.
void sort_by_rank(std::vector<Ranked>& items) { std::ranges::stable_sort(items, std::less()); }

std::span<const Ranked> with_rank(const std::vector<Ranked>& sorted, std::int64_t rank) {
  const auto [first, end] = std::equal_range(sorted.data(), sorted.data() + sorted.size(), Ranked{rank});
  return {first, end};
}

/// The operations of one key that may have taken effect. Of a transaction's updates, only the last is listed.
struct OnKey {
  std::vector<OpId> reads, updates;
};

std::vector<OnKey> operations_by_key(const History& history) {
  std::vector<OnKey> keys(history.key_count());
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.status(op) == Status::fail) continue;
    OnKey& key = keys[index(history.key(op))];
    if (of_read(history, op)) key.reads.push_back(op);
    if (!is_update(history, op)) continue;
    if (!key.updates.empty() && history.transaction(key.updates.back()) == history.transaction(op)) key.updates.pop_back();
    key.updates.push_back(op);
  }
  return keys;
}

/// By operation: true if an update of its transaction has the same version or, without times, the next update of its process.
std::vector<bool> same_version_as_next_update(const History& history) {
  std::vector<bool> same(history.size());
  if (history.timed() && !history.transactional()) return same;
  std::vector<OpId> next_update(history.process_count(), kNoOp);
  for (std::size_t i = history.size(); i-- > 0;) {
    const OpId op = id_at<OpId>(i);
    OpId& next = next_update[index(history.process(op))];
    const bool is_considered = next != kNoOp && (!history.timed() || history.transaction(next) == history.transaction(op));
    same[i] = is_considered && history.version(next) == history.version(op);
    if (of_update(history, op)) next = op;
  }
  OpId last_update = kNoOp;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const bool follows_own_update = last_update != kNoOp && history.transaction(last_update) == history.transaction(op);
    if (follows_own_update && history.version(last_update) == history.version(op)) same[i] = true;
    if (of_update(history, op)) last_update = op;
  }
  return same;
}

/// The updates of one key.
class KeyUpdates {
 public:
  KeyUpdates(const History& history, const OnKey& key) : history_(history) {
    for (const OpId op : key.updates) {
      if (const std::optional<std::int64_t> version = of_update(history, op)) {
        chain_.push_back({*version, op});
      } else {
        unversioned_values_.insert(history.value(op));
      }
    }
    sort_by_rank(chain_);
  }

  /// True if the key may have had the value that the read saw at the read's version.
  [[nodiscard]] bool may_explain(OpId read) const {
    const std::int64_t seen = *of_read(history_, read);
    const auto newer = std::ranges::upper_bound(chain_, Ranked{seen}, std::less());
    if (may_have_seen(history_, read, value_before(newer, read))) return true;
    if (newer != chain_.begin() && (newer - 1)->rank == seen) return false;
    const std::size_t expected = unversioned_values_.count(compared_value(history_, read));
    return did_not_swap(history_, read) ? unversioned_values_.size() > expected : expected != 0;
  }

  /// Precondition: the update has a version.
  [[nodiscard]] bool may_repeat_value(OpId update) const {
    const auto same = std::ranges::lower_bound(chain_, Ranked{*history_.version(update)}, std::less());
    return value_before(same, update) == history_.value(update) || unversioned_values_.contains(history_.value(update));
  }

  /// True if the read has an update's version, but may have come before that update. These are cases 1 and 2 of docs/semantics.md.
  [[nodiscard]] bool is_early(OpId read, bool has_version_of_next_update) const {
    const std::span<const Ranked> updates = newest_up_to(*history_.version(read));
    if (updates.empty()) return false;
    if (updates.front().rank != history_.version(read)) return may_have_seen_unversioned_twin(read, updates) && precedes_all(read, updates);
    if (is_followed_by_own_update(read, updates)) return true;
    if (is_update(history_, read)) return may_be_cas_without_change(read, updates);
    return may_have_seen_value_earlier(read, updates) && (has_version_of_next_update || precedes_all(read, updates));
  }

 private:
  /// Returns the updates with the highest version that is not above this one.
  [[nodiscard]] std::span<const Ranked> newest_up_to(std::int64_t version) const {
    const auto newer = std::ranges::upper_bound(chain_, Ranked{version}, std::less());
    return newer == chain_.begin() ? std::span<const Ranked>() : with_rank(chain_, (newer - 1)->rank);
  }

  /// An unversioned update with the same value may have created the version that the updates have only repeated.
  [[nodiscard]] bool may_have_seen_unversioned_twin(OpId read, std::span<const Ranked> updates) const {
    const ValueId value = history_.value(updates.front().op);
    return !is_update(history_, read) && unversioned_values_.contains(value) && may_have_seen(history_, read, value);
  }

  [[nodiscard]] bool is_followed_by_own_update(OpId read, std::span<const Ranked> updates) const {
    const auto is_own = [&](const Ranked& one) { return one.op > read && history_.transaction(one.op) == history_.transaction(read); };
    return std::ranges::any_of(updates, is_own);
  }

  /// True for a compare-and-set of a value to itself, if another update may have created its version.
  [[nodiscard]] bool may_be_cas_without_change(OpId cas, std::span<const Ranked> updates) const {
    const ValueId value = history_.value(updates.front().op);
    return may_have_seen(history_, cas, value) && (updates.size() > 1 || unversioned_values_.contains(value));
  }

  /// True if the read fits the value of the updates, and the key may have had that value before them.
  [[nodiscard]] bool may_have_seen_value_earlier(OpId read, std::span<const Ranked> updates) const {
    const OpId first = updates.front().op;
    return may_have_seen(history_, read, history_.value(first)) && may_repeat_value(first);
  }

  [[nodiscard]] bool precedes_all(OpId read, std::span<const Ranked> updates) const {
    return std::ranges::all_of(updates, [&](const Ranked& update) {
      if (history_.timed()) return history_.response(read) <= history_.call(update.op);
      return history_.process(read) == history_.process(update.op) && read < update.op;
    });
  }

  [[nodiscard]] ValueId value_before(std::vector<Ranked>::const_iterator position, OpId on_key) const {
    return position == chain_.begin() ? history_.initial(history_.key(on_key)) : history_.value((position - 1)->op);
  }

  const History& history_;
  std::vector<Ranked> chain_;  // the updates that have a version, sorted by it
  std::unordered_set<ValueId> unversioned_values_;
};

/// A summary of the operations on a key that have returned by some time.
struct Returned {
  std::size_t count = 0;
  std::int64_t highest = kNone;
  Ranked highest_shared{kNone};          ///< of the updates that may not have created their version
  std::int64_t highest_created = kNone;  ///< of the other updates
  /// Of the updates without a version: the one that was called last, and the last with another value.
  std::array<OpId, 2> unversioned{kNoOp, kNoOp};

  void add(const History& history, OpId op, const std::vector<bool>& shared) {
    ++count;
    const std::optional<std::int64_t> version = is_update(history, op) ? of_update(history, op) : of_read(history, op);
    if (!version) return add_unversioned(history, op);
    highest = std::max(highest, *version);
    if (!is_update(history, op)) return;
    if (shared[index(op)]) {
      highest_shared = std::max(highest_shared, Ranked{*version, op});
    } else {
      highest_created = std::max(highest_created, *version);
    }
  }

  void add_unversioned(const History& history, OpId op) {
    auto& [last, other] = unversioned;
    const auto is_called_after = [&](OpId kept) { return kept == kNoOp || history.call(kept) <= history.call(op); };
    const bool has_new_value = last != kNoOp && history.value(last) != history.value(op);
    if (is_called_after(last)) {
      if (has_new_value) other = last;
      last = op;
    } else if (has_new_value && is_called_after(other)) {
      other = op;
    }
  }
};

/// Finds the reads that are older than earlier updates only if those changed something. These updates have no version, or a shared
/// one. Any other update counts as a change even if it repeats the value. Precondition: the history is timed.
class LateReads {
 public:
  LateReads(const History& history, const OnKey& key, const std::vector<bool>& shared) : history_(history), shared_(shared) {
    for (const OpId op : key.updates) {
      if (history.status(op) != Status::ok) continue;
      by_response_.push_back({history.response(op), op});
      if (const std::optional<std::int64_t> version = of_update(history, op)) by_version_.push_back({*version, op});
    }
    for (const OpId op : key.reads) {
      if (is_update(history, op)) continue;
      by_response_.push_back({history.response(op), op});
      by_version_.push_back({*history.version(op), op});
    }
    sort_by_rank(by_response_);
    sort_by_rank(by_version_);
    describe_tails();
  }

  /// Takes in the operations that have returned by this time. Precondition: the time never decreases.
  void advance_to(Time now) {
    const auto uncertainty = static_cast<std::uint64_t>(history_.header().clock_uncertainty);
    take_in(possibly_, [&](Time response) { return response <= now; });
    take_in(surely_, [&](Time response) { return response < now && elapsed(response, now) > uncertainty; });
  }

  /// This is case 3 of docs/semantics.md. Precondition: advance_to() was last called with the time of the read's call.
  [[nodiscard]] bool is_late(OpId read) const {
    if (!misses_shared_version(read) && !misses_unversioned_repetition(read)) return false;
    return !contradicts_own_version(read) && !misses_an_unversioned_change(read) && !misses_a_versioned_change(read);
  }

 private:
  /// Describes the operations from some position in by_version_ to the end.
  struct Tail {
    Time first_response = kNever, first_call_of_update = kNever;
    OpId first_with_value = kNoOp;  ///< the first that shows the key's value, which a failed compare-and-set does not
    OpId first_with_other_value = kNoOp;
  };

  void describe_tails() {
    tails_.resize(by_version_.size() + 1);
    for (std::size_t i = by_version_.size(); i-- > 0;) {
      const OpId op = by_version_[i].op;
      Tail& tail = tails_[i] = tails_[i + 1];
      tail.first_response = std::min(tail.first_response, history_.response(op));
      if (is_update(history_, op)) tail.first_call_of_update = std::min(tail.first_call_of_update, history_.call(op));
      if (did_not_swap(history_, op)) continue;
      const OpId next = std::exchange(tail.first_with_value, op);
      if (next != kNoOp && history_.value(next) != history_.value(op)) tail.first_with_other_value = next;
    }
  }

  void take_in(Returned& returned, const auto& has_returned) const {
    while (returned.count < by_response_.size() && has_returned(by_response_[returned.count].rank))
      returned.add(history_, by_response_[returned.count].op, shared_);
  }

  [[nodiscard]] const Tail& tail_at(std::vector<Ranked>::const_iterator position) const {
    return tails_[static_cast<std::size_t>(position - by_version_.begin())];
  }
  [[nodiscard]] std::int64_t seen_by(OpId read) const { return *of_read(history_, read); }
  /// Describes the operations that have at least the version that the read saw.
  [[nodiscard]] const Tail& reached_by(OpId read) const {
    return tail_at(std::ranges::lower_bound(by_version_, Ranked{seen_by(read)}, std::less()));
  }
  [[nodiscard]] bool fits(OpId read, OpId other) const { return may_have_seen(history_, read, history_.value(other)); }

  /// True if an earlier update has the read's value, and a higher version that it may not have created.
  [[nodiscard]] bool misses_shared_version(OpId read) const {
    return possibly_.highest_shared.rank > seen_by(read) && fits(read, possibly_.highest_shared.op);
  }

  /// True if an earlier unversioned update has the read's value, and may have come after the read's version.
  [[nodiscard]] bool misses_unversioned_repetition(OpId read) const {
    return std::ranges::any_of(possibly_.unversioned, [&](OpId update) {
      if (update == kNoOp || !fits(read, update)) return false;
      const Tail& reached = reached_by(read);
      if (history_.transactional() && history_.response(update) >= reached.first_response) return true;  // it may follow a read
      return history_.call(update) >= reached.first_response || history_.response(update) >= reached.first_call_of_update;
    });
  }

  /// True if another operation shows a different value at the read's version.
  [[nodiscard]] bool contradicts_own_version(OpId read) const {
    const auto differs = [&](OpId other) { return other != kNoOp && history_.version(other) == seen_by(read) && !fits(read, other); };
    const Tail& reached = reached_by(read);
    return differs(reached.first_with_value) || differs(reached.first_with_other_value);
  }

  [[nodiscard]] bool misses_an_unversioned_change(OpId read) const {
    return std::ranges::any_of(surely_.unversioned, [&](OpId update) {
      return update != kNoOp && history_.call(update) > reached_by(read).first_response && !fits(read, update);
    });
  }

  [[nodiscard]] bool misses_a_versioned_change(OpId read) const {
    if (surely_.highest_created > seen_by(read)) return true;
    const Tail& newer = tail_at(std::ranges::upper_bound(by_version_, Ranked{seen_by(read)}, std::less()));
    OpId change = newer.first_with_value;
    if (change != kNoOp && fits(read, change)) change = newer.first_with_other_value;
    return change != kNoOp && !fits(read, change) && history_.version(change) <= surely_.highest;
  }

  const History& history_;
  const std::vector<bool>& shared_;  // updates_with_shared_versions()
  std::vector<Ranked> by_response_;  // the acknowledged updates, and the reads that have a version
  std::vector<Ranked> by_version_;
  std::vector<Tail> tails_;     // by position in by_version_
  Returned possibly_, surely_;  // before the current read; they differ if times are equal or uncertain
};

bool may_have_late_reads(const History& history, const OnKey& key, const std::vector<bool>& shared) {
  const auto may_change_nothing = [&](OpId op) {
    return history.status(op) == Status::ok && (shared[index(op)] || !of_update(history, op));
  };
  return history.timed() && std::ranges::any_of(key.updates, may_change_nothing);
}

}  // namespace

std::vector<bool> updates_with_shared_versions(const History& history) {
  std::vector<Ranked> updates;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (const std::optional<std::int64_t> version = of_update(history, id_at<OpId>(i))) updates.push_back({*version, id_at<OpId>(i)});
  }
  sort_by_rank(updates);
  const auto is_only_one = [&](const Ranked& update) {
    const auto same = with_rank(updates, update.rank);
    return history.transaction(same.front().op) == history.transaction(same.back().op);
  };
  std::vector<Ranked> sharing;
  std::ranges::remove_copy_if(updates, std::back_inserter(sharing), is_only_one);
  std::vector<bool> shared(history.size());
  std::vector<Ranked> writes;
  for (const Ranked& update : sharing) {
    if (history.kind(update.op) == Kind::erase) {
      shared[index(update.op)] = true;
    } else {
      writes.push_back(update);
    }
  }
  if (writes.empty()) return shared;

  const std::vector<bool> repeats = updates_that_repeat_a_value(history);
  std::vector<Ranked> changes;
  std::vector<bool> is_sole(history.size());  // its transaction's last update of the key, and the only one with its version and value
  for (const OnKey& key : operations_by_key(history)) {
    std::vector<Ranked> chain;
    for (const OpId update : key.updates) chain.push_back({of_update(history, update).value_or(kNone), update});
    sort_by_rank(chain);
    for (std::size_t i = 0; i < chain.size(); ++i) {
      const bool is_twin = i > 0 && chain[i - 1].rank == chain[i].rank && history.value(chain[i - 1].op) == history.value(chain[i].op);
      is_sole[index(chain[i].op)] = !is_twin;
      if (is_twin) is_sole[index(chain[i - 1].op)] = false;
    }
  }
  const auto changes_value = [&](const Ranked& write) { return is_sole[index(write.op)] && !repeats[index(write.op)]; };
  std::ranges::copy_if(writes, std::back_inserter(changes), changes_value);
  const auto show_two_counters = [&](const Ranked& a, const Ranked& b) {
    return a.rank == b.rank && history.key(a.op) != history.key(b.op) && history.transaction(a.op) != history.transaction(b.op);
  };
  if (std::ranges::adjacent_find(changes, show_two_counters) != changes.end()) return shared;
  for (const Ranked& write : writes) shared[index(write.op)] = repeats[index(write.op)];
  return shared;
}

std::vector<bool> updates_that_repeat_a_value(const History& history) {
  std::vector<bool> repeats(history.size());
  for (const OnKey& key : operations_by_key(history)) {
    const KeyUpdates updates(history, key);
    for (const OpId update : key.updates) repeats[index(update)] = of_update(history, update) && updates.may_repeat_value(update);
  }
  return repeats;
}

AmbiguousReads ambiguous_reads(const History& history) {
  AmbiguousReads found;
  if (history.object() != Object::register_ || history.has_scans() || history.columns().version.empty()) return found;
  const std::vector<bool> has_version_of_next_update = same_version_as_next_update(history);
  const std::vector<bool> shared = updates_with_shared_versions(history);
  for (const OnKey& key : operations_by_key(history)) {
    const KeyUpdates updates(history, key);
    for (const OpId read : key.reads) {
      if (updates.is_early(read, has_version_of_next_update[index(read)])) found.early.push_back(read);
    }
    if (!may_have_late_reads(history, key, shared)) continue;
    std::vector<Ranked> by_call;
    for (const OpId read : key.reads) by_call.push_back({history.call(read), read});
    sort_by_rank(by_call);
    LateReads late(history, key, shared);
    for (const Ranked& read : by_call) {
      late.advance_to(read.rank);
      if (late.is_late(read.op) && updates.may_explain(read.op)) found.late.push_back(read.op);
    }
  }
  return found;
}

}  // namespace clio::versions
