// What Clio asks about the columns of a table before it reads the rows.
// Tested by tests/adapters/table_test.cpp and advice_test.cpp.
#include <algorithm>
#include <numeric>

#include "adapters/names/hints.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/cells.hpp"
#include "adapters/table/columns.hpp"
#include "base/text/digits.hpp"

namespace clio::table {
namespace {

/// Whether one letter more, less, changed or exchanged with its neighbour makes one word the other.
bool nearly(std::string_view a, std::string_view b) {
  if (a.size() > b.size()) std::swap(a, b);
  if (b.size() - a.size() > 1 || a == b) return false;
  std::size_t same = 0;
  while (same < a.size() && a[same] == b[same]) ++same;
  if (a.size() < b.size()) return a.substr(same) == b.substr(same + 1);
  const bool exchanged =
      same + 1 < a.size() && a[same] == b[same + 1] && a[same + 1] == b[same] && a.substr(same + 2) == b.substr(same + 2);
  return exchanged || a.substr(same + 1) == b.substr(same + 1);
}

/// "a, b and c", or "a, b and 7 more".
template <class Text>
std::string some_of(const std::vector<std::size_t>& columns, const Text& text_of) {
  std::string text;
  const std::size_t listed = std::min(columns.size(), Columns::kListedMax);
  for (std::size_t i = 0; i < listed; ++i) text += (i == 0 ? "" : i + 1 == columns.size() ? " and " : ", ") + text_of(columns[i]);
  return listed == columns.size() ? text : text + " and " + std::to_string(columns.size() - listed) + " more";
}

}  // namespace

std::string Columns::list(const std::vector<std::size_t>& columns) const {
  return some_of(columns, [&](std::size_t c) { return shown(columns_[c].name); });
}

std::string Columns::with_values(const std::vector<std::size_t>& columns) const {
  return some_of(columns, [&](std::size_t c) {
    const std::vector<std::string>& words = columns_[c].words;
    if (words.empty() || columns_[c].used) return shown(columns_[c].name);
    return shown(columns_[c].name) + " (containing " + shown(words[0]) + (words.size() > 1 ? ", " + shown(words[1]) : "") + ")";
  });
}

std::string Columns::hinted(Field field, const std::vector<std::size_t>& columns) const {
  const auto fits = [&](std::size_t c) {
    const Column& column = columns_[c];
    const bool is_flag = !names::hinted_operation(column.name).empty() && truth_of({Cell::Type::bare, column.words.front()});  // is_write
    return names::hints_at(column.name, field) || (field == Field::value && names_.field(column.name) == field) ||
           (field == Field::op && (all_operations(column) || is_flag));
  };
  return std::count_if(columns.begin(), columns.end(), fits) == 1 ? columns_[*std::ranges::find_if(columns, fits)].name : "";
}

std::string Columns::ask_for(const std::vector<Field>& fields, const std::vector<std::size_t>& columns) const {
  Reading reading;
  for (const Field field : fields) {
    const auto& [clio, name] = reading.mapping.emplace_back(name_of(field), hinted(field, columns));
    reading.condition += (reading.condition.empty() ? "" : " and ") + (name.empty() ? "a column" : shown(name)) + " contains the " + clio;
  }
  const bool lacks_values = fields == std::vector{Field::value} || fields == std::vector{Field::result};
  const std::string by_versions = lacks_values && has(Field::version) ? choice("To judge by the versions alone, add --version-order") : "";
  const auto is_named = [](const auto& pair) { return !pair.second.empty(); };
  if (std::ranges::any_of(reading.mapping, is_named)) return offer(options_, {reading}) + by_versions;
  return by_versions + choice("Specify the mapping with " + tried_option(options_, reading.mapping));
}

std::string Columns::missing() const {
  std::vector<Field> fields;
  std::string text;
  for (const Field field : {Field::process, Field::op}) {
    if (has(field)) continue;
    const auto empty =
        std::ranges::find_if(columns_, [&](const Column& column) { return column.filled == 0 && names_.field(column.name) == field; });
    if (empty != columns_.end() && fields.empty())
      return "found no values in the column " + shown(empty->name) + "; expected the " + std::string(name_of(field)) + " in each row";
    text += (fields.empty() ? "found no column for the " : " and no column for the ") + std::string(name_of(field));
    fields.push_back(field);
  }
  if (fields.empty()) return {};
  const bool data = std::ranges::any_of(columns_, [&](const Column& column) {
    std::int64_t integer = 0;
    return is_integer(column.name, integer) || names_.operation(column.name) == Kind::write;
  });
  if (data && fields.size() == 2)
    return "found no header row; expected the column names above the other rows, such as process,op,key,value,call,return";
  std::vector<std::size_t> all(columns_.size());
  std::iota(all.begin(), all.end(), 0);  // NOLINT(modernize-use-ranges)
  return text + "; the columns are " + (all.empty() ? "none" : with_values(all)) + "." + ask_for(fields, unknown());
}

/// Calls and answers taken for operations would be judged as what nobody did, so words for them that nobody knows are asked for.
std::string Columns::perhaps_events() const {
  constexpr std::size_t kEventsMax = 8;
  if (events_ || (has(Field::call) && has(Field::response)) || has(Field::duration)) return {};
  for (const std::size_t c : unknown()) {
    const Column& column = columns_[c];
    const bool named = names_.field(column.name) == Field::type;
    const auto is_ok = [&](const std::string& word) { return names_.outcome(word) == names::Outcome::ok; };
    if (named ? column.filled < (*this)[Field::op].filled || column.words.size() < 2 || column.words.size() > kEventsMax
              : !some_invoke(column) || std::ranges::none_of(column.words, is_ok))
      continue;
    Mapping events = named ? Mapping{{"invoke", ""}, {"ok", ""}} : Mapping{{"type", column.name}};
    for (const std::string& word : column.words) {
      if (!named && !names_.outcome(word)) events.emplace_back("ignore", word);
    }
    return "found the column " + with_values({c}) +
           ", which may mark each row as a request or a response, but Clio does not recognise its values." +
           offer(options_,
                 {{"it marks requests and responses", events}, {"the column can be ignored", {{"ignore", named ? "" : column.name}}}});
  }
  return {};
}

/// A write with a condition is a compare-and-set. Taken for a plain write, it could never be wrong.
std::string Columns::conditions() const {
  for (const std::size_t c : options_.object ? std::vector<std::size_t>() : unknown()) {
    const std::string& name = columns_[c].name;
    if (names::plain_word(name).contains("savepoint"))
      return "found the column " + with_values({c}) +
             ", but Clio does not support savepoints; remove the savepoint rows and the statements that were rolled back";
    const auto has_condition = [](const std::string& cell) { return cell.starts_with('{') && cell.contains("\"If-"); };  // HTTP's headers
    if (!names::hints_at_condition(name) && std::none_of(columns_[c].words.begin(), columns_[c].words.end(), has_condition)) continue;
    return "found the column " + with_values({c}) +
           ", which looks like the condition of a write. Clio checks a condition only if it is mapped. If the column contains the "
           "value that a write expects, map write.expected=COLUMN; for versions and "
           "ETags see adapters/table/README.md, \"Fields of one operation\"." +
           offer(options_, {{"the writes should be checked as unconditional writes", {{"ignore", name}}}});
  }
  return {};
}

/// A misspelt name would change a verdict in silence.
std::string Columns::misspelt() const {
  for (const std::size_t c : unknown()) {
    const std::string& column = columns_[c].name;
    const std::string name = names::plain_word(column);
    for (const Field field :
         {Field::value, Field::expected, Field::success, Field::response, Field::status, Field::result, Field::error, Field::key}) {
      const std::string own(name_of(field));
      if (name.size() < 3 || (own.size() == 3 && name.size() == 3) || !nearly(name, own)) continue;
      return "found the column " + shown(column) + ", which Clio does not recognise." +
             offer(options_, {{"it contains the " + own, {{own, column}}}, {"the column can be ignored", {{"ignore", column}}}});
    }
  }
  return {};
}

}  // namespace clio::table
