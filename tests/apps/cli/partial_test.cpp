// --partial, --complete, and the question about a value that no line wrote.
#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <vector>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

class PartialLog : public testing::Test {
 protected:
  int run(const std::vector<std::string>& arguments) {
    const test::Said said = test::run_clio(arguments);
    said_ = said.text;
    return said.status;
  }
  int check(const std::string& model, const std::string& rows, std::vector<std::string> options = {}) {
    log_ = folder_.write("log.csv", rows.starts_with("client,") ? rows : "client,op,key,value,start,end\n" + rows);
    options.insert(options.begin(), {"check", "-m", model, log_});
    return run(options);
  }
  [[nodiscard]] testing::AssertionResult said(const std::string& phrase) const {
    std::string words;
    for (const char c : said_) {
      const bool is_space = c == ' ' || c == '\n';
      if (!is_space || !words.ends_with(' ')) words += is_space ? ' ' : c;
    }
    return (words.contains(phrase) ? testing::AssertionSuccess() : testing::AssertionFailure()) << said_;
  }

  test::TemporaryFolder folder_;
  std::string log_, said_;
  const std::string window_ = "a,read,x,3,100,101\nb,write,x,4,110,111\na,read,x,4,120,121\n";
  const std::string stale_ = window_ + "c,read,x,3,130,131\n";
};

TEST_F(PartialLog, GetsAQuestionInsteadOfAnAccusation) {
  EXPECT_EQ(check("sequential", window_), 2);
  for (const char* phrase : {"log.csv:2: found a read of 3", "--initial 3", "--partial start", "--partial writes", "--complete"})
    EXPECT_TRUE(said(phrase));
  EXPECT_EQ(check("sequential", window_, {"--initial", "3"}), 0);
  EXPECT_EQ(check("sequential", window_, {"--partial", "start"}), 0);
  EXPECT_TRUE(said("3 operations, 2 processes") && said("assumed 1 write"));
  EXPECT_EQ(check("sequential", window_, {"--partial", "writes"}), 0);
  EXPECT_TRUE(said("no missing update deletes a key or repeats"));
  EXPECT_EQ(check("sequential", window_, {"--complete"}), 1);
  EXPECT_EQ(check("sequential", window_ + "a,read,y,8,130,131\n"), 2);
  EXPECT_FALSE(said("--initial"));
}

TEST_F(PartialLog, IsAccusedOfWhatMissingWritesCannotExplain) {
  EXPECT_EQ(check("monotonic-reads,read-your-writes", window_ + "a,read,x,3,130,131\n"), 1);
  EXPECT_TRUE(said("monotonic-reads is violated") && said("depends on whether writes are missing"));
  EXPECT_FALSE(said("thin-air"));
  EXPECT_EQ(check("linearizable", "client,op,key,value,status,start,end\na,write,x,1,fail,0,1\nb,read,x,1,ok,2,3\n"), 1);
}

TEST_F(PartialLog, ThatATestWroteIsComplete) {
  const std::string read = R"({"process":0,"op":"read","key":"x","value":3})";
  EXPECT_EQ(run({"check", "-m", "sequential", folder_.write("h.jsonl", read)}), 1);
  EXPECT_EQ(run({"check", "-m", "sequential", folder_.write("p.jsonl", "{\"clio\":1,\"partial\":\"writes\"}\n" + read)}), 0) << said_;
}

TEST_F(PartialLog, ShowsAStaleReadOnlyIfItsStartIsAllThatIsMissing) {
  EXPECT_EQ(check("linearizable", "b,write,x,2,100,101\nb,write,x,4,110,111\nc,read,x,3,130,131\n", {"--partial", "writes"}), 0);
  EXPECT_EQ(check("linearizable", "b,write,x,2,100,101\nb,write,x,4,110,111\nc,read,x,3,130,131\n", {"--partial", "start", "--proof"}), 1);
  EXPECT_FALSE(said("line 0"));
  EXPECT_FALSE(said("op 3"));
}

TEST_F(PartialLog, WithRepeatedValuesIsNeverSatisfiedIfAnyLineMayBeMissing) {
  const std::string flags = "a,write,x,1,100,101\na,write,x,0,110,111\na,write,x,1,120,121\nb,read,x,0,130,131\n";
  EXPECT_EQ(check("linearizable", flags, {"--partial", "writes"}), 3);
  EXPECT_TRUE(said("has repeated values or deletes"));
  EXPECT_EQ(check("linearizable", flags, {"--partial", "start"}), 1);
  EXPECT_EQ(check("read-your-writes", flags + "a,read,x,0,140,141\n", {"--partial", "start"}), 3);
}

TEST_F(PartialLog, OfOnlyReadsOrVersionsIsJudgedByTheVersions) {
  const std::string names = "client,op,key,value,revision,start,end\n", rising = names + "p,get,k,on,10,0,1\np,get,k,off,17,2,3\n";
  EXPECT_EQ(check("monotonic-reads", rising + "p,get,k,on,19,4,5\n", {"--version-order"}), 0) << said_;
  EXPECT_EQ(check("monotonic-reads", rising + "p,get,k,on,10,4,5\n", {"--version-order"}), 1) << said_;
  const std::string bare = "client,op,key,revision,start,end\np,get,k,31,0,1\np,get,k,32,2,3\n";
  EXPECT_EQ(check("monotonic-reads", bare, {"--version-order"}), 0) << said_;
  EXPECT_EQ(check("monotonic-reads", bare + "p,get,k,31,4,5\n", {"--version-order"}), 1) << said_;
  EXPECT_EQ(check("monotonic-reads", "client,op,key,revision,start,end\np,get,k,32,0,1\np,get,k,31,2,3\n",
                  {"--version-order", "--columns", "value=revision"}),
            1)
      << said_;
}

TEST_F(PartialLog, KeepsItsDeclarationWhenItIsConverted) {
  ASSERT_EQ(check("sequential", window_), 2);
  const std::string native = (folder_.path() / "out.jsonl").string();
  EXPECT_EQ(run({"convert", log_, native}), 2);
  EXPECT_TRUE(said("--partial start"));
  EXPECT_EQ(run({"convert", "--partial", "start", log_, (folder_.path() / "out.csv").string()}), 2);
  EXPECT_EQ(run({"convert", "--partial", "start", log_, native}), 0) << said_;
  EXPECT_EQ(run({"check", "-m", "sequential", native}), 0) << said_;
  EXPECT_TRUE(said("3 operations"));
}

TEST_F(PartialLog, GetsACertificateAndAListOfAnomalies) {
  const std::string certificate = (folder_.path() / "c.cert").string(), list = (folder_.path() / "list.csv").string();
  for (const std::string& rows : {window_, stale_}) {
    EXPECT_EQ(check("linearizable", rows, {"--partial", "start", "--certificate", certificate}), rows == stale_ ? 1 : 0) << said_;
    EXPECT_EQ(run({"verify", certificate, log_}), 0) << said_;
    EXPECT_EQ(run({"verify", "--partial", "start", certificate, log_}), 0) << said_;
    EXPECT_TRUE(said("under --partial start"));
  }
  EXPECT_EQ(check("linearizable", stale_, {"--partial", "start", "--anomalies", list}), 1);
  std::ifstream rows(list);
  std::string names, row;
  EXPECT_TRUE(std::getline(rows, names) && std::getline(rows, row) && row.contains(R"(,"c",)") && !std::getline(rows, row));
}

TEST_F(PartialLog, ThatIsJoinedGivesAnAssumedWriteNoPlace) {
  const std::string other = folder_.write("other.csv", "client,op,key,value,start,end\nc,read,x,3,130,131\n");
  EXPECT_EQ(check("linearizable", "b,write,x,2,100,101\nb,write,x,4,110,111\n", {"--partial", "start", "--proof", "--join", other}), 1);
  EXPECT_TRUE(said("other.csv:2") && said("assumed"));
  EXPECT_FALSE(said("operation 3"));
}

TEST_F(PartialLog, GetsTheQuestionWhenItIsDrawn) {
  ASSERT_EQ(check("sequential", window_), 2);
  EXPECT_EQ(run({"draw", "-m", "sequential", log_}), 2);
  EXPECT_TRUE(said("--partial start"));
}

TEST_F(PartialLog, MayLackTheWinnerOfACompareAndSet) {
  const std::string race = "client,op,key,expected,value,success,start,end\na,cas,x,5,6,false,0,1\na,read,x,,6,,2,3\n";
  EXPECT_EQ(check("linearizable", race), 2);
  EXPECT_EQ(check("linearizable", race, {"--partial", "writes"}), 0) << said_;
}

TEST_F(PartialLog, MayLackDeletesAndRepeatsIfItShowsOthers) {
  const std::string doubt = "a,read,z,9,0,1\n", deletes = "b,write,y,5,0,1\nb,delete,y,,2,3\n";
  const std::string vanished = "c,write,x,1,0,1\nc,read,x,,2,3\n", returned = "c,write,x,on,0,1\nc,write,x,off,2,3\nc,read,x,on,4,5\n";
  EXPECT_EQ(check("linearizable", doubt + vanished), 1);
  EXPECT_EQ(check("linearizable", doubt + vanished + deletes), 2);
  EXPECT_EQ(check("linearizable", doubt + returned), 1);
  EXPECT_EQ(check("linearizable", doubt + returned + "b,write,y,on,0,1\nb,write,y,on,2,3\n"), 2);
}

TEST_F(PartialLog, WithVersionsMayHaveDeletesWithoutThem) {
  const std::string first = "client,op,key,value,version,start,end\np,read,x,a,3,0,1\n";
  EXPECT_EQ(check("linearizable", first + "q,delete,x,,,10,11\np,read,x,a,7,20,21\n", {"--version-order", "--partial", "writes"}), 0)
      << said_;
  EXPECT_EQ(check("linearizable", first + "p,read,x,,0,2,3\n", {"--version-order"}), 0) << said_;
}

TEST_F(PartialLog, OfAProbeLeadsToItsVersions) {
  const std::string probe = "client,op,key,value,revision,start,end\np,get,k,blue,32,0,1\np,get,k,red,31,2,3\n";
  for (const std::vector<std::string>& options : {std::vector<std::string>{}, {"--partial", "writes"}, {"--partial", "start"}}) {
    EXPECT_EQ(check("monotonic-reads", probe, options), 2);
    EXPECT_TRUE(said("--version-order"));
  }
  EXPECT_EQ(check("monotonic-reads", "client,op,key,revision,start,end\np,get,k,32,0,1\n"), 2);
  EXPECT_TRUE(said("--version-order"));
}

TEST_F(PartialLog, IsMeasuredWithoutItsAssumedWrites) {
  ASSERT_EQ(check("sequential", window_), 2);
  EXPECT_EQ(run({"stats", "--json", "--partial", "start", log_}), 0);
  EXPECT_TRUE(said(R"("operations":3,"processes":2)") && said(R"("assumed_writes":1)"));
  EXPECT_EQ(run({"stats", log_}), 0);
  EXPECT_TRUE(said("declare the gap with --partial"));
}

TEST_F(PartialLog, OfAProbeShowsAKeyThatVanishesAndReturnsUnchanged) {
  const std::string vanishes = "client,op,key,value,version,start,end\np,read,x,a,1,0,1\np,read,x,,0,2,3\n";
  EXPECT_EQ(check("linearizable", vanishes + "p,read,x,a,1,4,5\n", {"--version-order"}), 1) << said_;
  EXPECT_EQ(check("linearizable", vanishes + "p,read,x,a,3,4,5\n", {"--version-order"}), 0) << said_;
  EXPECT_TRUE(said("1 other operation not checked"));
  EXPECT_EQ(check("linearizable", "p,read,x,up,0,1\np,read,x,down,2,3\np,read,x,up,4,5\n"), 2);
}

TEST_F(PartialLog, MayLackTheLineThatSharesAVersion) {
  const std::string rows =
      "client,op,key,value,version,start,end\na,write,x,1,1,0,1\na,delete,x,,2,2,3\nc,delete,x,,3,10,11\nb,read,x,,2,20,21\n";
  EXPECT_EQ(check("linearizable", rows, {"--version-order", "--partial", "writes"}), 0) << said_;
}

TEST_F(PartialLog, BlamesNoFailedWriteThatCameAfterTheRead) {
  EXPECT_EQ(
      check("linearizable", "client,op,key,value,status,start,end\nb,read,x,5,ok,0,1\na,write,x,5,fail,10,11\n", {"--partial", "start"}),
      0);
}

TEST_F(PartialLog, WithoutValuesMayHaveMissingKeysAndTimeoutsButNoPositions) {
  const std::string first = "client,op,key,version,status,start,end\nb,read,x,0,ok,0,1\na,write,x,1,ok,2,3\n";
  EXPECT_EQ(check("linearizable", first + "a,delete,x,2,ok,4,5\nb,read,x,0,ok,6,7\n", {"--version-order"}), 0) << said_;
  const std::string timeout = first + "a,write,x,,timeout,4,5\nb,read,x,2,ok,6,7\n";
  EXPECT_EQ(check("linearizable", timeout, {"--version-order", "--complete"}), 2) << said_;
  EXPECT_EQ(check("linearizable", timeout, {"--version-order", "--partial", "writes"}), 0) << said_;
  const std::string by_key = first + "c,write,y,1,ok,2,3\na,write,x,,timeout,4,5\nb,read,x,2,ok,6,7\n";
  EXPECT_EQ(check("linearizable", by_key, {"--version-order", "--complete"}), 2) << said_;
  EXPECT_EQ(check("linearizable", first + "a,write,y,2,ok,4,5\nb,read,x,2,ok,6,7\n", {"--version-order", "--partial", "writes"}), 2);
  EXPECT_TRUE(said("replica's position"));
}

TEST_F(PartialLog, GetsTheQuestionIfOnlyACompareAndSetShowsTheMissingWrite) {
  const std::string names = "client,op,key,expected,value,success,start,end,status\n";
  for (const char* rows :
       {"a,cas,x,1,2,,0,,timeout\nb,read,x,,2,,5,6,ok\n", "a,cas,x,,2,false,0,1,ok\nb,write,y,,2,,2,3,ok\nb,read,y,,2,,5,6,ok\n"}) {
    EXPECT_EQ(check("linearizable", names + rows), 2) << said_;
    EXPECT_TRUE(said("log.csv:2: found a compare-and-set"));
    EXPECT_EQ(check("linearizable", names + rows, {"--partial", "start"}), 0) << said_;
    EXPECT_EQ(check("linearizable", names + rows, {"--complete"}), 1) << said_;
  }
}

TEST_F(PartialLog, DoesNotPassIfAClientReadsAnOlderVersionThanItWrote) {
  const std::string rows = "client,op,key,value,version,start,end\nann,write,y,a,1,0,1\nbob,write,x,new,8,10,11\nbob,read,x,old,7,20,21\n";
  EXPECT_EQ(check("read-your-writes", rows, {"--partial", "start"}), 2);
  EXPECT_TRUE(said("the verdict depends on the versions"));
  EXPECT_EQ(check("read-your-writes", rows, {"--partial", "start", "--version-order"}), 1);
  EXPECT_EQ(check("linearizable", rows, {"--partial", "start"}), 1) << "it is violated without the versions too";
}

TEST_F(PartialLog, OfAnotherObjectIsRefused) {
  EXPECT_EQ(check("linearizable", "a,enqueue,q,1,0,1\nb,dequeue,q,2,2,3\n", {"--partial", "writes"}), 2);
  EXPECT_TRUE(said("--partial cannot be applied: it supports only registers"));
}

TEST_F(PartialLog, IsNotNeededForASlice) {
  const std::string rows =
      "client,op,key,value,version,start,end\na,write,x,1,1,0,1\na,write,x,2,2,10,11\nb,read,x,2,2,20,21\nc,read,x,1,1,30,31\n";
  EXPECT_EQ(check("linearizable", rows, {"--from", "15", "--to", "25"}), 0) << said_;
  EXPECT_EQ(check("linearizable", rows, {"--process", "b", "--version-order"}), 0) << said_;
  EXPECT_EQ(check("linearizable", rows, {"--from", "25"}), 1) << said_;
}

}  // namespace
}  // namespace clio
