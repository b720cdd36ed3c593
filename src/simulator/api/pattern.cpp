// Tested by tests/simulator/api/response_test.cpp, and fuzzed as api_response.
#include "src/simulator/api/pattern.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <cctype>
#include <charconv>
#include <set>

#include "base/text/base64.hpp"
#include "src/simulator/api/request.hpp"
#include "src/support/text/regex.hpp"

namespace clio::api {
namespace {

constexpr std::size_t kValueDigits = 9, kValue64Length = 12;

bool is_word_character(unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c > 0x7f; }
bool is_digit(unsigned char c) { return std::isdigit(c) != 0; }

std::string_view word_at(std::string_view text) {
  return text.substr(0, static_cast<std::size_t>(std::ranges::find_if_not(text, is_word_character) - text.begin()));
}

bool is_numeric(std::string_view word) {
  const bool is_hex = word.size() >= 4 && word.find_first_not_of("abcdefABCDEF") == std::string_view::npos;
  return is_hex || std::ranges::any_of(word, is_digit);
}

/// A timestamp, an address or a UUID is one token. "ok:1" is three, so that no wildcard can hide the word.
std::size_t length_of_token(std::string_view text) {
  for (const std::string_view placeholder : {"{key}", "{key64}", "{value}", "{value64}", "{number}", "{numeric}", "{word}", "{any}"}) {
    if (text.starts_with(placeholder)) return placeholder.size();
  }
  std::size_t length = word_at(text).size();
  if (!is_numeric(text.substr(0, length))) return std::max<std::size_t>(length, 1);
  while (text.substr(length, 1).find_first_of(".:-+") == 0 && is_numeric(word_at(text.substr(length + 1))))
    length += 1 + word_at(text.substr(length + 1)).size();
  return length;
}

/// 0 if these are not the digits of a value.
std::int64_t value_in(std::string_view digits) {
  std::int64_t number = 0;
  const bool is_number =
      digits.size() == kValueDigits && std::from_chars(digits.data(), digits.data() + kValueDigits, number).ec == std::errc();
  return is_number && number > kValueBase && number <= kValueBase + kValueMax ? number - kValueBase : 0;
}

std::int64_t value_in_base64(std::string_view word) { return word.size() == kValue64Length ? value_in(base64_decoded(word)) : 0; }

/// The last word of a name such as raft_term or modifiedIndex, in lower case.
std::string last_word_of(const std::string& name) {
  std::size_t begin = name.rfind('_') + 1;
  for (std::size_t i = begin + 1; i < name.size(); ++i) {
    if (std::isupper(static_cast<unsigned char>(name[i])) != 0 && std::islower(static_cast<unsigned char>(name[i - 1])) != 0) begin = i;
  }
  return boost::to_lower_copy(name.substr(begin));
}

/// Such a token may be constant during the probe, and change after a restart. A long number or word may also be a status code.
bool has_form_of_time_or_id(const std::string& text) {
  constexpr std::size_t kLengthMax = 200;
  static const Regex kForms(R"(^(1[5-9]\d{8}(\d{3}){0,3}([.-]\d+)?|\d{4}-\d\d-\d\d.*|.*\d:\d\d.*|(\d+\.){3}\d+|)"  // times and addresses
                            R"([[:xdigit:]]{8}(-[[:xdigit:]]+){4}|(?!0{4})[[:xdigit:]]{16,})$)");                  // UUIDs and hashes
  return text.size() > kLengthMax || !kForms.matches_in(text).empty();
}

/// False for a short value and for an ordinary word. Such a value may state the outcome, as in "auth":"denied".
bool may_be_credential(const std::string& value) {
  constexpr std::size_t kLengthMin = 6, kWordLengthMax = 20;
  static const Regex kWord("^([A-Za-z][a-z_-]*|[A-Z_]+)[.:]?$");
  return value.size() > kWordLengthMax || (value.size() >= kLengthMin && kWord.matches_in(value).empty());
}

bool fits(const Token& wanted, const Token& found, std::int64_t written) {
  if (wanted.text == "{number}") return found.is_positive_number() || found.text == "{value}";
  if (wanted.text == "{numeric}") return is_numeric(found.text) || found.is_value();
  if (wanted.text == "{word}") return is_word_character(found.text.front()) || found.is_value();
  return wanted.text == found.text && (!wanted.is_value() || written == 0 || found.value == written);
}

}  // namespace

bool Token::is_positive_number() const {
  return text.find_first_not_of("0123456789.") == std::string::npos && text.find_first_of("123456789") != std::string::npos;
}

Tokens tokens_of(std::string_view pattern) {
  Tokens tokens;
  for (std::size_t begin = 0; (begin = pattern.find_first_not_of(" \t\r\n")) != std::string_view::npos;) {
    tokens.push_back({std::string(pattern.substr(begin, length_of_token(pattern.substr(begin)))), begin > 0});
    pattern.remove_prefix(begin + tokens.back().text.size());
  }
  return tokens;
}

Tokens masked(std::string_view response, const std::string& key) {
  const std::string key64 = base64_of(key);
  std::string text;
  std::vector<std::int64_t> values;
  for (std::size_t at = 0, length = 0; at < response.size(); at += length) {
    const std::string_view rest = response.substr(at);
    const char before = at == 0 ? ' ' : response[at - 1];
    const auto is_here = [&](std::string_view word) {
      return !word.empty() && std::isalnum(static_cast<unsigned char>(before)) == 0 && rest.starts_with(word) &&
             (rest.size() == word.size() || std::isalnum(static_cast<unsigned char>(rest[word.size()])) == 0);
    };
    const bool is_in_number = is_digit(before) || (before == '.' && at > 1 && is_digit(response[at - 2]));
    const std::int64_t plain = is_in_number ? 0 : value_in(rest.substr(0, rest.find_first_not_of("0123456789")));
    const std::int64_t encoded = is_word_character(before) ? 0 : value_in_base64(word_at(rest));
    if (is_here(key) || is_here(key64)) {
      text += is_here(key) ? "{key}" : "{key64}";
      length = is_here(key) ? key.size() : key64.size();
    } else if (plain != 0 || encoded != 0) {
      text += plain != 0 ? "{value}" : "{value64}";
      length = plain != 0 ? kValueDigits : kValue64Length;
      values.push_back(plain + encoded);
    } else {
      text += rest.front();
      length = 1;
      if (rest.front() == '{' && length_of_token(rest) > 1) text += ' ';  // the server's own text is not a placeholder
    }
  }
  Tokens tokens = tokens_of(text);
  auto next = values.begin();
  for (Token& token : tokens) token.value = token.is_value() ? *next++ : 0;
  return tokens;
}

std::string text_of(const Tokens& tokens) {
  std::string text;
  for (const Token& token : tokens) text += (token.follows_space ? " " : "") + token.text;
  return text;
}

std::string pattern_text(Tokens tokens, std::size_t length_max) {
  std::size_t length = 0;
  for (auto token = tokens.begin(); token != tokens.end(); ++token) {
    length += token->text.size() + (token->follows_space ? 1 : 0);
    if (length <= length_max) continue;
    token->text = "{any}";
    tokens.erase(token + 1, tokens.end());
    break;
  }
  return text_of(tokens);
}

std::string without_secrets(const std::string& pattern, const Secrets& of_requests) {
  constexpr std::string_view kQuotes = " \\\"'", kEnds = " \n\\\"',;&()[]<>", kScheme = "Bearer ";
  std::string text = of_requests.hidden_in(pattern);
  for (std::size_t sign = 0; (sign = text.find_first_of(":=", sign + 1)) != std::string::npos;) {
    const std::size_t name_end = text.find_last_not_of(kQuotes, sign - 1) + 1;
    const std::size_t name = text.find_last_of(" \n\"'(;&:=", name_end - 1) + 1;
    if (!names_a_secret(text.substr(name, name_end - name))) continue;
    std::size_t begin = std::min(text.find_first_not_of(kQuotes, sign + 1), text.size());
    if (text.compare(begin, kScheme.size(), kScheme) == 0) begin += kScheme.size();
    const std::string value = text.substr(begin, text.find_first_of(kEnds, begin) - begin);
    if (!may_be_credential(value)) continue;
    Tokens tokens = tokens_of(value);
    for (Token& token : tokens) {
      if (is_word_character(token.text.front())) token.text = token.has_digit() ? "{numeric}" : "{word}";
    }
    text.replace(begin, value.size(), text_of(tokens));
  }
  return text;
}

std::string field_of(const Tokens& tokens, std::size_t place) {
  constexpr std::size_t kDistanceMax = 100;
  for (std::size_t i = place; i > 0 && place - i < kDistanceMax; --i) {
    if (const Token& token = tokens[i - 1]; is_word_character(token.text.front()) && !token.has_digit()) return token.text;
  }
  return "number";
}

bool is_word_of_field(const Tokens& tokens, std::size_t place) {
  if (place < 2 || !is_word_character(tokens[place].text.front())) return false;
  const std::string& separator = tokens[place - (tokens[place - 1].text == "\"" ? 2 : 1)].text;
  return separator == ":" || separator == "=";
}

bool is_node_name(const Tokens& tokens, std::size_t place) {
  static const std::set<std::string> kFields{"coordinator", "host", "leader", "node", "owner", "primary", "replica", "server"};
  return is_word_of_field(tokens, place) && kFields.contains(last_word_of(field_of(tokens, place)));
}

bool is_status_code(const Tokens& tokens, std::size_t place) {
  if (!tokens[place].has_digit() || tokens[place].text.contains(':')) return false;
  const std::string field = field_of(tokens, place);
  for (std::size_t i = place; i > 0 && tokens[i - 1].text != field; --i) {
    if (tokens[i - 1].has_digit()) return false;
  }
  const auto ends_field = [&](const char* end) { return boost::iends_with(field, end); };
  return field == "rc" || field == "ret" || std::ranges::any_of(std::array{"code", "status", "errno", "err", "error"}, ends_field);
}

bool is_time(const Tokens& tokens, std::size_t place) {
  static const std::set<std::string> kFields{"clock", "date", "time", "timestamp", "ts"};
  return kFields.contains(last_word_of(field_of(tokens, place)));
}

std::string usual_wildcard(const Tokens& tokens, std::size_t place) {
  static const std::set<std::string> kCounters{"ballot", "commit", "epoch",   "generation", "id",    "idx", "index",
                                               "lsn",    "offset", "rev",     "revision",   "round", "seq", "sequence",
                                               "slot",   "term",   "version", "view",       "zxid"};
  static const std::set<std::string> kMeasures{"at", "duration", "elapsed", "latency", "ms", "partition", "shard", "took", "uptime"};
  static const std::set<std::string> kNodes{"addr", "address", "by",   "coordinator", "from",    "host",  "leader",
                                            "node", "owner",   "port", "primary",     "replica", "server"};
  constexpr std::size_t kDurationLengthMax = 7;
  const Token& token = tokens[place];
  if (!token.has_digit() || is_status_code(tokens, place)) return "";
  const std::string field = field_of(tokens, place), word = last_word_of(field);
  const auto begins_flag = [&](const std::string& verb) {
    return boost::iequals(field, verb + word) || boost::iequals(field, verb + "_" + word);
  };
  if (begins_flag("is") || begins_flag("has")) return "";
  if (kNodes.contains(word) || (word == "id" && field.size() > 2)) return "{word}";  // ids of nodes may begin with 0
  // A counter or a time of 0 often marks a rejection, so {number} does not match it.
  const bool is_duration = is_time(tokens, place) && token.text != "0" && token.text.size() <= kDurationLengthMax;
  if (kMeasures.contains(word) || is_duration) return "{numeric}";
  if (token.text == "0" || !(kCounters.contains(word) || is_time(tokens, place) || has_form_of_time_or_id(token.text))) return "";
  return token.is_positive_number() ? "{number}" : "{numeric}";
}

bool is_error_word(const Token& token) {
  static const std::set<std::string> kErrors{"aborted", "busy",     "cannot",  "denied",  "err",        "error",  "exception",
                                             "fail",    "failed",   "failure", "invalid", "pending",    "queued", "redirect",
                                             "refused", "rejected", "retry",   "timeout", "unavailable"};
  return kErrors.contains(last_word_of(token.text));
}

bool has_error_word(const Tokens& response) {
  static const std::set<std::string> kNothing{"\"", "]", "0", "false", "nil", "none", "null", "ok"};
  for (std::size_t i = 0; i < response.size(); ++i) {
    const auto text_at = [&](std::size_t place) { return place < response.size() ? boost::to_lower_copy(response[place].text) : ""; };
    std::size_t next = i + 1 + (text_at(i + 1) == "\"" ? 1 : 0);
    const bool is_field = text_at(next) == ":" || text_at(next) == "=";
    next += text_at(next + 1) == "\"" || text_at(next + 1) == "[" ? 2 : 1;
    if (is_error_word(response[i]) && !(is_field && kNothing.contains(text_at(next)))) return true;
    if ((text_at(i) == "ok" || text_at(i) == "success") && is_field && text_at(next) == "false") return true;
  }
  return false;
}

/// This is the usual matcher of glob patterns. After a mismatch, only the last {any} takes one more token.
std::optional<std::int64_t> match(const Tokens& pattern, const Tokens& response, std::int64_t written) {
  std::int64_t value = 0;
  std::size_t wanted = 0;
  std::optional<std::pair<std::size_t, std::size_t>> after_any;
  for (std::size_t found = 0; found < response.size() || wanted < pattern.size();) {
    if (wanted < pattern.size() && pattern[wanted].text == "{any}") {
      after_any = {++wanted, found};
    } else if (wanted < pattern.size() && found < response.size() && fits(pattern[wanted], response[found], written)) {
      value = pattern[wanted].is_value() ? response[found].value : value;
      ++wanted, ++found;
    } else if (after_any && after_any->second < response.size()) {
      wanted = after_any->first, found = ++after_any->second;
    } else {
      return std::nullopt;
    }
  }
  return value;
}

bool is_beginning_of(const Tokens& pattern, const Tokens& response) {
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    if (i == response.size() || pattern[i].text == "{any}") return true;
    if (!fits(pattern[i], response[i], 0)) return false;
  }
  return false;
}

std::vector<std::size_t> other_numbers(const Tokens& pattern, const Tokens& response) {
  std::vector<std::size_t> places;
  if (pattern.size() != response.size()) return {};
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    if (fits(pattern[i], response[i], 0)) continue;
    const bool are_numbers = response[i].has_digit() && (pattern[i].has_digit() || pattern[i].is_value() || pattern[i].text == "{number}");
    if (!are_numbers && !(is_node_name(pattern, i) && is_node_name(response, i))) return {};
    places.push_back(i);
  }
  return places;
}

}  // namespace clio::api
