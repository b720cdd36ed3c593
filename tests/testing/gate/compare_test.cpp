// One result against another: each row changes one thing of the same case and says which sentences that makes.

#include <gtest/gtest.h>

#include <functional>

#include "src/testing/gate/base/base_secrets.hpp"
#include "tests/testing/gate/made_result.hpp"

namespace clio::gate {
namespace {

using Sentences = std::vector<std::string>;

GateResult gate_of(std::vector<CaseResult> cases) {
  GateResult result;
  result.seeds = {.from = 1, .count = 100};
  result.cases = std::move(cases);
  return result;
}

struct Row {
  const char* name;
  std::function<void(CaseResult&)> before, now;
  Sentences weakenings, changes;
};
void PrintTo(const Row& row, std::ostream* out) { *out << row.name; }

void nothing(CaseResult&) {}

/// Gives each run the figures of the whole case.
CaseResult with_figures(CaseResult one) {
  for (std::uint64_t seed = 1; seed <= one.runs; ++seed) one.figures.push_back({seed, one.operations, one.answered, one.messages, usual_percentiles(one.latency)});
  return one;
}

void keeps_causal(CaseResult& one) { one.expect.keeps = {&kCausal}; }

void violates(CaseResult& one, const std::string& model, std::uint64_t runs, std::uint64_t first) {
  one.violated[model] = runs;
  one.first_violated[model] = first;
}

void canary(CaseResult& one) {
  one.canary = true;
  one.expect = {.keeps = {}, .caught = {&kLinearizable}, .invariants = false, .available = false};
  one.runs = 7;
  one.grades = {{Grade::passed, 7}};
  violates(one, "linearizable", 1, 7);
}

const std::string kCase = "quorum / mixed / all: ";

class Compared : public testing::TestWithParam<Row> {};

TEST_P(Compared, SaysWhatHasChanged) {
  CaseResult before = test::made_case(), now = test::made_case();
  GetParam().before(before);
  GetParam().now(now);
  GateResult result = gate_of({with_figures(now)});
  compare_to_base(result, gate_of({with_figures(before)}));
  const auto told = [](const Sentences& sentences) {
    Sentences all;
    for (const std::string& sentence : sentences) all.push_back(kCase + sentence);
    return all;
  };
  EXPECT_EQ(result.weakenings, told(GetParam().weakenings));
  EXPECT_EQ(result.changes, told(GetParam().changes));
}

INSTANTIATE_TEST_SUITE_P(
    Gate, Compared,
    testing::Values(
        Row{"nothing", nothing, nothing, {}, {}},
        Row{"a model outside keeps violated by luck", keeps_causal, [](CaseResult& one) { keeps_causal(one), violates(one, "linearizable", 5, 17); }, {},
            {"runs that violate a model outside \"keeps\": linearizable 0 before, 5 now"}},
        Row{"models outside keeps violated often", keeps_causal,
            [](CaseResult& one) { keeps_causal(one), violates(one, "linearizable", 40, 3), violates(one, "sequential", 20, 17); },
            {"sequential was never violated before, but is violated in 20 of 100 runs now; see seed 17"}, {}},
        Row{"a model that the base violated once", [](CaseResult& one) { keeps_causal(one), violates(one, "linearizable", 1, 9); },
            [](CaseResult& one) { keeps_causal(one), violates(one, "linearizable", 90, 1); }, {},
            {"runs that violate a model outside \"keeps\": linearizable 1 before, 90 now"}},
        Row{"a model that the base could not decide", [](CaseResult& one) { keeps_causal(one), one.undecided["linearizable"] = 99; },
            [](CaseResult& one) { keeps_causal(one), violates(one, "linearizable", 40, 1); }, {},
            {"runs that violate a model outside \"keeps\": linearizable 0 before, 40 now"}},
        Row{"a bug, which fails the gate by itself", nothing,
            [](CaseResult& one) {
              violates(one, "linearizable", 40, 17), violates(one, "sequential", 40, 17);
              one.grades = {{Grade::passed, 60}, {Grade::violated, 40}};
              one.bugs = {{.reason = "stale read"}};
            },
            {}, {"the check \"keeps linearizable\" was met before, is not met now", "sequential was never violated before, but is violated in 40 of 100 runs now"}},
        Row{"a model violated that the base did not judge", nothing, [](CaseResult& one) { violates(one, "cache", 2, 30); }, {}, {}},
        Row{"an expectation no longer met", nothing, [](CaseResult& one) { one.grades = {{Grade::passed, 98}, {Grade::not_available, 2}}; },
            {}, {"the check \"answers everything once healed\" was met before, is not met now"}},
        Row{"an expectation no longer judged", nothing, [](CaseResult& one) { one.grades = {{Grade::passed, 98}, {Grade::cut_short, 2}}; },
            {}, {"the check \"ends within its limit\" was met before, is inconclusive now"}},
        Row{"an expectation met at last", [](CaseResult& one) { one.grades = {{Grade::passed, 98}, {Grade::not_available, 2}}; }, nothing, {},
            {"the check \"answers everything once healed\" was not met before, is met now"}},
        Row{"less asked", nothing, [](CaseResult& one) { one.expect.keeps = {&kSequential}, one.expect.available = false; },
            {"no longer has to satisfy linearizable", "no longer has to respond to every request after the faults are healed"}, {}},
        Row{"invariants asked no longer", nothing, [](CaseResult& one) { one.expect.invariants = false; }, {"no longer has to satisfy its invariants"}, {}},
        Row{"an invariant to be broken", nothing, [](CaseResult& one) { one.expect.invariants = false, one.expect.breaks_invariant = true, one.broken = 1, one.first_broken = 3; },
            {}, {"now has to violate an invariant"}},
        Row{"more asked", [](CaseResult& one) { one.expect.keeps = {&kSequential}; }, nothing, {}, {"now has to satisfy linearizable"}},
        Row{"kept where it was to be caught", [](CaseResult& one) { one.expect.keeps = {&kSequential}, one.expect.caught = {&kLinearizable}, violates(one, "linearizable", 3, 9); }, nothing, {},
            {"now has to satisfy linearizable", "is no longer expected to violate linearizable, and must now satisfy that model"}},
        Row{"a canary that survives now", canary,
            [](CaseResult& one) {
              canary(one);
              one.runs = 100;
              one.grades = {{Grade::passed, 100}};
              one.violated["linearizable"] = 0;
              one.first_violated.clear();
            },
            {}, {"the check \"is caught at linearizable\" was met before, is not met now"}},
        Row{"a canary caught later", canary,
            [](CaseResult& one) {
              canary(one);
              one.runs = 9;
              one.grades = {{Grade::passed, 9}};
              violates(one, "linearizable", 1, 9);
            },
            {}, {"the canary was caught after 7 seeds in the base, and after 9 now"}},
        Row{"less available", nothing, [](CaseResult& one) { one.answered = 910; }, {"availability averaged 99.2% before, 91.0% now; see seed 1"}, {}},
        Row{"more available", [](CaseResult& one) { one.answered = 910; }, nothing, {}, {"availability averaged 91.0% before, 99.2% now"}},
        Row{"hardly less available", nothing, [](CaseResult& one) { one.answered = 983; }, {}, {}},
        Row{"slower at the end", nothing, [](CaseResult& one) { one.latency = {}, one.latency.add(310, 940), one.latency.add(24'000, 60); },
            {"latency p95 averaged 12.3 ms before, 24.6 ms now (+100%); see seed 1", "latency p99 averaged 12.3 ms before, 24.6 ms now (+100%); see seed 1"}, {}},
        Row{"faster", nothing, [](CaseResult& one) { one.latency = {}, one.latency.add(150, 900), one.latency.add(12'000, 100); }, {}, {"latency p50 averaged 319 us before, 151 us now (-53%)"}},
        Row{"slower in real time", [](CaseResult& one) { one.source = Source::processes; },
            [](CaseResult& one) { one.source = Source::processes, one.latency = {}, one.latency.add(620, 900), one.latency.add(12'000, 100); }, {}, {"latency p50 averaged 319 us before, 639 us now (+100%)"}},
        Row{"more messages", nothing, [](CaseResult& one) { one.messages = 5000; }, {"messages per operation averaged 4.2 before, 5.0 now (+19%); see seed 1"}, {}},
        Row{"fewer messages", nothing, [](CaseResult& one) { one.messages = 2100; }, {}, {"messages per operation averaged 4.2 before, 2.1 now (-50%)"}},
        Row{"messages where there were none", [](CaseResult& one) { one.messages = 0; }, nothing, {"messages per operation averaged 0.0 before, 4.2 now; see seed 1"}, {}},
        Row{"other options", nothing, [](CaseResult& one) { one.options = "--protocol quorum --nodes 3"; }, {}, {"is now run with different options: --protocol quorum --nodes 3; before: --protocol quorum"}},
        Row{"not run now", nothing, [](CaseResult& one) { one.runs = 0, one.grades.clear(); }, {"was run in the base, but not this time"}, {}},
        Row{"not run before", [](CaseResult& one) { one.runs = 0, one.grades.clear(); }, nothing, {}, {"was not run in the base, so there is nothing to compare it with"}},
        Row{"more seeds now", nothing,
            [](CaseResult& one) {
              one.runs = 150;
              one.grades = {{Grade::passed, 150}};
            },
            {}, {"seeds 1 to 100 before, seeds 1 to 150 now; the comparison uses 100 common seeds"}},
        Row{"a violation under seeds that the base did not run", nothing,
            [](CaseResult& one) {
              one.runs = 150;
              one.grades = {{Grade::passed, 150}};
              violates(one, "causal", 1, 120);
            },
            {},
            {"seeds 1 to 100 before, seeds 1 to 150 now; the comparison uses 100 common seeds",
             "runs that violate a model outside \"keeps\": causal 0 before, 1 now"}}));

TEST(Compare, CallsACaseThatIsGoneAWeakeningAndANewOneAChange) {
  GateResult result = gate_of({test::made_case("new")});
  compare_to_base(result, gate_of({test::made_case("old")}));
  EXPECT_EQ(result.weakenings, (Sentences{"old / mixed / all: is in the base, but is missing now"}));
  EXPECT_EQ(result.changes, (Sentences{"new / mixed / all: is new, so there is nothing to compare it with"}));
}

TEST(Compare, IsNeverGreenWithoutACommonSeed) {
  GateResult result = gate_of({test::made_case()});
  result.seeds.from = 1000;
  compare_to_base(result, gate_of({test::made_case()}));
  EXPECT_EQ(result.weakenings, (Sentences{"no seed in common: seeds 1 to 100 before, seeds 1000 to 1099 now; run the base again with the same seeds"}));
  EXPECT_EQ(exit_status_of(result), ExitStatus::violated);
}

TEST(Compare, TakesAnInterruptionForNoWeakening) {
  CaseResult cut = test::made_case();
  cut.runs = 40, cut.complete = false;
  cut.grades = {{Grade::passed, 40}};
  cut.strongest = {{"linearizable", 40}};
  GateResult result = gate_of({cut});
  result.interrupted = true;
  compare_to_base(result, gate_of({test::made_case()}));
  EXPECT_EQ(result.weakenings, Sentences{});
  EXPECT_EQ(exit_status_of(result), ExitStatus::undecided);
}

TEST(Compare, SaysThatTheBaseWasInterrupted) {
  GateResult base = gate_of({test::made_case()});
  base.interrupted = true, base.interruption = "SIGINT";
  GateResult result = gate_of({test::made_case()});
  compare_to_base(result, base);
  EXPECT_EQ(result.changes, (Sentences{"the base was interrupted by SIGINT, so its results may be incomplete"}));
}

TEST(Compare, ForgetsWhatWasComparedBefore) {
  GateResult result = gate_of({test::made_case()});
  result.weakenings = {"old"};
  result.changes = {"old"};
  compare_to_base(result, result);
  EXPECT_TRUE(result.weakenings.empty());
  EXPECT_TRUE(result.changes.empty());
}

TEST(Compare, TakesTheTolerancesThatItIsGiven) {
  CaseResult now = test::made_case();
  now.answered = 910, now.messages = 5000;
  GateResult result = gate_of({with_figures(now)});
  compare_to_base(result, gate_of({with_figures(test::made_case())}), {.availability = 0.1, .messages = 0.2});
  EXPECT_TRUE(result.weakenings.empty());
}

TEST(Compare, LeavesOutTheRunsOfAGateThatStoppedEarlyButNotItsPromises) {
  CaseResult before = test::made_case(), now = test::made_case();
  before.coverage.runs = now.coverage.runs = 1;
  before.coverage.faults["crash"].came = 3;
  now.runs = 20, now.complete = false, now.messages *= 2, now.expect.available = false;
  violates(now, "sequential", 20, 1);
  GateResult result = gate_of({with_figures(now)});
  result.interrupted = true, result.interruption = kFirstFailure;
  compare_to_base(result, gate_of({with_figures(before)}));
  EXPECT_EQ(result.weakenings, Sentences{kCase + "no longer has to respond to every request after the faults are healed"});
  EXPECT_EQ(result.changes, Sentences{"the gate stopped early, so its runs are not compared with the base"});
}

TEST(Compare, ReportsAFaultAsRemovedOnlyIfTheTestHasChanged) {
  CaseResult before = test::made_case(), now = test::made_case();
  before.coverage.runs = now.coverage.runs = 100;
  before.coverage.faults["crash"].came = 3;
  before.description = now.description = {{"faults", "swarm"}};
  const auto weakenings = [&] {
    GateResult result = gate_of({now});
    compare_to_base(result, gate_of({before}));
    return result.weakenings;
  };
  EXPECT_EQ(weakenings(), Sentences{});
  now.description["faults"] = "swarm,-crash";
  EXPECT_EQ(weakenings(), Sentences{kCase + "no longer injects the fault \"crash\""});
}

TEST(Compare, OnlyListsTheFiguresOfASwarmThatTestsOtherModels) {
  CaseResult before = test::made_case();
  before.scale_us = 300'000;
  const auto fails = [&](const std::function<void(CaseResult&)>& change) {
    CaseResult now = before;
    now.messages *= 2;
    change(now);
    GateResult result = gate_of({with_figures(now)});
    compare_to_base(result, gate_of({with_figures(before)}));
    return !result.weakenings.empty();
  };
  EXPECT_TRUE(fails(nothing));
  EXPECT_TRUE(fails([](CaseResult& one) { one.scale_us = 5'000'000; })) << "a slower failover is no excuse";
  EXPECT_FALSE(fails([](CaseResult& one) { one.expect.keeps.push_back(&kCausal); }));
}

TEST(Compare, NeitherQuotesNorComparesASecretThatTheBaseHasLeaked) {
  const Config config = read_config(R"({"clio_gate": 1, "subjects": [{"name": "s", "server": "kv --password Zq1aaa111", "client": "c",
      "keeps": ["sequential"], "fail_on": ["login with Zq1aaa111"]}]})").value();
  CaseResult leaked = blank_result(config.cases.front());
  leaked.expect = config.cases.front().expect;
  leaked.description["server"] = "old-kv --password Zq1aaa111";
  GateResult result = gate_of({blank_result(config.cases.front())});
  compare_to_base(result, without_secrets(gate_of({leaked}), config));
  EXPECT_EQ(result.weakenings, Sentences{});
  EXPECT_TRUE(result_json(result).contains("old-kv --password ***"));
  EXPECT_FALSE(result_json(result).contains("Zq1aaa111"));
}

TEST(Compare, SavesTheRunThatGotWorstAndNamesItsFolder) {
  CaseResult now = with_figures(test::made_case());
  for (RunFigures& run : now.figures) run.answered -= run.seed == 42 ? 300 : 50;
  GateResult result = gate_of({now});
  result.folder = "out";
  compare_to_base(result, gate_of({with_figures(test::made_case())}), {}, [](const CaseResult&, const ShownBy& run) { return "seed-" + std::to_string(run.seed); });
  EXPECT_EQ(result.weakenings, Sentences{kCase + "availability averaged 99.2% before, 94.0% now; see seed 42 in out/seed-42"});
}

}  // namespace
}  // namespace clio::gate
