// Tested by tests/testing/gate/assertions_test.cpp.
#include "src/simulator/runtime/line_patterns.hpp"

#include <regex.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <memory>
#include <string_view>

#include "base/text/terminal_escapes.hpp"
#include "src/simulator/runtime/crash_reason.hpp"
#include "src/support/text/replace_all.hpp"
#include "src/support/text/secrets.hpp"

namespace clio {
namespace {

/// As plain text such a pattern would match nothing, and every run would pass.
bool looks_like_expression(std::string pattern) {
  replace_all(pattern, std::string(Secrets::kHidden), "secret");  // as in a saved configuration
  constexpr std::string_view kSigns[] = {".*", ".+", "|", "\\", "[0-9", "[a-z", "[A-Z", "[^", "(?"};
  return pattern.starts_with('^') || pattern.ends_with('$') || pattern.starts_with('*') || pattern.ends_with('*') ||
         std::ranges::any_of(kSigns, [&](std::string_view sign) { return pattern.contains(sign); });
}

bool has_flags(const std::string& pattern) {
  const std::size_t last = pattern.rfind('/');
  return pattern.starts_with('/') && last > 0 && pattern.find_first_not_of("gimsuxy", last + 1) == std::string::npos;
}

Result<std::shared_ptr<regex_t>, std::string> compiled_expression(const std::string& expression) {
  for (std::size_t at = 0; at + 1 < expression.size(); ++at) {
    if (expression[at] == '\\' && expression[++at] == 'd') return Unexpected<std::string>("write [0-9] instead of \\d");
  }
  auto compiled = std::make_unique<regex_t>();
  if (const int error = regcomp(compiled.get(), expression.c_str(), REG_EXTENDED); error != 0) {
    std::array<char, 200> why{};
    regerror(error, compiled.get(), why.data(), why.size());
    return Unexpected<std::string>(why.data());
  }
  return std::shared_ptr<regex_t>(compiled.release(), [](regex_t* done) { regfree(done), delete done; });
}

constexpr const char* kDigits = "0123456789";

/// Of a word with a digit.
std::string pattern_of_word(const std::string& word) {
  constexpr std::size_t kLongNumber = 8;  // it may be hexadecimal
  const std::size_t number = word.find_first_of(kDigits);
  const bool is_hexadecimal = word.find_first_not_of("0123456789abcdefABCDEFx") == std::string::npos;
  const bool ends_in_number = word.find_first_not_of(kDigits, number) == std::string::npos;
  if (is_hexadecimal && (number > 0 || !ends_in_number || word.size() >= kLongNumber)) return "[[:xdigit:]x]+";
  return ends_in_number ? word.substr(0, number) + "[0-9]+" : "[[:alnum:]]*[0-9][[:alnum:]]*";
}

}  // namespace

std::string plain_pattern(std::string text) {
  const auto has_meaning = [](char letter) { return std::string_view("\\^$*+?()[]{}|").contains(letter); };
  std::ranges::replace_if(text, has_meaning, '.');
  return text;
}

std::string pattern_of_line(const std::string& line) {
  const auto is_in_word = [](unsigned char letter) { return std::isalnum(letter) != 0; };
  const std::string places = with_places("", line);
  std::string pattern;
  for (auto begin = line.begin(); begin != line.end();) {
    const auto end = is_in_word(*begin) ? std::find_if_not(begin, line.end(), is_in_word) : begin + 1;
    const std::string word(begin, end);
    const bool is_offset = begin != line.begin() && begin[-1] == '+' && word.starts_with("0x");
    const bool stays = is_offset || places.contains(":" + word + ")") || word.find_first_of(kDigits) == std::string::npos;
    pattern += stays ? plain_pattern(word) : pattern_of_word(word);
    begin = end;
  }
  return pattern;
}

Result<LinePatterns, std::string> LinePatterns::of(const std::vector<std::string>& patterns) {
  LinePatterns all;
  for (const std::string& pattern : patterns) {
    const std::string found = "found \"" + pattern + "\"; expected ";
    if (pattern.empty() || pattern.find_first_of(std::string_view("\n\r\0", 3)) != std::string::npos)
      return Unexpected(found + "non-empty text on a single line");
    if (pattern.size() > 2 && pattern.starts_with('/') && pattern.ends_with('/')) {
      const auto compiled = compiled_expression(pattern.substr(1, pattern.size() - 2));
      if (!compiled) return Unexpected(found + "a regular expression in the syntax of grep -E (" + compiled.error() + ")");
      all.searches_.emplace_back([expression = *compiled](std::string line) {
        std::ranges::replace(line, '\0', ' ');
        regmatch_t match{};
        return regexec(expression.get(), line.c_str(), 1, &match, 0) == 0 ? static_cast<std::size_t>(match.rm_so) : std::string::npos;
      });
    } else if (looks_like_expression(pattern) || has_flags(pattern)) {
      return Unexpected(found + "plain text, or a regular expression between slashes without flags, such as \"/panic|FATAL/\"");
    } else {
      all.searches_.emplace_back([pattern](const std::string& line) { return line.find(pattern); });
    }
  }
  return all;
}

std::optional<std::string> wrong_pattern(const std::string& pattern) {
  const Result<LinePatterns, std::string> patterns = pattern.empty() ? LinePatterns() : LinePatterns::of({pattern});
  return patterns ? std::nullopt : std::optional(patterns.error());
}

Result<LineGroups, std::string> LineGroups::of(const std::string& pattern) {
  constexpr std::size_t kGroupsMax = 2;
  const std::string found = "found \"" + pattern + "\"; expected ";
  if (pattern.size() <= 2 || !pattern.starts_with('/') || !pattern.ends_with('/'))
    return Unexpected(found + "a regular expression between slashes, such as \"/term ([0-9]+)/\"");
  if (const Result<LinePatterns, std::string> valid = LinePatterns::of({pattern}); !valid) return Unexpected(valid.error());
  const std::shared_ptr<regex_t> expression = compiled_expression(pattern.substr(1, pattern.size() - 2)).value();
  if (expression->re_nsub == 0 || expression->re_nsub > kGroupsMax)
    return Unexpected(found + "one or two capture groups in parentheses, but the pattern has " + std::to_string(expression->re_nsub));
  LineGroups groups;
  groups.search_ = [expression](std::string line) {
    std::ranges::replace(line, '\0', ' ');
    std::array<regmatch_t, 1 + kGroupsMax> matches{};
    std::vector<std::string> captured;
    // A search without groups is much faster, and most lines do not match.
    if (regexec(expression.get(), line.c_str(), 0, nullptr, 0) != 0) return captured;
    if (regexec(expression.get(), line.c_str(), matches.size(), matches.data(), 0) != 0) return captured;
    for (std::size_t group = 1; group <= expression->re_nsub; ++group) {
      const regmatch_t& match = matches.at(group);
      if (match.rm_so < 0) return std::vector<std::string>();
      captured.push_back(line.substr(static_cast<std::size_t>(match.rm_so), static_cast<std::size_t>(match.rm_eo - match.rm_so)));
    }
    return captured;
  };
  return groups;
}

std::optional<std::string> LinePatterns::match(const std::string& line) const {
  std::size_t first = std::string::npos;
  for (const auto& search : searches_) first = std::min(first, search(line));
  if (first != std::string::npos) return line.substr(first);
  return !line.contains(kEscape) ? std::nullopt : match(without_escapes(line));
}

}  // namespace clio
