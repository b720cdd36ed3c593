#include "src/testing/search/when.hpp"

#include <gtest/gtest.h>

#include "tests/testing/search/made_up_subject.hpp"

namespace clio::run {
namespace {

const Finding kExit{.grade = Grade::server_exited, .code = "exit", .what = "it has exited"};
const Scenario kWithCrash{.duration = 10 * kSecond,
                          .plan = Plan{{.at = 9 * kSecond}},
                          .schedule = std::vector<Fault>{{.at = 1234 * kMillisecond, .until = 2 * kSecond}}};

When when_of(const std::function<RunRecord(const Scenario&)>& run) {
  const test::MadeUpSubject subject([&](const Scenario& scenario, const Site&) { return run(scenario); });
  return when_it_went_wrong(subject, kWithCrash, kExit, {0, kSecond, 3 * kSecond, 9 * kSecond}, {});
}

TEST(When, FindsTheFaultAfterWhichEveryBranchFails) {
  const When when = when_of([](const Scenario& branch) { return branch.schedule->empty() ? RunRecord{} : RunRecord{.findings = {kExit}}; });
  ASSERT_EQ(when.chances.size(), 4U);
  EXPECT_GT(when.chances[0].failed, 0U);
  EXPECT_LT(when.chances[0].failed, when.chances[0].branches);
  EXPECT_GT(when.certain.value(), 1234 * kMillisecond);
  EXPECT_LE(when.certain.value(), 1235 * kMillisecond);
}

TEST(When, NamesALastingFaultThatEveryBranchKeeps) {
  Scenario scenario = kWithCrash;
  scenario.faults = {.far_min = kSecond, .loss = 0.1, .skew_max = kSecond};
  const auto when_failing_if = [&](const std::function<bool(const Faults&)>& fails) {
    const test::MadeUpSubject subject(
        [&](const Scenario& branch, const Site&) { return fails(branch.faults) ? RunRecord{.findings = {kExit}} : RunRecord{}; });
    return when_it_went_wrong(subject, scenario, kExit, {0, kSecond}, {});
  };
  const When skewed = when_failing_if([](const Faults& faults) { return faults.skew_max > 0; });
  EXPECT_FALSE(skewed.needs_no_fault);
  EXPECT_EQ(skewed.needed_faults, std::vector<std::string>{"clock (skew and drift)"});
  EXPECT_FALSE(when_failing_if([](const Faults& faults) { return faults.skew_max > 0 || faults.loss > 0; }).needs_no_fault);
  EXPECT_FALSE(when_failing_if([](const Faults& faults) { return faults.far_min > 0; }).needs_no_fault);
  EXPECT_TRUE(when_failing_if([](const Faults&) { return true; }).needs_no_fault);
}

TEST(When, IsNotCertainIfNoBranchCanBeJudged) {
  const When when = when_of([](const Scenario&) { return RunRecord::unfinished(Grade::not_run, "no room"); });
  EXPECT_EQ(when.certain, std::nullopt);
  EXPECT_EQ(when.chances.at(0).branches, 0U);
}

TEST(When, LeavesThePastAsItWas) {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    const Scenario branch = random_ending(kWithCrash, 1500 * kMillisecond, Random(seed));
    EXPECT_EQ(branch.plan, kWithCrash.plan);
    EXPECT_EQ(branch.schedule->at(0).at, 1234 * kMillisecond);
    EXPECT_GT(branch.schedule->at(0).until, 1500 * kMillisecond);
  }
}

}  // namespace
}  // namespace clio::run
