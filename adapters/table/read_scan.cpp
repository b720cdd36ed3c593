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
  const auto found = std::find_if(parts_of_scans_.begin(), parts_of_scans_.end(), is_filled);
  return found == parts_of_scans_.end() ? Columns::kNone : *found;
}

/// Any unknown column may hold a bound, so it is not passed over.
std::string TableReader::read_range(Operation& row) {
  if (given(Field::key))
    return R"(found a key of a scan; expected its range in from and to, or prefix, and its rows as pairs such as [["b",1]])";
  Value::Members request;
  for (const std::size_t c : unknown_) {
    const std::string& column = columns_[c].name;
    if (c >= cells_.size() || is_blank(cells_[c]) || names_.field(column) == Field::ignore) continue;
    const std::optional<std::string> part = names_.part_of_scan(column);
    if (!part) {
      const std::string rows = given(Field::value) || given(Field::result) ? "" : columns_.hinted(Field::result, {c});
      return "found " + shown(cells_[c].text) + " of a scan in the column " + shown(column) + ", which Clio does not know. " +
             (rows.empty() ? "Say what it holds with --columns: from, to, prefix, limit, where, descending, result, status, error or ignore"
                           : offer(options_, {{"it holds the rows", {{"result", rows}}}}));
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
    if (std::any_of(request.begin(), request.end(), is_it)) return "found two columns " + shown(*part) + " of a scan; expected one";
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
  return "found a scan's answer with another range than its call in line " + std::to_string(call.line) + "; expected the same, or none";
}

/// Notes the first other operation that has a range or a predicate. That is an error if the table turns out to have scans.
void TableReader::note_stray_range(Kind kind) {
  const std::size_t column = first_part_of_scan();
  if (stray_range_ || column == Columns::kNone) return;
  stray_range_ = InputError{source_.line(), "found " + shown(columns_[column].name) + " of a " + std::string(name_of(kind)) +
                                                "; expected it of scans only. Write a statement on many rows as a scan without a key, "
                                                "and then one write or delete for each row"};
}

}  // namespace clio::table
