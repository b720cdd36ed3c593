#pragma once

#include <cstddef>
#include <vector>

#include "checker/history/warning.hpp"
#include "src/run/scenario.hpp"

namespace clio {

/// What a run of servers gave its faults to act on.
struct Exposure {
  run::Time length = 0;  ///< until the faults were healed
  std::size_t faults_met = 0;
  bool nodes_talked = false;  ///< through Clio's network
  bool has_data = false;      ///< in some node's {folder}
};

/// A remark for each reason why faults that were asked for tested nothing. The sentences do not depend on the seed, so the gate shows
/// each once. With a given schedule, they name the faults that did not happen in full.
[[nodiscard]] std::vector<Warning> faults_without_effect(const run::Scenario& config, const Exposure& exposure);

}  // namespace clio
