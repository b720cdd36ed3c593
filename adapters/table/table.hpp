#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"

namespace clio::table {

/// What stands in one column of a row.
struct Cell {
  enum class Type : std::uint8_t {
    missing,  ///< nothing: a row of JSON without that member
    bare,     ///< text that is a JSON value where it can be one, else a string: a cell of CSV
    string,   ///< a string
    json,     ///< the text of a number, boolean, null or array in JSON
  };
  Type type = Type::missing;
  std::string_view text;
  /// A bare cell with the spaces around it, or `""` for an empty one in quotes, where these may belong to the value. Otherwise empty.
  std::string_view verbatim = {};
};

[[nodiscard]] bool says_blank(const Cell& cell);

/// Whether nothing stands there: also where it says null, None, NaN, N/A or \N.
[[nodiscard]] inline bool is_blank(const Cell& cell) {
  return cell.text.empty() ||
         (cell.text.size() <= 9 && std::string_view("nN#<(\\[u").find(cell.text.front()) != std::string_view::npos && says_blank(cell));
}

/// The rows of a file, whatever its notation. A reader goes over them more than once.
class Source {
 public:
  Source() = default;
  Source(const Source&) = delete;
  Source& operator=(const Source&) = delete;
  virtual ~Source() = default;

  /// The next row, its cells in the order of names(), of which rows may have fewer; false at the end or at a fault. Texts stay in place
  /// until the next call.
  virtual bool next(std::vector<Cell>& cells) = 0;
  /// Goes back before the first row.
  virtual void restart() = 0;
  /// The columns, as the file calls them: at least those of the rows so far.
  [[nodiscard]] virtual const std::vector<std::string>& names() const = 0;
  /// 1-based, of the row read last.
  [[nodiscard]] virtual std::size_t line() const = 0;
  /// 1-based, of the names; 0 where they stand in every row.
  [[nodiscard]] virtual std::size_t names_line() const { return 0; }
  /// What is wrong with the row read last, or an empty string. Behind a fault that is final, next() answers false.
  [[nodiscard]] virtual const std::string& fault() const = 0;

  /// The lines of the file that are no rows, with their numbers. The reader refuses one that may be an operation.
  std::vector<std::pair<std::size_t, std::string_view>> skipped;
};

/// Reads a history from rows: each an operation, or an event of one (its call, its answer). What the columns mean follows from the mapping,
/// from their names and, where a name leaves it open, from what they hold (adapters/table/README.md). What is left out or taken for
/// something else stands in the header's notes. `header` is what the file says besides its rows; `object_known`: also which object it is
/// of. Cost: two passes over the rows, and one more each where times are no whole numbers and where results are words. Memory: the
/// history's columns; for events, also each operation's row.
[[nodiscard]] HistoryOrErrors read_table(Source& source, const ReadOptions& options, Header header = {}, bool object_known = false);

/// The only object that has all of these operations (a counter, where the set or the counter could be meant and no result is an array);
/// nothing where there is none.
[[nodiscard]] std::optional<Object> object_shown_by(std::uint32_t kinds, bool arrays);

/// `clio check --columns ... FILE`, with what the user has mapped already and with `more` (Clio's word, the file's word).
[[nodiscard]] std::string command(const ReadOptions& options, const std::vector<std::pair<std::string, std::string>>& more);
/// Only the options of that command.
[[nodiscard]] std::string columns_option(const ReadOptions& options, const std::vector<std::pair<std::string, std::string>>& more);

/// The same mapping alone, as a value of --columns.
[[nodiscard]] std::string mapping_text(const ReadOptions& options, const std::vector<std::pair<std::string, std::string>>& more);

/// "ignore=colour": a part of what --columns takes, for messages of one line.
[[nodiscard]] std::string typed(const std::string& clio, std::string_view word);

/// A word of the file in a message: in quotes, shortened, without control characters.
[[nodiscard]] std::string shown(std::string_view text);

}  // namespace clio::table
