#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "src/testing/search/subject.hpp"

namespace clio::run {

/// The parameters from which repro.sh is generated.
struct ReplayScript {
  std::string title;    ///< the comment at the top of the script
  std::string program;  ///< the path of clio; $CLIO overrides it
  Scenario scenario;    ///< the scenario of the whole run
  /// The directory of the saved run, which will contain the script. If there is a smallest run, it must already be saved there.
  std::filesystem::path folder;
  int error_status = 2;  ///< the exit status if the script cannot start the run

  /// Describes how the script checks a run. If `judging` is not set, the script checks nothing and only executes one run: the whole run by
  /// default, or the smallest run when called as "repro.sh smallest".
  struct Judging {
    /// Returns the clio arguments that check a history, or an empty string if there is nothing to check. `history` is a shell-quoted path.
    /// `is_new` is false for the saved history, and true for a history that the script has just produced.
    std::function<std::string(const std::string& history, bool is_new)> check;
    bool has_history = true;  ///< true if the saved run has a history
    /// If the history does not show the failure (a server exit, for example), the script prints this message and exits with this status.
    std::optional<std::pair<std::string, int>> own = {};
  };
  std::optional<Judging> judging = {};
};

/// Returns the text of repro.sh. For a deterministic subject, the script replays the whole run and the smallest run. If both replays match
/// the saved files byte for byte, the script checks the history; otherwise it exits with status 2. For any other subject, the script
/// executes a new run and checks that run.
[[nodiscard]] std::string replay_script(const Subject& subject, const ReplayScript& script);

}  // namespace clio::run
