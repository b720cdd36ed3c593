// What a register's past still says about its future.
//
// Keys are independent. `bound` is the earliest call of anything that may yet be added to a key: new operations and the answers of open
// ones. Whatever was called later is kept.
//
// Keys whose values are distinct, without compare-and-set: a write and its readers form a cluster, and clusters a and b cannot both come
// first. So all that counts of a cluster is when it was first answered and when it was last called (Gibbons and Korach 1997): a comes
// before b if a was answered before b was called. These two operations and the write stand for the cluster. A cluster is over if another
// one, already answered before `bound`, comes after it: to read its value at `bound` or later is a violation. To drop it loses nothing:
// reading its value is then a value from nowhere, also a violation, and what it forbids to others is forbidden by the cluster that was
// called last, which is kept. (The last two: none forbids anything to itself.) An unknown write that nobody has read was never answered, so
// it stays: it may take effect at any time. A process's own order may put one cluster before another although real time does not. If the
// first is kept, so are the second and the two operations.
//
// Other keys: a write that overlaps nothing on its key leaves one possible state, so everything before the last such write can go, but for
// unknown operations that have not taken effect yet.
//
// Tested by tests/analysis/watch/, which compares verdicts with those on the whole history.

#include "src/analysis/watch/needed_later.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <utility>

#include "src/analysis/watch/closed_part.hpp"

namespace clio::watch {
namespace {

constexpr Time kBefore = std::numeric_limits<Time>::min();

struct Cluster {
  std::span<const OpId> operations;
  OpId write = kNoOp, first_answered = kNoOp, last_called = kNoOp;
  Time answered = kNever, called = kBefore;
  bool kept = false;
};

class KeyPast {
 public:
  KeyPast(const History& history, const std::vector<bool>& open, Time horizon, std::vector<bool>& needed)
      : history_(history), open_(open), needed_(needed), bound_(horizon) {}

  /// `operations`: those of a key; reordered.
  void keep_needed(std::span<OpId> operations) {
    for (const OpId op : operations) {
      if (open_[index(op)]) bound_ = std::min(bound_, history_.call(op));
    }
    for (const OpId op : operations)
      needed_[index(op)] = open_[index(op)] || (history_.call(op) >= bound_ && history_.status(op) != Status::fail);
    const auto end = std::ranges::remove_if(operations, [&](OpId op) { return !counts(op); }).begin();
    operations = operations.first(static_cast<std::size_t>(end - operations.begin()));
    if (find_clusters(operations))
      keep_clusters(operations);
    else
      keep_from_last_lone_write(operations);
  }

 private:
  [[nodiscard]] bool writes(OpId op) const { return history_.kind(op) == Kind::write || history_.kind(op) == Kind::erase; }
  [[nodiscard]] bool counts(OpId op) const {
    if (history_.status(op) == Status::fail) return false;
    return history_.kind(op) != Kind::read || (history_.status(op) == Status::ok && !open_[index(op)]);
  }
  [[nodiscard]] bool before(Time response, Time call) const {
    const Time uncertainty = history_.header().clock_uncertainty;
    return response < kNever - uncertainty && response + uncertainty < call;
  }
  [[nodiscard]] Time response(OpId op) const { return history_.status(op) == Status::ok ? history_.response(op) : kNever; }

  /// Whether values are distinct, and nothing but writes and reads is there.
  bool find_clusters(std::span<OpId> operations) {
    clusters_.clear();
    std::ranges::sort(
        operations, [&](OpId a, OpId b) { return history_.value(a) != history_.value(b) ? history_.value(a) < history_.value(b) : a < b; });
    for (std::size_t begin = 0, end = 0; begin < operations.size(); begin = end) {
      const ValueId value = history_.value(operations[begin]);
      Cluster cluster;
      const bool initial = value == history_.initial(history_.key(operations[begin]));
      if (initial) cluster.answered = kBefore;
      for (; end < operations.size() && history_.value(operations[end]) == value; ++end) {
        const OpId op = operations[end];
        if (history_.kind(op) == Kind::cas || (writes(op) && (initial || cluster.write != kNoOp))) return false;
        if (writes(op)) cluster.write = op;
        if (response(op) < cluster.answered) {
          cluster.answered = response(op);
          cluster.first_answered = op;
        }
        if (cluster.last_called == kNoOp || history_.call(op) > cluster.called) {
          cluster.called = history_.call(op);
          cluster.last_called = op;
        }
      }
      cluster.operations = operations.subspan(begin, end - begin);
      clusters_.push_back(cluster);
    }
    return true;
  }

  void keep_clusters(std::span<const OpId> operations) {
    std::array<const Cluster*, 2> last{};  // called, of those answered before the bound
    for (const Cluster& cluster : clusters_) {
      if (!before(cluster.answered, bound_)) continue;
      if (last[0] == nullptr || cluster.called > last[0]->called)
        last = {&cluster, last[0]};
      else if (last[1] == nullptr || cluster.called > last[1]->called)
        last[1] = &cluster;
    }
    for (Cluster& cluster : clusters_) {
      const Cluster* const later = last[0] == &cluster ? last[1] : last[0];
      const bool over =
          later != nullptr && before(cluster.answered, later->called) && before(cluster.answered, bound_) && cluster.called < bound_;
      cluster.kept = !over || &cluster == last[0] || &cluster == last[1];
    }
    keep_own_order({operations.begin(), operations.end()});
    for (const Cluster& cluster : clusters_) {
      for (const OpId op : {cluster.write, cluster.first_answered, cluster.last_called}) {
        if (cluster.kept && op != kNoOp) needed_[index(op)] = true;
      }
    }
  }

  [[nodiscard]] Cluster& cluster_of(OpId op) {
    const auto is_lower = [&](const Cluster& cluster) { return history_.value(cluster.last_called) < history_.value(op); };
    return *std::ranges::partition_point(clusters_, is_lower);
  }

  void keep_own_order(std::vector<OpId> operations) {
    const auto place = [&](OpId op) { return std::tuple(history_.process(op), history_.call(op), op); };
    std::ranges::sort(operations, [&](OpId a, OpId b) { return place(a) < place(b); });
    std::vector<std::pair<OpId, OpId>> touching;
    OpId last = kNoOp;
    for (const OpId op : operations) {
      const bool goes_on = last != kNoOp && history_.process(last) == history_.process(op);
      if (goes_on && !before(response(last), history_.call(op)) && history_.value(last) != history_.value(op))
        touching.emplace_back(last, op);
      if (history_.status(op) != Status::ok) continue;
      last = op;
      if (!before(response(op), bound_)) needed_[index(op)] = cluster_of(op).kept = true;  // the next of its process may touch it
    }
    for (bool more = true; std::exchange(more, false);) {
      for (const auto& [earlier, later] : touching) {
        if (!cluster_of(earlier).kept) continue;
        needed_[index(earlier)] = needed_[index(later)] = true;
        more = !std::exchange(cluster_of(later).kept, true) || more;
      }
    }
  }

  void keep_from_last_lone_write(std::span<OpId> operations) {
    std::ranges::sort(operations,
                      [&](OpId a, OpId b) { return history_.call(a) != history_.call(b) ? history_.call(a) < history_.call(b) : a < b; });
    std::size_t from = 0, lone = 0;  // the last such write without unknown operations before it, and with some
    Time answered = kBefore;         // the last of all before
    bool unknown = false;
    for (std::size_t i = 0; i < operations.size(); ++i) {
      const OpId op = operations[i];
      const Time next = i + 1 < operations.size() ? std::min(bound_, history_.call(operations[i + 1])) : bound_;
      if (writes(op) && before(answered, history_.call(op)) && before(response(op), next)) {
        lone = i;
        if (!unknown) from = i;
      }
      if (history_.status(op) == Status::ok)
        answered = std::max(answered, history_.response(op));
      else
        unknown = true;
    }
    if (lone > from && keep_unused(operations.first(lone))) from = lone;
    for (const OpId op : operations.subspan(from)) needed_[index(op)] = true;
  }

  /// Keeps the unknown operations that may still take effect, if that is known of each: one whose value was found has taken effect, if
  /// nobody else wrote that value.
  bool keep_unused(std::span<const OpId> operations) {
    std::map<ValueId, int> writers;
    std::set<ValueId> found, perhaps_found;
    for (const OpId op : operations) {
      const std::optional<ValueId> value = found_by(history_, op);
      if (!value && history_.kind(op) == Kind::cas) return false;  // it found what may be an unknown operation's
      if (value) (history_.status(op) == Status::ok ? found : perhaps_found).insert(*value);
      if (const std::optional<ValueId> written = written_by(history_, op)) ++writers[*written];
    }
    std::vector<OpId> unused;
    for (const OpId op : operations) {
      if (history_.status(op) == Status::ok) continue;
      const ValueId value = history_.value(op);
      const bool alone = writers[value] == 1 && value != history_.initial(history_.key(op));
      if (perhaps_found.contains(value) || (found.contains(value) && !alone)) return false;
      if (!found.contains(value)) unused.push_back(op);
    }
    for (const OpId op : unused) needed_[index(op)] = true;
    return true;
  }

  const History& history_;
  const std::vector<bool>& open_;
  std::vector<bool>& needed_;
  Time bound_;
  std::vector<Cluster> clusters_;
};

}  // namespace

std::vector<bool> needed_later(const History& history, const std::vector<bool>& open, Time horizon) {
  std::vector<std::size_t> ends(history.key_count() + 1, 0);
  for (std::size_t i = 0; i < history.size(); ++i) ++ends[index(history.key(id_at<OpId>(i))) + 1];
  for (std::size_t key = 1; key < ends.size(); ++key) ends[key] += ends[key - 1];
  std::vector<std::size_t> next(ends.begin(), ends.end() - 1);
  std::vector<OpId> by_key(history.size());
  for (std::size_t i = 0; i < history.size(); ++i) by_key[next[index(history.key(id_at<OpId>(i)))]++] = id_at<OpId>(i);
  std::vector<bool> needed(history.size(), false);
  for (std::size_t key = 0; key + 1 < ends.size(); ++key) {
    KeyPast(history, open, horizon, needed).keep_needed(std::span(by_key).subspan(ends[key], ends[key + 1] - ends[key]));
  }
  return needed;
}

}  // namespace clio::watch
