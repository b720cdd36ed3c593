#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// The first words of the note that a file parser adds to the header when it treats a spelling such as NIL or 0 as the initial value.
inline constexpr std::string_view kInitialSpellingNote = "assumed that the initial value is ";

/// True for the words that textbooks use for "no value yet".
[[nodiscard]] inline bool is_nil_word(std::string_view word) {
  constexpr std::array<std::string_view, 11> kWords{"NIL", "nil", "Nil", "NULL", "Null", "None", "none", "NONE", "⊥", "⟂", "∅"};
  return std::ranges::contains(kWords, word);
}

/// True if a read of the initial value should be displayed with the file's own spelling, such as NIL, instead of "-".
[[nodiscard]] inline bool spells_initial_value(const Header& header) {
  if (const std::string* word = header.initial.as_string(); word != nullptr && is_nil_word(*word)) return true;
  return find_note(header, "initial-spelling") != nullptr;
}

}  // namespace clio
