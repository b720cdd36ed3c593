#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "adapters/format.hpp"
#include "adapters/lint.hpp"
#include "adapters/load/folder_contents.hpp"
#include "checker/check.hpp"
#include "checker/history/user_object.hpp"
#include "checker/kafka/kafka.hpp"
#include "tests/checker/kafka/events.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/history_difference.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::kafka_test {
namespace {

using Names = std::set<std::string>;

std::string ok_operation(const std::string& f, const std::string& asked, const std::string& answered) {
  return "{:process 0, :type :invoke, :f :" + f + ", :value " + asked + "}\n{:process 0, :type :ok, :f :" + f + ", :value " + answered +
         "}\n";
}

const std::string kFirstSend = ok_operation("send", R"([[:send "a" 1]])", R"([[:send "a" [0 1]]])");

/// What the reader or the checker objects to.
std::string objection(const std::string& text) {
  const std::string padded = text + std::string(kPaddingBytes, '\0');
  const HistoryOrErrors history = format_named("jepsen-edn")->read(std::string_view(padded).substr(0, text.size()), {});
  if (!history) return std::to_string(history.error().front().line) + ": " + history.error().front().message;
  try {
    return std::string(name_of(check(*history, kKafka).answer));
  } catch (const UserObjectError& error) {
    return error.what();
  }
}

TEST(KafkaReader, MakesOneOperationOfEachInvocationWithoutWarningsAndNativeLinesKeepThem) {
  const History history = read(test::corpus_file("maelstrom/kafka.edn"));
  EXPECT_EQ(history.size(), 11U);
  EXPECT_EQ(found_in(history), Names());
  for (const LintFinding& finding : lint(history)) ADD_FAILURE() << finding.message;
  std::ostringstream native;
  ASSERT_TRUE(format_named("native")->write(history, native, {}).empty());
  const History again = read(native.str(), "native");
  EXPECT_EQ(test::difference(history, again), "");
  EXPECT_EQ(check(again, kKafka).answer, Answer::satisfied);
}

TEST(KafkaReader, AnOkPollWithoutItsMessagesLeavesTheVerdictUnknown) {
  const std::string polls = ok_operation("poll", "[[:poll]]", R"([[:poll {"a" [[0 1]]}]])");
  EXPECT_EQ(objection(kFirstSend + polls), "satisfied");
  EXPECT_EQ(objection(kFirstSend + polls + ok_operation("poll", "[[:poll]]", "[[:poll]]")), "unknown");
  const std::string skipping = ok_operation("send", R"([[:send "a" 2]])", R"([[:send "a" [1 2]]])") +
                               ok_operation("send", R"([[:send "a" 3]])", R"([[:send "a" [2 3]]])") +
                               ok_operation("poll", "[[:poll]]", R"([[:poll {"a" [[0 1] [2 3]]}]])");
  EXPECT_EQ(found_in(read(kFirstSend + skipping)), (Names{"int-poll-skip", "lost-write"}));
  EXPECT_EQ(found_in(read(kFirstSend + skipping + ok_operation("poll", "[[:poll]]", "[[:poll]]"))), (Names{"int-poll-skip", "doubt"}));
}

TEST(KafkaReader, FindsTheFinalAssignsOfHistoryTxt) {
  const std::string text = test::corpus_file("jepsen_log/kafka.txt");
  EXPECT_EQ(found_in(read(text, "jepsen-log")), Names{"unseen"});
  const std::string later_send = "7\t:invoke\t:send\t[[:send \"9\" 3]]\n";
  EXPECT_EQ(found_in(read(text + later_send, "jepsen-log")), Names{"doubt"});
}

TEST(KafkaReader, TakesHistoryTxtOfARunsFolderIfThereIsOne) {
  const test::TemporaryFolder folder;
  std::ofstream(folder.path() / "results.edn") << "{:valid? true}\n";
  std::ofstream(folder.path() / "history.edn") << test::corpus_file("maelstrom/kafka.edn");
  EXPECT_TRUE(contents_at(folder.path().string())->histories.at(0).ends_with("history.edn"));
  std::ofstream(folder.path() / "history.txt") << test::corpus_file("jepsen_log/kafka.txt");
  EXPECT_TRUE(contents_at(folder.path().string())->histories.at(0).ends_with("history.txt"));
}

TEST(KafkaReader, RefusesWhatIsMalformedAndSaysWhere) {
  const auto poll = [](const std::string& messages) {
    return kFirstSend + ok_operation("poll", "[[:poll]]", "[[:poll " + messages + "]]");
  };
  EXPECT_EQ(objection(ok_operation("send", R"([[:send "a" 1]])", R"([[:send "a" [0 2]]])")),
            R"(2: found [[:send "a" [0 2]]]; expected [[:send KEY [OFFSET MESSAGE]]] with the invocation's key and message)");
  EXPECT_EQ(objection(kFirstSend + ok_operation("send", "5", "5")), "3: found 5; expected [[:send KEY MESSAGE]]");
  EXPECT_EQ(objection(poll("{} {}")), "4: found [[:poll {} {}]]; expected [[:poll MESSAGES]]");
  EXPECT_TRUE(objection(kFirstSend + ok_operation("txn", "[[:poll]]", "[[:poll {}]]")).ends_with("transactions and subscriptions"));
  EXPECT_EQ(objection(poll("[]")), "found [] in operation 1 (line 3); expected a map from keys to lists of messages");
  EXPECT_EQ(objection(poll(R"({"a" [[0]]})")), "found [0] in operation 1 (line 3); expected an [offset, message] pair");
  EXPECT_EQ(objection(poll(R"({"a" [[0.5 1]]})")), "found 0.5 in operation 1 (line 3); expected an offset, which is a 64-bit integer");
}

TEST(KafkaReader, LeavesThePollOfAQueueAlone) {
  EXPECT_EQ(read(ok_operation("poll", "nil", "nil") + ok_operation("enqueue", "1", "1"), "jepsen-edn").object(), Object::queue);
}

}  // namespace
}  // namespace clio::kafka_test
