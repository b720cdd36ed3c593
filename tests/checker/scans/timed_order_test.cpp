// The search for an order along the times, on histories that are too long for the reference.
#include "checker/scans/timed_order.hpp"

#include <gtest/gtest.h>

#include <array>
#include <map>
#include <string>
#include <vector>

#include "checker/check.hpp"
#include "checker/validate/scans.hpp"
#include "tests/checker/scans/native_text.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

using test::op;

/// Eight busy clients put, delete and scan thirty keys of a correct store. `timeouts` in a thousand updates time out, and half of those
/// take effect.
std::string busy_table(int operations, std::size_t timeouts) {
  oracle::Dice dice(0x71ED);
  std::map<std::size_t, int> rows;
  std::array<Time, 8> free{};
  std::string text;
  for (int now = 10; now <= 10 * operations; now += 10) {
    std::size_t client = dice.below(free.size());
    while (free[client] >= now) client = (client + 1) % free.size();
    text += R"({"process":)" + std::to_string(client) + R"(,"call":)" + std::to_string(free[client] + 1);
    free[client] = now + static_cast<Time>(dice.below(70));
    const std::size_t key = dice.below(30);
    const bool scans = dice.chance(40), times_out = !scans && dice.below(1'000) < timeouts, takes_effect = !times_out || dice.chance(50);
    if (scans) {
      const int least = dice.chance(50) ? 0 : now - 500;
      text += R"(,"op":"scan","from":)" + std::to_string(key) + R"(,"where":[">=",)" + std::to_string(least) + R"(],"value":[)";
      for (auto row = rows.lower_bound(key); row != rows.end(); ++row) {
        if (row->second < least) continue;
        text += (text.back() == '[' ? "[" : ",[") + std::to_string(row->first) + "," + std::to_string(row->second) + "]";
      }
      text += "]";
    } else if (dice.chance(60)) {
      text += R"(,"op":"write","key":)" + std::to_string(key) + R"(,"value":)" + std::to_string(now);
      if (takes_effect) rows[key] = now;
    } else {
      text += R"(,"op":"delete","key":)" + std::to_string(key);
      if (takes_effect) rows.erase(key);
    }
    text += times_out ? ",\"status\":\"unknown\"}\n" : ",\"return\":" + std::to_string(free[client]) + "}\n";
  }
  return text;
}

TEST(TimedOrder, IsFoundForACorrectStore) {
  for (const std::size_t timeouts : {0U, 10U}) {
    const History history = test::history_in(busy_table(5'000, timeouts));
    Budget budget{Limits{}};
    const scans::TimedOrder found = scans::find_timed_order(BaseRelations(history), scans::Ranges(history), budget);
    ASSERT_TRUE(found.order) << timeouts;
    EXPECT_EQ(validate::ScanReplay(history).wrong_timed_order(*found.order, budget), "");
  }
}

TEST(TimedOrder, SettlesTheWeakerModelsAndLendsThemItsWitness) {
  const std::vector<Verdict> verdicts =
      check(test::history_in(busy_table(100, 0)), std::array{&kLinearizable, &kSequential, &kSnapshotIsolation}, {.witness = true});
  EXPECT_EQ(verdicts[0].engine, "order along the times");
  EXPECT_EQ(verdicts[1].implied_by, &kLinearizable);
  for (const Verdict& verdict : verdicts) EXPECT_EQ(verdict.witness.size(), 100U) << verdict.model->id;
  EXPECT_EQ(verdicts[2].snapshots.size(), 100U);
}

TEST(TimedOrder, LeadsToTheRowThatAScanLacks) {
  const History history = test::history_in(busy_table(5'000, 0) + R"({"process":8,"op":"write","key":-1,"value":1,"call":900,"return":901}
{"process":9,"op":"scan","to":0,"value":[],"call":902,"return":903})");
  const Verdict verdict = check(history, kLinearizable, {.limits = {.memory_bytes = std::size_t{64} << 20}});
  ASSERT_TRUE(verdict.counterexample) << verdict.reason;
  EXPECT_EQ(verdict.counterexample->operations, (std::vector{op(5'000), op(5'001)}));
}

TEST(TimedOrder, TellsAFewWrongScansFromMany) {
  const auto search = [](int faults) {
    std::string text = busy_table(2'000, 0) + R"({"process":8,"op":"write","key":-1,"value":1,"call":0,"return":1})";
    for (int call = 900; call <= 900 * faults; call += 900) {
      text +=
          "\n"
          R"({"process":9,"op":"write","value":1,"key":-)" +
          std::to_string(call) + R"(,"call":)" + std::to_string(call) + R"(,"return":)" + std::to_string(call + 1) + "}\n";
      text += R"({"process":9,"op":"scan","value":[],"from":-)" + std::to_string(call) + R"(,"to":)" + std::to_string(1 - call) +
              R"(,"call":)" + std::to_string(call + 2) + R"(,"return":)" + std::to_string(call + 3) + "}";
    }
    const History history = test::history_in(text);
    Budget budget{Limits{}};
    return scans::find_timed_order(BaseRelations(history), scans::Ranges(history), budget, 3);
  };
  EXPECT_TRUE(search(0).order && !search(0).has_few_faults);
  EXPECT_TRUE(!search(3).order && search(3).has_few_faults);
  EXPECT_TRUE(!search(4).order && !search(4).has_few_faults);
}

TEST(TimedOrder, IsRefusedByTheValidatorIfItIsWrong) {
  const History history = test::history_in(R"({"process":0,"op":"write","key":"a","value":1,"call":0,"return":2}
{"process":0,"op":"write","key":"b","value":2,"call":2,"return":4}
{"process":1,"op":"scan","value":[["a",1]],"call":0,"return":9}
{"process":2,"op":"delete","key":"c","call":5,"return":9})");
  Budget budget{Limits{}};
  const auto wrong = [&](const std::vector<OpId>& order) { return validate::ScanReplay(history).wrong_timed_order(order, budget); };
  EXPECT_EQ(wrong({op(0), op(2), op(1), op(3)}), "");
  EXPECT_EQ(wrong({op(0), op(1), op(2), op(3)}), "operation 2 is a scan that should have returned another row");
  EXPECT_EQ(wrong({op(0), op(2), op(3), op(1)}),
            "operation 1 returned before another transaction was called, but is ordered after that transaction");
  EXPECT_EQ(wrong({op(1), op(0), op(2), op(3)}), "operation 0 is ordered after a later transaction of its process");
  EXPECT_EQ(wrong({op(0), op(2), op(1)}), "operation 3 took effect, but is missing from the witness");
  EXPECT_EQ(wrong({op(0), op(0)}),
            "operation 0 must not be in the witness: it failed, appears twice, or is not the first operation of a transaction");
}

}  // namespace
}  // namespace clio
