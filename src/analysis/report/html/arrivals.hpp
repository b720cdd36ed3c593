#pragma once

#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// Finds the message that preceded each log line, and the messages that crossed a restart. Neither counts as a heartbeat afterwards, nor
/// does a message that preceded another action of its receiver. Call it after find_heartbeats(). Cost: O(n log n).
void relate_arrivals(Trace& trace);

}  // namespace clio
