// Whether a run satisfies a model that nobody promised is often luck, so single seeds are not compared.
//
// Tested by tests/testing/gate/compare_test.cpp and false_alarms_test.cpp.
#include <algorithm>

#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/gate/base/case_comparison.hpp"
#include "src/testing/gate/base/significance.hpp"

namespace clio::gate {
namespace {

/// Runs that left the model undecided show nothing.
Frequency violations_of(const CaseResult& one, const Model& model) {
  const std::string id(model.id);
  const std::uint64_t undecided = one.undecided.contains(id) ? one.undecided.at(id) : 0;
  return {one.violated.at(id), one.runs - std::min(one.runs, undecided), one.seeds_per_start};
}

/// The models that both gates checked, and that the case does not name. The strongest comes first.
std::vector<const Model*> unpromised_models(const CaseComparison& cases) {
  std::vector<const Model*> models;
  for (const auto& [id, runs] : cases.now.violated) {
    const Model* const model = model_named(id);
    if (model != nullptr && cases.before.violated.contains(id) && !cases.now.expect.asks_about(model)) models.push_back(model);
  }
  std::ranges::stable_sort(models, {}, [](const Model* model) { return weakness(model->id); });
  return models;
}

}  // namespace

void compare_models(const CaseComparison& cases) {
  const std::vector<const Model*> models = unpromised_models(cases);
  const double level = cases.levels.models / static_cast<double>(std::max<std::size_t>(models.size(), 1));
  std::vector<const Model*> lost;
  std::vector<std::string> others;
  for (const Model* model : models) {
    const Frequency was = violations_of(cases.before, *model), is = violations_of(cases.now, *model);
    if (cases.has_same_load && was.runs == 0 && is_more_frequent(was, is, level))
      lost.push_back(model);
    else if (cases.has_same_seeds ? was.runs != is.runs : (was.runs == 0) != (is.runs == 0))
      others.push_back(std::string(model->id) + " " + std::to_string(was.runs) + " before, " + std::to_string(is.runs) + " now");
  }
  for (const Model* model : lost) {
    if (std::ranges::any_of(lost, [&](const Model* other) { return other != model && implies(*model, *other); })) continue;
    const std::string id(model->id);
    cases.regressed(id + " was never violated before, but is violated in " + std::to_string(cases.now.violated.at(id)) + " of " +
                        counted(cases.now.runs, "run") + " now",
                    {cases.now.first_violated.at(id), model});
  }
  if (!others.empty()) cases.changed("runs that violate a model outside \"keeps\": " + joined(others, "; "));
}

}  // namespace clio::gate
