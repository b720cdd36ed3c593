// The reader of ordinary events: a cursor that walks over a map once.
//
// The idea: Jepsen and its tools print an event in one way, so a byte or two say which member begins and how its value ends, and nothing
// has to be kept on a stack, unescaped or copied. Whatever is not so plain ends in false, and the reader of tokens decides; so an event is
// never judged wrong here. Invariant: what is read here gives the same event as MapReader makes of its tokens. Reading on beyond the end is
// harmless, for more text follows: every token begins before the end, which is a brace, and that ends all tokens but texts in quotes, which
// are looked at byte by byte. Tested by tests/adapters/jepsen_plain_test.cpp, which holds both readers against each other, and tests/fuzz/.
#include "adapters/formats/jepsen/plain_event.hpp"

#include <array>
#include <charconv>
#include <cstring>

#include "base/text/digits.hpp"

namespace clio::jepsen {
namespace {

using edn::Syntax;

constexpr std::size_t kVectorsMax = 16;   // one in another; fewer than the lexer allows
constexpr std::size_t kFunctionsMax = 8;  // that are remembered

enum class Member : std::uint8_t { type, f, process, value, time, index, key };

/// Of the characters that names may have, those that plain names do.
constexpr std::array<bool, 256> plain_letters() {
  std::array<bool, 256> letters{};
  for (std::size_t c = '0'; c <= '9'; ++c) letters[c] = true;
  for (std::size_t c = 'a'; c <= 'z'; ++c) letters[c] = letters[c - 'a' + 'A'] = true;
  letters['-'] = letters['_'] = true;
  return letters;
}
constexpr auto kPlainLetters = plain_letters();

}  // namespace

/// A place in a text. What cannot be read plainly gives false, wherever the place is then.
template <Syntax kSyntax>
class PlainEventReader::Cursor {
 public:
  explicit Cursor(std::string_view text, std::size_t at) : begin_(text.data()), at_(begin_ + at), end_(begin_ + text.size()) {}

  [[nodiscard]] bool within() const { return at_ < end_; }
  [[nodiscard]] char next() const { return *at_; }
  [[nodiscard]] std::size_t position() const { return static_cast<std::size_t>(at_ - begin_); }

  /// Its name, and what stands between that and the value.
  bool take_member(Member& member) {
    const char* const name = at_ + 1;
    const auto is = [&](const auto& word, Member meant) {
      member = meant;
      at_ = name + sizeof word - 1;
      return std::memcmp(name, word, sizeof word - 1) == 0;  // of a fixed length, and so no call
    };
    const auto known = [&] {
      switch (*name) {
        case 't': return name[1] == 'i' ? is("time", Member::time) : is("type", Member::type);
        case 'f': return is("f", Member::f);
        case 'p': return is("process", Member::process);
        case 'v': return is("value", Member::value);
        case 'i': return is("index", Member::index);
        case 'k': return is("key", Member::key);
        default: return false;
      }
    };
    if (!take(kQuote) || !known()) return false;
    if constexpr (kSyntax == Syntax::edn) return take(' ') && within();
    if (!take('"') || !take(':')) return false;
    take(' ');
    return within();
  }

  /// What separates members, and elements of a vector.
  bool take_gap() {
    const bool comma = take(','), blank = take(' ');
    return comma || (kSyntax == Syntax::edn && blank);
  }

  bool take_type(std::optional<Type>& type) {
    if (!take(kQuote)) return false;
    if (take("invoke"))
      type = Type::invoke;
    else if (take("ok"))
      type = Type::ok;
    else if (take("info"))
      type = Type::info;
    else if (take("fail"))
      type = Type::fail;
    else
      return false;
    return kSyntax == Syntax::edn || take('"');
  }

  /// A keyword; in JSON a string that could be one.
  bool take_name(std::string_view& name) {
    if (!take(kQuote)) return false;
    const char* const begin = at_;
    while (kPlainLetters[static_cast<unsigned char>(*at_)]) ++at_;
    name = {begin, static_cast<std::size_t>(at_ - begin)};
    return !name.empty() && (kSyntax == Syntax::edn || take('"'));
  }

  bool take_integer(std::optional<std::int64_t>& integer) {
    const bool negative = *at_ == '-';
    const char* const first = at_ + (negative ? 1 : 0);
    if (*first == '0' && (negative || is_digit(first[1]))) return false;
    const Digits digits = digits_at(first);
    if (digits.count != 0) {
      integer = negative ? -static_cast<std::int64_t>(digits.number) : static_cast<std::int64_t>(digits.number);
      at_ = first + digits.count;
      return true;
    }
    std::int64_t number = 0;  // more than digits_at takes, such as nanoseconds since 1970
    const auto [end, error] = std::from_chars(at_, end_, number);
    integer = number;
    at_ = end;
    return error == std::errc();
  }

  /// A whole form.
  bool take_form(Span& form) {
    const char* const begin = at_;
    if (!pass_form()) return false;
    form = {static_cast<std::size_t>(begin - begin_), static_cast<std::uint32_t>(at_ - begin)};
    return true;
  }

  /// The same; often it is a key and a value.
  bool take_value(Span& value) {
    const char* const begin = at_;
    if (*begin == '[' && (is_digit(begin[1]) || begin[1] == '"' || begin[1] == kQuote)) {
      ++at_;
      if (!pass_scalar() || !take_gap()) return false;
      const char* const second = at_;
      if (*second != '[' && pass_scalar() && take(']')) {
        value = {static_cast<std::size_t>(begin - begin_), static_cast<std::uint32_t>(at_ - begin),
                 static_cast<std::uint32_t>(second - begin)};
        return true;
      }
      at_ = begin;
    }
    return take_form(value);
  }

 private:
  static constexpr char kQuote = kSyntax == Syntax::edn ? ':' : '"';

  bool take(char c) {
    if (*at_ != c) return false;
    ++at_;
    return true;
  }
  template <std::size_t N>
  bool take(const char (&word)[N]) {
    if (std::memcmp(at_, word, N - 1) != 0) return false;
    at_ += N - 1;
    return true;
  }

  bool pass_form() {
    std::size_t open = 0;
    while (within()) {
      if (take('[')) {
        if (++open > kVectorsMax) return false;
        if (*at_ != ']') continue;
      } else if (!pass_scalar()) {
        return false;
      }
      for (; open != 0 && take(']'); --open) {
      }
      if (open == 0) return true;
      if (!take_gap()) return false;
    }
    return false;
  }

  /// What stands behind it says whether it is whole: "12" of "12.5" is none.
  bool pass_scalar() {
    if (is_digit(*at_) || *at_ == '-') {
      std::optional<std::int64_t> integer;
      return take_integer(integer);
    }
    if (*at_ == '"') return pass_text();
    std::string_view name;
    if (kSyntax == Syntax::edn && *at_ == ':') return take_name(name);
    return (kSyntax == Syntax::edn ? take("nil") : take("null")) || take("true") || take("false");
  }

  bool pass_text() {
    for (++at_; within(); ++at_) {
      if (*at_ == '"') return ++at_, true;
      if (*at_ == '\\' || static_cast<unsigned char>(*at_) < 0x20) return false;
    }
    return false;
  }

  const char* begin_;
  const char* at_;
  const char* end_;
};

Function PlainEventReader::function(std::string_view name, Words& words) {
  for (const auto& [known, function] : functions_) {
    if (known == name) return function;
  }
  const Function function = words.function(name);
  if (functions_.size() < kFunctionsMax) functions_.emplace_back(name, function);
  return function;
}

template <Syntax kSyntax>
bool PlainEventReader::read_members(std::size_t at, Words& words) {
  Cursor<kSyntax> cursor(text_, at);
  unsigned seen = 0;
  do {
    Member member{};
    if (!cursor.within() || !cursor.take_member(member)) return false;
    const unsigned bit = 1u << static_cast<unsigned>(member);
    if ((seen & bit) != 0) return false;
    seen |= bit;
    bool good = false;
    switch (member) {
      case Member::type: good = cursor.take_type(event_.type); break;
      case Member::f: {
        const std::size_t begin = cursor.position();
        std::string_view name;
        good = cursor.take_name(name);
        if (good) event_.function = function(name, words);
        event_.name = {begin, static_cast<std::uint32_t>(cursor.position() - begin)};
        break;
      }
      case Member::process: good = cursor.take_integer(event_.process); break;
      case Member::value: good = cursor.take_value(event_.value); break;
      case Member::time: good = cursor.take_integer(event_.time); break;
      case Member::index: good = cursor.take_integer(event_.index); break;
      case Member::key: good = cursor.take_form(event_.key); break;
    }
    if (!good) return false;
  } while (cursor.take_gap());
  if (event_.function == Function::cas) event_.value.second = 0;  // [OLD NEW] has no key
  end_ = cursor.position();
  return cursor.within() && cursor.next() == '}' && end_ - at < edn::kTokenBytesMax;
}

const Event* PlainEventReader::read(std::size_t at, std::size_t line, Words& words) {
  event_.line = line;
  event_.type.reset();
  event_.process.reset();
  event_.time.reset();
  event_.index.reset();
  event_.function = Function::none;
  event_.name = event_.key = event_.value = {};
  const bool read = syntax_ == Syntax::edn ? read_members<Syntax::edn>(at, words) : read_members<Syntax::json>(at, words);
  return read ? &event_ : nullptr;
}

}  // namespace clio::jepsen
