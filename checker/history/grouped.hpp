#pragma once

#include <algorithm>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// The code with which rearranged() marks a header if it has made transactions of single operations. The mark has no text, so it is no
/// note for people. Parts of the history keep it.
inline constexpr std::string_view kGroupedOperations = "grouped-operations";

/// Whether people know the history as one of transactions. Explanations choose their words by this.
[[nodiscard]] inline bool has_transactions_in_file(const History& history) {
  const CodedNotes& notes = history.header().coded_notes;
  return history.transactional() &&
         std::none_of(notes.begin(), notes.end(), [](const Warning& note) { return note.code == kGroupedOperations; });
}

}  // namespace clio
