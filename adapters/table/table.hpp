#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/names/names.hpp"

namespace clio::table {

/// The contents of one column in one row.
struct Cell {
  enum class Type : std::uint8_t {
    missing,  ///< absent, as when a JSON row does not have the field
    bare,     ///< a CSV cell: parsed as JSON if possible, and otherwise a string
    string,
    json,  ///< the text of a number, boolean, null or array in JSON
  };
  Type type = Type::missing;
  std::string_view text;
  /// The original text of a CSV cell. It is set only if `text` loses information: the cell has surrounding spaces that may be significant,
  /// or it is the quoted empty cell "".
  std::string_view verbatim = {};
};

[[nodiscard]] bool says_blank(const Cell& cell);

/// True if the cell is empty or contains a spelling of null, such as null, None, NaN, N/A or \N.
[[nodiscard]] inline bool is_blank(const Cell& cell) {
  if (cell.text.empty()) return true;
  const char first = cell.text.front();
  const bool may_be_null = first == 'n' || first == 'N' || first == '#' || first == '<' || first == '(' || first == '\\' || first == '[';
  return (may_be_null || (first == 'u' && cell.text.size() == 9)) && says_blank(cell);
}

/// The rows of a table file, independent of the file's syntax. read_table() makes several passes over them.
class Source {
 public:
  Source() = default;
  Source(const Source&) = delete;
  Source& operator=(const Source&) = delete;
  virtual ~Source() = default;

  /// Reads the next row into `cells`, in the order of names(). A row may have fewer cells than there are names. Returns false at the end of
  /// the file or after a fatal error. The cells' texts remain valid until the next call.
  virtual bool next(std::vector<Cell>& cells) = 0;
  virtual void restart() = 0;
  /// The column names as they appear in the file. The list includes at least the columns of all rows read so far.
  [[nodiscard]] virtual const std::vector<std::string>& names() const = 0;
  /// The 1-based line number of the last row read.
  [[nodiscard]] virtual std::size_t line() const = 0;
  /// The 1-based line number of the column names, or 0 if every row contains its own names.
  [[nodiscard]] virtual std::size_t names_line() const { return 0; }
  /// Returns the error message for the last row read, or an empty string if that row is valid.
  [[nodiscard]] virtual const std::string& fault() const = 0;

  /// The lines that are not rows, with their line numbers. The reader rejects the file if one of them may be an operation.
  std::vector<std::pair<std::size_t, std::string_view>> skipped;
  names::Meanings meanings;
  /// The columns that describe the program that logged a row. Equal thread ids in different programs may be different clients.
  std::set<std::string> origins;
};

/// Reads a history from rows. Each row is an operation or an event (an invocation or a completion). The meaning of a column comes from the
/// user's mapping (--columns), from the column's name and, if the name is ambiguous, from its contents (adapters/table/README.md). `header`
/// is the file's metadata, and `object_known` is true if the metadata specifies the object type. Anything that is skipped or reinterpreted
/// is recorded as a note in the history's header.
///
/// Cost: two passes over the rows, and more for some tables, such as those with decimal times or with words in the result column. Only
/// the history is kept in memory, plus a temporary copy of each operation if the rows are events.
[[nodiscard]] HistoryOrErrors read_table(Source& source, const ReadOptions& options, Header header = {}, bool object_known = false);

/// Returns the built-in object that supports all operations in a file, or nullopt if there is none. `kinds` has one bit for each Kind that
/// occurs. A file with only `add` and `read` operations fits both a set and a counter. It is treated as a set if `arrays` is true, which
/// means that some result is an array.
[[nodiscard]] std::optional<Object> object_shown_by(std::uint32_t kinds, bool arrays);

/// Returns a command to suggest to the user: ReadOptions::command with a new --columns option, or else `clio check --columns ... FILE`.
/// Its mapping is the user's existing mapping plus the entries in `more`, such as {"key", "item"}.
[[nodiscard]] std::string command(const ReadOptions& options, const std::vector<std::pair<std::string, std::string>>& more);
/// Like command(), but returns only the --columns option, and --object if the user specified an object.
[[nodiscard]] std::string columns_option(const ReadOptions& options, const std::vector<std::pair<std::string, std::string>>& more);

/// Like command(), but returns only the argument of --columns.
[[nodiscard]] std::string mapping_text(const ReadOptions& options, const std::vector<std::pair<std::string, std::string>>& more);

/// Formats the --columns entry `clio`=`word`, such as "ignore=colour". If `word` is long or has control characters, prints the placeholder
/// WORD instead.
[[nodiscard]] std::string typed(const std::string& clio, std::string_view word);

/// Formats text from the file for a message: quoted, shortened, and without control characters.
[[nodiscard]] std::string shown(std::string_view text);

}  // namespace clio::table
