#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "src/simulator/clients/client_sessions.hpp"
#include "src/simulator/clients/found_before.hpp"

namespace clio {

/// Reads the keys before a run begins: each session reads each key that it will use. The first response shows that the session's client is
/// ready, and the returned values become the history's initial state. These reads are not recorded in the history. That is safe, because
/// omitting reads cannot create a violation.
class OpeningReads {
 public:
  /// True if the run will read registers, so that checking it requires their initial values. Otherwise opening reads only test the clients.
  [[nodiscard]] static bool need_values(const run::Scenario& config, const run::Plan& plan, const ClientRunHooks& hooks);

  /// Sends the first reads. `sessions` and `config` are borrowed. If a key cannot be read, calls ClientSessions::give_up().
  OpeningReads(ClientSessions& sessions, const run::Scenario& config, const run::Plan& plan, const ClientRunHooks& hooks);
  OpeningReads(const OpeningReads&) = delete;
  OpeningReads& operator=(const OpeningReads&) = delete;

  [[nodiscard]] bool finished() const { return finished_; }
  [[nodiscard]] const FoundBefore& found() const { return found_; }

 private:
  struct Reader {
    std::vector<std::size_t> keys;
    std::size_t done = 0;                    ///< how many of `keys` the session has read in this pass
    std::optional<run::Time> refused_since;  ///< when a read first returned `fail`
  };

  void read_next(std::size_t place);
  void read(std::size_t place, run::Time since);
  void answered(std::size_t place, run::Time since, const ClientAnswerLine& answer);
  void end_round();
  void note_refused_keys();

  ClientSessions& sessions_;
  const run::Scenario& config_;
  bool need_values_;
  /// True if the status `fail` may mean that the key does not exist; false for the clients that Clio provides with --system.
  bool fail_may_mean_missing_;
  bool starts_servers_;
  std::vector<Reader> readers_;
  std::map<std::size_t, std::pair<std::size_t, std::string>> refused_;  ///< for each key, the first session that gave up on it, and why
  FoundBefore found_;
  std::size_t readers_done_ = 0;
  int rounds_ = 0;
  bool finished_ = false;
};

}  // namespace clio
