// Tested by tests/simulator/api/try_test.py.
#include "src/simulator/api/shapes.hpp"

#include <algorithm>
#include <set>

namespace clio::api {
namespace {

/// Responses that are equal but for their tokens with digits.
using Family = std::vector<std::pair<const Observation*, Tokens>>;

bool takes_many_values(const Family& family, std::size_t place) {
  constexpr std::size_t kValuesMin = 4, kNodesMin = 3;
  std::set<std::string> values;
  std::set<std::size_t> nodes;
  std::set<std::pair<std::size_t, std::string>> pairs;
  for (const auto& [one, tokens] : family)
    values.insert(tokens[place].text), nodes.insert(one->node), pairs.emplace(one->node, tokens[place].text);
  return values.size() >= kValuesMin || (nodes.size() >= kNodesMin && values.size() == nodes.size() && pairs.size() == nodes.size());
}

std::optional<std::size_t> place_of_latest_value(const Family& family) {
  std::map<std::size_t, std::size_t> hits;
  for (const auto& [one, tokens] : family) {
    for (std::size_t i = 0; i < tokens.size(); ++i) {
      if (tokens[i].is_value()) hits[i] += tokens[i].value == one->last_value ? 1 : 0;
    }
  }
  if (hits.empty()) return std::nullopt;
  return std::ranges::max_element(hits, {}, &decltype(hits)::value_type::second)->first;
}

/// True for a number in a list or an object, as in "clock":{"n0":3}. Such an entry may be 0 in a success.
bool is_entry_of_field(const Tokens& tokens, std::size_t place) {
  const std::string field = field_of(tokens, place);
  for (std::size_t i = place; i > 0 && tokens[i - 1].text != field; --i) {
    if (tokens[i - 1].text == "[" || tokens[i - 1].text == "{") return true;
  }
  return false;
}

/// Adds a shape for each pattern that the responses of the family have.
void add_shapes(const Family& family, std::size_t first_place, const std::vector<std::string>& varying_fields, std::vector<Shape>& shapes) {
  const Kind kind = family.front().first->request.kind;
  const std::optional<std::size_t> value_place = place_of_latest_value(family);
  std::vector<bool> varies;
  for (std::size_t i = 0; i < family.front().second.size(); ++i) varies.push_back(takes_many_values(family, i));
  std::map<std::string, Shape> by_text;
  for (const auto& [one, tokens] : family) {
    Tokens pattern = tokens;
    for (std::size_t i = first_place; i < tokens.size(); ++i) {
      const Token& token = tokens[i];
      std::string wildcard = usual_wildcard(tokens, i);
      if (token.is_value() && (kind == Kind::read ? i != value_place : token.value != one->request.value))
        wildcard = token.text == "{value}" ? "{number}" : "{numeric}";
      const bool is_code = is_status_code(tokens, i);
      if (token.has_digit() && wildcard.empty() && varies[i] && token.text != "0" && !is_code)
        wildcard = token.is_positive_number() ? "{number}" : "{numeric}";
      if (wildcard == "{number}" && is_entry_of_field(tokens, i)) wildcard = "{numeric}";
      const bool may_vary = token.has_digit() || (is_word_of_field(tokens, i) && !is_error_word(token));
      if (may_vary && std::ranges::count(varying_fields, field_of(tokens, i)) > 0) wildcard = "{word}";
      if (!wildcard.empty()) pattern[i].text = wildcard;
    }
    by_text.try_emplace(text_of(pattern), Shape{kind, pattern}).first->second.seen.push_back(one);
  }
  for (auto& [text, shape] : by_text) shapes.push_back(std::move(shape));
}

}  // namespace

std::vector<Shape> shapes_of(Protocol protocol, const std::vector<const Observation*>& observations,
                             const std::vector<std::string>& varying_fields) {
  const std::size_t first_place = status_length(protocol);  // the status never varies
  std::map<std::pair<Kind, std::string>, Family> families;
  for (const Observation* one : observations) {
    if (!one->response.has_arrived()) continue;
    Tokens tokens = masked(one->response.text, one->request.key);
    std::string outline;
    for (std::size_t i = 0; i < tokens.size(); ++i) outline += (i >= first_place && tokens[i].has_digit() ? "0" : tokens[i].text) + "\n";
    families[{one->request.kind, outline}].emplace_back(one, std::move(tokens));
  }
  std::vector<Shape> shapes;
  for (const auto& [outline, family] : families) add_shapes(family, first_place, varying_fields, shapes);
  return shapes;
}

}  // namespace clio::api
