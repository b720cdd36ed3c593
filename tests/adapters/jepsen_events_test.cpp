// Who did what in Jepsen's events: clients and nemeses by number and by name, members under other names, members that nobody knows.
#include <gtest/gtest.h>

#include "adapters/formats/jepsen/jepsen_history.hpp"
#include "adapters/formats/lecture/lecture.hpp"
#include "checker/check.hpp"
#include "tests/adapters/native_text.hpp"
#include "tests/support/note_texts.hpp"

namespace clio {
namespace {

History edn_events(std::string_view text, const ReadOptions& options = {}) { return test::history_of(read_jepsen_edn, text, options); }
History json_events(std::string_view text, const ReadOptions& options = {}) { return test::history_of(read_jepsen_json, text, options); }

std::string notes_of(const History& h) {
  std::string text;
  for (const std::string& note : note_texts(h.header())) text += note + "\n";
  return text;
}

TEST(JepsenEvents, AClientMayHaveAName) {
  const History h = json_events(
      R"([{"process":"ana","type":"invoke","f":"write","value":3},{"process":"ana","type":"ok","f":"write","value":3},
{"process":"ben","type":"invoke","f":"read","value":null},{"process":"ben","type":"info","f":"read","value":null},
{"process":"3","type":"invoke","f":"read","value":null},{"process":"3","type":"ok","f":"read","value":null}])");
  EXPECT_EQ(h.size(), 3u);
  EXPECT_TRUE(h.annotations().empty());
  EXPECT_EQ(check(h, kLinearizable).answer, Answer::violated);
  EXPECT_EQ(edn_events("{:process :ana, :type :invoke, :f :txn, :value [[:w :x 1]]} {:process ana, :type :ok, :f :txn, :value [[:w :x 1]]}")
                .size(),
            1u);
}

TEST(JepsenEvents, MayStandInALogOfJsonBetweenMessages) {
  const std::string events = R"({"level":"info","process":0,"type":"invoke","f":"write","value":1}
{"level":"info","msg":"started the nemesis"}
{"level":"info","process":0,"type":"ok","f":"write","value":1}
)";
  EXPECT_EQ(json_events(events).size(), 1u);
  EXPECT_FALSE(test::read_padded(read_jepsen_json, events + "{\"level\":\"info\"}\n")) << "neither an event nor a message";
}

TEST(JepsenEvents, ANemesisIsKnownByItsNameOrByWhatItDoes) {
  const std::string client = "{:process 0, :type :invoke, :f :write, :value 3} {:process 0, :type :ok, :f :write, :value 3}";
  for (const char* name : {":nemesis", "\"nemesis\"", ":nemesis-2"}) {
    const History h =
        edn_events(client + "{:process " + name + ", :type :info, :f [:clock :bump], :value #object[a.B 0x1f \"b\"]} {:process " + name +
                   ", :type :info, :f [:clock :bump], :value {:n1 3}}");
    EXPECT_EQ(h.size(), 1u) << name;
    ASSERT_EQ(h.annotations().size(), 1u) << name;
    EXPECT_EQ(h.annotations()[0].text, "[:clock :bump] {:n1 3}");
  }
  const History other = edn_events(
      client + "{:process :chaos, :type :invoke, :f :kill, :value \"n1\"} {:process :chaos, :type :info, :f :kill, :value \"n1\"}");
  EXPECT_EQ(other.size(), 1u);
  EXPECT_EQ(other.annotations().size(), 1u);
  EXPECT_NE(notes_of(other).find("the process chaos performs no client operations (first in line 1) and is treated as a nemesis\n"),
            std::string::npos)
      << notes_of(other);
}

TEST(JepsenEvents, AClientWithANameThatDoesSomethingUnknownIsNoNemesis) {
  const HistoryOrErrors read = test::read_padded(read_jepsen_edn, "{:process :ana, :type :invoke, :f :rename, :value 3}");
  ASSERT_FALSE(read);
  EXPECT_EQ(read.error().front().message.substr(0, 14), ":f is :rename;");
}

TEST(JepsenEvents, MembersMayHaveOtherNamesWithOneMeaning) {
  const History h = json_events(
      R"([{"client":0,"event":"invoke","op":"set","val":3,"ts":0},{"client":0,"event":"ok","op":"set","val":3,"ts":10},
{"client":1,"event":"invoke","op":"get","val":null,"ts":20},{"client":1,"event":"ok","op":"get","result":4,"ts":30}])");
  EXPECT_EQ(draw_lecture(h), "0: W()3\n1:      R()4\n");
  EXPECT_EQ(notes_of(h), "");
}

TEST(JepsenEvents, WholeNumbersMayHaveAPoint) {
  const History h = json_events(
      R"([{"index":0.0,"process":4.0,"type":"invoke","f":"read","time":1.0},{"index":"1","process":4,"type":"ok","f":"read","time":2.0}])");
  EXPECT_EQ(h.process_name(ProcessId{}), Value(4));
  EXPECT_EQ(edn_events("; a comment\r{:process 0, :type :invoke, :f :read}\r").size(), 1u) << "where lines end as on old Macs";
}

TEST(JepsenEvents, TheMappingOfColumnsComesFirst) {
  const History h = json_events(R"([{"who":0,"type":"invoke","f":"save","value":3},{"who":0,"type":"ok","f":"save","value":3}])",
                                {.columns = {{"process", "who"}, {"write", "save"}}});
  EXPECT_EQ(draw_lecture(h), "0: W()3\n");
}

TEST(JepsenEvents, MembersThatNobodyKnowsAreNamed) {
  const std::string_view known = "{:process 0, :type :invoke, :f :write, :value 1, :node \"n1\", :clock {:a 1}, :debug nil, :link [1]}";
  EXPECT_EQ(notes_of(edn_events(known)), "");
  EXPECT_EQ(
      notes_of(edn_events("{:process 0, :type :invoke, :f :write, :value 1, :colour :red, :shape 5}")),
      "the fields :colour and :shape are unknown and ignored (first in line 1); Clio reads the fields :process, :type, :f, :value, :key, "
      ":time, :version and :error\n");
  EXPECT_EQ(notes_of(json_events(R"({"client":7,"process":0,"type":"invoke","f":"write","value":1})")).substr(0, 22),
            "the field \"client\" is ");
}

TEST(JepsenEvents, AreRecognisedWhateverTheOrderOfTheirMembers) {
  EXPECT_TRUE(recognises_jepsen_json("{\"value\":[[\"w\",\"fig\",1]],\"type\":\"invoke\",\"f\":\"txn\",\"process\":0}\n"));
  EXPECT_FALSE(recognises_jepsen_json("{\"process\":0,\"op\":\"write\",\"key\":\"type\",\"value\":\"invoke\",\"call\":0,\"return\":5}\n"));
  EXPECT_FALSE(recognises_jepsen_json("{\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":[[\"w\",1,2]],\"call\":0,\"return\":5}\n"));
  EXPECT_FALSE(recognises_jepsen_json("{\"process\":0,\"op\":\"write\",\"value\":{\"type\":\"ok\"}}\n"));
  EXPECT_TRUE(recognises_jepsen_edn("; notes\n#_ [1 2]\n({:value 3, :f :write}"));
  EXPECT_TRUE(recognises_jepsen_edn("{:value [[:append :soup 1]]}\n"));
  EXPECT_FALSE(recognises_jepsen_edn("{:stats {:valid? true}, :valid? true}"));
}

TEST(JepsenEvents, WithoutProcessesOrTypesAreCompletionsAlone) {
  const History h = edn_events(
      "{:type :ok, :f :txn, :value [[:append :soup 1] [:r :salad [1]]]}\n{:process 0, :type :ok, :value [[:append :salad 1] [:r :soup "
      "[1]]]}\n{:value [[:r :soup [1]]]}\n");
  EXPECT_EQ(h.transaction_count(), 3u);
  EXPECT_EQ(h.process_count(), 3u);
  EXPECT_EQ(check(h, kAdyaReadCommitted).answer, Answer::violated);
}

}  // namespace
}  // namespace clio
