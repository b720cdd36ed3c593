// Leads other people's servers through a run, in real or in virtual time: their start, the schedule of faults, the healing and the end.
//
// Nothing here reads a real clock, and programs never learn a real path from it.
//
// Tested by tests/simulator/servers/ and tests/adapters/systems/.
#include "src/simulator/servers/servers.hpp"

#include <algorithm>
#include <deque>
#include <stdexcept>
#include <utility>

#include "base/text/utf8.hpp"
#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/faults/fault_runner.hpp"
#include "src/simulator/run/in_history.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/simulator/servers/assertions.hpp"
#include "src/simulator/servers/change_commands.hpp"
#include "src/simulator/servers/faults_without_effect.hpp"
#include "src/simulator/servers/held_threads.hpp"
#include "src/simulator/servers/node_disks.hpp"
#include "src/simulator/servers/node_processes.hpp"
#include "src/simulator/servers/own_faults.hpp"
#include "src/simulator/servers/placeholders.hpp"
#include "src/simulator/servers/readiness.hpp"
#include "src/simulator/servers/run_folder.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/servers/start_order.hpp"
#include "src/simulator/servers/watched_rounds.hpp"
#include "src/simulator/swarm/aimed_crashes.hpp"
#include "src/simulator/swarm/answer_faults.hpp"
#include "src/simulator/swarm/fault_profile.hpp"

namespace clio {
namespace {

/// Throws std::runtime_error if the schedule has a command or a change that the server file lacks.
void expect_faults_of_file(const Launch& launch, const run::Changes& changes, const std::deque<run::Fault>& schedule) {
  for (const run::Fault& fault : schedule) {
    const std::string name = name_of(fault), family = family_of(fault);
    const bool is_known = fault.kind == run::Fault::Kind::command ? std::ranges::count(launch.faults, name, &Launch::OwnFault::name) > 0
                                                                  : family == name || changes.are_named(family);
    if (!is_known)
      throw std::runtime_error("the run has a fault of kind " + name + ", but the server file does not define \"" + family + "\"");
  }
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
        commands_(runtime, launch, changes_, folder / "logs", std::bind_front(&RunEvents::log_command, &events_)),
        own_faults_(runtime, launch, commands_, std::bind_front(&RunEvents::tell, &events_)),
        change_commands_(runtime, launch, config, changes_, commands_,
                         {.returns = std::bind_front(&NodeProcesses::bring_back, &processes_),
                          .listens = [this](run::Node node) { return !readiness_.silent_node({.first = index(node), .size = 1}); },
                          .tell = std::bind_front(&RunEvents::tell, &events_),
                          .ended = std::bind_front(&WatchedRounds::change_ended, &rounds_),
                          .changed = std::bind_front(&StartedServers::trace_membership, this)}),
        assertions_(launch.fail_on, launch.rules, folder / RunFolder::kAssertions, runtime.seen_folder() + "/" + RunFolder::kAssertions,
                    [this] { return events_.time_in_history(); }),
        processes_(runtime, launch, config, folder, changes_, disks_, assertions_, events_,
                   {.claims_lead = std::bind_front(&WatchedRounds::logged, &rounds_), .failed = [this] { recovery_.clear(); }}) {
    network_.set_dormant(true);
    if (const std::optional<std::string> wrong = wrong_placeholder(launch)) throw std::runtime_error(*wrong);
    expect_faults_of_file(launch, changes_, faults_.schedule());
    for (const std::string& text : launch.warnings) remarks_.push_back({"server-file", text});
    runtime.set_links(links());
  }
  ~StartedServers() override {
    nodes_.clear();
    runtime_.set_links({});
  }
  StartedServers(const StartedServers&) = delete;
  StartedServers& operator=(const StartedServers&) = delete;

  std::optional<std::string> start() override {
    for (std::size_t node = 0; launch_.start.in_order && node + 1 < launch_.nodes; ++node) {
      processes_.start(node + 1);
      if (std::optional<std::string> failure = give_head_start(node)) return failure;
    }
    StartOrder order(runtime_, processes_, config_.liveness);
    if (std::optional<std::string> failure = order.run()) return failure;
    remarks_.insert(remarks_.end(), order.warnings().begin(), order.warnings().end());
    std::optional<std::string> why_not = launch_.init.empty() ? std::nullopt : form_cluster();
    if (!why_not) why_not = await(readiness_);
    if (!why_not) processes_.set_started();
    if (!why_not && config_.workload.opening_reads && config_.warm_up > 0) why_not = let_run_for(config_.warm_up);
    return why_not;
  }

  std::string client_command(std::size_t session) override {
    return filled_in(launch_.client, launch_, runtime_, view_of_client(launch_, session));
  }

  void prepare_client(Runtime::Command& client) override {
    if (!launch_.image_of_client) return;
    Runtime::Command in_image = nodes_[*launch_.image_of_client].in_container({"/bin/sh", "-c", client.line});
    client.environment.insert(client.environment.begin(), in_image.environment.begin(), in_image.environment.end());
    client.in_container = std::move(in_image.in_container);
  }

  void begin() override {
    events_.begin();
    network_.set_dormant(false);
    network_.set_chance(config_.faults, run::Random(config_.seed).fork(run::kNetwork));
    if (config_.seed != config_.seed_of_start()) reseed(config_.seed);
    disks_.make_durable();
    for (const run::Node node : run::NodeSet::first(launch_.nodes)) {
      const std::string name = config_.roles.empty() ? "" : nodes_[index(node)].name;
      events_.trace({.what = What::started, .node = node, .text = name, .leads = node == rounds_.said_leader()});
      if (changes_.members.nodes().contains(node)) trace_membership(node);
      if (changes_.versions.nodes().contains(node))
        events_.trace_state(node, "version", launch_.versions.order[changes_.versions.of(node)]);
    }
    faults_.reschedule(schedule_of_servers(config_, changes_));
    plan_faults();
    threads_.plan();
    if (!config_.schedule && config_.faults.focus && config_.faults.focus->kind == run::Focus::Kind::after_answers)
      answer_faults_.emplace(config_, changes_.members, faults_, std::bind_front(&StartedServers::due, this));
    if (runtime_.kind() == RuntimeKind::sim && run::AimedCrashes::are_wanted(config_))
      aimed_.emplace(config_, changes_.members, faults_, std::bind_front(&StartedServers::due, this));
    look_for_assertions();
  }

  void reschedule() override {
    if (!config_.schedule) return plan_reseed();
    faults_.reschedule(schedule_of_servers(config_));
    threads_.plan();
    if (faults_.healed()) return plan_reseed();
    ++schedules_;
    plan_faults();
  }

  void connect_rounds(ClientRunHooks& hooks) override {
    hooks.began = [this](CallsOnDemand* sessions) {
      rounds_.begin(faults_, changes_, std::bind_front(&StartedServers::due, this), sessions);
    };
    hooks.call_began = [this](const run::Call& call) {
      if (aimed_ && call.operation != run::Operation::read) aimed_->update_began(call.session);
    };
    hooks.exchanges = [this](std::size_t session, run::Node node, run::Direction direction) {
      if (direction == run::Direction::request) rounds_.requested(session, node);
      if (aimed_) direction == run::Direction::request ? aimed_->requested(session, node) : aimed_->responded(now(), session, node);
    };
    hooks.call_ended = [this](const EndedCall& ended) {
      if (aimed_) aimed_->update_ended(ended.call.session, ended.status == Status::ok);
      if (ended.status == Status::ok) processes_.note_service(ended.heard, runtime_.now() - ended.took);
      rounds_.call_ended(ended);
    };
    hooks.final_read_failed = std::bind_front(&StartedServers::repair_if_overdue, this);
    hooks.tests_recovery = [this] { events_.at(runtime_.now() + config_.liveness / 3, [this] { processes_.repair_damaged_nodes(); }); };
    hooks.leader_of = std::bind_front(&WatchedRounds::likely_leader, &rounds_);
    hooks.had_round = std::bind_front(&WatchedRounds::had_round, &rounds_);
  }

  std::optional<run::NodeSet> cut_minority() override {
    if (!faults_are_over()) return std::nullopt;
    // A drawn schedule also has faults that never began. The scenario of the run lacks them, and must choose the same minority.
    std::vector<run::Fault> faults = faults_.as_run();
    if (!config_.schedule) std::erase_if(faults, [this](const run::Fault& fault) { return fault.at > healed_at_; });
    lasting_cut_ = {.kind = run::Fault::Kind::partition, .at = now(), .side = minority_to_cut(config_, faults)};
    events_.trace_check(*lasting_cut_, true, kWhyLastingCut);
    network_.begin(*lasting_cut_);
    return lasting_cut_->side;
  }

  bool healed() override {
    if (!faults_are_over()) return false;
    if (!std::exchange(awaits_recovery_, true)) {
      if (lasting_cut_) end_lasting_cut();
      unavailable_ = change_commands_.failure();
      failed_step_ = change_commands_.failed_step();
      readiness_.set_timeout(config_.time_to_recover());
      if (unavailable_.empty()) readiness_.await([this] { return all_run(nodes_); });
    }
    if (!change_commands_.failure().empty()) return true;
    if (!readiness_.decided()) repair_if_overdue();
    if (!readiness_.decided() || now() < held_until_) return false;
    if (std::exchange(told_recovery_, true)) return true;
    if (!readiness_.ready()) {
      unavailable_ = why_not_ready(readiness_);
      failed_step_ = missing_process(nodes_) ? "not-running" : readiness_.failed_step();
      remark_on_refusals(nodes_);
    }
    if (readiness_.ready() && !met_.empty()) recovery_ = "all servers are ready again" + events_.at_time();
    return true;
  }

  bool recovered() const override { return readiness_.ready() && change_commands_.failure().empty(); }

  bool has_failed() const override { return !processes_.exits().empty() || assertions_.has_failed() || has_failed_for_good(); }

  bool has_failed_for_good() const override { return !processes_.exits().keeps_ending().empty() || !change_commands_.mistake().empty(); }

  void keep_paused(run::NodeSet nodes) override {
    const run::NodeSet before = std::exchange(kept_paused_, nodes);
    for (const bool pauses : {false, true}) {
      for (const run::Node node : pauses ? nodes : before) {
        events_.trace_check({.kind = run::Fault::Kind::pause, .nodes = {node}}, pauses, "to check that the other nodes have rejoined");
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
      run::Fault& fault = result.faults.back();
      if (!met.over) fault.until = now();
      if (!disks_.loses_power(fault)) fault.lost_to = {};
      if (fault.in_sync && fault.until < met.planned->until) fault.amount = met.planned->longest_wait();
    }
    result.coverage.faults = fault_effects();
    result.message_faults = network_.message_faults();
    result.coverage.simulated_runs = runtime_.kind() == RuntimeKind::sim ? 1 : 0;
    change_commands_.add_to(result.coverage);
    rounds_.finish(result);
    threads_.finish(result);
    for (std::size_t i = 0; i < met_.size(); ++i) {
      if (!rounds_.tells_of(met_[i].fault)) events_.fill_in(met_[i].event, fault_in_words(result.faults[i], config_.roles));
    }
    events_.hand_over(result);
    if (!recovery_.empty() && !result.lacks_node) result.events.push_back(recovery_);
    if (result.has_unreadable_keys) result.unavailable += last_errors(nodes_, kReasonMax);
    if (!unavailable_.empty()) {
      result.unavailable = unavailable_;
      result.unavailable_step = failed_step_;
      result.unavailable_code = change_commands_.failure().empty() ? "the servers do not get ready" : "a change does not succeed";
      result.majority_stalled = false;
    }
    if (result.stopped.empty()) result.stopped = change_commands_.mistake();
    if (config_.schedule && left_out_ > 0)
      result.remarks.push_back(
          {"no-fault-met", std::to_string(left_out_) + " of the scenario's faults could not begin; the run lists them as skipped"});
    if (!processes_.exits().keeps_ending().empty() && result.unavailable.empty()) {
      result.unavailable = "the " + processes_.exits().keeps_ending() + " is exiting repeatedly";
      result.unavailable_step = "not-running";
    }
    if (!result.unavailable.empty()) remark_on_refusals(nodes_);
    result.remarks.insert(result.remarks.end(), remarks_.begin(), remarks_.end());
    if (tracer::Machines* const machines = runtime_.machines()) {
      if (std::string text = machines->data_beyond_faults(); !text.empty())
        result.remarks.push_back({run::kDataBeyondFaults, std::move(text)});
      if (const std::optional<Warning> outside = data_outside(nodes_, *machines)) result.remarks.push_back(*outside);
    }
    if (healed_at_) {
      for (Warning& remark : faults_without_effect(config_, have_data(nodes_))) result.remarks.push_back(std::move(remark));
    }
    if (processes_.has_excused())
      result.remarks.push_back({"stopped-by-disk", "a server exited because of an injected disk fault; this does not count as a failure"});
    for (const std::string& name : processes_.finished_late()) {
      result.remarks.push_back({"finished-late", name + " exited with status 0 during the test, and was not restarted. If it sets up the " +
                                                     "cluster, pass --once " + name + " so that the test waits for it"});
    }
    if (processes_.had_slow_stop())
      result.coverage.unchecked["graceful shutdown, because a node did not exit in time after SIGTERM and was killed"] = 1;
    result.exits = processes_.exits().all();
    result.coverage.slowest_us = config_.faults.slow_sync;
    result.coverage.exposed_us = std::min(healed_at_.value_or(now()), config_.duration);
    end_all();
    assertions_.finish(result.coverage);
    result.assertions = assertions_.failed();
    for (Warning& remark : assertions_.rules().remarks()) result.remarks.push_back(std::move(remark));
    for (const Launch::Choice& choice : launch_.choices)
      result.coverage.count_value("{" + choice.name + "}", choice.values, choice.values[choice.chosen]);
  }

 private:
  using What = run::TraceEvent::What;
  static constexpr std::string_view kWhyLastingCut = "until the majority accepts an update";
  static constexpr std::size_t kReasonMax = 300;
  static constexpr run::Time kLookEvery = 100 * run::kMillisecond;

  using Process = ServerProcess;
  using Node = ServerNode;

  /// A fault that has begun, with the times at which it really began and ended.
  struct Met {
    const run::Fault* planned;
    run::Fault fault;
    std::size_t event;  ///< the place of its line, which finish() fills in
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
      if (answer_faults_ && !to_node && beside) answer_faults_->sent_to_client(now(), run::node_at(node), run::node_at(*beside));
      return fate;
    };
    links.fate = [this, usual = links.fate](run::Endpoint from, run::Endpoint to) {
      if (aimed_) aimed_->sent_to_peer(now(), run::node_at(from));
      return usual(from, to);
    };
    links.translated = launch_.translated_ports;
    if (config_.trace) links.trace = [this](run::TraceEvent event) { events_.trace(std::move(event)); };
    links.lets_in = [this](run::Arrival arrival) { return network_.lets_in(in_history(arrival), now()); };
    links.taken = [this](run::Arrival arrival) {
      rounds_.taken(in_history(arrival));
      if (answer_faults_) answer_faults_->taken(now(), arrival);
    };
    links.syncs = [this](run::Node node) {
      const bool is_slow = now() < slow_until_ && config_.cluster().targets().contains(node);
      run::Time takes = is_slow ? slow_sync_of(config_.faults, config_.seed, node) : config_.faults.sync;
      if (const run::Fault* const stall = std::exchange(nodes_[index(node)].stall, nullptr)) {
        takes = std::max(takes, stall->amount);
        held_until_ = std::max(held_until_, now() + takes);
        ++stalled_syncs_;
        events_.tell(node, nodes_[index(node)].name + " begins a sync that takes " + milliseconds_text(takes));
      }
      rounds_.syncs(node, takes);
      return takes;
    };
    return links;
  }

  /// Says why it has not succeeded.
  std::optional<std::string> await(Readiness& step) {
    step.await([this] { return all_run(nodes_); });
    const std::optional<std::string>& failure = processes_.start_failure();
    const std::optional<std::string> stopped = runtime_.run_until([&] { return failure || step.decided(); });
    if (stopped || failure) return stopped ? stopped : failure;
    if (step.ready()) return std::nullopt;
    remark_on_refusals(nodes_);
    return why_not_ready(step) + step.advice();
  }

  /// Waits until the node listens, and then a little longer, because it may have to elect itself before others can join.
  std::optional<std::string> give_head_start(std::size_t node) {
    constexpr run::Time kHeadStart = 3 * run::kSecond;
    const run::Time last = runtime_.now() + config_.liveness;
    for (bool listens = false; !listens && runtime_.now() < last;) {
      listens = !readiness_.silent_node({.first = node, .size = 1});
      if (std::optional<std::string> failure = let_run_for(listens ? kHeadStart : kLookEvery)) return failure;
    }
    return std::nullopt;
  }

  std::optional<std::string> let_run_for(run::Time time) {
    const std::optional<std::string>& failure = processes_.start_failure();
    const run::Time until = runtime_.now() + time;
    runtime_.at(until, [] {});
    const std::optional<std::string> stopped = runtime_.run_until([&] { return failure || runtime_.now() >= until; });
    return stopped ? stopped : failure;
  }

  std::optional<std::string> form_cluster() {
    Readiness listening(runtime_, launch_, "", "", config_.liveness);
    const std::optional<std::string> why_not = await(listening);
    return why_not ? why_not : await(init_);
  }

  void look_for_assertions() {
    assertions_.look();
    events_.at(runtime_.now() + kLookEvery, [this] { look_for_assertions(); });
  }

  /// With the last lines of the node that is in question, for each role.
  [[nodiscard]] std::string why_not_ready(const Readiness& step) const {
    std::string why = "the servers are not ready after " + milliseconds_text(step.timeout());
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

  void end_all() {
    events_.end();
    readiness_.cancel();
    init_.cancel();
    // In real time, a fault of the user's may have changed the machine.
    if (runtime_.kind() == RuntimeKind::tcp && runtime_.stop_signal() != 0) own_faults_.undo_all();
    (void)own_faults_.give_up();
    processes_.end_all();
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
    runtime_.planned_at(*events_.began() + when, rank, events_.guarded([this, schedule = schedules_, then = std::move(then)] {
      schedule == schedules_ ? then() : void();
    }));
  }

  void plan_reseed() {
    reseeding_.cancel();
    if (!config_.reseed || is_reseeded_) return;
    reseeding_.planned_at(*events_.began() + config_.reseed->at, kRankOfReseed,
                          [this] { is_reseeded_ = true, reseed(config_.reseed->seed); });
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
      threads_.heal();
    }
    if (now() >= *healed_at_ + config_.liveness) {
      for (Warning& remark : own_faults_.give_up()) remarks_.push_back(std::move(remark));
    }
    const bool is_any_stopping = std::ranges::any_of(nodes_, [](const Node& node) { return node.stopping.has_value(); });
    return own_faults_.idle() && !is_any_stopping && change_commands_.make_whole();
  }

  /// A repair could hide wrong data from the final reads, so it comes only once the servers have failed to serve for a while.
  void repair_if_overdue() {
    if (healed_at_ && now() >= *healed_at_ + config_.settle + config_.liveness / 3) processes_.repair_damaged_nodes();
  }

  [[nodiscard]] bool is_apart(run::Node node) const {
    const auto cuts_off = [&](const Met& met) {
      const bool is_cut = met.fault.kind == run::Fault::Kind::round || met.fault.kind == run::Fault::Kind::partition;
      return is_cut && !met.over && std::ranges::count(nodes_hit(met.fault, config_.nodes), node) > 0;
    };
    return nodes_[index(node)].paused > 0 || std::ranges::any_of(met_, cuts_off);
  }

  void trace_membership(run::Node node) {
    events_.trace_state(node, "member", changes_.members.is_in(node) ? "in" : changes_.members.is_out(node) ? "out" : "doubtful");
  }

  void end_lasting_cut() {
    lasting_cut_->until = now();
    network_.end(*lasting_cut_);
    events_.trace_check(*lasting_cut_, false, kWhyLastingCut);
    events_.annotate(run::annotation_of(*lasting_cut_, config_.roles));
    events_.list(fault_in_words(*lasting_cut_, config_.roles) + ", after all other faults had healed");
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
    events_.tell(fault.node(), label_of(fault, config_.roles) + " was skipped, because " + why);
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
      return "the node is not running";
    if (fault.takes_node_down() && !config_.schedule && processes_.is_limit_used_by_slow_stop(fault.node()))
      return "another node is still shutting down";
    return "";
  }

  void announce(const run::Fault& fault, bool begins) override {
    const std::size_t round = rounds_.announce(fault, begins);
    if (begins) {
      met_.push_back({&fault, fault, events_.list("")});
      met_.back().fault.at = really(fault.at);
      return events_.trace_fault(fault, true, met_.back().event + 1, round);
    }
    Met& met = *std::ranges::find_if(met_, [&](const Met& one) { return one.planned == &fault; });
    met.fault.until = fault.until > fault.at ? really(fault.until) : met.fault.at;
    met.over = true;
    events_.trace_fault(fault, false, met.event + 1, round);
    const bool delays_long = fault.kind == run::Fault::Kind::clog && fault.amount > run::Faults().clog_delay;
    if (delays_long || fault.kind == run::Fault::Kind::hold) held_until_ = std::max(held_until_, met.fault.until + fault.amount);
  }

  /// When something happens that was due then. The simulator may be a little late too, but it is just as late in a replay.
  [[nodiscard]] run::Time really(run::Time due) const { return runtime_.kind() == RuntimeKind::sim ? std::min(due, now()) : now(); }

  void crash(run::Node node, const run::Fault& fault, std::size_t) override { processes_.crash(node, fault); }
  void stop(run::Node node, const run::Fault& fault) override { processes_.stop(node, fault); }
  void restart(run::Node node) override { processes_.restart(node); }
  void break_disk(run::Node node, const run::Fault& fault, bool begins) override { processes_.break_disk(node, fault, begins); }
  void set_paused(run::Node node, bool paused) override { processes_.set_paused(node, paused); }

  void stall(run::Node which, const run::Fault& fault, bool begins) override {
    const run::Fault*& waiting = nodes_.at(index(which)).stall;
    if (begins || waiting == &fault) waiting = begins ? &fault : nullptr;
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

  [[nodiscard]] run::Time now() const { return events_.now(); }
  [[nodiscard]] run::Arrival in_history(run::Arrival arrival) const {
    arrival.at -= events_.began().value_or(arrival.at);
    return arrival;
  }

  Runtime& runtime_;
  const Launch& launch_;
  const run::Scenario& config_;
  RunEvents events_{runtime_, config_};
  run::Network network_;
  run::Changes changes_;
  run::FaultRunner faults_;
  Readiness readiness_, init_;
  NodeDisks disks_;
  WatchedRounds rounds_;
  std::optional<run::AnswerFaults> answer_faults_;
  std::optional<run::AimedCrashes> aimed_;
  FaultCommands commands_;
  OwnFaults own_faults_;
  ChangeCommands change_commands_;
  Assertions assertions_;
  NodeProcesses processes_;
  std::deque<Node>& nodes_ = processes_.nodes();
  HeldThreads threads_{runtime_, config_, events_, std::bind_front(&StartedServers::is_apart, this)};
  std::optional<run::Time> healed_at_;
  run::Time slow_until_ = 0;   ///< of syncs
  run::Time held_until_ = 0;   ///< the last held packet has arrived by then
  std::size_t schedules_ = 0;  ///< how often the schedule has changed
  Alarm reseeding_{runtime_};
  bool is_reseeded_ = false;
  std::optional<run::Fault> lasting_cut_;
  bool awaits_recovery_ = false, told_recovery_ = false;
  std::vector<Met> met_;
  std::uint64_t stalled_syncs_ = 0, left_out_ = 0;
  run::NodeSet kept_paused_;
  std::vector<Warning> remarks_;
  std::string unavailable_, failed_step_, recovery_;
};

}  // namespace

Servers::~Servers() = default;

std::unique_ptr<Servers> Servers::make(Runtime& runtime, const Launch& launch, const std::filesystem::path& folder,
                                       const run::Scenario& config) {
  return std::make_unique<StartedServers>(runtime, launch, folder, config);
}

}  // namespace clio
