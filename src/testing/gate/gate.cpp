// The gate: every case under every seed.
//
// Runs are taken seed by seed, all cases under the first seed, then all under the second, so that a budget of time is spent on all cases
// alike. Threads run and judge; one thread takes the judged runs in order, counts, and writes. So the answer does not depend on the number of
// threads, and memory not on the number of runs. Failing runs are kept at once, with history and trace; only when all runs are over are they
// made small, in parallel, for that can take a while.
//
// Tested by tests/testing/gate/gate_test.cpp.

#include "src/testing/gate/gate.hpp"

#include <algorithm>
#include <csignal>
#include <chrono>
#include <fstream>
#include <list>
#include <memory>
#include <mutex>
#include <ranges>

#include "base/files/temporary.hpp"
#include "checker/support/ordered_work.hpp"
#include "src/testing/gate/base/base_secrets.hpp"
#include "src/testing/gate/results/checks.hpp"
#include "src/testing/gate/client_doubts.hpp"
#include "src/testing/gate/results/evidence.hpp"
#include "src/testing/gate/investigate.hpp"
#include "src/testing/gate/known/known.hpp"
#include "src/testing/gate/known/known_advice.hpp"
#include "src/testing/gate/known/known_match.hpp"
#include "src/testing/gate/known/mechanism.hpp"
#include "src/analysis/judgement/leniency.hpp"
#include "src/testing/search/output_end.hpp"
#include "src/testing/gate/reports/plots.hpp"
#include "src/testing/gate/reports/repository.hpp"
#include "src/testing/gate/slow_recovery.hpp"
#include "src/analysis/report/commit.hpp"
#include "src/testing/search/second_run.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

using Clock = std::chrono::steady_clock;

/// Chosen by the seed and the case, so that the choice is the same whoever asks.
bool chosen(double share, std::uint64_t seed, const std::string& name) {
  const std::uint64_t hash = hash_of(name + ":" + std::to_string(seed)) * 0x9E3779B97F4A7C15u;
  return static_cast<double>(hash >> 11) < share * 9007199254740992.0;
}

/// After a signal only such a run counts. Any other may owe its finding to the signal.
bool has_answer(const Run& run) { return exit_status_of(run.grade) == ExitStatus::violated || (run.grade == Grade::passed && run.undecided.empty()); }

/// Real runs share the machine, and often a store: side by side they would change what the others see.
std::mutex one_at_a_time;

class Gate {
 public:
  /// `first_seed` is that of all shards. Calibration keeps the times of the `earlier` cases if they still fit.
  Gate(const Config& config, std::string_view configuration, const std::string& path, const GateOptions& options, std::uint64_t first_seed,
       std::span<const CaseResult> earlier = {})
      : config_(config), options_(options), evidence_(options.folder, configuration, path), caught_(config.cases.size()), unusable_(config.cases.size()) {
    result_.name = config.name;
    result_.configuration = path;
    result_.program = version_and_commit();
    result_.folder = evidence_.folder().string();
    if (evidence_.folder().is_absolute()) result_.project = std::filesystem::current_path().string();
    result_.seeds = config.seeds;
    result_.warnings = config.warnings;
    result_.untested = config.untested;
    tell();
    in_order<CaseResult>(
        config.cases.size(), options.jobs, [&](std::size_t i) { return prepared(config.cases[i], first_seed, earlier); },
        [&](CaseResult blank) { result_.cases.push_back(std::move(blank)); });
  }

  GateResult run() {
    make_runs();
    return conclude();
  }

  /// Of a gate whose seeds are the shard's.
  SharePart run_shard(const std::string& header) {
    std::ofstream lines(evidence_.folder() / ShardFile::kName);
    lines << header << '\n';
    shard_ = &lines;
    make_runs();
    finish();
    lines << ShardFile::end(result_.elapsed_ms, result_.interruption) << '\n';
    lines.close();
    if (!lines) evidence_.discard(std::string(ShardFile::kName));
    return {.folder = evidence_.folder(), .runs = result_.runs, .failing = failing_, .interruption = result_.interruption};
  }

  /// Takes the runs of all shards as if they were made here.
  GateResult merge(const std::vector<ShardFile>& shards) {
    const std::vector<Described>& tested = shards.front().descriptions();  // the files may be others here
    for (std::size_t i = 0; i < std::min(tested.size(), result_.cases.size()); ++i) result_.cases[i].description = tested[i];
    for (const ShardFile& shard : shards) {
      shard.each_run(config_, [&](Made made) {
        if (std::ranges::count(made.warnings, kSlowRecovery, &Warning::code) > 0) config_.cases[made.which].runs->wait_longer_in(made.run.seed);
        if (!over(made.which)) evidence_.begins(config_.cases[made.which], made.run.seed);
        take(std::move(made));
      });
      elapsed_elsewhere_ = std::max(elapsed_elsewhere_, shard.elapsed_ms());
    }
    return conclude();
  }
  [[nodiscard]] const std::filesystem::path& folder() const { return evidence_.folder(); }

 private:
  [[nodiscard]] CaseResult prepared(const Case& one, std::uint64_t first_seed, std::span<const CaseResult> earlier) {
    std::unique_lock alone(one_at_a_time, std::defer_lock);
    if (!one.runs->traits().repeats) alone.lock();
    run::Site site = site_for(one, 1, "");
    site.first_seed = first_seed;
    if (const auto same = std::ranges::find(earlier, one.name(), &CaseResult::name); same != earlier.end()) site.earlier_calibration = same->calibration;
    site.failure_in = [&](const run::Scenario& scenario, const run::RunRecord& record, const std::filesystem::path& folder) {
      Origin origin{scenario, site_for(one, 1, "")};
      origin.site.folder = folder;
      return signal() != 0 ? "" : failure_in_survey(record, one, config_, &origin);
    };
    site.is_known = [&](const run::Finding& finding) { return !matches_of(symptom_of(finding, {}, one, config_), {}, one, config_, nullptr).empty(); };
    site.surveyed = [&](const run::RunRecord& record) {
      std::vector<std::uint64_t> patterns = record.log_patterns;
      if (!patterns.empty() && !one.canary) usual_.add(patterns, true);
    };
    one.runs->prepare(site);
    return blank_result(one);
  }

  void make_runs() {
    phase_ = Standing::Phase::running;
    tell();
    std::vector<const run::Subject*> subjects;
    for (const Case& one : config_.cases) {
      subjects.push_back(one.runs.get());
      starts_.push_back(one.runs->shares_starts() ? one.runs->snapshots(options_.jobs) : nullptr);
    }
    run::for_each_seed<Made>(
        subjects, config_.seeds, options_.jobs, [&] { return wants_more(); }, [&](std::size_t which, const run::Scenario& scenario) { return make(which, scenario); },
        [&](Made made) { take(std::move(made)); });
    if (signal() != 0) interrupt_by_signal();  // even the last run may have been dropped
    starts_.clear();
  }

  GateResult conclude() {
    for (std::size_t i = 0; i < config_.cases.size(); ++i) {
      name_weaker_seeds(i);
      if (excuse_quiet_runs(result_.cases[i])) drop_quiet_runs(i);
      const bool given_up = unusable_[i].load() && (config_.seeds.budget || result_.cases[i].runs < config_.seeds.count);
      if (given_up || (result_.interrupted && !caught_[i].load())) result_.cases[i].complete = false;
    }
    finish();
    evidence_.write("result.json", result_json(result_));  // making runs small can take a while, and may be cut short
    look_into();
    finish(std::bind_front(&Gate::save_regressed, this));
    for (const auto& [key, folder] : unneeded_) evidence_.remove(folder);
    evidence_.write("result.json", result_json(result_));
    evidence_.write("junit.xml", junit_report(result_));
    evidence_.write("results.sarif", sarif_report(result_, repository_root(result_.configuration)));
    evidence_.write("summary.md", markdown_report(result_));
    evidence_.write("plots.html", plots_page(result_));
    return std::move(result_);
  }

  void finish(const SaveRun& save = {}) {
    for (CaseResult& known : result_.cases) known.complaints = complaints_of(known);
    result_.elapsed_ms = static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - start_).count()) + elapsed_elsewhere_;
    if (options_.base != nullptr) compare_to_base(result_, without_secrets(*options_.base, config_), {}, save);
  }
  [[nodiscard]] int signal() const { return options_.stop == nullptr ? 0 : options_.stop->load(); }
  /// The time counts from the first call after the signal.
  bool is_long_after_signal() {
    constexpr std::chrono::seconds kTimeForReports{20};
    if (signal() == 0) return false;
    std::call_once(signal_seen_, [this] { signal_seen_at_ = Clock::now(); });
    return Clock::now() - signal_seen_at_ > kTimeForReports;
  }
  [[nodiscard]] std::uint64_t runs_max() const { return config_.seeds.budget ? 0 : config_.seeds.count * config_.cases.size(); }

  bool wants_more() {
    if (config_.seeds.budget && all_over()) return false;
    if (signal() != 0) return interrupt_by_signal();
    if (enough_.load()) return interrupt(kFirstFailure);
    return true;
  }
  /// Whether the case needs no more runs: it is a canary that has been caught, or it cannot be simulated.
  [[nodiscard]] bool over(std::size_t which) const { return caught_[which].load() || unusable_[which].load(); }
  [[nodiscard]] bool all_over() const {
    for (std::size_t i = 0; i < config_.cases.size(); ++i) {
      if (!over(i)) return false;
    }
    return true;
  }
  bool interrupt_by_signal() { return interrupt(signal() == SIGINT ? "SIGINT" : signal() == SIGTERM ? "SIGTERM" : "a signal"); }
  bool interrupt(const char* why) {
    result_.interrupted = true;
    result_.interruption = why;
    return false;
  }

  /// `folder` is below the gate's, or empty.
  [[nodiscard]] run::Site site_for(const Case& one, std::uint64_t seed, const std::string& folder) const {
    run::Site site{.program = options_.program.empty() ? "clio" : options_.program.string(), .limit = one.limits.run, .name = one.name()};
    site.stop = [this] { return signal() != 0; };
    site.captures = options_.captures;
    if (!folder.empty()) site.folder = std::filesystem::absolute(evidence_.folder() / folder);
    if (!one.simulated()) site.environment = {{"CLIO_SEED", std::to_string(seed)}, {"CLIO_RUN", folder_name(one.name()) + "-" + std::to_string(seed)}};
    return site;
  }

  Made make(std::size_t which, const run::Scenario& scenario) {
    Made made{.which = which, .skipped = over(which)};
    if (made.skipped) return made;
    const Case& one = config_.cases[which];
    const run::Subject& subject = *one.runs;
    const std::uint64_t seed = subject.is_of_survey(scenario) ? subject.survey_failure()->seed : scenario.seed;
    evidence_.begins(one, seed);
    if (!subject.traits().in_memory) {  // its files are evidence from the beginning
      made.folder = evidence_.run_folder("runs", one, seed);
      evidence_.keep_beginning(made.folder, one, seed);
    }
    run::Site site = site_for(one, seed, made.folder);
    made.twice = subject.traits().repeats && chosen(config_.run_twice, seed, one.name());
    std::optional<TemporaryFolder> scratch;
    site.snapshots = starts_[which].get();
    if (made.twice && site.snapshots == nullptr) site.keep = run::Site::Keep::everything;
    if (made.twice && made.folder.empty()) site.folder = scratch.emplace().path();

    std::unique_lock alone(one_at_a_time, std::defer_lock);
    if (!subject.traits().repeats) alone.lock();
    made.skipped = signal() != 0;
    if (made.skipped) return made;
    run::RunRecord record;
    bool differs = false;
    try {
      record = subject.run(scenario, site);
      made.twice = made.twice && record.hash != 0 && record.why_unfinished() == nullptr;
      const run::SecondRun second = made.twice ? run_again(subject, scenario, site) : run::SecondRun();
      differs = !second.difference.empty();
      if (const run::Finding* const limit = second.record.find(Grade::cut_short)) {
        record.findings.push_back({.grade = Grade::cut_short, .what = "when the run was repeated, " + limit->what, .ending = limit->ending});
        made.twice = false;
      }
    } catch (const std::runtime_error& error) {
      record = run::RunRecord::unfinished(Grade::not_run, std::string("the run's files cannot be written: ") + error.what());
    }
    const Origin origin{scenario, site_for(one, seed, made.folder), std::bind_front(&Gate::tell_shrinking, this)};
    Run& run = made.run = judge_run(record, seed, one, config_, &origin);
    if (!subject.is_of_survey(scenario) && recovers_later(run, scenario, one, config_, origin.site)) {
      subject.wait_longer_in(seed);
      evidence_.remove(made.folder);
      return make(which, subject.draw(seed));
    }
    const bool is_candidate = run.has_mechanism && !one.expect.caught_by.empty();
    if (is_candidate) find_needed_faults(made, record);
    made.skipped = signal() != 0 && (is_candidate ? !run.has_mechanism : !has_answer(run) || !one.expect.known.empty());
    if (differs) mark_not_the_same(run);
    if (run.grade == Grade::not_run && run.ending) run.what += "; its output is in " + made.folder + "/" + run::kOutputFile;
    // What failed outside of the store is told by the command itself.
    if (!made.folder.empty() && (run.grade == Grade::not_run || run.grade == Grade::cut_short || run.grade == Grade::nothing_done))
      run.output = run::output_end(site.folder / run::kOutputFile);
    if (!subject.is_of_survey(scenario)) made.warnings = std::move(record.remarks);  // they would be about settings that nobody gave
    for (const Warning& remark : subject.traits().in_memory ? std::vector<Warning>() : subject.describe(std::nullopt).remarks) {
      if (remark.code == run::kSurveyUnanswered) made.warnings.push_back(remark);
    }
    if (one.may_wait_longer() && scenario.recovery_limit > 0) made.warnings.push_back(slow_recovery_remark());
    made.warnings.insert(made.warnings.end(), run.warnings.begin(), run.warnings.end());
    for (const std::int64_t latency : run.latencies) made.latency.add(latency);
    return made;
  }

  void find_needed_faults(Made& made, const run::RunRecord& record) const try {
    const Case& one = config_.cases[made.which];
    run::Site site = site_for(one, made.run.seed, made.folder);
    site.stop = [this, which = made.which] { return signal() != 0 || over(which); };
    match_faults(made.run, record, one, shrink_options(one, config_, site));
  } catch (const std::runtime_error& error) {
    throw UnwritableEvidence(error.what());
  }

  void take(Made made) {
    CaseResult& known = result_.cases[made.which];
    const Case& one = config_.cases[made.which];
    const bool late = over(made.which);                          // a thread was ahead of the case's end
    if (made.skipped || late || enough_.load()) {                // or of the first failure
      if (!made.folder.empty()) evidence_.remove(made.folder);
      return;
    }
    const Run& run = made.run;
    evidence_.ran(one, run);
    ++result_.runs;
    count_run(known, run);
    advice_.add(one, run);
    if (made.twice) ++known.run_twice;
    const std::vector<Warning> leniency = note_leniency(made);
    if (known.is().has_remarks) note_servers(made);
    else if (known.warnings.empty()) known.warnings = made.warnings;
    if (ends_its_case(one, made)) unusable_[made.which].store(true);
    note_strength(made.which, run);
    known.latency.add(made.latency);
    if ((known.is().validates || !one.canary) && known.figures.size() < kRunFiguresMax)
      known.figures.push_back({run.seed, run.operations, run.ok, run.messages, usual_percentiles(made.latency), run.stable, run.anomalous, microseconds_of(run.staleness)});

    const bool catches = one.canary && everything_caught(known);
    if (catches) caught_[made.which].store(true);
    const bool failing = exit_status_of(run.grade) != ExitStatus::holds;
    if (failing && !run.is_quiet()) ++failing_;
    const bool goes_on = run.is_quiet() || run.grade == Grade::cut_short || one.expect.names_mechanism();
    if (failing && !goes_on && config_.stop_at_first) enough_.store(true);
    if (run.grade == Grade::passed && !one.canary && one.source() != Source::simulated) usual_.add(made.run.log_patterns, false);
    else made.run.log_patterns.clear();
    made.warnings.insert(made.warnings.end(), leniency.begin(), leniency.end());  // the merge of shards notes them again
    if (shard_ != nullptr) *shard_ << line_of(made, config_) << '\n';
    const std::string new_bug = bug_to_show(made.which, run);
    const bool is_new_bug = !new_bug.empty();
    const bool is_new_known = std::ranges::count(known.known, run.seed, &KnownRuns::first_seed) > 0;
    const std::optional<Sighting> sighting = is_new_bug ? std::optional(Sighting{known.name, run.seed, run.grade == Grade::violated || new_bug != run.bug ? new_bug : run.what}) : std::nullopt;
    const bool may_be_named = remember_for_base(made);
    if (catches || is_new_bug || (shard_ != nullptr && one.canary && catches_more(known, run)) || (failing && kept_[made.which][run.grade] < config_.keep_failing)) {
      if (failing && !catches) ++kept_[made.which][run.grade];
      keep(catches ? "caught" : "failing", made, true);
      if (is_new_bug && shard_ == nullptr) turn_to(open_.back().second, new_bug);
    } else if (is_new_known) {
      keep("known", made, false);
    } else if (run.grade == Grade::passed && !one.canary && sampled_[made.which] < config_.keep_sampled) {
      ++sampled_[made.which];
      keep("sampled", made, false);
    } else if (may_be_named && !one.runs->traits().repeats && !made.folder.empty()) {
      unneeded_[{made.which, run.seed}] = made.folder;
    } else if (!made.folder.empty()) {
      evidence_.remove(made.folder);
    }
    bugs_ += is_new_bug ? 1 : 0;
    tell(sighting);
  }

  /// Remembers a run that the comparison with the base may name, without its history. Returns whether it is such a run.
  bool remember_for_base(const Made& made) {
    const CaseResult& known = result_.cases[made.which];
    const bool is_first_violation = std::ranges::contains(known.first_violated | std::views::values, made.run.seed);
    const bool can_be_saved = config_.cases[made.which].runs->traits().repeats || !made.folder.empty() || std::filesystem::exists(made.elsewhere);
    if (options_.base == nullptr || known.canary || !can_be_saved || (known.runs > kRunFiguresMax && !is_first_violation)) return false;
    compared_.emplace(RunKey{made.which, made.run.seed}, made).first->second.run.history.reset();
    return true;
  }

  /// A reproducible run is made again. Any other run still has its folder.
  std::string save_regressed(const CaseResult& known, const ShownBy& shown) {
    const RunKey key{static_cast<std::size_t>(&known - result_.cases.data()), shown.seed};
    const auto compared = compared_.find(key);
    const bool is_saved = saved_.contains(key);
    if (compared == compared_.end() || (is_saved && shown.model == nullptr)) return is_saved ? saved_.at(key) : "";
    Made made = std::move(compared_.extract(compared).mapped());
    const run::Subject& subject = *config_.cases[made.which].runs;
    if (subject.traits().repeats) made.folder.clear(), made.elsewhere.clear();
    if (!made.folder.empty()) made.run.history = subject.stored(evidence_.folder() / made.folder / subject.traits().files.history, subject.reading()).history;
    unneeded_.erase(key);
    keep("regressed", made, false, shown.model);
    return saved_.at(key);
  }

  /// The identity for which the run is kept: that of its bug, or of a further symptom, if no earlier run was kept for it. Else empty.
  std::string bug_to_show(std::size_t which, const Run& run) {
    std::map<std::string, std::uint64_t>& shown = shown_[which];
    if (run.bug.empty() || shown.size() == kBugsMax) return "";
    if (shown.emplace(run.bug, run.seed).second) return run.bug;
    const std::vector<Bug>& bugs = result_.cases[which].bugs;
    const auto further = std::ranges::find(bugs, run.seed, &Bug::first_seed);
    if (further == bugs.end()) return "";
    if (shard_ == nullptr) shown.emplace(further->reason, run.seed);  // the merge may need a shard's later run for it
    return further->reason;
  }

  void tell(std::optional<Sighting> sighting = {}) {
    if (!options_.watch) return;
    const std::lock_guard lock(telling_);
    const std::chrono::duration<double> budget = config_.seeds.budget.value_or(std::chrono::milliseconds(0));
    options_.watch(standing_ = {result_.runs, runs_max(), failing_, bugs_, budget.count(), std::nullopt, std::move(sighting), phase_});
  }
  /// Any thread may call it.
  void tell_shrinking(const run::ShrinkStanding& shrinking) {
    const std::lock_guard lock(telling_);
    standing_.shrinking = shrinking, standing_.sighting.reset();
    if (options_.watch) options_.watch(standing_);
  }

  /// Takes the warnings about leniency out of the run's, and returns them. The case gets each kind once, as a remark.
  std::vector<Warning> note_leniency(Made& made) {
    std::vector<Warning>& remarks = result_.cases[made.which].remarks;
    std::vector<Warning> taken;
    for (const Warning& warning : made.warnings) {
      if (!is_about_leniency(warning)) continue;
      taken.push_back(warning);
      if (std::ranges::count(remarks, warning.code, &Warning::code) == 0) remarks.push_back({warning.code, warning.text});
    }
    std::erase_if(made.warnings, is_about_leniency);
    return taken;
  }

  /// Collects the remarks of the simulator. A run that cannot be simulated ends its case, and its message is shown once.
  void note_servers(Made& made) {
    CaseResult& known = result_.cases[made.which];
    for (const Warning& remark : made.warnings) {
      if (known.remarks.size() < run::kOutputLinesMax && std::find(known.remarks.begin(), known.remarks.end(), remark) == known.remarks.end()) known.remarks.push_back(remark);
    }
    if (!ends_its_case(config_.cases[made.which], made) || made.run.grade != Grade::not_run || shard_ != nullptr || made.run.output.empty()) return;
    const auto [first, is_new] = refusals_.emplace(made.run.output, known.name);
    if (!is_new) made.run.what = "this case cannot be run, for the same reason as \"" + first->second + "\"", made.run.output.clear();
  }

  static bool everything_caught(const CaseResult& known) {
    if (known.expect.names_mechanism()) return known.mechanism_seed.has_value();
    const auto caught = [&](const Model* model) {
      const auto runs = known.violated.find(model->id);
      return runs != known.violated.end() && runs->second > 0;
    };
    return std::all_of(known.expect.caught.begin(), known.expect.caught.end(), caught) && (!known.expect.breaks_invariant || known.broken > 0);
  }

  /// Whether it is the first to violate something that the canary is to be caught at: shards before this one may have caught the rest.
  static bool catches_more(const CaseResult& known, const Run& run) {
    return std::any_of(known.expect.caught.begin(), known.expect.caught.end(), [&](const Model* model) {
      const auto first = known.first_violated.find(model->id);
      return first != known.first_violated.end() && first->second == run.seed;
    });
  }

  /// How strong the runs are, with the first seeds of each strength: as many as reports name, so that memory does not grow with the seeds.
  void note_strength(std::size_t which, const Run& run) {
    std::vector<std::uint64_t>& seeds = strengths_[which][strength_of(run)];
    if (seeds.size() < kSeedsNamedMax) seeds.push_back(run.seed);
  }
  void name_weaker_seeds(std::size_t which) {
    std::string best = "none";
    for (const auto& [id, seeds] : strengths_[which]) {
      if (weakness(id) < weakness(best)) best = id;
    }
    std::vector<std::pair<std::uint64_t, std::string>>& weaker = result_.cases[which].weaker;
    for (const auto& [id, seeds] : strengths_[which]) {
      for (const std::uint64_t seed : seeds) {
        if (id != best) weaker.emplace_back(seed, id);
      }
    }
    std::sort(weaker.begin(), weaker.end());
  }

  /// Fetches what a shard has kept of a real run.
  void fetch(Made& made, const Case& one) {
    made.folder = evidence_.run_folder("runs", one, made.run.seed);
    const std::filesystem::path folder = evidence_.folder() / made.folder;
    std::error_code error;
    std::filesystem::copy(made.elsewhere, folder, std::filesystem::copy_options::recursive | std::filesystem::copy_options::overwrite_existing, error);
    if (error) throw UnwritableEvidence(made.elsewhere.string() + " cannot be copied to " + folder.string() + ": " + error.message());
    run::RunRecord record = one.runs->stored(folder / one.runs->traits().files.history, one.runs->reading());
    made.run.history = std::move(record.history), made.run.findings = std::move(record.findings);
  }

  void keep(std::string_view kind, Made& made, bool look_into, const Model* violated = nullptr) {
    if (shard_ != nullptr) return;  // a real run's folder stays; others can be had again
    const Case& one = config_.cases[made.which];
    if (!made.elsewhere.empty()) fetch(made, one);
    KeptRun kept{.one = one, .config = config_, .evidence = evidence_, .run = std::move(made.run), .folder = made.folder};
    if (kept.folder.empty()) kept.folder = evidence_.run_folder(kind, one, kept.run.seed);
    saved_[{made.which, kept.run.seed}] = kept.folder;
    kept.site = site_for(one, kept.run.seed, kept.folder);
    kept.watch = std::bind_front(&Gate::tell_shrinking, this);
    if (const auto first = shown_[made.which].find(kept.run.bug); first != shown_[made.which].end() && first->second != kept.run.seed) kept.shrunk_under = first->second;
    kept.usual = &usual_;
    kept.gives_up = [this] { return is_long_after_signal(); };
    kept.may_run_again = !unusable_[made.which].load();
    for (KnownRuns& seen : result_.cases[made.which].known) {
      if (seen.first_seed == kept.run.seed) seen.folder = kept.folder;
    }
    if (made.folder.empty()) make_again(kept);
    evidence_.keep(kept.folder, one, kept.run);
    for (auto& [which, earlier] : open_) {
      if (which == made.which && caught_[which].load()) earlier.shrunk_under = kept.run.seed;
    }
    if (look_into) open_.emplace_back(made.which, std::move(kept));
    else write_account(kept, violated);
  }

  void drop_quiet_runs(std::size_t which) {
    open_.remove_if([&](const std::pair<std::size_t, KeptRun>& kept) {
      const Case& one = kept.second.one;
      const Run& run = kept.second.run;
      const auto shows = [&](const Model* model) { return contains(run.violated, model); };
      const bool catches = one.canary && std::any_of(one.expect.caught.begin(), one.expect.caught.end(), shows);
      const bool drops = kept.first == which && run.is_quiet() && !catches;
      if (drops) evidence_.remove(kept.second.folder), saved_.erase({which, run.seed});
      return drops;
    });
  }

  void look_into() {
    std::vector<KeptRun*> open;
    for (auto& [which, kept] : open_) open.push_back(&kept);
    phase_ = Standing::Phase::investigating;
    tell();
    std::vector<std::vector<ProposedEntry>> entries = advice_.entries_for(open, options_.jobs);  // first, because shrinking may never finish
    for (std::size_t i = 0; i < open.size(); ++i) {  // a mistake of the client must not be suppressed
      const Run& run = open[i]->run;
      if (run.grade == Grade::violated && run.history && !remark_on_wrapped_values(*run.history).empty() && open[i]->one.is(kOwnServers | kClientAlone)) entries[i].clear();
    }
    std::vector<Failure> failures = investigate(open, options_.jobs);
    for (std::size_t i = 0; i < failures.size(); ++i) {
      for (const ProposedEntry& proposed : entries[i]) failures[i].entries.push_back(proposed.entry), failures[i].entry_notes.push_back(proposed.note);
    }
    std::size_t done = 0;
    for (const auto& [which, kept] : open_) result_.cases[which].failures.push_back(std::move(failures[done++]));
    if (!open.empty() && signal() != 0 && !result_.interrupted) interrupt_by_signal();
  }

  static constexpr std::size_t kSeedsNamedMax = 20;

  const Config& config_;
  const GateOptions& options_;
  Evidence evidence_;
  GateResult result_;
  std::vector<std::atomic<bool>> caught_, unusable_;
  std::map<std::string, std::string> refusals_;  ///< the first case that could not be simulated, by the message
  std::atomic<bool> enough_{false};
  std::vector<std::map<Grade, std::size_t>> kept_ = decltype(kept_)(config_.cases.size());
  std::vector<std::size_t> sampled_ = std::vector<std::size_t>(config_.cases.size());
  std::vector<std::map<std::string, std::vector<std::uint64_t>, std::less<>>> strengths_ = decltype(strengths_)(config_.cases.size());
  std::list<std::pair<std::size_t, KeptRun>> open_;  ///< the runs to look into, with their cases
  std::vector<std::unique_ptr<run::KeptSnapshots>> starts_;  ///< by case, while the runs are made
  std::vector<std::map<std::string, std::uint64_t>> shown_ = decltype(shown_)(config_.cases.size());  ///< by identity: the seed that is kept for it
  using RunKey = std::pair<std::size_t, std::uint64_t>;  ///< a case and a seed
  std::map<RunKey, Made> compared_;                      ///< see remember_for_base()
  std::map<RunKey, std::string> saved_;                  ///< the folders of the kept runs
  std::map<RunKey, std::string> unneeded_;               ///< folders that are removed unless a regression names them
  KnownAdvice advice_;
  UsualLines usual_;
  Standing standing_;  ///< as it was last told; `telling_` guards it
  std::mutex telling_;
  Standing::Phase phase_ = Standing::Phase::calibrating;
  std::once_flag signal_seen_;
  Clock::time_point signal_seen_at_;
  std::size_t bugs_ = 0;
  std::uint64_t failing_ = 0, elapsed_elsewhere_ = 0;
  std::ostream* shard_ = nullptr;  ///< the file of a shard, where this gate is one
  const Clock::time_point start_ = Clock::now();
};

}  // namespace

std::optional<std::string> refusal(const Config& config, const std::string& program) try {
  for (const Case& one : config.cases) {
    if (const auto why = one.runs->refusal({.program = program})) return "\"" + one.name() + "\" cannot be run: " + *why;
  }
  return std::nullopt;
} catch (const std::runtime_error& error) {
  return error.what();
}

GateResult run_gate(const Config& config, std::string_view configuration, const std::string& path, const GateOptions& options) {
  std::span<const CaseResult> earlier;
  if (options.base != nullptr) earlier = options.base->cases;
  return Gate(config, configuration, path, options, config.seeds.from, earlier).run();
}

SharePart run_shard(const Config& config, std::string_view configuration, const std::string& path, const GateOptions& options, const Shard& shard) {
  Config part = config;
  part.seeds = seeds_of(shard, config.seeds);
  return Gate(part, configuration, path, options, config.seeds.from).run_shard(ShardFile::header(shard, config, path, version_and_commit()));
}

Result<GateResult, std::string> merge_shards(const std::vector<std::string>& folders, const GateOptions& options) {
  const Result<std::vector<ShardFile>, std::string> shards = shards_below(folders);
  if (!shards) return Unexpected(shards.error());
  const Result<Config, std::string> config = shards->front().config();
  if (!config) return Unexpected(config.error());
  for (const ShardFile& shard : *shards) shard.each_run(*config, [](const Made&) {});  // a damaged one leaves no half result behind
  return Gate(*config, shards->front().configuration(), shards->front().path(), options, config->seeds.from).merge(*shards);
}

}  // namespace clio::gate
