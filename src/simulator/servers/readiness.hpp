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

/// Finds out whether all servers take part: a command is run until it succeeds, or without one every node must listen on its port.
class Readiness {
 public:
  /// It borrows the launch. `name` is the command's in a server file. Throws std::runtime_error for a wrong placeholder.
  Readiness(Runtime& runtime, const Launch& launch, const std::string& name, const std::string& command, run::Time timeout);

  /// From now on, await() runs the command only once.
  void try_once() { tries_once_ = true; }
  /// Begins to probe. Nothing is ready while `all_run` is false.
  void await(std::function<bool()> all_run);
  /// Stops probing.
  void cancel();

  /// False while it probes.
  [[nodiscard]] bool decided() const { return !probing_; }
  [[nodiscard]] bool ready() const { return ready_; }
  /// What the last probe missed. The command's last lines follow on further lines.
  [[nodiscard]] std::string missing() const;
  /// Of the command's last run that has ended, or else of its first.
  [[nodiscard]] std::string ending() const { return ending_ ? ending_->text() : "has not ended"; }
  [[nodiscard]] bool cannot_run() const { return ending_ && (ending_->has_status(126) || ending_->has_status(127)); }
  [[nodiscard]] const ServerLog& output() const { return ending_ ? output_ : running_output_; }
  /// What the user can do about that, after a line break.
  [[nodiscard]] std::string advice() const;
  /// The first node of the group that does not listen on its port.
  [[nodiscard]] std::optional<std::size_t> silent_node(const run::Cluster::Group& group) const;

 private:
  /// Nothing if it listens as it should.
  [[nodiscard]] std::optional<std::string> silence_of(std::size_t node) const;
  void probe();
  void probe_after(run::Time delay);
  void succeed();

  Runtime& runtime_;
  const Launch& launch_;
  std::vector<std::uint16_t> ports_;  ///< by node; 0: any
  const std::string title_, command_;
  const run::Time timeout_;
  std::function<bool()> all_run_;
  Alarm next_probe_{runtime_}, deadline_{runtime_};
  std::unique_ptr<Runtime::Program> program_;
  ServerLog output_, running_output_;
  std::optional<run::Ending> ending_;
  bool tries_once_ = false, probing_ = false, ready_ = false;
};

}  // namespace clio
