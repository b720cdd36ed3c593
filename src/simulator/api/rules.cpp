// Tested by tests/simulator/api/response_test.cpp.
#include "src/simulator/api/rules.hpp"

#include <algorithm>

#include "src/simulator/api/resemblance.hpp"
#include "src/simulator/run/coverage.hpp"
#include "src/support/text/request_text.hpp"

namespace clio::api {
namespace {

constexpr std::size_t kSuggestedLengthMax = 1000;

/// Returns a pattern that the user can pass as a rule.
std::string suggested_rule(const Tokens& response) {
  Tokens pattern = response;
  for (std::size_t i = 0; i < response.size(); ++i) {
    if (const std::string wildcard = usual_wildcard(response, i); !wildcard.empty()) pattern[i].text = wildcard;
  }
  return pattern_text(std::move(pattern), kSuggestedLengthMax);
}

/// Messages show *** in place of a secret, and users copy rules from them. So each *** stands for any secret of the requests.
std::vector<std::string> spellings_of(const std::string& rule, const Secrets& secrets) {
  constexpr std::size_t kSpellingsMax = 500;
  std::vector<std::string> all{with_variables(rule)};
  for (std::size_t i = 0; i < all.size() && all.size() < kSpellingsMax; ++i) {
    const std::size_t at = all[i].find(Secrets::kHidden);
    if (at == std::string::npos) continue;
    for (const std::string& value : secrets.values()) all.push_back(std::string(all[i]).replace(at, Secrets::kHidden.size(), value));
  }
  return all;
}

}  // namespace

RuleSet::RuleSet(const Api& api) : protocol_(api.protocol) {
  using enum Meaning;
  const Secrets secrets = secrets_of_requests(api);
  const std::map<Kind, std::vector<Meaning>> meanings{{Kind::write, {unknown, acknowledged, wrong_node, rejected}},
                                                      {Kind::read, {unknown, value, missing, wrong_node, rejected}},
                                                      {Kind::cas, {unknown, swapped, mismatch, wrong_node, rejected}}};
  for (const auto& [kind, in_order] : meanings) {
    std::vector<Rule>& rules = rules_[kind];
    for (const Meaning meaning : in_order) {
      for (const std::string& pattern : api.rules_for(meaning)) {
        for (const std::string& spelling : spellings_of(pattern, secrets)) rules.push_back({meaning, tokens_of(spelling)});
      }
    }
  }
}

Interpretation RuleSet::interpret(const Request& request, const Response& response) const {
  if (response.state == Response::State::too_long) {
    const auto ignores_it = [&](const Rule& rule) {
      return rule.meaning == Meaning::unknown && match(rule.pattern, tokens_of(response.text));
    };
    if (std::ranges::none_of(of_kind(request.kind), ignores_it)) return {.unmatched = response.text, .changed_field = run::kTooLong};
  }
  if (!response.has_arrived()) return {};
  const Tokens tokens = masked(response.text, request.key);
  for (const auto& [meaning, pattern] : of_kind(request.kind)) {
    const bool is_update = meaning == Meaning::acknowledged || meaning == Meaning::swapped;
    const bool is_rejection = meaning == Meaning::rejected || meaning == Meaning::wrong_node;
    const std::optional<std::int64_t> value = match(pattern, tokens, is_update ? request.value : 0);
    if (value && (!is_rejection || !may_be_success(request.kind, tokens, response))) return {meaning, *value};
  }
  // A program that has printed a value may also have logged a warning.
  for (const auto& [meaning, pattern] : of_kind(request.kind)) {
    if (meaning != Meaning::value || response.without_errors.empty()) continue;
    if (const auto value = match(pattern, masked(response.without_errors, request.key))) return {meaning, *value};
  }
  return of_unmatched(request.kind, tokens, response);
}

/// Only a rule for `unknown` can set a success aside, because the user has written that rule.
bool RuleSet::may_be_success(Kind kind, const Tokens& tokens, const Response& response) const {
  const Interpretation found = of_unmatched(kind, tokens, response);
  return found.resembled == Meaning::acknowledged || (found.resembled == Meaning::value && found.changed_field != run::kOtherValue);
}

Interpretation RuleSet::of_unmatched(Kind kind, const Tokens& tokens, const Response& response) const {
  const bool is_unframed = response.state == Response::State::unframed;
  const bool may_be_cut = is_unframed && response.lines == 0;
  const auto is_continued_by = [&](const Rule& rule) {
    return is_unframed && is_beginning_of(rule.pattern, tokens) && !match(rule.pattern, tokens);
  };
  const auto truncations = std::ranges::count_if(of_kind(kind), is_continued_by);
  if (may_be_cut && truncations > 0) return {};
  // A crash can also end a response after a whole line, such as a greeting with which several rules begin.
  const bool may_be_greeting = truncations > 1;
  const auto is_damaged = [&](const Rule& rule) {
    return rule.meaning == Meaning::value && has_damaged_value(protocol_, rule.pattern, tokens);
  };
  const bool has_other_value = std::ranges::any_of(of_kind(kind), is_damaged);
  if (may_be_greeting) return {.unmatched = has_other_value ? suggested_rule(tokens) : ""};
  if (has_other_value) return {.unmatched = suggested_rule(tokens), .changed_field = run::kOtherValue, .resembled = Meaning::value};

  for (const Rule& rule : of_kind(kind)) {
    if (std::optional<Interpretation> near = as_near_match(rule, tokens, may_be_cut)) return *std::move(near);
  }
  const std::optional<Meaning> resembled = truncations == 0 ? success_resembled_by(kind, tokens) : std::nullopt;
  if (resembled) {
    const char* const doubt = resembled == Meaning::missing ? run::kLikeMissing : run::kLikeSuccess;
    return {.unmatched = suggested_rule(tokens), .changed_field = doubt, .resembled = resembled};
  }
  const auto contradicts = [&](const Rule& rule) { return rule.meaning < Meaning::rejected && has_other_code(rule.pattern, tokens); };
  if (looks_like_error(protocol_, tokens) || std::ranges::any_of(of_kind(kind), contradicts)) return {};
  const bool may_be_result = truncations == 0 && kind != Kind::cas;
  return {.unmatched = suggested_rule(tokens), .changed_field = may_be_result ? run::kNotAnError : ""};
}

/// Returns nullopt unless only numbers or node names differ from the rule.
std::optional<Interpretation> RuleSet::as_near_match(const Rule& rule, const Tokens& tokens, bool may_be_cut) const {
  if (rule.meaning >= Meaning::rejected || !has_same_status(protocol_, rule.pattern, tokens)) return std::nullopt;
  const std::vector<std::size_t> places = other_numbers(rule.pattern, tokens);
  if (places.empty()) return std::nullopt;
  const auto is_value = [&](std::size_t place) { return rule.pattern[place].is_value(); };
  const auto is_code = [&](std::size_t place) { return !is_value(place) && is_error_code(tokens, place); };
  if (std::ranges::any_of(places, is_code)) {
    const bool may_be_missing = rule.meaning == Meaning::missing && protocol_ == Protocol::http && !tokens.front().text.starts_with('2');
    return may_be_missing ? std::nullopt : std::optional(Interpretation());
  }
  const bool has_other_value = rule.meaning == Meaning::value && std::ranges::all_of(places, is_value);
  if (!has_other_value)
    return Interpretation{
        .unmatched = suggested_rule(tokens), .changed_field = field_of(tokens, places.front()), .resembled = rule.meaning};
  const std::string literal = pattern_text(tokens, kSuggestedLengthMax);
  if (may_be_cut && places.back() + 1 == tokens.size()) return Interpretation{.unmatched = literal};
  return Interpretation{.unmatched = literal, .changed_field = run::kOtherValue, .resembled = rule.meaning};
}

/// A compare-and-set that finds another value often looks like a success, so its responses never count.
std::optional<Meaning> RuleSet::success_resembled_by(Kind kind, const Tokens& tokens) const {
  if (kind == Kind::read && resembles_value(protocol_, tokens)) return Meaning::value;
  for (const auto& [meaning, pattern] : of_kind(kind)) {
    if (meaning == Meaning::acknowledged && resembles_acknowledgement(protocol_, pattern, tokens)) return meaning;
    if (meaning == Meaning::missing && resembles_missing(protocol_, pattern, tokens)) return meaning;
  }
  return std::nullopt;
}

std::chrono::milliseconds RuleSet::silence_after(const Request& request, const Response& so_far) const {
  using namespace std::chrono_literals;
  const Tokens tokens = masked(so_far.text, request.key);
  const auto continues = [&](const Rule& rule) { return is_beginning_of(rule.pattern, tokens); };
  const bool matches = interpret(request, so_far).meaning.has_value();
  if (std::ranges::any_of(of_kind(request.kind), continues)) return matches ? 200ms : 1h;
  return matches || so_far.lines > 0 ? 0ms : 200ms;
}

}  // namespace clio::api
