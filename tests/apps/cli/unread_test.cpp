// Nothing that a file says is ignored in silence, and no hint or story says more than the file does.
#include <gtest/gtest.h>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

class Unread : public testing::Test {
 protected:
  int check(const std::string& name, const std::string& text, std::vector<std::string> options) {
    options.insert(options.begin(), "check");
    options.push_back(folder_.write(name, text));
    return run(options);
  }
  int run(const std::vector<std::string>& arguments) {
    const test::Said said = test::run_clio(arguments);
    text_.clear();
    for (const char letter : said.text) {  // paragraphs are wrapped
      const bool is_blank = letter == ' ' || letter == '\n';
      if (!is_blank || !text_.ends_with(' ')) text_ += is_blank ? ' ' : letter;
    }
    return said.status;
  }
  [[nodiscard]] testing::AssertionResult says(std::string_view words) const {
    return text_.contains(words) ? testing::AssertionSuccess() : testing::AssertionFailure() << text_;
  }

  test::TemporaryFolder folder_;
  std::string text_;
};

TEST_F(Unread, AnArgumentThatTheScriptNeverReadsKeepsAViolationOpen) {
  const auto history = [](const std::string& of_put, const std::string& of_scan) {
    return R"({"process":1,"op":"put","key":"a","value":4,"call":0,"return":1)" + of_put + "}\n" +
           R"({"process":2,"op":"scan","result":[],"call":4,"return":5)" + of_scan + "}\n";
  };
  const std::vector<std::string> options{"-m", "linearizable", "--object", "sorted-map"};
  EXPECT_EQ(check("h.jsonl", history("", R"(,"starting":"b")"), options), 2);
  EXPECT_TRUE(says("never reads the field \"starting\" of the operation 'scan'"));
  EXPECT_EQ(check("h.jsonl", history(R"(,"span":7)", R"(,"span":8)"), options), 1);
  EXPECT_TRUE(says("never reads the field \"span\""));
}

TEST_F(Unread, BoundsThatTheScriptNeverReadsKeepASuccessOpen) {
  EXPECT_EQ(check("h.jsonl",
                  R"({"process":1,"op":"put","key":9,"value":"i","call":0,"return":1})"
                  "\n"
                  R"({"process":2,"op":"scan","end_key":5,"result":[[9,"i"]],"call":4,"return":5})",
                  {"-m", "linearizable", "--object", "sorted-map"}),
            2);
  EXPECT_TRUE(says("never reads the field \"end_key\" of the operation 'scan'"));
}

TEST_F(Unread, AnAddThatAnswersItsOwnAmountIsNamed) {
  EXPECT_EQ(check("h.csv", "process,op,value,result\na,add,2,2\na,add,2,2\na,read,,4\n", {"-m", "sequential"}), 2);
  EXPECT_TRUE(says("If each is the new sum, add --object tally"));
}

TEST_F(Unread, ABoundIsReadAlthoughItLooksLikeTheRowsNumber) {
  const std::string log = "session,op,key,id,value\nA,write,1,,10\nA,write,5,,20\nA,scan,,3,\"[[5,20]]\"\n";
  EXPECT_EQ(check("h.csv", log, {"-m", "sequential", "--columns", "from=id"}), 0) << text_;
}

TEST_F(Unread, ALogOfEmptyScansCanBeJoined) {
  EXPECT_EQ(run({"check", "--join", "--join-times", "shared", "-m", "linearizable",
                 folder_.write("w.csv", "process,op,key,value,call,return\nw,write,7,1,100,200\n"),
                 folder_.write("r.csv", "process,op,from,to,result,call,return\nr,scan,1,9,[],300,400\n")}),
            1)
      << text_;
}

TEST_F(Unread, AWatchSaysThatNothingWasAnswered) {
  const std::string recording = R"({"clio_recording":1}
{"invoke":0,"process":0,"op":"read","key":"x","time":1}
{"complete":0,"status":"fail","time":2}
)";
  EXPECT_EQ(run({"watch", "--idle", "0", folder_.write("r.rec", recording)}), 3);
  EXPECT_TRUE(says("no result was checked"));
}

TEST_F(Unread, AnAnswerOfAnUpdateIsNamed) {
  EXPECT_EQ(check("h.edn",
                  "{:process 0 :type :invoke :f :add :value 2}\n{:process 0 :type :ok :f :add :value 2 :output 9}\n"
                  "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 2}\n",
                  {"-m", "linearizable"}),
            2);
  EXPECT_TRUE(says(":output, were ignored"));
}

TEST_F(Unread, RowsWithoutBracketsAreNoTransactions) {
  EXPECT_EQ(check("h.history", "T1: R(x)- W(y)1\nT2: R(y)- W(x)1\n", {"-m", "serializable"}), 0);
  EXPECT_TRUE(says("as its own transaction"));
}

TEST_F(Unread, JoinedFilesMustSpellANumberAlike) {
  std::vector<std::string> arguments{"check",
                                     "--join",
                                     "-m",
                                     "sequential",
                                     folder_.write("a.csv", "process,op,key,value\na,write,x,1.10\n"),
                                     folder_.write("b.csv", "process,op,key,value\nb,read,x,1.1\n")};
  EXPECT_EQ(run(arguments), 2);
  EXPECT_TRUE(says("found 1.10 in"));
  arguments.insert(arguments.end(), {"--columns", "loose=value"});
  EXPECT_EQ(run(arguments), 0) << text_;
}

TEST_F(Unread, AStoryTellsWhatLinksItsMisses) {
  EXPECT_EQ(check("h.history", "# untimed\nA: [R(x)- W(y)1]\nB: [W(x)2]\nC: [R(y)- R(x)2]\n", {"-m", "serializable"}), 1);
  EXPECT_TRUE(says(", though C"));
}

TEST_F(Unread, AReadOfNothingFoundNoEarlierData) {
  EXPECT_EQ(check("h.history", "# initial: x=3\nP1: R(x)null R(y)null\n", {"-m", "sequential"}), 1);
  EXPECT_FALSE(says("outside this run") || says("--initial null"));
}

TEST_F(Unread, StatementsInJsonMayHaveTheNativeNames) {
  const auto row = [](int process, const std::string& rest) {
    return R"({"process":)" + std::to_string(process) + R"(,"txn":1,)" + rest + "}\n";
  };
  const std::string read = R"("op":"read","key":"x","value":null)";
  const std::string log =
      row(0, read) + row(1, read) + row(0, R"("op":"write","key":"x","value":1)") + row(1, R"("op":"write","key":"x","value":2)");
  EXPECT_EQ(check("h.jsonl", log, {"-m", "serializable"}), 1) << text_;
}

TEST_F(Unread, ElleInsertsAndDeletes) {
  const auto transaction = [](const std::string& steps) {
    return "{:process 0 :type :invoke :f :txn :value " + steps + "}\n{:process 0 :type :ok :f :txn :value " + steps + "}\n";
  };
  const std::string before = transaction("[[:insert 1 5]]") + transaction("[[:delete 1]]");
  EXPECT_EQ(check("h.edn", before + transaction("[[:r 1 nil]]"), {"-m", "serializable"}), 0) << text_;
  EXPECT_EQ(check("h.edn", before + transaction("[[:r 1 5]]"), {"-m", "serializable"}), 1) << text_;
}

TEST_F(Unread, ATableAsInitialValueNeedsAnObject) {
  const std::vector<std::string> options{"-m", "linearizable", "--initial", R"({"0":5,"1":5})"};
  EXPECT_EQ(check("h.edn",
                  "{:process 0 :type :invoke :f :transfer :value {:from 0 :to 1 :amount 2}}\n"
                  "{:process 0 :type :ok :f :transfer :value {:from 0 :to 1 :amount 2}}\n"
                  "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value {0 3, 1 7}}\n",
                  options),
            0)
      << text_;
  EXPECT_EQ(check("h.history", "P1: W(x)1 R(x)1\n", options), 2);
  EXPECT_TRUE(says("only as the state of a user-defined object"));
}

TEST_F(Unread, JepsensLogsMayBeginLateOrHaveNoOperations) {
  std::string log = "INFO jepsen.core: Running test:\n{:nodes\n {\"n1\" \"n1:7000\"}}\n";
  for (int i = 0; i < 200; ++i) log += "INFO my.db: waiting for the server\n";
  log += "INFO jepsen.util: 0\t:invoke\t:read\tnil\nINFO jepsen.util: 0\t:ok\t:read\t4\n";
  EXPECT_EQ(check("jepsen.log", log, {"-m", "linearizable"}), 1) << text_;
  folder_.write("run/history.edn", "{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value nil}\n");
  folder_.write("run/results.edn", "{:valid? true}\n");
  folder_.write("run/nemesis.txt", ":nemesis\t:info\t:start\tnil\n");
  EXPECT_EQ(run({"check", "-m", "linearizable", (folder_.path() / "run").string()}), 0) << text_;
}

}  // namespace
}  // namespace clio
