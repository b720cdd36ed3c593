#pragma once

#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// Links each log line to the last message that its node had received, and marks the messages that were in flight during a restart. None of
/// these messages counts as a heartbeat, so their is_heartbeat is cleared. It is also cleared on each message that arrived just before its
/// receiver sent a response or another message.
/// Call this after find_heartbeats(). Cost: O(n log n).
void relate_arrivals(Trace& trace);

}  // namespace clio
