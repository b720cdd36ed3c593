// No verdict rests on data that the reader of tables has dropped or replaced, and every rejection has a way forward.
#include <gtest/gtest.h>

#include <string>

#include "tests/adapters/asked_tables.hpp"

namespace clio::test {
namespace {

std::string put_and_get(const std::string& results) {
  return R"({"client":1,"op":"put","key":"a","value":1,"start":0,"end":1,"out":"ok"}
{"client":1,"op":"put","key":"b","value":2,"start":2,"end":3,"out":"ok"}
{"client":1,"op":"get","key":"a","value":1,"start":4,"end":5,"out":)" +
         results + R"(}
{"client":1,"op":"get","key":"b","value":2,"start":6,"end":7,"out":null}
)";
}

TEST(NullResults, CountIfOtherReadsUseTheColumnOrItIsMapped) {
  EXPECT_EQ(answer_to(put_and_get("1")).verdict, "violated");
  EXPECT_TRUE(answer_to(put_and_get("1")).says("read.result=value"));
  EXPECT_EQ(answer_to(put_and_get("1"), typed_options("read.result=value")).verdict, "satisfied");
  EXPECT_EQ(answer_to(put_and_get("null"), typed_options("result=out")).verdict, "violated");
  EXPECT_EQ(answer_to("client,op,value,result,start,end\na,put,1,,0,1\na,get,1,1,2,3\na,get,1,,4,5\n").verdict, "violated");
}

TEST(NullResults, DoNotCountIfTheValuesAreTheAnswers) {
  const std::string rows = "client,op,value,prev,status,start,end\na,put,1,7,ok,0,1\nb,get,1,null,ok,2,3\nb,get,0,it broke,fail,4,5\n";
  EXPECT_EQ(answer_to(rows, typed_options("result=prev")).verdict, "satisfied");
  EXPECT_EQ(answer_to(put_and_get("null")).verdict, "satisfied");
  EXPECT_EQ(answer_to(put_and_get("\"ok\"")).verdict, "satisfied");
  const std::string read_as = load_bytes("t", put_and_get("null")).value().read_as;
  EXPECT_EQ(answer_to(put_and_get("null"), typed_options(read_as)).verdict, "satisfied") << read_as;
  EXPECT_EQ(answer_to("client,op,value,result,start,end\na,put,1,,0,1\na,get,,1,2,3\nb,get,1,,4,5\n").verdict, "satisfied");
}

/// A write with this code, followed by a read of the older value.
std::string write_with_code(const std::string& column, const std::string& code) {
  return "client,op,value,start,end," + column + "\na,put,1,0,1,00000\na,put,2,2,3," + code + "\nb,get,1,4,5,00000\n";
}

TEST(SqlWarnings, AreSuccessesIfTheyAreHarmless) {
  for (const char* code : {"01003", "0100C", "01P01: deprecated"})
    EXPECT_EQ(answer_to(write_with_code("sql_state", code)).verdict, "violated") << code;
}

TEST(SqlWarnings, AreAskedAboutIfTheyMayBeErrors) {
  for (const auto& [column, code] : {std::pair("sqlstate", "01000"), {"sqlstate", "01004"}, {"sqlstate", "01S02"}, {"error", "01003"}})
    EXPECT_EQ(verdicts_of_readings(write_with_code(column, code)), "asks: violated satisfied satisfied") << column << code;
  EXPECT_EQ(answer_to(write_with_code("error", "01555")).verdict, "satisfied") << "a vendor's error number";
  EXPECT_EQ(answer_to("client,op,value,start,end,sqlstate\na,put,1,0,1,01000\nb,get,1,2,3,00000\n").verdict, "satisfied");
}

TEST(UnrecognisedResults, AreNotExplainedAsTimeouts) {
  const auto loaded =
      load_bytes("t", "client,op,value,result,start,end\nc,deq,,(empty),0,1\na,enq,x,,1,2\na,enq,y,,3,4\nb,deq,,y,5,6\nb,deq,,x,7,8\n",
                 {.asked = ReadOptions::Asked{.models = {&kLinearizable}, .explains = true}});
  const Verdict verdict = check(loaded.value().history, kLinearizable);
  EXPECT_EQ(verdict.counterexample.value().remarks,
            std::vector<std::string>{"The 1 dequeue with an unknown outcome cannot account for the violation."});
}

TEST(PairsOfRows, AreAskedAboutIfAColumnOrTheirContentsShowThem) {
  for (const auto& [request, response] : {std::pair("RequestSent", "ReplyReceived"), {">", "<"}}) {
    const auto pair = [&, request = std::string(request), response = response](const std::string& operation, const std::string& content) {
      return "1," + request + "," + operation + ",\n1," + response + ",,,," + content + "\n";
    };
    const std::string rows = "thread,stage,op,key,value,content\n" + pair("write,x,1", "") + pair("write,x,2", "") + pair("read,x,2", "1");
    EXPECT_EQ(verdicts_of_readings(rows, kSequential), "asks: violated") << rows;
  }
}

TEST(PairsOfRows, AreAskedAboutIfResponsesRepeatTheOperation) {
  const auto log = [](const std::string& request, const std::string& response) {
    return "client,op,value,dir\na,put,1," + request + "\na,put,1," + response + "\na,get,," + request + "\na,get,1," + response + "\n";
  };
  for (const std::string& rows : {log("call", "ret"), log("before", "after")})
    EXPECT_EQ(verdicts_of_readings(rows, kSequential), "asks: satisfied violated") << rows;
  EXPECT_EQ(answer_to("client,op,value,step\na,put,1,start\na,get,1,done_reading\n", {}, kSequential).verdict, "satisfied");
}

TEST(PairsOfRows, AreNotSeenInOtherMessagesOfAClient) {
  const std::string rows = R"({"client":1,"op":"put","key":"x","value":1,"msg":"operation"}
{"client":1,"msg":"sleeping","ms":30}
{"client":1,"op":"get","key":"x","value":1,"msg":"operation"}
{"client":1,"msg":"sleeping","ms":20}
)";
  EXPECT_EQ(answer_to(rows, {}, kSequential).verdict, "satisfied");
}

TEST(PairsOfRows, ArePairedIfTheOperationsNameThem) {
  const std::string rows = "ts,client,op,value\n1,a,put_start,1\n2,a,put_done,1\n3,b,getStart,\n4,b,getDone,";
  EXPECT_EQ(answer_to(rows + "1\n").verdict, "satisfied");
  EXPECT_EQ(answer_to(rows + "\n").verdict, "violated");
  EXPECT_EQ(answer_to(rows + "\n", typed_options("write=put_start,write=put_done,read=getStart,read=getDone")).verdict, "violated");
}

TEST(VendorCodes, AreNoSuccessesOfHttp) {
  for (const std::string column : {"code", "status"}) {
    const std::string rows = "session,op,key,value," + column + "\na,begin,,,\nb,begin,,,\na,read,p,,\nb,read,p,,\na,write,p,1,\n";
    EXPECT_TRUE(answer_to(rows + "a,commit,,,251\nb,write,p,2,\nb,commit,,,\n", {}, kSnapshotIsolation).says("found '251'")) << column;
    EXPECT_EQ(answer_to(rows + "a,commit,,,200\nb,write,p,2,\nb,commit,,,\n", {}, kSnapshotIsolation).verdict, "violated") << column;
  }
}

TEST(SideOperations, CanBeIgnored) {
  const std::string rows = "client,op,value,start,end\na,put,1,0,1\nb,compact,,2,3\nb,get,,4,5\n";
  EXPECT_EQ(verdicts_of_readings(rows), "asks: violated");
  EXPECT_TRUE(answer_to(rows, typed_options("ignore=compact")).says("skipped 1 'compact' operation"));
  const std::string events = "client,type,op,value\na,invoke,put,1\nb,invoke,ping,\na,ok,,\nb,ok,,\nb,invoke,get,\nb,ok,,\n";
  EXPECT_EQ(answer_to(events, typed_options("ignore=ping")).verdict, "violated");
  EXPECT_EQ(answer_to(rows, typed_options("ignore=compact,ignore=get")).verdict, "violated");  // it touches the data
}

TEST(Rejections, AskAboutAllUnknownColumnsAtOnce) {
  const std::string rows = "client,op,key,value,round,label\na,put,x,1,1,store\na,get,x,,1,verify\na,get,y,,2,verify\n";
  const TableAnswer answer = answer_to(rows, {}, kSequential);
  EXPECT_TRUE(answer.says("\n  - If all these columns can be ignored: clio check --columns ignore=label,ignore=round") ||
              answer.says("\n  - If all these columns can be ignored: clio check --columns ignore=round,ignore=label"))
      << answer.said;
}

TEST(Rejections, NameTheColumnOfATimeThatGoesBack) {
  const std::string rows = "client,op,value,time\na,put,1,950\na,put,2,410\na,get,1,620\n";
  EXPECT_TRUE(answer_to(rows, {}, kSequential).says("in the column 'time'"));
  EXPECT_EQ(verdicts_of_readings(rows, kSequential), "asks: violated");
}

TEST(Rejections, ShowJsonInAGate) {
  const TableAnswer answer = answer_to("client,op,value,start,end,err\na,put,1,0,1,\nb,get,,2,3,ErrNoKey\n", {.is_for_a_gate = true});
  EXPECT_TRUE(answer.says(R"(If the operation found nothing: set the subject's "columns": {"ok":"ErrNoKey"})")) << answer.said;
  EXPECT_FALSE(answer.says("clio check"));
}

}  // namespace
}  // namespace clio::test
