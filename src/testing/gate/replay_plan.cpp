// Tested by tests/compatibility/replay_test.py.
#include "src/testing/gate/replay_plan.hpp"

#include <nlohmann/json.hpp>

#include "adapters/text/shell_word.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/gate/released_script.hpp"
#include "src/testing/search/file_text.hpp"

namespace clio::gate {

NLOHMANN_JSON_SERIALIZE_ENUM(SavedFailure::Identity, {{SavedFailure::Identity::none, "none"},
                                                      {SavedFailure::Identity::model, "model"},
                                                      {SavedFailure::Identity::reference, "reference"},
                                                      {SavedFailure::Identity::sentence, "sentence"}})
NLOHMANN_JSON_SERIALIZE_ENUM(ReplayPlan::Mode, {{ReplayPlan::Mode::compare, "compare"},
                                                {ReplayPlan::Mode::new_run, "new-run"},
                                                {ReplayPlan::Mode::maelstrom, "maelstrom"}})
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SavedFailure, identity, key, what)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ReplayPlan::Run, name, command, check, files)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ReplayPlan, mode, seed, project, below, hides_password, runs, check, message, status, failure)

namespace {

namespace fs = std::filesystem;

constexpr int kPlanVersion = 1;

ReplayPlan plan_in_json(const fs::path& file) try {
  const nlohmann::json json = nlohmann::json::parse(run::file_text(file));
  if (json.at("clio_replay") != kPlanVersion) throw UsageError(file.string() + " was written by a later version of Clio");
  return json.get<ReplayPlan>();
} catch (const nlohmann::json::exception& error) {
  throw UsageError(file.string() + " is damaged: " + error.what());
}

}  // namespace

ReplayPlan plan_for(const run::Subject& subject, const run::Scenario& scenario, const fs::path& folder, ReplayPlan::Mode mode) {
  const run::Subject::Traits& traits = subject.traits();
  ReplayPlan plan{.mode = mode, .seed = scenario.seed};
  if (!traits.in_memory) {
    std::error_code unknown;
    const fs::path below = fs::weakly_canonical(fs::absolute(folder), unknown).lexically_relative(fs::current_path());
    plan.project = fs::current_path().string();
    if (!below.empty() && *below.begin() != "..") plan.below = below.string();
  }
  const auto add_run = [&](const std::string& name, const std::string& scenario_file, const run::RunFiles& saved) {
    const std::string subfolder = mode == ReplayPlan::Mode::compare ? "/" + name : "";
    const std::string into = mode == ReplayPlan::Mode::maelstrom ? "" : "\"$again\"" + subfolder;
    const run::Replay replay = subject.replay(scenario, scenario_file.empty() ? "" : "\"$here\"/" + scenario_file, into);
    ReplayPlan::Run& added = plan.runs.emplace_back(ReplayPlan::Run{.name = name, .command = replay.command});
    for (const auto file : {&run::RunFiles::history, &run::RunFiles::trace, &run::RunFiles::logs}) {
      if (added.files.empty() || fs::exists(folder / (saved.*file))) added.files.emplace_back(saved.*file, replay.files.*file);
    }
    plan.hides_password = replay.hides_password;
  };
  add_run("whole", scenario.plan ? subject.file_of(scenario) : "", traits.files);
  if (fs::exists(folder / traits.smallest.history)) add_run("smallest", traits.smallest.scenario, traits.smallest);
  return plan;
}

std::string plan_json(const ReplayPlan& plan) {
  nlohmann::json json = plan;
  json["clio_replay"] = kPlanVersion;
  return json.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

ReplayPlan read_plan(const fs::path& folder) {
  const bool has_plan = fs::exists(folder / kReplayPlanFile);
  if (!has_plan && !fs::exists(folder / kReplayScript))
    throw UsageError(folder.string() + " is not the directory of a saved run; expected a directory that contains " + kReplayScript +
                     ", such as clio-gate/latest/runs/CASE/seed-1");
  ReplayPlan plan = has_plan ? plan_in_json(folder / kReplayPlanFile) : plan_in_released_script(folder);
  const auto lacks_history = [](const ReplayPlan::Run& one) { return one.files.empty(); };
  const bool compares_nothing = plan.mode == ReplayPlan::Mode::compare && std::ranges::any_of(plan.runs, lacks_history);
  if (plan.runs.empty() || compares_nothing) throw UsageError(folder.string() + " is damaged: it does not list a run and its history");
  return plan;
}

std::string replay_script(const std::string& title, const std::string& program) {
  return "#!/bin/sh\n# " + printable(title) + ".\n" +
         "# Set CLIO to use a different clio, and CLIO_PROJECT to use a different working directory.\n" + "clio=${CLIO:-" +
         shell_quoted(program) + "}\n" + R"sh(here=$(dirname -- "$0")
command -v "$clio" >/dev/null || { echo "$clio was not found; set CLIO to the path of clio" >&2; exit 2; }
[ "$1" = smallest ] && exec "$clio" replay -- "$here" smallest
exec "$clio" replay -- "$here"
)sh";
}

}  // namespace clio::gate
