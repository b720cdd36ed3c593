// Tested by tests/simulator/api/response_test.cpp.
#include "src/simulator/api/rules.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

namespace clio::api {
namespace {

/// Another number in such a place is an error code, and not a counter that has changed. In "OK 3", it is a counter.
bool is_error_code(const Tokens& response, std::size_t place) {
  const std::string field = field_of(response, place);
  const bool is_flag = (boost::iequals(field, "ok") || boost::iequals(field, "success")) && response[place - 1].text != field;
  return (is_flag && !response[place - 1].has_digit()) ||
         std::ranges::any_of(std::array{"code", "status", "errno", "err", "error"},
                             [&](const char* end) { return boost::iends_with(field, end); });
}

/// True if the response is the pattern without its value.
bool lacks_only_value(Tokens pattern, const Tokens& response) {
  return std::erase_if(pattern, [](const Token& token) { return token.is_value(); }) > 0 && match(pattern, response);
}

}  // namespace

bool looks_like_error(Protocol protocol, const Tokens& response) {
  const std::string first = response.empty() ? "" : response.front().text;
  if (protocol == Protocol::http && (!first.starts_with('2') || first == "202")) return true;
  return (protocol == Protocol::resp && first == "-") || has_error_word(response);
}

RuleSet::RuleSet(const Api& api) : protocol_(api.protocol) {
  using enum Meaning;
  const std::map<Kind, std::vector<Meaning>> meanings{{Kind::write, {unknown, acknowledged, rejected}},
                                                      {Kind::read, {unknown, value, missing, rejected}},
                                                      {Kind::cas, {unknown, swapped, mismatch, rejected}}};
  for (const auto& [kind, in_order] : meanings) {
    std::vector<Rule>& rules = rules_[kind];
    for (const Meaning meaning : in_order) {
      for (const std::string& pattern : api.rules_for(meaning)) rules.push_back({meaning, tokens_of(pattern)});
    }
  }
}

Interpretation RuleSet::interpret(const Request& request, const Response& response) const {
  if (!response.has_arrived()) return {};
  Tokens tokens = masked(response.text, request.key);
  for (const auto& [meaning, pattern] : of_kind(request.kind)) {
    const bool is_update = meaning == Meaning::acknowledged || meaning == Meaning::swapped;
    if (const auto value = match(pattern, tokens, is_update ? request.value : 0)) return {meaning, *value};
  }
  const bool may_be_cut = response.state == Response::State::unframed && response.lines == 0;
  const auto truncations =
      std::ranges::count_if(of_kind(request.kind), [&](const Rule& rule) { return is_beginning_of(rule.pattern, tokens); });
  const auto is_empty_value = [&](const Rule& rule) { return rule.meaning == Meaning::value && lacks_only_value(rule.pattern, tokens); };
  if (may_be_cut && truncations > 0) return {};
  // A crash can also end a response after a whole line, such as a greeting with which several rules begin.
  const bool may_be_greeting = response.state == Response::State::unframed && truncations > 1;
  if (!tokens.empty() && std::ranges::any_of(of_kind(request.kind), is_empty_value))
    return {.unmatched = text_of(tokens), .changed_field = may_be_greeting ? "" : "{value}"};
  if (may_be_greeting) return {};

  Interpretation unmatched;
  bool is_error = looks_like_error(protocol_, tokens);
  for (const Rule& rule : of_kind(request.kind)) {
    if (rule.meaning >= Meaning::rejected) continue;
    const bool has_status = protocol_ == Protocol::http && !rule.pattern.empty() && rule.pattern.front().text == tokens.front().text;
    if (rule.meaning == Meaning::missing && has_status && !tokens.front().text.starts_with('2')) is_error = false;  // another kind of 404
    const std::vector<std::size_t> places = other_numbers(rule.pattern, tokens);
    if (places.empty() || (protocol_ == Protocol::http && !has_status)) continue;
    const auto is_value = [&](std::size_t place) { return rule.pattern[place].is_value(); };
    if (std::ranges::any_of(places, [&](std::size_t place) { return !is_value(place) && is_error_code(tokens, place); })) return {};
    if (rule.meaning == Meaning::value && std::ranges::all_of(places, is_value))
      return {.unmatched = text_of(tokens), .changed_field = may_be_cut && places.back() + 1 == tokens.size() ? "" : "{value}"};
    unmatched.changed_field = field_of(tokens, places.front());
  }
  if (unmatched.changed_field.empty() && is_error) return {};
  const Tokens literal = tokens;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    if (const std::string wildcard = usual_wildcard(literal, i); !wildcard.empty()) tokens[i].text = wildcard;
  }
  unmatched.unmatched = text_of(tokens);
  return unmatched;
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
