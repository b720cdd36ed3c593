#include "adapters/formats/lecture/notation.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "base/edn/lexer.hpp"
#include "adapters/formats/lecture/marks.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/hex.hpp"
#include "checker/support/listed.hpp"
#include "checker/support/unprintable.hpp"

namespace clio::lecture {
namespace {

struct Letter {
  Object object;
  Kind kind;
  char letter;
};

constexpr std::array kLetters{
    Letter{Object::register_, Kind::write, 'W'}, Letter{Object::register_, Kind::read, 'R'}, Letter{Object::register_, Kind::cas, 'C'},
    Letter{Object::register_, Kind::erase, 'D'}, Letter{Object::counter, Kind::add, 'A'},    Letter{Object::counter, Kind::read, 'R'},
    Letter{Object::set, Kind::add, 'A'},         Letter{Object::set, Kind::remove, 'X'},     Letter{Object::set, Kind::contains, 'H'},
    Letter{Object::set, Kind::read, 'R'},        Letter{Object::queue, Kind::enqueue, 'E'},  Letter{Object::queue, Kind::dequeue, 'Q'},
    Letter{Object::stack, Kind::push, 'U'},      Letter{Object::stack, Kind::pop, 'O'},      Letter{Object::list, Kind::append, 'A'},
    Letter{Object::list, Kind::read, 'R'},       Letter{Object::mutex, Kind::acquire, 'L'},  Letter{Object::mutex, Kind::release, 'F'},
    Letter{Object::text, Kind::write, 'W'},      Letter{Object::text, Kind::append, 'A'},    Letter{Object::text, Kind::read, 'R'},
};

/// Blanks that are not the space, and what is not seen at all: never part of a bare word, since nobody would see where it ends, or which way it runs.
bool is_odd_blank(char32_t c) {
  return c == 0xA0 || c == 0x1680 || (c >= 0x2000 && c <= 0x200A) || c == 0x202F || c == 0x205F || c == 0x3000 || (c >= 0x80 && is_unprintable(c));
}

bool is_literal_name(std::string_view word) { return word == "null" || word == "true" || word == "false"; }

bool is_bare_word(std::string_view text) {
  if (text.empty() || is_literal_name(text) || text.back() == '.' || text.ends_with("___")) return false;
  for (std::size_t at = 0; at < text.size();) {
    const CodePoint c = code_point_at(text, at);
    if (!(at == 0 ? starts_word(c.value) : continues_word(c.value)) || is_drawn(c.value)) return false;
    at += c.bytes;
  }
  return true;
}

void append_text(std::string& out, const Value& value) {
  if (const std::string* text = value.as_string(); text && is_bare_word(*text)) {
    out += *text;
  } else if (const Value::Array* array = value.as_array()) {
    out += '[';
    for (std::size_t i = 0; i < array->size(); ++i) {
      if (i != 0) out += ',';
      append_text(out, (*array)[i]);
    }
    out += ']';
  } else {
    out += value.to_json();
  }
}

using ValueOrError = Result<Value, std::string>;

Unexpected<std::string> wrong(const Cursor& cursor, std::string_view expected) {
  return Unexpected("found " + found_at(cursor) + "; expected " + std::string(expected));
}

/// A number or a string, as JSON has them.
ValueOrError read_literal(Cursor& cursor) {
  edn::Lexer lexer(cursor.rest(), edn::Syntax::json);
  const bool faulty = lexer.next() == edn::Token::fault;
  ValueOrError value = faulty ? Unexpected(lexer.fault().message) : lexer.token() == edn::Token::string ? Value(std::string(lexer.text())) : lexer.json_value();
  const std::size_t end = cursor.byte() + (faulty ? lexer.fault().position : value ? lexer.end() : 0);
  while (cursor.byte() < end) cursor.advance();
  return value;
}

Value read_word(Cursor& cursor) {
  const std::string_view before = cursor.rest();
  const std::size_t start = cursor.byte();
  do {
    cursor.advance();
  } while (!cursor.at_end() && continues_word(code_point_at(cursor.rest(), 0).value));
  const std::string_view word = before.substr(0, cursor.byte() - start);
  if (word == "null") return {};
  if (word == "true") return true;
  if (word == "false") return false;
  return std::string(word);
}

ValueOrError read_scalar(Cursor& cursor) {
  if (cursor.at_digit() || cursor.peek() == '"' || (cursor.peek() == '-' && cursor.at_digit(1))) return read_literal(cursor);
  if (!cursor.at_end() && starts_word(code_point_at(cursor.rest(), 0).value)) return read_word(cursor);
  return wrong(cursor, "a value: an integer, a word or a JSON literal");
}

/// The string that the whole text is the JSON literal of.
std::optional<std::string> unquoted_header(std::string_view text) {
  if (!text.starts_with('"')) return std::nullopt;
  Cursor cursor(text);
  const ValueOrError value = read_literal(cursor);
  return value && cursor.at_end() ? std::optional(*value->as_string()) : std::nullopt;
}

/// True also for a text that looks like the quoted form of such a text, so that it reads back as it was.
bool header_needs_quotes(std::string_view text) {
  for (std::optional<std::string> inner(text); inner; inner = unquoted_header(*inner)) {
    std::string without_tabs = *inner;
    std::erase(without_tabs, '\t');
    if (has_unprintable(without_tabs)) return true;
  }
  return false;
}

}  // namespace

std::string header_text(std::string_view text) { return header_needs_quotes(text) ? Value(std::string(text)).to_json() : std::string(text); }

std::string read_header_text(std::string_view written) {
  const std::optional<std::string> text = unquoted_header(written);
  return text && header_needs_quotes(*text) ? *text : std::string(written);
}

std::optional<char> letter_of(Object object, Kind kind) {
  for (const Letter& l : kLetters) {
    if (l.object == object && l.kind == kind) return l.letter;
  }
  return std::nullopt;
}

std::optional<Kind> kind_of(Object object, char letter) {
  for (const Letter& l : kLetters) {
    if (l.object == object && l.letter == letter) return l.kind;
  }
  return std::nullopt;
}

std::string letters_of(Object object) {
  std::vector<std::string> letters;
  for (const Letter& l : kLetters) {
    if (l.object == object) letters.push_back(std::string(1, l.letter) + " (" + std::string(name_of(l.kind)) + ")");
  }
  return listed(letters, "or");
}

Operand operand_of(Kind kind) {
  switch (kind) {
    case Kind::read:
    case Kind::dequeue:
    case Kind::pop: return Operand::result;
    case Kind::cas: return Operand::expected_and_new;
    case Kind::contains: return Operand::asked;
    case Kind::erase:
    case Kind::acquire:
    case Kind::release:
    case Kind::scan:
    case Kind::call: return Operand::none;
    case Kind::write:
    case Kind::add:
    case Kind::remove:
    case Kind::enqueue:
    case Kind::push:
    case Kind::append: return Operand::given;
  }
  return Operand::none;
}

bool equal_but_for_case(std::string_view a, std::string_view b) {
  const auto small = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; };
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [&](char x, char y) { return small(x) == small(y); });
}

bool starts_word(char32_t c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || (c >= 0x80 && !is_odd_blank(c));
}

bool continues_word(char32_t c) { return starts_word(c) || (c >= '0' && c <= '9') || c == '.' || c == '/' || c == '@' || c == '\''; }

std::string text_of(const Value& value) {
  std::string out;
  append_text(out, value);
  return out;
}

void Cursor::advance() {
  CLIO_ASSERT(!at_end());
  byte_ += code_point_at(line_, byte_).bytes;
  ++column_;
}

bool Cursor::take(char c) {
  if (at_end() || line_[byte_] != c) return false;
  ++byte_;
  ++column_;
  return true;
}

void Cursor::skip_blanks() {
  while (take(' ')) {
  }
}

std::string found_at(const Cursor& cursor) {
  if (cursor.at_end()) return "the end of the line";
  if (cursor.peek() == '\t') return "a tab";
  if (cursor.peek() == ' ') return "a space";
  if (static_cast<unsigned char>(cursor.peek()) < 0x20 || cursor.peek() == 0x7f) return "a control character";
  if (const char32_t c = code_point_at(cursor.rest(), 0).value; is_odd_blank(c)) {
    return "the space character U+" + hex_digits(c, 4);
  }
  constexpr std::size_t kShown = 12;
  Cursor end = cursor;
  for (std::size_t i = 0; i < kShown && !end.at_end() && static_cast<unsigned char>(end.peek()) > 0x20; ++i) end.advance();
  return "'" + std::string(cursor.rest().substr(0, end.byte() - cursor.byte())) + "'";
}

Result<Value, std::string> read_value(Cursor& cursor) {
  if (cursor.peek() != '[') return read_scalar(cursor);
  std::vector<Value::Array> open;  // the arrays that are not closed yet, outermost first
  while (true) {
    cursor.skip_blanks();
    std::optional<Value> item;
    if (cursor.peek() == '[') {
      if (open.size() == kNestingMax) return Unexpected("found arrays nested deeper than " + std::to_string(kNestingMax) + " levels; expected fewer levels");
      cursor.advance();
      open.emplace_back();
      cursor.skip_blanks();
      if (cursor.peek() != ']') continue;
    } else {
      ValueOrError scalar = read_scalar(cursor);
      if (!scalar) return scalar;
      item = std::move(scalar).value();
    }
    // An item, or the opening bracket of an empty array, has been read: now a comma, or as many closing brackets as there are.
    while (true) {
      if (item) open.back().push_back(std::move(*item));
      item.reset();
      cursor.skip_blanks();
      if (cursor.take(',')) break;
      if (!cursor.take(']')) return wrong(cursor, "',' or ']' in an array");
      item = Value(std::move(open.back()));
      open.pop_back();
      if (open.empty()) return std::move(*item);
    }
  }
}

}  // namespace clio::lecture
