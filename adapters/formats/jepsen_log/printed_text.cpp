// The idea for broken lines: a window has one width, so they are the longest of the text, there are several of them, and what follows each
// begins no entry. Where a value is open at the end of a line, its rest is in the next one, whatever broke it.
// Tested by tests/adapters/jepsen_log_test.cpp and tests/fuzz/.
#include "adapters/formats/jepsen_log/printed_text.hpp"

#include <algorithm>
#include <array>

#include "adapters/formats/jepsen_log/event_line.hpp"
#include "base/edn/lexer.hpp"
#include "base/text/terminal_escapes.hpp"

namespace clio::jepsen {
namespace {

constexpr std::size_t kNarrowest = 40;  // a window's width

std::string_view line_at(std::string_view text, std::size_t begin) {
  std::string_view line = text.substr(begin, std::min(text.find('\n', begin), text.size()) - begin);
  if (!line.empty() && line.back() == '\r') line.remove_suffix(1);
  return line;
}

/// Whether a logger begins a line so: with a level, or with a date.
bool begins_entry(std::string_view line) {
  constexpr std::array<std::string_view, 6> kLevels{"INFO", "WARN", "ERROR", "DEBUG", "TRACE", "FATAL"};
  const std::string_view word = line.substr(0, line.find_first_of(" \t"));
  const bool date = word.size() >= 10 && word[4] == '-' && word[7] == '-' && word.find_first_not_of("0123456789") == 4;
  return date || std::ranges::contains(kLevels, word);
}

/// The width at which lines were broken; 0 where they were not.
std::size_t width_of(std::string_view text) {
  std::size_t longest = 0, count = 0;
  for (std::size_t begin = 0; begin < text.size(); begin = std::min(text.find('\n', begin), text.size()) + 1) {
    const std::size_t size = line_at(text, begin).size();
    if (size > longest) count = 0;
    longest = std::max(longest, size);
    count += size == longest ? 1 : 0;
  }
  return longest >= kNarrowest && count > 1 ? longest : 0;
}

/// Whether the entry ends within its value.
bool is_open(std::string_view entry) {
  const auto count = [&](std::string_view signs) {
    return std::count_if(entry.begin(), entry.end(), [&](char c) { return signs.contains(c); });
  };
  if (count("[({") <= count("])}")) return false;
  const std::optional<EventLine> event = event_line(entry);
  return event && !event->event.trouble.empty();
}

/// Whether nothing was cut in two: "[1 2" and " 3]", but not "[1 2" and "3]", which may be 23 or 2 and 3.
bool is_clear(std::string_view entry, std::string_view next) {
  constexpr std::string_view kBetween = " \t,[](){}";
  return kBetween.contains(entry.back()) || kBetween.contains(next.front());
}

std::optional<std::string> unbroken(std::string_view text) {
  const std::size_t width = begins_entry(text) ? width_of(text) : 0;
  std::string whole;
  std::size_t copied = 0;  // of the text
  for (std::size_t begin = 0; begin < text.size();) {
    std::string_view part = line_at(text, begin);
    const std::size_t first = begin;
    std::string entry, breaks;
    const auto go_on = [&] { begin = std::min(text.find('\n', begin), text.size()) + 1; };
    go_on();
    while (begin < text.size()) {
      const std::string_view next = line_at(text, begin), so_far = entry.empty() ? part : entry;
      if (next.empty() || so_far.empty() || begins_entry(next)) break;
      if (part.size() != width && (!is_open(so_far) || !is_clear(so_far, next) || event_line(next))) break;
      if (entry.empty()) entry = part;
      entry += next;
      breaks += '\n';
      part = next;
      go_on();
    }
    if (breaks.empty() || !event_line(entry)) continue;
    whole.append(text.substr(copied, first - copied)).append(entry).append(breaks);
    copied = begin - 1;  // the line's own end stays
  }
  if (copied == 0) return std::nullopt;
  if (copied < text.size()) whole += text.substr(copied);
  return whole;
}

/// Of lines that a logger wrote as JSON, the events that it was given, or nothing, in each.
std::optional<std::string> messages_of(std::string_view text) {
  constexpr std::array<std::string_view, 3> kMessages{"message", "msg", "log"};
  std::string messages;
  bool some = false;
  for (std::size_t begin = 0; begin < text.size();) {
    edn::Lexer lexer(line_at(text, begin), edn::Syntax::json);
    if (lexer.next() != edn::Token::open || lexer.bracket() != '{') return std::nullopt;
    std::string message;
    while (lexer.next() == edn::Token::string) {
      const bool called_so = std::ranges::contains(kMessages, lexer.text());
      if (lexer.next() == edn::Token::string && called_so) message = lexer.text();
      if (!lexer.skip()) break;
    }
    std::ranges::replace(message, '\n', ' ');
    if (!event_line(message) && almost_an_event(message).empty()) message.clear();  // what else was logged is nothing to complain of
    some |= !message.empty();
    messages += message;
    begin = std::min(text.find('\n', begin), text.size());
    if (begin++ < text.size()) messages += '\n';
  }
  return some ? std::optional(std::move(messages)) : std::nullopt;
}

}  // namespace

std::optional<std::string> as_printed(std::string_view text) {
  if (text.starts_with("{\"")) {
    if (std::optional<std::string> messages = messages_of(text)) return messages;
  }
  if (!text.contains(kEscape)) return unbroken(text);
  std::string plain = without_escapes(text);
  std::optional<std::string> whole = unbroken(plain);
  return whole ? std::move(whole) : std::move(plain);
}

}  // namespace clio::jepsen
