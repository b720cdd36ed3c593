#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "src/testing/gate/saved_failure.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::gate {

inline constexpr const char* kReplayScript = "repro.sh";
inline constexpr const char* kReplayPlanFile = "replay.json";
inline constexpr std::string_view kMaelstromTest = "\"$clio\" maelstrom test ";

/// Tells `clio replay` how to replay a saved run. Its commands are shell commands that use three variables: $clio is the program, $here is
/// the directory of the saved run, and $again is a new directory. Later releases must be able to read every field.
struct ReplayPlan {
  enum class Mode : std::uint8_t {
    compare,   ///< replay all runs, and compare their files with the saved ones
    new_run,   ///< the run is not reproducible, so execute a new run and check it
    maelstrom  ///< execute one run as `clio maelstrom test`, which checks and saves it
  };

  struct Run {
    std::string name;  ///< "whole" or "smallest"
    std::string command = {};
    std::string check = {};  ///< checks the history that `command` writes
    /// Pairs of a path in $here and the corresponding path in the command's output directory. The first pair is the history. The output
    /// directory is $again/NAME in Mode::compare, and $again in Mode::new_run.
    std::vector<std::pair<std::string, std::string>> files = {};
  };

  Mode mode = Mode::compare;
  std::uint64_t seed = 0;
  std::string project = {};  ///< the directory in which Clio ran; empty if the commands do not depend on it
  std::string below = {};    ///< the path from `project` to the saved run; empty if the run was saved elsewhere
  bool hides_password = false;
  std::vector<Run> runs = {};  ///< the whole run, followed by the smallest run if there is one
  std::string check = {};      ///< checks the saved history
  /// If `message` is not empty, an identical replay prints it and exits with `status`, because `check` does not show the outcome.
  std::string message = {};
  int status = 0;
  SavedFailure failure = {};

  [[nodiscard]] bool tests_maelstrom_nodes() const { return runs.front().command.starts_with(kMaelstromTest); }
};

/// Returns the plan for the run that is saved in `folder`, without its checks and its outcome. A smallest run must already be saved.
[[nodiscard]] ReplayPlan plan_for(const run::Subject& subject, const run::Scenario& scenario, const std::filesystem::path& folder,
                                  ReplayPlan::Mode mode);

/// Returns the text of kReplayPlanFile.
[[nodiscard]] std::string plan_json(const ReplayPlan& plan);
/// Reads the plan of a run that any release has saved. Throws UsageError.
[[nodiscard]] ReplayPlan read_plan(const std::filesystem::path& folder);

/// Returns the text of kReplayScript, which calls `clio replay`. `title` is a comment, and `program` is the path of clio.
[[nodiscard]] std::string replay_script(const std::string& title, const std::string& program);

}  // namespace clio::gate
