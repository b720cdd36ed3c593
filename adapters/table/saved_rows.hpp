#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "adapters/table/table.hpp"

namespace clio::table {

/// A row whose outcome may depend on an unrecognised value.
struct SavedRow {
  OpId id{};
  Operation begun;  ///< the operation before its outcome was read
  bool never_returned = false;
  std::size_t first_cell = 0, cell_count = 0, first_byte = 0;  ///< set by SavedRows
};

/// Copies of rows, which outlive the text that they were parsed from. Memory: 12 bytes for each cell, plus its text.
class SavedRows {
 public:
  void add(SavedRow row, std::span<const Cell> cells) {
    row.first_cell = cells_.size();
    row.cell_count = cells.size();
    row.first_byte = text_.size();
    rows_.push_back(row);
    for (const Cell& cell : cells) {
      cells_.push_back({cell.type, static_cast<std::uint32_t>(cell.text.size()), static_cast<std::uint32_t>(cell.verbatim.size())});
      text_.append(cell.text).append(cell.verbatim);
    }
  }

  [[nodiscard]] std::span<SavedRow> rows() { return rows_; }

  /// The cells' texts remain valid until the next call of add().
  void load(const SavedRow& row, std::vector<Cell>& cells) const {
    cells.clear();
    const char* text = text_.data() + row.first_byte;
    for (const Sizes& cell : std::span(cells_).subspan(row.first_cell, row.cell_count)) {
      cells.push_back({cell.type, {text, cell.text}, {text + cell.text, cell.verbatim}});
      text += cell.text + cell.verbatim;
    }
  }

 private:
  struct Sizes {
    Cell::Type type;
    std::uint32_t text, verbatim;
  };

  std::vector<SavedRow> rows_;
  std::vector<Sizes> cells_;
  std::string text_;
};

}  // namespace clio::table
