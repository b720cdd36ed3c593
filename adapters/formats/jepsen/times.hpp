#pragma once

#include <string>

#include "adapters/format.hpp"
#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// Assigns call and response times that preserve the order of the events. Events are ordered by :time, and ties by position in the file. A
/// History treats equal times as concurrent, so an invocation that follows a response with the same time is moved later. Any events that
/// must stay after that invocation are moved too. All other events keep their times.
///
/// If any event has no time (Jepsen writes -1), or all times are equal, positions in the file are used as times. In that case the function
/// returns the reason, for Header::order_for_times; otherwise it returns an empty string. `field` is the name of the time field, for use in
/// messages. `moved` is increased to the largest amount by which a time was moved. Precondition: the file has invocations (log.called).
[[nodiscard]] std::string hand_out_times(Log& log, const std::string& field, Time& moved);
[[nodiscard, deprecated("pass `moved`")]] inline std::string hand_out_times(Log& log, const std::string& field) {
  Time moved = 0;
  return hand_out_times(log, field, moved);
}

/// The reader guesses that the times in a file are nanoseconds. This function double-checks that guess if the options contain a duration
/// with a unit, such as 500ms. Mistaking microseconds for nanoseconds would make that duration 1000 times too long. If the guess is
/// doubtful, marks the unit as unknown; if it is merely plausible, adds a note. Call this before settle_times().
void vet_guessed_unit(Log& log, const ReadOptions& options);

/// Calls hand_out_times(), and fills in the header's time fields, the nemesis annotations and the log's notes.
void settle_times(Log& log, edn::Syntax syntax, Header& header);

/// Sets the process, line and times of the operation `row`. Precondition: row.status is known, and settle_times() has been called.
void set_who_and_when(const Log& log, const Recorded& recorded, HistoryBuilder& builder, Operation& row);
[[nodiscard]] Status status_of(const Recorded& recorded, Dialect dialect);

}  // namespace clio::jepsen
