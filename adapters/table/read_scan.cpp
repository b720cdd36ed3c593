// The columns that say what a scan asks for, and what it returned.
// Tested by tests/checker/scans/request_test.cpp.
#include <algorithm>

#include "adapters/table/advice.hpp"
#include "adapters/table/table_reader.hpp"

namespace clio::table {
namespace {

std::optional<bool> says_descending(const Cell& cell) {
  const std::string word = names::plain_word(cell.text);
  if (word == "desc" || word == "descending" || word == "descend") return true;
  if (word == "asc" || word == "ascending" || word == "ascend") return false;
  return cell.text.starts_with('-') ? std::nullopt : truth_of(cell);
}

}  // namespace

/// The first column in which this row has a part of a scan's request; Columns::kNone if it has none.
std::size_t TableReader::first_part_of_scan() const {
  const auto is_filled = [&](std::size_t c) { return c < cells_.size() && !is_blank(cells_[c]); };
  const auto found = std::ranges::find_if(parts_of_scans_, is_filled);
  return found == parts_of_scans_.end() ? Columns::kNone : *found;
}

/// Any unknown column may hold a bound, so it is not passed over.
std::string TableReader::read_range(Operation& row) {
  if (given(Field::key))
    return R"(found a scan with a key; expected a range (the columns 'from' and 'to', or 'prefix') and key-value results such as [["b",1]])";
  Value::Members request;
  for (const std::size_t c : unknown_) {
    const std::string& column = columns_[c].name;
    if (c >= cells_.size() || is_blank(cells_[c]) || names_.field(column) == Field::ignore) continue;
    const std::optional<std::string> part = names_.part_of_scan(column);
    if (!part) {
      const std::string rows = given(Field::value) || given(Field::result) ? "" : columns_.hinted(Field::result, {c});
      const std::string found =
          "found " + shown(cells_[c].text) + " for a scan in the column " + shown(column) + ", which Clio does not recognise. ";
      if (!rows.empty()) return found + offer(options_, {{"it contains the rows that the scan returned", {{"result", rows}}}});
      return found +
             "Use --columns to map the column to one of: from, to, prefix, limit, where, descending, result, status, error or ignore";
    }
    columns_.use(c);
    ValueId member = kNull;
    if (std::string wrong = value(cells_[c], member); !wrong.empty()) return wrong;
    if (*part == "descending") {
      if (const std::optional<bool> descending = says_descending(cells_[c])) member = builder_.value(Value(*descending));
    } else if (keys_are_strings_ && cells_[c].type == Cell::Type::bare && *part != "limit" && *part != "where") {
      member = builder_.value(Value(std::string(cells_[c].text)));
    }
    const auto is_it = [&](const auto& other) { return other.first == *part; };
    if (std::ranges::any_of(request, is_it)) return "found two columns for the scan parameter " + shown(*part) + "; expected one";
    request.emplace_back(*part, builder_.value_at(member));
  }
  row.expected = builder_.moved_value(Value::object(std::move(request)));
  return {};
}

/// The rows may be objects, which no other value is. The builder checks them.
std::string TableReader::read_rows(Operation& row, const Cell& answer) {
  Value rows;
  if (std::string wrong = read_value(answer, true, rows); !wrong.empty()) return wrong;
  row.value = builder_.value(rows);
  return given(Field::success) ? read_success(row) : std::string();
}

/// The event that answers a scan may repeat its request.
std::string TableReader::compare_range(const Operation& call) {
  if (first_part_of_scan() == Columns::kNone) return {};
  Operation again;
  if (std::string wrong = read_range(again); !wrong.empty()) return wrong;
  if (again.expected == call.expected) return {};
  return "found a scan response with a different range than the request in line " + std::to_string(call.line) +
         "; expected the same range, or none";
}

/// Notes the first other operation that has a range or a predicate. That is an error if the table turns out to have scans.
void TableReader::note_stray_range(Kind kind) {
  const std::size_t column = first_part_of_scan();
  if (stray_range_ || column == Columns::kNone) return;
  stray_range_ = InputError{line_, "found a value in the column " + shown(columns_[column].name) + " for a " + std::string(name_of(kind)) +
                                       ", but only scans may use this column. If a statement changes several keys, record it as a scan "
                                       "without a key, followed by one write or delete for each changed key"};
}

}  // namespace clio::table
