// clio record: runs the included store, or clients of the user's for any other store, and writes what the clients saw as a history.

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <optional>
#include <ostream>
#include <system_error>

#include "adapters/formats/native/native.hpp"
#include "adapters/input/temporary.hpp"
#include "adapters/json/configuration_text.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/text/shell_word.hpp"
#include "adapters/text/utf8.hpp"
#include "checker/check.hpp"
#include "src/cli/command.hpp"
#include "src/cli/known_words.hpp"
#include "src/cli/options.hpp"
#include "src/cli/output_file.hpp"
#include "src/record/client_run.hpp"
#include "src/record/history_of_run.hpp"
#include "src/record/journal.hpp"
#include "src/record/scenario.hpp"
#include "src/record/server_faults.hpp"
#include "src/record/servers.hpp"
#include "src/record/settings.hpp"
#include "src/record/system_run.hpp"
#include "src/record/tcp_run.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/store/run/settling.hpp"
#include "src/text/joined.hpp"
#include "src/text/secrets.hpp"
#include "src/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kRecordFooter = R"(Examples:
  clio record --client 'python3 client.py' --clients 8 --ops 2000 -o run.jsonl
  clio record --system redis --launch --reads any --faults crash,pause -o run.jsonl
  clio record --protocol quorum --nodes 5 --faults all --seed 7 -o run.jsonl
  clio record --protocol async-primary-backup --faults crash,loss=0.05 -o run.jsonl
  clio record --scenario histories/lecture/scenarios/async_failover.json

Exit status:
  0  the run was recorded; 'clio check' says whether it is consistent
  1  the included store broke an invariant or did not recover, or a scenario did not go as
     expected; the history is still written
  2  bad usage, the run could not be made, or no operation of a client succeeded
  3  a model that a scenario expects is undecided
  4  internal error)";

/// "190 ok, 3 failed, 15 unknown".
std::string statuses_text(std::size_t ok, std::size_t failed, std::size_t unknown) {
  std::string text = std::to_string(ok) + " ok";
  if (failed > 0) text += ", " + std::to_string(failed) + " failed";
  if (unknown > 0) text += ", " + std::to_string(unknown) + " unknown";
  return text;
}

std::string statuses_of(const store::RunResult& run) {
  std::size_t ok = 0, failed = 0, unknown = 0;
  for (const store::Recorded& operation : run.operations) {
    switch (operation.status) {
      case store::Completed::Status::ok: ++ok; break;
      case store::Completed::Status::fail: ++failed; break;
      case store::Completed::Status::unknown: ++unknown; break;
    }
  }
  return statuses_text(ok, failed, unknown);
}

std::string milliseconds(store::Time time) { return std::to_string(time / store::kMillisecond) + " ms"; }

class RecordCommand final : public Command {
 public:
  explicit RecordCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("record", "Record a history of your server, a real store such as Redis, or the included store");
    const std::string source(setting_named("protocol")->group), workload(setting_named("keys")->group);
    command.add_option("--client", client_, "Your own server, through a client program. A shell runs the command once for each client (docs/clients.md)")->type_name("COMMAND")->group(source);
    command.add_option("--system", system_, "A real store: redis, postgres, etcd or zookeeper. Its own settings may follow, as in 'redis --wait 1' (docs/real-stores.md)")->type_name("SYSTEM")->group(source);
    command.add_option("-o,--out", out_, "Write the history to this file; - is standard output. Required, except with --scenario")->type_name("OUT");
    command.add_flag("--launch", launch_, "With --system, start its servers on this machine and stop them after the run");
    command.add_option("--at", at_, "With --system, use these running servers instead")->type_name("HOST:PORT,...");
    const store::RunConfig of_store, of_client = default_client_config(), of_launch = default_system_config();
    for (const Setting& setting : settings()) {
      CLI::Option* option = add_setting(command, setting, values_[std::string(setting.name)]);
      if (setting.name == "protocol") continue;
      const auto add_default = [&](const store::RunConfig& config, const store::RunConfig& otherwise, const char* when) {
        if (setting.get(config) != setting.get(otherwise)) option->default_str(option->get_default_str() + "; " + setting.get(config) + when);
      };
      add_default(of_client, of_store, " with --client or --system");
      add_default(of_launch, of_client, " with --launch");
    }
    CLI::Option* faults = command.get_option("--faults");
    faults->description(faults->get_description() + ". The kinds are " + listed(store::fault_names()));
    command.add_option("--scenario", scenario_, "The included store, following a scripted run with expected results (docs/formats/scenario.md)")->type_name("FILE")->group(source);
    command.add_option("--key-prefix", key_prefix_, "With --client or --system, start every key with this text")
        ->type_name("TEXT")
        ->default_str(std::string(kOwnKeyPrefix) + " with --at, else none")
        ->each([this](const std::string&) { has_key_prefix_ = true; })
        ->group(workload);
    command.add_option("--object", object_, "With --client or --system, the type of object at each key: a name from 'clio models', or a Lua script")
        ->type_name("FILE|NAME")
        ->default_str("register")
        ->group(workload);
    command.add_option("--transactions", transaction_max_, "With --object, send transactions of up to N operations, at most 100")
        ->check(CLI::Range(1, 100).description(""))
        ->type_name("N")
        ->capture_default_str()
        ->group(workload);
    add_choice(command, "--runtime", runtime_, {"sim", "tcp"}, "Simulate the store, so that a seed repeats a run exactly, or run it as processes on this machine")
        ->default_str(runtime_)
        ->group(kIncluded);
    command.add_option("--folder", folder_, "With --runtime tcp, keep the nodes' databases in this folder")->type_name("DIR")->default_str("a temporary one")->group(kIncluded);
    command.add_option("--trace", trace_, "Also write a trace of messages, applied writes, views and faults")->type_name("OUT")->group(kIncluded);
    command.footer(kRecordFooter);
  }

  ExitStatus run(Console& console) override {
    if (out_.empty() && scenario_.empty()) throw UsageError("-o is missing: where shall the history go?");
    if (!client_.empty() || !system_.empty()) return record_clients(console);
    if (launch_ || !at_.empty()) throw UsageError("--launch and --at are about a system; which one? (--system redis)");
    if (!object_.empty()) throw UsageError("--object goes with --client or --system: the included store holds registers");
    if (has_key_prefix_) throw UsageError("--key-prefix goes with --client or --system: the included store starts empty");
    Scenario scenario = asked();
    const store::RunConfig& config = scenario.config;
    Outputs outputs(console, {scenario_});
    OutputFile* const out = out_.empty() ? nullptr : &outputs.open({"-o", out_});
    OutputFile* const trace = config.trace ? &outputs.open({"--trace", trace_}) : nullptr;

    Header header = header_of(config);
    if (runtime_ == "tcp") header.about += " --runtime tcp";
    const std::unique_ptr<Journal> recorded = runtime_ == "tcp" ? journal(header.name, header.about) : nullptr;
    const store::RunResult run = recorded ? over_tcp(config, *recorded) : store::simulate(config);
    if (!scenario.name.empty()) header.name = scenario.name;
    if (!scenario.about.empty()) header.about = scenario.about;
    header.expect = scenario.expect;
    if (!scenario.staleness.empty()) header.staleness = time_of(duration_of(scenario.staleness).value(), header.time_unit).value();
    const History history = history_of(run, config, header);
    if (out) {
      CLIO_ASSERT(write_native(history, out->stream()).empty());
      out->commit();
    }
    if (recorded) recorded->remove();
    if (trace) {
      for (const store::TraceEvent& event : run.trace) trace->stream() << json_of(event) << '\n';
      trace->commit();
    }
    std::ostream& told = out_ == "-" || trace_ == "-" ? console.err : console.out;
    summarise(scenario, run, told);
    if (!scenario_.empty()) return compare(scenario, run, history, told);
    return run.broken.empty() && run.unavailable.empty() ? ExitStatus::holds : ExitStatus::violated;
  }

 private:
  static constexpr const char* kIncluded = "Running the included store";
  static constexpr const char* kOwnKeyPrefix = "clio-";  ///< in stores that Clio did not start
  static constexpr std::chrono::seconds kTimeToInterrupt{5};

  [[nodiscard]] Scenario asked() const {
    Scenario scenario;
    if (!scenario_.empty()) {
      scenario = usable(read_scenario(usable(configuration_text(scenario_))), scenario_ + ": ");
    } else if (values_.at("protocol").empty()) {
      throw UsageError("--protocol, --scenario, --client or --system is missing");
    }
    for (const Setting& setting : settings()) {
      const std::string& value = values_.at(std::string(setting.name));
      if (value.empty()) continue;
      const std::string option = "--" + std::string(setting.name);
      const bool shape = setting.name == "protocol" || setting.name == "nodes" || setting.name == "clients" || setting.name == "keys";
      if (shape && !scenario_.empty()) throw UsageError(option + " cannot be changed in a scenario, whose plan and faults are made for it");
      set_asked(scenario.config, setting, value);
    }
    if (const std::optional<std::string> wrong = contradiction_in(scenario.config)) throw UsageError(*wrong);
    scenario.config.trace = !trace_.empty();
    scenario.config.stop_when_broken = false;  // what clients see of it is what the history is for
    return scenario;
  }

  static Result<store::RunResult, std::string> journalled_run(const store::RunConfig& config, const TcpOptions& options) {
    try {
      return run_tcp(config, options);
    } catch (const std::system_error& error) {
      return Unexpected(std::string("the recording cannot be written: ") + error.what());
    }
  }

  /// Throws UsageError where the replicas cannot be started, or cannot be run to the end.
  [[nodiscard]] store::RunResult over_tcp(const store::RunConfig& config, Journal& recorded) const {
    std::optional<TemporaryFolder> temporary;
    try {
      if (folder_.empty()) temporary.emplace();
    } catch (const std::system_error& error) {
      throw UsageError(std::string("no temporary folder: ") + error.what());
    }
    const std::string folder = temporary ? temporary->path().string() : folder_;
    Result<store::RunResult, std::string> run = journalled_run(config, {.program = std::filesystem::read_symlink("/proc/self/exe").string(), .folder = folder, .journal = &recorded.recorder()});
    if (!run && recorded.recorder().invoked() == 0) {
      recorded.remove();
      throw UsageError("the replicas cannot be run: " + run.error());
    }
    if (!run) throw UsageError("the replicas cannot be run on: " + run.error() + "; " + recorded.path() + " holds what was recorded until then");
    return std::move(run).value();
  }

  /// A journal that does not hide that of a run that did not end.
  [[nodiscard]] std::unique_ptr<Journal> journal(const std::string& name, const std::string& about, Journal::Initial initial = {}, const std::string& object = {},
                                                 Journal::Clock clock = {}) const {
    std::error_code unknown;
    const bool device = std::filesystem::exists(out_, unknown) && !std::filesystem::is_regular_file(out_, unknown);  // or a pipe: nothing can stand beside it
    try {
      return std::make_unique<Journal>(device ? "-" : out_, name, about, std::move(initial), object, std::move(clock));
    } catch (const std::system_error& error) {
      if (error.code() == std::errc::file_exists) refuse_journal();
      throw UsageError(std::string("the run cannot be recorded: ") + error.what());
    }
  }

  [[noreturn]] void refuse_journal() const { throw UsageError(out_ + ".rec is the recording of a run that did not end; judge it, or move it away"); }

  static bool of_servers(std::string_view setting) { return std::find(kServerSettings.begin(), kServerSettings.end(), setting) != kServerSettings.end(); }

  /// The options that mean something to a run with clients; those about servers only where they are started for it.
  [[nodiscard]] bool of_clients(std::string_view setting) const {
    return std::find(kClientSettings.begin(), kClientSettings.end(), setting) != kClientSettings.end() || (setting == "reads" && !system_.empty()) || (launch_ && of_servers(setting));
  }

  [[nodiscard]] store::RunConfig asked_of_clients() const {
    const std::string who = system_.empty() ? "--client" : "--system";
    if (!client_.empty() && !system_.empty()) throw UsageError("--client and --system exclude each other: a system has its own client");
    if (!scenario_.empty()) throw UsageError(who + " and --scenario exclude each other: a scenario is about the included store");
    if (runtime_ != "sim" || !folder_.empty() || !trace_.empty()) throw UsageError("--runtime, --folder and --trace are about the included store, and mean nothing with " + who);
    if (!client_.empty() && (launch_ || !at_.empty())) throw UsageError("--launch and --at go with --system; a client of yours finds its servers itself");
    if (!system_.empty() && launch_ == !at_.empty()) throw UsageError("--system needs either --launch or --at HOST:PORT,...: shall servers be started, or do they run already?");
    if (at_.find_first_of("@=") != std::string::npos || at_.find("://") != std::string::npos) throw UsageError("--at takes HOST:PORT,... and no URI, user or password; those of PostgreSQL go into --system 'postgres --connection ...'");
    if (first_invalid_utf8(key_prefix_)) throw UsageError("--key-prefix is not UTF-8");
    store::RunConfig config = launch_ ? default_system_config() : default_client_config();
    for (const Setting& setting : settings()) {
      const std::string& value = values_.at(std::string(setting.name));
      if (value.empty()) continue;
      const std::string option = "--" + std::string(setting.name);
      if (!of_clients(setting.name)) {
        throw UsageError(option + (of_servers(setting.name) && !system_.empty() ? " is about servers that are started for the run (--launch)" : " is about the included store, and means nothing with " + who));
      }
      if (setting.name == "faults") config.faults = usable(faults_of_servers(value, RuntimeKind::tcp), "--faults: ");
      else set_asked(config, setting, value);
    }
    return config;
  }

  /// What keys hold, where that is no register: its text, and its name if a history's header can have it.
  struct Held {
    std::shared_ptr<const UserObject> text;
    std::unique_ptr<ObjectWorkload> workload;
    bool built_in = false;
    std::string name;
  };
  [[nodiscard]] Held held() const {
    Held held;
    if (transaction_max_ > 1 && object_.empty()) throw UsageError("--transactions needs --object: transactions of what? (list, register, ...)");
    if (object_.empty() || (object_ == name_of(Object::register_) && transaction_max_ == 1)) return held;
    held.built_in = object_named(object_).has_value();
    held.text = held.built_in ? object_named_or_built_in(object_) : nullptr;
    if (!held.text) {
      Result<std::shared_ptr<const UserObject>, InputError> object = object_at(object_);
      if (!object) throw UsageError("--object: " + object.error().message);
      held.text = std::move(object).value();
    }
    if (held.built_in || shipped_object(object_) == held.text) held.name = object_;
    try {
      held.workload = std::make_unique<ObjectWorkload>(*held.text);
    } catch (const UserObjectError& error) {
      throw UsageError(error.what());
    }
    return held;
  }

  /// Ends the names of keys that no earlier run has had.
  static std::string names_of_this_run() {
    std::string name;
    for (auto rest = std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch()).count(); rest > 0; rest /= 36)
      name += "0123456789abcdefghijklmnopqrstuvwxyz"[rest % 36];
    return "-" + std::string(name.rbegin(), name.rend());
  }

  /// What may be files in a shell's command: the client's own program must not become a history.
  static std::vector<std::string> words_of(const std::string& command) {
    static constexpr std::string_view kBetween = " \t\n'\"`=;&|()<>";
    std::vector<std::string> words;
    for (std::size_t begin = 0, end = 0; (begin = command.find_first_not_of(kBetween, end)) != std::string::npos;) {
      end = std::min(command.find_first_of(kBetween, begin), command.size());
      words.push_back(command.substr(begin, end - begin));
    }
    return words;
  }

  /// Prints what the run is about to overwrite. A user at a terminal gets time to interrupt it.
  static std::chrono::seconds warn_of(const Overwritten& overwritten, const Secrets& secrets, Console& console) {
    for (const std::string& line : overwritten.messages()) console.err << "clio: " << secrets.hidden_in(line) << '\n';
    const bool waits = console.err_is_terminal && overwritten.is_alarming();
    if (waits) console.err << "clio: the run begins in " << kTimeToInterrupt.count() << " seconds; Ctrl-C stops it\n";
    console.err << std::flush;
    return waits ? kTimeToInterrupt : std::chrono::seconds(0);
  }

  /// The passwords in --client and --system reach the client, and no message or file.
  ExitStatus record_clients(Console& console) const {
    const Secrets secrets(client_.empty() ? system_ : client_);
    try {
      return record_clients(console, secrets);
    } catch (const UsageError& error) {
      throw UsageError(secrets.hidden_in(error.what()));
    }
  }

  ExitStatus record_clients(Console& console, const Secrets& secrets) const {
    const store::RunConfig config = asked_of_clients(), usual = launch_ ? default_system_config() : default_client_config();
    const Held held = this->held();
    std::string options = client_.empty() ? "--system " + shell_quoted(secrets.command()) + (launch_ ? " --launch" : " --at " + shell_quoted(at_)) : "--client " + shell_quoted(secrets.command());
    const std::string prefix = has_key_prefix_ || at_.empty() ? key_prefix_ : kOwnKeyPrefix, keys_end = held.workload && !launch_ ? names_of_this_run() : "";
    if (has_key_prefix_ || !prefix.empty()) options += " --key-prefix " + shell_quoted(prefix);
    if (!object_.empty()) options += " --object " + shell_quoted(object_);
    if (transaction_max_ > 1) options += " --transactions " + std::to_string(transaction_max_);
    for (const Setting& setting : settings()) {
      if (!of_clients(setting.name)) continue;
      const bool asked = setting.name == "reads" ? !values_.at("reads").empty() : setting.get(config) != setting.get(usual) || setting.name == "seed";
      if (asked) options += " --" + std::string(setting.name) + " " + setting.get(config);
    }
    Outputs outputs(console, words_of(client_));
    OutputFile& out = outputs.open({"-o", out_});
    if (Journal::left_behind(out_)) refuse_journal();
    std::unique_ptr<Journal> recorded;
    const ClientRunHooks hooks{
        .record = [&](Journal::Initial initial, Journal::Clock clock) -> Recorder& {
          recorded = journal((system_.empty() ? "clients" : secrets.command()) + ", seed " + std::to_string(config.seed), "clio record " + options, std::move(initial), held.name,
                             std::move(clock));
          return recorded->recorder();
        },
        .said = [&](const std::string& line) { console.err << printable(secrets.hidden_in(line)) << '\n'; },
        .workload = held.workload.get(),
        .built_in = held.built_in,
        .transaction_max = transaction_max_,
        .keys_end = keys_end,
        .key_prefix = prefix,
        .overwrites = [&](const Overwritten& overwritten) { return warn_of(overwritten, secrets, console); },
    };
    if (!at_.empty()) {
      const std::string last = config.workload.keys == 1 ? "" : " to " + prefix + "k" + std::to_string(config.workload.keys - 1) + keys_end;
      console.err << "clio: this run uses the " << (last.empty() ? "key " : "keys ") << printable(prefix + "k0" + keys_end + last) << " and no others\n" << std::flush;
    }
    const SystemRun system{.system = system_, .at = at_, .reads = values_.at("reads"), .object = object_};
    const ClientRunResult run = usable(client_.empty() ? run_system(config, system, hooks) : run_clients(config, client_, hooks));
    if (!recorded) throw UsageError(run.stopped + " before anything was recorded");
    if (!run.stopped.empty()) throw UsageError(run.stopped + "; " + recorded->path() + " holds what was recorded until then");
    Result<Loaded, std::vector<InputError>> history = load(recorded->path(), format_named("recording"), {.object = held.built_in ? nullptr : held.text});
    if (!history) throw std::runtime_error(recorded->path() + ": " + history.error().front().message);
    history->history = with_faults(std::move(history->history), run.faults);
    CLIO_ASSERT(write_native(history->history, out.stream()).empty());
    out.commit();
    recorded->remove();

    std::ostream& told = out_ == "-" ? console.err : console.out;
    told << options << "\n  " << counted(history->history.size(), "operation") << ": " << statuses_text(run.ok, run.failed, run.unknown) << "; " << milliseconds(run.ended) << " of real time\n";
    if (run.found > 0) {
      told << "  " << counted(run.found, "key") << " held something before the run, which is in the history's header";
      if (run.values_after > 0) told << "; it wrote " << run.values_after + 1 << " and on";
      told << '\n';
    }
    for (const std::string& event : run.events) told << "  " << printable(secrets.hidden_in(event)) << '\n';
    for (const std::string& note : run.notes) told << "  " << printable(secrets.hidden_in(note)) << '\n';
    if (run.notes_left_out > 0) told << "  and " << counted(run.notes_left_out, "more such note") << '\n';
    if (run.ok == 0 && !history->history.empty()) {
      console.err << "clio: no operation succeeded, so there is nothing to judge; was the store reached?\n";
      return ExitStatus::unusable;
    }
    return ExitStatus::holds;
  }

  /// What came out beside what was expected.
  static ExitStatus compare(const Scenario& scenario, const store::RunResult& run, const History& history, std::ostream& out) {
    ExitStatus outcome = ExitStatus::holds;
    const auto line = [&](const std::string& what, const std::string& found, bool as_expected) {
      out << "  " << padded(what, 22) << padded(found, 11) << (as_expected ? "as expected" : "NOT as expected") << '\n';
      if (!as_expected) outcome = worse(outcome, ExitStatus::violated);
    };
    line("invariants", run.broken.empty() ? "held" : "broken", run.broken.empty() == scenario.invariants);
    line("available again", run.unavailable.empty() ? "yes" : "no", run.unavailable.empty() == scenario.available);
    std::vector<const Model*> models;
    for (const auto& [id, holds] : scenario.expect) models.push_back(model_named(id));
    const std::vector<Verdict> verdicts = check(history, models, {.explain = false});
    for (std::size_t i = 0; i < verdicts.size(); ++i) {
      if (verdicts[i].answer == Answer::unknown) outcome = worse(outcome, ExitStatus::undecided);
      line(std::string(models[i]->id), std::string(name_of(verdicts[i].answer)),
           verdicts[i].answer == (scenario.expect[i].second ? Answer::satisfied : Answer::violated));
    }
    return outcome;
  }

  void summarise(const Scenario& scenario, const store::RunResult& run, std::ostream& out) const {
    const bool real = runtime_ == "tcp";
    if (!scenario.name.empty()) out << scenario.name << '\n';
    if (!scenario.about.empty()) out << wrapped(scenario.about, 100, "  ") << '\n';
    out << (scenario.name.empty() ? "" : "  ") << options_of(scenario.config) << (real ? " --runtime tcp" : "") << '\n';
    out << "  " << counted(run.operations.size(), "operation") << ": " << statuses_of(run) << "; " << milliseconds(run.ended) << (real ? " of real time\n" : " of virtual time\n");
    out << "  " << counted(run.count.sent, "message") << " between nodes, " << run.count.lost << " lost";
    if (!real) out << "; " << counted(run.count.syncs, "sync");
    out << '\n';
    for (const store::Fault& fault : faults_begun(run, scenario.config)) out << "  " << fault_in_words(fault) << '\n';
    if (scenario.config.workload.final_reads && !store::has_final_reads(scenario.config)) {
      out << "  the closing reads are not marked final, because replicas may need longer to settle; give --settle " << store::settling_time(scenario.config) << " or more\n";
    }
    if (!run.broken.empty()) out << "  an invariant broke " << run.broken << '\n';
    if (!run.unavailable.empty()) out << "  not available again: " << run.unavailable << '\n';
  }

  std::map<std::string, std::string> values_;
  std::string out_, trace_, scenario_, folder_, client_, system_, at_, key_prefix_, object_, runtime_ = "sim";
  std::size_t transaction_max_ = 1;
  bool launch_ = false, has_key_prefix_ = false;
};

}  // namespace

std::unique_ptr<Command> add_record(CLI::App& program) { return std::make_unique<RecordCommand>(program); }

}  // namespace clio
