// Words that Clio does not know: the mapping's rules explain some, and the rest become doubts, which adapters/weighing.cpp settles.
// Tested by tests/adapters/doubts_test.cpp and table_rules_test.cpp.
#include <algorithm>

#include "adapters/names/hints.hpp"
#include "adapters/table/table_reader.hpp"
#include "checker/history/user_object.hpp"

namespace clio::table {

/// What rules call the row's operation; empty if the row names none.
std::string TableReader::named_operation() {
  const std::string_view word = cell(Field::op).text;
  if (boundary_of(word) == Statements::Boundary::commit) return "commit";
  const std::optional<Kind> kind = word.empty() ? std::nullopt : kind_of(word);
  return !kind ? "" : calls_ ? *names_.call(word) : std::string(name_in_rules(*kind));
}

/// Selects the columns of the row's operation, and empties the cells that a rule explains.
void TableReader::apply_rules() {
  operation_ = named_operation();
  if (columns_.events()) {
    std::string& last = last_operations_[std::string(cell(Field::process).text)];
    if (given(Field::op)) last = operation_;
    operation_ = last;
  }
  columns_.select(operation_);
  said_.clear();
  const bool is_read = operation_ == "read" || operation_ == "dequeue" || operation_ == "pop";
  const std::size_t answer = is_read ? columns_.of(given(Field::value) ? Field::value : Field::result) : Columns::kNone;
  for (const WordRule& rule : columns_.rules().words) {
    if (!rule.operation.empty() && rule.operation != operation_) continue;
    for (std::size_t c = 0; c < cells_.size(); ++c) {
      if (rule.word.empty() || cells_[c].text != rule.word) continue;
      const bool is_name = rule.word.front() >= 'A';  // a number may be a value
      const bool holds_outcomes = c == columns_.of(Field::status) || c == columns_.of(Field::success) ||
                                  std::count(columns_.errors().begin(), columns_.errors().end(), c) != 0 ||
                                  (c == answer ? is_name : c == columns_.of(Field::result) && (is_name || !columns_.has(Field::status)));
      const bool is_unknown = is_name && std::count(unknown_.begin(), unknown_.end(), c) != 0 && !columns_.holds_a_field(c);
      if (rule.column ? c != *rule.column : !holds_outcomes && !is_unknown) continue;
      said_.push_back(&rule);
      columns_.use(c);
      if (c != answer || rule.says_no) cells_[c] = {Cell::Type::bare, {}};
    }
  }
}

void TableReader::obey(const WordRule& rule, Operation& row) {
  if (rule.status != Status::ok && row.status != Status::fail) row.status = rule.status;
  if (rule.answer) ruled_answer_ = rule.answer;
  if (!rule.says_no) return;
  const bool is_read = reads(row.kind) || (calls_ && options_.object->only_reads(operation_));
  const bool is_yes_or_no = row.kind == Kind::cas || operation_ == "cas" || operation_ == "contains";
  if (is_read || is_yes_or_no) {
    ruled_answer_ = is_yes_or_no ? Value(false) : absent_;
    if (!timed_ || row.response != kNever) row.status = Status::ok;  // logs often call such an answer an error
  } else {
    row.status = Status::fail;
  }
}

/// Records that the row's cell in this column is not understood. Returns false if a rule for all such words explains it.
bool TableReader::doubt(Operation& row, std::size_t column, Doubt::Place place, bool suggests_outcome) {
  constexpr std::size_t kTypedBytesMax = 80;
  for (const WordRule& rule : columns_.rules().words) {
    if (rule.column != column || rule.word != WordRule::kAnyWord || !(rule.operation.empty() || rule.operation == operation_)) continue;
    obey(rule, row);
    columns_.use(column);
    return false;
  }
  const std::string_view word = cells_[column].text;
  std::vector<Doubt>& known = doubts_[{column, place, suggests_outcome}];
  auto found = std::find_if(known.begin(), known.end(), [&](const Doubt& one) { return one.word == word; });
  const bool is_rest = known.size() >= kFewWords || word.size() > kTypedBytesMax || word.find_first_of("\r\n") != std::string_view::npos;
  if (found == known.end() && is_rest) found = std::find_if(known.begin(), known.end(), [](const Doubt& one) { return one.is_rest; });
  if (found == known.end())
    found = known.insert(found, {place, columns_[column].name, std::string(word), is_rest, suggests_outcome, source_.line()});
  ++found->rows;
  const std::string operation = given(Field::op) ? named_operation() : std::string(name_in_rules(row.kind));
  found->operations.insert(operation.empty() ? std::string(cell(Field::op).text) : operation);

  const Cell& answer = cell(field_of_answer());
  const bool is_read = reads(row.kind) || (calls_ && options_.object->only_reads(operation));
  const bool is_empty = is_blank(answer) && answer.type != Cell::Type::string;
  const bool is_filler = is_read && (is_blank(answer) || answer.text == "0" || answer.text == "-1" || outcome(answer.text) ||
                                     names::says_not_found(answer.text));
  const bool may_be_nothing = (is_filler && !is_empty) || place == Doubt::Place::answer || row.status != Status::ok;
  const bool is_error = place == Doubt::Place::error && ((!is_read && names::tells_of_trouble(word)) || row.status != Status::ok);
  const bool had_only_empty_reads = found->rows > 1 && found->only_empty_reads;
  found->only_empty_reads = found->only_empty_reads && is_read && is_empty;
  found->meanings.insert(Doubt::Meaning::unknown);
  if (!is_error) found->meanings.insert(Doubt::Meaning::ok);
  if (!is_read) found->meanings.insert(Doubt::Meaning::fail);
  const bool is_mixed = found->meanings.contains(Doubt::Meaning::fail) && (is_read ? is_blank(answer) : had_only_empty_reads);
  if (row.kind == Kind::cas || (is_read && may_be_nothing) || is_mixed) found->meanings.insert(Doubt::Meaning::no);
  return true;
}

/// A read that ended in an error may still have an answer, if its result or another column says that nothing was there.
void TableReader::look_for_nothing_found(Operation& row) {
  for (std::size_t c = 0; c < cells_.size() && (!timed_ || row.response != kNever); ++c) {
    if (c != columns_.of(Field::result) && std::count(unknown_.begin(), unknown_.end(), c) == 0) continue;
    if (names::says_not_found(cells_[c].text) && !names_.maps_outcome(cells_[c].text)) doubt(row, c, Doubt::Place::error, true);
  }
}

/// Doubts what the row has in columns that Clio does not know. `told`: other columns say how operations ended.
void TableReader::read_other_cells(Operation& row, bool told) {
  const std::optional<Statements::Boundary> boundary = boundary_of(cell(Field::op).text);
  if (boundary && boundary != Statements::Boundary::commit) return;
  const bool is_read = reads(row.kind), is_answered = is_read && given(field_of_answer());
  for (OtherColumn& other : other_columns_) {
    const std::size_t c = other.column;
    if (c >= cells_.size() || is_blank(cells_[c]) || columns_.holds_a_field(c) || c == new_values_) continue;
    const std::string_view text = cells_[c].text;
    if (!told && columns_[c].letters && names_.maps_outcome(text)) {
      if (outcome(text) == Outcome::ok || outcome(text) == Outcome::invoke) continue;
      row.status = outcome(text) == Outcome::fail ? Status::fail : Status::unknown;
      columns_.use(c);
      continue;
    }
    if (other.is_data) {
      if (!told && columns_[c].letters && names::hints_at_error(text)) doubt(row, c, Doubt::Place::other, true);
      continue;
    }
    const std::optional<bool>& sounds_wrong = other.sounds_wrong.of(text, [&](std::string_view word) -> std::optional<bool> {
      const bool counts_rows = other.counts_effects && word.front() >= '1' && word.front() <= '9';
      const bool is_flag = !is_number(word) && truth_of(cells_[c]).has_value() && !names::hints_at_error(columns_[c].name);
      const bool is_success = is_flag ? truth_of(cells_[c]) == true && (other.counts_effects || other.holds_outcomes)
                                      : other.holds_outcomes && !other.counts_effects && names::says_no_error(word);
      if (counts_rows || is_success || names_.status(word) == Outcome::ok || (columns_[c].levels && names::level_of(word))) return {};
      return (!told && names::hints_at_error(word)) || Statements::boundary_named(word) == Statements::Boundary::rollback;
    });
    if (!sounds_wrong || (is_read && other.counts_effects)) continue;
    const bool denies = (boundary && names::plain_word(text) == "false") ||
                        (other.counts_effects && row.kind == Kind::write && truth_of(cells_[c]) == false);
    const bool looks_like_zero = cell(field_of_answer()).text == "0";  // what typed languages return beside an error
    doubt(row, c, Doubt::Place::other, *sounds_wrong || denies || (other.holds_outcomes && (!is_answered || looks_like_zero)));
  }
}

void TableReader::find_other_columns() {
  for (std::size_t c = 0; c < columns_.count(); ++c) {
    const Column& column = columns_[c];
    const bool is_level = column.levels && !names_.maps_field(column.name) && !columns_.has(Field::status) && columns_.errors().empty();
    if ((!is_level && std::count(unknown_.begin(), unknown_.end(), c) == 0) || names_.part_of_scan(column.name)) continue;
    OtherColumn other{.column = c, .counts_effects = names::hints_at_effect(column.name)};
    other.holds_outcomes = names::hints_at_outcomes(column.name);
    const bool has_many_words = column.words.size() > kFewWords && (2 * column.filled > columns_.rows() || column.more);
    const bool is_measure = !column.letters && !column.repeats && column.filled == columns_.rows();
    const bool is_label = columns_.says_the_same_everywhere(c) && !(other.holds_outcomes && is_number(column.words.front()));
    other.is_data = !other.counts_effects && (is_label || ((has_many_words || is_measure) && !other.holds_outcomes));
    if (!other.is_data || column.letters) other_columns_.push_back(std::move(other));
  }
}

/// Hands the doubts to the caller, or asks at once if nobody will weigh them.
void TableReader::report_doubts() {
  for (auto& [kind, doubts] : doubts_) {
    for (Doubt& doubt : doubts) {
      const bool is_flag = doubt.place == Doubt::Place::other && doubt.only_empty_reads && doubts.size() == 2 &&
                           truth_of({Cell::Type::bare, doubt.word}) == true;  // up just where reads have no answer
      doubt.suggests_outcome = doubt.suggests_outcome || is_flag;
      if (options_.doubts != nullptr) {
        options_.doubts->push_back(doubt);
      } else if (errors_.empty() && (doubt.needs_proof() || (doubt.suggests_outcome && doubt.only_empty_reads))) {
        errors_.push_back(question_about({&doubt, 1}, options_));
      }
    }
  }
}

}  // namespace clio::table
