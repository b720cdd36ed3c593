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

/// Tells late updates from lost ones. The closing reads come in passes, until they show everything or `liveness` has passed.
class CatchingUp {
 public:
  struct Pass {
    run::Time at = 0;
    std::vector<int> reads;                  ///< by key: how often each session reads it
    std::set<std::size_t> new_clients = {};  ///< the sessions that get one first, because theirs has left a node
  };

  /// The scenario is borrowed.
  explicit CatchingUp(const run::Scenario& config) : config_(config) {}

  /// The servers are ready. The first pass begins after `settle`.
  void begin(run::Time now) { ready_at_ = now, pass_at_ = now + config_.settle; }
  /// A read has ended that is final, unless a later pass reads the key again, for the session and from the node. Null is an unknown node.
  /// `involved` names all nodes that have taken part, also behind a proxy.
  void read(std::size_t session, std::size_t key, const Value& node, OpId op, Status status, std::vector<std::string> involved = {});
  /// Call it when a pass is over, with the history so far. Nothing if that was the last pass.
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
  // The last pass with an answer, by key and by session or node.
  std::map<std::pair<std::size_t, std::size_t>, run::Time> last_of_sessions_;
  std::map<std::pair<std::size_t, Value>, run::Time> last_of_nodes_;
  std::set<std::size_t> behind_, late_;  ///< the keys that lack something now, and that ever did
  std::set<std::size_t> wandering_;      ///< the sessions whose clients have left a node while a key was behind
  bool is_undecided_ = false;            ///< whether the keys of `behind_` only may lack something
  bool trusts_left_nodes_ = false;       ///< they could not be asked again, so their reads are not final
  std::set<std::string> unconfirmed_;    ///< as in run::Lateness
  std::set<std::pair<KeyId, Value>> answers_;
  std::map<KeyId, std::size_t> longest_;  ///< of the answers with elements
  std::size_t noted_ = 0;                 ///< how many operations `answers_` covers
  run::Time ready_at_ = 0, pass_at_ = 0, changed_at_ = 0;
  std::optional<run::Time> complete_at_;  ///< of the pass that has shown everything
  std::size_t confirmations_ = 0, confirming_passes_left_ = 0;
};

}  // namespace clio
