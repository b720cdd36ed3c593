// Tested by tests/testing/gate/debug_test.cpp.
#include "src/testing/saved_runs/debugged_run.hpp"

#include <algorithm>
#include <ranges>

#include "base/files/temporary.hpp"
#include "base/json/configuration_text.hpp"
#include "base/text/shell_word.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/saved_runs/replay_command.hpp"
#include "src/testing/search/file_text.hpp"
#include "src/testing/search/output_end.hpp"

namespace clio {
namespace {

namespace fs = std::filesystem;

/// What a disk has lost is only in the history, as an annotation without a length.
void add_losses(const History& history, std::vector<RunStep>& steps) {
  for (const Annotation& note : history.annotations()) {
    const auto place = std::ranges::partition_point(steps, [&](const RunStep& step) { return step.at <= note.begin; });
    const bool is_known = place != steps.begin() && std::prev(place)->said == note.text;
    if (note.begin == note.end && !is_known) steps.insert(place, {note.begin, RunStep::Kind::fault, printable(note.text)});
  }
}

}  // namespace

DebuggedRun::DebuggedRun(OpenedRun saved, bool whole, run::Site site) : saved_(std::move(saved)), site_(std::move(site)) {
  if (!saved_.test.simulated())
    throw UsageError(R"(this run was recorded in real time and cannot be replayed; set "runtime": "sim" in its subject)");
  if (saved_.test.is(kProtocol))
    throw UsageError("clio debug does not support runs of the included store; open the run's report.html, which shows every event");
  if (const std::string obstacle = saved_.obstacle(); !obstacle.empty()) throw UsageError(obstacle);
  site_.limit = saved_.test.limits.run;
  if (fs::exists(folder() / run::kInputsFile)) site_.environment.emplace_back("CLIO_INPUTS", folder() / run::kInputsFile);

  is_smallest_ = !whole && saved_.has_smallest();
  const std::string& scenario = is_smallest_ ? subject().traits().smallest.scenario : saved_.scenario;
  if (scenario.empty()) {
    subject().prepare(site_);
    scenario_ = subject().draw(saved_.seed);
    return;
  }
  scenario_file_ = folder() / scenario;
  scenario_ = usable(subject().scenario_in(usable(configuration_text(scenario_file_)), saved_.seed), scenario_file_.string() + ": ");
}

std::string DebuggedRun::name() const {
  return (is_smallest_ ? "the smallest run of seed " : "the run of seed ") + std::to_string(saved_.seed);
}

std::string DebuggedRun::command(const fs::path& into) const {
  return replay_command(saved_.test, saved_.seed, scenario_file_.empty() ? "" : shell_quoted(scenario_file_.string()),
                        shell_quoted(into.string()));
}

std::optional<run::Finding> DebuggedRun::saved_finding_in(const run::RunRecord& record) const {
  if (saved_.failure.identity == SavedFailure::Identity::model) return run::violation_of(*model_named(saved_.failure.key));
  const run::Finding* const same = find_same(record.findings, saved_.failure);
  return same == nullptr ? std::nullopt : std::optional(*same);
}

DebuggedRun::Replayed DebuggedRun::replay() const {
  const TemporaryFolder folder;
  run::Site site = site_;
  site.folder = folder.path(), site.keep = run::Site::Keep::everything;
  run::RunRecord record = subject().run(scenario_, site);
  if (const run::Finding* const why = record.why_unfinished()) {
    throw UsageError(name() + " cannot be replayed: " + why->what + "\n" + run::output_end(folder.path() / run::kOutputFile));
  }
  const run::Subject::Traits& traits = subject().traits();
  Replayed replayed{.scenario = scenario_.plan ? scenario_ : as_run(scenario_, record), .record = record};
  for (std::size_t node = 0; node < scenario_.nodes; ++node) replayed.nodes.push_back(subject().node_name(scenario_, node));
  replayed.steps = steps_of_trace(folder.path() / traits.files.trace, replayed.nodes);
  if (record.history && !traits.validates) add_losses(*record.history, replayed.steps);
  const fs::path kept_history = saved_.folder / (is_smallest_ ? traits.smallest : traits.files).history;
  // The header has the name of the scenario's file and what it expects, which this replay lacks.
  const auto text_of_history = [&](const fs::path& file) {
    const std::string text = run::file_text(file);
    return !scenario_file_.empty() && !traits.validates ? text.substr(text.find('\n') + 1) : text;
  };
  replayed.differs = text_of_history(kept_history) != text_of_history(folder.path() / traits.files.history);
  const auto is_call = [](const RunStep& step) { return step.kind == RunStep::Kind::call; };
  const auto first_call = std::ranges::find_if(replayed.steps, is_call);
  if (traits.validates && first_call != replayed.steps.end() && !record.invoked.empty())
    replayed.origin = first_call->at - record.invoked.front().began;
  if (const std::optional<run::Finding> wanted = saved_finding_in(record)) {
    run::Trial trial = trial_of(subject(), std::move(record), *wanted, check_options(true));
    if (trial.outcome == run::Trial::Outcome::fails) replayed.finding = std::move(trial.finding);
  }
  return replayed;
}

const RunStep* DebuggedRun::Replayed::step_of_finding() const {
  const auto is_it = [this](const RunStep& step) {
    if (finding->grade == run::Grade::server_exited) return step.kind == RunStep::Kind::exit && step.at >= finding->at.value_or(0);
    return step.kind == RunStep::Kind::log && finding->at && step.at == origin + *finding->at;
  };
  const auto found = std::ranges::find_if(steps, is_it);
  return found == steps.end() ? nullptr : &*found;
}

run::Time DebuggedRun::Replayed::time_of_finding() const {
  if (const RunStep* const step = step_of_finding()) return step->at;
  run::Time last = 0;
  // Maelstrom's checkers of sets and counters name the update, but find the fault in the final reads.
  if (finding->grade != run::Grade::invalid || !finding->model.empty()) {
    for (const std::size_t call : finding->calls) {
      const run::Invoked& one = record.invoked[call];
      last = std::max({last, one.began, one.outcome == "ok" ? one.ended : 0});
    }
  }
  if (finding->at && finding->calls.empty()) return origin + *finding->at;
  const auto is_answer = [](const RunStep& step) { return step.kind == RunStep::Kind::answer; };
  const auto last_answer = std::ranges::find_if(std::views::reverse(steps), is_answer);
  return last > 0 || last_answer == steps.rend() ? origin + last : last_answer->at;
}

}  // namespace clio
