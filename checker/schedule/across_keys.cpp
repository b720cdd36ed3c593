// Linearizability is local only if real time contains session order. If a process's operations touch, each key may have a linearization
// although no order of all keys exists. Deciding that is NP-hard: if all times are equal, it is sequential consistency. So the keys'
// orders are first merged with session order, which proves a linearization. If that fails, registers are checked for a cycle of edges that
// every linearization must contain. Searches within the limits come last, and if they fail too, the answer is unknown.
//
// A *cluster* is a write and the reads that can have no other source (Gibbons and Korach 1997). The clusters of a key do not interleave.
// So if one operation of cluster A precedes one of cluster B, in real time or in session order, then all of A precedes the write of B.
// A vertex for the end of each cluster, and a chain of these ends in real time, keep the number of edges linear.
//
// Real time needs no edges between keys unless the clock is uncertain, because no other edge leads back in time.
//
// Tested by tests/oracle/across_keys_test.cpp.

#include "checker/schedule/across_keys.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <utility>
#include <vector>

#include "checker/budget/reservation.hpp"
#include "checker/engines/linearizable/attempt.hpp"
#include "checker/engines/linearizable/own_order.hpp"
#include "checker/engines/merged_order.hpp"
#include "checker/engines/specification_search.hpp"
#include "checker/engines/stage.hpp"
#include "checker/engines/transactional/accesses.hpp"
#include "checker/engines/transactional/guesses.hpp"
#include "checker/graph/graph.hpp"
#include "checker/minimise/removal.hpp"
#include "checker/models/judged_as.hpp"
#include "checker/objects/object_state.hpp"
#include "checker/schedule/inference.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio {
namespace {

constexpr std::size_t kForcedOrderBytes = 80;  // for each operation
constexpr std::uint64_t kShortTurnsInLongTurn = 32;
constexpr const char* kNotMerged =
    "each key is linearizable, but many times are equal, and Clio found no order of all keys that keeps each process's order; use a finer "
    "clock, log all operations to one file as they return, or set a timeout, which the search then uses in full";
constexpr Time kBeforeAllCalls = std::numeric_limits<Time>::min();

/// Counts the writes of a key that real time allows as the source of a read.
class SourceCounter {
 public:
  SourceCounter(const BaseRelations& relations, KeyId key) : relations_(relations) {
    if (relations.distinct(key)) return;
    const History& history = relations.history();
    for (const OpId op : relations.on_key(key)) {
      if (!relations.writes(op)) continue;
      calls_.emplace_back(relations.write_cell(op), history.call(op));
      ends_.emplace_back(relations.write_cell(op), relations.settled(op));
      newest_.emplace_back(relations.settled(op), op);
    }
    std::ranges::sort(calls_);
    std::ranges::sort(ends_);
    std::ranges::sort(newest_);
    for (std::size_t i = 1; i < newest_.size(); ++i) {
      if (history.call(newest_[i].second) < history.call(newest_[i - 1].second)) newest_[i].second = newest_[i - 1].second;
    }
  }

  /// Of the writes that precede the read, returns the one that was called last. Returns kNoOp if there is none, or no value repeats.
  [[nodiscard]] OpId overwriter(OpId read) const {
    const auto later = std::ranges::lower_bound(newest_, std::pair(relations_.history().call(read), OpId{}));
    return later == newest_.begin() ? kNoOp : (later - 1)->second;
  }

  [[nodiscard]] bool has_one_source(OpId read, OpId overwriter) const {
    if (calls_.empty()) return true;
    const CellId cell = relations_.read_cell(read);
    const Time horizon = overwriter == kNoOp ? kBeforeAllCalls : relations_.history().call(overwriter);
    const auto begun = std::ranges::upper_bound(calls_, std::pair(cell, relations_.settled(read))) - calls_.begin();
    const auto overwritten = std::ranges::lower_bound(ends_, std::pair(cell, horizon)) - ends_.begin();
    const int initial = overwriter == kNoOp && relations_.is_initial(cell) ? 1 : 0;
    return begun - overwritten + initial == 1;
  }

 private:
  const BaseRelations& relations_;
  std::vector<std::pair<CellId, Time>> calls_, ends_;
  std::vector<std::pair<Time, OpId>> newest_;  // the end of a write, and the write with the latest call among those that have ended by then
};

/// A graph that is usually large and acyclic. It needs a quarter of the memory of graph::Cycles to confirm that.
class LinkedEdges {
 public:
  explicit LinkedEdges(std::size_t vertices) : vertices_(vertices) { edges_.reserve(2 * vertices); }

  void add(graph::Vertex from, graph::Vertex to) {
    edges_.push_back({to, std::exchange(vertices_[from].first_edge, static_cast<std::uint32_t>(edges_.size()))});
    ++vertices_[to].predecessors;
  }

  /// Removes vertices without predecessors (Kahn 1962), and visits their edges in topological order. Returns true if no edge remains.
  template <class Visit>
  bool remove_acyclic_part(const Visit& visit) {
    std::vector<graph::Vertex> ready;
    std::size_t removed = 0;
    for (graph::Vertex start = 0; start < vertices_.size(); ++start) {
      if (vertices_[start].predecessors == 0) ready.push_back(start);
      while (!ready.empty()) {
        const graph::Vertex from = ready.back();
        ready.pop_back();
        for (std::uint32_t edge = std::exchange(vertices_[from].first_edge, kNoEdge); edge != kNoEdge; edge = edges_[edge].next) {
          visit(from, edges_[edge].to);
          ++removed;
          if (--vertices_[edges_[edge].to].predecessors == 0) ready.push_back(edges_[edge].to);
        }
      }
    }
    return removed == edges_.size();
  }

  /// Returns a cycle, or no edges.
  [[nodiscard]] graph::Edges cycle() && {
    if (remove_acyclic_part([](graph::Vertex, graph::Vertex) {})) return {};
    graph::Edges rest;
    for (graph::Vertex from = 0; from < vertices_.size(); ++from) {
      for (std::uint32_t edge = vertices_[from].first_edge; edge != kNoEdge; edge = edges_[edge].next)
        rest.push_back({from, edges_[edge].to});
    }
    return graph::Cycles(vertices_.size(), rest).shortest(1);
  }

 private:
  static constexpr std::uint32_t kNoEdge = std::numeric_limits<std::uint32_t>::max();
  struct Vertex {
    std::uint32_t first_edge = kNoEdge, predecessors = 0;
  };
  struct Edge {
    graph::Vertex to;
    std::uint32_t next;  // the next edge that leaves the same vertex
  };
  std::vector<Vertex> vertices_;
  std::vector<Edge> edges_;
};

/// True if one order contains real time, session order and the order of each key in `witness`. Reads between two updates may change places.
/// Real time needs no edges: it fits exactly if no operation has returned before one of its predecessors is called.
bool orders_merge(const BaseRelations& relations, std::span<const OpId> witness) {
  const History& history = relations.history();
  LinkedEdges graph(history.size());
  const auto add = [&](OpId from, OpId to) { graph.add(static_cast<graph::Vertex>(index(from)), static_cast<graph::Vertex>(index(to))); };
  OpId update = kNoOp;
  for (std::size_t i = 0, first_read = 0; i < witness.size(); ++i) {
    if (i > 0 && history.key(witness[i]) != history.key(witness[i - 1])) update = kNoOp, first_read = i;
    if (update != kNoOp) add(update, witness[i]);
    if (ObjectSpace::only_observes(history, witness[i])) continue;
    for (; first_read < i; ++first_read) add(witness[first_read], witness[i]);
    update = witness[first_read++];
  }
  for (std::size_t process = 0; process < relations.session_count(); ++process) {
    OpId last = kNoOp;
    for (const OpId op : relations.session(id_at<ProcessId>(process))) {
      if (last != kNoOp) add(last, op);
      if (!relations.optional(op)) last = op;
    }
  }
  std::vector<Time> latest_call(history.columns().call.all().begin(), history.columns().call.all().end());
  const auto pass_on = [&](graph::Vertex from, graph::Vertex to) { latest_call[to] = std::max(latest_call[to], latest_call[from]); };
  const auto is_in_time = [&](OpId op) { return latest_call[index(op)] <= relations.settled(op); };
  return graph.remove_acyclic_part(pass_on) && std::ranges::all_of(witness, is_in_time);
}

/// The vertices are the operations, followed by two for each cluster: its end, and its link in the chain.
class ForcedOrder {
 public:
  /// `witness` has a linearization of each key, one key after the other.
  ForcedOrder(const BaseRelations& relations, std::span<const OpId> witness)
      : relations_(relations),
        history_(relations.history()),
        members_(history_.size()),
        last_on_key_(history_.process_count(), kNoOp),
        graph_(end_of(history_.key_count() + static_cast<std::size_t>(std::count_if(witness.begin(), witness.end(),
                                                                                    [&](OpId op) { return relations.writes(op); })))) {
    while (!witness.empty()) {
      const KeyId key = history_.key(witness.front());
      const auto end = std::ranges::find_if(witness, [&](OpId op) { return history_.key(op) != key; });
      add_key(key, {witness.begin(), end});
      witness = {end, witness.end()};
    }
    for (std::size_t process = 0; process < relations.session_count(); ++process) add_session(id_at<ProcessId>(process));
  }

  /// Returns the operations that force a cycle, or none if there is no cycle.
  [[nodiscard]] std::vector<OpId> cycle() && {
    std::vector<bool> is_involved(clusters_.size());
    const graph::Edges edges = std::move(graph_).cycle();
    for (const graph::Edge& edge : edges) {
      if (edge.from < history_.size()) is_involved[members_[edge.from].cluster] = true;
    }
    std::vector<OpId> operations;
    for (std::size_t i = 0; i < members_.size() && !edges.empty(); ++i) {
      if (members_[i].cluster == kNoCluster || !is_involved[members_[i].cluster]) continue;
      operations.push_back(id_at<OpId>(i));
      if (members_[i].overwriter != kNoOp) operations.push_back(members_[i].overwriter);
    }
    sort_and_unique(operations);
    return operations;
  }

 private:
  static constexpr std::uint32_t kNoCluster = std::numeric_limits<std::uint32_t>::max();
  struct Cluster {
    OpId write;  // kNoOp for the initial value
    Time first_end = kNever, last_call = kBeforeAllCalls;
  };
  struct Member {
    std::uint32_t cluster = kNoCluster;
    OpId overwriter = kNoOp;  // rules out the other sources of a read
  };

  [[nodiscard]] graph::Vertex end_of(std::size_t cluster) const { return static_cast<graph::Vertex>(history_.size() + 2 * cluster); }
  [[nodiscard]] graph::Vertex link_of(std::size_t cluster) const { return end_of(cluster) + 1; }
  [[nodiscard]] static graph::Vertex vertex(OpId op) { return static_cast<graph::Vertex>(index(op)); }
  void add_edge(graph::Vertex from, OpId to) {
    if (to != kNoOp) graph_.add(from, vertex(to));
  }

  void add_key(KeyId key, std::span<const OpId> order) {
    const std::size_t first = clusters_.size();
    const SourceCounter sources(relations_, key);
    clusters_.push_back({.write = kNoOp, .first_end = kBeforeAllCalls});
    for (const OpId op : order) {
      const bool reads_a_value = relations_.reads(op) && !relations_.reads_other(op);
      if (reads_a_value) members_[index(op)].overwriter = sources.overwriter(op);
      const bool has_source = reads_a_value && sources.has_one_source(op, members_[index(op)].overwriter);
      if (relations_.writes(op)) {
        if (has_source) add_edge(end_of(clusters_.size() - 1), op);
        clusters_.push_back({.write = op});
      } else if (!has_source) {
        continue;
      } else if (clusters_.back().write != kNoOp) {
        add_edge(vertex(clusters_.back().write), op);
      }
      join_last_cluster(op);
    }
    add_real_time(first);
  }

  void join_last_cluster(OpId op) {
    const auto own = static_cast<std::uint32_t>(clusters_.size() - 1);
    Cluster& cluster = clusters_.back();
    members_[index(op)].cluster = own;
    graph_.add(vertex(op), end_of(own));
    cluster.first_end = std::min(cluster.first_end, relations_.settled(op));
    cluster.last_call = std::max(cluster.last_call, history_.call(op));
    if (relations_.optional(op)) return;
    const OpId last = std::exchange(last_on_key_[index(history_.process(op))], op);
    if (last == kNoOp || history_.key(last) != history_.key(op)) return;
    if (members_[index(last)].cluster != own) add_edge(end_of(members_[index(last)].cluster), cluster.write);
  }

  /// Orders the clusters from `first` on, which are those of one key.
  void add_real_time(std::size_t first) {
    std::vector<std::pair<Time, std::size_t>> by_end;
    for (std::size_t c = first; c < clusters_.size(); ++c) by_end.emplace_back(clusters_[c].first_end, c);
    std::ranges::sort(by_end);
    for (auto own = by_end.begin(); own != by_end.end(); ++own) {
      const Cluster& cluster = clusters_[own->second];
      graph_.add(end_of(own->second), link_of(own->second));
      if (own != by_end.begin()) graph_.add(link_of((own - 1)->second), link_of(own->second));
      const auto concurrent = std::ranges::lower_bound(by_end, std::pair(cluster.last_call, first));
      if (const auto chained = std::min(own, concurrent); chained != by_end.begin())
        add_edge(link_of((chained - 1)->second), cluster.write);
      for (auto other = own + 1; other < concurrent; ++other) add_edge(end_of(other->second), cluster.write);
    }
  }

  void add_session(ProcessId process) {
    OpId last = kNoOp;
    for (const OpId op : relations_.session(process)) {
      if (members_[index(op)].cluster == kNoCluster) continue;
      if (last != kNoOp) add_edge(vertex(last), op);
      if (!relations_.optional(op)) last = op;
    }
  }

  const BaseRelations& relations_;
  const History& history_;
  std::vector<Member> members_;    // by operation
  std::vector<OpId> last_on_key_;  // by process
  std::vector<Cluster> clusters_;
  LinkedEdges graph_;
};

std::vector<OpId> with_possible_sources(const BaseRelations& relations, std::vector<OpId> operations) {
  if (!relations.history().header().version_order) return Removal(relations.history(), kLinearizable, operations).operations();
  return transactional::Accesses(relations, UnknownCas::found_expected).closed(std::move(operations));
}

/// A file that lists operations as they began or ended shows their order within each tick of the clock. That makes the check local again.
bool holds_in_order_of_file(const BaseRelations& relations, Budget& budget) {
  const History finer = linearizable::with_own_order_in_times(relations, Scope::all_keys);
  return attempt_linearizable(BaseRelations(finer), budget, Effort::thorough).answer == Answer::satisfied;
}

/// Only the search for sources respects a version order.
Finding search_across_keys(const BaseRelations& relations, std::span<const OpId> by_key, Budget& budget, bool is_last_attempt) {
  const History& history = relations.history();
  if (!history.header().version_order && holds_in_order_of_file(relations, budget)) return Finding::satisfied({});
  const auto by_sources = [&](Budget& turn) {
    return TransactionalEngine(relations, UnknownCas::found_expected).decide_from_sources(kStrictSerializable, turn);
  };
  const auto by_specification = [&](const std::vector<std::uint32_t>& hint, Budget& turn) {
    return decide_by_specification(relations, transactional::keys_in_use(relations), {.real_time = true, .deadlines = hint}, turn);
  };
  const bool has_limit = budget.limits().time || budget.limits().search_time || budget.limits().search_steps != 0;
  Budget long_turn(budget, kShortTurnsInLongTurn * short_turn(relations.participant_count()));
  Budget& last_turn = has_limit ? budget : long_turn;
  Finding finding;
  if (reads_have_sources(history.object())) {
    Budget turn(budget, short_turn(relations.participant_count()));
    finding = by_sources(is_last_attempt && history.header().version_order ? last_turn : turn);
    if (finding.answer != Answer::unknown || history.header().version_order) return finding;
  }
  std::vector<std::uint32_t> places(history.size());
  std::uint32_t place = 0;
  for (const OpId op : merged_order(history, by_key)) places[index(op)] = place++;
  for (const std::vector<std::uint32_t>& hint : {places, linearizable::likely_times(relations)}) {
    Budget turn(budget, short_turn(relations.participant_count()));
    finding = by_specification(hint, turn);
    if (finding.answer != Answer::unknown) return finding;
  }
  if (!is_last_attempt) return finding;
  budget.begin_search();
  return reads_have_sources(history.object()) ? by_sources(last_turn) : by_specification(places, last_turn);
}

}  // namespace

bool keys_may_conflict(const BaseRelations& relations) {
  const History& history = relations.history();
  return history.timed() && !relations.gaps() && !history.header().only_real_time && !Inference(relations).one_key();
}

Finding check_across_keys(const BaseRelations& relations, Finding by_key, Budget& budget, bool is_last_attempt) {
  if (by_key.answer != Answer::satisfied || !keys_may_conflict(relations)) return by_key;
  {
    const Reservation reservation(budget, kForcedOrderBytes * relations.history().size());
    if (budget.spent_now()) return Finding::unknown(std::move(by_key.engine), budget.reason());
    if (orders_merge(relations, by_key.witness)) return by_key;
    std::vector<OpId> cycle;
    if (relations.history().object() == Object::register_) cycle = ForcedOrder(relations, by_key.witness).cycle();
    if (!cycle.empty()) return Finding::violated("cycle across keys", with_possible_sources(relations, std::move(cycle)));
  }
  Finding whole = search_across_keys(relations, by_key.witness, budget, is_last_attempt);
  if (whole.answer == Answer::satisfied) return by_key;
  if (whole.answer == Answer::violated) return whole;
  return Finding::unknown(std::move(whole.engine), budget.spent_now() ? budget.reason() : kNotMerged);
}

void refute_by_weaker_model(const History& history, std::span<const Verdict> verdicts, Verdict& linearizable) {
  const auto refutes = [&](const Verdict& other) {
    const bool follows = implies_on(history, kLinearizable, *other.model, true) || implies(kStrictSerializable, *other.model);
    return other.answer == Answer::violated && other.model->change == Change::none && follows;
  };
  const auto by = std::ranges::find_if(verdicts, refutes);
  if (by == verdicts.end()) return;
  linearizable = {.model = linearizable.model,
                  .answer = Answer::violated,
                  .counterexample = by->counterexample,
                  .spent = linearizable.spent,
                  .engine = std::string(by->model->id) + " is violated",
                  .implied_by = by->model};
}

}  // namespace clio
