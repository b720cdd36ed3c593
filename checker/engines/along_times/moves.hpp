#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "checker/engines/along_times/timetable.hpp"
#include "checker/engines/along_times/trail.hpp"
#include "checker/engines/order_units.hpp"
#include "checker/limits.hpp"
#include "checker/objects/object_state.hpp"

namespace clio::along_times {

/// A state of the search for a serial order. It represents the transactions that have been placed in the order so far. `version` selects a
/// version of the Trail, which stores the position of each session and the state of each key.
struct State {
  Trail::Version version = 0;
  std::uint32_t left = 0;    ///< transactions still to be placed
  std::int32_t clock = 0;    ///< the highest Window::early among the updates placed so far
  std::uint32_t family = 0;  ///< a group id, inherited from the parent state; equal for states with a recent common ancestor
  bool on_time = true;       ///< true if no unplaced transaction has a window that ends before `clock`
  std::int64_t paid = 0;     ///< the part of `cost` that the successors of this state inherit
  std::int64_t cost = 0;
  std::uint64_t hash = 0;   ///< hash of the updates placed and of the states of the keys
  std::uint64_t waits = 0;  ///< a bit for each read-only transaction that a session is waiting to place
  std::uint64_t used = 0;   ///< a bit for each placed transaction of unknown outcome whose window is near the current layer

  /// True if this state can be extended in every way that `other` can, so that `other` can be discarded. A hash or bit collision may make
  /// the search miss an order, but never makes it return an invalid order.
  [[nodiscard]] bool covers(const State& other) const {
    return hash == other.hash && left <= other.left && ((waits & ~other.waits) | (used & ~other.used)) == 0;
  }
};

/// A successor state that has not been stored in the trail yet. Its `state.version` is still the version of its parent.
struct Offer {
  State state;
  std::uint32_t changes, changes_end;
};

enum class Punctuality : std::uint8_t {
  strict,  ///< an update must wait for all transactions whose windows end before its own window begins
  loose,   ///< an update may overtake those transactions, at a higher cost
};

/// Generates the successors of a search state, guided by a timetable. Each move places one update, followed by every read-only transaction
/// that now has its recorded result. Lifetime: borrows the history, the units and the budget.
class Moves {
 public:
  /// The sessions that the search currently considers. A session is included if the timetable says that it has started or will start soon,
  /// and at least one search state has not yet placed all its transactions.
  struct Scope {
    std::vector<std::uint32_t> lanes;
    std::size_t begun = 0;
  };

  Moves(const BaseRelations& relations, std::span<const KeyId> keys, const OrderUnits& units, const Timetable& table, Budget& budget);

  [[nodiscard]] State first() const { return {.left = required_}; }
  [[nodiscard]] std::int32_t update_count() const { return updates_; }

  /// Begins a layer, which is the set of states that have placed `layer` updates. A higher `level` looks further ahead in the timetable.
  /// Invalidates all earlier offers.
  void begin_layer(std::int32_t layer, std::int32_t level, Punctuality punctuality);
  /// Appends the successors of `state`. Those that place an update go to `by_update`, and those that place a transaction of unknown outcome
  /// go to `by_unknown`, unless it is null. Returns true, without appending anything, if `state` is a complete order.
  [[nodiscard]] bool expand(State& state, std::vector<Offer>& by_update, std::vector<Offer>* by_unknown);
  [[nodiscard]] State accept(const Offer& offer);
  /// Returns how far this layer has advanced: one of its states has placed every transaction whose window ends before the returned time.
  [[nodiscard]] std::int32_t placed_until() const { return placed_until_; }

  [[nodiscard]] const Scope& scope() const { return scope_; }
  /// Backtracks to an earlier layer. `scope` and `newest` are the values that scope() and trail().newest() had at that layer.
  void go_back(Scope scope, Trail::Version newest);
  [[nodiscard]] const Trail& trail() const { return trail_; }
  /// Appends the transactions placed in `version` to `order`, and restarts the trail from that version.
  void commit(Trail::Version version, std::vector<OpId>& order);

  /// The work done so far. One unit is about the cost of applying one operation to a register.
  [[nodiscard]] std::uint64_t work() const { return work_; }
  /// Cost: O(keys).
  [[nodiscard]] std::size_t bytes() const;
  [[nodiscard]] std::size_t key_count() const { return spaces_.size(); }

 private:
  static constexpr std::uint32_t kNoLane = ~std::uint32_t{0};
  struct Item {
    OrderUnits::Unit unit;
    Window window;
    std::uint64_t waits = 0;  // State::waits of a session that has reached this item
  };
  /// A sequence of items: either a session, or a single transaction of unknown outcome. The trail has one slot per lane, which stores the
  /// lane's next item, followed by one slot per key.
  struct Lane {
    std::uint32_t begin, end;
    std::uint32_t session = kNoLane, after = 0;  // as in OrderUnits::Optional
    bool spare = false;                          // true if the order may omit this lane
    std::uint64_t used = 0;                      // for a spare lane, its bit in State::used
    std::uint64_t open_in = 0;                   // the last round (see rounds_) in which some state had not finished this lane
  };

  void mark_observations();
  [[nodiscard]] const Window& first_window(std::uint32_t lane) const { return items_[lanes_[lane].begin].window; }
  [[nodiscard]] const Item* next_of(std::uint32_t lane) const { return trail_[lane] == lanes_[lane].end ? nullptr : &items_[trail_[lane]]; }
  [[nodiscard]] std::uint32_t slot_of_key(std::uint32_t at) const { return static_cast<std::uint32_t>(lanes_.size()) + units_.key_of[at]; }
  bool take(std::uint32_t lane);
  bool observe(std::uint32_t lane);
  bool observe_after(const OrderUnits::Unit& update);
  bool enter(State& state);
  void account(State& state, std::size_t from) const;
  [[nodiscard]] std::int64_t lateness(std::int32_t clock);
  void offer(State state, std::uint32_t lane, std::vector<Offer>& offers);

  const History& history_;
  const OrderUnits& units_;
  std::vector<std::unique_ptr<ObjectSpace>> spaces_;  // by key
  std::vector<Item> items_;
  std::vector<Lane> lanes_;
  std::vector<std::uint32_t> needed_, spares_;  // lanes, sorted by the start of their first window
  std::uint32_t required_ = 0;
  std::int32_t updates_ = 0;
  bool grows_ = false;  // true if objects only grow, so a read can never be placed once the object has grown past its result
  std::uint64_t work_of_step_ = 1, work_ = 0;
  Trail trail_{{}};

  // The current layer.
  std::uint64_t rounds_ = 0;  // the number of calls to begin_layer()
  std::int32_t layer_ = 0, reach_ = 0, placed_until_ = 0;
  Punctuality punctuality_ = Punctuality::strict;
  Scope scope_;
  std::size_t known_lanes_ = 0;  // the number of lanes of the scope that are not new in this layer
  std::span<const std::uint32_t> near_;
  std::vector<Trail::Change> changes_;

  // The state that is being expanded.
  std::vector<std::uint32_t> waiting_, updating_;  // lanes whose next item is read-only, and lanes whose next item is an update
  std::int32_t due_ = 0;                           // the earliest end of a window among the next items of these lanes
};

}  // namespace clio::along_times
