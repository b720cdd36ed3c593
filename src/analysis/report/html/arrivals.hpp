#pragma once

#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// Marks the messages that may explain a failure:
/// - the last message that a node received before it logged a line or exited, or shortly before it sent something;
/// - messages that were in flight while their sender or receiver restarted.
/// The report hides heartbeats by default, so this function clears Trace::Message::is_heartbeat on the marked messages. It also links each
/// log line to the last message that the node had received. Call it after find_heartbeats(). Cost: O(n log n).
void relate_arrivals(Trace& trace);

}  // namespace clio
