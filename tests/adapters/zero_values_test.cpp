// Logs from Go harnesses, which have zero values instead of null, and rows that contradict their own status.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/adapters/asked_tables.hpp"

namespace clio::test {
namespace {

/// A JSON log in which one client runs the operations on one key, one after the other.
std::string go_log(const std::vector<std::string>& operations) {
  std::string text;
  int time = 0;
  for (const std::string& operation : operations) {
    time += 10;
    text += R"({"client":1,"key":"k","start":)" + std::to_string(time) + ",\"end\":" + std::to_string(time + 5) + "," + operation + "}\n";
  }
  return text;
}

std::string go_verdict(const std::vector<std::string>& operations, const ReadOptions& options = {}) {
  return answer_to(go_log(operations), options).verdict;
}

const std::string kPutA = R"("op":"put","value":"a")", kGetA = R"("op":"get","value":"a")", kGetEmpty = R"("op":"get","value":"")";
const std::string kDeleteRow = R"("op":"delete","value":"")";

TEST(ZeroValues, AnEmptyStringMeansAMissingKeyInALogWithoutNull) {
  for (const ReadOptions& options : {ReadOptions(), ReadOptions{.initial = Value("")}}) {
    EXPECT_EQ(go_verdict({kGetEmpty, kPutA, kGetA, kDeleteRow, kGetEmpty}, options), "satisfied");
    EXPECT_EQ(go_verdict({kGetEmpty, kPutA, kGetEmpty}, options), "violated");
    EXPECT_EQ(go_verdict({kGetEmpty, kPutA, kDeleteRow, kGetA}, options), "violated");
  }
  const std::string csv = "client,op,value,start,end\n1,get,,1,2\n1,put,a,3,4\n1,delete,,5,6\n1,get,,7,8\n";
  EXPECT_EQ(answer_to(csv, {.initial = Value("")}).verdict, "satisfied");
}

TEST(ZeroValues, AnEmptyStringIsAValueInALogWithNull) {
  EXPECT_EQ(go_verdict({R"("op":"get","value":null)", kPutA, kDeleteRow, kGetEmpty}), "violated");
  EXPECT_EQ(go_verdict({kGetEmpty, kPutA, kGetA}, {.initial = Value()}), "violated");
}

TEST(ZeroValues, AnInitialZeroReturnsAfterADelete) {
  const std::string start = "client,op,value,start,end\n1,get,0,1,2\n1,put,7,3,4\n";
  EXPECT_EQ(answer_to(start + "1,delete,0,5,6\n1,get,0,7,8\n", {.initial = Value(0)}).verdict, "satisfied");
  EXPECT_EQ(answer_to(start + "1,delete,0,5,6\n1,get,7,7,8\n", {.initial = Value(0)}).verdict, "violated");
  EXPECT_EQ(go_verdict({R"("op":"get")", R"("op":"put","value":7)", R"("op":"put")", R"("op":"get")"}, {.initial = Value(0)}), "satisfied");
}

TEST(ZeroValues, AFlagSaysWhetherAReadFoundItsKey) {
  const std::string put = R"("op":"put","value":0)";
  for (const auto& [yes, no] :
       {std::pair(R"(,"found":true)", R"(,"found":false)"), {R"(,"exists":true)", ""}, {"", R"(,"missing":true)"}}) {
    const std::string found = R"("op":"get","value":0)" + std::string(yes), nothing = R"("op":"get","value":0)" + std::string(no);
    for (const ReadOptions& options : {ReadOptions(), ReadOptions{.initial = Value(0)}}) {
      EXPECT_EQ(go_verdict({nothing, put, found}, options), "satisfied") << yes;
      EXPECT_EQ(go_verdict({put, found, nothing}, options), "violated") << yes;
    }
  }
  EXPECT_EQ(go_verdict({R"("op":"get")", kPutA, R"("op":"put")", R"("op":"get","found":true)"}), "satisfied");
  EXPECT_EQ(go_verdict({kPutA, R"("op":"put")", R"("op":"get","found":true)", R"("op":"get")"}), "violated");
  EXPECT_EQ(answer_to("client,op,value,found,start,end\n1,put,0,false,1,2\n1,get,0,false,3,4\n").verdict, "violated");
  EXPECT_EQ(verdicts_of_readings(go_log({kPutA, kGetA + R"(,"found":false)"})), "asks: violated satisfied");
  EXPECT_EQ(go_verdict({put, R"("op":"get","value":0,"hit":true)", R"("op":"get","value":0,"hit":false)"}), "refused");
  EXPECT_EQ(go_verdict({kPutA, kGetA + R"(,"hit":false)", kGetA + R"(,"hit":true)"}), "satisfied");
}

TEST(ZeroValues, AnOmittedFlagIsFalse) {
  const auto log = [](const std::string& flag, const std::string& first_expected) {
    return go_log({kPutA + R"(,"status":"ok")", R"("op":"cas","value":"c","status":"ok","expected":")" + first_expected + "\"",
                   R"("op":"cas","expected":"a","value":"d","status":"ok",")" + flag + "\":true"});
  };
  for (const std::string flag : {"swapped", "ok", "result"}) {
    EXPECT_EQ(answer_to(log(flag, "b")).verdict, "satisfied") << flag;
    EXPECT_EQ(answer_to(log(flag, "a")).verdict, "violated") << flag;
  }
  EXPECT_EQ(verdicts_of_readings(log("won", "b")), "asks: satisfied violated");
  const std::string unacknowledged = go_log({kPutA + R"(,"ok":true)", R"("op":"put","value":"b")", kGetA + R"(,"ok":true)"});
  EXPECT_EQ(answer_to(unacknowledged).verdict, "refused");
}

TEST(ZeroValues, AnOmittedExpectedValueIsAmbiguousIfZeroIsAValue) {
  const std::string omitted = R"("op":"cas","value":5,"swapped":true)", given = R"("op":"cas","expected":5,"value":6,"swapped":true)";
  EXPECT_EQ(go_verdict({omitted, given}), "satisfied");
  EXPECT_EQ(go_verdict({R"("op":"put","value":0)", omitted, given}), "refused");
}

TEST(ZeroValues, FieldsThatAnOperationDoesNotUseAreIgnored) {
  const auto dump = [](const std::string& last) {
    return R"([{"ClientId":0,"Input":{"Op":"get","Old":0,"New":0},"Call":1,"Output":{"Ok":false,"Exists":false,"Value":0,"Unknown":false},"Return":2},
{"ClientId":0,"Input":{"Op":"put","Old":0,"New":3},"Call":3,"Output":{"Ok":false,"Exists":false,"Value":0,"Unknown":false},"Return":4},
{"ClientId":0,"Input":{"Op":"cas","Old":3,"New":4},"Call":5,"Output":{"Ok":true,"Exists":false,"Value":0,"Unknown":false},"Return":6},
{"ClientId":1,"Input":{"Op":"put","Old":0,"New":5},"Call":7,"Output":{"Ok":false,"Exists":false,"Value":0,"Unknown":true},"Return":8},
{"ClientId":0,"Input":{"Op":"get","Old":0,"New":0},"Call":9,"Output":{"Ok":false,"Exists":true,"Value":)" +
           last + R"(,"Unknown":false},"Return":10}])";
  };
  const ReadOptions options = typed_options("result=Output.Value");
  EXPECT_EQ(answer_to(dump("4"), options).verdict, "satisfied") << answer_to(dump("4"), options).said;
  EXPECT_EQ(answer_to(dump("5"), options).verdict, "satisfied");
  EXPECT_EQ(answer_to(dump("3"), options).verdict, "violated");
}

TEST(ZeroValues, AReturnAtInfinityMeansAnUnknownOutcome) {
  for (const std::string never : {"9223372036854775807", "9223372036854776000", "18446744073709551615", "+Inf", "-1", "0"}) {
    const std::string start = "client,op,value,call,return\n0,put,a,10,20\n1,put,b,30," + never + "\n1,get,," + "40," + never + "\n";
    EXPECT_EQ(answer_to(start + "0,get,a,50,60\n0,get,b,70,80\n").verdict, "satisfied") << never;
    EXPECT_EQ(answer_to(start + "0,get,b,50,60\n0,get,a,70,80\n").verdict, "violated") << never;
  }
  const std::string failed = "client,op,value,call,return,status\n1,put,b,0.5,9223372036854775807,failed\n0,get,b,1.5,2.5,ok\n";
  EXPECT_EQ(answer_to(failed).verdict, "satisfied");
}

TEST(ZeroValues, AreAlsoReadUnderTheNativeFormatsNames) {
  const std::string write = R"({"process":0,"op":"write","key":"k","value":"a","call":1,"return":)";
  const std::string read = R"({"process":1,"op":"read","key":"k","value":"","call":5,"return":6})";
  const std::string erase = R"({"process":0,"op":"delete","key":"k","call":3,"return":4})";
  EXPECT_EQ(answer_to(write + "9223372036854775807}\n" + read).verdict, "satisfied");
  EXPECT_EQ(answer_to(write + "2}\n" + erase + "\n" + read, {.initial = Value("")}).verdict, "satisfied");
}

TEST(ZeroValues, RetIsTheReturnTimeIfItFollowsEveryCall) {
  EXPECT_EQ(answer_to("client,op,value,call,ret\n0,put,5,100,145\n1,get,5,200,238\n").verdict, "satisfied");
  EXPECT_EQ(answer_to("client,op,value,call_ns,ret_ns\n0,put,5,100,145\n1,get,,200,238\n").verdict, "violated");
  EXPECT_EQ(answer_to("client,op,value,call,ret\n0,put,500,100,\n1,get,,200,500\n", {}, kSequential).verdict, "satisfied");
}

TEST(ContradictoryRows, AFailureWithATimeoutMayHaveTakenEffect) {
  const auto verdict = [](const std::string& column, const std::string& text, const std::string& mapping = "process=client") {
    const std::string log = "client,op,value,start,end,status," + column + "\na,put,2,1,2,failed," + text + "\nb,get,2,3,4,ok,\n";
    return answer_to(log, typed_options(mapping)).verdict;
  };
  for (const std::string column : {"error", "reason", "result"}) {
    for (const std::string text : {"context deadline exceeded", "i/o timeout", "connection reset by peer", "unexpected EOF",
                                   "transport is closing", "context canceled", "HTTP 504"})
      EXPECT_EQ(verdict(column, text), "satisfied") << column << " " << text;
    for (const std::string text : {"connection refused", "Lock wait timeout exceeded", "not the leader"})
      EXPECT_EQ(verdict(column, text), "violated") << column << " " << text;
  }
  EXPECT_EQ(verdict("timeout", "true"), "satisfied");
  EXPECT_EQ(verdict("error", "timeout", "fail=timeout"), "violated");
}

TEST(ContradictoryRows, AnAbortWithATimeoutIsAQuestionIfTheVerdictDependsOnIt) {
  for (const std::string cells : {"aborted,timeout,", "failed,transaction cancelled,", "failed,,/cfg/timeout"}) {
    const std::string start = "client,op,value,start,end,status,error,note\na,put,1,0,1,ok,,x\na,put,2,2,3," + cells + "\n";
    EXPECT_TRUE(verdicts_of_readings(start + "b,get,2,4,5,ok,,y\n").starts_with("asks: violated satisfied")) << cells;
    EXPECT_EQ(answer_to(start + "b,get,1,4,5,ok,,y\n").verdict, "satisfied") << cells;
  }
}

TEST(ContradictoryRows, ASeverityBeforeTheFieldsIsALogLevel) {
  const auto verdict = [](const std::string& prefix) {
    return answer_to("I0102 client=a op=put value=1 start=1 end=2\n" + prefix +
                     " client=a op=put value=2 start=3 end=4\nI0102 client=b op=get value=1 start=5 end=6\n")
        .verdict;
  };
  for (const std::string prefix : {"E0102 15:04:05.123456 77 kv.go:12]", "F20240102", "[E]", "E/kv:", "<3>", "\x1b[31mERROR\x1b[0m"})
    EXPECT_EQ(verdict(prefix), "satisfied") << prefix;
  EXPECT_EQ(verdict("W0102"), "refused");
  for (const std::string prefix : {"I0102", "worker E", "<6>"}) EXPECT_EQ(verdict(prefix), "violated") << prefix;
}

TEST(ContradictoryRows, AnErrorThatSuggestsAResultIsNotAnUnknownOutcome) {
  const std::string start = "client,op,value,start,end,msg\na,put,1,1,2,\nb,get,1,3,4,\n";
  const auto verdict = [&](const std::string& row) { return answer_to(start + row + "\n", typed_options("error=msg")).verdict; };
  for (const std::string text :
       {"no value", "redigo: nil returned", "mongo: no documents in result", "key doesn't exist", "value was evicted"})
    EXPECT_EQ(verdict("b,get,,5,6," + text), "refused") << text;
  for (const std::string text : {"not the leader for key k", "nil pointer dereference", "timeout: no data received", "missing quorum"})
    EXPECT_EQ(verdict("b,get,,5,6," + text), "satisfied") << text;
  const std::string cas = "client,op,old,value,start,end,status,error\na,put,,1,1,2,ok,\nb,get,,1,3,4,ok,\nb,cas,1,2,5,6,error,";
  EXPECT_EQ(answer_to(cas + "compare failed\n").verdict, "refused");
  EXPECT_EQ(answer_to(cas + "no quorum\n").verdict, "satisfied");
}

TEST(ContradictoryRows, TheSumsThatAddsReturnCannotBeIgnoredIfTheyDecideTheVerdict) {
  const auto log = [](const std::string& sum) {
    return "client,op,value,result,start,end\na,add,2,2,1,2\nb,add,2," + sum + ",3,4\na,get,,4,5,6\n";
  };
  EXPECT_EQ(answer_to(log("4")).verdict, "satisfied");
  EXPECT_TRUE(answer_to(log("2")).says("--object tally"));
  EXPECT_EQ(answer_to(log("2")).verdict, "refused");
  EXPECT_EQ(answer_to(log("2"), typed_options("process=client", "tally")).verdict, "violated");
  EXPECT_EQ(answer_to(log("2"), typed_options("process=client", "counter")).verdict, "satisfied");
}

TEST(LoadedLogs, WithoutAResultPassOnlyOnRequest) {
  const auto answer = [](const std::string& text, const ReadOptions& options) {
    const History history = load_bytes("log", text, options).value().history;
    EXPECT_EQ(classify(history).front().answer, check(history, kLinearizable).answer);
    return check(history, kLinearizable).answer;
  };
  EXPECT_EQ(answer(go_log({kPutA}), {}), Answer::unknown);
  EXPECT_EQ(answer(go_log({kPutA}), {.allow_untested = true}), Answer::satisfied);
  EXPECT_EQ(answer(go_log({kPutA, kGetA}), {}), Answer::satisfied);
  EXPECT_EQ(answer("P1: W(x)1\n", {}), Answer::satisfied);
}

TEST(AmbiguousDiagrams, AreRejectedOnlyIfTheReadingsDisagree) {
  for (const std::string text : {"x.write(4)\ny.write(9)\nx.read() -> 9\n", "A.write(4)\nB.write(9)\nA.read() -> 4\n",
                                 "P1: W(x)7---------\nP2: -------R(x)0---\n", "A: put x 1\nB: get x -> nil\n"}) {
    EXPECT_TRUE(answer_to(text).says("the verdict depends on it")) << text << answer_to(text).said;
  }
  for (const std::string text : {"x.write(4)\ny.write(9)\nx.read() -> 4\n", "A.write(4)\nB.read() -> 4\n",
                                 "P1: W(x)7---------\nP2: -------R(x)7---\n", "A: put x 1\nB: get x -> 1\n"}) {
    EXPECT_EQ(answer_to(text).verdict, "satisfied") << text;
  }
  EXPECT_EQ(answer_to("P1: W(x)7---------\nP2: -------R(x)0---\n", {}, kSequential).verdict, "satisfied");
}

}  // namespace
}  // namespace clio::test
