#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

#include "checker/engines/causal/events.hpp"

namespace clio::causal {

/// What an event has in its past, where that is little of the whole: it costs what is found, not what there is. Lifetime: borrows `events`.
///
///     Seen seen(events);
///     if (seen.add(read, Seen::kWhole, 1000)) use(seen.stretches());
class Seen {
 public:
  static constexpr std::uint32_t kWhole = std::numeric_limits<std::uint32_t>::max();

  explicit Seen(const Events& events);

  void forget();
  /// Adds an event and its past: what precedes it in its session, what these events read from, and so on, `depth` reads away at the most.
  /// False where more than `most` events are seen; then some are missing.
  bool add(Event e, std::uint32_t depth, std::size_t most);

  /// Events of a session, or one side event, in the order in which they were found.
  struct Stretch {
    Event from, to;
    std::uint32_t depth;
  };
  [[nodiscard]] const std::vector<Stretch>& stretches() const { return stretches_; }
  [[nodiscard]] std::size_t size() const { return size_; }

  /// These events with sessions and keys numbered anew; `session`, of which some are seen, becomes the number of that session. Reads from
  /// what is not seen are undecided.
  [[nodiscard]] Events events(std::uint32_t& session);

 private:
  static constexpr std::uint32_t kNothing = std::numeric_limits<std::uint32_t>::max();

  void enter(Event e, std::uint32_t depth);

  const Events* events_;
  std::vector<Event> end_;                  // by session: the end of what is seen, or kNothing
  std::vector<std::uint32_t> side_number_;  // by side event: kNothing, or its place in sides_ once they are numbered
  std::vector<std::uint32_t> sessions_;     // that are seen
  std::vector<Event> sides_;
  std::vector<Stretch> stretches_;
  std::size_t explored_ = 0, size_ = 0;
  std::vector<std::uint32_t> key_number_;  // by key; made when events() is called first
};

}  // namespace clio::causal
