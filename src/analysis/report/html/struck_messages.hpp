#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "src/analysis/report/html/followed_values.hpp"

namespace clio {

/// A message that a fault has lost, repeated, or delivered after a newer message, a restart or a change of leader.
struct StruckMessage {
  enum class How : std::uint8_t { lost, repeated, late };

  std::size_t message = 0;  ///< an index into Trace::messages
  How how = How::lost;
  bool is_needed = false;                    ///< true if a replay that differed only in sparing this message has passed
  std::optional<std::size_t> next_log = {};  ///< the line that its receiver logged next, as an index into Trace::notes
};

/// A fault of the run's scenario that hits the messages of one link. Times are microseconds since the trace's time 0.
struct MessageWindow {
  std::uint32_t from = 0, to = 0;
  Time at = 0, until = 0;
  StruckMessage::How how = StruckMessage::How::lost;
  bool is_of_arrival = false;  ///< true if it repeats old messages during the window, and false if it hits those sent during it
  bool is_needed = false;      ///< true if a replay without the fault has passed
};

/// True if the window's fault can explain what happened to the message.
[[nodiscard]] bool is_hit_by(const MessageWindow& window, const Trace& trace, const StruckMessage& struck);

struct StruckMessages {
  std::vector<StruckMessage> shown;  ///< in the order of time
  std::size_t others = 0;
};

/// Returns the trace lines of the messages that seem to carry the followed updates, or that were lost while one of them was in progress.
[[nodiscard]] std::vector<std::size_t> likely_carriers(const History& history, const FollowedValues& followed, const Trace& trace);

/// Finds the struck messages that were sent before `failed_at`, and selects a few. It prefers those that `windows` hit, then
/// those whose trace lines are in `carriers`, and then the most recent. Cost: O(n log n).
[[nodiscard]] StruckMessages struck_messages(const Trace& trace, Time failed_at, std::span<const MessageWindow> windows,
                                             std::span<const std::size_t> carriers);

/// Returns the lower quartile of the messages' delays, because faults may delay most messages. Returns 0 if none has arrived.
[[nodiscard]] double usual_delay(const Trace& trace);

}  // namespace clio
