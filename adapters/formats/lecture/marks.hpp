#pragma once

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/lecture/notation.hpp"

namespace clio::lecture {

/// A line without its Markdown and LaTeX markup. It remembers the original column of each remaining character.
class BareLine {
 public:
  /// Precondition: valid UTF-8. Borrows `line`.
  explicit BareLine(std::string_view line);

  [[nodiscard]] std::string_view text() const { return columns_.empty() ? line_ : std::string_view(text_); }
  /// Converts a column of text() to a column in the file.
  [[nodiscard]] std::size_t in_file(std::size_t column) const { return columns_.empty() ? column : columns_[column - 1].in_file; }
  /// Like in_file(), but returns the column on the screen, assuming a tab stop every 8 columns.
  [[nodiscard]] std::size_t on_screen(std::size_t column) const { return columns_.empty() ? column : columns_[column - 1].on_screen; }
  [[nodiscard]] bool has_markup() const { return markup_; }
  [[nodiscard]] bool has_latex() const { return latex_; }

 private:
  struct Column {
    std::size_t in_file = 1, on_screen = 1;
  };
  std::string_view line_;
  std::string text_;
  std::vector<Column> columns_;  // one per character, plus one for the end; empty if the line needs no change
  bool markup_ = false;
  bool latex_ = false;
};

[[nodiscard]] inline bool is_ascii_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
/// The character at the cursor, or 0 at the end.
[[nodiscard]] char32_t next_character(const Cursor& cursor);
[[nodiscard]] std::string_view text_between(const Cursor& begin, const Cursor& end);
/// Consumes the first of these texts that appears at the cursor. Returns false if none does.
bool take_any(Cursor& cursor, std::initializer_list<std::string_view> texts);
/// Like take_any(), but matches whole words and ignores case.
bool take_word(Cursor& cursor, std::initializer_list<std::string_view> words);
/// Consumes a right arrow, such as "->", "==>" or "→".
bool take_arrow(Cursor& cursor);
/// Consumes line-drawing characters, such as "-", "_" and "─". Returns their number.
std::size_t take_rule(Cursor& cursor);
/// Skips a drawn line, including any arrowhead, such as "----", "- - -", "...." or "──▶". Returns its length in columns.
std::size_t take_line(Cursor& cursor);
/// Consumes a vertical bar, such as "|".
bool take_pipe(Cursor& cursor);

/// True for non-ASCII dashes, arrows, check marks and box-drawing characters, which the parser must not treat as letters.
[[nodiscard]] constexpr bool is_drawn(char32_t c) {
  return (c >= 0x2010 && c <= 0x2015) || c == 0x2212 || (c >= 0x2190 && c <= 0x21FF) || (c >= 0x2500 && c <= 0x257F) ||
         (c >= 0x27F5 && c <= 0x27FC) || (c >= 0x2794 && c <= 0x27BF) || (c >= U'✓' && c <= U'✘') || c == U'▶' || c == U'►' || c == U'…' ||
         c == U'≔' || c == U'＝';
}

/// True for a word that labels a time axis: "time", "t", "t3", "step", a number.
[[nodiscard]] bool is_axis_word(std::string_view word);
/// True for a line that only decorates a diagram: a horizontal rule, a time axis or a code fence.
[[nodiscard]] bool is_decoration(std::string_view line);

}  // namespace clio::lecture
