#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "checker/engines/backtracking.hpp"
#include "checker/engines/linearizable/growth.hpp"
#include "checker/engines/linearizable/mask.hpp"
#include "checker/engines/linearizable/object_problem.hpp"
#include "checker/engines/linearizable/trace.hpp"
#include "checker/engines/reservation.hpp"
#include "checker/objects/object_state.hpp"

namespace clio::linearizable {

/// A search for a linearization that applies one operation at a time and calls the object's specification as rarely as possible. It is
/// complete, but gives up if it would use most of the remaining memory. At most 64 * kWords operations may be in progress at once.
/// A *layer* is the moment just before an operation *leaves* the search, usually because it returns. Each operation in progress occupies a
/// *slot* (see timeline.hpp). eager.cpp describes the rules of the search.
template <std::size_t kWords>
class Eager {
 public:
  Eager(const ObjectProblem& problem, const Timeline& times, Budget& budget);

  /// Continues the search for about `steps` steps. A step is one call of the object's specification.
  Search run(std::uint64_t steps);
  /// Continues the search until it has taken `steps` steps in total, plus a few extra steps for each layer that it has reached. Gives up if
  /// the search uses more than `bytes` of memory.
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
    Slots used;   ///< the operations in progress that have changed the state
    Slots spent;  ///< the operations of unknown outcome that have changed the state
    StateId state{};
    std::uint32_t layer = 0;
  };
  struct Node {
    Config config;
    std::uint32_t parent, item;  ///< the previous node and the item applied; `item` is kNothing for a move to the next layer
    std::uint32_t alike_before;  ///< the previous node with the same layer, state and `used`
    std::uint32_t below;         ///< the next node of the same layer that has moves left
    std::uint32_t move = 0;      ///< the next move to try, or kNothing
  };
  struct Open {
    std::uint32_t item, slot;
  };
  /// The range in open_ of a layer's operations with a known outcome. Read-only operations come first, then updates. Each group is sorted
  /// by the layer at which its operations leave.
  struct Layer {
    std::size_t observers, changers, end;
    std::uint32_t unknown;             ///< the number of operations in unknown_ that have been called
    std::uint32_t waiting = kNothing;  ///< the last node that has moves left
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
  // By item: the layer at which the item leaves. For an item of unknown outcome, the entry is instead the slot of the previous equivalent
  // item.
  std::vector<std::uint32_t> rank_;
  std::vector<Open> open_, unknown_;
  std::vector<Layer> layers_;  // the layers entered so far
  std::vector<Node> nodes_;
  std::vector<std::uint32_t> table_;    // hash table of the last node for each layer, state and `used`
  std::vector<std::uint32_t> put_off_;  // nodes postponed because their state has outgrown a later result (growth.hpp)
  std::uint32_t first_ = 0, last_ = 0;  // the range of layers that may have waiting nodes
  std::uint32_t last_layer_ = 0, found_ = kNothing;
  std::uint64_t steps_ = 0, advanced_at_ = 0, accounted_at_ = 0, turns_ = 0;
};

}  // namespace clio::linearizable
