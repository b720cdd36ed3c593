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

/// Opens a saved simulated run so that it can be replayed. The run tested servers or Maelstrom nodes, and was saved by a gate or by `clio
/// maelstrom test`. All member functions throw UsageError.
class KeptFailure {
 public:
  /// Opens the smallest run, which is the result of shrinking. If `whole` is set or no smallest run was saved, it opens the original, whole
  /// run instead. Changes the working directory to the directory in which the gate ran, if that is known. `site` provides the path of clio
  /// and the stop callback.
  KeptFailure(const std::filesystem::path& folder, bool whole, run::Site site);

  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  [[nodiscard]] const run::Subject& subject() const { return *case_.runs; }
  [[nodiscard]] CheckOptions check_options(bool explain) const { return gate::check_options(case_, config_, explain); }
  /// Returns the constructor's `site`, with the environment variables that a replay needs added.
  [[nodiscard]] const run::Site& site() const { return site_; }
  [[nodiscard]] bool is_smallest() const { return is_smallest_; }
  /// Returns a name such as "the smallest run of seed 7".
  [[nodiscard]] std::string name() const;
  /// Returns the shell command that replays the run and writes its files to the directory `into`.
  [[nodiscard]] std::string command(const std::filesystem::path& into) const;

  /// The result of a replay.
  struct Replayed {
    run::Scenario scenario;  ///< lists the operations and faults of the replay explicitly
    run::RunRecord record;
    std::optional<run::Finding> finding;  ///< `nullopt` if the replay passed
    std::vector<RunStep> steps;
    std::vector<std::string> nodes;
    run::Time origin = 0;  ///< the history time that corresponds to time 0 in the scenario
    bool differs = false;  ///< true if the history differs from the saved one

    /// Returns the time of the finding on the history's clock. Precondition: there is a finding.
    [[nodiscard]] run::Time time_of_finding() const;
    /// Returns the element of `steps` (a node's exit or a log line) that the finding refers to, or null.
    [[nodiscard]] const RunStep* step_of_finding() const;
  };
  [[nodiscard]] Replayed replay() const;

 private:
  void read_case(const std::filesystem::path& gate_folder);

  std::filesystem::path folder_, scenario_file_;  ///< absolute; `scenario_file_` is empty if the run is generated from its seed
  run::Site site_;
  Config config_;
  Case case_;
  std::uint64_t seed_ = 0;
  run::Scenario scenario_;
  bool is_smallest_ = false;
};

}  // namespace clio::gate
