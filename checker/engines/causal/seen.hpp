#pragma once

#include <cstdint>
#include <limits>
#include <vector>

#include "checker/engines/causal/event_order.hpp"
#include "checker/engines/causal/events.hpp"

namespace clio::causal {

/// Cuts windows out of the causal past of sessions. The cost depends on the size of the window, not on the size of the history.
/// Lifetime: borrows `order`.
class Seen {
 public:
  static constexpr std::uint32_t kWhole = std::numeric_limits<std::uint32_t>::max();

  explicit Seen(const EventOrder<Events>& order);

  /// Returns the events of the session, the writes that they read, the earlier events of those writes' sessions, and so on. It follows at
  /// most `depth` reads-from edges in a row, and omits the events whose position is below `floor`. A read whose source is omitted reads the
  /// initial value. Sessions and keys are renumbered, and `session` is updated to match.
  /// Precondition: the session's last event is not below `floor`. The order needs to be sorted only if `floor` is not 0.
  [[nodiscard]] Events window(std::uint32_t& session, std::uint32_t depth, Position floor);

 private:
  static constexpr std::uint32_t kNothing = std::numeric_limits<std::uint32_t>::max();

  /// Consecutive events of one lane that were found together.
  struct Stretch {
    Event from, to;
    std::uint32_t depth;
  };
  /// The events of a lane that are in the window.
  struct Lane {
    Event from = kNothing, to = kNothing;
    Event first_number = 0;     // of `from`, in the window
    std::uint32_t session = 0;  // in the window
  };

  void collect(Event top, std::uint32_t depth);
  void enter(Event e, std::uint32_t depth);
  Lane& open(std::uint32_t lane, Event begin, Event end);
  void number_lanes(Events& window);
  void copy_events(Events& window);
  [[nodiscard]] Event number_of(Event e) const;

  const EventOrder<Events>* order_;
  const Events* events_;
  Position floor_ = 0;
  std::vector<Lane> lanes_;
  std::vector<std::uint32_t> opened_;      // the lanes in use
  std::vector<Stretch> stretches_;         // in the order in which they were found
  std::vector<std::uint32_t> key_number_;  // by key: in the window, or kNothing
};

}  // namespace clio::causal
