// What real stores keep: each is started, broken and judged under every seed. Real runs don't repeat, so the recording of the first run
// that violates something is kept.
//
// Tested by tests/store/compare_systems_test.cpp, and by tests/systems/ as far as runs go.

#include "src/compare/systems.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <optional>
#include <span>

#include "checker/check.hpp"
#include "checker/history/duration.hpp"
#include "checker/measures/least_staleness.hpp"
#include "checker/support/ordered_work.hpp"
#include "src/compare/comparison.hpp"
#include "src/compare/measure.hpp"
#include "src/judgement/judgement.hpp"
#include "src/record/server_faults.hpp"
#include "src/record/system_run.hpp"
#include "src/text/joined.hpp"
#include "src/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kSystemFaults = "crash,pause,partition";
constexpr unsigned kSideBySide = 8;  // runs: they wait most of the time
constexpr std::chrono::seconds kMeasuringMax{60};

struct SystemWay {
  const char* system;
  const char* reads;
};
constexpr SystemWay kSystemWays[] = {
    {"redis", "primary"},
    {"redis --wait 1", "primary"},
    {"redis", "any"},
    {"postgres", "primary"},
    {"postgres --replication sync", "primary"},
    {"postgres --replication sync", "any"},
    {"postgres --replication apply", "any"},
    {"etcd", "quorum"},
    {"etcd", "any"},
    {"zookeeper", "quorum"},
    {"zookeeper", "sticky"},
};

/// A recording for people who want to look at it: in the temporary folder, until somebody takes it away.
std::string kept_recording(const SystemWay& way, std::uint64_t seed) {
  std::string name = "clio-" + std::string(way.system) + "-" + way.reads + "-" + std::to_string(seed);
  std::erase_if(name, [](char letter) { return letter == ' '; });
  return (std::filesystem::temp_directory_path() / name).string();
}

/// Over two runs.
Answer worse(Answer a, Answer b) {
  if (a == Answer::violated || b == Answer::violated) return Answer::violated;
  return a == Answer::satisfied ? b : a;
}

/// The user wants no more of it.
struct Interrupted {};

struct Run {
  std::uint64_t seed;
  std::string recording;
  std::string why_none;
  std::optional<Judgement> judgement;
  std::optional<LeastStaleness> staleness;
};

/// Empty if the judgement says something about the store.
std::string why_unusable(const Judgement& judgement) {
  if (!judgement.judged()) return judgement.error ? judgement.error->message : judgement.internal_error;
  const History& history = judgement.history();
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.status(id_at<OpId>(i)) == Status::ok) return {};
  }
  return "no operation was answered";
}

Run run_of(const SystemWay& way, std::uint64_t seed, const SystemRecorder& record) {
  store::RunConfig config = default_system_config();
  config.seed = seed;
  config.faults = *faults_of_servers(kSystemFaults, RuntimeKind::tcp);
  const std::string path = kept_recording(way, seed);
  Run run{.seed = seed, .recording = path + ".rec", .why_none = "", .judgement = {}, .staleness = {}};
  std::filesystem::remove(run.recording);
  Result<RecordedRun, std::string> recorded = record(config, {.system = way.system, .reads = way.reads}, path);
  if (recorded) run.judgement = judge(path, Loaded{.history = std::move(recorded->history)}, {});
  run.why_none = recorded ? why_unusable(*run.judgement) : recorded.error();
  if (!run.why_none.empty()) run.judgement.reset();
  if (run.judgement) run.staleness = least_staleness(run.judgement->history(), {.time = kMeasuringMax});
  if (!recorded && recorded.error().find("stopped by signal") != std::string::npos) {
    std::filesystem::remove(run.recording);
    throw Interrupted();
  }
  return run;
}

/// The least staleness bound over several runs.
class StalenessOfRuns {
 public:
  void add(const LeastStaleness& measured, const TimeUnit& unit) {
    unbounded_ = unbounded_ || measured.outcome == LeastStaleness::Outcome::none;
    bound_ = std::max(bound_.value_or(0), measured.at_least);
    exact_ = exact_ && measured.outcome == LeastStaleness::Outcome::exact;
    unit_ = unit;
  }

  /// With three digits: rounded up, or down after "at least".
  [[nodiscard]] Cell bound() const {
    if (!bound_) return Cell::nothing();
    if (unbounded_) return Cell::word("no bound");
    Time step = 1;
    while (*bound_ / step >= 1000) step *= 10;
    return Cell::word(exact_ ? duration_text((*bound_ + step - 1) / step * step, unit_)
                             : "at least " + duration_text(*bound_ / step * step, unit_));
  }

 private:
  std::optional<Time> bound_;
  bool exact_ = true, unbounded_ = false;
  TimeUnit unit_;
};

/// What all runs of a way came to.
struct SystemRuns {
  std::size_t count = 0;
  std::vector<std::uint64_t> failed;  ///< the seeds of runs that could not be made or judged
  std::string why_none;               ///< of the first of them
  std::vector<Verdict> verdicts;      ///< over all of them
  std::vector<const Model*> strongest;
  std::string violation;       ///< the first
  std::size_t operations = 0;  ///< of its smallest history
  StalenessOfRuns staleness;

  void add(const Run& run) {
    if (!run.judgement && failed.empty()) why_none = run.why_none;
    if (!run.judgement) failed.push_back(run.seed);
    if (run.staleness) staleness.add(*run.staleness, run.judgement->history().header().time_unit);
    if (!run.judgement || !violates_first(*run.judgement, run.seed)) std::filesystem::remove(run.recording);
  }

 private:
  bool violates_first(const Judgement& judgement, std::uint64_t seed) {
    if (++count == 1) {
      for (const Verdict& verdict : judgement.verdicts)
        verdicts.push_back({.model = verdict.model, .answer = verdict.answer, .applies = verdict.applies});
    }
    for (Verdict& so_far : verdicts) {  // a run without final reads has no verdict on eventual
      const auto own =
          std::find_if(judgement.verdicts.begin(), judgement.verdicts.end(), [&](const Verdict& one) { return one.model == so_far.model; });
      so_far.answer = worse(so_far.answer, own == judgement.verdicts.end() ? Answer::unknown : own->answer);
    }
    strongest = clio::strongest(judgement.history(), verdicts);
    if (!violation.empty() || judgement.weakest_violated.empty()) return false;
    const Model* const model = judgement.weakest_violated.front();
    const auto verdict =
        std::find_if(judgement.verdicts.begin(), judgement.verdicts.end(), [&](const Verdict& one) { return one.model == model; });
    violation = std::string(model->id) + ": " + name_of(*verdict->counterexample) + ", seed " + std::to_string(seed);
    operations = verdict->counterexample->operations.size();
    return true;
  }
};

std::vector<Cell> row_of(const SystemWay& way, const SystemRuns& runs) {
  const std::string holds = runs.count == 0          ? runs.why_none.substr(0, runs.why_none.find_first_of(",;:\n"))
                            : runs.strongest.empty() ? "none"
                                                     : joined(runs.strongest, ", ", &Model::id);
  const bool violated = !runs.violation.empty();
  return {Cell::word(way.system),
          Cell::word(way.reads),
          Cell::count(runs.count),
          Cell::count(runs.failed.size()),
          Cell::word(holds),
          violated ? Cell::word(runs.violation) : Cell::nothing(),
          violated ? Cell::count(runs.operations) : Cell::nothing(),
          runs.staleness.bound()};
}

std::string failures_text(const SystemWay& way, const SystemRuns& runs) {
  constexpr std::size_t kSeedsNamed = 10;
  const std::string seeds = joined(std::span(runs.failed).first(std::min(runs.failed.size(), kSeedsNamed)), ", ",
                                   [](std::uint64_t seed) { return std::to_string(seed); });
  return std::string("warning: ") + way.system + " with reads " + way.reads + " was not judged in " + counted(runs.failed.size(), "run") +
         " (seed " + seeds + (runs.failed.size() > kSeedsNamed ? ", ..." : "") +
         "); the first: " + printable(runs.why_none.substr(0, runs.why_none.find('\n')));
}

}  // namespace

Table compare_systems(std::uint64_t seed, std::size_t seeds) {
  return compare_recorded_systems(seed, seeds, [](const store::RunConfig& config, const SystemRun& run, const std::string& path) {
    return record_system(config, run, path);
  });
}

Table compare_recorded_systems(std::uint64_t seed, std::size_t seeds, const SystemRecorder& record) {
  Table table{.id = "systems", .title = "Real stores under crashes, pauses and partitions", .settings = {}, .columns = {}, .rows = {}};
  table.settings = {
      seeds_text(seed, seeds) + "; 3 servers, 5 clients, 2,000 operations on 3 keys, 10 s of faults",
      "a row's run is had again by: clio record --system SYSTEM --launch --reads READS --faults " + std::string(kSystemFaults) +
          " --seed SEED -o run.jsonl",
      "the recording of each first violation is kept: " + (std::filesystem::temp_directory_path() / "clio-SYSTEM-READS-SEED.rec").string()};
  table.columns = {{"system", "system", "the store, with settings of its own"},
                   {"reads", "reads", "who answers reads"},
                   {"runs", "runs", "that were judged"},
                   {"failed", "failed", "runs that could not be made or judged; the other columns say nothing about them"},
                   {"holds", "holds in all runs", "the strongest models"},
                   {"violation", "first violation", "the weakest model that is violated, and what went wrong"},
                   {"operations", "opera-\ntions", "of its smallest history"},
                   {"staleness", "staleness", "the least bound with which bounded-staleness holds in all runs; 0 is linearizable"}};
  constexpr std::size_t kWays = std::size(kSystemWays);
  std::array<SystemRuns, kWays> runs;
  std::size_t taken = 0;
  try {
    in_order<Run>(
        kWays * seeds, kSideBySide, [&](std::size_t i) { return run_of(kSystemWays[i % kWays], seed + i / kWays, record); },
        [&](const Run& run) { runs[taken++ % kWays].add(run); });
  } catch (const Interrupted&) {
    (void)std::raise(SIGINT);  // now that no run handles it
  }
  for (std::size_t i = 0; i < kWays; ++i) {
    table.rows.push_back(row_of(kSystemWays[i], runs[i]));
    if (!runs[i].failed.empty()) table.settings.push_back(failures_text(kSystemWays[i], runs[i]));
  }
  return table;
}

}  // namespace clio
