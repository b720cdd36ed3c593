// clio record: its options, and runs of the included store. Runs with client programs are in record_clients.cpp.

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <ostream>
#include <system_error>

#include "adapters/formats/native/native.hpp"
#include "adapters/input/temporary.hpp"
#include "checker/platform/platform.hpp"
#include "src/apps/cli/asked_run.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/faults_page.hpp"
#include "src/apps/cli/options.hpp"
#include "src/apps/cli/output_file.hpp"
#include "src/apps/cli/record_by_hand.hpp"
#include "src/apps/cli/record_output.hpp"
#include "src/apps/cli/start_options.hpp"
#include "src/apps/cli/world_text.hpp"
#include "src/testing/record/expectations.hpp"
#include "src/testing/record/history_of_run.hpp"
#include "src/testing/record/settings.hpp"
#include "src/testing/record/tcp_run.hpp"
#include "src/simulator/run/time_units.hpp"
#include "src/store/run/settling.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kRecordFooter = R"(Placeholders in --server and its --client:
  {id}, {nodes}         this node's number from 0 (in a client: its session); the number of nodes
  {folder}              this node's data, which is kept over restarts
  {port}, {address}     where this node listens: its port, or 127.0.0.1:PORT
  {ports}, {addresses}  the ports, or HOST:PORT, of all nodes, separated by commas
  {other_addresses}     the same without this node; also {other_ports} and {other_ids}
  {peer_port}, {peer_ports}, {peer_addresses}  a second set, for traffic between the nodes
  {host}, {ROLE.hosts}, {ROLE.addresses}, ...  with the roles of a server file

A time has a unit, as in --think 200ms or --faults crash,crash_for=2s.
A bare number is microseconds.

Examples:
  clio record --server 'python3 node.py {id} {folder} {ports}' --nodes 3 \
              --client 'python3 client.py {ports}' --faults swarm --seed 7 -o run.jsonl
  clio record --system etcd --launch --runtime sim --faults all --duration 60s -o run.jsonl
  clio record --client 'python3 client.py' --clients 8 --ops 2000 -o run.jsonl
  clio record --system redis --launch --reads any --faults crash,pause -o run.jsonl
  clio record --protocol quorum --nodes 5 --faults all --seed 7 -o run.jsonl
  clio record --protocol async-primary-backup --faults crash,loss=0.05 -o run.jsonl
  clio record --scenario histories/lecture/scenarios/async_failover.json

Exit status:
  0  the run was recorded; 'clio check' says whether it is consistent
  1  the included store broke an invariant, a server broke an assertion, a server ended by itself
     or the servers did not recover (these two not with --system in real time), or a scenario did
     not go as expected; the history is still written
  2  bad usage, the run could not be made, or no operation of a client succeeded
  3  a model that a scenario expects is undecided
  4  internal error)";

/// An option that the system's program takes under the same name.
struct LoginOption {
  const char *name, *type, *description, *otherwise;
};
constexpr std::array<LoginOption, 5> kLoginOptions{{
    {"--user", "NAME", "Log in as this user", "the URL's, else the store's default"},
    {"--password-file", "FILE", "Read the password from this file", "the variable CLIO_PASSWORD"},
    {"--tls-ca", "FILE", "Use TLS, and trust the certificates in this PEM file", "those that this machine trusts"},
    {"--tls-cert", "FILE", "Use TLS with this client certificate", "none"},
    {"--tls-key", "FILE", "The key of the client certificate", "in the file of --tls-cert"},
}};

class RecordCommand final : public Command {
 public:
  explicit RecordCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("record", "Record a history of your server, a real store such as Redis, or the included store");
    const std::string source(setting_named("protocol")->group), workload(setting_named("keys")->group);
    const std::string running(setting_named("nodes")->group), checks(setting_named("rejoin")->group);
    command.add_option("--server", request_.servers.server, "Your own server, started and broken by Clio; needs --client. A shell runs the command once for each node (docs/own-server.md)")->type_name("COMMAND")->group(kOwnServer);
    command.add_option("--client", request_.servers.client, "The client of your server. A shell runs the command once for each client. Without --server, the server must run already (docs/clients.md)")->type_name("COMMAND")->group(kOwnServer);
    command.add_option("--server-file", request_.servers.server_file, "Instead of --server, for servers that need more than one command (docs/formats/server-file.md)")->type_name("FILE")->group(kOwnServer);
    command.add_option("--client-api", request_.servers.api, "Instead of --client, use the built-in client with these templates and rules (docs/try.md)")->type_name("JSON")->group(kOwnServer);
    add_start_options(command, request_.servers, kOwnServer);
    command.add_option("-o,--out", request_.outputs.history, "Write the history to this file; - is standard output. Required, except with --scenario")->type_name("OUT")->group(kOutput);
    command.add_option("--folder", request_.outputs.folder, "Keep the servers' data in DIR/NODE and their logs in DIR/logs. The included store has data only with --runtime tcp")->type_name("DIR")->default_str("a temporary one")->group(kOutput);
    command.add_option("--trace", request_.outputs.trace, "Also write a trace of messages, faults and what the nodes did or logged")->type_name("OUT")->group(kOutput);
    command.add_option("--pcap", request_.outputs.pcap, "Also write the traffic of simulated servers as pcapng, for Wireshark. It holds secrets as they were sent")->type_name("OUT")->group(kOutput);
    command.add_option("--tested", request_.outputs.tested, "Also write what the run has tested, as JSON")->type_name("OUT")->group(kOutput);
    add_choice(command, "--runtime", request_.runtime, {"sim", "tcp"}, "Run the servers in virtual time, where a seed repeats a run exactly, or in real time")
        ->default_str("sim; tcp with --launch")
        ->group(running);
    const auto add_repeated = [&](const char* name, const char* type, std::vector<std::string>& values, const std::string& description, const std::string& group) {
      command.add_option(name, values, description + ". It may be repeated")->type_name(type)->allow_extra_args(false)->multi_option_policy(CLI::MultiOptionPolicy::TakeAll)->group(group);
    };
    add_repeated("--choose", "NAME=VALUE", request_.servers.choose, "Give a choice of the server file this value, instead of drawing one", running);
    add_repeated("--path", "DIR", request_.servers.path, "Put this folder first on the PATH of servers and clients", running);
    command.add_option("--leader", request_.servers.leader, "The text or /regular expression/ by which a server's log says that it has become the leader; rounds know the usual words")->type_name("TEXT")->group(running);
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
    add_repeated("--fail-on", "TEXT", request_.fail_on, "Fail the run if a server logs a line with this text, or with this /regular expression/", checks);
    command.add_option("--finally", request_.servers.finally, "Fail the run unless this command succeeds after the faults, within --liveness. It may be repeated")
        ->type_name("NAME COMMAND")->allow_extra_args(false)->multi_option_policy(CLI::MultiOptionPolicy::TakeAll)->group(checks);
    add_repeated("--agree", "/REGEX/", request_.rules.agree, "Fail the run if two lines of the logs have the same first group, but another second group or node (docs/assertions.md)", checks);
    add_repeated("--never-falls", "/REGEX/", request_.rules.never_falls, "Fail the run if this group of a server's lines is a number that falls while the server lives", checks);
    CLI::Option* faults = command.get_option("--faults");
    faults->description(faults->get_description() + ". " + kinds_of_faults_text());
    CLI::Option* duration = command.get_option("--duration");
    duration->description(duration->get_description() + ". With --server it also sets --ops, unless that is given");
    command.add_option_function<std::string>("--key-prefix", [this](const std::string& text) { request_.servers.key_prefix = text; }, "With --client or --system, start every key with this text")
        ->type_name("TEXT")
        ->default_str(std::string(kOwnKeyPrefix) + " with --at, else none")
        ->group(workload);
    command.get_option("--object")->default_str("register");
    command.add_option("--order", order_)->group("");
    command.add_option("--system", request_.servers.system, "A real store: redis, postgres, etcd or zookeeper. Its own settings may follow, as in 'redis --wait 1' (docs/recipes.md)")->type_name("SYSTEM")->group(source);
    command.add_flag("--launch", request_.launch, "With --system, start its servers on this machine and stop them after the run")->group(source);
    command.add_option("--at", request_.servers.at, "With --system, use these running servers instead. URLs work too; redis://, rediss:// and postgresql:// need no --system (docs/deployments.md)")->type_name("HOST:PORT,...")->group(source);
    add_setting(command, *setting_named("protocol"), request_.settings["protocol"]);
    command.add_option("--scenario", request_.scenario, "A scripted run with expected results: of the included store, or with --server or --launch of those servers (docs/formats/scenario.md)")->type_name("FILE")->group(source);
    for (const LoginOption& option : kLoginOptions) {
      command.add_option_function<std::string>(option.name, [this, name = option.name](const std::string& value) { request_.servers.login.emplace_back(std::string_view(name).substr(2), value); }, option.description)
          ->type_name(option.type)
          ->default_str(option.otherwise)
          ->group("Logging in, with --at");
    }
    command.set_help_all_flag("--help-all", "Also show the settings of the included protocols");
    command.footer(kRecordFooter);
  }

  ExitStatus run(Console& console) override {
    if (order_.empty() && request_.outputs.history.empty() && request_.scenario.empty()) throw UsageError("-o is missing: where shall the history go?");
    AskedRun asked = order_.empty() ? asked_run(request_) : ordered_run(order_);
    return asked.test.is(kProtocol) ? record_store(asked, console) : record_clients(std::move(asked), console);
  }

 private:
  static constexpr const char* kOwnServer = "Your own server";
  static constexpr const char* kOutput = "Output";

  [[nodiscard]] ExitStatus record_store(const AskedRun& asked, Console& console) const {
    const RecordOutputs& files = asked.outputs;
    const ScenarioFile scenario{asked.story, asked.test.of_store(), asked.steps};
    if (scenario.steps && !files.tested.empty()) throw UsageError("--tested does not go with a scenario that has steps");
    if (scenario.steps) return record_by_hand(request_, scenario, console);
    const store::RunConfig& config = scenario.config;
    const bool real = !asked.test.simulated();
    Outputs outputs(console, {request_.scenario});
    OutputFile* const out = files.history.empty() ? nullptr : &outputs.open({"-o", files.history});
    OutputFile* const trace = config.trace ? &outputs.open({"--trace", files.trace}) : nullptr;
    OutputFile* const tested = files.tested.empty() ? nullptr : &outputs.open({"--tested", files.tested});

    Header header = header_of(config);
    if (real) header.about += " --runtime tcp";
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
      throw UsageError(std::string("no temporary folder: ") + error.what());
    }
    const std::string folder = temporary ? temporary->path().string() : files.folder;
    Result<store::RunResult, std::string> run = journalled_run(config, {.program = platform::own_program().string(), .folder = folder, .journal = &recorded.recorder()});
    if (!run && recorded.recorder().invoked() == 0) {
      recorded.remove();
      throw UsageError("the replicas cannot be run: " + run.error());
    }
    if (!run) throw UsageError("the replicas cannot be run on: " + run.error() + "; " + recorded.path() + " holds what was recorded until then");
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
    if (scenario.config.faults.swarm) out << wrapped(world_text(scenario.config, scenario.config.protocol->managed), 100, "  ") << '\n';
    for (const run::Fault& fault : faults_begun(run, scenario.config)) out << "  " << fault_in_words(fault) << '\n';
    if (scenario.config.workload.final_reads && !store::has_final_reads(scenario.config)) {
      out << "  the closing reads are not marked final, because replicas may need longer to settle; give --settle " << store::settling_time(scenario.config) << " or more\n";
    }
    if (!run.broken.empty()) out << "  an invariant broke " << run.broken << '\n';
    if (!run.unavailable.empty()) out << "  not available again: " << run.unavailable << '\n';
  }

  RecordRequest request_;
  std::string order_;  ///< the file of an Order, which replaces all other options
};

}  // namespace

std::unique_ptr<Command> add_record(CLI::App& program) { return std::make_unique<RecordCommand>(program); }

}  // namespace clio
