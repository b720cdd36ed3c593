// The values of built-in objects, and whether they stand in the columns that Clio reads them from.
// Tested by tests/adapters/table_test.cpp and table_rules_test.cpp.
#include <algorithm>

#include "adapters/names/hints.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/doubt_rules.hpp"
#include "adapters/table/table_reader.hpp"
#include "checker/history/user_object.hpp"

namespace clio::table {
namespace {

/// Precondition: the value is no small integer.
std::size_t place_in_table(ValueId value) { return index(value) - index(kNull); }

}  // namespace

/// Finds out before the rows what their cells mean for the object: a text's are strings, and a counter that is not there is 0.
void TableReader::foresee_object() {
  std::set<Kind> kinds;
  for (const std::string& word : columns_[Field::op].words) {
    if (const std::optional<Kind> kind = names_.operation(word)) kinds.insert(*kind);
  }
  remove_is_delete_ = kinds.contains(Kind::write) || kinds.contains(Kind::cas) || kinds.contains(Kind::erase);
  kinds.erase(Kind::read);
  const bool scalars = !columns_[Field::value].arrays && !columns_[Field::result].arrays;
  Object& object = builder_.header().object;
  if (!object_known_ && (options_.built_in == Object::text || (scalars && kinds == std::set{Kind::write, Kind::append}))) {
    object = Object::text;
    object_known_ = true;
  }
  const auto is_shipped = [&](const char* name) {
    return calls_ && options_.object->name() == name && options_.object == shipped_object(name);
  };
  if (object == Object::text || is_shipped("echo-text")) absent_ = "";
  if ((object_known_ ? object == Object::counter : scalars && kinds == std::set{Kind::add}) || is_shipped("tally")) absent_ = 0;
  acknowledges_ = calls_ && (!absent_.is_null() || is_shipped("swap-register") || built_in_object_of(*options_.object));
  for (const std::size_t c : unknown_) {
    if (names_.field(columns_[c].name) == Field::value && names::plain_word(columns_[c].name).starts_with("new")) new_values_ = c;
  }
}

std::string TableReader::value_in(std::size_t column, Spellings::Use use, ValueId& out) {
  Cell text = column < cells_.size() ? cells_[column] : Cell();
  if (!null_spelling_.is_null() && (text.text.empty() || (text.text == "0" && null_spelling_ == Value(0)))) {
    out = kNull;
    return {};
  }
  const bool is_expected = columns_.has(Field::expected) && column == columns_.of(Field::expected);
  if (presence_ && absent_.is_null() && text.text.empty() && !is_expected) {  // the encoder omitted a zero value
    out = builder_.value(columns_[Field::value].has_zero || columns_[Field::result].has_zero ? Value(0) : Value(""));
    return {};
  }
  if (!absent_.is_null()) {
    if (use == Spellings::Use::answered && text.type != Cell::Type::string && is_blank(text)) {
      out = builder_.value(absent_);
      return {};
    }
    text = as_text_if_needed(text);
  }
  if (std::string wrong = spellings_.see(Spellings::Group::values, column, text, line_, use); !wrong.empty()) return wrong;
  if (std::string wrong = value(text, out); !wrong.empty()) {
    const std::string& name = columns_[column].name;
    wrong = "in the column " + shown(name) + ", " + wrong;
    if (!text.text.starts_with('{')) return wrong;
    const char* const field = column == columns_.of(Field::result)     ? "result"
                              : column == columns_.of(Field::expected) ? "expected"
                                                                       : "value";
    if (!text.text.contains("\"value\"")) return wrong + ". Select one of its fields, as in --columns " + typed(field, name + ".FIELD");
    return wrong + "." + offer(options_, {{"its field 'value' contains the value", {{field, name + ".value"}}}});
  }
  if (use == Spellings::Use::stored && out > kNull) {
    if (place_in_table(out) >= stored_.size()) stored_.resize(2 * place_in_table(out));
    stored_[place_in_table(out)] = true;
  }
  return {};
}

/// A write is a cas in the rows that have what write.expected names.
std::string TableReader::read_condition(Operation& row) {
  for (const FieldRule& rule : columns_.rules().fields) {
    if (rule.field != "expected" || rule.column >= cells_.size() || is_blank(cells_[rule.column])) continue;
    const std::string& name = columns_[rule.column].name;
    if (rule.operation == "write") row.kind = Kind::cas;
    if (columns_.holds_a_field(rule.column)) continue;
    return "found a write with a condition in the column " + shown(name) + "." +
           offer(options_, {{"the write succeeds only if the key has that value", {{"write.expected", name}}}});
  }
  return {};
}

/// A cell of a text is a string even if it looks like a number.
Cell TableReader::as_text_if_needed(const Cell& text) const {
  if (absent_.as_string() == nullptr || text.type != Cell::Type::bare || text.text.starts_with('"')) return text;
  return {Cell::Type::string, text.verbatim.empty() || text.verbatim == "\"\"" ? text.text : text.verbatim};
}

/// The answer of a successful read. A word that nobody has stored may be an error instead.
std::string TableReader::read_found(Operation& row, Field answer) {
  const bool may_be_zero_value = presence_ && cell(answer).text == "0" && said_.empty();
  if (may_be_zero_value && !has_found(cell(answer)) && columns_[presence_->column].words.size() == 1)
    return ask_about_blank_flag(row.kind, presence_->column);
  if (presence_ && presence_->column < cells_.size() && said_.empty() && !columns_.has(Field::status) && columns_.errors().empty()) {
    const Cell& flag = cells_[presence_->column];
    const bool may_have_timed_out = flag.type != Cell::Type::missing && is_blank(flag) && is_blank(cell(answer));
    if (may_have_timed_out) doubt(row, presence_->column, Doubt::Place::other, fact::error_text);
  }
  if (has_found(cell(answer)) == false) {
    row.value = builder_.value(absent_);
    if (!given(answer) || cell(answer).text == "0" || cell(answer).text == "-1") return {};
    const std::string& flag = columns_[presence_->column].name;
    return "found the result " + shown(cell(answer).text) + ", but the column " + shown(flag) + " says that the read found nothing." +
           offer(options_, {{"the read found nothing", {{"read.no", flag + ":" + std::string(cells_[presence_->column].text)}}},
                            {"the column can be ignored", {{"ignore", flag}}}});
  }
  if (std::string wrong = value(answer, Spellings::Use::answered, row.value); !wrong.empty()) return wrong;
  const std::string_view text = cell(answer).text;
  scalar_read_ = scalar_read_ || (!array_ && row.value != kNull);
  if (row.value <= kNull || array_ || (place_in_table(row.value) < stored_.size() && stored_[place_in_table(row.value)])) return {};
  const auto explains = [&](const WordRule* rule) { return rule->word == text; };
  const bool is_joined = absent_.as_string() != nullptr && text.size() > 40;  // from many appends
  if (!given(answer) || outcome(text) || is_joined || names_.has_only_answers() || std::ranges::any_of(said_, explains)) return {};
  const std::string_view first_word = text.substr(0, text.find(' '));
  const bool is_code = absent_.is_null() && first_word.size() > 3 &&
                       first_word.find_first_not_of("-_ABCDEFGHIJKLMNOPQRSTUVWXYZ") == std::string_view::npos;  // NOSCRIPT
  if (const Facts facts = facts_of_text(text, false); is_code || facts != 0) doubt(row, columns_.of(answer), Doubt::Place::answer, facts);
  if (ruled_answer_) row.value = builder_.value(*ruled_answer_);
  return {};
}

/// Counts the row's cells in columns that Clio does not know, and returns whether there are any.
bool TableReader::note_unknown(Kind kind, bool value_given) {
  bool any = false;
  for (std::size_t i = 0; i < unknown_.size(); ++i) {
    if (unknown_[i] >= cells_.size() || is_blank(cells_[unknown_[i]]) || columns_.holds_a_field(unknown_[i])) continue;
    any = true;
    Beside& beside = beside_.try_emplace(kind, unknown_.size()).first->second[i];
    ++(value_given ? beside.value : beside.nothing);
  }
  return any;
}

/// If operations lack their values just where another column is filled, the values may stand there.
void TableReader::look_at_answers() {
  if (stray_range_ && (kinds_ >> static_cast<unsigned>(Kind::scan) & 1U) != 0) errors_.push_back(*stray_range_);
  for (const auto& [kind, line] : only_results_) {
    if ((kinds_with_values_ >> static_cast<unsigned>(kind) & 1U) != 0) continue;
    const std::string operation(name_of(kind)), other = columns_[Field::result].name;
    errors_.push_back({line, "found that the column " + shown(columns_[Field::value].name) + " is empty for every " + operation +
                                 "; expected a value or null." +
                                 offer(options_, {{"the value is in " + shown(other), {{operation + ".value", other}}}})});
    return;
  }
  for (const auto& [kind, columns] : beside_) {
    if (reads(kind) && !names_.columns_of(Field::result).empty() && !results_.of_updates) continue;  // the user has said where they are
    const std::string operation(name_of(kind));
    const bool is_taken = reads(kind) ? columns_[Field::result].filled != 0 : columns_[Field::value].filled != 0;
    const std::string field = (is_taken ? operation + "." : "") + (reads(kind) ? "result" : "value");
    std::vector<std::size_t> suspects;
    for (std::size_t i = 0; i < unknown_.size(); ++i) {
      const Column& column = columns_[unknown_[i]];
      const bool is_hinted = !columns_.hinted(reads(kind) ? Field::result : Field::value, {unknown_[i]}).empty();
      const bool is_doubted = !is_hinted && doubts_.contains({unknown_[i], Doubt::Place::other, true});
      const bool is_everywhere = !reads(kind) && !is_hinted && kinds_with_values_ != 0 && column.filled == columns_.rows();
      if (columns[i].nothing == 0 || columns[i].value != 0 || (column.used && unknown_[i] != new_values_) || is_doubted || is_everywhere)
        continue;
      const bool is_incidental = reads(kind) && (scalar_read_ || arrays_);  // the other reads show where answers stand
      if (!is_hinted && (is_incidental || columns_.says_the_same_everywhere(unknown_[i]))) continue;
      suspects.push_back(unknown_[i]);
    }
    if (suspects.empty()) continue;
    const std::string what = reads(kind)           ? "reads without a result"
                             : kind == Kind::write ? "writes without a value"
                                                   : operation + " without a value";
    const std::string holds = reads(kind) ? " contains the results" : " contains the values";
    const std::string hinted = columns_.hinted(reads(kind) ? Field::result : Field::value, suspects);
    const bool is_one = suspects.size() == 1;
    errors_.push_back({0, "found " + what + ", but their rows have data in the column" + (is_one ? " " : "s ") +
                              columns_.with_values(suspects) + ", which Clio does not recognise." +
                              offer(options_, {{(!hinted.empty() ? shown(hinted)
                                                 : is_one        ? "it"
                                                                 : "one of them") +
                                                    holds,
                                                {{field, hinted}}},
                                               {is_one ? "it contains errors" : "one of them contains errors", {{"error", ""}}},
                                               ignoring(columns_, suspects)})});
    return;
  }
}

}  // namespace clio::table
