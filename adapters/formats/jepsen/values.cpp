#include "adapters/formats/jepsen/values.hpp"

#include <algorithm>
#include <array>

#include "adapters/formats/native/line.hpp"
#include "base/text/digits.hpp"
#include "base/text/utf8.hpp"

namespace clio::jepsen {
namespace {

using edn::Lexer;
using edn::Syntax;
using edn::Token;

std::string_view values_of(Syntax syntax) {
  return syntax == Syntax::edn ? "nil, true, false, a number, a string, a keyword or a vector of these" : "null, true, false, a number, a string or an array of these";
}

constexpr unsigned kAsKeyword = 1, kAsString = 2, kAsSymbol = 4, kAsForm = 8;

struct Spelling {
  unsigned bit;
  std::string_view what, before;
};
constexpr std::array<Spelling, 4> kSpellings{{{kAsKeyword, "the keyword ", ":"}, {kAsString, "the string ", "\""}, {kAsSymbol, "the symbol ", ""}, {kAsForm, "the form ", ""}}};

}  // namespace

std::string shown(std::string_view form, std::size_t characters) {
  std::string text = shortened(form, characters);
  std::replace_if(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; }, ' ');
  return text;
}

bool ValueReader::refuse(const Lexer& lexer, std::string_view expected) {
  message_ = "found " + lexer.description() + "; expected " + std::string(expected);
  return false;
}

/// Strings have to be remembered only where keywords are values too, but those may still come.
void ValueReader::note(std::string_view name, unsigned spelling) {
  const auto known = spellings_.find(name);
  if (known != spellings_.end()) {
    known->second |= spelling;
  } else {
    spellings_.emplace(std::string(name), spelling);
  }
}

bool ValueReader::read(Lexer& lexer, Value& out, std::size_t depth) {
  switch (lexer.token()) {
    case Token::nil: out = Value(); return true;
    case Token::boolean: out = Value(lexer.truth()); return true;
    case Token::number: {
      std::optional<Value> number = lexer.integer();
      if (!number) number = lexer.decimal();
      if (!number) break;
      out = *std::move(number);
      return true;
    }
    case Token::string:
      if (lexer.syntax() == Syntax::edn) note(lexer.text(), kAsString);
      out = Value(std::string(lexer.text()));
      return true;
    case Token::keyword:
      note(lexer.text(), kAsKeyword);
      out = Value(std::string(lexer.text()));
      return true;
    case Token::symbol:
      note(lexer.text(), kAsSymbol);
      out = Value(std::string(lexer.text()));
      return true;
    case Token::open:
      if (lexer.bracket() == '[' || lexer.bracket() == '(') {
        Value::Array items;
        if (!elements(lexer, items, depth)) return false;
        out = Value(std::move(items));
        return true;
      }
      break;
    default: break;
  }
  if (others_ == Others::refused) return refuse(lexer, lexer.token() == Token::number ? "a 64-bit integer or a decimal number that fits in a double" : values_of(lexer.syntax()));
  std::string text = text_of(lexer);
  note(text, kAsForm);
  out = Value(std::move(text));
  return true;
}

/// The form as text: one blank between elements, entries of maps and elements of sets in the order of their texts.
std::string ValueReader::text_of(Lexer& lexer) {
  switch (lexer.token()) {
    case Token::nil: return lexer.syntax() == Syntax::edn ? "nil" : "null";
    case Token::boolean: return lexer.truth() ? "true" : "false";
    case Token::string: return Value(std::string(lexer.text())).to_json();
    case Token::keyword: return ":" + std::string(lexer.text());
    case Token::character: return "\\" + std::string(lexer.text());
    case Token::number:
    case Token::symbol: return std::string(lexer.text());
    case Token::tag: {
      std::string tag = "#" + std::string(lexer.text());
      lexer.next();
      return tag + text_of(lexer);
    }
    case Token::open: break;
    default: return {};
  }
  const char bracket = lexer.bracket();
  std::vector<std::string> parts;
  while (lexer.next() != Token::close && lexer.token() != Token::fault) {
    std::string& part = parts.emplace_back(text_of(lexer));
    if (bracket != '{') continue;
    lexer.next();
    part += " " + text_of(lexer);
  }
  if (bracket == '{' || bracket == '#') std::sort(parts.begin(), parts.end());
  std::string text = bracket == '#' ? "#{" : std::string(1, bracket);
  for (std::size_t i = 0; i < parts.size(); ++i) text += (i == 0 ? "" : " ") + parts[i];
  return text + (bracket == '(' ? ')' : bracket == '[' ? ']' : '}');
}

bool ValueReader::elements(Lexer& lexer, Value::Array& out, std::size_t depth) {
  if (depth == native::kValueDepthMax) {
    message_ = "found vectors nested deeper than " + std::to_string(native::kValueDepthMax) + " levels; expected fewer levels";
    return false;
  }
  while (lexer.next() != Token::close) {
    if (lexer.token() == Token::fault) {
      message_ = lexer.fault().message;
      return false;
    }
    if (!read(lexer, out.emplace_back(), depth + 1)) return false;
  }
  return true;
}

std::optional<ValueId> ValueReader::value(Lexer& lexer) {
  if (lexer.token() == Token::number) {
    std::int64_t integer = 0;
    if (is_integer(lexer.text(), integer)) return builder_.value(integer);
  } else if (lexer.token() == Token::string) {
    if (lexer.syntax() == Syntax::edn) note(lexer.text(), kAsString);
    return builder_.value(lexer.text());
  } else if (lexer.token() == Token::nil) {
    return kNull;
  }
  Value value;
  if (!read(lexer, value, 0)) return std::nullopt;
  return builder_.value(value);
}

std::optional<ValueId> ValueReader::collection(Lexer& lexer) {
  if (lexer.token() != Token::open || lexer.bracket() == '{') {
    refuse(lexer, lexer.syntax() == Syntax::edn ? "the elements in a vector, a list or a set" : "the elements in an array");
    return std::nullopt;
  }
  const bool set = lexer.bracket() == '#';
  Value::Array items;
  if (!elements(lexer, items, 0)) return std::nullopt;
  if (set) {
    Value::Array sorted = items;
    std::sort(sorted.begin(), sorted.end());
    const auto twice = std::adjacent_find(sorted.begin(), sorted.end());
    if (twice != sorted.end()) {
      message_ = "found " + shortened(twice->to_json(), 40) + " more than once in a set; expected each element once";
      return std::nullopt;
    }
  }
  return builder_.value(Value(std::move(items)));
}

std::optional<KeyId> ValueReader::key(Lexer& lexer) {
  if (lexer.token() == Token::number) {
    const std::optional<Value> integer = lexer.integer();
    if (integer) return integer->as_int() ? builder_.key(*integer->as_int()) : builder_.key(*integer);
  } else if (lexer.token() == Token::string || lexer.token() == Token::keyword || lexer.token() == Token::symbol) {
    if (lexer.syntax() == Syntax::edn) note(lexer.text(), lexer.token() == Token::keyword ? kAsKeyword : lexer.token() == Token::string ? kAsString : kAsSymbol);
    return builder_.key(lexer.text());
  }
  if (others_ == Others::refused || lexer.token() == Token::nil) {
    refuse(lexer, lexer.syntax() == Syntax::edn ? "a key: an integer, a string or a keyword" : "a key: an integer or a string");
    return std::nullopt;
  }
  const std::string text = text_of(lexer);
  if (lexer.syntax() == Syntax::edn) note(text, kAsForm);
  return builder_.key(std::string_view(text));
}

std::vector<std::string> ValueReader::spelling_errors() const {
  std::vector<std::string> errors;
  for (const auto& [name, spelling] : spellings_) {
    if ((spelling & (spelling - 1)) == 0) continue;
    const std::string shown = jepsen::shown(name);
    std::string both;
    for (const Spelling& known : kSpellings) {
      if ((spelling & known.bit) == 0) continue;
      if (!both.empty()) both += " and ";
      both += std::string(known.what) + (known.bit == kAsString ? Value(shown).to_json() : std::string(known.before) + shown);
    }
    errors.push_back("found " + both + " as values or keys; Clio cannot distinguish them, because it reads each as " + Value(shown).to_json() + ". Use only one spelling");
  }
  std::sort(errors.begin(), errors.end());
  return errors;
}

}  // namespace clio::jepsen
