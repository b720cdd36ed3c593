// Tested by tests/simulator/api/response_test.cpp.
#include "src/simulator/api/resemblance.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <cctype>
#include <set>

#include "src/simulator/api/response.hpp"
#include "src/support/text/regex.hpp"

namespace clio::api {
namespace {

bool is_word(const Token& token) { return token.text.size() > 1 || std::isalnum(static_cast<unsigned char>(token.text.front())) != 0; }

std::string lower_text_at(const Tokens& tokens, std::size_t place) {
  return place < tokens.size() ? boost::to_lower_copy(tokens[place].text) : "";
}

/// Returns the place of the field's value if `tokens[place]` is the name of a field.
std::optional<std::size_t> value_of_field(const Tokens& tokens, std::size_t place) {
  const auto after_quote = [&](std::size_t from) { return lower_text_at(tokens, from) == "\"" ? from + 1 : from; };
  const std::size_t separator = after_quote(place + 1);
  if (lower_text_at(tokens, separator) != ":" && lower_text_at(tokens, separator) != "=") return std::nullopt;
  return after_quote(separator + 1);
}

bool mentions(const Regex& words, const Tokens& response) { return !words.matches_in(boost::to_lower_copy(text_of(response))).empty(); }

bool has_error_status(Protocol protocol, const Tokens& response) {
  const std::string first = lower_text_at(response, 0);
  if (protocol == Protocol::http) return !first.starts_with('2') || first == "202";
  if (protocol == Protocol::command) return lower_text_at(response, 1) != "0";
  return protocol == Protocol::resp && first == "-";
}

/// True if the response as a whole is an error or a deferred result, and does not merely mention one, as in a warning.
bool declares_error(Protocol protocol, const Tokens& response) {
  static const Regex kDeferred(R"(\b(pending|queued|redirect)\b)");
  if (has_error_status(protocol, response)) return true;
  if (!has_error_word(response)) return false;
  const std::size_t body = status_length(protocol);
  for (std::size_t i = body; i < response.size(); ++i) {
    const bool is_prominent = i == body || value_of_field(response, i);  // the first word, or the name of a field
    if (is_prominent && is_error_word(response[i])) return true;
  }
  return mentions(kDeferred, response);
}

/// True if the response only adds to the rule, for example a header or a field.
bool extends(const Tokens& rule, const Tokens& response) {
  Tokens spread{{"{any}"}};
  for (const Token& token : rule) {
    if (is_word(token)) spread.insert(spread.end(), {token, {"{any}"}});
  }
  return match(spread, response).has_value();
}

bool shortens(const Tokens& rule, const Tokens& response) {
  return !response.empty() && is_beginning_of(rule, response) && std::ranges::count(rule, "{any}", &Token::text) == 0;
}

Tokens body_of(Protocol protocol, const Tokens& response) {
  return {response.begin() + static_cast<std::ptrdiff_t>(std::min(response.size(), status_length(protocol))), response.end()};
}

/// True if the response differs only in a field that does not state the outcome, and has the same word in another field.
bool differs_in_one_field(const Tokens& rule, const Tokens& response) {
  static const std::set<std::string> kOutcomes{"code",     "message", "msg",   "outcome", "reason",
                                               "response", "result",  "state", "status",  "type"};
  if (rule.size() != response.size()) return false;
  std::vector<std::size_t> differences;
  bool shares_word = false;
  for (std::size_t i = 0; i < rule.size(); ++i) {
    if (!match({rule[i]}, {response[i]})) differences.push_back(i);
    const std::optional<std::size_t> value = is_word(rule[i]) ? value_of_field(rule, i) : std::nullopt;
    const std::string word = value ? lower_text_at(rule, *value) : "";
    const bool may_be_outcome = !word.empty() && std::isalpha(static_cast<unsigned char>(word.front())) != 0 && word != "null";
    shares_word = shares_word || (may_be_outcome && word == lower_text_at(response, *value));
  }
  return differences.size() == 1 && shares_word && !kOutcomes.contains(boost::to_lower_copy(field_of(rule, differences.front())));
}

bool has_only_status(Protocol protocol, const Tokens& response) {
  const std::size_t length = status_length(protocol);
  const bool has_only_headers = protocol == Protocol::http && lower_text_at(response, length) == "(" && response.back().text == ")";
  return length > 0 && (response.size() == length || has_only_headers);
}

/// Returns the rule with these tokens in place of its value.
Tokens with_value(Tokens rule, const Tokens& replacement, std::ptrdiff_t quotes = 0) {
  const auto value = std::ranges::find_if(rule, &Token::is_value);
  rule.insert(rule.erase(value - quotes, value + 1 + quotes), replacement.begin(), replacement.end());
  return rule;
}

}  // namespace

bool looks_like_error(Protocol protocol, const Tokens& response) {
  return has_error_status(protocol, response) || has_error_word(response);
}

bool has_same_status(Protocol protocol, const Tokens& rule, const Tokens& response) {
  const std::size_t length = status_length(protocol);
  return length == 0 || lower_text_at(rule, length - 1) == lower_text_at(response, length - 1);
}

bool has_other_code(const Tokens& rule, const Tokens& response) {
  for (std::size_t i = 0; i < rule.size(); ++i) {
    for (std::size_t j = 0; is_status_code(rule, i) && j < response.size(); ++j) {
      const bool is_same_field = is_status_code(response, j) && field_of(response, j) == field_of(rule, i);
      if (is_same_field && response[j].text != rule[i].text) return true;
    }
  }
  return false;
}

bool is_error_code(const Tokens& response, std::size_t place) {
  const std::string field = field_of(response, place);
  const bool is_flag = (boost::iequals(field, "ok") || boost::iequals(field, "success")) && response[place - 1].text != field;
  return (is_flag && !response[place - 1].has_digit()) || is_status_code(response, place);
}

bool resembles_acknowledgement(Protocol protocol, const Tokens& rule, const Tokens& response) {
  static const std::string kWords = R"(\b(accepted|applied|committed|created|done|ok|saved|stored|succe\w+|updated|written)\b)";
  static const Regex kFalseFlag(kWords + R"re("?\s*[:=]\s*"?(false|0)\b)re"), kTrueFlag(kWords + R"re("?\s*[:=]\s*"?(true|1)\b)re");
  static const Regex kSuccess(kWords + R"((?!":))"), kNegation(R"(\b(not\b|only\b|not_|no_))");
  if (declares_error(protocol, response) || has_other_code(rule, response) || mentions(kFalseFlag, response)) return false;
  if (mentions(kTrueFlag, response)) return true;
  if (has_error_word(response) || mentions(kNegation, response)) return false;
  if (mentions(kSuccess, response) || has_only_status(protocol, response)) return true;
  return extends(body_of(protocol, rule), response) || shortens(rule, response) || differs_in_one_field(rule, response);
}

bool resembles_value(Protocol protocol, const Tokens& response) {
  return std::ranges::any_of(response, &Token::is_value) && !declares_error(protocol, response);
}

bool resembles_missing(Protocol protocol, const Tokens& rule, const Tokens& response) {
  static const Regex kOfData("(^|[^a-z])(key|value|entry|data)");
  static const Regex kOfCluster("(^|[^a-z])(leader|primary|master|quorum|majority|follower|peer|node|cluster|route|host|upstream|lease)");
  static const Regex kAbsence(
      R"(not.?(found|exist|present|set)|n't exist|no.?(such|data|value|entry|key)|unknown.?key|\b(missing|absent|gone|deleted|nil)\b)");
  if (mentions(kOfData, response) && mentions(kAbsence, response)) return true;
  if (mentions(kOfCluster, response)) return false;
  if (protocol != Protocol::http) return mentions(kAbsence, response);
  const std::string status = lower_text_at(response, 0);
  if (status.starts_with('5')) return false;
  const bool has_status_of_rule = status != "200" && has_same_status(protocol, rule, response);
  return has_status_of_rule || status == "204" || status == "404" || status == "410" || mentions(kAbsence, response);
}

bool has_damaged_value(Protocol protocol, const Tokens& rule, const Tokens& response) {
  const auto place = static_cast<std::size_t>(std::ranges::find_if(rule, &Token::is_value) - rule.begin());
  if (place == rule.size() || response.empty() || !has_same_status(protocol, rule, response)) return false;
  const bool is_quoted = place > 0 && rule[place - 1].text == "\"" && lower_text_at(rule, place + 1) == "\"";
  std::vector<Tokens> damaged{with_value(rule, {}), with_value(rule, {{"null"}}, is_quoted ? 1 : 0)};
  const bool is_delimited = is_quoted || protocol == Protocol::resp;  // elsewhere, a word is probably a message
  if (is_delimited && !has_error_word(response) && std::ranges::none_of(response, &Token::is_value))
    damaged.push_back(with_value(rule, {{"{word}"}}));
  return std::ranges::any_of(damaged, [&](const Tokens& pattern) {
    const std::vector<std::size_t> numbers = other_numbers(pattern, response);  // such as the length of the value
    const auto is_code = [&](std::size_t at) { return is_error_code(response, at); };
    return match(pattern, response) || (!numbers.empty() && std::ranges::none_of(numbers, is_code));
  });
}

}  // namespace clio::api
