#include <gtest/gtest.h>

#include "adapters/format.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/check.hpp"
#include "checker/history/user_object.hpp"
#include "checker/kafka/kafka.hpp"
#include "tests/checker/kafka/events.hpp"
#include "tests/support/histories.hpp"

namespace clio::kafka_test {
namespace {

Step sent(int message, int offset, int process = 0, const char* type = "ok") {
  return {.f = "send", .type = type, .process = process, .key = "a", .message = message, .offset = offset};
}
Step polled(Pairs pairs, const char* type = "ok") { return {.f = "poll", .type = type, .process = 1, .polled = {{"a", std::move(pairs)}}}; }
Step asking(int offset, Step poll) {
  poll.asked = {{"a", offset}};
  return poll;
}
Step assigned(const char* key = "a", int process = 1) { return {.f = "assign", .process = process, .keys = {key}}; }
Step rewound() { return {.f = "assign", .process = 1, .keys = {"a"}, .rewinds = true}; }
Step told_committed(int offset) { return {.f = "assign", .process = 2, .keys = {"a"}, .committed = {{"a", offset}}}; }
Step all_polled(Pairs pairs) { return {.f = "poll", .process = 9, .polled = {{"a", std::move(pairs)}}}; }

/// One after the other.
History in_turn(std::vector<Step> steps) {
  int time = 0;
  for (Step& step : steps) {
    step.call = time++;
    step.response = time++;
  }
  return read(edn_of(steps));
}

/// "satisfied", the reason, or the explanation with its remarks.
std::string story(std::vector<Step> steps) {
  const Verdict verdict = check(in_turn(std::move(steps)), kKafka);
  if (!verdict.counterexample) return verdict.answer == Answer::satisfied ? "satisfied" : verdict.reason;
  std::string text = verdict.counterexample->explanation;
  for (const std::string& remark : verdict.counterexample->remarks) text += " " + remark;
  return text;
}

/// The same after three sends, which some other client polls.
std::string story_of_three(std::vector<Step> steps) {
  steps.insert(steps.begin(), {sent(1, 10), sent(2, 20), sent(3, 30)});
  steps.push_back(all_polled({{10, 1}, {20, 2}, {30, 3}}));
  return story(std::move(steps));
}

TEST(KafkaModel, NamesMessagesThatAreNotWhereTheyWereSent) {
  EXPECT_EQ(
      story({sent(1, 0), sent(2, 0, 2)}),
      "Two messages share an offset of key a: process 0 sent 1 at offset 0, and process 2 sent 2 at offset 0 (inconsistent-offsets).");
  EXPECT_EQ(story({sent(1, 0), polled({{0, 1}, {1, 1}})}),
            "One message has two offsets of key a: process 0 sent 1 at offset 0, and process 1 polled 1 at offset 1 (duplicate).");
  EXPECT_EQ(story({sent(1, 0, 0, "fail"), polled({{0, 1}})}),
            "Process 1 polled 1 at offset 0 of key a, but process 0's send of it failed (G1a).");
  EXPECT_EQ(story({polled({{0, 1}}), sent(1, 0)}),
            "Process 1 polled 1 at offset 0 of key a, but process 0 sent it only later (G1c-realtime).");
  EXPECT_EQ(story({polled({{0, 1}})}),
            "Process 1 polled 1 at offset 0 of key a, but nobody sent it to that key (unsent-message). Clio is stricter here: Maelstrom's "
            "checker crashes on a message that nobody sent, and reports unknown.");
}

TEST(KafkaModel, ASendThatTimedOutMayHaveHappenedOrNotAndAFailedOneMayBeRepeated) {
  EXPECT_EQ(story({sent(1, 0, 0, "info"), sent(2, 0, 2, "info"), polled({{5, 2}})}), "satisfied");
  EXPECT_EQ(story({sent(1, 0, 0, "fail"), sent(1, 0), sent(1, 0, 0, "fail"), polled({{0, 1}})}), "satisfied");
  EXPECT_THROW((void)story({sent(1, 0, 0, "info"), sent(1, 1, 2)}), UserObjectError);
}

TEST(KafkaModel, APollMustRiseAndSkipNothingButGaps) {
  EXPECT_EQ(story_of_three({polled({{10, 1}}), polled({}), polled({{20, 2}, {30, 3}})}), "satisfied");
  EXPECT_EQ(story_of_three({polled({{10, 1}, {30, 3}})}),
            "One poll of process 1 went from offset 10 to offset 30 of key a, but process 0 sent 2 at offset 20 (int-poll-skip).");
  EXPECT_EQ(story_of_three({polled({{20, 2}, {10, 1}})}),
            "One poll of process 1 went from offset 20 to offset 10 of key a (int-nonmonotonic-poll).");
  EXPECT_EQ(story_of_three({polled({{10, 1}}), polled({{30, 3}})}),
            "Process 1 asked for offset 11 of key a, but its poll began at offset 30; process 0 sent 2 at offset 20 (poll-skip).");
  EXPECT_EQ(story_of_three({polled({{10, 1}}), polled({{10, 1}})}),
            "Process 1 had polled up to offset 10 of key a, but a later poll began at offset 10 (nonmonotonic-poll).");
}

TEST(KafkaModel, AnAssignKeepsThePositionsOfTheKeysThatStay) {
  const Step first = polled({{10, 1}});
  EXPECT_TRUE(story_of_three({first, assigned(), first}).ends_with("(nonmonotonic-poll)."));
  EXPECT_EQ(story_of_three({first, assigned("b"), assigned(), first}), "satisfied");
  EXPECT_EQ(story_of_three({first, rewound(), first}), "satisfied");
  EXPECT_EQ(story_of_three({first, {.f = "crash", .type = "info", .process = 1}, first}), "satisfied");
  EXPECT_EQ(story_of_three({first, {.f = "assign", .type = "info", .process = 1}, first}), "satisfied");
  EXPECT_TRUE(story_of_three({first, {.f = "assign", .type = "fail", .process = 1}, first}).ends_with("(nonmonotonic-poll)."));
}

TEST(KafkaModel, AFailedPollMayHaveAdvancedThePosition) {
  EXPECT_EQ(story_of_three({polled({{10, 1}}), polled({}, "fail"), polled({{30, 3}})}), "satisfied");
  EXPECT_TRUE(story_of_three({polled({{10, 1}}), polled({}, "fail"), asking(11, polled({{30, 3}}))}).ends_with("(poll-skip)."));
  EXPECT_TRUE(story({sent(1, 0), sent(2, 1), rewound(), polled({}, "fail"), polled({{1, 2}}), polled({})})
                  .starts_with("1 acknowledged message did not appear"));
}

TEST(KafkaModel, SaysWhereItIsStricterThanMaelstrom) {
  EXPECT_EQ(story_of_three({assigned(), polled({{20, 2}})}), "satisfied") << "it may have asked for the committed offset";
  EXPECT_TRUE(story_of_three({assigned(), asking(0, polled({{20, 2}}))}).ends_with("with the offsets that it requested."));
  EXPECT_TRUE(story_of_three({polled({{10, 1}}), polled({}), polled({{30, 3}})}).ends_with("when a poll returns an empty list."));
  const Step both = polled({{0, 2}, {1, 1}});
  EXPECT_EQ(story({sent(1, 1), assigned("a", 0), sent(2, 0), both}),
            "Process 0 sent 1 at offset 1 of key a, and then 2 at offset 0; expected a higher offset (nonmonotonic-send).");
  EXPECT_TRUE(story({sent(1, 1), assigned("b", 0), sent(2, 0), both}).ends_with("when the client is assigned other keys."));
}

TEST(KafkaModel, ACommittedOffsetMayBeOldOrZeroButMustNotPassAMessageThatNobodyHad) {
  for (const int offset : {-1, 0, 10}) EXPECT_EQ(story_of_three({told_committed(offset)}), "satisfied") << offset;
  for (const int offset : {0, 10, 20, 21}) EXPECT_EQ(story_of_three({polled({{10, 1}, {20, 2}}), told_committed(offset)}), "satisfied");
  EXPECT_EQ(story_of_three({assigned(), polled({}, "info"), told_committed(30)}), "satisfied");
  EXPECT_EQ(story_of_three({polled({{10, 1}}), told_committed(30)}),
            "Process 2 was told that offset 30 of key a is committed, but nobody had committed more than 10. A client that starts there "
            "misses the message 2 at offset 20 (uncommitted-offset). Clio is stricter here: Maelstrom does not check committed offsets.");
}

TEST(KafkaModel, AMessageThatNobodyPolledIsLostUnseenOrInDoubt) {
  EXPECT_EQ(story({sent(1, 0), sent(2, 1), polled({{1, 2}})}),
            "Process 0 sent 1 at offset 0 of key a. No poll returned it, although process 1 polled 2 at offset 1 (lost-write).");
  EXPECT_EQ(story({sent(1, 0), sent(2, 1), rewound(), polled({}), polled({}, "info")}),
            "Process 0 sent 1 at offset 0 of key a. No poll returned it, and the last final poll of process 1 asked for offset 0 and got "
            "nothing (unseen). Anomalies found: 2 unseen.");
  const std::string doubt =
      "1 acknowledged message did not appear in any poll, and no final poll reached that part of the log (process 0 sent 2 at offset 1 of "
      "key a)";
  EXPECT_EQ(story({sent(1, 0), sent(2, 1), rewound(), polled({}), polled({{0, 1}})}), doubt);
  EXPECT_EQ(story({sent(1, 0), sent(2, 1), assigned(), polled({{0, 1}}), polled({})}), doubt) << "the polls are not final";
  EXPECT_EQ(story({sent(1, 0), rewound(), polled({{0, 1}}), polled({}), sent(2, 1)}), doubt) << "they are too early";
  EXPECT_EQ(story({sent(2, 1), rewound(), polled({}, "info")}), doubt);
  EXPECT_EQ(story({sent(1, 0), assigned(), polled({{0, 1}}), rewound(), polled({})}),
            "process 0 sent 1 at offset 0 of key a, and a poll returned it. But the final polls requested it and did not receive it, so it "
            "may be lost");
}

TEST(KafkaModel, IsTheOnlyModelOfItsObjectAndOfNoOther) {
  const History history = in_turn({sent(1, 0), polled({{0, 1}})});
  ASSERT_EQ(classify(history).size(), 1U);
  EXPECT_EQ(classify(history).front().model, &kKafka);
  for (const Verdict& verdict : check(history, catalogue())) EXPECT_EQ(verdict.applies, verdict.model == &kKafka) << verdict.model->id;
  EXPECT_FALSE(check(test::history_of("P1: W(x)1"), kKafka).applies);
  EXPECT_FALSE(kafka::is_kafka({.user = lua_object("kafka.lua", "initial = {}\nfunction send() end").value()}));
}

TEST(KafkaModel, KnowsItsObjectByTheCodeAndNotByTheComments) {
  const auto is_kafka = [](const std::string& script) { return kafka::is_kafka({.user = lua_object("copy.lua", script).value()}); };
  const std::string shipped = shipped_object("kafka")->source();
  EXPECT_TRUE(is_kafka("-- Our copy.\r\n" + shipped.substr(shipped.find("reads = "))));
  EXPECT_FALSE(is_kafka(shipped + "function poll() return {} end\n"));
}

}  // namespace
}  // namespace clio::kafka_test
