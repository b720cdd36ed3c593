// Files as people and their programs leave them, judged as a whole: what was read is right where the verdict is.

#include <gtest/gtest.h>

#include "adapters/format.hpp"
#include "adapters/lint.hpp"
#include "checker/check.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

struct OwnFile {
  const char* about;
  std::string name, text;
  const Model* model;
  std::string expected;  ///< the answer, or the beginning of a message
  std::map<std::string, std::string> columns;
};

void PrintTo(const OwnFile& file, std::ostream* out) { *out << file.about; }

const std::string kStale = "0,write,x,1,0,4\n0,write,x,2,5,9\n1,read,x,1,10,14\n";

std::vector<OwnFile> own_files() {
  return {
      {"whole milliseconds", "a.csv", "process,op,key,value,start_ms,end_ms\n" + kStale, &kLinearizable, "violated", {}},
      {"events of whole microseconds",
       "a.csv",
       "process,type,op,key,value,time_us\n0,invoke,write,x,1,100\n1,invoke,read,x,,200\n1,ok,read,x,,300\n0,ok,write,x,1,400\n",
       &kLinearizable,
       "satisfied",
       {}},
      {"points between thousands",
       "a.csv",
       "process;op;key;value;call;return\n0;write;x;1;990;995\n1;read;x;;1.006;1.009\n",
       &kLinearizable,
       "found the time 1.009 among times without a decimal point",
       {}},
      {"times in full width, and behind an apostrophe",
       "a.csv",
       "process,op,key,value,call,return\n0,write,x,1,０,４\n0,write,x,2,'5,'9\n1,read,x,1,10,14\n",
       &kLinearizable,
       "violated",
       {}},
      {"a return and a rounded duration: what may have overlapped did",
       "a.csv",
       "process,op,key,value,ts,elapsed_ms\nann,get,x,,2026-01-05T10:00:00.010Z,0.5\nbob,put,x,1,2026-01-05T10:00:00.012Z,1.4\nann,get,x,1,"
       "2026-01-05T10:00:00.012Z,3\n",
       &kLinearizable,
       "satisfied",
       {{"return", "ts"}}},
      {"a no-break blank behind a key",
       "a.csv",
       "process,op,key,value,call,return\n0,write,x,1,0,4\n0,write,x\u00a0,2,5,9\n1,read,x,1,10,14\n",
       &kLinearizable,
       "violated",
       {}},
      {"semicolons behind each row",
       "a.csv",
       "process,op,key,value,call,return;;;\n0,write,x,1,0,4;;;\n0,write,x,2,5,9;;;\n1,read,x,1,10,14;;;\n",
       &kLinearizable,
       "violated",
       {}},
      {"ids that a spreadsheet has rounded",
       "a.csv",
       "process,op,key,value\n0,write,1.23457E+16,1\n",
       &kSequential,
       "for the key, found '1.23457E+16', which a spreadsheet has rounded",
       {}},
      {"how it ended, under a name of its own",
       "a.csv",
       "process,op,key,value,call,return,state\n0,write,x,1,0,4,done\n1,read,x,,5,9,timeout\n1,read,x,1,10,14,done\n",
       &kLinearizable,
       "satisfied",
       {}},
      {"a flag that nobody knows, up where reads have no answer",
       "a.csv",
       "process,op,key,value,call,return,crashed\n0,write,x,1,0,4,false\n1,read,x,,5,9,true\n1,read,x,1,10,14,false\n",
       &kLinearizable,
       "found 'true' in the column 'crashed'",
       {}},
      {"times called invoke and complete",
       "a.jsonl",
       "{\"invoke\":1,\"complete\":2,\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":1}\n"
       "{\"invoke\":3,\"complete\":4,\"process\":1,\"op\":\"read\",\"key\":\"x\",\"value\":1}\n",
       &kLinearizable,
       "satisfied",
       {}},
      {"Go's missing errors",
       "a.csv",
       "process,op,key,value,call,return,err\n0,write,x,1,0,4,<nil>\n0,write,x,2,5,9,<nil>\n1,read,x,1,10,14,<nil>\n",
       &kLinearizable,
       "violated",
       {}},
      {"a cas that only ever expected nothing",
       "a.csv",
       "client,op,key,old,new,ok,begin,end\na,cas,x,,1,true,0,1\nb,cas,x,,2,false,2,3\n",
       &kLinearizable,
       "satisfied",
       {}},
      {"an array for each client",
       "a.json",
       R"([[{"client":"a","op":"put","key":"x","value":1,"start":0,"end":4},{"client":"a","op":"put","key":"x","value":2,"start":5,"end":9}],[{"client":"b","op":"get","key":"x","value":1,"start":10,"end":14}]])",
       &kLinearizable,
       "violated",
       {}},
      {"JSON whose first object is longer than what a format is recognised by",
       "a.json",
       "[{\"value\":\"" + std::string(5000, 'a') + "\",\"client\":1,\"op\":\"put\"},{\"value\":2,\"client\":1,\"op\":\"get\"}]",
       &kSequential,
       "violated",
       {}},
      {"a list as Python prints it",
       "a.json",
       "[{'client': 'a', 'op': 'put', 'value': 1}, {'client': 'b', 'op': 'get', 'value': 2}]",
       &kSequential,
       "violated",
       {}},
      {"files that were put together, each with its mark",
       "a.jsonl",
       "\ufeff{\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":1,\"call\":0,\"return\":1}\n\ufeff{\"process\":1,\"op\":\"read\","
       "\"key\":\"x\",\"value\":null,\"call\":2,\"return\":3}\n",
       &kLinearizable,
       "violated",
       {}},
      {"a fence below an empty line",
       "a.jsonl",
       "\n```json\n{\"process\":0,\"op\":\"read\",\"key\":\"x\",\"value\":1}\n```\n",
       &kSequential,
       "violated",
       {}},
      {"a cas from nothing, beside its key",
       "a.edn",
       "{:type :invoke, :f :cas, :process 0, :value [\"k\" nil 2]}\n{:type :ok, :f :cas, :process 0, :value [\"k\" nil 2]}\n{:type "
       ":invoke, :f :read, :process 1, :value [\"k\" nil]}\n{:type :ok, :f :read, :process 1, "
       ":value [\"k\" 2]}\n",
       &kLinearizable,
       "satisfied",
       {}},
      {"Jepsen's events with clients of another name",
       "a.json",
       R"([{"type":"invoke","f":"write","value":[1,5],"client":0},{"type":"ok","f":"write","value":[1,5],"client":0},{"type":"invoke","f":"write","value":[2,6],"client":0},{"type":"ok","f":"write","value":[2,6],"client":0},
{"type":"invoke","f":"read","value":[1,null],"client":1},{"type":"ok","f":"read","value":[1,5],"client":1}])",
       &kLinearizable,
       "satisfied",
       {}},
      {"Jepsen's events with clients of a name that nobody knows",
       "a.edn",
       "{:type :invoke, :f :read, :user 1}\n{:type :ok, :f :read, :user 1, :value 3}\n",
       &kSequential,
       "found no :process, but found the unknown field :user",
       {}},
      {"a mapping of members that are not there",
       "a.edn",
       "{:type :invoke, :f :read, :process 1}\n{:type :ok, :f :read, :process 1, :value 3}\n",
       &kSequential,
       "found no field 'who'",
       {{"process", "who"}}},
      {"a drain that crashed, beside a queue that was found empty",
       "a.edn",
       "{:type :invoke, :f :enqueue, :process 0, :value 1}\n{:type :ok, :f :enqueue, :process 0, :value 1}\n{:type :invoke, :f :drain, "
       ":process 0}\n{:type :info, :f :drain, :process 0}\n{:type :invoke, :f :dequeue, :process 1}\n"
       "{:type :ok, :f :dequeue, :process 1, :value nil}\n",
       &kLinearizable,
       "satisfied",
       {}},
      {"a log with the line ends of old Macs",
       "a.log",
       "0\t:invoke\t:write\t4\r0\t:ok\t:write\t4\r0\t:invoke\t:read\tnil\r0\t:ok\t:read\t5\r",
       &kLinearizable,
       "violated",
       {}},
      {"LiMo's registers",
       "a.hist",
       "# @object register\n[1] call write(a)\n[1] return\n[2] call write(b)\n[2] return\n[1] call read(a)\n[1] return\n",
       &kLinearizable,
       "violated",
       {}},
      {"another compression",
       "a.jsonl.xz",
       std::string("\xFD"
                   "7zXZ\0\0\4",
                   8),
       &kLinearizable,
       "found a file compressed by xz; expected text, or text compressed by gzip or Zstandard. Run: xz -dc ",
       {}},
  };
}

class OwnFiles : public testing::TestWithParam<OwnFile> {};

TEST_P(OwnFiles, AreReadAsTheyAreMeant) {
  const test::TemporaryFolder folder;
  const auto loaded = load(folder.write(GetParam().name, GetParam().text), nullptr, {.columns = GetParam().columns});
  if (!loaded) {
    EXPECT_TRUE(loaded.error().front().message.starts_with(GetParam().expected)) << loaded.error().front().message;
    return;
  }
  EXPECT_EQ(name_of(check(loaded->history, *GetParam().model).answer), GetParam().expected);
}

INSTANTIATE_TEST_SUITE_P(Adapters, OwnFiles, testing::ValuesIn(own_files()));

TEST(Lint, NamesKeysThatDifferInBlanksAlone) {
  HistoryBuilder builder;
  for (const char* key : {"x", "x\u00a0"})
    builder.add({.kind = Kind::write, .process = builder.process(0), .key = builder.key(Value(key)), .value = builder.value(1)});
  const std::vector<LintFinding> findings = lint(std::move(builder).build().value());
  EXPECT_TRUE(std::ranges::any_of(findings, [](const LintFinding& finding) { return finding.rule == "similar-names"; }));
}

}  // namespace
}  // namespace clio
