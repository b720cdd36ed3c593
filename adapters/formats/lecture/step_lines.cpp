// A step is one line:
//
//     [BULLET | NUMBER] CLIENT [":"] ["final"] [KEY "."] NAME ARGUMENT... [ARROW ANSWER] [":final"]
//
// The grammar differs from a diagram's (spelling.cpp), because a report is closer to prose: "nil!" is no failed read, and "error" is no
// value. Every word of a step must have a meaning, or the step is refused.
//
// Tested by tests/adapters/step_lines_test.cpp.
#include "adapters/formats/lecture/step_lines.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "adapters/formats/lecture/marks.hpp"
#include "adapters/names/hints.hpp"
#include "base/text/look_alike.hpp"
#include "base/text/plain_text.hpp"
#include "base/text/utf8.hpp"
#include "checker/history/initial_spelling.hpp"

namespace clio::lecture {
namespace {

constexpr std::size_t kStepQuotedMax = 40;  // characters
constexpr const char* kStepForm = R"(a client and one step such as "A: put x 1" or "B: get x -> 1", with # before any comment)";
constexpr const char* kStepOutcomes = R"("-> timeout" if the outcome is unknown, or "-> no effect" if the operation failed)";

std::string step_error(std::string_view found, const std::string& expected) {
  return "found '" + shortened(found, kStepQuotedMax) + "'; expected " + expected;
}

std::string unquoted(const Value& value) { return value.as_string() != nullptr ? *value.as_string() : value.to_json(); }

bool is_one_of(std::string_view text, std::initializer_list<std::string_view> phrases) {
  return std::ranges::any_of(phrases, [&](std::string_view phrase) { return equal_but_for_case(text, phrase); });
}

bool says_unknown(std::string_view text) { return is_one_of(text, {"timeout", "timed out", "times out", "no answer", "unknown", "?"}); }

/// The line without markup, tabs, its comment and its final punctuation. Empty for a fence or a rule.
std::string step_text(std::string_view line) {
  if (trimmed(line).starts_with("```")) return {};
  std::string text = " " + std::string(BareLine(line).text());
  bool quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"' && text[at - 1] != '\\') quoted = !quoted;
    if (!quoted && text[at] == '\t') text[at] = ' ';
    if (!quoted && (text.compare(at, 2, " #") == 0 || text.compare(at, 3, " //") == 0)) text.resize(at);
  }
  text.resize(text.find_last_not_of(" \r.,;") + 1);
  return text.find_first_not_of(" -=~") == std::string::npos ? std::string() : text.substr(1);
}

/// A word, which may have dashes and colons inside, as "user:1" has.
std::string_view take_step_word(Cursor& cursor) {
  const Cursor begin = cursor;
  for (Cursor at = cursor; continues_word(next_character(at)) && !is_drawn(next_character(at));) {
    at.advance();
    cursor = at;
    if (!at.rest().starts_with(kFinalMark) && at.rest() != ":no") take_any(at, {"-", ":"});
  }
  return text_between(begin, cursor);
}

std::string_view take_step_name(Cursor& cursor) {
  const Cursor begin = cursor;
  while (starts_word(next_character(cursor)) || cursor.at_digit() || (cursor.peek() == '-' && cursor.peek(1) != '>')) cursor.advance();
  return text_between(begin, cursor);
}

/// "1.", "1)", "(1)", "[1]" or "Step 1:". "1" and "1:" count only before a client with a colon.
std::optional<std::int64_t> take_step_number(Cursor& cursor) {
  Cursor at = cursor;
  const bool named = take_word(at, {"step"});
  take_any(at, {" ", "(", "["});
  Cursor digits(take_step_name(at));
  const Result<Value, std::string> number = read_value(digits);
  const bool may_be_client = !named && (at.peek() == ':' || at.peek() == ' ');
  if (!number || number->as_int() == nullptr || !digits.at_end() || !take_any(at, {". ", ") ", "] ", ": ", " "})) return std::nullopt;
  if (may_be_client && !at.rest().contains(": ")) return std::nullopt;
  cursor = at;
  return *number->as_int();
}

/// "Alice:" or "client 2". Without a colon, only a name such as "A" or "c1" differs from a word of a sentence.
std::string_view take_step_client(Cursor& cursor) {
  const Cursor begin = cursor;
  const bool role = take_word(cursor, {"client", "process", "thread", "session", "node", "user", "worker"}) && cursor.take(' ');
  take_step_name(cursor);
  const std::string_view name = trimmed(text_between(begin, cursor));
  const bool short_name = is_ascii_letter(begin.peek()) && (name.size() == 1 || is_digit(name.back()));
  if (take_any(cursor, {":", " :"}) || role || short_name) return name;
  cursor = begin;
  return {};
}

/// A step up to the name of its operation. Borrows the line.
struct StepHead {
  std::optional<std::int64_t> number;
  std::string_view client, key, name;
  std::optional<Kind> kind;
  std::size_t column = 0, gap = 0;  ///< where the operation begins, and the spaces before it
  bool final = false;
  bool dotted = false;  ///< a dot joins the client to the operation, as in x.write(4)
};

StepHead take_step_head(Cursor& cursor, Object object) {
  StepHead head;
  cursor.skip_blanks();
  take_any(cursor, {"- ", "* ", "+ ", "• ", "> "});
  head.number = take_step_number(cursor);
  cursor.skip_blanks();
  head.client = take_step_client(cursor);
  const std::size_t behind_client = cursor.column();
  cursor.skip_blanks();
  head.column = cursor.column();
  head.gap = head.column - behind_client;
  head.dotted = cursor.peek() == '.' && head.client.data() + head.client.size() == cursor.rest().data() && !head.client.contains(' ');
  head.final = take_any(cursor, {"final ", "Final "});
  head.name = take_step_name(cursor);
  if (cursor.take('.')) head.key = std::exchange(head.name, take_step_name(cursor));
  head.kind = head.name.size() == 1 ? kind_spelled(head.name, object) : kind_of_word(head.name);
  if (!head.kind && head.name.ends_with('s')) head.kind = kind_of_word(head.name.substr(0, head.name.size() - 1));
  return head;
}

std::optional<SpelledValue> take_step_value(Cursor& cursor) {
  using Form = SpelledValue::Form;
  Cursor at = cursor;
  if (cursor.at_digit() || take_any(at, {"\"", "[", "-"})) {
    at = cursor;
    Result<Value, std::string> value = read_value(at);
    if (!value || continues_word(next_character(at)) || (at.peek() == '-' && at.at_digit(1))) return std::nullopt;
    cursor = at;
    return SpelledValue{Form::literal, *std::move(value)};
  }
  const std::string word(take_step_word(at));
  const bool quoted = word.size() > 1 && word.front() == '\'' && word.back() == '\'';
  if (word.empty() || (word.front() == '\'' && !quoted)) return std::nullopt;
  cursor = at;
  if (quoted) return SpelledValue{Form::literal, word.substr(1, word.size() - 2)};
  if (word == "null" || is_nil_word(word)) return SpelledValue{Form::nil, Value()};
  return SpelledValue{Form::literal, word == "true" || word == "false" ? Value(word == "true") : Value(word), true};
}

/// "x 1", "x = 1", "(x, 1)" or "(x)1". Leaves the cursor at the answer. Nothing if a parenthesis stays open.
std::optional<std::vector<SpelledValue>> take_step_arguments(Cursor& cursor) {
  std::vector<SpelledValue> arguments;
  bool open = take_any(cursor, {"(", " ("});
  while (true) {
    cursor.skip_blanks();
    if (open && cursor.take(')')) {
      open = false;
    } else if (take_arrow(cursor) || take_word(cursor, {"returns", "returned", "gets", "got"}) || says_unknown(cursor.rest())) {
      break;
    } else if (std::optional<SpelledValue> value = take_step_value(cursor)) {
      arguments.push_back(*std::move(value));
    } else if (!take_any(cursor, {",", "=", ":=", ": "})) {
      break;
    }
  }
  return open ? std::nullopt : std::optional(std::move(arguments));
}

/// Reads what follows the arguments. A read's result becomes one more argument. Returns what is wrong, or an empty string.
std::string read_step_answer(std::string_view answer, Entry& entry, std::vector<SpelledValue>& arguments) {
  SpelledOperation& operation = entry.operations.front();
  if ((answer.starts_with('(') && answer.ends_with(')')) || answer == "<nil>") answer = answer.substr(1, answer.size() - 2);
  if (says_unknown(answer)) entry.status = Status::unknown;
  if (is_one_of(answer, {"no effect"})) entry.status = Status::fail;
  Cursor cursor(is_one_of(answer, {"not found"}) ? "nil" : answer);
  if (operand_of(operation.kind) == Operand::result) {
    const std::optional<SpelledValue> result = take_step_value(cursor);
    if (entry.status != Status::ok) {
      arguments.emplace_back();
    } else if (answer == "-") {
      arguments.push_back({SpelledValue::Form::dash, Value()});
    } else if (!cursor.at_end()) {
      return step_error(answer, "a single value (with # before any comment), " + std::string(kStepOutcomes));
    } else if (result) {
      arguments.push_back(result->bare && says_empty(operation.kind, result->value) ? SpelledValue{SpelledValue::Form::nil, result->value}
                                                                                    : *result);
    } else if (arguments.empty() || (arguments.size() == 1 && arguments.front().value.as_int() == nullptr)) {
      return R"(found a step without its result; expected "-> VALUE" on the same line, )" + std::string(kStepOutcomes);
    }
    return {};
  }
  if (entry.status != Status::ok) return {};
  const bool asks = operation.kind == Kind::cas || operation.kind == Kind::contains;
  operation.success = !is_one_of(answer, {"false", "no"});
  if (asks && is_one_of(answer, {"true", "yes", "false", "no"})) return {};
  take_acknowledgement(cursor);
  if (cursor.at_end() && operation.kind != Kind::contains && !(asks && answer == "\"\"")) return {};
  return step_error(answer, (asks ? R"("-> true", "-> false", )" : R"("-> OK", )") + (kStepOutcomes + advice_on_answer(operation.kind)));
}

/// False if the operation takes other arguments. The key may be left out.
bool assign_step_arguments(std::vector<SpelledValue> arguments, SpelledOperation& operation) {
  const Operand operand = operand_of(operation.kind);
  const std::size_t values = operand == Operand::none ? 0 : operand == Operand::expected_and_new ? 2 : 1;
  if (operand == Operand::given && arguments.size() == values + 2 && is_one_of(unquoted(arguments.back().value), {"ok"}))
    arguments.pop_back();
  if (arguments.size() != values && arguments.size() != values + 1) return false;
  if (values > 0) operation.value = arguments.back();
  if (values > 1) operation.expected = arguments[arguments.size() - 2];
  if (arguments.size() == values) return true;
  operation.key = arguments.front().value;
  return operation.key.as_int() != nullptr || operation.key.as_string() != nullptr;
}

/// The first object that has all the operations.
Object object_of_steps(const std::vector<Entry>& entries) {
  const bool arrays = std::ranges::any_of(entries, [](const Entry& e) { return e.operations.front().value.value.as_array(); });
  for (const Object object : {Object::register_, Object::queue, Object::stack, Object::mutex, arrays ? Object::list : Object::text,
                              arrays ? Object::set : Object::counter, Object::set}) {
    const auto fits = [&](const Entry& entry) { return letter_of(object, entry.operations.front().kind).has_value(); };
    if (std::ranges::all_of(entries, fits)) return object;
  }
  return Object::register_;
}

/// Removes a mark such as ":final" from the end of a step. Returns true if there was one.
bool remove_final_mark(std::string& text) {
  for (const std::string_view mark : {kFinalMark, std::string_view(" (final)"), std::string_view(" (final read)")}) {
    if (!text.ends_with(mark)) continue;
    text.resize(text.size() - mark.size());
    return true;
  }
  return false;
}

struct DottedNames {
  bool are_objects;
  bool is_clear;  ///< the spelling of the names and the results of the reads leave little doubt
};

/// Whether the names in steps such as x.write(4) are objects rather than clients. Every read must return the initial value or what was
/// written under its own name. Clients can do that too, so unless the names are the usual ones of objects, each must also read, and
/// only values that no other name writes.
DottedNames dotted_names(const std::vector<Entry>& entries, const Header& header, Object object) {
  std::map<Value, std::set<Value>> writers;  // by value
  std::map<Value, Value> totals;             // by name: the sum of a counter, or the whole text
  std::set<Value> names, readers;
  bool exclusive = true, reads_others = false;
  for (const Entry& entry : entries) {
    const SpelledOperation& operation = entry.operations.front();
    const Value& value = operation.value.value;
    names.insert(entry.process);
    if (operand_of(operation.kind) == Operand::given || operation.kind == Kind::cas) {
      Value& total = totals[entry.process];
      if (object == Object::counter && total.as_int() != nullptr && value.as_int() != nullptr) {
        total = static_cast<std::int64_t>(static_cast<std::uint64_t>(*total.as_int()) + static_cast<std::uint64_t>(*value.as_int()));
      } else {
        total =
            object == Object::text && operation.kind == Kind::append && !total.is_null() ? Value(unquoted(total) + unquoted(value)) : value;
      }
      writers[total].insert(entry.process);
    }
    if (operand_of(operation.kind) != Operand::result || entry.status != Status::ok) continue;
    readers.insert(entry.process);
    for (const Value& part : value.as_array() != nullptr && object != Object::register_ ? *value.as_array() : Value::Array(1, value)) {
      const bool own = writers[part].contains(entry.process);
      if (!own && !part.is_null() && part != Value(0) && part != header.initial) reads_others = true;
      exclusive = exclusive && own && writers[part].size() == 1;
    }
  }
  const auto is_usual = [](const Value& name) {
    const std::string text = unquoted(name);
    return std::string_view("xyzXYZq").contains(text.front()) && (text.size() == 1 || is_digit(text[1]));
  };
  const auto may_be_a_client = [](const Value& name) {  // A, Ann, node1
    const std::string text = unquoted(name);
    return (text.front() >= 'A' && text.front() <= 'Z') || (is_digit(text.back()) && !text.starts_with("reg"));
  };
  const bool are_usual = std::ranges::all_of(names, is_usual);
  const bool may_be_clients = !are_usual && std::ranges::all_of(names, may_be_a_client);
  const bool are_words = std::ranges::all_of(names, [](const Value& name) { return unquoted(name).size() > 2; });
  if (reads_others || (may_be_clients && are_words)) return {.are_objects = false, .is_clear = may_be_clients};
  if (are_usual) return {.are_objects = true, .is_clear = true};
  return {.are_objects = exclusive && readers == names && std::ranges::none_of(names, may_be_a_client), .is_clear = false};
}

/// Tells the values that were written from words such as "ErrNoKey".
class WrittenInSteps {
 public:
  void add(const Value& value) {
    const std::string text = unquoted(value);
    values_.insert(value);
    looks_.insert(look_of(text));
    letters_.insert(text.begin(), text.end());
  }

  /// Why a result may not be meant as this value, or an empty string.
  [[nodiscard]] std::string doubt_about(const SpelledValue& result, Object object) const {
    const std::string text = unquoted(result.value);
    if (values_.contains(result.value) || (text.empty() && object == Object::text)) return {};
    if (text.empty())
      return R"(found the result "" (an empty string), which no step writes; write "-> nil" if the operation found no value)";
    const bool similar = looks_.contains(look_of(text));
    if (similar && text.find_first_not_of("-.0123456789") == std::string::npos)
      return step_error(result.value.to_json(), "the same spelling of this number in every step: always with quotes, or always without");
    const bool joined = object == Object::text && std::ranges::all_of(text, [&](char c) { return letters_.contains(c); });
    if (!result.bare || similar || (joined && !names::hints_at_error(text))) return {};
    return step_error(text,
                      R"(a value that some step writes, a quoted string, "-> nil" if nothing was found, )" + std::string(kStepOutcomes));
  }

 private:
  std::set<Value> values_;
  std::set<std::string> looks_;
  std::set<char> letters_;
};

}  // namespace

bool lists_steps(std::string_view text) {
  std::size_t lines = 0, steps = 0;
  std::set<std::string> clients;
  std::set<std::size_t> columns;
  bool numbered = false, words = false, gaps = false;
  for (const std::string_view line : lines_of(text)) {
    const std::string step = first_invalid_utf8(line) ? std::string() : step_text(line);
    Cursor cursor(step);
    const StepHead head = take_step_head(cursor, Object::register_);
    lines += step.empty() ? 0 : 1;
    if (!(head.kind || (head.name.size() == 1 && cursor.peek() == '(')) || (head.client.empty() && !head.number)) continue;
    ++steps;
    clients.emplace(head.client);
    columns.insert(head.column);
    numbered = numbered || head.number;
    words = words || head.name.size() > 1;
    gaps = gaps || head.gap > 1;
  }
  if (steps < 2) return false;
  if (numbered) return 2 * steps >= lines;
  return 2 * steps > lines && (words || clients.size() < steps) && (!gaps || columns.size() == 1);
}

std::string StepLines::add(std::string_view line, std::size_t number) {
  std::string text = step_text(line);
  if (text.empty()) return {};
  const bool marked_final = remove_final_mark(text);
  Cursor cursor(text);
  const StepHead head = take_step_head(cursor, header_.object);
  std::optional<std::vector<SpelledValue>> arguments = take_step_arguments(cursor);
  if (head.client.empty() || !head.kind || !arguments) return step_error(trimmed(text), kStepForm);
  if (head.number ? std::exchange(last_number_, *head.number) >= *head.number : last_number_ >= 0)
    return step_error(trimmed(text), "a step number higher than the previous one; to show concurrent steps, draw one row per client");
  if (!head.key.empty()) arguments->insert(arguments->begin(), {SpelledValue::Form::literal, std::string(head.key)});

  Entry entry;
  SpelledOperation& operation = entry.operations.emplace_back();
  operation.kind = *head.kind;
  operation.final = head.final || marked_final;
  if (std::string wrong = read_step_answer(trimmed(cursor.rest()), entry, *arguments); !wrong.empty()) return wrong;
  if (!assign_step_arguments(*std::move(arguments), operation)) return step_error(trimmed(text), kStepForm);
  all_dotted_ = all_dotted_ && head.dotted && operation.key.is_null();
  entry.process = std::string(head.client);
  entry.line = number;
  entry.call = entry.response = static_cast<Time>(number);
  entry.in_file = {1, character_count(line) + 1};
  operation.value_columns = {entry.in_file.end, entry.in_file.end};
  diagram_.entries.push_back(std::move(entry));
  return {};
}

void StepLines::settle_dotted_names() {
  std::vector<Entry>& entries = diagram_.entries;
  const auto differs = [&](const Entry& entry) { return entry.process != entries.front().process; };
  const auto other = std::ranges::find_if(entries, differs);
  if (other == entries.end()) return;
  const std::string first = shortened(unquoted(entries.front().process), kStepQuotedMax);
  const std::string names = first + " and " + shortened(unquoted(other->process), kStepQuotedMax) + " were read as ";
  const DottedNames dotted = dotted_names(entries, header_, diagram_.object);
  Warning note{"object-or-client", names + "clients of one object; if they are objects, write \"A: " + first + ".read()\""};
  if (dotted.are_objects != (diagram_.other_reading == note.code)) {
    for (Entry& entry : entries) entry.operations.front().key = std::exchange(entry.process, Value("client"));
    note.text = names + "objects used by one client; if they are clients, write \"" + first + ": read()\"";
  }
  add_note(diagram_, note);
  const std::string question = "found " + first + " before a dot, which may be an object or a client";
  const std::string advice = "Write \"A: " + first + ".read()\" for an object, or \"" + first + ": read()\" for a client";
  if (!dotted.is_clear) diagram_.ambiguities.push_back({note.code, question, advice});
}

std::vector<InputError> StepLines::finish() {
  diagram_.object = diagram_.object_fixed ? header_.object : object_of_steps(diagram_.entries);
  if (all_dotted_) settle_dotted_names();
  WrittenInSteps written;
  written.add(header_.initial);
  for (const auto& [key, value] : header_.initial_of) written.add(value);
  std::set<std::string> short_names;  // the "A" of "Client A"
  bool keys = false;
  for (const Entry& entry : diagram_.entries) {
    const SpelledOperation& operation = entry.operations.front();
    if (operand_of(operation.kind) != Operand::result) written.add(operation.value.value);
    const std::string client = unquoted(entry.process);
    if (const std::size_t space = client.find(' '); space != std::string::npos) short_names.insert(client.substr(space + 1));
    keys = keys || !operation.key.is_null();
  }
  std::vector<InputError> errors;
  const bool starts_empty = header_.initial.is_null() && header_.initial_of.empty();
  for (Entry& entry : diagram_.entries) {
    SpelledOperation& operation = entry.operations.front();
    if (operation.kind == Kind::read && operation.value.form == SpelledValue::Form::nil && starts_empty)
      operation.value.form = SpelledValue::Form::dash;
    std::string wrong = written.doubt_about(operation.value, diagram_.object);
    if (short_names.contains(unquoted(entry.process)))
      wrong = step_error(unquoted(entry.process), "the client's full name, as in the other steps");
    if (keys && operation.key.is_null())
      wrong = "found a step that is missing its key or its value; expected a key in every step, or in none";
    if (!letter_of(diagram_.object, operation.kind))
      wrong = step_error(name_of(operation.kind), "an operation of a " + std::string(name_of(diagram_.object)) + ": " +
                                                      letters_of(diagram_.object) + ". All steps must use the same type of object");
    if (!wrong.empty()) errors.push_back({entry.line, std::move(wrong)});
  }
  return errors;
}

}  // namespace clio::lecture
