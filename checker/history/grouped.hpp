#pragma once

#include <algorithm>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// The code of the note that rearranged() adds to a history's header when it has grouped single operations into transactions. The note has
/// no text, so it is never displayed. Sub-histories inherit it.
inline constexpr std::string_view kGroupedOperations = "grouped-operations";

/// True if the history has transactions that come from its file, and not from rearranged(). Explanations use this to choose their wording.
[[nodiscard]] inline bool has_transactions_in_file(const History& history) {
  const CodedNotes& notes = history.header().coded_notes;
  return history.transactional() &&
         std::none_of(notes.begin(), notes.end(), [](const Warning& note) { return note.code == kGroupedOperations; });
}

}  // namespace clio
