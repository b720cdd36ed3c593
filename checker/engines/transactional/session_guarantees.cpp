// The session guarantees over transactions: an order of the transactions that write, for each process that reads.
//
// Terry et al. (PDIS 1994) over transactions: what a read sees by its session is the whole of a transaction, and all reads of a transaction see the same. So a transaction counts as one event that writes many
// places and reads many times, and the method is that for operations (checker/engines/causal/write_order.hpp): the order is built from the back, and a transaction may be taken once no place that it writes
// forbids it. Version orders of lists are further constraints, the same for every process.
//
// Cost: O(n) for a process. Tested by: tests/checker/transactional/theories_test.cpp.

#include "checker/engines/causal/process_write_orders.hpp"
#include "checker/engines/transactional/theory.hpp"
#include "checker/graph/graph.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::transactional {

/// The operations of a cycle of session order and versions, if there is one. It leaves no order even for a process that does not read.
static std::vector<OpId> cycle_of_writes(const Transactions& t) {
  constexpr std::uint32_t kSession = 0xffffffffu;
  graph::Edges edges;
  for (Node node = 0; node < t.size(); ++node) {
    if (t.before(node) != kNoTxnNode) edges.push_back({t.before(node), node, kSession});
  }
  t.each_version([&](Node earlier, Node later, Place place) { edges.push_back({earlier, later, place}); });
  std::vector<OpId> operations;
  for (const graph::Edge& edge : graph::Cycles(t.size(), edges).shortest(1)) {
    if (edge.label != kSession) t.add_version(edge.from, edge.to, edge.label, operations);
  }
  sort_and_unique(operations);
  return operations;
}

Ruling judge_session_guarantee(const Transactions& transactions, const Model& model, Budget& budget, Wanted wanted) {
  if (transactions.spans() != nullptr) {
    if (std::vector<OpId> cycle = cycle_of_writes(transactions); !cycle.empty()) return {.conflicts = {std::move(cycle)}};
  }
  causal::WriteOrders orders = causal::process_write_orders(transactions, model.sees, budget, wanted == Wanted::several);
  return {.spent = orders.spent, .reason = {}, .conflicts = std::move(orders.conflicts), .order = {}};
}

}  // namespace clio::transactional
