// What rows mean, whatever notation they are in: here as CSV, which is the shortest.
#include "adapters/table/table.hpp"

#include <gtest/gtest.h>

#include "adapters/formats/csv/csv.hpp"
#include "tests/adapters/native_text.hpp"
#include "tests/support/note_texts.hpp"

namespace clio::table {
namespace {

std::string read(std::string_view text, const ReadOptions& options = {}) {
  const HistoryOrErrors history = test::read_padded(read_csv, text, options);
  if (!history) return history.error().front().message;
  const std::string native = test::written_native(*history, {.lossy = true});
  return native.substr(native.find('\n') + 1);
}

std::vector<std::string> notes(std::string_view text, const ReadOptions& options = {}) {
  return note_texts(test::history_of(read_csv, text, options).header());
}

TEST(Table, TakesNamesWithOneMeaning) {
  const std::string expected =
      "{\"process\":\"ann\",\"op\":\"write\",\"key\":\"x\",\"value\":1,\"call\":0,\"return\":5}\n{\"process\":\"bob\",\"op\":\"read\","
      "\"key\":\"x\",\"value\":1,\"call\":6,\"return\":9}\n";
  EXPECT_EQ(read("Client,Action,Key,Val,Start Time,End Time\nann,PUT,x,1,0,5\nbob,Get,x,1,6,9\n"), expected);
  EXPECT_EQ(read("session_id,type,k,v,begin,finish\nann,w,x,1,0,5\nbob,r,x,1,6,9\n"), expected);
  EXPECT_EQ(read("who,what,key,value,asked,answered\nann,save,x,1,0,5\nbob,fetch,x,1,6,9\n",
                 {.columns = {{"process", "who"}, {"op", "what"}, {"write", "save"}, {"read", "fetch\nlook"}}}),
            expected);
}

TEST(Table, AsksWhereANameIsMissingOrCouldMeanTwoThings) {
  EXPECT_EQ(
      read("who,what,key\nann,get,x\n", {.file = "my log.csv"}),
      "found no column for the process and no column for the op; the columns are 'who' (containing 'ann'), 'what' (containing 'get') and "
      "'key'.\n  - If 'who' contains the process and 'what' contains the op: clio check --columns process=who,op=what 'my log.csv'");
  EXPECT_EQ(read("client,thread,op\n1,2,get\n"),
            "found the columns 'client' and 'thread', each of which may be the process.\n  - If it is 'client': clio check --columns "
            "process=client FILE\n  - If it is 'thread': clio check --columns process=thread FILE");
  EXPECT_EQ(read("client,op,item,value\n1,put,a,1\n1,put,b,2\n2,get,a,1\n"),
            "found no column for the key; Clio does not recognise the column 'item' (containing 'a', 'b').\n  - If it contains the keys: "
            "clio check --columns key=item FILE\n  - If the column can be ignored: clio check --columns ignore=item FILE");
  EXPECT_EQ(read("client,op,value,staus\n1,put,1,fail\n"),
            "found the column 'staus', which Clio does not recognise.\n  - If it contains the status: clio check --columns status=staus "
            "FILE\n  - If the column can be ignored: clio check --columns ignore=staus FILE");
  EXPECT_EQ(read("a,op,\"b,c\"\n1,upsert,1\n", {.columns = {{"process", "a"}, {"value", "b,c"}}}),
            "found the operation 'upsert'; expected read, write, cas, delete or an operation of another object type.\n  - If 'upsert' "
            "means write: clio check --columns '{\"process\":\"a\",\"value\":\"b,c\",\"write\":\"upsert\"}' FILE");
  EXPECT_EQ(read("0,write,x,1\n1,read,x,1\n"),
            "found no header row; expected the column names above the other rows, such as process,op,key,value,call,return");
}

TEST(Table, TakesAnAnswerFromItsOwnColumn) {
  EXPECT_EQ(read("process,op,value,result\n0,write,1,\n1,read,,1\n"),
            "{\"process\":0,\"op\":\"write\",\"value\":1}\n{\"process\":1,\"op\":\"read\",\"value\":1}\n");
  EXPECT_EQ(read("process,op,value,result,call,return\n0,write,1,timeout,0,1\n1,read,1,ok,2,3\n"),
            "{\"process\":0,\"op\":\"write\",\"value\":1,\"call\":0,\"return\":null}\n{\"process\":1,\"op\":\"read\",\"value\":1,\"call\":"
            "2,\"return\":3}\n");
  EXPECT_EQ(read("process,op,value,result\n0,write,1,OK\n1,read,,1\n1,read,,timeout\n"),
            "{\"process\":0,\"op\":\"write\",\"value\":1}\n{\"process\":1,\"op\":\"read\",\"value\":1}\n{\"process\":1,\"op\":\"read\","
            "\"status\":\"unknown\"}\n");
  EXPECT_TRUE(read("process,op,value,got\n0,write,1,\n1,read,,1\n")
                  .starts_with("found reads without a result, but their rows have data in the column 'got' (containing '1'), which Clio "
                               "does not recognise.\n  - If 'got' contains the results: "));
  EXPECT_TRUE(read("process,op,payload,value\n0,write,1,\n1,read,,1\n")
                  .starts_with("found writes without a value, but their rows have data in the column 'payload'"));
  EXPECT_EQ(
      read("process,op,value,result\n0,write,1,denied\n"),
      "found 'denied' in the column 'result' for write operations. Clio does not recognise this value, and the verdict may depend on it.\n "
      " - If the outcome is unknown: clio check --columns write.unknown=result:denied FILE\n  - If the operation succeeded: clio check "
      "--columns write.ok=result:denied FILE\n  - If the operation had no effect: clio check --columns write.fail=result:denied FILE");
}

TEST(Table, KnowsTheCodesOfHttpInAColumnOfOutcomes) {
  const std::string expected =
      "{\"process\":0,\"op\":\"write\",\"value\":1}\n{\"process\":0,\"op\":\"write\",\"value\":2,\"status\":\"unknown\"}\n";
  for (const char* name : {"status", "Status Code", "http_status", "code"})
    EXPECT_EQ(read("process,op,value," + std::string(name) + "\n0,write,1,201\n0,write,2,503\n"), expected) << name;
  EXPECT_NE(
      read("process,op,value,status\n0,read,,404\n").find(".\n  - If the operation found nothing: clio check --columns ok=status:404 FILE"),
      std::string::npos);
  EXPECT_EQ(read("process,op,value,result\n0,write,503,\n0,read,,503\n"),
            "{\"process\":0,\"op\":\"write\",\"value\":503}\n{\"process\":0,\"op\":\"read\",\"value\":503}\n");
}

TEST(Table, AddsUpATimeAndADuration) {
  const std::string expected = "{\"process\":0,\"op\":\"write\",\"value\":1,\"call\":1000,\"return\":1250}\n";
  EXPECT_EQ(read("process,op,value,start,duration\n0,write,1,1000,250\n", {.columns = {{"duration", "duration"}}}), expected);
  EXPECT_EQ(read("process,op,value,end_ms,took\n0,write,1,1250,0.25s\n"), expected);
  EXPECT_EQ(read("process,op,value,start_ms,latency_us\n0,write,1,1,0.25\n"),
            "{\"process\":0,\"op\":\"write\",\"value\":1,\"call\":100000,\"return\":100025}\n");
  EXPECT_EQ(read("process,op,value,start,latency_ms\n0,write,1,1766045701,2000\n"),
            "{\"process\":0,\"op\":\"write\",\"value\":1,\"call\":1766045701,\"return\":1766045703}\n");
  EXPECT_EQ(read("process,op,value,start,took\n0,write,1,1970-01-01T00:00:00Z,2\n", {.columns = {{"duration_us", "took"}}}),
            "{\"process\":0,\"op\":\"write\",\"value\":1,\"call\":0,\"return\":2000}\n");
  EXPECT_EQ(
      read("process,op,value,start,took\n0,write,1,1766045701,2\n"),
      "found durations without a unit in the column 'took'; map the column as duration_s, duration_ms, duration_us or duration_ns.\n  - "
      "If they are milliseconds: clio check --columns duration_ms=took FILE");
  EXPECT_EQ(read("process,op,value,start,took_ms\n0,write,1,5,2\n"),
            "found times without a unit in the column 'start', but durations with a unit in 'took_ms'; map the times with their unit, as "
            "call_s, call_ms and so "
            "on.\n  - If the times are in milliseconds: clio check --columns call_ms=start FILE");
  EXPECT_TRUE(
      notes("process,op,value,ts,latency\n0,write,1,5,2\n")
          .front()
          .ends_with("add --columns return=ts ; otherwise map call=COLUMN. Clio then computes the other time from the column 'latency'"));
}

TEST(Table, SaysWhyTimesCannotBeRead) {
  EXPECT_EQ(read("process,op,value,start,end\n0,write,1,15:01.1,15:02.0\n"),
            "found the call time '15:01.1'; expected a number or a date with a time of day, such as 2024-05-31T12:00:00Z (a spreadsheet "
            "may have hidden the hours: format the column as hh:mm:ss.000 before saving)");
  EXPECT_TRUE(
      notes("process,op,value,start,end\n0,write,1,12/18/2026 8:15,12/18/2026 8:15\n").front().starts_with("the times have no seconds"));
  EXPECT_EQ(read("process,op,value,extra\n0,write,1\n"), "found 3 cells; expected 4, as in the header row");
}

TEST(Table, FindsTheColumnThatTellsCallsFromAnswers) {
  const char* text =
      "ts,level,msg,client,op,value\n1,info,invoke,a,write,1\n2,info,ok,a,write,1\n3,info,invoke,a,read,\n4,info,ok,a,read,1\n";
  EXPECT_EQ(read(text),
            "{\"process\":\"a\",\"op\":\"write\",\"value\":1,\"call\":1,\"return\":2}\n{\"process\":\"a\",\"op\":\"read\",\"value\":1,"
            "\"call\":3,\"return\":4}\n");
  EXPECT_EQ(notes(text), std::vector<std::string>{});
}

TEST(Table, NamesTheRowsWithoutAnOperation) {
  const char* text = "message,client,op,value,start,end\nstarting,,,,,\n,a,write,1,1,2\nstopped,,,,,\n";
  EXPECT_EQ(read(text), "{\"process\":\"a\",\"op\":\"write\",\"value\":1,\"call\":1,\"return\":2}\n");
  EXPECT_EQ(notes(text).back(), "2 rows were skipped for not containing an operation (first: line 2)");
}

TEST(Table, TakesALockThatWasNotGivenForFailed) {
  const std::string expected = "{\"process\":1,\"op\":\"acquire\"}\n{\"process\":2,\"op\":\"acquire\",\"status\":\"fail\"}\n";
  EXPECT_EQ(read("process,op,ok\n1,lock,1\n2,lock,0\n"), expected);
  EXPECT_EQ(read("process,op,result\n1,lock,true\n2,lock,false\n"), expected);
}

TEST(Table, TakesATextInErrorForAnUnknownOutcome) {
  const char* text = "process,op,value,call,return,error\n0,write,1,0,5,refused\n1,read,,6,9,\n";
  EXPECT_EQ(read(text),
            "{\"process\":0,\"op\":\"write\",\"value\":1,\"call\":0,\"return\":null}\n{\"process\":1,\"op\":\"read\",\"value\":null,"
            "\"call\":6,\"return\":9}\n");
  EXPECT_EQ(notes(text),
            std::vector<std::string>{"1 operation is treated as unknown, because the column 'error' reports an error, such as "
                                     "'refused'; if an error guarantees that the operation had no effect, add --columns fail=WORD "
                                     "(or no=WORD if the error means \"not found\")"});
  EXPECT_TRUE(read(text, {.columns = {{"fail", "refused"}}})
                  .starts_with("{\"process\":0,\"op\":\"write\",\"value\":1,\"call\":0,\"return\":5,\"status\":\"fail\"}\n"));
}

TEST(Table, AsksWhatFalseSaysOfAWrite) {
  EXPECT_EQ(read("process,op,value,ok\n0,write,1,true\n"), "{\"process\":0,\"op\":\"write\",\"value\":1}\n");
  EXPECT_TRUE(
      read("process,op,value,ok\n0,write,1,false\n")
          .ends_with("clio check --columns status=ok,ok=true,unknown=false FILE\n  - If they did not take effect: clio check --columns "
                     "status=ok,ok=true,fail=false FILE"));
  EXPECT_EQ(read("process,op,value,ok\n0,write,1,false\n", {.columns = {{"status", "ok"}, {"ok", "true"}, {"unknown", "false"}}}),
            "{\"process\":0,\"op\":\"write\",\"value\":1,\"status\":\"unknown\"}\n");
}

TEST(Table, SuggestsMappingsThatKeepTheUsers) {
  const char* text = "ticket,app,statement,account,balance,sent,received\nr1,a,put,x,1,0,1\nr2,a,get,x,1,2,3\nr3,b,get,x,2,4,5\n";
  ReadOptions options{.columns = {{"process", "app"}, {"op", "statement"}}};
  EXPECT_NE(read(text, options).find("op=statement,process=app,key=COLUMN,value=COLUMN"), std::string::npos) << read(text, options);
  options.columns = {{"process", "app"}, {"op", "statement"}, {"ignore", "ticket"}, {"key", "account"}, {"value", "balance"}};
  EXPECT_TRUE(notes(text, options).back().ends_with("value=balance,call=sent,return=COLUMN")) << notes(text, options).back();
}

TEST(Table, SuggestsNoColumnForItsPlaceOrForBeingLeftOver) {
  EXPECT_EQ(read("app,op,key,value\na,read,x,1\nb,write,x,1\n"),
            "found no column for the process; the columns are 'app' (containing 'a', 'b'), 'op', 'key' and 'value'.\n  - Specify the "
            "mapping with --columns process=COLUMN");
  for (const char* text :
       {"process,op,left,right\na,write,x,5\nb,read,x,7\n", "process,op,value,lane\na,write,5,x\nb,read,5,x\nb,read,5,y\n",
        "process,op,key,other\na,write,x,5\n", "process,op,value,other\na,write,5,\nb,read,,5\n", "process,op,value\na,P1,5\n",
        "process,op,value\na,put_if_absent,5\n", "process,op,value\na,getAndSet,5\n"})
    EXPECT_TRUE(read(text).starts_with("found ") && read(text).find("clio check") == read(text).find("clio check --columns ignore="))
        << read(text);
}

TEST(Table, NamesWhatItLeavesOut) {
  const char* text = "process,op,value,colour,call,return\n0,write,1,red,0,1\n";
  ASSERT_EQ(notes(text).size(), 1u);
  EXPECT_TRUE(notes(text).front().starts_with("the column 'colour' was ignored"));
  EXPECT_EQ(notes(text, {.columns = {{"ignore", "colour"}}}), std::vector<std::string>());
  EXPECT_EQ(notes("id,process,op,value,call,return\n1,0,write,5,0,1\n2,0,write,6,2,3\n"), std::vector<std::string>());
  ASSERT_EQ(notes("process,op,value,time\n0,write,1,5\n").size(), 1u);
  EXPECT_TRUE(notes("process,op,value,time\n0,write,1,5\n").front().starts_with("the column 'time' has only one time per operation"));
  EXPECT_TRUE(notes("process,op,value\n0,write,1\n").front().ends_with("map the columns with --columns call=COLUMN,return=COLUMN"));
  EXPECT_EQ(read("time,process,op\n2,0,read\n1,0,read\n", {.columns = {{"value", "time"}}}).substr(0, 5), "{\"pro");
  EXPECT_EQ(
      read("time,process,op,value\n2,0,read,\n1,0,read,\n"),
      "found the time '1' in the column 'time', which is earlier than the time in the process's previous row; expected rows sorted by "
      "time.\n"
      "  - If the column contains something else, such as a duration, and the rows are in order: clio check --columns ignore=time FILE\n"
      "  - Otherwise sort the rows by 'time'");
}

TEST(Table, PairsEvents) {
  const std::string expected =
      "{\"process\":\"a\",\"op\":\"write\",\"key\":\"x\",\"value\":1,\"call\":1,\"return\":3}\n{\"process\":\"b\",\"op\":\"read\",\"key\":"
      "\"x\",\"value\":1,\"call\":2,\"return\":4}\n";
  EXPECT_EQ(read("type,process,op,key,value\ninvoke,a,write,x,1\ninvoke,b,read,x,\nok,a,write,x,1\nok,b,read,x,1\n"), expected);
  EXPECT_EQ(read("ts,worker,phase,action,key,value\n1,a,begin,put,x,1\n2,b,begin,get,x,\n3,a,end,,,\n4,b,end,,,1\n"), expected);
  EXPECT_EQ(read("ts,worker,phase,action,value\n1,a,begin,put,1\n2,a,timeout,put,\n3,a,begin,put,2\n"),
            "{\"process\":\"a\",\"op\":\"write\",\"value\":1,\"call\":1,\"return\":null}\n{\"process\":\"a\",\"op\":\"write\",\"value\":2,"
            "\"call\":3,\"return\":null}\n");
  EXPECT_EQ(read("type,process,op,value\ninvoke,a,write,1\nok,b,write,1\n"),
            "found 'ok' for the process 'b', which has no pending request; expected the request to appear before its response");
  EXPECT_EQ(read("type,process,op,value\ninvoke,a,write,1\nok,a,read,1\n"),
            "found a response to read, which does not match its request in line 2");
  EXPECT_EQ(
      read("type,process,op,value\ninvoke,a,write,1\ndenied,a,write,1\n"),
      "found the event 'denied' in the column 'type'; expected a request (invoke) or an outcome (ok, fail, unknown).\n  - If 'denied' "
      "means unknown: clio check --columns unknown=denied FILE");
}

TEST(Table, AsksForWordsThatMaySayWhatIsACall) {
  const char* text = "ts,worker,event,action,key,value\n1,a,went,put,x,1\n2,a,came,put,x,1\n";
  EXPECT_EQ(read(text),
            "found the column 'event' (containing 'went', 'came'), which may mark each row as a request or a response, but Clio does not "
            "recognise its values.\n  - If it marks requests and responses, use --columns invoke=WORD,ok=WORD\n  - If the column can be "
            "ignored, use --columns ignore=COLUMN");
  EXPECT_EQ(read(text, {.columns = {{"invoke", "went"}, {"ok", "came"}}}),
            "{\"process\":\"a\",\"op\":\"write\",\"key\":\"x\",\"value\":1,\"call\":1,\"return\":2}\n");
}

TEST(Table, CountsWhatIncrementsAdd) {
  EXPECT_EQ(read("client,op\n1,incr\n"), "{\"process\":1,\"op\":\"add\",\"value\":1}\n");
  EXPECT_TRUE(
      read("client,op,value\n1,incr,5\n").starts_with("found the value '5' for 'incr', which may be the amount added or the result."));
  EXPECT_EQ(read("client,op,value\n1,incr,5\n", {.columns = {{"add", "incr"}}}), "{\"process\":1,\"op\":\"add\",\"value\":5}\n");
}

TEST(Table, TakesRemoveBesideWritesForADelete) {
  EXPECT_EQ(read("client,op,key,value\n1,put,x,1\n1,remove,x,\n"),
            "{\"process\":1,\"op\":\"write\",\"key\":\"x\",\"value\":1}\n{\"process\":1,\"op\":\"delete\",\"key\":\"x\"}\n");
}

TEST(Table, TakesWhatALogCallsAnErrorForUnknownWhereNothingElseSaysHowItEnded) {
  const std::string rows = "client,op,value,level,status\n1,write,1,info,ok\n1,write,2,error,ok\n";
  EXPECT_EQ(read(rows), "{\"process\":1,\"op\":\"write\",\"value\":1}\n{\"process\":1,\"op\":\"write\",\"value\":2}\n");
  const std::string alone = "client,op,value,level\n1,write,1,info\n1,write,2,error\n";
  EXPECT_EQ(read(alone),
            "{\"process\":1,\"op\":\"write\",\"value\":1}\n{\"process\":1,\"op\":\"write\",\"value\":2,\"status\":\"unknown\"}\n");
  EXPECT_EQ(notes(alone),
            std::vector<std::string>({"1 operation is treated as unknown, because the column 'level' reports an error, such as "
                                      "'error'; if an error guarantees that the operation had no effect, add --columns fail=WORD "
                                      "(or no=WORD if the error means \"not found\")",
                                      "no columns contain call and return times, so linearizable and all other real-time models are "
                                      "skipped: map the columns with --columns call=COLUMN,return=COLUMN"}));
}

TEST(Table, TellsThreadsOfSeveralMachinesApart) {
  const std::string expected = "{\"process\":\"a/1\",\"op\":\"write\",\"value\":1}\n{\"process\":\"b/1\",\"op\":\"read\",\"value\":1}\n";
  EXPECT_EQ(read("host,thread,op,value\na,1,write,1\nb,1,read,1\n"),
            "found rows with the same value in the column 'thread' but different values in the column 'host'.\n  - If these are different "
            "clients: clio check "
            "--columns process=host,process=thread FILE\n  - If it is one client that used several servers: clio check --columns "
            "process=thread FILE");
  EXPECT_EQ(read("node_name,client,op,value\na,1,write,1\nb,1,read,1\n", {.columns = {{"process", "node_name\nclient"}}}), expected);
  EXPECT_EQ(read("host,thread,op,value\na,1,write,1\nb,2,read,1\n"),
            "{\"process\":1,\"op\":\"write\",\"value\":1}\n{\"process\":2,\"op\":\"read\",\"value\":1}\n")
      << "who has a number of his own keeps it";
  EXPECT_TRUE(read("host,client,op,value\na,1,write,1\nb,1,read,1\n")
                  .starts_with("found rows with the same value in the column 'client' but different values"));
}

TEST(Table, PutsDaysBeforeTimesOfDay) {
  const std::string expected = read(
      "client,op,value,start,end\n1,write,1,2024-05-31 12:00:00,2024-05-31 12:00:01\n1,read,1,2024-06-01 10:00:00,2024-06-01 10:00:01\n");
  EXPECT_EQ(read("date,client,op,value,start,end\n2024-05-31,1,write,1,12:00:00,12:00:01\n2024-06-01,1,read,1,10:00:00,10:00:01\n"),
            expected);
  EXPECT_EQ(read("client,op,value,start day,start,end "
                 "day,end\n1,write,1,31.05.2024,12:00:00,31.05.2024,12:00:01\n1,read,1,01.06.2024,10:00:00,01.06.2024,10:00:01\n"),
            expected);
}

TEST(Table, SuggestsMappingsThatDoNotMislead) {
  const auto suggested = [](std::string_view text) {
    const std::string message = read(text);
    const std::size_t at = message.find("--columns ");
    return at == std::string::npos ? message : message.substr(at + 10, message.find(" FILE") - at - 10);
  };
  EXPECT_EQ(suggested("client,op,value,status\n1,write,1,ok\n1,write,2,expired\n"), "unknown=expired");
  EXPECT_EQ(suggested("client,op,value,ok\n1,write,1,yes\n1,write,2,no\n"), "status=ok,ok=yes,unknown=no");
  EXPECT_EQ(suggested("client,op,path,body\n1,put,/x,1\n1,put,/x,2\n1,get,/x,2\n"), "key=path,value=body");
  EXPECT_EQ(suggested("client,is_write,key,value\n1,true,x,1\n1,false,x,1\n"), "op=is_write");
  EXPECT_EQ(read("client,is_write,key,value\n1,true,x,1\n", {.columns = {{"op", "is_write"}}}),
            "found the operation 'true'; expected read, write, cas, delete or an operation of another object type.\n  - If 'true' means "
            "write: clio check --columns op=is_write,write=true FILE");
}

TEST(Table, KnowsHowProgramsWriteNothing) {
  for (const char* nothing : {"", "null", "\\N", "(nil)", "[null]", "undefined", "<nil>"})
    EXPECT_EQ(read("client,op,value\n1,read," + std::string(nothing) + "\n"), "{\"process\":1,\"op\":\"read\",\"value\":null}\n")
        << nothing;
}

}  // namespace
}  // namespace clio::table
