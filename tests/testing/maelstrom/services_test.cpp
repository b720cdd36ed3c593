#include "src/testing/maelstrom/services.hpp"

#include <gtest/gtest.h>

#include <set>

#include "src/testing/maelstrom/fields.hpp"
#include "src/testing/maelstrom/json_equality.hpp"
#include "tests/testing/maelstrom/fake_runtime.hpp"

namespace clio::maelstrom {
namespace {

/// Two nodes that ask the services, one request at a time.
class ServiceUsers {
 public:
  explicit ServiceUsers(std::uint64_t seed = 1) : test_{.bin = "node", .nodes = {"n0", "n1"}, .seed = seed} {
    for (Address node = 0; node < 2; ++node) {
      network_.listen(node, [this](const Message& message) {
        answer_ = message.body;
        return true;
      });
    }
  }

  /// The body of the answer; empty if there is none.
  std::string send(Address node, std::string_view service, const std::string& body) {
    answer_.clear();
    network_.send(
        {.from = node, .to = *network_.find(service), .type = Fields::of(body)->string("type").value_or(""), .body = body, .line = 3});
    runtime_.run_for(kMillisecond);
    return answer_;
  }
  std::string ask(Address node, std::string_view service, const std::string& type, const std::string& members) {
    return send(node, service, R"({"msg_id":7,"type":")" + type + "\"," + members + "}");
  }
  void write(Address node, std::string_view service, int key, int value) {
    ask(node, service, "write", R"("key":)" + std::to_string(key) + R"(,"value":)" + std::to_string(value));
  }
  /// -1 if the key does not exist.
  std::int64_t read(Address node, std::string_view service, int key) {
    const std::string body = ask(node, service, "read", R"("key":)" + std::to_string(key));
    return Fields::of(body)->integer("value").value_or(-1);
  }

  [[nodiscard]] const std::vector<Mistake>& mistakes() const { return mistakes_.all(); }
  [[nodiscard]] std::vector<std::string> hints() const { return services_->hints(); }

 private:
  Test test_;
  FakeRuntime runtime_;
  Journal journal_{runtime_, {}};
  Network network_{runtime_, test_, journal_, {}};
  Mistakes mistakes_;
  std::unique_ptr<Services> services_ = Services::start(runtime_, test_, network_, mistakes_);
  std::string answer_;
};

constexpr std::string_view kNoSuchKeyAnswer = R"({"type":"error","code":20,"text":"key does not exist","in_reply_to":7})";
constexpr std::string_view kCasOkAnswer = R"({"type":"cas_ok","in_reply_to":7})";

TEST(MaelstromServices, CompareJsonAsClojureDoes) {
  EXPECT_TRUE(equal_json(R"({"a": [1, {}], "b": "\u00e9"})", R"({"b":0,"b":"é","a":[1,{}]})"));
  EXPECT_TRUE(equal_json("1.50", "15e-1"));
  EXPECT_TRUE(equal_json("[-0, -0.0]", "[0,0.0]"));
  std::set<std::string> different;
  const std::vector<std::string_view> values = {"1",
                                                "1.0",
                                                R"("1")",
                                                "[1]",
                                                "[[1]]",
                                                "[1,2]",
                                                "[2,1]",
                                                "[12]",
                                                "null",
                                                "false",
                                                "true",
                                                "[]",
                                                "{}",
                                                R"({"a":null})",
                                                R"(["a",null])",
                                                "1e999",
                                                "-1e999",
                                                "123456789012345678901234567890",
                                                "123456789012345678901234567891"};
  for (const std::string_view value : values) different.insert(canonical_json(value));
  EXPECT_EQ(different.size(), values.size());
}

TEST(MaelstromServices, LinKvReadsWritesAndCompares) {
  ServiceUsers users;
  EXPECT_EQ(users.ask(0, "lin-kv", "read", R"("key":1)"), kNoSuchKeyAnswer);
  EXPECT_EQ(users.ask(0, "lin-kv", "cas", R"("key":1,"from":1,"to":2,"create_if_not_exists":false)"), kNoSuchKeyAnswer);
  EXPECT_EQ(users.ask(0, "lin-kv", "write", R"("key":1,"value":{"a":1,"b":2})"), R"({"type":"write_ok","in_reply_to":7})");
  EXPECT_EQ(users.ask(1, "lin-kv", "read", R"("key":"1")"), kNoSuchKeyAnswer);
  EXPECT_EQ(users.ask(1, "lin-kv", "cas", R"("key":1,"from":{"b":2,"a":1},"to":"x")"), kCasOkAnswer);
  EXPECT_EQ(users.ask(0, "lin-kv", "cas", R"("key":1,"from":3,"to":4,"create_if_not_exists":true)"),
            R"({"type":"error","code":22,"text":"current value \"x\" is not 3","in_reply_to":7})");
  EXPECT_EQ(users.ask(0, "lin-kv", "read", R"("key":1)"), R"({"type":"read_ok","value":"x","in_reply_to":7})");
  EXPECT_EQ(users.ask(0, "lin-kv", "cas", R"("key":2,"to":null,"create_if_not_exists":true)"), kCasOkAnswer);
  EXPECT_EQ(users.ask(0, "lin-kv", "cas", R"("key":2,"to":5)"), kCasOkAnswer) << "a missing `from` is null";
  EXPECT_EQ(users.read(0, "seq-kv", 2), -1) << "the stores are apart";
  EXPECT_TRUE(users.mistakes().empty());
}

TEST(MaelstromServices, LinTsoCountsFromZero) {
  ServiceUsers users;
  EXPECT_EQ(users.send(0, "lin-tso", R"({"type":"ts","msg_id":1})"), R"({"type":"ts_ok","ts":0,"in_reply_to":1})");
  EXPECT_EQ(users.send(1, "lin-tso", R"({"type":"ts"})"), R"({"type":"ts_ok","ts":1,"in_reply_to":null})");
}

TEST(MaelstromServices, SeqKvAnswersFromAnyOfTheLast32StatesAndNeverGoesBack) {
  std::set<std::int64_t> first_reads;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    ServiceUsers users(seed);
    for (int value = 1; value <= 100; ++value) users.write(0, "seq-kv", 0, value);
    EXPECT_EQ(users.read(0, "seq-kv", 0), 100) << "a node sees its own write";
    std::int64_t seen = users.read(1, "seq-kv", 0);
    first_reads.insert(seen);
    for (int i = 0; i < 30; ++i) {
      const std::int64_t before = std::exchange(seen, users.read(1, "seq-kv", 0));
      EXPECT_GE(seen, before);
    }
    EXPECT_EQ(seen, 100);
  }
  EXPECT_EQ(*first_reads.begin(), 69);
  EXPECT_EQ(*first_reads.rbegin(), 100);
}

TEST(MaelstromServices, SeqKvAllowsTheHistoryOfMaelstromsDocumentation) {
  std::set<std::int64_t> reads;
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    ServiceUsers users(seed);
    users.write(0, "seq-kv", 0, 1);
    if (users.ask(1, "seq-kv", "cas", R"("key":0,"from":1,"to":2)") != kCasOkAnswer) continue;
    users.write(0, "seq-kv", 0, 1);
    users.write(1, "seq-kv", 1, 0);
    reads.insert(users.read(1, "seq-kv", 0));
  }
  EXPECT_EQ(reads, (std::set<std::int64_t>{1, 2})) << "the second write of 1 may happen in the past";
}

TEST(MaelstromServices, SeqKvIsFreshAfterANewWriteAndLosesNoCas) {
  ServiceUsers users;
  users.write(0, "seq-kv", 0, 0);
  int successes = 0;
  for (int i = 0; i < 300; ++i) {
    const Address node = static_cast<Address>(i / 5 % 2);
    const std::int64_t seen = users.read(node, "seq-kv", 0);
    const std::string step = R"("key":0,"from":)" + std::to_string(seen) + R"(,"to":)" + std::to_string(seen + 1);
    if (users.ask(node, "seq-kv", "cas", step) == kCasOkAnswer) ++successes;
  }
  EXPECT_LT(successes, 300);
  users.write(0, "seq-kv", 1, 1);
  EXPECT_EQ(users.read(0, "seq-kv", 0), successes);
}

TEST(MaelstromServices, SeqKvExplainsItsLastOldAnswer) {
  ServiceUsers users;
  for (int value = 1; value <= 20; ++value) users.write(0, "seq-kv", 4, value);
  EXPECT_EQ(users.read(1, "seq-kv", 5), -1);
  EXPECT_TRUE(users.hints().empty()) << "an old state that gives the newest answer is no surprise";
  for (int value = 21; value <= 40; ++value) users.write(0, "seq-kv", 4, value);
  const std::int64_t old = users.read(1, "seq-kv", 4);
  ASSERT_LT(old, 40);
  ASSERT_EQ(users.hints().size(), 1U);
  const std::string hint = users.hints().front();
  EXPECT_TRUE(hint.starts_with("seq-kv served 1 of 42 requests from a stale state. The last was n1's read of key 4 at 0.041 s: it found " +
                               std::to_string(old) + ", but the newest value was 40. Sequential consistency allows stale reads of any age"))
      << hint;
}

TEST(MaelstromServices, SeqKvDrawsTheSameWithoutARequestForAnotherKey) {
  const auto reads = [](std::uint64_t seed, int others) {
    ServiceUsers users(seed);
    for (int i = 0; i < others; ++i) users.read(1, "seq-kv", 1);
    for (int value = 1; value <= 20; ++value) users.write(0, "seq-kv", 0, value);
    return users.read(1, "seq-kv", 0);
  };
  for (std::uint64_t seed = 1; seed <= 5; ++seed) EXPECT_EQ(reads(seed, 0), reads(seed, 3));
}

TEST(MaelstromServices, LwwKvMissesOwnWritesAndLosesSomeButConverges) {
  std::set<std::int64_t> at_once, in_the_end;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    ServiceUsers users(seed);
    for (int value = 1; value <= 3; ++value) users.write(0, "lww-kv", 0, value);
    at_once.insert(users.read(0, "lww-kv", 0));
    for (int i = 0; i < 50; ++i) users.read(0, "lww-kv", 0);
    const std::int64_t last = users.read(0, "lww-kv", 0);
    for (int i = 0; i < 10; ++i) EXPECT_EQ(users.read(1, "lww-kv", 0), last);
    in_the_end.insert(last);
  }
  EXPECT_EQ(at_once, (std::set<std::int64_t>{-1, 1, 2, 3}));
  EXPECT_EQ(in_the_end, (std::set<std::int64_t>{2, 3}));
  EXPECT_EQ(ServiceUsers().ask(0, "lww-kv", "cas", R"("key":0,"from":0,"to":1,"create_if_not_exists":true)"), kCasOkAnswer);
}

TEST(MaelstromServices, WarnOfRequestsThatAreSlips) {
  const auto warning = [](std::string_view service, const std::string& body) {
    ServiceUsers users;
    std::string answered = users.send(1, service, body).empty() ? "" : "answered; ";
    if (users.mistakes().empty()) return answered;
    EXPECT_EQ(users.mistakes().front().weight, Mistake::Weight::warning);
    const std::string sentence = users.mistakes().front().sentence();
    EXPECT_TRUE(sentence.ends_with("\n  " + body));
    return answered + sentence.substr(0, sentence.find('\n'));
  };
  const std::string sent = "n1, in line 3 of its output, sent ";
  EXPECT_EQ(warning("seq-kv", R"({"type":"get"})"),
            sent + R"(seq-kv a message of type "get", which gets no reply. That service accepts "read", "write" and "cas".)");
  EXPECT_EQ(warning("lin-tso", "{}"), sent + R"(lin-tso a message without a type, which gets no reply. That service accepts only "ts".)");
  EXPECT_EQ(warning("lin-kv", R"({"type":"write","Key":1,"value":2})"),
            "answered; " + sent + R"(lin-kv a write without "key". The service treats the missing key as null.)");
  EXPECT_EQ(warning("lin-kv", R"({"type":"cas","key":1,"from":2})"),
            "answered; " + sent + R"(lin-kv a cas without "to". The service treats the missing field as null.)");
  EXPECT_TRUE(warning("lww-kv", R"({"type":"read","key":1})").starts_with("answered; " + sent + R"(lww-kv a read without "msg_id".)"));
  EXPECT_EQ(warning("lin-kv", R"({"type":"write","key":1,"value":2})"), "answered; ") << "a node need not wait for its write";
}

}  // namespace
}  // namespace clio::maelstrom
