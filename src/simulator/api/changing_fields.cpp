// Ignoring a field that states the outcome would turn an error into a success. So an object is ignored only if all its entries change, as
// those of a vector clock do, and no field is ignored if its values have a recurring word, as "committed:17" has.
//
// Tested by tests/simulator/api/causal_test.py.
#include "src/simulator/api/changing_fields.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <map>
#include <set>

#include "src/simulator/api/pattern.hpp"
#include "src/simulator/api/response_fields.hpp"
#include "src/support/text/regex.hpp"

namespace clio::api {
namespace {

/// All occurrences of one field.
struct Series {
  std::string name;
  std::vector<nlohmann::ordered_json> values = {};
  std::set<std::string> masked_texts = {};
  bool is_shown = false;  ///< true if the rules would see it
  bool has_value = false;
};

std::vector<Series> series_of(const std::vector<Observation>& observations) {
  std::vector<Series> all;
  for (const Observation& one : observations) {
    for (Field& field : one.phase == Observation::Phase::main ? fields_of(one.response) : std::vector<Field>()) {
      auto series = std::ranges::find(all, field.name, &Series::name);
      if (series == all.end()) series = all.insert(series, {field.name});
      const Tokens tokens = masked(field.text, one.request.key);
      series->values.push_back(std::move(field.value));
      series->masked_texts.insert(text_of(tokens));
      series->is_shown = series->is_shown || one.response.text.contains(field.text);
      series->has_value = series->has_value || std::ranges::any_of(tokens, &Token::is_value);
    }
  }
  return all;
}

bool do_all_entries_change(const std::vector<nlohmann::ordered_json>& objects) {
  std::map<std::string, std::size_t> counts;
  std::set<std::string> paths;
  for (const nlohmann::ordered_json& object : objects) {
    const nlohmann::ordered_json entries = object.flatten();
    for (const auto& [path, entry] : entries.items()) paths.insert(path), ++counts[path + entry.dump()];
  }
  return paths.size() > 1 && std::ranges::none_of(counts, [&](const auto& count) { return count.second == objects.size(); });
}

bool has_recurring_word(const std::vector<nlohmann::ordered_json>& values) {
  static const Regex kWord("(^|[^A-Za-z0-9])([A-Za-z]{2,})(?![A-Za-z0-9])");
  std::map<std::string, std::size_t> counts;
  for (const nlohmann::ordered_json& value : values) {
    for (const nlohmann::ordered_json& leaf : value.flatten()) {
      for (const Regex::Match& word : kWord.matches_in(leaf.is_null() ? "" : leaf.dump())) ++counts[word[2]];
    }
  }
  return std::ranges::any_of(counts, [&](const auto& count) { return 5 * count.second >= values.size(); });
}

bool is_compound(const Series& series, bool is_named) {
  const auto is_more_than_a_word = [](const nlohmann::ordered_json& value) {
    return value.is_structured() || (value.is_string() && tokens_of(value.get<std::string>()).size() > 1);
  };
  if (std::ranges::none_of(series.values, is_more_than_a_word)) return false;
  if (is_named) return true;
  if (has_recurring_word(series.values)) return false;
  return std::ranges::none_of(series.values, &nlohmann::ordered_json::is_object) || do_all_entries_change(series.values);
}

}  // namespace

ChangingFields changing_fields(const std::vector<Observation>& observations, const std::vector<std::string>& named) {
  constexpr std::size_t kValuesMin = 10;
  static const Regex kOfToken("token|context|causal|clock|session|bookmark|vector|dep(s|end)|^vc$");
  ChangingFields found;
  for (const Series& series : series_of(observations)) {
    const bool is_named = std::ranges::count(named, series.name) > 0;
    if (series.has_value || (!is_named && series.masked_texts.size() < kValuesMin)) continue;
    if (series.is_shown && is_compound(series, is_named)) found.compound.push_back(series.name);
    if (found.likely_token.empty() && !kOfToken.matches_in(boost::to_lower_copy(series.name)).empty()) found.likely_token = series.name;
  }
  if (found.likely_token.empty() && !found.compound.empty()) found.likely_token = found.compound.front();
  return found;
}

}  // namespace clio::api
