// Jepsen's workloads on objects of the user's.
#include <gtest/gtest.h>

#include "adapters/format.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/check.hpp"

namespace clio {
namespace {

HistoryOrErrors bank(const std::string& events, const char* format = "jepsen-edn") {
  const std::string text = events + std::string(kPaddingBytes, '\0');
  const Value balances = Value::object({{"0", 10}, {"1", 10}});
  return read_text(*format_named(format), std::string_view(text).substr(0, events.size()),
                   {.initial = balances, .object = shipped_object("bank")});
}

const std::string kTransfer =
    "{:type :invoke, :f :transfer, :value {:from 0, :to 1, :amount 5}, :process 0, :time 10, :index 0}\n"
    "{:type :info, :f :start, :process :nemesis, :time 12, :index 1}\n"
    "{:type :ok, :f :transfer, :value {:from 0, :to 1, :amount 5}, :process 0, :time 20, :index 2}\n"
    "{:type :invoke, :f :read, :value nil, :process 1, :time 30, :index 3}\n";

TEST(JepsenCalls, JudgeTheBankWorkload) {
  const HistoryOrErrors right = bank(kTransfer + "{:type :ok, :f :read, :value {0 5, 1 15}, :process 1, :time 40, :index 4}\n");
  ASSERT_TRUE(right) << right.error().front().message;
  EXPECT_EQ(right->size(), 2u);
  EXPECT_EQ(check(*right, kLinearizable).answer, Answer::satisfied);
  const HistoryOrErrors lost = bank("[" + kTransfer + "{:type :ok, :f :read, :value {0 5, 1 10}, :process 1, :time 40, :index 4}]");
  ASSERT_TRUE(lost);
  EXPECT_EQ(check(*lost, kLinearizable).answer, Answer::violated);
  const HistoryOrErrors json = bank(
      "{\"type\":\"invoke\",\"f\":\"read\",\"value\":null,\"process\":1}\n{\"type\":\"ok\",\"f\":\"read\",\"value\":{\"0\":10,\"1\":11},"
      "\"process\":1}\n",
      "jepsen-json");
  ASSERT_TRUE(json) << json.error().front().message;
  EXPECT_EQ(check(*json, kLinearizable).answer, Answer::violated);
}

TEST(JepsenCalls, StandInPrintedLogsToo) {
  const std::string log =
      "2024-01-01 12:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:transfer\t{:from 0, :to 1, :amount 5}\n"
      "2024-01-01 12:00:00,010{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:transfer\t{:from 0, :to 1, :amount 5}\n"
      "2024-01-01 12:00:00,020{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:read\tnil\n"
      "2024-01-01 12:00:00,030{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:ok\t:read\t{0 5, 1 ";
  const HistoryOrErrors right = bank(log + "15}\n", "jepsen-log"), lost = bank(log + "10}\n", "jepsen-log");
  ASSERT_TRUE(right) << right.error().front().message;
  EXPECT_EQ(check(*right, kLinearizable).answer, Answer::satisfied);
  EXPECT_EQ(check(*lost, kLinearizable).answer, Answer::violated);
}

TEST(JepsenCalls, WithoutACompletionAreUnknown) {
  const HistoryOrErrors history = bank(kTransfer);
  ASSERT_TRUE(history);
  EXPECT_EQ(history->status(OpId{1}), Status::unknown);
}

TEST(JepsenCalls, NameWhatTheObjectDoesNotHave) {
  const HistoryOrErrors history = bank("{:type :invoke, :f :withdraw, :value 1, :process 0}\n");
  ASSERT_FALSE(history);
  EXPECT_TRUE(history.error().front().message.starts_with("the object bank has no operation \"withdraw\"; expected read or transfer"));
}

}  // namespace
}  // namespace clio
