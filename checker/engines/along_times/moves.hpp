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

/// A state of the search: a prefix of a serial order. A transaction is *placed* once it is in this prefix. Its *window* is the interval in
/// which it probably took effect (timetable.hpp). The Trail stores the details of the state under `version`: how far each session has
/// advanced and what each key contains.
struct State {
  Trail::Version version = 0;
  std::uint32_t left = 0;  ///< transactions still to be placed
  std::int32_t clock = 0;  ///< the time that the order has reached: the latest start of a placed update's window
  /// States with the same `family` descend from the same recent state. The search periodically discards all families except that of the
  /// cheapest state, so that old alternatives do not accumulate.
  std::uint32_t family = 0;
  bool on_time = true;      ///< false if an unplaced transaction is overdue: its window ends before `clock`
  std::int64_t paid = 0;    ///< the part of `cost` that carries over to the successors of this state
  std::int64_t cost = 0;    ///< a penalty for straying from the Timetable; the search prefers cheap states
  std::uint64_t hash = 0;   ///< hash of the updates placed and of the states of the keys
  std::uint64_t waits = 0;  ///< a bit for each read-only transaction that blocks its session, because its result does not fit yet
  std::uint64_t used = 0;   ///< a bit for each recent transaction of unknown outcome that has been placed

  /// True if this state can be extended in every way that `other` can, so that `other` can be discarded. A hash or bit collision may make
  /// the search miss an order, but never makes it return an invalid order.
  [[nodiscard]] bool covers(const State& other) const {
    return hash == other.hash && left <= other.left && ((waits & ~other.waits) | (used & ~other.used)) == 0;
  }
};

/// A candidate for the next state. Moves::accept() stores it in the trail; until then, `state.version` is the version of its parent.
struct Offer {
  State state;
  std::uint32_t changes, changes_end;
};

enum class Punctuality : std::uint8_t {
  strict,  ///< an update must wait for all transactions whose windows end before its own window begins
  loose,   ///< an update may ignore the order of the windows, at a higher cost
};

/// Generates the successors of a search state, guided by a timetable. Each move places one update. It then places every read-only
/// transaction whose recorded result matches the new state. Lifetime: borrows the history, the units and the budget.
class Moves {
 public:
  /// The sessions that the search currently considers. A session enters the scope shortly before its first window, and leaves once it is
  /// finished in every search state.
  struct Scope {
    std::vector<std::uint32_t> lanes;
    std::size_t begun = 0;
  };

  Moves(const BaseRelations& relations, std::span<const KeyId> keys, const OrderUnits& units, const Timetable& table, Budget& budget);

  [[nodiscard]] State first() const { return {.left = required_}; }
  [[nodiscard]] std::int32_t update_count() const { return updates_; }

  /// Begins a layer, which is the set of states that have placed `layer` updates. The higher `level` is, the further the moves look ahead
  /// in the timetable. Invalidates all earlier offers.
  void begin_layer(std::int32_t layer, std::int32_t level, Punctuality punctuality);
  /// Generates the successors of `state`. A successor that places an update is appended to `by_update`. A successor that places a
  /// transaction of unknown outcome is appended to `by_unknown`, unless that is null. If `state` is already a complete order, appends
  /// nothing and returns true.
  [[nodiscard]] bool expand(State& state, std::vector<Offer>& by_update, std::vector<Offer>* by_unknown);
  [[nodiscard]] State accept(const Offer& offer);
  /// Returns how far this layer has advanced in the timetable: for the most advanced state, the earliest end of a window among the next
  /// transactions of the sessions in scope.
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
    std::uint64_t waits = 0;  // the bits to set in State::waits while this item is next in its session
  };
  /// A sequence of items: either a session, or a single transaction of unknown outcome. The trail has one slot per lane, which stores the
  /// index of the lane's next item, followed by one slot per key.
  struct Lane {
    std::uint32_t begin, end;
    std::uint32_t session = kNoLane, after = 0;  // unknown outcome: can be placed only once lane `session` has reached item `after`
    bool spare = false;                          // true if the order may omit this lane
    std::uint64_t used = 0;                      // for a spare lane, its bit in State::used
    std::uint64_t open_in = 0;                   // the last layer (counted by rounds_) in which some state still had items left here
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
  std::vector<std::uint32_t> needed_, spares_;  // the required and the spare lanes, each sorted by the start of their first window
  std::uint32_t required_ = 0;
  std::int32_t updates_ = 0;
  bool grows_ = false;  // lists, or counters that only increase: once a value exceeds a read's result, that read can never be placed
  std::uint64_t work_of_step_ = 1, work_ = 0;
  Trail trail_{{}};

  // The current layer.
  std::uint64_t rounds_ = 0;  // the number of calls to begin_layer()
  std::int32_t layer_ = 0, reach_ = 0, placed_until_ = 0;
  Punctuality punctuality_ = Punctuality::strict;
  Scope scope_;
  std::size_t known_lanes_ = 0;  // the size of scope_.lanes before begin_layer() added new lanes
  std::span<const std::uint32_t> near_;
  std::vector<Trail::Change> changes_;

  // The state that is being expanded.
  std::vector<std::uint32_t> waiting_, updating_;  // lanes whose next item is read-only, and lanes whose next item is an update
  std::int32_t due_ = 0;                           // the earliest end of a window among the next items of these lanes
};

}  // namespace clio::along_times
