// Only the versions of updates count, if the log has any. A read often records its replica's position, which says little about the value
// that it returned.
//
// Tested by tests/apps/cli/write_order_test.cpp.
#include "adapters/load/version_question.hpp"

#include <algorithm>
#include <ranges>
#include <string>
#include <utility>

#include "adapters/lint/lint_tally.hpp"
#include "adapters/load/fitting_order.hpp"
#include "adapters/load/user_command.hpp"
#include "adapters/load/weighing.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/table.hpp"
#include "adapters/versions/declared_versions.hpp"
#include "base/text/plain_text.hpp"
#include "checker/history/assumed.hpp"
#include "checker/history/parts.hpp"
#include "checker/models/declared_versions.hpp"

namespace clio {
namespace {

/// Clio's recorders state that one clock stamped all operations. Their users choose the version order when they record.
bool is_users_log(const Loaded& loaded) {
  if (loaded.format == nullptr) return false;
  if (loaded.format->takes_columns) return true;
  return loaded.format->id == "native" && !loaded.history.header().one_clock && !recorded_by_clio(loaded.history);
}

bool declines_versions(const ReadOptions& options) {
  const auto ignored = options.columns.find("ignore");
  return ignored != options.columns.end() && std::ranges::contains(lines_of(ignored->second), "version");
}

/// Leaves out the keys on which two transactions have the same version.
UpdateOrder order_without_ties(const History& history) {
  UpdateOrder order(history.key_count());
  for (const OpId op : all_operations(history)) {
    if (versions::of_update(history, op)) order[index(history.key(op))].push_back(op);
  }
  const auto version = [&](OpId op) { return history.columns().version[index(op)]; };
  const auto tie = [&](OpId a, OpId b) { return version(a) == version(b) && history.transaction(a) != history.transaction(b); };
  for (std::vector<OpId>& updates : order) {
    std::ranges::stable_sort(updates, {}, version);
    if (std::ranges::adjacent_find(updates, tie) != updates.end()) updates.clear();
  }
  return order;
}

std::vector<const Model*> models_that_order_writes(const History& history, const ReadOptions::Asked& asked) {
  std::vector<const Model*> models = asked.models;
  if (models.empty()) {
    std::ranges::copy(history.transactional() ? transaction_models() : operation_models(), std::back_inserter(models));
    models.insert(models.end(), {&kBoundedStaleness, &kEventual});
  }
  std::erase_if(models, [](const Model* model) { return !versions::orders_writes(*model); });
  return models;
}

/// A partial log of only reads has no other evidence than their versions. Returns a model that they violate, or null.
const Model* model_contradicted_by_reads(const History& log, const ReadOptions::Asked& asked) {
  const HistoryOrErrors declared = with_declared_versions(sub_history(log, all_operations(log)).history, {.version_order = true});
  const std::vector<const Model*> models = models_that_order_writes(log, asked);
  if (!declared || models.empty()) return nullptr;
  const Model* weakest = nullptr;
  for (const Verdict& verdict : trial_verdicts(*declared, models, asked)) {
    if (verdict.answer == Answer::violated) weakest = verdict.model;
  }
  return weakest;
}

/// Returns a model that is violated in the order of the versions, but not known to be violated without them. Null if there is none.
const Model* contradicted_model(const History& history, const ReadOptions::Asked& asked) {
  const UpdateOrder order = order_without_ties(history);
  if (std::ranges::all_of(order, [](const std::vector<OpId>& updates) { return updates.size() < 2; })) return nullptr;
  std::vector<const Model*> models = models_that_order_writes(history, asked);
  remove_fitting_models(BaseRelations(history), order, models);
  const auto keep_if = [&](const History& checked, const auto& is_kept) {
    if (models.empty()) return;
    for (const Verdict& verdict : trial_verdicts(checked, models, asked)) {
      if (!verdict.applies || !is_kept(verdict.answer)) std::erase(models, verdict.model);
    }
  };
  keep_if(history, [](Answer answer) { return answer != Answer::violated; });
  if (models.empty()) return nullptr;
  std::vector<std::int64_t> numbers(history.size(), HistoryColumns::kNoVersion);
  for (const OpId op : std::views::join(order)) numbers[index(op)] = *history.version(op);
  keep_if(with_update_order(history, std::move(numbers)), [](Answer answer) { return answer == Answer::violated; });
  return models.empty() ? nullptr : models.back();
}

}  // namespace

History with_update_order(const History& history, std::vector<std::int64_t> versions) {
  std::vector<std::uint8_t> flags(history.columns().flags.all().begin(), history.columns().flags.all().end());
  for (const OpId op : all_operations(history)) {
    const bool has_versioned_read = history.kind(op) == Kind::cas && versions[index(op)] != HistoryColumns::kNoVersion;
    if (has_versioned_read) flags[index(op)] |= HistoryColumns::kAmbiguousVersion;
  }
  return with_version_order(
      changed_view(history, {.flags = std::move(flags), .version = std::move(versions)}, history.header().clock_uncertainty));
}

std::optional<InputError> question_about_versions(const Loaded& loaded, const ReadOptions& options) {
  const History& history = loaded.history;
  if (history.columns().version.empty() || history.header().version_order) return std::nullopt;
  if (history.object() != Object::register_ || history.has_scans()) return std::nullopt;
  if (!is_for_check_command(options) || !is_users_log(loaded) || declines_versions(options)) return std::nullopt;
  ReadOptions::Asked asked = *options.asked;
  const auto is_update = [&](OpId op) { return history.kind(op) != Kind::read; };
  const bool is_probe = is_declared_partial(history.header()) && first_operation(history, is_update) == kNoOp;
  const std::optional<History> part = asked.part && !is_probe ? std::exchange(asked.part, nullptr)(history) : std::nullopt;
  const Model* const model = is_probe ? model_contradicted_by_reads(history, asked) : contradicted_model(part ? *part : history, asked);
  if (model == nullptr) return std::nullopt;
  UserCommand trusting = command_for_input(options, options.file.empty() ? "FILE" : options.file);
  trusting.options.push_back({"--version-order", "--version-order"});
  return InputError{0, "the verdict depends on the versions: " + std::string(model->id) +
                           " is violated if the updates of each key took effect in the order of their versions." +
                           table::choice("If the versions can be trusted (docs/version-order.md): " + trusting.text()) +
                           table::choice("If not: " + table::command(options, {{"ignore", "version"}}))};
}

}  // namespace clio
