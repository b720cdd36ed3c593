// Faults only count how often a node is down and how often it is paused. run_node() starts whatever is missing once both counts are 0, so
// faults may overlap in any way.
//
// Tested by tests/simulator/servers/, and tests/testing/gate/exits_test.cpp and changes_test.cpp.
#include "src/simulator/servers/node_processes.hpp"

#include <algorithm>
#include <csignal>
#include <utility>

#include "src/simulator/scenario/time_units.hpp"

namespace clio {
namespace {

/// What to try when a process has ended before the servers were ready.
std::string advice_on_early_end(const ServerNode& node, const run::Ending& how, const std::string& last_lines) {
  if (node.container != nullptr && how.has_status(0))
    return "\nIf this service is meant to exit, pass --once " + node.name + ". To leave it out, pass --without " + node.name + ".";
  if (node.container != nullptr) return "";
  if (how.has_status(0)) return "\nA server must stay in the foreground: remove & and options such as --daemonize.";
  if (how.has_status(127)) return "\nThe shell did not find the command. Commands run in your working directory, with your PATH.";
  if (how.has_status(126)) return "\nThe shell cannot execute the command. Run it through its interpreter, or use chmod +x.";
  if (last_lines.contains("already in use")) return "\nEach node needs its own ports: use {port} and {peer_port}.";
  return "";
}

/// True if the end of a program that was allowed to exit is a crash. Dying of its own stop signal is not one, even with a traceback.
bool crashed_on_exit(const ServerNode& node, ServerProcess& process, const run::Ending& how, run::Time now) {
  const int signal = node.stop_rule().signal;
  if (node.stopping && signal != SIGTERM && how.signal() == signal) return false;
  return process.log.last_words().is_crash(how, node.stopping.value_or(0), now);
}

/// A service often exits at the start because another one is not up yet.
bool may_retry_start(const NodeContainer& container, const run::Ending& how) {
  const bool has_policy = container.restart != NodeContainer::Restart::no && !how.has_status(0);
  return (container.retries_start || has_policy) && !is_memory_fault(how);
}

}  // namespace

NodeProcesses::NodeProcesses(Runtime& runtime, const Launch& launch, const run::Scenario& config, const std::filesystem::path& folder,
                             run::Changes& changes, NodeDisks& disks, Assertions& assertions, RunEvents& events, Hooks hooks)
    : runtime_(runtime),
      launch_(launch),
      config_(config),
      changes_(changes),
      disks_(disks),
      assertions_(assertions),
      events_(events),
      hooks_(std::move(hooks)) {
  const auto logged = [this](run::Node node, const std::string& line) { events_.log(node, line, std::exchange(line_claims_lead_, false)); };
  nodes_ = nodes_of_launch(launch, changes, runtime, folder, logged);
  for (Node& node : nodes_) {
    for (Process& process : node.processes) watch_log(node, process);
  }
}

void NodeProcesses::start(std::size_t count) {
  for (std::size_t node = 0; node < count; ++node) run_node(nodes_[node]);
}

void NodeProcesses::start_node(std::size_t node) { run_node(nodes_[node]); }

void NodeProcesses::set_started() {
  started_ = true;
  note_service(run::NodeSet::first(launch_.nodes), runtime_.now());
}

void NodeProcesses::note_service(run::NodeSet nodes, run::Time since) {
  for (const run::Node which : nodes.intersected(run::NodeSet::first(launch_.nodes))) {
    Node& node = nodes_[index(which)];
    // Of several processes, another one may have answered.
    if (!node.stopping && std::ranges::count(node.processes, false, &Process::is_setup) == 1)
      node.processes.back().log.last_words().survived(since);
  }
}

void NodeProcesses::end_all() {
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

void NodeProcesses::watch_log(const Node& node, Process& process) {
  process.log.watch([this, &node, &process](const std::string& written, const std::string& shown, bool is_whole) {
    if (!events_.is_over()) assertions_.logged(process.title, written, shown);  // servers may well complain when they are ended
    if (!events_.is_over() && is_whole) assertions_.hold_to_rules(node.name, process.title, written, shown);
    if (!is_whole && written.size() >= ServerLog::kLineBytesMax) assertions_.skip_in_rules(shown);
    line_claims_lead_ = !events_.is_over() && hooks_.claims_lead(run::node_at(node.number), written, shown);
  });
}

/// Starts what should run and does not.
void NodeProcesses::run_node(Node& node) {
  if (node.down > 0 || node.paused > 0 || node.stopping || node.has_left || events_.is_over()) return;
  if (const run::Node which = run::node_at(node.number); changes_.versions.started(which)) {
    events_.tell(which, node.name + " now runs " + launch_.versions.order[changes_.versions.of(which)]);
    events_.trace_state(which, "version", launch_.versions.order[changes_.versions.of(which)]);
  }
  Process& first = node.processes.front();
  if (!node.set_up && !first.program) {
    if (const std::optional<std::string> why = node.renew_folder()) return ended(node, first, run::Ending::lost("has no folder: " + *why));
    disks_.adopt_files(node.number);
    node.set_up = !first.is_setup;
  }
  if (node.processes.back().has_finished) return;  // a container has one process
  if (node.container != nullptr && !first.is_setup && !node.runs_any()) disks_.empty_shared_memory(node.number);
  if (node.set_up && !std::exchange(node.traced_as_running, true))
    events_.trace({.what = What::started, .node = run::node_at(node.number)});
  for (Process& process : node.processes) {
    if (!process.program && process.is_setup != node.set_up) run_process(node, process);
  }
}

void NodeProcesses::run_process(Node& node, Process& process) {
  process.log.mark("started" + events_.at_time());
  process.log.begin_life();
  exits_.begin_life(process);
  const bool is_node = node.number < launch_.nodes;
  Runtime::Command start = node.next_start(process, is_node && changes_.members.returns_of(run::node_at(node.number)) > 0);
  start.environment.emplace_back(kSdkOutputVariable, assertions_.prepare(process.title));
  auto program = runtime_.start(
      {.name = process.title,
       .line = std::move(start.line),
       .environment = std::move(start.environment),
       .node = is_node ? std::optional(node.number) : std::nullopt,
       .output = [this, &process](std::string_view bytes) { process.log.take(bytes, runtime_.now()); },
       .errors_with_output = true,
       .by_lines = assertions_.searches_logs(),
       .ended = [this, &node, &process](const run::Ending& how) { ended(node, process, how); },
       .child_crashed = [this, &node, &process](const run::Ending& how) { child_crashed(node, process, how); },
       .signalled = [this, &process](const tracer::DeadlySignal& signal) { process.log.take(signal, runtime_.now()); },
       .part_ended = [this, &node, &process](const run::Ending& how) { end_if_crashed(node, process, how); },
       .has_traps = config_.faults.preempts != 0 && !process.is_setup && config_.cluster().targets().contains(run::node_at(node.number)),
       .in_container = std::move(start.in_container)});
  if (!program) return ended(node, process, run::Ending::lost("could not be started (" + program.error() + ")"));
  process.program = std::move(program).value();
  if (node.container == nullptr || !node.container->keeps_input_open) process.program->close_input();
}

/// A process has ended by itself.
void NodeProcesses::ended(Node& node, Process& process, const run::Ending& how) {
  std::unique_ptr<Runtime::Program> program = std::move(process.program);
  if (events_.is_over()) return process.log.mark("the run is over");
  process.log.mark(how.text() + events_.at_time());
  assertions_.look();
  const bool was_asked = node.stopping.has_value();
  const bool has_crashed = crashed_on_exit(node, process, how, runtime_.now());
  if (!node.runs_any()) node.stopping.reset();
  const bool may_exit = was_asked || (!process.is_setup && changes_.members.may_be_out(run::node_at(node.number)));
  if (may_exit && !has_crashed)
    return ended_as_it_may(node, process.title + " " + (how.kind == run::Ending::Kind::killed ? "terminated" : how.text()), was_asked);
  if (process.is_setup && how.has_status(0)) {
    program.reset();
    disks_.end_setup(node.number);
    node.set_up = true;
    return run_node(node);
  }
  const bool always_restarts = node.container != nullptr && node.container->restart == NodeContainer::Restart::always;
  if (always_restarts && how.has_status(0) && !(has_crashed && started_)) return restart_by_policy(node, process);
  if (node.container != nullptr && node.container->exits != NodeContainer::Exits::never && how.has_status(0)) {
    process.has_finished = true;
    if (started_) finished_late_.push_back(node.name);
    return tell_end(node, "the " + process.title + " has finished");
  }
  if (!started_ && node.container != nullptr && may_retry_start(*node.container, how) && program)
    return events_.at(runtime_.now() + run::kSecond, [this, &node] { run_node(node); });
  const std::string last_lines = runtime_.with_real_paths(process.log.lines_of(process.log.last_words().reason(how, runtime_.now())));
  if (!started_) {
    if (program) program->remark_on_refusals();
    if (!start_failure_) start_failure_ = process.title + " " + how.text() + last_lines + advice_on_early_end(node, how, last_lines);
    return;
  }
  const bool fenced = process.fenced && how == run::Ending{run::Ending::Kind::killed, SIGKILL};
  if (fenced || disks_.excuses_exit(node.number, how)) {
    events_.list(process.title +
                 (fenced ? " was fenced" + events_.at_time() : " " + how.text() + events_.at_time() + ", because its disk was broken"));
    has_excused_ = has_excused_ || !fenced;
    if (node.number < launch_.nodes) trace_stop(node, "", fenced ? "is fenced" : how.text() + ", because its disk was broken");
    return events_.at(runtime_.now() + (fenced ? kRestartAfter : run::kSecond), [this, &node] { run_node(node); });
  }
  if (program && program->stops_at_refusal()) return;
  const std::size_t in_a_row = exits_.ended(process, how);
  hooks_.failed();
  if (node.number < launch_.nodes) trace_stop(node, node.processes.size() > 1 ? process.name + " " + how.text() : how.text());
  events_.at(runtime_.now() + (in_a_row <= kQuickRestarts ? kRestartAfter : run::kSecond), [this, &node] { run_node(node); });
}

/// A crash during a shutdown counts even if workers or threads keep the command alive.
void NodeProcesses::end_if_crashed(Node& node, Process& process, const run::Ending& how) {
  if (!node.stopping || !process.program || !crashed_on_exit(node, process, how, runtime_.now())) return;
  process.program->kill();
  ended(node, process, how);
}

/// A job that keeps finishing is restarted less and less often, as under Docker. The test does not wait for it meanwhile.
void NodeProcesses::restart_by_policy(Node& node, Process& process) {
  constexpr run::Time kDelayMax = 60 * run::kSecond;
  process.has_finished = node.container->exits != NodeContainer::Exits::never;
  process.restart_delay = process.has_finished ? std::clamp(2 * process.restart_delay, run::kSecond, kDelayMax) : kRestartAfter;
  tell_end(node, "the " + process.title + " exited with status 0, and its policy restarts it");
  events_.at(runtime_.now() + process.restart_delay, [this, &node, &process] {
    process.has_finished = false;
    run_node(node);
  });
}

/// After its stop signal, or while the node is not certainly a member.
void NodeProcesses::ended_as_it_may(Node& node, const std::string& what, bool was_asked) {
  const run::Node which = run::node_at(node.number);
  node.has_left = !was_asked && changes_.members.is_out(which);
  tell_end(node, "the " + what +
                     (was_asked       ? " after " + node.stop_rule().signal_name
                      : node.has_left ? " while it was not a member"
                                      : " while the outcome of its membership change was unknown"));
  const run::Time rest = changes_.members.is_being_added(which) ? run::kSecond : kDoubtfulRestartAfter;
  events_.at(runtime_.now() + (was_asked ? 0 : rest), [this, &node] { run_node(node); });
}

void NodeProcesses::child_crashed(const Node& node, Process& process, const run::Ending& how) {
  if (events_.is_over() || process.is_setup) return;
  process.log.mark("a child " + how.text() + events_.at_time());
  if (!disks_.excuses_exit(node.number, how)) exits_.child_crashed(process, how);
}

void NodeProcesses::crash(run::Node which, const run::Fault& fault) {
  Node& node = nodes_.at(index(which));
  strike(node);
  node.aimed = &fault;
  if (!fault.in_sync || node.down > 0) return strike(node);
  const auto strikes = [this, &node, &fault] {
    if (node.aimed == &fault) strike(node);
  };
  runtime_.machines()->during_sync(static_cast<tracer::HostId>(node.number), events_.guarded(strikes));
  events_.at(runtime_.now() + fault.longest_wait(), strikes);
}

/// Carries out the crash that is aimed at the node, if there is one.
void NodeProcesses::strike(Node& node) {
  const run::Fault* const fault = std::exchange(node.aimed, nullptr);
  if (fault == nullptr) return;
  const bool replaced = fault->kind == run::Fault::Kind::replace;
  const char* const what = replaced ? "replaced" : disks_.loses_power(*fault) ? "lost power" : "crashed";
  const auto [lost, at_length, files] =
      disks_.crash(node.number, *fault, events_.began().value_or(0), [&] { node.kill(what + events_.at_time()); });
  if (const std::string& name = node.name; !lost.empty() && !replaced) {
    events_.annotate({events_.now(), events_.now(), name + " lost " + lost, clio::Value(name)});
    events_.list(name + " lost power" + events_.at_time() + ", and its disk lost " + lost);
    for (Process& process : node.processes) process.log.mark("the disk lost " + lost);
  }
  ++node.down;
  if (node.traced_as_running) trace_stop(node, "");
  if (disks_.loses_power(*fault) && !replaced)
    events_.trace({.what = What::power_failed, .node = run::node_at(node.number), .text = at_length, .body = files});
  if (replaced) node.set_up = false;
}

void NodeProcesses::stop(run::Node which, const run::Fault& fault) {
  Node& node = nodes_.at(index(which));
  strike(node);
  ++node.down;
  if (fault.moves_version()) changes_.versions.begin(fault.kind, which);
  if (node.stopping || !node.runs_any()) return;
  node.stopping = runtime_.now();
  for (Process& process : node.processes) {
    if (process.program) process.log.mark(node.stop_rule().signal_name + events_.at_time()), process.program->ask_to_end();
  }
  events_.at(runtime_.now() + node.stop_rule().timeout, [this, &node, since = node.stopping] {
    if (node.stopping != since) return;
    for (Process& process : node.processes) end_if_crashed(node, process, {.kind = run::Ending::Kind::stopped});
    if (!node.stopping) return;
    const std::string what =
        "had not ended " + milliseconds_text(node.stop_rule().timeout) + " after " + node.stop_rule().signal_name + ", and was killed";
    had_slow_stop_ = true;
    node.kill(what);
    tell_end(node, node.name + " " + what);
    run_node(node);
  });
}

void NodeProcesses::bring_back(run::Node which, bool empties) {
  Node& node = nodes_.at(index(which));
  node.has_left = false;
  if (empties) {
    node.kill("emptied, to be added" + events_.at_time());
    tell_end(node, node.name + "'s data is erased so that the node can be added again");
    if (!node.renew_folder()) disks_.adopt_files(node.number);
    node.set_up = false;
  }
  run_node(node);
}

void NodeProcesses::restart(run::Node which) {
  Node& node = nodes_.at(index(which));
  strike(node);
  --node.down;
  if (runtime_.machines() != nullptr) runtime_.machines()->repeat_old_datagrams(static_cast<tracer::HostId>(index(which)));
  run_node(node);
}

void NodeProcesses::break_disk(run::Node which, const run::Fault& fault, bool begins) {
  Node& node = nodes_.at(index(which));
  const auto stop = [&] {
    node.kill("killed, to read its disk again" + events_.at_time());
    if (node.traced_as_running) trace_stop(node, "", "is killed so that it rereads its disk");
  };
  if (!begins) disks_.end(fault, stop);
  if (const std::string damage = begins ? disks_.begin(fault, stop) : ""; !damage.empty()) {
    events_.list(damage + " on " + node.name + " was damaged" + events_.at_time());
    events_.trace({.what = What::damaged, .node = which, .text = damage});
  }
  run_node(node);
}

void NodeProcesses::repair_damaged_nodes() {
  for (std::size_t number = 0; number < launch_.nodes; ++number) {
    Node& node = nodes_[number];
    const auto stop = [&] {
      node.kill("killed, to repair its files" + events_.at_time());
      if (node.traced_as_running) trace_stop(node, "", "is killed so that its damaged files can be repaired");
    };
    if (disks_.repair_if_damaged(number, stop)) run_node(node);
  }
}

void NodeProcesses::set_paused(run::Node which, bool paused) {
  Node& node = nodes_.at(index(which));
  node.paused += paused ? 1 : -1;
  if (node.paused == (paused ? 1 : 0)) runtime_.set_paused(node.number, paused);
  run_node(node);
}

bool NodeProcesses::is_limit_used_by_slow_stop(run::Node next) const {
  const run::Cluster cluster = config_.cluster();
  const run::Cluster::Group& group = cluster.group_of(next);
  std::size_t down = 0, slow = 0;
  for (const run::Node other : group.nodes().without(next)) {
    const Node& node = nodes_[index(other)];
    if (node.down > 0 || node.stopping) ++(node.down > 0 ? down : slow);
  }
  return slow > 0 && down + slow >= changes_.members.down_max_of(group, config_.faults.down_max);
}

void NodeProcesses::tell_end(Node& node, const std::string& what) {
  events_.tell_end(run::node_at(node.number), what);
  if (node.traced_as_running && !node.runs_any()) trace_stop(node, "", "has stopped");
}

void NodeProcesses::trace_stop(Node& node, std::string how, std::string label) {
  node.traced_as_running = false;
  events_.trace({.what = What::stopped, .node = run::node_at(node.number), .text = std::move(how), .label = std::move(label)});
}

}  // namespace clio
