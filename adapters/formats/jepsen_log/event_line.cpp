// One line of a log or of history.txt.
//
// The idea: loggers differ from version to version (a level, a date, a thread, a name, in any order), the event behind them does not. So it
// is found by its type, which stands between the process and the function, and everything before the process is the logger's. Source:
// Jepsen's op->str and prn-op. Tested by tests/adapters/jepsen_log_test.cpp, malformed_test.cpp and tests/fuzz/.
#include "adapters/formats/jepsen_log/event_line.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "adapters/formats/jepsen/values.hpp"
#include "base/edn/lexer.hpp"
#include "base/text/plain_text.hpp"

namespace clio::jepsen {
namespace {

using edn::Lexer;
using edn::Syntax;
using edn::Token;

constexpr std::string_view kBlanks = " \t";
constexpr std::array<std::string_view, 2> kLoggers{"jepsen.util", "jepsen.print"};

bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

/// "3", ":nemesis", "\"ana\"", or a name without a sign, which only tabs tell from a word of a sentence.
bool read_process(std::string_view word, bool tabs, Event& event) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
  if (error == std::errc() && end == word.data() + word.size()) {
    event.process = number;
    return true;
  }
  if (word.starts_with(":nemesis") || (tabs && word.size() > 1 && word.front() == ':'))
    word.remove_prefix(1);
  else if (word.size() > 2 && word.front() == '"' && word.back() == '"')
    word = word.substr(1, word.size() - 2);
  else if (!tabs || word.empty() || !is_letter(word.front()) || word.find_first_of(".:") != std::string_view::npos)
    return false;
  event.who = std::string(word);
  return true;
}

/// The form at `at`, whose end becomes `at`. Without one, or where it is none: what is there up to the next tab.
Span take_form(std::string_view line, std::size_t& at, bool& whole) {
  at = std::min(line.find_first_not_of(kBlanks, at), line.size());
  if (at == line.size()) return {};
  Lexer lexer(line.substr(at), Syntax::edn);
  lexer.next();
  whole = lexer.token() != Token::fault && lexer.skip();
  const std::size_t begin = at;
  at = whole ? at + lexer.end() : std::min(line.find('\t', at), line.size());
  whole &= at == line.size() || kBlanks.contains(line[at]);
  return {begin, static_cast<std::uint32_t>(at - begin)};
}

/// What an error says, alone or first in a vector.
void read_error(std::string_view text, Event& event) {
  event.has_error = true;
  Lexer lexer(text, Syntax::edn);
  Token token = lexer.next();
  if (token == Token::open && lexer.bracket() == '[') token = lexer.next();
  if (token == Token::keyword) {
    event.error = error_named(lexer.text());
  } else if (token == Token::number && lexer.integer() && lexer.integer()->as_int()) {
    event.error = error_of_code(*lexer.integer()->as_int());
    event.error_is_code = true;
  }
}

/// Whether an event may follow: nothing, a sign ("jepsen.util - ", "[jepsen worker 0] jepsen.util: ", "control | ", a time in
/// brackets) or a logger's name, rather than a sentence or a value of another format that has an event's words.
bool may_be_loggers(std::string_view before) {
  if (before.empty() || std::string_view(":-|]").contains(before.back())) return true;
  const std::string_view name = before.substr(before.find_last_of(kBlanks) + 1);
  return name.contains('.') &&
         std::ranges::all_of(name, [](char c) { return is_letter(c) || c == '.' || c == '-' || c == '_' || c == '$'; });
}

std::optional<EventLine> event_at(std::string_view line, std::size_t type_begin, std::size_t type_end) {
  std::string_view name = line.substr(type_begin, type_end - type_begin);
  const bool colon = name.front() == ':';
  if (colon) name.remove_prefix(1);
  const std::optional<Type> type = type_named(name);
  if (!type || type_begin == 0 || type_end == line.size()) return std::nullopt;
  const bool tabs = line[type_begin - 1] == '\t' && line[type_end] == '\t';
  if (!colon && !tabs) return std::nullopt;
  const std::size_t process_end = line.find_last_not_of(kBlanks, type_begin - 1);
  if (process_end == std::string_view::npos) return std::nullopt;
  const std::size_t before = line.find_last_of(kBlanks, process_end);
  const std::size_t process_begin = before == std::string_view::npos ? 0 : before + 1;
  EventLine found{.before = trimmed(line.substr(0, process_begin)), .event = {}};
  if (found.before == ">") found.before = {};  // as mail and forums quote a line
  if (!may_be_loggers(found.before)) return std::nullopt;
  Event& event = found.event;
  event.type = type;
  std::string_view process = line.substr(process_begin, process_end + 1 - process_begin);
  if (found.before.empty() && process.starts_with('[')) {  // [3 :invoke :read nil], as Knossos keeps events
    if (trimmed(line).back() != ']') return std::nullopt;
    process.remove_prefix(1);
    line = line.substr(0, line.rfind(']'));
  }
  if (!read_process(process, tabs, event)) return std::nullopt;
  std::size_t at = type_end;
  bool whole = true;
  event.name = take_form(line, at, whole);
  if (event.name.absent()) return std::nullopt;
  std::string_view function = event.name.of(line);
  if (function.front() == ':') function.remove_prefix(1);
  event.function = function == "nil" ? Function::none : function_named(function);
  event.value = take_form(line, at, whole);
  const std::string_view value = event.value.of(line);
  if (!whole && event.who.empty()) {
    const bool open = value.find_first_of("[({#") == 0;
    event.trouble = "found the value " + shown(value) + "; expected a complete EDN value, such as nil, 3 or [1 3]" +
                    (open ? " (was the line broken in two?)" : "");
  }
  found.cut_short =
      !value.empty() && at == line.size() && value.back() != ']' && value.back() != '"' && value.back() != '}' && value != "nil";
  const std::string_view error = trimmed(line.substr(at));
  if (!error.empty() && error != "nil") {
    read_error(error, event);
  } else if ((*type == Type::fail || *type == Type::info) && value.starts_with(':') && !event.who.contains("nemesis")) {
    read_error(value, event);  // the oldest versions write an error in the value's place
    if (*type == Type::info || event.error != Error::none) event.value = {};
  }
  return found;
}

}  // namespace

std::optional<EventLine> event_line(std::string_view line) {
  for (std::size_t end = 0, begin = line.find_first_not_of(kBlanks); begin != std::string_view::npos;
       begin = line.find_first_not_of(kBlanks, end)) {
    end = std::min(line.find_first_of(kBlanks, begin), line.size());
    const std::size_t size = end - begin;
    if (size < 2 || size > 7) continue;  // "ok" to ":invoke"
    if (std::optional<EventLine> found = event_at(line, begin, end)) return found;
  }
  return std::nullopt;
}

std::string almost_an_event(std::string_view line) {
  for (const std::string_view logger : kLoggers) {
    const std::size_t marker = line.find(logger);
    if (marker == std::string_view::npos) continue;
    std::string_view rest = line.substr(marker + logger.size());
    rest.remove_prefix(std::min(rest.find_first_not_of(" :-"), rest.size()));
    const std::size_t first = rest.find('\t'), second = rest.find('\t', std::min(first, rest.size() - 1) + 1);
    if (first == std::string_view::npos || second == std::string_view::npos) return {};
    const std::string_view process = rest.substr(0, first), type = rest.substr(first + 1, second - first - 1);
    if (!type_named(type.starts_with(':') ? type.substr(1) : type)) {
      return "found " + (type.empty() ? "no type" : "the type " + shown(type)) + "; expected :invoke, :ok, :fail or :info";
    }
    if (trimmed(rest.substr(second)).empty()) return "found an event without a function; expected one such as :read";
    return "found " + (process.empty() ? "no process" : "the process " + shown(process)) +
           "; expected an integer, or a name such as :nemesis";
  }
  return {};
}

}  // namespace clio::jepsen
