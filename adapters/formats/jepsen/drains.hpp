#pragma once

#include <string_view>

#include "adapters/edn/lexer.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// Replaces every :drain (Jepsen's operation that empties a queue) with one dequeue, or pop, for each element that it returned. If another
/// operation completed during a drain, the interleaving is unknown, so the elements may have been removed in any order. A drain that
/// crashed is assumed to have removed the elements that it returned, and possibly any others. Call this before hand_out_times(). Cost:
/// linear; does nothing if there is no drain.
void expand_drains(Log& log, std::string_view text, edn::Lexer& lexer);

}  // namespace clio::jepsen
