#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/run/faults.hpp"
#include "src/run/workload.hpp"

namespace clio::run {

/// Values of the choices in a server file, by name. One that is missing has its first value.
using Choices = std::map<std::string, std::string>;

/// Everything that decides a run, apart from what is run. In a simulator, the same scenario gives the same bytes.
struct Scenario {
  std::uint64_t seed = 1;
  std::size_t nodes = 3;
  Workload workload = {};
  Faults faults = {};                   ///< what happens to single messages, clocks and disks, and how a schedule is drawn
  Time duration = 1500 * kMillisecond;  ///< faults end then, or earlier, when all calls are over
  Time deadline = 400 * kMillisecond;   ///< a client gives a call up after so long
  Time settle = 200 * kMillisecond;     ///< between the end of the plan and the final reads
  Time liveness = 5 * kSecond;          ///< after faults have ended, everything must be answered within this
  bool majority_serves = false;         ///< before they end, a connected majority must take an update within `liveness`

  std::optional<Plan> plan = {};                    ///< nothing: the seed draws it from `workload`
  std::optional<std::vector<Fault>> schedule = {};  ///< by time; nothing: the seed draws it from `faults`
  std::optional<Choices> choices = {};              ///< nothing: the seed draws them

  bool trace = false;  ///< whether the trace is kept, which changes nothing else

  friend bool operator==(const Scenario&, const Scenario&) = default;
};

}  // namespace clio::run
