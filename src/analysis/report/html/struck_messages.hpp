#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// A message that a fault has lost, repeated or delayed.
struct StruckMessage {
  enum class How : std::uint8_t { lost, repeated, late };

  std::size_t message = 0;  ///< an index into Trace::messages
  How how = How::lost;
};

/// A fault of the run's scenario that hits the messages of one link. Times are microseconds since the trace's time 0.
struct MessageWindow {
  std::uint32_t from = 0, to = 0;
  Time at = 0, until = 0;
  StruckMessage::How how = StruckMessage::How::lost;
  bool is_of_arrival = false;  ///< true if it repeats old messages during the window, and false if it hits those sent during it
};

/// True if the window's fault can explain what happened to the message.
[[nodiscard]] bool is_hit_by(const MessageWindow& window, const Trace& trace, const StruckMessage& struck);

/// Returns the message that each window has hit, in the order of arrival. A window that has hit several messages is omitted, because a
/// replay without it proves nothing about any one of them. Cost: O(n log n) for each window.
[[nodiscard]] std::vector<StruckMessage> struck_messages(const Trace& trace, std::span<const MessageWindow> windows);

/// Returns the lower quartile of the messages' delays, because faults may delay most messages. Returns 0 if none has arrived.
[[nodiscard]] double usual_delay(const Trace& trace);

}  // namespace clio
