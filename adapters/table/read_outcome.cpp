// How an operation ended: by its status, its error, the level of its line in a log, or a word among the results.
//
// The idea: an unknown outcome excuses any answer, so taking a stored word such as "pending" for one hides a violation. A word counts as an
// outcome only where the column's name, the mapping or the other rows leave no other reading.
// Tested by tests/adapters/table_test.cpp and table_guesses_test.cpp.
#include <algorithm>

#include "adapters/names/hints.hpp"
#include "adapters/objects/lua_tokens.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/doubt_rules.hpp"
#include "adapters/table/table_reader.hpp"
#include "base/text/digits.hpp"
#include "checker/history/user_object.hpp"
#include "checker/support/listed.hpp"

namespace clio::table {
namespace {

Status status_after(Outcome outcome) {
  return outcome == Outcome::ok ? Status::ok : outcome == Outcome::fail ? Status::fail : Status::unknown;
}

/// The word for an outcome that can stand in the mapping.
std::string mapped_as(Outcome outcome) { return std::string(name_of(status_after(outcome))); }

}  // namespace

// Before the rows.

/// The outcome that the row's result could be. A JSON string or an array in a cell is always a value, and so is what a read returns
/// in a column of answers.
std::optional<Outcome> TableReader::outcome_in_result(bool read) {
  const Cell& result = cell(Field::result);
  if (is_blank(result) || result.type == Cell::Type::json || (names_.has_only_answers() && (read || calls_))) return std::nullopt;
  const char first = result.text.front();
  if (first == '"' || first == '[' || first == '{' || (is_digit(first) && columns_.has(Field::status))) return std::nullopt;
  return outcome(result.text);
}

/// Remembers the strings of a cell that are also words for outcomes.
void TableReader::note_stored(const Cell& given) {
  if (is_blank(given) || is_digit(given.text.front())) return;
  const auto note = [&](const Value& value) {
    if (value.as_string() && outcome(*value.as_string())) results_.stored.insert(*value.as_string());
  };
  Value value;
  if (!read_value(given, true, value).empty()) return;
  note(value);
  if (value.as_array()) std::for_each(value.as_array()->begin(), value.as_array()->end(), note);
  value.each_member([&](const std::string&, const Value& member) { note(member); });
}

/// Finds out from all rows whether the column of results also holds outcomes.
std::string TableReader::survey_results() {
  if (!columns_.has(Field::result) || (!columns_[Field::result].letters && !columns_.has(Field::value))) return {};
  std::set<std::string> beside_answers, all;
  std::map<std::string, bool, std::less<>> reading;  // by process: whether its last call reads, for answers that do not repeat it
  const std::string initial = options_.initial.value_or(builder_.header().initial).to_json();
  note_stored({Cell::Type::json, initial});
  restart_with_joined_rows();
  while (next_row()) {
    if (!source_.fault().empty()) continue;
    const std::optional<Kind> kind = kind_of(cell(Field::op).text);
    bool read = kind && reads(*kind);
    if (columns_.events()) {
      bool& last = reading[std::string(cell(Field::process).text)];
      if (kind) last = read;
      read = last;
    }
    if (!read) note_stored(cell(Field::value));
    note_stored(cell(Field::expected));
    for (const auto& [name, column] : members_) {
      if (column < cells_.size()) note_stored(cells_[column]);
    }
    const bool may_be_outcome = outcome_in_result(read).has_value();
    const auto is_error = [&](std::size_t c) { return c < cells_.size() && !is_blank(cells_[c]) && !columns_[c].levels; };
    const auto says_ok = [&](Field field) { return !given(field) || names_.status(cell(field).text) == Outcome::ok; };
    const bool has_answer =
        read && given(Field::result) && !results_.beside_values &&
        (cell(Field::result).text == cell(Field::value).text || (!may_be_outcome && facts_of_text(cell(Field::result).text, false) == 0)) &&
        says_ok(Field::status) && says_ok(Field::type) && std::none_of(columns_.errors().begin(), columns_.errors().end(), is_error);
    results_.of_reads = results_.of_reads || has_answer;
    results_.beside_values = results_.beside_values || (has_answer && given(Field::value));
    results_.of_updates = results_.of_updates || (!read && given(Field::result));
    results_.has_update_data = results_.has_update_data || (!read && given(Field::result) && !may_be_outcome);
    if (!may_be_outcome || !columns_[Field::result].letters) continue;
    const std::string_view word = cell(Field::result).text;
    all.emplace(word);
    if (word == cell(Field::value).text) continue;
    results_.mixed = results_.mixed || !read;
    if (read && given(Field::value)) beside_answers.emplace(word);
  }
  const auto never_stored = [&](const std::string& word) { return !results_.stored.contains(word); };
  results_.beside_answers = std::ranges::any_of(beside_answers, never_stored);
  if (!calls_ || columns_.events() || columns_.has(Field::status)) return {};

  // A user's object gets every result as its answer, so the question is about the whole column.
  const Column& column = columns_[Field::result];
  const bool only_outcomes = !column.more && all.size() == column.words.size();
  const lua::Tokens script(options_.object->source());  // without its comments
  std::set<std::string_view> literals;
  for (std::size_t i = 0; i < script.size(); ++i) literals.insert(script[i].as_written);
  for (const std::string& word : all) {
    if (!never_stored(word) || literals.contains('"' + word + '"') || literals.contains("'" + word + "'") ||
        (outcome(word) == Outcome::ok && !only_outcomes))
      continue;
    std::vector<Reading> readings{{"the column contains results", {{"answer", column.name}}}};
    if (only_outcomes) readings.push_back({"it contains outcomes", {{"status", column.name}}});
    return "found " + shown(word) + " in the column " + shown(column.name) + ", which may be the operation's result or its outcome." +
           offer(options_, readings) +
           (only_outcomes ? "" : choice("If it is an outcome, move the outcomes to a separate column named 'status'"));
  }
  return {};
}

// One row.

/// Sets `said` if the row's result is an outcome and no answer.
std::string TableReader::read_result_outcome(const Operation& row, std::optional<Outcome>& said) {
  said = outcome_in_result(reads(row.kind));
  if (!said) return {};
  const std::string_view word = cell(Field::result).text;
  const bool stored = results_.stored.contains(word), mapped = names_.maps_outcome(word);
  const bool said_elsewhere = columns_.events() || columns_.has(Field::status);
  bool is_answer = false, is_outcome = false;
  if (!reads(row.kind)) {  // a write may return the new value or the previous one
    is_answer = stored && *said != Outcome::ok && (said_elsewhere || !results_.mixed || (names_.has_only_answers() && !mapped));
    is_outcome = !stored || *said == Outcome::ok || mapped;
  } else if (given(Field::value)) {
    is_answer = word == cell(Field::value).text;
    is_outcome = !stored || results_.mixed || results_.beside_answers || mapped;
  } else if (results_.beside_answers) {
    is_outcome = true;
  } else {
    const bool row_says = columns_.events() || given(Field::status);
    is_answer = stored ? said_elsewhere || (!results_.mixed && !mapped) : row_says && !results_.mixed;
    is_outcome = mapped || (!stored && results_.mixed && *said != Outcome::ok);
  }
  if (is_answer) {
    said.reset();
  } else if (is_outcome) {
    note_meaning(mapped_as(*said), word);
  } else {
    return "found " + shown(word) + " in the column " + shown(columns_[Field::result].name) + ", which may be the result of " +
           std::string(name_of(row.kind)) + " or its outcome." +
           offer(options_, {{"it is the result", {{"answer", columns_[Field::result].name}}},
                            {"it is the outcome", {{mapped_as(*said), std::string(word)}}}});
  }
  return {};
}

std::string TableReader::read_outcome(Operation& row) {
  ruled_answer_.reset();
  const std::size_t earlier_errors = errors_said_;
  if (given(Field::status)) {
    const Cell& text = cell(Field::status);
    const std::optional<Outcome> said =
        statuses_.of(text.text, [&](std::string_view w) { return columns_.status(columns_.of(Field::status), w); });
    if (said) {
      row.status = status_after(*said);
    } else if (doubt(row, columns_.of(Field::status), Doubt::Place::status, 0)) {
      row.status = Status::unknown;
      if (errors_said_++ == 0) an_error_ = text.text, column_of_error_ = columns_.of(Field::status);
    }
  }
  if (row.status == Status::fail) look_for_timeout(row);
  const bool is_answered = std::ranges::any_of(said_, [](const WordRule* rule) { return rule->says_no || rule->answer; });
  bool told = columns_.has(Field::status), by_text = false;
  for (const std::size_t column : columns_.errors()) {
    told = told || !columns_[column].levels;
    if (is_answered || column >= cells_.size() || is_blank(cells_[column])) continue;
    // A text in a column of errors goes before a level, and beside such a column a mere warning says nothing.
    if (columns_[column].levels && (by_text || (told && levels_.of(cells_[column].text, names::level_of) != names::Level::serious)))
      continue;
    by_text = by_text || !columns_[column].levels;
    if (std::string wrong = read_error(row, column); !wrong.empty()) return wrong;
  }
  errors_said_ = std::min(errors_said_, earlier_errors + 1);  // several columns may report the same error
  for (const WordRule* rule : said_) obey(*rule, row);
  if (row.status != Status::ok && reads(row.kind)) look_for_nothing_found(row);
  if (row.status != Status::ok || ruled_answer_) return {};
  if (std::string wrong = zero_cells_.empty() ? "" : look_for_blank_flag(row.kind); !wrong.empty()) return wrong;
  if (std::string wrong = row.kind == Kind::cas ? look_for_success() : ""; !wrong.empty()) return wrong;
  if (!other_columns_.empty()) read_other_cells(row, told);
  return {};
}

/// Many logs call every error a failure. If the row also says that no response arrived, the operation may still have taken effect.
void TableReader::look_for_timeout(Operation& row) {
  const auto says_unknown = [](const WordRule* rule) { return rule->status == Status::unknown; };
  if (never_returned_ || std::ranges::any_of(said_, says_unknown)) row.status = Status::unknown;
  for (std::size_t c = 0; c < cells_.size() && !reads(row.kind); ++c) {
    const bool is_error = std::count(columns_.errors().begin(), columns_.errors().end(), c) != 0;
    const bool is_other = std::count(unknown_.begin(), unknown_.end(), c) != 0;
    if (is_blank(cells_[c]) || !(is_error || is_other || c == columns_.of(Field::result))) continue;
    if (!is_error && columns_.says_the_same_everywhere(c)) continue;
    const std::string_view text = is_error && truth_of(cells_[c]) == true ? columns_[c].name : cells_[c].text;
    const bool is_open = names::leaves_outcome_open(text) || (is_error && names::flags_unknown_outcome(text));
    if (!is_open || (names_.maps_outcome(text) && outcome(text) != Outcome::unknown)) continue;
    row.status = Status::unknown;
    const bool is_clear = (is_error || names::hints_at_outcomes(columns_[c].name)) && !names::suggests_no_effect(text) &&
                          !names::suggests_no_effect(cell(Field::status).text);
    if (!is_clear && !names_.maps_outcome(text) && !doubt(row, c, Doubt::Place::error, fact::no_effect)) continue;
    if (!is_error && errors_said_++ == 0) an_error_ = text, column_of_error_ = c;
  }
}

/// A compare-and-set counts as successful unless a column says otherwise, so one that Clio does not know must not say false.
std::string TableReader::look_for_success() const {
  for (const std::size_t column : unknown_) {
    if (columns_.has(Field::success) || column >= cells_.size() || names::plain_word(cells_[column].text) != "false") continue;
    const std::string& name = columns_[column].name;
    return "found " + shown(cells_[column].text) + " for a cas in the column " + shown(name) + ", which Clio does not recognise." +
           offer(options_, {{"it says whether the cas succeeded", {{"success", name}}}, {"the column can be ignored", {{"ignore", name}}}});
  }
  return {};
}

/// A cell in a column of errors or of a log's levels.
std::string TableReader::read_error(Operation& row, std::size_t column) {
  const std::string_view text = cells_[column].text;
  const Column& errors = columns_[column];
  if (names_.maps_outcome(text)) {
    if (outcome(text) != Outcome::ok) row.status = status_after(*outcome(text));
    return {};
  }
  const auto ask = [&](const std::string& what) {
    const std::vector<Reading> readings{{"the operation succeeded", {{"ok", std::string(text)}}},
                                        {"the outcome is unknown", {{"unknown", std::string(text)}}}};
    return "found " + shown(text) + " in the column " + shown(errors.name) + ", " + what + "." + offer(options_, readings);
  };
  const bool read = reads(row.kind) && row.status == Status::ok, answered = given(Field::value) || given(Field::result);
  if (errors.levels) {
    const std::optional<names::Level> level = levels_.of(text, names::level_of);
    if (level == names::Level::harmless) return {};
    if (!level)
      return row.status == Status::ok ? ask("a log level that is unknown to Clio or whose meaning depends on the logging library")
                                      : std::string();
    if (level == names::Level::warning) {
      if (read && !answered) return ask("for a read without a result; the read may have failed, or it may have found nothing");
      const bool everywhere = columns_.says_the_same_everywhere(column);
      return read || everywhere || row.status != Status::ok ? std::string()
                                                            : ask("which may mean that the operation failed, or only that it was slow");
    }
    if (read && answered)
      return ask("for a read with a result; this log level may mean that the read failed, or only that the result was unexpected");
  } else {
    if (names_.status(text)) in_errors_.insert(names::plain_word(text));
    const SqlWarning warning = sql_warning_in(text, errors.name);
    if (names::says_no_error(text) || outcome(text) == Outcome::ok || warning == SqlWarning::harmless) return {};
    if (row.status == Status::ok && names::plain_word(text).empty() && (errors.filled >= columns_[Field::op].filled || (read && answered)))
      return ask("which may mean either an error without a message or no error at all");
    Facts facts = facts_of_text(text, true);
    if (names::suggests_nothing_found(text)) facts |= fact::not_found;
    if (row.kind == Kind::cas && names::suggests_mismatch(text)) facts |= fact::not_found;
    if (warning == SqlWarning::doubtful) facts |= fact::sql_warning;
    const bool is_clear = names_.status(text) || text == "{}" || names::plain_word(text) == "true" || names::says_no_answer(text);
    // Where the status tells of an error too, the text may still be a negative answer.
    const bool may_answer = (reads(row.kind) || row.kind == Kind::cas) && (!timed_ || row.response != kNever);
    const auto is_harmless = [&](const std::string& word) { return names::says_no_error(word) || outcome(word) == Outcome::ok; };
    if (errors.filled == columns_.rows() && std::ranges::none_of(errors.words, is_harmless)) facts |= fact::in_every_row;
    const bool is_doubtful = (!is_clear || (facts & fact::not_found) != 0) && (row.status == Status::ok || may_answer);
    if (is_doubtful && !doubt(row, column, Doubt::Place::error, facts)) return {};
  }
  if (row.status == Status::fail) return {};
  row.status = Status::unknown;
  if (errors_said_++ == 0) an_error_ = text, column_of_error_ = column;
  return {};
}

/// Notes what an update was answered, and doubts a result that Clio leaves out.
void TableReader::note_result(Operation& row, WriteResults::Sort sort) {
  if (!columns_.has(Field::result)) return;
  if (names::is_message(cell(Field::value).text)) messages_written_.emplace(cell(Field::value).text);
  if (row.status != Status::ok || messages_written_.contains(cell(Field::result).text)) return;
  const std::string_view text = cell(Field::result).text;
  const bool is_other = sort == WriteResults::Sort::other;
  const std::optional<Statements::Boundary> boundary = boundary_of(cell(Field::op).text);
  Facts facts = is_other && (boundary || !is_number(text)) ? facts_of_text(text, boundary.has_value()) : 0;
  if (is_other && names::plain_word(text) == "false") facts |= fact::error_text;
  const bool sounds_wrong = (facts & fact::error_text) != 0;
  if ((names_.has_only_answers() && !sounds_wrong) || (is_number(text) && row.kind != Kind::write)) return;  // a sum, a length or a count
  if (boundary && boundary != Statements::Boundary::commit) return;
  if (row.kind == Kind::write || sort != WriteResults::Sort::null)
    write_results_.add(boundary ? "commit" : name_in_rules(row.kind), said_.empty() ? sort : WriteResults::Sort::ok, text, line_);
  if (is_other || sort == WriteResults::Sort::null) doubt(row, columns_.of(Field::result), Doubt::Place::result, facts);
}

// After the rows.

/// A result that is a value of the store is no outcome. Of the others, those that differ in kind suggest one.
void TableReader::look_at_results() {
  std::vector<std::vector<Doubt>*> lists;
  for (auto& [kind, doubts] : doubts_) {
    if (doubts.front().is_in_results()) lists.push_back(&doubts);
  }
  if (lists.empty()) return;
  const auto explain = [&](std::string_view text, bool is_stored) {
    write_results_.explain(text);
    for (std::vector<Doubt>* doubts : lists) {
      std::erase_if(*doubts, [&](const Doubt& doubt) {
        return doubt.word == text && !doubt.is_rest && (is_stored || (doubt.place == Doubt::Place::result && !doubt.suggests_outcome));
      });
    }
  };
  if (const Value initial = options_.initial.value_or(builder_.header().initial); !initial.is_null())
    explain(initial.as_string() != nullptr ? *initial.as_string() : initial.to_json(), true);
  restart_with_joined_rows();
  while (next_row()) {
    const std::optional<Kind> kind = kind_of(cell(Field::op).text);
    if (given(Field::value)) explain(cell(Field::value).text, kind && !reads(*kind));
    if (kind && reads(*kind) && given(Field::result)) explain(cell(Field::result).text, false);
  }
  std::set<std::string> differing;
  for (const WriteResults::Doubt& doubt : write_results_.doubts()) {  // a delete or an add may succeed in several ways
    if (doubt.operation == "write" || doubt.operation == "commit") differing.insert(doubt.results.begin(), doubt.results.end());
  }
  for (std::vector<Doubt>* doubts : lists) {
    const bool are_many = !doubts->empty() && doubts->back().is_rest;
    for (Doubt& doubt : *doubts) {
      if (doubt.place != Doubt::Place::result || (doubt.is_rest ? differing.empty() : !differing.contains(doubt.word))) continue;
      doubt.indicate(Doubt::Meaning::unknown);
      doubt.indicate(Doubt::Meaning::fail);
    }
    std::erase_if(*doubts, [&](const Doubt& doubt) {  // revisions, ids and previous values
      return !doubt.suggests_outcome && (are_many || is_number(doubt.word) || is_blank({Cell::Type::bare, doubt.word}));
    });
  }
}

}  // namespace clio::table
