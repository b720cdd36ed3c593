// Each step is a statement of its transaction, and its place in the text is its time.
//
// Tested by tests/adapters/statements_test.cpp, malformed_test.cpp and tests/fuzz/.
#include <algorithm>
#include <cctype>
#include <map>
#include <set>

#include "adapters/formats/schedule/schedule.hpp"
#include "adapters/formats/some_operation.hpp"
#include "adapters/names/names.hpp"
#include "adapters/table/statements.hpp"
#include "adapters/text/line_cursor.hpp"
#include "adapters/text/plain_text.hpp"
#include "checker/support/decimal.hpp"
#include "checker/support/number_text.hpp"

namespace clio {
namespace {

using Boundary = table::Statements::Boundary;

struct ScheduleStep {
  char letter = 0;  ///< in lower case
  std::uint64_t transaction = 0;
  std::string_view key = {};
  Value value = {};
};

/// A number, null, or a word. Nothing for anything else, such as x+1.
std::optional<Value> value_in_schedule(std::string_view word) {
  if (std::int64_t number = 0; read_number_text(word, number)) return number;
  if (word == "null" || word == "nil" || word == "NIL") return Value();
  const auto is_in_word = [](unsigned char letter) { return std::isalnum(letter) != 0 || letter == '_' || letter == '\''; };
  if (!word.empty() && std::isalpha(static_cast<unsigned char>(word[0])) != 0 && std::all_of(word.begin(), word.end(), is_in_word))
    return Value(std::string(word));
  const std::optional<double> fraction = word.find('.') == std::string_view::npos ? std::nullopt : decimal_of(word);
  return fraction ? std::optional(Value(*fraction)) : std::nullopt;
}

/// Skips what may stand before a step, and says whether one follows.
bool has_further_step(LineCursor& cursor) {
  while (cursor.take(',') || cursor.take(';') || cursor.take('.')) continue;
  return !cursor.at_end() && cursor.next() != '#';
}

/// Takes a label such as "H1:".
bool take_label(LineCursor& cursor) {
  const std::size_t begin = cursor.position();
  if (!cursor.word(":=[(#").empty() && (cursor.take(':') || cursor.take('='))) return true;
  cursor.go_to(begin);
  return false;
}

/// Its letter and its number.
std::optional<ScheduleStep> take_head(LineCursor& cursor) {
  const char letter = cursor.next();
  const std::size_t begin = cursor.position();
  const char small = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  if (std::string_view("rwdbca").find(small) != std::string_view::npos && cursor.take(letter)) {
    cursor.take('_');
    if (const std::optional<std::uint64_t> number = cursor.natural()) return ScheduleStep{small, *number};
  }
  cursor.go_to(begin);
  return std::nullopt;
}

Result<ScheduleStep, std::string> take_step(LineCursor& cursor) {
  const std::optional<ScheduleStep> head = take_head(cursor);
  if (!head) return Unexpected(cursor.wrong("a step such as r1[x=8], w1[x=7], d1[x], b1, c1 or a1"));
  ScheduleStep step = *head;
  if (step.letter == 'b' || step.letter == 'c' || step.letter == 'a') return step;
  const char closing = cursor.take('[') ? ']' : cursor.take('(') ? ')' : '\0';
  if (closing != '\0') step.key = cursor.word("=,])");
  if (step.key.empty()) return Unexpected(cursor.wrong("a key in brackets"));
  if (step.letter != 'd') {
    if (!cursor.take('=') && !cursor.take(','))
      return Unexpected(cursor.wrong("= and the value, as in r1[x=8]: Clio judges what reads returned"));
    const std::size_t begin = cursor.position();
    const std::optional<Value> value = value_in_schedule(cursor.word("])"));
    if (!value) cursor.go_to(begin);
    if (!value) return Unexpected(cursor.wrong("one value: a number, null or a word"));
    step.value = *value;
  }
  if (!cursor.take(closing)) return Unexpected(cursor.wrong(std::string(1, closing)));
  return step;
}

class ScheduleReader {
 public:
  ScheduleReader(std::string_view text, const ReadOptions& options) : options_(options), lines_(text, options) {
    builder_.set_timed(true);
    builder_.header().order_for_times = "a schedule has no times";
  }

  HistoryOrErrors read() {
    while (const auto line = lines_.next()) read_line(LineCursor(*line));
    if (writes_versions_ && !first_version_.empty())
      lines_.error_at(
          0, "found keys such as " + first_version_ + ", which seem to name versions; expected keys without the numbers of versions");
    set_initial_values();
    statements_.finish(builder_);
    return lines_.finish(std::move(builder_));
  }

 private:
  void read_line(LineCursor cursor) {
    if (!cursor.is_utf8()) return lines_.error(cursor.wrong("UTF-8"));
    if (cursor.take('#')) return read_header(cursor);
    if (take_label(cursor) && !begun_.empty()) return lines_.error("found a label after the first step; expected one schedule in a file");
    while (has_further_step(cursor)) {
      const Result<ScheduleStep, std::string> step = take_step(cursor);
      if (const std::string wrong = step ? add(*step) : step.error(); !wrong.empty()) return lines_.error(wrong);
    }
  }

  void read_header(LineCursor& cursor) {
    const std::string name = names::plain_word(cursor.word(":"));
    if (!cursor.take(':')) return;
    if (name == "object" || name == "expect" || name == "staleness")
      return lines_.error("found # " + name + ":; a schedule takes only # initial:");
    while (name == "initial" && has_further_step(cursor)) {
      const std::string_view first = cursor.word("=,;");
      const bool is_key = cursor.take('=');
      const std::optional<Value> value = value_in_schedule(is_key ? cursor.word("=,;") : first);
      if (first.empty() || !value || (!is_key && has_initial_for_all_))
        return lines_.error("found other words in # initial:; expected one value for all keys, or values such as x=8 y=0");
      (is_key ? builder_.header().initial_of[std::string(first)] : builder_.header().initial) = *value;
      has_initial_for_all_ = has_initial_for_all_ || !is_key;
    }
  }

  std::string add(const ScheduleStep& step) {
    const std::string name = std::to_string(step.transaction);
    time_ += 2;
    Operation row{.process = builder_.process(Value("T" + name)), .call = time_, .response = time_ + 1, .line = lines_.short_number()};
    if (ended_.contains(step.transaction)) return "found a step of T" + name + " after its end; expected another number";
    const bool is_first = begun_.insert(step.transaction).second;
    if (is_first) (void)statements_.add(Boundary::begin, row, name);  // a new session has nothing open
    if (step.letter == 'b') return is_first ? "" : "found b" + name + " after a step of T" + name + "; expected it first";
    if (step.letter == 'c' || step.letter == 'a') {
      ended_.insert(step.transaction);
      return statements_.add(step.letter == 'c' ? Boundary::commit : Boundary::rollback, row, name);
    }
    row.kind = step.letter == 'r' ? Kind::read : step.letter == 'w' ? Kind::write : Kind::erase;
    row.key = builder_.key(step.key);
    row.value = builder_.value(step.value);
    if (row.kind == Kind::write) writes_versions_ = writes_versions_ && step.key.ends_with(name);
    if (row.kind == Kind::read && step.key.ends_with('0')) first_version_ = step.key;
    if (keys_.emplace(step.key).second && row.kind == Kind::read) first_reads_.emplace(step.key, step.value);
    return statements_.add(row, name);
  }

  void set_initial_values() {
    Header& header = builder_.header();
    if (options_.initial) {
      header.initial = *options_.initial;
      header.initial_of.clear();
    }
    if (options_.initial || has_initial_for_all_) return;
    const std::size_t given = header.initial_of.size();
    header.initial_of.merge(first_reads_);
    if (header.initial_of.size() == given) return;
    add_note(header,
             {"initial-from-reads", "a key whose first step is a read starts with the value that was read; # initial: overrides that",
              "keys start with the values of their first reads"});
  }

  const ReadOptions& options_;
  Lines lines_;
  HistoryBuilder builder_;
  table::Statements statements_;
  Time time_ = 0;
  std::set<std::uint64_t> begun_, ended_;
  std::set<std::string, std::less<>> keys_;
  std::map<std::string, Value, std::less<>> first_reads_;
  bool has_initial_for_all_ = false;
  bool writes_versions_ = true;  ///< each written key ends with its transaction's number, as in w1[x1=5]
  std::string first_version_;    ///< a key such as x0 that was read
};

}  // namespace

HistoryOrErrors read_schedule(std::string_view text, const ReadOptions& options) {
  return with_some_operation(ScheduleReader(text, options).read(), text);
}

bool recognises_schedule(std::string_view beginning) {
  bool has_steps = false;
  for (const std::string_view line : lines_of(beginning)) {
    LineCursor cursor(line);
    take_label(cursor);
    while (has_further_step(cursor)) {
      // The reader names what is wrong inside of a step.
      const char letter = take_head(cursor).value_or(ScheduleStep()).letter;
      const bool has_key = cursor.take('[') || cursor.take('(');
      if (!has_key && (letter == 'c' || letter == 'a')) return has_steps;
      if (has_key ? letter != 'r' && letter != 'w' && letter != 'd' : letter != 'b') return false;
      while (has_key && !cursor.at_end() && !cursor.take(']') && !cursor.take(')')) (void)cursor.word("])");
      has_steps = has_steps || has_key;
    }
  }
  return false;
}

}  // namespace clio
