// clio record: its options, and runs of the included store. Runs with client programs are in record_clients.cpp.

#include <algorithm>
#include <filesystem>
#include <optional>
#include <ostream>
#include <system_error>

#include "adapters/formats/native/native.hpp"
#include "base/files/temporary.hpp"
#include "checker/platform/platform.hpp"
#include "src/apps/cli/record/asked_run.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/record/compose_options.hpp"
#include "src/apps/cli/help/faults_page.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/output/output_file.hpp"
#include "src/apps/cli/record/record_by_hand.hpp"
#include "src/apps/cli/record/record_output.hpp"
#include "src/apps/cli/record/field_options.hpp"
#include "src/apps/cli/record/profile_text.hpp"
#include "src/testing/record/expectations.hpp"
#include "src/testing/record/history_of_run.hpp"
#include "src/testing/record/settings.hpp"
#include "src/testing/record/tcp_run.hpp"
#include "src/testing/subjects/included_store.hpp"
#include "src/simulator/run/round_account.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/store/run/settling.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kRecordFooter = R"(Placeholders in --server, and in --client when it is used with --server:
  {id}, {nodes}         this node's or client's number, counting from 0; the number of nodes
  {folder}              this node's data directory, which is kept across restarts
  {port}, {address}     where this node listens: its port, or 127.0.0.1:PORT
  {ports}, {addresses}  the ports, or HOST:PORT, of all nodes, separated by commas
  {other_addresses}     the addresses of all other nodes; also {other_ports} and {other_ids}
  {peer_port}, {peer_ports}, {peer_addresses}  a second port, for traffic between nodes
  {host}, {ROLE.hosts}, {ROLE.addresses}, ...  the nodes of a role that a server file defines

A time has a unit, as in --think 200ms or --faults crash,crash_for=2s.
A number without a unit means microseconds.

Examples:
  clio record --server 'python3 node.py {id} {folder} {ports}' --nodes 3 \
              --client 'python3 client.py {ports}' --faults swarm --seed 7 -o run.jsonl
  clio record --system SYSTEM --launch --runtime sim --faults all --duration 60s -o run.jsonl
  clio record --client 'python3 client.py' --clients 8 --ops 2000 -o run.jsonl
  clio record --protocol quorum --nodes 5 --faults all --seed 7 -o run.jsonl
  clio record --protocol async-primary-backup --faults crash,loss=0.05 -o run.jsonl
  clio record --scenario histories/lecture/scenarios/async_failover.json

Exit status:
  0  the run was recorded; use 'clio check' to see whether it is consistent
  1  the run failed, but the history was still written. Possible causes: a server's assertion or
     the included store's invariant failed, a scenario had an unexpected result, a server exited, or
     the servers did not recover. The last two are ignored with --system in real time
  2  bad usage, the run could not be executed, or no client operation succeeded
  3  the scenario expects a verdict for a model, but that model is undecided; or the faults
     missed some of the servers' data or traffic
  4  internal error)";

class RecordCommand final : public Command {
 public:
  explicit RecordCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("record", "Record a history from your server, a store such as Redis, or the included store");
    const std::string source(kSourceGroup), running(kRunningGroup);
    add_field_options(command, kOwnServerGroup, request_);
    compose_.add(command, request_);
    command.add_option("-o,--out", request_.outputs.history, "Write the history to this file; - is standard output. Required, except with --scenario")->type_name("OUT")->group(kOutput);
    command.add_option("--folder", request_.outputs.folder, "Keep the servers' data in DIR/NODE and their logs in DIR/logs. The included store writes data files only with --runtime tcp")->type_name("DIR")->default_str("a temporary directory")->group(kOutput);
    command.add_option("--trace", request_.outputs.trace, "Also write a trace of messages, faults, and the nodes' events and log lines")->type_name("OUT")->group(kOutput);
    command.add_option("--pcap", request_.outputs.pcap, "Also write the traffic of simulated servers as pcapng, for Wireshark. Secrets in the traffic are not hidden")->type_name("OUT")->group(kOutput);
    command.add_option("--tested", request_.outputs.tested, "Also write the run's coverage (what it tested) as JSON")->type_name("OUT")->group(kOutput);
    add_choice(command, "--runtime", request_.runtime, {"sim", "tcp"}, "Run the servers in the simulator (sim), where a seed reproduces a run exactly, or in real time (tcp)")
        ->default_str("tcp with --launch, else sim")
        ->group(running);
    add_field_options(command, kRunningGroup, request_);
    const run::Scenario of_store, of_client = default_client_config(), of_launch = default_system_config();
    for (const Setting& setting : settings()) {
      if (setting.name == "protocol") continue;
      CLI::Option* option = add_setting(command, setting, request_.settings[std::string(setting.name)]);
      const auto add_default = [&](const run::Scenario& config, const run::Scenario& otherwise, const char* when) {
        if (setting.get(config) != setting.get(otherwise)) option->default_str(option->get_default_str() + "; " + shown_in_help(setting, setting.get(config)) + when);
      };
      add_default(of_client, of_store, " with --client or --system");
      add_default(of_launch, of_client, " with --server or --launch");
    }
    add_field_options(command, kChecksGroup, request_);
    CLI::Option* faults = command.get_option("--faults");
    faults->description(faults->get_description() + ". " + kinds_of_faults_text());
    CLI::Option* duration = command.get_option("--duration");
    duration->description(duration->get_description() + ". With --server, the default for --ops is chosen to fill this duration");
    add_field_options(command, kWorkloadGroup, request_);
    command.get_option("--object")->default_str("register");
    command.add_option("--job", job_)->group("");
    command.add_option("--record", request_.outputs.record)->group("");  // for clio replay
    add_field_options(command, kSourceGroup, request_);
    command.add_flag("--launch", request_.launch, "With --system, start its servers on this machine and stop them after the run")->group(source);
    add_setting(command, *setting_named("protocol"), request_.settings["protocol"]);
    command.add_option("--scenario", request_.scenario, "Run this scripted scenario and check its expected results. The scenario runs on the included store, unless you pass --server or --launch (docs/formats/scenario.md)")->type_name("FILE")->group(source);
    add_field_options(command, kLoginGroup, request_);
    command.set_help_all_flag("--help-all", "Also show the settings of the included protocols");
    command.footer(kRecordFooter);
  }

  ExitStatus run(Console& console) override {
    if (compose_.prints_translation(request_.servers, console.out)) return ExitStatus::holds;
    if (job_.empty() && request_.outputs.history.empty() && request_.scenario.empty()) throw UsageError("-o is missing; pass the file to write the history to");
    AskedRun asked = job_.empty() ? asked_run(request_) : run_of_job(job_);
    return asked.test.is(kProtocol) ? record_store(asked, console) : record_clients(std::move(asked), console);
  }

 private:
  static constexpr const char* kOutput = "Output";

  [[nodiscard]] ExitStatus record_store(const AskedRun& asked, Console& console) const {
    const RecordOutputs& files = asked.outputs;
    const ScenarioFile scenario{asked.story, asked.test.of_store(), asked.steps};
    if (scenario.steps && !files.tested.empty()) throw UsageError("--tested cannot be used with a scenario that has steps");
    if (scenario.steps) return record_by_hand(request_, scenario, console);
    const store::RunConfig& config = scenario.config;
    const bool real = !asked.test.simulated();
    Outputs outputs(console, {request_.scenario});
    OutputFile* const out = files.history.empty() ? nullptr : &outputs.open({"-o", files.history, Derived::recorded});
    OutputFile* const trace = config.trace ? &outputs.open({"--trace", files.trace, Derived::trace}) : nullptr;
    OutputFile* const tested = files.tested.empty() ? nullptr : &outputs.open({"--tested", files.tested, Derived::coverage});

    Header header = header_of(config);
    if (real) header.about += " --runtime tcp";
    if (real && asked.test.has_script_invariant()) console.err << "clio: warning: only the simulator calls the script's invariant()\n";
    const std::unique_ptr<Journal> recorded = real ? journal_for(files.history, header.name, header.about) : nullptr;
    const store::RunResult run = recorded ? over_tcp(config, files, *recorded) : store::simulate(config);
    if (!scenario.about.empty()) header.about = scenario.about;
    add_expectations(header, scenario);
    const History history = history_of(run, config, header);
    if (out) {
      CLIO_ASSERT(write_native(history, out->stream()).empty());
      out->commit();
    }
    if (recorded) recorded->remove();
    if (!files.record.empty()) run::write_record(files.record, {.findings = run::findings_of_store(run)});
    if (tested) write_coverage(coverage_of(run, config, history), history, *tested);
    if (trace) {
      for (const run::TraceEvent& event : run.trace) trace->stream() << json_of(event) << '\n';
      trace->commit();
    }
    std::ostream& told = files.history == "-" || files.trace == "-" || files.tested == "-" ? console.err : console.out;
    summarise(scenario, run, real, told);
    if (!request_.scenario.empty()) return compare_with(scenario, {.intact = run.broken.empty(), .available = run.unavailable.empty()}, history, told);
    return run.broken.empty() && run.unavailable.empty() ? ExitStatus::holds : ExitStatus::violated;
  }

  static Result<store::RunResult, std::string> journalled_run(const store::RunConfig& config, const TcpOptions& options) {
    try {
      return run_tcp(config, options);
    } catch (const std::system_error& error) {
      return Unexpected(std::string("the recording cannot be written: ") + error.what());
    }
  }

  /// Throws UsageError where the replicas cannot be started, or cannot be run to the end.
  [[nodiscard]] static store::RunResult over_tcp(const store::RunConfig& config, const RecordOutputs& files, Journal& recorded) {
    std::optional<TemporaryFolder> temporary;
    try {
      if (files.folder.empty()) temporary.emplace();
    } catch (const std::system_error& error) {
      throw UsageError(std::string("cannot create a temporary directory: ") + error.what());
    }
    const std::string folder = temporary ? temporary->path().string() : files.folder;
    Result<store::RunResult, std::string> run = journalled_run(config, {.program = platform::own_program().string(), .folder = folder, .journal = &recorded.recorder()});
    if (!run && recorded.recorder().invoked() == 0) {
      recorded.remove();
      throw UsageError("the replicas cannot be run: " + run.error());
    }
    if (!run) throw UsageError("the replicas cannot continue: " + run.error() + "; " + recorded.path() + " contains the recording up to that point");
    return std::move(run).value();
  }

  static void summarise(const ScenarioFile& scenario, const store::RunResult& run, bool real, std::ostream& out) {
    if (!scenario.name.empty()) out << scenario.name << '\n';
    if (!scenario.about.empty()) out << wrapped(scenario.about, 100, "  ") << '\n';
    out << (scenario.name.empty() ? "" : "  ") << options_of(scenario.config) << (real ? " --runtime tcp" : "") << '\n';
    out << "  " << counted(run.operations.size(), "operation") << ": " << statuses_of(run) << "; " << milliseconds_text(run.ended) << (real ? " of real time\n" : " of virtual time\n");
    out << "  " << counted(run.count.sent, "message") << " between nodes, " << run.count.lost << " lost";
    if (!real) out << "; " << counted(run.count.syncs, "sync");
    out << '\n';
    if (scenario.config.faults.swarm) out << wrapped(profile_text(scenario.config, scenario.config.protocol->managed), 100, "  ") << '\n';
    std::vector<run::Fault> faults = faults_begun(run, scenario.config);
    if (scenario.config.plays_rounds()) {
      for (const std::string& round : run::rounds_in_words(run::rounds_of(faults), faults, scenario.config.naming())) out << wrapped(round, 100, "  ") << '\n';
      std::erase_if(faults, [](const run::Fault& fault) { return fault.kind != run::Fault::Kind::clock; });
    }
    for (const run::Fault& fault : faults) out << "  " << fault_in_words(fault, scenario.config.naming()) << '\n';
    if (scenario.config.workload.final_reads && !store::has_final_reads(scenario.config)) {
      out << "  the replicas may not have converged, so the last reads are not final reads;\n  to check the model 'eventual', pass --settle " << store::settling_time(scenario.config) << " or more\n";
    }
    if (!run.broken.empty()) out << "  an invariant broke " << run.broken << '\n';
    if (!run.unavailable.empty()) out << "  the store was not available: " << run.unavailable << '\n';
  }

  RecordRequest request_;
  ComposeOptions compose_;
  std::string job_;  ///< the file of a Job, which replaces all other options
};

}  // namespace

std::unique_ptr<Command> add_record(CLI::App& program) { return std::make_unique<RecordCommand>(program); }

}  // namespace clio
