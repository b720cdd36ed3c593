// A history that could not have violated a model does not pass: neither whole, nor in shards, nor joined, nor watched.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "checker/models/needs.hpp"
#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

class Untested : public testing::Test {
 protected:
  /// A history that makes these operations a dozen times, one after the other. `#` stands for the number of the round.
  std::string rounds(const std::vector<std::string>& operations, const std::string& name = "h.jsonl", int count = 12) const {
    std::string text = "{\"clio\":1}\n";
    int time = 0;
    for (int round = 1; round <= count; ++round) {
      for (std::string line : operations) {
        for (std::size_t at = line.find('#'); at != std::string::npos; at = line.find('#')) line.replace(at, 1, std::to_string(round));
        time += 2;
        const std::string response = !line.contains("unknown") ? ",\"return\":" + std::to_string(time + 1) : "";
        text += "{" + line + ",\"call\":" + std::to_string(time) + response + "}\n";
      }
    }
    return folder_.write(name, text);
  }

  static void expect_refusal(const Need& need, std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"check", "--json"});
    const test::Said said = test::run_clio(arguments);
    EXPECT_EQ(said.status, 2) << said.text;
    EXPECT_NE(said.text.find("is not tested, because " + std::string(need.lack)), std::string::npos) << said.text;
    arguments.emplace_back("--allow-untested");
    EXPECT_EQ(test::run_clio(arguments).status, 0) << need.code;
  }
  static int status(const std::string& model, const std::string& file) { return test::run_clio({"check", "-m", model, file}).status; }

  static constexpr const char* kWrite = R"("process":0,"op":"write","key":"x","value":#)";
  static constexpr const char* kFailedWrite = R"("process":0,"op":"write","key":"x","value":#,"status":"fail")";
  static constexpr const char* kRead = R"("process":1,"op":"read","key":"x","value":#)";
  static constexpr const char* kReadOfNothing = R"("process":1,"op":"read","key":"x","value":null)";
  static constexpr const char* kLostRead = R"("process":"r#","op":"read","key":"x","status":"unknown")";
  test::TemporaryFolder folder_;
};

TEST_F(Untested, EveryModelNeedsUpdatesThatAnswersShow) {
  EXPECT_EQ(status("linearizable", rounds({kWrite, kRead})), 0);
  EXPECT_EQ(status("linearizable", rounds({})), 2);
  EXPECT_EQ(status("linearizable", folder_.write("empty.jsonl", "")), 2);
  expect_refusal(needs::kAnswer, {"-m", "linearizable", rounds({kWrite, kLostRead})});
  expect_refusal(needs::kUpdate, {"-m", "linearizable", rounds({kFailedWrite, kReadOfNothing})});
  expect_refusal(needs::kAnswer, {"-m", "linearizable", rounds({kFailedWrite})});
  expect_refusal(needs::kSeenUpdate, {"-m", "sequential", rounds({kWrite, kReadOfNothing})});
}

TEST_F(Untested, AConflictThatWasPreventedIsATest) {
  const auto history = [&](int other_process, int other_call) {
    std::string text;
    for (int round = 0; round < 4; ++round) {
      const std::string a = "a" + std::to_string(round), b = "b" + std::to_string(round);
      const auto taking = [&](int process, const std::string& key, int call, const char* status) {
        const nlohmann::json steps{{{"op", "read"}, {"key", a}, {"value", nullptr}},
                                   {{"op", "read"}, {"key", b}, {"value", nullptr}},
                                   {{"op", "write"}, {"key", key}, {"value", 1}}};
        text +=
            nlohmann::json{{"process", process}, {"txn", steps}, {"call", call}, {"return", call + 5}, {"status", status}}.dump() + "\n";
      };
      taking(0, a, 100 * round, "ok");
      taking(other_process, b, 100 * round + other_call, "fail");
    }
    return folder_.write("h.jsonl", text);
  };
  EXPECT_EQ(status("serializable", history(1, 1)), 0);
  expect_refusal(needs::kSeenUpdate, {"-m", "serializable", history(1, 50)});
}

TEST_F(Untested, SomeModelsNeedMore) {
  expect_refusal(needs::kOwnRead, {"-m", "read-your-writes", rounds({kWrite, kRead})});
  expect_refusal(needs::kSecondRead, {"-m", "monotonic-reads", rounds({kWrite, R"("process":"r#","op":"read","key":"x","value":#)"})});
  expect_refusal(needs::kLateRead, {"-m", "bounded-staleness", "--staleness", "1000", rounds({kWrite, kRead})});
  const char* const aborted =
      R"("process":2,"status":"fail","txn":[{"op":"write","key":"a","value":#},{"op":"write","key":"b","value":#}])";
  expect_refusal(needs::kTransaction, {"-m", "serializable", rounds({kWrite, kRead, aborted})});
}

TEST_F(Untested, ALockNeedsTwoWhoAskForIt) {
  const auto taken_by = [&](const std::string& process) {
    const std::string who = "\"process\":" + process;
    return rounds({who + R"(,"op":"acquire","key":"l")", who + R"(,"op":"release","key":"l")"});
  };
  expect_refusal(needs::kContention, {"-m", "linearizable", "--object", "mutex", taken_by("0")});
  EXPECT_EQ(test::run_clio({"check", "-m", "linearizable", "--object", "mutex", taken_by("#")}).status, 0);
}

TEST_F(Untested, FewAnswersAmongManyFailuresGetAWarning) {
  std::vector<std::string> operations(20, R"("process":2,"op":"read","key":"x","status":"fail")");
  operations.insert(operations.end(), {kWrite, kRead});
  const test::Said said = test::run_clio({"check", "--json", "-m", "linearizable", rounds(operations, "h.jsonl", 1)});
  EXPECT_EQ(said.status, 0);
  EXPECT_NE(said.text.find("\"unanswered\""), std::string::npos) << said.text;
}

TEST_F(Untested, AViolationCountsAllTheSame) { EXPECT_EQ(status("linearizable", rounds({kWrite, kReadOfNothing})), 1); }

TEST_F(Untested, ALogWithoutAResultNeverPasses) {
  for (const std::string& file : {rounds({kWrite, kLostRead}, "short.jsonl", 2), rounds({kWrite}, "one.jsonl", 1), rounds({kWrite})}) {
    expect_refusal(needs::kAnswer, {"-m", "linearizable", file});
    expect_refusal(needs::kAnswer, {file});
    EXPECT_EQ(test::run_clio({"elle-cli", "--model", "cas-register", file}).status, 3);
    EXPECT_EQ(test::run_clio({"elle-cli", "--model", "cas-register", "--allow-untested", file}).status, 0);
  }
  const std::string recording = folder_.write("h.rec", R"({"clio_recording":1}
{"invoke":0,"process":0,"key":"x","time":0,"op":"write","value":1}
{"complete":0,"time":1,"status":"ok"}
)");
  EXPECT_EQ(test::run_clio({"watch", "--idle", "0", recording}).status, 3);
  EXPECT_EQ(test::run_clio({"watch", "--idle", "0", "--allow-untested", recording}).status, 0);
}

TEST_F(Untested, AnExerciseNeedsNoResult) {
  const std::string exercise = folder_.write("writes.history", "P1: W(x)1\nP2:       W(x)2\n");
  EXPECT_EQ(status("linearizable", exercise), 0);
  EXPECT_EQ(test::run_clio({"check", exercise}).status, 0);
}

TEST_F(Untested, JoinedFilesCountTogether) {
  const std::string writes = rounds({kWrite}, "writes.jsonl");
  expect_refusal(needs::kAnswer, {"-m", "sequential", "--join", "--join-times", "none", writes, rounds({kLostRead})});
  EXPECT_EQ(test::run_clio({"check", "-m", "sequential", "--join", "--join-times", "none", writes, rounds({kRead})}).status, 0);
}

TEST_F(Untested, ShardsCountTogether) {
  const auto merged = [&](const std::string& file) {
    std::vector<std::string> merge{"check", "--merge"};
    for (const std::string share : {"1", "2"})
      merge.push_back(folder_.write(share + ".json", test::run_clio({"check", "-m", "linearizable", "--shard", share + "/2", file}).text));
    return test::run_clio(merge).status;
  };
  EXPECT_EQ(merged(rounds({kWrite, kRead})), 0) << "one of the shards has no operation";
  EXPECT_EQ(merged(rounds({kWrite, kLostRead})), 2);
}

TEST_F(Untested, WatchSaysUnknown) {
  const auto watched = [&](const std::string& outcome, const std::string& value) {
    std::string text = "{\"clio_recording\":1}\n";
    for (int id = 0; id < 24; ++id) {
      const bool writes = id % 2 == 0;
      const std::string invoked = "{\"invoke\":" + std::to_string(id) + R"(,"process":0,"key":"x","time":)" + std::to_string(2 * id);
      const std::string ended = "{\"complete\":" + std::to_string(id) + ",\"time\":" + std::to_string(2 * id + 1);
      text += invoked + (writes ? R"(,"op":"write","value":1})" : R"(,"op":"read"})") + "\n";
      text += ended + (writes ? ",\"status\":\"" + outcome + "\"}" : R"(,"status":"ok","value":)" + value + "}") + "\n";
    }
    return test::run_clio({"watch", "--idle", "0", folder_.write("h.rec", text)}).status;
  };
  EXPECT_EQ(watched("ok", "1"), 0);
  EXPECT_EQ(watched("fail", "null"), 3);
}

TEST_F(Untested, FinalReadsOfAScriptCoverOnlyTheKeysThatTheyName) {
  const std::string puts = R"({"clio":1,"object":"sorted-map"}
{"process":0,"op":"put","key":"a","value":1,"call":0,"return":1}
{"process":0,"op":"put","key":"b","value":2,"call":2,"return":3}
{"process":1,"op":"get","key":"a","result":1,"call":10,"return":11,"final":true}
)";
  EXPECT_EQ(status("eventual", folder_.write("h.jsonl", puts)), 2);
  for (const std::string read : {R"("op":"get","key":"b","result":2)", R"("op":"scan","result":[["a",1],["b",2]])"})
    EXPECT_EQ(status("eventual", folder_.write("h.jsonl", puts + R"({"process":1,"call":12,"return":13,"final":true,)" + read + "}\n")), 0);
}

}  // namespace
}  // namespace clio
