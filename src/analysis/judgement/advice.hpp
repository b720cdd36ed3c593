#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// The models of a history that stayed unknown, and the limits that ended their searches.
struct OpenModels {
  std::vector<const Model*> models;  ///< without those that do not apply; empty after an interrupt
  std::optional<double> seconds;     ///< the time limit, if some search reached it
  std::optional<std::uint64_t> mib;  ///< the limit on search tables, if some search reached it
  bool out_of_memory = false;        ///< some search took all the memory that the process may have
};

[[nodiscard]] OpenModels open_models(std::span<const Verdict> verdicts);

/// Says what in the workload makes these models hard to decide, and what would make them easy. Each entry is one fact of the history, in
/// whole sentences. Empty if no model is given or no cause is known. Cost: O(n) expected.
[[nodiscard]] std::vector<std::string> why_hard(const History& history, std::span<const Model* const> models);

/// What a user can do about the models that stayed unknown.
struct Advice {
  std::vector<const Model*> models;
  std::vector<std::string> hard;  ///< as why_hard() gives it
  std::string command;            ///< searches longer; empty if no higher limit would help, or if there is no command line
};

/// Nothing if no model is open, or if there is nothing to say.
[[nodiscard]] std::optional<Advice> advice_on(const History& history, std::span<const Verdict> verdicts, const std::string& command);

}  // namespace clio
