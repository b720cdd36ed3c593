#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/run/ending.hpp"
#include "src/simulator/run/frame.hpp"
#include "src/simulator/scenario/ids.hpp"

namespace clio::run {

/// The outcome of a run. Every grade except `passed` and `known` fails the gate.
enum class Grade : std::uint8_t {
  passed,
  known,             ///< the run failed, but only with known failures that the gate's configuration lists
  violated,          ///< the history violates a consistency model that the system under test guarantees
  invariant_broken,  ///< an assertion in a protocol of the included store failed
  assertion_failed,  ///< a server reported a failed assertion
  server_exited,     ///< a server that was started for the run exited unexpectedly
  invalid,           ///< `clio maelstrom test` finds the run invalid
  not_available,     ///< some requests got no response after the faults had healed
  undecided,         ///< the checker reached a limit before it had a verdict on some model
  nothing_done,      ///< no operation succeeded, or all successful operations were reads
  not_the_same,      ///< the same seed produced a different run
  cut_short,         ///< the run reached its time limit or a limit of the simulator
  not_run,           ///< the command failed, or produced no readable output
};
[[nodiscard]] std::string_view name_of(Grade grade);
/// The inverse of name_of(). Returns `nullopt` for an unknown name.
[[nodiscard]] std::optional<Grade> grade_named(std::string_view name);

/// Refers to a server's log line: the last line that contains `text` and was logged no later than `at`.
struct LogQuote {
  std::optional<Time> at;  ///< `nullopt` if the line was logged before the first operation
  std::string text;
};

/// One failure found in a run. Two findings are the same failure if they have the same grade and `code`. For a crash, the code is built
/// from `ending`, `frames` and `fatal_line`; numbers and ids in `fatal_line` are masked.
struct Finding {
  /// Selects which operations shrinking must keep, so that the shrunk run does not fail for a trivial reason. For example, the failure "no
  /// operation succeeded" would otherwise shrink to a single request that is sent before the cluster has a leader.
  enum class Keeps : std::uint8_t {
    nothing,
    its_call,  ///< the single operation in `calls`, with its time and outcome
    all_calls  ///< all operations, because the finding is about a percentage of all operations
  };

  Grade grade = Grade::violated;
  std::string code = {};                ///< for a violation, the model's id
  std::string what = {};                ///< one sentence, without its full stop
  std::string output = {};              ///< the last output lines of the failed program, made printable
  std::optional<Ending> ending = {};    ///< set if a server exited
  std::string model = {};               ///< if the finding is a checker's verdict, the id of the consistency model
  std::string remark = {};              ///< a sentence that helps to interpret the finding
  std::vector<std::size_t> calls = {};  ///< the operations concerned, as indices into RunRecord::invoked
  std::optional<Time> at = {};          ///< when the failure occurred; `nullopt` if unknown, or if it occurred after the faults
  Keeps keeps = Keeps::nothing;
  /// When Clio searches for a run that reproduces this violation, it accepts only these anomalies (ids). If empty, it accepts any anomaly.
  std::vector<std::string> anomalies = {};
  /// The log's description of the failure, with its code location. The gate matches its `known` entries against this text.
  std::string line = {};
  bool ends_run = false;  ///< true if the finding ended the run early
  /// Later findings with the same `code` but a different `line`. A gate suppresses the failure only if `known` entries match all of them.
  std::vector<Finding> repeats = {};
  /// The program's error message (after an exit, its last error lines), with control characters escaped. May be empty.
  std::string fatal_line = {};
  /// The stack trace, innermost frame first. Secondary frames follow it: those inside installed Python packages, and those of other errors
  /// that the program logged just before it exited.
  std::vector<Frame> frames = {};
  /// If a server exited: the last crash report in its log with its source location, or else its last line. `known` entries match it too.
  std::string crash_report_line = {};
  /// For a hang whose `code` covers several causes: the id of the step that did not complete, such as "not-listening". `known` entries
  /// match it, so never change an id.
  std::string step = {};
  bool follows_another = false;  ///< true if the run had an earlier finding; a rerun must then continue past its first failure
  bool is_assertion = false;     ///< for Grade::invalid: true if an assertion failed in a node
  /// A Maelstrom node's crash is reported twice: as a crash, and as Grade::invalid. The second finding stores the first one's `code` here.
  std::string echo_of = {};
  std::vector<LogQuote> quotes = {};  ///< the log lines that `what` quotes; write_record() does not store them

  /// Returns the grade and code, by which traces and results refer to the finding.
  [[nodiscard]] std::string reference() const { return std::string(name_of(grade)) + ": " + code; }
};

/// The first finding of this grade, or null.
[[nodiscard]] const Finding* first_of(const std::vector<Finding>& findings, Grade grade);

/// Returns the finding for a run that reached a limit. `why` is the run's own description of that limit.
[[nodiscard]] inline Finding finding_of_limit(const std::string& why) {
  return {.grade = Grade::cut_short, .what = "it reached one of Clio's limits: " + why};
}

/// If a `finally` check (a user's command that runs at the end) fails, the finding's code is this prefix followed by the check's name.
inline constexpr const char* kFailedCheck = "finally: ";
/// The finding code for a run that ended before its first operation.
inline constexpr const char* kNotBegun = "not-begun";
/// The finding code for a node that did not rejoin the cluster after the faults (Scenario::rejoin). To detect this, Clio pauses different
/// minorities in turn. The remaining nodes can then commit an update only if all of them have rejoined.
inline constexpr const char* kNotBack = "a node has not come back";
/// The code of the warning that a swarm's calibration received no response.
inline constexpr const char* kSurveyUnanswered = "survey-unanswered";
/// The codes of warnings that a replay does not get the inputs of the original run. Their brief form names the difference.
inline constexpr const char *kInputChanged = "input-changed", *kProcessorChanged = "processor-changed";
/// The code of the warning that the servers cannot be snapshotted.
inline constexpr const char* kNoSnapshot = "no-snapshot";
/// The code of the warning that a server wrote a file outside its directory.
inline constexpr const char* kDataOutside = "data-outside";
/// The codes of warnings that a run has met one of Clio's own limits.
inline constexpr const char *kRefusedCall = "refused-call", *kSimulatedDate = "simulated-date", *kLongResponse = "long-response";
/// The code of the undecided finding that takes the place of a failure which such a limit may have caused.
inline constexpr const char* kOwnLimit = "own-limit";
[[nodiscard]] inline Finding finding_of_own_limit(const std::string& cause) {
  return {.grade = Grade::undecided, .code = kOwnLimit, .what = "there is no verdict, because " + cause};
}
/// The codes of warnings that the faults have missed data or traffic. A run with one of them can fail, but cannot pass.
inline constexpr const char *kDataBeyondFaults = "data-beyond-faults", *kBypassedProxy = "bypassed-proxy";
[[nodiscard]] inline bool forbids_pass(std::string_view code) { return code == kDataBeyondFaults || code == kBypassedProxy; }

}  // namespace clio::run
