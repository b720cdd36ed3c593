// Histories that are too large for the reference: they are decided without a search, and their counterexamples are small.
#include <gtest/gtest.h>

#include <random>
#include <set>
#include <vector>

#include "checker/asynchronous/subset_sum.hpp"
#include "checker/check.hpp"
#include "checker/measures/least_staleness.hpp"
#include "tests/adapters/objects/script_verdict.hpp"
#include "tests/adapters/objects/text_object.hpp"
#include "tests/support/lagging_store.hpp"

namespace clio::test {
namespace {

/// One client adds 1 to `count`, and every tenth add times out. Then two final reads return these values.
History settled_after_adds(Object object, int count, const Value& first, const Value& second) {
  HistoryBuilder builder({.object = object});
  builder.set_timed(true);
  Time now = 0;
  const auto add = [&](Operation operation) {
    operation.process = builder.process(0);
    operation.key = builder.key("x");
    operation.call = ++now;
    operation.response = ++now;
    builder.add(operation);
  };
  for (int i = 1; i <= count; ++i) {
    const ValueId value = builder.value(object == Object::counter ? 2 + 2 * (i % 3) : i);
    add({.kind = object == Object::list ? Kind::append : Kind::add, .status = i % 10 == 0 ? Status::unknown : Status::ok, .value = value});
  }
  add({.value = builder.value(first), .final = true});
  add({.value = builder.value(second), .final = true});
  return std::move(builder).build().value();
}

Value all_but(int count, int missing) {
  Value::Array values;
  for (int i = 1; i <= count; ++i) {
    if (i != missing) values.emplace_back(i);
  }
  return values;
}

TEST(LargeSetsAndLists, BlameOneElement) {
  for (const Object object : {Object::set, Object::list}) {
    EXPECT_EQ(check(settled_after_adds(object, 10'000, all_but(10'000, 70), all_but(10'000, 70)), kEventual).answer, Answer::satisfied);
    for (const Model* model : {&kEventual, &kRegular}) {
      const Verdict lost = check(settled_after_adds(object, 10'000, all_but(10'000, 0), all_but(10'000, 7001)), *model);
      ASSERT_TRUE(lost.counterexample);
      EXPECT_EQ(lost.counterexample->operations, (std::vector{OpId{7000}, OpId{10'001}}));
      EXPECT_TRUE(lost.counterexample->validated);
    }
    const Verdict vanished = check(settled_after_adds(object, 10'000, all_but(10'000, 0), all_but(10'000, 10'000)), kEventual);
    ASSERT_TRUE(vanished.counterexample);
    EXPECT_EQ(vanished.counterexample->anomaly, Anomaly::divergence);
    EXPECT_EQ(vanished.counterexample->operations.size(), 3U);
  }
}

TEST(LargeCounters, AreExplainedByTheAdditionsThatTimedOut) {
  const auto eventual = [](int first, int second) { return check(settled_after_adds(Object::counter, 30'000, first, second), kEventual); };
  constexpr int kAcknowledged = 108'000;
  EXPECT_EQ(eventual(kAcknowledged + 5000, kAcknowledged + 5000).answer, Answer::satisfied);
  EXPECT_EQ(eventual(kAcknowledged + 10, kAcknowledged + 5000).answer, Answer::satisfied);
  EXPECT_EQ(eventual(kAcknowledged + 5001, kAcknowledged + 5001).answer, Answer::violated) << "all deltas are even";
  const Verdict lost = eventual(kAcknowledged, kAcknowledged - 2);
  ASSERT_TRUE(lost.counterexample);
  EXPECT_EQ(lost.counterexample->anomaly, Anomaly::lost_write);
  EXPECT_TRUE(lost.counterexample->validated);
  const Verdict fallen = eventual(kAcknowledged + 5000, kAcknowledged + 10);
  ASSERT_TRUE(fallen.counterexample);
  EXPECT_EQ(fallen.counterexample->anomaly, Anomaly::divergence);
  EXPECT_EQ(fallen.counterexample->operations.size(), 2U);
  const History history = with_staleness(settled_after_adds(Object::counter, 30, 112, 108), 0);
  EXPECT_TRUE(check(history, kBoundedStaleness).counterexample->explanation.starts_with("Process 0 read 108, though it had read 112"));
}

TEST(LaggingReplicas, NeedExactlyTheirLeastBound) {
  for (const Object object : {Object::register_, Object::set, Object::list}) {
    const LaggingStore store{.object = object, .operations = 600, .values = 0, .timeouts = 0};
    const std::optional<LeastStaleness> least = least_staleness(lagging_history(store));
    ASSERT_TRUE(least && least->outcome == LeastStaleness::Outcome::exact) << name_of(object);
    ASSERT_GT(least->at_least, 0);
    EXPECT_EQ(check(with_staleness(lagging_history(store), least->at_least), kBoundedStaleness).answer, Answer::satisfied);
    EXPECT_EQ(check(with_staleness(lagging_history(store), least->at_least - 1), kBoundedStaleness).answer, Answer::violated);
  }
}

TEST(OneWayCounter, FindsTheOrderDespiteManyTimeouts) {
  const History history =
      lagging_history({.replication = LaggingStore::Replication::primary, .object = Object::counter, .operations = 10'000});
  const Verdict verdict = check(history, kLinearizable, {.limits = {.time = std::chrono::minutes(1)}});
  EXPECT_EQ(verdict.answer, Answer::satisfied);
  EXPECT_EQ(verdict.engine, "one-way counter");
}

TEST(UsersObjects, AreGuessedWhereASearchWouldTryEverySubset) {
  const auto bag = object_of(R"(
    reads = { "read" }
    initial = { sum = 0, odd = 0 }
    function add(state, op)
      state.sum, state.odd = state.sum + op.value, state.odd + op.value % 2
      return "ok"
    end
    function read(state) return state end)");
  const auto eventual = [&](int last_sum) {
    std::string lines;
    int now = 0;
    const auto add_line = [&](const std::string& members) {
      now += 2;
      lines += R"({"process":0,"call":)" + std::to_string(now) + R"(,"return":)" + std::to_string(now + 1) + "," + members + "}\n";
    };
    for (int i = 1; i <= 200; ++i) {
      add_line(R"("op":"add","result":"ok","value":)" + std::to_string(1 + i % 2));
      if (i % 10 == 0) add_line(R"("op":"read","result":{"odd":0,"sum":)" + std::to_string(i) + "}");  // only the adds of 2
    }
    add_line(R"("op":"read","final":true,"result":{"odd":100,"sum":)" + std::to_string(last_sum) + "}");
    return check(read_lines(bag, lines).value(), kEventual, {.limits = {.time = std::chrono::minutes(1)}, .explain = false});
  };
  EXPECT_EQ(eventual(300).engine, "greedy orders");
  EXPECT_EQ(eventual(300).answer, Answer::satisfied);
  EXPECT_EQ(eventual(298).answer, Answer::violated);
}

TEST(SubsetSum, AgreesWithListingAllSums) {
  std::mt19937 dice(1);
  Budget budget{Limits{}};
  for (int round = 0; round < 300; ++round) {
    std::vector<validate::Addend> addends;
    std::set<std::int64_t> sums{0};
    for (std::int64_t size = 30; size > 0; size -= 1 + static_cast<std::int64_t>(dice() % 14)) {
      addends.push_back({dice() % 3 == 0 ? -size : size, static_cast<std::uint32_t>(dice() % 4)});
      for (std::uint32_t i = 0; i < addends.back().count; ++i) {
        for (const std::int64_t sum : std::vector(sums.begin(), sums.end())) sums.insert(sum + addends.back().delta);
      }
    }
    for (std::int64_t wanted = *sums.begin() - 1; wanted <= *sums.rbegin() + 1; ++wanted) {
      std::vector<validate::Addend> chosen = addends;
      ASSERT_EQ(asynchronous::choose_addends(chosen, wanted, budget), sums.contains(wanted)) << round << " " << wanted;
      std::int64_t sum = 0;
      for (std::size_t i = 0; i < chosen.size(); ++i) sum += chosen[i].delta * std::min(chosen[i].count, addends[i].count);
      ASSERT_TRUE(sum == wanted || !sums.contains(wanted));
    }
  }
}

}  // namespace
}  // namespace clio::test
