// The search, against made-up programs: a function says which scenarios fail.
#include "src/maelstrom/shrink.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <csignal>

#include "src/maelstrom/clients/history_text.hpp"
#include "src/maelstrom/failure_place.hpp"
#include "src/maelstrom/scenario_edits.hpp"
#include "src/record/stop_on_signal.hpp"

namespace clio::maelstrom {
namespace {

class ScenarioShrinking : public testing::Test {
 protected:
  using Program = std::function<void(const Scenario&, Attempt&)>;
  static constexpr Micros kBegan = 70 * kMillisecond;

  /// 600 operations on ten keys in a minute; operation i has the value i. Five faults.
  ScenarioShrinking() {
    for (int i = 0; i < 600; ++i) {
      whole_.operations.push_back(
          {Micros{i} * 100 * kMillisecond, static_cast<std::size_t>(i % 6), i % 3 == 0 ? "read" : "write", Value::Array{i % 10, i}});
    }
    for (Micros at = 0; at < 50 * kSecond; at += 10 * kSecond) {
      whole_.faults.push_back(
          {.kind = at == 20 * kSecond ? Nemesis::kill : Nemesis::pause, .at = at, .until = at + 8 * kSecond, .nodes = {0, 1, 2}});
    }
  }

  Shrunk shrunk(const Program& program, std::chrono::milliseconds limit = std::chrono::hours(1)) {
    const std::function<Attempt(const Scenario&)> attempt = [&](const Scenario& scenario) {
      EXPECT_TRUE(read_scenario(scenario_text(scenario, test_), test_)) << "every try can be kept as a file";
      Attempt made{.run = {.history = "", .scenario = scenario, .began = kBegan}, .findings = {}};
      program(scenario, made);
      operations_run_ += scenario.operations.size();
      return made;
    };
    const Attempt original = attempt(whole_);
    operations_run_ = 0;
    return shrink(test_, original.run, original.findings.at(0), limit, attempt);
  }

  static std::vector<std::int64_t> numbers(const Scenario& scenario) {
    std::vector<std::int64_t> all;
    for (const Planned& planned : scenario.operations) all.push_back(*planned.value.as_array()->back().as_int());
    return all;
  }
  static std::optional<std::size_t> place(const Scenario& scenario, std::int64_t number) {
    const std::vector<std::int64_t> all = numbers(scenario);
    const auto found = std::find(all.begin(), all.end(), number);
    return found == all.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - all.begin()));
  }
  static Finding found(std::string part, std::string kind) { return {.part = std::move(part), .kind = std::move(kind), .text = ""}; }

  /// Operation 304 misses 194 if n1 was killed between them.
  static void loses_a_write(const Scenario& scenario, Attempt& made) {
    const std::optional<std::size_t> write = place(scenario, 194), read = place(scenario, 304);
    const auto between = [&](const Fault& fault) {
      return fault.kind == Nemesis::kill && std::count(fault.nodes.begin(), fault.nodes.end(), 1) == 1 &&
             fault.at > scenario.operations[*write].at && fault.until < scenario.operations[*read].at;
    };
    if (scenario.operations.size() < 10) made.findings.push_back(found("stats", "never-succeeded"));
    if (!write || !read || std::none_of(scenario.faults.begin(), scenario.faults.end(), between)) return;
    Finding& lost = made.findings.emplace_back(found("workload", "linearizable"));
    lost.operations = {*write, *read};
    lost.at = kBegan + scenario.operations[*read].at + kMillisecond;
  }

  maelstrom::Test test_{.bin = "node", .nodes = {"n0", "n1", "n2"}, .concurrency = 6};
  Scenario whole_{.duration = 60 * kSecond, .operations = {}, .faults = {}};
  std::size_t operations_run_ = 0;
};

TEST_F(ScenarioShrinking, FollowsTheCounterexampleAndIgnoresOtherFindings) {
  const Shrunk result = shrunk(loses_a_write);
  EXPECT_EQ(numbers(result.scenario), (std::vector<std::int64_t>{194, 304}));
  ASSERT_EQ(result.scenario.faults.size(), 1U);
  EXPECT_EQ(result.scenario.faults[0].nodes, std::vector<std::size_t>{1});
  EXPECT_LT(result.scenario.duration, 100 * kMillisecond);
  EXPECT_EQ(result.unfinished, "");
  EXPECT_TRUE(result.repeatable);
  EXPECT_LT(result.tried, 20U);
  EXPECT_LT(operations_run_, whole_.operations.size()) << "all tries together are smaller than the run";
  EXPECT_TRUE(shrunk(loses_a_write).scenario == result.scenario);
}

TEST_F(ScenarioShrinking, KeepsWhatTheCounterexampleDoesNotName) {
  const Shrunk result = shrunk([](const Scenario& scenario, Attempt& made) {
    if (place(scenario, 33)) loses_a_write(scenario, made);
  });
  EXPECT_EQ(numbers(result.scenario), (std::vector<std::int64_t>{33, 194, 304}));
}

TEST_F(ScenarioShrinking, NeedsNoCounterexampleAndKeepsTheTimeThatIsNeeded) {
  const Shrunk result = shrunk([](const Scenario& scenario, Attempt& made) {
    const std::optional<std::size_t> first = place(scenario, 41), second = place(scenario, 555);
    if (first && second && scenario.operations[*second].at - scenario.operations[*first].at > 2 * kSecond) {
      made.findings.push_back(found("nodes", "exited"));
    }
  });
  EXPECT_EQ(numbers(result.scenario), (std::vector<std::int64_t>{41, 555}));
  EXPECT_TRUE(result.scenario.faults.empty());
  EXPECT_LT(result.scenario.duration, 4 * kSecond);
}

TEST_F(ScenarioShrinking, LeavesNothingOfARunThatFailsAtInit) {
  const Shrunk result =
      shrunk([](const Scenario& /*scenario*/, Attempt& made) { made.findings.emplace_back(found("nodes", "exited")).at = 0; });
  EXPECT_TRUE(result.scenario.operations.empty() && result.scenario.faults.empty());
  EXPECT_EQ(result.tried, 1U);
}

TEST_F(ScenarioShrinking, CutsASingleNodeOffIfThatIsEnough) {
  whole_.faults = {{.kind = Nemesis::partition, .at = 0, .until = kSecond, .blocked = {{0, 1}, {0, 2}, {1, 0}, {1, 2}, {2, 0}, {2, 1}}}};
  const Shrunk result = shrunk([](const Scenario& scenario, Attempt& made) {
    const auto alone = links_of_node(2, 3);
    for (const Fault& fault : scenario.faults) {
      if (std::includes(fault.blocked.begin(), fault.blocked.end(), alone.begin(), alone.end())) made.findings = {found("nodes", "exited")};
    }
  });
  EXPECT_EQ(result.scenario.faults.at(0).blocked, links_of_node(2, 3));
}

TEST_F(ScenarioShrinking, KeepsAllOperationsIfSomeKindNeverSucceeded) {
  const Shrunk result = shrunk([](const Scenario& /*scenario*/, Attempt& made) { made.findings = {found("stats", "never-succeeded")}; });
  EXPECT_TRUE(result.scenario.operations == whole_.operations);
  EXPECT_TRUE(result.scenario.faults.empty());
  EXPECT_EQ(result.unfinished, "the finding is about all operations of the run, so only faults were left out");
}

TEST_F(ScenarioShrinking, KeepsTheCauseOfUnavailability) {
  // The kill causes timeouts. In a smaller run the first operation would find no key, or no leader.
  test_.availability = 1;
  const Shrunk result = shrunk([&](const Scenario& scenario, Attempt& made) {
    clients::HistoryText history;
    for (const Planned& planned : scenario.operations) {
      const auto hits = [&](const Fault& fault) {
        return fault.kind == Nemesis::kill && fault.at <= planned.at && planned.at < fault.until;
      };
      std::string error;
      if (&planned == &scenario.operations.front() && scenario != whole_) error = R"(, :error [:key-does-not-exist "no"])";
      if (planned.at < kSecond && planned != whole_.operations[static_cast<std::size_t>(planned.at / (100 * kMillisecond))])
        error = ", :error :net-timeout";
      if (std::any_of(scenario.faults.begin(), scenario.faults.end(), hits)) error = ", :error :net-timeout";
      const std::string process = std::to_string(planned.worker);
      history.add({.at = planned.at, .type = "invoke", .f = planned.f, .process = process, .value = "nil"});
      history.add(
          {.at = planned.at, .type = error.empty() ? "ok" : "fail", .f = planned.f, .process = process, .value = "nil", .more = error});
      if (!error.empty()) made.findings = {found("availability", "unavailable")};
    }
    made.run.history = history.text();
  });
  EXPECT_EQ(numbers(result.scenario), std::vector<std::int64_t>{200});
  ASSERT_EQ(result.scenario.faults.size(), 1U);
  EXPECT_EQ(result.scenario.faults[0].kind, Nemesis::kill);
}

TEST_F(ScenarioShrinking, SaysIfTheRunDoesNotFailAgain) {
  bool first = true;
  const Shrunk result = shrunk([&](const Scenario& scenario, Attempt& made) {
    if (std::exchange(first, false)) loses_a_write(scenario, made);
  });
  EXPECT_FALSE(result.repeatable);
  EXPECT_TRUE(result.scenario == whole_);
  EXPECT_LE(result.tried, 3U);
}

TEST_F(ScenarioShrinking, EndsAtTheLimit) {
  const Shrunk result = shrunk(loses_a_write, std::chrono::milliseconds(0));
  EXPECT_EQ(result.tried, 0U);
  EXPECT_EQ(result.unfinished, "the limit for shrinking was reached");
  EXPECT_TRUE(result.repeatable && result.scenario == whole_);
}

TEST_F(ScenarioShrinking, EndsAtASignalAndDistrustsTheRunThatItHit) {
  const Shrunk result = shrunk([&](const Scenario& scenario, Attempt& made) {
    if (scenario != whole_) (void)std::raise(SIGINT);
    loses_a_write(scenario, made);
  });
  const StopOnSignal forget_the_signal;
  EXPECT_EQ(result.tried, 1U);
  EXPECT_EQ(result.unfinished, "it was interrupted");
  EXPECT_TRUE(result.repeatable && result.scenario == whole_);
}

TEST_F(ScenarioShrinking, FollowsALeaderThatChangesWithTheRun) {
  // The last operation fails if it goes to the leader. That is n2 in the whole run, and n0 in every other.
  const Shrunk result = shrunk([](const Scenario& scenario, Attempt& made) {
    const std::optional<std::size_t> last = place(scenario, 599);
    if (!last || scenario.operations[*last].worker % 3 != (scenario.operations.size() == 600 ? 2 : 0)) return;
    Finding& finding = made.findings.emplace_back(found("workload", "linearizable"));
    finding.operations = {*last};
    finding.at = kBegan + scenario.operations[*last].at;
  });
  EXPECT_EQ(numbers(result.scenario), std::vector<std::int64_t>{599});
  EXPECT_LT(result.tried, 15U);
}

TEST_F(ScenarioShrinking, LeavesOutStepsOfTransactions) {
  const Value needed = Value::Array{"w", 2, 1}, other = Value::Array{"r", 1, nullptr};
  whole_.operations = {{.f = "txn", .value = Value::Array{other, needed, other}}};
  const Shrunk result = shrunk([&](const Scenario& scenario, Attempt& made) {
    if (scenario_text(scenario, test_).find(needed.to_json()) != std::string::npos) made.findings = {found("nodes", "exited")};
  });
  EXPECT_EQ(result.scenario.operations.at(0).value.to_json(), R"([["w",2,1]])");
}

TEST_F(ScenarioShrinking, GoesByTheFirstWrongAnswerOfAHistory) {
  // After the write of 1, every read from the 40th operation on finds 0.
  clients::HistoryText history;
  for (int i = 0; i < 100; ++i) {
    const std::string_view f = i < 2 ? "write" : "read";
    const std::string value = i == 0 || i >= 40 ? "[0 0]" : "[0 1]";
    history.add({.at = Micros{i} * 10, .type = "invoke", .f = f, .process = "0", .value = i < 2 ? value : "[0 nil]"});
    history.add({.at = Micros{i} * 10 + 5, .type = "ok", .f = f, .process = "0", .value = value});
  }
  const Finding earliest = earliest_like(test_, {.history = history.text()}, found("workload", "linearizable"));
  EXPECT_EQ(earliest.at, 405);
  ASSERT_FALSE(earliest.operations.empty());
  EXPECT_EQ(earliest.operations.back(), 40U);
}

TEST_F(ScenarioShrinking, FindsTheKeysOfTransactions) {
  const auto txn = [](const char* f, int key) { return Planned{.f = "txn", .value = Value::Array{Value(Value::Array{f, key, nullptr})}}; };
  whole_.operations = {txn("append", 1), txn("append", 2), txn("r", 1), txn("r", 1)};
  const auto kept = [&](Around how, std::size_t count = 9) {
    return around(whole_, {3}, how, count, Workload::txn_list_append).operations;
  };
  EXPECT_TRUE(kept(Around::keys) == (std::vector{txn("append", 1), txn("r", 1), txn("r", 1)}));
  EXPECT_TRUE(kept(Around::keys, 1) == (std::vector{txn("r", 1), txn("r", 1)}));
  EXPECT_TRUE(kept(Around::changes) == (std::vector{txn("append", 1), txn("r", 1)}));
}

}  // namespace
}  // namespace clio::maelstrom
