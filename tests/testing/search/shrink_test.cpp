// The shrinker, against made-up programs: a function says which scenarios fail.
#include "src/testing/search/shrink.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "src/testing/maelstrom/scenario_file.hpp"
#include "src/testing/search/scenario_edits.hpp"
#include "src/testing/subjects/maelstrom_nodes.hpp"
#include "tests/testing/maelstrom/planned.hpp"
#include "tests/testing/search/made_up_subject.hpp"

namespace clio::run {
namespace {

using maelstrom::call_of, maelstrom::invocation_of, maelstrom::kN0, maelstrom::kN1, maelstrom::kN2;

class MadeUpNodes final : public test::MadeUpSubject {
 public:
  MadeUpNodes(Run make, const maelstrom::Test& test) : MadeUpSubject(std::move(make)), nodes_("", test) {}
  [[nodiscard]] std::vector<Scenario> forms_of(const Scenario& stretch) const override { return nodes_.forms_of(stretch); }

 private:
  MaelstromNodes nodes_;
};

class ScenarioShrinking : public testing::Test {
 protected:
  using Program = std::function<void(const Scenario&, RunRecord&)>;

  /// 600 operations on ten keys in a minute; operation i has the value i. Five faults.
  ScenarioShrinking() {
    for (int i = 0; i < 600; ++i) {
      whole_.plan->push_back(
          call_of(Time{i} * 100 * kMillisecond, {static_cast<std::size_t>(i % 6), i % 3 == 0 ? "read" : "write", Value::Array{i % 10, i}}));
    }
    for (Time at = 0; at < 50 * kSecond; at += 10 * kSecond) {
      whole_.schedule->push_back({.kind = at == 20 * kSecond ? Fault::Kind::crash : Fault::Kind::pause,
                                  .at = at,
                                  .until = at + 8 * kSecond,
                                  .nodes = {kN0, kN1, kN2}});
    }
  }

  Shrunk shrunk(const Program& program, const ShrinkOptions& options = {}) {
    const auto make = [&](const Scenario& scenario, const Site& /*site*/) {
      EXPECT_TRUE(read_scenario(scenario_text(scenario, test_), test_)) << "every try can be kept as a file";
      RunRecord made{.schedule = *scenario.schedule};
      for (const Call& call : *scenario.plan)
        made.invoked.push_back({.call = call, .place = made.invoked.size(), .began = call.at, .outcome = "ok"});
      program(scenario, made);
      operations_run_ += scenario.plan->size();
      return made;
    };
    const RunRecord original = make(whole_, {});
    operations_run_ = 0;
    return shrink(MadeUpNodes(make, test_), whole_, {Trial::Outcome::fails, original, original.findings.back()}, options);
  }

  static std::vector<std::int64_t> numbers(const Scenario& scenario) {
    std::vector<std::int64_t> all;
    for (const Call& call : *scenario.plan) all.push_back(*invocation_of(call).value.as_array()->back().as_int());
    return all;
  }
  static std::optional<std::size_t> place(const Scenario& scenario, std::int64_t number) {
    const std::vector<std::int64_t> all = numbers(scenario);
    const auto found = std::ranges::find(all, number);
    return found == all.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - all.begin()));
  }
  static Finding found(std::string code) { return {.grade = Grade::invalid, .code = std::move(code)}; }

  /// Operation 304 misses 194 if n1 was killed between them.
  static void loses_a_write(const Scenario& scenario, RunRecord& made) {
    const Plan& plan = *scenario.plan;
    const std::optional<std::size_t> write = place(scenario, 194), read = place(scenario, 304);
    const auto between = [&](const Fault& fault) {
      return fault.kind == Fault::Kind::crash && std::count(fault.nodes.begin(), fault.nodes.end(), kN1) == 1 &&
             fault.at > plan[*write].at && fault.until < plan[*read].at;
    };
    if (plan.size() < 10) made.findings.push_back(found("never-succeeded"));
    if (!write || !read || std::none_of(scenario.schedule->begin(), scenario.schedule->end(), between)) return;
    Finding& lost = made.findings.emplace_back(found("linearizable"));
    lost.calls = {*write, *read};
    lost.at = plan[*read].at + kMillisecond;
  }

  maelstrom::Test test_{.bin = "node", .nodes = {"n0", "n1", "n2"}, .concurrency = 6};
  Scenario whole_ = maelstrom::scenario_of(test_, 60 * kSecond, {});
  std::size_t operations_run_ = 0;
};

TEST_F(ScenarioShrinking, FollowsTheCounterexampleAndIgnoresOtherFindings) {
  const Shrunk result = shrunk(loses_a_write);
  EXPECT_EQ(numbers(result.smallest), (std::vector<std::int64_t>{194, 304}));
  ASSERT_EQ(result.smallest.schedule->size(), 1U);
  EXPECT_EQ(result.smallest.schedule->front().nodes, std::vector{kN1});
  EXPECT_EQ(result.needed.size(), 1U);
  EXPECT_LT(result.smallest.duration, 100 * kMillisecond);
  EXPECT_EQ(result.unfinished, "");
  EXPECT_TRUE(result.repeats);
  EXPECT_LT(result.tried, 25U);
  EXPECT_LT(operations_run_, whole_.plan->size()) << "all tries together are smaller than the run";
  EXPECT_TRUE(shrunk(loses_a_write).smallest == result.smallest);
}

TEST_F(ScenarioShrinking, StopsAtItsBudgetOfRunsAndStillNamesTheKindsOfFault) {
  const auto needs_every_tenth = [](const Scenario& scenario, RunRecord& made) {
    if (std::ranges::count_if(numbers(scenario), [](std::int64_t number) { return number % 10 == 0; }) == 60) loses_a_write(scenario, made);
  };
  const Shrunk brief = shrunk(needs_every_tenth, {.runs_max = 5});
  EXPECT_EQ(brief.unfinished, kShrinkLimitReached);
  EXPECT_LT(operations_run_, (5 + 3) * whole_.plan->size());
  EXPECT_EQ(brief.needed_kinds, std::vector<std::string>{"crash"});
  EXPECT_TRUE(brief.untested_kinds.empty());
  EXPECT_TRUE(shrunk(needs_every_tenth, {.runs_max = 5}).smallest == brief.smallest);
}

TEST_F(ScenarioShrinking, StopsWithoutProgressUnlessOnlyTimeLimitsIt) {
  whole_.plan->resize(60);
  const auto needs_all = [](const Scenario& scenario, RunRecord& made) {
    if (scenario.plan->size() == 60) made.findings.push_back(found("exited"));
  };
  const Shrunk brief = shrunk(needs_all, {.runs_max = 10'000}), thorough = shrunk(needs_all);
  EXPECT_EQ(brief.unfinished, kShrinkLimitReached);
  EXPECT_LE(brief.tried, 110U);
  EXPECT_EQ(thorough.unfinished, "");
  EXPECT_GT(thorough.tried, brief.tried);
}

TEST_F(ScenarioShrinking, KeepsWhatTheCounterexampleDoesNotName) {
  const Shrunk result = shrunk([](const Scenario& scenario, RunRecord& made) {
    if (place(scenario, 33)) loses_a_write(scenario, made);
  });
  EXPECT_EQ(numbers(result.smallest), (std::vector<std::int64_t>{33, 194, 304}));
}

TEST_F(ScenarioShrinking, NeedsNoCounterexampleAndKeepsTheTimeThatIsNeeded) {
  const Shrunk result = shrunk([](const Scenario& scenario, RunRecord& made) {
    const std::optional<std::size_t> first = place(scenario, 41), second = place(scenario, 555);
    if (first && second && (*scenario.plan)[*second].at - (*scenario.plan)[*first].at > 2 * kSecond)
      made.findings.push_back(found("exited"));
  });
  EXPECT_EQ(numbers(result.smallest), (std::vector<std::int64_t>{41, 555}));
  EXPECT_TRUE(result.smallest.schedule->empty());
  EXPECT_LT(result.smallest.duration, 4 * kSecond);
}

TEST_F(ScenarioShrinking, LeavesNothingOfARunThatFailsAtInit) {
  const Shrunk result =
      shrunk([](const Scenario& /*scenario*/, RunRecord& made) { made.findings.emplace_back(found("exited")).at = -kSecond; });
  EXPECT_TRUE(result.smallest.plan->empty() && result.smallest.schedule->empty());
  EXPECT_EQ(result.tried, 1U);
}

TEST(OneOutage, EndsWhenTheNodeLastCameBackAndIsACrashOnlyIfTheRunHadOne) {
  using enum Fault::Kind;
  Scenario scenario{.schedule = {{{.kind = round, .at = 10, .until = 40, .side = NodeSet::first(2)},
                                  {.kind = pause, .at = 50, .until = 80, .nodes = {kN2}},
                                  {.kind = Fault::Kind::clock, .at = 60, .until = 85, .nodes = {kN0}},
                                  {.kind = round, .at = 90, .until = 200}}}};
  EXPECT_FALSE(with_one_outage(scenario, kN0, 100));
  EXPECT_EQ(with_one_outage(scenario, kN2, 100).value().schedule,
            (std::vector<Fault>{{.kind = round, .at = 40, .until = 80, .side = NodeSet::first(2)}}));
  scenario.schedule->push_back({.kind = crash, .at = 300, .until = 400, .nodes = {kN1}});
  EXPECT_EQ(with_one_outage(scenario, kN2, 100).value().schedule,
            (std::vector<Fault>{{.kind = crash, .at = 40, .until = 80, .nodes = {kN2}}}));
  EXPECT_EQ(without_parts_of_rounds(scenario).schedule, (std::vector{scenario.schedule->at(2), scenario.schedule->back()}));
}

TEST_F(ScenarioShrinking, CutsASingleNodeOffIfThatIsEnough) {
  whole_.schedule = {{.kind = Fault::Kind::partition,
                      .at = 0,
                      .until = kSecond,
                      .blocked = {{kN0, kN1}, {kN0, kN2}, {kN1, kN0}, {kN1, kN2}, {kN2, kN0}, {kN2, kN1}}}};
  const Fault::Links alone = links_of_node(kN2, 3);
  const Shrunk result = shrunk([&](const Scenario& scenario, RunRecord& made) {
    for (const Fault& fault : *scenario.schedule) {
      if (std::ranges::includes(fault.blocked, alone)) made.findings = {found("exited")};
    }
  });
  EXPECT_EQ(result.smallest.schedule->at(0).blocked, alone);
}

TEST_F(ScenarioShrinking, KeepsAllOperationsIfTheFindingIsAboutTheirShare) {
  const Shrunk result = shrunk([](const Scenario& /*scenario*/, RunRecord& made) {
    made.findings.emplace_back(found("never-succeeded")).keeps = Finding::Keeps::all_calls;
  });
  EXPECT_TRUE(result.smallest.plan == whole_.plan);
  EXPECT_TRUE(result.smallest.schedule->empty());
  EXPECT_EQ(result.unfinished, "the failed check uses statistics over all operations, so shrinking removed only faults");
}

TEST_F(ScenarioShrinking, KeepsTheCauseOfUnavailability) {
  // The kill causes timeouts. In a smaller run the first operation would find no key, or no leader.
  const Shrunk result = shrunk([&](const Scenario& scenario, RunRecord& made) {
    for (Invoked& one : made.invoked) {
      const auto hits = [&](const Fault& fault) {
        return fault.kind == Fault::Kind::crash && fault.at <= one.began && one.began < fault.until;
      };
      if (one.place == 0U && scenario != whole_) one.outcome = "key-does-not-exist";
      if (one.began < kSecond && one.call != (*whole_.plan)[static_cast<std::size_t>(one.began / (100 * kMillisecond))])
        one.outcome = "net-timeout";
      if (std::any_of(scenario.schedule->begin(), scenario.schedule->end(), hits)) one.outcome = "net-timeout";
      if (one.outcome != "ok" && made.findings.empty())
        made.findings = {{.grade = Grade::invalid, .code = "unavailable", .calls = {*one.place}, .keeps = Finding::Keeps::its_call}};
    }
  });
  EXPECT_EQ(numbers(result.smallest), std::vector<std::int64_t>{200});
  ASSERT_EQ(result.smallest.schedule->size(), 1U);
  EXPECT_EQ(result.smallest.schedule->front().kind, Fault::Kind::crash);
}

TEST_F(ScenarioShrinking, DoesNotCallAFaultNeededIfTheRunFailsOtherwiseWithoutIt) {
  const Shrunk result = shrunk([](const Scenario& scenario, RunRecord& made) {
    const std::optional<std::size_t> call = place(scenario, 200);
    if (!call) return;
    made.invoked[*call].outcome = scenario.schedule->empty() ? "crash" : "net-timeout";
    made.findings = {{.grade = Grade::invalid, .code = "unavailable", .calls = {*call}, .keeps = Finding::Keeps::its_call}};
  });
  EXPECT_EQ(result.needed, std::vector<std::string>());
  EXPECT_EQ(result.untested.size(), 1U);
}

TEST_F(ScenarioShrinking, SaysIfTheRunDoesNotFailAgain) {
  bool first = true;
  const Shrunk result = shrunk([&](const Scenario& scenario, RunRecord& made) {
    if (std::exchange(first, false)) loses_a_write(scenario, made);
  });
  EXPECT_FALSE(result.repeats);
  EXPECT_EQ(result.unfinished, "the failure did not reproduce");
  EXPECT_TRUE(result.smallest == whole_);
  EXPECT_LE(result.tried, 3U);
}

TEST_F(ScenarioShrinking, EndsAtTheLimit) {
  const Shrunk result = shrunk(loses_a_write, {.site = {}, .limit = {}});
  EXPECT_EQ(result.tried, 0U);
  EXPECT_EQ(result.unfinished, "shrinking reached its limit in real time");
  EXPECT_TRUE(result.repeats && result.smallest == whole_);
}

TEST_F(ScenarioShrinking, EndsAtASignalAndDistrustsTheRunThatItHit) {
  bool signalled = false;
  const auto program = [&](const Scenario& scenario, RunRecord& made) {
    signalled = scenario != whole_;
    loses_a_write(scenario, made);
  };
  const Shrunk result = shrunk(program, {.site = {.stop = [&] { return signalled; }}});
  EXPECT_EQ(result.tried, 1U);
  EXPECT_EQ(result.unfinished, "shrinking was interrupted");
  EXPECT_TRUE(result.repeats && result.smallest == whole_);
}

TEST_F(ScenarioShrinking, FollowsALeaderThatChangesWithTheRun) {
  // The last operation fails if it goes to the leader. That is n2 in the whole run, and n0 in every other.
  const Shrunk result = shrunk([](const Scenario& scenario, RunRecord& made) {
    const std::optional<std::size_t> last = place(scenario, 599);
    if (!last || (*scenario.plan)[*last].session % 3 != (scenario.plan->size() == 600 ? 2 : 0)) return;
    made.findings = {{.grade = Grade::invalid, .calls = {*last}, .at = (*scenario.plan)[*last].at}};
  });
  EXPECT_EQ(numbers(result.smallest), std::vector<std::int64_t>{599});
  EXPECT_LT(result.tried, 15U);
}

TEST_F(ScenarioShrinking, LeavesOutStepsOfTransactions) {
  const Value needed = Value::Array{"w", 2, 1}, other = Value::Array{"r", 1, nullptr};
  whole_.plan = {call_of(0, {.f = "txn", .value = Value::Array{other, needed, other}})};
  const Shrunk result = shrunk([&](const Scenario& scenario, RunRecord& made) {
    if (scenario_text(scenario, test_).contains(needed.to_json())) made.findings = {found("exited")};
  });
  EXPECT_EQ(invocation_of(result.smallest.plan->at(0)).value.to_json(), R"([["w",2,1]])");
}

TEST(CallsAround, FindTheKeysOfTransactions) {
  const auto txn = [](const char* f, int key) {
    return call_of(0, {.f = "txn", .value = Value::Array{Value(Value::Array{f, key, nullptr})}});
  };
  std::vector<Invoked> invoked;
  for (const Call& call : {txn("append", 1), txn("append", 2), txn("r", 1), txn("r", 1)})
    invoked.push_back({.call = call, .place = invoked.size()});
  EXPECT_TRUE(calls_around(invoked, {3}, {.calls = 9}) == (Plan{txn("append", 1), txn("r", 1), txn("r", 1)}));
  EXPECT_TRUE(calls_around(invoked, {3}, {.calls = 1}) == (Plan{txn("r", 1), txn("r", 1)}));
  EXPECT_TRUE(calls_around(invoked, {3}, {.changes = 9}) == (Plan{txn("append", 1), txn("r", 1)}));
}

}  // namespace
}  // namespace clio::run
