#include "tests/oracle/random_versions.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>
#include <string>

#include "adapters/formats/native/native.hpp"
#include "checker/check.hpp"
#include "tests/oracle/bounds.hpp"
#include "tests/oracle/random_history.hpp"
#include "tests/oracle/random_transactions.hpp"

namespace clio::oracle {
namespace {

enum class Versions : std::uint8_t { complete, partial, wrong };

bool is_updating(const Step& step) { return step.kind != Kind::read && (step.kind != Kind::cas || step.success); }

/// Numbers the updates roughly in the order of their calls. A read gets the version of some update with its value, or a little more.
Plan with_versions(Plan plan, Versions kind, Dice& dice) {
  std::vector<Step*> writes;
  for (Step& step : plan.steps) {
    if (is_updating(step)) writes.push_back(&step);
  }
  std::ranges::stable_sort(writes, [](const Step* a, const Step* b) { return a->call < b->call; });
  if (writes.size() > 1 && dice.chance(30)) std::swap(writes[dice.below(writes.size())], writes[dice.below(writes.size())]);
  std::int64_t next = 0;
  for (Step* write : writes) write->version = next += next < 8 ? dice.between(1, 2) : 1;
  for (Step& read : plan.steps) {
    std::vector<std::int64_t> fitting;
    const auto fits = [&](int value) { return read.kind == Kind::read ? value == read.value : value != read.expected; };
    if (fits(plan.initial)) fitting.push_back(0);
    for (const Step* write : writes) {
      if (write->key == read.key && write->status != Status::fail && fits(write->value)) fitting.push_back(*write->version);
    }
    if (!is_updating(read)) read.version = (fitting.empty() ? 0 : fitting[dice.below(fitting.size())]) + (dice.chance(25) ? 1 : 0);
  }
  for (Step& step : plan.steps) {
    if (kind == Versions::wrong && dice.chance(20)) step.version = dice.between(0, next + 1);
    if (step.status != Status::ok || (kind != Versions::complete && dice.chance(kind == Versions::partial ? 35 : 10))) step.version.reset();
  }
  return plan;
}

}  // namespace

History declared(const Plan& plan) { return history_of(plan, {.version_order = true}); }

static std::string native_text_of(const History& history) {
  std::ostringstream text;
  static_cast<void>(write_native(history, text));
  return text.str();
}

void for_random_plans(std::uint64_t count, const std::function<void(const Plan&)>& expect) {
  Dice dice(seed_of_share(0x7E5));
  for (std::uint64_t left = random_count(count, 40 * count); left > 0 && !testing::Test::HasFailure(); --left) {
    Plan plan = left % 3 == 0 ? random_transactions(dice, {.transactions_max = 4}) : random_plan(dice, {.steps_min = 3, .steps_max = 7});
    const bool has_two_values = dice.chance(50);
    for (Step& step : plan.steps) {
      for (int* value : {&step.value, &step.expected}) *value = has_two_values && *value > 2 ? 1 + *value % 2 : *value;
    }
    plan = with_versions(plan, static_cast<Versions>(dice.below(3)), dice);
    SCOPED_TRACE(native_text_of(declared(plan)));
    expect(plan);
  }
}

std::vector<const Model*> models_for(const History& history) {
  std::vector<const Model*> models;
  for (const Model* model : catalogue()) {
    if (model->change == Change::none && not_applicable(history, *model).empty()) models.push_back(model);
  }
  return models;
}

}  // namespace clio::oracle
