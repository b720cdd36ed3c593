#pragma once

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/lecture/notation.hpp"

namespace clio::lecture {

/// A line without its Markdown and LaTeX markup, with the original column of each character that is left.
class BareLine {
 public:
  /// Precondition: valid UTF-8. Borrows `line`.
  explicit BareLine(std::string_view line);

  [[nodiscard]] std::string_view text() const { return columns_.empty() ? line_ : std::string_view(text_); }
  /// The column in the file, for a column of text().
  [[nodiscard]] std::size_t in_file(std::size_t column) const { return columns_.empty() ? column : columns_[column - 1].in_file; }
  /// The same with a tab stop every 8 columns.
  [[nodiscard]] std::size_t on_screen(std::size_t column) const { return columns_.empty() ? column : columns_[column - 1].on_screen; }
  [[nodiscard]] bool has_markup() const { return markup_; }
  [[nodiscard]] bool has_latex() const { return latex_; }

 private:
  struct Column {
    std::size_t in_file = 1, on_screen = 1;
  };
  std::string_view line_;
  std::string text_;
  std::vector<Column> columns_;  // one more than characters; empty if the line needs no change
  bool markup_ = false;
  bool latex_ = false;
};

[[nodiscard]] inline bool is_ascii_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
/// The character at the cursor, or 0 at the end.
[[nodiscard]] char32_t next_character(const Cursor& cursor);
/// The text between two positions in one line.
[[nodiscard]] std::string_view text_between(const Cursor& begin, const Cursor& end);
/// Goes over the first of these texts that stands at the cursor.
bool take_any(Cursor& cursor, std::initializer_list<std::string_view> texts);
/// The same for whole words, in any case.
bool take_word(Cursor& cursor, std::initializer_list<std::string_view> words);
/// Goes over an arrow to the right, such as "->", "==>" or "→".
bool take_arrow(Cursor& cursor);
/// Goes over the characters that lines are drawn with, such as "-", "_" and "─". Returns their number.
std::size_t take_rule(Cursor& cursor);
/// Skips a solid, dashed or dotted line with its arrowhead, such as "----", "- - -", "...." or "──▶". Returns its length in columns.
std::size_t take_line(Cursor& cursor);
/// Goes over a vertical line.
bool take_pipe(Cursor& cursor);

/// True for the dashes, arrows, ticks and box-drawing characters beyond ASCII. A bare word could otherwise hold them.
[[nodiscard]] constexpr bool is_drawn(char32_t c) {
  return (c >= 0x2010 && c <= 0x2015) || c == 0x2212 || (c >= 0x2190 && c <= 0x21FF) || (c >= 0x2500 && c <= 0x257F) ||
         (c >= 0x27F5 && c <= 0x27FC) || (c >= 0x2794 && c <= 0x27BF) || (c >= U'✓' && c <= U'✘') || c == U'▶' || c == U'►' || c == U'…' ||
         c == U'≔' || c == U'＝';
}

/// True for a word that labels a time axis: "time", "t", "t3", "step", a number.
[[nodiscard]] bool is_axis_word(std::string_view word);
/// True for a line that only decorates a diagram: a rule, a time axis or a code fence.
[[nodiscard]] bool is_decoration(std::string_view line);

}  // namespace clio::lecture
