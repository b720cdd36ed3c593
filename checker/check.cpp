// From a history to verdicts: derive the relations once, and decide the models that apply.
//
// dispatch/ passes each model to the part that decides it, which is schedule/ for most. assumptions/ then corrects the verdicts that depend
// on something that the history does not say.

#include "checker/check.hpp"

#include <algorithm>
#include <utility>

#include "checker/assumptions/assumptions.hpp"
#include "checker/schedule/across_keys.hpp"
#include "checker/dispatch/decide_models.hpp"
#include "checker/models/judged_as.hpp"
#include "checker/kafka/kafka.hpp"
#include "checker/models/needs.hpp"
#include "checker/assumptions/partial_logs.hpp"

namespace clio {
namespace {

std::vector<Verdict> decide_and_settle(const BaseRelations& relations, std::span<const Model* const> models, const CheckOptions& options, Chosen chosen) {
  const History& history = relations.history();
  Assumptions assumptions(relations, options, [](const History& other, const Model& model, const CheckOptions& its) { return check(other, model, its); });
  CheckOptions own = options;
  const bool may_be_refuted = models.size() > 1 && keys_may_conflict(relations);
  const auto is_provisional = [&](const Verdict& verdict) {
    return may_be_refuted && *verdict.model == kLinearizable && verdict.applies && verdict.answer != Answer::violated;
  };
  if (options.decided) {
    own.decided = [&](const Verdict& verdict) {
      if (is_provisional(verdict)) return;
      if (!assumptions.concern(verdict)) return options.decided(verdict);
      Verdict settled = verdict;
      assumptions.settle(settled);
      options.decided(settled);
    };
  }
  std::vector<Verdict> verdicts = decide_models(relations, models, own, kTinyHistoryMax, chosen);
  for (Verdict& verdict : verdicts) assumptions.settle(verdict);
  for (Verdict& verdict : verdicts) {
    if (!is_provisional(verdict)) continue;
    refute_by_weaker_model(history, verdicts, verdict);
    if (options.decided) options.decided(verdict);
  }
  return verdicts;
}

/// A log that the reader has found to have no result cannot pass (ReadOptions::allow_untested).
std::vector<Verdict> unless_untested(std::vector<Verdict> verdicts, const History& history) {
  const Warning* const note = find_note(history.header(), needs::kAnswer.code);
  for (Verdict& verdict : verdicts) {
    if (is_untested_pass(history, verdict)) verdict = untested_pass(history, verdict);
    if (note != nullptr && verdict.answer == Answer::satisfied) verdict = {.model = verdict.model, .reason = note->text, .applies = false};
  }
  return verdicts;
}

}  // namespace

Verdict check(const History& history, const Model& model, const CheckOptions& options) {
  const Model* const models[] = {&model};
  return std::move(check(history, models, options).front());
}

std::vector<Verdict> check(const History& history, std::span<const Model* const> models, const CheckOptions& options) {
  return unless_untested(check(BaseRelations(history), models, options), history);
}

std::vector<Verdict> check(const BaseRelations& relations, std::span<const Model* const> models, const CheckOptions& options) {
  return decide_and_settle(relations, models, options, Chosen::by_name);
}

std::vector<Verdict> classify(const History& history, const CheckOptions& options) {
  return unless_untested(classify(BaseRelations(history), options), history);
}

std::vector<Verdict> classify(const BaseRelations& relations, const CheckOptions& options) {
  std::vector<const Model*> models;
  if (not_applicable(relations.history(), kConflictSerializable).empty()) models = {&kConflictSerializable, &kViewSerializable};
  for (const Model* model : relations.history().transactional() ? transaction_models() : operation_models()) {
    if (not_applicable(relations.history(), *model).empty()) models.push_back(model);
  }
  for (const Model* model : {&kBoundedStaleness, &kEventual}) {
    if (not_applicable(relations.history(), *model).empty()) models.push_back(model);
  }
  if (kafka::is_kafka(relations.history().header())) models.push_back(&kKafka);
  // Eventual may turn out not to apply: nothing is violated, but a key has no final read.
  const auto left_out = [&](const Verdict& verdict) {
    return !verdict.applies || (verdict.answer == Answer::unknown && optional_in_classification(*verdict.model, relations.history()));
  };
  CheckOptions own = options;
  own.decided = [&](const Verdict& verdict) {
    if (options.decided && !left_out(verdict)) options.decided(verdict);
  };
  std::vector<Verdict> verdicts = decide_and_settle(relations, models, own, Chosen::by_classification);
  std::erase_if(verdicts, left_out);
  return verdicts;
}

std::vector<const Model*> strongest(const History& history, std::span<const Verdict> verdicts) {
  const auto holds = [](const Verdict& verdict) { return verdict.answer == Answer::satisfied; };
  std::vector<const Model*> strongest;
  for (const Verdict& verdict : verdicts) {
    if (!holds(verdict)) continue;
    const bool implied = std::any_of(verdicts.begin(), verdicts.end(), [&](const Verdict& other) {
      return holds(other) && !(*other.model == *verdict.model) && implies_on(history, *other.model, *verdict.model, true);
    });
    if (!implied) strongest.push_back(verdict.model);
  }
  return strongest;
}

std::vector<const Model*> weakest_violated(const History& history, std::span<const Verdict> verdicts) {
  const auto fails = [](const Verdict& verdict) { return verdict.answer == Answer::violated; };
  std::vector<const Model*> weakest;
  for (const Verdict& verdict : verdicts) {
    if (!fails(verdict)) continue;
    const bool implies_another = std::any_of(verdicts.begin(), verdicts.end(), [&](const Verdict& other) {
      return fails(other) && !(*other.model == *verdict.model) && implies_on(history, *verdict.model, *other.model, true);
    });
    if (!implies_another) weakest.push_back(verdict.model);
  }
  return weakest;
}

std::vector<const Model*> strongest(const BaseRelations& relations, std::span<const Verdict> verdicts) { return strongest(relations.history(), verdicts); }

std::vector<const Model*> weakest_violated(const BaseRelations& relations, std::span<const Verdict> verdicts) {
  return weakest_violated(relations.history(), verdicts);
}

}  // namespace clio
