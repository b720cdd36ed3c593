#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "checker/budget/reservation.hpp"
#include "checker/engines/backtracking.hpp"
#include "checker/engines/linearizable/growth.hpp"
#include "checker/engines/linearizable/mask.hpp"
#include "checker/engines/linearizable/object_problem.hpp"
#include "checker/engines/linearizable/trace.hpp"
#include "checker/objects/object_state.hpp"

namespace clio::linearizable {

/// Searches for a linearization by applying one operation at a time. It is designed to make few calls to the object's specification. It
/// finds a linearization if one exists, unless it runs short of memory and gives up. eager.cpp describes its rules.
///
/// - An *item* is an operation's index in ObjectProblem::items.
/// - An operation *leaves* the search when it returns or can no longer matter. These moments divide the history into *layers*.
/// - Each operation in progress occupies a *slot*, which is one of the 64 * kWords bits of a mask.
/// - A *move* either applies an operation or advances to the next layer.
template <std::size_t kWords>
class Eager {
 public:
  Eager(const ObjectProblem& problem, const Timeline& times, Budget& budget);

  /// Continues the search for about `steps` steps. A step is one call of the object's specification.
  Search run(std::uint64_t steps);
  /// Like run(), but `steps` limits the total number of steps since the search began. The limit rises slightly with each layer reached.
  /// Gives up if the search uses more than `bytes` of memory.
  Search run_within(std::uint64_t steps, std::size_t bytes);
  /// True if the search gave up and freed its memory. From then on, run() returns Search::paused.
  [[nodiscard]] bool gave_up() const { return given_up_; }

  /// The furthest layer that the search has reached.
  [[nodiscard]] std::uint32_t last_layer() const { return last_layer_; }
  /// Returns the linearization that was found. Precondition: the search returned Search::found.
  [[nodiscard]] std::vector<Chosen> choices() const;

 private:
  using Slots = Mask<kWords>;
  static constexpr std::uint32_t kNothing = ~std::uint32_t{0};

  struct Config {
    Slots needs;  ///< the operations in progress that must still take effect
    Slots used;   ///< the operations in progress, of known outcome, that have changed the state
    Slots spent;  ///< the operations of unknown outcome that have changed the state
    StateId state{};
    std::uint32_t layer = 0;
  };
  struct Node {
    Config config;
    std::uint32_t parent, item;  ///< the previous node and the item applied; `item` is kNothing for a move to the next layer
    std::uint32_t alike_before;  ///< the previous node whose Config has the same `layer`, `state` and `used`
    std::uint32_t below;         ///< the node below this one on its layer's stack (Layer::waiting)
    std::uint32_t move = 0;      ///< the number of the next move to try from this node, or kNothing
  };
  struct Open {
    std::uint32_t item, slot;
  };
  /// A layer's operations of known outcome are in open_: the read-only ones in [observers, changers), the updates in [changers, end). Each
  /// range is sorted by the layer at which its operations leave.
  struct Layer {
    std::size_t observers, changers, end;
    std::uint32_t unknown;             ///< the number of operations in unknown_ that have been called
    std::uint32_t waiting = kNothing;  ///< the top of the stack of this layer's nodes that have moves left to try
  };

  [[nodiscard]] std::span<const Open> part(std::size_t begin, std::size_t end) const { return {open_.data() + begin, end - begin}; }
  void add_layer();
  [[nodiscard]] std::optional<StateId> step(StateId state, std::uint32_t item);
  bool look(Config& config, std::span<const Open> open);
  void enter(Config& config);
  void leave(Config& config);
  [[nodiscard]] bool only_passes(const Config& config) const;
  [[nodiscard]] bool is_ahead(const Config& config);
  [[nodiscard]] std::uint32_t& last_alike(const Config& config);
  bool add(Config config, std::uint32_t parent, std::uint32_t item);
  void wait(std::uint32_t node);
  [[nodiscard]] bool first_of_alike(const Config& config, std::span<const Open> earlier, const Open& open) const;
  [[nodiscard]] bool try_move(std::uint32_t node, std::uint32_t move);
  void go_on(std::uint32_t layer);
  [[nodiscard]] bool turn();
  void account();
  void give_up();

  const std::vector<ObjectProblem::Item>& items_;
  const Timeline& times_;
  Budget& budget_;
  Reservation reservation_;
  std::unique_ptr<ObjectSpace> space_;
  const Growth growth_;
  bool guessing_, given_up_ = false;
  // By item. If the item's outcome is known, this is the layer at which it leaves. Otherwise it is the slot of the previous item of unknown
  // outcome that made the same request, or kNothing.
  std::vector<std::uint32_t> rank_;
  std::vector<Open> open_, unknown_;
  std::vector<Layer> layers_;  // the layers entered so far
  std::vector<Node> nodes_;
  std::vector<std::uint32_t> table_;    // hash table of the newest node for each layer, state and Config::used
  std::vector<std::uint32_t> put_off_;  // nodes to try last, because Growth suggests that they are dead ends
  std::uint32_t first_ = 0, last_ = 0;  // the range of layers that may have nodes with moves left to try
  std::uint32_t last_layer_ = 0, found_ = kNothing;
  std::uint64_t steps_ = 0, advanced_at_ = 0, accounted_at_ = 0, turns_ = 0;
};

}  // namespace clio::linearizable
