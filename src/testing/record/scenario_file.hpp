#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/store/hand/step.hpp"
#include "src/store/run/run.hpp"

namespace clio {

/// What a scenario file (docs/formats/scenario.md) says of its run: its name, and what is expected of the history.
struct ScenarioStory {
  std::string name = {};
  std::string about = {};
  std::vector<std::pair<std::string, bool>> expect = {};  ///< model id and whether it holds, in file order
  bool available = true;                                  ///< whether everything must be answered once everything has healed
  bool invariants = true;                                 ///< whether the protocol's invariants must hold
  std::string staleness = {};                             ///< the bound of bounded-staleness, a duration with its unit; empty: none
};

/// A scenario of the included store.
struct ScenarioFile : ScenarioStory {
  store::RunConfig config = {};                        ///< with plan and schedule where the file gives them
  std::optional<std::vector<store::Step>> steps = {};  ///< a run by hand, instead of plan and schedule; read_scenario() has tried them
};

/// A scenario of servers that Clio starts.
struct ServersScenario : ScenarioStory {
  run::Scenario config = {};
  std::string reads = {};  ///< as in ServersToRun
};

/// Reads a scenario. The error names the member and what was expected there (or the line, where the text is no JSON).
[[nodiscard]] Result<ScenarioFile, std::string> read_scenario(std::string_view json);
/// The same for servers that Clio starts (--server, --system --launch). Such a scenario has no protocol and no commands. Its settings start
/// from default_system_config(), and it may have only the faults that `runtime` has. `own` and `roles` are those of the server file.
[[nodiscard]] Result<ServersScenario, std::string> read_scenario_of_servers(std::string_view json, RuntimeKind runtime, const OwnFaultNames& own = kNoOwnFaults, const run::Roles& roles = {});

/// The scenario as JSON: reading it gives the same run.
[[nodiscard]] std::string scenario_json(const ScenarioFile& scenario);
[[nodiscard]] std::string scenario_json(const ServersScenario& scenario);

}  // namespace clio
