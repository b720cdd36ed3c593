#pragma once

#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// Sets Trace::Message::is_heartbeat on periodic messages that carry no new information. A response is never a heartbeat unless its request
/// is one. Cost: O(n log n).
void find_heartbeats(Trace& trace, const History& history);

}  // namespace clio
