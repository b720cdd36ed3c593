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
#include <stdexcept>
#include <utility>

#include "adapters/text/utf8.hpp"
#include "src/clients/client_run.hpp"
#include "src/run/fault_runner.hpp"
#include "src/run/in_history.hpp"
#include "src/run/time_units.hpp"
#include "src/run/world.hpp"
#include "src/runtime/runtime.hpp"
#include "src/runtime/server_log.hpp"
#include "src/servers/assertions.hpp"
#include "src/servers/change_commands.hpp"
#include "src/servers/exits.hpp"
#include "src/servers/faults_without_effect.hpp"
#include "src/servers/node_disks.hpp"
#include "src/servers/own_faults.hpp"
#include "src/servers/placeholders.hpp"
#include "src/servers/readiness.hpp"
#include "src/servers/run_folder.hpp"
#include "src/servers/server_faults.hpp"
#include "src/servers/server_nodes.hpp"
#include "src/servers/traced_events.hpp"
#include "src/servers/watched_rounds.hpp"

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
        network_(network_of_servers(config)),
        changes_(launch.changes()),
        faults_(schedule_of_servers(config, changes_), network_, *this),
        readiness_(runtime, launch, "ready", launch.ready, config.liveness),
        init_(runtime, launch, "init", launch.init, config.liveness),
        disks_(runtime.machines(), config),
        rounds_(runtime, config, launch.leader),
        commands_(runtime, launch, changes_, folder / "logs", std::bind_front(&StartedServers::trace_line, this)),
        own_faults_(runtime, launch, commands_, std::bind_front(&StartedServers::tell, this)),
        change_commands_(runtime, launch, config, changes_, commands_,
                         {.returns = std::bind_front(&StartedServers::bring_back, this),
                          .listens = [this](run::Node node) { return !readiness_.silent_node({.first = index(node), .size = 1}); },
                          .tell = std::bind_front(&StartedServers::tell, this),
                          .ended = std::bind_front(&WatchedRounds::change_ended, &rounds_)}),
        assertions_(launch.fail_on, launch.rules, folder / RunFolder::kAssertions, runtime.seen_folder() + "/" + RunFolder::kAssertions,
                    [this] { return began_ ? std::optional(now()) : std::nullopt; }) {
    network_.set_dormant(true);
    nodes_ = nodes_of_launch(launch, changes_, runtime, folder, std::bind_front(&StartedServers::trace_line, this));
    for (Node& node : nodes_) {
      for (Process& process : node.processes) watch_log(node, process);
    }
    (void)client_command(0);  // refuses a wrong placeholder before anything starts
    if (const std::optional<std::string> wrong = wrong_placeholder(launch)) throw std::runtime_error(*wrong);
    for (const run::Fault& fault : faults_.schedule()) {
      const bool is_known = fault.kind == run::Fault::Kind::command
                                ? std::ranges::count(launch.faults, fault.name, &Launch::OwnFault::name) > 0
                                : family_of(fault) == name_of(fault) || changes_.are_named(family_of(fault));
      if (!is_known)
        throw std::runtime_error("the run has the fault " + name_of(fault) + ", but the server file has no " + family_of(fault));
    }
    runtime.set_links(links());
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
    return filled_in(launch_.client, launch_, runtime_, view_of_client(launch_, session));
  }

  void begin() override {
    began_ = runtime_.now();
    network_.set_dormant(false);
    network_.set_chance(config_.faults, run::Random(config_.seed).fork(run::kNetwork));
    if (config_.seed != config_.seed_of_start()) reseed(config_.seed);
    disks_.make_durable();
    for (const run::Node node : run::NodeSet::first(launch_.nodes)) {
      const std::string name = config_.roles.empty() ? "" : nodes_[index(node)].name;
      trace({.what = What::started, .node = node, .text = name, .leads = node == rounds_.said_leader()});
    }
    faults_.reschedule(schedule_of_servers(config_, changes_));
    plan_faults();
    look_for_assertions();
  }

  void reschedule() override {
    if (!config_.schedule) return plan_reseed();
    faults_.reschedule(*config_.schedule);
    if (faults_.healed()) return plan_reseed();
    ++schedules_;
    plan_faults();
  }

  void connect_rounds(ClientRunHooks& hooks) override {
    hooks.began = [this](CallsOnDemand* sessions) {
      rounds_.begin(faults_, changes_, std::bind_front(&StartedServers::due, this), sessions);
    };
    hooks.call_ended = std::bind_front(&WatchedRounds::call_ended, &rounds_);
    hooks.had_round = std::bind_front(&WatchedRounds::had_round, &rounds_);
  }

  std::optional<run::NodeSet> cut_minority() override {
    if (!faults_are_over()) return std::nullopt;
    // A drawn schedule also has faults that never began. The scenario of the run lacks them, and must choose the same minority.
    std::vector<run::Fault> faults = faults_.as_run();
    if (!config_.schedule) std::erase_if(faults, [this](const run::Fault& fault) { return fault.at > healed_at_; });
    lasting_cut_ = {.kind = run::Fault::Kind::partition, .at = now(), .side = minority_to_cut(config_, faults)};
    trace_fault(*lasting_cut_, true, text_of_lasting_cut());
    network_.begin(*lasting_cut_);
    return lasting_cut_->side;
  }

  bool healed() override {
    if (!faults_are_over()) return false;
    if (!std::exchange(awaits_recovery_, true)) {
      if (lasting_cut_) end_lasting_cut();
      unavailable_ = change_commands_.failure();
      if (unavailable_.empty()) readiness_.await([this] { return all_run(nodes_); });
    }
    if (!change_commands_.failure().empty()) return true;
    if (!readiness_.decided() || now() < held_until_) return false;
    if (std::exchange(told_recovery_, true)) return true;
    if (!readiness_.ready()) {
      unavailable_ = why_not_ready(readiness_);
      remark_on_refusals(nodes_);
    }
    if (readiness_.ready() && !met_.empty()) recovery_ = "all servers take part again" + at_time();
    return true;
  }

  bool recovered() const override { return readiness_.ready() && change_commands_.failure().empty(); }

  bool has_failed() const override { return !exits_.empty() || assertions_.has_failed() || has_failed_for_good(); }

  bool has_failed_for_good() const override { return !exits_.keeps_ending().empty() || !change_commands_.mistake().empty(); }

  void keep_paused(run::NodeSet nodes) override {
    const run::NodeSet before = std::exchange(kept_paused_, nodes);
    for (const bool pauses : {false, true}) {
      for (const run::Node node : pauses ? nodes : before) {
        const std::string text = "pause " + nodes_[index(node)].name + ", so that the others are needed";
        trace_fault({.kind = run::Fault::Kind::pause, .nodes = {node}}, pauses, text);
        set_paused(node, pauses);
      }
    }
  }

  void finish(ClientRunResult& result) override {
    for (Node& node : nodes_) {
      for (Process& process : node.processes) process.log.end();
    }
    for (const Met& met : met_) {
      result.faults.push_back(met.fault);
      if (!met.over) result.faults.back().until = now();
    }
    result.coverage.faults = fault_effects();
    result.coverage.simulated_runs = runtime_.kind() == RuntimeKind::sim ? 1 : 0;
    change_commands_.add_to(result.coverage);
    rounds_.finish(result);
    for (std::size_t i = 0; i < met_.size(); ++i) {
      if (!rounds_.tells_of(met_[i].fault)) events_[met_[i].event] = fault_in_words(result.faults[i], config_.roles);
    }
    std::erase(events_, "");
    result.events = events_;
    if (!recovery_.empty() && !result.lacks_node) result.events.push_back(recovery_);
    if (result.has_unreadable_keys) result.unavailable += last_errors(nodes_, kReasonMax);
    if (!unavailable_.empty()) result.unavailable = unavailable_, result.majority_stalled = false;
    if (result.stopped.empty()) result.stopped = change_commands_.mistake();
    if (config_.schedule && left_out_ > 0)
      result.remarks.push_back(
          {"no-fault-met", std::to_string(left_out_) + " of the scenario's faults could not begin; the run lists them as left out"});
    if (!exits_.keeps_ending().empty() && result.unavailable.empty()) result.unavailable = "the " + exits_.keeps_ending() + " keeps ending";
    if (!result.unavailable.empty()) remark_on_refusals(nodes_);
    result.remarks.insert(result.remarks.end(), remarks_.begin(), remarks_.end());
    if (healed_at_) {
      const std::string in_tmp = runtime_.machines() != nullptr ? data_in_tmp(nodes_, *runtime_.machines()) : "";
      for (Warning& remark : faults_without_effect(config_, have_data(nodes_), in_tmp)) result.remarks.push_back(std::move(remark));
    }
    if (has_excused_) result.remarks.push_back({"stopped-by-disk", "a server exited because its disk was broken, which is no failure"});
    result.exits = exits_.all();
    result.losses = losses_;
    result.coverage.slowest_us = config_.faults.slow_sync;
    result.coverage.exposed_us = std::min(healed_at_.value_or(now()), config_.duration);
    traced_.hand_over(result);
    end_all();
    assertions_.finish(result.coverage);
    result.assertions = assertions_.failed();
    for (Warning& remark : assertions_.rules().remarks()) result.remarks.push_back(std::move(remark));
    for (const Launch::Choice& choice : launch_.choices)
      result.coverage.count_value("{" + choice.name + "}", choice.values, choice.values[choice.chosen]);
  }

 private:
  using What = run::TraceEvent::What;
  static constexpr run::Time kRestartAfter = 200 * run::kMillisecond;  // of a process that has ended by itself
  static constexpr std::size_t kQuickRestarts = 5;                     // in a row; later ones come once a second
  static constexpr std::size_t kReasonMax = 300;
  static constexpr run::Time kEndingMax = 2 * run::kSecond;
  static constexpr run::Time kStoppingMax = 10 * run::kSecond;  // as long as Docker waits
  static constexpr run::Time kDoubtfulRestartAfter = 5 * run::kSecond;
  static constexpr run::Time kLookEvery = 100 * run::kMillisecond;

  using Process = ServerProcess;
  using Node = ServerNode;

  /// A fault that has begun, with the times at which it really began and ended.
  struct Met {
    const run::Fault* planned;
    run::Fault fault;
    std::size_t event;  ///< its place in `events_`, which finish() fills in
    bool over = false;
  };

  // The start.

  [[nodiscard]] Runtime::Links links() {
    Runtime::Links links = links_of(network_, config_, [this] { return now(); });
    const auto acts_on_links = [](const run::Fault& fault) {
      return fault.kind == run::Fault::Kind::partition || fault.kind == run::Fault::Kind::clog;
    };
    links.has_faults = config_.faults.swarm || std::any_of(faults_.schedule().begin(), faults_.schedule().end(), acts_on_links);
    links.client_fate = [this, usual = links.client_fate](run::Endpoint node, bool to_node, std::optional<std::size_t> beside) {
      run::Network::Fate fate = usual(node, to_node, beside);
      // No client reaches the minority, so that every answer comes from the others.
      if (lasting_cut_ && lasting_cut_->side.contains(run::node_at(node))) fate.loss = run::Network::Loss::cut;
      return fate;
    };
    links.translated = launch_.translated_ports;
    if (config_.trace) links.trace = [this](run::TraceEvent event) { trace(std::move(event)); };
    links.lets_in = [this](run::Arrival arrival) { return network_.lets_in(in_history(arrival), now()); };
    links.taken = [this](run::Arrival arrival) { rounds_.taken(in_history(arrival)); };
    links.syncs = [this](run::Node node) {
      const bool is_slow = now() < slow_until_ && config_.cluster().targets().contains(node);
      run::Time takes = is_slow ? slow_sync_of(config_.faults, config_.seed, node) : config_.faults.sync;
      if (const run::Fault* const stall = std::exchange(nodes_[index(node)].stall, nullptr)) {
        takes = std::max(takes, stall->amount);
        held_until_ = std::max(held_until_, now() + takes);
        ++stalled_syncs_;
        tell(node, nodes_[index(node)].name + " begins a sync that takes " + milliseconds_text(takes));
      }
      rounds_.syncs(node, takes);
      return takes;
    };
    return links;
  }

  /// Says why it has not succeeded.
  std::optional<std::string> await(Readiness& step) {
    step.await([this] { return all_run(nodes_); });
    const std::optional<std::string> stopped = runtime_.run_until([&] { return failure_ || step.decided(); });
    if (stopped || failure_) return stopped ? stopped : failure_;
    if (step.ready()) return std::nullopt;
    remark_on_refusals(nodes_);
    return why_not_ready(step) + step.advice();
  }

  std::optional<std::string> form_cluster() {
    Readiness listening(runtime_, launch_, "", "", config_.liveness);
    const std::optional<std::string> why_not = await(listening);
    return why_not ? why_not : await(init_);
  }

  // Processes.

  void watch_log(const Node& node, Process& process) {
    process.log.watch([this, &node, &process](const std::string& written, const std::string& shown, bool is_whole) {
      if (!ending_) assertions_.logged(process.title, written, shown);  // servers may well complain when they are ended
      if (!ending_ && is_whole) assertions_.hold_to_rules(node.name, process.title, shown);
      if (!is_whole && written.size() >= ServerLog::kLineBytesMax) assertions_.skip_in_rules(shown);
      exits_.logged(process, shown);
      line_claims_lead_ = !ending_ && rounds_.logged(run::node_at(node.number), written, shown);
    });
  }

  /// Starts what should run and does not.
  void run_node(Node& node) {
    if (node.down > 0 || node.paused > 0 || node.stopping || node.has_left || ending_) return;
    if (const run::Node which = run::node_at(node.number); changes_.versions.started(which))
      tell(which, node.name + " now runs " + launch_.versions.order[changes_.versions.of(which)]);
    Process& first = node.processes.front();
    if (!node.set_up && !first.program) {
      if (const std::optional<std::string> why = node.renew_folder())
        return ended(node, first, run::Ending::lost("has no folder: " + *why));
      disks_.adopt_files(node.number);
      node.set_up = !first.is_setup;
    }
    if (node.set_up && !std::exchange(node.traced_as_running, true)) trace({.what = What::started, .node = run::node_at(node.number)});
    for (Process& process : node.processes) {
      if (!process.program && process.is_setup != node.set_up) run_process(node, process);
    }
  }

  void run_process(Node& node, Process& process) {
    process.log.mark("started" + at_time());
    process.log.begin_life();
    exits_.begin_life(process);
    const bool is_node = node.number < launch_.nodes;
    Runtime::Command start = node.next_start(process, is_node && changes_.members.returns_of(run::node_at(node.number)) > 0);
    start.environment.emplace_back(kSdkOutputVariable, assertions_.prepare(process.title));
    auto program =
        runtime_.start({.name = process.title,
                        .line = std::move(start.line),
                        .environment = std::move(start.environment),
                        .node = is_node ? std::optional(node.number) : std::nullopt,
                        .output = [&process](std::string_view bytes) { process.log.take(bytes); },
                        .errors_with_output = true,
                        .by_lines = assertions_.searches_logs(),
                        .ended = [this, &node, &process](const run::Ending& how) { ended(node, process, how); },
                        .child_crashed = [this, &node, &process](const run::Ending& how) { child_crashed(node, process, how); }});
    if (!program) return ended(node, process, run::Ending::lost("could not be started (" + program.error() + ")"));
    process.program = std::move(program).value();
    process.program->close_input();
  }

  /// A process has ended by itself.
  void ended(Node& node, Process& process, const run::Ending& how) {
    std::unique_ptr<Runtime::Program> program = std::move(process.program);
    if (ending_) return process.log.mark("the run is over");
    process.log.mark(how.text() + at_time());
    assertions_.look();
    const bool was_asked = node.stopping.has_value();
    const run::Time since = node.stopping.value_or(0);
    if (!node.runs_any()) node.stopping.reset();
    const bool may_exit = was_asked || (!process.is_setup && !changes_.members.is_in(run::node_at(node.number)));
    if (may_exit && !exits_.is_crash(process, how, since))
      return ended_as_it_may(node, process.title + " " + (how.kind == run::Ending::Kind::killed ? "ended" : how.text()), was_asked);
    if (process.is_setup && how.has_status(0)) {
      program.reset();
      disks_.end_setup(node.number);
      node.set_up = true;
      return run_node(node);
    }
    const std::string last_lines = runtime_.with_real_paths(process.log.lines_of_end());
    if (!started_) {
      if (program) program->remark_on_refusals();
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
    if (program) program->remark_on_refusals();
    const std::size_t in_a_row = exits_.ended(process, how);
    recovery_.clear();
    if (node.number < launch_.nodes) trace_stop(node, node.processes.size() > 1 ? process.name + " " + how.text() : how.text());
    at(runtime_.now() + (in_a_row <= kQuickRestarts ? kRestartAfter : run::kSecond), [this, &node] { run_node(node); });
  }

  /// After SIGTERM, or while the node is not certainly a member.
  void ended_as_it_may(Node& node, const std::string& what, bool was_asked) {
    const run::Node which = run::node_at(node.number);
    node.has_left = !was_asked && changes_.members.is_out(which);
    tell_end(node, "the " + what + (was_asked ? " after SIGTERM" : node.has_left ? " as no member" : " as a doubtful member"));
    const run::Time rest = changes_.members.is_being_added(which) ? run::kSecond : kDoubtfulRestartAfter;
    at(runtime_.now() + (was_asked ? 0 : rest), [this, &node] { run_node(node); });
  }

  void child_crashed(const Node& node, Process& process, const run::Ending& how) {
    if (ending_ || process.is_setup) return;
    process.log.mark("a child " + how.text() + at_time());
    if (!disks_.excuses_exit(node.number, how)) exits_.child_crashed(process, how);
  }

  void look_for_assertions() {
    assertions_.look();
    at(runtime_.now() + kLookEvery, [this] { look_for_assertions(); });
  }

  /// With the last lines of the node that is in question, for each role.
  [[nodiscard]] std::string why_not_ready(const Readiness& step) const {
    std::string why = "the servers are not ready after " + milliseconds_text(config_.liveness);
    if (const std::optional<std::string> missing = missing_process(nodes_)) return runtime_.with_real_paths(why + ": " + *missing);
    why += ": " + step.missing();
    for (const run::Cluster cluster = launch_.cluster(); const run::Cluster::Group& group : cluster.groups()) {
      for (const Process& process : nodes_[step.silent_node(group).value_or(group.first)].processes) {
        const std::string last_lines = process.log.last_lines();
        if (!last_lines.empty() && !process.is_setup) why += "\n" + process.title + " wrote:" + last_lines;
      }
    }
    return runtime_.with_real_paths(why);
  }

  /// Real servers are asked first, so that they can clean up.
  void end_all() {
    ending_ = true;
    readiness_.cancel();
    init_.cancel();
    // In real time, a fault of the user's may have changed the machine.
    if (runtime_.kind() == RuntimeKind::tcp && runtime_.stop_signal() != 0) own_faults_.undo_all();
    (void)own_faults_.give_up();
    if (runtime_.kind() == RuntimeKind::tcp) {
      for (Node& node : nodes_) {
        if (node.paused > 0) runtime_.set_paused(node.number, false);
        for (Process& process : node.processes) {
          if (process.program) process.program->ask_to_end();
        }
      }
      const run::Time deadline = runtime_.now() + kEndingMax;
      runtime_.at(deadline, [] {});
      const auto over = [&] { return runtime_.now() >= deadline || std::ranges::none_of(nodes_, &Node::runs_any); };
      if (runtime_.run_until(over)) return nodes_.clear();  // after Ctrl-C the runtime waits for them
    }
    for (Node& node : nodes_) node.kill("the run is over");
  }

  // Faults.

  void plan_faults() {
    slow_until_ = config_.duration;  // a scenario's faults may last longer
    for (std::size_t i = 0; i < faults_.schedule().size(); ++i) {
      const run::Fault& fault = faults_.schedule()[i];
      slow_until_ = std::max({slow_until_, fault.at, fault.until});
      if (!faults_.has_begun(i)) due(fault.at, i, true);
      if (!faults_.has_ended(i)) due(std::max(fault.at, fault.until), i, false);
    }
    plan(slow_until_, kRanksOfSessions - 1, [this] {
      if (!faults_.healed()) network_.heal();  // ends loss, duplication and reordering
    });
    plan_reseed();
  }

  void due(run::Time when, std::size_t fault, bool begins) {
    const auto rank = static_cast<std::uint32_t>(kRanksOfFaults + 2 * fault + (begins ? 0 : 1));
    plan(when, rank, [this, fault, begins] { begins ? faults_.begin(fault) : faults_.end(fault); });
  }

  /// It does nothing if the schedule has changed meanwhile.
  void plan(run::Time when, std::uint32_t rank, std::function<void()> then) {
    runtime_.planned_at(*began_ + when, rank,
                        guarded([this, schedule = schedules_, then = std::move(then)] { schedule == schedules_ ? then() : void(); }));
  }

  void plan_reseed() {
    reseeding_.cancel();
    if (!config_.reseed || is_reseeded_) return;
    reseeding_.planned_at(*began_ + config_.reseed->at, kRankOfReseed, [this] { is_reseeded_ = true, reseed(config_.reseed->seed); });
  }

  void reseed(std::uint64_t seed) {
    network_.set_chance(config_.faults, run::Random(seed).fork(run::kNetwork));
    if (tracer::Snapshots* const simulator = runtime_.snapshots()) simulator->reseed(seed);
  }

  /// Ends them when it is first asked. The user's own get `liveness` to be undone. Then all nodes become members again.
  bool faults_are_over() {
    if (!faults_.healed()) {
      healed_at_ = now();
      slow_until_ = 0;
      faults_.heal();
    }
    if (now() >= *healed_at_ + config_.liveness) {
      for (Warning& remark : own_faults_.give_up()) remarks_.push_back(std::move(remark));
    }
    const bool is_any_stopping = std::ranges::any_of(nodes_, [](const Node& node) { return node.stopping.has_value(); });
    return own_faults_.idle() && !is_any_stopping && change_commands_.make_whole();
  }

  [[nodiscard]] std::string text_of_lasting_cut() const { return label_of(*lasting_cut_, config_.roles) + ", until the others serve"; }

  void end_lasting_cut() {
    lasting_cut_->until = now();
    network_.end(*lasting_cut_);
    trace_fault(*lasting_cut_, false, text_of_lasting_cut());
    losses_.push_back(run::annotation_of(*lasting_cut_, config_.roles));
    events_.push_back(fault_in_words(*lasting_cut_, config_.roles) + ", when all other faults had healed");
    lasting_cut_.reset();
  }

  [[nodiscard]] run::FaultEffects fault_effects() const {
    run::FaultEffects effects = faults_.effects();
    network_.add_effects(effects);
    disks_.add_effects(effects);
    own_faults_.set_effects(effects);
    if (!config_.schedule) add_asked(config_, /*managed=*/true, effects);
    for (const auto& [name, first] :
         {std::pair{run::kMembersName, run::Fault::Kind::remove}, {run::kVersionsName, run::Fault::Kind::upgrade}}) {
      if (changes_.are_named(name) && effects.erase(name) > 0) run::add_asked({first}, effects);
    }
    const auto is_stall = [](const Met& met) { return met.fault.kind == run::Fault::Kind::stall; };
    if (const auto came = static_cast<std::uint64_t>(std::ranges::count_if(met_, is_stall)); came > 0) {
      effects["stall"] = {came, stalled_syncs_, stalled_syncs_};
      if (stalled_syncs_ == 0 && config_.faults.swarm) effects.erase("stall");  // a store need not sync
    }
    return effects;
  }

  bool allows(const run::Fault& fault) override {
    const std::string why = obstacle_to(fault);
    if (why.empty()) return true;
    tell(fault.node(), label_of(fault, config_.roles) + " was left out, because " + why);
    ++left_out_;
    return false;
  }

  [[nodiscard]] std::string obstacle_to(const run::Fault& fault) const {
    using Kind = run::Fault::Kind;
    const std::string_view of_changes = changes_.why_not(fault);
    if (!of_changes.empty()) return std::string(of_changes);
    if ((fault.kind == Kind::command || fault.is_change_by_command()) && commands_.is_full())
      return std::to_string(FaultCommands::kRunningMax) + " commands are still running";
    if (fault.kind == Kind::restart && (nodes_[index(fault.node())].stopping || !nodes_[index(fault.node())].runs_any()))
      return "it is not running";
    const bool takes_down =
        fault.kind == Kind::crash || fault.kind == Kind::replace || fault.kind == Kind::restart || fault.moves_version();
    return takes_down && !config_.schedule && is_limit_used_by_slow_stop(fault.node()) ? "another node is still shutting down" : "";
  }

  /// Whoever has drawn the faults takes a node for running once its restart is over.
  [[nodiscard]] bool is_limit_used_by_slow_stop(run::Node next) const {
    const run::Cluster cluster = config_.cluster();
    const run::Cluster::Group& group = cluster.group_of(next);
    std::size_t down = 0, slow = 0;
    for (const run::Node other : group.nodes().without(next)) {
      const Node& node = nodes_[index(other)];
      if (node.down > 0 || node.stopping) ++(node.down > 0 ? down : slow);
    }
    const std::size_t given = config_.faults.down_max;
    return slow > 0 && down + slow >= (given != 0 ? given : std::max<std::size_t>(1, changes_.members.minority_of(group)));
  }

  void announce(const run::Fault& fault, bool begins) override {
    const std::size_t round = rounds_.announce(fault, begins);
    if (config_.trace) trace_fault(fault, begins, text_of(fault, config_.roles), round);
    if (begins) {
      met_.push_back({&fault, fault, events_.size()});
      events_.emplace_back();
      met_.back().fault.at = really(fault.at);
      return;
    }
    Met& met = *std::find_if(met_.begin(), met_.end(), [&](const Met& one) { return one.planned == &fault; });
    met.fault.until = fault.until > fault.at ? really(fault.until) : met.fault.at;
    met.over = true;
    const bool delays_long = fault.kind == run::Fault::Kind::clog && fault.amount > run::Faults().clog_delay;
    if (delays_long || fault.kind == run::Fault::Kind::hold) held_until_ = std::max(held_until_, met.fault.until + fault.amount);
  }

  /// When something happens that was due then. The simulator may be a little late too, but it is just as late in a replay.
  [[nodiscard]] run::Time really(run::Time due) const { return runtime_.kind() == RuntimeKind::sim ? std::min(due, now()) : now(); }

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
    const auto [lost, at_length] = disks_.crash(node.number, *fault, [&] { node.kill(what + at_time()); });
    if (const std::string& name = node.name; !lost.empty() && !replaced) {
      losses_.push_back({now(), now(), name + " lost " + lost, clio::Value(name)});
      events_.push_back(name + " lost power" + at_time() + ", and with it " + lost);
      for (Process& process : node.processes) process.log.mark("the disk lost " + lost);
    }
    ++node.down;
    if (node.traced_as_running) trace_stop(node, "");
    if (disks_.loses_power(*fault) && !replaced) trace({.what = What::power_failed, .node = run::node_at(node.number), .text = at_length});
    if (replaced) node.set_up = false;
  }

  void stop(run::Node which, const run::Fault& fault) override {
    Node& node = nodes_.at(index(which));
    strike(node);
    ++node.down;
    if (fault.moves_version()) changes_.versions.begin(fault.kind, which);
    if (node.stopping || !node.runs_any()) return;
    node.stopping = runtime_.now();
    for (Process& process : node.processes) {
      if (process.program) process.log.mark("SIGTERM" + at_time()), process.program->ask_to_end();
    }
    at(runtime_.now() + kStoppingMax, [this, &node, since = node.stopping] {
      if (node.stopping != since) return;
      const std::string what = "had not ended " + milliseconds_text(kStoppingMax) + " after SIGTERM, and was killed";
      node.kill(what);
      tell_end(node, node.name + " " + what);
      run_node(node);
    });
  }

  void stall(run::Node which, const run::Fault& fault, bool begins) override {
    const run::Fault*& waiting = nodes_.at(index(which)).stall;
    if (begins || waiting == &fault) waiting = begins ? &fault : nullptr;
  }

  /// As ChangeCommands::Hooks::returns. A node that is down is emptied at once too, because the command may look into its folder.
  void bring_back(run::Node which, bool empties) {
    Node& node = nodes_.at(index(which));
    node.has_left = false;
    if (empties) {
      node.kill("emptied, to be added" + at_time());
      tell_end(node, node.name + " is emptied, to be added");
      if (!node.renew_folder()) disks_.adopt_files(node.number);
      node.set_up = false;
    }
    run_node(node);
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
      node.kill("killed, to read its disk again" + at_time());
      if (node.traced_as_running) trace_stop(node, "");
    };
    if (!begins) disks_.end(fault, stop);
    if (const std::string damage = begins ? disks_.begin(fault, stop) : ""; !damage.empty()) {
      events_.push_back(damage + " on " + node.name + " was damaged" + at_time());
      trace({.what = What::damaged, .node = which, .text = damage});
    }
    run_node(node);
  }

  void set_paused(run::Node which, bool paused) override {
    Node& node = nodes_.at(index(which));
    node.paused += paused ? 1 : -1;
    if (node.paused == (paused ? 1 : 0)) runtime_.set_paused(node.number, paused);
    run_node(node);
  }

  void run_command(const run::Fault& fault, bool begins) override {
    if (fault.kind == run::Fault::Kind::command) return begins ? own_faults_.begin(fault) : own_faults_.end(fault);
    if (begins) change_commands_.begin(fault);
  }
  void reset_connections(run::Node node, run::NodeSet only_to) override {
    if (only_to.empty()) runtime_.reset_connections(index(node));
    for (const run::Node other : only_to) runtime_.reset_link(index(node), index(other));
  }
  void move_clock(run::Node node, run::Time by) override { runtime_.move_clock(index(node), by); }

  // Time and trace.

  /// On the history's clock.
  [[nodiscard]] run::Time now() const { return began_ ? runtime_.now() - *began_ : 0; }
  [[nodiscard]] run::Arrival in_history(run::Arrival arrival) const {
    arrival.at -= began_.value_or(arrival.at);
    return arrival;
  }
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
    traced_.add(std::move(event));
  }

  void trace_line(run::Node node, const std::string& line) {
    if (!ending_) traced_.sample(line);
    if (config_.trace) trace({.what = What::logged, .node = node, .text = line, .leads = std::exchange(line_claims_lead_, false)});
  }

  void trace_fault(const run::Fault& fault, bool begins, std::string text, std::size_t round = 0) {
    if (!begins) return trace({.what = What::healed, .text = std::move(text)});
    trace({.what = What::fault,
           .message = round,
           .text = std::move(text),
           .kind = name_of(fault.kind),
           .nodes = nodes_hit(fault, launch_.nodes)});
  }

  /// Lists something that has come of a fault, and traces it as one that takes no time.
  void tell(run::Node node, const std::string& what) { tell_as("outcome", node, what); }
  void tell_end(Node& node, const std::string& what) {
    tell_as("end", run::node_at(node.number), what);
    if (node.traced_as_running && !node.runs_any()) trace_stop(node, "");
  }
  void tell_as(std::string_view kind, run::Node node, const std::string& what) {
    if (ending_) return;
    events_.push_back("at " + milliseconds_text(now()) + ", " + what);
    const std::string text = what + " at " + std::to_string(now());
    trace({.what = What::fault, .text = text, .kind = kind, .nodes = std::vector(node == run::kNobody ? 0 : 1, node)});
    trace({.what = What::healed, .text = text});
  }

  void trace_stop(Node& node, std::string how) {
    node.traced_as_running = false;
    trace({.what = What::stopped, .node = run::node_at(node.number), .text = std::move(how)});
  }

  Runtime& runtime_;
  const Launch& launch_;
  const run::Scenario& config_;
  run::Network network_;
  run::Changes changes_;
  run::FaultRunner faults_;
  Readiness readiness_, init_;
  NodeDisks disks_;
  WatchedRounds rounds_;
  FaultCommands commands_;
  OwnFaults own_faults_;
  ChangeCommands change_commands_;
  Assertions assertions_;
  std::deque<Node> nodes_;
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>();
  std::optional<run::Time> began_;      ///< on the runtime's clock
  std::optional<std::string> failure_;  ///< why they did not start
  std::optional<run::Time> healed_at_;
  run::Time slow_until_ = 0;   ///< of syncs
  run::Time held_until_ = 0;   ///< the last held packet has arrived by then
  std::size_t schedules_ = 0;  ///< how often the schedule has changed
  Alarm reseeding_{runtime_};
  bool is_reseeded_ = false;
  std::optional<run::Fault> lasting_cut_;
  bool has_excused_ = false;  ///< an exit, by a broken disk
  bool started_ = false, awaits_recovery_ = false, told_recovery_ = false, ending_ = false;
  std::vector<Met> met_;
  std::uint64_t stalled_syncs_ = 0, left_out_ = 0;
  std::vector<Annotation> losses_;
  ServerExits exits_{runtime_, [this] { return began_ ? std::optional(now()) : std::nullopt; }};
  run::NodeSet kept_paused_;
  std::vector<std::string> events_;
  std::vector<Warning> remarks_;
  std::string unavailable_, recovery_;
  TracedEvents traced_;
  bool line_claims_lead_ = false;  ///< the line that was watched last, which is traced next
};

}  // namespace

Servers::~Servers() = default;

std::unique_ptr<Servers> Servers::make(Runtime& runtime, const Launch& launch, const std::filesystem::path& folder,
                                       const run::Scenario& config) {
  return std::make_unique<StartedServers>(runtime, launch, folder, config);
}

}  // namespace clio
