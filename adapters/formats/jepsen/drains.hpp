#pragma once

#include <string_view>

#include "adapters/formats/jepsen/log.hpp"
#include "base/edn/lexer.hpp"

namespace clio::jepsen {

/// Replaces each :drain (Jepsen's operation that empties a queue) with one dequeue, or pop for a stack, per returned element. The dequeues
/// run in the order of the elements, unless another operation completed during the drain, in which case they are concurrent. A crashed
/// drain may have removed elements without reporting them, so it also produces dequeues with unknown outcomes. Call this before
/// hand_out_times(). Cost: linear.
void expand_drains(Log& log, std::string_view text, edn::Lexer& lexer);

}  // namespace clio::jepsen
