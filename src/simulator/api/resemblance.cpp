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

/// What a response says about an update. `flagged_success` is a field such as "ok":true, which counts more than any text beside it.
enum class Claim : std::uint8_t { none, success, flagged_success, failure };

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

bool is_success_word(const std::string& word) {
  static const std::set<std::string> kWords{"accepted", "applied", "committed", "created",    "done",         "ok",      "saved",
                                            "stored",   "success", "succeeded", "successful", "successfully", "updated", "written"};
  return kWords.contains(word);
}

Claim claim_of_flags(const Tokens& response) {
  Claim claim = Claim::none;
  for (std::size_t i = 0; i < response.size(); ++i) {
    const std::optional<std::size_t> value = is_success_word(lower_text_at(response, i)) ? value_of_field(response, i) : std::nullopt;
    const std::string flag = value ? lower_text_at(response, *value) : "";
    if (flag == "false" || flag == "0") return Claim::failure;
    if (flag == "true" || flag == "1") claim = Claim::flagged_success;
  }
  return claim;
}

Claim claim_of(const Tokens& response) {
  if (const Claim claim = claim_of_flags(response); claim != Claim::none) return claim;
  Claim claim = Claim::none;
  for (std::size_t i = 0; i < response.size(); ++i) {
    const std::string word = lower_text_at(response, i);
    if (word == "not" || word == "only" || word.starts_with("not_") || word.starts_with("no_")) return Claim::failure;
    const bool is_json_field = value_of_field(response, i) && lower_text_at(response, i + 1) == "\"";
    if (is_success_word(word) && !is_json_field) claim = Claim::success;
  }
  return claim;
}

/// True if the response as a whole is an error or a deferred result, and does not merely mention one, as in a warning.
bool declares_error(Protocol protocol, const Tokens& response) {
  static const std::set<std::string> kDeferred{"pending", "queued", "redirect"};
  if (!looks_like_error(protocol, response)) return false;
  const std::size_t body = status_length(protocol);
  if (!has_error_word(response) || claim_of_flags(response) == Claim::failure) return true;
  if (looks_like_error(protocol,
                       Tokens(response.begin(), response.begin() + static_cast<std::ptrdiff_t>(std::min(body + 1, response.size())))))
    return true;
  for (std::size_t i = body; i < response.size(); ++i) {
    const bool is_error_field = is_error_word(response[i]) && value_of_field(response, i);
    if (is_error_field || kDeferred.contains(lower_text_at(response, i))) return true;
  }
  return false;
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

/// True if the response only adds to the rule, for example a header or a field.
bool extends(const Tokens& rule, const Tokens& response) {
  Tokens spread{{"{any}"}};
  for (const Token& token : rule) {
    if (is_word(token)) spread.insert(spread.end(), {token, {"{any}"}});
  }
  return match(spread, response).has_value();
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
  const std::string first = lower_text_at(response, 0);
  if (protocol == Protocol::http && (!first.starts_with('2') || first == "202")) return true;
  if (protocol == Protocol::command && lower_text_at(response, 1) != "0") return true;
  return (protocol == Protocol::resp && first == "-") || has_error_word(response);
}

bool has_same_status(Protocol protocol, const Tokens& rule, const Tokens& response) {
  const std::size_t length = status_length(protocol);
  return length == 0 || lower_text_at(rule, length - 1) == lower_text_at(response, length - 1);
}

bool is_error_code(const Tokens& response, std::size_t place) {
  const std::string field = field_of(response, place);
  const bool is_flag = (boost::iequals(field, "ok") || boost::iequals(field, "success")) && response[place - 1].text != field;
  return (is_flag && !response[place - 1].has_digit()) || is_status_code(response, place);
}

bool resembles_acknowledgement(Protocol protocol, const Tokens& rule, const Tokens& response) {
  const Claim claim = claim_of(response);
  if (claim == Claim::failure || has_other_code(rule, response) || declares_error(protocol, response)) return false;
  if (claim == Claim::flagged_success) return true;
  if (has_error_word(response)) return false;
  if (claim == Claim::success || has_only_status(protocol, response)) return true;
  const Tokens body(rule.begin() + static_cast<std::ptrdiff_t>(std::min(rule.size(), status_length(protocol))), rule.end());
  const bool is_shortened_rule =
      !response.empty() && is_beginning_of(rule, response) && std::ranges::count(rule, "{any}", &Token::text) == 0;
  return extends(body, response) || is_shortened_rule || differs_in_one_field(rule, response);
}

bool resembles_value(Protocol protocol, const Tokens& response) {
  return std::ranges::any_of(response, &Token::is_value) && !declares_error(protocol, response);
}

bool resembles_missing(Protocol protocol, const Tokens& rule, const Tokens& response) {
  static const Regex kOfData("(^|[^a-z])(key|value|entry|data)");
  static const Regex kOfCluster("(^|[^a-z])(leader|primary|master|quorum|majority|follower|peer|node|cluster|route|host|upstream|lease)");
  static const Regex kAbsence(
      R"(not.?(found|exist|present|set)|n't exist|no.?(such|data|value|entry|key)|unknown.?key|\b(missing|absent|gone|deleted|nil)\b)");
  const std::string text = boost::to_lower_copy(text_of(response)), status = lower_text_at(response, 0);
  const auto mentions = [&](const Regex& words) { return !words.matches_in(text).empty(); };
  if (mentions(kOfData) && mentions(kAbsence)) return true;
  if (mentions(kOfCluster) || (protocol == Protocol::http && status.starts_with('5'))) return false;
  const bool has_status_of_rule = status != "200" && has_same_status(protocol, rule, response);
  return mentions(kAbsence) ||
         (protocol == Protocol::http && (has_status_of_rule || status == "204" || status == "404" || status == "410"));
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
