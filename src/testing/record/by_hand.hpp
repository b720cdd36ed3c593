#pragma once

#include <array>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"
#include "src/store/hand/step.hpp"
#include "src/store/run/run.hpp"

namespace clio {

/// The only settings that apply to a *run by hand*: a run of the included store in which the user chooses each step.
inline constexpr std::array<std::string_view, 11> kHandSettings{
    "protocol", "nodes", "clients", "reads", "mutant", "members-min", "wait-for", "read-quorum", "write-quorum", "approach", "back-off"};
[[nodiscard]] bool means_something_by_hand(std::string_view setting);

/// Adapts the configuration for a run by hand. The result has hand_keys() keys, no final reads, and enough time for kHandStepsMax steps.
[[nodiscard]] store::RunConfig for_run_by_hand(store::RunConfig config);

/// Returns the names and values of the settings that describe a run by hand: protocol, nodes, clients, and any non-default ones.
[[nodiscard]] std::vector<std::pair<std::string, std::string>> settings_by_hand(const store::RunConfig& config);

/// Returns the history header for a run by hand. It names no seed and no command, because only the steps reproduce the run.
[[nodiscard]] Header header_by_hand(const store::RunConfig& config);

/// Returns the playground URL fragment that replays these steps: "#/store/paxos,nodes=3,clients=2/propose+c0+n0+1;timer+n0".
[[nodiscard]] std::string playground_fragment(const store::RunConfig& config, std::span<const store::Step> steps);

}  // namespace clio
