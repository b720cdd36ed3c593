#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <iosfwd>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/support/result.hpp"
#include "checker/verdict.hpp"
#include "src/simulator/run/reading.hpp"
#include "src/simulator/run/record.hpp"
#include "src/testing/search/cause.hpp"

namespace clio::run {

/// Snapshots that a subject keeps for further runs. They end with this object, and with the thread that has made their first run.
class KeptSnapshots {
 public:
  virtual ~KeptSnapshots() = default;
};

/// Where a run is made, and what for. It borrows what it points to.
struct Site {
  enum class Keep : std::uint8_t {
    nothing,    ///< only the record counts
    history,    ///< and whatever else costs little
    everything  ///< also the trace
  };
  std::filesystem::path folder = {};  ///< for the run's files; it exists. A subject that runs in memory needs it only for `everything`
  Keep keep = Keep::history;
  std::string program = "clio";                                       ///< Clio itself, for runs that are processes
  std::chrono::milliseconds limit = std::chrono::minutes(2);          ///< for these: CPU time if they are simulated
  std::function<bool()> stop = {};                                    ///< once it says so, such a run is ended
  std::vector<std::pair<std::string, std::string>> environment = {};  ///< further variables for them
  /// Gets their standard output, and their standard error is this process's. Null: both go to kOutputFile, and the files are evidence that
  /// may be published.
  std::ostream* shown = nullptr;
  std::string name = {};               ///< what files call the subject
  const Finding* wanted = nullptr;     ///< what the run is expected to show
  KeptSnapshots* snapshots = nullptr;  ///< from the subject's snapshots(); null: the run starts anew. That changes only its speed
  Time shared_until = 0;               ///< later runs will be like this one up to there
  /// For prepare(): says how a run of the survey in this folder fails, or nothing. The first one that fails takes the place of
  /// `first_seed`.
  std::function<std::string(const Scenario&, const RunRecord&, const std::filesystem::path&)> failure_in = {};
  std::uint64_t first_seed = 1;
  std::function<void(const RunRecord&)> surveyed = {};  ///< for prepare(): gets each run of the survey that has no finding
  std::function<bool(const Finding&)> is_known = {};    ///< for prepare(): whether a known failure matches it
  bool captures = false;                                ///< simulated servers also leave their traffic
  bool skips_checks = false;                            ///< the commands of `finally` do not run

  [[nodiscard]] bool stopped() const { return stop && stop(); }
};

/// The files of a run, relative to its folder.
struct RunFiles {
  std::string history = "history.jsonl", trace = "trace.jsonl", logs = "logs", scenario = "smallest.json";
  bool trace_has_all_logs = false;  ///< else it lacks what was logged before the first call
  std::string capture = "traffic.pcapng";
};
/// What a run that is a process has printed.
inline constexpr const char* kOutputFile = "output.txt";

/// What a simulated run has read of the machine; see CLIO_INPUTS in docs/runs.md.
inline constexpr const char* kInputsFile = "inputs.json";

/// A run of a swarm's survey that has failed.
struct SurveyFailure {
  Scenario scenario;
  std::string what;
  std::uint64_t seed = 1;  ///< draw() gives the scenario for it
};
/// The file of that scenario.
inline constexpr const char* kSurveyFile = "survey.json";

/// What commands call Clio.
inline constexpr std::string_view kClio = "\"$clio\"";

/// A shell command that makes a run.
struct Replay {
  std::string command;  ///< with *** for passwords
  bool hides_password = false;
  RunFiles files = {};  ///< what it leaves
  /// Branches of a shell's `case` that turn its $status into an exit status of `clio check`. Nothing if it is no verdict.
  std::optional<std::string> statuses = "";
};

/// Something that can be run: the included store, servers, Maelstrom's nodes, or a command. Several threads may use it at once. Members
/// throw std::runtime_error if files cannot be written.
class Subject {
 public:
  struct Traits {
    bool repeats = false;                      ///< a run depends on its scenario alone, so it can be compared with a second one, and shrunk
    bool in_memory = false;                    ///< a run is no process, and making it again costs less than keeping its files
    bool validates = false;                    ///< it judges its runs itself, and writes their reports
    Time shortest_fault = 400 * kMillisecond;  ///< shrinking does not halve a fault that is shorter
    std::string judged = "history.jsonl";      ///< the history that a gate judges and keeps
    RunFiles files = {};
    RunFiles smallest = {"smallest.jsonl", "smallest-trace.jsonl", "smallest-logs", "smallest.json", false,
                         "smallest.pcapng"};  ///< of the shrunk run, beside `files`
  };
  /// What reports say that it is, without passwords. Each member is empty if the subject has none.
  struct Description {
    std::string command = {}, client = {};
    std::string options = {};           ///< of `clio record`, for the seed if one is given
    Time scale = 0;                     ///< of its swarm
    std::vector<Warning> remarks = {};  ///< what its swarm has found out, and users should know
    /// With these values, its swarm needs no calibration runs. Empty if it has made none.
    std::map<std::string, std::string, std::less<>> calibration = {};
  };

  Subject(Traits traits, Reading reading) : traits_(std::move(traits)), reading_(std::move(reading)) {}
  virtual ~Subject() = default;
  [[nodiscard]] const Traits& traits() const { return traits_; }
  [[nodiscard]] const Reading& reading() const { return reading_; }

  /// Call it before the first draw(), and before threads share the subject. It may make a few runs.
  virtual void prepare(const Site& /*site*/) const {}
  /// Null if all those runs have passed.
  [[nodiscard]] virtual const SurveyFailure* survey_failure() const { return nullptr; }
  [[nodiscard]] bool is_of_survey(const Scenario& scenario) const {
    return survey_failure() != nullptr && survey_failure()->scenario == scenario;
  }
  /// Where a run keeps a scenario with a plan.
  [[nodiscard]] std::string file_of(const Scenario& scenario) const {
    return is_of_survey(scenario) ? kSurveyFile : traits_.files.scenario;
  }
  /// The scenario that a seed stands for. It leaves calls and faults to the run.
  [[nodiscard]] virtual Scenario draw(std::uint64_t seed) const { return {.seed = seed}; }
  /// Makes a run. One that fails, hangs or writes nonsense is a finding. If the scenario has a plan, its file is among those of the run.
  [[nodiscard]] virtual RunRecord run(const Scenario& scenario, const Site& site) const = 0;
  /// For Site::snapshots, with room for so many starts. Null if the subject has no snapshots.
  [[nodiscard]] virtual std::unique_ptr<KeptSnapshots> snapshots(std::size_t /*starts*/) const { return nullptr; }
  /// Whether runs of several seeds have one start.
  [[nodiscard]] virtual bool shares_starts() const { return false; }
  /// Reads the scenario file of one of its runs.
  [[nodiscard]] virtual Result<Scenario, std::string> scenario_in(std::string_view /*text*/, std::uint64_t /*seed*/) const {
    return Unexpected(std::string("this subject has no scenarios"));
  }
  /// What the kept files of a run still tell. That is at least its history, or why there is none.
  [[nodiscard]] virtual RunRecord stored(const std::filesystem::path& history, const Reading& reading) const;
  /// The command that makes the run, in `folder` if that is given. `file` holds the scenario if it has a plan. Both are words of a shell.
  [[nodiscard]] virtual Replay replay(const Scenario& scenario, const std::string& file, const std::string& folder) const = 0;

  [[nodiscard]] virtual Description describe(std::optional<std::uint64_t> seed) const = 0;
  /// Why no run can be made, if that is known beforehand.
  [[nodiscard]] virtual std::optional<std::string> refusal(const Site& /*site*/) const { return std::nullopt; }

  // For shrinking and explaining.
  /// The place in `record.invoked` of the call that an operation of `record.history` belongs to.
  [[nodiscard]] virtual std::optional<std::size_t> invocation_of(const RunRecord& record, OpId op) const;
  [[nodiscard]] virtual std::string node_name(const Scenario& scenario, std::size_t node) const {
    return run::node_name(node_at(node), scenario.roles);
  }
  [[nodiscard]] virtual std::string fault_text(const Scenario& scenario, const Fault& fault) const {
    return fault_in_words(fault, scenario.roles);
  }
  /// For each group of its cluster, the numbers of nodes that it can be run with, in ascending order. Empty if there is no choice.
  [[nodiscard]] virtual std::vector<std::vector<std::size_t>> cluster_sizes() const { return {}; }
  /// A stretch of a run starts other elections than the whole run did. These are the forms of it that are worth a try.
  [[nodiscard]] virtual std::vector<Scenario> forms_of(const Scenario& stretch) const { return {stretch}; }
  /// What the inside of a run adds to a counterexample in its history. `violates` judges the history of another run.
  [[nodiscard]] virtual std::optional<Cause> cause(const Scenario& /*scenario*/, const History& /*history*/, const Model& /*model*/,
                                                   const Counterexample& /*counterexample*/,
                                                   const std::function<bool(const History&)>& /*violates*/) const {
    return std::nullopt;
  }
  /// A subject that validates adds the smallest run to the report in `folder`.
  virtual void report_smallest(const std::filesystem::path& /*folder*/, std::uint64_t /*seed*/) const {}

 private:
  Traits traits_;
  Reading reading_;
};

}  // namespace clio::run
