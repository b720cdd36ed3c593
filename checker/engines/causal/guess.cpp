// Guesses of sources for the causal family. A wrong guess costs time only, because the theory that decides the model judges it.
// Tested by tests/checker/causal/guess_test.cpp.

#include "checker/engines/causal/guess.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "checker/budget/reservation.hpp"
#include "checker/engines/causal/lazy_store.hpp"
#include "checker/engines/causal/source_search.hpp"

namespace clio::causal {
namespace {

constexpr const char* kGuessMethod = "sources along the times";

/// The simulated stores that satisfy the model. A causal store is left out where a FIFO store, which has more
/// freedom, will do.
std::vector<Replication> stores_for(const Model& model) {
  std::vector<Replication> stores;
  if (implies(kCausal, model, false)) stores.push_back(implies(kPram, model, false) ? Replication::fifo : Replication::causal);
  if (implies(kCausalConvergent, model, false)) stores.push_back(Replication::last_writer_wins);
  return stores;
}

Sources likeliest_sources(const Candidates& candidates, Sources sources, Budget& budget) {
  const Likelihood likelihood(candidates.relations());
  for (std::size_t i = 0; i < sources.size(); ++i) {
    if (sources[i] == kOpen && !budget.spent()) sources[i] = candidates.best(id_at<OpId>(i), likelihood);
  }
  return sources;
}

}  // namespace

Finding guess_sources(const Candidates& candidates, const CertainSources& certain, const Model& model, Budget& budget) {
  budget.phase(kGuessMethod);
  const Reservation reservation(budget, 2 * sizeof(OpId) * certain.of.size());
  const auto judged = [&](const Sources& sources) {
    if (budget.spent_now()) return Ruling{.spent = true};
    return judge_sources(candidates, Events(candidates.relations(), sources), model, budget, Wanted::first);
  };
  const auto is_open = [&](OpId op) { return certain.of[index(op)] == kOpen; };
  Sources likeliest = likeliest_sources(candidates, certain.of, budget);
  Ruling ruling = judged(likeliest);
  std::optional<Sources> simulated;
  for (const Replication replication : stores_for(model)) {
    // No guess can help if the conflict has no read with a choice.
    if (ruling.conflicts.empty() || std::none_of(ruling.conflicts.front().begin(), ruling.conflicts.front().end(), is_open)) break;
    simulated = sources_of_lazy_store(candidates, replication, likeliest, budget);
    if (simulated) ruling = judged(*simulated);
  }
  if (ruling.spent || budget.spent_now()) return Finding::unknown(kGuessMethod, budget.reason());
  if (!ruling.conflicts.empty()) return Finding::unknown(kGuessMethod, "the heuristics found no witness");
  Finding finding = Finding::satisfied(kGuessMethod, std::move(ruling.order));
  finding.sources_in_time = !sources_read_the_future(candidates.relations(), simulated ? *simulated : likeliest);
  if (certain.open != 0) finding.sources = as_in_finding(std::move(simulated ? *simulated : likeliest));
  return finding;
}

}  // namespace clio::causal
