#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace clio {

/// A reason why a verdict is weaker than it looks, or something that was skipped or assumed when the file was read.
struct Warning {
  std::string code;        ///< a stable identifier for programs, listed in docs/lint.md
  std::string text;        ///< the full message
  std::string brief = {};  ///< a one-line version of the message that tells the user what to type to fix the problem; may be empty

  friend bool operator==(const Warning&, const Warning&) = default;
};

/// The default code for a note that a file parser adds to the header.
inline constexpr std::string_view kReaderNote = "reader-notes";

/// Adds a note to a Header, or to a struct in which a file parser collects notes for a header.
template <class WithNotes>
void add_note(WithNotes& to, Warning note) {
  to.notes.push_back(std::move(note));
}
/// Adds a note that has no code of its own.
template <class WithNotes>
void add_reader_note(WithNotes& to, std::string text) {
  add_note(to, {std::string(kReaderNote), std::move(text)});
}

}  // namespace clio
