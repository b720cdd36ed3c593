// Verdicts that are printed before all of them are known.
#include "src/apps/cli/check/live_verdicts.hpp"

#include <gtest/gtest.h>

#include <future>

#include "checker/check.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

const Verdict kFirst{.model = &kLinearizable, .answer = Answer::violated}, kSecond{.model = &kCache, .answer = Answer::satisfied};

TEST(LiveVerdicts, AreNotPrintedWhereAllComeSoon) {
  const History history = test::history_of("P1: W(x)1");
  Judgement judgement;
  judgement.subject = &history;
  std::string printed;
  LiveVerdicts live({.palette = Palette()}, std::chrono::hours(1), [&](const std::string& text) { printed += text; });
  live.decided(judgement, kFirst);
  EXPECT_TRUE(live.end().empty());
  EXPECT_EQ(printed, "");
}

TEST(LiveVerdicts, ArePrintedAsTheyComeAfterAWhile) {
  const History history = test::history_of("P1: W(x)1");
  Judgement judgement;
  judgement.path = "a.history";
  judgement.subject = &history;
  std::string printed;
  std::promise<void> begun;
  const TextOptions options;
  LiveVerdicts live(options, std::chrono::milliseconds(0), [&](const std::string& text) {
    if (printed.empty()) begun.set_value();
    printed += text;
  });
  live.decided(judgement, kFirst);
  begun.get_future().wait();  // by the thread that watches, or at once
  live.decided(judgement, kSecond);
  const std::vector<Told> told = live.end();
  ASSERT_EQ(told.size(), 2u);
  EXPECT_EQ(printed, head_text(judgement, options) + verdict_text(judgement.history(), kFirst, options) +
                         verdict_text(judgement.history(), kSecond, options));

  // The report goes on from there; a verdict that has changed since is told again.
  judgement.verdicts = {{.model = &kLinearizable, .answer = Answer::violated}, {.model = &kCache, .answer = Answer::unknown}};
  const std::string rest = judgement_text(judgement, {.palette = Palette(), .told = told});
  EXPECT_EQ(rest.find("a.history"), std::string::npos);
  EXPECT_EQ(rest.find("linearizable  "), std::string::npos) << rest;
  EXPECT_NE(rest.find("cache  "), std::string::npos) << rest;
}

TEST(LiveVerdicts, ExplainTheFirstViolationAtOnceAndOnlyOnce) {
  const History history = test::history_of("P1: W(x)1 W(x)2\nP2: R(x)2 R(x)1");
  Judgement judgement;
  judgement.subject = &history;
  judgement.verdicts = {check(history, kSequential), check(history, kCache)};
  std::promise<std::string> first;
  std::string later;
  bool has_printed = false;
  LiveVerdicts live({.palette = Palette()}, std::chrono::milliseconds(0),
                    [&](const std::string& text) { std::exchange(has_printed, true) ? void(later += text) : first.set_value(text); });
  live.decided(judgement, judgement.verdicts[0]);
  EXPECT_NE(first.get_future().get().find("sequential is violated"), std::string::npos);
  live.decided(judgement, judgement.verdicts[1]);
  later += judgement_text(judgement, {.palette = Palette(), .told = live.end()});
  EXPECT_EQ(later.find("is violated"), std::string::npos) << later;
}

TEST(Budgets, EndWithAnInterruptionAndAtTheLimitsOfSearches) {
  const std::atomic<bool> asked{true};
  Budget interrupted({.interrupted = &asked});
  EXPECT_TRUE(interrupted.spent());
  EXPECT_EQ(interrupted.reason(), "interrupted");

  const Limits of_searches{.search_time = std::chrono::nanoseconds(0), .search_memory = std::size_t{1} << 20};
  Budget budget(of_searches);
  budget.hold(std::size_t{2} << 20);
  EXPECT_FALSE(budget.spent_now()) << "nothing is searched yet";
  budget.begin_search();
  EXPECT_TRUE(budget.spent_now());
  EXPECT_EQ(budget.reason(), "the search took longer than 0 s, the default limit");

  Budget full({.search_memory = std::size_t{1} << 20});
  full.begin_search();
  full.hold(std::size_t{2} << 20);
  EXPECT_TRUE(full.spent());
  EXPECT_EQ(full.reason(), "the search used more than 1 MiB, the default limit");

  Budget named({.time = std::chrono::hours(1), .search_time = std::chrono::nanoseconds(0)});
  named.begin_search();
  EXPECT_FALSE(named.spent_now()) << "whoever names a limit gets that one";
}

}  // namespace
}  // namespace clio
