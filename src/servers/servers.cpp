// Starts, breaks and ends other people's servers, in real or in virtual time.
//
// Faults only count how often a node is down and how often it is paused. run_node() starts whatever is missing once both counts are 0, so
// faults may overlap in any way. Nothing here reads a real clock, and programs never learn a real path from it.
//
// Tested by tests/servers/ and tests/systems/.
#include "src/servers/servers.hpp"

#include <algorithm>
#include <csignal>
#include <deque>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <utility>

#include "adapters/text/utf8.hpp"
#include "src/clients/client_run.hpp"
#include "src/run/fault_runner.hpp"
#include "src/run/time_units.hpp"
#include "src/runtime/runtime.hpp"
#include "src/runtime/server_log.hpp"
#include "src/servers/faults_without_effect.hpp"
#include "src/servers/node_disks.hpp"
#include "src/servers/placeholders.hpp"
#include "src/servers/readiness.hpp"
#include "src/servers/server_faults.hpp"

namespace clio {
namespace {

/// What to try when a process has ended before the servers were ready.
std::string advice_on_early_end(const run::Ending& how, const std::string& last_lines) {
  if (how.has_status(0)) return "\nA server must stay in the foreground: leave out & and options such as --daemonize.";
  if (how.has_status(127)) return "\nThe shell did not find the command. It starts in your working folder, with your PATH.";
  if (how.has_status(126)) return "\nThe shell cannot execute the command. Name its interpreter, or use chmod +x.";
  if (last_lines.find("already in use") != std::string::npos) return "\nEach node needs its own ports: use {port} and {peer_port}.";
  return "";
}

class StartedServers final : public Servers, private run::FaultRunner::Nodes {
 public:
  StartedServers(Runtime& runtime, const Launch& launch, const std::filesystem::path& folder, const run::Scenario& config)
      : runtime_(runtime),
        launch_(launch),
        config_(config),
        schedule_(schedule_of_servers(config)),
        network_(network_of_servers(config)),
        faults_(schedule_, network_, *this),
        readiness_(runtime, launch.nodes, "ready", filled_in(launch.ready, launch, runtime, {}), config.liveness),
        init_(runtime, launch.nodes, "init", filled_in(launch.init, launch, runtime, {}), config.liveness),
        disks_(runtime.machines(), config) {
    network_.set_dormant(true);
    for (const Launch::Process& process : launch.processes) add(process, folder);
    (void)client_command(0);  // refuses a wrong placeholder before anything starts
    Runtime::Links links = links_of(network_, config, [this] { return now(); });
    const auto acts_on_links = [](const run::Fault& fault) {
      return fault.kind == run::Fault::Kind::partition || fault.kind == run::Fault::Kind::clog;
    };
    links.has_faults = std::any_of(schedule_.begin(), schedule_.end(), acts_on_links);
    links.translated = launch.translated_ports;
    if (config.trace) links.trace = [this](run::TraceEvent event) { trace(std::move(event)); };
    runtime.set_links(std::move(links));
  }
  ~StartedServers() override {
    nodes_.clear();
    runtime_.set_links({});
  }
  StartedServers(const StartedServers&) = delete;
  StartedServers& operator=(const StartedServers&) = delete;

  std::optional<std::string> start() override {
    for (Node& node : nodes_) run_node(node);
    std::optional<std::string> why_not = launch_.init.empty() ? std::nullopt : form_cluster();
    if (!why_not) why_not = await(readiness_);
    started_ = !why_not;
    return why_not;
  }

  std::string client_command(std::size_t session) override {
    return filled_in(launch_.client, launch_, runtime_, {.id = session, .node = session % launch_.nodes});
  }

  void begin() override {
    began_ = runtime_.now();
    network_.set_dormant(false);
    disks_.make_durable();
    for (std::size_t node = 0; node < launch_.nodes; ++node) trace({.what = What::started, .node = run::node_at(node)});
    run::Time faults_end = config_.duration;  // a scenario's faults may last longer
    for (std::size_t i = 0; i < schedule_.size(); ++i) {
      faults_end = std::max({faults_end, schedule_[i].at, schedule_[i].until});
      at(*began_ + schedule_[i].at, [this, i] { faults_.begin(i); });
      at(*began_ + std::max(schedule_[i].at, schedule_[i].until), [this, i] { faults_.end(i); });
    }
    at(*began_ + faults_end, [this] { network_.heal(); });  // ends loss, duplication and reordering
  }

  bool healed() override {
    if (!faults_.healed()) {
      healed_at_ = now();
      faults_.heal();
      readiness_.await([this] { return all_run(); });
    }
    if (!readiness_.decided()) return false;
    if (std::exchange(told_recovery_, true)) return true;
    if (!readiness_.ready()) unavailable_ = why_not_ready(readiness_);
    if (readiness_.ready() && !met_.empty()) events_.push_back("all servers take part again" + at_time());
    return true;
  }

  bool recovered() const override { return readiness_.ready(); }

  bool has_exits() const override { return !exits_.empty(); }

  void finish(ClientRunResult& result) override {
    for (const Met& met : met_) {
      result.faults.push_back(met.fault);
      if (!met.over) result.faults.back().until = now();
      events_[met.event] = fault_in_words(result.faults.back());
    }
    result.events = events_;
    if (!unavailable_.empty()) result.unavailable = unavailable_;
    for (Warning& remark : healed_at_ ? faults_without_effect(config_, has_data()) : std::vector<Warning>())
      result.remarks.push_back(std::move(remark));
    if (has_excused_) result.remarks.push_back({"stopped-by-disk", "a server exited because its disk was broken, which is no failure"});
    result.exits = exits_;
    result.losses = losses_;
    result.coverage.faults = fault_effects();
    result.coverage.exposed_us = std::min(healed_at_.value_or(now()), config_.duration);
    std::vector<run::TraceEvent> merged;
    std::merge(std::move_iterator(trace_.begin()), std::move_iterator(trace_.end()), std::move_iterator(result.trace.begin()),
               std::move_iterator(result.trace.end()), std::back_inserter(merged),
               [](const auto& one, const auto& other) { return one.at < other.at; });
    result.trace = std::move(merged);
    end_all();
  }

 private:
  using What = run::TraceEvent::What;
  static constexpr run::Time kRestartAfter = 200 * run::kMillisecond;  // of a process that has ended by itself
  static constexpr std::size_t kQuickRestarts = 5;                     // later ones come once a second
  static constexpr std::size_t kReasonMax = 300;
  static constexpr run::Time kEndingMax = 2 * run::kSecond;

  struct Process {
    std::string name, title, command;
    std::string first_start = {};  ///< empty once it is used
    ServerLog log;
    bool is_setup = false, fenced = false;
    std::unique_ptr<Runtime::Program> program = {};  ///< null while it does not run
    std::optional<std::size_t> exit = {};            ///< its place in `exits_`
  };
  struct Node {
    std::size_t number = 0;
    std::filesystem::path folder;
    Launch::Texts environment, files;
    std::deque<Process> processes;  ///< the set-up command comes first, if there is one
    int down = 0, paused = 0;       ///< how many faults say so
    bool set_up = false;            ///< false while its folder is new
    bool traced_as_running = true;
    const run::Fault* aimed = nullptr;  ///< a crash that waits for a sync
  };
  /// A fault that has begun, with the times at which it really began and ended.
  struct Met {
    const run::Fault* planned;
    run::Fault fault;
    std::size_t event;  ///< its place in `events_`, which finish() fills in
    bool over = false;
  };

  // The start.

  /// Says why it has not succeeded.
  std::optional<std::string> await(Readiness& step) {
    step.await([this] { return all_run(); });
    const std::optional<std::string> stopped = runtime_.run_until([&] { return failure_ || step.decided(); });
    if (stopped || failure_) return stopped ? stopped : failure_;
    return step.ready() ? std::nullopt : std::optional(why_not_ready(step) + step.advice());
  }

  std::optional<std::string> form_cluster() {
    Readiness listening(runtime_, launch_.nodes, "", "", config_.liveness);
    const std::optional<std::string> why_not = await(listening);
    return why_not ? why_not : await(init_);
  }

  // Processes.

  void add(const Launch::Process& process, const std::filesystem::path& folder) {
    const std::string name = "n" + std::to_string(process.node);
    const bool beside = process.node == launch_.nodes;
    const auto fill = [&](const std::string& text) {
      return filled_in(text, launch_, runtime_, {.id = process.node, .node = process.node, .at_home = process.node});
    };
    if (nodes_.size() <= process.node) nodes_.resize(process.node + 1);
    Node& node = nodes_[process.node];
    const auto add_process = [&](const std::string& its_name, const std::string& command) {
      const auto logged = [this, &node, its_name](const std::string& line) {
        const std::string prefix = node.processes.size() > 1 ? its_name + ": " : "";
        if (node.number < launch_.nodes) trace({.what = What::logged, .node = run::node_at(node.number), .text = prefix + line});
      };
      node.processes.push_back({.name = its_name,
                                .title = beside ? its_name : its_name + " of " + name,
                                .command = fill(command),
                                .log = ServerLog(folder / "logs" / (name + "-" + its_name + ".log"), logged),
                                .is_setup = its_name == kSetupName});
    };
    if (node.processes.empty()) {
      node.number = process.node;
      node.folder = folder / name;
      for (const auto& [variable, value] : launch_.environment) {
        try {
          node.environment.emplace_back(variable, fill(value));
        } catch (const NoOwnPort&) {  // the variable is for the nodes
        }
      }
      const auto is_buffering = [](const auto& variable) { return variable.first == "PYTHONUNBUFFERED"; };
      if (std::none_of(node.environment.begin(), node.environment.end(), is_buffering))
        node.environment.emplace_back("PYTHONUNBUFFERED", "1");  // or what a server prints is lost in a crash
      // What the set-up leaves must survive the first power failure.
      if (!launch_.setup.empty() && !beside)
        add_process(kSetupName, config_.faults.forgets != 0 ? "(" + launch_.setup + "\n) && sync" : launch_.setup);
    }
    add_process(process.name, process.command);
    node.processes.back().fenced = process.fenced;
    node.processes.back().first_start = fill(process.first_start);
    for (const auto& [file, text] : process.files) node.files.emplace_back(file, fill(text));
  }

  /// Starts what should run and does not.
  void run_node(Node& node) {
    if (node.down > 0 || node.paused > 0 || ending_) return;
    Process& first = node.processes.front();
    if (!node.set_up && !first.program) {
      if (const std::optional<std::string> why = renew_folder(node)) return ended(node, first, run::Ending::lost("has no folder: " + *why));
      disks_.adopt_files(node.number);
      node.set_up = !first.is_setup;
    }
    if (node.set_up && !std::exchange(node.traced_as_running, true)) trace({.what = What::started, .node = run::node_at(node.number)});
    for (Process& process : node.processes) {
      if (!process.program && process.is_setup != node.set_up) run_process(node, process);
    }
  }

  static std::optional<std::string> renew_folder(const Node& node) {
    try {
      const std::vector<std::filesystem::path> old(std::filesystem::directory_iterator(node.folder), {});
      for (const std::filesystem::path& entry : old) std::filesystem::remove_all(entry);
      for (const auto& [name, text] : node.files) {
        std::filesystem::create_directories((node.folder / name).parent_path());
        if (!(std::ofstream(node.folder / name, std::ios::binary) << text << std::flush)) return name + " cannot be written";
      }
      return std::nullopt;
    } catch (const std::filesystem::filesystem_error& error) {
      return error.code().message();
    }
  }

  void run_process(Node& node, Process& process) {
    process.log.mark("started" + at_time());
    process.log.begin_life();
    auto program = runtime_.start({.name = process.title,
                                   .line = process.first_start.empty() ? process.command : std::exchange(process.first_start, {}),
                                   .environment = node.environment,
                                   .node = node.number < launch_.nodes ? std::optional(node.number) : std::nullopt,
                                   .output = [&process](std::string_view bytes) { process.log.take(bytes); },
                                   .errors_with_output = true,
                                   .ended = [this, &node, &process](const run::Ending& how) { ended(node, process, how); }});
    if (!program) return ended(node, process, run::Ending::lost("could not be started (" + program.error() + ")"));
    process.program = std::move(program).value();
    process.program->close_input();
  }

  /// A process has ended by itself.
  void ended(Node& node, Process& process, const run::Ending& how) {
    process.program.reset();
    if (ending_) return process.log.mark("the run is over");
    process.log.mark(how.text() + at_time());
    if (process.is_setup && how.has_status(0)) {
      node.set_up = true;
      return run_node(node);
    }
    const std::string last_lines = runtime_.with_real_paths(process.log.lines_of_end());
    if (!started_) {
      if (!failure_) failure_ = process.title + " " + how.text() + last_lines + advice_on_early_end(how, last_lines);
      return;
    }
    const bool fenced = process.fenced && how == run::Ending{run::Ending::Kind::killed, SIGKILL};
    if (fenced || disks_.excuses_exit(node.number, how)) {
      events_.push_back(process.title + (fenced ? " was fenced" + at_time() : " " + how.text() + at_time() + ", as its disk was broken"));
      has_excused_ = has_excused_ || !fenced;
      if (node.number < launch_.nodes) trace_stop(node, "");
      return at(runtime_.now() + (fenced ? kRestartAfter : run::kSecond), [this, &node] { run_node(node); });
    }
    if (process.exit) {
      ++exits_[*process.exit].times;
    } else {
      process.exit = exits_.size();
      exits_.push_back({process.name, process.title, how, began_ ? std::optional(now()) : std::nullopt,
                        runtime_.with_real_paths(process.log.lines_of_end(""))});
      if (const std::optional<CrashReason> reason = process.log.crash_reason()) {
        exits_.back().reason = shortened(reason->text(), kReasonMax);
        exits_.back().reason_code = shortened(reason->code(), kReasonMax);
      }
    }
    if (node.number < launch_.nodes) trace_stop(node, node.processes.size() > 1 ? process.name + " " + how.text() : how.text());
    at(runtime_.now() + (exits_[*process.exit].times <= kQuickRestarts ? kRestartAfter : run::kSecond), [this, &node] { run_node(node); });
  }

  [[nodiscard]] bool all_run() const {
    return std::all_of(nodes_.begin(), nodes_.end(), [](const Node& node) {
      return std::all_of(node.processes.begin(), node.processes.end(), [](const Process& one) { return one.is_setup || one.program; });
    });
  }

  /// With the last lines of the node that is in question.
  [[nodiscard]] std::string why_not_ready(const Readiness& step) const {
    std::string why = "the servers are not ready after " + milliseconds_text(config_.liveness);
    for (const Node& node : nodes_) {
      for (const Process& process : node.processes) {
        if (process.is_setup ? node.set_up : process.program != nullptr) continue;
        why += ": " + process.title + (process.is_setup ? " has not succeeded" : " keeps ending");
        return why + runtime_.with_real_paths(process.log.lines_of_end());
      }
    }
    why += ": " + step.missing();
    for (const Process& process : nodes_[step.silent_node().value_or(0)].processes) {
      const std::string last_lines = process.log.last_lines();
      if (!last_lines.empty() && !process.is_setup) why += "\n" + process.title + " wrote:" + last_lines;
    }
    return runtime_.with_real_paths(why);
  }

  /// Real servers are asked first, so that they can clean up.
  void end_all() {
    ending_ = true;
    readiness_.cancel();
    init_.cancel();
    if (runtime_.kind() == RuntimeKind::tcp) {
      for (Node& node : nodes_) {
        if (node.paused > 0) runtime_.set_paused(node.number, false);
        for (Process& process : node.processes) {
          if (process.program) process.program->ask_to_end();
        }
      }
      const run::Time deadline = runtime_.now() + kEndingMax;
      runtime_.at(deadline, [] {});
      const auto runs = [](const Node& node) {
        return std::any_of(node.processes.begin(), node.processes.end(), [](const Process& one) { return one.program != nullptr; });
      };
      const auto over = [&] { return runtime_.now() >= deadline || std::none_of(nodes_.begin(), nodes_.end(), runs); };
      if (runtime_.run_until(over)) return nodes_.clear();  // after Ctrl-C the runtime waits for them
    }
    for (Node& node : nodes_) kill(node, "the run is over");
  }

  static void kill(Node& node, const std::string& why) {
    for (Process& process : node.processes) {
      if (!process.program) continue;
      process.program->kill();
      process.program.reset();
      process.log.mark(why);
    }
  }

  // Faults.

  [[nodiscard]] bool has_data() const {
    return std::any_of(nodes_.begin(), nodes_.end(), [](const Node& node) {
      std::error_code unknown;
      return !std::filesystem::is_empty(node.folder, unknown);
    });
  }

  [[nodiscard]] run::FaultEffects fault_effects() const {
    run::FaultEffects effects = faults_.effects();
    network_.add_effects(effects);
    disks_.add_effects(effects);
    if (!config_.schedule) add_asked(recurring_kinds(config_.faults, /*managed=*/true), effects);
    return effects;
  }

  void announce(const run::Fault& fault, bool begins) override {
    trace({.what = begins ? What::fault : What::healed, .text = text_of(fault)});
    if (begins) {
      met_.push_back({&fault, fault, events_.size()});
      events_.emplace_back();
      met_.back().fault.at = now();
      return;
    }
    Met& met = *std::find_if(met_.begin(), met_.end(), [&](const Met& one) { return one.planned == &fault; });
    met.fault.until = fault.until > fault.at ? now() : met.fault.at;
    met.over = true;
  }

  void crash(run::Node which, const run::Fault& fault, std::size_t) override {
    Node& node = nodes_.at(index(which));
    strike(node);
    node.aimed = &fault;
    if (!fault.in_sync || node.down > 0) return strike(node);
    const auto strikes = [this, &node, &fault] {
      if (node.aimed == &fault) strike(node);
    };
    runtime_.machines()->during_sync(static_cast<tracer::HostId>(node.number), guarded(strikes));
    at(runtime_.now() + (fault.until - fault.at) / 2, strikes);
  }

  /// Carries out the crash that is aimed at the node, if there is one.
  void strike(Node& node) {
    const run::Fault* const fault = std::exchange(node.aimed, nullptr);
    if (fault == nullptr) return;
    const bool replaced = fault->kind == run::Fault::Kind::replace;
    const char* const what = replaced ? "replaced" : disks_.loses_power(*fault) ? "lost power" : "crashed";
    const std::string lost = disks_.crash(node.number, *fault, [&] { kill(node, what + at_time()); });
    if (const std::string name = run::node_name(fault->node()); !lost.empty() && !replaced) {
      losses_.push_back({now(), now(), name + " lost " + lost, clio::Value(name)});
      events_.push_back(name + " lost power" + at_time() + ", and with it " + lost);
      for (Process& process : node.processes) process.log.mark("the disk lost " + lost);
    }
    if (node.down++ == 0) trace_stop(node, "");
    if (replaced) node.set_up = false;
  }

  void restart(run::Node which) override {
    Node& node = nodes_.at(index(which));
    strike(node);
    --node.down;
    run_node(node);
  }

  void break_disk(run::Node which, const run::Fault& fault, bool begins) override {
    Node& node = nodes_.at(index(which));
    const auto stop = [&] {
      kill(node, "killed, to read its disk again" + at_time());
      if (node.traced_as_running) trace_stop(node, "");
    };
    if (!begins) disks_.end(fault, stop);
    if (const std::string damage = begins ? disks_.begin(fault, stop) : ""; !damage.empty())
      events_.push_back(damage + " on " + run::node_name(which) + " was damaged" + at_time());
    run_node(node);
  }

  void set_paused(run::Node which, bool paused) override {
    Node& node = nodes_.at(index(which));
    node.paused += paused ? 1 : -1;
    if (node.paused == (paused ? 1 : 0)) runtime_.set_paused(node.number, paused);
    run_node(node);
  }

  void reset_connections(run::Node node) override { runtime_.reset_connections(index(node)); }
  void move_clock(run::Node node, run::Time by) override { runtime_.move_clock(index(node), by); }

  // Time and trace.

  /// On the history's clock.
  [[nodiscard]] run::Time now() const { return began_ ? runtime_.now() - *began_ : 0; }
  [[nodiscard]] std::string at_time() const { return began_ ? " at " + milliseconds_text(now()) : ""; }

  /// It does nothing once the run is over.
  std::function<void()> guarded(std::function<void()> then) {
    return [this, alive = std::weak_ptr(alive_), then = std::move(then)] {
      if (!alive.expired() && !ending_) then();
    };
  }
  void at(run::Time when, std::function<void()> then) { runtime_.at(when, guarded(std::move(then))); }

  void trace(run::TraceEvent event) {
    if (!config_.trace || !began_ || ending_) return;
    event.at = now();
    trace_.push_back(std::move(event));
  }

  void trace_stop(Node& node, std::string how) {
    node.traced_as_running = false;
    trace({.what = What::stopped, .node = run::node_at(node.number), .text = std::move(how)});
  }

  Runtime& runtime_;
  const Launch& launch_;
  const run::Scenario& config_;
  const std::vector<run::Fault> schedule_;
  run::Network network_;
  run::FaultRunner faults_;
  Readiness readiness_, init_;
  NodeDisks disks_;
  std::deque<Node> nodes_;
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>();
  std::optional<run::Time> began_;      ///< on the runtime's clock
  std::optional<std::string> failure_;  ///< why they did not start
  std::optional<run::Time> healed_at_;
  bool has_excused_ = false;  ///< an exit, by a broken disk
  bool started_ = false, told_recovery_ = false, ending_ = false;
  std::vector<Met> met_;
  std::vector<Annotation> losses_;
  std::vector<ServerExit> exits_;
  std::vector<std::string> events_;
  std::string unavailable_;
  std::vector<run::TraceEvent> trace_;
};

}  // namespace

Servers::~Servers() = default;

std::unique_ptr<Servers> Servers::make(Runtime& runtime, const Launch& launch, const std::filesystem::path& folder,
                                       const run::Scenario& config) {
  return std::make_unique<StartedServers>(runtime, launch, folder, config);
}

}  // namespace clio
