// Tested by tests/simulator/servers/server_log_test.cpp.
#include "src/simulator/runtime/log_secrets.hpp"

#include <algorithm>
#include <cctype>
#include <string_view>

#include "base/text/shell_word.hpp"
#include "base/text/terminal_escapes.hpp"
#include "src/support/text/secrets.hpp"

namespace clio {
namespace {

std::string log_text_in_lower_case(std::string text) {
  for (char& letter : text) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  return text;
}

/// Locks and parsers have tokens too, which readers and entries of `known` need. `before` and `after` surround the word "token".
bool is_secret_token(std::string_view before, std::string_view after, std::string_view value) {
  constexpr std::size_t kNumberMax = 20, kWordMax = 15;
  constexpr std::string_view kOfLogins[] = {"auth", "access", "api", "bearer", "refresh"};
  const auto has_only = [&](std::string_view letters, std::size_t from = 0) {
    return value.find_first_not_of(letters, from) == std::string_view::npos;
  };
  if (value == "null" || std::ranges::none_of(value, [](unsigned char letter) { return std::isalnum(letter) != 0; })) return false;
  if (after.starts_with(':') && (before.empty() || before.ends_with(' ')) && value.size() <= kWordMax &&
      (has_only("abcdefghijklmnopqrstuvwxyz.:", 1) || has_only("ABCDEFGHIJKLMNOPQRSTUVWXYZ_.:")))
    return false;
  before = before.substr(0, before.find_last_not_of(" _-.") + 1);
  if (std::ranges::any_of(kOfLogins, [&](std::string_view word) { return before.ends_with(word); })) return true;
  return !before.ends_with("fencing") && (value.size() > kNumberMax || !has_only("0123456789-.:/"));
}

/// Unlike a password, a token is one word, so the rest of the line stays.
std::string line_without_tokens(std::string line, std::string_view lower) {
  constexpr std::string_view kName = "token", kQuotes = " \t\\\"'`", kEnds = " \t\r\n\x1b\\\"'`,;&()[]{}<>";
  for (std::size_t name = lower.size(); name > 0 && (name = lower.rfind(kName, name - 1)) != std::string_view::npos;) {
    const std::string_view before = lower.substr(0, name);
    const std::size_t name_end = name + kName.size();
    std::size_t begin = line.find_first_not_of(kQuotes, name_end);
    if (begin == std::string::npos || line.compare(begin, 2, "::") == 0 || line.compare(begin, 2, "==") == 0) continue;
    const bool is_pair = line.compare(name_end, 4, "', '") == 0;  // a header in Python
    if (line[begin] == '=' || line[begin] == ':' || is_pair) {
      begin = std::min(line.find_first_not_of(" \t\\\"'`[>", begin + 1), line.size());
    } else if (line[name_end] != ' ' || line[begin] == '-' || !before.substr(before.find_last_of(kEnds) + 1).starts_with("--")) {
      continue;
    }
    for (const std::string_view wrapper : {"b'", "b\"", "Some(\"", "String(\"", "Bearer ", "bearer "}) {
      if (line.compare(begin, wrapper.size(), wrapper) == 0) begin += wrapper.size();
    }
    const std::string_view value = std::string_view(line).substr(begin, line.find_first_of(kEnds, begin) - begin);
    if (is_secret_token(before, lower.substr(name_end), value)) line.replace(begin, value.size(), "***");
  }
  return line;
}

std::string plain_line_without_passwords(const std::string& line) {
  static constexpr std::string_view kSigns[] = {"passw",   "passphrase",    "requirepass", "masterauth", "secret", "apikey", "api_key",
                                                "api-key", "authorization", "access_key",  "access-key", "_pass=", "_pwd="};
  const std::string lower = log_text_in_lower_case(line);
  const auto has = [&](std::string_view sign) { return lower.contains(sign); };
  if (std::ranges::none_of(kSigns, has) && !(has("://") && has("@"))) return has("token") ? line_without_tokens(line, lower) : line;
  const std::string hidden = Secrets(shell_quoted(line)).hidden_in(line);
  return line_without_tokens(hidden, log_text_in_lower_case(hidden));
}

}  // namespace

std::string log_line_without_passwords(const std::string& line) {
  if (line.contains(kEscape)) {  // a colour may stand between a name and its value
    const std::string plain = without_escapes(line);
    if (std::string hidden = plain_line_without_passwords(plain); hidden != plain) return hidden;
  }
  return plain_line_without_passwords(line);
}

}  // namespace clio
