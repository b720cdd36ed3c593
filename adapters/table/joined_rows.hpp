#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "adapters/names/names.hpp"
#include "adapters/table/table.hpp"

namespace clio::table {

/// A sample of the rows of all tables that --join reads. The reader infers many rules from a whole table, such as what an omitted field
/// means. It looks at this sample too, so every file gets the rules that the concatenated files would get.
///
/// Read each file once with ReadOptions::joined_rows, which only samples it. Then call finish(), and read the files again.
class JoinedRows {
 public:
  struct Sample {
    std::vector<std::string> names;       ///< the file's own columns, followed by those that only other files have
    std::vector<std::vector<Cell>> rows;  ///< borrows the texts from JoinedRows
    std::vector<Cell> absent;             ///< by column: the cell of one of the file's own rows that lacks it
  };

  [[nodiscard]] bool is_sampling() const { return is_sampling_; }
  void add(Source& source, const names::Names& names);
  void finish() { is_sampling_ = false; }
  /// Returns the rows of the files that may have the same writer as `source`. Precondition: `source` has been read to its end.
  [[nodiscard]] Sample sample_for(const Source& source, const names::Names& names) const;

  bool has_empty_for_null = false;  ///< the reader of some file has taken "" for "no value"

 private:
  /// The files that have the same columns.
  struct Layout {
    std::vector<std::string> names;
    bool has_header_row;
    bool has_requests = false;  ///< a request and its response have separate rows
    std::vector<std::vector<Cell>> rows = {};
    std::set<std::string> shapes = {};
    std::vector<std::set<std::string, std::less<>>> words = {};  ///< by column

    [[nodiscard]] bool is_that_of(const Source& source) const {
      return names == source.names() && has_header_row == (source.names_line() != 0);
    }
    /// False if the files differ in format or structure, or name a field differently. Each may have fields that the other lacks.
    [[nodiscard]] bool may_share_writer(const Layout& other, const names::Names& known) const;
    /// Returns what a file without this column has in it, or nothing if the column says nothing about such a file.
    [[nodiscard]] std::optional<Cell> cell_of_other_files(std::size_t column, const names::Names& known) const;
  };

  [[nodiscard]] static bool adds_something(Layout& layout, std::string_view operation, const std::vector<Cell>& cells);

  std::vector<Layout> layouts_;
  std::deque<std::string> texts_;
  bool is_sampling_ = true;
};

}  // namespace clio::table
