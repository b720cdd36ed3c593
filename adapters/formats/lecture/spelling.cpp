// One grammar for the ways in which courses write an operation:
//
//     [KEY "."] NAME [SUBSCRIPT] ["(" KEY [LINK VALUE]... ")" | KEY] [[LINK] VALUE] [":no"] [":final"]
//
// A link is whatever stands between a key and a value: a comma, "=", ":", an arrow, "returns". A value that touches the closing
// parenthesis is always the operand. Behind a space or an arrow it is the operand unless another operation begins there.
//
// Tested by tests/adapters/lecture_read_test.cpp and lecture_spellings_test.cpp.
#include "adapters/formats/lecture/spelling.hpp"

#include <array>
#include <utility>

#include "adapters/formats/lecture/marks.hpp"
#include "checker/history/initial_spelling.hpp"

namespace clio::lecture {
namespace {

using ValueForm = SpelledValue::Form;

struct OperationWord {
  std::string_view word;
  Kind kind;
};

/// Names besides the letters and the names of the native format.
constexpr std::array kOperationWords{
    OperationWord{"get", Kind::read},     OperationWord{"load", Kind::read},      OperationWord{"rd", Kind::read},
    OperationWord{"ld", Kind::read},      OperationWord{"put", Kind::write},      OperationWord{"set", Kind::write},
    OperationWord{"store", Kind::write},  OperationWord{"wr", Kind::write},       OperationWord{"st", Kind::write},
    OperationWord{"del", Kind::erase},    OperationWord{"enq", Kind::enqueue},    OperationWord{"deq", Kind::dequeue},
    OperationWord{"lock", Kind::acquire}, OperationWord{"unlock", Kind::release},
};

std::string_view take_letters(Cursor& cursor) {
  const Cursor begin = cursor;
  while (is_ascii_letter(cursor.peek())) cursor.advance();
  return text_between(begin, cursor);
}

std::string take_subscript(Cursor& cursor) {
  std::string subscript;
  const bool named = cursor.peek() == '_' && cursor.peek(1) != '_' && cursor.take('_');
  for (char32_t c = next_character(cursor);; cursor.advance(), c = next_character(cursor)) {
    if (c >= U'₀' && c <= U'₉') {
      subscript += static_cast<char>('0' + (c - U'₀'));
    } else if (cursor.at_digit() || (named && is_ascii_letter(cursor.peek()))) {
      subscript += cursor.peek();
    } else {
      return subscript;
    }
  }
}

/// The beginning of an operation, up to its opening parenthesis or, if it has none, up to the end of its key.
struct OperationHead {
  Kind kind = Kind::read;
  std::string subscript;
  std::optional<Value> key;
  char closing = '\0';
  bool spaced = false;
};

/// Wx1, Ry, Wxa. Words such as "Red" must not fit.
std::optional<OperationHead> take_compact_head(Cursor& cursor, Object object) {
  Cursor at = cursor;
  const char letter = at.peek();
  const std::optional<Kind> kind = is_ascii_letter(letter) ? kind_spelled({&letter, 1}, object) : std::nullopt;
  if (kind != Kind::read && kind != Kind::write) return std::nullopt;
  at.advance();
  std::string subscript = at.peek() == '_' ? std::string() : take_subscript(at);
  const char key = at.peek();
  if (!is_ascii_letter(key)) return std::nullopt;
  at.advance();
  Cursor end = at;
  const std::string_view word = take_letters(end);
  if (end.peek() == '(' || !(word.empty() || is_nil_word(word) || word == "null" || (word.size() == 1 && key >= 'x'))) return std::nullopt;
  cursor = at;
  return OperationHead{.kind = *kind, .subscript = std::move(subscript), .key = Value(std::string(1, key))};
}

std::optional<OperationHead> take_head(Cursor& cursor, Object object) {
  OperationHead head;
  Cursor at = cursor;
  while (is_ascii_letter(at.peek()) || at.at_digit()) at.advance();
  if (at.peek() == '.' && at.byte() != cursor.byte()) {
    head.key = Value(std::string(text_between(cursor, at)));
    at.advance();
  } else {
    at = cursor;
  }
  const std::string_view name = take_letters(at);
  const std::optional<Kind> kind = name.empty() ? std::nullopt : kind_spelled(name, object);
  if (!kind) return take_compact_head(cursor, object);
  head.kind = *kind;
  head.subscript = take_subscript(at);
  const bool space = at.take(' ');
  if (at.peek() == '(' || (at.peek() == '[' && !space)) {
    head.closing = at.peek() == '(' ? ')' : ']';
    at.advance();
  } else {
    const std::string_view key = take_letters(at);
    if (!space || head.key || key.empty() || (name.size() == 1 && key.size() > 1) || at.peek() == '(' || at.at_digit()) {
      return take_compact_head(cursor, object);
    }
    head.key = Value(std::string(key));
    head.spaced = true;
  }
  cursor = at;
  return head;
}

bool starts_value(const Cursor& cursor) {
  const char32_t c = next_character(cursor);
  return cursor.at_digit() || c == '"' || c == '[' || (c == '-' && cursor.at_digit(1)) || (starts_word(c) && !is_drawn(c));
}

/// "=", ":", "<-", "returns" or an arrow, with the spaces around it.
bool take_link(Cursor& cursor) {
  Cursor at = cursor;
  at.skip_blanks();
  Cursor mark = at;
  if (mark.take(':') && take_word(mark, {"final", "no"})) return false;
  const bool spaced = at.byte() != cursor.byte();
  if (!take_arrow(at) && !take_any(at, {":=", "==", "=", ":", "<-", "←", "⟵", "≔", "＝"}) &&
      !(spaced && take_word(at, {"returns", "returned", "return"})))
    return false;
  at.skip_blanks();
  cursor = at;
  return true;
}

class OperationSpelling {
 public:
  OperationSpelling(Cursor& cursor, const SpellingContext& context) : cursor_(cursor), context_(context) {}

  Result<SpelledOperation, std::string> read() {
    const Cursor begin = cursor_;
    std::optional<OperationHead> head = take_head(cursor_, context_.object);
    if (!head) {
      fail(instead_of_operation());
      return Unexpected(std::move(error_));
    }
    result_.kind = head->kind;
    result_.subscript = std::move(head->subscript);
    result_.spaced = head->spaced;
    result_.plain = begin.peek() <= 'Z' && begin.peek(1) == '(';
    if (head->key) result_.key = *head->key;
    if ((head->closing != '\0' && !read_parentheses(*head)) || !read_behind_key() || !read_marks()) return Unexpected(std::move(error_));
    result_.columns = {begin.column(), cursor_.column()};
    return std::move(result_);
  }

 private:
  bool fail(const std::string& expected) {
    error_ = "found " + found_at(cursor_) + "; expected " + expected;
    return false;
  }
  [[nodiscard]] Operand operand() const { return operand_of(result_.kind); }

  [[nodiscard]] std::string instead_of_operation() const {
    if (Cursor at = cursor_; take_acknowledgement(at))
      return R"x(an arrow before a result, or the call and the response on separate lines, as in "P: x.write(1)" and "P: x:void")x";
    if (Cursor at = cursor_; at.take('/')) return "another operation, or a line break before the next process";
    if (Cursor at = cursor_; take_word(at, {"append"}) && context_.object == Object::register_)
      return R"(an operation of a register; to use append, add "# object: text" or "# object: list" above the operations)";
    return "an operation of a " + std::string(name_of(context_.object)) + ": " + letters_of(context_.object) +
           ", followed by its key in parentheses";
  }

  bool read_parentheses(const OperationHead& head) {
    const std::size_t begin = cursor_.column();
    cursor_.skip_blanks();
    result_.plain = result_.plain && cursor_.column() == begin;
    if (!head.key && cursor_.peek() != head.closing && !read_key()) return false;
    Cursor at = cursor_;
    at.skip_blanks();
    if (at.peek() != head.closing && operand() != Operand::none &&
        (head.key || at.take(',') || at.take(';') || take_link(at) || at.byte() != cursor_.byte())) {
      at.skip_blanks();
      cursor_ = at;
      result_.plain = false;
      if (!(operand() == Operand::result && cursor_.peek() == '?' ? take_open_answer() : read_operands())) return false;
    }
    cursor_.skip_blanks();
    return cursor_.take(head.closing) || fail(std::string("'") + head.closing + (has_operand() ? "' after the value" : "' after the key"));
  }

  bool read_key() {
    const Cursor begin = cursor_;
    Result<Value, std::string> key = read_value(cursor_);
    if (!key) {
      error_ = key.error();
      return false;
    }
    result_.key = *std::move(key);
    if (result_.key.as_int() == nullptr && result_.key.as_string() == nullptr) {
      cursor_ = begin;
      error_ = "found the key " + result_.key.to_json() + "; expected an integer, a word, a string in quotes, or nothing";
      return false;
    }
    Cursor behind = cursor_;
    if (!starts_word(next_character(begin)) || operand() == Operand::none ||
        (behind.take(')') && (starts_value(behind) || behind.peek() == '-')))
      return true;
    for (Cursor at = begin; at.byte() < cursor_.byte(); at.advance()) {  // W(x←1): the arrow ends the key
      if (Cursor link = at; at.byte() == begin.byte() || !is_drawn(next_character(at)) || !take_link(link)) continue;
      result_.key = std::string(text_between(begin, at));
      cursor_ = at;
      break;
    }
    return true;
  }

  [[nodiscard]] bool has_operand() const { return result_.value.form != ValueForm::absent || result_.open; }

  bool read_behind_key() {
    if (has_operand()) return true;
    const Cursor begin = cursor_;
    result_.value_columns = {begin.column(), begin.column()};
    if (operand() == Operand::none) return true;
    Cursor at = cursor_;
    const bool linked = take_link(at);
    at.skip_blanks();
    Cursor first = begin;
    first.skip_blanks();
    const bool separable = !linked || take_arrow(first);  // a space or an arrow may also stand between two operations
    if (Cursor ack = at; linked && operand() != Operand::result && begin.rest().find('=') > at.byte() - begin.byte() &&
                         take_word(ack, {"ok", "ack", "void"})) {
      return read_without_operand();  // write(1) -> ok
    }
    if (Cursor line = at; !linked && result_.kind != Kind::read && key_may_be_value()) {  // write(1)----
      const std::size_t length = take_line(line);
      if (length > 0 && (starts_operation(line, context_.object) || (length > 1 && !starts_value(line)))) return read_without_operand();
    }
    Cursor word = at;
    take_letters(word);
    take_subscript(word);
    const bool next_operation = word.peek() == '(' || (separable && (at.peek() == '[' || starts_operation(at, context_.object)));
    if (at.byte() != begin.byte() && !next_operation && !(context_.on_rule && at.rest().starts_with("__")) &&
        (starts_value(at) || (linked && !separable && at.peek() == '-'))) {
      cursor_ = at;
      result_.plain = false;
      return read_operands();
    }
    if (operand() == Operand::result && at.peek() == '?' && (context_.program || at.byte() != begin.byte())) {
      cursor_ = at;
      return take_open_answer();
    }
    const bool lone_arrow = linked && is_drawn(next_character(begin)) && at.at_end() && !context_.program;  // a word
    const bool touches =
        at.byte() == begin.byte() && (starts_value(at) || ((at.peek() == '-' || is_drawn(next_character(at))) && !context_.on_rule));
    if (touches || lone_arrow) return read_operands();
    return read_without_operand();
  }

  bool take_open_answer() {
    if (!context_.program) return fail_without_answer();
    const std::size_t begin = cursor_.column();
    while (cursor_.peek() == '?') cursor_.advance();
    result_.value_columns = {begin, cursor_.column()};
    result_.open = true;
    return true;
  }

  bool fail_without_answer() {
    return fail("the value that was returned; to list the possible results of a read instead, use 'clio outcomes'");
  }

  /// write(1) or enq(a). The word in write(x) is usually a key whose value is missing.
  [[nodiscard]] bool key_may_be_value() const {
    const bool words = context_.keyless_words || context_.object == Object::queue || context_.object == Object::stack;
    return (result_.key.as_int() != nullptr || (words && result_.key.as_string() != nullptr)) && operand() != Operand::expected_and_new &&
           !context_.in_transaction;
  }

  bool read_without_operand() {
    const bool result = operand() == Operand::result;
    Cursor mark = cursor_;
    take_any(mark, {kFinalMark});
    if (result && (mark.peek() == '?' || mark.peek() == '!')) return true;
    if (result && context_.program) {
      result_.open = true;
      return true;
    }
    if (result && context_.in_transaction && (cursor_.peek() == ' ' || cursor_.peek() == ']')) return true;
    if (key_may_be_value()) {
      const bool nil =
          result_.key.as_string() != nullptr && (is_nil_word(*result_.key.as_string()) || says_empty(result_.kind, result_.key));
      result_.value = {nil ? ValueForm::nil : ValueForm::literal, std::exchange(result_.key, Value())};
      result_.keyless = true;
      result_.plain = false;
      return true;
    }
    if (result) return fail_without_answer();
    return fail(result_.plain || result_.key.is_null() ? "a value: an integer, a word or a JSON literal"
                                                       : "a value, since " + text_of(result_.key) + " was read as the key");
  }

  bool read_operands() {
    const std::size_t begin = cursor_.column();
    if (operand() == Operand::expected_and_new) {
      if (!read_one(result_.expected)) return false;
      if (!cursor_.take('>')) {
        Cursor at = cursor_;
        if (result_.plain || !(at.take(',') || take_link(at))) return fail("'>' and the new value of a cas, as in C(x)1>2");
        at.skip_blanks();
        cursor_ = at;
      }
    }
    if (!read_one(result_.value)) return false;
    result_.value_columns = {begin, cursor_.column()};
    return true;
  }

  bool read_one(SpelledValue& into) {
    if (is_typographic(next_character(cursor_))) result_.typography = cursor_;
    Cursor at = cursor_;
    if (result_.kind == Kind::read &&
        (at.take('-') ? !at.at_digit()
                      : take_any(at, {"–", "—", "−"}) && (!continues_word(next_character(at)) || is_drawn(next_character(at))))) {
      cursor_ = at;
      into.form = ValueForm::dash;
      return true;
    }
    if (take_any(cursor_, {"_|_"})) {
      into = {ValueForm::nil, "⊥"};
      return true;
    }
    if (context_.program && operand() == Operand::result && (cursor_.peek() == '_' || next_character(cursor_) == U'…')) {
      Cursor blank = cursor_;
      while (take_any(blank, {"_", "…"})) result_.open = !continues_word(next_character(blank));
      if (result_.open) {  // a blank to fill in
        cursor_ = blank;
        return true;
      }
    }
    const bool word = starts_word(next_character(cursor_));
    const Cursor end = word ? end_of_word() : end_of_integer();
    Cursor part(end.byte() == cursor_.byte() ? cursor_.rest() : text_between(cursor_, end));
    Result<Value, std::string> value = read_value(part);
    for (std::size_t i = 1; i < part.column(); ++i) cursor_.advance();
    if (!value) {
      error_ = value.error();
      return false;
    }
    const bool nil = word && (value->is_null() || (value->as_string() != nullptr && is_nil_word(*value->as_string())) ||
                              says_empty(result_.kind, *value));
    into = {nil ? ValueForm::nil : ValueForm::literal, *std::move(value)};
    return true;
  }

  /// Behind the digits of an integer with a full stop or an underscore; otherwise the cursor.
  [[nodiscard]] Cursor end_of_integer() const {
    Cursor at = cursor_;
    at.take('-');
    if (!at.at_digit()) return cursor_;
    while (at.at_digit()) at.advance();
    return (at.peek() == '.' || at.peek() == '_') && !at.at_digit(1) ? at : cursor_;
  }

  /// A word ends before the full stops, rules and arrows that follow it. They stay in it if more letters follow them.
  [[nodiscard]] Cursor end_of_word() const {
    const Object object = context_.object;  // in the others a word is also a part of a longer answer
    const bool whole = object == Object::register_ || object == Object::queue || object == Object::stack;
    Cursor at = cursor_;
    at.advance();
    bool line = false;
    for (Cursor end = at;;) {
      const char32_t c = next_character(at);
      if (!continues_word(c) || (end.byte() != at.byte() && (at.peek(1) == '(' || !result_.plain) && starts_operation(at, object)))
        return end;
      line = (line && (c == '_' || c == '.')) || (cursor_.peek() != '_' && at.rest().starts_with("___")) || at.rest().starts_with("....");
      const bool mark = line || (whole && (c == '.' || is_drawn(c))) || (context_.on_rule && (c == '_' || is_drawn(c)));
      at.advance();
      if (!mark) end = at;
    }
  }

  /// True if a value stands at the cursor that can be neither an operation nor the name of a process.
  [[nodiscard]] bool is_answer(Cursor at) const {
    const bool word = is_ascii_letter(at.peek());
    if (!(word || at.at_digit() || at.peek() == '"') || starts_operation(at, context_.object) || !read_value(at)) return false;
    return at.at_end() || take_any(at, {",", ";"}) || (!word && at.peek() == ' ');
  }

  /// ":no" and ":final", or the acknowledgement of an update, as in write(x,1) -> ok.
  bool read_marks() {
    const bool answers = result_.kind == Kind::cas || result_.kind == Kind::contains;
    if (Cursor at = cursor_; operand() != Operand::result && take_link(at)) {
      const bool refused = answers && take_word(at, {"false", "no"});
      if (refused || take_word(at, {"true"}) || (!(answers && at.peek() == '"') && take_acknowledgement(at))) {
        cursor_ = at;
        result_.success = !refused;
        result_.plain = false;
      } else if (!answers && cursor_.peek() != ':' && is_answer(at)) {
        cursor_ = at;
        return fail("OK or no result" + advice_on_answer(result_.kind));
      }
    }
    if (cursor_.peek() == ':' && !cursor_.rest().starts_with(kFinalMark)) {
      if (!answers) return fail(R"(":final" or no suffix; the suffix ":no" is allowed only on C (cas) and H (contains))");
      if (!take_any(cursor_, {":no"})) return fail(R"(the suffix ":no" or ":final", or no suffix)");
      result_.success = false;
    }
    result_.final = take_any(cursor_, {kFinalMark});
    return true;
  }

  Cursor& cursor_;
  const SpellingContext& context_;
  SpelledOperation result_;
  std::string error_;
};

}  // namespace

std::optional<Kind> kind_of_word(std::string_view word) {
  std::string lower(word);
  for (char& c : lower) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  for (const OperationWord& known : kOperationWords) {
    if (known.word == lower) return known.kind;
  }
  return kind_named(lower);
}

std::optional<Kind> kind_spelled(std::string_view name, Object object) {
  if (name.size() == 1) return kind_of(object, name[0] >= 'a' ? static_cast<char>(name[0] - 'a' + 'A') : name[0]);
  const std::optional<Kind> kind = kind_of_word(name);
  return kind && letter_of(object, *kind) ? kind : std::nullopt;
}

bool says_empty(Kind kind, const Value& result) {
  return (kind == Kind::dequeue || kind == Kind::pop) && result.as_string() != nullptr && equal_but_for_case(*result.as_string(), "empty");
}

bool take_acknowledgement(Cursor& cursor) {
  return take_word(cursor, {"ok", "ack", "void", "done", "success"}) || take_any(cursor, {"\"\""});
}

std::string advice_on_answer(Kind kind) {
  const auto advice = [](const std::string& answer, const std::string& object) {
    return "; if the operation returns " + answer + ", use the native format with a \"result\" field and pass --object " + object;
  };
  if (kind == Kind::write) return advice("the old value", "swap-register");
  if (kind == Kind::append) return advice("the new text", "echo-text");
  return kind == Kind::add ? advice("the sum", "tally") : std::string();
}

bool starts_operation(Cursor cursor, Object object) { return take_head(cursor, object).has_value(); }

std::optional<Object> object_implied(Cursor cursor) {
  for (const Object object : {Object::queue, Object::stack}) {
    if (cursor.peek(1) != '(' && cursor.peek(1) != ' ' && is_ascii_letter(cursor.peek(2)) && starts_operation(cursor, object))
      return object;
  }
  return std::nullopt;
}

Result<SpelledOperation, std::string> read_operation(Cursor& cursor, const SpellingContext& context) {
  return OperationSpelling(cursor, context).read();
}

}  // namespace clio::lecture
