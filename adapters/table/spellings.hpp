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

/// Finds bare cells whose meaning would be a guess: two spellings of one number or of null (1.10 and 1.1, None and null), a word for null
/// that was stored, and a number that has lost digits. The mapping decides them for a column: with `exact` such a cell is the string that
/// it is, and with `loose` it is the number or null.
///
/// Cost: constant for a cell. Memory: the distinct cells of a group, but only if one of its columns has an unusual spelling.
class Spellings {
 public:
  /// Cells are compared with the others of their group.
  enum class Group : std::uint8_t { processes, keys, values };
  enum class Use : std::uint8_t { stored, answered };

  Spellings(const ReadOptions& options, const Names& names, const Columns& columns) : options_(options), names_(names), columns_(columns) {}

  /// Adds a column to a group. Call it before the first row.
  void add(Group group, std::size_t column);
  /// Rewrites the cells of a row as the mapping says. The new texts stay valid until the next call.
  void apply(std::vector<Cell>& cells);
  /// Records a cell of a column that was added. Returns the question that it raises, or an empty string.
  [[nodiscard]] std::string see(Group group, std::size_t column, const Cell& cell, std::size_t line, Use use = Use::answered) {
    const bool plain = !groups_[static_cast<std::size_t>(group)].compared && !is_blank(cell);
    return plain || cell.type != Cell::Type::bare ? std::string() : compare(group, column, cell, line, use);
  }
  /// Refuses two keys or two processes that spell one integer, such as 1, "1" and 01. A violation between them would go unnoticed.
  [[nodiscard]] std::optional<InputError> similar_names(const History& history) const;

 private:
  struct Seen {
    std::string spelling;
    std::size_t line = 0;
  };
  struct Cells {
    std::vector<std::size_t> columns;
    bool compared = false;                        ///< some column has an unusual spelling
    std::unordered_map<std::string, Seen> first;  ///< by the usual spelling
  };
  struct Decided {
    Group group;
    std::size_t column;
    bool exact;
    std::string text;  ///< of the current row
  };

  [[nodiscard]] std::string compare(Group group, std::size_t column, const Cell& cell, std::size_t line, Use use);
  [[nodiscard]] std::string ask(Group group, const char* if_exact = "they differ", const char* if_loose = "they are the same") const;

  const ReadOptions& options_;
  const Names& names_;
  const Columns& columns_;
  std::array<Cells, 3> groups_;
  std::vector<Decided> decided_;
};

}  // namespace clio::table
