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

/// How the processes of a run, or their children, have ended by themselves. Two ends are alike if they have one identity.
class ServerExits {
 public:
  /// Gives the time in the history, or nothing before it has begun.
  using Clock = std::function<std::optional<run::Time>()>;

  /// It borrows the runtime.
  ServerExits(const Runtime& runtime, Clock now) : runtime_(runtime), now_(std::move(now)) {}

  void begin_life(const ServerProcess& process) { processes_[process.title].child.reset(); }
  /// Returns how often the process has ended in a row.
  std::size_t ended(ServerProcess& process, const run::Ending& how);
  void child_crashed(ServerProcess& process, const run::Ending& how);

  [[nodiscard]] bool empty() const { return all_.empty(); }
  /// The first of each kind, the earliest first.
  [[nodiscard]] const std::vector<ServerExit>& all() const { return all_; }
  /// The title of a process that has ended too often in a row. Empty if there is none.
  [[nodiscard]] const std::string& keeps_ending() const { return keeps_ending_; }

 private:
  struct OfProcess {
    run::Time last_end = 0;
    std::size_t ends_in_a_row = 0;
    std::optional<std::pair<run::Time, ServerExit>> child;  ///< the last one that has crashed in this life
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
