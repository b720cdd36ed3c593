#pragma once

#include <string_view>

#include "adapters/formats/jepsen/form.hpp"
#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// Infers which reads at the end of a set or counter test are final reads, and marks them. Does nothing if some event has an explicit
/// `:final?` field. Adds a note to the header that explains why the reads were marked. Precondition: settle_times() has been called. Cost:
/// O(n log n) if the history ends with reads, otherwise O(n).
void mark_closing_reads(Log& log, const Form& form, std::string_view text, edn::Lexer& lexer, Header& header);

/// For code that writes a history to a Jepsen file. True if mark_closing_reads() might mistake the history's last reads for final reads
/// when the file is read back. The writer must then add an explicit `:final?` field.
[[nodiscard]] bool may_seem_to_close(const History& history);

}  // namespace clio::jepsen
