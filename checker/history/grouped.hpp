#pragma once

#include <algorithm>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// The code of a header note which says that Clio created the history's transactions, by grouping single operations (rearranged()).
/// The note has no text, so it is never displayed. Sub-histories inherit the note.
inline constexpr std::string_view kGroupedOperations = "grouped-operations";

/// True if the history has transactions that come from its file, and that Clio did not create by grouping operations. Explanations use this
/// to choose their wording.
[[nodiscard]] inline bool has_transactions_in_file(const History& history) {
  const CodedNotes& notes = history.header().coded_notes;
  return history.transactional() &&
         std::none_of(notes.begin(), notes.end(), [](const Warning& note) { return note.code == kGroupedOperations; });
}

}  // namespace clio
