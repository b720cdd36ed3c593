// Lines of name=value as rows of a table.
// Tested by tests/adapters/printed_test.cpp and tests/fuzz/.
#include "adapters/formats/json/read_pairs.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include "adapters/formats/json/log_line.hpp"
#include "adapters/formats/json/printed.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/table.hpp"
#include "base/json/strict_json.hpp"
#include "base/text/encoding.hpp"

namespace clio {
namespace {

class PairsSource : public table::Source {
 public:
  PairsSource(std::string_view text, const ReadOptions& options) : text_(text), options_(options), known_(options) {}

  bool next(std::vector<table::Cell>& cells) override {
    fault_.clear();
    while (at_ < text_.size()) {
      const std::size_t end = std::min(text_.find('\n', at_), text_.size());
      const std::string_view line = text_.substr(at_, end - at_);
      at_ = end + 1;
      ++line_;
      before_ = split_pairs(line, pairs_);
      if (has_any({names::Field::process, names::Field::op})) {
        fault_ = fill(cells);
        return true;
      }
      if (line.contains('{') && notation_of_log(line, known_) == LogNotation::objects) {
        fault_ = "found an operation written as an object in a log of name=value pairs; expected the same notation on all lines";
        return true;
      }
      if (line.find_first_not_of(" \t\r") != std::string_view::npos && left_out_.others++ == 0) left_out_.first_other = line_;
      if (skipped.empty() || skipped.back().first < line_) skipped.emplace_back(line_, line);  // in the first pass
    }
    return false;
  }
  void restart() override { at_ = line_ = 0; }
  [[nodiscard]] const std::vector<std::string>& names() const override { return names_; }
  [[nodiscard]] std::size_t line() const override { return line_; }
  [[nodiscard]] const std::string& fault() const override { return fault_; }

  /// Goes over all lines once, and adds what it leaves out to the notes. Refuses a last line that looks cut off.
  [[nodiscard]] std::optional<InputError> survey(Header& header) {
    std::vector<table::Cell> cells;
    std::set<std::string> layouts;  // the names of each kind of line, in their order
    std::optional<InputError> torn;
    const bool whole = text_.ends_with('\n');
    bool ends_in_value = false;
    while (next(cells)) {
      if (left_out_.before.empty()) left_out_.before = before_;
      if (whole || pairs_.empty()) continue;
      std::string layout;
      for (const LogPair& pair : pairs_) layout += std::string(pair.name) + "=";
      if (at_ <= text_.size()) {
        layouts.insert(std::move(layout));
      } else if (looks_cut_off(layout, layouts)) {
        torn =
            InputError{line_,
                       "found a last line that has no line break and looks truncated; expected a complete line (remove it, or add the line "
                       "break if it is complete)"};
      } else {
        ends_in_value = is_data(pairs_.back().name) && !pairs_.back().value.ends_with('"');
      }
    }
    note_left_out(left_out_, header);
    if (ends_in_value)
      add_reader_note(header, "the last line has no line break: if the text was truncated there, its last value may be incomplete");
    restart();
    return torn;
  }

 private:
  static constexpr std::size_t kNamesMax = 256, kNameBytesMax = 200;

  [[nodiscard]] std::optional<names::Field> field_of(std::string_view name) {
    const auto found = fields_.find(name);
    if (found != fields_.end()) return found->second;
    const std::optional<names::Field> field = known_.field(name);
    if (fields_.size() < kNamesMax) fields_.emplace(name, field);
    return field;
  }
  [[nodiscard]] static bool is_among(std::optional<names::Field> field, std::initializer_list<names::Field> fields) {
    return field && std::ranges::contains(fields, *field);
  }
  [[nodiscard]] bool has_any(std::initializer_list<names::Field> fields) {
    return std::ranges::any_of(pairs_, [&](const LogPair& pair) { return is_among(field_of(pair.name), fields); });
  }
  [[nodiscard]] bool is_data(std::string_view name) {
    using names::Field;
    return is_among(field_of(name), {Field::process, Field::key, Field::value, Field::expected, Field::result}) || known_.is_member(name);
  }

  /// Whether the last line ends inside a pair, lacks pairs that the same line has elsewhere, or ends with the beginning of another value.
  [[nodiscard]] bool looks_cut_off(const std::string& layout, const std::set<std::string>& layouts) {
    const LogPair& last = pairs_.back();
    const auto longer = layouts.lower_bound(layout);
    if (!last.words.empty() || last.value.empty() || (longer != layouts.end() && *longer != layout && longer->starts_with(layout)))
      return true;
    if (!is_data(last.name)) return false;
    const std::string begin = "=" + std::string(last.value);
    for (std::size_t at = text_.find(begin); at != std::string_view::npos; at = text_.find(begin, at + begin.size())) {
      const std::size_t behind = at + begin.size(), length = std::min(at, kNameBytesMax);
      const std::string_view front = text_.substr(at - length, length),
                             name = front.substr(front.find_last_of(" \t\n") + 1);  // npos + 1 is 0
      const bool goes_on = behind < text_.size() && !std::string_view(" \t\r\n,;").contains(text_[behind]);
      if (goes_on && is_data(name)) return true;
    }
    return false;
  }

  std::string fill(std::vector<table::Cell>& cells) {
    cells.clear();
    texts_.clear();
    const bool operation = has_any({names::Field::op, names::Field::type, names::Field::key, names::Field::value, names::Field::result});
    // Commas stand between the pairs if one follows a word that cannot end with it.
    const auto ends_with_comma = [](const LogPair& pair) { return pair.value.ends_with(',') || pair.value.ends_with(';'); };
    commas_ = std::ranges::any_of(pairs_, [&](const LogPair& pair) {
      return ends_with_comma(pair) && (!is_data(pair.name) || field_of(pair.name) == names::Field::process);
    });
    for (const LogPair& pair : pairs_) {
      table::Cell cell;
      if (std::string wrong = read(pair, operation, cell); !wrong.empty()) return wrong;
      if (std::string wrong = put(pair.name, cell, cells); !wrong.empty()) return wrong;
    }
    if (before_.empty()) return {};
    LogWords words = log_words(before_);
    std::string wrong =
        words.level.empty() ? std::string() : put(LogWords::kLevel, {table::Cell::Type::string, kept(std::move(words.level))}, cells);
    if (!wrong.empty() || words.message.empty() || options_.object) return wrong;
    return put(LogWords::kMessage, {table::Cell::Type::string, kept(std::move(words.message))}, cells);
  }

  std::string put(std::string_view name, const table::Cell& cell, std::vector<table::Cell>& cells) {
    const auto column = static_cast<std::size_t>(std::ranges::find(names_, name) - names_.begin());
    if (column == kNamesMax)
      return "found more than " + std::to_string(kNamesMax) + " different names; expected operations to share the same names";
    if (column == names_.size()) names_.emplace_back(name);
    if (cells.size() <= column) cells.resize(column + 1);
    if (cells[column].type != table::Cell::Type::missing)
      return "found the name " + table::shown(name) + " more than once in one line; expected each name once";
    cells[column] = cell;
    return {};
  }

  std::string read(const LogPair& pair, bool operation, table::Cell& cell) {
    std::string_view value = pair.value;
    const bool quoted = value.size() > 1 && (value.front() == '"' || value.front() == '\'') && value.back() == value.front();
    if (!pair.words.empty() && !quoted && !names::names_a_level(pair.name)) {
      const std::optional<names::Spelling> said = known_.spelling_of(pair.name);
      if (is_data(pair.name) && operation && !said) {
        return "found " + table::shown(pair.words) + " after " + table::shown(std::string(pair.name) + "=") +
               "; expected quotes around a value with spaces." +
               table::offer(options_, {{"all these words belong to the value", {{"exact", std::string(pair.name)}}},
                                       {"only the first word is the value", {{"loose", std::string(pair.name)}}}});
      }
      if (said != names::Spelling::loose) value = pair.words;
    }
    if (commas_ && (value.ends_with(',') || value.ends_with(';'))) value.remove_suffix(1);
    cell = {table::Cell::Type::bare, value};
    if (quoted) return read_quoted(value, cell);
    if (value.starts_with('"'))
      return "found the value " + table::shown(value) + "; expected a closing quote at its end (was the file truncated?)";
    const bool python = value.starts_with('[') || value.starts_with('{') || (value.starts_with('(') && value.contains(','));
    if (python && !parse_json(value)) {
      if (std::string json = json_of_python(value); parse_json(json)) cell = {table::Cell::Type::json, kept(std::move(json))};
    }
    return {};
  }

  std::string read_quoted(std::string_view value, table::Cell& cell) {
    cell = {table::Cell::Type::string, value.substr(1, value.size() - 2)};
    if (cell.text.contains('\\')) {
      const Result<Json, JsonFault> json = parse_json(json_of_python(value));
      if (!json || !json->scalar.as_string())
        return "found the value " + table::shown(value) + "; expected a string with valid JSON escapes";
      cell.text = kept(*json->scalar.as_string());
    }
    // Loggers put quotes around whatever has spaces or quotes, be it a list. logrus also puts them around Go's nil.
    const bool list =
        (cell.text.starts_with('[') || cell.text.starts_with('{')) && cell.text.find_first_of(" \"") != std::string_view::npos;
    if (value.front() == '"' && (list || cell.text == "<nil>")) cell.type = table::Cell::Type::bare;
    return {};
  }

  std::string_view kept(std::string text) { return texts_.emplace_back(std::move(text)); }

  std::string_view text_;
  const ReadOptions& options_;
  names::Names known_;
  std::vector<std::string> names_;
  std::map<std::string, std::optional<names::Field>, std::less<>> fields_;
  std::size_t at_ = 0, line_ = 0;
  Printed left_out_;  ///< complete after survey()

  // Of the current line.
  std::vector<LogPair> pairs_;
  std::string_view before_;
  bool commas_ = false;
  std::deque<std::string> texts_;  ///< those that the file does not have as they are
  std::string fault_;
};

}  // namespace

HistoryOrErrors read_pairs(std::string_view text, const ReadOptions& options) {
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  PairsSource source(text, options);
  Header header;
  if (std::optional<InputError> torn = source.survey(header)) return Unexpected(std::vector<InputError>{*std::move(torn)});
  return table::read_table(source, options, std::move(header));
}

}  // namespace clio
