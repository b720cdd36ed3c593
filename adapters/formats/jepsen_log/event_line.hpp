#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "adapters/formats/jepsen/event.hpp"

namespace clio::jepsen {

/// An event as Jepsen prints it: process, type, function, value and an optional error, separated by tabs, as in
/// 3<TAB>:invoke<TAB>:cas<TAB>[1 3]. A logger's prefix may precede it.
struct EventLine {
  std::string_view before;  ///< the logger's prefix; empty in a history.txt
  Event event;              ///< the event's spans are offsets into the parsed line; its `line`, `time` and `index` are not set
  bool cut_short = false;   ///< the last word reaches the end of the line, so it may be truncated
};

/// Parses a line, or returns nullopt if it is not an event. Also accepts spaces instead of tabs, as in text copied from a terminal,
/// provided that the event's type starts with a colon (:ok).
[[nodiscard]] std::optional<EventLine> event_line(std::string_view line);

/// Returns an error message if the line comes from Jepsen's logger and is a malformed event. Otherwise returns an empty string.
[[nodiscard]] std::string almost_an_event(std::string_view line);

}  // namespace clio::jepsen
