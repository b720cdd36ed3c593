#pragma once

#include <string>

#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// Serializes the trace as the field `trace` of the HTML report's data. `faults` is a list of objects. `messages`, `exchanges`, `notes` and
/// `gaps` are tables: each is a list of integer arrays, with one array for each Trace::Message, Trace::Exchange, Trace::Note or Trace::Gap.
/// The column names of a table are in a separate field, such as `messagesFields`. trace.hpp describes what the columns mean.
[[nodiscard]] std::string trace_json(const Trace& trace);

}  // namespace clio
