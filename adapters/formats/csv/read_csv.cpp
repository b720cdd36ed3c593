// Where a table begins, and its rows as adapters/table takes them.
//
// The idea: spreadsheets write other separators than commas, put titles above the names and rows of nothing below. So the names are looked
// for: the first row, under some separator, in which a process and an operation are known. Nothing that stands above them is lost; it
// becomes the history's name and description.
// Tested by tests/adapters/csv_test.cpp, table_test.cpp, malformed_test.cpp and tests/fuzz/.
#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "adapters/formats/csv/csv.hpp"
#include "adapters/formats/csv/csv_rows.hpp"
#include "adapters/names/names.hpp"
#include "adapters/table/table.hpp"
#include "base/text/digits.hpp"
#include "base/text/encoding.hpp"
#include "base/text/utf8.hpp"

namespace clio {
namespace {

using csv::RowCell;
using csv::Rows;
using names::Names;
using table::Cell;

constexpr std::array kSeparators{',', ';', '\t', '|'};
constexpr std::size_t kRowsAboveNames = 20;  // at most
constexpr std::size_t kTitleCharacters = 200;

bool is_empty(const std::vector<RowCell>& cells) {
  return std::all_of(cells.begin(), cells.end(), [](const RowCell& cell) { return cell.text.empty(); });
}

/// A comment, or the fence that chats and documents put around a table.
bool is_remark(const RowCell& cell) { return !cell.quoted && (cell.text.starts_with('#') || cell.text.starts_with("```")); }

/// The line between the names and the rows, as databases and Markdown draw it: ----+-----, |:--|--:|.
bool is_ruler(const std::vector<RowCell>& cells) {
  std::size_t dashes = 0;
  for (const RowCell& cell : cells) {
    if (cell.quoted || cell.text.find_first_not_of("-=+: ") != std::string_view::npos) return false;
    dashes += static_cast<std::size_t>(std::count_if(cell.text.begin(), cell.text.end(), [](char c) { return c == '-' || c == '='; }));
  }
  return dashes > cells.size();  // a single dash may stand for nothing
}

/// Whether a row below the names says in what units the columns are: (ms), s, or a dash where there is none. `units` are those of its
/// times.
bool says_units(const std::vector<RowCell>& cells, std::set<int>& units) {
  for (const RowCell& cell : cells) {
    if (cell.text.empty() || cell.text == "-" || cell.text == "\u2013") continue;
    const bool word = cell.text.size() < 16 && cell.text.find_first_of(" _-.") == std::string_view::npos;
    const std::optional<int> unit = word ? names::unit_of("x " + std::string(cell.text)) : std::nullopt;
    if (!unit) return false;
    units.insert(*unit);
  }
  return true;
}

/// How many cells hold something; `first` is the first of them.
std::size_t count_filled(const std::vector<RowCell>& cells, const RowCell*& first) {
  std::size_t filled = 0;
  for (const RowCell& cell : cells) {
    if (!cell.text.empty() && filled++ == 0) first = &cell;
  }
  return filled;
}

/// "(3 rows)", as databases write it below a table.
bool counts_rows(std::string_view text) {
  if (text.starts_with('(')) text.remove_prefix(1);
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  return digits != 0 && text.substr(digits).starts_with(" row");
}

/// Sums below a table: a word for them, and beside it numbers alone.
bool sums_up(const std::vector<RowCell>& cells, const RowCell& first) {
  if (is_digit(first.text.front())) return false;
  constexpr std::array<std::string_view, 12> kWords{"total", "totals", "grandtotal", "subtotal",       "sum",  "count", "average",
                                                    "mean",  "summe",  "gesamt",     "gesamtergebnis", "somme"};
  const bool numbers = std::all_of(cells.begin(), cells.end(), [&](const RowCell& cell) {
    return &cell == &first || cell.text.find_first_not_of("0123456789.,-+ %") == std::string_view::npos;
  });
  return numbers && std::find(kWords.begin(), kWords.end(), names::plain_word(first.text)) != kWords.end();
}

/// Excel's first line that says how cells are separated: "sep=;".
bool names_separator(std::string_view line) { return line.size() <= 5 && (line.starts_with("sep=") || line.starts_with("SEP=")); }

/// Where the names of the columns stand.
struct Start {
  std::size_t position = 0, line = 1;  ///< where to begin to read
  char separator = ',';
  std::size_t known = 0;  ///< names that mean something
  std::size_t cells = 0;  ///< of the first row
  bool complete = false;  ///< a process and an operation are among them
};

/// How many names of a row are known.
void count_known(const std::vector<RowCell>& cells, const Names& names, Start& start) {
  bool process = false, op = false;
  for (const RowCell& cell : cells) {
    const bool name =
        cell.text.size() < 100 && cell.text.find_first_of(";,{}[]<>=\"") == std::string_view::npos;  // not a piece of another format's text
    const auto field = name || names.maps_field(cell.text) ? names.field(cell.text) : std::nullopt;
    start.known += field ? 1 : 0;
    process = process || field == names::Field::process;
    op = op || field == names::Field::op || field == names::Field::type;
  }
  start.complete = process && op;
}

/// The row of names under one separator: the first that is complete, else that with the most names known, else the first.
Start names_under(char separator, std::string_view text, std::size_t position, std::size_t line, const Names& names) {
  Rows rows(text, separator);
  rows.go_to(position, line);
  Start best{.position = position, .line = line, .separator = separator};
  std::vector<RowCell> cells;
  for (std::size_t i = 0; i < kRowsAboveNames; ++i) {
    Start start{.position = rows.position(), .line = rows.next_line(), .separator = separator};
    if (!rows.next(cells)) break;
    if (i == 0) best.cells = cells.size();
    if (cells.size() > 1) count_known(cells, names, start);
    if (start.complete || start.known > best.known) best = start;
    if (start.complete) break;
  }
  return best;
}

Start find_names(std::string_view text, const Names& names) {
  const std::string_view first = text.substr(0, text.find_first_of("\r\n"));
  const std::string_view said =
      first.starts_with('"') && first.ends_with('"') && first.size() > 1 ? first.substr(1, first.size() - 2) : first;
  if (names_separator(said) && said.size() == 5) return names_under(said[4], text, first.size(), 1, names);
  Start best = names_under(kSeparators.front(), text, 0, 1, names);
  for (std::size_t i = 1; i < kSeparators.size() && !best.complete; ++i) {
    const Start start = names_under(kSeparators[i], text, 0, 1, names);
    if (start.complete || start.known > best.known || (best.known == 0 && start.cells > best.cells)) best = start;
  }
  return best;
}

/// The text that a spreadsheet made of a text with commas which it took for one column: each row is one cell in quotes. Empty where this is
/// none.
std::string unwrapped(std::string_view text, const Names& names) {
  Rows rows(text);
  std::vector<RowCell> cells;
  if (!rows.next(cells) || cells.size() != 1 || !cells.front().quoted || !find_names(cells.front().text, names).complete) return {};
  std::string inner;
  rows.go_to(0, 1);
  for (std::size_t line = 1; rows.next(cells); ++line) {
    if (cells.size() != 1) return {};
    for (; line < rows.line(); ++line) inner += '\n';
    inner += std::string(cells.front().text) + "\n";
  }
  return rows.fault().empty() ? inner : std::string();
}

/// A table with blanks between its columns, as terminals and pandas show it, with tabs in their place; empty where this is none. pandas
/// numbers the rows in a column without a name, and says below them how many there are.
std::string aligned(std::string_view text, const Names& names) {
  std::string inner;
  std::vector<RowCell> words;
  std::size_t width = 0, rows = 0;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    const std::string_view line = text.substr(begin, end - begin);
    begin = end + 1;
    words.clear();
    for (std::size_t at = 0; (at = line.find_first_not_of(" \t\r", at)) != std::string_view::npos;) {
      const std::size_t behind = std::min(line.find_first_of(" \t\r", at), line.size());
      words.push_back({.text = line.substr(at, behind - at), .quoted = false});
      at = behind;
    }
    const bool size = line.starts_with('[') && line.find(" rows x ") != std::string_view::npos;
    if (width == 0 && !words.empty()) {
      Start start;
      count_known(words, names, start);
      const bool others = line.find_first_of(";,:{}[]<>=\"") != std::string_view::npos;  // EDN has such words, too
      if (!start.complete || 2 * start.known <= words.size() || others) return {};
      width = words.size();
    } else if (!words.empty() && !size) {
      if (rows++ == 0 && words.size() == width + 1) inner.insert(0, "\t"), ++width;
      if (words.size() != width) return {};
    }
    for (const RowCell& word : words) inner += size ? "" : std::string(&word == &words.front() ? "" : "\t") + std::string(word.text);
    inner += '\n';
  }
  return rows == 0 ? std::string() : inner;
}

/// What a table was before others wrapped or aligned it; empty where it is as it was.
std::string restored(std::string_view text, const Names& names) {
  std::string inner = unwrapped(text, names);
  return !inner.empty() || find_names(text, names).complete ? inner : aligned(text, names);
}

class CsvSource : public table::Source {
 public:
  CsvSource(std::string_view text, const Names& names)
      : inner_(restored(text, names)),
        text_(inner_.empty() ? text : std::string_view(inner_)),
        utf8_(!first_invalid_utf8(text_)),
        start_(find_names(text_, names)),
        rows_(text_, start_.separator),
        known_(names) {
    read_names();
  }

  bool next(std::vector<Cell>& cells) override {
    fault_ = name_fault_;
    if (!fault_.empty()) return false;
    for (std::size_t begin = rows_.position(); rows_.next(row_); begin = rows_.position()) {
      if (looked_ ? is_known_other(begin) : is_other(begin)) continue;
      fill(cells);
      return true;
    }
    looked_ = true;
    fault_ = rows_.fault();
    return false;
  }
  void restart() override {
    rows_.go_to(first_row_, first_line_);
    next_line_ = first_line_;
    gap_ = false;
    next_other_ = 0;
    if (!looked_) others_.clear();
  }
  [[nodiscard]] const std::vector<std::string>& names() const override { return names_; }
  [[nodiscard]] std::size_t line() const override { return rows_.line(); }
  [[nodiscard]] std::size_t names_line() const override { return names_line_; }
  [[nodiscard]] const std::string& fault() const override { return fault_; }

  /// What stands above the names.
  [[nodiscard]] Header header() const {
    Header header;
    Rows rows(text_, start_.separator);
    std::vector<RowCell> cells;
    while (rows.position() < start_.position && rows.next(cells)) {
      if ((is_remark(cells.front()) && cells.front().text.starts_with('`')) || is_ruler(cells)) continue;
      std::string title;
      for (const RowCell& cell : cells) {
        if (!cell.text.empty()) title += (title.empty() ? "" : ", ") + std::string(cell.text);
      }
      if (title.empty() || names_separator(title) || first_invalid_utf8(title)) continue;
      std::replace_if(
          title.begin(), title.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; }, ' ');
      std::string& text = header.name.empty() ? header.name : header.about;
      text += (text.empty() ? "" : "; ") + shortened(title, kTitleCharacters);
    }
    return header;
  }

 private:
  void read_names() {
    rows_.go_to(start_.position, start_.line);
    if (!rows_.next(row_)) {
      name_fault_ = rows_.fault();
      return;
    }
    name_fault_ = not_utf8();
    for (const RowCell& cell : row_) {
      if (const auto field = known_.field(cell.text);
          field == names::Field::op || field == names::Field::type || field == names::Field::status)
        telling_.push_back(names_.size());
      names_.emplace_back(cell.text);
      pads_ = pads_ || !cell.padded.empty();
      quotes_ = quotes_ || cell.quoted;
    }
    for (needed_ = names_.size(); needed_ > 0 && names_[needed_ - 1].empty();) --needed_;
    names_line_ = rows_.line();
    begin_rows();
    pass_over_units();
  }
  void begin_rows() {
    first_row_ = rows_.position();
    first_line_ = next_line_ = rows_.next_line();
  }
  void pass_over_units() {
    std::set<int> units;
    if (names_.size() > 1 && rows_.next(row_) && !is_empty(row_) && says_units(row_, units)) {
      begin_rows();
      if (units.size() > 1 && name_fault_.empty())
        name_fault_ = "the row below the header lists time units that differ between columns; put each unit in its column's name instead, as in start_s and latency_ms";
    }
    rows_.go_to(first_row_, first_line_);
  }

  /// Whether the row is passed over. What is above it counts, so rows are asked for in their order.
  [[nodiscard]] bool is_other(std::size_t begin) {
    const bool empty = is_empty(row_) && (names_.size() > 1 || !row_.front().quoted);
    gap_ = gap_ || rows_.line() > next_line_ || empty;
    next_line_ = rows_.next_line();
    const bool other = empty || (names_.size() > 1 && is_no_operation());
    gap_ = gap_ && other;
    if (other) others_.push_back(begin);
    return other;
  }
  /// Likewise, once all rows have been looked at.
  [[nodiscard]] bool is_known_other(std::size_t begin) {
    if (next_other_ == others_.size() || others_[next_other_] != begin) return false;
    ++next_other_;
    return true;
  }

  /// Whether the row belongs to the table and not to what it holds: remarks, rulers, the names once more, and what stands below the last
  /// operation. A row that was cut off is none of these.
  [[nodiscard]] bool is_no_operation() const {
    if (row_.size() == 1 && is_remark(row_.front())) return true;
    const RowCell* first = nullptr;
    const std::size_t filled = count_filled(row_, first);
    if (filled == 1 && (gap_ || counts_rows(first->text))) return true;
    if (gap_ && is_prose()) return true;
    if (is_ruler(row_) || sums_up(row_, *first)) return true;
    return row_.size() == names_.size() && std::equal(row_.begin(), row_.end(), names_.begin(),
                                                      [](const RowCell& cell, const std::string& name) { return cell.text == name; });
  }

  /// A note whose commas made several cells of it: words, no number, and nothing that an operation says where operations say it.
  [[nodiscard]] bool is_prose() const {
    const auto is_number = [](const RowCell& cell) {
      return !cell.text.empty() && cell.text.find_first_not_of("0123456789.-+ ") == std::string_view::npos;
    };
    const auto has_words = [](const RowCell& cell) { return cell.text.ends_with(':') || cell.text.find(' ') != std::string_view::npos; };
    const auto tells = [&](std::size_t c) { return c < row_.size() && (known_.operation(row_[c].text) || known_.outcome(row_[c].text)); };
    return std::none_of(row_.begin(), row_.end(), is_number) && std::any_of(row_.begin(), row_.end(), has_words) &&
           std::none_of(telling_.begin(), telling_.end(), tells);
  }

  void fill(std::vector<Cell>& cells) {
    while (row_.size() > names_.size() && row_.back().text.empty()) row_.pop_back();
    if (row_.size() < needed_ || row_.size() > names_.size()) {
      fault_ = "found " + std::to_string(row_.size()) + " cells; expected " + std::to_string(names_.size()) + ", as in the header row";
      return;
    }
    if (!utf8_) fault_ = not_utf8();
    cells.resize(row_.size());
    for (std::size_t c = 0; c < row_.size(); ++c) {
      const RowCell& cell = row_[c];
      // Spaces and quotes may belong to a value, unless the row of names shows that the file's writer adds them.
      const bool empty_string = cell.quoted && cell.text.empty() && !quotes_;
      cells[c] = {Cell::Type::bare, cell.text, empty_string ? "\"\"" : pads_ ? std::string_view() : cell.padded};
    }
  }

  [[nodiscard]] std::string not_utf8() const {
    for (std::size_t c = 0; c < row_.size(); ++c) {
      if (first_invalid_utf8(row_[c].text))
        return "found a byte in cell " + std::to_string(c + 1) + " that is not UTF-8; expected text in UTF-8";
    }
    return {};
  }

  std::string inner_;
  std::string_view text_;
  bool utf8_;
  Start start_;
  Rows rows_;
  const Names& known_;
  std::vector<RowCell> row_;
  std::vector<std::string> names_;
  std::vector<std::size_t> telling_;  ///< columns of operations, types and outcomes
  std::size_t needed_ = 0;            ///< cells of a row, at least: names without a name at the end have none
  std::size_t names_line_ = 1, first_row_ = 0, first_line_ = 1;
  std::size_t next_line_ = 1;        ///< behind the row read last
  bool pads_ = false, quotes_ = false;  ///< some name has spaces or quotes around it
  bool gap_ = false;                 ///< an empty row stands above this one
  bool looked_ = false;              ///< others_ is complete
  std::vector<std::size_t> others_;  ///< where the rows begin that are passed over
  std::size_t next_other_ = 0;
  std::string fault_, name_fault_;
};

}  // namespace

HistoryOrErrors read_csv(std::string_view text, const ReadOptions& options) {
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  const Names names(options);
  CsvSource source(text, names);
  return table::read_table(source, options, source.header());
}

bool recognises_csv(std::string_view beginning) {
  const Names names({});
  if (beginning.starts_with(kByteOrderMark)) beginning.remove_prefix(kByteOrderMark.size());
  const std::size_t end = beginning.rfind('\n');  // the last row may be cut off
  const std::string_view rows = beginning.substr(0, end);
  return find_names(rows, names).complete || !restored(rows, names).empty();
}

std::string with_tabs(std::string_view text) {
  const char separator = find_names(text, Names({})).separator;
  if (text.find('\t') != std::string_view::npos || !is_table(text.substr(0, kBeginningBytes))) return std::string(text);
  Rows rows(text, separator);
  std::string tabbed;
  for (std::vector<RowCell> cells; rows.next(cells); tabbed.back() = '\n') {
    for (const RowCell& cell : cells) tabbed.append(cell.text).push_back('\t');
  }
  return rows.fault().empty() ? tabbed : std::string(text);
}

bool is_table(std::string_view beginning) {
  constexpr std::size_t kRowsMax = 5, kCellsMin = 3;
  return std::any_of(kSeparators.begin(), kSeparators.end(), [&](char separator) {
    Rows rows(beginning, separator);
    std::vector<RowCell> cells;
    std::size_t width = 0, count = 0;
    while (count < kRowsMax && rows.next(cells)) {
      if (rows.position() == beginning.size() && !beginning.ends_with('\n') && count != 0) break;  // perhaps cut off
      if (count++ == 0) width = cells.size();
      if (cells.size() != width || width < kCellsMin) return false;
    }
    return count > 1;
  });
}

}  // namespace clio
