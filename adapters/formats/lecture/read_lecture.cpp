#include <algorithm>
#include <cctype>
#include <limits>
#include <set>
#include <utility>

#include "adapters/formats/lecture/call_lines.hpp"
#include "adapters/formats/lecture/diagram.hpp"
#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/lecture/marks.hpp"
#include "adapters/formats/lecture/notation.hpp"
#include "adapters/formats/lecture/program.hpp"
#include "adapters/formats/lecture/step_lines.hpp"
#include "adapters/formats/native/native_header.hpp"
#include "adapters/names/hints.hpp"
#include "base/text/encoding.hpp"
#include "base/text/plain_text.hpp"
#include "adapters/load/refused.hpp"
#include "base/text/utf8.hpp"
#include "adapters/load/weighing.hpp"
#include "checker/history/parts.hpp"
#include "checker/models/catalogue.hpp"

// One pass over the lines reads the headers and collects a diagram (row.cpp). The headers stand above the first operation, since letters
// depend on them. The whole diagram then decides what real time is (timing.cpp) and which values are initial (initial_values.cpp).
// A text that is no diagram may be a list of steps (step_lines.cpp), which a second pass reads.
// Tested by tests/adapters/lecture_read_test.cpp and lecture_spellings_test.cpp.

namespace clio {
namespace {

using lecture::Cursor;
using lecture::equal_but_for_case;
using lecture::found_at;
using lecture::read_value;

/// A correct line, to show beside an error.
std::string example_line(Object object) {
  switch (object) {
    case Object::counter: return "P1: A(c)1 R(c)1";
    case Object::set:
    case Object::list: return "P1: A(x)1 R(x)[1]";
    case Object::queue: return "P1: E(q)1 Q(q)1";
    case Object::stack: return "P1: U(s)1 O(s)1";
    case Object::mutex: return "P1: L(m) F(m)";
    case Object::text: return "P1: W(t)a R(t)a";
    case Object::register_:
    case Object::user: break;
  }
  return "P1: W(x)1 R(x)1";
}

bool names_a_transaction(std::string_view text) { return text.size() > 1 && text[0] == 'T' && is_digit(text[1]); }
bool is_transaction_name(const Value& name) { return name.as_string() != nullptr && names_a_transaction(*name.as_string()); }

/// Whether the line or a column belongs to a transaction such as T1, as in the tables of textbooks on databases.
bool names_transactions(std::string_view line, const lecture::Diagram& diagram) {
  return names_a_transaction(line.substr(std::min(line.find_first_not_of("| \t"), line.size()))) ||
         std::any_of(diagram.heads.begin(), diagram.heads.end(), is_transaction_name);
}

/// Whether each column of a table is a transaction, except for one that counts the steps.
bool has_columns_of_transactions(const std::vector<Value>& heads) {
  const auto transactions = std::count_if(heads.begin(), heads.end(), is_transaction_name);
  return transactions > 1 && transactions + std::count(heads.begin(), heads.end(), Value()) + 1 >= std::ssize(heads);
}

std::string advice_on_schedules(std::string_view line, const lecture::Diagram& diagram) {
  return names_transactions(line, diagram) && !diagram.program ? "; if this is a transaction schedule, write one sequence of steps: \"r1(A) w2(A) w1(A) c1 c2\"" : "";
}

/// A line such as "Initially x = y = 0" as the content of "# initial:". Nothing for any other line.
std::optional<std::string> initial_sentence(std::string_view line) {
  Cursor cursor(line);
  if (!lecture::take_word(cursor, {"initially", "initial", "init"})) return std::nullopt;
  cursor.skip_blanks();
  lecture::take_word(cursor, {"values", "value", "state"});
  std::string content;
  for (lecture::take_any(cursor, {":", ","}), cursor.skip_blanks(); !cursor.at_end(); cursor.skip_blanks()) {
    std::vector<std::string> chain;
    do {
      cursor.skip_blanks();
      if (cursor.peek() == '[') return std::nullopt;
      Cursor part(cursor.rest().substr(0, cursor.rest().size() - (cursor.rest().ends_with('.') ? 1 : 0)));
      const auto value = read_value(part);
      if (!value) return std::nullopt;
      for (std::size_t i = 1; i < part.column(); ++i) cursor.advance();
      chain.push_back(lecture::text_of(*value));
      cursor.skip_blanks();
    } while (cursor.take('='));
    if (chain.size() == 1 && (chain[0].front() > '9' || !content.empty())) return std::nullopt;
    if (chain.size() == 1) content = chain[0] + ' ';
    for (std::size_t i = 0; i + 1 < chain.size(); ++i) content += chain[i] + '=' + chain.back() + ' ';
    if (!lecture::take_any(cursor, {",", ";", "."})) lecture::take_word(cursor, {"and"});
  }
  return content.empty() ? std::nullopt : std::optional(std::string(trimmed(content)));
}

bool has_keyless_read(std::string_view text) {
  const auto has = [&](std::string_view read) { return text.substr(0, kBeginningBytes).find(read) != std::string_view::npos; };
  return has(" read()") || has("-read()") || has(" Read()") || has(" get()");
}

class LectureReader {
 public:
  explicit LectureReader(const ReadOptions& options, std::vector<OperationPlace>* places = nullptr) : options_(options), places_(places) {
    builder_.set_timed(true);
    builder_.header().typed.as = Typed::As::diagram;
  }

  HistoryOrErrors read(std::string_view text);
  HistoryOrErrors read_diagram_or_steps(std::string_view text);
  [[nodiscard]] bool may_be_steps(std::string_view text) const;
  Result<lecture::Program, std::vector<InputError>> read_program(std::string_view text);
  [[nodiscard]] bool plain() const { return diagram_.plain; }
  [[nodiscard]] std::optional<InputError> deciding_ambiguity(std::string_view text, const History& history) const;

 private:
  void read_line(std::string_view line);
  void read_comment(std::string_view line);
  void read_header(std::string_view name, std::string_view content);
  bool read_capital_header(std::string_view name, std::string_view content);
  void read_initial(std::string_view content);
  void read_expect(std::string_view content);
  void read_staleness(std::string_view content);
  void finish_headers();
  void read_row(std::string_view line);
  void read_call_line(std::string_view line);
  void read_step(std::string_view line);
  void finish_steps();
  void settle_keyless();
  void reject_missing_keys();
  void finish_diagram();
  void add(const lecture::Entry& entry);

  void fail(std::string message) { errors_.push_back({line_number_, std::move(message)}); }
  [[nodiscard]] bool is_object_fixed() const {
    return options_.initial || initial_line_ != 0 || std::find(seen_headers_.begin(), seen_headers_.end(), "object") != seen_headers_.end();
  }
  [[nodiscard]] bool full() const { return options_.errors_max != 0 && errors_.size() >= options_.errors_max; }

  const ReadOptions& options_;
  std::vector<OperationPlace>* places_;  // null: nobody asks
  HistoryBuilder builder_;
  lecture::Diagram diagram_;
  std::map<std::size_t, lecture::CallLine> call_lines_;
  std::optional<lecture::StepLines> steps_;  // set if the lines are read as steps
  std::vector<OpId> open_reads_;
  std::string initial_spelling_;
  std::vector<InputError> errors_;
  std::vector<std::string> seen_headers_;
  std::size_t line_number_ = 0;
  std::size_t initial_line_ = 0;  // of "# initial:"
  bool initial_given_ = false;    // for all keys
  bool example_shown_ = false;
  bool in_operations_ = false;
  bool object_known_ = true;
};

HistoryOrErrors LectureReader::read(std::string_view text) {
  if (text.substr(0, kByteOrderMark.size()) == kByteOrderMark) text.remove_prefix(kByteOrderMark.size());
  diagram_.keyless_words = has_keyless_read(text);
  if (!diagram_.program) call_lines_ = lecture::call_lines(text);
  while (!text.empty() && !full()) {
    ++line_number_;
    const std::size_t end = std::min(text.find('\n'), text.size());
    std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (!line.empty() && line.back() == '\r') line.remove_suffix(1);
    read_line(line);
  }
  if (steps_ && errors_.empty()) finish_steps();
  if (steps_ && !errors_.empty()) return refused(std::move(errors_), options_.errors_max);
  if (!full() && !in_operations_) finish_headers();
  if (!full()) finish_diagram();
  if (errors_.empty()) return std::move(builder_).build(options_.errors_max);
  if (!full()) {  // what else is wrong with the operations that could be read
    HistoryOrErrors built = std::move(builder_).build(0);
    if (!built) errors_.insert(errors_.end(), built.error().begin(), built.error().end());
    std::stable_sort(errors_.begin(), errors_.end(), [](const InputError& a, const InputError& b) { return a.line < b.line; });
  }
  return refused(std::move(errors_), options_.errors_max);
}

/// The first read of a register whose answer sounds like an error, and that nobody has written.
std::optional<InputError> error_as_answer(const History& history) {
  std::set<ValueId> written;
  for (const OpId op : all_operations(history)) written.insert(history.kind(op) == Kind::read ? history.initial(history.key(op)) : history.value(op));
  for (const OpId op : all_operations(history)) {
    if (history.object() != Object::register_ || history.status(op) != Status::ok || written.contains(history.value(op))) continue;
    const Value answer = history.value_at(history.value(op));
    if (answer.as_string() == nullptr || !(names::hints_at_error(*answer.as_string()) || names::says_not_found(*answer.as_string()))) continue;
    return InputError{history.line(op), "found the result " + answer.to_json() + ", which no operation writes and which looks like an error message rather than a value. "
                                        "If each line is one step of a sequence, number the lines (\"1.\", \"2.\" and so on)"};
  }
  return std::nullopt;
}

/// Whether a valid diagram is more likely a list of steps: nothing is written as W(x)1, or indented by tabs, or declared untimed,
/// and no read returns what only a later line writes.
bool LectureReader::may_be_steps(std::string_view text) const {
  for (std::size_t at = text.find(')'); at != std::string_view::npos && at + 1 < text.size(); at = text.find(')', at + 1)) {
    if (std::isalnum(static_cast<unsigned char>(text[at + 1])) != 0) return false;  // Write(x)1
  }
  std::set<Value> written, read_early;
  for (const lecture::Entry& entry : diagram_.entries) {
    const lecture::SpelledOperation& operation = entry.operations.front();
    const bool reads = lecture::operand_of(operation.kind) == lecture::Operand::result;
    if (!reads && read_early.contains(operation.value.value)) return false;
    if (!written.contains(operation.value.value)) (reads ? read_early : written).insert(operation.value.value);
  }
  const auto drawn = [&](const lecture::Entry& entry) { return entry.operations.front().plain || entry.tabs != diagram_.entries.front().tabs; };
  return std::none_of(diagram_.entries.begin(), diagram_.entries.end(), drawn) &&
         std::find(seen_headers_.begin(), seen_headers_.end(), "untimed") == seen_headers_.end();
}

HistoryOrErrors LectureReader::read_diagram_or_steps(std::string_view text) {
  HistoryOrErrors history = read(text);
  if (!lecture::lists_steps(history ? text.substr(0, kBeginningBytes) : text)) return history;
  const auto share_a_line = [](const lecture::Entry& a, const lecture::Entry& b) { return a.line == b.line; };
  const bool one_a_line = std::adjacent_find(diagram_.entries.begin(), diagram_.entries.end(), share_a_line) == diagram_.entries.end();
  if (call_lines_.empty() && one_a_line && (!history || may_be_steps(text)) && diagram_.other_reading != "steps-or-diagram") {
    std::vector<OperationPlace> places;
    LectureReader reader(options_, places_ != nullptr ? &places : nullptr);
    reader.steps_.emplace(reader.diagram_, reader.builder_.header());
    reader.diagram_.other_reading = diagram_.other_reading;
    if (history) {
      reader.diagram_.ambiguities.push_back({"steps-or-diagram", "found one line for each client, which may be steps in order or concurrent operations",
                                             "For steps, number the lines (\"1.\", \"2.\"). To show overlap, draw bars such as \"A: |--put x 1--|\""});
      add_note(reader.diagram_, {"steps-or-diagram",
                                 "each line was read as a step that ends before the next line begins; if the operations are "
                                 "concurrent, draw them as in \"A: W(x)1\" or \"A: |--put x 1--|\"",
                                 "the lines were read as sequential steps; to show overlap, write \"A: |--put x 1--|\""});
    }
    if (HistoryOrErrors steps = reader.read(text); steps || !history) {
      if (places_ != nullptr) *places_ = std::move(places);
      diagram_.ambiguities = std::move(reader.diagram_.ambiguities);
      return steps;
    }
  }
  if (const std::optional<InputError> error = history ? error_as_answer(*history) : std::nullopt) return refused({*error}, options_.errors_max);
  return history;
}

/// Reads the text again with each ambiguity resolved the other way, and returns a question if that changes a verdict.
std::optional<InputError> LectureReader::deciding_ambiguity(std::string_view text, const History& history) const {
  for (const lecture::Diagram::Ambiguity& ambiguity : diagram_.ambiguities) {
    LectureReader reader(options_);
    reader.diagram_.other_reading = ambiguity.code;
    const HistoryOrErrors other = reader.read_diagram_or_steps(text);
    if (other && verdicts_differ(history, *other, *options_.asked))
      return InputError{0, ambiguity.question + ", and the verdict depends on it." + std::string(kChoiceBegin) + ambiguity.advice};
  }
  return std::nullopt;
}

void LectureReader::read_step(std::string_view line) {
  if (std::string wrong = steps_->add(line, line_number_); !wrong.empty()) fail(wrong + advice_on_schedules(line, diagram_));
  if (!in_operations_ && !diagram_.entries.empty()) finish_headers();
}

void LectureReader::finish_steps() {
  diagram_.object_fixed = is_object_fixed();
  errors_ = steps_->finish();
  if (builder_.timed()) builder_.header().order_for_times = "each line is one step";
  const auto by_transaction = [](const lecture::Entry& entry) { return is_transaction_name(entry.process); };
  if (std::any_of(diagram_.entries.begin(), diagram_.entries.end(), by_transaction))
    add_reader_note(diagram_, "names such as T1 were read as clients; if they are transactions, write them as in \"r1(x)0 w2(x)1 c1 c2\"");
}

void LectureReader::read_line(std::string_view line) {
  if (const auto invalid = first_invalid_utf8(line)) {
    return fail("column " + std::to_string(column_of(line, *invalid)) + ": found a byte that is not UTF-8; expected text in UTF-8");
  }
  const std::string_view content = trimmed(line);
  if (content.empty()) return;
  if (content.front() == '#') return read_comment(content);
  line = line.substr(0, static_cast<std::size_t>(content.data() + content.size() - line.data()));
  if (const std::optional<std::string> initial = initial_sentence(content)) {
    diagram_.plain = false;
    return read_header("initial", *initial);
  }
  if (steps_) return read_step(line);
  if (object_known_) call_lines_.empty() ? read_row(line) : read_call_line(line);
}

/// Where calls and answers have lines of their own, the lines are the time.
void LectureReader::read_call_line(std::string_view line) {
  const auto call = call_lines_.find(line_number_);
  if (call != call_lines_.end() && call->second.row.empty()) return;
  const std::size_t entries = diagram_.entries.size(), errors = errors_.size();
  read_row(call == call_lines_.end() ? line : call->second.row);
  diagram_.plain = false;
  if (call != call_lines_.end() && diagram_.entries.size() == entries + 1) {
    diagram_.entries.back().call = static_cast<Time>(line_number_);
    diagram_.entries.back().response = static_cast<Time>(call->second.answered_in);
  } else if (call != call_lines_.end() || diagram_.entries.size() != entries || errors_.size() != errors) {
    errors_.resize(errors);
    fail("found \"" + shortened(trimmed(line), 40) + "\"; expected a call such as \"P: x.write(4)\", or the response to a pending call, such as \"P: x:void\"");
  }
}

void LectureReader::read_comment(std::string_view line) {
  static constexpr std::string_view kHeaders[] = {"name", "object", "initial", "expect", "staleness"};
  line.remove_prefix(1);
  const std::string_view content = trimmed(line);
  if (content == "untimed") return read_header("untimed", {});
  if (equal_but_for_case(content, "untimed") && read_capital_header("untimed", {})) return;
  const std::string_view written = content.substr(0, content.find(':'));
  for (const std::string_view name : kHeaders) {
    if (written.size() == content.size() || !equal_but_for_case(written, name)) continue;
    const std::string_view value = trimmed(content.substr(name.size() + 1));
    if (written == name) return read_header(name, value);
    if (read_capital_header(name, value)) return;
  }
  if (!line.empty() && line.front() == ' ') line.remove_prefix(1);
  std::string& about = builder_.header().about;
  if (!about.empty()) about += '\n';
  about += lecture::read_header_text(line);
}

/// "# Initial: 5" is a header for whoever wrote it, "# Initial: nobody had written" is a description: false, and nothing was read.
bool LectureReader::read_capital_header(std::string_view name, std::string_view content) {
  const std::size_t errors_before = errors_.size(), headers_before = seen_headers_.size();
  const bool known_before = object_known_;
  Header before = builder_.header();
  read_header(name, content);
  if (errors_.size() == errors_before) return true;
  errors_.resize(errors_before);
  seen_headers_.resize(headers_before);
  builder_.header() = std::move(before);
  object_known_ = known_before;
  return false;
}

void LectureReader::read_header(std::string_view name, std::string_view content) {
  const std::string shown = name == "untimed" ? "\"# untimed\"" : "\"# " + std::string(name) + ":\"";
  if (in_operations_) return fail("found the header " + shown + " below operations; expected it above the operations");
  if (name != "expect") {
    if (std::find(seen_headers_.begin(), seen_headers_.end(), name) != seen_headers_.end()) {
      return fail("found the header " + shown + " again; expected it once");
    }
    seen_headers_.emplace_back(name);
  }
  if (name == "name") {
    builder_.header().name = lecture::read_header_text(content);
  } else if (name == "untimed") {
    builder_.set_timed(false);
  } else if (name == "initial") {
    read_initial(content);
  } else if (name == "expect") {
    read_expect(content);
  } else if (name == "staleness") {
    read_staleness(content);
  } else if (const auto object = object_named(content)) {
    builder_.header().object = *object;
  } else {
    object_known_ = false;
    fail("found the object \"" + std::string(content) + "\"; expected register, counter, set, queue, stack, list, mutex or text; for another object, use the native format and pass --object (docs/objects.md)");
  }
}

/// A value for every key, or KEY=VALUE for one; any number of these.
void LectureReader::read_initial(std::string_view content) {
  initial_line_ = line_number_;
  Cursor cursor(content);
  bool for_all = false;
  const auto wrong = [&](const std::string& message) { fail("in \"# initial:\": " + message); };
  if (cursor.at_end()) return wrong("found nothing; expected a value, or KEY=VALUE");
  while (!cursor.at_end()) {
    auto first = read_value(cursor);
    if (!first) return wrong(first.error());
    if (cursor.take('=')) {
      const Value& key = *first;
      if (!key.as_int() && !key.as_string()) return wrong("found the key " + shortened(key.to_json(), 40) + "; expected an integer or a string");
      auto value = read_value(cursor);
      if (!value) return wrong(value.error());
      const std::string name = key.as_string() ? *key.as_string() : key.to_json();
      if (!builder_.header().initial_of.emplace(name, std::move(*value)).second) return wrong("found the key " + shortened(name, 40) + " again; expected it once");
    } else if (for_all) {
      return wrong("found a second value; expected a single value that applies to all keys, or KEY=VALUE pairs");
    } else {
      builder_.header().initial = std::move(*first);
      for_all = true;
    }
    if (!cursor.at_end() && cursor.peek() != ' ') return wrong("found " + found_at(cursor) + "; expected a space");
    cursor.skip_blanks();
  }
  initial_given_ = for_all;
}

void LectureReader::read_expect(std::string_view content) {
  while (!content.empty()) {
    const std::string_view token = content.substr(0, content.find(' '));
    content = trimmed(content.substr(token.size()));
    const std::size_t equals = std::min(token.find('='), token.size());
    const std::string model(token.substr(0, equals));
    const std::string_view verdict = equals < token.size() ? token.substr(equals + 1) : std::string_view();
    const auto wrong = [&](const std::string& message) { fail("in \"# expect:\": " + message); };
    const bool holds = equal_but_for_case(verdict, "yes") || equal_but_for_case(verdict, "true");
    if (!holds && !equal_but_for_case(verdict, "no") && !equal_but_for_case(verdict, "false")) {
      wrong("found \"" + shortened(token, 40) + "\"; expected MODEL=yes or MODEL=no");
      continue;
    }
    if (model_named(model) == nullptr) {
      std::string known;
      for (const Model* m : catalogue()) known += (known.empty() ? "" : ", ") + std::string(m->id);
      wrong("found the model \"" + shortened(model, 40) + "\"; expected one of " + known);
      continue;
    }
    auto& expect = builder_.header().expect;
    if (std::any_of(expect.begin(), expect.end(), [&](const auto& e) { return e.first == model; })) {
      wrong("found the model \"" + shortened(model, 40) + "\" again; expected it once");
      continue;
    }
    expect.emplace_back(model, holds);
  }
}

void LectureReader::read_staleness(std::string_view content) {
  const Result<Duration, std::string> bound = duration_of(content);
  if (!bound || bound->in_seconds || bound->exponent != 0 || bound->digits == kNever) {
    return fail("in \"# staleness:\": found \"" + shortened(content, 40) + "\"; expected a number of columns");
  }
  builder_.header().staleness = bound->digits;
}

void LectureReader::finish_headers() {
  in_operations_ = true;
  Header& header = builder_.header();
  if (options_.initial) {
    header.initial = *options_.initial;
    header.initial_of.clear();
    initial_given_ = true;
  }
  if (!object_known_) return;
  const auto check = [&](const Value& initial) {
    const std::string wrong = native::wrong_as_initial(header.object, initial);
    if (wrong.empty()) return;
    errors_.push_back(options_.initial ? InputError{0, "the requested initial value " + wrong}
                                       : InputError{initial_line_, "the value in \"# initial:\" " + wrong});
  };
  check(header.initial);
  for (const auto& [key, initial] : header.initial_of) check(initial);
}

void LectureReader::read_row(std::string_view line) {
  if (!in_operations_) {
    diagram_.object = builder_.header().object;
    diagram_.object_fixed = is_object_fixed();
  }
  std::vector<std::string> errors = lecture::read_row(line, line_number_, diagram_, options_.errors_max);
  if (!in_operations_ && (!errors.empty() || !diagram_.processes.empty())) finish_headers();  // headers may follow a fence or a rule
  for (std::string& error : errors) {
    if (!std::exchange(example_shown_, true)) {
      error += "; a correct line looks like \"" + example_line(diagram_.object) + '"' + advice_on_schedules(line, diagram_);
      if (line.ends_with("()") && line.find('.') != std::string_view::npos) error += "; a response on its own line looks like \"P: x:4\" or \"P: x:void\"";
    }
    fail(std::move(error));
  }
}

/// Checks the operations whose parentheses contain a value instead of a key, such as write(1) and enq(a).
void LectureReader::settle_keyless() {
  auto& entries = diagram_.entries;
  const auto keyless = std::find_if(entries.begin(), entries.end(), [](const lecture::Entry& entry) { return entry.operations.front().keyless; });
  if (keyless == entries.end()) return;
  const auto reject = [&](const lecture::Entry& entry, const std::string& why) {
    errors_.push_back({entry.line, "column " + std::to_string(entry.in_file.begin) + ": found an operation whose only argument is " +
                                       shortened(lecture::text_of(entry.operations.front().value.value), 40) + why +
                                       "; expected a key and a value, as in \"" + example_line(diagram_.object) + '"'});
  };
  std::set<Value> inserted;
  for (lecture::Entry& entry : entries) {
    lecture::SpelledOperation& operation = entry.operations.front();
    if (operation.value.form == lecture::SpelledValue::Form::dash && operation.key.as_int() != nullptr && entry.trail.begin != 0)  // read(1)----
      operation.value = {lecture::SpelledValue::Form::literal, std::exchange(operation.key, Value())};
    if (!operation.key.is_null()) return reject(*keyless, ", but other operations have a key");
    if (lecture::operand_of(operation.kind) != lecture::Operand::result) inserted.insert(operation.value.value);
  }
  for (const lecture::Entry& entry : entries) {
    const lecture::SpelledOperation& operation = entry.operations.front();
    const bool word = operation.value.form == lecture::SpelledValue::Form::literal && operation.value.value.as_string() != nullptr;
    if (operation.keyless && word && !inserted.contains(operation.value.value)) return reject(entry, ", which may be a key because no operation writes or inserts it");
  }
}

/// Rejects read() beside write(x, 1), because the read would go to a key of its own. In Clio's own notation, R()1 and W()1 may use such a
/// key, unless a diagram without headers writes a value only with a key and reads it only without one, or the reverse.
void LectureReader::reject_missing_keys() {
  const lecture::Entry* without_key = nullptr;
  bool plain = true;
  std::set<std::pair<bool, bool>> uses;  // whether an operation has a key, and whether it returns a value
  std::set<Value> with_key, keyless;
  for (const lecture::Entry& entry : diagram_.entries) {
    for (const lecture::SpelledOperation& operation : entry.operations) {
      uses.emplace(!operation.key.is_null(), lecture::operand_of(operation.kind) == lecture::Operand::result);
      if (!operation.value.value.is_null()) (operation.key.is_null() ? keyless : with_key).insert(operation.value.value);
      if (!operation.key.is_null()) continue;
      if (without_key == nullptr) without_key = &entry;
      plain = plain && operation.plain;
    }
  }
  if (without_key == nullptr || !uses.rbegin()->first) return;
  const bool reads_miss_updates = uses.size() == 2 && uses.begin()->second != uses.rbegin()->second;
  const bool shares_a_value = std::ranges::any_of(keyless, [&](const Value& value) { return with_key.contains(value); });
  if (plain && !(reads_miss_updates && shares_a_value && seen_headers_.empty())) return;
  errors_.push_back({without_key->line, "column " + std::to_string(without_key->in_file.begin) +
                                            ": found an operation without a key, but other operations have one; expected a key in every operation, or in none"});
}

void LectureReader::finish_diagram() {
  settle_keyless();
  if (errors_.empty()) reject_missing_keys();
  Header& header = builder_.header();
  if (!diagram_.entries.empty()) header.object = diagram_.object;
  header.notes = std::move(diagram_.notes);
  initial_spelling_ = lecture::resolve_initial_values(diagram_, header, initial_given_);
  if (builder_.timed()) {
    const lecture::Timing by_lines{.columns = false, .note = steps_ ? "" : "real time was inferred from the order of the calls and responses"};
    const lecture::Timing timing = call_lines_.empty() && !steps_ ? lecture::assign_times(diagram_) : by_lines;
    builder_.set_timed(timing.timed);
    if (!timing.note.empty()) add_reader_note(header, timing.note);
    if (!timing.ambiguity.text.empty()) {
      add_note(header, timing.ambiguity);
      diagram_.ambiguities.push_back({timing.ambiguity.code, "found dashes after an operation, which may be its duration or only a drawn line",
                                      "Replace them with spaces for idle time, or draw a duration as a bar: |--W(x)1--|"});
    }
    if (timing.by_text && header.object == Object::register_ && !diagram_.program) add_reader_note(header, "the subscripts were read as process numbers; if they are transaction numbers, pass --format schedule");
    if (header.staleness && !timing.columns) errors_.push_back({0, "\"# staleness:\" is measured in columns, but the columns of this diagram do not represent time"});
  }
  for (const Value& process : diagram_.processes) (void)builder_.process(process);
  for (const lecture::Entry& entry : diagram_.entries) add(entry);
}

void LectureReader::add(const lecture::Entry& entry) {
  std::vector<Operation> operations;
  for (const lecture::SpelledOperation& spelled : entry.operations) {
    if (spelled.open) open_reads_.push_back(id_at<OpId>(builder_.size() + operations.size()));
    Operation& operation = operations.emplace_back();
    operation.kind = spelled.kind;
    operation.status = entry.status;
    operation.success = spelled.success;
    operation.final = spelled.final || (spelled.kind == Kind::read && (entry.process == Value("final") || entry.process == Value("Final")));
    operation.process = builder_.process(entry.process);
    operation.key = builder_.key(spelled.key);
    operation.expected = builder_.value(spelled.expected.value);
    operation.value = builder_.value(spelled.value.value);
    operation.call = entry.call;
    operation.response = entry.status == Status::unknown ? kNever : entry.response;
    operation.line = static_cast<std::uint32_t>(std::min<std::size_t>(entry.line, std::numeric_limits<std::uint32_t>::max()));
    if (places_ != nullptr) places_->push_back({entry.line, entry.transaction ? spelled.columns : entry.in_file, spelled.value_columns, entry.in_file});
  }
  // Among bars, the brackets around a single operation are a bar too.
  if (entry.transaction && !(diagram_.bars && operations.size() == 1)) return builder_.add_transaction(operations);
  builder_.add(operations.front());
}

Result<lecture::Program, std::vector<InputError>> LectureReader::read_program(std::string_view text) {
  diagram_.program = true;
  HistoryOrErrors history = read(text);
  if (!history) return Unexpected(std::move(history).error());
  return lecture::Program{*std::move(history), std::move(open_reads_), std::move(initial_spelling_)};
}

/// NAME ':' LETTER '(', perhaps with the bracket of a transaction.
bool begins_classically(std::string_view line) {
  Cursor cursor(line);
  const auto name = read_value(cursor);
  if (!name || (!name->as_int() && !name->as_string())) return false;
  cursor.skip_blanks();
  if (!cursor.take(':')) return false;
  cursor.skip_blanks();
  cursor.take('[');
  return cursor.peek() >= 'A' && cursor.peek() <= 'Z' && cursor.peek(1) == '(';
}

std::string_view take_trimmed_line(std::string_view& text) {
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  const std::size_t end = std::min(text.find('\n'), text.size());
  const std::string_view line = trimmed(text.substr(0, end));
  text.remove_prefix(std::min(end + 1, text.size()));
  return line;
}

}  // namespace

HistoryOrErrors read_lecture(std::string_view text, const ReadOptions& options) {
  LectureReader reader(options);
  HistoryOrErrors history = reader.read_diagram_or_steps(text);
  if (const auto question = history && options.asked ? reader.deciding_ambiguity(text, *history) : std::nullopt) return Unexpected(std::vector{*question});
  if (history) return history;
  std::vector<InputError> errors = std::move(history).error();
  std::string_view line;
  for (std::size_t number = 0; number < errors.front().line; ++number) line = take_trimmed_line(text);
  if (line.starts_with("Final") || line.starts_with("final"))
    errors.front().message += std::string(kChoiceBegin) + R"(To mark a final read, name its client, as in "A: get x -> 1 :final" or "P1: R(x)1:final")";
  return Unexpected(std::move(errors));
}
HistoryOrErrors read_lecture(std::string_view text, const ReadOptions& options, std::vector<OperationPlace>& places) {
  places.clear();
  return LectureReader(options, &places).read_diagram_or_steps(text);
}

Result<lecture::Program, std::vector<InputError>> lecture::read_program(std::string_view text, const ReadOptions& options) {
  return LectureReader(options).read_program(text);
}

bool lecture::is_plain_lecture(std::string_view text) {
  const ReadOptions options;
  LectureReader reader(options);
  return reader.read(text) && reader.plain();
}

bool lecture::resembles_lecture(std::string_view beginning) {
  if (lists_steps(beginning)) return true;
  constexpr int kLines = 4;
  Diagram diagram{.program = true, .keyless_words = has_keyless_read(beginning)};
  for (int lines = 0; lines < kLines && !beginning.empty() && diagram.entries.empty();) {
    const std::string_view line = take_trimmed_line(beginning);
    if (first_invalid_utf8(line)) return false;
    if (!line.empty() && line.front() != '#' && !lecture::read_row(line, 0, diagram, 1).empty()) ++lines;
  }
  return diagram.entries.empty() ? diagram.nameless || has_columns_of_transactions(diagram.heads) : !diagram.entries.front().operations.front().spaced;
}

bool recognises_lecture(std::string_view beginning) {
  bool has_header = false;
  lecture::Diagram diagram{.program = true};
  while (!beginning.empty()) {
    const std::string_view line = take_trimmed_line(beginning);
    if (line.empty()) continue;
    if (line.front() == '#') {
      const std::string_view content = trimmed(line.substr(1));
      for (const std::string_view header : {"name:", "object:", "initial:", "expect:", "staleness:"}) has_header |= content.substr(0, header.size()) == header;
      continue;
    }
    // The first process that did something decides. Other spellings than Clio's own could be a log, so their whole line must be right.
    if (first_invalid_utf8(line)) return false;
    if (begins_classically(line)) return true;
    if (initial_sentence(line)) continue;
    if (!lecture::read_row(line, 0, diagram, 1).empty()) return false;
    if (!diagram.entries.empty()) return !diagram.entries.front().operations.front().spaced || line.find(':') != std::string_view::npos;
  }
  return has_header && diagram.plain;
}

}  // namespace clio
