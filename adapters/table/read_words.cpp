// Words that Clio does not know: the mapping's rules explain some, and the rest become doubts, which adapters/load/weighing.cpp settles.
// Tested by tests/adapters/doubts_test.cpp and table_rules_test.cpp.
#include <algorithm>

#include "adapters/names/hints.hpp"
#include "adapters/table/doubt_rules.hpp"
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
    if (rule.column && rule.word.empty() && (*rule.column >= cells_.size() || is_blank(cells_[*rule.column]))) said_.push_back(&rule);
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

/// Records that the row's cell in this column is not understood. The caller passes the facts about its text and its column.
/// Returns false if a rule for all such words explains it.
bool TableReader::doubt(Operation& row, std::size_t column, Doubt::Place place, Facts facts) {
  constexpr std::size_t kTypedBytesMax = 80;
  for (const WordRule& rule : columns_.rules().words) {
    if (rule.column != column || rule.word != WordRule::kAnyWord || !(rule.operation.empty() || rule.operation == operation_)) continue;
    obey(rule, row);
    columns_.use(column);
    return false;
  }
  const std::string operation = given(Field::op) ? named_operation() : std::string(name_in_rules(row.kind));
  const Cell& answer = cell(field_of_answer());
  const bool is_read = reads(row.kind) || (calls_ && options_.object->only_reads(operation));
  const bool is_empty = is_read && is_blank(answer) && answer.type != Cell::Type::string;
  facts |= facts_of(place);
  if (is_read) facts |= fact::read;
  if (row.kind == Kind::cas) facts |= fact::cas;
  if (row.status != Status::ok) facts |= fact::not_ok;
  if (is_empty) facts |= fact::no_result;
  if (is_read && !is_empty &&
      (is_blank(answer) || answer.text == "0" || answer.text == "-1" || outcome(answer.text) ||
       (!is_number(answer.text) && names::says_not_found(answer.text))))
    facts |= fact::placeholder_result;

  const std::string_view word = cells_[column].text;
  std::vector<Doubt>& known = doubts_[{column, place, is_evidence(facts)}];
  auto found = std::ranges::find_if(known, [&](const Doubt& one) { return one.word == word; });
  const bool is_rest = known.size() >= kFewWords || word.size() > kTypedBytesMax || word.find_first_of("\r\n") != std::string_view::npos;
  if (found == known.end() && is_rest) found = std::ranges::find_if(known, [](const Doubt& one) { return one.is_rest; });
  if (found == known.end()) found = known.insert(found, {place, columns_[column].name, std::string(word), is_rest, false, line_});
  if (is_empty ? found->meanings.contains(Doubt::Meaning::fail) : !is_read && found->rows != 0 && found->only_empty_reads)
    facts |= fact::shared_word;
  ++found->rows;
  found->operations.insert(operation.empty() ? std::string(cell(Field::op).text) : operation);
  found->only_empty_reads = found->only_empty_reads && is_empty;
  add_meanings(facts, *found);
  if (found->is_in_results()) return true;
  is_row_doubted_ = true;
  doubts_a_result_ = doubts_a_result_ || cell(Field::result).text == word;
  return true;
}

/// A read that ended in an error may still have an answer, if its result or another column says that nothing was there.
void TableReader::look_for_nothing_found(Operation& row) {
  for (std::size_t c = 0; c < cells_.size() && (!timed_ || row.response != kNever); ++c) {
    const std::string_view text = cells_[c].text;
    if (c != columns_.of(Field::result) && std::count(unknown_.begin(), unknown_.end(), c) == 0) continue;
    const bool may_be_of_a_cache = c != columns_.of(Field::result) && names::plain_word(text).ends_with("miss");
    const bool may_be_data = is_number(text) && c != columns_.of(Field::result) && !names::hints_at_outcomes(columns_[c].name);
    if (names::says_not_found(text) && !names_.maps_outcome(text) && !may_be_of_a_cache && !may_be_data)
      doubt(row, c, Doubt::Place::error, fact::not_found);
  }
}

/// What the row's cell in a column that Clio does not know says, or nothing if it means success.
std::optional<Facts> TableReader::facts_of_other(const OtherColumn& other) const {
  const Column& column = columns_[other.column];
  const std::string_view word = cells_[other.column].text;
  const bool is_flag = !is_number(word) && truth_of(cells_[other.column]).has_value();
  const bool is_true = is_flag && truth_of(cells_[other.column]) == true;
  const bool tells_of_success = other.counts_effects || (other.holds_outcomes && !names::hints_at_error(column.name));
  const auto is_success = [&](std::string_view text) {
    return columns_.status(other.column, text) == Outcome::ok ||
           (other.holds_outcomes && !other.counts_effects && names::says_no_error(text));
  };
  if (is_flag && tells_of_success) return is_true ? std::nullopt : std::optional<Facts>(fact::no_effect);
  if (other.counts_effects && word.front() >= '1' && word.front() <= '9') return std::nullopt;
  if (is_success(word) || (column.levels && names::level_of(word))) return std::nullopt;
  if (other.counts_effects && word == "0") return fact::no_effect;
  const bool is_exception = column.filled < columns_.rows() || std::ranges::any_of(column.words, is_success);
  const bool is_code = is_exception && (other.holds_codes || (is_true && names::hints_at_error(column.name)));
  return facts_of_text(word, is_exception || other.holds_codes) | (is_code ? Facts{fact::is_error_code} : 0);
}

/// Doubts what the row has in columns that Clio does not know. `told`: other columns say how operations ended.
void TableReader::read_other_cells(Operation& row, bool told) {
  const std::optional<Statements::Boundary> boundary = boundary_of(cell(Field::op).text);
  if (boundary && boundary != Statements::Boundary::commit) return;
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
    if (other.may_show_presence && reads(row.kind) && truth_of(cells_[c]) == false) {
      doubt(row, c, Doubt::Place::other, fact::not_found);
      continue;
    }
    if (other.is_data) {
      if (!told && columns_[c].letters && names::hints_at_error(text)) doubt(row, c, Doubt::Place::other, fact::error_text);
      continue;
    }
    std::optional<Facts> facts = other.facts.of(text, [&](std::string_view) { return facts_of_other(other); });
    if (!facts || (reads(row.kind) && other.counts_effects)) continue;
    // A delete or an add may change nothing and still succeed. A flag such as result_cached says nothing about a write.
    if ((*facts & fact::error_text) == 0 && (other.counts_effects ? row.kind != Kind::write : !boundary)) *facts &= ~Facts{fact::no_effect};
    doubt(row, c, Doubt::Place::other, *facts | (told ? Facts{fact::has_outcome} : 0));
  }
}

void TableReader::find_other_columns() {
  for (std::size_t c = 0; c < columns_.count(); ++c) {
    const Column& column = columns_[c];
    const bool is_level = column.levels && !names_.maps_field(column.name) && !columns_.has(Field::status) && columns_.errors().empty();
    if ((!is_level && std::count(unknown_.begin(), unknown_.end(), c) == 0) || names_.part_of_scan(column.name)) continue;
    OtherColumn other{c, names::hints_at_effect(column.name), names::hints_at_outcomes(column.name),
                      names::hints_at_error_code(column.name)};
    other.may_show_presence = names::hints_at_presence(column.name);
    const bool has_many_words = column.words.size() > kFewWords && (2 * column.filled > columns_.rows() || column.more);
    const bool is_measure = !column.letters && !column.repeats && column.filled == columns_.rows();
    const bool is_label = columns_.rows() > 1 && column.filled == columns_.rows() && column.words.size() == 1;
    const bool holds_versions = !column.letters && !other.holds_outcomes && names::hints_at(column.name, Field::version);
    other.is_data = holds_versions || (!other.counts_effects && (is_label || ((has_many_words || is_measure) && !other.holds_codes)));
    if (!other.is_data || column.letters) other_columns_.push_back(std::move(other));
  }
}

/// Hands the doubts to the caller, or asks at once if nobody will weigh them.
void TableReader::report_doubts() {
  for (auto& [kind, doubts] : doubts_) {
    std::size_t empty_reads = 0;
    for (const Doubt& doubt : doubts) empty_reads += doubt.place == Doubt::Place::other && doubt.only_empty_reads ? doubt.rows : 0;
    for (Doubt& doubt : doubts) {
      const bool is_only_with_empty_reads = empty_reads == columns_[std::get<0>(kind)].filled && !names::says_not_found(doubt.word);
      const bool is_flag = doubt.place == Doubt::Place::other && doubt.only_empty_reads && doubts.size() == 2 &&
                           truth_of({Cell::Type::bare, doubt.word}) == true;  // up just where reads have no answer
      if (is_only_with_empty_reads || (is_flag && !columns_.has(Field::status) && columns_.errors().empty()))
        doubt.indicate(Doubt::Meaning::unknown);
      const bool ok_means_no = doubt.only_empty_reads && doubt.meanings.contains(Doubt::Meaning::ok);
      if (ok_means_no && doubt.meanings.erase(Doubt::Meaning::no) != 0 && doubt.indicated.erase(Doubt::Meaning::no) != 0)
        doubt.indicate(Doubt::Meaning::ok);
      if (options_.doubts != nullptr) {
        options_.doubts->push_back(doubt);
      } else if (errors_.empty() && (doubt.needs_proof() || (doubt.suggests_outcome && doubt.only_empty_reads))) {
        errors_.push_back(question_about({&doubt, 1}, options_));
      }
    }
  }
}

}  // namespace clio::table
