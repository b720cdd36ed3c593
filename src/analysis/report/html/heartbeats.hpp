#pragma once

#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// Sets is_heartbeat of the messages that a timer sends with nothing new to say. An answer to any other message is none.
/// Cost: O(n log n).
void find_heartbeats(Trace& trace, const History& history);

}  // namespace clio
