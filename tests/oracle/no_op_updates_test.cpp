// The version order against a reference that simulates a store, in which an update may change nothing and a counter may restart.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <ranges>
#include <string>
#include <vector>

#include "checker/check.hpp"
#include "tests/oracle/bounds.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/oracle/random_versions.hpp"
#include "tests/oracle/reference_store.hpp"

namespace clio::oracle {
namespace {

/// Records a short run of a correct store whose habits are random.
class StoreRun {
 public:
  StoreRun(Dice& dice, Numbering numbering) : dice_(dice), numbering_(numbering) {}

  Plan plan(bool timed) {
    Plan plan{.timed = timed, .steps = {}};
    std::array<Time, 3> idle_from{};
    for (int txn = 0, length = static_cast<int>(dice_.between(4, 8)); std::ssize(plan.steps) < length; ++txn) {
      const std::size_t process = dice_.below(3);
      const Time now = Time{10} * (txn + 2);
      if (idle_from.at(process) > now) continue;
      const Step common{.status = dice_.chance(15) ? Status::unknown : Status::ok,
                        .process = static_cast<int>(process),
                        .call = std::max(idle_from.at(process), now - dice_.between(0, 15)),
                        .response = now + dice_.between(0, 15),
                        .txn = has_transactions_ ? txn : -1};
      idle_from.at(process) = common.response;
      std::vector<Step> steps(has_transactions_ ? 1 + dice_.below(2) : 1, common);
      execute(steps);
      plan.steps.insert(plan.steps.end(), steps.begin(), steps.end());
    }
    return plan;
  }

 private:
  struct Entry {
    int value = 0;
    std::int64_t version = 0;
  };

  void execute(std::vector<Step>& steps) {
    const std::int64_t next = revision_ + 1;
    for (Step& step : steps) {
      constexpr std::array kKinds{Kind::read, Kind::read, Kind::write, Kind::write, Kind::write, Kind::erase, Kind::cas};
      step.kind = kKinds.at(dice_.below(kKinds.size() - (has_transactions_ ? 1 : 0)));
      step.key = static_cast<int>(dice_.below(keys_));
      Entry& entry = entries_.at(static_cast<std::size_t>(step.key));
      step.value = step.kind == Kind::read ? entry.value : step.kind == Kind::erase ? 0 : static_cast<int>(dice_.between(1, 2));
      if (step.kind == Kind::cas) step.expected = static_cast<int>(dice_.below(3)), step.success = step.expected == entry.value;
      const bool is_skipped = step.value == entry.value && (step.value == 0 || skips_equal_values_);
      if (is_update(step) && !is_skipped) {
        const std::int64_t counted = step.value == 0 ? 0 : entry.version + 1;
        entry = {step.value, numbering_ == Numbering::revisions ? next : counted};
        revision_ = next;
      }
      step.version = entry.version;
    }
    for (Step& step : steps) {
      if (numbering_ == Numbering::revisions && (is_update(step) ? updates_report_revision_ : reads_report_revision_))
        step.version = revision_;
      if (step.status != Status::ok || (is_update(step) && dice_.chance(unversioned_))) step.version.reset();
    }
  }

  static bool is_update(const Step& step) { return step.kind != Kind::read && step.success; }

  Dice& dice_;
  Numbering numbering_;
  bool has_transactions_ = dice_.chance(30), skips_equal_values_ = dice_.chance(50);
  bool updates_report_revision_ = dice_.chance(60), reads_report_revision_ = updates_report_revision_ && dice_.chance(50);
  unsigned unversioned_ = std::array{0U, 30U, 100U}.at(dice_.below(3));
  std::size_t keys_ = 1 + dice_.below(2);
  std::int64_t revision_ = 0;
  std::array<Entry, 2> entries_{};
};

/// Lets the last read return what an earlier operation on its key showed.
Plan with_old_result(Plan plan, Dice& dice) {
  const auto read = std::ranges::find_if(std::views::reverse(plan.steps), [](const Step& step) { return step.kind == Kind::read; });
  const Step& old = plan.steps[dice.below(plan.steps.size())];
  if (read == plan.steps.rend() || read->status != Status::ok || old.key != read->key || !old.success || !old.version) return plan;
  read->value = old.value, read->version = old.version;
  return plan;
}

std::string with_versions_shown(const Plan& plan) {
  std::string text = show(plan) + "versions:";
  for (const Step& step : plan.steps) text += step.version ? " " + std::to_string(*step.version) : " -";
  return text;
}

TEST(NoOpUpdates, WhatAStoreExplainsIsNeverAViolation) {
  Dice dice(seed_of_share(0x5707E));
  std::map<Answer, int> of_correct, of_wrong;
  for (std::uint64_t left = random_count(3'000, 200'000); left > 0 && !HasFailure(); --left) {
    const Numbering numbering = dice.chance(25) ? Numbering::counters : Numbering::revisions;
    const Plan recorded = StoreRun(dice, numbering).plan(left % 2 == 0), plan = with_old_result(recorded, dice);
    SCOPED_TRACE(with_versions_shown(plan));
    const bool is_correct = some_store_explains(plan, numbering);
    ASSERT_TRUE(is_correct || plan.steps != recorded.steps) << "the reference rejects a correct store";
    const std::vector<Verdict> verdicts = classify(declared(plan), {.explain = left % 4 < 2});
    ++(is_correct ? of_correct : of_wrong)[verdicts.front().answer];
    for (const Verdict& verdict : verdicts) EXPECT_TRUE(!is_correct || verdict.answer != Answer::violated) << verdict.model->id;
  }
  const auto counts = [](std::map<Answer, int>& of) {
    return std::to_string(of[Answer::satisfied]) + " satisfied, " + std::to_string(of[Answer::violated]) + " violated, " +
           std::to_string(of[Answer::unknown]) + " unknown";
  };
  RecordProperty("correct", counts(of_correct));
  RecordProperty("wrong", counts(of_wrong));
  EXPECT_LT(20 * of_correct[Answer::unknown], of_correct[Answer::satisfied]) << counts(of_correct);
  EXPECT_GT(of_wrong[Answer::violated], 3 * (of_wrong[Answer::unknown] + of_wrong[Answer::satisfied])) << counts(of_wrong);
}

TEST(NoOpUpdates, TheReferenceNeedsACreatorForEachVersion) {
  const auto write = [](int key, std::int64_t version) { return Step{.kind = Kind::write, .key = key, .value = 1, .version = version}; };
  const Step old_read{.value = 1, .version = 1};
  EXPECT_TRUE(some_store_explains({.steps = {write(0, 1), write(1, 2), write(0, 2), old_read}}, Numbering::revisions));
  EXPECT_FALSE(some_store_explains({.steps = {write(0, 1), write(0, 2), old_read}}, Numbering::revisions));
  const Plan restart{.steps = {write(0, 1), write(0, 2), {.kind = Kind::erase}, write(0, 1)}};
  EXPECT_TRUE(some_store_explains(restart, Numbering::counters));
  EXPECT_FALSE(some_store_explains(restart, Numbering::revisions));
}

}  // namespace
}  // namespace clio::oracle
