// What the columns of a table mean.
//
// The idea: a name that has one meaning is taken at its word, unless what stands below it says otherwise: a "response" may be a time or an
// answer, a "type" an operation or an event. Whatever stays open is asked back, with the command to type, for a misread table judges a
// store by what it never did. Cost: O(cells); of each column at most kWordsMax words are kept. Tested by tests/adapters/table_test.cpp.
#include "adapters/table/columns.hpp"

#include <algorithm>
#include <cstdlib>
#include <iterator>

#include "adapters/names/hints.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/cells.hpp"
#include "adapters/table/statements.hpp"
#include "adapters/table/times.hpp"
#include "adapters/versions/version_text.hpp"
#include "base/text/digits.hpp"

namespace clio::table {
namespace {

constexpr std::size_t kWordsMax = 32;

/// The fields that columns had before names with one meaning were known; a column of such a name is that field, whatever it holds.
constexpr std::array kOwnNames{Field::process, Field::op,       Field::key,    Field::value, Field::expected, Field::success,
                               Field::call,    Field::response, Field::status, Field::txn,   Field::node,     Field::version};

bool is_whole_number(std::string_view text) {
  std::int64_t integer = 0;
  return is_integer(text, integer);
}

template <class Fits>
bool all_words(const Column& column, const Fits& fits) {
  return !column.words.empty() && !column.more && std::all_of(column.words.begin(), column.words.end(), fits);
}

/// Whether the first words are times.
bool holds_times(const Column& column) {
  Times times;
  return !column.words.empty() &&
         std::ranges::all_of(column.words, [&](const std::string& word) { return is_infinite_time(word) || times.look(word); });
}

/// Compares two numbers, or two dates in ISO 8601.
bool is_earlier_time(std::string_view a, std::string_view b) {
  const auto rank = [](std::string_view text) { return std::pair(std::strtod(std::string(text).c_str(), nullptr), text); };
  return rank(a) < rank(b);
}

/// Also where none can be read, as in 15:01.1: whoever reads the rows says so.
bool holds_a_time(const Column& column) {
  const auto begins_with_digit = [](const std::string& word) { return !word.empty() && word.front() >= '0' && word.front() <= '9'; };
  return std::ranges::any_of(column.words, [](const std::string& word) { return Times().look(word); }) ||
         (!column.words.empty() && std::ranges::all_of(column.words, begins_with_digit));
}

/// Notes how a bare cell spells a number, for Spellings.
void note_spelling(Column& column, const Cell& cell, bool integer) {
  const std::string_view text = cell.text;
  if (integer && text != "-0") {
    column.integers = true;
  } else if (text.ends_with(".0") && text.size() < 18 && text != "-0.0" && is_whole_number(text.substr(0, text.size() - 2))) {
    column.point_zero = true;
  } else if (text.front() == '"' || (text.front() == 'b' && text.starts_with("b'"))) {
    column.unusual = true;
  } else if (!column.unusual && (is_digit(text.front()) || text.front() == '-' || text.front() == '\xEF')) {
    const auto is_other_letter = [](char c) { return (c | 0x20) >= 'a' && (c | 0x20) <= 'z' && (c | 0x20) != 'e'; };
    column.unusual = std::ranges::none_of(text, is_other_letter);
  }
}

/// Whether the name is as common for an answer as for the time of one.
bool may_name_an_answer(std::string_view column) {
  const std::string name = names::plain_word(column.substr(column.rfind('.') + 1));  // npos + 1 is 0
  return name == "return" || name == "returned" || name == "response" || name == "resp" || name == "reply";
}

}  // namespace

void Columns::look(const std::vector<std::string>& names, const std::vector<Cell>& cells) {
  for (std::size_t c = columns_.size(); c < names.size(); ++c) {
    Column& column = columns_.emplace_back();
    column.name = names[c];
    column.unit = names_.unit_of(column.name);
    const std::optional<Field> field = names_.field(column.name);
    column.levels = names::names_a_level(column.name) && !names_.is_member(column.name);
    column.data = !field || field == Field::process || field == Field::key || field == Field::value || field == Field::expected ||
                  field == Field::result;
    column.keys = field == Field::key;
    column.known = field.has_value();
    column.follows_call = names::plain_word(column.name) == "ret";
    if (field == Field::call && first_call_ == kNone) first_call_ = c;
    column.may_be_time = field == Field::call || field == Field::response || field == Field::time;
    for (const Field time : {Field::call, Field::response, Field::time}) {
      const auto& mapped = names_.columns_of(time);
      column.may_be_time = column.may_be_time || std::ranges::contains(mapped, column.name);
    }
  }
  for (std::size_t c = 0; c < cells.size(); ++c) {
    Column& column = columns_[c];
    const std::string_view text = cells[c].text;
    column.unusual = column.unusual || !cells[c].verbatim.empty();
    if (is_blank(cells[c])) {
      column.has_empty_string = column.has_empty_string || (text.empty() && cells[c].type == Cell::Type::string);
      // None is a name where only a name can stand, and a string where JSON says so.
      const bool text_of_json = cells[c].type == Cell::Type::string && column.data;
      if (text.empty() || (!text_of_json && (cells[c].type != Cell::Type::bare || !column.keys))) continue;
    }
    ++column.filled;
    if (column.follows_call && first_call_ < cells.size() && is_earlier_time(text, cells[first_call_].text)) {
      column.follows_call = text == "0" || text == "-1";  // there was no response
      ++column.unset_times;
    }
    column.arrays = column.arrays || text.front() == '[';
    const bool integer = is_whole_number(text);
    column.letters = column.letters || !is_digit(text.front());
    if (cells[c].type == Cell::Type::bare) note_spelling(column, cells[c], integer);
    if (column.may_be_time && !integer) {
      column.whole_numbers = false;
      ++column.time_forms.at(static_cast<std::size_t>(form_of_time(text)));
    }
    if (column.row_numbers) column.row_numbers = text == std::to_string(rows_) || text == std::to_string(rows_ + 1);
    if (text.size() == 1 && text.front() == '0') column.has_zero = true;
    if (text.size() == 1 && text.front() == '1') column.has_one = true;
    if (column.more && (column.repeats || column.known)) continue;
    const auto same = [&](const std::string& word) {
      return word.size() == text.size() && word.back() == text.back() && word == text;  // most differ there: 11, 12, 13
    };
    if (std::ranges::any_of(column.words, same)) {
      column.repeats = true;
    } else if (column.words.size() < kWordsMax) {
      column.words.emplace_back(text);
    } else {
      column.more = true;
    }
  }
  if (!cells.empty()) ++rows_;
}

void Columns::look_at_other_files(const std::vector<std::string>& names, const std::vector<std::vector<Cell>>& rows) {
  const std::vector<Column> own = columns_;
  for (const std::vector<Cell>& cells : rows) look(names, cells);
  for (std::size_t c = 0; c < own.size(); ++c) {  // each file may number its own rows
    columns_[c].repeats = own[c].repeats;
    columns_[c].row_numbers = own[c].row_numbers;
  }
}

void Columns::take(Field field, std::size_t column) {
  columns_[column].used = true;
  if (field == Field::version) versions_.push_back(column);
  if (field == Field::error)
    errors_.push_back(column);
  else if (field != Field::ignore)
    of_[static_cast<std::size_t>(field)] = column;
}

void Columns::drop(Field field) {
  columns_[of(field)].used = false;
  of_[static_cast<std::size_t>(field)] = kNone;
}

bool Columns::all_outcomes(const Column& column) const {
  return all_words(column, [&](const std::string& word) { return names_.outcome(word).has_value(); });
}
bool Columns::all_operations(const Column& column) const {
  const auto is_operation = [&](const std::string& word) { return names_.operation(word) || names::plain_word(word) == "scan"; };
  const auto is_statement = [&](const std::string& word) {
    const std::vector<std::string>& ignored = names_.columns_of(Field::ignore);
    return is_operation(word) || Statements::boundary_named(names_.statement(word)) ||
           std::count(ignored.begin(), ignored.end(), word) != 0;
  };
  return all_words(column, is_statement) && std::ranges::any_of(column.words, is_operation);
}
bool Columns::some_invoke(const Column& column) const {
  return !column.more &&
         std::ranges::any_of(column.words, [&](const std::string& word) { return names_.outcome(word) == names::Outcome::invoke; });
}

std::string Columns::settle() {
  if (!names_.wrong().empty()) return names_.wrong();
  if (std::string wrong = read_rules(); !wrong.empty()) return wrong;
  if (std::string wrong = take_mapped(); !wrong.empty()) return wrong;
  if (std::string wrong = take_own_names(); !wrong.empty()) return wrong;
  if (std::string wrong = take_known_names(); !wrong.empty()) return wrong;
  take_empty();
  if (options_.version_order) take_versions_as_values();
  find_events();
  decide_events();
  if (events_ && !has(Field::call) && return_may_be_answer()) {  // an event has one time
    take(Field::result, of(Field::response));
    of_[static_cast<std::size_t>(Field::response)] = kNone;
  }
  if (std::string wrong = find_status(); !wrong.empty()) return wrong;
  find_levels();
  without_rules_ = of_;
  select({});
  if (std::string wrong = missing(); !wrong.empty()) return wrong;
  if (std::string wrong = perhaps_events(); !wrong.empty()) return wrong;
  if (std::string wrong = conditions(); !wrong.empty()) return wrong;
  return misspelt();
}

std::string Columns::read_rules() {
  std::vector<std::string> all;
  for (const Column& column : columns_) all.push_back(column.name);
  Result<Rules, std::string> rules = rules_of(options_, all);
  if (!rules) return rules.error();
  rules_ = *std::move(rules);
  return {};
}

void Columns::select(std::string_view operation) {
  of_ = without_rules_;
  for (const FieldRule& rule : rules_.fields) {
    if (rule.operation == operation) std::ranges::replace(of_, rule.column, kNone);
  }
  for (const FieldRule& rule : rules_.fields) {
    for (const Field field : {Field::key, Field::value, Field::expected, Field::success, Field::result}) {
      const bool is_member = options_.object && field != Field::result;
      if (!is_member && rule.field == name_of(field) && (operation.empty() ? !has(field) : rule.operation == operation))
        of_[static_cast<std::size_t>(field)] = rule.column;
    }
  }
}

bool Columns::holds_a_field(std::size_t column) const { return !rules_.fields.empty() && std::count(of_.begin(), of_.end(), column) != 0; }

bool Columns::is_ruled(std::size_t column) const {
  return std::ranges::any_of(rules_.fields, [&](const FieldRule& rule) { return rule.column == column; });
}

std::string Columns::take_mapped() {
  for (std::size_t f = 0; f < names::kFields; ++f) {
    const auto field = static_cast<Field>(f);
    std::size_t taken = 0;
    for (const std::string& word : names_.columns_of(field)) {
      std::vector<std::size_t> found;
      for (std::size_t c = 0; c < columns_.size(); ++c) {
        if (columns_[c].name == word) found.push_back(c);
      }
      for (std::size_t c = 0; c < columns_.size() && found.empty(); ++c) {
        if (names::plain_word(columns_[c].name) == names::plain_word(word) && !names::plain_word(word).empty()) found.push_back(c);
      }
      if (found.size() > 1) return "found two columns named " + shown(word) + "; expected one";
      if (found.empty()) continue;
      if (field == Field::process && taken != 0) before_process_.push_back(of(field));
      take(field, found.front());
      const bool may_repeat = field == Field::process || field == Field::error || field == Field::ignore || field == Field::version;
      if (++taken > 1 && (!may_repeat || (field == Field::version && options_.object)))
        return "found two columns that are mapped to " + std::string(name_of(field)) + ", the second being " + shown(word) +
               "; expected one";
    }
    if (taken != 0 || names_.columns_of(field).empty() || field == Field::ignore) continue;
    std::vector<std::size_t> all;
    for (std::size_t c = 0; c < columns_.size(); ++c) all.push_back(c);
    return "found no column " + shown(names_.columns_of(field).front()) + ", which is mapped to " + std::string(name_of(field)) +
           " (the columns are " + list(all) + ")";
  }
  for (const std::string& word : names_.spelled_columns()) {
    const auto called = [&](const Column& column) { return names::plain_word(column.name) == names::plain_word(word); };
    if (std::ranges::none_of(columns_, called)) return "found no column " + shown(word) + ", although the column mapping refers to it";
  }
  return {};
}

std::string Columns::take_own_names() {
  for (const Field field : kOwnNames) {
    if (has(field)) continue;
    for (std::size_t c = 0; c < columns_.size(); ++c) {
      const bool nothing = columns_[c].filled == 0 && rows_ != 0;
      const bool own = columns_[c].name == name_of(field) || (nothing && names::plain_word(columns_[c].name) == name_of(field));
      if (columns_[c].used || !own) continue;
      if (has(field)) return "found two columns named " + shown(columns_[c].name) + "; expected one";
      const bool time = field == Field::call || field == Field::response;
      const bool needed = field == Field::process || field == Field::op;
      if (nothing ? !needed && field != Field::key && field != Field::call : !time || rows_ == 0 || holds_a_time(columns_[c]))
        take(field, c);
    }
  }
  return {};
}

/// Whether a column with a clearer name than "response" holds the times of returns.
bool Columns::has_clear_return() const {
  return has(Field::response) || std::ranges::any_of(columns_, [&](const Column& column) {
           return names_.field(column.name) == Field::response && !may_name_an_answer(column.name) && holds_times(column);
         });
}

bool Columns::return_may_be_answer() const {
  if (!has(Field::response) || has(Field::result) || !names_.columns_of(Field::response).empty()) return false;
  const Column& column = (*this)[Field::response];
  const bool own = column.name == name_of(Field::response) && has(Field::call) && (*this)[Field::call].name == name_of(Field::call);
  Times times;
  return !own && may_name_an_answer(column.name) && !column.words.empty() && times.look(column.words.front()) && !times.dates();
}

/// What a column without a field holds, by its name and by what stands below it.
std::optional<Field> Columns::meaning_of(const Column& column) const {
  const std::optional<Field> field = names_.field(column.name);
  if (!field) {
    const bool codes = all_words(
        column, [&](const std::string& word) { return status(static_cast<std::size_t>(&column - columns_.data()), word).has_value(); });
    const auto is_flag = [](const std::string& word) { return word.size() > 3 && truth_of({Cell::Type::bare, word}); };
    if (names::flags_unknown_outcome(column.name) && all_words(column, is_flag) && !names_.is_member(column.name)) return Field::error;
    return names::plain_word(column.name) == "code" && codes ? std::optional(Field::status) : std::nullopt;
  }
  switch (*field) {
    case Field::call:
    case Field::time: return holds_a_time(column) ? field : std::nullopt;
    case Field::response: {
      if (may_name_an_answer(column.name)) return holds_times(column) && !has_clear_return() ? field : Field::result;
      if (all_words(column, [](const std::string& word) { return word.size() > 3 && truth_of({Cell::Type::bare, word}); }))
        return Field::success;
      return holds_a_time(column) ? field : std::nullopt;
    }
    case Field::op:
    case Field::type:
      if (all_operations(column)) return Field::op;
      if (all_outcomes(column) || some_invoke(column)) return Field::type;
      return *field == Field::op ? field : std::nullopt;
    case Field::result: {  // no call has an answer, so a result in every row of events says which event it is
      const bool of_events = column.filled == rows_ && all_outcomes(column) && some_invoke(column) && !has(Field::status) &&
                             std::ranges::none_of(columns_, [&](const Column& other) {
                               return names_.field(other.name) == Field::response || names_.field(other.name) == Field::duration;
                             });
      return of_events ? Field::status : Field::result;
    }
    case Field::ignore: return std::nullopt;
    case Field::version:
      if (options_.version_order && std::ranges::any_of(column.words, may_be_version)) return field;
      return std::ranges::all_of(column.words, options_.object ? is_whole_number : may_be_version) ? field : std::nullopt;
    default: return field;
  }
}

/// A response time is how long it took, unless there is the time of the request.
void Columns::take_times_of_requests() {
  const auto called = [&](std::string_view name) {
    const auto found = std::ranges::find_if(
        columns_, [&](const Column& column) { return !column.used && names::plain_word(column.name) == name && holds_a_time(column); });
    return static_cast<std::size_t>(found - columns_.begin());
  };
  const std::size_t call = called("requesttime"), response = called("responsetime");
  const bool others = std::ranges::any_of(columns_, [&](const Column& column) {
    const auto field = names_.field(column.name);
    return field == Field::call || field == Field::response || field == Field::time;
  });
  if (others || call == columns_.size() || response == columns_.size()) return;
  take(Field::call, call);
  take(Field::response, response);
}

/// `ret` usually contains results. It is the return time if the table needs one, and updates have it too.
void Columns::take_ret() {
  const auto is_duration = [&](const Column& column) { return names_.field(column.name) == Field::duration; };
  if (first_call_ == kNone || has_clear_return() || std::ranges::any_of(columns_, is_duration)) return;
  for (std::size_t c = 0; c < columns_.size(); ++c) {
    const Column& column = columns_[c];
    const bool is_in_most_rows = 3 * (column.filled - column.unset_times) >= 2 * columns_[first_call_].filled;
    const bool varies = column.words.size() > 1 || rows_ == 1;
    if (column.follows_call && !column.used && !is_ruled(c) && is_in_most_rows && varies && holds_times(column)) take(Field::response, c);
  }
}

std::string Columns::take_known_names() {
  take_times_of_requests();
  take_ret();
  std::array<std::vector<std::size_t>, names::kFields> candidates;
  for (std::size_t c = 0; c < columns_.size(); ++c) {
    if (columns_[c].used || (columns_[c].filled == 0 && rows_ != 0)) continue;
    if (const std::optional<Field> field = meaning_of(columns_[c])) candidates[static_cast<std::size_t>(*field)].push_back(c);
  }
  // A result beside a status stays one, also where it says nothing but ok.
  std::vector<std::size_t>& statuses = candidates[static_cast<std::size_t>(Field::status)];
  const auto results =
      std::ranges::stable_partition(statuses, [&](std::size_t c) { return names_.field(columns_[c].name) != Field::result; }).begin();
  if (results != statuses.begin()) {
    std::copy(results, statuses.end(), std::back_inserter(candidates[static_cast<std::size_t>(Field::result)]));
    statuses.erase(results, statuses.end());
  }
  for (std::size_t f = 0; f < names::kFields; ++f) {
    const auto field = static_cast<Field>(f);
    std::vector<std::size_t>& columns = candidates[f];
    if (field == Field::error) {
      for (const std::size_t c : columns) take(field, c);
      continue;
    }
    if (columns.size() > 1) std::erase_if(columns, [&](std::size_t c) { return is_ruled(c); });
    if (columns.empty() || has(field) || (field == Field::time && has(Field::call) && has(Field::response))) continue;
    const auto own = std::ranges::find_if(columns, [&](std::size_t c) { return names::plain_word(columns_[c].name) == name_of(field); });
    if (own != columns.end()) columns = {*own};
    if (columns.size() > 1 && rows_ > 1) {  // what is the same everywhere tells nothing apart
      std::vector<std::size_t> telling;
      std::ranges::copy_if(columns, std::back_inserter(telling), [&](std::size_t c) { return columns_[c].words.size() > 1; });
      if (telling.size() == 1) columns = telling;
    }
    if (columns.size() > 1 && field == Field::op) {
      std::vector<std::size_t> known;
      std::ranges::copy_if(columns, std::back_inserter(known), [&](std::size_t c) { return all_operations(columns_[c]); });
      if (known.size() == 1) columns = known;
    }
    if (columns.size() == 1) {
      take(field, columns.front());
    } else if (field != Field::node && field != Field::version) {
      std::vector<Reading> readings;
      for (std::size_t i = 0; i < std::min(columns.size(), kListedMax); ++i)
        readings.push_back({"it is " + shown(columns_[columns[i]].name), {{std::string(name_of(field)), columns_[columns[i]].name}}});
      return "found the columns " + list(columns) + ", each of which may be the " + std::string(name_of(field)) + "." +
             offer(options_, readings);
    }
  }
  return {};
}

/// Of columns without one thing in them, those whose names have one meaning: cas that expected nothing, reads that found nothing.
/// A log may have versions without values. Each version then stands for its value.
void Columns::take_versions_as_values() {
  if (has(Field::version) && !has(Field::value) && !has(Field::result)) take(Field::value, of(Field::version));
  if (has(Field::value) && !has(Field::version) && Names(ReadOptions()).field(columns_[of(Field::value)].name) == Field::version)
    take(Field::version, of(Field::value));
}

void Columns::take_empty() {
  for (const Field field : {Field::value, Field::expected, Field::result}) {
    if (has(field)) continue;
    const auto fits = [&](const Column& column) {
      return !column.used && column.filled == 0 && rows_ != 0 && names_.field(column.name) == field;
    };
    if (std::count_if(columns_.begin(), columns_.end(), fits) == 1)
      take(field, static_cast<std::size_t>(std::ranges::find_if(columns_, fits) - columns_.begin()));
  }
}

/// The only column without a known name that says of every row how it ended, in words that are used for little else. A column
/// with nothing but words such as ok, unknown and error may also be about something else, like a server's health.
std::string Columns::find_status() {
  if (has(Field::status) || has(Field::type) || has(Field::success) || !errors_.empty() || (options_.object && !has(Field::result)))
    return {};
  const auto is_clear = [&](const std::string& word) {
    constexpr std::string_view kClear = " ok success done fail failed timeout timedout unknown info error ";
    const bool stored = has(Field::value) && std::count((*this)[Field::value].words.begin(), (*this)[Field::value].words.end(), word) != 0;
    return names_.maps_outcome(word) || (!stored && kClear.contains(" " + names::plain_word(word) + " "));
  };
  std::vector<std::size_t> found;
  for (std::size_t c = 0; c < columns_.size(); ++c) {
    const Column& column = columns_[c];
    if (!column.used && !column.levels && !names_.is_member(column.name) && column.filled == rows_ && column.words.size() > 1 &&
        all_words(column, is_clear) && !some_invoke(column))
      found.push_back(c);
  }
  if (found.size() != 1) return {};
  const Column& column = columns_[found.front()];
  if (names_.field(column.name) == Field::ignore) return {};
  const bool vague = all_words(column, [&](const std::string& word) {
    constexpr std::string_view kVague = " ok done unknown info error ";
    return !names_.maps_outcome(word) && kVague.contains(" " + names::plain_word(word) + " ");
  });
  if (vague) {
    return "found the column " + shown(column.name) + ", which may contain the outcomes of operations." +
           offer(options_, {{"it contains outcomes", {{"status", column.name}}}, {"the column can be ignored", {{"ignore", column.name}}}});
  }
  take(Field::status, found.front());
  return {};
}

/// Where no status says how operations ended, the levels of a log do: what was logged as an error went wrong.
void Columns::find_levels() {
  const auto went_wrong = [&](const std::string& word) {
    return names_.outcome(word) == names::Outcome::fail || names_.outcome(word) == names::Outcome::unknown;
  };
  const bool events_tell =
      has(Field::type) && std::any_of((*this)[Field::type].words.begin(), (*this)[Field::type].words.end(), went_wrong);
  if (has(Field::status) || events_tell) return;
  const bool has_errors = !errors_.empty();
  for (std::size_t c = 0; c < columns_.size(); ++c) {
    const Column& column = columns_[c];
    const auto matters = [&](const std::string& word) {
      const std::optional<names::Level> level = names::level_of(word);
      if (has_errors) return level == names::Level::serious;
      return level ? level != names::Level::harmless : is_whole_number(word) && column.words.size() > 1;
    };
    if (!column.used && column.levels && std::ranges::any_of(column.words, matters)) take(Field::error, c);
  }
}

/// Logs say in any column, such as their message, whether a line is a call or an answer: the only one with both, and nothing else.
void Columns::find_events() {
  if (has(Field::type) || has(Field::status) || (has(Field::call) && has(Field::response))) return;
  std::vector<std::size_t> found;
  for (std::size_t c = 0; c < columns_.size(); ++c) {
    const Column& column = columns_[c];
    if (!column.used && column.filled == rows_ && column.words.size() > 1 && all_outcomes(column) && some_invoke(column))
      found.push_back(c);
  }
  if (found.size() == 1) take(Field::type, found.front());
}

void Columns::decide_events() {
  const bool intervals = has(Field::call) && has(Field::response);
  const bool mapped = !names_.columns_of(Field::type).empty();
  if (has(Field::type)) {
    events_ = mapped || (some_invoke((*this)[Field::type]) && !intervals);
    if (events_) return;
    const std::size_t column = of(Field::type);
    drop(Field::type);
    if (!has(Field::status) && !some_invoke(columns_[column])) take(Field::status, column);
  } else if (has(Field::status) && !intervals && some_invoke((*this)[Field::status])) {
    const std::size_t column = of(Field::status);
    drop(Field::status);
    take(Field::type, column);
    events_ = true;
  }
}

std::vector<std::size_t> Columns::unknown() const {
  std::vector<std::size_t> unknown;
  for (std::size_t c = 0; c < columns_.size(); ++c) {
    const Column& column = columns_[c];
    const std::string name = names::plain_word(column.name);
    const bool counts = name.empty() || name.starts_with("unnamed") || name == "id" || name == "index" || name == "no" || name == "nr" ||
                        name == "row" || name == "seq";
    const bool labels = name.empty() || name.starts_with("unnamed");  // of the rows that pandas has kept, without a name
    const bool numbers_rows = (column.row_numbers && counts && !names_.part_of_scan(column.name)) ||
                              (labels && !column.repeats && std::ranges::all_of(column.words, is_whole_number));
    const bool needless = names_.field(column.name) == Field::ignore || names_.field(column.name) == Field::duration;
    if (!column.used && column.filled != 0 && !numbers_rows && !needless && !is_ruled(c)) unknown.push_back(c);
  }
  return unknown;
}

bool Columns::says_the_same_everywhere(std::size_t c) const {
  const Column& column = columns_[c];
  return rows_ > 1 && column.filled == rows_ && column.words.size() == 1 && !names_.status(column.words.front());
}

std::optional<names::Outcome> Columns::status(std::size_t c, std::string_view word) const {
  const std::optional<names::Outcome> said = names_.status(word);
  if (said != names::Outcome::ok || names_.outcome(word)) return said;
  const Column& column = columns_[c];
  const auto is_word = [&](const std::string& other) { return other == "0" || names_.outcome(other) == names::Outcome::ok; };
  const bool is_http = word.starts_with("20") || names::plain_word(column.name).contains("http") ||
                       (2 * column.filled > rows_ && std::ranges::none_of(column.words, is_word));
  return is_http ? said : std::nullopt;
}

bool Columns::has_unique_name(std::size_t c) const {
  const auto same = [&](const Column& column) { return column.name == columns_[c].name; };
  return !columns_[c].name.empty() && std::count_if(columns_.begin(), columns_.end(), same) == 1;
}

}  // namespace clio::table
