// Logs that contain more than operations: other messages, and columns that Clio does not need.
#include <gtest/gtest.h>

#include "tests/adapters/asked_tables.hpp"

namespace clio {
namespace {

std::string stale_log_around(const std::string& line) {
  return R"({"ts":"2027-03-02T10:00:00.010Z","user":"ann","cmd":"SET","key":"cart","value":"a","took_ms":2})"
         "\n" +
         line +
         "\n"
         R"({"ts":"2027-03-02T10:00:01.010Z","user":"ben","cmd":"GET","key":"cart","value":null,"took_ms":2})"
         "\n";
}

TEST(ApplicationLogs, MessagesStaySkippedWhenTheirFieldsAreMapped) {
  for (const char* line : {R"({"ts":"2027-03-02T10:00:00.500Z","msg":"promoted"})", R"({"ts":1799000000,"msg":"promoted","took_ms":7})",
                           R"({"ts":"2027-03-02T10:00:00.500Z","user":"ann","msg":"login","status":"ok"})",
                           R"({"ts":"2027-03-02T10:00:00.500Z","msg":"hot key","key":"cart"})"}) {
    for (const char* mapping : {"process=user,return=ts", "process=user,call=ts", "process=user,call=ts,return=ts"}) {
      const test::TableAnswer answer = test::answer_to(stale_log_around(line), test::typed_options(mapping));
      EXPECT_EQ(answer.verdict, "violated") << line << " with " << mapping << ": " << answer.said;
      EXPECT_TRUE(answer.says("1 row was skipped for not containing an operation (first: line 2)")) << answer.said;
    }
  }
  EXPECT_EQ(test::answer_to("client,op,value,start,end,msg\na,write,1,1,2,\n,,,3,3,promoted\nb,read,,4,5,\n").verdict, "violated");
}

TEST(ApplicationLogs, ALineThatMayBeAnOperationIsNotSkipped) {
  for (const char* line : {R"({"key":"cart","value":"b"})", R"({"user":"ann","key":"cart"})", R"({"who":"cy","key":"cart","what":"DEL"})",
                           R"({"ts":"2027-03-02T10:00:00.500Z","msg":"DEL cart"})"})
    EXPECT_EQ(test::answer_to(stale_log_around(line), test::typed_options("process=user,return=ts")).verdict, "refused") << line;
}

TEST(ApplicationLogs, AColumnThatMayBeTheNodeIsOffered) {
  for (const std::string column : {"host", "pod", "member", "server.address"}) {
    const std::string table =
        "client,op,key,value,start,end," + column + "\nann,write,x,1,0,2,db-a\nben,read,x,,10,12,db-b\ncy,read,x,1,20,22,db-a\n";
    EXPECT_TRUE(test::answer_to(table).says("add --columns node=" + column + " to see the causes")) << test::answer_to(table).said;
    const test::TableAnswer mapped = test::answer_to(table, test::typed_options("node=" + column));
    EXPECT_TRUE(mapped.says("at \"db-b\"") && !mapped.says("ignored")) << mapped.said;
    EXPECT_FALSE(test::answer_to(table, test::typed_options("ignore=" + column)).says("ignored"));
  }
}

TEST(ApplicationLogs, NeedlessColumnsAreListedAsIgnored) {
  const std::string table = "client,op,value,start,end,node,zone,port\nann,write,1,0,2,a,eu,1\nben,read,1,10,12,b,us,2\n";
  EXPECT_TRUE(test::answer_to(table).says("the columns 'zone' and 'port' were ignored")) << test::answer_to(table).said;
}

TEST(ApplicationLogs, AnOperationWithItsArgumentsInOneCellMustBeSplit) {
  for (const char* rows : {"client,op\nA,\"write(x, 7)\"\n", "client,op\nA,x.write(7)\n", "client,op\nA,W(x)7\n", "client,op\nA,SET x 7\n",
                           "client,op,key\nA,write(7),x\n", "client,op,result\nA,read(x),7\n", "client,op,value\nA,write(x),7\n"}) {
    const test::TableAnswer answer = test::answer_to(rows);
    EXPECT_TRUE(answer.says("Split it into separate columns") && !answer.says("read=WORD")) << rows << answer.said;
  }
  EXPECT_EQ(test::verdicts_of_readings("client,op,value\nA,get item,\n", kSequential), "asks: satisfied");
}

}  // namespace
}  // namespace clio
