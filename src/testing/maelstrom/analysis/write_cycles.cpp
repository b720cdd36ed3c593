// A read of a register shows one write and no order, so Adya's definition alone never proves G0: some order of versions always avoids it.
// Two facts about real stores order the writes all the same.
//
// 1. A transaction that reads a value and then writes the key overwrites that value. Maelstrom assumes this too, but only for some reads.
//
// 2. A node's copy of a key moves forward. If a node has shown or acknowledged U's write of a key, and a later read there returns T's, then
//    T overwrote U on that node. Nodes are never compared, because replicas may apply transactions in different orders. A node whose copy
//    of any key goes back is left out: it serves stale reads, or has lost its state. A replica may also apply a transaction again when a
//    message is repeated, and no read need show that. So with several nodes, one transaction must read the mixed state. A store that
//    applies whole transactions never has that state, and with last-writer-wins by transaction both keys have the same order.
//
// Tested by tests/testing/maelstrom/analysis_transactions_test.cpp, also against models of correct stores.
#include "src/testing/maelstrom/analysis/write_cycles.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "checker/support/sort_and_unique.hpp"

namespace clio::maelstrom::judging {
namespace {

/// Who wrote what, and where an operation stands in its transaction.
class RegisterWrites {
 public:
  explicit RegisterWrites(const History& history) : history_(history) {
    for (std::size_t i = 0; i < history.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (history.kind(op) == Kind::write && history.status(op) != Status::fail)
        writes_.emplace(packed(history.key(op), history.value(op)), op);
    }
  }

  [[nodiscard]] bool is_ok_read(OpId op) const { return history_.kind(op) == Kind::read && history_.status(op) == Status::ok; }
  /// The write of another transaction that an ok read returned, or kNoOp.
  [[nodiscard]] OpId source_of(OpId read) const {
    const auto found = is_ok_read(read) ? writes_.find(packed(history_.key(read), history_.value(read))) : writes_.end();
    return found == writes_.end() || history_.transaction(found->second) == history_.transaction(read) ? kNoOp : found->second;
  }
  /// The last write of `key` in the transaction of `op`, or kNoOp.
  [[nodiscard]] OpId last_write(OpId op, KeyId key) const {
    for (std::size_t i = end_of(op); i-- > begin_of(op);) {
      if (history_.kind(id_at<OpId>(i)) == Kind::write && history_.key(id_at<OpId>(i)) == key) return id_at<OpId>(i);
    }
    return kNoOp;
  }
  [[nodiscard]] bool is_last_write(OpId op) const { return op != kNoOp && last_write(op, history_.key(op)) == op; }
  /// Whether an earlier step of its transaction is of this kind and on the same key.
  [[nodiscard]] bool follows(OpId op, Kind kind) const {
    for (std::size_t i = begin_of(op); i < index(op); ++i) {
      if (history_.kind(id_at<OpId>(i)) == kind && history_.key(id_at<OpId>(i)) == history_.key(op)) return true;
    }
    return false;
  }
  [[nodiscard]] std::size_t begin_of(OpId op) const { return index(history_.first_of(history_.transaction(op))); }
  [[nodiscard]] std::size_t end_of(OpId op) const { return begin_of(op) + history_.length_of(history_.transaction(op)); }

 private:
  const History& history_;
  std::unordered_map<std::uint64_t, OpId> writes_;
};

/// `later` overwrote `earlier`, as `read` shows.
struct Overwrite {
  OpId earlier, later, read;
};

Counterexample write_cycle_of(const History& history, const std::vector<Overwrite>& cycle) {
  Counterexample found{.anomaly = Anomaly::dirty_write, .phenomenon = Phenomenon::g0};
  const auto line = [&](OpId op) { return "line " + std::to_string(history.line(op)); };
  const auto value = [&](OpId op) { return history.value_at(history.value(op)).to_json(); };
  for (const Overwrite& step : cycle) {
    std::string because = "For key " + history.key_name(history.key(step.later)).to_json() + ", the transaction in " + line(step.later) +
                          " overwrote the value " + value(step.earlier) + " (written in " + line(step.earlier) + ") with " +
                          value(step.later);
    because += history.value(step.read) == history.value(step.earlier)
                   ? " after reading it"
                   : ". This order follows from the read in " + line(step.read) + ", which returned " + value(step.later) +
                         " from a node that had stored " + value(step.earlier) + " earlier";
    found.explanation.append(because).append(". ");
    found.cycle.push_back(
        {.from = step.earlier, .to = step.later, .relation = Relation::write_order, .key = history.key(step.later), .because = because});
    found.operations.insert(found.operations.end(), {step.earlier, step.later, step.read});
  }
  found.explanation += "So these transactions overwrite each other's writes in a cycle.";
  sort_and_unique(found.operations);
  found.shown = found.operations;
  found.blamed = cycle.back().later;
  found.degraded = "not validated: the order of the writes is inferred from the reads";
  return found;
}

/// The shortest cycle through `start`, along the overwrites that each transaction made. Precondition: there is one.
std::vector<Overwrite> shortest_overwrite_cycle(const History& history, const std::vector<std::vector<Overwrite>>& made_by,
                                                std::size_t start) {
  std::vector<const Overwrite*> reached_by(made_by.size());
  std::vector<std::size_t> queue{start};
  for (std::size_t next = 0; reached_by[start] == nullptr; ++next) {
    for (const Overwrite& step : made_by[queue[next]]) {
      const std::size_t earlier = index(history.transaction(step.earlier));
      if (reached_by[earlier] != nullptr) continue;
      reached_by[earlier] = &step;
      queue.push_back(earlier);
    }
  }
  std::vector<Overwrite> cycle{*reached_by[start]};
  while (index(history.transaction(cycle.back().later)) != start)
    cycle.push_back(*reached_by[index(history.transaction(cycle.back().later))]);
  return cycle;
}

/// When the copies of the nodes held which versions. A version is a transaction's last write of a key, or kNoOp for the initial state.
class NodeCopies {
 public:
  NodeCopies(const History& history, const RegisterWrites& writes, const std::vector<std::size_t>& node_of)
      : history_(history), node_of_(node_of) {
    for (std::size_t i = 0; i < history.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (history.status(op) != Status::ok) continue;
      if (writes.is_last_write(op)) note(op, op);
      if (history.kind(op) != Kind::read || writes.follows(op, Kind::write)) continue;
      if (const OpId source = writes.source_of(op); writes.is_last_write(source) || history.value(op) == kNull) note(op, source);
    }
    std::map<std::pair<std::size_t, KeyId>, std::vector<Stay>> by_copy;
    for (const auto& [place, stay] : stays_) by_copy[{std::get<0>(place), std::get<1>(place)}].push_back(stay);
    for (auto& [copy, stays] : by_copy) {
      if (goes_back(stays)) unsteady_.push_back(copy.first);
    }
  }

  [[nodiscard]] std::size_t node(OpId op) const { return node_of_[index(history_.process(op))]; }
  [[nodiscard]] bool steady(std::size_t node) const { return !std::ranges::binary_search(unsteady_, node); }
  /// Whether the node of `read` had held `version` before the read began.
  [[nodiscard]] bool held_before(OpId version, OpId read) const {
    const auto found = stays_.find({node(read), history_.key(version), version});
    return found != stays_.end() && found->second.since < history_.call(read);
  }
  /// The read of `version` on this node that began last, or kNoOp.
  [[nodiscard]] OpId last_read(std::size_t node, OpId version) const {
    const auto found = stays_.find({node, history_.key(version), version});
    return found == stays_.end() ? kNoOp : found->second.last_read;
  }

 private:
  struct Stay {
    Time since = kNever;  ///< the version had arrived by then
    Time until = 0;       ///< it was the newest at some time after this
    OpId last_read = kNoOp;
  };

  void note(OpId op, OpId version) {
    Stay& stay = stays_[{node(op), history_.key(op), version}];
    stay.since = version == kNoOp ? 0 : std::min(stay.since, history_.response(op));
    stay.until = std::max(stay.until, history_.call(op));
    if (op != version && (stay.last_read == kNoOp || history_.call(stay.last_read) < history_.call(op))) stay.last_read = op;
  }

  /// Whether each of two versions was the newest after the other had arrived.
  static bool goes_back(std::vector<Stay>& stays) {
    std::ranges::sort(stays, [](const Stay& a, const Stay& b) { return a.since < b.since; });
    std::vector<Time> latest{0};  // the greatest `until` of the first i
    for (auto stay = stays.begin(); stay != stays.end(); ++stay) {
      const auto before = std::partition_point(stays.begin(), stay, [&](const Stay& other) { return other.since < stay->until; });
      if (latest[static_cast<std::size_t>(before - stays.begin())] > stay->since) return true;
      latest.push_back(std::max(latest.back(), stay->until));
    }
    return false;
  }

  const History& history_;
  const std::vector<std::size_t>& node_of_;
  std::map<std::tuple<std::size_t, KeyId, OpId>, Stay> stays_;
  std::vector<std::size_t> unsteady_;  ///< sorted
};

}  // namespace

std::optional<Counterexample> mutual_overwrites(const History& history, ReadsThatOrder reads) {
  const RegisterWrites writes(history);
  std::vector<std::vector<Overwrite>> made_by(history.transaction_count());
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId read = id_at<OpId>(i), source = writes.source_of(read);
    const OpId own = source == kNoOp ? kNoOp : writes.last_write(read, history.key(read));
    if (own == kNoOp || own < read) continue;
    if (reads == ReadsThatOrder::as_in_elle && (!writes.is_last_write(source) || history.status(source) != Status::ok ||
                                                writes.follows(read, Kind::read) || writes.follows(read, Kind::write)))
      continue;
    made_by[index(history.transaction(read))].push_back({.earlier = source, .later = own, .read = read});
  }
  enum class Visit : std::uint8_t { not_yet, on_path, done };
  std::vector<Visit> visits(made_by.size());
  std::vector<std::pair<std::size_t, std::size_t>> path;  // transactions, each with its next overwrite
  for (std::size_t root = 0; root < made_by.size(); ++root) {
    if (visits[root] == Visit::not_yet) path.emplace_back(root, 0);
    while (!path.empty()) {
      const auto [txn, next] = path.back();
      visits[txn] = next == made_by[txn].size() ? Visit::done : Visit::on_path;
      if (visits[txn] == Visit::done) {
        path.pop_back();
        continue;
      }
      ++path.back().second;
      const std::size_t earlier = index(history.transaction(made_by[txn][next].earlier));
      if (visits[earlier] == Visit::on_path) return write_cycle_of(history, shortest_overwrite_cycle(history, made_by, earlier));
      if (visits[earlier] == Visit::not_yet) path.emplace_back(earlier, 0);
    }
  }
  return std::nullopt;
}

std::optional<Counterexample> mixed_writes(const History& history, const std::vector<std::size_t>& node_of, bool one_copy) {
  const RegisterWrites writes(history);
  const NodeCopies copies(history, writes, node_of);
  const auto version_read_by = [&](OpId read) {
    const OpId source = writes.source_of(read);
    return writes.is_last_write(source) && !writes.follows(read, Kind::write) ? source : kNoOp;
  };
  // `read` returned a version of one transaction, and `other_read` a version of another key by another one.
  const auto cycle_shown_by = [&](OpId read, OpId other_read) -> std::optional<Counterexample> {
    const OpId kept = version_read_by(read), other_kept = version_read_by(other_read);
    if (kept == kNoOp || other_kept == kNoOp || history.key(kept) == history.key(other_kept) ||
        history.transaction(kept) == history.transaction(other_kept))
      return std::nullopt;
    const OpId lost = writes.last_write(other_kept, history.key(kept)), other_lost = writes.last_write(kept, history.key(other_kept));
    if (lost == kNoOp || other_lost == kNoOp || !copies.held_before(lost, read) || !copies.held_before(other_lost, other_read))
      return std::nullopt;
    return write_cycle_of(history, {{lost, kept, read}, {other_lost, other_kept, other_read}});
  };
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.status(op) != Status::ok || !copies.steady(copies.node(op))) continue;
    for (std::size_t j = i + 1; history.kind(op) == Kind::read && j < writes.end_of(op); ++j) {
      if (std::optional<Counterexample> cycle = cycle_shown_by(op, id_at<OpId>(j))) return cycle;
    }
    // On one steady copy, only transactions that overlap in time can be mixed. They stand in the order of their calls.
    const OpId read = one_copy && writes.is_last_write(op) ? copies.last_read(copies.node(op), op) : kNoOp;
    for (std::size_t j = writes.end_of(op); read != kNoOp && j < history.size() && history.call(id_at<OpId>(j)) <= history.response(op);
         ++j) {
      const OpId other_read = copies.last_read(copies.node(op), id_at<OpId>(j));
      if (std::optional<Counterexample> cycle = other_read == kNoOp ? std::nullopt : cycle_shown_by(read, other_read)) return cycle;
    }
  }
  return std::nullopt;
}

}  // namespace clio::maelstrom::judging
