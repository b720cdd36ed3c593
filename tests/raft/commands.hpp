// The program's roles: a node, a client, or an administrator's command that changes the cluster.
#pragma once

#include <string>

#include "tests/raft/machine.hpp"

namespace raftkv {

/// The exit statuses.
enum Outcome { kSucceeded, kFailed, kWrongUsage, kUnknown };

/// Runs a node, which exits after ten minutes.
void run_node(Number id, const std::string& folder, const Numbers& ports);
/// Acts as a client program for Clio (docs/clients.md) until standard input is closed.
void run_client(Number session, const Numbers& ports);
/// Sends the operation to the leader, starting the search for the leader at node `first`. Retries a rejected request, but never retries a
/// change that may have been accepted.
Outcome operate(const Numbers& ports, Number first, Operation operation, Name name);

}  // namespace raftkv
