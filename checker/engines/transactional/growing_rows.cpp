// Rows on sets that only grow, without treating a read as one register read for each element.
//
// Each element has one add, so sources are given and there is no write order to choose. Two things remain to check.
// - A read shows every add of its key that it must see. What a session must see only grows, and it comes from prefixes of other sessions.
//   So one walk for each session marks these adds, and a read is right if it shows as many marked adds as its key has.
// - The row's order exists. For causal-convergent, so ∪ wr has to be acyclic. For serializable a read also precedes the adds that it
//   missed. The reads of a key then form a chain by inclusion, so a few edges for each read and add stand for all of these.
//
// Plain lists are judged in the same way, except for serializable. Their reads show orders too: the order of causal-convergent has to keep
// these, and two session guarantees ask for some of them (misplaced_appends.cpp).
//
// Tested by tests/oracle/growing_sets_test.cpp and tests/oracle/transaction_agreement_test.cpp.

#include <algorithm>
#include <optional>
#include <utility>

#include "checker/budget/reservation.hpp"
#include "checker/engines/transactional/growing_sets.hpp"
#include "checker/graph/graph.hpp"

namespace clio::transactional {
namespace {

constexpr const char* kGrowingSets = "growing sets";

/// Marks the adds that a session must see, and finds the first read that misses one.
class MustSee {
 public:
  MustSee(const GrowingSets& sets, Visibility sees)
      : sets_(sets),
        relations_(sets.relations()),
        history_(relations_.history()),
        sees_(sees),
        marks_(history_.size()),
        passed_for_(history_.size()),
        passed_(relations_.session_count()),
        marked_on_(history_.key_count()) {}

  /// The read, the add that it missed, and the operations by which it had to see it; or a read and the later add of its session that it
  /// shows. Empty if the session has neither, or the budget is spent.
  std::vector<OpId> first_miss(ProcessId process, Budget& budget) {
    forget();
    std::span<const OpId> session = relations_.session(process);
    while (!session.empty() && sets_.adds(session.back())) session = session.first(session.size() - 1);
    for (const OpId op : session) {
      if (sets_.adds(op)) {
        if (by(Visibility::session) && !relations_.optional(op)) mark(op, op);
        continue;
      }
      if (budget.spent()) break;
      for (const OpId add : sets_.newly_shown(op)) {
        if (relations_.session_ordered(op, add)) return {op, add};
        if (by(Visibility::read_then_session)) mark(add, op);
        if (by(Visibility::session_then_read) || by(Visibility::read_then_session_then_read)) open_.push_back({add, op});
      }
      while (!open_.empty()) {
        const Sighting sighting = open_.back();
        open_.pop_back();
        pass_what_precedes(sighting);
      }
      if (const OpId add = missed_by(op); add != kNoOp) return why_seen(add, op);
    }
    return {};
  }

 private:
  struct Sighting {
    OpId add = kNoOp, read = kNoOp;
  };
  struct Mark {
    OpId through = kNoOp;  // the add itself, or a read that shows it; kNoOp: the add is not marked
    bool own = false;      // `through` is marked as an operation of the session itself
  };

  /// The causal past includes what each session guarantee sees.
  [[nodiscard]] bool by(Visibility way) const { return sees_ == way || sees_ == Visibility::causal; }

  void forget() {
    for (const OpId add : marked_) {
      marks_[index(add)] = {};
      marked_on_[index(history_.key(add))] = 0;
    }
    for (const ProcessId process : entered_) passed_[index(process)] = 0;
    marked_.clear();
    entered_.clear();
  }

  bool mark(OpId add, OpId through, bool own = true) {
    if (marks_[index(add)].through != kNoOp) return false;
    marks_[index(add)] = {through, own};
    marked_.push_back(add);
    ++marked_on_[index(history_.key(add))];
    return true;
  }

  /// Marks what the session of a sighted add had written or read before it.
  void pass_what_precedes(Sighting sighting) {
    const ProcessId process = history_.process(sighting.add);
    std::uint32_t& passed = passed_[index(process)];
    if (passed == 0) entered_.push_back(process);
    for (; passed < relations_.position(sighting.add); ++passed) {
      const OpId op = relations_.session(process)[passed];
      if (relations_.optional(op)) continue;
      passed_for_[index(op)] = sighting;
      if (sets_.adds(op) && by(Visibility::session_then_read)) mark(op, op, false);
      if (!by(Visibility::read_then_session_then_read)) continue;
      for (const OpId add : sets_.newly_shown(op)) {
        if (mark(add, op, false) && sees_ == Visibility::causal) open_.push_back({add, op});
      }
    }
  }

  [[nodiscard]] OpId missed_by(OpId read) const {
    const auto marked = [&](OpId add) { return marks_[index(add)].through != kNoOp; };
    const KeyId key = history_.key(read);
    if (sets_.is_ambiguous(read)) return kNoOp;
    if (history_.kind(read) == Kind::contains) {
      const OpId add = sets_.add_of(key, history_.value(read));
      return !history_.success(read) && add != kNoOp && marked(add) ? add : kNoOp;
    }
    const std::span<const OpId> shown = sets_.shown(read);
    if (static_cast<std::size_t>(std::count_if(shown.begin(), shown.end(), marked)) == marked_on_[index(key)]) return kNoOp;
    std::vector<bool> is_shown(history_.size());
    for (const OpId add : shown) is_shown[index(add)] = true;
    return *std::ranges::find_if(marked_, [&](OpId add) { return history_.key(add) == key && !is_shown[index(add)]; });
  }

  [[nodiscard]] std::vector<OpId> why_seen(OpId add, OpId read) const {
    OpId at = marks_[index(add)].through;
    std::vector<OpId> operations{add, read, at};
    for (bool own = marks_[index(add)].own; !own; own = history_.process(at) == history_.process(read)) {
      operations.push_back(passed_for_[index(at)].add);
      at = passed_for_[index(at)].read;
      operations.push_back(at);
    }
    return operations;
  }

  const GrowingSets& sets_;
  const BaseRelations& relations_;
  const History& history_;
  Visibility sees_;
  std::vector<Mark> marks_;               // by add
  std::vector<Sighting> passed_for_;      // by operation: the later add of its session that was sighted
  std::vector<std::uint32_t> passed_;     // by session: the length of the prefix that was passed
  std::vector<std::uint32_t> marked_on_;  // by key
  std::vector<OpId> marked_;
  std::vector<ProcessId> entered_;
  std::vector<Sighting> open_;
};

/// What an order of the effective operations has to extend. Operations are the first vertices.
class GrowingOrder {
 public:
  explicit GrowingOrder(const GrowingSets& sets)
      : sets_(sets), relations_(sets.relations()), history_(relations_.history()), vertices_(static_cast<graph::Vertex>(history_.size())) {
    for (std::size_t p = 0; p < relations_.session_count(); ++p) {
      OpId before = kNoOp;
      for (const OpId op : relations_.session(id_at<ProcessId>(p))) {
        if (before != kNoOp && sets.effective(op)) edges_.push_back({vertex(before), vertex(op), kInSession});
        if (!relations_.optional(op)) before = op;
      }
    }
  }

  /// Session order stands in for an edge from an ok add if the read has one from a later add of the same session.
  void add_reads_from() {
    std::vector<std::uint32_t> latest(relations_.session_count());  // by session: a position
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const std::span<const OpId> adds = sets_.newly_shown(id_at<OpId>(i));
      const auto of_session = [&](OpId add) -> std::uint32_t& { return latest[index(history_.process(add))]; };
      for (const OpId add : adds) of_session(add) = 0;
      for (const OpId add : adds) of_session(add) = std::max(of_session(add), relations_.position(add));
      for (const OpId add : adds) {
        if (relations_.optional(add) || relations_.position(add) == of_session(add))
          edges_.push_back({vertex(add), vertex(id_at<OpId>(i))});
      }
    }
  }

  /// Lists: each append comes after the one that stands before it.
  void add_list_orders() {
    std::vector<OpId> previous(history_.size(), kNoOp);  // by append: in the last list that showed it
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (sets_.shown(id_at<OpId>(i)).size() < 2) continue;
      const std::vector<OpId> list = sets_.shown_in_order(id_at<OpId>(i));
      for (std::size_t at = 1; at < list.size(); ++at) {
        if (std::exchange(previous[index(list[at])], list[at - 1]) != list[at - 1])
          edges_.push_back({vertex(list[at - 1]), vertex(list[at]), kOfRead + static_cast<std::uint32_t>(i)});
      }
    }
  }

  /// Puts each read of the key after the adds that it shows and before the others. Returns two reads that each show an add that the other
  /// one missed, if there are some.
  std::vector<OpId> add_serial_edges(KeyId key, std::vector<bool>& placed) {
    std::vector<OpId> reads;
    for (const OpId op : relations_.on_key(key)) {
      if (history_.kind(op) == Kind::read) reads.push_back(op);
      const OpId add = history_.kind(op) == Kind::contains ? sets_.add_of(key, history_.value(op)) : kNoOp;
      if (add == kNoOp || !sets_.effective(add)) continue;
      edges_.push_back(history_.success(op) ? graph::Edge{vertex(add), vertex(op)} : graph::Edge{vertex(op), vertex(add)});
    }
    std::ranges::stable_sort(reads, [&](OpId a, OpId b) { return sets_.shown(a).size() < sets_.shown(b).size(); });
    // The reads of one size lie between two vertices of their own, the last two so far.
    std::size_t size = 0;
    for (std::size_t i = 0; i < reads.size(); ++i) {
      const std::span<const OpId> shown = sets_.shown(reads[i]);
      const graph::Vertex after_smaller = vertices_ - 1;
      if (i == 0 || shown.size() > size) vertices_ += 2;
      const graph::Vertex before = vertices_ - 2, after = vertices_ - 1;
      if (i != 0 && shown.size() > size) edges_.insert(edges_.end(), {{before - 2, before}, {after - 2, after}});  // short cuts for cycles
      for (const OpId add : shown) {
        if (placed[index(add)]) continue;
        placed[index(add)] = true;
        ++size;
        if (i != 0) edges_.push_back({after_smaller, vertex(add)});
        edges_.push_back({vertex(add), before});
      }
      if (size != shown.size()) return {reads[i - 1], reads[i]};
      edges_.insert(edges_.end(), {{before, vertex(reads[i])}, {vertex(reads[i]), after}});
    }
    for (const OpId op : relations_.on_key(key)) {
      const bool never_read = history_.kind(op) == Kind::add && sets_.effective(op) && !placed[index(op)];
      if (never_read && !reads.empty()) edges_.push_back({vertices_ - 1, vertex(op)});
    }
    return {};
  }

  /// An order as the witness, or the operations of a cycle as the core.
  [[nodiscard]] Finding finding() const {
    std::vector<graph::Vertex> effective;
    for (graph::Vertex v = 0; v < history_.size(); ++v) {
      if (sets_.effective(id_at<OpId>(v))) effective.push_back(v);
    }
    std::vector<OpId> operations;
    if (const auto order = graph::topological_order(vertices_, effective, edges_)) {
      for (const graph::Vertex v : *order) {
        if (v < history_.size()) operations.push_back(id_at<OpId>(v));
      }
      return Finding::satisfied(kGrowingSets, std::move(operations));
    }
    for (const graph::Edge& edge : graph::Cycles(vertices_, edges_).shortest(kStartsMax)) {
      if (edge.label == kInSession) continue;  // only the ends of a stretch within a session are needed
      if (edge.label >= kOfRead) operations.push_back(id_at<OpId>(edge.label - kOfRead));
      for (const graph::Vertex v : {edge.from, edge.to}) {
        if (v < history_.size()) operations.push_back(id_at<OpId>(v));
      }
    }
    return Finding::violated(kGrowingSets, sets_.closed(std::move(operations)));
  }

 private:
  static constexpr std::uint32_t kInSession = 1, kOfRead = 2;  // labels; kOfRead and the id of a read: its list shows this order
  static constexpr std::size_t kStartsMax = 16;

  [[nodiscard]] static graph::Vertex vertex(OpId op) { return static_cast<graph::Vertex>(op); }

  const GrowingSets& sets_;
  const BaseRelations& relations_;
  const History& history_;
  graph::Vertex vertices_;
  graph::Edges edges_;
};

Finding serial_order_of(const GrowingSets& sets) {
  const History& history = sets.relations().history();
  GrowingOrder order(sets);
  std::vector<bool> placed(history.size());
  for (std::size_t k = 0; k < history.key_count(); ++k) {
    std::vector<OpId> fork = order.add_serial_edges(id_at<KeyId>(k), placed);
    if (!fork.empty()) return Finding::violated(kGrowingSets, sets.closed(std::move(fork)));
  }
  return order.finding();
}

Finding causal_order_of(const GrowingSets& sets) {
  GrowingOrder order(sets);
  order.add_reads_from();
  if (sets.relations().history().object() == Object::list) order.add_list_orders();
  return order.finding();
}

}  // namespace

bool decided_on_growing_sets(const Model& model) { return model == kSerializable || model.unit == Unit::either; }

Finding decide_growing_sets(const GrowingSets& sets, const Model& model, Budget& budget) {
  constexpr std::size_t kBytesAnOperation = 200;  // mostly the graph
  const BaseRelations& relations = sets.relations();
  budget.phase(kGrowingSets);
  const Reservation reservation(budget, sets.bytes() + kBytesAnOperation * relations.participant_count());
  if (budget.spent_now()) return Finding::unknown(kGrowingSets, budget.reason());
  if (sets.impossible_read() != kNoOp) return Finding::violated("values", sets.closed({sets.impossible_read()}));
  if (model == kSerializable) return serial_order_of(sets);
  Finding finding = model == kCausalConvergent ? causal_order_of(sets) : Finding::satisfied(kGrowingSets);
  if (finding.answer == Answer::violated) return finding;
  finding.sources_in_time = true;
  MustSee must_see(sets, model.sees);
  for (std::size_t p = 0; p < relations.session_count(); ++p) {
    std::vector<OpId> miss = must_see.first_miss(id_at<ProcessId>(p), budget);
    if (!miss.empty()) return Finding::violated(kGrowingSets, sets.closed(std::move(miss)));
    if (budget.spent()) return Finding::unknown(kGrowingSets, budget.reason());
  }
  if (relations.history().object() != Object::list || (model != kMonotonicWrites && model != kWritesFollowReads)) return finding;
  std::vector<OpId> misplaced = misplaced_append(sets, model.sees, budget);
  if (!misplaced.empty()) return Finding::violated(kGrowingSets, sets.closed(std::move(misplaced)));
  return budget.spent() ? Finding::unknown(kGrowingSets, budget.reason()) : finding;
}

}  // namespace clio::transactional
