#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "src/testing/search/subject.hpp"

namespace clio::run {

/// What repro.sh is to do.
struct ReplayScript {
  std::string title;             ///< for a comment
  std::string program;           ///< Clio, unless $CLIO names another
  Scenario scenario;             ///< of the whole run
  std::filesystem::path folder;  ///< of the kept run, where the script will be; write the smallest run first
  int error_status = 2;          ///< if it cannot even begin

  /// Without this, the script only hands over to the subject's command, and "repro.sh smallest" to that of the smallest run.
  struct Judging {
    /// The arguments of clio that judge a history, which is a word of the shell. Empty if there is nothing to judge.
    std::function<std::string(const std::string& history, bool is_new)> check;
    bool has_history = true;  ///< whether the kept run has one
    /// A finding that `check` does not see, and the exit status for it.
    std::optional<std::pair<std::string, int>> own = {};
  };
  std::optional<Judging> judging = {};
};

/// If the subject repeats, the script replays the whole and the smallest run. It exits with 2 unless both have the kept bytes, and
/// otherwise judges. For any other subject it makes another run, and judges that.
[[nodiscard]] std::string replay_script(const Subject& subject, const ReplayScript& script);

}  // namespace clio::run
