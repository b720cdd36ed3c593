// A simulated run is first made without a trace, because most runs pass. Whoever needs the trace makes the run again, which also shows
// whether it can be repeated.
//
// Tested by tests/testing/gate/servers_test.cpp and objects_test.cpp.
#include "src/testing/subjects/servers.hpp"

#include "base/files/temporary.hpp"
#include "base/text/shell_word.hpp"
#include "src/simulator/servers/system_run.hpp"
#include "src/testing/record/replay_options.hpp"
#include "src/testing/record/test_secrets.hpp"
#include "src/testing/search/file_text.hpp"
#include "src/testing/search/output_end.hpp"
#include "src/testing/subjects/shell_run.hpp"
#include "src/testing/subjects/snapshot_pool.hpp"

namespace clio::run {

namespace fs = std::filesystem;

ServersSubject::ServersSubject(const TestDescription& test) : Subject({.repeats = test.simulated()}, test.reading), profiles_(test) {}

/// The user's checks are made for the user's workload, which calibration runs do not have.
void ServersSubject::prepare(const Site& site) const {
  Site of_survey = site;
  of_survey.skips_checks = true;
  profiles_.survey(*this, of_survey, !traits().repeats);
}

/// A known failure may come before the one that is wanted.
bool ServersSubject::may_stop_at_exit(const Site& site) const {
  const bool wants_exit =
      site.wanted != nullptr && (site.wanted->grade == Grade::server_exited || site.wanted->grade == Grade::assertion_failed);
  return site.keep == Site::Keep::nothing && wants_exit && !site.wanted->follows_another && profiles_.test().expect.known.empty();
}

/// The scenario of a smallest run expects the model that it violates, so it fails until the bug is fixed.
ScenarioStory ServersSubject::story_of(const Site& site) const {
  if (site.keep != Site::Keep::everything || site.wanted == nullptr || site.wanted->grade != Grade::violated) return {};
  return {.expect = {{site.wanted->model, true}}, .staleness = reading().staleness};
}

/// The survey has tried other choices and clients than this run's. Servers need only survive what they survive without faults.
void ServersSubject::confirm_rejoining(const Scenario& scenario, const Site& site, RunRecord& record) const {
  if (record.coverage.rejoined.asked == 0 && record.why_unfinished() == nullptr && profiles_.test().judges_servers() &&
      (scenario.nodes > 1 || scenario.rejoin))
    record.coverage.unchecked["whether every node rejoins the cluster, because " + profiles_.why_no_rejoining(scenario, record)] = 1;
  const auto lack = std::ranges::find(record.findings, kNotBack, &Finding::code);
  if (lack == record.findings.end()) return;
  if (is_of_survey(scenario)) record.findings.erase(lack);  // it is run again for another finding
  if (is_of_survey(scenario) || (scenario.schedule && scenario.schedule->empty())) return;

  const TemporaryFolder folder;
  Site calm_site = site;
  calm_site.folder = folder.path(), calm_site.keep = Site::Keep::nothing, calm_site.snapshots = nullptr, calm_site.wanted = nullptr;
  const RunRecord calm = run(with_only_pauses(as_run(scenario, record)), calm_site);
  if (calm.coverage.rejoined.answered > 0) return;
  if (calm.coverage.rejoined.asked == 0 && !site.stopped()) {
    lack->remark.insert(0, "Clio could not check whether this also happens without faults" +
                               (calm.findings.empty() ? "" : ": " + calm.findings.back().what) + ". ");
    return;
  }
  record.findings.erase(lack);
  record.coverage.rejoined = {};
  record.remarks.push_back({"rejoin-untested",
                            "some runs could not check that every node rejoins the cluster. The check pauses a minority of the nodes, "
                            "and the store then stops accepting updates even without faults"});
}

Job ServersSubject::job_of(const Scenario& scenario, const Site& site, const fs::path& folder, const fs::path& data) const {
  const RunFiles& files = traits().files;
  Job job{.test = profiles_.of(scenario),
          .scenario_file = scenario.plan ? site.folder / file_of(scenario) : "",
          .outputs = {.history = folder / files.history, .record = data / "record.json"}};
  if (!servers().are_started()) return job;
  job.outputs.folder = data;
  if (site.captures && site.keep == Site::Keep::everything && traits().repeats) job.outputs.pcap = folder / files.capture;
  job.skips_checks = site.skips_checks;
  job.stops_at_exit = may_stop_at_exit(site);
  if (site.keep == Site::Keep::everything || (site.keep == Site::Keep::history && !traits().repeats))
    job.outputs.trace = folder / files.trace;
  return job;
}

std::unique_ptr<KeptSnapshots> ServersSubject::snapshots(std::size_t starts) const {
  return traits().repeats && snapshot_policy() != SnapshotPolicy::never ? std::make_unique<SnapshotPool>(starts) : nullptr;
}

RunRecord ServersSubject::run(const Scenario& scenario, const Site& site) const {
  if (scenario.plan) write_file(site.folder / file_of(scenario), scenario_json(ServersScenario{story_of(site), scenario, servers().reads}));
  std::optional<RunRecord> record;
  if (site.snapshots != nullptr && site.keep != Site::Keep::everything) record = run_from_snapshot(scenario, site);
  if (!record) {
    const TemporaryFolder data;
    record = record_after(run_job(job_of(scenario, site, site.folder, data.path()), site, runs_of(*this)), data.path(), site);
  }
  if (is_of_survey(scenario))  // it is run again for another finding
    std::erase_if(record->findings, [](const Finding& finding) { return finding.code.starts_with(kFailedCheck); });
  profiles_.account_for(scenario, record->coverage);
  confirm_rejoining(scenario, site, *record);
  return *std::move(record);
}

std::optional<RunRecord> ServersSubject::run_from_snapshot(const Scenario& scenario, const Site& site) const {
  constexpr Time kMargin = 10 * kMillisecond;  // a thread's turn may go past a moment
  auto& pool = static_cast<SnapshotPool&>(*site.snapshots);
  const RunFiles& files = traits().files;
  for (;;) {
    std::unique_ptr<StartedCluster> cluster = pool.take(may_stop_at_exit(site), scenario);
    const bool is_new = cluster->is_new();
    const fs::path data = cluster->data(), outputs = cluster->outputs();
    fs::remove(data / "record.json");  // of the run before
    Job job = job_of(scenario, site, outputs, data);
    job.goes_on = true;
    if (site.shared_until > 2 * kMargin) job.moments = {site.shared_until / 2, site.shared_until - kMargin};
    const std::optional<Result<Ending, RunRecord>> end = cluster->run(job, site);
    if (!end && is_new) return std::nullopt;
    if (!end) continue;
    for (const std::string& name : {files.history, std::string(kOutputFile)}) {
      if (fs::exists(outputs / name)) fs::copy_file(outputs / name, site.folder / name, fs::copy_options::overwrite_existing);
    }
    RunRecord record = record_after(*end, data, site);
    pool.give_back(std::move(cluster));
    return record;
  }
}

RunRecord ServersSubject::record_after(const Result<Ending, RunRecord>& end, const fs::path& data, const Site& site) const {
  keep_output_and_logs(data, site.folder);
  const std::optional<RunRecord> told = read_record(data / "record.json");
  const Finding* const gave_up = told ? told->find(Grade::not_run) : nullptr;
  if (!end && (!told || gave_up != nullptr)) return end.error();
  if (!end || (told && told->find(Grade::cut_short) != nullptr)) {
    RunRecord part = stored(site.folder / traits().files.history, reading());
    part.take_course_from(*told);
    return end ? part : with_reason_of(end.error(), std::move(part));
  }

  // The status is also 2 if no operation succeeded. In the simulator, other seeds need not share that.
  const bool recorded = end->has_status(0) || end->has_status(1) || (end->has_status(2) && traits().repeats);
  if (!told || gave_up != nullptr || !recorded) {
    RunRecord failed = failed_command(*end);
    if (gave_up != nullptr) failed.findings.front().code = gave_up->code;
    if (told) failed.findings.front().remark = gave_up != nullptr ? gave_up->what : "no operation succeeded";
    return failed;
  }
  RunRecord record = stored(site.folder / traits().files.history, reading());
  if (record.why_unfinished() != nullptr) return record;
  if (end->has_status(2) && record.figures.ok > 0) return failed_command(*end);
  record.take_course_from(*told);
  for (Finding& finding : record.findings) {
    const bool says_it_all = finding.grade != Grade::server_exited && !finding.code.empty();
    if (finding.output.empty() && !says_it_all) finding.output = output_end(site.folder / kOutputFile);
  }
  return record;
}

void ServersSubject::keep_output_and_logs(const fs::path& data, const fs::path& folder) const {
  // Reports quote the output, and must not depend on where a run was made.
  std::string output = file_text(folder / kOutputFile);
  replace_all(output, (data / "logs").string(), "logs/ in the run's directory");
  for (const fs::path& place : {data / StartedCluster::kOutputs, data, folder}) replace_all(output, place.string() + "/", "");
  write_file(folder / kOutputFile, output);

  if (!fs::is_directory(data / "logs")) return;
  fs::copy(data / "logs", folder / traits().files.logs, fs::copy_options::recursive | fs::copy_options::overwrite_existing);
  secrets_of(profiles_.test())
      .hide_in_files(folder / traits().files.logs);  // a run from a snapshot, or one that was killed, has not done so
}

Result<Scenario, std::string> ServersSubject::scenario_in(std::string_view text, std::uint64_t /*seed*/) const {
  Result<ServersScenario, std::string> file =
      read_scenario_of_servers(text, profiles_.test().runtime, profiles_.test().own_faults, profiles_.test().scenario.roles);
  if (!file) return Unexpected(file.error());
  return file->config;
}

TestDescription ServersSubject::test_of(const Scenario& scenario) const { return profiles_.of(scenario); }

Subject::Description ServersSubject::describe(std::optional<std::uint64_t> seed) const {
  const ServersToRun shown = without_passwords(profiles_.test()).servers();
  std::string command = shown.system + shown.server + shown.file_name();
  if (!shown.at.empty()) command = "--system " + shell_quoted(shown.system) + " --at " + shell_quoted(shown.at) + shown.login_options();
  std::string fixed_choices;
  for (const std::string& choice : shown.choose) fixed_choices.append(" --choose ").append(shell_quoted(choice));
  return {.command = command.empty() ? shown.client : command,
          .client = command.empty() ? "" : shown.client,
          .options = seed ? options_of(without_passwords(profiles_.of_seed(*seed)), default_scenario(profiles_.test())) : fixed_choices,
          .scale = profiles_.scale(),
          .remarks = profiles_.remarks(),
          .calibration = profiles_.measured()};
}

std::optional<std::string> ServersSubject::refusal(const Site& /*site*/) const {
  if (snapshot_policy() == SnapshotPolicy::misspelt) return "CLIO_SNAPSHOTS has an unknown value; expected never or always";
  return mistake_in(servers(), profiles_.test().scenario);
}

}  // namespace clio::run
