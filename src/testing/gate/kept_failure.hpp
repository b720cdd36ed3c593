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

/// Opens a simulated run that was saved by a gate or by `clio maelstrom test`, so that it can be replayed. The subject must be servers or
/// Maelstrom nodes. All member functions report errors by throwing UsageError.
class KeptFailure {
 public:
  /// Opens the smallest run, which is the result of shrinking. If `whole` is set or no smallest run was saved, it opens the original, whole
  /// run instead. Changes the working directory to the directory in which the gate ran, if that is known. `site` provides the path of clio
  /// and the callback that cancels a replay.
  KeptFailure(const std::filesystem::path& folder, bool whole, run::Site site);

  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  [[nodiscard]] const run::Subject& subject() const { return *case_.runs; }
  [[nodiscard]] CheckOptions check_options(bool explain) const { return gate::check_options(case_, config_, explain); }
  /// Returns the constructor's `site`, plus the environment variables that a replay needs.
  [[nodiscard]] const run::Site& site() const { return site_; }
  [[nodiscard]] bool is_smallest() const { return is_smallest_; }
  /// Returns a name such as "the smallest run of seed 7".
  [[nodiscard]] std::string name() const;
  /// Returns the shell command that replays the run and writes its files to the directory `into`.
  [[nodiscard]] std::string command(const std::filesystem::path& into) const;

  struct Replayed {
    run::Scenario scenario;  ///< lists every operation and fault, even those that were generated from the seed
    run::RunRecord record;
    std::optional<run::Finding> finding;  ///< `nullopt` if the replay passed
    std::vector<RunStep> steps;
    std::vector<std::string> nodes;
    run::Time origin = 0;  ///< the history time that corresponds to time 0 in the scenario
    bool differs = false;  ///< true if the replay's history differs from the saved run's history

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
