#pragma once

#include <string>

#include "adapters/events/pairing.hpp"
#include "adapters/format.hpp"
#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// Assigns call and response times that preserve the order of the events: by :time, and then by position in the file. Most events keep
/// their :time. But if a response and the next invocation have the same time, a History would treat them as concurrent. The invocation is
/// then moved later, which may push later events forward too. `moved` receives the shifts.
///
/// If some :time is missing or -1, or all are equal, the events' positions in the file are used as times instead. Returns the reason for
/// this fallback (for Header::order_for_times), or an empty string if :time was usable. `field` is the name of the time field, for use in
/// that reason.
/// Precondition: the file has invocations (log.called).
[[nodiscard]] std::string hand_out_times(Log& log, const std::string& field, events::OrderedTimes& moved);

/// Checks Clio's assumption that the file's times are nanoseconds, if an option has a duration such as 500ms. If the times were really
/// microseconds, 500ms would act like 500s. Call this before settle_times().
/// - If the times do not look like nanoseconds, marks the unit as unknown.
/// - If they look like nanoseconds but are not Unix timestamps, adds a note about the assumption.
void vet_guessed_unit(Log& log, const ReadOptions& options);

/// Calls hand_out_times(), and fills in the header's time fields, the nemesis annotations and the log's notes.
void settle_times(Log& log, edn::Syntax syntax, Header& header);

/// Sets the process, line and times of the operation `row`. Precondition: row.status is known, and settle_times() has been called.
void set_who_and_when(const Log& log, const Recorded& recorded, HistoryBuilder& builder, Operation& row);
[[nodiscard]] Status status_of(const Recorded& recorded, Dialect dialect);

}  // namespace clio::jepsen
