// Causal-convergent over transactions: a read sees its transaction's past under hb = (so ∪ wr)+.
//
// The axiom is Biswas and Enea's causal consistency (OOPSLA 2019, figure 3c): where T3 reads k from T1, and T2 writes k and is in T3's past, T2 comes before T1; no cycle with so ∪ wr. Over
// transactions of one operation that is causal convergence (Bouajjani et al., POPL 2017), and the method is the same: one walk gives each transaction its past as a vector clock, of each session
// only the last writer of k in T3's past counts, and only if T1 does not have it in its own past (causal/seen_writes.hpp; checker/engines/causal/causal_past.cpp says why). A transaction's past is what all its reads bring
// together, so reads are asked when it is complete.
//
// The walk's own order is the answer if no constraint goes backward in it, which is the common case. With many sessions, causal/order_repair.hpp is tried first.
//
// Cost: O(reads * sessions that write the place). Memory: about 16 bytes a node, 8 bytes a write, and the clocks that are still wanted.
// Tested by: tests/checker/transactional/theories_test.cpp.

#include <optional>

#include "checker/engines/causal/many_sessions.hpp"
#include "checker/engines/causal/order_repair.hpp"
#include "checker/engines/causal/seen_writes.hpp"
#include "checker/engines/transactional/constraints.hpp"
#include "checker/support/assert.hpp"

namespace clio::transactional {

using causal::CausalWalk;
using causal::Past;
using causal::SeenWrites;

static Ruling settle_causal_past(const Transactions& t, const Model& model, Constraints& constraints) {
  return constraints.settle(model.extends, [&](Node seen, std::uint32_t read, Evidence& evidence) { evidence.add_path(seen, t.reader(read)); });
}

static std::optional<Ruling> judge_by_repair(const Transactions& t, const Model& model, Budget& budget, Wanted wanted) {
  const Reservation reservation(budget, causal::OrderRepair<Transactions>::bytes(t));
  if (budget.spent_now()) return Ruling{.spent = true};
  causal::OrderRepair<Transactions> repair(t, budget);
  const causal::Repair outcome = repair.run();
  if (outcome == causal::Repair::too_costly) return std::nullopt;
  if (outcome == causal::Repair::spent) return Ruling{.spent = true};
  if (outcome == causal::Repair::witness) return Ruling{.order = {repair.order().order().begin(), repair.order().order().end()}};
  Constraints constraints(t, budget, wanted);
  for (const causal::ConflictEdge& edge : repair.edges()) constraints.see(edge.earlier, edge.read);
  Ruling ruling = settle_causal_past(t, model, constraints);
  CLIO_ASSERT(ruling.spent || !ruling.conflicts.empty());
  return ruling;
}

Ruling judge_causal_past(const Transactions& transactions, const Model& model, Budget& budget, Wanted wanted) {
  const Transactions& t = transactions;
  if (t.session_count() >= causal::kManySessions) {
    if (std::optional<Ruling> ruling = judge_by_repair(t, model, budget, wanted)) return *std::move(ruling);
  }
  Constraints constraints(t, budget, wanted);
  CausalWalk<Transactions>::End outcome{};
  {
    const Reservation reservation(budget, SeenWrites<Transactions>::bytes(t) + CausalWalk<Transactions>::bytes(t));
    if (budget.spent_now()) return {.spent = true};
    SeenWrites<Transactions> seen(t);
    CausalWalk<Transactions> walk(t);
    outcome = walk.run(budget, [&](Node reader, Past past) {
      for (std::uint32_t read = t.first_read(reader), end = t.first_read(reader + 1); read != end; ++read) {
        const auto [place, source] = t.read(read);
        if (source < kUndecided) {
          seen.beside(reader, place, past, source, walk.past_of(source), [&](Node write) { constraints.see(write, read); });
        } else if (source == kFromInitial) {
          if (const Node write = seen.any(reader, place, past); write != kNoTxnNode) constraints.see(write, read);
        }
      }
      seen.visit(reader);
    });
  }
  if (outcome == CausalWalk<Transactions>::End::spent) return {.spent = true};
  // A cycle of hb is among what the graph finds: what was not visited adds no constraint to it.
  return settle_causal_past(t, model, constraints);
}

}  // namespace clio::transactional
