#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/run/ending.hpp"
#include "src/simulator/run/frame.hpp"
#include "src/simulator/run/ids.hpp"

namespace clio::run {

/// The outcome of a run. Every grade except `passed` and `known` fails the gate.
enum class Grade : std::uint8_t {
  passed,
  known,             ///< the run failed, but only with known failures that the gate's configuration lists
  violated,          ///< the history violates a consistency model that the system under test guarantees
  invariant_broken,  ///< the protocol's own assertion failed
  assertion_failed,  ///< a server reported a failed assertion
  server_exited,     ///< a server that was started for the run exited unexpectedly
  invalid,           ///< `clio maelstrom test` finds the run invalid
  not_available,     ///< some requests got no response after the faults had healed
  undecided,         ///< the checker reached a limit before it had a verdict on some model
  nothing_done,      ///< no operation succeeded, or only reads did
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

/// One failure found in a run. Two findings are the same failure if they have the same grade and `code`. The code is derived from `ending`,
/// `frames` and `fatal_line`, with the numbers and ids in that line masked.
struct Finding {
  /// The operations that shrinking must not remove. Otherwise a shrunk run could fail for a trivial reason. For example, a cas on its own
  /// never succeeds, and neither does a write that is sent before the first election.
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
  std::string model = {};               ///< the id of the model whose verdict this is, if any
  std::string remark = {};              ///< a sentence that helps to interpret the finding
  std::vector<std::size_t> calls = {};  ///< the operations concerned, as indices into RunRecord::invoked
  std::optional<Time> at = {};          ///< when the failure occurred; `nullopt` if unknown, or if it occurred after the faults
  Keeps keeps = Keeps::nothing;
  /// For a violation: the ids of the anomalies that count as the same failure in another run. If the list is empty, any anomaly counts.
  std::vector<std::string> anomalies = {};
  /// The failure as the log describes it, with its code location; the configuration's `known` entries are matched against this text.
  std::string line = {};
  bool ends_run = false;  ///< true if the finding ended the run early
  /// Later findings with the same `code` but a different `line`; the failure counts as known only if `known` entries match these too.
  std::vector<Finding> repeats = {};
  std::string fatal_line = {};  ///< the program's error message, made printable; if the program exited, its last error lines; may be empty
  /// The stack trace, innermost frame first; frames in Python packages and frames of earlier exceptions come last.
  std::vector<Frame> frames = {};
  /// If a server exited: `fatal_line` as Clio 0.6 computed it, so that `known` entries written for that version still match.
  std::string released_line = {};
  bool follows_another = false;  ///< true if this is not the run's first finding, so a run that stops early would miss it
  bool is_assertion = false;     ///< for Grade::invalid: true if an assertion failed in a node
  /// For Grade::invalid: if this finding repeats the finding about a node's exit, the `code` of that other finding.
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
/// The finding code for a run in which some node did not rejoin the cluster: updates stopped when a minority of the nodes was paused.
inline constexpr const char* kNotBack = "a node has not come back";
/// The code of the warning that a swarm's calibration received no response.
inline constexpr const char* kSurveyUnanswered = "survey-unanswered";
/// The code of the warning that the servers cannot be snapshotted.
inline constexpr const char* kNoSnapshot = "no-snapshot";
/// The code of the warning that a server wrote a file outside its directory.
inline constexpr const char* kDataOutside = "data-outside";

}  // namespace clio::run
