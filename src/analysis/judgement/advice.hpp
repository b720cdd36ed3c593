#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// The models whose verdict on a history is unknown, and the limits that stopped their searches.
struct OpenModels {
  std::vector<const Model*> models;  ///< omits models that cannot check this history; empty if the check was interrupted
  std::optional<double> seconds;     ///< the time limit, if some search reached it
  std::optional<std::uint64_t> mib;  ///< the memory limit for search tables, if some search reached it
  bool out_of_memory = false;        ///< true if some search used all the memory available to the process
};

[[nodiscard]] OpenModels open_models(std::span<const Verdict> verdicts);

/// Explains which properties of the workload make `models` slow to decide, and how to change the workload to speed that up. Each entry
/// states one fact about the history in whole sentences. Empty if `models` is empty or no cause is known. Cost: O(n) expected.
[[nodiscard]] std::vector<std::string> why_hard(const History& history, std::span<const Model* const> models);

/// What a user can do about the models whose verdict is unknown.
struct Advice {
  std::vector<const Model*> models;
  std::vector<std::string> hard;  ///< why these models are slow to decide (see why_hard())
  std::string command;            ///< a command line with higher limits; empty if they would not help or no command line is known
};

/// Returns advice on the undecided models, or `nullopt` if there are no such models or no advice. `command` is the command line to suggest
/// for a longer search.
[[nodiscard]] std::optional<Advice> advice_on(const History& history, std::span<const Verdict> verdicts, const std::string& command);

}  // namespace clio
