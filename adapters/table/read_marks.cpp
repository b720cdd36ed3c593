// The column "final", and the unit of the times.
// Tested by tests/adapters/final_marks_test.cpp.
#include <algorithm>

#include "adapters/table/table_reader.hpp"

namespace clio::table {

/// A column of that name may be the table's own. It holds marks only if it says true or false, and true of reads alone.
void TableReader::find_marks() {
  const auto says_truth = [](const std::string& word) { return truth_of({Cell::Type::bare, word}).has_value(); };
  for (const std::size_t c : columns_.unknown()) {
    const Column& column = columns_[c];
    const bool named = names::plain_word(column.name) == "final" && !names_.is_member(column.name);
    if (named && !column.more && std::all_of(column.words.begin(), column.words.end(), says_truth)) marks_ = c;
  }
  if (marks_ == Columns::kNone) return;
  columns_.use(marks_);
  source_.restart();
  while (source_.next(cells_)) {
    const std::string_view word = cell(Field::op).text;
    if (!source_.fault().empty() || !is_marked() || !kind_of(word) || may_be_final(word)) continue;
    builder_.header().notes.push_back("the column " + shown(columns_[marks_].name) + " was left out: it is true of " + shown(word) +
                                      " in line " + std::to_string(source_.line()) + ", and only reads can be final");
    marks_ = Columns::kNone;
    return;
  }
}

bool TableReader::is_marked() const { return marks_ < cells_.size() && !is_blank(cells_[marks_]) && truth_of(cells_[marks_]) == true; }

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
