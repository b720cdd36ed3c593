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

#include "adapters/names/hints.hpp"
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
  const auto found = std::ranges::find_if(columns, [&](const std::string& name) { return names.field(name) == field; });
  return static_cast<std::size_t>(found - columns.begin());
}

bool is_one_of(std::optional<Field> field, std::initializer_list<Field> fields) { return field && std::ranges::contains(fields, *field); }

/// True if both tables have the field, but under different names.
bool names_differ(Field field, const std::vector<std::string>& one, const std::vector<std::string>& other, const names::Names& names) {
  if (column_with(field, one, names) == one.size() || column_with(field, other, names) == other.size()) return false;
  return std::ranges::none_of(
      one, [&](const std::string& name) { return names.field(name) == field && std::count(other.begin(), other.end(), name) != 0; });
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
  auto layout = std::ranges::find_if(layouts_, [&](const Layout& known) { return known.is_that_of(source); });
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
      layout->has_requests = layout->has_requests || names.outcome(cells[type].text) == names::Outcome::invoke;
      std::string& operation = requested[std::string(cells[process].text)];
      if (!is_blank(cells[op])) operation = cells[op].text;
      cells[op] = {Cell::Type::string, operation};
    }
    if (!adds_something(*layout, cells[op].text, cells)) continue;
    for (Cell& cell : layout->rows.emplace_back(cells)) cell = {cell.type, texts_.emplace_back(cell.text)};
  }
}

bool JoinedRows::Layout::may_share_writer(const Layout& other, const names::Names& known) const {
  const std::array fields{Field::process, Field::op,       Field::key,  Field::value,    Field::result, Field::expected,
                          Field::call,    Field::response, Field::time, Field::duration, Field::success};
  const auto differs = [&](Field field) { return names_differ(field, names, other.names, known); };
  return has_header_row == other.has_header_row && has_requests == other.has_requests && std::ranges::none_of(fields, differs);
}

/// An encoder of JSON may omit any zero value. It may also omit a flag that is false, but a file that never has the flag may just as well
/// come from a program that does not log it. So that cell is empty, and the reader asks about it.
std::optional<Cell> JoinedRows::Layout::cell_of_other_files(std::size_t column, const names::Names& known) const {
  const std::optional<Field> field = known.field(names[column]);
  std::set<std::string> said;
  for (const std::string& word : words[column]) {
    if (!is_blank({Cell::Type::bare, word})) said.insert(names::plain_word(word));
  }
  const bool may_be_flag = !field || is_one_of(field, {Field::success, Field::result});
  if (!field && names::presence_flag(names[column]) == false) return std::nullopt;  // without "not_found", a read has found its value
  if (may_be_flag && said == std::set<std::string>{"true"}) return Cell{Cell::Type::bare, ""};
  const bool is_explicit_flag = may_be_flag && said.contains("false");
  const bool is_structure =
      is_one_of(field, {Field::process, Field::op, Field::key, Field::call, Field::response, Field::time, Field::duration, Field::type});
  if (has_header_row || is_explicit_flag || is_structure) return std::nullopt;
  return Cell();
}

JoinedRows::Sample JoinedRows::sample_for(const Source& source, const names::Names& names) const {
  Sample sample{.names = source.names(), .rows = {}, .absent = std::vector<Cell>(source.names().size())};
  const auto own = std::ranges::find_if(layouts_, [&](const Layout& known) { return known.is_that_of(source); });
  const Layout of_pipe{.names = source.names(), .has_header_row = source.names_line() != 0};  // a pipe is not sampled
  for (const Layout& layout : layouts_) {
    if (!layout.may_share_writer(own == layouts_.end() ? of_pipe : *own, names)) continue;
    const std::size_t first = sample.rows.size();
    sample.rows.resize(first + layout.rows.size());
    for (std::size_t c = 0; c < layout.names.size(); ++c) {
      const auto named = std::ranges::find(sample.names, layout.names[c]);
      const std::size_t place = layout.is_that_of(source) ? c : static_cast<std::size_t>(named - sample.names.begin());
      if (place == sample.names.size()) {
        const std::optional<Cell> absent = layout.cell_of_other_files(c, names);
        if (!absent) continue;
        sample.names.push_back(layout.names[c]);
        sample.absent.push_back(*absent);
      }
      for (std::size_t r = 0; r < layout.rows.size(); ++r) {
        sample.rows[first + r].resize(sample.names.size());
        sample.rows[first + r][place] = layout.rows[r][c];
      }
    }
  }
  return sample;
}

}  // namespace clio::table
