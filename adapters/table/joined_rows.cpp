// The reader's rules ask whether some or all rows of an operation have a certain kind of cell, and which words a column contains. So the
// sample keeps the first row of each *shape* (the operation and the kind of each cell), and the first row with each word of a column.
// Cost: two more passes over each file. The sample does not grow with the number of rows.
//
// Tested by tests/apps/cli/join_test.cpp.
#include "adapters/table/joined_rows.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "base/text/digits.hpp"

namespace clio::table {
namespace {

using names::Field;

/// Distinguishes the zero values, booleans, numbers, arrays and other text.
char kind_of_cell(const Cell& cell) {
  if (cell.text.empty()) return static_cast<char>('a' + static_cast<int>(cell.type));
  if (cell.text == "0" || cell.text == "true" || cell.text == "false" || cell.text.front() == '[') return cell.text.front();
  return is_digit(cell.text.front()) ? '1' : is_blank(cell) ? 'n' : 'w';
}

std::size_t column_with(Field field, const std::vector<std::string>& columns, const names::Names& names) {
  const auto found = std::find_if(columns.begin(), columns.end(), [&](const std::string& name) { return names.field(name) == field; });
  return static_cast<std::size_t>(found - columns.begin());
}

/// True unless the two sets of fields name the data differently, or give rows another structure. Any other field may be an extra.
bool are_from_one_writer(const std::vector<std::string>& one, const std::vector<std::string>& other, const names::Names& names) {
  const auto is_in = [&](const std::vector<std::string>& columns, Field field) {
    return column_with(field, columns, names) < columns.size();
  };
  const auto is_shared = [&](Field field) {
    const auto has_name = [&](const std::string& name) {
      return names.field(name) == field && std::count(other.begin(), other.end(), name) != 0;
    };
    return std::any_of(one.begin(), one.end(), has_name);
  };
  const auto is_alike = [&](Field field) { return is_shared(field) || (!is_in(one, field) && !is_in(other, field)); };
  for (const Field field : {Field::value, Field::result, Field::expected}) {
    if (is_in(one, field) && is_in(other, field) && !is_shared(field)) return false;
  }
  const std::array structure{Field::process, Field::op, Field::key, Field::call, Field::response};
  if (!std::all_of(structure.begin(), structure.end(), is_alike)) return false;
  const bool has_intervals = is_shared(Field::op) && is_shared(Field::call) && is_shared(Field::response);
  return has_intervals || (is_alike(Field::type) && is_alike(Field::time) && is_alike(Field::duration));
}

}  // namespace

bool JoinedRows::adds_something(Layout& layout, std::string_view operation, const std::vector<Cell>& cells) {
  constexpr std::size_t kWordsMax = 64;
  std::string shape(operation);
  bool has_new_word = false;
  for (std::size_t c = 0; c < cells.size(); ++c) {
    shape += kind_of_cell(cells[c]);
    auto& words = layout.words[c];
    if (words.size() < kWordsMax && !words.contains(cells[c].text)) has_new_word = words.emplace(cells[c].text).second;
  }
  return layout.shapes.insert(std::move(shape)).second || has_new_word;
}

void JoinedRows::add(Source& source, const names::Names& names) {
  std::vector<Cell> cells;
  while (source.next(cells)) continue;  // JSON shows its columns row by row
  auto layout = std::find_if(layouts_.begin(), layouts_.end(), [&](const Layout& known) {
    return known.names == source.names() && known.has_header_row == (source.names_line() != 0);
  });
  if (layout == layouts_.end()) layout = layouts_.insert(layout, {.names = source.names(), .has_header_row = source.names_line() != 0});
  const std::size_t width = layout->names.size();
  layout->words.resize(width);
  const std::size_t process = column_with(Field::process, layout->names, names), type = column_with(Field::type, layout->names, names);
  const std::size_t named_op = column_with(Field::op, layout->names, names), op = named_op < width ? named_op : type;
  if (op == width || process == width) return;
  std::map<std::string, std::string> requested;  // by process; a response need not repeat its operation
  for (source.restart(); source.next(cells);) {
    if (!source.fault().empty()) continue;
    cells.resize(width);
    if (type < width && !is_blank(cells[type])) {
      std::string& operation = requested[std::string(cells[process].text)];
      if (!is_blank(cells[op])) operation = cells[op].text;
      cells[op] = {Cell::Type::string, operation};
    }
    if (!adds_something(*layout, cells[op].text, cells)) continue;
    for (Cell& cell : layout->rows.emplace_back(cells)) cell = {cell.type, texts_.emplace_back(cell.text)};
  }
}

JoinedRows::Sample JoinedRows::sample_for(const Source& source, const names::Names& names) const {
  Sample sample{.names = source.names(), .rows = {}};
  for (const Layout& layout : layouts_) {
    if (layout.has_header_row != (source.names_line() != 0)) continue;
    if (layout.has_header_row) {  // a column that CSV lacks is not an omitted field
      if (layout.names == source.names()) sample.rows = layout.rows;
      continue;
    }
    if (!are_from_one_writer(layout.names, source.names(), names)) continue;
    std::vector<std::size_t> places;
    for (const std::string& name : layout.names) {
      places.push_back(static_cast<std::size_t>(std::find(sample.names.begin(), sample.names.end(), name) - sample.names.begin()));
      if (places.back() == sample.names.size()) sample.names.push_back(name);
    }
    for (const std::vector<Cell>& row : layout.rows) {
      std::vector<Cell>& cells = sample.rows.emplace_back(sample.names.size());
      for (std::size_t c = 0; c < row.size(); ++c) cells[places[c]] = row[c];
    }
  }
  return sample;
}

}  // namespace clio::table
