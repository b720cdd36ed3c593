#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/saved_runs/check_line.hpp"
#include "src/testing/saved_runs/run_steps.hpp"
#include "src/testing/saved_runs/saved_run.hpp"
#include "src/testing/search/trial.hpp"

namespace clio {

/// A saved run that `clio debug` replays. The subject must be simulated servers or Maelstrom nodes. All member functions report errors by
/// throwing UsageError.
class DebuggedRun {
 public:
  /// Selects the smallest run, which is the result of shrinking. If `whole` is set or no smallest run was saved, it selects the original,
  /// whole run instead. `site` provides the path of clio and the callback that cancels a replay.
  DebuggedRun(OpenedRun saved, bool whole, run::Site site);

  [[nodiscard]] const std::filesystem::path& folder() const { return saved_.folder; }
  [[nodiscard]] const run::Subject& subject() const { return *saved_.subject; }
  [[nodiscard]] CheckOptions check_options(bool explain) const { return clio::check_options(saved_.test, explain); }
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
  [[nodiscard]] std::optional<run::Finding> saved_finding_in(const run::RunRecord& record) const;

  OpenedRun saved_;
  std::filesystem::path scenario_file_;  ///< absolute; empty if the run is generated from its seed
  run::Site site_;
  run::Scenario scenario_;
  bool is_smallest_ = false;
};

}  // namespace clio
