#pragma once

#include <string_view>

#include "adapters/formats/jepsen/form.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// Marks the reads with which a test of a set or counter ends, unless some event has a :final?. A note in the header says why.
/// Precondition: settle_times() has been called. Cost: O(n log n) where the history ends with reads, else O(n).
void mark_closing_reads(Log& log, const Form& form, std::string_view text, edn::Lexer& lexer, Header& header);

/// False if mark_closing_reads() would certainly mark nothing in a file that holds this history.
[[nodiscard]] bool may_seem_to_close(const History& history);

}  // namespace clio::jepsen
