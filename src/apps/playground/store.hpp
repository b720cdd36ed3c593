#pragma once

#include <string>
#include <string_view>

namespace clio {

/// Returns the state of the store for the playground's page. `question` is one JSON object:
///
///     {"scenario": {...}, "position": 12}
///
/// `scenario` is the content of a file for `clio record --scenario`. If the scenario has `steps`, it describes a step-by-step run, and
/// `position` is the number of steps taken. Otherwise the run is simulated, and `position` counts its interesting events, which are called
/// moments (story.hpp). Without `position`, the result shows the end of the run.
///
///     {"problem": {"message": "..."}}                    or
///     {"position": 12, "length": 40, "byHand": true,
///      "protocol": {"about": "...", "model": "linearizable", "mutants": [["quorum-of-f", "..."], ...], "catalogue": ["paxos", ...]},
///      "story": ["n1 receives prepare (ProposalSN 1.0) from n0.", ...],          a sentence for each of the `length` moments
///      "nodes": [{"name": "n0", "manager": false, "up": true, "isolated": false, "facts": [["promised ProposalSN", "1.0"], ...],
///                 "changed": [0], "steps": {"timer": "timer n0", "crash": "crash n0"}}, ...],
///      "messages": [{"id": "0-1-3", "from": 0, "to": 1, "name": "prepare", "gist": "ProposalSN 1.0",
///                    "steps": {"deliver": "deliver prepare n0 n1", "drop": "...", "duplicate": "..."}}, ...],
///      "clients": [{"name": "c0", "waits": "propose 1 at n0", "last": "read 1", "steps": {"give-up": "give-up c0"}},
///                  {"name": "c1", "steps": {"propose": ["propose c1 n0 2", null, "propose c1 n2 2"], "read": [...]}}, ...],
///      "next": "deliver prepare n0 n1", "broken": "...", "stuck": "...", "reached": ["two-values", ...],
///      "history": "...", "page": ...}
///
/// - Each `steps` field contains the steps that the user can take next, keyed by their first word. A request such as "read" is an array
///   with one step per target replica. The step "wait" is listed under the membership manager's node. A simulated run offers no steps.
/// - `protocol` has the model to show first, and in `catalogue` the ids of all protocols in C++ that run step by step.
/// - `facts` is a node's state, as pairs of a name and a value. A node that is down keeps the facts from before its crash.
/// - `changed` lists the facts that changed in the last moment. `next` is the default next step (HandRun::next()).
/// - `broken` is present only if an invariant is violated, and `stuck` only if some client would wait for ever.
/// - `reached` lists the exercise goals (goals.hpp) that a step-by-step run has reached so far. It includes "stuck" while the run is stuck.
/// - `history` is the clients' history so far in the native format. `page` is the page that playground_answer() returns for that history,
///   with the run's trace. Both fields are absent before the first operation.
[[nodiscard]] std::string playground_store(std::string_view question);

}  // namespace clio
