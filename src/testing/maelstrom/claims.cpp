// Tested by tests/testing/maelstrom/claims_test.cpp.
#include "src/testing/maelstrom/claims.hpp"

#include <algorithm>

namespace clio::maelstrom {
namespace {

bool is_session_guarantee(const Model* model) {
  return model == &kReadYourWrites || model == &kMonotonicReads || model == &kMonotonicWrites || model == &kWritesFollowReads;
}

bool needs_sticky_clients(const Model* model) {
  return model != &kLinearizable && !is_session_guarantee(model) && std::ranges::count(operation_models(), model) > 0;
}

}  // namespace

std::vector<const Model*> claimable_models() {
  std::vector<const Model*> models(operation_models().begin(), operation_models().end());
  models.insert(models.begin() + 1, &kRegular);  // it implies read-your-writes
  models.push_back(&kEventual);
  return models;
}

std::vector<const Model*> claimed_models(std::span<const std::string> names) {
  std::vector<const Model*> models = claimable_models();
  for (const std::string& name : names) {
    const bool is_claimable = std::ranges::count(models, name, &Model::id) > 0;
    if (name == kLinearizable.id || (!is_claimable && name != kNoModel)) return {&kLinearizable};
  }
  std::erase_if(models, [&](const Model* model) { return std::ranges::count(names, model->id) == 0; });
  return models;
}

Clients clients_of(const Test& test) {
  if (test.workload != Workload::lin_kv) return Clients::as_in_maelstrom;
  const std::vector<const Model*> models = claimed_models(test.consistency_models);
  if (models == std::vector{&kLinearizable}) return Clients::as_in_maelstrom;
  if (std::ranges::any_of(models, needs_sticky_clients)) return Clients::sticky;
  return std::ranges::any_of(models, is_session_guarantee) ? Clients::moving : Clients::sticky;
}

bool claims_dependencies(const Test& test) {
  const auto has_dependencies = [](const Model* model) { return needs_sticky_clients(model) || is_session_guarantee(model); };
  return test.workload == Workload::lin_kv && std::ranges::any_of(claimed_models(test.consistency_models), has_dependencies);
}

}  // namespace clio::maelstrom
