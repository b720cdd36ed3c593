#pragma once

#include <optional>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/try/try_gate.hpp"
#include "src/simulator/api/learning.hpp"

namespace clio {

/// What `clio try` finds out about a store before it tests it.
struct Probed {
  api::Api api;
  std::optional<std::size_t> operations;  ///< how many a run can afford; nullopt if the store is fast enough for the usual number
  std::chrono::seconds warm_up{0};        ///< how long the cluster needs to form
  std::string likely_token;               ///< see api::Learnt
  Secrets secrets;                        ///< those in the options
};

/// Validates the options, starts the servers without faults, and learns their responses. Returns nullopt after a signal. Throws UsageError,
/// also to ask what a response means.
[[nodiscard]] std::optional<Probed> probe_store(const TriedGate& gate, const api::Api& api, const api::Hints& hints, Console& console);

}  // namespace clio
