// A simulated run is first made without a trace, because most runs pass. Whoever needs the trace makes the run again, which also shows
// whether it can be repeated.
//
// Tested by tests/gate/servers_test.cpp and objects_test.cpp.
#include "src/subjects/servers.hpp"

#include "adapters/input/temporary.hpp"
#include "adapters/json/configuration_text.hpp"
#include "adapters/text/shell_word.hpp"
#include "src/record/scenario_file.hpp"
#include "src/search/file_text.hpp"
#include "src/search/output_end.hpp"
#include "src/subjects/shell_run.hpp"
#include "src/subjects/snapshot_pool.hpp"
#include "src/text/secrets.hpp"

namespace clio::run {
namespace {

namespace fs = std::filesystem;

std::string stop_option(const Site& site) {
  const bool wants_exit =
      site.wanted != nullptr && (site.wanted->grade == Grade::server_exited || site.wanted->grade == Grade::assertion_failed);
  return site.keep == Site::Keep::nothing && wants_exit ? " --stop-at-exit" : "";
}

}  // namespace

ServersSubject::ServersSubject(RunOptions options, store::RunConfig config, Reading reading, std::string deployment, GivenSettings given)
    : Subject({.repeats = options.run.runtime == RuntimeKind::sim}, std::move(reading)),
      options_(std::move(options)),
      deployment_(std::move(deployment)),
      worlds_(as_taken(std::move(config)), std::move(given)) {
  if (const store::Reads reads = worlds_.config().reads; reads != default_config(options_.run).reads) options_.run.reads = name_of(reads);
}

store::RunConfig ServersSubject::as_taken(store::RunConfig config) const {
  if (!ServersSubject::takes("reads")) config.reads = default_config(options_.run).reads;
  return config;
}

Scenario ServersSubject::draw(std::uint64_t seed) const { return static_cast<Scenario&&>(worlds_.of_seed(seed)); }

std::string ServersSubject::arguments(const RunOptions& options, const Scenario& scenario, const std::string& file) const {
  const store::RunConfig config = worlds_.of(scenario);
  if (!file.empty()) return options_of(options, config, config) + " --scenario " + file;
  const std::string settings = options_of(options, config, default_config(options.run));
  return deployment_.empty() ? settings : deployment_ + (options.run.reads.empty() ? "" : " --reads " + options.run.reads) + " " + settings;
}

std::string ServersSubject::command(const Scenario& scenario, const Site& site, const fs::path& file, const fs::path& folder,
                                    const fs::path& data) const {
  const auto word = [](const fs::path& path) { return shell_quoted(path.string()); };
  const RunFiles& files = traits().files;
  std::string command = std::string(kClio) + " record " + arguments(options_, scenario, scenario.plan ? word(file) : "") + " -o " +
                        word(folder / files.history) + " --record " + word(data / "record.json");
  if (!starts_servers(options_.run)) return command;
  command += " --folder " + word(data) + stop_option(site);
  if (site.keep == Site::Keep::everything || (site.keep == Site::Keep::history && !traits().repeats))
    command += " --trace " + word(folder / files.trace);
  return command;
}

std::unique_ptr<KeptSnapshots> ServersSubject::snapshots(std::size_t starts) const {
  return traits().repeats && snapshot_policy() != SnapshotPolicy::never ? std::make_unique<SnapshotPool>(starts) : nullptr;
}

RunRecord ServersSubject::run(const Scenario& scenario, const Site& site) const {
  const fs::path file = site.folder / traits().files.scenario;
  if (scenario.plan) write_file(file, scenario_json({.config = worlds_.of(scenario)}));
  if (site.snapshots != nullptr && site.keep != Site::Keep::everything) {
    if (std::optional<RunRecord> record = run_from_snapshot(scenario, site)) return *std::move(record);
  }
  const TemporaryFolder data;
  return record_after(run_shell(command(scenario, site, file, site.folder, data.path()), site, runs_of(*this)), data.path(), site);
}

std::optional<RunRecord> ServersSubject::run_from_snapshot(const Scenario& scenario, const Site& site) const {
  constexpr Time kMargin = 10 * kMillisecond;  // a thread's turn may go past a moment
  auto& pool = static_cast<SnapshotPool&>(*site.snapshots);
  const RunFiles& files = traits().files;
  const store::RunConfig config = worlds_.of(scenario);
  const fs::path file = site.folder / files.scenario;
  const SettingTexts settings = settings_of(options_.run, config, scenario.plan ? config : default_config(options_.run));
  Order order{.settings = {settings.begin(), settings.end()}, .scenario = scenario.plan ? file.string() : ""};
  if (site.shared_until > 2 * kMargin) order.moments = {site.shared_until / 2, site.shared_until - kMargin};

  for (;;) {
    std::unique_ptr<StartedCluster> cluster = pool.take(stop_option(site), scenario);
    const bool is_new = cluster->is_new();
    const fs::path data = cluster->data(), outputs = cluster->outputs();
    fs::remove(data / "record.json");  // of the run before
    const std::optional<Result<Ending, RunRecord>> end = cluster->run(command(scenario, site, file, outputs, data), order, site);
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
    if (told) failed.findings.front().remark = gave_up != nullptr ? gave_up->what : "no operation was answered";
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
  replace_all(output, (data / "logs").string(), "logs/ in the run's folder");
  for (const fs::path& place : {data / StartedCluster::kOutputs, data, folder}) replace_all(output, place.string() + "/", "");
  write_file(folder / kOutputFile, output);

  if (!fs::is_directory(data / "logs")) return;
  fs::copy(data / "logs", folder / traits().files.logs, fs::copy_options::recursive | fs::copy_options::overwrite_existing);
  // `clio record` hides the passwords in its logs only when it ends well, and not in a run from a snapshot.
  const SystemRun& run = options_.run;
  const Result<std::string, std::string> commands = run.server_file.empty() ? run.server + run.system : configuration_text(run.server_file);
  hide_secrets_in_logs(folder / traits().files.logs, {run.client, commands ? *commands : ""});
}

Result<Scenario, std::string> ServersSubject::scenario_in(std::string_view text, std::uint64_t /*seed*/) const {
  Result<ScenarioFile, std::string> file = read_scenario_of_servers(text, options_.run.runtime, own_faults_of(options_.run));
  if (!file) return Unexpected(file.error());
  return static_cast<const Scenario&>(file->config);
}

Replay ServersSubject::replay(const Scenario& scenario, const std::string& file, const std::string& folder) const {
  const std::string shown = arguments(without_passwords(options_), scenario, file);
  Replay replay{std::string(kClio) + " record " + shown, shown != arguments(options_, scenario, file)};
  if (!folder.empty()) replay.command += " -o " + folder + "/" + replay.files.history;
  if (!folder.empty() && traits().repeats) replay.command += " --trace " + folder + "/" + replay.files.trace + " --folder " + folder;
  return replay;
}

Subject::Description ServersSubject::describe(std::optional<std::uint64_t> seed) const {
  const RunOptions shown = without_passwords(options_);
  const std::string servers = shown.run.system + shown.run.server + shown.run.server_file + deployment_;
  std::string fixed_choices;
  for (const std::string& choice : shown.run.choose) fixed_choices.append(" --choose ").append(shell_quoted(choice));
  return {.command = servers.empty() ? shown.run.client : servers,
          .client = servers.empty() ? "" : shown.run.client,
          .options = seed ? arguments(shown, draw(*seed), "") : fixed_choices,
          .scale = worlds_.scale()};
}

std::optional<std::string> ServersSubject::refusal(const Site& /*site*/) const {
  if (snapshot_policy() != SnapshotPolicy::misspelt) return std::nullopt;
  return "CLIO_SNAPSHOTS has an unknown value; expected never or always";
}

bool ServersSubject::takes(std::string_view setting) const {
  return takes_setting(options_.run, setting) || (!deployment_.empty() && setting == "reads");
}

}  // namespace clio::run
