#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/servers/node_processes.hpp"

namespace clio {

/// Starts the nodes at the beginning of a run, as `docker compose up --wait` does: each node waits for its dependencies, and the test waits
/// for health checks and for one-shot services. Restarts during the run wait for nothing.
class StartOrder {
 public:
  /// Borrows the first two arguments. `timeout` is how long to wait if no node makes progress.
  StartOrder(Runtime& runtime, NodeProcesses& processes, run::Time timeout);

  /// Returns why the nodes could not be started, or nullopt.
  [[nodiscard]] std::optional<std::string> run();
  /// Returns a warning for each health check that did not succeed, although no node needed it.
  [[nodiscard]] const std::vector<Warning>& warnings() const { return warnings_; }

 private:
  enum class State : std::uint8_t { waiting, being_checked, healthy, unchecked };
  struct Node {
    State state = State::waiting;
    std::unique_ptr<Runtime::Program> check = {};
    run::Time began = 0, check_began = 0;
    ServerLog check_output;
    std::string last_failure = "has not ended";
    bool can_be_checked = true;
  };

  [[nodiscard]] bool is_met(std::size_t node, NodeContainer::Condition condition) const;
  [[nodiscard]] bool is_needed_healthy(std::size_t node) const;
  [[nodiscard]] bool is_settled(std::size_t node) const;
  void start_ready_nodes();
  void check_health(std::size_t node);
  void give_up_check(std::size_t node);
  [[nodiscard]] std::string why_stuck() const;

  Runtime& runtime_;
  NodeProcesses& processes_;
  std::deque<ServerNode>& servers_;
  const run::Time timeout_;
  run::Time last_progress_ = 0;
  std::deque<Node> nodes_;
  std::vector<Warning> warnings_;
};

}  // namespace clio
