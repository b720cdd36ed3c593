#pragma once

#include <array>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/support/result.hpp"
#include "src/testing/gate/config/described.hpp"
#include "src/testing/gate/run.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/support/text/palette.hpp"

namespace clio::gate {

/// Percentiles of what was measured over all runs of a case, from buckets that are at most 1/16 wide: memory does not grow with the runs.
class Distribution {
 public:
  /// One value, or several equal ones. What is below 0 counts as 0.
  void add(std::int64_t value, std::uint64_t times = 1);
  void add(const Distribution& other);
  [[nodiscard]] std::uint64_t count() const { return count_; }
  /// The least value that at least `share` of all are no greater than (the upper end of its bucket); 0 where there are none.
  [[nodiscard]] std::int64_t percentile(double share) const;
  /// Upper end and count of each bucket that has values, ascending: adding these makes the same distribution again.
  [[nodiscard]] std::vector<std::pair<std::int64_t, std::uint64_t>> buckets() const;
  bool operator==(const Distribution&) const = default;

 private:
  std::vector<std::uint64_t> buckets_;
  std::uint64_t count_ = 0;
};

/// p50, p95 and p99.
[[nodiscard]] std::array<std::uint64_t, 3> usual_percentiles(const Distribution& values);

/// What was measured in one run.
struct RunFigures {
  std::uint64_t seed = 0, operations = 0, answered = 0, messages = 0;
  std::array<std::uint64_t, 3> latency_us = {};  ///< usual_percentiles(); 0 if nothing was answered
  StableLatencies stable = {};
  std::optional<AnomalousReads> anomalous = {};  ///< as in Run
  std::optional<std::uint64_t> staleness_us = {};  ///< its least bound, if that is exact and has a unit
  bool operator==(const RunFigures&) const = default;
};

/// A run that failed and is kept, with everything that is known of it.
struct Failure {
  std::uint64_t seed = 0;
  Grade grade = Grade::passed;        ///< passed: it is no failure but the run that was caught, as it had to be
  std::string what;                         ///< in one sentence
  std::string output;                       ///< of a command or client that could not be run: the end of what it said, printable; empty: nothing
  std::string folder;                       ///< where it is kept, relative to the gate's folder; empty: it is not
  std::string history = "history.jsonl";    ///< the file there that `operations` and `lines` are of: the run's own history, or the shrunk run's
  const Model* model = nullptr;             ///< of a violation: the weakest violated one, which `core` violates
  std::string anomaly;                      ///< its usual name
  std::string title;                        ///< the headline of `clio check`: "linearizable is violated: stale read"; may be empty
  std::string key;                          ///< the core's keys, separated by commas
  std::vector<std::uint64_t> operations;    ///< the core's operations by their ids in the folder's `history`
  std::vector<std::uint64_t> lines;         ///< their lines in that file, one for each operation; empty: not known
  std::string explanation;                  ///< what went wrong, in a sentence or two
  std::string core;                         ///< the minimal history, in lecture notation
  std::string picture;                      ///< the few operations that `explanation` is about, drawn; empty if they do not fit
  std::vector<std::uint64_t> shown_lines;   ///< the lines of these operations in `history`
  std::string recorded_cause;               ///< the cause that `clio check` finds in `history`; empty: none
  std::string meanwhile;                    ///< the annotations near the violation, as `clio check` words them; empty: none
  std::vector<std::string> remarks;         ///< as in Counterexample
  std::string cause;                        ///< what the trace and the replays of a simulated run add; empty: not known
  std::vector<std::string> chain;           ///< the events that led to it, in order
  bool asynchronous = false;                ///< asynchronous replication is to blame: the replay with synchronous acknowledgement does not violate
  std::string command;                      ///< replays it exactly
  std::size_t operations_before = 0, operations_after = 0;  ///< of the run, before and after shrinking it
  std::size_t faults_before = 0, faults_after = 0;
  std::string shrinking;                    ///< why it may not be the smallest; empty: it is, or there was nothing to shrink
  std::vector<std::string> needed_faults = {};  ///< the smallest run passes if any one of them is left out
  std::vector<std::string> rounds = {};     ///< a line for each round of the run that `history` is of
  std::vector<std::uint64_t> near_rounds = {};  ///< the places in `rounds` of those few that are nearest to the failure
  std::string difference = {};              ///< where a second run of the same seed first differs; empty: nowhere, or there was none
  std::optional<run::Ending> ending = {};   ///< as in Run
  std::string bug = {};                     ///< as in Run
  std::string advice = {};                  ///< as in Case
  std::vector<std::string> needed_holds = {};  ///< "a thread of n1 paused for 84 ms at kv.go:212", the last one first
  std::vector<std::string> needed_kinds = {};  ///< as in Shrunk
  std::vector<KnownFailure> entries = {};   ///< the narrowest known failures that would match its findings
  std::vector<std::string> entry_notes = {};  ///< for each of these: what else it would excuse, or miss; may be empty
  std::vector<std::string> also = {};       ///< a sentence on each further symptom of the whole run
  std::string anomaly_title = {};           ///< the part of `title` that says what went wrong
  std::string further = {};                 ///< as in Run
  bool names_model = true;                  ///< if there is a `model`: `what` reports its violation, and then `further`
  std::vector<std::string> timeline = {};        ///< the operations that `explanation` is about, and the faults near them, a line each
  std::vector<std::string> injected = {};        ///< every kind of fault of the run that `history` is of, such as "2 crashes"
  std::vector<std::string> untested_kinds = {};  ///< as in Shrunk
  bool operator==(const Failure&) const = default;
};

/// The runs that fail in one way.
struct Bug {
  std::string reason;  ///< as Run::bug
  std::uint64_t runs = 0, first_seed = 0;
  std::uint64_t starts = 0, last_seed = 0;  ///< how many starts its runs had. Only runs of different starts are independent
  /// After so many further starts without it, the chance is 1 % that it has only been missed. `all` starts were made.
  [[nodiscard]] std::uint64_t clean_starts(std::uint64_t all) const;
  bool operator==(const Bug&) const = default;
};
inline constexpr std::size_t kBugsMax = 20;

/// The runs that have one known failure.
struct KnownRuns {
  std::string name;
  std::uint64_t runs = 0, first_seed = 0;
  std::string folder = {};  ///< of the first, as in Failure
  std::map<std::string, std::uint64_t> excused = {};  ///< by the identity of a symptom: in how many runs
  bool operator==(const KnownRuns&) const = default;
};

/// What a case came to over all its seeds.
struct CaseResult {
  std::string name, subject, workload, faults;
  Source source = Source::simulated;
  bool canary = false;
  std::size_t line = 0;                     ///< of the subject in the configuration
  std::string options;                      ///< of an included protocol, as `clio record` takes them, without the seed; else the command
  Expectation expect;

  bool complete = true;                     ///< every seed asked was run, or everything was caught that had to be; not so: what is not yet caught may still be
  std::uint64_t runs = 0;
  std::map<Grade, std::uint64_t> grades;                         ///< how many runs each; passed ones included
  std::map<std::string, std::uint64_t, std::less<>> violated;        ///< by model: in how many runs; each model that was judged is there, with 0 too
  std::map<std::string, std::uint64_t, std::less<>> undecided;       ///< by model: in how many runs it could not be decided
  std::map<std::string, std::uint64_t, std::less<>> first_violated;  ///< by model: the first seed
  std::uint64_t broken = 0, first_broken = 0;                        ///< runs in which an invariant broke
  std::map<std::string, std::uint64_t, std::less<>> strongest;       ///< by model ("none": no model of the chain): how many runs are exactly that strong
  std::vector<std::pair<std::uint64_t, std::string>> weaker;         ///< seeds whose strongest model is not the strongest one that some run has, ascending; "undecided": not known; the first ones of each strength, where there are many
  std::uint64_t run_twice = 0;                                       ///< runs that were made again and compared

  std::optional<LeastBound> staleness = std::nullopt;                ///< over the runs to which bounded-staleness applies; nothing: there is none
  std::uint64_t losing = 0, first_losing = 0;                        ///< runs with Run::lost_writes, and the first such seed
  Distribution latency;                                              ///< microseconds, of operations answered while faults could happen
  std::uint64_t operations = 0, answered = 0, messages = 0, bytes = 0;
  double availability_least = 1;                                     ///< of the worst run
  [[nodiscard]] double availability() const { return operations == 0 ? 0 : static_cast<double>(answered) / static_cast<double>(operations); }

  std::vector<Failure> failures;                                     ///< the kept ones, in order of seeds; those that passed show what was caught
  std::vector<Warning> warnings;                                     ///< what was left out or assumed when the history of a real run was read: of the first run where something was
  std::vector<std::string> complaints;                               ///< why the case fails, in words; empty: it passes (see checks.hpp)
  bool simulated_servers = false;                                    ///< as in Case
  std::vector<Warning> remarks = {};                                 ///< what the simulator of servers refused or cannot repeat, each once
  StableLatencies stable = {};
  std::vector<RunFigures> figures = {};                              ///< of the first kRunFiguresMax runs
  run::Coverage coverage = {};
  std::vector<Bug> bugs = {};                                        ///< the first kBugsMax, in order of appearance
  std::vector<KnownRuns> known = {};                                 ///< in order of appearance
  std::uint64_t ended_early = 0;                                     ///< runs that a known failure has ended
  std::uint64_t scale_us = 0;                                        ///< of its swarm
  std::optional<std::uint64_t> mechanism_seed = {};                  ///< the first seed with Run::has_mechanism
  std::uint64_t seeds_per_start = 1, starts = 0;
  std::string survey_failure = {};                                   ///< as SurveyFailure::what; empty: there is none
  Described description = {};                                        ///< empty if the result has none
  Calibration calibration = {};                                      ///< as in Subject::Description
  [[nodiscard]] std::uint64_t start_of(std::uint64_t seed) const { return (seed + seeds_per_start - 1) / seeds_per_start; }
  [[nodiscard]] std::uint64_t clean_runs(const Bug& bug) const { return bug.clean_starts(starts) * seeds_per_start; }
  [[nodiscard]] bool repeatable() const { return is().has_invariants || simulated_servers; }
  [[nodiscard]] const SourceTraits& is() const { return traits_of(source); }
  [[nodiscard]] bool passed() const { return complaints.empty(); }
  bool operator==(const CaseResult&) const = default;
};

/// The result of a case that has no runs yet.
[[nodiscard]] CaseResult blank_result(const Case& one);
/// Counts a run: its finding, its verdicts and its figures, but not its latencies.
void count_run(CaseResult& known, const Run& run);
/// Counts the quiet runs as passed if some other run has passed or had only known failures, and says whether it has done so. Call it once, after the last run.
bool excuse_quiet_runs(CaseResult& known);
/// The key in CaseResult::strongest that a run counts for.
[[nodiscard]] std::string strength_of(const Run& run);

/// The strength of a run that has only known failures, if they leave it open.
inline constexpr std::string_view kKnownStrength = "known";

/// The value of GateResult::interruption for `"stop": "first"`.
inline constexpr const char* kFirstFailure = "the first failure";

/// What the gate came to.
struct GateResult {
  std::string name;
  std::string configuration;                ///< path of the configuration
  std::string folder;                       ///< the gate's own, below which the kept runs are; relative to where it ran, or absolute
  std::string program;                      ///< version and commit
  Seeds seeds;                              ///< as asked
  std::uint64_t elapsed_ms = 0;
  std::uint64_t runs = 0;
  bool interrupted = false;                 ///< by a signal, or at the first failure: not everything asked was run
  std::string interruption;                 ///< by what; empty: it was not
  std::vector<CaseResult> cases;            ///< in the configuration's order
  std::vector<std::string> weakenings;      ///< against the base: what has become weaker, in words; each fails the gate
  std::vector<std::string> weakened_cases;  ///< the name of the case of each; a last one about all cases has none
  std::vector<std::string> changes;         ///< against the base: what has changed otherwise
  std::string project = {};                 ///< where it ran, if `folder` is absolute and so does not tell
  std::vector<std::string> warnings = {};   ///< the parts of the configuration that had no effect
  std::vector<std::string> untested = {};   ///< as in Config
  bool operator==(const GateResult&) const = default;
};

/// How the gate counts for the exit status: violated where something is, undecided where something was not judged, unusable where a run could
/// not be made, holds only where every case passes and everything asked was run.
[[nodiscard]] ExitStatus exit_status_of(const GateResult& result);

/// The version of the result's JSON; raised when a member changes its meaning or goes away.
inline constexpr int kResultSchema = 1;
/// The whole result as JSON (docs/schema/gate-result.schema.json), and back, for --base and --recheck: what is read is what was written, member
/// by member. Members that are not known are left alone, for a later version may have more; the error is one message that names the member.
[[nodiscard]] std::string result_json(const GateResult& result);
[[nodiscard]] Result<GateResult, std::string> read_result(std::string_view json);

struct Tolerances {
  double latency = 0.10, availability = 0.01, messages = 0.05, staleness = 0.10, anomalous_reads = 0.10;  ///< relative, but for availability
};
/// The run that shows a regression.
struct ShownBy {
  std::uint64_t seed = 0;
  const Model* model = nullptr;  ///< that it violates; null if the regression is not about a model
};
/// Saves a run, and returns its folder as in Failure.
using SaveRun = std::function<std::string(const CaseResult&, const ShownBy&)>;
/// Compares `result` with an earlier one, and replaces its weakenings and changes (docs/gate.md). A weakening is something that the gate no
/// longer asks for, a significant regression (case_comparison.hpp), or the lack of a common seed. Other differences are changes.
/// The runs of an interrupted gate are not compared. Precondition: the seeds of a case are consecutive.
void compare_to_base(GateResult& result, const GateResult& base, const Tolerances& tolerances = {}, const SaveRun& save = {});

// Reports.
/// Whether a report tells the runs that caught the canaries.
enum class Caught : std::uint8_t { hidden, shown };
/// Whether a report tells all, or only what failed, why, and what to open.
enum class Detail : std::uint8_t { all, brief };
/// How the gate can be run again.
struct Rerun {
  std::string command = {};                           ///< without options for seeds; empty: it cannot
  double calibration_seconds = 0, runs_seconds = 0;  ///< that this gate has taken
  bool is_editable = true;                            ///< the configuration is the user's own
  bool has_summary = true;                            ///< summary.md was written
  std::string base = {};                              ///< --base, which `command` omits because it does not apply to a single seed
  bool has_only = false;                              ///< `command` has the option --only
};
/// For people, at the end of the program's output. Paragraphs are broken at `width`; tables and commands, which one copies, are not.
[[nodiscard]] std::string text_report(const GateResult& result, std::size_t width = 100, const Palette& palette = Palette(), Caught caught = Caught::hidden, Detail detail = Detail::all, const Rerun& rerun = {});
/// One test suite for each case, one test for each of its expectations; kept failures with their cores.
[[nodiscard]] std::string junit_report(const GateResult& result);
/// SARIF 2.1.0: a result for each failure, located in the configuration (the subject's line) and in the kept history; rules are the findings and models.
/// Paths are relative to `root`, the repository's (repository.hpp); where it is empty they stay as they are.
[[nodiscard]] std::string sarif_report(const GateResult& result, const std::filesystem::path& root = {});
/// For a job's summary page: a table of the cases, then each failure with its core and the command that replays it.
[[nodiscard]] std::string markdown_report(const GateResult& result);

}  // namespace clio::gate
