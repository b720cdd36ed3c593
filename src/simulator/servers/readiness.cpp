// Tested by tests/simulator/servers/real_time_test.cpp.
#include "src/simulator/servers/readiness.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "src/simulator/servers/placeholders.hpp"
#include "src/support/text/joined.hpp"

namespace clio {
namespace {

using Listens = Launch::OfRole::Listens;

constexpr run::Time kProbePortsEvery = 10 * run::kMillisecond, kRunReadyEvery = 200 * run::kMillisecond;

}  // namespace

Readiness::Readiness(Runtime& runtime, const Launch& launch, const std::string& name, const std::string& command, run::Time timeout)
    : runtime_(runtime),
      launch_(launch),
      title_(name + " command"),
      command_(filled_in(command, launch, runtime, view_of_client(launch, 0))),
      timeout_(timeout) {
  for (std::size_t node = 0; node < launch.nodes; ++node) {
    const std::vector<std::uint16_t>& fixed = launch.ports_of_client;
    const bool follows_client = !fixed.empty() && runtime.kind() == RuntimeKind::sim;
    const std::uint16_t port = follows_client ? fixed[node % fixed.size()] : own_port_of(launch, runtime, "", node);
    ports_.push_back(launch.of_node(node).listens == Listens::on_any_port ? 0 : port);
  }
}

void Readiness::await(std::function<bool()> all_run) {
  all_run_ = std::move(all_run);
  probing_ = true;
  ready_ = false;
  ending_.reset();
  running_output_ = ServerLog();
  probe_after(0);
  deadline_.after(timeout_, [this] { cancel(); });
}

void Readiness::cancel() {
  probing_ = false;
  next_probe_.cancel();
  deadline_.cancel();
  program_.reset();
}

void Readiness::succeed() {
  ready_ = true;
  cancel();
}

void Readiness::probe() {
  if (!all_run_() || (command_.empty() && silent_node({.size = launch_.nodes}))) return probe_after(kProbePortsEvery);
  if (command_.empty()) return succeed();
  running_output_ = ServerLog();
  const auto take = [this](std::string_view bytes) { running_output_.take(bytes); };
  const auto ended = [this](const run::Ending& how) {
    if (how.has_status(0) && all_run_()) return succeed();
    ending_ = how;
    output_ = std::exchange(running_output_, ServerLog());
    program_.reset();
    tries_once_ ? cancel() : probe_after(kRunReadyEvery);
  };
  auto program = runtime_.start({.name = title_, .line = command_, .output = take, .errors_with_output = true, .ended = ended});
  if (!program) return ended(run::Ending::lost("could not be started (" + program.error() + ")"));
  program_ = std::move(program).value();
  program_->close_input();
}

void Readiness::probe_after(run::Time delay) {
  next_probe_.after(delay, [this] { probe(); });
}

std::optional<std::string> Readiness::silence_of(std::size_t node) const {
  if (launch_.of_node(node).listens == Listens::nowhere) return std::nullopt;
  if (const NodeContainer* const container = launch_.container_of(node);
      container != nullptr && container->exits != NodeContainer::Exits::never)
    return std::nullopt;
  const std::uint16_t port = ports_[node];
  std::string silence = port == 0 ? "does not listen on any port" : "does not listen on its port " + std::to_string(port);
  const std::optional<std::vector<tracer::Listener>> listeners = runtime_.listeners(node);
  const bool shares_ports = !listeners || launch_.roles.empty();
  if (shares_ports && (port == 0 || runtime_.listening(port))) return std::nullopt;
  if (!listeners) return silence;
  std::set<std::uint16_t> others;
  bool is_local = false;
  for (const tracer::Listener& one : *listeners) {
    if (port == 0 ? one.is_stream : one.port == port && !one.is_local) return std::nullopt;
    is_local = is_local || one.port == port;
    if (one.is_stream) others.insert(one.port);
  }
  const std::string instead = ", but on " + joined(others, ", ", [](std::uint16_t other) { return std::to_string(other); });
  if (shares_ports) return others.empty() ? silence : silence + instead;
  if (is_local)
    return "listens on " + std::to_string(port) + " only at localhost, which other hosts cannot reach; make it listen on {host}";
  if (others.empty()) return silence + R"(; if the node needs no port, set "port": "none" in its role)";
  return silence + instead + R"(; set "port" in its role to the port that it uses)";
}

std::optional<std::size_t> Readiness::silent_node(const run::Cluster::Group& group) const {
  for (std::size_t node = group.first; node < group.first + group.size; ++node) {
    if (silence_of(node)) return node;
  }
  return std::nullopt;
}

std::string Readiness::missing() const {
  const std::optional<std::size_t> node = silent_node({.size = launch_.nodes});
  const std::string silence = node ? node_name(run::node_at(*node), launch_.roles) + " " + silence_of(*node).value_or("") : "";
  if (command_.empty()) return node ? silence : "not all nodes listened";
  const std::string failure = "the " + title_ + " " + ending() + output().last_lines();
  return node && !launch_.roles.empty() ? failure + "\n" + silence : failure;
}

const char* Readiness::failed_step() const {
  if (command_.empty()) return "not-listening";
  return ending_ ? "ready-fails" : "ready-hangs";
}

std::string Readiness::advice() const {
  const std::string slow = "If the servers need more time, raise --liveness.";
  if (!command_.empty() || !launch_.roles.empty()) return "\n" + slow;
  if (!launch_.ports_of_client.empty() && runtime_.kind() == RuntimeKind::sim)
    return "\nThe servers must listen on the ports in --addresses. " + slow;
  return "\nEach server must listen on 127.0.0.1 at {port}, which equals that server's entry in {ports}. In the simulator, "
         "clio try also accepts fixed ports, as in --addresses 127.0.0.1:4001,127.0.0.1:4002. " +
         slow;
}

}  // namespace clio
