// Whether real stores keep what their documentation promises: each is started, broken and judged under every seed. What else held is
// reported apart from that. Real runs don't repeat, so a row's first violation of the promise and its first anomaly keep their recordings.
//
// Tested by tests/store/compare_systems_test.cpp, and by tests/adapters/systems/ as far as runs go.

#include "src/testing/compare/systems.hpp"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <numeric>
#include <optional>
#include <span>
#include <thread>
#include <utility>

#include "base/files/temporary.hpp"
#include "checker/check.hpp"
#include "checker/history/duration.hpp"
#include "checker/measures/least_staleness.hpp"
#include "checker/platform/platform.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "checker/wording/rounded_time.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/compare/comparison.hpp"
#include "src/testing/compare/measure.hpp"
#include "src/testing/compare/promises.hpp"
#include "src/testing/search/seeds.hpp"
#include "src/testing/subjects/servers.hpp"

namespace clio {
namespace {

constexpr const char* kSystemFaults = "crash,pause,partition";
constexpr std::chrono::seconds kMeasuringMax{60};

/// Servers that wait for a processor miss their timeouts, and then the run measures the machine.
unsigned runs_side_by_side() { return std::min(std::thread::hardware_concurrency() + 1, 8U); }

/// A recording for people who want to look at it: in the temporary folder, until somebody takes it away.
std::string kept_recording(const SystemWay& way, std::uint64_t seed) {
  std::string name = "clio-" + std::string(way.system) + "-" + way.reads + "-" + std::to_string(seed);
  std::erase_if(name, [](char letter) { return letter == ' '; });
  return (std::filesystem::temp_directory_path() / name).string() + ".rec";
}

/// Over two runs.
Answer worse(Answer a, Answer b) {
  if (a == Answer::violated || b == Answer::violated) return Answer::violated;
  return a == Answer::satisfied ? b : a;
}

const Verdict* verdict_among(std::span<const Verdict> verdicts, const Model* model) {
  const auto found = std::ranges::find_if(verdicts, [&](const Verdict& one) { return one.model == model; });
  return found == verdicts.end() ? nullptr : &*found;
}

struct Run {
  std::uint64_t seed;
  std::string recording;
  std::string why_none;
  std::shared_ptr<const History> history;
  std::optional<Judgement> judgement;
  std::optional<LeastStaleness> staleness;
  std::optional<PromiseVerdict> promise;
  std::string false_start = {};  ///< why a first attempt did not begin
};

/// Empty if the judgement says something about the store.
std::string why_unusable(const Judgement& judgement) {
  if (!judgement.judged()) return judgement.error ? judgement.error->message : judgement.internal_error;
  const History& history = judgement.history();
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.status(id_at<OpId>(i)) == Status::ok) return {};
  }
  return "no operation succeeded";
}

Run run_of(const SystemWay& way, const run::Subject& subject, const run::Scenario& scenario) {
  Run run{.seed = scenario.seed,
          .recording = kept_recording(way, scenario.seed),
          .why_none = "",
          .history = {},
          .judgement = {},
          .staleness = {},
          .promise = {}};
  const TemporaryFolder folder;
  const run::Site site{.folder = folder.path(),
                       .keep = run::Site::Keep::nothing,
                       .program = platform::own_program().string(),
                       .limit = std::chrono::minutes(30),
                       .stop = [] { return StopOnSignal::asked().load(); }};
  const auto why_unfinished = [](const run::RunRecord& record) {
    const run::Finding* const why = record.why_unfinished();
    return why == nullptr ? "" : why->remark.empty() ? why->what : why->remark;
  };
  run::RunRecord record = subject.run(scenario, site);
  // On a busy machine servers can miss their time to start. No operation was recorded then, so a second attempt hides nothing.
  if (record.why_unfinished() != nullptr && record.why_unfinished()->code == run::kNotBegun) {
    const std::string why = why_unfinished(std::exchange(record, subject.run(scenario, site)));
    if (record.history) run.false_start = why;
  }
  if (record.why_unfinished() != nullptr) record.history.reset();
  if (record.history) {
    std::error_code ignored;
    std::filesystem::copy_file(folder / subject.traits().files.history, run.recording, std::filesystem::copy_options::overwrite_existing,
                               ignored);
    run.judgement = judge(run.recording, *record.history, {});
  }
  run.why_none = record.history ? why_unusable(*run.judgement) : why_unfinished(record);
  run.history = record.history;
  if (!run.why_none.empty()) run.judgement.reset();
  if (run.judgement) run.staleness = least_staleness(run.judgement->history(), {.time = kMeasuringMax});
  if (run.judgement && !way.promise.empty()) run.promise = judge_promise(run.judgement->history(), way.promise, {.time = kMeasuringMax});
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
    return Cell::word(exact_ ? typable_time(*bound_, unit_, Rounding::up) : "at least " + typable_time(*bound_, unit_, Rounding::down));
  }

 private:
  std::optional<Time> bound_;
  bool exact_ = true, unbounded_ = false;
  TimeUnit unit_;
};

/// The runs of a row that ended in one way.
struct SeedsAndReason {
  std::vector<std::uint64_t> seeds;
  std::string why;  ///< of the first

  void add(std::uint64_t seed, const std::string& reason) {
    if (seeds.empty()) why = reason.substr(0, reason.find('\n'));
    seeds.push_back(seed);
  }

  /// "2 runs (seed 4, 9); the first: ...".
  [[nodiscard]] std::string text() const {
    constexpr std::size_t kSeedsNamed = 10;
    const std::string named =
        joined(std::span(seeds).first(std::min(seeds.size(), kSeedsNamed)), ", ", [](std::uint64_t seed) { return std::to_string(seed); });
    return counted(seeds.size(), "run") + " (seed " + named + (seeds.size() > kSeedsNamed ? ", ..." : "") +
           "); in the first run: " + printable(why);
  }
};

/// What all runs of a way came to.
struct SystemRuns {
  std::size_t count = 0;  ///< of judged runs
  SeedsAndReason false_starts;
  SeedsAndReason failed;  ///< runs that could not be made or judged

  std::size_t held = 0;  ///< the promise
  SeedsAndReason violated, unknown;
  std::string recording;  ///< of the first that violated it

  std::vector<Verdict> verdicts;  ///< over all runs
  std::vector<const Model*> strongest;
  std::vector<const Model*> undecided;  ///< would be among the strongest, but stayed unknown in some run
  std::string anomaly;                  ///< the first
  std::size_t operations = 0;           ///< of its smallest history
  StalenessOfRuns staleness;

  void add(const Run& run) {
    if (!run.false_start.empty()) false_starts.add(run.seed, run.false_start);
    bool keeps_recording = false;
    if (run.judgement) {
      add_verdicts(*run.judgement);
      keeps_recording = anomaly.empty() && add_anomaly(*run.judgement, run.seed);
    } else {
      failed.add(run.seed, run.why_none);
    }
    if (run.staleness) staleness.add(*run.staleness, run.judgement->history().header().time_unit);
    if (run.promise) add_promise(*run.promise, run);
    if (!keeps_recording && recording != run.recording) std::filesystem::remove(run.recording);
  }

 private:
  void add_promise(const PromiseVerdict& verdict, const Run& run) {
    if (verdict.answer == Answer::satisfied)
      ++held;
    else
      (verdict.answer == Answer::violated ? violated : unknown).add(run.seed, verdict.why);
    if (verdict.answer == Answer::violated && recording.empty()) recording = run.recording;
  }

  /// A run without final reads has no verdict on eventual, which counts as unknown.
  void add_verdicts(const Judgement& judgement) {
    for (const Verdict& own : judgement.verdicts) {
      if (verdict_among(verdicts, own.model) == nullptr)
        verdicts.push_back({.model = own.model, .answer = count == 0 ? own.answer : Answer::unknown, .applies = own.applies});
    }
    ++count;
    for (Verdict& so_far : verdicts) {
      const Verdict* const own = verdict_among(judgement.verdicts, so_far.model);
      so_far.answer = worse(so_far.answer, own == nullptr ? Answer::unknown : own->answer);
    }
    strongest = clio::strongest(judgement.history(), verdicts);
    std::vector<Verdict> at_best = verdicts;
    for (Verdict& verdict : at_best) {
      if (verdict.answer == Answer::unknown) verdict.answer = Answer::satisfied;
    }
    undecided = clio::strongest(judgement.history(), at_best);
    std::erase_if(undecided, [&](const Model* model) { return verdict_among(verdicts, model)->answer == Answer::satisfied; });
  }

  /// False if the run has none.
  bool add_anomaly(const Judgement& judgement, std::uint64_t seed) {
    if (judgement.weakest_violated.empty()) return false;
    const Verdict& verdict = *verdict_among(judgement.verdicts, judgement.weakest_violated.front());
    anomaly = std::string(verdict.model->id) + ": " + name_of(*verdict.counterexample) + ", seed " + std::to_string(seed);
    operations = verdict.counterexample->operations.size();
    return true;
  }
};

std::string holding_text(const SystemRuns& runs) {
  if (runs.count == 0) return runs.failed.why.substr(0, runs.failed.why.find_first_of(",;:"));
  if (runs.strongest.empty()) return runs.undecided.empty() ? "none" : "unknown";
  return joined(runs.strongest, ", ", &Model::id);
}

/// In the order of system_columns().
std::vector<Cell> row_of(std::size_t number, const SystemWay& way, const SystemRuns& runs) {
  const auto word_if_any = [](const std::string& text) { return text.empty() ? Cell::nothing() : Cell::word(text); };
  const auto of_promise = [&](std::size_t count) { return way.promise.empty() ? Cell::nothing() : Cell::count(count); };
  return {
      Cell::word(way.system),
      Cell::word(way.reads),
      Cell::count(runs.count),
      Cell::count(runs.failed.seeds.size()),
      Cell::word(holding_text(runs)),
      word_if_any(runs.anomaly),
      runs.anomaly.empty() ? Cell::nothing() : Cell::count(runs.operations),
      runs.staleness.bound(),
      Cell::count(number),
      Cell::word(way.promise.text()),
      Cell::word(way.promise.source),
      of_promise(runs.held),
      of_promise(runs.violated.seeds.size()),
      of_promise(runs.unknown.seeds.size()),
      runs.violated.seeds.empty() ? Cell::nothing() : Cell::word(runs.violated.why + ", seed " + std::to_string(runs.violated.seeds[0])),
      word_if_any(runs.recording),
      word_if_any(joined(runs.undecided, ", ", &Model::id))};
}

/// Programs read these, so new ones go to the end.
std::vector<Column> system_columns() {
  return {{"system", "system", "the store and its settings"},
          {"reads", "reads", "which nodes serve reads"},
          {"runs", "runs", "number of runs that were checked"},
          {"failed", "failed", "runs that could not be executed or checked; the other columns exclude them"},
          {"holds", "holds in all runs", "the strongest models that were satisfied in all runs"},
          {"violation", "first anomaly", "the weakest violated model and its anomaly, whether or not the store guarantees that model"},
          {"operations", "opera-\ntions", "number of operations in the smallest counterexample for that anomaly"},
          {"staleness", "staleness",
           "the smallest bound with which bounded-staleness holds in all runs; 0 means that the runs are linearizable"},
          {"row", "row", "the row's number, for --rows"},
          {"promise", "promise",
           "the store's documented guarantee (sources: docs/recipes.md); durable: the final reads return the last acknowledged writes"},
          {"source", "source", "where the guarantee is documented"},
          {"held", "held", "runs in which the guarantee held"},
          {"violated", "violated", "runs that violated the guarantee"},
          {"unknown", "unknown", "runs in which the guarantee could not be checked, for example because the servers did not recover"},
          {"promise_violation", "first violation", "the part of the guarantee that was violated first, and what went wrong"},
          {"recording", "recording", "the recording of the first run that violated the guarantee"},
          {"undecided", "undecided", "other models that no run violated, but that were unknown in some runs"}};
}

void add_remarks(Table& table, const SystemWay& way, const SystemRuns& runs) {
  const std::string name = std::string(way.system) + " with --reads " + way.reads;
  if (!runs.violated.seeds.empty())
    table.settings.push_back("violated: " + name + " did not keep its guarantee in " + runs.violated.text() + ". That run is saved as " +
                             runs.recording);
  if (!runs.unknown.seeds.empty())
    table.settings.push_back("unknown: the guarantee of " + name + " could not be decided in " + runs.unknown.text());
  if (!runs.false_starts.seeds.empty())
    table.settings.push_back("note: " + name + " failed to start and was retried in " + runs.false_starts.text());
  if (!runs.failed.seeds.empty()) table.settings.push_back("warning: " + name + " was not checked in " + runs.failed.text());
}

}  // namespace

Table compare_systems(std::uint64_t seed, std::size_t seeds) { return compare_some_systems(seed, seeds, {}); }

Table compare_some_systems(std::uint64_t seed, std::size_t seeds, std::vector<std::size_t> rows) {
  const auto subject_of = [](const SystemWay& way) {
    TestDescription test = description_of(ServersToRun{.system = way.system, .reads = way.reads});
    test.scenario.faults = *faults_of_servers(kSystemFaults, test.runtime);
    return std::make_unique<run::ServersSubject>(test);
  };
  return compare_subjects(seed, seeds, subject_of, std::move(rows));
}

Table compare_subjects(std::uint64_t seed, std::size_t seeds, const SubjectOfWay& subject_of, std::vector<std::size_t> rows) {
  if (rows.empty()) {
    rows.resize(system_ways().size());
    std::iota(rows.begin(), rows.end(), std::size_t{1});  // NOLINT(modernize-use-ranges)
  }
  sort_and_unique(rows);  // or two runs would share a recording
  const auto way_at = [&](std::size_t i) -> const SystemWay& { return system_ways()[rows[i] - 1]; };

  Table table{.id = "systems",
              .title = "Real stores under crashes, pauses and partitions",
              .settings = {},
              .columns = system_columns(),
              .rows = {}};
  table.settings = {seeds_text(seed, seeds) + "; 3 servers, 5 clients, 2,000 operations on 3 keys, 10 s of faults",
                    "repeat a run with: clio record --system SYSTEM --launch --reads READS --faults " + std::string(kSystemFaults) +
                        " --seed SEED -o run.jsonl",
                    "the recording of each row's first anomaly is saved as " +
                        (std::filesystem::temp_directory_path() / "clio-SYSTEM-READS-SEED.rec").string()};
  table.parts = {
      {"Did the store keep its guarantee?", {"row", "system", "reads", "promise", "runs", "held", "violated", "unknown", "failed"}},
      {"For information: which models held, whether or not the store guarantees them", {"system", "reads", "holds", "undecided"}},
      {"For information: the anomalies that clients saw, whether or not the guarantee allows them",
       {"system", "reads", "violation", "operations", "staleness"}}};
  std::vector<SystemRuns> runs(rows.size());
  std::size_t taken = 0;
  std::vector<std::unique_ptr<run::Subject>> owned;
  std::vector<const run::Subject*> subjects;
  for (std::size_t i = 0; i < rows.size(); ++i) subjects.push_back(owned.emplace_back(subject_of(way_at(i))).get());
  {
    const StopOnSignal signals;
    run::for_each_seed<Run>(
        subjects, {.from = seed, .count = seeds}, runs_side_by_side(), [] { return !StopOnSignal::asked(); },
        [&](std::size_t i, const run::Scenario& scenario) { return run_of(way_at(i), *subjects[i], scenario); },
        [&](const Run& run) { runs[taken++ % rows.size()].add(run); });
  }
  if (StopOnSignal::asked()) (void)std::raise(StopOnSignal::number());  // now that nothing handles it
  for (std::size_t i = 0; i < rows.size(); ++i) {
    table.rows.push_back(row_of(rows[i], way_at(i), runs[i]));
    add_remarks(table, way_at(i), runs[i]);
  }
  return table;
}

}  // namespace clio
