#pragma once

#include <memory>

#include "src/store/script/script_runner.hpp"

namespace clio::store {

/// Returns a replica that runs the script. Only the calling thread may use it and its copies.
[[nodiscard]] std::unique_ptr<Protocol> script_node(const Script& script, Node self, const Options& options);

/// Returns the script's invariant, or null if it has none. The invariant depends only on the nodes' present states.
[[nodiscard]] std::unique_ptr<Invariants> script_invariants(const Script& script, const Options& options);

}  // namespace clio::store
