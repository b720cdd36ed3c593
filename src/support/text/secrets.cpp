// The command is split into words as a shell splits it. Each letter remembers its place in the command, so that a password can be taken
// out however it is quoted, and everything else stays as it was typed.
//
// Tested by tests/analysis/report/secrets_test.cpp.
#include "src/support/text/secrets.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <fstream>
#include <functional>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/text/percent.hpp"
#include "src/support/text/replace_all.hpp"
#include "src/support/text/request_text.hpp"
#include "src/support/text/server_urls.hpp"

namespace clio {
namespace {

constexpr int kNestedCommandsMax = 4;
constexpr std::size_t kRepeatedSecretMin = 3;  // a shorter text occurs by chance in every message
constexpr std::size_t kUnnamedSecretMin = 6;   // shorter values of variables and headers are mostly settings, such as "info" or 8080
constexpr std::size_t kUnnamedCodeMin = 4;     // for a mix of letters and digits

struct ShellLetter {
  std::size_t begin = 0, end = 0;  ///< in the command, with the backslash before it
  bool quoted = false;
  bool expands = false;  ///< it begins a variable or a command substitution
};

struct ShellText {
  std::string text;
  std::vector<ShellLetter> letters;  ///< one for each byte of the text
};

bool is_shell_blank(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; }
bool is_shell_quote(char c) { return c == '\'' || c == '"'; }
bool is_in_setting_name(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-'; }

bool begins_json_object(std::string_view text) {
  const std::size_t brace = text.find_first_not_of(" \t\r\n"), name = text.find_first_not_of(" \t\r\n", brace + 1);
  return name != std::string_view::npos && text[brace] == '{' && text[name] == '"';
}

/// The words of a command, or the strings of a JSON object, without their quotes.
std::vector<ShellText> shell_words_of(const ShellText& command) {
  const std::string_view separators = begins_json_object(command.text) ? ",:{}[]" : ";|&<>()";
  std::vector<ShellText> words(1);
  char quote = 0;
  for (std::size_t i = 0; i < command.text.size(); ++i) {
    const char c = command.text[i];
    ShellLetter letter = command.letters[i];
    const bool escapes = c == '\\' && i + 1 < command.text.size() &&
                         (quote == 0 || (quote == '"' && std::string_view("$`\"\\").find(command.text[i + 1]) != std::string_view::npos));
    if (quote == 0 ? is_shell_quote(c) : c == quote) {
      quote = quote == 0 ? c : '\0';
    } else if (quote == 0 && (is_shell_blank(c) || separators.find(c) != std::string_view::npos)) {
      if (!words.back().text.empty()) words.emplace_back();
    } else {
      if (escapes) letter.end = command.letters[++i].end;
      letter.quoted = escapes || quote != 0;
      letter.expands = letter.expands || ((c == '$' || c == '`') && quote != '\'');
      words.back().text += command.text[i];
      words.back().letters.push_back(letter);
    }
  }
  return words;
}

ShellText as_one_quoted_word(ShellText text) {
  for (ShellLetter& letter : text.letters) letter.quoted = true;
  return text;
}

bool names_a_secret(std::string_view written) {
  static constexpr std::array<std::string_view, 14> kEndings{"password", "passwd",     "passphrase",    "requirepass", "-pass",
                                                             "-pwd",     "secret",     "secret-key",    "access-key",  "api-key",
                                                             "apikey",   "masterauth", "authorization", "-auth"};
  std::string name = "-";
  for (const char c : written) name += c == '_' ? '-' : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  if (written == "PWD" || name.find("-no-") != std::string::npos) return false;
  return name.ends_with("token") ||
         std::any_of(kEndings.begin(), kEndings.end(), [&](std::string_view ending) { return name.ends_with(ending); });
}

/// The position of the first of `ends` from `begin` on that no backslash escapes, or the end of the text.
std::size_t unescaped_end(std::string_view text, std::size_t begin, std::string_view ends) {
  while (begin < text.size() && ends.find(text[begin]) == std::string_view::npos) begin += text[begin] == '\\' ? 2U : 1U;
  return std::min(begin, text.size());
}

/// The end of a value without the quotes at its end that were opened before it.
std::size_t before_closing_quote(std::string_view text, std::size_t begin, std::size_t end) {
  while (end > begin && is_shell_quote(text[end - 1]) && text.find(text[end - 1]) < begin) --end;
  return end;
}

class SecretFinder {
 public:
  explicit SecretFinder(std::string_view command) : hidden(command.size(), false) {
    ShellText whole{.text = std::string(command), .letters = {}};
    for (std::size_t i = 0; i < command.size(); ++i) whole.letters.push_back({.begin = i, .end = i + 1});
    if (begins_json_object(command)) search_settings(as_one_quoted_word(whole), false);
    std::vector<ShellText> commands{std::move(whole)};
    for (int depth = 0; depth < kNestedCommandsMax; ++depth) {
      std::vector<ShellText> nested;
      for (const ShellText& one : commands) search_command(one, nested);
      commands = std::move(nested);
    }
  }

  std::vector<bool> hidden;  ///< for each byte of the command
  std::vector<std::string> values, header_values;

 private:
  /// Adds the words that may be commands themselves to `nested`.
  void search_command(const ShellText& command, std::vector<ShellText>& nested) {
    std::string before;
    bool redis_cli = false, curl = false, in_headers = false;
    for (const ShellText& word : shell_words_of(command)) {
      const std::string& text = word.text;
      in_headers = (in_headers || before == "headers") && is_header(text);
      const bool is_curl_header = before == "-H" || (before.starts_with('-') && before.ends_with("-header"));
      if (in_headers || (is_curl_header && std::none_of(word.letters.begin(), word.letters.end(), std::mem_fn(&ShellLetter::expands))))
        search_header(word);
      const bool after_option = before.starts_with('-') && std::all_of(before.begin(), before.end(), is_in_setting_name);
      if (after_option && !text.starts_with("--") && (names_a_secret(before) || (redis_cli && before == "-a"))) hide(word, 0, text.size());
      if (curl && (before == "-b" || before == "--cookie") && text.find('=') != std::string::npos)
        hide(word, text.find('=') + 1, text.size());
      const bool user = before == "-u" || before == "--user" || text.starts_with("--user=");
      if (user && text.find(':') != std::string::npos && text.find("://") == std::string::npos) hide(word, text.find(':') + 1, text.size());
      if (const std::size_t skipped = text.starts_with("--at=") ? 5 : 0; skipped > 0 || before == "--at") {
        for (const PasswordPlace& place : passwords_in_urls(std::string_view(text).substr(skipped)))
          hide(word, skipped + place.begin, skipped + place.end);
      }
      search_uris(word);
      search_settings(word, text.starts_with('-') || before == "env" || before == "export" || before == "-e" || before == "--env");
      if (text.find_first_of(" \t\n'\"\\") != std::string::npos) nested.push_back(word);
      redis_cli = redis_cli || text.ends_with("redis-cli") || text.ends_with("valkey-cli");
      curl = curl || text.ends_with("curl");
      before = text;
    }
  }

  /// A server may log only the credential of "Bearer CREDENTIAL" or "name=CREDENTIAL; ...".
  void search_header(const ShellText& word) {
    for_each_secret_of_header(word.text, [&](std::size_t begin, std::size_t size) {
      mark(word, begin, begin + size);
      const std::string value = header_values.emplace_back(word.text.substr(begin, size));
      for (std::size_t at = 0; (at = value.find_first_of(" =", value.find_first_not_of("; ", at))) != std::string::npos;) {
        const std::size_t end = value.find(';', ++at);
        header_values.push_back(value.substr(at, end - at));
        at = end;
      }
    });
  }

  /// scheme://user:password@host, and redis://password@host
  void search_uris(const ShellText& word) {
    const std::string_view text = word.text;
    for (std::size_t begin = text.find("://"); begin != std::string_view::npos;) {
      const std::size_t end = unescaped_end(text, begin += 3, " \t\n");
      const std::string_view rest = text.substr(begin, end - begin);
      const std::size_t colon = rest.find(':'), at = rest.rfind('@');
      if (at != std::string_view::npos && colon < at) hide(word, begin + colon + 1, begin + at);
      const bool redis = text.substr(0, begin).ends_with("redis://") || text.substr(0, begin).ends_with("rediss://");
      if (const std::size_t first = rest.find('@'); redis && first < colon && first < rest.find(",redis")) hide(word, begin, begin + first);
      begin = text.find("://", end);
    }
  }

  /// name=value and "name": "value". `one_setting`: a setting that begins the word fills it, blanks included.
  void search_settings(const ShellText& word, bool one_setting) {
    const std::string_view text = word.text;
    for (std::size_t end = 0; end < text.size();) {
      const std::size_t name = end;
      while (end < text.size() && is_in_setting_name(text[end])) ++end;
      if (end == name) {
        ++end;
      } else if (names_a_secret(text.substr(name, end - name))) {
        end = hide_value(word, name, end, (one_setting && name == 0) || !word.letters[name].quoted);
      }
    }
  }

  /// Hides the value that follows a name, if one does. Returns where the search goes on.
  std::size_t hide_value(const ShellText& word, std::size_t name, std::size_t name_end, bool fills_word) {
    const std::string_view text = word.text;
    const std::size_t sign = text.find_first_not_of(" \t\n'\"", name_end);
    if (sign == std::string_view::npos || sign + 1 == text.size()) return name_end;
    const bool colon = text[sign] == ':' && (is_shell_quote(text[sign - 1]) || is_shell_blank(text[sign + 1]));  // not HOST:PORT
    const std::size_t begin = text.find_first_not_of(" \t\n", sign + 1);
    if ((text[sign] != '=' && !colon) || begin == std::string_view::npos) return name_end;
    const bool in_query = name > 0 && (text[name - 1] == '?' || text[name - 1] == '&');
    if (in_query) return hide(word, begin, before_closing_quote(text, begin, unescaped_end(text, begin, "& \t\n")));
    if (fills_word) return hide(word, begin, text.size());
    if (is_shell_quote(text[begin])) return hide(word, begin + 1, unescaped_end(text, begin + 1, text.substr(begin, 1)));
    return hide(word, begin, before_closing_quote(text, begin, unescaped_end(text, begin, colon ? "'\"\n" : " \t\n")));
  }

  /// Returns `end`.
  std::size_t hide(const ShellText& word, std::size_t begin, std::size_t end) {
    if (begin >= end || word.letters[begin].expands) return end;
    for (const std::string_view placeholder :
         std::array<std::string_view, 6>{kVariablePlaceholder, "{key", "{value", "{request_id}", "{client_id}", "{token}"}) {
      if (word.text.substr(begin, end - begin).find(placeholder) != std::string::npos) return end;
    }
    values.push_back(word.text.substr(begin, end - begin));
    if (std::string decoded = percent_decoded(values.back()); decoded != values.back()) values.push_back(std::move(decoded));
    mark(word, begin, end);
    return end;
  }

  void mark(const ShellText& word, std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) {
      for (std::size_t byte = word.letters[i].begin; byte < word.letters[i].end; ++byte) hidden[byte] = true;
    }
  }
};

}  // namespace

Secrets::Secrets(std::string_view command) {
  SecretFinder found(command);
  for (std::size_t i = 0; i < command.size(); ++i) {
    if (!found.hidden[i]) {
      command_ += command[i];
      continue;
    }
    if (i == 0 || !found.hidden[i - 1]) {
      command_ += kHidden;
      replaced_.emplace_back();
    }
    replaced_.back() += command[i];
  }
  for (const std::string& value : found.values) {
    // A password such as "postgres" may also be the name of a program or a role. Hiding that name would garble reports, and reveal the
    // password.
    const bool is_word = value.find_first_not_of("abcdefghijklmnopqrstuvwxyz") == std::string::npos;
    const bool is_name = is_word && command_.find('"' + value + '"') != std::string::npos;
    if (!is_name && value.size() >= kRepeatedSecretMin) insert(value);
  }
  for (const std::string& value : found.header_values) add_value(value);
  for (const auto& [name, value] : variables_in(command)) add_value(value.value_or(""));
}

void Secrets::insert(const std::string& value) {
  if (std::count(values_.begin(), values_.end(), value) > 0) return;
  values_.insert(std::find_if(values_.begin(), values_.end(), [&](const std::string& other) { return other.size() < value.size(); }),
                 value);
}

void Secrets::add(const Secrets& other) {
  for (const std::string& value : other.values_) insert(value);
}

void Secrets::add_value(const std::string& value) {
  const bool is_word_or_number =
      value.find_first_of("0123456789") == std::string::npos || value.find_first_not_of("0123456789.") == std::string::npos;
  if (value.size() < (is_word_or_number ? kUnnamedSecretMin : kUnnamedCodeMin)) return;
  insert(value);
  insert(percent_encoded(value));
  for (const bool only_ascii : {false, true}) {
    const std::string json = nlohmann::json(value).dump(-1, ' ', only_ascii, nlohmann::json::error_handler_t::replace);
    insert(json.substr(1, json.size() - 2));
  }
  const std::size_t at = value.rfind('@'), colon = value.rfind(':', at);  // as in user:password@host
  if (at != std::string::npos && colon != std::string::npos && at - colon > kUnnamedSecretMin)
    insert(value.substr(colon + 1, at - colon - 1));
  // Logs and traces are split into lines, and a key in PEM format has several.
  for (std::size_t begin = 0, end = 0; begin < value.size(); begin = end + 1) {
    end = std::min(value.find('\n', begin), value.size());
    if (end - begin >= kUnnamedSecretMin) insert(value.substr(begin, end - begin));
  }
}

std::string Secrets::hidden_in(std::string text) const {
  for (const std::string& value : values_) replace_all(text, value, std::string(kHidden));
  // A long message or log line may have been cut in the middle of a secret.
  for (const std::string_view value : values_) {
    const std::string_view whole = std::string_view(text).substr(0, text.size() - (text.ends_with("...") ? 3 : 0));
    const std::size_t begin = whole.rfind(value.substr(0, kUnnamedSecretMin));
    if (begin != std::string::npos && value.starts_with(whole.substr(begin))) text.replace(begin, whole.size() - begin, kHidden);
  }
  return text;
}

void Secrets::hide_in_files(const std::filesystem::path& path) const {
  if (values_.empty()) return;
  std::error_code unknown;
  for (const std::filesystem::path& file : std::filesystem::directory_iterator(path, unknown)) hide_in_files(file);
  if (!std::filesystem::is_regular_file(path, unknown)) return;
  std::ifstream in(path, std::ios::binary);
  const std::string text = hidden_in({std::istreambuf_iterator<char>(in), {}});
  std::ofstream(path, std::ios::binary | std::ios::trunc) << text;
}

}  // namespace clio
