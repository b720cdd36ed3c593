// Rows that are decided ahead of their turn: when that begins and ends, and that nobody can tell from the verdicts.

#include "checker/schedule/speculation.hpp"

#include <gtest/gtest.h>

#include <future>
#include <latch>
#include <mutex>
#include <set>
#include <stdexcept>
#include <thread>

#include "checker/check.hpp"
#include "random_evidence.hpp"
#include "random_transactions.hpp"

namespace clio::test {
namespace {

using namespace std::chrono_literals;

const std::vector<const Model*> kThreeRows{&kLinearizable, &kCache, &kSequential}, kTwoRows{&kLinearizable, &kSequential};
constexpr Limits kTwoThreads{.jobs = 2};

TEST(Speculation, LeavesEverythingToItsOwnerWhilePatienceLasts) {
  Speculation speculation(kThreeRows, kTwoThreads, 24h, [](const Model&, Budget&) -> Finding { throw std::logic_error("too early"); });
  for (std::size_t row = 0; row < kThreeRows.size(); ++row) EXPECT_FALSE(speculation.take(row).has_value()) << row;
}

TEST(Speculation, DecidesEveryRowWhereThereIsNoPatienceTheLowestFirstAndHandsThemOutInTheirTurn) {
  std::latch all(3);
  std::vector<std::string> decided;  // by the one thread that there is before a row is taken
  Speculation speculation(kThreeRows, kTwoThreads, 0s, [&](const Model& model, Budget&) {
    decided.emplace_back(model.id);
    all.count_down();
    return Finding::satisfied(std::string(model.id));
  });
  all.wait();
  EXPECT_EQ(decided, (std::vector<std::string>{"linearizable", "cache", "sequential"}));
  for (std::size_t row = 0; row < kThreeRows.size(); ++row) {
    const std::optional<Speculation::Taken> taken = speculation.take(row);
    ASSERT_TRUE(taken.has_value());
    EXPECT_EQ(taken->finding.engine, kThreeRows[row]->id);
  }
}

TEST(Speculation, StopsTheDecisionOfARowThatIsDroppedAndGoesOnToTheNext) {
  std::promise<void> begun;
  Speculation speculation(kThreeRows, kTwoThreads, 0s, [&](const Model& model, Budget& budget) {
    if (model == kLinearizable) {
      begun.set_value();
      while (!budget.spent_now()) std::this_thread::yield();
      return Finding::unknown("endless", budget.reason());
    }
    return Finding::violated("at once", {});
  });
  begun.get_future().wait();
  speculation.drop(0);
  EXPECT_EQ(speculation.take(1)->finding.engine, "at once");
  EXPECT_EQ(speculation.take(2)->finding.engine, "at once");
}

TEST(Speculation, NeverBeginsARowThatWasDroppedInTime) {
  std::promise<void> begun, dropped;
  std::mutex mutex;
  std::set<std::string> decided;
  Speculation speculation(kThreeRows, kTwoThreads, 0s, [&, may_go_on = dropped.get_future().share()](const Model& model, Budget&) {
    if (model == kLinearizable) {
      begun.set_value();
      may_go_on.wait();
    }
    const std::lock_guard lock(mutex);
    decided.emplace(model.id);
    return Finding::satisfied("in time");
  });
  begun.get_future().wait();
  speculation.drop(1);
  dropped.set_value();
  EXPECT_TRUE(speculation.take(0).has_value());
  EXPECT_TRUE(speculation.take(2).has_value());
  const std::lock_guard lock(mutex);
  EXPECT_EQ(decided, (std::set<std::string>{"linearizable", "sequential"}));
}

TEST(Speculation, EndsWithWhoeverMadeItHoweverLongARowWouldTake) {
  std::promise<void> begun;
  bool stopped = false;
  {
    Speculation speculation(kThreeRows, kTwoThreads, 0s, [&](const Model&, Budget& budget) {
      begun.set_value();
      while (!budget.spent_now()) std::this_thread::yield();
      stopped = true;
      return Finding();
    });
    begun.get_future().wait();
  }
  EXPECT_TRUE(stopped);
}

TEST(Speculation, ThrowsWhatDecidingARowThrewToWhoeverTakesIt) {
  Speculation speculation(kTwoRows, kTwoThreads, 0s, [](const Model& model, Budget&) -> Finding {
    if (model == kSequential) throw std::runtime_error("no luck");
    return Finding::satisfied("luck");
  });
  EXPECT_EQ(speculation.take(0)->finding.engine, "luck");
  EXPECT_THROW((void)speculation.take(1), std::runtime_error);
}

TEST(Speculation, TellsProgressInRows) {
  Progress progress;
  Speculation speculation(kThreeRows, {.jobs = 2, .progress = &progress}, 0s, [](const Model&, Budget& budget) {
    budget.phase("a phase of one of many");
    return Finding::satisfied("told");
  });
  EXPECT_TRUE(speculation.take(0).has_value());
  EXPECT_TRUE(speculation.take(1).has_value());
  EXPECT_EQ(std::string(progress.phase), "models, several at once");
  EXPECT_EQ(progress.done, 1u);
  EXPECT_EQ(progress.total, 3u);
}

TEST(Speculation, SharesTheThreadsOutAmongTheRowsThatAreLeft) {
  std::promise<void> begun;
  Speculation speculation(kTwoRows, {.jobs = 4}, 0s, [&](const Model& model, Budget& budget) {
    if (model == kLinearizable) begun.set_value();
    return Finding::satisfied(std::to_string(budget.jobs()));
  });
  begun.get_future().wait();
  EXPECT_EQ(speculation.take(0)->finding.engine, "2");
}

/// All of the verdicts that does not depend on the clock.
std::string text_of(const std::vector<Verdict>& verdicts) {
  std::string text;
  for (const Verdict& verdict : verdicts) {
    text += std::string(verdict.model->id) + " " + std::string(name_of(verdict.answer)) + " by " + verdict.engine + ": " + verdict.reason + verdict.unchecked + ids_text(verdict.witness);
    for (const std::uint32_t snapshot : verdict.snapshots) text += " " + std::to_string(snapshot);
    if (verdict.counterexample) text += " " + name_of(*verdict.counterexample) + ids_text(verdict.counterexample->operations) + verdict.counterexample->explanation + verdict.counterexample->degraded;
    text += "\n";
  }
  return text;
}

class ClassifyingAhead : public testing::TestWithParam<Object> {};

TEST_P(ClassifyingAhead, SaysWhatClassifyingInTurnSays) {
  const CheckOptions in_turn{.witness = true}, ahead{.limits = {.jobs = 3}, .witness = true, .ahead_after = 0s};
  oracle::Dice dice(random_seed(5 + static_cast<std::uint64_t>(GetParam())));
  const std::size_t count = random_count(150);
  for (std::size_t i = 0; i < count; ++i) {
    const bool transactions = GetParam() != Object::text && dice.chance(50);
    const History history = transactions ? random_transactions(dice, {.object = GetParam()}) : oracle::history_of(oracle::random_plan(dice, {.object = GetParam()}));
    ASSERT_EQ(text_of(classify(history, ahead)), text_of(classify(history, in_turn))) << "history " << i;
  }
}

INSTANTIATE_TEST_SUITE_P(OfEachObject, ClassifyingAhead, testing::ValuesIn(kObjects), [](const testing::TestParamInfo<Object>& object) {
  std::string name(name_of(object.param));
  name[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(name[0])));
  return name;
});

}  // namespace
}  // namespace clio::test
