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

/// A search that lets one operation after the other take effect, and asks the object as little as it can. Complete, but it gives up where
/// it would take most of the memory that is left. At most 64 * kWords items open at once. The rules are in eager.cpp.
template <std::size_t kWords>
class Eager {
 public:
  Eager(const ObjectProblem& problem, const Timeline& times, Budget& budget);

  /// Goes on for about so many steps of the object.
  Search run(std::uint64_t steps);
  /// Goes on for so many steps, and some more for each layer that it passes. Gives up where it holds more than `bytes`.
  Search run_within(std::uint64_t steps, std::size_t bytes);
  /// Then it has freed its memory, and stays paused.
  [[nodiscard]] bool gave_up() const { return given_up_; }

  /// The last that any configuration has entered.
  [[nodiscard]] std::uint32_t last_layer() const { return last_layer_; }
  /// Precondition: found.
  [[nodiscard]] std::vector<Chosen> choices() const;

 private:
  using Slots = Mask<kWords>;
  static constexpr std::uint32_t kNothing = ~std::uint32_t{0};

  struct Config {
    Slots needs;  ///< open: what must still take effect
    Slots used;   ///< open: what has changed the state
    Slots spent;  ///< unknown operations that have
    StateId state{};
    std::uint32_t layer = 0;
  };
  struct Node {
    Config config;
    std::uint32_t parent, item;  ///< how it was reached; without an item, by leaving a layer
    std::uint32_t alike_before;  ///< the last node with the same layer, state and `used`
    std::uint32_t below;         ///< the next one of its layer that has moves left
    std::uint32_t move = 0;      ///< the next to try; kNothing: none
  };
  struct Open {
    std::uint32_t item, slot;
  };
  /// Where its certain operations stand in open_, by settling: first those that only observe.
  struct Layer {
    std::size_t observers, changers, end;
    std::uint32_t unknown;             ///< how many of unknown_ are called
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
  std::vector<std::uint32_t> rank_;  // by item: the layer at which it leaves; of an unknown one the last alike one before it
  std::vector<Open> open_, unknown_;
  std::vector<Layer> layers_;  // as far as they were entered
  std::vector<Node> nodes_;
  std::vector<std::uint32_t> table_;    // of the last alike nodes
  std::vector<std::uint32_t> put_off_;  // nodes that are ahead
  std::uint32_t first_ = 0, last_ = 0;  // layers: no others have nodes that wait
  std::uint32_t last_layer_ = 0, found_ = kNothing;
  std::uint64_t steps_ = 0, advanced_at_ = 0, accounted_at_ = 0, turns_ = 0;
};

}  // namespace clio::linearizable
