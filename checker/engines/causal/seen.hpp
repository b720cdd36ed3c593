#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

#include "checker/engines/causal/events.hpp"

namespace clio::causal {

/// Collects the causal past of an event, for histories in which that past is small. The cost depends on the number of events found, not on
/// the size of the history. Lifetime: borrows `events`.
///
///     Seen seen(events);
///     if (seen.add(read, Seen::kWhole, 1000)) use(seen.stretches());
class Seen {
 public:
  static constexpr std::uint32_t kWhole = std::numeric_limits<std::uint32_t>::max();

  explicit Seen(const Events& events);

  void forget();
  /// Adds an event and its causal past: the earlier events of its session, the writes that those events read, and so on. It follows at most
  /// `depth` reads-from edges in a row. Returns false, leaving the past incomplete, if it has collected more than `most` events.
  bool add(Event e, std::uint32_t depth, std::size_t most);

  /// A part of the causal past: either consecutive events of one session, or a single *side event* (a write of unknown outcome; see
  /// events.hpp). stretches() lists the parts in the order in which they were found.
  struct Stretch {
    Event from, to;
    std::uint32_t depth;
  };
  [[nodiscard]] const std::vector<Stretch>& stretches() const { return stretches_; }
  [[nodiscard]] std::size_t size() const { return size_; }

  /// Returns the collected events as a separate, smaller Events object. Sessions and keys are renumbered, and `session` is updated to
  /// match. A read whose source was not collected gets the source kUndecided. Precondition: some events of `session` were collected.
  [[nodiscard]] Events events(std::uint32_t& session);

 private:
  static constexpr std::uint32_t kNothing = std::numeric_limits<std::uint32_t>::max();

  void enter(Event e, std::uint32_t depth);

  const Events* events_;
  std::vector<Event> end_;                  // by session: one past its last collected event, or kNothing
  std::vector<std::uint32_t> side_number_;  // by side event: kNothing if not collected; events() stores its index in sides_ here
  std::vector<std::uint32_t> sessions_;     // the sessions with collected events
  std::vector<Event> sides_;
  std::vector<Stretch> stretches_;
  std::size_t explored_ = 0, size_ = 0;
  std::vector<std::uint32_t> key_number_;  // by key; allocated by the first call to events()
};

}  // namespace clio::causal
