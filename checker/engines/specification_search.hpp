#pragma once

#include <cstdint>
#include <limits>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "checker/budget/reservation.hpp"
#include "checker/engines/backtracking.hpp"
#include "checker/engines/engine.hpp"
#include "checker/engines/order_units.hpp"
#include "checker/engines/state_set.hpp"
#include "checker/limits.hpp"
#include "checker/objects/object_state.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// The constraints that an order must respect, in addition to producing the recorded results.
struct OrderRules {
  bool sessions = true;  ///< the order in which each process issued its operations
  bool real_time = false;
  std::span<const std::uint32_t> deadlines = {};  ///< optional, by operation: the search tries earlier deadlines first; borrowed
};

/// Searches for a serial order of the transactions in which the objects' sequential specification produces the recorded results. A plain
/// operation counts as a transaction.
///
/// The search is sound and complete. It first tries the transactions in the order of their call times, or in file order if there are no
/// times.
/// Cost: in the worst case, one visit for each reachable combination of session positions and object states. If OrderRules::sessions is
/// false, each transaction counts as a separate session. Lifetime: borrows the relations and the budget.
class SpecificationSearch {
 public:
  /// Prepares a search over the operations on `keys`, which must be sorted.
  SpecificationSearch(const BaseRelations& relations, std::span<const KeyId> keys, OrderRules rules, Budget& budget);
  SpecificationSearch(const SpecificationSearch&) = delete;
  SpecificationSearch& operator=(const SpecificationSearch&) = delete;

  /// Continues the search, and pauses after it has visited about `steps` more states.
  [[nodiscard]] Search run(std::uint64_t steps) try { return backtracking_.run(*this, *budget_, steps); } catch (const SpaceBudgetSpent&) {
    return Search::spent;
  }
  /// Returns the transactions that took effect, each identified by its first operation. Precondition: run() returned Search::found.
  [[nodiscard]] std::vector<OpId> order() const;
  /// Returns the operations that the search must order: all operations on its keys, except those that cannot affect a verdict.
  [[nodiscard]] std::vector<OpId> operations() const { return participants_on(*relations_, keys_); }

 private:
  friend class Backtracking<std::uint32_t>;
  static constexpr std::uint32_t kNone = ~std::uint32_t{0};
  using Unit = OrderUnits::Unit;
  using Session = OrderUnits::Session;
  struct Optional : OrderUnits::Optional {
    std::uint32_t alike = kNone;  // the previous optional transaction that is equivalent to this one
    bool used = false;
  };
  struct Step {
    std::uint32_t who;  // a session, or the number of sessions plus the index of an optional transaction
    std::size_t undo;   // undo_[undo ..] are the states before this step
  };

  void find_alike();
  void find_takers();
  [[nodiscard]] bool leaves_out_of_turn(OpId put) const;
  [[nodiscard]] const Unit& unit(std::uint32_t who) const {
    return who < sessions_.size() ? units_[sessions_[who].next] : optionals_[who - sessions_.size()].unit;
  }
  [[nodiscard]] OpId first(std::uint32_t who) const { return operations_[unit(who).begin]; }
  [[nodiscard]] bool in_time(const Unit& unit) const;
  [[nodiscard]] bool worth_trying(const Optional& optional) const;
  void restore(std::size_t undo);

  bool take_without_effect(std::uint32_t session);

  // For Backtracking.
  void settle();
  [[nodiscard]] bool complete() const { return left_ == 0; }
  [[nodiscard]] bool known();
  void list_moves(std::vector<std::uint32_t>& moves);
  bool take(std::uint32_t who);
  [[nodiscard]] std::size_t length() const { return path_.size(); }
  void undo_to(std::size_t length);

  const BaseRelations* relations_;
  Budget* budget_;
  std::vector<KeyId> keys_;
  bool timed_;
  std::span<const std::uint32_t> deadlines_;
  std::vector<std::unique_ptr<ObjectSpace>> spaces_;  // by key
  std::vector<StateId> states_;                       // by key
  std::vector<OpId> operations_;
  std::vector<std::uint32_t> key_of_;  // by operation: an index into keys_
  std::vector<Unit> units_;            // the transactions that certainly took effect, session by session
  std::vector<Session> sessions_;
  std::vector<Optional> optionals_;
  // Maps the OpId of an enqueue or push to the operation that removed its value. Set only for values that were added and removed exactly
  // once, and only with OrderRules::real_time.
  std::vector<OpId> taker_;
  std::size_t left_ = 0;

  std::vector<Step> path_;
  std::vector<OpId> order_;
  std::vector<std::pair<std::uint32_t, StateId>> undo_;  // keys and their previous states
  Backtracking<std::uint32_t> backtracking_;
  StateSet seen_;
  std::vector<std::uint8_t> state_;
  Reservation reservation_;  // memory for the object spaces and the steps taken
  std::uint32_t until_account_ = 0;
};

inline constexpr std::uint64_t kNoStatesMax = std::numeric_limits<std::uint64_t>::max();

/// Runs a SpecificationSearch until it ends or reaches a limit of the budget. If it visits `states_max` states without a verdict, it
/// returns unknown with an empty reason. If no order exists, it also searches each key briefly on its own, to find a smaller core.
/// Precondition: `keys` is sorted.
[[nodiscard]] Finding decide_by_specification(const BaseRelations& relations, std::span<const KeyId> keys, OrderRules rules, Budget& budget,
                                              std::uint64_t states_max = kNoStatesMax);

}  // namespace clio
