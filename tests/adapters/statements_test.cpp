// Transactions that are written statement by statement in tables.
#include <gtest/gtest.h>

#include "adapters/formats/csv/csv.hpp"
#include "tests/adapters/native_text.hpp"

namespace clio {
namespace {

std::string native_of_log(const std::string& text) { return test::written_native(test::history_of(read_csv, text, {})); }

std::string error_in_log(const std::string& text) {
  const std::string padded = text + std::string(kPaddingBytes, '\0');
  const HistoryOrErrors history = read_csv(std::string_view(padded).substr(0, text.size()));
  return history ? "" : history.error().front().message;
}

/// Of the first operation.
Status status_in_log(const std::string& rows) {
  return test::history_of(read_csv, "session,txn,op,key,value,status\n" + rows, {}).status(OpId{});
}

TEST(StatementLogs, InterleaveSessionsWithTimesForEachStatement) {
  const std::string expected = R"({"clio":1}
{"process":"a","txn":[{"op":"read","key":"x","value":null},{"op":"write","key":"x","value":1}],"call":0,"return":9}
{"process":"b","txn":[{"op":"write","key":"x","value":2}],"call":2,"return":7}
)";
  EXPECT_EQ(native_of_log("session,op,key,value,start,end\na,BEGIN,,,0,1\nb,begin,,,2,3\na,read,x,,2,3\nb,write,x,2,4,5\n"
                          "b,commit,,,6,7\na,write,x,1,6,7\na,commit,,,8,9\n"),
            expected);
  EXPECT_EQ(native_of_log("session,txn,op,key,value,start,end\na,1,read,x,,0,3\nb,1,write,x,2,2,7\na,1,write,x,1,6,9\n"), expected);
}

TEST(StatementLogs, TakeTheOutcomeOfTheEnd) {
  const std::string write = "a,,begin,,,ok\na,,write,x,1,ok\n";
  EXPECT_EQ(status_in_log(write + "a,,commit,,,ok\n"), Status::ok);
  EXPECT_EQ(status_in_log(write + "a,,rollback,,,ok\n"), Status::fail);
  EXPECT_EQ(status_in_log(write + "a,,commit,,,fail\na,,rollback,,,ok\n"), Status::fail);
  EXPECT_EQ(status_in_log(write + "a,,commit,,,timeout\n"), Status::unknown);
  EXPECT_EQ(status_in_log(write), Status::unknown);
  EXPECT_EQ(status_in_log(write + "a,,commit,,,fail\na,,commit,,,ok\n"), Status::unknown);
  EXPECT_EQ(status_in_log(write + "a,,commit,,,fail\na,,commit,,,fail\n"), Status::fail);
  EXPECT_EQ(status_in_log("a,1,write,x,1,ok\na,1,rollback,,,ok\na,1,write,x,2,ok\na,1,commit,,,ok\n"), Status::fail);
  const std::string refused = "a,begin,,,\na,write,x,1,\na,commit,,,false\n";
  EXPECT_EQ(test::history_of(read_csv, "session,op,key,value,success\n" + refused, {}).status(OpId{}), Status::fail);
  EXPECT_TRUE(error_in_log("session,op,key,value,applied\n" + refused).starts_with("found 'false' in the column 'applied'"));
  EXPECT_EQ(error_in_log("session,op,key,value,read_only\n" + refused), "");
  EXPECT_EQ(status_in_log("a,1,write,x,1,ok\na,2,write,x,2,ok\na,2,commit,,,ok\n"), Status::unknown);
  EXPECT_EQ(status_in_log("a,1,write,x,1,ok\na,1,write,y,1,fail\n"), Status::unknown);
  EXPECT_EQ(test::history_of(read_csv, "session,op,key,value,result\na,begin,,,\na,write,x,1,\na,commit,,,ROLLBACK\n", {}).status(OpId{}),
            Status::fail);
}

TEST(StatementLogs, RefuseWhatCouldChangeTheVerdict) {
  const std::string begun = "session,txn,op,key,value,result\na,0,begin,,,\na,0,write,x,1,\n";
  for (const char* result : {"could not serialize access", "40001", "retry"}) {
    EXPECT_NE(error_in_log(begun + "a,0,commit,,," + result + "\nb,1,begin,,,\nb,1,commit,,,\n").find("Clio does not recognise this value"),
              std::string::npos)
        << result;
  }
  EXPECT_EQ(error_in_log(begun + "a,0,commit,,,8812734\n"), "");
  EXPECT_NE(error_in_log(begun + "a,0,write,y,1,disk is full\n").find("Clio does not recognise this value"), std::string::npos);
  EXPECT_EQ(error_in_log(begun + "a,0,write,y,1,INSERT 0 1\n"), "");
  EXPECT_TRUE(error_in_log(begun + "a,701,write,y,1,\n").starts_with("found transaction '701' between the begin and the end of '0'"));
  EXPECT_NE(error_in_log(begun + "a,0,rollback to savepoint,,,\n").find("does not support savepoints"), std::string::npos);
  EXPECT_TRUE(error_in_log("session,txn,op,key,value\na,0,write,x,1\na,0,write,x,2\n").starts_with("found the transaction id '0'"));
  EXPECT_EQ(error_in_log("session,txn,op,key,value\na,0,write,x,1\na,1,write,x,2\n"), "");
  EXPECT_TRUE(error_in_log("session,op,key,value,If-None-Match\na,put,x,1,*\n")
                  .starts_with("found the column 'If-None-Match' (containing '*'), which looks like the condition of a write"));
}

TEST(StatementLogs, AskAboutIdsThatComeLateOrMayMeanNone) {
  const std::string head = "session,txn,op,key,value\n";
  EXPECT_TRUE(error_in_log(head + "a,,read,x,\na,731,write,x,1\na,731,commit,,\n").starts_with("found a read without a transaction id"));
  EXPECT_EQ(error_in_log(head + "a,,read,x,\na,731,read,x,\na,731,write,x,1\na,731,commit,,\n"), "");
  EXPECT_TRUE(error_in_log(head + "a,-1,write,x,1\na,-1,write,x,2\n").starts_with("found the transaction id '-1'"));
  EXPECT_TRUE(error_in_log(head + "a,731,begin,,\na,731,commit,,\na,0,write,x,1\n").starts_with("found the transaction id '0'"));
}

TEST(StatementLogs, AskAboutWritesThatMayHaveHadNoEffect) {
  const auto error = [](const std::string& column, const std::string& first, const std::string& second) {
    return error_in_log("session,op,key,value," + column + "\na,write,x,5," + first + "\nb,write,x,6," + second + "\n");
  };
  const std::pair<const char*, const char*> results[] = {{"UPDATE 1", "UPDATE 0"}, {"OK", "(nil)"}, {"STORED", "NOT_STORED"},
                                                         {"200", "412"},           {"", "40001"},   {"", "-1"}};
  for (const auto& [first, second] : results)
    EXPECT_TRUE(error("result", first, second).contains("in the column 'result' for write operations")) << second;
  EXPECT_EQ(error("result", "", "5"), "");  // the previous value
  EXPECT_EQ(error("result", "17", "18"), "");
  EXPECT_TRUE(error("rows_affected", "1", "0").starts_with("found '0' in the column 'rows_affected'"));
  EXPECT_TRUE(error("pgcode", "", "40001").starts_with("found '40001' in the column 'pgcode'"));
  EXPECT_EQ(error("retries", "1", "0"), "");
}

TEST(StatementLogs, AreReadAlikeHoweverLongTheyAre) {
  std::string ids = "session,txn,op,key,value\n", texts = "session,op,key,value,result\na,write,x,some text 700,\n";
  for (int i = 701; i < 800; ++i) {
    ids += "a," + std::to_string(i) + ",write,x,5\n";
    texts += "a,write,x,some text " + std::to_string(i) + ",some text " + std::to_string(i - 1) + "\n";
  }
  EXPECT_TRUE(error_in_log(ids + "a,0,write,x,6\n").starts_with("found the transaction id '0'"));
  EXPECT_EQ(error_in_log(texts), "");
}

TEST(StatementLogs, TakeAnSqlstateForAnError) {
  const auto status = [](const std::string& state) {
    const std::string rows = "session,operation,key,value,sqlstate\na,begin,,,00000\na,write,x,1,00000\na,commit,,," + state + "\n";
    return test::history_of(read_csv, rows, {}).status(OpId{});
  };
  EXPECT_EQ(status("00000"), Status::ok);
  EXPECT_EQ(status("40001"), Status::unknown);
}

TEST(StatementLogs, CountTheReadsThatAreNotJudged) {
  const History history = test::history_of(read_csv, "session,op,key,value\na,begin,,\na,read,x,1\na,read,x,2\na,rollback,,\n", {});
  const Warning* const note = find_note(history.header(), "reads-left-out");
  ASSERT_NE(note, nullptr);
  EXPECT_TRUE(note->text.starts_with("2 reads are not checked"));
}

TEST(StatementLogs, RefuseWhatDatabasesReadDifferently) {
  const std::string head = "session,op,key,value,status\n";
  EXPECT_TRUE(error_in_log(head + "a,write,x,1,ok\na,commit,,,ok\n").starts_with("found commit outside of a transaction"));
  EXPECT_TRUE(error_in_log(head + "a,begin,,,ok\na,write,x,1,ok\na,begin,,,ok\n")
                  .starts_with("found begin while this process has an open transaction"));
  EXPECT_TRUE(
      error_in_log(head + "a,begin,,,ok\na,write,x,1,fail\na,commit,,,ok\n").starts_with("found a commit after the statement in line 3"));
}

}  // namespace
}  // namespace clio
