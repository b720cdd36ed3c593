#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace clio::csv {

/// What stands in a row between two separators.
struct RowCell {
  std::string_view text;  ///< without its quotes; a bare one also without the blanks around it
  bool quoted = false;
  std::string_view padded = {};  ///< a bare cell with the spaces around it, if there are any
};

/// The rows of a text (RFC 4180): cells between separators, in quotes where they hold separators, quotes (doubled) or line breaks. Empty
/// lines are no rows.
class Rows {
 public:
  explicit Rows(std::string_view text, char separator = ',') : text_(text), separator_(separator) {}

  /// Reads the next row into `cells`, whose texts stay until the next call; false at the end, and where the row is wrong: then `fault` says
  /// how.
  bool next(std::vector<RowCell>& cells);
  /// 1-based, of the row's first line.
  [[nodiscard]] std::size_t line() const { return line_; }
  [[nodiscard]] const std::string& fault() const { return fault_; }
  /// Where the next row begins. A reader goes back to such a place with its line.
  [[nodiscard]] std::size_t position() const { return at_; }
  [[nodiscard]] std::size_t next_line() const { return next_line_; }
  void go_to(std::size_t position, std::size_t next_line) {
    at_ = position;
    next_line_ = next_line;
    fault_.clear();
  }

 private:
  bool quoted_cell(RowCell& cell);
  void bare_cell(RowCell& cell);
  void end_line();

  std::string_view text_;
  char separator_;
  std::size_t at_ = 0;
  std::size_t line_ = 0;
  std::size_t next_line_ = 1;
  std::deque<std::string> unescaped_;  ///< cells of this row that the text does not have as they are
  std::size_t unescaped_used_ = 0;
  std::string fault_;
};

/// A cell as it stands in a row: in quotes where it has to be.
[[nodiscard]] std::string quoted_cell(std::string_view text);

}  // namespace clio::csv
