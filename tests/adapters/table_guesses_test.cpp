// No guess decides a verdict: a table has one plausible reading, or it is refused with a working command for each.
#include <gtest/gtest.h>

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/formats/csv/csv.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/history/user_object.hpp"
#include "tests/adapters/followed_advice.hpp"
#include "tests/adapters/native_text.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

using test::typed_mapping;
using test::TypedMapping;

std::string as_native(const History& history) { return test::written_native(history, {.lossy = true}); }

/// Each operation in a few words: "write x 1; read x null?", where ? is unknown and ! has failed.
std::string in_few_words(const History& history) {
  std::string text;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const Value& key = history.key_name(history.key(op));
    text += (i == 0 ? "" : "; ") + std::string(name_of(history.kind(op))) + " " + (key.is_null() ? "" : key.to_json() + " ") +
            history.value_at(history.value(op)).to_json();
    text += history.status(op) == Status::ok ? "" : history.status(op) == Status::fail ? "!" : "?";
  }
  return text;
}

/// The one reading of a text, or those that the commands in its refusal give. Each must come back with the mapping that Clio prints.
std::vector<std::string> readings_of(const std::string& text, const ReadOptions& options = {}) {
  const auto read = [&](const TypedMapping& mapping) {
    ReadOptions with = options;
    with.columns = mapping;
    return load_bytes("t", text, with);
  };
  const auto told = [&](const Result<Loaded, std::vector<InputError>>& loaded) {
    if (!loaded) return loaded.error().front().message;
    if (!loaded->read_as.empty()) {
      const auto again = read(typed_mapping(loaded->read_as));
      EXPECT_TRUE(again && again->read_as.empty() && as_native(again->history) == as_native(loaded->history)) << loaded->read_as << "\n"
                                                                                                              << text;
    }
    return in_few_words(loaded->history);
  };
  const auto loaded = read(options.columns);
  if (loaded) return {told(loaded)};
  const std::string& message = loaded.error().front().message;
  std::vector<std::string> readings;
  for (const TypedMapping& mapping : test::suggested_mappings(message)) readings.push_back(told(read(mapping)));
  return readings.empty() ? std::vector{"refused: " + message} : readings;
}

struct Guess {
  std::string text;
  std::vector<std::string> readings;
};

void expect_readings(const std::vector<Guess>& guesses) {
  for (const Guess& guess : guesses) EXPECT_EQ(readings_of(guess.text), guess.readings) << guess.text;
}

bool is_refused_with(const std::string& text, const std::string& part) {
  const auto loaded = load_bytes("t", text);
  return !loaded && loaded.error().front().message.contains(part);
}

TEST(TableGuesses, AStoredWordIsNoOutcome) {
  const std::string names = "client,op,value,result\n";
  std::string many = names, many_told;
  for (int i = 0; i < 50; ++i) {
    many += "a,put,v" + std::to_string(i) + ",\n";
    many_told += "write \"v" + std::to_string(i) + "\"; ";
  }
  expect_readings({
      {names + "a,put,lost,\nb,get,,lost\n", {R"(write "lost"; read "lost")"}},
      {names + "a,put,lost,lost\nb,get,,lost\n", {R"(write "lost"; read "lost")"}},
      {many + "a,put,lost,\nb,get,,lost\n", {many_told + R"(write "lost"; read "lost")"}},
      {names + "a,put,1,\nb,get,,lost\n", {R"(write 1; read "lost")", "write 1; read null?"}},
      {names + "a,put,lost,OK\nb,get,,lost\n", {R"(write "lost"; read "lost")", R"(write "lost"; read null?)"}},
      {names + "a,put,1,OK\nb,get,,timeout\n", {"write 1; read null?"}},
      {names + "a,put,1,ok\nb,get,1,ok\nb,get,,ok\n", {"write 1; read 1; read null"}},
      {names + "a,put,lost,\na,put,1,lost\n", {R"(write "lost"; write 1)", R"(write "lost"; write 1?)"}},
      {names + "a,append,ok,\nb,get,,\"[\"\"ok\"\"]\"\n", {R"(append "ok"; read ["ok"])"}},
      {"client,op,value,result,status\nb,get,,timeout,ok\n", {R"(read "timeout")"}},
      {"client,op,value,stage\na,put,1,done\na,put,2,pending\n",
       {"write 1; write 2?", "write 1; write 2", "write 1; write 2!", "write 1; write 2"}},
  });
}

TEST(TableGuesses, AUsersObjectKeepsAnswersThatLookLikeOutcomes) {
  const ReadOptions queue{.object = object_named_or_built_in("queue")};
  EXPECT_EQ(readings_of("client,op,value,result\na,enqueue,lost,\nb,dequeue,,lost\n", queue),
            std::vector<std::string>{R"(call null; call "lost")"});
  EXPECT_EQ(readings_of("client,op,value,result\na,enqueue,1,\nb,dequeue,,lost\n", queue),
            (std::vector<std::string>{R"(call null; call "lost")", "call null; call null?"}));
}

TEST(TableGuesses, AUsersObjectKeepsAnArgumentThatIsAlwaysEmpty) {
  const History history = load_bytes("t", R"([{"client":1,"op":"put","key":"x","value":1,"if_version":"","result":"conflict"}])",
                                     {.object = shipped_object("versioned-register")})
                              .value()
                              .history;
  EXPECT_EQ(history.value_at(history.expected(OpId{0})).to_json(), R"({"if_version":"","key":"x","op":"put","value":1})");
}

TEST(TableGuesses, TwoSpellingsDoNotBecomeOneValue) {
  const auto written_and_read = [](const std::string& written, const std::string& read) {
    return "client,op,value\na,put," + written + "\nb,get," + read + "\n";
  };
  expect_readings({
      {written_and_read("0e21", "0e34"), {R"(write "0e21"; read "0e34")"}},
      {written_and_read("007", "7"), {R"(write "007"; read 7)"}},
      {written_and_read("2.50", "2.50"), {"write 2.5; read 2.5"}},
      {written_and_read("1.10", "1.1"), {R"(write "1.10"; read 1.1)", "write 1.1; read 1.1"}},
      {written_and_read("5", "5.0"), {R"(write 5; read "5.0")", "write 5; read 5"}},
      {written_and_read("1e3", "1000"), {R"(write "1e3"; read 1000)", "write 1000; read 1000"}},
      {written_and_read("\"1,200\"", "1200"), {R"(write "1,200"; read 1200)", "write 1200; read 1200"}},
      {written_and_read(" a", "a"), {R"(write " a"; read "a")", R"(write "a"; read "a")"}},
      {written_and_read(R"("""a""")", "a"), {R"(write "\"a\""; read "a")", R"(write "a"; read "a")"}},
      {written_and_read(R"("""5""")", "5"), {R"(write "5"; read 5)"}},
      {written_and_read("None", ""), {R"(write "None"; read null)", "write null; read null"}},
      {written_and_read("\"\"", ""), {R"(write ""; read null)", "write null; read null"}},
      {written_and_read("1", "None"), {"write 1; read null"}},
      {written_and_read("null", "N/A"), {R"(write null; read "N/A")", "write null; read null"}},
      {written_and_read("9007199254740993.0", "1"), {R"(write "9007199254740993.0"; read 1)", "write 9007199254740992; read 1"}},
      {written_and_read("9223372036854775808", "9223372036854775809"), {"write 9223372036854775808; read 9223372036854775809"}},
      {"client,op,value,result\na,put,5.0,\nb,get,,5\n", {"write 5; read 5"}},
      {"client,op,key,value\na,put,1,1\na,put,1.0,2\n", {R"(write 1 1; write "1.0" 2)", "write 1 1; write 1 2"}},
      {"client,op,key,value\na,put,None,1\na,put,nil,2\n", {R"(write "None" 1; write "nil" 2)"}},
  });
}

TEST(TableGuesses, StringsOfJsonStayStrings) {
  expect_readings({
      {R"([{"client":1,"op":"put","key":"null","value":"None"},{"client":1,"op":"get","key":"N/A","result":"None"},{"client":1,"op":"get","key":"N/A","value":"nil"}])",
       {R"(write "null" "None"; read "N/A" "None"; read "N/A" "nil")"}},
      {R"([{"client":1,"op":"put","key":"","value":""},{"client":1,"op":"get","key":" ","result":""}])", {R"(write "" ""; read " " "")"}},
      {R"([{"client":1,"op":"put","key":9223372036854775808,"value":1},{"client":1,"op":"put","key":"9223372036854775808","value":2}])",
       {R"(write 9223372036854775808 1; write "9223372036854775808" 2)"}},
  });
}

TEST(TableGuesses, AResponseIsATimeOnlyIfTheAnswersStandElsewhere) {
  expect_readings({
      {"client,op,value,start,response\na,put,7,1,2\nb,get,7,3,4\n", {"write 7; read 7"}},
      {"client,op,value,start_ms,took_ms,response\na,put,7,1,1,\nb,get,,3,1,7\n", {"write 7; read 7", "write 7?; read null"}},
      {"client,op,value,start,end,response\na,put,7,1,2,\nb,get,,3,4,7\n", {"write 7; read 7"}},
      {"client,op,value,response\na,put,true,\nb,get,,true\n", {"write true; read true"}},
      {"client,type,op,value,response\nb,invoke,get,,\nb,ok,get,,7\n", {"read 7"}},
  });
}

TEST(TableGuesses, ADurationNeedsItsUnit) {
  const std::string text = "client,op,value,start,took\na,put,1,10,2\n";
  EXPECT_EQ(readings_of(text), (std::vector<std::string>{"write 1", "write 1"}));
  EXPECT_TRUE(is_refused_with(text, "call_s=start,duration_ms=took"));
  std::string late = "client,op,value,start_s,took\n";
  for (int i = 0; i < 50; ++i) late += "a,put,1," + std::to_string(10 * i) + "," + std::to_string(i + 1) + "ms\n";
  EXPECT_TRUE(is_refused_with(late + "a,put,1,900,5\n", "durations without a unit"));
}

TEST(TableGuesses, ErrorsAndLevels) {
  const auto write_and_read = [](const std::string& write, const std::string& read) {
    return R"({"client":1,"op":"put","value":1)" + write + "}\n" + R"({"client":1,"op":"get")" + read + "}\n";
  };
  expect_readings({
      {write_and_read("", R"(,"error":{})"), {"write 1; read null?"}},
      {write_and_read("", R"(,"error":{"Op":"dial"})"), {"write 1; read null?"}},
      {write_and_read(R"(,"error":{})", R"(,"error":{})"), {"write 1; read null", "write 1?; read null?"}},
      {write_and_read(R"(,"errors":[])", R"(,"errors":[])"), {"write 1; read null"}},
      {write_and_read("", R"(,"error":"key not found")"), {"write 1; read null", "write 1; read null?"}},
      {write_and_read(R"(,"level":50)", R"(,"level":30)"), {"write 1?; read null"}},
      {write_and_read(R"(,"level":40)", R"(,"level":20)"), {"write 1; read null", "write 1?; read null"}},
      {write_and_read(R"(,"level":"info")", R"(,"level":"warn")"), {"write 1; read null", "write 1; read null?"}},
      {write_and_read(R"(,"level":"info")", R"(,"level":"error","value":2)"), {"write 1; read 2", "write 1; read 2?"}},
      {write_and_read(R"(,"msg":"timed out")", R"(,"value":1)"),
       {"write 1?; read 1", "write 1; read 1", "write 1!; read 1", "write 1; read 1"}},
      {write_and_read(R"(,"level":"warn")", R"(,"level":"info")"), {"write 1; read null", "write 1?; read null"}},
      {write_and_read(R"(,"level":"warn")", R"(,"level":"warn","value":1)"), {"write 1; read 1"}},
      {write_and_read(R"(,"level":"warn","err":"reset")", R"(,"level":"eror")"), {"write 1?; read null?"}},
      {"client,op,value,error\na,put,1,NA\na,get,2,NA\n", {"write 1; read 2", "write 1?; read 2?", "write 1!; read 2!"}},
      {"client,op,value,was\na,put,failed,done\na,put,done,failed\n",
       {R"(write "failed"; write "done"?)", R"(write "failed"; write "done")", R"(write "failed"; write "done"!)",
        R"(write "failed"; write "done")"}},
      {"client,event,op,value,level\na,start,put,1,info\na,end,put,,error\n", {"write 1?"}},
  });
}

TEST(TableGuesses, Pairs) {
  expect_readings({
      {"client=a op=put key='k 1' value=['a', None]\nclient=a op=put key=b'k 2' value=[1 2]\n",
       {R"(write "k 1" ["a",null]; write "b'k 2'" "[1 2]")"}},
      {"client=a op=put value=\"[1, 2]\"\nclient=a op=put value='[1, 2]'\n", {R"(write [1,2]; write "[1, 2]")"}},
      {"client=a op=put value=two words\n", {R"(write "two words")", R"(write "two")"}},
      {"client=a op=put value=a, key=x\nclient=a, op=put, value=b, key=x\n", {R"(write "x" "a,"; write "x" "b")"}},
      {"client=a, value=1, op=put\n", {"write 1"}},
      {"client=a op=put value=\"5\"\nclient=a op=get value=<nil>\n", {R"(write "5"; read null)"}},
      {"client=a msg=joined the cluster\nclient=a op=put value=1\nevicted key=x\n", {"write 1"}},
      {"10:00 INFO client=a op=put value=1\n10:01 [ERROR] client=a op=get\n", {"write 1; read null?"}},
      {"INFO client=a op=put value=1\nINFO timed out client=a op=put value=2\n",
       {"write 1; write 2?", "write 1; write 2", "write 1; write 2!", "write 1; write 2"}},
      {"INFO {\"client\":1,\"op\":\"put\",\"value\":1}\nERROR {\"client\":1,\"op\":\"get\"}\n", {"write 1; read null?"}},
      {"client=a op=put value=12\nclient=a op=get value=12", {"write 12; read 12"}},
  });
  for (const char* torn : {"op=get", "op=get va", "op=get value=", "op=get value=1", "op=get value=\"1"})
    EXPECT_TRUE(is_refused_with(std::string("client=a op=put value=12\nclient=a ") + torn, "truncated")) << torn;
}

TEST(TableGuesses, TheOrderOfLinesBreaksTiesOnlyIfTimesNeverGoBack) {
  const std::string write = "ts,client,type,op,value\n1,a,invoke,put,1\n1,a,ok,put,\n", read = "1,b,invoke,get,\n1,b,ok,get,\n";
  const History ordered = load_bytes("t", write + read).value().history;
  EXPECT_LT(ordered.response(OpId{0}), ordered.call(OpId{1}));
  const std::string joined = write + "2,a,invoke,put,2\n" + read;
  EXPECT_EQ(readings_of(joined), std::vector<std::string>(2, "write 1; write 2?; read null"));
  const History concurrent = load_bytes("t", joined, {.columns = {{"ties", "concurrent"}}}).value().history;
  EXPECT_EQ(concurrent.response(OpId{0}), concurrent.call(OpId{2}));
  const History by_rows = load_bytes("t", joined, {.columns = {{"ties", "ordered"}}}).value().history;
  EXPECT_LT(by_rows.response(OpId{0}), by_rows.call(OpId{2}));
  EXPECT_TRUE(load_bytes("t", write + "1,a,invoke,put,2\n0,b,invoke,get,\n")) << "the order of one process is known";
}

TEST(TableGuesses, TheObjectAndTheKeys) {
  expect_readings({{"client,op,queue,value\na,push,q,1\na,pop,q,1\n", {R"(enqueue "q" 1; dequeue "q" 1)", R"(push "q" 1; pop "q" 1)"}}});
  EXPECT_TRUE(is_refused_with("client,op,value\na,get,0\n", "--initial 0"));
  EXPECT_TRUE(is_refused_with("client,op,value\na,set,1\na,incr,\n", "--object"));
  EXPECT_TRUE(is_refused_with("client,op,element\na,sadd,7\n", "value=element"));
  std::string items = "client,op,item,value\n";
  for (int i = 0; i < 50; ++i) items += "a,put,k" + std::to_string(i) + ",1\n";
  EXPECT_TRUE(is_refused_with(items + "a,get,k0,1\n", "key=item"));
}

TEST(TableGuesses, TheInitialValueIsAStoredOne) {
  EXPECT_EQ(readings_of("client,op,value,result\na,put,1,ok\na,get,,pending\n", {.initial = Value(std::string("pending"))}).front(),
            R"(write 1; read "pending")");
}

TEST(TableGuesses, ACommandNamesTheObject) {
  const auto loaded = load_bytes("t", "process,op,result\n0,acquire,timeout\n", {.object = shipped_object("lease")});
  ASSERT_FALSE(loaded);
  EXPECT_NE(loaded.error().front().message.find("--columns answer=result --object lease t"), std::string::npos);
}

TEST(TableGuesses, JepsensEventsWithOwnWordsPrintTheirMapping) {
  const std::string events = "{:type :invoke, :client 0, :f :store, :value 1, :val 2}\n{:type :success, :client 0, :f :store, :val 1}\n";
  EXPECT_EQ(load_bytes("t", events).value().read_as, "write=store,process=client,ok=success");
  EXPECT_EQ(readings_of(events), std::vector<std::string>{"write 1"});
  EXPECT_EQ(load_bytes("t", "{:type :invoke, :process 0, :f :write, :value 1}\n").value().read_as, "");
}

TEST(TableGuesses, JepsensResultIsNotDropped) {
  EXPECT_TRUE(is_refused_with("{:type :ok, :process 0, :f :cas, :value [1 2], :result false}\n", "ignore=result"));
  EXPECT_TRUE(is_refused_with("{:type :ok, :process 0, :f :read, :value [1 nil], :result 7}\n", "ignore=result"));
}

TEST(TableGuesses, AMappingReachesIntoMembers) {
  EXPECT_EQ(readings_of(R"([{"client":1,"in":{"what":"get"},"out":{"got":4}}])", {.columns = {{"op", "in.what"}, {"result", "out.got"}}}),
            std::vector<std::string>{"read 4"});
}

TEST(TableGuesses, ThePrintedMappingNamesAllThatClioChose) {
  EXPECT_EQ(load_bytes("t", "process,op,key,value,call,return,status\n0,write,x,1,0,5,ok\n").value().read_as, "");
  EXPECT_EQ(load_bytes("t", "client,op,value,start,took_ms,code,colour\n0,put,1,1766045701,5,201,red\n").value().read_as,
            "process=client,call_s=start,status=code,duration=took_ms,write=put,ok=201,ignore=colour");
}

TEST(TableGuesses, ThePrintedMappingGivesTheSameHistoryForEveryTableOfTheTests) {
  std::size_t mapped = 0;
  for (const char* folder : {"conformance/formats/csv", "conformance/formats/json", "fuzz/corpus/csv", "fuzz/corpus/json"}) {
    for (const auto& file : std::filesystem::directory_iterator(test::source_dir() + "/tests/" + folder)) {
      const auto loaded = load(file.path().string());
      if (!loaded || loaded->read_as.empty()) continue;
      const auto again = load(file.path().string(), nullptr, {.columns = typed_mapping(loaded->read_as)});
      ASSERT_TRUE(again) << file.path() << again.error().front().message;
      EXPECT_EQ(as_native(again->history), as_native(loaded->history)) << file.path();
      ++mapped;
    }
  }
  EXPECT_GE(mapped, 5u);
}

TEST(TableGuesses, AColumnOfAnotherNameIsNoStatusByVagueWordsAlone) {
  expect_readings({{"process,op,value,health\n0,write,1,ok\n0,write,2,unknown\n", {"write 1; write 2?", "write 1; write 2"}},
                   {"process,op,value,how\n0,write,1,ok\n0,write,2,timeout\n", {"write 1; write 2?"}}});
}

TEST(TableGuesses, AColumnOfAnswersKeepsTheOutcomesOfWrites) {
  const std::string text = "process,op,value,result\n0,write,pending,ok\n0,write,b,fail\n0,write,c,timeout\n1,read,,pending\n";
  EXPECT_EQ(readings_of(text).front(), R"(write "pending"; write "b"!; write "c"?; read "pending")");
}

}  // namespace
}  // namespace clio
