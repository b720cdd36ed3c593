// A run of another process passes only if its results.json, its record and its exit status all say so.
//
// Tested by tests/testing/gate/maelstrom_test.cpp and tests/testing/maelstrom/command_test.cpp.
#include "src/testing/subjects/maelstrom_nodes.hpp"

#include <algorithm>
#include <fstream>
#include <sstream>

#include "base/files/temporary.hpp"
#include "base/text/shell_word.hpp"
#include "src/simulator/scenario/time_scale.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/maelstrom/command_line/request.hpp"
#include "src/testing/maelstrom/page.hpp"
#include "src/testing/maelstrom/run_record.hpp"
#include "src/testing/maelstrom/scenario_file.hpp"
#include "src/testing/maelstrom/stored_record.hpp"
#include "src/testing/maelstrom/swarm.hpp"
#include "src/testing/search/file_text.hpp"
#include "src/testing/search/output_end.hpp"
#include "src/testing/subjects/shell_run.hpp"

namespace clio::run {
namespace {

namespace fs = std::filesystem;

Subject::Traits traits_of_nodes(RuntimeKind runtime) {
  const auto files = [](const std::string& folder) {
    return RunFiles{folder + "history.edn", folder + "trace.jsonl", folder + "node-logs", folder + "scenario.json", true};
  };
  return {.repeats = runtime == RuntimeKind::sim,
          .validates = true,
          .judged = files("").history,
          .files = files(""),
          .smallest = files("smallest/")};
}

/// The exit status of `clio maelstrom test` for such a run. It is also 255 if a file could not be written.
int status_for(const RunRecord& record) {
  if (record.find(Grade::server_exited) != nullptr || record.find(Grade::cut_short) != nullptr) return 255;
  return record.findings.empty() ? 0 : record.find(Grade::invalid) != nullptr ? 1 : 2;
}

}  // namespace

std::string command_for_seed(const TestDescription& test, std::uint64_t seed, const std::string& more) {
  return std::string(kClio) + " maelstrom test --seed " + std::to_string(seed) + " --runtime " + (test.simulated() ? "sim" : "real") +
         more + " " + std::get<MaelstromProgram>(test.what).options;
}

MaelstromNodes::MaelstromNodes(std::string options, RuntimeKind runtime, Reading reading)
    : Subject(traits_of_nodes(runtime), std::move(reading)), options_(std::move(options)) {}

MaelstromNodes::MaelstromNodes(std::string options, const maelstrom::Test& test)
    : Subject(traits_of_nodes(test.runtime), {}), options_(std::move(options)), here_(true), test_(test) {}

const maelstrom::Test& MaelstromNodes::test() const {
  if (here_) return test_;
  std::call_once(reading_options_, [this] {
    const TemporaryFolder folder;
    (void)run_shell("eval " + shell_quoted("printf '%s\\0' " + options_), {.folder = folder.path()});
    std::istringstream printed(file_text(folder / kOutputFile));
    std::vector<std::string> words;
    for (std::string word; std::getline(printed, word, '\0');) words.push_back(word);
    try {
      test_ = maelstrom::cli::test_of(maelstrom::cli::Words(maelstrom::cli::Subcommand::test, words));
    } catch (const UsageError&) {
      test_ = {};
    }
  });
  return test_;
}

Scenario MaelstromNodes::draw(std::uint64_t seed) const { return with_seed(test(), seed).as_scenario(); }

void MaelstromNodes::prepare(const Site& site) const {
  if (here_ || !test().swarm || test().swarm->scale != 0) return;
  const TemporaryFolder folder;
  Site survey = site;
  survey.folder = folder.path();
  const auto end = run_shell(command(1, " --write-scale " + shell_quoted(folder / "scale")), survey, runs_of(*this));
  if (!end || !(std::ifstream(folder / "scale") >> test_.swarm->scale)) test_.swarm->scale = kUsualScale;
  scale_option_ = "--scale " + std::to_string(test_.swarm->scale) + " ";
}

std::string MaelstromNodes::command(std::uint64_t seed, const std::string& more) const { return command_for_seed(test_of({}), seed, more); }

RunRecord MaelstromNodes::run(const Scenario& scenario, const Site& site) const {
  if (scenario.plan && (!here_ || site.keep != Site::Keep::nothing))
    write_file(site.folder / traits().files.scenario, scenario_text(scenario, test()));
  return here_ ? run_here(scenario, site) : run_apart(scenario, site);
}

RunRecord MaelstromNodes::run_here(const Scenario& scenario, const Site& site) const {
  maelstrom::Test test = with_seed(test_, scenario.seed);
  if (scenario.plan) test.scenario = scenario;
  if (site.keep != Site::Keep::nothing) {
    const Result<maelstrom::JudgedRun, std::string> judged = maelstrom::stored_new_run(test, {.folder = site.folder});
    return judged ? record_of(test, judged->run, judged->analysis.findings) : RunRecord::unfinished(Grade::not_run, judged.error());
  }
  const Result<maelstrom::Run, std::string> made = run_test(test);
  if (!made || made->signal != 0) return RunRecord::unfinished(Grade::not_run, made ? made->abandoned : made.error());
  return record_of(test, *made, analyze(test, *made, maelstrom::Depth::findings).findings, site.wanted != nullptr ? site.wanted->code : "");
}

RunRecord MaelstromNodes::run_apart(const Scenario& scenario, const Site& site) const {
  const TemporaryFolder handed;
  const bool stores = site.keep != Site::Keep::nothing || site.wanted == nullptr || site.wanted->grade == Grade::violated;
  std::string more = " --shrink-limit 0 --record " + shell_quoted(handed / "record.json");
  if (stores) more += " --into " + shell_quoted(site.folder.string());
  if (scenario.plan) more += " --scenario " + shell_quoted((site.folder / traits().files.scenario).string());
  if (site.wanted != nullptr) more += " --locate " + shell_quoted(site.wanted->code);
  const Result<Ending, RunRecord> end = run_shell(command(scenario.seed, more), site, runs_of(*this));

  if (site.shown == nullptr) {  // evidence must not depend on where a run was made
    fs::remove_all(site.folder / "node-data");
    std::string output = file_text(site.folder / "jepsen.log") + file_text(site.folder / kOutputFile);
    replace_all(output, site.folder.string() + "/", "");
    write_file(site.folder / kOutputFile, output);
    for (const fs::path& file : fs::recursive_directory_iterator(site.folder)) {
      if (file.filename() != "history.edn" && file.filename() != "scenario.json") Secrets(options_).hide_in_files(file);
    }
  }
  std::optional<RunRecord> told = read_record(handed / "record.json");
  if (!end && (!told || !stores)) return end.error();
  if (!told) return failed_command(*end);
  if (!stores) return *std::move(told);
  RunRecord record = stored(site.folder / traits().files.history, reading());
  if (record.find(Grade::not_run) != nullptr) return end ? record : end.error();
  if (end && (!end->has_status(status_for(record)) || !end->has_status(status_for(*told)))) return failed_command(*end);
  // What the record quotes of the nodes may hold passwords, unlike the files by now.
  told->remarks = record.remarks;
  for (std::size_t i = 0; i < std::min(told->findings.size(), record.findings.size()); ++i)
    told->findings[i].what = record.findings[i].what, told->findings[i].output = record.findings[i].output;
  for (Finding& finding : told->findings) {
    for (std::string* text : {&finding.line, &finding.fatal_line, &finding.crash_report_line}) *text = Secrets(options_).hidden_in(*text);
  }
  record.take_course_from(*std::move(told));
  const maelstrom::Test seeded = with_seed(test(), scenario.seed);
  for (std::size_t op = 0; record.history && op < record.history->size(); ++op)
    record.contacts.push_back(contacts_of(seeded, record.invoked, *record.history, id_at<OpId>(op)));
  return end ? record : with_reason_of(end.error(), std::move(record));
}

RunRecord MaelstromNodes::stored(const fs::path& history, const Reading& reading) const {
  return maelstrom::stored_record(history.parent_path(), reading.staleness);
}

Result<Scenario, std::string> MaelstromNodes::scenario_in(std::string_view text, std::uint64_t seed) const {
  return maelstrom::read_scenario(text, with_seed(test(), seed));
}

TestDescription MaelstromNodes::test_of(const Scenario& /*scenario*/) const {
  return {.what = MaelstromProgram{scale_option_ + options_}, .runtime = traits().repeats ? RuntimeKind::sim : RuntimeKind::tcp};
}

Subject::Description MaelstromNodes::describe(std::optional<std::uint64_t> /*seed*/) const {
  return {.command = Secrets(options_).hidden_in_command(options_), .scale = test_.swarm ? test_.swarm->scale : 0};
}

std::optional<std::string> MaelstromNodes::refusal(const Site& site) const {
  const TemporaryFolder folder;
  Site dry = site;
  dry.folder = folder.path();
  // A syntax error would otherwise come before the output is redirected.
  const Result<Ending, RunRecord> end =
      run_shell("clio=" + shell_quoted(site.program) + "; eval " + shell_quoted(command(1, " --dry-run")), dry);
  if (end && end->has_status(0)) return std::nullopt;
  Secrets(options_).hide_in_files(folder / kOutputFile);
  std::string said = output_end(folder / kOutputFile);
  if (said.starts_with("clio: ")) said.erase(0, std::string_view("clio: ").size());
  return !said.empty() ? said.substr(0, said.size() - 1) : end ? end->text() : end.error().findings.front().what;
}

std::optional<std::size_t> MaelstromNodes::invocation_of(const RunRecord& record, OpId op) const {
  const std::vector<Invoked>& all = record.invoked;
  const std::uint64_t line = record.history->line(op);
  const auto found = std::ranges::partition_point(all, [&](const Invoked& one) { return one.id < line; });
  return found != all.end() && found->id == line ? std::optional(static_cast<std::size_t>(found - all.begin())) : std::nullopt;
}

std::string MaelstromNodes::fault_text(const Scenario& /*scenario*/, const Fault& fault) const {
  const auto seconds = [](Time time) { return decimals(static_cast<double>(time) / kSecond, 3) + " s"; };
  return text_of(fault, test()) + " from " + seconds(fault.at) + " to " + seconds(fault.until);
}

std::optional<std::vector<WordedFault>> MaelstromNodes::worded_faults(const Scenario& scenario, const RunRecord& record) const {
  std::vector<WordedFault> faults;
  if (!record.history || record.history->size() == 0) return faults;
  const std::optional<std::size_t> first = invocation_of(record, OpId{0});
  if (!first) return faults;
  // The history's clock includes the start of the nodes. The first operation is never late, so it relates the two clocks.
  const Time began = microseconds_of(record.history->call(OpId{0}), record.history->header().time_unit) - record.invoked[*first].began;
  // A fault that reaches the duration lasts until the last operation has completed.
  const Time end = std::max(scenario.duration, std::ranges::max(record.invoked, {}, &Invoked::ended).ended);
  for (const Fault& fault : record.schedule)
    faults.push_back({began + fault.at, began + (fault.until < scenario.duration ? fault.until : end), text_of(fault, test())});
  return faults;
}

std::vector<Scenario> MaelstromNodes::forms_of(const Scenario& stretch) const {
  std::vector<Scenario> forms;
  const std::size_t nodes = stretch.nodes;
  for (std::size_t by = 0; by < std::min<std::size_t>(nodes, 5); ++by) {
    Scenario turned = stretch;  // what happened to node i happens to node i + `by`
    const auto turn = [&](Node& node) { node = node_at((index(node) + by) % nodes); };
    for (Call& call : *turned.plan) {
      call.session = call.session / nodes * nodes + (call.session + by) % nodes;
      if (call.node) call.node = (*call.node + by) % nodes;
    }
    for (Fault& fault : *turned.schedule) {
      for (Node& node : fault.nodes) turn(node);
      for (auto& [from, to] : fault.blocked) turn(from), turn(to);
      std::ranges::sort(fault.nodes);
      std::ranges::sort(fault.blocked);
    }
    const auto has_worker = [&](const Call& call) { return call.session < stretch.workload.sessions; };
    if (std::all_of(turned.plan->begin(), turned.plan->end(), has_worker)) forms.push_back(std::move(turned));
  }
  return forms;
}

void MaelstromNodes::report_smallest(const fs::path& folder, std::uint64_t seed) const {
  const maelstrom::Test shown = with_seed(test(), seed);
  const auto judged = [&](const fs::path& of) { return judged_again(shown, usable(maelstrom::read_stored_run(of)).run, of); };
  store_page(folder, shown, judged(folder), judged(folder / "smallest"));
  Secrets(options_).hide_in_files(folder / "report.html");
  for (const char* file : {kOutputFile, "jepsen.log", "report.html"}) fs::remove(folder / "smallest" / file);
}

}  // namespace clio::run
