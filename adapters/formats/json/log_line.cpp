// The parts of one line of a log.
// Tested by tests/adapters/printed_test.cpp and tests/fuzz/.
#include "adapters/formats/json/log_line.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text/blanks.hpp"
#include "base/text/digits.hpp"
#include "base/text/plain_text.hpp"

namespace clio {
namespace {

constexpr std::string_view kLogSpaces = " \t\r";

std::size_t end_of_word(std::string_view line, std::size_t at) { return std::min(line.find_first_of(kLogSpaces, at), line.size()); }

/// The position behind the quote that closes the one at `at`; npos if there is none.
std::size_t behind_quotes(std::string_view line, std::size_t at) {
  const char quote = line[at];
  for (++at; at < line.size() && line[at] != quote; ++at) at += line[at] == '\\' ? 1 : 0;
  return at < line.size() ? at + 1 : std::string_view::npos;
}

/// The position behind the quotes or brackets that begin at `at`; npos if they do not close.
std::size_t behind_group(std::string_view line, std::size_t at) {
  std::size_t depth = 0;
  while (at < line.size()) {
    const char c = line[at];
    if (c == '[' || c == '{' || c == '(') ++depth;
    if (c == ']' || c == '}' || c == ')') --depth;
    at = c == '"' || c == '\'' ? behind_quotes(line, at) : at + 1;
    if (depth == 0) return at;
  }
  return std::string_view::npos;
}

/// The part of a word that may be a log level: without a colour code before it, and the E of glog's E0531 or of Android's E/tag.
std::string_view level_in_word(std::string_view word) {
  if (const std::size_t end = word.find_first_not_of("0123456789;"); end != 0 && end != std::string_view::npos && word[end] == 'm')
    word.remove_prefix(end + 1);
  const bool has_date = (word.size() == 5 || word.size() == 9) && std::all_of(word.begin() + 1, word.end(), is_digit);
  if (has_date || word.find('/') == 1) word = word.substr(0, 1);
  return word.size() == 1 && (word.front() < 'A' || word.front() > 'Z') ? std::string_view() : word;
}

}  // namespace

std::string_view split_pairs(std::string_view line, std::vector<LogPair>& pairs) {
  pairs.clear();
  std::size_t first = line.size(), value_begin = 0;
  int unclosed = 0;  // each costs a search to the end of the line
  for (std::size_t at = 0; (at = line.find_first_not_of(kLogSpaces, at)) != std::string_view::npos;) {
    const std::size_t begin = at, sign = std::min(line.find_first_of(" \t\r=", begin), line.size());
    if (sign == line.size() || line[sign] != '=' || !begins_identifier(line[begin])) {
      at = end_of_word(line, begin);
      const std::string_view word = line.substr(begin, at - begin);
      if (!pairs.empty() && word != "|" && word != "-" && word != "," && word != ";")
        pairs.back().words = line.substr(value_begin, at - value_begin);
      continue;
    }
    first = std::min(first, begin);
    value_begin = sign + 1;
    const std::size_t opening = value_begin + (line.substr(value_begin).starts_with("b'") ? 1 : 0);  // Python's bytes
    std::size_t closed = value_begin;
    if (opening < line.size() && std::string_view("\"'[{(").contains(line[opening]) && unclosed < 4) {
      const std::size_t behind = behind_group(line, opening);
      if (behind == std::string_view::npos)
        ++unclosed;
      else
        closed = behind;
    }
    at = end_of_word(line, closed);
    std::string_view value = line.substr(value_begin, at - value_begin);
    if (closed != value_begin && closed + 1 == at && (value.ends_with(',') || value.ends_with(';'))) value.remove_suffix(1);
    pairs.push_back({.name = line.substr(begin, sign - begin), .value = value, .words = {}});
  }
  return without_blanks(line.substr(0, first));
}

bool names_operation(const std::vector<LogPair>& pairs, const names::Names& names) {
  bool process = false, op = false;
  for (const LogPair& pair : pairs) {
    const std::optional<names::Field> field = names.field(pair.name);
    process = process || field == names::Field::process;
    op = op || field == names::Field::op || (field == names::Field::type && names.operation(pair.value));
  }
  return process && op;
}

LogWords log_words(std::string_view before) {
  constexpr std::string_view kBetween = " \t:[]()<>|,\x1b";
  LogWords words;
  if (before.size() >= 3 && before[0] == '<' && before[1] >= '0' && before[1] <= '3' && before[2] == '>') words.level = "error";  // systemd
  bool has_level = false;
  for (std::size_t at = 0; (at = before.find_first_not_of(kBetween, at)) != std::string_view::npos;) {
    const std::string_view word = before.substr(at, before.find_first_of(kBetween, at) - at);
    at += word.size();
    const std::string_view name = level_in_word(word);
    const bool is_letter_in_text = name.size() == 1 && word.size() == 1 && !words.message.empty();  // "client E"
    const bool may_be_level = !has_level && !is_letter_in_text && std::ranges::none_of(name, is_digit);
    if (const std::optional<names::Level> level = may_be_level ? names::level_of(name) : std::nullopt) {
      has_level = true;
      if (level != names::Level::harmless) words.level = name;
    } else if (word != "-" && std::ranges::none_of(word, is_digit)) {
      words.message += (words.message.empty() ? "" : " ") + std::string(word);
    }
  }
  if (!names::tells_of_trouble(words.message)) words.message.clear();
  return words;
}

std::string json_of_python(std::string_view text) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kWords{
      {{"None", "null"}, {"True", "true"}, {"False", "false"}}};
  std::string json;
  json.reserve(text.size() + text.size() / 8);
  char quote = '\0';
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (quote != '\0') {
      if (c == quote) {
        quote = '\0';
        json += '"';
      } else if (c == '\\' && at + 1 < text.size()) {
        const char escaped = text[++at];
        if (escaped == 'x')
          json += "\\u00";
        else
          json += escaped == '\'' ? std::string(1, escaped) : std::string{'\\', escaped};
      } else {
        json += c == '"' ? "\\\"" : std::string(1, c);
      }
    } else if (c == '\'' || c == '"') {
      quote = c;
      json += '"';
    } else if (c == '(' || c == ')') {  // a tuple; that of one element ends with a comma
      if (c == ')' && json.ends_with(',')) json.pop_back();
      json += c == '(' ? '[' : ']';
    } else if (begins_identifier(c)) {
      std::size_t end = at;
      while (end < text.size() && begins_identifier(text[end])) ++end;
      const std::string_view word = text.substr(at, end - at);
      const auto known = std::ranges::find_if(kWords, [&](const auto& pair) { return pair.first == word; });
      json += known == kWords.end() ? word : known->second;
      at = end - 1;
    } else {
      json += c;
    }
  }
  return json;
}

}  // namespace clio
