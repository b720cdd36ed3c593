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

/// Collects the failed assertions that servers report in their logs or through the Antithesis SDK. Each process is identified by its title,
/// such as "server of n1".
class Assertions {
 public:
  /// Returns the time since the start of the history, or `nullopt` before the history has begun.
  using Clock = std::function<std::optional<run::Time>()>;

  /// `folder` is the directory for the Antithesis SDK's output files, and `seen_folder` is its path as the servers see it. Throws
  /// std::runtime_error for an invalid `fail_on` pattern.
  Assertions(const std::vector<std::string>& fail_on, const LogRules& rules, std::filesystem::path folder, std::string seen_folder,
             Clock now);

  /// Call this before each start of a process. Returns the value of the environment variable kSdkOutputVariable for that process.
  [[nodiscard]] std::string prepare(const std::string& title);
  /// Checks a log line against the `fail_on` patterns. The patterns are matched against its raw form `written`; reports quote `shown`.
  void logged(const std::string& title, const std::string& written, const std::string& shown);
  /// Checks a complete log line against the LogRules, which are invariants such as "only one leader per term".
  void hold_to_rules(const std::string& node, const std::string& title, const std::string& written, const std::string& shown);
  /// Records that a log line was too long to be checked against the log rules.
  void skip_in_rules(const std::string& shown) { rules_.skip(shown); }
  /// Reads the assertions that the Antithesis SDK has written since the last call.
  void look();
  /// Call this once, after all processes have exited. Reads the remaining output. Adds statistics to `coverage`, such as how many lines
  /// each log rule has checked.
  void finish(run::Coverage& coverage);
  /// True if log lines are checked against patterns or rules.
  [[nodiscard]] bool searches_logs() const { return searches_logs_; }

  [[nodiscard]] bool has_failed() const { return !report_.empty(); }
  /// Returns the failed assertions in order of time. Repeats of a failure (with the same FailedAssertion::code) are listed only once.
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
  std::map<std::string, CrashFinder> finders_;  ///< by title
  std::vector<FailedAssertion> earlier_;
  std::vector<FailedAssertion> report_;  ///< the latest failure, and the `fail_on` matches that immediately followed it
  int lines_to_search_ = 0;              ///< how many more log lines to search for the latest failure's code location
  run::Coverage heard_;                  ///< the statistics that finish() adds to the run's coverage
};

}  // namespace clio
