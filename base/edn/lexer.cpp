// A pull parser for EDN and JSON.
//
// The idea: histories in the two notations differ in nothing but punctuation, so both are handed out as the same tokens, and everything that knows what
// a history is reads tokens. The grammar of a form is held by a stack of the open brackets; each says whether it waits for a value. Nothing is copied but
// strings that have escapes; numbers are checked here and converted when somebody asks.
// Sources: the EDN specification (github.com/edn-format/edn), RFC 8259. Beyond EDN: ## for what is no number, and \b, \f in strings, which Clojure prints.
// Cost: linear in the text. Memory: the stack of kDepthMax brackets.
// Tested by tests/adapters/edn_lexer_test.cpp and tests/fuzz/.
#include "base/edn/lexer.hpp"

#include <algorithm>
#include <charconv>

#include "base/text/digits.hpp"
#include "base/text/encoding.hpp"
#include "base/text/utf8.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/characters.hpp"
#include "checker/support/decimal.hpp"
#include "checker/support/hex.hpp"

namespace clio::edn {
namespace {

constexpr std::size_t kShownCharacters = 40;

enum Class : std::uint8_t { kOther = 0, kSpace = 1, kDigit = 2, kWord = 4, kStop = 8 };  // kStop: ends a word though it is no space

constexpr std::array<std::uint8_t, 256> classes_of_edn() {
  std::array<std::uint8_t, 256> classes{};
  for (const char c : {' ', '\t', '\r', '\n', ',', '\f', '\v'}) classes[static_cast<unsigned char>(c)] = kSpace;
  for (int c = '0'; c <= '9'; ++c) classes[static_cast<std::size_t>(c)] = kDigit | kWord;
  for (int c = 'a'; c <= 'z'; ++c) classes[static_cast<std::size_t>(c)] = kWord;
  for (int c = 'A'; c <= 'Z'; ++c) classes[static_cast<std::size_t>(c)] = kWord;
  for (const char c : {'.', '*', '+', '!', '-', '_', '?', '$', '%', '&', '=', '<', '>', '/', '#', ':', '\'', '|'}) classes[static_cast<unsigned char>(c)] = kWord;
  for (std::size_t c = 0x80; c < 0x100; ++c) classes[c] = kWord;  // Clojure's names may have letters of any script
  for (const char c : {'(', ')', '[', ']', '{', '}', '"', ';'}) classes[static_cast<unsigned char>(c)] = kStop;
  return classes;
}
constexpr auto kClasses = classes_of_edn();

std::uint8_t class_of(char c) { return kClasses[static_cast<unsigned char>(c)]; }

char closing(char bracket) {
  return bracket == '(' ? ')' : bracket == '[' ? ']' : '}';
}
std::string_view name_of(char bracket, Syntax syntax) {
  if (syntax == Syntax::json) return bracket == '[' ? "array" : "object";
  return bracket == '(' ? "list" : bracket == '[' ? "vector" : bracket == '{' ? "map" : "set";
}

std::string in_apostrophes(std::string_view text) { return "'" + shortened(text, kShownCharacters) + "'"; }

/// Whether a number is written as EDN has them, an integer, a decimal or a ratio, with its suffix; or in hexadecimal digits, as Clojure prints what tells two objects apart.
bool is_edn_number(std::string_view text) {
  if (text.size() > 2 && text.starts_with("0x")) {
    return std::all_of(text.begin() + 2, text.end(), [](char c) { return is_digit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F'); });
  }
  std::size_t at = 0;
  const auto digits = [&] {
    const std::size_t from = at;
    while (at < text.size() && is_digit(text[at])) ++at;
    return at - from;
  };
  if (text[at] == '+' || text[at] == '-') ++at;
  const std::size_t first = at;
  const std::size_t whole = digits();
  if (whole == 0 || (whole > 1 && text[first] == '0')) return false;
  if (at == text.size()) return true;
  if (text[at] == 'N') return at + 1 == text.size();
  if (text[at] == '/') {
    ++at;
    return digits() != 0 && at == text.size();
  }
  if (text[at] == '.') ++at, digits();  // Clojure reads "1." too
  if (at < text.size() && (text[at] == 'e' || text[at] == 'E')) {
    ++at;
    if (at < text.size() && (text[at] == '+' || text[at] == '-')) ++at;
    if (digits() == 0) return false;
  }
  if (at < text.size() && text[at] == 'M') ++at;
  return at == text.size();
}

/// What word processors and web pages make of a character that JSON has; empty for all others.
std::string_view typed_for_another(std::string_view character) {
  for (const std::string_view quote : {"\u201C", "\u201D", "\u201E", "\u2018", "\u2019", "\u00AB", "\u00BB"}) {
    if (character == quote) return "the typographic quote ";
  }
  for (const std::string_view blank : {"\u00A0", "\u202F", "\u2009", "\u200B", "\uFEFF"}) {
    if (character == blank) return "a non-ASCII space (such as U+00A0): ";
  }
  for (const std::string_view dash : {"\u2012", "\u2013", "\u2014", "\u2212"}) {
    if (character == dash) return "the typographic dash ";
  }
  return "";
}

}  // namespace

std::string Lexer::found(std::size_t position) const {
  if (position >= text_.size()) return syntax_ == Syntax::edn ? "the end of the text" : "the end of the line";
  const auto byte = static_cast<unsigned char>(text_[position]);
  if (byte < 0x20 || byte == 0x7F) {
    return "the control character U+" + hex_digits(byte, 4);
  }
  const std::size_t length = code_point_at(text_, position).bytes;
  const std::string_view character = text_.substr(position, length);
  if (syntax_ == Syntax::edn) return in_apostrophes(character);
  if (character == "\"") return "a quote";
  if (text_.substr(position).starts_with("//") || text_.substr(position).starts_with("/*")) return "a comment (JSON does not allow comments)";
  return std::string(typed_for_another(character)) + in_quotes(character);
}

Token Lexer::fail(std::size_t position, std::string message) {
  // Within a string of several lines the position may lie before the line that has been reached.
  while (position < line_begin_) {
    --line_;
    const std::size_t newline = line_begin_ < 2 ? std::string_view::npos : text_.rfind('\n', line_begin_ - 2);
    line_begin_ = newline == std::string_view::npos ? 0 : newline + 1;
  }
  fault_ = {line_, column_of(text_.substr(line_begin_), position - line_begin_), std::move(message), position, {}};
  return Token::fault;
}

/// Found there, and expected.
Token Lexer::wants(std::size_t position, std::string_view expected) { return fail(position, "found " + found(position) + "; expected " + std::string(expected)); }

Token Lexer::ends_early() {
  const std::string place = std::to_string(frames_[depth_ - 1].line);
  return fail(text_.size(), "found the end of the text inside the " + std::string(name_of(frames_[depth_ - 1].bracket, syntax_)) + " opened in line " + place +
                                "; expected '" + closing(frames_[depth_ - 1].bracket) + "' (was the file truncated?)");
}

/// Every form but a tag ends here: it fills a place in what it stands in.
Token Lexer::complete(Token token) {
  pending_ = false;
  separated_ = false;
  if (depth_ != 0) frames_[depth_ - 1].odd = !frames_[depth_ - 1].odd;
  return token;
}

Token Lexer::open(char bracket, std::size_t length) {
  if (depth_ == kDepthMax) return fail(at_, "values are nested deeper than " + std::to_string(kDepthMax) + " levels");
  frames_[depth_++] = {bracket, false, static_cast<std::uint32_t>(std::min<std::size_t>(line_, ~std::uint32_t{0}))};
  at_ += length;
  bracket_ = bracket;
  pending_ = false;
  separated_ = true;
  return Token::open;
}

Token Lexer::close() {
  const char c = text_[at_];
  if (depth_ == 0) return fail(at_, "found " + in_apostrophes(std::string(1, c)) + " without a matching opening bracket");
  const Frame& frame = frames_[depth_ - 1];
  if (c != closing(frame.bracket)) {
    return fail(at_, "found " + in_apostrophes(std::string(1, c)) + "; expected '" + closing(frame.bracket) + "' to close the " +
                         std::string(name_of(frame.bracket, syntax_)) + " opened in line " + std::to_string(frame.line));
  }
  if (pending_) return fail(at_, "found " + in_apostrophes(std::string(1, c)) + " after a tag or #_; expected the value that the tag or #_ applies to");
  if (frame.bracket == '{' && frame.odd) return fail(at_, "found the end of a map after a key; expected the key's value");
  ++at_;
  --depth_;
  bracket_ = c;
  return complete(Token::close);
}

bool Lexer::skip() {
  Token token = token_;
  while (token == Token::tag) token = next();
  if (token == Token::fault || token == Token::end) return false;
  if (token != Token::open) return true;
  const std::size_t outside = depth_ - 1;
  while (depth_ > outside) {
    if (next() == Token::fault) return false;
  }
  return true;
}

// EDN.

/// Leaves at_ on the next token. False at the end of the text.
bool Lexer::skip_edn_space() {
  while (at_ < text_.size()) {
    const char c = text_[at_];
    if (c == '\n') {
      new_line(at_++);
    } else if (class_of(c) == kSpace) {
      ++at_;
    } else if (c == '\xC2' && text_.substr(at_).starts_with("\u00a0")) {  // a no-break blank, as documents have it
      at_ += 2;
    } else if (c == ';') {
      at_ = std::min(text_.find_first_of("\r\n", at_), text_.size());
    } else {
      return true;
    }
  }
  return false;
}

Token Lexer::next_edn() {
  while (true) {
    if (!skip_edn_space()) {
      begin_ = at_;
      if (depth_ != 0) return ends_early();
      if (pending_) return fail(at_, "found the end of the text after a tag or #_; expected the value that the tag or #_ applies to");
      return Token::end;
    }
    begin_ = at_;
    const char c = text_[at_];
    switch (c) {
      case '(':
      case '[':
      case '{': return open(c, 1);
      case ')':
      case ']':
      case '}': return close();
      case '"': return edn_string();
      case '\\': return character();
      case ':': {
        const std::size_t end = word_end(at_ + 1);
        content_ = text_.substr(at_ + 1, end - at_ - 1);
        if (content_.empty()) return fail(at_, "found a colon without a name; expected a keyword such as :read");
        if (content_.size() > kTokenBytesMax) return fail(at_, "found a keyword of more than " + std::to_string(kTokenBytesMax) + " bytes");
        at_ = end;
        return complete(Token::keyword);
      }
      case '#': {
        const char after = at_ + 1 < text_.size() ? text_[at_ + 1] : '\0';
        if (after == '{') return open('#', 2);
        if (after == '<') return unreadable();
        if (after == '"') {  // a pattern
          ++at_;
          return edn_string();
        }
        if (after != '_') return after == '#' || after == '\'' ? edn_word() : tag();
        if (discards_ == kDepthMax) return fail(at_, "found more than " + std::to_string(kDepthMax) + " #_ in a row");
        at_ += 2;
        ++discards_;
        const bool tagged = pending_;
        pending_ = true;
        const bool odd = depth_ != 0 && frames_[depth_ - 1].odd;
        const Token discarded = next();
        if (discarded == Token::fault || !(token_ = discarded, skip())) return Token::fault;
        --discards_;
        pending_ = tagged;
        if (depth_ != 0) frames_[depth_ - 1].odd = odd;
        continue;
      }
      default: break;
    }
    if (is_digit(c) || ((c == '-' || c == '+') && at_ + 1 < text_.size() && is_digit(text_[at_ + 1]))) return edn_number();
    if ((class_of(c) & kWord) != 0) return edn_word();
    return wants(at_, "an EDN value");
  }
}

std::size_t Lexer::word_end(std::size_t from) const {
  while (from < text_.size() && (class_of(text_[from]) & kWord) != 0) ++from;
  return from;
}

Token Lexer::edn_word() {
  const std::size_t end = word_end(at_);
  content_ = text_.substr(at_, end - at_);
  if (content_.size() > kTokenBytesMax) return fail(at_, "found a symbol of more than " + std::to_string(kTokenBytesMax) + " bytes");
  at_ = end;
  if (content_ == "nil") return complete(Token::nil);
  if (content_ == "true" || content_ == "false") {
    truth_ = content_ == "true";
    return complete(Token::boolean);
  }
  return complete(Token::symbol);
}

Token Lexer::edn_number() {
  const std::size_t end = word_end(at_);
  content_ = text_.substr(at_, end - at_);
  const bool plain = content_.size() < 19 && content_.front() >= '1' &&
                     std::all_of(content_.begin(), content_.end(), [](char c) { return is_digit(c); });
  if (!plain) {
    if (content_.size() > kTokenBytesMax) return fail(at_, "found a number of more than " + std::to_string(kTokenBytesMax) + " bytes");
    if (!is_edn_number(content_)) return fail(at_, "found " + in_apostrophes(content_) + "; expected a number such as 12, -3 or 1.5");
  }
  at_ = end;
  return complete(Token::number);
}

Token Lexer::tag() {
  const std::size_t end = word_end(at_ + 1);
  content_ = text_.substr(at_ + 1, end - at_ - 1);
  if (content_.empty() || is_digit(content_.front())) return fail(at_, "found '#'; expected #{, #_ or a tag such as #inst");
  if (content_.size() > kTokenBytesMax) return fail(at_, "found a tag of more than " + std::to_string(kTokenBytesMax) + " bytes");
  at_ = end;
  pending_ = true;
  return Token::tag;
}

/// #<Socket Socket[closed]>, as Clojure printed objects before version 1.7: to the first '>' behind which a form may end.
Token Lexer::unreadable() {
  std::size_t end = at_ + 2;
  for (; end < text_.size() && text_[end] != '\n'; ++end) {
    if (text_[end] != '>' || text_[end - 1] == '-' || text_[end - 1] == '=') continue;  // arrows
    if (end + 1 == text_.size() || (class_of(text_[end + 1]) & (kSpace | kStop)) != 0) break;
  }
  if (end >= text_.size() || text_[end] == '\n') return fail(at_, "found '#<' without its '>'; expected an object such as #<Socket closed>");
  content_ = text_.substr(at_, end + 1 - at_);
  if (content_.size() > kTokenBytesMax) return fail(at_, "found an object of more than " + std::to_string(kTokenBytesMax) + " bytes");
  at_ = end + 1;
  return complete(Token::symbol);
}

Token Lexer::character() {
  std::size_t end = at_ + 1;
  if (end >= text_.size() || class_of(text_[end]) == kSpace) return fail(at_, "found a backslash with nothing after it; expected a character such as \\a or \\newline");
  ++end;
  while (end < text_.size() && (static_cast<unsigned char>(text_[end]) & 0xC0u) == 0x80u) ++end;
  if ((class_of(text_[at_ + 1]) & kWord) != 0) end = word_end(end);
  content_ = text_.substr(at_ + 1, end - at_ - 1);
  if (content_.size() > kShownCharacters) return fail(at_, "found " + in_apostrophes(content_) + " after a backslash; expected a character such as \\a or \\newline");
  at_ = end;
  return complete(Token::character);
}

Token Lexer::edn_string() {
  const std::size_t opening = at_;
  const std::size_t opening_line = line_;
  bool escapes = false;
  std::size_t i = at_ + 1;
  for (;; ++i) {
    if (i >= text_.size()) {
      return fail(text_.size(), "found the end of the text inside the string opened in line " + std::to_string(opening_line) + "; expected a closing quote (was the file truncated?)");
    }
    const char c = text_[i];
    if (c == '"') break;
    if (c == '\\') {
      escapes = true;
      if (++i >= text_.size()) continue;
      if (text_[i] == '\n') new_line(i);
    } else if (c == '\n') {
      new_line(i);
    }
  }
  content_ = text_.substr(opening + 1, i - opening - 1);
  if (content_.size() > kTokenBytesMax) return fail(i, "found a string of more than " + std::to_string(kTokenBytesMax) + " bytes");
  if (escapes && opening == begin_ && !unescape(i)) return Token::fault;  // those of a pattern, #"\d+", are its own
  at_ = i + 1;
  return complete(Token::string);
}

/// Takes the escapes out of the string that begins at at_ and ends before `end`.
bool Lexer::unescape(std::size_t end) {
  unescaped_.clear();
  for (++at_; at_ < end;) {
    const std::string_view rest = text_.substr(at_, end - at_), plain = rest.substr(0, rest.find('\\'));
    unescaped_ += plain;
    at_ += plain.size();
    if (at_ < end && escape(unescaped_) == Token::fault) return false;
  }
  content_ = unescaped_;
  return true;
}

/// One escape at at_, which is moved beyond it. The closing quote is known to follow.
Token Lexer::escape(std::string& out) {
  const std::size_t begin = at_;
  const char c = text_[begin + 1];
  at_ += 2;
  switch (c) {
    case '"':
    case '\\': out += c; return Token::string;
    case '/':
      if (syntax_ == Syntax::edn) break;
      out += c;
      return Token::string;
    case 'b': out += '\b'; return Token::string;
    case 'f': out += '\f'; return Token::string;
    case 'n': out += '\n'; return Token::string;
    case 'r': out += '\r'; return Token::string;
    case 't': out += '\t'; return Token::string;
    case 'u': {
      const auto four = [&](unsigned& code) {
        const char* const from = text_.data() + at_;
        if (text_.size() - at_ < 4) return false;
        const auto [end, error] = std::from_chars(from, from + 4, code, 16);
        at_ += 4;
        return error == std::errc() && end == from + 4;
      };
      unsigned code = 0;
      if (!four(code)) return fail(begin, "found the escape \\u without four hexadecimal digits");
      unsigned low = 0;
      if (code >= 0xD800 && code < 0xE000) {
        const bool pair = code < 0xDC00 && text_.substr(at_, 2) == "\\u" && (at_ += 2, four(low)) && low >= 0xDC00 && low < 0xE000;
        if (!pair) return fail(begin, "found half of a surrogate pair; expected both halves, \\uD8xx\\uDCxx");
        code = 0x10000 + ((code - 0xD800) << 10) + (low - 0xDC00);
      }
      append_utf8(out, code);
      return Token::string;
    }
    default: break;
  }
  return fail(begin, "found " + found(begin + 1) + (syntax_ == Syntax::edn ? " after a backslash in a string; expected one of \" \\ b f n r t u" : " after a backslash; expected one of \" \\ / b f n r t u"));
}

// JSON.

std::string_view Lexer::json_expected() const {
  const bool in_object = depth_ != 0 && frames_[depth_ - 1].bracket == '{', after_name = in_object && frames_[depth_ - 1].odd;
  if (depth_ == 0 || separated_) return in_object && !after_name ? "a field name in double quotes" : "a JSON value";
  return after_name ? "\":\" after a field name" : in_object ? "\",\" or \"}\" after a field" : "\",\" or \"]\" after an element";
}

Token Lexer::next_json() {
  skip_json_space();
  begin_ = at_;
  const bool within = depth_ != 0, in_object = within && frames_[depth_ - 1].bracket == '{', after_name = in_object && frames_[depth_ - 1].odd;
  const auto next = [&] { return at_ < text_.size() ? text_[at_] : '\0'; };
  bool after_comma = false;
  if (within && !separated_ && next() == (after_name ? ':' : ',')) {
    after_comma = !after_name;
    ++at_;
    separated_ = true;
    skip_json_space();
    begin_ = at_;
  }
  if (at_ >= text_.size()) return within ? ends_early() : Token::end;
  const char c = next();
  if (within && !after_name && c == (in_object ? '}' : ']')) {
    return !after_comma ? close() : wants(at_, in_object ? "another field after the comma" : "another element after the comma");
  }
  if ((within && !separated_) || (in_object && !after_name && c != '"')) return wants(at_, json_expected());
  if (c == '{' || c == '[') return open(c, 1);
  if (c == '"') return json_string();
  if (c == '-' || is_digit(c)) return json_number();
  if ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') return json_word();
  return wants(at_, "a JSON value");
}

Token Lexer::json_string() {
  const std::size_t opening = at_;
  bool escapes = false;
  std::size_t i = at_ + 1;
  for (;; ++i) {
    if (i >= text_.size()) {
      fail(opening, "found an unterminated string; expected a closing quote on the same line");
      fault_.hint = kCutOff;
      return Token::fault;
    }
    const char c = text_[i];
    if (c == '"') break;
    if (static_cast<unsigned char>(c) < 0x20) return fail(i, "found " + found(i) + " in a string; expected an escape sequence instead");
    if (c == '\\') {
      escapes = true;
      if (++i >= text_.size()) return wants(i, "the rest of an escape sequence");
    }
  }
  content_ = text_.substr(opening + 1, i - opening - 1);
  if (escapes && !unescape(i)) return Token::fault;
  at_ = i + 1;
  return complete(Token::string);
}

Token Lexer::json_number() {
  std::size_t end = at_;
  const auto digits = [&] {
    const std::size_t from = end;
    while (end < text_.size() && is_digit(text_[end])) ++end;
    return end != from;
  };
  if (text_[end] == '-') ++end;
  const std::size_t first = end;
  if (!digits()) return wants(end, "a digit");
  if (text_[first] == '0' && end > first + 1) return fail(at_, "found the number " + shortened(text_.substr(at_, end - at_), kShownCharacters) + "; expected a number without leading zeros, or a string in quotes");
  if (end < text_.size() && text_[end] == '.' && (++end, !digits())) return wants(end, "a digit after the decimal point");
  if (end < text_.size() && (text_[end] == 'e' || text_[end] == 'E')) {
    ++end;
    if (end < text_.size() && (text_[end] == '+' || text_[end] == '-')) ++end;
    if (!digits()) return wants(end, "a digit of the exponent");
  }
  content_ = text_.substr(at_, end - at_);
  at_ = end;
  return complete(Token::number);
}

Token Lexer::json_word() {
  std::size_t end = at_;
  while (end < text_.size() && ((text_[end] | 0x20) >= 'a' && (text_[end] | 0x20) <= 'z')) ++end;
  content_ = text_.substr(at_, end - at_);
  if (content_ != "null" && content_ != "true" && content_ != "false") return fail(at_, "found " + in_quotes(content_) + " without quotes; expected a JSON value");
  at_ = end;
  if (content_ == "null") return complete(Token::nil);
  truth_ = content_ == "true";
  return complete(Token::boolean);
}

// What a token says.

std::optional<Value> Lexer::integer() const {
  std::string_view digits = content_;
  if (digits.front() == '+') digits.remove_prefix(1);
  if (digits.back() == 'N') digits.remove_suffix(1);
  std::int64_t i = 0;
  const char* const end = digits.data() + digits.size();
  if (const auto read = std::from_chars(digits.data(), end, i); read.ec == std::errc() && read.ptr == end) return Value(i);
  std::uint64_t u = 0;
  if (const auto read = std::from_chars(digits.data(), end, u); digits.front() != '-' && read.ec == std::errc() && read.ptr == end) return Value(u);
  return std::nullopt;
}

std::optional<Value> Lexer::decimal() const {
  std::string_view digits = content_;
  if (digits.front() == '+') digits.remove_prefix(1);
  if (digits.find_first_of(".eE") == std::string_view::npos) return std::nullopt;
  const std::optional<double> number = decimal_of(digits);
  return number ? std::optional<Value>(*number) : std::nullopt;
}

Result<Value, std::string> Lexer::json_value() const {
  if (std::optional<Value> value = integer()) return *std::move(value);
  if (std::optional<Value> value = decimal()) return *std::move(value);
  const std::string shown = shortened(content_, kShownCharacters);
  if (content_.find_first_of(".eE") == std::string_view::npos) return Unexpected("found the integer " + shown + "; expected a signed 64-bit integer");
  return Unexpected("found " + shown + "; expected a number in the range of a double");
}

std::string Lexer::description() const {
  const std::string shown = shortened(content_, kShownCharacters);
  switch (token_) {
    case Token::end: return "the end of the text";
    case Token::fault: return "invalid syntax";
    case Token::nil: return syntax_ == Syntax::edn ? "nil" : "null";
    case Token::boolean: return truth_ ? "true" : "false";
    case Token::number: return "the number " + shown;
    case Token::string: return "the string " + Value(shown).to_json();
    case Token::character: return "the character \\" + shown;
    case Token::keyword: return "the keyword :" + shown;
    case Token::symbol: return "the symbol " + shown;
    case Token::tag: return "the tag #" + shown;
    case Token::open: return (syntax_ == Syntax::json ? "an " : "a ") + std::string(name_of(bracket_, syntax_));
    case Token::close: return std::string("'") + bracket_ + "'";
  }
  return {};
}

}  // namespace clio::edn
