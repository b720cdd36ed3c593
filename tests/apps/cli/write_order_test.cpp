// A pass must not silently contradict the versions or the times of a log's writes.
#include <gtest/gtest.h>

#include <format>
#include <random>
#include <string>
#include <vector>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

class WriteOrder : public testing::Test {
 protected:
  static constexpr const char* kVersioned = "client,op,key,value,start,end,version\n";
  static constexpr const char* kUnversioned = "client,op,key,value,start,end\n";
  static constexpr const char* kOwnWriteMissed = "importer,put,x,1,0,1,7\nann,put,x,2,10,11,8\nann,get,x,1,12,13,7\n";

  [[nodiscard]] test::Said checked(const std::string& text, std::vector<std::string> options) const {
    options.insert(options.begin(), {"check", "--allow-untested"});
    options.push_back(folder_.write(text.starts_with('{') ? "h.jsonl" : "h.csv", text));
    return test::run_clio(options);
  }
  [[nodiscard]] bool asks(const std::string& rows, const std::string& model) const {
    return checked(kVersioned + rows, {"-m", model}).text.contains("depends on the versions");
  }
  [[nodiscard]] bool has_note(const std::string& rows, const std::string& model) const {
    const test::Said said = checked(kUnversioned + rows, {"-m", model});
    EXPECT_EQ(said.status, 0) << said.text;
    return said.text.contains("only if two writes are reversed");
  }

  test::TemporaryFolder folder_;
};

TEST_F(WriteOrder, ClioAsksWhetherToTrustVersionsThatContradictAPass) {
  const std::string native = R"({"clio":1}
{"process":0,"op":"write","key":"x","value":1,"version":7}
{"process":1,"op":"write","key":"x","value":2,"version":8}
{"process":1,"op":"read","key":"x","value":1})";
  const std::string renamed = "client,op,key,value,start,end,revision\n";
  for (const std::string& log : {kVersioned + std::string(kOwnWriteMissed), renamed + kOwnWriteMissed, native}) {
    const test::Said said = checked(log, {"-m", "read-your-writes"});
    EXPECT_EQ(said.status, 2);
    EXPECT_TRUE(said.text.contains("--version-order") && said.text.contains("--columns ignore=version")) << said.text;
    EXPECT_EQ(checked(log, {}).status, 2);
    EXPECT_EQ(checked(log, {"-m", "read-your-writes", "--version-order"}).status, 1);
    EXPECT_EQ(checked(log, {"-m", "read-your-writes", "--columns", "ignore=version"}).status, 0);
  }
}

TEST_F(WriteOrder, OnlyTheVersionsOfUpdatesWithoutTiesCount) {
  EXPECT_FALSE(asks(kOwnWriteMissed, "linearizable")) << "it is violated anyway";
  EXPECT_FALSE(asks(kOwnWriteMissed, "monotonic-reads"));
  EXPECT_FALSE(asks(kOwnWriteMissed + std::string("bob,put,x,3,20,21,8\n"), "read-your-writes"));
  EXPECT_TRUE(asks(kOwnWriteMissed + std::string("bob,put,y,3,20,21,9\nbob,put,y,4,22,23,9\n"), "read-your-writes"));
  EXPECT_FALSE(asks("a,put,x,1,0,1,7\na,put,x,2,2,3,8\nb,get,x,1,4,5,9\n", "sequential"));
}

TEST_F(WriteOrder, ARecordingIsNotQuestioned) {
  const std::string recording = R"({"clio":1,"about":"clio record --seed 1","clock":{"uncertainty":0}}
{"process":0,"op":"write","key":"x","value":1,"call":0,"return":1,"version":7}
{"process":1,"op":"write","key":"x","value":2,"call":10,"return":11,"version":8}
{"process":1,"op":"read","key":"x","value":1,"call":12,"return":13})";
  EXPECT_EQ(checked(recording, {"-m", "read-your-writes"}).status, 0);
}

/// The versions are those of a single primary, and a read returns any of its key's values so far.
TEST_F(WriteOrder, ClioAsksExactlyIfTheVersionsChangeTheVerdict) {
  std::mt19937 random(1);
  int questions = 0;
  for (int round = 0; round < 60; ++round) {
    std::string rows;
    std::vector<std::vector<std::string>> values(2, {""});
    for (unsigned i = 1; i <= 8; ++i) {
      const auto key = random() % 2, process = random() % 3;
      const bool writes = random() % 2 == 0;
      if (writes) values[key].push_back(std::to_string(round % 3 == 0 ? i % 3 : i));
      const std::string value = writes ? values[key].back() : values[key][(values[key].size() * (4 + random() % 4)) / 8];
      rows += std::format("p{},{},k{},{},{},{},{}\n", process, writes ? "put" : "get", key, value, 10 * i, 10 * i + 1,
                          writes ? std::to_string(i) : "");
    }
    for (const char* model : {"sequential", "read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"}) {
      const test::Said by_values = checked(kVersioned + rows, {"-m", model, "--no-explain", "--columns", "ignore=version"});
      const bool differs = by_values.status != checked(kVersioned + rows, {"-m", model, "--no-explain", "--version-order"}).status;
      EXPECT_EQ(asks(rows, model), differs) << model << "\n" << rows;
      EXPECT_EQ(by_values.text.contains("two writes are reversed"), differs) << model << "\n" << rows << by_values.text;
      questions += differs ? 1 : 0;
    }
  }
  EXPECT_GT(questions, 5);
}

TEST_F(WriteOrder, VersionsCanContradictLinearizability) {
  EXPECT_TRUE(asks("a,put,x,1,0,1,8\nb,put,x,2,2,3,7\n", "linearizable"));
  EXPECT_TRUE(asks("a,put,x,1,0,5,7\nb,put,x,2,0,5,8\nc,get,x,1,6,7,\n", "linearizable"));
  EXPECT_FALSE(asks("a,put,x,1,0,5,7\nb,put,x,2,0,5,8\nc,get,x,1,5,7,\n", "linearizable"));
}

TEST_F(WriteOrder, AModelWithoutAWriteOrderGetsAdviceThatWorks) {
  const std::string log = kVersioned + std::string(kOwnWriteMissed);
  const test::Said said = checked(log, {"-m", "causal"});
  EXPECT_TRUE(said.text.contains("-m causal-convergent --version-order")) << said.text;
  EXPECT_EQ(checked(log, {"-m", "causal", "-m", "causal-convergent", "--version-order"}).status, 1);
}

TEST_F(WriteOrder, APassThatNeedsReversedWritesHasANote) {
  const std::string missed = "importer,put,x,1,0,1\nann,put,x,2,10,11\nann,get,x,1,12,13\n";
  const std::string went_back = "a,put,x,1,0,1\nb,put,x,2,2,3\nc,get,x,2,4,5\nc,get,x,1,6,7\n";
  std::string long_tail;
  for (int i = 100; i < 700; ++i) long_tail += std::format("z,put,z,{},{},{}\n", i, 2 * i, 2 * i + 1);
  for (const std::string& tail : {std::string(), long_tail}) {
    for (const char* model : {"read-your-writes", "causal", "sequential"}) EXPECT_TRUE(has_note(missed + tail, model)) << model;
    EXPECT_FALSE(has_note(missed + tail, "monotonic-reads"));
    EXPECT_TRUE(has_note(went_back + tail, "monotonic-reads"));
    EXPECT_FALSE(has_note(went_back + tail, "read-your-writes"));
    EXPECT_FALSE(has_note("importer,put,x,1,0,10\nann,put,x,2,10,11\nann,get,x,1,12,13\n" + tail, "sequential")) << "they overlap";
  }
  EXPECT_TRUE(has_note("i,put,x,1,0,1\na,put,x,2,2,3\na,put,y,1,4,5\nb,get,y,1,6,7\nb,get,x,1,8,9\n", "monotonic-writes"));
  EXPECT_TRUE(checked(kUnversioned + missed, {}).text.contains("some only if two writes are reversed"));
  const std::string json = checked(kUnversioned + missed, {"--json", "-m", "read-your-writes"}).text;
  EXPECT_TRUE(json.contains(R"("reversed_writes":true)") && json.contains("needs-reversed-writes")) << json;
}

}  // namespace
}  // namespace clio
