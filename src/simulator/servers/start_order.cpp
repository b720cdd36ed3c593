// Tested by tests/simulator/images/compose_test.py.
#include "src/simulator/servers/start_order.hpp"

#include <algorithm>

#include "src/simulator/scenario/time_units.hpp"

namespace clio {
namespace {

/// Dependent nodes start this much later, and health checks repeat this often. An engine needs about as long to start a container.
constexpr run::Time kStartStep = 500 * run::kMillisecond;

}  // namespace

StartOrder::StartOrder(Runtime& runtime, NodeProcesses& processes, run::Time timeout)
    : runtime_(runtime), processes_(processes), servers_(processes.nodes()), timeout_(timeout), nodes_(servers_.size()) {}

bool StartOrder::is_met(std::size_t node, NodeContainer::Condition condition) const {
  switch (condition) {
    case NodeContainer::Condition::started: return nodes_[node].state != State::waiting;
    case NodeContainer::Condition::healthy: return nodes_[node].state == State::healthy;
    case NodeContainer::Condition::checked: return nodes_[node].state == State::healthy || nodes_[node].state == State::unchecked;
    case NodeContainer::Condition::completed: return servers_[node].processes.back().has_finished;
  }
  return false;
}

bool StartOrder::is_needed_healthy(std::size_t node) const {
  return std::ranges::any_of(servers_, [&](const ServerNode& other) {
    if (other.container == nullptr || !other.container->depends_on.contains(node)) return false;
    return other.container->depends_on.at(node) == NodeContainer::Condition::healthy;
  });
}

bool StartOrder::is_settled(std::size_t node) const {
  if (nodes_[node].state == State::waiting || nodes_[node].state == State::being_checked) return false;
  const NodeContainer* const container = servers_[node].container;
  switch (container == nullptr ? NodeContainer::Exits::never : container->exits) {
    case NodeContainer::Exits::never: return true;
    case NodeContainer::Exits::maybe: return runtime_.now() >= nodes_[node].began + 2 * kStartStep;  // nothing else shows that it is up
    case NodeContainer::Exits::once: return is_met(node, NodeContainer::Condition::completed);
  }
  return true;
}

void StartOrder::start_ready_nodes() {
  std::vector<std::size_t> ready;
  const auto is_fulfilled = [this](const auto& dependency) { return is_met(dependency.first, dependency.second); };
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    const NodeContainer* const container = servers_[node].container;
    const bool may_start = container == nullptr || std::ranges::all_of(container->depends_on, is_fulfilled);
    if (nodes_[node].state == State::waiting && may_start) ready.push_back(node);
  }
  for (const std::size_t node : ready) {
    const NodeContainer* const container = servers_[node].container;
    nodes_[node].state = container == nullptr || container->healthcheck.empty() ? State::unchecked : State::being_checked;
    processes_.start_node(node);
    last_progress_ = nodes_[node].began = runtime_.now();
  }
}

void StartOrder::give_up_check(std::size_t node) {
  nodes_[node].state = State::unchecked;
  nodes_[node].check.reset();
  if (servers_[node].processes.back().has_finished) return;
  warnings_.push_back(
      {"unhealthy", "the test began although the health check of " + servers_[node].name + " " + nodes_[node].last_failure});
}

void StartOrder::check_health(std::size_t node) {
  Node& one = nodes_[node];
  const bool is_hopeless =
      !one.can_be_checked || servers_[node].processes.back().has_finished || runtime_.now() >= last_progress_ + timeout_;
  if (is_hopeless && !is_needed_healthy(node)) return give_up_check(node);
  const run::Time check_max = timeout_ / 2;  // leaves time for another attempt if a check hangs
  if (!servers_[node].runs_any() || (one.check && runtime_.now() < one.check_began + check_max)) return;

  Runtime::Command command = servers_[node].in_container(servers_[node].fill_each(servers_[node].container->healthcheck));
  command.name = "health check of " + servers_[node].name;
  command.errors_with_output = true;
  command.output = [&one](std::string_view bytes) { one.check_output.take(bytes); };
  command.ended = [this, &one](const run::Ending& how) {
    constexpr int kNotExecutable = 126, kNotFound = 127;
    one.last_failure = how.text() + one.check_output.last_lines();
    one.can_be_checked = !how.has_status(kNotExecutable) && !how.has_status(kNotFound);
    if (how.has_status(0)) {
      one.state = State::healthy;
      last_progress_ = runtime_.now();
    }
    one.check.reset();
  };
  one.check.reset();
  one.check_output = ServerLog();
  one.check_began = runtime_.now();
  auto program = runtime_.start(std::move(command));
  if (!program) {
    one.last_failure = "could not be started (" + program.error() + ")";
    one.can_be_checked = false;
    return;
  }
  one.check = std::move(program).value();
  one.check->close_input();
}

std::string StartOrder::why_stuck() const {
  const std::string after = " after " + milliseconds_text(timeout_);
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    if (nodes_[node].state == State::waiting || is_settled(node)) continue;
    const ServerProcess& process = servers_[node].processes.back();
    const std::string what = nodes_[node].state == State::being_checked
                                 ? " is not healthy" + after + ": its health check " + nodes_[node].last_failure
                                 : " has not finished" + after;
    const std::string lines = process.log.last_lines();
    return servers_[node].name + what + (lines.empty() ? "" : "\n" + process.title + " wrote:" + lines) +
           "\nIf it needs more time, raise --liveness.";
  }
  return "the nodes' dependencies have a cycle";
}

std::optional<std::string> StartOrder::run() {
  const std::optional<std::string>& failure = processes_.start_failure();
  for (;;) {
    start_ready_nodes();
    bool are_all_settled = true;
    for (std::size_t node = 0; node < nodes_.size(); ++node) are_all_settled = are_all_settled && is_settled(node);
    if (are_all_settled) return std::nullopt;
    if (runtime_.now() > last_progress_ + timeout_ + kStartStep) return why_stuck();

    const run::Time until = runtime_.now() + kStartStep;
    runtime_.at(until, [] {});
    const std::optional<std::string> stopped = runtime_.run_until([&] { return failure || runtime_.now() >= until; });
    if (stopped || failure) return stopped ? stopped : failure;
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
      if (nodes_[node].state == State::being_checked) check_health(node);
    }
  }
}

}  // namespace clio
