#pragma once

#include <string>

#include "adapters/format.hpp"
#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// Gives the operations times that say what the file says: of two events that which has the earlier :time came first, and at one time that
/// which stands first. A history's intervals are closed, so a call that follows an answer at the same time moves behind it, and what comes
/// after keeps its order; everything else keeps its time.
///
/// Where an event has no time (or -1, as Jepsen writes it), or all have the same, positions in the file are the times. The result says why,
/// for the header's `order_for_times`, and is empty otherwise. `field` is how messages name :time. `moved` is raised to the furthest
/// that a time was moved. Precondition: log.called.
[[nodiscard]] std::string hand_out_times(Log& log, const std::string& field, Time& moved);
[[nodiscard, deprecated("pass `moved`")]] inline std::string hand_out_times(Log& log, const std::string& field) {
  Time moved = 0;
  return hand_out_times(log, field, moved);
}

/// A duration with a unit allows a thousand times too much if microseconds are taken for nanoseconds. So if the options have one, a
/// doubtful guess leaves the unit unknown, and any other gets a note. Call it before settle_times().
void vet_guessed_unit(Log& log, const ReadOptions& options);

/// As hand_out_times(), with what the header says of it, of the nemesis, and whatever else is to be noted of the log.
void settle_times(Log& log, edn::Syntax syntax, Header& header);

/// Who did it, and when. Precondition: row.status is known, and settle_times() has been called.
void set_who_and_when(const Log& log, const Recorded& recorded, HistoryBuilder& builder, Operation& row);
[[nodiscard]] Status status_of(const Recorded& recorded, Dialect dialect);

}  // namespace clio::jepsen
