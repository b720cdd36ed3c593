// Tested by tests/analysis/report/secrets_test.cpp.
#include "src/support/text/request_text.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdint>
#include <cstdlib>
#include <vector>

#include "base/text/shell_word.hpp"
#include "src/support/text/regex.hpp"

namespace clio {
namespace {

bool is_routine_request_header(std::string_view name) {
  static constexpr std::array kNames{"accept",     "accept-charset",   "accept-encoding", "accept-language", "cache-control",
                                     "connection", "content-encoding", "content-length",  "content-type",    "expect",
                                     "host",       "pragma",           "user-agent"};
  const auto is_same_letter = [](unsigned char written, unsigned char known) { return std::tolower(written) == known; };
  return std::ranges::any_of(kNames, [&](std::string_view known) { return std::ranges::equal(name, known, is_same_letter); });
}

/// Returns the quotation mark that is open at the end of this part of a shell command, or "".
std::string open_quote(const std::string& command) {
  char open = 0;
  for (std::size_t i = 0; i < command.size(); ++i) {
    const char c = command[i];
    if (c == '\\' && open != '\'') {
      ++i;
    } else if (c == open) {
      open = 0;
    } else if (open == 0 && (c == '\'' || c == '"')) {
      open = c;
    }
  }
  return open == 0 ? "" : std::string(1, open);
}

struct VariableUse {
  std::size_t begin = 0, end = 0;
  std::string name;
  bool is_raw = false;
};

std::vector<VariableUse> variable_uses(std::string_view text) {
  std::vector<VariableUse> uses;
  for (std::size_t at = 0; (at = text.find(kVariablePlaceholder, at)) != std::string_view::npos; ++at) {
    std::string_view rest = text.substr(at + kVariablePlaceholder.size());
    const std::string name(rest.begin(), std::ranges::find_if(rest, [](unsigned char c) { return std::isalnum(c) == 0 && c != '_'; }));
    rest.remove_prefix(name.size());
    const bool is_raw = rest.starts_with(kRawVariableEnd);
    if (!name.empty() && (is_raw || rest.starts_with('}'))) uses.push_back({at, text.find('}', at) + 1, name, is_raw});
  }
  return uses;
}

enum class PlainVariables : std::uint8_t { kept, verbatim, quoted };

std::string variables_filled_in(std::string_view text, PlainVariables plain) {
  std::string filled;
  std::size_t copied = 0;
  for (const VariableUse& use : variable_uses(text)) {
    if (!use.is_raw && plain == PlainVariables::kept) continue;
    const char* const set = std::getenv(use.name.c_str());
    const std::string value = set == nullptr ? "0" : set;
    filled += text.substr(copied, use.begin - copied);
    filled += !use.is_raw && plain == PlainVariables::quoted ? quoted_after(filled, value) : value;
    copied = use.end;
  }
  return filled.append(text.substr(copied));
}

}  // namespace

std::map<std::string, std::optional<std::string>> variables_in(std::string_view text) {
  std::map<std::string, std::optional<std::string>> variables;
  for (const VariableUse& use : variable_uses(text)) {
    const char* const value = std::getenv(use.name.c_str());
    variables[use.name] = value == nullptr ? std::nullopt : std::optional<std::string>(value);
  }
  return variables;
}

std::string with_raw_variables(std::string_view text) { return variables_filled_in(text, PlainVariables::kept); }
std::string with_variables(std::string_view text) { return variables_filled_in(text, PlainVariables::verbatim); }
std::string command_with_variables(std::string_view command) { return variables_filled_in(command, PlainVariables::quoted); }

std::string quoted_after(const std::string& command, const std::string& value) {
  const std::string word = shell_quoted(value);
  return word == value ? word : open_quote(command) + word + open_quote(command);
}

bool is_header(std::string_view text) {
  const std::size_t colon = text.find(':');
  return colon != std::string_view::npos && text.find_first_of("\r\n") == std::string_view::npos;
}

void for_each_secret_of_header(std::string_view header, const std::function<void(std::size_t begin, std::size_t size)>& visit) {
  constexpr std::size_t kBesidePlaceholderMin = 4;  // the "c" of "c{client_id}" is not a secret
  if (!is_header(header) || is_routine_request_header(header.substr(0, header.find(':')))) return;
  static const Regex kPlaceholder(
      R"(\{((key|value|expected)(64)?|length|request_id|client_id|token|address|addresses|host|port|env\.\w+(:raw)?)\})");
  std::size_t begin = std::min(header.find_first_not_of(" \t", header.find(':') + 1), header.size());
  const std::vector<Regex::Match> placeholders = kPlaceholder.matches_in(std::string(header.substr(begin)));
  for (const Regex::Match& placeholder : placeholders) {
    const std::string_view before = header.substr(begin, header.find(placeholder[0], begin) - begin);
    // The text directly before a variable or a token is its label, such as "Bearer " or "; session=".
    const bool has_label = placeholder[0].starts_with(kVariablePlaceholder) || placeholder[0] == "{token}";
    const std::size_t size = has_label ? before.find_last_of(";,") : before.size();
    if (size != std::string_view::npos && size >= kBesidePlaceholderMin) visit(begin, size);
    begin += before.size() + placeholder[0].size();
  }
  if (header.size() - begin >= (placeholders.empty() ? 1 : kBesidePlaceholderMin)) visit(begin, header.size() - begin);
}

std::string header_with_secrets_replaced(const std::string& header,
                                         const std::function<std::string(const std::string& secret)>& replacement) {
  std::string replaced;
  std::size_t copied = 0;
  for_each_secret_of_header(header, [&](std::size_t begin, std::size_t size) {
    replaced.append(header, copied, begin - copied).append(replacement(header.substr(begin, size)));
    copied = begin + size;
  });
  return replaced.append(header, copied);
}

}  // namespace clio
