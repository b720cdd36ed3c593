// A version that goes back is either a violation or a counter that has restarted. It can be a restart only if a delete may have come in
// between, and enough writes have followed to count up to that version. So a restart shows among the lowest versions of a key, and only
// those are examined.
//
// Tested by tests/checker/evidence/real_versions_test.cpp.
#include "adapters/versions/restarted_versions.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "checker/models/declared_versions.hpp"
#include "checker/objects/small.hpp"

namespace clio {
namespace {

constexpr std::size_t kSuspectsMax = 32;  // of one key

class KeyCounter {
 public:
  explicit KeyCounter(const History& history) : history_(history) {}

  /// Of a transaction's operations on the key, only the last counts.
  void add(OpId op) {
    if (!operations_.empty() && history_.transaction(operations_.back()) == history_.transaction(op)) operations_.pop_back();
    operations_.push_back(op);
  }

  [[nodiscard]] OpId first_restart() const {
    if (count([&](OpId op) { return is_delete(op); }) == 0 || continues_after_delete()) return kNoOp;
    // The last read and the last write with each of the lowest versions. Without times, the last in the file need not follow a delete.
    std::map<std::tuple<std::int64_t, bool, bool>, OpId> suspects;
    std::set<ProcessId> deleters;
    for (const OpId op : operations_) {
      if (!history_.timed() && is_delete(op)) deleters.insert(history_.process(op));
      if (!shows_counter(op)) continue;
      OpId& last = suspects.try_emplace({*history_.version(op), is_put(op), deleters.contains(history_.process(op))}, op).first->second;
      if (earlier_in_program(history_, last, op)) last = op;
      if (suspects.size() > kSuspectsMax) suspects.erase(std::prev(suspects.end()));
    }
    const auto found = std::ranges::find_if(suspects, [&](const auto& suspect) { return shows_restart(suspect.second); });
    return found == suspects.end() ? kNoOp : found->second;
  }

 private:
  [[nodiscard]] bool is_delete(OpId op) const { return versions::is_update(history_, op) && history_.value(op) == kNull; }
  [[nodiscard]] bool is_put(OpId op) const { return versions::is_update(history_, op) && history_.value(op) != kNull; }
  [[nodiscard]] bool shows_counter(OpId op) const {
    return history_.status(op) == Status::ok && history_.success(op) && history_.value(op) != kNull && history_.version(op) >= 0;
  }
  [[nodiscard]] bool precedes(OpId a, OpId b) const {
    return a != kNoOp && b != kNoOp && (in_real_time_order(history_, a, b) || in_session_order(history_, a, b));
  }
  [[nodiscard]] bool may_lie_between(OpId op, OpId first, OpId last) const { return !precedes(op, first) && !precedes(last, op); }

  template <class Fits>
  [[nodiscard]] std::int64_t count(const Fits& fits) const {
    return std::count_if(operations_.begin(), operations_.end(), fits);
  }

  [[nodiscard]] OpId last_delete_before(OpId later) const {
    return last_before(later, [&](OpId op) { return is_delete(op); });
  }

  template <class Fits>
  [[nodiscard]] OpId last_before(OpId later, const Fits& fits) const {
    OpId last = kNoOp;
    for (const OpId op : operations_) {
      if (fits(op) && precedes(op, later) && (last == kNoOp || earlier_in_program(history_, last, op))) last = op;
    }
    return last;
  }

  /// True if the key's highest version exceeds the number of writes since the last delete.
  [[nodiscard]] bool continues_after_delete() const {
    OpId highest = kNoOp;
    for (const OpId op : operations_) {
      if (shows_counter(op) && (highest == kNoOp || history_.version(op) > history_.version(highest))) highest = op;
    }
    const OpId deleted = last_delete_before(highest);
    if (deleted == kNoOp) return false;
    return history_.version(highest) > count([&](OpId op) { return is_put(op) && may_lie_between(op, deleted, highest); });
  }

  /// Returns the first operation which shows that the key had reached the suspect's version before, in another state. Or kNoOp.
  [[nodiscard]] OpId first_to_reach(OpId suspect) const {
    const auto shows_other_value = [&](OpId op) { return history_.success(op) && history_.value(op) != history_.value(suspect); };
    const bool replaces_other_value = history_.kind(suspect) == Kind::cas && history_.expected(suspect) != history_.value(suspect);
    const OpId changed = replaces_other_value ? suspect : last_before(suspect, shows_other_value);
    const auto has_reached = [&](OpId op) {
      if (history_.version(op) != history_.version(suspect))
        return history_.version(op) > history_.version(suspect) && precedes(op, suspect);
      return history_.value(op) == history_.value(suspect) ? precedes(op, changed) : !precedes(suspect, op);
    };
    OpId first = kNoOp;
    for (const OpId op : operations_) {
      if (shows_counter(op) && has_reached(op) && (first == kNoOp || earlier_in_program(history_, op, first))) first = op;
    }
    return first;
  }

  [[nodiscard]] bool shows_restart(OpId suspect) const {
    const OpId deleted = last_delete_before(suspect);
    const OpId earlier = first_to_reach(suspect);
    if (earlier == kNoOp || count([&](OpId op) { return is_delete(op) && may_lie_between(op, earlier, suspect); }) == 0) return false;
    // A store whose deletes have versions is unlikely to restart them, so only a write with the very first version is suspect there.
    const bool deletes_have_versions = count([&](OpId op) { return is_delete(op) && versions::of_update(history_, op); }) != 0;
    const auto may_have_counted = [&](OpId op) {
      return !deletes_have_versions && is_put(op) && !versions::of_update(history_, op) && may_lie_between(op, earlier, suspect) &&
             !precedes(op, deleted);
    };
    const std::int64_t version = *history_.version(suspect);
    if (is_put(suspect)) return version <= count(may_have_counted) + 1;
    const auto is_new_source = [&](OpId op) { return may_have_counted(op) && history_.value(op) == history_.value(suspect); };
    const auto is_old_source = [&](OpId op) {
      return is_put(op) && shows_counter(op) && history_.value(op) == history_.value(suspect) && history_.version(op) <= version;
    };
    return version <= count(may_have_counted) && count(is_new_source) != 0 && count(is_old_source) == 0;
  }

  const History& history_;
  std::vector<OpId> operations_;
};

}  // namespace

OpId find_restarted_version(const History& history) {
  if (history.header().version_texts.texts) return kNoOp;  // they are timestamps
  std::vector<KeyCounter> keys(history.key_count(), KeyCounter(history));
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.status(op) != Status::fail && !history.shares_version(op)) keys[index(history.key(op))].add(op);
  }
  for (const KeyCounter& key : keys) {
    if (const OpId op = key.first_restart(); op != kNoOp) return op;
  }
  return kNoOp;
}

}  // namespace clio
