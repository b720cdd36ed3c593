// Tested by tests/testing/gate/maelstrom_compare_test.cpp.
#include "src/testing/gate/base/maelstrom_compare.hpp"

#include <algorithm>
#include <cstdlib>

#include "src/analysis/jepsen/elle_models.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/gate/config/maelstrom_options.hpp"
#include "src/testing/maelstrom/claims.hpp"

namespace clio::gate {
namespace {

/// Empty if a name is unknown, such as a variable of the shell.
std::vector<ElleModel> elle_models_listed(const std::string& list) {
  const std::vector<ElleModel> all = elle_models();
  std::vector<ElleModel> models;
  for (const std::string& name : split_at_commas(list)) {
    const auto found = std::ranges::find_if(all, [&](const ElleModel& model) { return model.name == name; });
    if (found == all.end()) return {};
    models.push_back(*found);
  }
  return models;
}

bool asks_as_much(const ElleModel& now, const ElleModel& before) {
  if (before.holds_with == &kReadUncommitted) return true;
  if (now.holds_with == &kReadUncommitted) return false;  // implies() takes it for read committed
  const auto covers = [](const Model* is, const Model* was) { return was == nullptr || (is != nullptr && implies(*is, *was)); };
  return covers(now.holds_with, before.holds_with) && covers(now.violated_with, before.violated_with);
}

bool asks_fewer_models(const std::string& before, const std::string& now) {
  const std::vector<ElleModel> were = elle_models_listed(before), are = elle_models_listed(now);
  return !are.empty() && std::ranges::any_of(were, [&](const ElleModel& was) {
    return std::ranges::none_of(are, [&](const ElleModel& is) { return asks_as_much(is, was); });
  });
}

bool claims_less(const std::string& before, const std::string& now) {
  if (before.contains('$')) return false;
  const std::vector<const Model*> are = maelstrom::claimed_models(split_at_commas(now));
  return std::ranges::any_of(maelstrom::claimed_models(split_at_commas(before)), [&](const Model* was) {
    return std::ranges::none_of(are, [&](const Model* is) { return implies(*is, *was); });
  });
}

/// Nothing if it is no number, such as a variable of the shell.
std::optional<double> asked_availability(const std::optional<std::string>& word) {
  if (!word || word == "total") return word ? 1.0 : 0.0;
  char* end = nullptr;
  const double share = std::strtod(word->c_str(), &end);
  return *end == '\0' ? std::optional(share) : std::nullopt;
}

}  // namespace

void compare_maelstrom_promises(const CaseResult& before, const CaseResult& now, GateResult& result) {
  const MaelstromOptions was{before.options, ""}, is{now.options, ""};
  const auto weakened = [&](const std::string& option, const std::string& from, const std::string& to) {
    result.weakenings.push_back(now.name + ": " + option + " is weaker: " + from + " before, " + to + " now");
  };
  const std::string usual = joined(maelstrom::Test().consistency_models, ",");
  const std::string were = was.value("--consistency-models").value_or(usual), are = is.value("--consistency-models").value_or(usual);
  if (is.value("--workload").value_or("").starts_with("txn-") && asks_fewer_models(were, are)) weakened("--consistency-models", were, are);
  if (was.is_lin_kv() && is.is_lin_kv() && claims_less(were, are)) weakened("--consistency-models", were, are);

  const std::optional<std::string> from = was.value("--availability"), to = is.value("--availability");
  if (asked_availability(to).value_or(1) < asked_availability(from).value_or(0))
    weakened("--availability", from.value_or("none"), to.value_or("none"));
}

}  // namespace clio::gate
