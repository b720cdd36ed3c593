#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/history.hpp"

namespace clio {

/// One line of a trace (docs/formats/trace.md). A field that is missing or has the wrong type is left empty. Borrows the line.
struct TraceEvent {
  static constexpr Time kTimeMax = Time{1} << 61;  ///< larger times are rejected, so that shifting a time cannot overflow

  Time at = 0;
  std::string what;
  std::optional<std::uint64_t> node, from, to, of, number, operation, session, request, key, version, continues, round, id, answered;
  std::string text;  ///< whichever of `message`, `command`, `answer`, `fault` and `text` the line has
  std::string because, kind, hex, label, reference;
  std::string_view value, body;  ///< JSON
  std::vector<std::uint64_t> nodes, quoted_by;
  bool leads = false, quoted = false, steps_down = false;
};

/// Parses `line` into `event`. Returns a description of the error, or an empty string on success.
[[nodiscard]] std::string_view parse_trace_event(std::string_view line, TraceEvent& event);

/// The time and the kind of an event, read from the beginning of its line.
struct TraceEventHead {
  Time at = 0;
  std::string_view what;
};
/// Reads only the time and the kind, which is much faster than parsing the line. Returns `nullopt` unless the line begins exactly as Clio
/// writes it.
[[nodiscard]] std::optional<TraceEventHead> trace_event_head(std::string_view line);

}  // namespace clio
