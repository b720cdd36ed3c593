#pragma once

#include "src/testing/search/shrinker.hpp"

// The passes of shrinking. Each proposes candidates, and returns whether the best scenario has changed. A pass that has nothing to change
// in a scenario costs no run, so all subjects get the same passes.
namespace clio::run::passes {

// Fewer parts.
/// Every call is due when it began, and the run ends after the failure. If that fails no more, it only pins the calls.
bool pin_and_cut(Shrinker& shrinker);
/// Ends the run after the failure. If that showed only at the end, a short beginning of the run may be enough.
bool cut(Shrinker& shrinker);
/// The counterexample alone, or with a little around it.
bool focus(Shrinker& shrinker);
bool fewer_faults(Shrinker& shrinker);
/// Each held thread shifts all that follows. So this looks for the last one that the failure needs, and then tries that alone.
bool fewer_held_threads(Shrinker& shrinker);
/// Turns off the faults that chance decides.
bool calmer(Shrinker& shrinker);
/// A smaller cluster, the first values of choices, and clients that no partition cuts off.
bool plainer_world(Shrinker& shrinker);
/// The checks after the faults that a majority serves, and that every node comes back.
bool without_closing_checks(Shrinker& shrinker);
/// A run of servers whose planned calls violate a model ends with the last of them.
bool end_at_violation(Shrinker& shrinker);
/// The final reads that the failure needs become planned calls.
bool without_final_reads(Shrinker& shrinker);
/// Shortens all gaps at once. With few calls these tries are cheap, and make later ones cheaper.
bool less_idle_time(Shrinker& shrinker);
/// Leaves out whole sessions, and then single calls, but none of the counterexample.
bool fewer_other_calls(Shrinker& shrinker);
bool fewer_calls(Shrinker& shrinker);

// Simpler parts.
/// Of transactions.
bool fewer_steps(Shrinker& shrinker);
bool fewer_sessions_and_keys(Shrinker& shrinker);
/// Each gap by itself.
bool shorter_gaps(Shrinker& shrinker);
/// A fault hits fewer nodes, and a partition cuts a single one off.
bool fewer_nodes(Shrinker& shrinker);
/// Faults end earlier and begin later.
bool shorter_faults(Shrinker& shrinker);

}  // namespace clio::run::passes
