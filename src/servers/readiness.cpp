// Tested by tests/servers/real_time_test.cpp.
#include "src/servers/readiness.hpp"

#include <utility>

#include "src/servers/placeholders.hpp"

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
    const bool takes_any = launch.of_node(node).listens == Listens::on_any_port && runtime.kind() == RuntimeKind::sim;
    ports_.push_back(takes_any ? 0 : own_port_of(launch, runtime, "", node));
  }
}

void Readiness::await(std::function<bool()> all_run) {
  all_run_ = std::move(all_run);
  probing_ = true;
  ready_ = false;
  ending_.clear();
  output_ = ServerLog();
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
  if (!all_run_() || (command_.empty() && silent_node())) return probe_after(kProbePortsEvery);
  if (command_.empty()) return succeed();
  const auto take = [this, first = true](std::string_view bytes) mutable {
    if (std::exchange(first, false)) output_ = ServerLog();  // until then the last run's output is all that is known
    output_.take(bytes);
  };
  const auto ended = [this](const run::Ending& how) {
    if (how.has_status(0) && all_run_()) return succeed();
    ending_ = how.text();
    program_.reset();
    probe_after(kRunReadyEvery);
  };
  auto program = runtime_.start({.name = title_, .line = command_, .output = take, .errors_with_output = true, .ended = ended});
  if (!program) return ended(run::Ending::lost("could not be started (" + program.error() + ")"));
  program_ = std::move(program).value();
  program_->close_input();
}

void Readiness::probe_after(run::Time delay) {
  next_probe_.after(delay, [this] { probe(); });
}

std::optional<std::size_t> Readiness::silent_node() const {
  for (std::size_t node = 0; node < ports_.size(); ++node) {
    if (launch_.of_node(node).listens != Listens::nowhere && !runtime_.listening(node, ports_[node])) return node;
  }
  return std::nullopt;
}

std::string Readiness::missing() const {
  if (!command_.empty()) return "the " + title_ + " " + (ending_.empty() ? "has not ended" : ending_) + output_.last_lines();
  const std::optional<std::size_t> node = silent_node();
  if (!node) return "not all nodes listened";
  const std::string port = ports_[*node] == 0 ? "any port" : "its port " + std::to_string(ports_[*node]);
  return node_name(run::node_at(*node), launch_.roles) + " does not listen on " + port;
}

std::string Readiness::advice() const {
  const std::string slow = "If they need more time, raise --liveness.";
  if (!command_.empty()) return "\n" + slow;
  if (launch_.roles.empty()) return "\nEach server must listen on 127.0.0.1 at {port}, which is also its own entry of {ports}. " + slow;
  return "\nEach node must listen at {port}. Give a role with a fixed port \"port\": 5432, and one without any \"port\": \"none\". " + slow;
}

}  // namespace clio
