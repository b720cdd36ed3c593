#pragma once

#include <cstdint>
#include <limits>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "checker/engines/backtracking.hpp"
#include "checker/engines/engine.hpp"
#include "checker/engines/order_units.hpp"
#include "checker/engines/reservation.hpp"
#include "checker/engines/state_set.hpp"
#include "checker/limits.hpp"
#include "checker/objects/object_state.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// What an order has to keep, beside giving the recorded results.
struct OrderRules {
  bool sessions = true;  ///< each process's own order
  bool real_time = false;
  std::span<const std::uint32_t> deadlines = {};  ///< borrowed, by operation: a hint to try the lower ones first; may be empty
};

/// Complete search for one order of whole transactions in which the objects' sequential specification gives the recorded results. A plain
/// operation is a transaction of one.
///
/// Sound and complete. Cost: one visit for each combination of session positions and object states that can be reached, in the worst case;
/// without session order each transaction is a session of its own. The order of the calls (of appearance, where there are no times) is
/// tried first. Lifetime: borrows the relations and the budget.
class SpecificationSearch {
 public:
  /// Of what is done to `keys`, which are sorted.
  SpecificationSearch(const BaseRelations& relations, std::span<const KeyId> keys, OrderRules rules, Budget& budget);
  SpecificationSearch(const SpecificationSearch&) = delete;
  SpecificationSearch& operator=(const SpecificationSearch&) = delete;

  /// Visits up to about `steps` more states.
  [[nodiscard]] Search run(std::uint64_t steps) try { return backtracking_.run(*this, *budget_, steps); } catch (const SpaceBudgetSpent&) {
    return Search::spent;
  }
  /// Precondition: run() answered found. The transactions that took effect, each by its first operation.
  [[nodiscard]] std::vector<OpId> order() const;
  /// What was to be ordered: all participants on the keys, sorted.
  [[nodiscard]] std::vector<OpId> operations() const { return participants_on(*relations_, keys_); }

 private:
  friend class Backtracking<std::uint32_t>;
  static constexpr std::uint32_t kNone = ~std::uint32_t{0};
  using Unit = OrderUnits::Unit;
  using Session = OrderUnits::Session;
  struct Optional : OrderUnits::Optional {
    std::uint32_t alike = kNone;  // the one before it that is the same
    bool used = false;
  };
  struct Step {
    std::uint32_t who;  // a session, or the number of sessions plus the place of an optional one
    std::size_t undo;   // undo_[undo ..] are the states before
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
  std::vector<std::uint32_t> key_of_;  // by operation: a place in keys_
  std::vector<Unit> units_;            // that certainly took effect, session by session
  std::vector<Session> sessions_;
  std::vector<Optional> optionals_;
  std::vector<OpId> taker_;  // queues and stacks under real time, by OpId: who took the value, if it was put and taken once
  std::size_t left_ = 0;

  std::vector<Step> path_;
  std::vector<OpId> order_;
  std::vector<std::pair<std::uint32_t, StateId>> undo_;  // keys, and what they held
  Backtracking<std::uint32_t> backtracking_;
  StateSet seen_;
  std::vector<std::uint8_t> state_;
  Reservation reservation_;  // for the object spaces and what was taken
  std::uint32_t until_account_ = 0;
};

inline constexpr std::uint64_t kNoStatesMax = std::numeric_limits<std::uint64_t>::max();

/// The search to its end, through `states_max` states (then it is unknown, without a reason), or to the budget's. Where there is no order,
/// a single key that has none is a smaller core: each is tried alone, for a while. Precondition: `keys` is sorted.
[[nodiscard]] Finding decide_by_specification(const BaseRelations& relations, std::span<const KeyId> keys, OrderRules rules, Budget& budget,
                                              std::uint64_t states_max = kNoStatesMax);

}  // namespace clio
