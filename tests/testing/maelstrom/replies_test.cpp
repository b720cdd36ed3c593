// What clients make of replies: errors, schemas, mistakes and odd values.
#include <gtest/gtest.h>

#include <fstream>
#include <utility>

#include "tests/support/temporary_folder.hpp"
#include "tests/testing/maelstrom/fake_cluster.hpp"
#include "tests/testing/maelstrom/planned.hpp"

namespace clio::maelstrom::fake {
namespace {

/// What came of one operation whose request got a given reply.
struct Answered {
  std::string completion;  ///< its type, value and further fields
  std::string mistakes;    ///< their kinds and first lines
  std::string reader_error;
};

Answered answered_with(Workload workload, const std::string& f, const Value& value, const std::string& body) {
  Cluster cluster(test_of(workload, 1, 0, 0));
  cluster.test.scenario = scenario_of(cluster.test, kSecond, {{0, 0, f, value}});
  bool answered = false;
  cluster.misbehave = [&](const Request& request) {
    if (request.type == "topology" || std::exchange(answered, true)) return false;
    cluster.send(request, body);
    return true;
  };
  EXPECT_TRUE(cluster.run());
  const Event completion = cluster.events().at(1);
  ReadOptions options;
  options.initial = Value();  // the reader asks for it if the only operation is a read
  Answered result{completion.type + " " + completion.rest, "", cluster.reader_error(options)};
  for (const Mistake& mistake : cluster.mistakes.all()) {
    EXPECT_EQ(mistake.weight, Mistake::Weight::warning);
    result.mistakes += mistake.kind + ": " + mistake.text.substr(0, mistake.text.find('\n'));
  }
  return result;
}

std::string first_reply(const std::string& members) { return "{" + members + R"(,"in_reply_to":1})"; }

Answered read_answered(const std::string& members) { return answered_with(Workload::broadcast, "read", {}, first_reply(members)); }

Answered txn_answered(Workload workload, const std::string& steps) {
  return answered_with(workload, "txn", Value::Array(1, Value::Array{"r", 1, nullptr}), first_reply(R"("type":"txn_ok","txn":)" + steps));
}

Answered poll_answered(const std::string& messages) {
  return answered_with(Workload::kafka, "poll", Value::Array(1, Value::Array{"poll"}),
                       first_reply(R"("type":"poll_ok","msgs":)" + messages));
}

TEST(MaelstromReplies, OnlyDefiniteErrorsFailAWrite) {
  const auto completion = [](const std::string& members) {
    const Answered answered = answered_with(Workload::g_counter, "add", 2, first_reply(R"("type":"error",)" + members));
    EXPECT_EQ(answered.mistakes, "");
    return answered.completion;
  };
  for (const int code : {1, 10, 11, 12, 14, 20, 21, 22, 30}) {
    EXPECT_TRUE(completion(R"("code":)" + std::to_string(code)).starts_with("fail 2, ")) << code;
  }
  EXPECT_EQ(completion(R"("code":0)"), "info 2, :error [:timeout nil]");
  EXPECT_EQ(completion(R"("code":13,"text":"a \"b\"\n\/\\","more":1)"), R"(info 2, :error [:crash "a \"b\"\n/\\"])");
  EXPECT_EQ(completion(R"("code":1000,"text":{"a":null})"), R"(info 2, :error [:unknown {"a" nil}])");
  EXPECT_EQ(completion(R"("code":18446744073709551627)"), "info 2, :error [:unknown nil]");
  EXPECT_EQ(read_answered(R"("type":"error","code":13)").completion, "fail nil, :error [:crash nil]");
}

TEST(MaelstromReplies, AnErrorWithoutAnIntegerCodeIsIndefinite) {
  const Answered answered = answered_with(Workload::g_set, "add", 2, first_reply(R"("type":"error","code":"11")"));
  EXPECT_EQ(answered.completion, "info 2, :error [:unknown nil]");
  EXPECT_EQ(answered.mistakes, R"(error-without-code: replied to add with an error whose "code" is "11"; )"
                               "expected an integer, such as 11 for temporarily-unavailable or 13 for crash");
}

TEST(MaelstromReplies, AMalformedReplyIsAnExceptionAndAMistake) {
  const std::pair<const char*, const char*> cases[] = {
      {R"("type":"read","messages":[])", R"(wrong-type: replied to read with the type "read"; expected "read_ok" or "error")"},
      {R"("messages":[])", R"(wrong-type: replied to read without a "type"; expected "read_ok" or "error")"},
      {R"("type":"read_ok","value":[])",
       R"(missing-field: replied to read without the field "messages"; expected that field in every read_ok, containing a list)"},
      {R"("type":"read_ok","messages":{})", R"(wrong-field: replied to read with {} in the field "messages"; expected a list)"},
      {R"("type":"read_ok","messages":[],"msg_id":null)",
       R"(wrong-field: replied to read with null in the field "msg_id"; expected an integer, or no "msg_id")"},
      {R"("type":"read_ok","messages":[],"node":1)",
       R"(extra-field: replied to read with the extra field "node"; expected only "type", "messages", "in_reply_to" and optionally "msg_id")"}};
  for (const auto& [members, mistake] : cases) {
    const Answered answered = read_answered(members);
    EXPECT_EQ(answered.mistakes, mistake);
    EXPECT_TRUE(answered.completion.starts_with("info nil, :exception {")) << answered.completion;
    EXPECT_EQ(answered.reader_error, "");
  }
}

TEST(MaelstromReplies, ACounterMustBeAnIntegerOf64Bits) {
  for (const std::string value : {"1.0", "null", "\"1\"", "9223372036854775808"}) {
    const Answered answered = answered_with(Workload::pn_counter, "read", {}, first_reply(R"("type":"read_ok","value":)" + value));
    EXPECT_TRUE(answered.mistakes.starts_with("wrong-field: replied to read with " + value)) << answered.mistakes;
  }
}

TEST(MaelstromReplies, NullPassesForAListButNotForAnObject) {
  EXPECT_EQ(read_answered(R"("type":"read_ok","messages":null,"msg_id":99999999999999999999)").completion, "ok nil");
  EXPECT_EQ(txn_answered(Workload::txn_list_append, "null").completion, "ok []");
  EXPECT_EQ(txn_answered(Workload::txn_list_append, R"([["r",1,null]])").completion, "ok [[:r 1 nil]]");
  EXPECT_EQ(poll_answered(R"({"a":null})").completion, R"(ok [[:poll {"a" nil}]], :offsets {})");
  EXPECT_TRUE(
      poll_answered("null").mistakes.starts_with(R"(wrong-field: replied to poll with null in the field "msgs"; expected an object)"));
}

TEST(MaelstromReplies, StepsAndPairsAreCheckedOneByOne) {
  for (const std::string step : {"null", R"(["r",1])", R"(["r",1,[],2])", R"(["w",1,2])", R"(["r",1,2])", "[1,1,2]"}) {
    const Answered answered = txn_answered(Workload::txn_list_append, "[" + step + "]");
    EXPECT_TRUE(answered.mistakes.starts_with("wrong-field: replied to txn with " + step + " in")) << answered.mistakes;
    EXPECT_TRUE(answered.completion.starts_with("info [[:r 1 nil]], :exception"));
  }
  EXPECT_EQ(txn_answered(Workload::txn_rw_register, R"([ [ "\u0072" , "1", 2 ], ["w",2,{}] ])").completion, R"(ok [[:r "1" 2] [:w 2 {}]])");
  for (const std::string pair : {"1", "[1]", "[1,2,3]", "[1.5,2]"}) {
    EXPECT_TRUE(poll_answered(R"({"a":[)" + pair + "]}").mistakes.starts_with("wrong-field: replied to poll with " + pair + " in")) << pair;
  }
}

TEST(MaelstromReplies, AnyJsonIsAValueThatClioReads) {
  const std::string deep = std::string(50, '[') + R"({"a":"\""})" + std::string(50, ']');
  const std::pair<std::string, std::string> cases[] = {
      {"340282366920938463463374607431768211455", "340282366920938463463374607431768211455"},
      {"[-0, 1.5E+3, 1e999, true, false, null]", "[-0 1.5E+3 1e999 true false nil]"},
      {R"({"b":1, "a":[], "b":{}})", R"({"a" [], "b" {}})"},
      {R"("\u00e4\u0000\t\ud83d\ude00")", R"("ä\u0000\t😀")"},
      {deep, "[[[[[[[[[[#nested \"[[["}};
  for (const auto& [json, edn] : cases) {
    SCOPED_TRACE(json);
    const Answered id = answered_with(Workload::unique_ids, "generate", {}, first_reply(R"("type":"generate_ok","id":)" + json));
    EXPECT_TRUE(id.completion.starts_with("ok " + edn)) << id.completion;
    EXPECT_EQ(id.reader_error, "");
    EXPECT_EQ(read_answered(R"("type":"read_ok","messages":[)" + json + "]").reader_error, "");
    EXPECT_EQ(txn_answered(Workload::txn_list_append, R"([["r",1,[)" + json + "]]]").reader_error, "");
    EXPECT_EQ(txn_answered(Workload::txn_rw_register, R"([["r",1,)" + json + "]]").reader_error, "");
    EXPECT_EQ(
        answered_with(Workload::lin_kv, "read", Value::Array{0, nullptr}, first_reply(R"("type":"read_ok","value":)" + json)).reader_error,
        "");
  }
}

TEST(MaelstromReplies, EchoIsCompletedWithTheWholeBody) {
  EXPECT_EQ(answered_with(Workload::echo, "echo", "x", first_reply(R"("type":"echo_ok","echo":"y")")).completion,
            R"(ok {:echo "y", :in_reply_to 1, :type "echo_ok"})");
}

TEST(MaelstromReplies, AReplyToNoRequestIsAMistake) {
  const std::pair<const char*, const char*> cases[] = {
      {"", R"(no-in-reply-to: sent echo_ok to c1 without "in_reply_to")"},
      {R"(,"in_reply_to":"1")", R"(wrong-in-reply-to: sent echo_ok to c1 with "in_reply_to": "1", which is not an integer)"},
      {R"(,"in_reply_to":2)", R"(wrong-in-reply-to: sent echo_ok to c1 with "in_reply_to": 2, which is not a msg_id that c1 sent)"}};
  for (const auto& [member, found] : cases) {
    const Answered answered = answered_with(Workload::echo, "echo", "x", std::string(R"({"type":"echo_ok","echo":"x")") + member + "}");
    EXPECT_EQ(answered.mistakes, std::string(found) + R"(; expected "in_reply_to": 1, the "msg_id" of the pending request of type echo)");
    EXPECT_EQ(answered.completion, R"(info "x", :error :net-timeout)");
  }
}

TEST(MaelstromReplies, TheSameInReplyToForEveryRequestIsAMistake) {
  Cluster cluster(test_of(Workload::echo, 1, 5, 20 * kSecond));
  cluster.misbehave = [&](const Request& request) {
    cluster.send(request, first_reply(R"("type":"echo_ok","echo":"x")"));
    return true;
  };
  ASSERT_TRUE(cluster.run());
  ASSERT_EQ(cluster.mistakes.all().size(), 1U);
  const Mistake& mistake = cluster.mistakes.all().front();
  EXPECT_EQ(mistake.count, cluster.events("info").size());
  EXPECT_NE(mistake.text.find(R"(with "in_reply_to": 1, but had already replied to that request; expected "in_reply_to": 2)"),
            std::string::npos)
      << mistake.text;
}

TEST(MaelstromReplies, GossipAndSecondRepliesAreNoMistakes) {
  Cluster cluster(test_of(Workload::broadcast, 2, 100, kSecond));
  cluster.misbehave = [&](const Request& request) {
    const std::string reply = cluster.serve(request);
    cluster.send(request, R"({"type":"broadcast","message":1,"msg_id":7,"in_reply_to":0})");
    cluster.send(request, reply);
    cluster.send(request, reply, 30 * kMillisecond);
    return true;
  };
  ASSERT_TRUE(cluster.run());
  EXPECT_TRUE(cluster.mistakes.all().empty());
  EXPECT_EQ(cluster.events("ok").size(), cluster.events("invoke").size());
}

TEST(MaelstromReplies, ALateReplyIsTracedUnderItsOwnOperation) {
  const test::TemporaryFolder folder;
  Cluster cluster(test_of(Workload::unique_ids, 1, 0, 0), folder.path() / "trace.jsonl");
  cluster.test.scenario = scenario_of(cluster.test, kSecond, {{0, 1, "generate", {}}, {0, 1, "generate", {}}});
  cluster.misbehave = [&](const Request& request) {
    cluster.send(request, cluster.serve(request), cluster.requests.size() == 1 ? 6 * kSecond : 2 * kSecond);
    return true;
  };
  ASSERT_TRUE(cluster.run() && cluster.journal.finish());
  EXPECT_TRUE(cluster.mistakes.all().empty());
  EXPECT_EQ(cluster.events("ok").at(0).rest, "1");
  std::vector<std::string> traced;
  std::ifstream trace(folder.path() / "trace.jsonl");
  for (std::string line; std::getline(trace, line);) {
    const Request event{.body = line};
    if (event.field("session") == "1") traced.push_back(event.field("event") + event.field("request") + event.field("status"));
  }
  EXPECT_EQ(traced, (std::vector<std::string>{R"("invoked"0)", R"("asked"0)", R"("completed"0"unknown")", R"("invoked"1)", R"("asked"1)",
                                              R"("answered"0)", R"("answered"1)", R"("completed"1"ok")"}));
}

TEST(MaelstromReplies, ATypeThatANodeNeverAnswersIsNamed) {
  Cluster cluster(test_of(Workload::broadcast, 2, 0, 0));
  cluster.misbehave = [](const Request& request) { return request.node == 1 && request.type == "read"; };
  ASSERT_TRUE(cluster.run());
  ASSERT_EQ(cluster.mistakes.all().size(), 1U);
  EXPECT_EQ(cluster.mistakes.all().front().sentence(),
            "n1 never replied to requests of type read (sent 2 times), although it replied to requests of type topology; "
            "expected a reply or an error for each request. "
            "Does the node handle that message type?");
}

TEST(MaelstromReplies, ATopologyThatIsNotAcknowledgedEndsTheRun) {
  for (const bool silent : {true, false}) {
    Cluster cluster(test_of(Workload::broadcast, 2, 5, kSecond));
    cluster.misbehave = [&](const Request& request) {
      if (request.node == 1 && !silent) cluster.send(request, request.reply(R"("type":"error","code":10)"));
      return request.node == 1;
    };
    EXPECT_FALSE(cluster.run());
    ASSERT_EQ(cluster.mistakes.all().size(), 1U);
    const Mistake& mistake = cluster.mistakes.all().front();
    EXPECT_EQ(mistake.weight, Mistake::Weight::crash);
    EXPECT_EQ(mistake.line != 0, !silent);
    EXPECT_TRUE(mistake.text.starts_with(silent ? "did not answer topology within 5 s" : "did not acknowledge topology")) << mistake.text;
  }
}

}  // namespace
}  // namespace clio::maelstrom::fake
