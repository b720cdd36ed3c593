// Tested by tests/testing/gate/debug_test.cpp.
#include "src/testing/gate/kept_failure.hpp"

#include <algorithm>

#include "adapters/input/temporary.hpp"
#include "adapters/json/configuration_text.hpp"
#include "adapters/text/shell_word.hpp"
#include "src/support/json/members.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/gate/investigate.hpp"
#include "src/testing/gate/kept_secret.hpp"
#include "src/testing/search/file_text.hpp"
#include "src/testing/search/output_end.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

/// The run's own, or the nearest above it.
fs::path folder_with_configuration(const fs::path& run) {
  for (fs::path folder = run; folder.has_relative_path(); folder = folder.parent_path()) {
    if (fs::exists(folder / "configuration.json")) return folder;
  }
  throw UsageError("cannot find the gate's configuration.json for the run " + run.string() +
                   "; copy that file into the run's directory, or move the gate's whole directory instead of one run");
}

/// A result names its folder as the gate saw it. So the gate ran in what stands before that.
void enter_project_of(const fs::path& gate_folder) {
  const Result<std::string, std::string> text = configuration_text((gate_folder / "result.json").string());
  const Result<GateResult, std::string> result = read_result(text ? *text : "");
  const std::string whole = gate_folder.string(), end = "/" + (result ? fs::path(result->folder).lexically_normal().string() : "/");
  if (const char* const project = std::getenv("CLIO_PROJECT")) {
    if (!fs::is_directory(project))
      throw UsageError(std::string("CLIO_PROJECT is ") + project + "; expected the directory in which the gate ran");
    return fs::current_path(project);
  }
  if (std::error_code unknown; result && fs::is_directory(result->project, unknown)) return fs::current_path(result->project);
  if (whole.ends_with(end)) fs::current_path(whole.substr(0, whole.size() - end.size() + 1));
}

/// What a disk has lost is only in the history, as an annotation without a length.
void add_losses(const History& history, std::vector<RunStep>& steps) {
  for (const Annotation& note : history.annotations()) {
    const auto place = std::partition_point(steps.begin(), steps.end(), [&](const RunStep& step) { return step.at <= note.begin; });
    const bool is_known = place != steps.begin() && std::prev(place)->said == note.text;
    if (note.begin == note.end && !is_known) steps.insert(place, {note.begin, RunStep::Kind::fault, printable(note.text)});
  }
}

/// A run in or around a path that is none itself.
std::string run_near(const fs::path& path) {
  std::error_code unknown;
  if (fs::exists(path.parent_path() / "meta.json", unknown)) return path.parent_path().string();
  for (fs::recursive_directory_iterator entry(path, unknown); entry != fs::end(entry); entry.increment(unknown)) {
    if (entry.depth() == 3) entry.disable_recursion_pending();
    if (entry->path().filename() == "smallest.json") return entry->path().parent_path().string();
  }
  return "clio-gate/latest/runs/CASE/seed-7";
}

}  // namespace

KeptFailure::KeptFailure(const fs::path& folder, bool whole, run::Site site) try : site_(std::move(site)) {
  if (!fs::exists(folder / "meta.json"))
    throw UsageError(folder.string() + " is not the directory of a kept run; expected a path such as " + run_near(folder));
  folder_ = fs::canonical(folder);
  const fs::path gate_folder = folder_with_configuration(folder_);
  enter_project_of(gate_folder);
  read_case(gate_folder);
  site_.limit = case_.limits.run;

  const run::Subject::Traits& traits = subject().traits();
  is_smallest_ = !whole && fs::exists(folder_ / traits.smallest.scenario) && fs::exists(folder_ / traits.smallest.history);
  if (is_smallest_) scenario_file_ = folder_ / traits.smallest.scenario;
  if (!is_smallest_ && traits.validates && fs::exists(folder_ / traits.files.scenario)) scenario_file_ = folder_ / traits.files.scenario;
  if (!is_smallest_ && fs::exists(folder_ / run::kSurveyFile)) scenario_file_ = folder_ / run::kSurveyFile;
  if (scenario_file_.empty() || traits.validates) subject().prepare(site_);
  scenario_ = scenario_file_.empty()
                  ? subject().draw(seed_)
                  : usable(subject().scenario_in(usable(configuration_text(scenario_file_)), seed_), scenario_file_.string() + ": ");
  if (fs::exists(folder_ / run::kInputsFile)) site_.environment.emplace_back("CLIO_INPUTS", folder_ / run::kInputsFile);
} catch (const fs::filesystem_error& error) {
  throw UsageError(error.path1().string() + ": " + error.code().message());
}

void KeptFailure::read_case(const fs::path& gate_folder) try {
  const std::string configuration = gate_folder / "configuration.json";
  const nlohmann::ordered_json meta = parsed(usable(configuration_text(folder_ / "meta.json")));
  Members members(meta, "", "meta.json");
  const std::string name = members.text("case"), source = members.text("source");
  seed_ = static_cast<std::uint64_t>(members.number("seed", 0, std::numeric_limits<std::int64_t>::max()));
  if (!members.truth("simulated_servers", false)) {
    throw UsageError(source == name_of(Source::simulated)
                         ? "clio debug does not support runs of the included store; open the run's report.html, which shows every event"
                         : "this run was recorded in real time and cannot be replayed; set \"runtime\": \"sim\" in its subject");
  }
  const std::string text = configuration_with_secrets(usable(configuration_text(configuration)), members.text("secrets_in"));
  config_ = usable(read_config(text), configuration + ": ");
  const auto found = std::find_if(config_.cases.begin(), config_.cases.end(), [&](const Case& one) { return one.name() == name; });
  if (found == config_.cases.end()) throw UsageError(configuration + " has no case \"" + name + "\"");
  case_ = *found;
} catch (const WrongMember& wrong) {
  throw UsageError((folder_ / "meta.json").string() + ": " + wrong.message);
}

std::string KeptFailure::name() const { return (is_smallest_ ? "the smallest run of seed " : "the run of seed ") + std::to_string(seed_); }

std::string KeptFailure::command(const fs::path& into) const {
  return subject()
      .replay(scenario_, scenario_file_.empty() ? "" : shell_quoted(scenario_file_.string()), shell_quoted(into.string()))
      .command;
}

KeptFailure::Replayed KeptFailure::replay() const {
  const TemporaryFolder folder;
  run::Site site = site_;
  site.folder = folder.path(), site.keep = run::Site::Keep::everything;
  run::RunRecord record = subject().run(scenario_, site);
  if (const run::Finding* const why = record.why_unfinished()) {
    throw UsageError(
        name() + " cannot be replayed: " + why->what + "\n" + run::output_end(folder.path() / run::kOutputFile) +
        "Its commands must run in the directory in which the gate ran; change to that directory, or set CLIO_PROJECT to its path.");
  }
  const run::Subject::Traits& traits = subject().traits();
  Replayed replayed{.scenario = scenario_.plan ? scenario_ : as_run(scenario_, record), .record = record};
  for (std::size_t node = 0; node < scenario_.nodes; ++node) replayed.nodes.push_back(subject().node_name(scenario_, node));
  replayed.steps = steps_of_trace(folder.path() / traits.files.trace, replayed.nodes);
  if (record.history && !traits.validates) add_losses(*record.history, replayed.steps);
  const fs::path kept_history = folder_ / (is_smallest_ ? traits.smallest : traits.files).history;
  // The header has the name of the scenario's file and what it expects, which this replay lacks.
  const auto text_of_history = [&](const fs::path& file) {
    const std::string text = run::file_text(file);
    return !scenario_file_.empty() && !traits.validates ? text.substr(text.find('\n') + 1) : text;
  };
  replayed.differs = text_of_history(kept_history) != text_of_history(folder.path() / traits.files.history);
  const auto is_call = [](const RunStep& step) { return step.kind == RunStep::Kind::call; };
  const auto first_call = std::find_if(replayed.steps.begin(), replayed.steps.end(), is_call);
  if (traits.validates && first_call != replayed.steps.end() && !record.invoked.empty())
    replayed.origin = first_call->at - record.invoked.front().began;
  Case without_known = case_;
  without_known.expect.known.clear();
  std::optional<run::Finding> wanted = finding_of(case_, judge_run(record, seed_, case_, config_));
  if (!wanted && !case_.expect.known.empty()) wanted = finding_of(without_known, judge_run(record, seed_, without_known, config_));
  if (wanted) {
    run::Trial trial = trial_of(subject(), std::move(record), *wanted, check_options(true));
    if (trial.outcome == run::Trial::Outcome::fails) replayed.finding = std::move(trial.finding);
  }
  return replayed;
}

const RunStep* KeptFailure::Replayed::step_of_finding() const {
  const auto is_it = [this](const RunStep& step) {
    if (finding->grade == Grade::server_exited) return step.kind == RunStep::Kind::exit && step.at >= finding->at.value_or(0);
    return step.kind == RunStep::Kind::log && finding->at && step.at == origin + *finding->at;
  };
  const auto found = std::find_if(steps.begin(), steps.end(), is_it);
  return found == steps.end() ? nullptr : &*found;
}

run::Time KeptFailure::Replayed::time_of_finding() const {
  if (const RunStep* const step = step_of_finding()) return step->at;
  run::Time last = 0;
  // Maelstrom's checkers of sets and counters name the update, but find the fault in the final reads.
  if (finding->grade != Grade::invalid || !finding->model.empty()) {
    for (const std::size_t call : finding->calls) {
      const run::Invoked& one = record.invoked[call];
      last = std::max({last, one.began, one.outcome == "ok" ? one.ended : 0});
    }
  }
  if (finding->at && finding->calls.empty()) return origin + *finding->at;
  const auto is_answer = [](const RunStep& step) { return step.kind == RunStep::Kind::answer; };
  const auto last_answer = std::find_if(steps.rbegin(), steps.rend(), is_answer);
  return last > 0 || last_answer == steps.rend() ? origin + last : last_answer->at;
}

}  // namespace clio::gate
