// A lazy replica receives a write only when a read needs it. That write may then overwrite one that the real replica received later and
// still holds. Reordering the arrivals mends this: the overwriting write moves to an earlier place, and so does what it depends on.
//
// The new order is built from the back, as in process_order.cpp, but only until it meets the old one. Tested by
// tests/checker/causal/guess_test.cpp.

#include "checker/engines/causal/arrivals.hpp"

#include <algorithm>

namespace clio::causal {
namespace {

class ArrivalOrder {
 public:
  ArrivalOrder(const BaseRelations& relations, Replication replication, const Sources& sources, OpId read)
      : relations_(relations), history_(relations.history()), replication_(replication), sources_(sources), read_(read) {}

  /// An order in which `write` is the last of its key, or an empty one.
  std::vector<OpId> ending_with(OpId write, std::span<const OpId> arrivals, std::size_t& steps) {
    constexpr std::size_t kDeferredMax = 100;
    std::vector<OpId> placed;
    std::vector<OpId> deferred;
    wanted_ = {{.key = history_.key(write), .write = write}};
    bool passed = false;
    for (const OpId arrival : arrivals) {
      passed = passed || arrival == write;
      deferred.push_back(arrival);
      for (auto op = deferred.end() - 1; op != deferred.end(); ++steps) {
        const auto wanted = std::ranges::find_if(wanted_, [&](const Wanted& one) { return one.key == history_.key(*op); });
        const bool matters = wanted != wanted_.end() && (relations_.writes(*op) || is_own_read(*op));
        const bool disturbs = matters && wanted->write != (relations_.writes(*op) ? *op : sources_[index(*op)]);
        if (disturbs || std::any_of(deferred.begin(), op, [&](OpId later) { return depends_on(later, *op); })) {
          ++op;
          continue;
        }
        if (matters) wanted_.erase(wanted);
        if (is_own_read(*op)) wanted_.push_back({.key = history_.key(*op), .write = sources_[index(*op)]});
        placed.push_back(*op);
        op = deferred.erase(op);
        if (matters && relations_.writes(placed.back())) op = deferred.begin();  // other writes of the key may follow now
      }
      if (passed && deferred.empty()) return placed;
      if (deferred.size() > kDeferredMax) break;
    }
    return {};
  }

 private:
  /// A placed read returns this write, so no other write of the key may be placed before it is.
  struct Wanted {
    KeyId key;
    OpId write;
  };

  [[nodiscard]] bool is_own_read(OpId op) const { return history_.process(op) == history_.process(read_) && sources_[index(op)] != kNoOp; }
  [[nodiscard]] bool depends_on(OpId later, OpId op) const {
    if (history_.process(later) == history_.process(op)) return true;
    return sources_[index(later)] == op && (replication_ == Replication::causal || is_own_read(later));
  }

  const BaseRelations& relations_;
  const History& history_;
  Replication replication_;
  const Sources& sources_;
  OpId read_;
  std::vector<Wanted> wanted_;
};

}  // namespace

std::vector<OpId> reorder_arrivals(const Candidates& candidates, Replication replication, const Sources& sources, OpId read,
                                   std::span<const OpId> arrivals, std::size_t& steps) {
  const BaseRelations& relations = candidates.relations();
  const History& history = relations.history();
  std::vector<ProcessId> writers;  // only the last write of a session can become the last of all
  for (const OpId op : arrivals) {
    if (history.key(op) != history.key(read) || !relations.writes(op)) continue;
    if (std::ranges::contains(writers, history.process(op))) continue;
    if (candidates.fits(read, op)) {
      std::vector<OpId> order = ArrivalOrder(relations, replication, sources, read).ending_with(op, arrivals, steps);
      if (!order.empty()) return order;
    }
    writers.push_back(history.process(op));
  }
  return {};
}

}  // namespace clio::causal
