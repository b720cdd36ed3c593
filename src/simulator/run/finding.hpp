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

/// Why a run does not count as passed. Everything but `passed` and `known` fails the gate.
enum class Grade : std::uint8_t {
  passed,
  known,             ///< it failed only in ways that the gate's configuration lists
  violated,          ///< a model that the subject keeps is violated
  invariant_broken,  ///< the protocol's own assertion failed
  assertion_failed,  ///< a server has said that something is wrong
  server_exited,     ///< a server that was started for the run ended by itself
  invalid,           ///< `clio maelstrom test` finds the run invalid
  not_available,     ///< not everything was answered once faults had healed
  undecided,         ///< a model could not be decided within the limits
  nothing_done,      ///< no operation succeeded, or only reads did
  not_the_same,      ///< the same seed gave another run
  cut_short,         ///< the run reached its limit of time, or one of the simulator
  not_run,           ///< the command failed, or wrote nothing that can be read
};
[[nodiscard]] std::string_view name_of(Grade grade);
/// The inverse; nothing where no finding is called so.
[[nodiscard]] std::optional<Grade> grade_named(std::string_view name);

/// A line that a server has logged at this time, or last before it.
struct LogQuote {
  std::optional<Time> at;  ///< nothing: before the first operation
  std::string text;
};

/// One thing that is wrong with a run. Its identity is its grade, `ending`, `frames`, and `fatal_line` with numbers and ids masked.
/// `code` spells the last three, so two runs fail alike if they have findings with the same grade and code.
struct Finding {
  /// What a smaller run must keep. Some findings are easy to get for a trivial reason: a lone cas never succeeds, and neither does a write
  /// before the first election.
  enum class Keeps : std::uint8_t {
    nothing,
    its_call,  ///< the only one of `calls`, with its time and its outcome
    all_calls  ///< the finding is about a share of them
  };

  Grade grade = Grade::violated;
  std::string code = {};                ///< of a violation, the model's id
  std::string what = {};                ///< one sentence, without its full stop
  std::string output = {};              ///< the last lines of the program in question, printable
  std::optional<Ending> ending = {};    ///< of a server that exited
  std::string model = {};               ///< the id of the model whose verdict it is, if there is one
  std::string remark = {};              ///< a sentence that helps to read it
  std::vector<std::size_t> calls = {};  ///< those that it is about, as places in RunRecord::invoked
  std::optional<Time> at = {};          ///< when it showed; nothing if that is not known, or after the faults had healed
  Keeps keeps = Keeps::nothing;
  std::vector<std::string> anomalies = {};  ///< of a violation: another run fails alike only as one of these, by their ids; empty: as any
  std::string line = {};                    ///< what the log alone says of it, with its place; printable. Known failures match it
  bool ends_run = false;                    ///< the run was ended early because of it
  std::vector<Finding> repeats = {};        ///< later ones with its code and another line, which a known failure must match too
  std::string fatal_line = {};              ///< the program's own words, printable; of an exit, all final error lines; may be empty
  std::vector<Frame> frames = {};           ///< the innermost first; then those of Python packages and of earlier exceptions
  std::string released_line = {};           ///< of an exit: the `fatal_line` of version 0.6, which that version's entries match
  bool follows_another = false;             ///< a run that stops at its first finding would miss it
  bool is_assertion = false;                ///< of an invalid run: a node has broken an assertion
  std::string echo_of = {};                 ///< of an invalid run: the code of the exit that it reports once more
  std::vector<LogQuote> quotes = {};        ///< the lines that `what` quotes; records do not keep them

  /// Its grade and code, by which traces and results refer to it.
  [[nodiscard]] std::string reference() const { return std::string(name_of(grade)) + ": " + code; }
};

/// The first finding of this grade, or null.
[[nodiscard]] const Finding* first_of(const std::vector<Finding>& findings, Grade grade);

/// `why` is what the run itself says of the limit.
[[nodiscard]] inline Finding finding_of_limit(const std::string& why) {
  return {.grade = Grade::cut_short, .what = "it reached a limit of Clio's: " + why};
}

/// Begins the code of a failed check of `finally`. Its name follows.
inline constexpr const char* kFailedCheck = "finally: ";
/// The code of a run that ended before its first call.
inline constexpr const char* kNotBegun = "not-begun";
/// The code of a run in which updates stopped when a minority was paused.
inline constexpr const char* kNotBack = "a node has not come back";
/// The code of the remark that a swarm's survey got no answer.
inline constexpr const char* kSurveyUnanswered = "survey-unanswered";
/// The code of the remark that servers allow no snapshot.
inline constexpr const char* kNoSnapshot = "no-snapshot";
/// The code of the remark that a server has written a file outside its folder.
inline constexpr const char* kDataOutside = "data-outside";

}  // namespace clio::run
