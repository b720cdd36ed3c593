#pragma once

#include <string>
#include <string_view>

namespace clio {

/// What the playground's page shows of the store. The question is one JSON object:
///
///     {"scenario": {...}, "position": 12}
///
/// `scenario` is a file of `clio record --scenario`. With `steps` it is a run by hand, and `position` says how many of them are taken.
/// Without, it is a story that the simulator tells, and `position` is a moment of it. Without `position`, the answer shows the end.
///
///     {"problem": {"message": "..."}}                    or
///     {"position": 12, "length": 40, "byHand": true,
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
/// Each `steps` holds the steps that are possible, by their first word; a client's have a place for each replica, and the manager has
/// "wait". A story has none. `changed` lists the facts that the last moment has changed. `next` is HandRun::next(). `broken` and `stuck`
/// are absent unless that is so. `reached` names the goals of exercises (goals.hpp) that a run by hand has met so far, and has "stuck"
/// while that is so. `history` is what the clients have seen so far as a native file, and `page` is playground_answer()'s for it, with the
/// run's trace; both are absent before an operation. A node that is down keeps the facts that it had before its crash.
[[nodiscard]] std::string playground_store(std::string_view question);

}  // namespace clio
