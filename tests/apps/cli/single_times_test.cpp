// Logs with one time for each request.
#include <gtest/gtest.h>

#include <string>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

class SingleTimes : public testing::Test {
 protected:
  /// The second read is stale if the write had returned at 100. Nothing bounds its return if it was called then.
  static constexpr const char* kStaleIfResponses = "a,put,x,1,100\nb,get,x,,400\nb,get,x,,1400\n";
  /// The write had returned by 200. Nothing bounds the call of the read if it returned at 400.
  static constexpr const char* kStaleIfCalls = "a,put,x,1,100\na,get,x,1,200\nb,get,x,,400\n";
  static constexpr const char* kStale = "a,put,x,1,100\na,get,x,1,200\nb,get,x,,300\nb,get,x,,400\n";
  static constexpr const char* kCorrect = "a,put,x,1,100\na,get,x,1,200\nb,get,x,1,300\n";

  [[nodiscard]] std::string log(const std::string& rows, const std::string& name = "h.csv") const {
    return folder_.write(name, "client,op,key,value,ts\n" + rows);
  }
  [[nodiscard]] int status(const std::string& rows, const std::string& columns) const {
    return test::run_clio({"check", "-m", "linearizable", "--columns", columns, log(rows)}).status;
  }

  test::TemporaryFolder folder_;
};

TEST_F(SingleTimes, ClioAsksIfTheVerdictDependsOnWhatTheTimeIs) {
  for (const char* rows : {kStaleIfResponses, kStaleIfCalls}) {
    const test::Said said = test::run_clio({"check", log(rows)});
    EXPECT_EQ(said.status, 2);
    EXPECT_TRUE(said.text.contains("--columns return=ts") && said.text.contains("--columns call=ts")) << said.text;
    EXPECT_EQ(status(rows, "return=ts"), rows == kStaleIfResponses ? 1 : 0);
    EXPECT_EQ(status(rows, "call=ts"), rows == kStaleIfCalls ? 1 : 0);
    EXPECT_EQ(test::run_clio({"check", "-m", "sequential", log(rows)}).status, 0);
  }
}

TEST_F(SingleTimes, AVerdictThatHoldsForBothMeaningsNeedsNoQuestion) {
  EXPECT_EQ(test::run_clio({"check", "-m", "linearizable", log(kStale)}).status, 1);
  const test::Said said = test::run_clio({"check", "-m", "linearizable", log(kCorrect)});
  EXPECT_EQ(said.status, 0);
  EXPECT_TRUE(said.text.contains("each request has only one time")) << said.text;
  EXPECT_FALSE(said.text.contains("coarse")) << said.text;
}

TEST_F(SingleTimes, AColumnNamedStartHasTheCalls) {
  const std::string rows = kStaleIfCalls;
  EXPECT_EQ(test::run_clio({"check", "-m", "linearizable", folder_.write("s.csv", "client,op,key,value,start\n" + rows)}).status, 1);
  const test::Said unmapped =
      test::run_clio({"check", "-m", "linearizable", folder_.write("u.csv", "client,op,key,value,start,zurueck\na,put,x,1,1,2\n")});
  EXPECT_EQ(unmapped.status, 2);
  EXPECT_TRUE(unmapped.text.contains("call=start,return=COLUMN")) << unmapped.text;
}

TEST_F(SingleTimes, AColumnNamedEndMayHaveTheResponses) {
  const std::string file = folder_.write("e.csv", std::string("client,op,key,value,end\n") + kStaleIfResponses);
  EXPECT_TRUE(test::run_clio({"check", file}).text.contains("--columns return=end"));
  EXPECT_EQ(test::run_clio({"check", "-m", "linearizable", "--columns", "return=end", file}).status, 1);
}

TEST_F(SingleTimes, TheStalenessBoundUsesTheTimes) {
  const auto with_bound = [&](const char* bound) {
    const std::string file = log("a,put,x,1,100\na,get,x,1,200\nb,get,x,,1000\nb,get,x,,1100\n");
    return test::run_clio({"check", "--allow-untested", "-m", "bounded-staleness", "--staleness", bound, file}).status;
  };
  EXPECT_EQ(with_bound("50"), 1);
  EXPECT_EQ(with_bound("950"), 0);
}

TEST_F(SingleTimes, ATransactionIsBoundedAsAWhole) {
  const std::string rows = "a,1,put,x,1,1\na,1,put,y,1,2\nb,2,get,x,,5\nb,3,get,y,,6\nb,3,get,x,,7\n";
  const std::string file = folder_.write("t.csv", "client,txn,op,key,value,ts\n" + rows);
  EXPECT_EQ(test::run_clio({"check", "-m", "strict-serializable", "--columns", "return=ts,commits=included", file}).status, 1);
  EXPECT_EQ(test::run_clio({"check", "-m", "strict-serializable", "--columns", "call=ts,commits=included", file}).status, 0);
}

TEST_F(SingleTimes, JoinedFilesAreBoundedTogether) {
  const std::string writer = log("a,put,x,1,100\na,get,x,1,500\n", "a.csv");
  const auto joined = [&](const std::string& rows) {
    return test::run_clio({"check", "-m", "linearizable", "--join", "--columns", "return=ts", writer, log(rows, "b.csv")}).status;
  };
  EXPECT_EQ(joined("b,get,x,,400\n"), 0) << "the read may have begun before the write";
  EXPECT_EQ(joined("b,get,x,,300\nb,get,x,,400\n"), 1);
}

TEST_F(SingleTimes, ACertificateNeedsTheMeaningOfTheTime) {
  const std::string file = log(kStale), certificate = folder_.write("h.cert", "");
  EXPECT_EQ(test::run_clio({"check", "-m", "linearizable", "--certificate", certificate, file}).status, 2);
  EXPECT_EQ(test::run_clio({"check", "-m", "linearizable", "--certificate", certificate, "--columns", "return=ts", file}).status, 1);
  EXPECT_EQ(test::run_clio({"verify", "--columns", "return=ts", certificate, file}).status, 0);
}

TEST_F(SingleTimes, ACertificateThatIgnoresTheTimesStillVerifies) {
  const std::string file = folder_.write("s.csv", std::string("client,op,key,value,start\n") + kCorrect),
                    certificate = folder_.write("h.cert", "");
  ASSERT_EQ(test::run_clio({"check", "-m", "sequential", "--certificate", certificate, "--columns", "ignore=start", file}).status, 0);
  const test::Said said = test::run_clio({"verify", certificate, file});
  EXPECT_EQ(said.status, 0);
  EXPECT_TRUE(said.text.contains("ignores the log's times")) << said.text;
}

TEST_F(SingleTimes, TheHeadlineSaysThatRealTimeWasNotChecked) {
  for (const std::string& file : {log(kCorrect), folder_.write("n.csv", "client,op,key,value\na,put,x,1\nb,get,x,\n")}) {
    const test::Said said = test::run_clio({"check", file});
    EXPECT_EQ(said.status, 0);
    EXPECT_FALSE(said.text.contains("models hold")) << said.text;
    EXPECT_TRUE(said.text.contains("reads may be stale")) << said.text;
  }
}

}  // namespace
}  // namespace clio
