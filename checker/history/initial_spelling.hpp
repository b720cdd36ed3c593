#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// Begins the note of a reader that took a spelling such as NIL or 0 for the initial value.
inline constexpr std::string_view kInitialSpellingNote = "the initial value is written as ";

/// True for the words that textbooks use for "no value yet".
[[nodiscard]] inline bool is_nil_word(std::string_view word) {
  constexpr std::array<std::string_view, 11> kWords{"NIL", "nil", "Nil", "NULL", "Null", "None", "none", "NONE", "⊥", "⟂", "∅"};
  return std::find(kWords.begin(), kWords.end(), word) != kWords.end();
}

/// True if a read of the initial value is shown with that value, as its author wrote it, instead of "-".
[[nodiscard]] inline bool spells_initial_value(const Header& header) {
  if (const std::string* word = header.initial.as_string(); word != nullptr && is_nil_word(*word)) return true;
  return find_note(header, "initial-spelling") != nullptr;
}

}  // namespace clio
