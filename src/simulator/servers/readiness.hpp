#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/runtime/alarm.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/runtime/server_log.hpp"
#include "src/simulator/servers/launch.hpp"

namespace clio {

/// Waits until all servers are ready. If a command is given, retries it until it succeeds. Otherwise, waits until every node listens.
class Readiness {
 public:
  /// Borrows the launch. `name` is the command's field name in a server file. Throws std::runtime_error for an invalid placeholder.
  Readiness(Runtime& runtime, const Launch& launch, const std::string& name, const std::string& command, run::Time timeout);

  /// From now on, await() runs the command only once.
  void try_once() { tries_once_ = true; }
  void set_timeout(run::Time timeout) { timeout_ = timeout; }
  [[nodiscard]] run::Time timeout() const { return timeout_; }
  /// Starts polling for readiness. `all_run` must return true if all server processes are running, which is a condition for being ready.
  void await(std::function<bool()> all_run);
  /// Stops the checks that await() started.
  void cancel();

  /// False while polling is in progress. Polling ends when the servers are ready, when the timeout expires, or on cancel().
  [[nodiscard]] bool decided() const { return !probing_; }
  [[nodiscard]] bool ready() const { return ready_; }
  /// Returns why the last readiness check failed, followed by the command's last output lines.
  [[nodiscard]] std::string missing() const;
  /// Returns the id of that reason (run::Finding::step).
  [[nodiscard]] const char* failed_step() const;
  /// Describes how the command last exited, or says that its first run has not finished.
  [[nodiscard]] std::string ending() const { return ending_ ? ending_->text() : "has not ended"; }
  [[nodiscard]] bool cannot_run() const { return ending_ && (ending_->has_status(126) || ending_->has_status(127)); }
  [[nodiscard]] const ServerLog& output() const { return ending_ ? output_ : running_output_; }
  /// Returns advice on what to change if the servers did not become ready in time. The text starts with a line break.
  [[nodiscard]] std::string advice() const;
  /// Returns the group's first node that is not listening on its port, or `nullopt` if all are listening.
  [[nodiscard]] std::optional<std::size_t> silent_node(const run::Cluster::Group& group) const;

 private:
  /// Describes why the node is not listening as expected, or returns `nullopt` if it is.
  [[nodiscard]] std::optional<std::string> silence_of(std::size_t node) const;
  void probe();
  void probe_after(run::Time delay);
  void succeed();

  Runtime& runtime_;
  const Launch& launch_;
  std::vector<std::uint16_t> ports_;  ///< by node; 0 means any port
  const std::string title_, command_;
  run::Time timeout_;
  std::function<bool()> all_run_;
  Alarm next_probe_{runtime_}, deadline_{runtime_};
  std::unique_ptr<Runtime::Program> program_;
  ServerLog output_, running_output_;
  std::optional<run::Ending> ending_;
  bool tries_once_ = false, probing_ = false, ready_ = false;
};

}  // namespace clio
