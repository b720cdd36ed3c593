// The column "final", and the unit of the times.
// Tested by tests/adapters/final_marks_test.cpp.
#include <algorithm>

#include "adapters/table/table_reader.hpp"

namespace clio::table {

namespace {

/// Nothing if the cell is neither a mark nor its absence. People tick a cell of a spreadsheet with x.
std::optional<bool> mark_of(const Cell& cell) { return cell.text == "x" || cell.text == "X" ? true : truth_of(cell); }

}  // namespace

/// A column of that name may be the table's own. It holds marks only if it says true or false, and true of reads alone.
/// Otherwise it is left out, or is an error if the mapping names it.
void TableReader::find_marks() {
  const auto mapping = options_.columns.find("final");
  const bool mapped = mapping != options_.columns.end() && !names_.maps_operation(mapping->second);  // an object may have final()
  const std::string name = mapped ? mapping->second : "final";
  const auto leave_out = [&](const std::string& why) {
    const std::string column = "the column " + shown(columns_[std::exchange(marks_, Columns::kNone)].name);
    if (mapped) return errors_.push_back({0, column + " cannot mark final reads: " + why});
    add_reader_note(builder_.header(), column + " was ignored: " + why);
  };
  for (std::size_t c = 0; c < columns_.count(); ++c) {
    const Column& column = columns_[c];
    const bool free = mapped || (!column.used && !names_.maps_field(column.name) && !names_.is_member(column.name));
    if (free && (column.name == name || (marks_ == Columns::kNone && names::plain_word(column.name) == names::plain_word(name))))
      marks_ = c;
  }
  if (marks_ == Columns::kNone) {
    if (mapped)
      errors_.push_back({0, "found no column " + shown(name) + ", which --columns specifies as the column that marks final reads"});
    return;
  }
  const std::vector<std::string>& words = columns_[marks_].words;
  const auto other = std::ranges::find_if(words, [](const std::string& word) { return !mark_of({Cell::Type::bare, word}); });
  if (other != words.end() || columns_[marks_].more) {
    return leave_out("it contains " + (other != words.end() ? shown(*other) : "many different values") +
                     "; expected true, yes, 1 or x for a final read, and otherwise false, no, 0 or an empty cell");
  }
  columns_.use(marks_);
  source_.restart();
  while (source_.next(cells_)) {
    const std::string_view word = cell(Field::op).text;
    if (!source_.fault().empty() || !is_marked() || !kind_of(word) || may_be_final(word)) continue;
    return leave_out("it marks the operation " + shown(word) + " in line " + std::to_string(source_.line()) +
                     " as final, but only reads can be final");
  }
}

bool TableReader::is_marked() const { return marks_ < cells_.size() && !is_blank(cells_[marks_]) && mark_of(cells_[marks_]) == true; }

bool TableReader::may_be_final(std::string_view word) {
  if (calls_) return options_.object->only_reads(names_.call(word).value_or(std::string(word)));
  const std::optional<Kind> kind = kind_of(word);
  return kind == Kind::read || kind == Kind::contains || kind == Kind::dequeue;
}

/// The header of a JSON file may state a unit and a bound. Both are about the file's own numbers, which reading may have scaled.
void TableReader::settle_unit() {
  Header& header = builder_.header();
  const std::optional<int> stated = std::exchange(header.time_unit, {}).exponent;
  if (!timed_ || (columns_.events() && !point_)) return;
  std::optional<int> named = columns_[point_.value_or(Field::call)].unit;
  if (!named && !point_) named = columns_[Field::response].unit;
  if (!named && stated) named = -*stated;
  header.time_unit = times_.unit(named);
  if (!header.staleness) return;
  const Duration bound{.digits = *header.staleness, .exponent = stated.value_or(0), .in_seconds = stated.has_value()};
  if (const Result<Time, std::string> scaled = time_of(bound, header.time_unit)) header.staleness = *scaled;
}

}  // namespace clio::table
