#pragma once

#include <memory>
#include <vector>

#include "checker/budget/reservation.hpp"
#include "checker/engines/linearizable/closure.hpp"
#include "checker/engines/linearizable/foresight.hpp"
#include "checker/engines/linearizable/mask.hpp"
#include "checker/engines/linearizable/object_problem.hpp"
#include "checker/engines/linearizable/trace.hpp"
#include "checker/objects/object_state.hpp"

namespace clio::linearizable {

/// The configurations of a search over any object, for explore.hpp; at most 64 * kWords items open at once. The rules are in object_search.cpp.
template <std::size_t kWords>
class ObjectSystem {
 public:
  using Slots = Mask<kWords>;
  struct Config {
    Slots needs;  ///< open: what must still take effect
    Slots used;   ///< open: what took effect and may have changed the state
    StateId state;
    Trace::Node trace;
  };

  ObjectSystem(const ObjectProblem& problem, const Timeline& times, const Foresight& foresight, Budget& budget);

  [[nodiscard]] std::uint32_t layers() const { return times_.layers(); }
  [[nodiscard]] Config start() { return {{}, {}, space_->initial(), Trace::kRoot}; }
  std::uint32_t successors_from(std::uint32_t length, std::uint32_t layer, Config config, std::vector<Config>& out);
  [[nodiscard]] std::uint64_t hash(const Config& c) const { return c.used.hash(c.needs.hash(static_cast<std::uint64_t>(c.state) + 1)); }
  [[nodiscard]] bool same(const Config& a, const Config& b) const { return a.state == b.state && a.needs == b.needs && a.used == b.used; }
  [[nodiscard]] bool dominates(const Config& a, const Config& b) const {
    return a.state == b.state && a.needs.within(b.needs) && a.used.within(b.used);
  }
  [[nodiscard]] std::uint32_t group(const Config& c) const { return static_cast<std::uint32_t>(c.state); }
  [[nodiscard]] Trace& trace() { return trace_; }
  void account();

 private:
  [[nodiscard]] bool spent();
  void move_to(std::uint32_t layer);
  void enter(std::uint32_t layer, Config& config);
  void look(Config& config, std::uint32_t slot);
  void look_around(Config& config);
  [[nodiscard]] Slots firsts_of_alike(const Config& config);
  [[nodiscard]] bool passed_a_read(const Config& config) const;
  [[nodiscard]] bool take(const Config& from, std::uint32_t slot, Config& to);

  const ObjectProblem& problem_;
  const Timeline& times_;
  const Foresight& foresight_;
  Budget& budget_;
  Reservation reservation_;
  std::uint32_t asked_ = 0;
  std::unique_ptr<ObjectSpace> space_;
  Trace trace_;
  std::uint32_t layer_ = 0, arrived_ = 0;
  std::vector<std::uint32_t> item_at_;  // by slot
  std::vector<std::uint32_t> firsts_;   // scratch space of firsts_of_alike()
  Slots open_, changing_;
  Closure<Config> closure_;
};

}  // namespace clio::linearizable
