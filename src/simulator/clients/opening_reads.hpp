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

/// The probes before a run. Each session reads each key that it will ask for. The first answer shows that its client is ready, and the
/// values are the history's initial state. These reads are not recorded; leaving reads out of a history cannot make it wrong.
class OpeningReads {
 public:
  /// Whether anything that the run asks depends on what registers hold. If not, any answer to a probe will do.
  [[nodiscard]] static bool need_values(const run::Scenario& config, const run::Plan& plan, const ClientRunHooks& hooks);

  /// Sends the first probes. `sessions` and `config` are borrowed. If a key cannot be read, `sessions` gives up.
  OpeningReads(ClientSessions& sessions, const run::Scenario& config, const run::Plan& plan, const ClientRunHooks& hooks);
  OpeningReads(const OpeningReads&) = delete;
  OpeningReads& operator=(const OpeningReads&) = delete;

  [[nodiscard]] bool finished() const { return finished_; }
  [[nodiscard]] const FoundBefore& found() const { return found_; }

 private:
  struct Reader {
    std::vector<std::size_t> keys;
    std::size_t done = 0;                    ///< how many of them it has read in this round
    std::optional<run::Time> refused_since;  ///< when a read was first answered `fail`
  };

  void read_next(std::size_t place);
  void read(std::size_t place, run::Time since);
  void answered(std::size_t place, run::Time since, const ClientAnswerLine& answer);
  void end_round();
  void note_refused_keys();

  ClientSessions& sessions_;
  const run::Scenario& config_;
  bool need_values_;
  bool fail_may_mean_missing_;  ///< not from a system's program
  bool starts_servers_;
  std::vector<Reader> readers_;
  std::map<std::size_t, std::pair<std::size_t, std::string>> refused_;  ///< by key: the first session that gave up, and why
  FoundBefore found_;
  std::size_t readers_done_ = 0;
  int rounds_ = 0;
  bool finished_ = false;
};

}  // namespace clio
