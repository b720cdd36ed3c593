#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/runtime/crash_reason.hpp"
#include "src/simulator/runtime/line_patterns.hpp"
#include "src/simulator/runtime/log_rules.hpp"
#include "src/simulator/servers/sdk_output.hpp"

namespace clio {

/// What the servers of a run assert, in their logs and through the Antithesis SDK. A process is known by its title.
class Assertions {
 public:
  /// Gives nothing before the history has begun.
  using Clock = std::function<std::optional<run::Time>()>;

  /// The SDK's files are in `folder`, which programs see as `seen_folder`. Throws std::runtime_error for a wrong pattern of `fail_on`.
  Assertions(const std::vector<std::string>& fail_on, const LogRules& rules, std::filesystem::path folder, std::string seen_folder,
             Clock now);

  /// Call it before each start of a process. Returns the value of kSdkOutputVariable for it.
  [[nodiscard]] std::string prepare(const std::string& title);
  /// As ServerLog::Watcher.
  void logged(const std::string& title, const std::string& written, const std::string& shown);
  /// Holds a whole line to the rules.
  void hold_to_rules(const std::string& node, const std::string& title, const std::string& written, const std::string& shown);
  /// As RuleWatch::skip().
  void skip_in_rules(const std::string& shown) { rules_.skip(shown); }
  /// Reads what the SDK has written meanwhile.
  void look();
  /// Call it once, when all processes have ended. It reads the rest, and says what was heard.
  void finish(run::Coverage& coverage);
  /// Whether the lines of logs are judged.
  [[nodiscard]] bool searches_logs() const { return searches_logs_; }

  [[nodiscard]] bool has_failed() const { return !report_.empty(); }
  /// The first of each code, the earliest first.
  [[nodiscard]] std::vector<FailedAssertion> failed() const;
  [[nodiscard]] const RuleWatch& rules() const { return rules_; }

 private:
  void fail(FailedAssertion assertion);
  void take(const std::string& title, const SdkOutput::Said& said);
  void take_rest(const std::string& title, const SdkOutput& output);
  void add_later_line(CrashFinder& finder, const std::string& line);

  const LinePatterns patterns_;
  const bool has_patterns_, searches_logs_;
  RuleWatch rules_;
  const std::filesystem::path folder_;
  const std::string seen_folder_;
  const Clock now_;
  std::map<std::string, SdkOutput> outputs_;    ///< by title
  std::map<std::string, CrashFinder> finders_;  ///< likewise
  std::vector<FailedAssertion> earlier_;
  std::vector<FailedAssertion> report_;  ///< the latest, and the matching lines that came at once after it
  int lines_to_search_ = 0;              ///< for the place of the report's first line
  run::Coverage heard_;                  ///< only its goals, and what it says of logs and the SDK
};

}  // namespace clio
