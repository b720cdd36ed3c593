// Logs from languages without null, such as Go.
//
// The idea: such a log has "", 0 or false wherever another log has nothing, and its encoder may omit exactly these values. One row does not
// show whether a zero is data, so an extra pass finds out which operations ever have another value in each column.
// Invariant: "" or 0 is read as "no value" only if a flag such as `found` says so, or if the log has no other way to say it.
// Cost: one pass, and only for a table whose columns suggest zero values.
// Tested by tests/adapters/zero_values_test.cpp.
#include <algorithm>

#include "adapters/names/hints.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/table_reader.hpp"

namespace clio::table {
namespace {

constexpr std::uint32_t bit_of_kind(Kind kind) { return 1U << static_cast<unsigned>(kind); }
constexpr std::uint32_t kYesOrNoKinds = bit_of_kind(Kind::cas) | bit_of_kind(Kind::contains);
constexpr std::uint32_t kValuelessKinds = bit_of_kind(Kind::erase) | bit_of_kind(Kind::acquire) | bit_of_kind(Kind::release);
constexpr std::uint32_t kReadingKinds = bit_of_kind(Kind::read) | bit_of_kind(Kind::dequeue) | bit_of_kind(Kind::pop);

bool is_only_ever_true(const Column& column) { return column.words.size() == 1 && names::plain_word(column.words.front()) == "true"; }

}  // namespace

/// What the rows say about zero values. The masks have a bit for each Kind.
struct TableReader::ZeroSurvey {
  std::uint32_t kinds = 0;
  std::vector<std::uint32_t> nonzero;  ///< by column: the operations that have a value other than "", 0 and false
  bool reads_null = false, reads_zero = false, omits_result = false, writes_zero = false;
  bool reads_zero_first = false;  ///< a read returned the zero value before any row wrote it
};

void TableReader::find_presence_flag() {
  const auto is_flag = [](const std::string& word) { return truth_of({Cell::Type::bare, word}).has_value(); };
  for (const std::size_t c : columns_.unknown()) {
    const std::optional<bool> if_found = names::presence_flag(columns_[c].name);
    if (!if_found || !std::all_of(columns_[c].words.begin(), columns_[c].words.end(), is_flag)) continue;
    presence_ = {c, *if_found};
    return columns_.use(c);
  }
}

/// Returns what the row's flag says about its read, or nothing if the table has no flag or leaves it open.
std::optional<bool> TableReader::has_found(const Cell& answer) const {
  if (!presence_) return std::nullopt;
  const Cell flag = presence_->column < cells_.size() ? cells_[presence_->column] : Cell();
  if (!is_blank(flag)) return truth_of(flag) == presence_->if_found;
  if (flag.type == Cell::Type::missing && is_only_ever_true(columns_[presence_->column]) && (answer.text.empty() || answer.text == "0"))
    return !presence_->if_found;
  return answer.text.empty() ? std::optional(false) : std::nullopt;
}

/// True if the row has no expected value, and the encoder may have omitted a 0.
bool TableReader::may_omit_expected_zero() {
  if (cell(Field::expected).type != Cell::Type::missing || columns_[Field::expected].has_zero || !null_spelling_.is_null()) return false;
  const bool starts_at_zero = options_.initial.value_or(builder_.header().initial) == Value(0);
  return starts_at_zero || columns_[Field::value].has_zero || (presence_ && !columns_[Field::value].letters);
}

bool TableReader::may_have_zero_values(const Value& initial) const {
  const auto has_zero_everywhere = [&](Field field) { return columns_[field].has_zero && columns_[field].filled == columns_.rows(); };
  const auto omits_false = [&](std::size_t c) { return is_only_ever_true(columns_[c]) && columns_[c].filled < columns_.rows(); };
  const std::vector<std::string>& operations = columns_[Field::op].words;
  const auto deletes = [&](const std::string& word) { return name_in_rules(names_.operation(word).value_or(Kind::read)) == "delete"; };
  if (initial == Value("") || initial == Value(0) || std::ranges::any_of(unknown_, omits_false)) return true;
  if (has_zero_everywhere(Field::expected) || columns_[Field::success].filled == columns_.rows()) return true;
  if (has_zero_everywhere(Field::value) && (columns_.has(Field::result) || std::ranges::any_of(operations, deletes))) return true;
  return columns_[Field::value].has_empty_string || columns_[Field::result].has_empty_string ||
         is_only_ever_true(columns_[Field::success]) || is_only_ever_true(columns_[Field::result]);
}

TableReader::ZeroSurvey TableReader::survey_zero_values(std::string_view zero) {
  ZeroSurvey survey{.nonzero = std::vector<std::uint32_t>(columns_.count())};
  restart_with_joined_rows();
  while (next_row()) {
    if (!source_.fault().empty()) continue;
    const std::optional<Kind> kind = kind_of_row();
    if (!kind) continue;
    const bool is_request = columns_.events() && outcome(cell(Field::type).text) == Outcome::invoke;
    survey.kinds |= bit_of_kind(*kind);
    for (std::size_t c = 0; c < cells_.size(); ++c) {
      const std::string_view text = cells_[c].text;
      if (!is_blank(cells_[c]) && text != "0" && text != "false") survey.nonzero[c] |= bit_of_kind(*kind);
    }
    const Cell& value = cell(reads(*kind) ? field_of_answer() : Field::value);
    const bool is_omitted = value.type == Cell::Type::missing;
    const bool is_zero = is_omitted || value.text == zero;
    if (!reads(*kind)) {
      const bool stores = (bit_of_kind(*kind) & kValuelessKinds) == 0 && is_request == columns_.events();
      survey.writes_zero = survey.writes_zero || (stores && is_zero);
    } else if (!is_request && has_found(value) != false) {
      survey.reads_null = survey.reads_null || (!is_zero && value.type != Cell::Type::string && is_blank(value));
      survey.reads_zero = survey.reads_zero || is_zero;
      survey.reads_zero_first = survey.reads_zero_first || (is_zero && !survey.writes_zero);
      survey.omits_result = survey.omits_result || is_omitted;
    }
  }
  return survey;
}

/// An encoder omits a flag that is false. A struct has all its fields in every row, also those that the operation does not use.
void TableReader::find_zero_cells(const ZeroSurvey& survey) {
  for (std::size_t c = 0; c < columns_.count(); ++c) {
    const std::uint32_t nonzero = survey.nonzero[c];
    const bool is_only_for_cas = (nonzero & ~kYesOrNoKinds) == 0;
    const bool is_success = c == columns_.of(Field::success);
    const bool is_unknown = std::count(unknown_.begin(), unknown_.end(), c) != 0;
    ZeroCells cells{.column = c};
    if (is_only_ever_true(columns_[c])) {
      if (is_success || (is_unknown && (is_only_for_cas || names::hints_at_effect(columns_[c].name)))) cells.omitted = nonzero;
      if (is_success || (c == columns_.of(Field::result) && !columns_.has(Field::success))) cells.omitted |= kYesOrNoKinds;
    } else if (columns_.is_ruled(c)) {
      continue;
    } else if (is_success && is_only_for_cas && nonzero != 0) {
      cells.unused = ~(kYesOrNoKinds | bit_of_kind(Kind::acquire));
    } else if (c == columns_.of(Field::expected) && is_only_for_cas && (survey.kinds & bit_of_kind(Kind::cas)) != 0) {
      cells.unused = ~kYesOrNoKinds;
    } else if (c == columns_.of(Field::value)) {
      const std::uint32_t with_results = columns_.has(Field::result) ? survey.nonzero[columns_.of(Field::result)] : 0;
      const bool results_are_data = (with_results & ~kReadingKinds) == 0 && !columns_[Field::result].letters;
      cells.unused = (kValuelessKinds | (results_are_data ? with_results : 0)) & ~nonzero;
    }
    if (((cells.omitted | cells.unused) & survey.kinds) != 0) zero_cells_.push_back(cells);
  }
}

void TableReader::look_at_zero_values() {
  const Value initial = options_.initial.value_or(builder_.header().initial);
  if (!may_have_zero_values(initial)) return;
  const Value zero = initial == Value(0) ? Value(0) : Value("");
  const ZeroSurvey survey = survey_zero_values(zero == Value(0) ? "0" : "");
  find_zero_cells(survey);

  const bool is_initial = initial == zero;
  const bool has_other_initial = !is_initial && (options_.initial || !initial.is_null());
  if (has_other_initial || !absent_.is_null() || !parts_of_scans_.empty() || !builder_.header().initial_of.empty()) return;
  if (presence_) {
    starts_empty_ = is_initial && !survey.reads_zero_first;
    return;
  }
  const bool follows_delete = survey.reads_zero && (survey.kinds & bit_of_kind(Kind::erase)) != 0;
  const bool may_be_initial = zero == Value("") && survey.reads_zero_first;
  if (survey.reads_null || !(follows_delete || may_be_initial || (is_initial && survey.omits_result))) return;
  if (!is_initial && !columns_[Field::value].has_empty_string && !columns_[Field::result].has_empty_string) return;
  null_spelling_ = zero;
  if (options_.joined_rows != nullptr && zero == Value("")) options_.joined_rows->has_empty_for_null = true;
  starts_empty_ = true;
}

/// A response need not repeat the operation of its request.
std::optional<Kind> TableReader::kind_of_row() {
  std::optional<Kind> kind = kind_of(cell(Field::op).text);
  if (columns_.events()) {
    std::optional<Kind>& requested = last_kinds_[std::string(cell(Field::process).text)];
    if (given(Field::op)) requested = kind;
    kind = requested;
  }
  return kind == Kind::remove && remove_is_delete_ ? Kind::erase : kind;
}

/// An encoder omits a false field, but an empty cell or a null may also mean that there was no response.
std::string TableReader::look_for_blank_flag(Kind kind) const {
  if (!said_.empty() || given(Field::success) || (given(Field::result) && !reads(kind))) return {};
  for (const ZeroCells& zero : zero_cells_) {
    const bool is_flag = zero.column == columns_.of(Field::success) || zero.column == columns_.of(Field::result);
    if (is_flag && (zero.omitted & bit_of_kind(kind)) != 0 && is_blank(cells_[zero.column])) return ask_about_blank_flag(kind, zero.column);
  }
  return {};
}

std::string TableReader::ask_about_blank_flag(Kind kind, std::size_t column) const {
  const std::string operation(name_in_rules(kind)), blank = columns_[column].name + ":";
  std::vector<Reading> readings{
      {"the outcome is unknown, as after a timeout", {{operation + ".unknown", blank}}},
      {(bit_of_kind(kind) & kReadingKinds) != 0 ? "the read found nothing" : "it means false", {{operation + ".no", blank}}}};
  if (kind != Kind::contains) readings.push_back({kind == Kind::cas ? "it means true" : "it can be ignored", {{operation + ".ok", blank}}});
  return "found an empty flag for " + operation + " in the column " + shown(columns_[column].name) + "; expected true or false." +
         offer(options_, readings);
}

/// Gives the current row the cells that a log with null would have.
void TableReader::restore_zero_cells() {
  const std::optional<Kind> kind = kind_of_row();
  if (!kind) return;
  const std::uint32_t bit = bit_of_kind(*kind);
  cells_.resize(columns_.count());
  for (const ZeroCells& zero : zero_cells_) {
    Cell& text = cells_[zero.column];
    const bool is_flag = zero.column == columns_.of(Field::success) || zero.column == columns_.of(Field::result);
    const bool is_omitted = is_flag ? text.type == Cell::Type::missing : text.text.empty();  // an unknown column only raises a doubt
    const bool has_other_flag = zero.column == columns_.of(Field::success) && *kind == Kind::cas && cell(Field::result).text == "true";
    if ((zero.omitted & bit) != 0 && is_omitted && !has_other_flag) text = {Cell::Type::json, "false"};
    if ((zero.unused & bit) != 0) text = {};
  }
}

}  // namespace clio::table
