// One line of a diagram: a label, then operations with separators, bars or a drawn line around them.
//
// The line only records what it sees. What its columns and cells mean as time depends on the other lines (timing.cpp). After an error the
// reader goes on at the next operation, so that `lint` can list every error of a file.
//
// Tested by tests/adapters/lecture_read_test.cpp and lecture_spellings_test.cpp.
#include <algorithm>
#include <optional>
#include <span>
#include <utility>

#include "adapters/formats/lecture/diagram.hpp"
#include "adapters/formats/lecture/marks.hpp"
#include "base/text/utf8.hpp"

namespace clio::lecture {
namespace {

constexpr std::size_t kIndentColumns = 3;  // so many spaces are no accident
constexpr std::size_t kLabelWordsMax = 3;
constexpr std::size_t kLineColumnsMin = 3;       // anything shorter may be a bullet
constexpr std::size_t kSeparatorColumnsMax = 5;  // a longer line is drawn to scale

/// Goes behind the bracket that closes a transaction, from somewhere within it.
void skip_transaction(Cursor& cursor) {
  bool quoted = false;
  for (int open = 1; !cursor.at_end() && open > 0; cursor.advance()) {
    const char c = cursor.peek();
    if (quoted && c == '\\' && cursor.peek(1) != '\0') {
      cursor.advance();
    } else if (c == '"') {
      quoted = !quoted;
    } else if (!quoted) {
      open += c == '[' ? 1 : c == ']' ? -1 : 0;
    }
  }
}

/// A word, an integer or a string, or a few words such as "Client A".
std::optional<Value> take_label(Cursor& cursor, Object object) {
  const Cursor begin = cursor;
  const Result<Value, std::string> first = read_value(cursor);
  if (!first || (first->as_int() == nullptr && first->as_string() == nullptr)) return std::nullopt;
  const std::size_t first_end = cursor.byte();
  for (std::size_t words = 1; words < kLabelWordsMax && is_ascii_letter(begin.peek()); ++words) {
    Cursor at = cursor;
    if (!at.take(' ') || !(is_ascii_letter(at.peek()) || at.at_digit()) || starts_operation(at, object) || object_implied(at)) break;
    if (!read_value(at) || at.peek() == '(') break;
    cursor = at;
  }
  return cursor.byte() == first_end ? *first : Value(std::string(text_between(begin, cursor)));
}

std::string label_text(const Value& label) { return label.as_string() != nullptr ? *label.as_string() : label.to_json(); }

/// "H", "S1", "History": the name of a whole history, whose operations name their processes.
bool names_a_schedule(const Value& label) {
  const std::string text = label_text(label);
  return text.starts_with('H') || text.starts_with('h') || text.starts_with('S') || text.starts_with("σ");
}

/// "P1", "c2", "Process A", "Client 1".
bool names_a_process(const Value& label) {
  const std::string text = label_text(label);
  Cursor cursor(text);
  if (take_word(cursor, {"process", "client"})) return !cursor.at_end();
  return take_any(cursor, {"P", "p", "C", "c"}) && !cursor.at_end() && !is_ascii_letter(cursor.peek());
}

/// Whether a name ends with this subscript. Names that end beyond ASCII, such as P₁, are not compared and always fit.
bool fits_subscript(const Value& name, const std::string& subscript) {
  const std::string text = label_text(name);
  return subscript.empty() || text.ends_with(subscript) || text.empty() || static_cast<unsigned char>(text.back()) >= 0x80;
}

Status take_status(Cursor& cursor) { return cursor.take('?') ? Status::unknown : cursor.take('!') ? Status::fail : Status::ok; }

/// Whether a bar without an operation stands between spaces: "|----|", "[----]" or "<---->".
bool has_empty_bar(std::string_view line) {
  Cursor cursor(line);
  for (cursor.skip_blanks(); !cursor.at_end(); cursor.skip_blanks()) {
    const bool arrow = cursor.take('<');
    const bool opened = (arrow || take_pipe(cursor) || take_any(cursor, {"[", "├", "⊢"})) && take_rule(cursor) > 0;
    const bool closed = opened && (arrow ? cursor.take('>') : take_pipe(cursor) || take_any(cursor, {"]", "┤", "⊣"}));
    if (closed && (cursor.at_end() || cursor.peek() == ' ')) return true;
    while (!cursor.at_end() && cursor.peek() != ' ') cursor.advance();
  }
  return false;
}

class RowReader {
 public:
  RowReader(const BareLine& line, std::size_t number, Diagram& diagram, std::size_t errors_max)
      : line_(line), cursor_(line.text()), number_(number), diagram_(diagram), errors_max_(errors_max), first_(diagram.entries.size()) {}

  std::vector<std::string> read() {
    if (read_heads() || (!has_classic_label() && is_decoration(line_.text()))) {
      diagram_.plain = false;
      diagram_.empty_bars = diagram_.empty_bars || has_empty_bar(line_.text());
      return {};
    }
    if (read_label()) read_entries();
    const bool has_padded_bars = find_padded_bars();  // the gaps between these look like empty bars
    diagram_.empty_bars = diagram_.empty_bars || (!has_padded_bars && has_empty_bar(line_.text()));
    if (errors_.empty() || !label_.is_null()) name_processes();
    if (line_.has_markup()) diagram_.plain = false;
    if (diagram_.entries.size() > first_) {
      diagram_.listed = diagram_.listed || line_.has_latex();
      diagram_.framed = diagram_.framed || label_cell_ > 0;
      diagram_.outside_table = diagram_.outside_table || cell_ == 0;
    }
    return std::move(errors_);
  }

 private:
  void fail_at(std::size_t column_in_file, const std::string& message) {
    errors_.push_back("column " + std::to_string(column_in_file) + ": " + message);
  }
  void fail(const std::string& expected) {
    fail_at(line_.in_file(cursor_.column()), "found " + found_at(cursor_) + "; expected " + expected);
  }
  [[nodiscard]] OperationPlace::Columns in_file(OperationPlace::Columns columns) const {
    const std::size_t begin = line_.in_file(columns.begin);
    return {begin, columns.end == columns.begin ? begin : line_.in_file(columns.end - 1) + 1};
  }
  [[nodiscard]] bool at_operation(const Cursor& at) const {
    return starts_operation(at, diagram_.object) || (!diagram_.object_fixed && object_implied(at));
  }

  /// "P1:" alone or before an operation is a process, even if it is called "time".
  [[nodiscard]] bool has_classic_label() const {
    Cursor at(line_.text());
    at.skip_blanks();
    if (!read_value(at)) return false;
    at.skip_blanks();
    if (!at.take(':')) return false;
    at.skip_blanks();
    return at.at_end() || at_operation(at);
  }

  /// The head of a table: at least two cells of words, above all operations.
  bool read_heads() {
    if (!diagram_.entries.empty() || !diagram_.heads.empty()) return false;
    std::vector<Value> heads(1);
    std::size_t named = 0;
    Cursor at(line_.text());
    for (at.skip_blanks(); !at.at_end(); at.skip_blanks()) {
      if (take_pipe(at) || at.take('&') || at.take('\t')) {
        heads.emplace_back();
        continue;
      }
      std::optional<Value> head = at_operation(at) || !heads.back().is_null() ? std::nullopt : take_label(at, diagram_.object);
      if (!head) return false;
      at.take(':');
      at.skip_blanks();
      take_arrow(at);
      if (at.peek() == '(' || at.peek() == ',') skip_aside(at);
      heads.back() = *std::move(head);
      ++named;
    }
    if (named < 2) return false;
    // A process with words that are no processes is a row of operations in an unknown spelling.
    const auto first = std::ranges::find_if(heads, [](const Value& head) { return !head.is_null(); });
    if (names_a_process(*first) && std::none_of(first + 1, heads.end(), names_a_process)) return false;
    diagram_.heads = std::move(heads);
    return true;
  }

  /// Goes over the words behind the name of a column, such as "(left to right)" or ", in order". Stops at what may be an operation.
  void skip_aside(Cursor& at) const {
    for (bool in_word = line_.text()[at.byte() - 1] != ' '; in_word || !at_operation(at);) {
      const bool letter = is_ascii_letter(at.peek());
      if (letter) at.advance();
      if (!letter && (in_word || !at.take('(')) && !take_any(at, {" ", ",", ")", "-", ">", "/", "→"})) return;
      in_word = letter;
    }
  }

  /// Goes over one separator of cells.
  bool take_cell() {
    if (cursor_.take('\t')) {
      ++tabs_;
      diagram_.tabs = after_tab_ = true;
    } else if (take_pipe(cursor_)) {
      ++cell_;
      pipes_.push_back(line_.on_screen(cursor_.column() - 1));
      if (cell_ == 1) may_share_pipes_ = on_rule_;
    } else if (cursor_.take('&')) {
      ++cell_;
    } else {
      return false;
    }
    diagram_.plain = false;
    return true;
  }

  bool read_label() {
    cursor_.skip_blanks();
    if (take_any(cursor_, {"- ", "* ", "• ", "> "})) diagram_.plain = false;
    for (cursor_.skip_blanks(); !at_bar() && take_cell();) cursor_.skip_blanks();
    const Cursor begin = cursor_;
    std::optional<Value> label = take_label(cursor_, diagram_.object);
    Cursor at = cursor_;
    at.skip_blanks();
    colon_ = label && at.take(':');
    Cursor behind_rule = begin;
    take_any(behind_rule, {"|", "["});
    take_rule(behind_rule);
    if (!colon_ && at_operation(behind_rule)) {
      cursor_ = begin;
      return true;
    }
    if (!label) {
      cursor_ = begin;
      const Result<Value, std::string> value = read_value(cursor_);
      fail_at(line_.in_file(begin.column()), "found " + (value ? value->to_json() : found_at(cursor_)) +
                                                 "; expected a process name (a word, an integer or a quoted string) followed by a colon");
      return false;
    }
    if (!colon_) {
      if (at.peek(1) == ' ') at.take('=');
      Cursor next = at;
      next.skip_blanks();
      if (!(at_operation(next) || take_pipe(next) || take_rule(next) > 0 || take_any(next, {"&", "\t", "[", "<", "├"}) ||
            (next.at_end() && cell_ > 0))) {
        cursor_ = at;
        const std::optional<Value> beside = take_label(next, diagram_.object);
        fail(names_a_process(*label) && beside && names_a_process(*beside)
                 ? "a separate line for each process, or a | between the columns of every line"
                 : "a colon after the process " + shortened(text_of(*label), 40) + ", or a # at the start of the line if it is a comment");
        return false;
      }
    }
    diagram_.plain = diagram_.plain && colon_;
    cursor_ = at;
    label_ = *std::move(label);
    label_cell_ = cell_;
    label_tabs_ = tabs_;
    after_tab_ = false;
    return true;
  }

  void read_entries() {
    while (errors_max_ == 0 || errors_.size() < errors_max_) {
      const std::size_t before = cursor_.column();
      cursor_.skip_blanks();
      indented_ = cursor_.column() - before >= kIndentColumns;
      if (cursor_.at_end()) return;
      const std::size_t column = line_.on_screen(cursor_.column());
      if (diagram_.leftmost == 0 || column < diagram_.leftmost) diagram_.leftmost = column;
      if (take_any(cursor_, {"#", "//", "%"})) {
        diagram_.plain = false;
        return;
      }
      const std::size_t errors_before = errors_.size();
      if (at_bar()) {
        read_bar();
      } else if (!take_separator()) {
        read_entry();
      }
      if (errors_.size() != errors_before) skip_to_next_operation();
    }
  }

  void skip_to_next_operation() {
    while (!cursor_.at_end()) {
      const bool space = cursor_.peek() == ' ';
      cursor_.advance();
      const std::size_t letter = cursor_.peek() == '[' ? 1 : 0;
      if (space && is_ascii_letter(cursor_.peek(letter)) && cursor_.peek(letter + 1) == '(') return;
    }
  }

  [[nodiscard]] bool has_entries() const { return diagram_.entries.size() > first_; }

  bool take_separator() {
    if (Cursor at = cursor_; colon_ && cell_ == 0 && !has_entries() && take_pipe(at)) {
      const std::size_t above = std::exchange(diagram_.first_pipe, cursor_.column());
      if (above != 0 && above != cursor_.column() && indented_)
        fail("either an interval drawn with dashes, as in |--W(x)1--|, or table cells that line up with the row above");
    }
    if (has_entries() && cell_ == 0 && cursor_.rest().starts_with("||"))
      fail("a separate line for each process, with time shown by columns or by bars such as |--W(x)1--|");
    if (take_cell()) return true;
    if (has_entries() && !on_rule_ && take_any(cursor_, {",", ";"})) {
      diagram_.listed = true;
    } else if (has_entries() && !on_rule_ && take_arrow(cursor_)) {
      diagram_.connected = true;
    } else if (!take_time_line() && !(has_entries() && take_any(cursor_, {".", "…"})) && !take_next_label()) {
      return false;
    }
    diagram_.plain = false;
    return true;
  }

  /// The line on which a process's operations stand, as in "---W(x)1---R(x)1--->", a line between two, or a dash in an empty cell.
  bool take_time_line() {
    Cursor at = cursor_;
    const std::size_t length = take_line(at);
    if (length == 0) return false;
    Cursor next = at;
    next.skip_blanks();
    const bool empty_cell = cell_ > 0 && (take_pipe(next) || next.peek() == '&' || next.at_end());
    const bool between = has_entries() && !on_rule_ && !diagram_.bars;
    if (!empty_cell && !diagram_.bars) {
      // A line with gaps may be meant as intervals.
      const bool gap_before = between ? at_entry(at) && (indented_ || stretched_) : indented_ && (on_rule_ || has_entries());
      if (indented_ && !between) diagram_.indented_line = std::max(diagram_.indented_line, line_.on_screen(cursor_.column()));
      if (gap_before || (next.byte() != at.byte() && take_rule(next) > 0)) {
        fail("bars around each interval, as in |--W(x)1--|, or one unbroken line of dashes");
      }
      if (!between && length >= kLineColumnsMin) {
        diagram_.time_lines.insert(number_);
        diagram_.to_scale = true;
      }
    }
    on_rule_ = on_rule_ || !(empty_cell || between);
    cursor_ = at;
    return true;
  }

  [[nodiscard]] bool at_entry(const Cursor& at) const { return at.peek() == '[' || at_operation(at); }

  /// Records the dashes or the line after the last entry, whose text ends at `at`. The cursor is after the dashes that stretch it.
  /// Returns true if the line leads directly to the next entry.
  bool note_trail(Cursor at) {
    const bool touches = at.peek() != ' ';
    at.skip_blanks();
    Cursor begin = at;
    const std::size_t length = is_ascii_letter(at.peek()) ? 0 : take_line(at);
    const bool joins = length > 0 && at_entry(at);
    stretched_ = touches && length > 0 && at.byte() == cursor_.byte() && !joins;
    if (length >= kLineColumnsMin) diagram_.entries.back().trail = {line_.on_screen(begin.column()), line_.on_screen(at.column())};
    if (length == 0 || stretched_) return false;
    diagram_.plain = false;
    diagram_.connected = true;
    diagram_.to_scale = diagram_.to_scale || length > kSeparatorColumnsMax;
    diagram_.dotted = diagram_.dotted || (touches && begin.peek() == '.');
    if (joins && length >= kLineColumnsMin && !take_arrow(begin)) diagram_.time_lines.insert(number_);
    return joins;
  }

  /// "P1: W(x)1; P2: R(x)1", or the same without colons.
  bool take_next_label() {
    Cursor at = cursor_;
    if (!has_entries() || !errors_.empty() || at_operation(at)) return false;
    std::optional<Value> label = take_label(at, diagram_.object);
    if (!label || label_.is_null() || !(at.take(':') || (names_a_process(*label) && at.take(' ') && at_operation(at)))) return false;
    name_processes();
    first_ = diagram_.entries.size();
    label_ = *std::move(label);
    cursor_ = at;
    diagram_.shared_line = true;
    return true;
  }

  static bool take_bar_opening(Cursor& at) { return take_pipe(at) || take_any(at, {"[", "<", "(", "├", "⊢"}); }
  static bool take_bar_closing(Cursor& at) { return take_pipe(at) || take_any(at, {"]", ">", ")", "┤", "⊣"}); }

  /// A bar has a rule on at least one side of its operation. That tells it from a cell and from a transaction.
  [[nodiscard]] bool at_bar() const {
    Cursor at = cursor_;
    if (!take_bar_opening(at)) return false;
    if (take_rule(at) > 0) {
      at.skip_blanks();
      return at_operation(at);
    }
    if (!at_operation(at) || !read_operation(at, {.object = diagram_.object, .program = diagram_.program, .on_rule = true})) return false;
    take_status(at);
    return take_rule(at) > 1 && take_bar_closing(at);
  }

  void read_bar() {
    const std::size_t begin = cursor_.column();
    take_bar_opening(cursor_);
    take_rule(cursor_);
    cursor_.skip_blanks();
    Entry entry;
    if (!add_operation(entry, {.on_rule = true})) return;
    entry.status = take_status(cursor_);
    cursor_.skip_blanks();
    take_rule(cursor_);
    const Cursor closing = cursor_;
    if (!take_bar_closing(cursor_)) return fail("the end of the bar, as in |--W(x)1--|");
    if (entry.status == Status::ok) entry.status = take_status(cursor_);
    diagram_.bars = true;
    diagram_.plain = false;
    add(std::move(entry), begin);
    diagram_.entries.back().bar = diagram_.entries.back().on_screen;
    // Two bars may share a vertical line.
    const Cursor behind = std::exchange(cursor_, closing);
    if (!at_bar()) cursor_ = behind;
  }

  /// The row's vertical lines were read as separators of cells. They are the ends of bars, as in "--|  W(x)1  |--", if each operation has
  /// a pair of them and none is left over. Sets Entry::bar and returns true in that case.
  bool find_padded_bars() {
    if (cell_ == 0 || label_cell_ > 0 || pipes_.size() != cell_) return false;
    std::vector<Entry*> padded;
    std::size_t used = 0;  // the number of vertical lines that belong to bars so far
    for (Entry& entry : std::span(diagram_.entries).subspan(first_)) {
      if (entry.bar.end != 0) continue;
      const bool shares_pipe = may_share_pipes_ && used > 0 && entry.cell == used;
      if (entry.cell != used + 1 && !shares_pipe) return false;
      used = entry.cell + 1;
      padded.push_back(&entry);
    }
    if (used != cell_) return false;
    for (Entry* entry : padded) entry->bar = {pipes_[entry->cell - 1], pipes_[entry->cell] + 1};
    return true;
  }

  void read_entry() {
    const std::size_t begin = cursor_.column();
    Entry entry;
    std::string without_result;
    if (!(cursor_.peek() == '[' ? read_transaction(entry, without_result) : add_operation(entry, {.on_rule = on_rule_}))) return;
    entry.status = take_status(cursor_);
    if (entry.status == Status::ok && !without_result.empty()) return errors_.push_back(without_result);
    if (on_rule_ && entry.operations.size() == 1) entry.transaction = false;  // a box on the line
    const Cursor text_end = cursor_;
    for (Cursor at = cursor_; !on_rule_ && !take_arrow(at); at = cursor_) {
      if (cursor_.take('-')) continue;
      if (!take_any(cursor_, {"–", "—", "−", "─"})) break;
      diagram_.plain = false;
    }
    add(std::move(entry), begin);
    const bool joined = !on_rule_ && note_trail(text_end) && cursor_.byte() != text_end.byte();
    Cursor at = cursor_;
    if (!(joined || at.at_end() || take_any(at, {" ", "\t", ",", ";", ".", "…", "&"}) || take_pipe(at) || take_line(at) > 0)) {
      fail("a space between operations");
    }
  }

  /// `without_result` gets the error of the first read without a result, which stands unless the transaction is unknown or failed.
  bool read_transaction(Entry& entry, std::string& without_result) {
    entry.transaction = true;
    cursor_.advance();
    const std::size_t errors_before = errors_.size();
    do {
      cursor_.skip_blanks();
      if (add_operation(entry, {.in_transaction = true})) {
        const SpelledOperation& last = entry.operations.back();
        if (without_result.empty() && operand_of(last.kind) == Operand::result && last.value.form == SpelledValue::Form::absent &&
            !last.open) {
          without_result = "column " + std::to_string(line_.in_file(cursor_.column())) + ": found " + found_at(cursor_) +
                           "; expected the value that was returned, because the transaction is not marked as unknown (?) or failed (!)";
        }
        if (cursor_.peek() == '?' || cursor_.peek() == '!' || cursor_.peek() == '-') {
          fail("a space or ']'; put ?, ! and dashes after the transaction's ']', because they apply to the whole transaction");
        } else if (!cursor_.at_end() && cursor_.peek() != ' ' && cursor_.peek() != ']') {
          fail("a space between operations, or ']' at the end of the transaction");
        }
      }
      if (errors_.size() != errors_before) {
        skip_transaction(cursor_);
        return false;
      }
      cursor_.skip_blanks();
    } while (!cursor_.at_end() && cursor_.peek() != ']');
    if (!cursor_.take(']')) fail("']' after the last operation of the transaction");
    return errors_.size() == errors_before;
  }

  bool add_operation(Entry& entry, SpellingContext context) {
    if (!std::exchange(diagram_.object_fixed, true)) diagram_.object = object_implied(cursor_).value_or(diagram_.object);
    context.object = diagram_.object;
    context.program = diagram_.program;
    context.keyless_words = diagram_.keyless_words;
    Result<SpelledOperation, std::string> read = read_operation(cursor_, context);
    if (!read) {
      fail_at(line_.in_file(cursor_.column()), read.error());
      return false;
    }
    SpelledOperation& operation = entry.operations.emplace_back(*std::move(read));
    if (const std::optional<Cursor> at = std::exchange(operation.typography, std::nullopt)) {
      const std::string word =
          "line " + std::to_string(number_) + ", column " + std::to_string(line_.in_file(at->column())) + ": " + found_at(*at);
      add_note(diagram_, {"typographic-sign",
                          word + " begins with a typographic dash or quote and was read as a word; type \"-\" for the initial value, and "
                                 "straight quotes around a string",
                          word + " has a typographic character; type \"-\" or straight quotes"});
    }
    operation.columns = in_file(operation.columns);
    operation.value_columns = in_file(operation.value_columns);
    diagram_.plain = diagram_.plain && operation.plain;
    return true;
  }

  /// The entry stands from `begin` up to the cursor.
  void add(Entry entry, std::size_t begin) {
    // After a read whose result is left open, a question mark asks for the result.
    if (!entry.transaction && entry.operations.front().open && entry.status == Status::unknown) entry.status = Status::ok;
    entry.line = number_;
    entry.in_file = in_file({begin, cursor_.column()});
    entry.on_screen = {line_.on_screen(begin), line_.on_screen(cursor_.column() - 1) + 1};
    entry.cell = cell_ - label_cell_;
    entry.tabs = tabs_ - label_tabs_;
    entry.after_tab = std::exchange(after_tab_, false) && !indented_;
    entry.indented = indented_;
    diagram_.entries.push_back(std::move(entry));
  }

  /// The head of the entry's column, if the table has a column for each process.
  [[nodiscard]] Value head_of(const Entry& entry) const {
    const std::vector<Value>& heads = diagram_.heads;
    const auto head = [&](std::size_t cell) { return cell < heads.size() ? heads[cell] : Value(); };
    Value own = head(cell_ > 0 ? entry.cell + label_cell_ : entry.tabs + label_tabs_);
    if (own.is_null() || is_axis_word(label_text(own))) return {};
    if (label_.is_null() || (names_a_process(own) && !names_a_process(label_))) return own;
    const Value corner = head(cell_ > 0 ? label_cell_ : label_tabs_);
    return is_axis_word(label_text(label_)) && (corner.is_null() || is_axis_word(label_text(corner))) ? own : Value();
  }

  /// A process comes from the head of the column, else from the label, else from the subscript.
  void name_processes() {
    const auto begin = diagram_.entries.begin() + static_cast<std::ptrdiff_t>(first_);
    const auto subscript = [](const Entry& entry) -> const std::string& { return entry.operations.front().subscript; };
    const auto first = std::find_if(begin, diagram_.entries.end(), [&](const Entry& entry) { return !subscript(entry).empty(); });
    const bool mixed = std::any_of(first, diagram_.entries.end(),
                                   [&](const Entry& entry) { return !subscript(entry).empty() && subscript(entry) != subscript(*first); });
    if (mixed && !label_.is_null() && names_a_schedule(label_)) label_ = Value();
    if (!has_entries() && !label_.is_null()) diagram_.processes.push_back(label_);
    for (auto entry = begin; entry != diagram_.entries.end(); ++entry) {
      const std::string& own = subscript(*entry);
      entry->process = head_of(*entry);
      // A step's number, or a head such as "operation", must not pass for the process.
      const Value named = entry->process.is_null() && is_axis_word(label_text(label_)) ? label_ : entry->process;
      if (!named.is_null() && !fits_subscript(named, own)) {
        return fail_at(entry->in_file.begin, "found the subscript " + own + " for the process " + shortened(label_text(named), 40) +
                                                 "; make the subscript match the process, or omit the process name, as in w1(x)1 r2(x)1");
      }
      if (!entry->process.is_null()) {
        diagram_.by_head = true;
      } else if (!label_.is_null()) {
        entry->process = label_;
        if (mixed)
          return fail_at(entry->in_file.begin,
                         "found operations with different subscripts on one process's line; use the same subscript for all of them, or "
                         "omit the process name");
      } else if (!own.empty()) {
        entry->process = own.front() <= '9' ? "P" + own : own;
        diagram_.by_subscript = true;
      } else {
        diagram_.nameless = diagram_.nameless || !entry->operations.front().spaced;
        return fail_at(
            entry->in_file.begin,
            "found an operation without a process; expected a process name and a colon before the operation, or a subscript as in w1(x)");
      }
      if (diagram_.processes.empty() || diagram_.processes.back() != entry->process) diagram_.processes.push_back(entry->process);
    }
  }

  const BareLine& line_;
  Cursor cursor_;
  std::size_t number_;
  Diagram& diagram_;
  std::size_t errors_max_;
  std::size_t first_;  // the first entry behind the label
  std::vector<std::string> errors_;
  Value label_;  // null: none
  std::size_t cell_ = 0, tabs_ = 0, label_cell_ = 0, label_tabs_ = 0;
  std::vector<std::size_t> pipes_;  // the screen columns of the vertical lines that were read as separators
  bool may_share_pipes_ = false;    // a drawn line leads to the first of them, so the row is not part of a table
  bool colon_ = false;
  bool on_rule_ = false;    // the operations stand on a drawn line, so dashes do not stretch them
  bool stretched_ = false;  // the last entry has the dashes of a duration
  bool after_tab_ = false;
  bool indented_ = false;
};

}  // namespace

std::vector<std::string> read_row(std::string_view line, std::size_t number, Diagram& diagram, std::size_t errors_max) {
  if (const std::string_view text = line.substr(std::min(line.find_first_not_of(" \t"), line.size())); text.starts_with("```")) {
    diagram.plain = false;
    return {};
  }
  const BareLine bare(line);
  const std::size_t first = diagram.entries.size();
  std::vector<std::string> errors = RowReader(bare, number, diagram, errors_max).read();
  const auto nameless = [](const Entry& entry) { return entry.process.is_null(); };
  diagram.entries.erase(std::remove_if(diagram.entries.begin() + static_cast<std::ptrdiff_t>(first), diagram.entries.end(), nameless),
                        diagram.entries.end());
  return errors;
}

}  // namespace clio::lecture
