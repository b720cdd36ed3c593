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

/// The beginning of an order. Its version of the trail says how far each session has come and what each key holds.
struct State {
  Trail::Version version = 0;
  std::uint32_t left = 0;    ///< transactions still to be placed
  std::int32_t clock = 0;    ///< the latest beginning of a window among its updates
  std::uint32_t family = 0;  ///< inherited; the beam tells by it which states have a recent ancestor in common
  bool on_time = true;       ///< nobody waits who was overtaken
  std::int64_t paid = 0;     ///< the part of `cost` that its successors inherit
  std::int64_t cost = 0;
  std::uint64_t hash = 0;   ///< of the updates taken and what the keys hold
  std::uint64_t waits = 0;  ///< a bit for each observation that a session waits at
  std::uint64_t used = 0;   ///< a bit for each nearby unknown transaction that was taken

  /// Whether it can do all that the other can. Bits and hashes may collide, which loses a guess and no more.
  [[nodiscard]] bool covers(const State& other) const {
    return hash == other.hash && left <= other.left && ((waits & ~other.waits) | (used & ~other.used)) == 0;
  }
};

/// A successor that is not in the trail yet: `state.version` is its parent's.
struct Offer {
  State state;
  std::uint32_t changes, changes_end;
};

enum class Punctuality : std::uint8_t {
  strict,  ///< no update is taken while somebody waits whose window has ended before that of the update begins
  loose,   ///< that only costs
};

/// What may come next in an order that follows a timetable. A move takes one transaction that changes something, and then all that only
/// observe and have become right. Lifetime: borrows the history, the units and the budget.
class Moves {
 public:
  /// The sessions that are looked at: those that have begun by the timetable, or soon will, and that some state has not finished.
  struct Scope {
    std::vector<std::uint32_t> lanes;
    std::size_t begun = 0;
  };

  Moves(const BaseRelations& relations, std::span<const KeyId> keys, const OrderUnits& units, const Timetable& table, Budget& budget);

  [[nodiscard]] State first() const { return {.left = required_}; }
  [[nodiscard]] std::int32_t update_count() const { return updates_; }

  /// Begins a layer, whose states have taken `layer` updates. The higher the `level`, the further it looks. Earlier offers are void.
  void begin_layer(std::int32_t layer, std::int32_t level, Punctuality punctuality);
  /// Offers the successors of a state by an update, and by an unknown transaction unless `by_unknown` is null. True: there is no need, for
  /// the state is now a whole order.
  [[nodiscard]] bool expand(State& state, std::vector<Offer>& by_update, std::vector<Offer>* by_unknown);
  [[nodiscard]] State accept(const Offer& offer);
  /// The most punctual state of this layer has placed everything whose window ends before this.
  [[nodiscard]] std::int32_t placed_until() const { return placed_until_; }

  [[nodiscard]] const Scope& scope() const { return scope_; }
  /// Goes back to an earlier layer, which had this scope, and at which the trail ended with `newest`.
  void go_back(Scope scope, Trail::Version newest);
  [[nodiscard]] const Trail& trail() const { return trail_; }
  /// Appends the transactions of a version to `order`, and begins a new trail with it.
  void commit(Trail::Version version, std::vector<OpId>& order);

  /// How much was done so far, in units of about one step of a register.
  [[nodiscard]] std::uint64_t work() const { return work_; }
  /// Cost: O(keys).
  [[nodiscard]] std::size_t bytes() const;
  [[nodiscard]] std::size_t key_count() const { return spaces_.size(); }

 private:
  static constexpr std::uint32_t kNoLane = ~std::uint32_t{0};
  struct Item {
    OrderUnits::Unit unit;
    Window window;
    std::uint64_t waits = 0;  // State::waits of a session that has come to it
  };
  /// A session, or one unknown transaction. Its slot of the trail holds its next item; the slots of the keys follow those of the lanes.
  struct Lane {
    std::uint32_t begin, end;
    std::uint32_t session = kNoLane, after = 0;  // as in OrderUnits::Optional
    bool spare = false;                          // it need not be taken
    std::uint64_t used = 0;                      // of a spare one: its bit of State::used
    std::uint64_t open_in = 0;                   // the last of rounds_ in which some state had not finished it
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
  std::vector<std::uint32_t> needed_, spares_;  // lanes, by the beginning of their first window
  std::uint32_t required_ = 0;
  std::int32_t updates_ = 0;
  bool grows_ = false;  // a read whose answer the object exceeds can never be right again
  std::uint64_t work_of_step_ = 1, work_ = 0;
  Trail trail_{{}};

  // Of the layer.
  std::uint64_t rounds_ = 0;  // of begin_layer()
  std::int32_t layer_ = 0, reach_ = 0, placed_until_ = 0;
  Punctuality punctuality_ = Punctuality::strict;
  Scope scope_;
  std::size_t known_lanes_ = 0;  // of the scope; the others are new
  std::span<const std::uint32_t> near_;
  std::vector<Trail::Change> changes_;

  // Of the state that is expanded.
  std::vector<std::uint32_t> waiting_, updating_;  // lanes, by what their next item does
  std::int32_t due_ = 0;                           // the earliest end of these items' windows
};

}  // namespace clio::along_times
