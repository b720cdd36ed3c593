// What the program can be: a node, a client, or an operator who changes the cluster.
#pragma once

#include <string>

#include "tests/raft/machine.hpp"

namespace raftkv {

/// The exit statuses.
enum Outcome { kSucceeded, kFailed, kWrongUsage, kUnknown };

/// Ends by itself after ten minutes.
void run_node(Number id, const std::string& folder, const Numbers& ports);
/// Speaks Clio's protocol for clients until its input ends.
void run_client(Number session, const Numbers& ports);
/// Looks for the leader, beginning at the node `first`, and retries what is refused. A change that may have been accepted is not sent
/// again.
Outcome operate(const Numbers& ports, Number first, Operation operation, Name name);

}  // namespace raftkv
