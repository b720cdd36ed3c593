// The releases 0.3.0 to 0.7.0 saved the commands of a replay only in repro.sh. All of them generated the script with the same structure,
// so the commands can be found by the fixed text around them. tests/compatibility/saved_runs has examples.
//
// Tested by tests/compatibility/replay_test.py.
#include "src/testing/gate/released_script.hpp"

#include <nlohmann/json.hpp>
#include <sstream>

#include "checker/models/catalogue.hpp"
#include "checker/support/number_text.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/maelstrom/stored_record.hpp"
#include "src/testing/search/file_text.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

/// Returns the text between the first `begin` and the next `end`. An empty `end` stands for the end of the text. Returns an empty string
/// if a delimiter is missing.
std::string text_between(const std::string& text, std::string_view begin, std::string_view end = "") {
  const std::size_t found = text.find(begin);
  if (found == std::string::npos) return "";
  const std::size_t first = found + begin.size();
  const std::size_t last = end.empty() ? text.size() : text.find(end, first);
  return last == std::string::npos ? "" : text.substr(first, last - first);
}

/// The inverse of shell_quoted().
std::string shell_unquoted(std::string word) {
  if (!word.starts_with('\'')) return word;
  word = word.substr(1, word.size() - 2);
  replace_all(word, "'\\''", "'");
  return word;
}

constexpr std::string_view kBeforeCommand = "(cd \"$project\" || exit 2\n";

void read_compared_runs(const std::string& script, ReplayPlan& plan) {
  for (const std::string name : {"whole", "smallest"}) {
    const std::string folder = "\"$again\"/" + name;
    const std::string part = text_between(script, "\nmkdir -p " + folder + "\n");
    if (part.empty()) break;
    ReplayPlan::Run& added = plan.runs.emplace_back(ReplayPlan::Run{.name = name});
    added.command = text_between(part, kBeforeCommand, "\n) >\"$again\"/said");
    added.check = text_between(part, "\n  [ $status -ne 0 ] || ", " || status=$?\n");
    std::istringstream comparisons(text_between(part, "\ndiffers=\n", "if ["));
    for (std::string same, saved, replayed; comparisons >> same >> saved >> replayed;)
      added.files.emplace_back(saved, text_between(replayed, folder + "/"));
  }
  const std::string end = text_between(script, "\necho 'The replay has the same bytes.'\n");
  plan.message = shell_unquoted(text_between(end, "\nprintf '%s\\n' ", "\n"));
  plan.check = text_between(end, "", plan.message.empty() ? "\n" : " || true\n");
  const bool has_status = plan.message.empty() || read_number_text(text_between(end, "\nexit ", "\n"), plan.status);
  if (plan.check.empty() || !has_status) plan.runs.clear();
}

void read_new_run(const std::string& script, ReplayPlan& plan) {
  plan.mode = ReplayPlan::Mode::new_run;
  const std::string check = text_between(script, "\n[ $status -eq 0 ] || exit $status\n", "\n");
  if (check.empty() || !read_number_text(text_between(script, "\nexport CLIO_SEED=", " "), plan.seed)) return;
  plan.runs.push_back({"whole", text_between(script, kBeforeCommand, "\n) || status=$?\n"), check});
}

void read_maelstrom_runs(const std::string& script, ReplayPlan& plan) {
  plan.mode = ReplayPlan::Mode::maelstrom;
  const std::string whole = text_between(script, "\nexec ");
  const std::string smallest = text_between(script, "; then\n  exec ", "\nfi\nexec ");
  if (!whole.empty()) plan.runs.push_back({"whole", whole});
  if (!smallest.empty()) plan.runs.push_back({"smallest", smallest});
}

/// A canary's script does not say what failed. It checks one model if the saved run violates that model.
const Model* model_of_canary(const ReplayPlan& plan, const fs::path& folder) {
  const std::string id = text_between(plan.check, " -m ", " ");
  const nlohmann::json meta = nlohmann::json::parse(run::file_text(folder / "meta.json"), nullptr, false);
  const bool is_violated = meta.contains("violated") && std::ranges::count(meta["violated"], nlohmann::json(id)) > 0;
  return is_violated ? model_named(id) : nullptr;
}

/// The title of a gate's script is "CASE, seed N: WHAT.".
SavedFailure failure_in_title(const std::string& script, const ReplayPlan& plan, const fs::path& folder) {
  SavedFailure described = SavedFailure::described_as(text_between(text_between(script, ", seed ", ".\n"), ": "));
  const std::string& what = described.what;
  const Model* const model = what.empty() ? model_of_canary(plan, folder) : model_named(text_between(what, "", " is violated"));
  if (const std::size_t models = plan.check.rfind(" -m "); model != nullptr && models != std::string::npos)
    return SavedFailure::of(*model, plan.check.substr(0, models) + " -m " + std::string(model->id) + " ");
  if (what.empty() || plan.status != 1) return {};
  return described;
}

}  // namespace

ReplayPlan plan_in_released_script(const fs::path& folder) {
  const std::string script = run::file_text(folder / kReplayScript);
  ReplayPlan plan;
  const std::string project = text_between(script, "\nhere=$(pwd -P)\nproject=", "\n");
  if (project != "$here") plan.project = shell_unquoted(project);
  plan.below = shell_unquoted(text_between(script, "\nbelow=", "\ncase $here in "));
  plan.hides_password = text_between(script, "", "\nset -e\n").find("\necho ") != std::string::npos;

  if (script.find("\ndifferences=\n") != std::string::npos) {
    read_compared_runs(script, plan);
    plan.failure = failure_in_title(script, plan, folder);
  } else if (script.find("\nagain=$(mktemp -d)\n") != std::string::npos) {
    read_new_run(script, plan);
  } else if (script.find("\nexec \"$clio\" maelstrom test ") != std::string::npos) {
    read_maelstrom_runs(script, plan);
  }
  if (plan.runs.empty() || plan.runs.front().command.empty())
    throw UsageError(folder.string() + " has no " + kReplayPlanFile + ", and its " + kReplayScript +
                     " is not a script that Clio 0.3.0 to 0.7.0 generated");
  if (!plan.tests_maelstrom_nodes()) return plan;

  // Maelstrom's files contain the findings with their codes, which identify a failure better than a sentence does.
  const std::vector<run::Finding> findings = maelstrom::stored_record(folder, "").findings;
  if (plan.mode == ReplayPlan::Mode::maelstrom) {
    const bool is_simulated = text_between(plan.runs.front().command, " --runtime ", " ") == "sim";
    if (is_simulated && !findings.empty()) plan.failure = SavedFailure::of(findings.front());
  } else if (const run::Finding* const saved = find_same(findings, plan.failure)) {
    plan.failure = SavedFailure::of(*saved);
  }
  return plan;
}

}  // namespace clio::gate
