// Builds the order of one process from a graph of what must come before what.
//
// The graph has the row's base. Where the row names what a read must see, it also has an edge from each such write to the read's source.
// The view holds what the process's operations reach backwards, and is built from its end: an operation is placed once all that must
// follow it is placed. In a serial view a read locks its key until its source is placed, and other writes of the key wait meanwhile.
// Placing anything but a read never does harm, so reads wait longest. They form a chain, so if the walk gets stuck there is no order
// (the argument is in engines/causal/process_order.cpp).
//
// Tested by tests/checker/evidence/views_test.cpp and tests/analysis/certificate/lagging_test.cpp.
#include "checker/witnesses/view_builder.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <queue>
#include <span>
#include <utility>

#include "checker/budget/limit_reached.hpp"
#include "checker/history/parts.hpp"
#include "checker/support/assert.hpp"

namespace clio {
namespace {

/// By operation: the last ok one before it in its session.
std::vector<OpId> previous_operations(const BaseRelations& relations) {
  std::vector<OpId> previous(relations.history().size(), kNoOp);
  for (std::size_t p = 0; p < relations.session_count(); ++p) {
    OpId last = kNoOp;
    for (const OpId op : relations.session(id_at<ProcessId>(p))) {
      previous[index(op)] = last;
      if (!relations.optional(op)) last = op;
    }
  }
  return previous;
}

/// What all views of a history are built from.
struct ViewFacts {
  const BaseRelations& relations;
  const Model& model;
  const ViewWitness& witness;
  Budget& budget;
  std::vector<OpId> previous = previous_operations(relations);

  [[nodiscard]] OpId source(OpId op) const {
    return relations.reads(op) || model.unknown_cas == UnknownCas::found_expected ? witness.sources[index(op)] : kNoOp;
  }
};

/// The writes that the reads of one process must see. The set only grows along the session.
class WritesInSight {
 public:
  explicit WritesInSight(const ViewFacts& facts)
      : facts_(facts), history_(facts.relations.history()), seen_(history_.size()), walked_(history_.size()), keys_(history_.key_count()) {}

  /// Goes on to the next ok operation of the session.
  void advance_to(OpId op) {
    const Visibility sees = facts_.model.sees;
    const OpId source = facts_.source(op);
    if (sees == Visibility::session) return add(facts_.previous[index(op)]);
    if (sees == Visibility::read_then_session) return add(source);
    if (sees == Visibility::causal) open_.assign({facts_.previous[index(op)], source});
    if (sees != Visibility::causal && source != kNoOp) open_.assign({facts_.previous[index(source)]});
    while (!open_.empty()) {
      const OpId earlier = open_.back();
      open_.pop_back();
      if (earlier == kNoOp || walked_[index(earlier)]) continue;
      walked_[index(earlier)] = true;
      add(sees == Visibility::read_then_session_then_read ? facts_.source(earlier) : earlier);
      open_.push_back(facts_.previous[index(earlier)]);
      if (sees == Visibility::causal) open_.push_back(facts_.source(earlier));
    }
  }

  /// Calls `before(write)` for enough writes to put all that the read must see before its source.
  template <class Before>
  void order_before(OpId read, OpId source, Before before) {
    Key& key = keys_[index(history_.key(read))];
    const bool sees_itself = seen_[index(read)];  // a cas; it need not precede its source, so it cannot stand for older writes
    for (const OpId write : sees_itself ? key.all : key.newest) {
      if (write != source && write != read) before(write);
    }
    if (!sees_itself && seen_[index(source)]) key.newest.assign({source});
  }

 private:
  struct Key {
    std::vector<OpId> all;
    std::vector<OpId> newest;  // each other write has to precede one of these
  };

  void add(OpId write) {
    if (write == kNoOp || !facts_.relations.writes(write) || seen_[index(write)]) return;
    stop_if_spent(&facts_.budget);
    seen_[index(write)] = true;
    Key& key = keys_[index(history_.key(write))];
    key.all.push_back(write);
    const auto later = [&](OpId other) { return facts_.relations.session_ordered(write, other); };
    if (std::ranges::any_of(key.newest, later)) return;
    std::erase_if(key.newest, [&](OpId other) { return facts_.relations.session_ordered(other, write); });
    key.newest.push_back(write);
  }

  const ViewFacts& facts_;
  const History& history_;
  std::vector<bool> seen_, walked_;
  std::vector<Key> keys_;
  std::vector<OpId> open_;
};

/// One attempt at the order of a view whose process, form and reads are given.
class ViewWalk {
 public:
  ViewWalk(const ViewFacts& facts, const ProcessView& view)
      : facts_(facts),
        history_(facts.relations.history()),
        view_(view),
        first_edge_(history_.size(), kNoEdge),
        followers_(history_.size()),
        reached_(history_.size()),
        locks_(history_.key_count()) {}

  /// The order holds the ok operations among `ends` and their past.
  std::optional<std::vector<OpId>> order(std::span<const OpId> ends) && {
    if (facts_.model.sees != Visibility::arbitrated_before) add_edges_of_sight();
    reach_past(ends);
    add_agreed_order();
    for (const OpId op : past_) {
      if (followers_[index(op)] == 0) offer(op);
    }
    while (!ready_.empty() || ready_read_ != kNoOp) {
      stop_if_spent(&facts_.budget);
      const OpId op = ready_.empty() ? std::exchange(ready_read_, kNoOp) : ready_.top().second;
      if (!ready_.empty()) ready_.pop();
      place(op);
    }
    if (order_.size() < past_.size()) return std::nullopt;
    std::erase_if(order_, [&](OpId op) { return !facts_.relations.writes(op) && !own_read(op); });
    return std::vector<OpId>(order_.rbegin(), order_.rend());
  }

 private:
  static constexpr std::uint32_t kNoEdge = ~std::uint32_t{0};
  struct Earlier {
    OpId op;
    std::uint32_t next;  // edge into the same operation
  };
  struct Lock {
    bool held = false;
    OpId source = kNoOp;  // for which it waits; kNoOp: the initial value
    std::vector<OpId> waiting;
  };

  [[nodiscard]] bool own_read(OpId op) const { return view_.serial && facts_.relations.reads(op) && history_.process(op) == view_.process; }

  void add_edge(OpId earlier, OpId later) {
    stop_if_spent(&facts_.budget);
    edges_.push_back({earlier, first_edge_[index(later)]});
    first_edge_[index(later)] = static_cast<std::uint32_t>(edges_.size() - 1);
  }

  template <class Visit>
  void each_earlier(OpId op, Visit visit) const {
    if (facts_.previous[index(op)] != kNoOp) visit(facts_.previous[index(op)]);
    if (facts_.source(op) != kNoOp && (facts_.model.extends == Base::causal || own_read(op))) visit(facts_.source(op));
    for (std::uint32_t edge = first_edge_[index(op)]; edge != kNoEdge; edge = edges_[edge].next) visit(edges_[edge].op);
  }

  void add_edges_of_sight() {
    WritesInSight sight(facts_);
    auto read = view_.reads.begin();
    for (const OpId op : facts_.relations.session(view_.process)) {
      if (read == view_.reads.end()) break;
      if (facts_.relations.optional(op)) continue;
      sight.advance_to(op);
      if (op != *read) continue;
      ++read;
      const OpId source = facts_.source(op);
      if (source != kNoOp) sight.order_before(op, source, [&](OpId write) { add_edge(write, source); });
    }
  }

  void reach_past(std::span<const OpId> ends) {
    const auto reach = [&](OpId op) {
      if (op == kNoOp || reached_[index(op)]) return;
      reached_[index(op)] = true;
      past_.push_back(op);
    };
    for (const OpId op : ends) {
      if (history_.status(op) != Status::ok) continue;
      reach(op);
      reach(facts_.source(op));
    }
    for (std::size_t done = 0; done < past_.size();) {  // it grows meanwhile
      each_earlier(past_[done++], [&](OpId earlier) {
        ++followers_[index(earlier)];
        reach(earlier);
      });
    }
  }

  void add_agreed_order() {
    OpId last = kNoOp;
    for (const OpId write : facts_.witness.agreed) {
      if (!reached_[index(write)]) continue;
      if (last != kNoOp) {
        add_edge(last, write);
        ++followers_[index(last)];
      }
      last = write;
    }
  }

  void offer(OpId op) {
    if (own_read(op)) {
      ready_read_ = op;
    } else {
      ready_.emplace(history_.timed() ? history_.call(op) : 0, op);
    }
  }

  /// Places the operation, or lets it wait for its key.
  void place(OpId op) {
    Lock& lock = locks_[index(history_.key(op))];
    const bool writes = facts_.relations.writes(op);
    if (lock.held && (writes ? lock.source != op : own_read(op) && lock.source != facts_.source(op))) return lock.waiting.push_back(op);
    order_.push_back(op);
    if (lock.held && writes) {
      lock.held = false;
      for (const OpId waiting : lock.waiting) offer(waiting);
      lock.waiting.clear();
    }
    if (own_read(op)) {
      lock.held = true;
      lock.source = facts_.source(op);
    }
    each_earlier(op, [&](OpId earlier) {
      if (--followers_[index(earlier)] == 0) offer(earlier);
    });
  }

  const ViewFacts& facts_;
  const History& history_;
  const ProcessView& view_;
  std::vector<Earlier> edges_;
  std::vector<std::uint32_t> first_edge_;
  std::vector<std::uint32_t> followers_;  // by operation: those that are not placed yet
  std::vector<bool> reached_;
  std::vector<Lock> locks_;
  std::vector<OpId> past_, order_;
  std::priority_queue<std::pair<Time, OpId>> ready_;  // the latest first, so that free choices follow the picture
  OpId ready_read_ = kNoOp;
};

}  // namespace

std::vector<ProcessView> build_views(const BaseRelations& relations, const Model& model, const ViewWitness& witness,
                                     std::size_t attempts_max, Budget& budget) {
  const ViewFacts facts{relations, model, witness, budget};
  std::vector<ProcessView> wanted;
  for (std::size_t p = 0; p < relations.session_count(); ++p) {
    ProcessView view{.process = id_at<ProcessId>(p), .order = {}, .reads = {}};
    const std::span<const OpId> session = relations.session(view.process);
    std::ranges::copy_if(session, std::back_inserter(view.reads), [&](OpId op) { return relations.reads(op); });
    if (std::ranges::any_of(session, [&](OpId op) { return !relations.optional(op); })) wanted.push_back(std::move(view));
  }
  if (wanted.size() > attempts_max) return {};
  std::size_t attempts = 0;
  const auto ordered = [&](ProcessView& view) {
    ++attempts;
    stop_if_spent_now(&budget);
    std::optional<std::vector<OpId>> order =
        ViewWalk(facts, view).order(view.serial ? relations.session(view.process) : std::span<const OpId>(view.reads));
    if (!order) return false;
    view.order = *std::move(order);
    return true;
  };
  std::vector<ProcessView> views;
  for (ProcessView& view : wanted) {
    if (ordered(view)) {
      views.push_back(std::move(view));
      continue;
    }
    CLIO_ASSERT(!view.reads.empty());
    view.serial = false;
    for (std::span<const OpId> left = view.reads; !left.empty(); left = left.subspan(views.back().reads.size())) {
      ProcessView longest;  // found by bisection
      for (std::size_t count = left.size(), too_many = count + 1; count > longest.reads.size();
           count = (longest.reads.size() + too_many) / 2) {
        if (attempts >= attempts_max) return {};
        const std::span<const OpId> reads = left.first(count);
        ProcessView stretch{.process = view.process, .serial = false, .order = {}, .reads = {reads.begin(), reads.end()}};
        if (ordered(stretch)) {
          longest = std::move(stretch);
        } else {
          too_many = count;
        }
      }
      CLIO_ASSERT(!longest.reads.empty());
      views.push_back(std::move(longest));
    }
  }
  return views;
}

std::optional<std::vector<OpId>> complete_order(const BaseRelations& relations, const Model& model, const ViewWitness& witness,
                                                ProcessId process, Budget& budget) {
  const ViewFacts facts{relations, model, witness, budget};
  const ProcessView view{.process = process, .order = {}, .reads = {}};
  return ViewWalk(facts, view).order(all_operations(relations.history()));
}

}  // namespace clio
