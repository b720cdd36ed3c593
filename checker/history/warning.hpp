#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace clio {

/// Something that makes a verdict weaker than it looks, or that a reader left out or assumed.
struct Warning {
  std::string code;        ///< for programs, and stable: one of docs/lint.md
  std::string text;        ///< for people
  std::string brief = {};  ///< the text in one line, with what to type; may be empty

  friend bool operator==(const Warning&, const Warning&) = default;
};

/// The code of a reader's note that has none of its own.
inline constexpr std::string_view kReaderNote = "reader-notes";

/// Those of a header's notes that have a code of their own. They only describe the notes, so they never make two headers differ.
struct CodedNotes : std::vector<Warning> {
  friend bool operator==(const CodedNotes&, const CodedNotes&) { return true; }
};

/// Adds a note with a code to a Header, or to what a reader collects for one.
template <class WithNotes>
void add_note(WithNotes& to, Warning note) {
  to.notes.push_back(note.text);
  to.coded_notes.push_back(std::move(note));
}

}  // namespace clio
