// Logs whose verdict depends on something that they do not say.
#include <gtest/gtest.h>

#include <format>
#include <string>
#include <vector>

#include "tests/adapters/asked_tables.hpp"

namespace clio::test {
namespace {

/// Each token is returned by an acquire of another process, which then releases the lock.
std::string jepsen_grants(const std::vector<std::string>& tokens, const std::string& argument = "nil") {
  std::string text;
  for (std::size_t process = 0; process < tokens.size(); ++process) {
    const auto event = [&](const char* type, const char* function, const std::string& value) {
      text += std::format("{{:process {}, :type :{}, :f :{}, :value {}}}\n", process, type, function, value);
    };
    event("invoke", "acquire", argument), event("ok", "acquire", tokens[process]);
    event("invoke", "release", argument), event("ok", "release", argument);
  }
  return text;
}

TEST(Assumptions, TokensThatDoNotIncreaseGetNoPass) {
  for (const auto& tokens : std::vector<std::vector<std::string>>{{"7", "9", "5"},
                                                                  {"6", "7", "7"},
                                                                  {"{:fence 1}", "{:fence 1}"},
                                                                  {"{:fence-id 1}", "{:fence-id 1}"},
                                                                  {"{:fence 2}", "{:client 4, :fence 1}"},
                                                                  {R"("10")", R"("9")"}}) {
    EXPECT_TRUE(answer_to(jepsen_grants(tokens)).says("fencing tokens")) << tokens.back();
    EXPECT_EQ(answer_to(jepsen_grants(tokens), typed_options("", "mutex")).verdict, "satisfied");
  }
  for (const std::string column : {"result", "token", "Fencing Token"}) {
    const std::string table = "client,op,key," + column + ",start,end\na,lock,m,7,0,1\na,unlock,m,,2,3\n";
    EXPECT_TRUE(answer_to(table + "b,lock,m,5,4,5\n").says("returned 5 after an earlier acquire had returned 7")) << column;
    EXPECT_EQ(answer_to(table + "b,lock,m,8,4,5\nb,lock,other,5,6,7\n").verdict, "satisfied") << column;
    EXPECT_TRUE(answer_to(table + "b,lock,m,5,0,5\n").says("fencing tokens")) << column << ": b waited for the lock";
    EXPECT_EQ(answer_to(table + "b,lock,m,7,4,5\n").says("fencing tokens"), column != "result") << column << " is a constant";
    const std::string huge = table + "b,lock,m,18446744073709551000,4,5\nb,unlock,m,,6,7\n";
    EXPECT_TRUE(answer_to(huge + "a,lock,m,18446744073709550000,8,9\n").says("fencing tokens")) << column;
  }
}

TEST(Assumptions, OtherResultsOfAnAcquireAreNotTokens) {
  for (const auto& results : std::vector<std::vector<std::string>>{{"1", "1"},
                                                                   {"200", "200"},
                                                                   {"{:token-ttl 30}", "{:token-ttl 30}"},
                                                                   {"{:session-token 4, :fence 1}", "{:session-token 4, :fence 2}"},
                                                                   {"true", "true"},
                                                                   {"2", "3"},
                                                                   {R"("9")", R"("10")"}})
    EXPECT_EQ(answer_to(jepsen_grants(results)).verdict, "satisfied") << results.back();
  EXPECT_EQ(answer_to(jepsen_grants({"4", "4"}, "4")).verdict, "satisfied") << "the name of the lock";
}

TEST(Assumptions, AReentrantLockIsNotAccused) {
  const std::string nested = "client,op,key,start,end\na,lock,m,0,1\na,lock,m,2,3\na,unlock,m,4,5\n";
  EXPECT_TRUE(answer_to(nested).says("--object reentrant-mutex"));
  EXPECT_EQ(answer_to(nested, typed_options("", "reentrant-mutex")).verdict, "satisfied");
  EXPECT_EQ(answer_to(nested, typed_options("", "mutex")).verdict, "violated");
  EXPECT_EQ(answer_to(nested + "b,lock,m,6,7\n").verdict, "violated") << "a still holds it";
  for (const std::string field : {"success,start,end\na,lock,m,true,0,1\na,lock,m,true", "result,start,end\na,lock,m,9,0,1\na,lock,m,9"})
    EXPECT_TRUE(answer_to("client,op,key," + field + ",2,3\n").says("clio convert --object mutex")) << "the script would misread " << field;
}

TEST(Assumptions, ATransactionMayHaveCommittedAfterItsLastStatement) {
  const std::string log = "session,txn,op,key,value,start,end\na,1,write,x,1,0,2\na,1,write,y,1,3,5\nb,2,read,x,,10,11\n";
  EXPECT_EQ(verdicts_of_readings(log, kStrictSerializable), "asks: satisfied violated");
  EXPECT_EQ(verdicts_of_readings(log, kSerializable), "satisfied");
  EXPECT_EQ(verdicts_of_readings(log + "a,3,read,y,1,6,7\n", kStrictSerializable), "violated") << "it had committed by 6";
}

TEST(Assumptions, OneClientOfEtcdIsNotAccused) {
  const auto put = [](int call, int revision) {
    return R"({"ClientId":1,"Input":{"Type":"txn","Txn":{"OperationsOnSuccess":[{"Type":"put-operation","Put":{"Key":"a","Value":)"
           R"({"Value":"1"}}}]}},"Output":{"Txn":{"Results":[{}]},)" +
           std::format(R"("Revision":{}}},"Call":{},"Return":{}}})", revision, call, call + 5) + "\n";
  };
  EXPECT_EQ(answer_to(put(10, 2) + put(20, 3)).verdict, "satisfied");
  EXPECT_TRUE(answer_to(put(10, 2) + put(20, 4)).says("pass the report's directory"));
  EXPECT_EQ(answer_to(put(10, 2) + put(20, 4), typed_options("", "etcd-mvcc")).verdict, "violated");
}

TEST(Assumptions, AnEmptyFlagIsNotFalse) {
  const std::string names = "client,op,key,expected,value,success,start,end\na,put,x,,1,,0,1\na,cas,x,1,2,True,2,3\n";
  EXPECT_EQ(verdicts_of_readings(names + "b,cas,x,2,3,,4,5\na,get,x,,3,,6,7\n"), "asks: satisfied violated satisfied");
  EXPECT_EQ(verdicts_of_readings(names + "b,cas,x,2,3,,4,\na,get,x,,3,,6,7\n"), "satisfied") << "it never returned";
  EXPECT_EQ(verdicts_of_readings(R"({"client":0,"op":"cas","key":"x","expected":null,"value":1,"success":null,"start":0,"end":1}
{"client":1,"op":"cas","key":"x","expected":1,"value":2,"success":true,"start":2,"end":3})"),
            "asks: satisfied violated satisfied");
  EXPECT_EQ(verdicts_of_readings("client,op,key,value,found,start,end\na,put,x,0,,0,1\na,get,x,0,True,2,3\nb,get,x,0,,4,5\n"),
            "asks: satisfied violated satisfied");
  const std::string found = "client,op,key,value,found,start,end\na,put,x,u,,0,1\na,get,x,u,True,2,3\n";
  EXPECT_TRUE(verdicts_of_readings(found + "b,get,x,,,4,1004\n").starts_with("asks: satisfied violated"));
  EXPECT_EQ(verdicts_of_readings(found + "b,get,y,,,4,5\n"), "satisfied") << "under both readings";
  EXPECT_TRUE(verdicts_of_readings(R"({"client":0,"op":"put","key":"x","value":1,"start":0,"end":1}
{"client":0,"op":"get","key":"x","value":1,"found":true,"start":2,"end":3}
{"client":1,"op":"get","key":"x","value":null,"found":null,"start":4,"end":1004})")
                  .starts_with("asks: satisfied violated"));
}

TEST(Assumptions, DifferentNumbersNeverBecomeOneValue) {
  using Format = std::format_string<const int&, const char* const&, const std::string&, const int&, const int&>;
  for (const Format line : {Format(R"({{"process":{},"op":"{}","key":"x","value":{},"call":{},"return":{}}})"),
                            Format(R"({{"client":{},"op":"{}","key":"x","value":[{}],"start":{},"end":{}}})")}) {
    const auto verdict = [&](const std::string& old, const std::string& newer) {
      const auto row = [&](const int time, const char* const op, const std::string& value) {
        const int end = time + 1;
        return std::format(line, time, op, value, time, end) + "\n";
      };
      const TableAnswer answer = answer_to(row(0, "write", old) + row(2, "write", newer) + row(4, "read", old));
      return answer.says("rounded to a double") ? "rounded" : answer.verdict;
    };
    EXPECT_EQ(verdict("10.000000000000000001", "10.000000000000000002"), "rounded");
    EXPECT_EQ(verdict("10", "1.0000000000000000001e1"), "rounded");
    EXPECT_EQ(verdict("10000000000000000001e-18", "10000000000000000002e-18"), "rounded");
    EXPECT_EQ(verdict("0.3", "0.29999999999999999"), "satisfied") << "two ways to print one double";
    EXPECT_EQ(verdict("1.100000000000000000001", "1.200000000000000000001"), "violated");
    EXPECT_EQ(verdict("10.000000000000000000", "10"), "satisfied");
    EXPECT_EQ(verdict(R"("10.000000000000000001")", R"("10.000000000000000002")"), "violated");
  }
}

TEST(Assumptions, LongNumeralsMatterOnlyInTheirOwnColumns) {
  EXPECT_EQ(answer_to(R"({"client":0,"op":"put","key":"x","value":3,"start":2.5,"end":3.0000000000000001})").verdict, "satisfied");
  EXPECT_EQ(answer_to("client,op,key,value,start,end\na,put,x,3,2.5,3.0000000000000001\n").verdict, "satisfied");
  const std::string log = R"({"client":0,"op":"put","key":"x","value":10.000000000000000001,"start":0,"end":1}
{"client":0,"op":"get","key":"x","value":10.000000000000000002,"start":2,"end":3})";
  EXPECT_TRUE(answer_to(log, typed_options("loose=key")).says("rounded to a double"));
  EXPECT_EQ(answer_to(log, typed_options("loose=value")).verdict, "satisfied");
}

TEST(Assumptions, CommonLogsAreReadOrGetAdviceThatWorks) {
  EXPECT_EQ(verdicts_of_readings("client,op,key,value,call,ret\na,put,x,1,10,20\nb,put,x,2,30,-1\na,get,x,2,40,50\n"), "satisfied");
  EXPECT_TRUE(answer_to("client,op,key,value,call,ret\nb,put,x,2,30,0\na,get,x,2,40,50\n").says("return=ret"));
  EXPECT_EQ(verdicts_of_readings("client,op,key,value,start,end\na,put,x,1,0,1\nb,get,x,b'1',2,3\n"), "asks: violated satisfied");
  EXPECT_EQ(verdicts_of_readings("Process,Op 1,Op 2\nP1,W(x)1,\nP2,,R(x)0\n"), "violated");
  EXPECT_EQ(verdicts_of_readings("Process;Op 1;Op 2\r\nP1;W(x)1;\r\nP2;;\"R(x)1\"\r\n"), "satisfied");
  const std::string omitted = R"({"client":1,"op":"put","key":"x","value":5,"start":0,"end":1}
{"client":1,"op":"put","key":"x","start":2,"end":3}
{"client":2,"op":"get","key":"x","start":4,"end":5})";
  EXPECT_TRUE(answer_to(omitted).says("add --initial 0"));
  EXPECT_EQ(answer_to(omitted, {.initial = Value(0)}).verdict, "satisfied");
}

}  // namespace
}  // namespace clio::test
