#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"
#include "src/simulator/run/coverage.hpp"
#include "src/simulator/run/scenario.hpp"

namespace clio {

/// Distinguishes late updates from lost updates. To do so, it repeats the reads at the end of a run, in passes, until they return all
/// updates or the `liveness` timeout expires.
class CatchingUp {
 public:
  struct Pass {
    run::Time at = 0;
    std::vector<int> reads;  ///< for each key, how often each session reads it
    /// The sessions that get a new client before this pass, because the old client switched to another node.
    std::set<std::size_t> new_clients = {};
  };

  /// Borrows the scenario.
  explicit CatchingUp(const run::Scenario& config) : config_(config) {}

  /// Call this when the servers are ready again after the faults. The first pass begins Scenario::settle later.
  void begin(run::Time now) { ready_at_ = now, pass_at_ = now + config_.settle; }
  /// Records a completed read. It counts as a final read until it is superseded, which requires later passes to read the key again both in
  /// the same session and from the same node. `node` is the responding node, or null if unknown. `involved` lists all nodes that took part,
  /// even behind a proxy.
  void read(std::size_t session, std::size_t key, const Value& node, OpId op, Status status, std::vector<std::string> involved = {});
  /// Call this after each pass, with the history so far. Returns the next pass, or `nullopt` if there is none.
  [[nodiscard]] std::optional<Pass> next_pass(run::Time now, History history);

  [[nodiscard]] std::vector<OpId> final_reads() const;
  [[nodiscard]] run::Lateness lateness() const;
  [[nodiscard]] run::Time ready_at() const { return ready_at_; }

 private:
  struct Read {
    OpId op = kNoOp;
    std::size_t key = 0, session = 0;
    Value node;
    run::Time pass_at = 0;
    std::vector<std::string> involved = {};
  };

  [[nodiscard]] bool is_repeated(const Read& read) const;
  [[nodiscard]] bool is_last_of_left_node(const Read& read) const;
  void find_keys_behind(const History& history);
  [[nodiscard]] std::optional<Pass> confirming_pass(run::Time now);
  [[nodiscard]] std::optional<Pass> waiting_pass(run::Time now, const History& history);
  [[nodiscard]] std::set<std::string> unconfirmed_nodes(const History& history, run::Time complete_at) const;
  void note_new_answers(const History& history);

  const run::Scenario& config_;
  std::vector<Read> reads_;
  // The time of the last pass with a successful read, for each (key, session) and for each (key, node).
  std::map<std::pair<std::size_t, std::size_t>, run::Time> last_of_sessions_;
  std::map<std::pair<std::size_t, Value>, run::Time> last_of_nodes_;
  std::set<std::size_t> behind_, late_;  ///< the keys that are missing updates now, and those that were missing updates in any pass
  std::set<std::size_t> wandering_;      ///< the sessions whose client switched to another node while a key was missing updates
  bool is_undecided_ = false;            ///< true if the checker could not decide whether the keys in `behind_` miss updates
  /// True if Clio has stopped trying to read again from the nodes that clients switched away from. The old reads from those nodes then no
  /// longer count as final reads.
  bool trusts_left_nodes_ = false;
  std::set<std::string> unconfirmed_;  ///< the nodes that served final reads only before the late updates had arrived
  std::set<std::pair<KeyId, Value>> answers_;
  std::map<KeyId, std::size_t> longest_;  ///< the length of the longest array read from each key
  std::size_t noted_ = 0;                 ///< the index of the first operation of the history that has not yet been scanned for `answers_`
  run::Time ready_at_ = 0, pass_at_ = 0, changed_at_ = 0;
  std::optional<run::Time> complete_at_;  ///< the time of the first pass that returned all updates
  std::size_t confirmations_ = 0, confirming_passes_left_ = 0;
};

}  // namespace clio
