// Mappings for one kind of operation, updates that answer, and the way on from a refusal.
#include <gtest/gtest.h>

#include <string>

#include "tests/adapters/asked_tables.hpp"

namespace clio::test {
namespace {

/// Expects that the table holds with `right` as its last cells, and is violated with `wrong`.
void expect_judged(const std::string& table, const std::string& right, const std::string& wrong, const ReadOptions& options = {}) {
  const TableAnswer good = answer_to(table + right + "\n", options), bad = answer_to(table + wrong + "\n", options);
  EXPECT_EQ(good.verdict, "satisfied") << table << right << "\n" << good.said;
  EXPECT_EQ(bad.verdict, "violated") << table << wrong << "\n" << bad.said;
}

TEST(TableRules, GiveEachOperationItsOwnColumns) {
  const ReadOptions options = typed_options("write.value=a,cas.expected=a,cas.value=b,read.result=b,no=412");
  expect_judged("client,start,end,op,a,b,status\nc,1,2,put,1,,200\nc,3,4,cas,1,412,200\nc,5,6,get,,412,200\nc,7,8,cas,", "1,3,412",
                "412,3,412", options);
  expect_judged("client,type,op,a,b,status\nc,call,put,1,,\nc,done,,,,200\nc,call,cas,2,3,\nc,done,,,,412\nc,call,get,,,\nc,done,,,",
                "1,200", "3,200", options);
}

TEST(TableRules, SayTheConditionOfAVersion) {
  const ReadOptions options = typed_options(
      "put.if_version=version,put.returns.ok=200,put.returns.conflict=412,get.result.value=value,get.result.version=version,no=404",
      "versioned-register");
  const std::string table = "client,start,end,op,value,version,status\nc,1,2,get,,,404\nc,3,4,put,a,0,200\nc,5,6,get,a,1,200\nc,7,8,";
  expect_judged(table, "put,b,0,412", "put,b,0,200", options);
  expect_judged(table, "put,b,1,200", "put,b,1,412", options);
  expect_judged(table, "get,,,503", "get,,,404", options);
}

TEST(TableRules, MakeAWriteWithAConditionACas) {
  const std::string table = "client,start,end,op,if_match,etag,status\nc,1,2,put,,x,200\nc,3,4,put,x,y,200\nc,5,6,put,";
  const ReadOptions options = typed_options("write.expected=if_match,value=etag,no=412,no=404");
  expect_judged(table, "x,,412", "x,z,200", options);
  expect_judged(table, "y,z,200", "y,,412", options);
  EXPECT_TRUE(answer_to(table + "x,z,200\n", typed_options("cas.expected=if_match,value=etag")).says("write.expected=if_match"));
  EXPECT_TRUE(answer_to(table + "x,z,200\n", typed_options("put.if_version=if_match", "versioned-register"))
                  .says("expected an integer, because the object versioned-register"));
}

TEST(TableRules, AreRefusedIfTheyNameNothing) {
  for (const std::string mapping : {"frob.value=v", "cas.colour=v"})
    EXPECT_TRUE(answer_to("client,op,v\nc,put,1\n", typed_options(mapping)).says(" in the mapping; expected ")) << mapping;
  for (const std::string mapping : {"cas.value=missing", "write.returns.ok=200"})
    EXPECT_TRUE(answer_to("client,op,v\nc,put,1\n", typed_options(mapping)).says(" in the mapping; this entry ")) << mapping;
  EXPECT_TRUE(answer_to("{:process 0, :type :invoke, :f :read}\n", typed_options("no=412")).says("only to tables"));
}

TEST(TableRules, NoMappingTurnsAllWritesIntoWritesOfNull) {
  const std::string table = "client,start,end,op,old,new,success,value\nc,1,2,put,,,,5\nc,3,4,cas,5,6,true,\nc,5,6,get,,,,";
  expect_judged(table, "6", "5");
  const TableAnswer answer = answer_to(table + "6\n", typed_options("value=new,result=value"));
  ASSERT_EQ(suggested_mappings(answer.said).size(), 1U) << answer.said;
  expect_judged(table, "6", "5", {.columns = suggested_mappings(answer.said).front()});
}

const std::string kWithResults = "client,start,end,op,value,result\n";

TEST(AnswersOfUpdates, AcknowledgeForEveryBuiltInObject) {
  for (const std::string ack : {"OK", "\"\""}) {
    const auto table = [&](const std::string& update, const std::string& read) {
      return kWithResults + "c,1,2," + update + ",7," + ack + "\nc,3,4," + read + ",,";
    };
    expect_judged(table("put", "get"), "7", "8", typed_options("", "register"));
    expect_judged(table("add", "get"), "7", "(nil)", typed_options("", "counter"));
    expect_judged(table("add", "get"), "[7]", "[]", typed_options("", "set"));
    expect_judged(table("append", "get"), "[7]", "[]", typed_options("", "list"));
    expect_judged(table("append", "get"), "7", "", typed_options("", "text"));
    expect_judged(table("enqueue", "dequeue"), "7", "8", typed_options("", "queue"));
    expect_judged(table("push", "pop"), "7", "8", typed_options("", "stack"));
    expect_judged(kWithResults + "c,1,2,lock,," + ack + "\n", "c,3,4,unlock,," + ack, "d,3,4,lock,," + ack, typed_options("", "mutex"));
  }
}

TEST(AnswersOfUpdates, AreJudgedByTheObjectThatClioNames) {
  const auto expect_named = [](const std::string& rows, const std::string& right, const std::string& wrong, const std::string& object) {
    const TableAnswer answer = answer_to(kWithResults + rows + wrong + "\n");
    EXPECT_TRUE(answer.says("--object " + object)) << answer.said;
    expect_judged(kWithResults + rows, right, wrong, typed_options("", object));
  };
  expect_named("c,1,2,GET,,(nil)\nc,3,4,INCR,,1\nc,5,6,INCR,,", "2", "3", "tally");
  expect_named("c,1,2,put,a,null\nc,3,4,put,b,a\nc,5,6,put,c,", "b", "a", "swap-register");
  expect_named("c,1,2,get,,\nc,3,4,put,1,OK\nc,5,6,append,2,", "12", "112", "echo-text");
}

TEST(AnswersOfUpdates, PutAppendAndGetAreAText) {
  expect_judged(kWithResults + "c,1,2,get,,\nc,3,4,put,1,\nc,5,6,append,0,\nc,7,8,get,,", "10", "01");
  EXPECT_TRUE(answer_to(kWithResults + "c,1,2,append,a,\nc,3,4,get,,a\n").says("--object text"));
}

TEST(WayOn, NamesTheFieldAndItsMember) {
  const std::string table = R"({"client":1,"op":"get","start":1,"end":2,"output":{"kind":"hit","value":4}})";
  EXPECT_TRUE(answer_to(table).says("in the column 'output', found an object"));
  EXPECT_EQ(verdicts_of_readings(table), "asks: violated");
}

TEST(WayOn, IsAConverterOnlyIfNoMappingReadsTheFile) {
  const TableAnswer answer = answer_to("client,op,value\nc,put,1\nc,SET x 1,\n");
  EXPECT_TRUE(answer.says("your row:      client=c op=SET x 1\n  a native line: {\"process\"") && answer.says("Convert a log"))
      << answer.said;
  EXPECT_FALSE(answer_to("client,op,value\nc,save,1\n").says("Convert a log"));
}

}  // namespace
}  // namespace clio::test
