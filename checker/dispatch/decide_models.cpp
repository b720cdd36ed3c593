// Tested by tests/checker/evidence/stages_test.cpp and tests/oracle.
#include "checker/dispatch/decide_models.hpp"

#include <optional>
#include <utility>

#include "checker/applicability.hpp"
#include "checker/asynchronous/asynchronous.hpp"
#include "checker/kafka/kafka.hpp"
#include "checker/scans/scans.hpp"
#include "checker/schedule/decisions.hpp"
#include "checker/textbook/textbook.hpp"

namespace clio {
namespace {

std::vector<Verdict> decide_expanded(const BaseRelations& relations, std::span<const Model* const> models, const CheckOptions& options) {
  return decide_models(relations, models, options);
}

}  // namespace

std::vector<Verdict> decide_models(const BaseRelations& relations, std::span<const Model* const> models, const CheckOptions& options,
                                   std::size_t at_once_max, Chosen chosen) {
  if (relations.history().has_scans()) return scans::decide(relations.history(), models, options, decide_expanded);
  std::vector<Verdict> verdicts(models.size());
  std::vector<Verdict*> staged;
  Verdict* linearizable = nullptr;
  const auto by_offsets = [&](const Model& model) { return model == kKafka || kafka::is_kafka(relations.history().header()); };
  for (std::size_t i = 0; i < models.size(); ++i) {
    verdicts[i].model = models[i];
    if (relations.history().header().version_order && !not_applicable(relations.history(), *models[i]).empty() &&
        models[i]->change == Change::none) {
      staged.push_back(&verdicts[i]);  // which says why
    } else if (textbook::is_schedule_model(*models[i])) {
      const auto recheck = [](const History& other, const Model& model, const CheckOptions& its) {
        const Model* const one[] = {&model};
        return std::move(decide_models(BaseRelations(other), one, its).front());
      };
      verdicts[i] = textbook::decide(relations.history(), *models[i], options, recheck);
      if (options.decided) options.decided(verdicts[i]);
    } else if (by_offsets(*models[i])) {
      verdicts[i] = kafka::decide(relations, *models[i]);
      if (std::optional<Counterexample>& found = verdicts[i].counterexample; found && !options.explain) {
        found = Counterexample{.operations = found->operations, .degraded = "not explained and not validated, as requested"};
      }
      if (options.decided) options.decided(verdicts[i]);
    } else if (models[i]->change == Change::none) {
      staged.push_back(&verdicts[i]);
    }
    if (*models[i] == kLinearizable) linearizable = &verdicts[i];
  }
  if (!staged.empty()) decide_by_stages(relations, std::move(staged), options, at_once_max, chosen);
  for (Verdict& verdict : verdicts) {
    if (verdict.model->change == Change::none || by_offsets(*verdict.model)) continue;
    verdict = asynchronous::decide(relations, *verdict.model, options, Path::automatic, linearizable);
    if (options.decided) options.decided(verdict);
    if (linearizable != nullptr) asynchronous::refute_linearizable(relations.history(), verdict, *linearizable);
  }
  return verdicts;
}

}  // namespace clio
