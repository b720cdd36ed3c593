#include "src/testing/maelstrom/kafka_results.hpp"

#include <gtest/gtest.h>

#include "adapters/formats/maelstrom/maelstrom.hpp"
#include "tests/testing/maelstrom/written_run.hpp"

namespace clio::maelstrom {
namespace {

/// Of operations that follow each other, one in each millisecond: the function, the invocation's value and the completion's.
KafkaResults kafka_results_of(const std::vector<std::vector<std::string>>& operations) {
  std::string text;
  for (std::size_t i = 0; i < 2 * operations.size(); ++i) {
    text += "{:process 0, :time " + std::to_string((i + 1) * 500'000) + ", :type :" + (i % 2 == 0 ? "invoke" : "ok") +
            ", :f :" + operations[i / 2][0] + ", :value " + operations[i / 2][1 + i % 2] + "}\n";
  }
  const std::size_t size = text.size();
  text.append(kPaddingBytes, '\0');
  return kafka_results(read_maelstrom(std::string_view(text).substr(0, size)).value());
}

const std::vector<std::string> kKafkaSend{"send", R"([[:send "a" 1]])", R"([[:send "a" [0 1]]])"};

TEST(KafkaResults, OfAValidRunHaveEmptyListsOfErrorTypes) {
  for (const KafkaResults& results :
       {kafka_results_of({kKafkaSend, {"poll", "[[:poll]]", R"([[:poll {"a" [[0 1]]}]])"}}), kafka_results_of({})}) {
    EXPECT_TRUE(results.findings.empty());
    EXPECT_EQ(results.members, ":bad-error-types () :error-types () ");
  }
}

TEST(KafkaResults, ClaimToBeStricterOnlyIfMaelstromPassesTheRun) {
  const auto stricter_after = [](const std::string& second_poll) {
    WrittenRun written(Workload::kafka);
    written.ok(0, "send", R"([[:send "a" 1]])", R"([[:send "a" [0 1]]])");
    written.invoke(1, "assign", R"(["a"])").complete(1, "ok", {}, R"(, :committed {"a" 5})");
    return written.ok(1, "poll", "[[:poll]]", second_poll).verdict();
  };
  EXPECT_EQ(stricter_after(R"([[:poll {"a" [[0 1]]}]])"), "uncommitted-offset!");
  EXPECT_EQ(stricter_after(R"([[:poll {"a" [[0 1] [0 1]]}]])"), "int-nonmonotonic-poll uncommitted-offset");
  EXPECT_EQ(stricter_after("[[:poll {}]]"), "uncommitted-offset");  // Maelstrom finds the message unseen
}

TEST(KafkaResults, LoseNoMessageInARunThatEndedBeforeItsFinalPolls) {
  WrittenRun written(Workload::kafka);
  written.ok(0, "send", R"([[:send "a" 1]])", R"([[:send "a" [0 1]]])");
  written.ok(0, "send", R"([[:send "a" 2]])", R"([[:send "a" [1 2]]])");
  written.ok(1, "poll", "[[:poll]]", R"([[:poll {"a" [[1 2]]}]])");
  EXPECT_TRUE(has_part(written.verdict(), "lost-write"));
  written.run.abandoned = "its time was over";
  EXPECT_EQ(written.verdict(), "abandoned?");
}

TEST(KafkaResults, HaveAFindingAndAMemberForEachAnomaly) {
  const KafkaResults results = kafka_results_of({kKafkaSend, {"poll", "[[:poll]]", R"([[:poll {"a" [[1 2]]}]])"}});
  ASSERT_EQ(results.findings.size(), 2U);
  EXPECT_EQ(results.findings[0].kind, "unsent-message");
  EXPECT_NE(results.findings[0].stricter, "");
  EXPECT_EQ(results.findings[1].kind, "lost-write");
  EXPECT_EQ(results.findings[1].stricter, "");
  EXPECT_EQ(results.findings[1].operations, (std::vector<std::size_t>{0, 1}));
  EXPECT_EQ(results.findings[1].at, 2 * kMillisecond);
  EXPECT_TRUE(has_part(results.members, " :error-types (:lost-write :unseen :unsent-message)"));
  EXPECT_TRUE(has_part(results.members, R"(:lost-write {:count 1 :errs ({:key "a" :text "Process 0 sent 1 at offset 0)"));
}

TEST(KafkaResults, AreUnknownWithoutFinalPollsOrWithAMalformedOffset) {
  for (const char* answer : {R"([[:send "a" [0 1]]])", R"([[:send "a" [18446744073709551615 1]]])"}) {
    const KafkaResults results = kafka_results_of({{"send", kKafkaSend[1], answer}});
    ASSERT_EQ(results.findings.size(), 1U);
    EXPECT_EQ(results.findings[0].validity, Validity::unknown);
  }
}

WrittenRun kafka_run_with_a_send() { return WrittenRun(Workload::kafka).ok(0, "send", kKafkaSend[1], kKafkaSend[2]); }

TEST(KafkaVerdict, UsesCommittedOffsetsAndFinalAssigns) {
  WrittenRun committed = kafka_run_with_a_send();
  committed.invoke(1, "assign", R"(["a"])").complete(1, "ok", {}, R"(, :committed {"a" 5})");
  EXPECT_EQ(committed.ok(1, "poll", "[[:poll]]", R"([[:poll {"a" [[0 1]]}]])").verdict(), "uncommitted-offset!");

  WrittenRun unseen = kafka_run_with_a_send();
  unseen.invoke(1, "assign", R"(["a"])", ", :seek-to-beginning? true").complete(1, "ok").ok(1, "poll", "[[:poll]]", "[[:poll {}]]");
  EXPECT_EQ(unseen.verdict(), "unseen");
}

TEST(KafkaVerdict, TakesTheFinalPollsFromMaelstromsPrintedHistory) {
  WrittenRun stored = kafka_run_with_a_send().ok(1, "poll", "[[:poll]]");
  EXPECT_EQ(stored.verdict(), "kafka?");
  stored.run.printed_history = "0\t:invoke\t:send\t" + kKafkaSend[1] + "\n0\t:ok\t:send\t" + kKafkaSend[2] +
                               "\n1\t:invoke\t:poll\t[[:poll]]\n1\t:ok\t:poll\t[[:poll {\"a\" [[0 1]]}]]\n";
  EXPECT_EQ(stored.verdict(), "valid");
}

}  // namespace
}  // namespace clio::maelstrom
