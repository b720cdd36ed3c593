#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "adapters/table/columns.hpp"

namespace clio::table {

/// Detects CSV cells whose type is ambiguous. There are three cases: the same number or null is spelled in two ways (1.10 and 1.1, None and
/// null), a written value looks like null, or a number has lost digits. The user resolves the ambiguity with --columns: exact=COLUMN treats
/// such cells as strings, and loose=COLUMN treats them as numbers or null.
///
/// Cost: O(1) time per cell. If a column has an unusual spelling, all distinct cells of the column's Group are kept in memory.
class Spellings {
 public:
  /// A cell is compared only with other cells in the same group.
  enum class Group : std::uint8_t { processes, keys, values };
  enum class Use : std::uint8_t { stored, answered };

  Spellings(const ReadOptions& options, const Names& names, const Columns& columns) : options_(options), names_(names), columns_(columns) {}

  /// Adds a column to a group. Call it before the first row.
  void add(Group group, std::size_t column);
  /// Rewrites the cells of a row as the exact= and loose= entries of --columns require. The new texts remain valid until the next call.
  void apply(std::vector<Cell>& cells);
  /// Checks a cell for an ambiguous spelling, and remembers it for later comparisons. Returns an error message, or an empty string.
  /// Precondition: `column` was passed to add().
  [[nodiscard]] std::string see(Group group, std::size_t column, const Cell& cell, std::size_t line, Use use = Use::answered) {
    const bool plain = !groups_[static_cast<std::size_t>(group)].compared && !is_blank(cell);
    return plain || cell.type != Cell::Type::bare ? std::string() : compare(group, column, cell, line, use);
  }
  /// Returns an error if two keys or two processes are different spellings of the same integer, such as 1, "1" and 01. Clio would treat
  /// them as unrelated, and could miss a violation.
  [[nodiscard]] std::optional<InputError> similar_names(const History& history) const;

 private:
  struct Seen {
    std::string spelling;
    std::size_t line = 0;
  };
  struct Cells {
    std::vector<std::size_t> columns;
    bool compared = false;                        ///< the cells must be compared, because some column has an unusual spelling
    std::unordered_map<std::string, Seen> first;  ///< keyed by the canonical spelling
  };
  struct Decided {
    Group group;
    std::size_t column;
    bool exact;
    std::string text;  ///< the rewritten cell in the current row
  };

  [[nodiscard]] std::string compare(Group group, std::size_t column, const Cell& cell, std::size_t line, Use use);
  [[nodiscard]] std::string ask(Group group, const char* if_exact = "they are different", const char* if_loose = "they are the same") const;

  const ReadOptions& options_;
  const Names& names_;
  const Columns& columns_;
  std::array<Cells, 3> groups_;
  std::vector<Decided> decided_;
};

}  // namespace clio::table
