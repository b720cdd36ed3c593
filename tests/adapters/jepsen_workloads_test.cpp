// Which object the reader picks for the workloads of Jepsen and Maelstrom, and which first balances it gives a bank.
#include <gtest/gtest.h>

#include <string>

#include "adapters/format.hpp"
#include "checker/check.hpp"

namespace clio {
namespace {

std::string workload_event(const std::string& type, int process, const std::string& function, const std::string& value) {
  return "{:type :" + type + ", :process " + std::to_string(process) + ", :f :" + function + ", :value " + value + "}\n";
}
std::string answered_with(const std::string& function, const std::string& value) {
  return workload_event("invoke", 0, function, "nil") + workload_event("ok", 0, function, value);
}
std::string added_to_workload(const std::string& value) {
  return workload_event("invoke", 0, "add", value) + workload_event("ok", 0, "add", value);
}
std::string balances_of_two(int first, int second) {
  return answered_with("read", "{0 " + std::to_string(first) + ", 1 " + std::to_string(second) + "}");
}
std::string transfer_of_three(const std::string& type) { return workload_event(type, 1, "transfer", "{:from 0, :to 1, :amount 3}"); }
const std::string kTransferOfThree = transfer_of_three("invoke") + transfer_of_three("ok");

HistoryOrErrors read_workload(const std::string& events, const ReadOptions& options = {}) {
  const std::string text = events + std::string(kPaddingBytes, '\0');
  return read_text(*format_named("jepsen-edn"), std::string_view(text).substr(0, events.size()), options);
}

/// The initial state and whether the history is linearizable, or the end of the message that refuses it.
std::string workload_verdict(const std::string& events, const ReadOptions& options = {}) {
  const HistoryOrErrors history = read_workload(events, options);
  if (!history) return history.error().front().message.substr(history.error().front().message.find("pass "));
  EXPECT_NE(history->header().notes.back().text.find("checked with --object"), std::string::npos);
  return history->header().initial.to_json() + (check(*history, kLinearizable).answer == Answer::satisfied ? " holds" : " is violated");
}

TEST(JepsenWorkloads, UniqueIdsAreJudgedByTheirObject) {
  EXPECT_EQ(workload_verdict(answered_with("generate", "[\"n1\" 1]") + answered_with("generate", "[\"n1\" 2]")), "null holds");
  EXPECT_EQ(workload_verdict(answered_with("generate", "7") + answered_with("generate", "7")), "null is violated");
}

TEST(JepsenWorkloads, AReadBeforeEveryTransferGivesTheFirstBalances) {
  EXPECT_EQ(workload_verdict(balances_of_two(30, 20) + kTransferOfThree + balances_of_two(27, 23)), R"({"0":30,"1":20} holds)");
  EXPECT_EQ(workload_verdict(balances_of_two(30, 20) + kTransferOfThree + balances_of_two(30, 20)), R"({"0":30,"1":20} is violated)");
  EXPECT_EQ(workload_verdict(transfer_of_three("invoke") + transfer_of_three("fail") + balances_of_two(1, 2)), R"({"0":1,"1":2} holds)");
}

TEST(JepsenWorkloads, LaterReadsGiveThemIfTheyLeaveOneUsualSetup) {
  EXPECT_EQ(workload_verdict(kTransferOfThree + balances_of_two(7, 13)), R"({"0":10,"1":10} holds)");
  EXPECT_EQ(workload_verdict(transfer_of_three("invoke") + balances_of_two(9, 0)), R"({"0":9,"1":0} holds)");
  EXPECT_EQ(workload_verdict(transfer_of_three("invoke") + balances_of_two(10, 10) + transfer_of_three("ok") + balances_of_two(7, 13)),
            R"({"0":10,"1":10} holds)");
}

TEST(JepsenWorkloads, FirstBalancesAreNotGuessed) {
  const std::string asks = "pass them with an option such as --initial ";
  EXPECT_EQ(workload_verdict(kTransferOfThree + balances_of_two(10, 10)), asks + R"('{"0":13,"1":7}')") << "the transfer may be lost";
  EXPECT_EQ(workload_verdict(transfer_of_three("invoke") + balances_of_two(10, 10)), asks + R"('{"0":10,"1":10}')");
  EXPECT_EQ(workload_verdict(kTransferOfThree), asks + R"('{"0":10,"1":10}')");
}

TEST(JepsenWorkloads, ANegativeBalanceNeedsTheUsersWord) {
  const std::string events = balances_of_two(1, 1) + kTransferOfThree + balances_of_two(-2, 4);
  EXPECT_EQ(workload_verdict(events),
            R"(pass --initial '{"0":1,"1":1,"overdraft":true}' if overdrafts are allowed, or --initial '{"0":1,"1":1}' if not)");
  EXPECT_EQ(workload_verdict(events, {.initial = Value::object({{"0", 1}, {"1", 1}})}), R"({"0":1,"1":1} is violated)");
  EXPECT_TRUE(workload_verdict(events, {.initial = Value::object({{"0", 1}, {"1", 1}, {"overdraft", true}})}).ends_with("holds"));
}

TEST(JepsenWorkloads, TheNoteNamesAReadWithAnotherTotal) {
  const HistoryOrErrors history = read_workload(balances_of_two(5, 5) + kTransferOfThree + balances_of_two(5, 8));
  EXPECT_NE(history->header().notes.back().text.find("The read in line 6 returns a different total"), std::string::npos);
}

TEST(JepsenWorkloads, ALongChainOfTransfersIsNotShrunkOneByOne) {
  std::string events = balances_of_two(9000, 0);
  for (int i = 0; i < 1100; ++i) events += kTransferOfThree;
  const Verdict verdict = check(*read_workload(events + balances_of_two(0, 0)), kLinearizable);
  ASSERT_TRUE(verdict.counterexample);
  EXPECT_TRUE(verdict.counterexample->degraded.starts_with("not minimal: a result may depend")) << verdict.counterexample->degraded;
}

TEST(JepsenWorkloads, AddsThatRepeatAnAmountAreACountersIfNobodyReads) {
  EXPECT_EQ(read_workload(added_to_workload("1") + added_to_workload("1"))->object(), Object::counter);
  EXPECT_EQ(read_workload(added_to_workload("1") + added_to_workload("2"))->object(), Object::set);
}

TEST(JepsenWorkloads, ALongAnswerIsNotAKeyWithItsValue) {
  const std::string events = added_to_workload("[0 1]") + workload_event("invoke", 0, "read", "[0 nil]");
  EXPECT_EQ(read_workload(events + workload_event("ok", 0, "read", "[0 1 2]"))->object(), Object::set);
  EXPECT_EQ(read_workload(events + workload_event("ok", 0, "read", "[0 1]"))->object(), Object::counter);
}

}  // namespace
}  // namespace clio
