#pragma once

#include "src/testing/search/shrinker.hpp"

// The shrinking passes. Each pass proposes candidate scenarios, and returns true if Shrinker::best() changed. A pass that does not apply to
// a scenario executes no run, so all subjects can use the same passes.
namespace clio::run::passes {

// Passes that remove parts.
/// Tries to keep only the operations that the violation's explanation names, and to end the run after them.
bool explanation_alone(Shrinker& shrinker);
/// Fixes each operation at its actual start time (see pinned()), so that later passes can remove operations without shifting the others.
/// Also truncates the run after the failure, if the run then still fails.
bool pin_and_cut(Shrinker& shrinker);
/// Tries to replace the rounds by something plain: only their crashes, or a single outage of one node.
bool without_rounds(Shrinker& shrinker);
/// Truncates the run after the failure. If the failure appeared only at the end of the run, this pass also tries short prefixes of the run.
bool cut(Shrinker& shrinker);
/// Tries to keep only the operations of the counterexample, or these and a few related operations.
bool focus(Shrinker& shrinker);
/// Removes all scheduled faults, or else all those of one kind at a time.
bool fewer_kinds(Shrinker& shrinker);
bool fewer_faults(Shrinker& shrinker);
/// Removes `threads` faults, each of which pauses a thread. Each pause shifts the timing of everything after it, so this pass first finds
/// the last pause that the failure needs, and then tries to remove the earlier pauses.
bool fewer_held_threads(Shrinker& shrinker);
/// Disables the faults that occur at random, such as message loss, as opposed to scheduled faults.
bool calmer(Shrinker& shrinker);
/// Replaces the rates of lost, duplicated and reordered messages by message faults, and removes those that the failure does not need. It
/// widens the windows of the others, so that they still hit their messages when later passes change the timing.
bool listed_messages(Shrinker& shrinker);
/// Narrows the message faults, the remaining rates and the old duplicates to the single messages that the failure needs.
bool single_messages(Shrinker& shrinker);
/// Tries three simplifications: using a smaller cluster, resetting each of the server file's `choices` to its first value, and changing
/// each partition so that it does not cut off clients.
bool plainer_profile(Shrinker& shrinker);
/// Tries to disable each of the two checks at the end of a run: that a majority can serve requests, and that every node rejoins.
bool without_closing_checks(Shrinker& shrinker);
/// For a run of servers, tries to stop right after the last planned operation, without final reads or time to settle.
bool end_at_violation(Shrinker& shrinker);
/// Turns the final reads that the failure needs into ordinary planned operations, and removes all other final reads.
bool without_final_reads(Shrinker& shrinker);
/// Shortens all idle gaps at once, so that later attempts run faster. Does nothing if the scenario has more than 100 operations.
bool less_idle_time(Shrinker& shrinker);
/// Removes operations that are not in the counterexample: first whole sessions, then single operations.
bool fewer_other_calls(Shrinker& shrinker);
bool fewer_calls(Shrinker& shrinker);

// Passes that simplify parts.
/// Removes steps from transactions.
bool fewer_steps(Shrinker& shrinker);
bool fewer_sessions_and_keys(Shrinker& shrinker);
/// Shortens each idle gap separately.
bool shorter_gaps(Shrinker& shrinker);
/// Makes each fault affect fewer nodes, and each partition isolate a single node.
bool fewer_nodes(Shrinker& shrinker);
/// Makes faults end earlier and begin later.
bool shorter_faults(Shrinker& shrinker);

}  // namespace clio::run::passes
