// How scans are read, written and refused.
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <utility>

#include "adapters/formats/native/native.hpp"
#include "adapters/lint.hpp"
#include "checker/check.hpp"
#include "checker/history/scan.hpp"
#include "tests/checker/scans/native_text.hpp"

namespace clio {
namespace {

std::string written(const History& history) {
  std::ostringstream out;
  EXPECT_TRUE(write_native(history, out).empty());
  return std::move(out).str();
}

const std::string kHeader = "{\"clio\":1}\n";
const std::string kWrite = R"({"process":0,"op":"write","key":"b","value":1})"
                           "\n";

TEST(ScanRequests, AreWrittenAsTheyWereRead) {
  const std::string text =
      kHeader + kWrite + R"({"process":1,"op":"scan","from":"a","to":"m","prefix":"b","limit":10,"where":[">",0],"value":[["b",1]]}
{"process":1,"op":"scan","status":"unknown"}
)";
  EXPECT_EQ(written(test::history_in(text)), text);
}

TEST(ScanRequests, AreTheSameInEveryNotation) {
  const std::string expected =
      kHeader +
      R"({"process":1,"txn":[{"op":"scan","from":"m","to":"n","value":[["m1",2]]},{"op":"write","key":"p1","value":1}],"call":0,"return":8}
)";
  for (
      const char* text :
      {R"({"process":1,"txn":[{"op":"scan","from":"m","to":"n","result":[["m1",2]]},{"op":"put","key":"p1","value":1}],"call":0,"return":8})",
       "process,txn,op,key,from,to,value,call,return\n1,t,scan,,m,n,\"[[\"\"m1\"\",2]]\",0,3\n1,t,write,p1,,,1,4,8\n",
       R"({"clio_recording":1}
{"invoke":0,"process":1,"txn":[{"op":"scan","from":"m","to":"n"},{"op":"write","key":"p1","value":1}],"time":0}
{"complete":0,"status":"ok","txn":[{"op":"scan","from":"m","to":"n","value":[["m1",2]]},{"op":"write","key":"p1","value":1}],"time":8})"}) {
    EXPECT_EQ(written(test::history_in(text)), expected) << text;
  }
}

TEST(ScanRequests, TakeTheWordsOfALogOfSql) {
  ReadOptions options;
  options.columns = {{"from", "start"}, {"to", "hi"}, {"read", "SELECT"}, {"write", "INSERT"}, {"begin", "BEGIN WORK"}};
  options.initial = Value::object({{"z", 9}});
  const auto loaded = load_bytes("log.csv", R"(session,op,key,start,hi,value
A,BEGIN WORK,,,,
A,SELECT,,a,m,[]
A,SELECT,z,,,9
A,INSERT,b,,,1
A,COMMIT,,,,
)",
                                 options);
  ASSERT_TRUE(loaded) << loaded.error().front().message;
  EXPECT_EQ(written(loaded->history), R"({"clio":1,"initial":{"z":9}}
{"process":"A","txn":[{"op":"scan","from":"a","to":"m","value":[]},{"op":"read","key":"z","value":9},{"op":"write","key":"b","value":1}]}
)");
  EXPECT_EQ(loaded->history.line(OpId{2}), 5U);
}

TEST(ScanRequests, TakeDigitsForStringsIfAsked) {
  const std::string text = "process,op,key,value,from,to\na,write,0a,1,,\na,write,10,2,,\na,scan,,\"[[\"\"0a\"\",1]]\",0a,20\n";
  EXPECT_NE(test::refusal_of(text), "");
  ReadOptions options;
  options.columns = {{"exact", "key"}};
  const auto loaded = load_bytes("log.csv", text, options);
  ASSERT_TRUE(loaded) << loaded.error().front().message;
  EXPECT_EQ(check(loaded->history, kSequential).answer, Answer::violated);
}

TEST(ScanRequests, AreTheSameInTheCallAndInTheAnswer) {
  const std::string of_events = test::refusal_of("process,type,op,from,value\n1,invoke,scan,,\n1,ok,scan,c,[]\n");
  EXPECT_NE(of_events.find("different range than the request"), std::string::npos) << of_events;
  const std::string of_recording = test::refusal_of(R"({"clio_recording":1}
{"invoke":0,"process":1,"txn":[{"op":"scan","from":"m"}],"time":0}
{"complete":0,"status":"ok","txn":[{"op":"scan","value":[]}],"time":8})");
  EXPECT_NE(of_recording.find("scans that differ from those of the invocation"), std::string::npos) << of_recording;
}

TEST(ScanRequests, AreNotPartOfOtherOperations) {
  const std::string refusal = test::refusal_of("process,op,key,to,value\n1,delete,a,m,\n1,scan,,m,[]\n");
  EXPECT_TRUE(refusal.starts_with("found a value in the column 'to' for a delete")) << refusal;
}

TEST(ScanRequests, GetAWarningOnlyIfNoneCanMatch) {
  const auto warnings = [](const std::string& request) {
    std::string rules;
    for (const LintFinding& finding : lint(test::history_in(R"({"clio":1,"clock":{"uncertainty":0}}
{"process":0,"op":"write","key":"a","value":1,"call":0,"return":9}
{"process":1,"op":"write","key":"b","value":2,"call":0,"return":9}
{"process":2,"op":"scan","value":[],"call":0,"return":9,)" + request +
                                                            "}")))
      rules += finding.rule;
    return rules;
  };
  EXPECT_EQ(warnings(R"("from":"a","to":"c")"), "");
  for (const char* request : {R"("from":"a","to":"a")", R"("prefix":"a%")", R"("where":["=","1"])"})
    EXPECT_EQ(warnings(request), "scans-match-nothing") << request;
}

TEST(ScanRequests, GetNoWarningAboutShadows) {
  const History history = test::history_in(R"({"process":0,"op":"write","key":"a","value":1,"call":0,"return":10}
{"process":0,"op":"write","key":"a","value":7,"call":20,"return":30}
{"process":1,"op":"scan","where":["<",5],"value":[],"call":35,"return":38}
{"process":0,"op":"write","key":"a","value":8,"call":40,"status":"unknown"}
{"process":1,"op":"scan","value":[["a",7]],"final":true,"call":50,"return":60})");
  for (const LintFinding& finding : lint(history)) ADD_FAILURE() << finding.message;
}

TEST(ScanRequests, StandAloneInARecording) {
  const History history = test::history_in(R"({"clio_recording":1}
{"invoke":0,"process":1,"op":"scan","prefix":"m","time":0}
{"complete":0,"status":"ok","value":[["m1",2]],"time":8})");
  EXPECT_EQ(written(history), kHeader + R"({"process":1,"op":"scan","prefix":"m","value":[["m1",2]],"call":0,"return":8})"
                                        "\n");
}

TEST(ScanRequests, ComeFromEllesPredicateReads) {
  const History history = test::history_in(R"({:process 0, :type :ok, :f :init, :value {1 4, 2 5}}
{:process 0, :type :ok, :f :txn, :value [[:delete 2] [:rp :true {1 4}] [:rp [:mod 2 1] {}]]})");
  EXPECT_EQ(written(history), R"({"clio":1,"initial":{"1":4,"2":5}}
{"process":0,"txn":[{"op":"delete","key":2},{"op":"scan","value":[[1,4]]},{"op":"scan","where":["mod",2,1],"value":[]}]}
)");
}

TEST(ScanRequests, TakeRowsAsObjectsOrAsAMap) {
  const std::string writes = R"({"process":1,"op":"write","key":9,"value":2}
{"process":1,"op":"write","key":10,"value":1}
)";
  const std::string scan = writes + R"({"process":1,"op":"scan","from":2,"limit":2,"descending":true,"value":)";
  const std::string expected = kHeader + scan + "[[10,1],[9,2]]}\n";
  for (const std::string rows : {"[[10,1],[9,2]]", R"([{"key":10,"value":1},{"v":2,"k":9}])", R"({"9":2,"10":1})"}) {
    EXPECT_EQ(written(test::history_in(kHeader + scan + rows + "}")), expected);
    EXPECT_EQ(written(test::history_in(writes + R"({"result":)" + rows + R"(,"process":1,"op":"scan","from":2,"limit":2,"reverse":true})")),
              expected);
  }
  EXPECT_EQ(written(test::history_in(R"(process,op,key,from,limit,descending,value
1,write,9,,,,2
1,write,10,,,,1
1,scan,,2,2,TRUE,"{""9"":2,""10"":1}")")),
            expected);
  EXPECT_TRUE(written(test::history_in(R"({"client":1,"op":"put","key":"2","value":1}
{"client":1,"op":"put","key":"f","value":2}
{"client":1,"op":"scan","result":{"2":1,"f":2}})"))
                  .ends_with(R"("value":[["2",1],["f",2]]})"
                             "\n"));
}

TEST(ScanRequests, AreRefusedWhereTheyAreWrongOrAmbiguous) {
  const std::pair<const char*, const char*> cases[] = {
      {R"("limit":2,"value":[["b",1],["a",1]])", "ascending order"},
      {R"("limit":2,"descending":true,"value":[["a",1],["b",1]])", "descending order"},
      {R"("descending":"yes","value":[])", "true or false"},
      {R"("value":[{"key":"b","value":1,"deleted":true}])", "expected a list of pairs"},
      {R"("value":[{"key":"b","version":1}])", "expected a list of pairs"},
      {R"("value":{"error":"timeout"})", "expected a list of pairs"},
      {R"("value":{"b":{"value":1}})", "expected a list of pairs"},
      {R"("limit":0,"value":[])", "a positive integer"},
      {R"("from":"m","to":"a","value":[])", "the lower key in \"from\""},
      {R"("to":"","value":[])", "non-empty string"},
      {R"("from":1,"value":[])", "but all keys are strings"},
      {R"("where":["mod",2,2],"value":[])", "a predicate on the value"},
      {R"("value":[["b",null]])", "a key whose value is null does not count as a row"},
      {R"("limit":2,"value":[[10,1],["b",1]])", "some keys are integers and others are strings"},
      {R"("value":["b"])", "expected a list of pairs"},
      {R"("value":null)", "expected a list of pairs"},
      {R"("from":"a")", "\"value\" of a scan is missing"},
      {R"("key":"a","value":[])", "expected from, to, prefix"},
      {R"("reverse":true,"value":[])", "found the field \"reverse\" in a scan"},
  };
  for (const auto& [members, message] : cases) {
    const std::string refusal = test::refusal_of(kHeader + kWrite + R"({"process":1,"op":"scan",)" + members + "}");
    EXPECT_NE(refusal.find(message), std::string::npos) << members << ": " << refusal;
  }
  EXPECT_NE(test::refusal_of(R"({"initial":0})"
                             "\n"
                             R"({"process":1,"op":"scan","value":[]})")
                .find("cannot give every key the initial value"),
            std::string::npos);
  EXPECT_NE(test::refusal_of("process,op,key,lo,value\n1,write,b,,1\n1,scan,,c,[]\n").find("for a scan in the column 'lo'"),
            std::string::npos);
}

TEST(ScanRequests, ViolateEveryModelIfNoStateGivesTheirAnswer) {
  const std::pair<const char*, const char*> cases[] = {
      {R"("from":"c","value":[["b",1]])", "key b, which is outside its range"},
      {R"("to":"b","value":[["b",1]])", "key b, which is outside its range"},
      {R"("prefix":"bb","limit":1,"value":[["b",1]])", "key b, which is outside its range"},
      {R"("where":["=",2],"value":[["b",1]])", "1 for key b, which does not match"},
      {R"("value":[["b",1],["b",1]])", "key b twice"},
      {R"("limit":3,"value":[["a",1],["b",1],["a",2]])", "key a twice"},
      {R"("limit":1,"value":[["a",1],["b",1]])", "2 rows, but its limit is 1"},
  };
  for (const auto& [members, story] : cases) {
    const History history = test::history_in(kHeader + kWrite + R"({"process":1,"op":"scan",)" + members + "}");
    static_cast<void>(lint(history));
    for (const Verdict& verdict : classify(history)) {
      ASSERT_TRUE(verdict.counterexample) << members << ": " << verdict.model->id;
      EXPECT_NE(verdict.counterexample->explanation.find(story), std::string::npos) << verdict.counterexample->explanation;
    }
  }
}

TEST(ScanRequests, AreRefusedByFormatsThatCannotHoldThem) {
  const History history = test::history_in(kHeader + kWrite + R"({"process":1,"op":"scan","value":[]})");
  for (const Format& format : formats()) {
    if (format.write == nullptr || format.id == "native") continue;
    std::ostringstream out;
    EXPECT_EQ(format.write(history, out, {.lossy = true}), std::vector<std::string>{"scans"}) << format.id;
    EXPECT_EQ(out.str(), "");
  }
}

TEST(ScannedKeys, AreOrderedByNumberOrByBytes) {
  const auto misses = [](const std::string& key, const std::string& range) {
    const History history = test::history_in(R"({"process":0,"op":"write","value":1,"key":)" + key + "}\n" +
                                             R"({"process":0,"op":"scan","value":[],)" + range + "}");
    return check(history, kSequential).answer == Answer::violated;
  };
  EXPECT_TRUE(misses("9", R"("from":2,"to":10)"));
  EXPECT_TRUE(misses("-3", R"("to":0)"));
  EXPECT_TRUE(misses("18446744073709551615", R"("from":5)"));
  EXPECT_FALSE(misses(R"("9")", R"("from":"1","to":"10")"));
  EXPECT_FALSE(misses(R"("B")", R"("from":"a")"));
  EXPECT_TRUE(misses(R"("é")", R"("from":"z")"));
}

TEST(ScanPredicates, CompareLargeIntegersWithFractionsExactly) {
  const auto holds = [](const Value& value, const char* test, double bound) {
    const Value where(Value::Array{Value(test), Value(bound)});
    return matches(&where, value);
  };
  EXPECT_TRUE(holds(Value(~std::uint64_t{0}), "<", 0x1p64));
  EXPECT_TRUE(holds(Value((std::int64_t{1} << 53) + 1), ">", 0x1p53));
  EXPECT_FALSE(holds(Value(std::int64_t{3}), "<=", 2.5));
}

TEST(ScannedKeys, IncludeThoseThatOnlyHaveAnInitialValue) {
  for (const char* text : {R"({"initial":{"7":1}})"
                           "\n"
                           R"({"process":0,"op":"scan","from":5,"to":10,"value":[]})",
                           R"({"initial":{"7":1}})"
                           "\n"
                           R"({"process":0,"op":"scan","prefix":"7","value":[]})"}) {
    EXPECT_EQ(check(test::history_in(text), kAdyaReadCommitted).answer, Answer::violated) << text;
  }
}

TEST(Predicates, CompareNumbersAndTakeRemaindersFromZeroUp) {
  const auto selects = [](Value::Array where, const Value& value) {
    const Value predicate(std::move(where));
    return matches(&predicate, value);
  };
  EXPECT_TRUE(selects({"mod", 3, 2}, -1));
  EXPECT_FALSE(selects({"mod", 3, 0}, "3"));
  EXPECT_TRUE(selects({"<", 2}, 1.5));
  EXPECT_FALSE(selects({"<", 2}, 2));
  EXPECT_TRUE(selects({">=", 1.5}, 2));
  EXPECT_FALSE(selects({">", 2}, "x"));
  EXPECT_FALSE(selects({"!=", 2}, Value()));
}

}  // namespace
}  // namespace clio
