#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/gate/config.hpp"
#include "src/testing/gate/run.hpp"
#include "src/testing/gate/run_steps.hpp"
#include "src/testing/search/trial.hpp"

namespace clio::gate {

/// A simulated run of servers or Maelstrom's nodes that a gate or `clio maelstrom test` has kept, opened to be made again. All members
/// throw UsageError.
class KeptFailure {
 public:
  /// It takes the smallest run, unless there is none or `whole` is set. It changes into the folder in which the gate ran, if it can tell
  /// which that is. `site` gives the program, and says when to stop.
  KeptFailure(const std::filesystem::path& folder, bool whole, run::Site site);

  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  [[nodiscard]] const run::Subject& subject() const { return *case_.runs; }
  [[nodiscard]] CheckOptions check_options(bool explain) const { return gate::check_options(case_, config_, explain); }
  /// With the variables that a replay needs.
  [[nodiscard]] const run::Site& site() const { return site_; }
  [[nodiscard]] bool is_smallest() const { return is_smallest_; }
  /// "the smallest run of seed 7".
  [[nodiscard]] std::string name() const;
  /// The shell command that makes the run in this folder.
  [[nodiscard]] std::string command(const std::filesystem::path& into) const;

  /// The run, made again.
  struct Replayed {
    run::Scenario scenario;  ///< with its calls and faults written out
    run::RunRecord record;
    std::optional<run::Finding> finding;  ///< nothing if it passes
    std::vector<RunStep> steps;
    std::vector<std::string> nodes;
    run::Time origin = 0;  ///< of the scenario's clock, on that of the history
    bool differs = false;  ///< from the kept run

    /// On the history's clock. Precondition: it has a finding.
    [[nodiscard]] run::Time time_of_finding() const;
    /// The exit or the log line that the finding is about, or null.
    [[nodiscard]] const RunStep* step_of_finding() const;
  };
  [[nodiscard]] Replayed replay() const;

 private:
  void read_case(const std::filesystem::path& gate_folder);

  std::filesystem::path folder_, scenario_file_;  ///< absolute; the latter is empty for a run that its seed draws
  run::Site site_;
  Config config_;
  Case case_;
  std::uint64_t seed_ = 0;
  run::Scenario scenario_;
  bool is_smallest_ = false;
};

}  // namespace clio::gate
