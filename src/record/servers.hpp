#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "checker/support/result.hpp"
#include "src/store/run/run.hpp"

namespace clio {

/// The program of a system as a shell calls it: "redis --wait 1" is clio-redis beside this program or on the PATH. What follows the name is
/// left to `arguments`. The error says what was expected.
struct SystemProgram {
  std::string command;    ///< quoted for a shell
  std::string arguments;  ///< the system's own settings

  [[nodiscard]] static Result<SystemProgram, std::string> named(const std::string& system);
  /// `action` is one of adapters/systems/system.hpp: servers, ready, client.
  [[nodiscard]] std::string line(const std::string& action, const std::string& more) const {
    return command + " " + action + " " + arguments + " " + more;
  }
};

/// The servers of a store as processes of this machine, on its loopback interface: they are started as the system's program says, stand
/// behind proxies that make the network of the run, and crash and pause as its schedule says. They work on a thread of their own. Whatever
/// ends this process, none of them is left behind.
class Servers {
 public:
  /// Starts them and waits until they are ready. `settings` is what both `servers` and `ready` are told; `folder` is for their files. Of
  /// `config` count nodes, faults, seed, duration and liveness. The error says why there are none, with the last words of their logs.
  [[nodiscard]] static Result<std::unique_ptr<Servers>, std::string> start(const SystemProgram& program, const std::string& settings,
                                                                           const std::string& folder, const store::RunConfig& config);
  ~Servers();
  Servers(const Servers&) = delete;
  Servers& operator=(const Servers&) = delete;

  /// What clients are told beside the settings.
  [[nodiscard]] const std::string& arguments() const;
  /// The first operation comes now: from here on things go wrong.
  void begin();
  /// Ends all faults when it is first asked. True once all servers take part again, or do not within `liveness`.
  [[nodiscard]] bool healed();
  /// Whether all servers take part again. Call it once healed() is true.
  [[nodiscard]] bool recovered() const;
  /// What went wrong by itself or as planned, in words and in order. Call it after the run.
  [[nodiscard]] std::vector<std::string> events();
  /// The faults that have begun and ended, with their real times since begin(). Call it after the run.
  [[nodiscard]] std::vector<store::Fault> faults();

 private:
  class Thread;
  explicit Servers(std::unique_ptr<Thread> thread);
  std::unique_ptr<Thread> thread_;
};

}  // namespace clio
