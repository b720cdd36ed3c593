#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "src/store/run/run.hpp"

namespace clio {

/// What a run of servers gave its faults to act on.
struct Exposure {
  store::Time length = 0;  ///< until the faults were healed
  std::size_t faults_met = 0;
  bool nodes_talked = false;  ///< through Clio's network
  bool has_data = false;      ///< in some node's {folder}
};

/// A sentence for each reason why faults that were asked for tested nothing. The sentences do not depend on the seed, so the gate shows
/// each once. A run with a given schedule has none.
[[nodiscard]] std::vector<std::string> faults_without_effect(const store::RunConfig& config, const Exposure& exposure);

}  // namespace clio
