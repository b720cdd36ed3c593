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

/// The settings that mean something in a run by hand. Its steps decide all that the others would.
inline constexpr std::array<std::string_view, 11> kHandSettings{
    "protocol", "nodes", "clients", "reads", "mutant", "members-min", "wait-for", "read-quorum", "write-quorum", "approach", "back-off"};
[[nodiscard]] bool means_something_by_hand(std::string_view setting);

/// The configuration as HandRun and history_of() need it: one key, no final reads, and time for the longest run.
[[nodiscard]] store::RunConfig for_run_by_hand(store::RunConfig config);

/// Names and values of the settings that describe a run by hand: protocol, nodes and clients, and those that are not the default.
[[nodiscard]] std::vector<std::pair<std::string, std::string>> settings_by_hand(const store::RunConfig& config);

/// The header for the history of a run by hand. It names no seed and no command, because only the steps give the same run.
[[nodiscard]] Header header_by_hand(const store::RunConfig& config);

/// What follows the address of the playground to play these steps: "#/store/paxos,nodes=3,clients=2/propose+c0+n0+1;timer+n0".
[[nodiscard]] std::string playground_fragment(const store::RunConfig& config, std::span<const store::Step> steps);

}  // namespace clio
