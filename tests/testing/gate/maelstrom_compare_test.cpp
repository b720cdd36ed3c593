// What fails a maelstrom subject against its base, and what is only listed.
#include <gtest/gtest.h>

#include "tests/testing/gate/made_result.hpp"

namespace clio::gate {
namespace {

class MaelstromAgainstBase : public testing::Test {
 protected:
  using Texts = std::vector<std::string>;

  /// Twelve runs that differ much from each other, as runs with partitions do.
  static CaseResult gossip() {
    CaseResult one = test::made_case();
    one.name = "s";
    one.source = Source::maelstrom;
    one.simulated_servers = true;
    one.options = "-w broadcast --bin n";
    one.expect.keeps.clear();
    one.runs = 12;
    one.grades = {{Grade::passed, 12}};
    for (std::uint64_t seed = 1; seed <= 12; ++seed)
      one.figures.push_back(
          {seed, 100, 100, 400, {500, 700, 800}, {.runs = 1, .median_ms = 0, .greatest_ms = 100 * (1 + seed % 4) * (1 + seed % 4)}});
    return one;
  }

  const Texts& weakenings() {
    GateResult base;
    base.seeds = result_.seeds = {.from = 1, .count = 12};
    base.cases = {before_};
    result_.cases = {now_};
    compare_to_base(result_, base);
    return result_.weakenings;
  }
  bool asks_less(const std::string& before, const std::string& now) {
    before_.options = "-w txn-list-append " + before;
    now_.options = "-w txn-list-append " + now;
    return !weakenings().empty();
  }

  CaseResult before_ = gossip(), now_ = gossip();
  GateResult result_;
};

TEST_F(MaelstromAgainstBase, OnlyListsAStalenessBound) {
  before_.expect.keeps = now_.expect.keeps = {&kBoundedStaleness};
  before_.expect.staleness = now_.expect.staleness = "1s";
  before_.staleness.emplace().bound = "100ms";
  now_.staleness.emplace().bound = "200ms";
  now_.staleness->seed = 1;
  EXPECT_EQ(weakenings(), Texts());
  EXPECT_TRUE(result_.changes.back().starts_with("s: the least staleness bound has grown"));
}

TEST_F(MaelstromAgainstBase, NeedsBothMargins) {
  for (RunFigures& run : now_.figures) {
    run.stable.median_ms = 8;
    run.stable.greatest_ms += 300;
    run.latency_us[2] = 1600;
    run.messages = 480;
  }
  EXPECT_EQ(weakenings(), Texts());
  EXPECT_EQ(result_.changes, (Texts{"s: greatest stable latency averaged 750 ms before, 1050 ms now (+40%)",
                                    "s: messages per operation averaged 4.0 before, 4.8 now (+20%)"}));
}

TEST_F(MaelstromAgainstBase, DoesNotFailOnOneUnluckyRun) {
  now_.figures[2].stable.median_ms = 1200;
  now_.figures[2].answered = 60;
  EXPECT_EQ(weakenings(), Texts());
  EXPECT_EQ(result_.changes.at(1),
            "s: median stable latency averaged 0 ms before, 100 ms now; this may be random variation, so run more seeds to find out");
}

TEST_F(MaelstromAgainstBase, FailsOnWhatEveryRunShowsThoughSeedsDifferMore) {
  for (RunFigures& run : now_.figures) {
    run.answered = 90;
    run.latency_us[2] = 4000;
    run.stable.greatest_ms += run.stable.greatest_ms * 6 / 10;
    run.messages = 800;
  }
  EXPECT_EQ(weakenings(), (Texts{"s: availability averaged 100.0% before, 90.0% now; see seed 1",
                                 "s: latency p99 averaged 800 us before, 4.00 ms now (+400%); see seed 1",
                                 "s: greatest stable latency averaged 750 ms before, 1200 ms now (+60%); see seed 1",
                                 "s: messages per operation averaged 4.0 before, 8.0 now (+100%); see seed 1"}));
  now_.simulated_servers = false;
  EXPECT_EQ(weakenings().size(), 2U);
}

TEST_F(MaelstromAgainstBase, OnlyListsTotalsIfTheBaseHasNoFiguresOfRuns) {
  before_.figures.clear();
  EXPECT_EQ(weakenings(), Texts());
  now_.messages *= 2;
  EXPECT_EQ(weakenings(), Texts());
  EXPECT_EQ(result_.changes.size(), 1U);
}

TEST_F(MaelstromAgainstBase, FailsIfTheOptionsAskLess) {
  EXPECT_TRUE(asks_less("", "--consistency-models serializable"));
  EXPECT_EQ(weakenings(), Texts{"s: --consistency-models is weaker: strict-serializable before, serializable now"});
  EXPECT_TRUE(asks_less("--consistency-models=read-committed", "--consistency-models 'read-uncommitted'"));
  EXPECT_TRUE(asks_less("--availability total", "--availability 0.9"));
  EXPECT_TRUE(asks_less("--availability 0.5", "-- --availability 0.5"));
  EXPECT_FALSE(asks_less("--consistency-models read-committed,snapshot-isolation", "--consistency-models serializable"));
  EXPECT_FALSE(asks_less("--consistency-models read-uncommitted --availability 0.5", "--availability 1"));
  EXPECT_FALSE(asks_less("--availability 1", "--availability $SHARE --consistency-models $MODELS"));
}

TEST_F(MaelstromAgainstBase, FailsIfLinKvClaimsLess) {
  before_.options = "--consistency-models sequential";
  now_.options = "--consistency-models causal";
  EXPECT_EQ(weakenings(), Texts{"s: --consistency-models is weaker: sequential before, causal now"});
  now_.options = "-w lin-kv";
  EXPECT_EQ(weakenings(), Texts());
}

}  // namespace
}  // namespace clio::gate
