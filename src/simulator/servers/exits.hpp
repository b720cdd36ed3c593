#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/servers/server_nodes.hpp"

namespace clio {

/// Records the unexpected exits of a run's processes and their children. Exits are grouped by process, exit status and logged reason.
class ServerExits {
 public:
  /// Returns the time since the start of the history, or `nullopt` before the history has begun.
  using Clock = std::function<std::optional<run::Time>()>;

  /// Borrows the runtime.
  ServerExits(const Runtime& runtime, Clock now) : runtime_(runtime), now_(std::move(now)) {}

  void begin_life(const ServerProcess& process) { processes_[process.title].child.reset(); }
  /// Records an exit. Returns how many times in a row the process has now exited in quick succession, counting this exit.
  std::size_t ended(ServerProcess& process, const run::Ending& how);
  void child_crashed(ServerProcess& process, const run::Ending& how);

  [[nodiscard]] bool empty() const { return all_.empty(); }
  /// Returns the first exit of each group, in order of time.
  [[nodiscard]] const std::vector<ServerExit>& all() const { return all_; }
  /// Returns the title ("server of n1") of a process that has exited too many times in quick succession, or an empty string.
  [[nodiscard]] const std::string& keeps_ending() const { return keeps_ending_; }

 private:
  struct OfProcess {
    run::Time last_end = 0;
    std::size_t ends_in_a_row = 0;
    std::optional<std::pair<run::Time, ServerExit>> child;  ///< the last child that crashed since the process started
  };

  [[nodiscard]] ServerExit exit_of(ServerProcess& process, const run::Ending& how);
  [[nodiscard]] std::vector<ServerExit>::iterator alike(const ServerExit& exit);
  ServerExit& add(ServerExit exit);

  const Runtime& runtime_;
  const Clock now_;
  std::map<std::string, OfProcess> processes_;  ///< by title
  std::vector<ServerExit> all_;
  std::string keeps_ending_;
};

}  // namespace clio
