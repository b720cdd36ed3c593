// The program's roles: a node, a client, or an administrator's command that changes the cluster.
#pragma once

#include <string>

#include "tests/raft/machine.hpp"

namespace raftkv {

/// The exit statuses.
enum Outcome { kSucceeded, kFailed, kWrongUsage, kUnknown };

/// Runs a node. The function returns after the node has run for ten minutes.
void run_node(Number id, const std::string& folder, const Numbers& ports);
/// Acts as a client program for Clio (docs/clients.md) until standard input is closed.
void run_client(Number session, const Numbers& ports);
/// Sends the operation to the leader. The search for the leader starts at node `first`. A rejected request is retried. If the outcome of a
/// membership change is unknown, returns kUnknown instead of retrying.
Outcome operate(const Numbers& ports, Number first, Operation operation, Name name);

}  // namespace raftkv
