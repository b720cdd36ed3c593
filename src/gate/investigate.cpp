// From a failing run to what a person needs of it.
//
// Of a simulated run the run itself is made small first, and everything else is said about the small one: its history is shorter, and what
// happened in it can be read. The minimal core is then a part of that history (checker/explain). The run's folder keeps both: the original
// run with its seed, and the smallest as a scenario.
//
// Tested by tests/gate/gate_test.cpp.

#include "src/gate/investigate.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <nlohmann/json.hpp>
#include <sstream>

#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/native/native.hpp"
#include "adapters/text/shell_word.hpp"
#include "checker/check.hpp"
#include "checker/history/parts.hpp"
#include "checker/history/user_object.hpp"
#include "checker/support/assert.hpp"
#include "src/draw/sketch.hpp"
#include "src/gate/cause.hpp"
#include "src/gate/check_line.hpp"
#include "src/gate/maelstrom_failure.hpp"
#include "src/gate/repro_script.hpp"
#include "src/gate/run_page.hpp"
#include "src/gate/shrink.hpp"
#include "src/gate/smallest_servers.hpp"
#include "src/judgement/annotations.hpp"
#include "src/judgement/judgement.hpp"
#include "src/judgement/violations.hpp"
#include "src/record/history_of_run.hpp"
#include "src/record/scenario.hpp"
#include "src/report/json.hpp"
#include "src/text/joined.hpp"
#include "src/text/words.hpp"

namespace clio::gate {
namespace {

/// What the run is about: the weakest of the violated models that matter, for its reason stands for the stronger ones too.
const Model* subject_of(const Case& one, const Run& run) {
  const Model* about = nullptr;
  for (const Model* model : run.violated) {
    if (contains(one.expect.keeps, model) || (one.canary && contains(one.expect.caught, model))) about = model;
  }
  return about;
}

/// Whether a smaller run still fails in the way that the original one did.
StillFails same_failure(const Case& one, const Run& run, const Model* about, const Config& config) {
  const bool invariant = about == nullptr && run.grade != Grade::not_available && run.store_run && !run.store_run->broken.empty();
  const Grade grade = run.grade;
  return [&one, about, invariant, grade, &config](const store::RunConfig& made, const store::RunResult& result) {
    if (about != nullptr) {
      return check(with_bound(history_of(result, made, header_of(made)), one), *about, check_options(config, false)).answer == Answer::violated;
    }
    if (invariant) return !result.broken.empty();
    if (grade == Grade::not_available) return !result.unavailable.empty();
    return false;
  };
}

std::vector<std::uint64_t> lines_of(const History& history, const std::vector<OpId>& operations) {
  std::vector<std::uint64_t> lines;
  for (const OpId op : operations) {
    if (history.line(op) == 0) return {};
    lines.push_back(history.line(op));
  }
  return lines;
}

class Investigation {
 public:
  Investigation(const Case& one, const Run& run, const Config& config, const std::string& program, Evidence& evidence, const std::string& folder, const std::atomic<int>* stop)
      : stop_(stop), case_(one), run_(run), config_(config), program_(program.empty() ? "clio" : program), evidence_(evidence), folder_(folder), about_(subject_of(one, run)) {}

  Failure look() {
    failure_.seed = run_.seed, failure_.grade = run_.grade, failure_.what = run_.what, failure_.output = run_.output, failure_.folder = folder_, failure_.model = about_;
    if (failure_.what.empty() && about_ != nullptr) failure_.what = std::string(about_->id) + " is violated";
    if (failure_.what.empty() && run_.store_run && !run_.store_run->broken.empty()) failure_.what = "an invariant broke " + run_.store_run->broken;
    const bool broken = run_.store_run && !run_.store_run->broken.empty();
    const bool testable = about_ != nullptr || (broken && run_.grade != Grade::not_available) || run_.grade == Grade::not_available;
    if (case_.source == Source::simulated && run_.grade != Grade::not_the_same && testable) make_small();
    if (case_.source == Source::maelstrom) make_maelstrom_small();
    else if (case_.simulated_servers && run_.history) make_servers_small();
    if (about_ != nullptr) find_core();
    write();
    return std::move(failure_);
  }

 private:
  void make_small() {
    store::RunConfig config = case_.config;
    config.seed = run_.seed;
    config.stop_when_broken = false;
    const StillFails fails = same_failure(case_, run_, about_, config_);
    Shrunk shrunk = shrink_run(config, fails, config_.shrink_limit, stop_);
    note_sizes(shrunk, failure_);
    small_ = std::move(shrunk.config);
    small_->trace = true;
    small_run_ = store::simulate(*small_);
    Header header = header_of(*small_);
    header.about = "clio record --scenario smallest.json";
    small_history_ = as_kept(with_bound(history_of(*small_run_, *small_, header), case_));
    Scenario scenario{.name = case_.name() + ", seed " + std::to_string(run_.seed), .about = "The smallest run that fails like it: " + small_what() + ".", .config = *small_, .expect = {}};
    if (about_ != nullptr) scenario.expect.emplace_back(about_->id, false);
    scenario.staleness = case_.expect.staleness;
    scenario.available = small_run_->unavailable.empty();
    scenario.invariants = small_run_->broken.empty();
    evidence_.write(folder_ + "/smallest.json", scenario_json(scenario));
    small_trace_ = store::json_lines(small_run_->trace);
    evidence_.write(folder_ + "/smallest-trace.jsonl", small_trace_);
    std::ostringstream history;
    CLIO_ASSERT(write_native(*small_history_, history).empty());
    evidence_.write(folder_ + "/smallest.jsonl", history.view());
  }

  void make_servers_small() {
    std::optional<SmallestRun> smallest = shrink_servers({case_, run_.seed, config_, program_, stop_}, evidence_, failure_);
    if (smallest) small_history_ = std::move(smallest->history), small_trace_ = std::move(smallest->trace);
  }

  void make_maelstrom_small() {
    small_history_ = look_into_maelstrom({case_, run_.seed, config_, program_, stop_}, run_, evidence_, failure_);
    about_ = small_history_ ? failure_.model : nullptr;
  }

  /// What the small run was kept small for; what else the whole run violates need not show in it.
  [[nodiscard]] std::string small_what() const { return about_ == nullptr ? failure_.what : std::string(about_->id) + " is violated"; }

  /// The history that the core is taken from.
  [[nodiscard]] const History& history() const { return small_history_ ? *small_history_ : *whole_history_; }

  void find_core() {
    if (!small_history_) whole_history_ = as_kept(*run_.history);
    const Verdict verdict = check(history(), *about_, check_options(config_, true));
    if (!verdict.counterexample) return;
    const Counterexample& counterexample = *verdict.counterexample;
    explain_failure(history(), counterexample, failure_);
    core_ = counterexample.operations;
    if (small_run_) {
      const Cause cause = cause_of(*small_, *small_run_, history(), *about_, counterexample, same_failure(case_, run_, about_, config_));
      if (config_.interrupted != nullptr && config_.interrupted->load()) return;  // an undecided replay would pass for one that does not fail
      failure_.cause = cause.sentence, failure_.chain = cause.chain, failure_.asynchronous = cause.asynchronous;
    }
  }

  void write() {
    const std::string folder = (evidence_.folder() / folder_).string();
    const bool maelstrom = case_.source == Source::maelstrom;
    if (small_) {
      failure_.command = shell_quoted(program_) + " record --scenario " + shell_quoted(folder + "/smallest.json");
    } else if (case_.source != Source::simulated && !(case_.simulated_servers && failure_.difference.empty()) && run_.history && about_ != nullptr) {  // a real run cannot be had again: its history is judged again
      failure_.command = shell_quoted(program_) + " " + check_arguments(case_, {.models = {about_}, .history = shell_quoted(folder + (maelstrom ? "/history.edn" : "/history.jsonl")), .object = folder + "/" + object_file(case_), .as_the_subject_wrote = maelstrom});
    } else {
      failure_.command = shell_quoted(folder + "/repro.sh");
    }
    if (!core_.empty() && about_ == &kBoundedStaleness) {  // a drawing keeps the order of times, but not how far they are apart
      Header header = history().header();
      header.expect = {{std::string(about_->id), false}};
      std::ostringstream core;
      WriteOptions lossy;
      lossy.lossy = true;
      (void)write_native(copy_with_header(history(), core_, std::move(header)), core, lossy);
      evidence_.write(folder_ + "/core.jsonl", core.view());
    } else if (!failure_.core.empty()) {
      const std::string header = "# name: the core of " + printable(case_.name()) + ", seed " + std::to_string(run_.seed) + "\n# expect: " + std::string(about_->id) + "=no\n";
      evidence_.write(folder_ + "/core.history", header + failure_.core);
    }
    write_account(case_, run_, config_, program_, evidence_, folder_, about_);
    if (small_history_) {
      SmallRun small{.history = *small_history_, .trace = small_trace_, .account = failure_.chain};
      if (!failure_.cause.empty()) small.account.insert(small.account.begin(), failure_.cause);
      write_page(case_, run_, config_, evidence_, folder_, &failure_, &small);
    } else {
      write_page(case_, run_, config_, evidence_, folder_, &failure_);
    }
  }

  const std::atomic<int>* stop_;
  const Case& case_;
  const Run& run_;
  const Config& config_;
  const std::string program_;
  Evidence& evidence_;
  const std::string& folder_;
  const Model* about_;
  Failure failure_;
  std::vector<OpId> core_;
  std::optional<store::RunConfig> small_;
  std::optional<store::RunResult> small_run_;
  std::string small_trace_;
  std::optional<History> small_history_, whole_history_;  // as their files have them
};

}  // namespace

void explain_failure(const History& history, const Counterexample& counterexample, Failure& failure) {
  failure.anomaly = name_of(counterexample.anomaly);
  failure.explanation = counterexample.explanation;
  std::set<std::string> keys;
  for (const OpId op : counterexample.operations) {
    failure.operations.push_back(index(history.id_in_file(op)));
    const Value key = history.key_name(history.key(op));
    keys.insert(key.as_string() != nullptr ? *key.as_string() : json_of(key).dump());
  }
  failure.lines = lines_of(history, counterexample.operations);
  failure.shown_lines = lines_of(history, counterexample.shown);
  failure.shown_lines.erase(std::unique(failure.shown_lines.begin(), failure.shown_lines.end()), failure.shown_lines.end());
  failure.title = violation_title(history, *failure.model, counterexample);
  const std::vector<OpId>& shown = counterexample.shown.empty() ? counterexample.operations : counterexample.shown;
  if (shown.size() <= kDrawnOperationsMax) failure.picture = draw::sketch_of(history, counterexample, shown, {.width = 94, .lines_max = 8});
  failure.recorded_cause = counterexample.cause.value_or("");
  failure.meanwhile = meanwhile_text(history, counterexample);
  failure.remarks.insert(failure.remarks.end(), counterexample.remarks.begin(), counterexample.remarks.end());
  failure.key = joined(keys, ", ");
  failure.core = draw_lecture(sub_history(history, counterexample.operations).history);
}

void write_account(const Case& one, const Run& run, const Config& config, const std::string& program, Evidence& evidence, const std::string& run_folder, const Model* about) {
  std::vector<const Model*> models;
  if (about != nullptr) {
    models = {about};
  } else {
    models = one.expect.keeps;
    for (const Model* model : one.expect.caught) {
      if (!contains(models, model)) models.push_back(model);
    }
  }
  if (one.object) evidence.write(run_folder + "/" + object_file(one), one.object->source());
  evidence.write(run_folder + "/repro.sh", repro_script(one, run, config, program, models, evidence.folder() / run_folder), true);
  if (!run.history || one.source == Source::maelstrom) return;  // that has results.json
  Question question;
  question.models = models;
  question.options = check_options(config, true);
  evidence.write(run_folder + "/result.json", judgement_json(judge("history.jsonl", as_kept(*run.history), question)) + "\n");
}

Failure investigate(const Case& one, const Run& run, const Config& config, const std::string& program, Evidence& evidence, const std::string& run_folder, const std::atomic<int>* stop) {
  return Investigation(one, run, config, program, evidence, run_folder, stop).look();
}

}  // namespace clio::gate
