// The search splits a command into words as a shell does, and JSON into its strings. It then searches each word or string again, because it
// may contain another command or JSON. Each character keeps its position in the original command, so a password can be removed however it
// is quoted, and the rest of the command stays as it was typed.
//
// Tested by tests/analysis/report/secrets_test.cpp.
#include "src/support/text/secrets.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdint>
#include <fstream>
#include <functional>
#include <nlohmann/json.hpp>
#include <span>
#include <utility>
#include <vector>

#include "base/text/percent.hpp"
#include "base/text/shell_word.hpp"
#include "src/support/text/request_text.hpp"
#include "src/support/text/server_urls.hpp"

namespace clio {
namespace {

constexpr int kNestedCommandsMax = 6;
constexpr std::size_t kRepeatedSecretMin = 3;  // a shorter text occurs by chance in every message
constexpr std::size_t kUnnamedSecretMin = 6;   // shorter values of variables and headers are mostly settings, such as "info" or 8080
constexpr std::size_t kUnnamedCodeMin = 4;     // for a mix of letters and digits

struct ShellLetter {
  std::size_t begin = 0, end = 0;  ///< its bytes in the original command, including a backslash that escapes it
  bool quoted = false;
  bool expands = false;  ///< it begins a variable or a command substitution
};

struct ShellText {
  std::string text;
  std::vector<ShellLetter> letters;  ///< one for each byte of the text
  /// A string of JSON is not yet parsed as a command, so its letters do not say whether a $ expands.
  enum class Form : std::uint8_t { word, json, json_string } form = Form::word;
  bool ends_command = false;  ///< a line break, an operator such as | or the end of the text follows this word

  [[nodiscard]] ShellText part(std::size_t begin, std::size_t end, Form its_form) const {
    return {text.substr(begin, end - begin),
            {letters.begin() + static_cast<std::ptrdiff_t>(begin), letters.begin() + static_cast<std::ptrdiff_t>(end)},
            its_form};
  }
};

bool is_shell_blank(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; }
bool is_shell_quote(char c) { return c == '\'' || c == '"'; }
bool is_in_setting_name(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-'; }

/// The position of the first of `ends` from `begin` on that no backslash escapes, or the end of the text.
std::size_t unescaped_end(std::string_view text, std::size_t begin, std::string_view ends) {
  while (begin < text.size() && !ends.contains(text[begin])) begin += text[begin] == '\\' ? 2U : 1U;
  return std::min(begin, text.size());
}

bool begins_json_object(std::string_view text) {
  const std::size_t name = text.starts_with('{') ? text.find_first_not_of(" \t\r\n", 1) : std::string_view::npos;
  if (name == std::string_view::npos || text[name] != '"') return false;
  const std::size_t colon = text.find_first_not_of(" \t\r\n", unescaped_end(text, name + 1, "\"") + 1);
  return colon != std::string_view::npos && text[colon] == ':';
}

/// The position after the JSON object that begins at `begin`, or the end of the text.
std::size_t end_of_json(std::string_view text, std::size_t begin) {
  for (std::size_t i = begin, depth = 0; i < text.size(); ++i) {
    if (text[i] == '"') {
      i = unescaped_end(text, i + 1, "\"");
    } else if (text[i] == '{') {
      ++depth;
    } else if (text[i] == '}' && --depth == 0) {
      return i + 1;
    }
  }
  return text.size();
}

/// Decodes the contents of a JSON string. A \u escape stays as it is.
ShellText json_string_of(const ShellText& literal) {
  constexpr std::string_view kEscaped = "\"\\/nrt", kDecoded = "\"\\/\n\r\t";
  ShellText decoded{.text = {}, .letters = {}, .form = ShellText::Form::json_string};
  for (std::size_t i = 0; i < literal.text.size(); ++i) {
    ShellLetter letter = literal.letters[i];
    const std::size_t escape = literal.text[i] == '\\' ? kEscaped.find(literal.text[i + 1]) : std::string_view::npos;
    if (escape != std::string_view::npos) letter.end = literal.letters[++i].end;
    letter.quoted = true;
    decoded.text += escape != std::string_view::npos ? kDecoded[escape] : literal.text[i];
    decoded.letters.push_back(letter);
  }
  return decoded;
}

/// True for "METHOD /PATH [BODY]", which no shell reads.
bool is_http_request(std::string_view text) {
  const std::size_t method_end = text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ");
  return method_end != 0 && method_end != std::string_view::npos && text.substr(method_end).starts_with(" /");
}

/// Returns the words of a command without their quotes. A JSON object outside of quotes is one word. No word is empty.
std::vector<ShellText> shell_words_of(const ShellText& command) {
  const bool is_shell = !is_http_request(command.text);
  const bool has_escaped_lines = command.text.contains("AUTH ");  // as in a request template, or an argument of printf
  const std::string_view separators = is_shell ? "\n;|&<>()" : "\n&";
  std::vector<ShellText> words(1);
  const auto end_word = [&] {
    if (!words.back().text.empty()) words.emplace_back();
  };
  const auto end_command = [&] {
    end_word();
    if (words.size() > 1) words[words.size() - 2].ends_command = true;
  };
  char quote = 0;
  for (std::size_t i = 0; i < command.text.size(); ++i) {
    const std::string_view rest = std::string_view(command.text).substr(i);
    const char c = rest.front();
    const bool escapes =
        is_shell && c == '\\' && rest.size() > 1 && (quote == 0 || (quote == '"' && std::string_view("$`\"\\").contains(rest[1])));
    if (quote == 0 && begins_json_object(rest)) {
      const std::size_t end = end_of_json(command.text, i);
      end_word();
      words.insert(words.end() - 1, command.part(i, end, ShellText::Form::json));
      i = end - 1;
    } else if (quote == 0 ? is_shell && is_shell_quote(c) : c == quote) {
      quote = quote == 0 ? c : '\0';
    } else if (escapes && rest[1] == '\n') {  // the command continues on the next line
      ++i;
    } else if (escapes && has_escaped_lines && (rest[1] == 'r' || rest[1] == 'n')) {
      end_command();
      ++i;
    } else if (quote == 0 && separators.contains(c)) {
      end_command();
    } else if (quote == 0 && is_shell_blank(c)) {
      end_word();
    } else {
      ShellLetter letter = command.letters[i];
      if (escapes) letter.end = command.letters[++i].end;
      letter.quoted = escapes || quote != 0;
      letter.expands = letter.expands || (is_shell && (c == '$' || c == '`') && quote != '\'');
      words.back().text += command.text[i];
      words.back().letters.push_back(letter);
    }
  }
  end_command();
  words.pop_back();
  return words;
}

/// Returns where the password begins in a word, if a well-known command has one after the words `before`. Returns npos otherwise.
std::size_t positional_password(std::span<const ShellText> before, const ShellText& word) {
  using Keywords = std::initializer_list<std::string_view>;
  const auto follows = [&](std::size_t distance, Keywords keywords) {
    return distance <= before.size() && std::ranges::count(keywords, before[before.size() - distance].text) > 0 &&
           std::ranges::none_of(before.last(distance), &ShellText::ends_command);
  };
  const auto is_after = [&](Keywords endings) {
    const auto has = [&](std::string_view ending) {
      return std::ranges::any_of(before, [&](auto& one) { return one.text.ends_with(ending); });
    };
    return std::ranges::any_of(endings, has);
  };
  const auto is_last_argument_of = [&](std::string_view name) { return word.ends_command && (follows(1, {name}) || follows(2, {name})); };
  const bool is_shell_word = word.form == ShellText::Form::word;  // in JSON, the string before it may be an unrelated name
  if (is_shell_word && follows(1, {"requirepass", "masterauth"})) return 0;
  if (follows(2, {"add_user", "change_password", "authenticate_user"}) && is_after({"rabbitmqctl"})) return 0;
  const bool is_sql_string = is_shell_word && word.letters.front().quoted;
  if (is_sql_string && (follows(1, {"PASSWORD", "password"}) || follows(2, {"IDENTIFIED", "identified"}))) return 0;
  if (is_last_argument_of("AUTH")) return 0;
  if ((follows(1, {"-a"}) || is_last_argument_of("auth")) && is_after({"redis-cli", "valkey-cli"})) return 0;
  if (word.text.starts_with('>') && is_after({"SETUSER", "setuser", "--user"})) return 1;
  if (follows(1, {"-b", "--cookie"}) && word.text.contains('=') && is_after({"curl"})) return word.text.find('=') + 1;
  const bool is_login = (follows(1, {"-u", "--user"}) || word.text.starts_with("--user=")) && !word.text.contains("://");
  return is_login && word.text.contains(':') ? word.text.find(':') + 1 : std::string::npos;
}

/// Returns the end of the value at [begin, end), excluding trailing quotes that close a string around it.
std::size_t before_closing_quote(std::string_view text, std::size_t begin, std::size_t end) {
  while (end > begin && is_shell_quote(text[end - 1]) && text.find(text[end - 1]) < begin) --end;
  return end;
}

/// The position of the first placeholder of a template or a rule, or npos.
std::size_t first_placeholder(std::string_view text) {
  constexpr std::array<std::string_view, 10> kBeginnings{kVariablePlaceholder, "{key",    "{value", "{expected", "{request_id}",
                                                         "{client_id}",        "{token}", "{num",   "{word}",    "{any}"};
  std::size_t first = std::string_view::npos;
  for (const std::string_view beginning : kBeginnings) first = std::min(first, text.find(beginning));
  return first;
}

/// True if the value is unlikely to be a word, a name or a number that has nothing to do with the secret.
bool is_distinctive(const std::string& value) {
  return value.size() >= kUnnamedSecretMin && value.find_first_not_of("abcdefghijklmnopqrstuvwxyz ", 1) != std::string::npos &&
         value.find_first_not_of("0123456789.") != std::string::npos;
}

/// True for a value such as that of `--auth none`.
bool is_switch(std::string_view value) {
  constexpr std::array<std::string_view, 9> kWords{"none", "true", "false", "yes", "no", "on", "off", "enabled", "disabled"};
  return std::ranges::contains(kWords, value);
}

class SecretFinder {
 public:
  explicit SecretFinder(std::string_view command) : hidden(command.size(), false) {
    ShellText whole{.text = std::string(command), .letters = {}};
    for (std::size_t i = 0; i < command.size(); ++i) whole.letters.push_back({.begin = i, .end = i + 1});
    std::vector<ShellText> commands{std::move(whole)};
    for (int depth = 0; depth < kNestedCommandsMax; ++depth) {
      std::vector<ShellText> nested;
      for (const ShellText& one : commands) search_words(shell_words_of(one), nested);
      commands = std::move(nested);
    }
  }

  std::vector<bool> hidden;  ///< for each byte of the command
  std::vector<std::string> values;
  std::vector<std::string> unnamed_values;  ///< of headers, which are often settings and not secrets

 private:
  /// Adds the words that may be commands themselves to `nested`.
  void search_words(const std::vector<ShellText>& words, std::vector<ShellText>& nested) {
    std::string before;
    bool in_headers = false;
    for (const ShellText& word : words) {
      const std::string& text = word.text;
      if (word.form == ShellText::Form::json) {
        search_words(strings_of_json(word), nested);
        continue;
      }
      in_headers = (in_headers || before == "headers") && is_header(text);
      const bool is_curl_header = before == "-H" || (before.starts_with('-') && before.ends_with("-header"));
      if (in_headers || (is_curl_header && std::ranges::none_of(word.letters, std::mem_fn(&ShellLetter::expands)))) search_header(word);
      const bool after_option = before.starts_with('-') && std::ranges::all_of(before, is_in_setting_name);
      if (after_option && !text.starts_with("--") && names_a_secret(before)) hide(word, 0, text.size());
      hide(word, positional_password({words.data(), &word}, word), text.size());
      if (const std::size_t skipped = text.starts_with("--at=") ? 5 : 0; skipped > 0 || before == "--at") {
        for (const PasswordPlace& place : passwords_in_urls(std::string_view(text).substr(skipped)))
          hide(word, skipped + place.begin, skipped + place.end);
      }
      std::size_t plain = 0;  // JSON inside the word is searched as a nested command
      while (plain < text.size() && !begins_json_object(std::string_view(text).substr(plain))) ++plain;
      const ShellText outside_json = word.form == ShellText::Form::json_string ? word.part(0, plain, word.form) : word;
      search_uris(outside_json);
      search_settings(outside_json, text.starts_with('-') || before == "env" || before == "export" || before == "-e" || before == "--env");
      if (text.find_first_of(" \t\n'\"\\") != std::string::npos) nested.push_back(word);
      before = text;
    }
  }

  /// Returns the names and strings of a JSON object, and hides the strings and long numbers that follow the name of a secret.
  std::vector<ShellText> strings_of_json(const ShellText& json) {
    const std::string_view text = json.text;
    std::vector<ShellText> strings;
    std::vector<std::string> names{""};  // of the members that enclose this place, the innermost last
    for (std::size_t begin = 0, end = 0; (begin = text.find_first_of("\"0123456789{}", end)) != std::string_view::npos;) {
      const bool is_secret = names_a_secret(names.back());
      if (text[begin] == '{' || text[begin] == '}') {
        names.resize(text[begin] == '{' ? names.size() + 1 : std::max(names.size() - 1, 1UZ));
        end = begin + 1;
      } else if (text[begin] != '"') {
        end = std::min(text.find_first_not_of("0123456789", begin), text.size());
        if (is_secret && end - begin >= kUnnamedCodeMin) hide(json, begin, end);
      } else {
        end = unescaped_end(text, begin + 1, "\"");
        const ShellText& string = strings.emplace_back(json_string_of(json.part(begin + 1, end, json.form)));
        const std::size_t next = text.find_first_not_of(" \t\r\n", ++end);
        if (next != std::string_view::npos && text[next] == ':') {
          names.back() = string.text;
        } else if (is_secret || (std::ranges::any_of(names, names_a_secret) && is_distinctive(string.text))) {
          hide(string.part(0, string.text.size(), ShellText::Form::word), 0, string.text.size());
        } else if (std::ranges::contains(names, "files")) {
          search_configuration(string);
        }
      }
    }
    return strings;
  }

  /// Searches one of a server file's `files` for the lines "NAME VALUE" and "user NAME >PASSWORD".
  void search_configuration(const ShellText& file) {
    for (std::size_t begin = 0, end = 0; begin < file.text.size(); begin = end + 1) {
      end = std::min(file.text.find('\n', begin), file.text.size());
      const ShellText line = file.part(begin, end, ShellText::Form::word);
      const std::vector<ShellText> words = shell_words_of(line);
      const bool is_setting = words.size() == 2 && std::all_of(words[0].text.begin(), words[0].text.end(), is_in_setting_name);
      if (is_setting && names_a_secret(words[0].text)) hide(words[1], 0, words[1].text.size());
      for (std::size_t at = 0; !words.empty() && words[0].text == "user" && (at = line.text.find(" >", at)) != std::string::npos;)
        at = hide(line, at + 2, unescaped_end(line.text, at + 2, " \t\r"));
    }
  }

  void search_header(const ShellText& word) {
    for_each_secret_of_header(word.text, [&](std::size_t begin, std::size_t size) {
      mark(word, begin, begin + size);
      unnamed_values.push_back(word.text.substr(begin, size));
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

  /// Searches for name=value, user[name]=value, "name": "value" and <name>value</name>. If `one_setting` is true and a name begins the
  /// word, its value is the rest of the word, including spaces.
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

  /// Hides the value after a secret's name, if there is one. Returns the position at which the search continues.
  std::size_t hide_value(const ShellText& word, std::size_t name, std::size_t name_end, bool fills_word) {
    const std::string_view text = word.text;
    const std::string_view rest = text.substr(name_end);
    if (rest.starts_with('>') && rest.contains("</")) return hide(word, name_end + 1, text.find("</", name_end));
    const std::size_t bracket = rest.starts_with("]=") ? 1 : rest.starts_with("%5D=") || rest.starts_with("%5d=") ? 3 : 0;
    const std::size_t sign = text.find_first_not_of(" \t\n'\"", name_end + bracket);
    if (sign == std::string_view::npos || sign + 1 == text.size()) return name_end;
    const bool colon = text[sign] == ':' && (is_shell_quote(text[sign - 1]) || is_shell_blank(text[sign + 1]));  // not HOST:PORT
    const std::size_t begin = text.find_first_not_of(" \t\n", sign + 1);
    if ((text[sign] != '=' && !colon) || begin == std::string_view::npos) return name_end;
    const bool in_query = bracket > 0 || (name > 0 && (text[name - 1] == '?' || text[name - 1] == '&'));
    if (in_query) return hide(word, begin, before_closing_quote(text, begin, unescaped_end(text, begin, "& \t\n")));
    if (fills_word) return hide(word, begin, text.size());
    if (is_shell_quote(text[begin])) return hide(word, begin + 1, unescaped_end(text, begin + 1, text.substr(begin, 1)));
    return hide(word, begin, before_closing_quote(text, begin, unescaped_end(text, begin, colon ? "'\"\n" : " \t\n")));
  }

  /// Hides [begin, end) of the word, unless it is a switch or is not constant. Returns the position at which the search continues.
  std::size_t hide(const ShellText& word, std::size_t begin, std::size_t end) {
    if (begin >= end) return end;
    std::string value = word.text.substr(begin, end - begin);
    if (word.letters[begin].expands || (word.form == ShellText::Form::json_string && (value[0] == '$' || value[0] == '`'))) {
      const std::size_t sign = value.find_first_of("-=}"), close = end_of_json(value, 1) - 1;  // ${NAME:-DEFAULT}
      if (value.starts_with("${") && value[close] == '}' && sign < close) hide(word, begin + sign + 1, begin + close);
      return end;
    }
    if (is_switch(value)) return end;
    for (const auto& [name, its_value] : variables_in(value)) values.push_back(its_value.value_or(""));
    // The range may extend beyond the value. If it contains a placeholder, the value ends at a separator before it, or is not constant.
    const std::size_t separator = value.find_first_of("&;,\\"), placeholder = first_placeholder(value);
    if (placeholder < separator) return std::min(end, begin + placeholder + 1);
    if (placeholder != std::string::npos) value.erase(separator);
    mark(word, begin, begin + value.size());
    values.push_back(value.substr(0, value.find('&')));
    values.push_back(value);
    return placeholder == std::string::npos ? end : begin + separator;
  }

  void mark(const ShellText& word, std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) {
      for (std::size_t byte = word.letters[i].begin; byte < word.letters[i].end; ++byte) hidden[byte] = true;
    }
  }
};

/// True if a numeric secret is only a part of a longer number, or of a key such as k99999. Clio's own keys and values must stay readable.
bool is_part_of_number(std::string_view text, std::size_t begin, std::size_t size) {
  const auto is_digit = [&](std::size_t at) { return at < text.size() && std::isdigit(static_cast<unsigned char>(text[at])) != 0; };
  if (text.substr(begin, size).find_first_not_of("0123456789") != std::string_view::npos) return false;
  const bool follows_escape = begin >= 3 && text[begin - 3] == '%';
  return is_digit(begin + size) || (begin > 0 && !follows_escape && (is_digit(begin - 1) || text[begin - 1] == 'k'));
}

/// Hiding a part of a placeholder, or an ordinary word in the name of a field, would break a rule and reveal the secret.
bool is_part_of_name(std::string_view text, std::size_t begin, std::size_t size) {
  const bool is_ordinary = text.substr(begin, size).find_first_not_of("abcdefghijklmnopqrstuvwxyz") == std::string_view::npos;
  std::size_t end = begin + size;
  if (const std::string_view whole = text.substr(begin, size); !std::ranges::all_of(whole, is_in_setting_name)) return false;
  while (begin > 0 && is_in_setting_name(text[begin - 1])) --begin;
  while (end < text.size() && is_in_setting_name(text[end])) ++end;
  const std::string_view rest = text.substr(end);
  if (begin > 0 && rest.starts_with('}') && first_placeholder(text.substr(begin - 1, end - begin + 2)) == 0) return true;
  const std::string_view before = text.substr(0, begin);
  const bool begins_member = before.ends_with("{\"") || before.ends_with(",\"") || before.ends_with(", \"");
  return is_ordinary && ((begins_member && rest.starts_with("\":")) || rest.starts_with('='));
}

/// Marks each occurrence of the value. A long message or log line may also have been cut in the middle of it.
void mark_occurrences(std::string_view text, std::string_view value, std::vector<bool>& hidden) {
  for (std::size_t begin = 0; (begin = text.find(value.substr(0, kUnnamedSecretMin), begin)) != std::string_view::npos; ++begin) {
    const std::string_view rest = text.substr(begin);
    const auto size = static_cast<std::size_t>(std::ranges::mismatch(value, rest).in1 - value.begin());
    const bool is_there = size == value.size() || size == rest.size() || rest.substr(size).starts_with("...");
    if (is_there && !is_part_of_number(text, begin, size) && !is_part_of_name(text, begin, size))
      std::fill_n(hidden.begin() + static_cast<std::ptrdiff_t>(begin), size, true);
  }
}

std::string with_marked_replaced(std::string_view text, const std::vector<bool>& hidden, const Secrets::Replacement& replacement) {
  std::string result;
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end) {
    while (end < text.size() && hidden[end] == hidden[begin]) ++end;
    const std::string part(text.substr(begin, end - begin));
    result += !hidden[begin] ? part : replacement ? replacement(part) : std::string(Secrets::kHidden);
  }
  return result;
}

/// A server may log only the credential of "Bearer CREDENTIAL" or "name=CREDENTIAL; ...".
std::vector<std::string> with_credentials(const std::string& value) {
  std::vector<std::string> all{value};
  for (std::size_t at = 0; (at = value.find_first_of(" =", value.find_first_not_of("; ", at))) != std::string::npos;) {
    const std::size_t end = value.find(';', ++at);
    all.push_back(value.substr(at, end - at));
    at = end;
  }
  return all;
}

}  // namespace

bool names_a_secret(std::string_view written) {
  static constexpr std::array kEndings{"password", "passwd", "passphrase", "requirepass",   "-pass",
                                       "-pwd",     "secret", "token",      "secret-key",    "access-key",
                                       "api-key",  "apikey", "masterauth", "authorization", "-auth"};
  std::string name = "-";
  for (const char c : written) name += c == '_' ? '-' : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  name.erase(name.find_last_not_of("0123456789-") + 1);  // as in password2
  if (written == "PWD" || name.contains("-no-")) return false;
  return std::ranges::any_of(kEndings, [&](std::string_view ending) { return name.ends_with(ending); });
}

Secrets::Secrets(std::string_view command) {
  SecretFinder found(command);
  command_ = with_marked_replaced(command, found.hidden, {});
  has_password_ = std::ranges::contains(found.hidden, true);
  for (const std::string& value : found.values) {
    // A password such as "postgres" may also be the name of a program or a role. Hiding that name would garble reports, and reveal the
    // password.
    const bool is_word = value.find_first_not_of("abcdefghijklmnopqrstuvwxyz") == std::string::npos;
    const bool is_name = is_word && command_.contains('"' + value + '"');
    if (is_name || value.size() < kRepeatedSecretMin) continue;
    std::string unescaped = value;  // a raw variable has the secret as it was typed
    for (std::size_t at = 0; (at = unescaped.find('\\', at)) != std::string::npos; ++at) unescaped.erase(at, 1);
    for (const std::string& form : {value, percent_decoded(value), unescaped}) insert_encodings(form);
    if (const nlohmann::json decoded = nlohmann::json::parse('"' + value + '"', nullptr, false); decoded.is_string())
      insert_encodings(decoded.get<std::string>());
  }
  for (const auto& [name, value] : variables_in(command)) found.unnamed_values.push_back(value.value_or(""));
  for (const std::string& value : found.unnamed_values) {
    for (const std::string& part : with_credentials(value)) add_value(part);
  }
}

Secrets Secrets::of_pattern(const std::string& pattern) {
  const bool is_regex = pattern.size() > 2 && pattern.front() == '/' && pattern.back() == '/';
  Secrets secrets;
  for (const std::string& value : SecretFinder(shell_quoted(is_regex ? pattern.substr(1, pattern.size() - 2) : pattern)).values) {
    if (is_distinctive(value) && !(is_regex && value.find_first_of("([\\*") != std::string::npos)) secrets.insert_encodings(value);
  }
  return secrets;
}

void Secrets::insert_encodings(const std::string& value) {
  if (value.size() < kRepeatedSecretMin || value == kHidden) return;
  values_.insert(value);
  if (!value.contains('\0')) values_.insert(percent_encoded(value));
  for (const bool only_ascii : {false, true}) {
    const std::string json = nlohmann::json(value).dump(-1, ' ', only_ascii, nlohmann::json::error_handler_t::replace);
    values_.insert(json.substr(1, json.size() - 2));
  }
}

void Secrets::add(const Secrets& other) { values_.insert(other.values_.begin(), other.values_.end()); }

void Secrets::add_value(const std::string& value) {
  const bool is_word_or_number =
      value.find_first_of("0123456789") == std::string::npos || value.find_first_not_of("0123456789.") == std::string::npos;
  if (value.size() < (is_word_or_number ? kUnnamedSecretMin : kUnnamedCodeMin)) return;
  insert_encodings(value);
  const std::size_t at = value.rfind('@'), colon = value.rfind(':', at);  // as in user:password@host
  if (at != std::string::npos && colon != std::string::npos && at - colon > kUnnamedSecretMin)
    values_.insert(value.substr(colon + 1, at - colon - 1));
  // Logs and traces are split into lines, and a key in PEM format has several.
  for (std::size_t begin = 0, end = 0; begin < value.size(); begin = end + 1) {
    end = std::min(value.find('\n', begin), value.size());
    if (end - begin >= kUnnamedSecretMin) values_.insert(value.substr(begin, end - begin));
  }
}

std::string Secrets::hidden_in(const std::string& text, const Replacement& replacement) const {
  if (values_.empty()) return text;
  std::vector<bool> hidden(text.size(), false);
  for (const std::string& value : values_) mark_occurrences(text, value, hidden);
  return with_marked_replaced(text, hidden, replacement);
}

std::string Secrets::hidden_in_pattern(const std::string& text, const Replacement& replacement) const {
  Secrets distinctive;
  for (const std::string& value : values_) {
    if (is_distinctive(value) && text.contains(value)) distinctive.values_.insert(value);
  }
  return distinctive.hidden_in(text, replacement);
}

std::string Secrets::hidden_in_command(const std::string& command, const Replacement& replacement) const {
  return hidden_in_pattern(with_marked_replaced(command, SecretFinder(command).hidden, replacement), replacement);
}

bool may_hide(std::string_view hidden, std::string_view original) {
  const std::size_t first = hidden.find(Secrets::kHidden);
  if (first == std::string_view::npos) return hidden == original;
  if (!original.starts_with(hidden.substr(0, first))) return false;
  for (std::size_t at = first, next = 0, begin = first + Secrets::kHidden.size();; begin = next + Secrets::kHidden.size()) {
    next = hidden.find(Secrets::kHidden, begin);
    const std::string_view part = hidden.substr(begin, next - begin);
    if (next == std::string_view::npos) return original.substr(at).ends_with(part);
    at = original.find(part, at);
    if (at == std::string_view::npos) return false;
    at += part.size();
  }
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
