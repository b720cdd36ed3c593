#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"
#include "src/simulator/run/coverage.hpp"
#include "src/simulator/scenario/scenario.hpp"

namespace clio {

/// Distinguishes late updates from lost updates. To do so, it repeats the reads at the end of a run until they return all updates, or until
/// the timeout Scenario::liveness expires. Each repetition is called a pass.
class CatchingUp {
 public:
  struct Pass {
    run::Time at = 0;
    std::vector<int> reads;  ///< for each key, how often each session reads it
    /// The sessions whose client has switched away from a lagging node. Each gets a new client, which should contact that node again.
    std::set<std::size_t> new_clients = {};
  };

  /// Borrows the scenario.
  explicit CatchingUp(const run::Scenario& config) : config_(config) {}

  /// Call this when the servers are ready again after the faults. The first pass begins Scenario::settle later.
  void begin(run::Time now);
  /// Records a completed read. `node` is the responding node, or null if unknown. `involved` lists all nodes that took part in the read,
  /// even behind a proxy. The read stays in final_reads() until, in later passes, its session has read the key again and its node has
  /// served the key again.
  void read(std::size_t session, std::size_t key, const Value& node, OpId op, Status status, std::vector<std::string> involved = {});
  /// Call this after each pass, with the history so far. Returns the next pass, or `nullopt` if there is none.
  [[nodiscard]] std::optional<Pass> next_pass(run::Time now, History history);

  [[nodiscard]] std::vector<OpId> final_reads() const;
  [[nodiscard]] run::Lateness lateness() const;
  [[nodiscard]] run::Time ready_at() const { return ready_at_; }

 private:
  /// What the latest pass has shown. A run may alternate between `waiting` and `confirming`.
  enum class Phase : std::uint8_t {
    on_time,      ///< No pass has missed an update.
    waiting,      ///< Some keys are missing updates, which may still arrive.
    confirming,   ///< The late updates have arrived, and further reads must keep returning them.
    beyond_cure,  ///< A read returned something that no later update can explain.
  };
  /// Whether the outdated reads from lagging nodes that the clients switched away from count as final. They do until the timeout expires.
  enum class LeftNodes : std::uint8_t { counted, ignored };

  /// One attempt to confirm that the late updates have arrived.
  struct Confirmation {
    std::size_t number = 0;     ///< 1 for the first attempt of the run
    run::Time complete_at = 0;  ///< the time of the first pass that returned all updates
    std::size_t passes = 0;     ///< the number of passes that the attempt has begun
  };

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
  [[nodiscard]] std::set<std::size_t> sessions_that_left_a_node() const;
  [[nodiscard]] Phase phase_after_pass(const History& history) const;
  void enter(Phase phase);
  [[nodiscard]] std::optional<Pass> pass_of_phase(run::Time now);
  [[nodiscard]] std::optional<Pass> confirming_pass(run::Time now);
  [[nodiscard]] std::optional<Pass> waiting_pass(run::Time now);
  [[nodiscard]] std::optional<Pass> pass_after_timeout(run::Time now);
  [[nodiscard]] std::set<std::string> unconfirmed_nodes(const History& history, run::Time complete_at) const;
  void note_new_answers(const History& history);

  const run::Scenario& config_;
  std::vector<Read> reads_;
  // The time of the last pass with a successful read, for each (key, session) and for each (key, node).
  std::map<std::pair<std::size_t, std::size_t>, run::Time> last_of_sessions_;
  std::map<std::pair<std::size_t, Value>, run::Time> last_of_nodes_;
  std::set<std::size_t> behind_, late_;        ///< the keys that are missing updates: now (`behind_`), or in any pass so far (`late_`)
  std::set<std::size_t> wandering_;            ///< the sessions whose client switched nodes while some key was missing updates
  bool is_undecided_ = false;                  ///< true if the checker could not decide whether the keys in `behind_` miss updates
  std::set<std::string> unconfirmed_;          ///< the nodes that were not read again after the late updates had arrived
  std::set<std::pair<KeyId, Value>> answers_;  ///< the (key, value) pairs that reads have returned so far, unless the value is an array
  std::map<KeyId, std::size_t> longest_;       ///< the length of the longest array read from each key
  std::size_t noted_ = 0;                      ///< the index of the first operation whose result has not been added to `answers_`
  run::Time ready_at_ = 0, pass_at_ = 0, changed_at_ = 0;
  Phase phase_ = Phase::on_time;
  LeftNodes left_nodes_ = LeftNodes::counted;
  Confirmation confirmation_;  ///< the current attempt in the phase `confirming`, and otherwise the previous one
};

}  // namespace clio
