// A schedule is conflict serializable if its precedence graph has no cycle (Eswaran, Gray, Lorie and Traiger 1976). Two steps conflict if
// they are on one key, belong to different transactions, and one of them writes. The graph leads from the earlier one's transaction to the
// later one's.
//
// The whole graph has quadratic size. So a step gets edges only from its key's last few writes, and from the reads since the oldest of
// them. Every other edge follows from a path of these, so the graph has a cycle exactly if the whole one has.
//
// Cost: O(n). Tested by tests/checker/textbook/.
#include <algorithm>
#include <utility>
#include <vector>

#include "checker/graph/graph.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "checker/textbook/steps.hpp"
#include "checker/textbook/textbook.hpp"
#include "checker/wording/describe.hpp"

namespace clio::textbook {
namespace {

constexpr std::size_t kWritesBack = 8;  // with so many, an exercise gets its whole graph and its shortest cycle
constexpr std::size_t kCycleStartsMax = 64;
constexpr std::size_t kShrunkStepsMax = 64;
constexpr std::size_t kToldEdgesMax = 6;

class PrecedenceGraph {
 public:
  /// `steps` are in the order of the schedule.
  PrecedenceGraph(const History& history, std::span<const OpId> steps) : history_(&history) {
    std::vector<Accesses> by_key(history.key_count());
    for (const OpId op : steps) add_step(op, by_key[index(history.key(op))]);
  }

  /// Each transaction by its first operation. Nothing if the graph has a cycle.
  [[nodiscard]] std::optional<std::vector<OpId>> serial_order() const {
    std::vector<graph::Vertex> committed;
    for (graph::Vertex txn = 0; txn < history_->transaction_count(); ++txn) {
      if (history_->status(first_of(txn)) == Status::ok) committed.push_back(txn);
    }
    const auto sorted = graph::topological_order(history_->transaction_count(), committed, edges_);
    if (!sorted) return std::nullopt;
    std::vector<OpId> order;
    for (const graph::Vertex txn : *sorted) order.push_back(first_of(txn));
    return order;
  }

  /// Empty if there is none.
  [[nodiscard]] std::vector<Edge> short_cycle() const {
    std::vector<Edge> cycle;
    for (const graph::Edge& edge : graph::Cycles(history_->transaction_count(), edges_).shortest(kCycleStartsMax)) {
      const auto [from, to] = conflicts_[edge.label];
      cycle.push_back({.from = from, .to = to, .relation = {}, .key = history_->key(from), .because = {}});
    }
    return cycle;
  }

 private:
  struct Accesses {
    std::vector<OpId> steps;
    std::vector<std::size_t> writes;  ///< their places in `steps`
  };

  [[nodiscard]] OpId first_of(graph::Vertex txn) const { return history_->first_of(id_at<TxnId>(txn)); }
  [[nodiscard]] graph::Vertex vertex_of(OpId op) const { return static_cast<graph::Vertex>(index(history_->transaction(op))); }

  void add_step(OpId op, Accesses& key) {
    const std::span<const std::size_t> recent = std::span(key.writes).last(std::min(key.writes.size(), kWritesBack));
    if (history_->kind(op) == Kind::read) {
      for (const std::size_t write : recent) add_conflict(key.steps[write], op);
    } else {
      for (std::size_t i = recent.size() < kWritesBack ? 0 : recent.front(); i < key.steps.size(); ++i) add_conflict(key.steps[i], op);
      key.writes.push_back(key.steps.size());
    }
    key.steps.push_back(op);
  }

  void add_conflict(OpId earlier, OpId later) {
    if (vertex_of(earlier) == vertex_of(later)) return;
    edges_.push_back({.from = vertex_of(earlier), .to = vertex_of(later), .label = static_cast<std::uint32_t>(conflicts_.size())});
    conflicts_.emplace_back(earlier, later);
  }

  const History* history_;
  graph::Edges edges_;
  std::vector<std::pair<OpId, OpId>> conflicts_;  // by the label of the edge
};

std::vector<OpId> steps_in(const std::vector<Edge>& cycle) {
  std::vector<OpId> steps;
  for (const Edge& edge : cycle) steps.insert(steps.end(), {edge.from, edge.to});
  sort_and_unique(steps);
  return steps;
}

/// A cycle among the same steps, none of which can be left out.
std::vector<Edge> with_fewest_steps(const History& history, std::vector<Edge> cycle) {
  for (const OpId op : steps_in(cycle)) {
    std::vector<OpId> rest = steps_in(cycle);
    std::erase(rest, op);
    std::vector<Edge> smaller = PrecedenceGraph(history, in_step_order(history, std::move(rest))).short_cycle();
    if (!smaller.empty()) cycle = std::move(smaller);
  }
  return cycle;
}

Relation relation_of(const History& history, const Edge& edge, std::span<const OpId> last_writes) {
  if (history.kind(edge.from) == Kind::read) return Relation::anti_dependency;
  if (history.kind(edge.to) != Kind::read) return Relation::write_order;
  return last_writes[index(edge.to)] == edge.from ? Relation::reads_from : Relation::visibility;
}

/// "T1 → T2 → T1 is a cycle: r1(A) comes before w2(A), and w2(A) comes before w1(A)."
std::string sentence_on_cycle(const History& history, std::span<const Edge> cycle) {
  const std::span<const Edge> told = cycle.first(std::min(cycle.size(), kToldEdgesMax));
  const auto name = [&](OpId op) { return describe(history, history.process(op)); };
  std::string path = name(cycle.front().from);
  std::string reasons;
  for (const Edge& edge : told) {
    path += " → " + name(edge.to);
    reasons += (reasons.empty() ? "" : &edge == &told.back() ? ", and " : ", ") + edge.because;
  }
  if (told.size() == cycle.size()) return path + " is a cycle: " + reasons + ".";
  return "A cycle of " + std::to_string(cycle.size()) + " transactions begins with " + path + ": " + reasons + ".";
}

Counterexample counterexample_of_cycle(const History& history, std::span<const OpId> steps, std::vector<Edge> cycle) {
  const bool minimal = steps_in(cycle).size() <= kShrunkStepsMax;
  if (minimal) cycle = with_fewest_steps(history, std::move(cycle));
  const auto ends_earlier = [&](const Edge& a, const Edge& b) { return place_of_step(history, a.to) < place_of_step(history, b.to); };
  std::ranges::rotate(cycle, std::ranges::min_element(cycle, ends_earlier));
  const std::vector<OpId> last_writes = writes_before(history, steps);
  for (Edge& edge : cycle) {
    edge.relation = relation_of(history, edge, last_writes);
    edge.because = step_text(history, edge.from) + " comes before " + step_text(history, edge.to);
  }
  const std::vector<OpId> operations = steps_in(cycle);
  return {.explanation = sentence_on_cycle(history, cycle),
          .operations = operations,
          .cycle = cycle,
          .minimal = minimal,
          .validated = true,
          .degraded = minimal ? "" : "not minimal: the cycle is too long to shrink",
          .blamed = in_step_order(history, operations).back(),
          .shown = operations};
}

}  // namespace

Verdict decide_by_conflicts(const History& history, std::span<const OpId> steps) {
  const PrecedenceGraph graph(history, steps);
  Verdict verdict{.answer = Answer::satisfied, .engine = "precedence graph"};
  if (std::optional<std::vector<OpId>> order = graph.serial_order()) {
    verdict.witness = *std::move(order);
  } else {
    verdict.answer = Answer::violated;
    verdict.counterexample = counterexample_of_cycle(history, steps, graph.short_cycle());
  }
  return verdict;
}

}  // namespace clio::textbook
