// Causes are told as far as node and version prove them, and no further.

#include "checker/explain/cause.hpp"

#include <gtest/gtest.h>

#include "checker/history/parts.hpp"
#include "tests/adapters/native_text.hpp"
#include "tests/checker/evidence/brute.hpp"

namespace clio::test {
namespace {

struct Where {
  const char* node = nullptr;
  std::optional<std::int64_t> version = std::nullopt;
};

/// W(x)1 at t=0..10, W(x)2 at 20..120, R(x)1 at 200..210, with who answered the second write and the read.
Counterexample stale_read(Where write, Where read) {
  HistoryBuilder builder;
  builder.set_timed(true);
  const auto add = [&](Kind kind, int process, int value, Time call, Time response, Where where) {
    Operation op{.kind = kind, .process = builder.process(process), .key = builder.key("x"), .value = builder.value(value), .call = call, .response = response};
    if (where.node != nullptr) op.node = builder.node(where.node);
    op.version = where.version;
    builder.add(op);
  };
  add(Kind::write, 1, 1, 0, 10, {});
  add(Kind::write, 1, 2, 20, 120, write);
  add(Kind::read, 2, 1, 200, 210, read);
  const auto built = std::move(builder).build();
  return explained(*built, kLinearizable);
}

TEST(Causes, NameTheReplicaThatWasBehind) {
  EXPECT_EQ(stale_read({"n1", 7}, {"n3", 3}).cause, "n3 was behind (version 3 instead of 7).");
  EXPECT_EQ(stale_read({"n1", 7}, {"n1", 3}).cause, "n1 had gone back from version 7 to 3.");
}

/// Explained by hand, so that the story is known: the last two operations are shown, and the last is blamed.
std::optional<std::string> cause_in(const std::string& lines, const std::string& explanation = {}, Anomaly anomaly = Anomaly::stale_read) {
  const History history = native(lines);
  const OpId last = id_at<OpId>(history.size() - 1);
  return cause_of(history, {.anomaly = anomaly, .explanation = explanation, .operations = all_operations(history), .blamed = last,
                            .shown = {id_at<OpId>(history.size() - 2), last}});
}

TEST(Causes, SayWhoAnsweredWithoutVersionsUnlessTheExplanationDoes) {
  const std::string lines = R"({"process":1,"op":"write","key":"x","value":2,"call":0,"return":1,"node":"n1"}
{"process":2,"op":"read","key":"x","value":null,"call":2,"return":3,"node":"n3"})";
  EXPECT_EQ(cause_in(lines), "the write of 2 went to n1, and the read to n3.");
  EXPECT_EQ(cause_in(lines, "P2 found no value at n3, after n1 had acknowledged 2."), std::nullopt);
}

TEST(Causes, AreAboutTheStoryOfALargeCounterexampleOfAnyObject) {
  for (const auto& [object, update, answer] : {std::tuple{"counter", "add", "0"}, {"set", "add", "[]"}, {"list", "append", "[]"}}) {
    std::string lines = R"({"clio":1,"object":")" + std::string(object) + "\"}\n";
    for (int i = 1; i <= 100; ++i) {
      const std::string n = std::to_string(i);
      lines += R"({"process":1,"op":")" + std::string(update) + R"(","key":"x","node":"n0","value":)" + n + R"(,"version":)" + n + "}\n";
    }
    lines += R"({"process":1,"op":"read","key":"x","node":"n1","version":99,"value":)" + std::string(answer) + "}\n";
    EXPECT_EQ(cause_in(lines), "n1 was one version behind (99 instead of 100).") << object;
    EXPECT_EQ(cause_in(lines, {}, Anomaly::duplicate_elements), std::nullopt) << "lag doubles nothing";
  }
}

TEST(Causes, AreNotInvented) {
  EXPECT_EQ(stale_read({}, {}).cause, std::nullopt) << "nobody is named";
  EXPECT_EQ(stale_read({"n1"}, {}).cause, std::nullopt) << "the reader's replica is not named";
  EXPECT_EQ(stale_read({"n1"}, {"n1"}).cause, std::nullopt) << "the same replica, and no versions";
  EXPECT_EQ(stale_read({"n1", 7}, {"n3", 7}).cause, std::nullopt) << "the replica was not behind";
}

/// n0 acknowledges W(x)1 as version 1, `writers` acknowledge writes of y with `versions`, and a final read at n1 finds nothing in x.
std::optional<std::string> cause_of_lost_write(const std::vector<const char*>& writers, const std::vector<std::int64_t>& versions) {
  HistoryBuilder builder;
  builder.set_timed(true);
  Time now = 0;
  const auto add = [&](Kind kind, const char* key, ValueId value, const char* node, std::int64_t version) {
    now += 10;
    builder.add({.kind = kind, .process = builder.process(1), .key = builder.key(key), .value = value, .call = now, .response = now + 5,
                 .node = builder.node(node), .version = version, .final = kind == Kind::read});
  };
  add(Kind::write, "x", builder.value(1), "n0", 1);
  for (std::size_t i = 0; i < writers.size(); ++i) add(Kind::write, "y", builder.value(static_cast<std::int64_t>(i)), writers[i], versions[i]);
  add(Kind::read, "x", kNull, "n1", versions.back());
  const auto built = std::move(builder).build();
  return explained(*built, kLinearizable).cause;
}

TEST(Causes, NameAFailoverWhereAnotherNodeHandsOutTheVersionAgain) {
  EXPECT_EQ(cause_of_lost_write({"n1", "n1"}, {1, 2}), "a failover lost the write of 1: n1 took over from n0 and reused version 1.");
}

TEST(Causes, NameNoFailoverWithoutProof) {
  EXPECT_EQ(cause_of_lost_write({"n1", "n1"}, {2, 3}), std::nullopt) << "n1 went on from the write";
  EXPECT_EQ(cause_of_lost_write({"n1", "n0", "n1", "n0"}, {1, 2, 2, 3}), std::nullopt) << "all nodes take writes";
  EXPECT_EQ(cause_of_lost_write({"n1", "n1", "n1"}, {1, 5, 2}), std::nullopt) << "versions do not count the store's writes";
}

TEST(Causes, NameNoFailoverIfTheWriteIsStillThere) {
  const History history = native(R"({"process":0,"op":"write","key":"x","value":1,"call":0,"return":1,"node":"n0","version":1}
{"process":1,"op":"write","key":"y","value":7,"call":2,"return":3,"node":"n1","version":1}
{"process":1,"op":"read","key":"x","value":null,"call":4,"return":5,"node":"n1","version":1}
{"process":1,"op":"read","key":"x","value":1,"call":6,"return":7,"node":"n1","version":2})");
  EXPECT_EQ(explained(history, kLinearizable).cause, std::nullopt);
}

TEST(Causes, AreOnlyAboutTheOperationsOfTheStory) {
  const History history = native(R"({"process":0,"op":"write","value":1,"call":0,"return":1,"node":"n1"}
{"process":0,"op":"write","value":2,"call":2,"return":9,"node":"n1"}
{"process":1,"op":"read","value":2,"call":3,"return":4,"node":"n2"}
{"process":2,"op":"read","value":1,"call":5,"return":6,"node":"n5"})");
  const std::vector<OpId> all = all_operations(history);
  EXPECT_EQ(cause_of(history, {.anomaly = Anomaly::stale_read, .operations = all, .blamed = all.back(), .shown = all}), std::nullopt)
      << "the read at n2 is not the blamed one";
  EXPECT_EQ(cause_in(R"({"process":0,"op":"write","key":"x","value":1,"call":0,"return":1,"node":"n1","version":5}
{"process":0,"op":"write","key":"y","value":1,"call":2,"return":3}
{"process":1,"op":"read","key":"x","value":null,"call":4,"return":5,"node":"n2","version":1})"), std::nullopt) << "the write of x is not shown";
}

TEST(Causes, TellOfAReadThatWentBack) {
  HistoryBuilder builder;
  const auto add = [&](Kind kind, int process, int value, const char* node, std::optional<std::int64_t> version) {
    builder.add({.kind = kind, .process = builder.process(process), .key = builder.key("x"), .value = builder.value(value), .node = builder.node(node), .version = version});
  };
  add(Kind::write, 1, 1, "n1", std::nullopt);
  add(Kind::write, 1, 2, "n1", std::nullopt);
  add(Kind::read, 2, 2, "n2", 2);
  add(Kind::read, 2, 1, "n3", 1);
  const auto built = std::move(builder).build();
  EXPECT_EQ(explained(*built, kSequential).cause, "n3 was one version behind (1 instead of 2).");
}

}  // namespace
}  // namespace clio::test
