// Files that are parts of one run: the warning when they are judged one by one, and --join.

#include <gtest/gtest.h>

#include <format>
#include <nlohmann/json.hpp>
#include <regex>
#include <string>
#include <vector>

#include "src/analysis/judgement/joined_files.hpp"
#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

class JoinedLogs : public testing::Test {
 protected:
  std::string table(const std::string& name, const std::string& rows) const {
    return folder_.write(name, "process,op,key,value,call,return\n" + rows);
  }
  int check(std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"check", "--json"});
    const test::Said said = test::run_clio(arguments);
    said_ = said.text;
    return said.status;
  }
  int join(const std::string& model, const std::string& a, const std::string& b, std::vector<std::string> more = {}) {
    more.insert(more.end(), {"--join", "-m", model, a, b});
    return check(more);
  }
  [[nodiscard]] bool said(const std::string& phrase) const { return said_.contains(phrase); }

  test::TemporaryFolder folder_;
  std::string said_;
};

TEST_F(JoinedLogs, KeepTheirMarksAndTheirUnit) {
  const std::string names = "process,op,key,value,call_ms,return_ms,final\n";
  const std::string ann = folder_.write("ann.csv", names + "ann,write,k,7,1010,1020,\n");
  const std::string bob = folder_.write("bob.csv", names + "bob,read,k,,1030.5,1040,\nbob,read,k,7,1100,1110,true\n");
  EXPECT_EQ(join("eventual", ann, bob), 0) << said_;
  const ReadOptions reading{.staleness = duration_of("10.5").value(), .settled_after = duration_of("11ms").value()};
  const Judgement judgement = judge_joined({ann, bob}, nullptr, reading, {}, {});
  ASSERT_TRUE(judgement.judged());
  EXPECT_EQ(judgement.history().header().staleness, 105);
  EXPECT_FALSE(judgement.history().marked_final(OpId{1})) << "it was called 10.5 ms after the write in the other file";
}

TEST_F(JoinedLogs, WeighUnknownWordsTogether) {
  const std::string bob = folder_.write("bob.csv", "process,op,key,value,call,return,err\nbob,read,k,,30,40,ErrAbsent\n");
  EXPECT_EQ(join("linearizable", table("late.csv", "ann,write,k,7,35,45\nann,read,k,7,50,55\n"), bob), 0) << said_;
  const std::string ann = table("ann.csv", "ann,write,k,7,10,20\nann,write,j,7,35,45\n");
  EXPECT_EQ(join("linearizable", ann, bob), 2) << said_;
  EXPECT_TRUE(said("ok=ErrAbsent")) << said_;
  EXPECT_EQ(join("linearizable", ann, bob, {"--columns", "ok=ErrAbsent"}), 1) << said_;
}

TEST_F(JoinedLogs, FollowTheRulesOfTheirConcatenation) {
  struct Case {
    std::vector<std::string> ann, bob;  // the fields that vary; bob's operations come later
    int status;
    std::string answer = {};  // to the question about a flag that bob never has
  };
  const std::vector<Case> cases{
      {{R"("write","value":0)", R"("read","value":0,"found":true)"}, {R"("read","value":0)"}, 1, "read.no=found:"},
      {{R"("write","value":0)", R"("read","value":0,"found":true)"},
       {R"("read","value":0)", R"("write","value":3,"duration":5)"},
       1,
       "read.no=found:"},
      {{R"("write","value":0)", R"("read","value":0,"found":true)"},
       {R"("read","value":0)", R"("write","value":3,"type":"x")"},
       1,
       "read.no=found:"},
      {{R"("write","value":5)", R"("read","value":5,"exists":true)", R"("delete")"}, {R"("read","value":0)"}, 0, "read.no=exists:"},
      {{R"("add","value":1)", R"("add","value":-1)"}, {R"("read","value":0)"}, 0},
      {{R"("write","value":1)", R"("cas","expected":1,"value":2,"swapped":true)"},
       {R"("cas","expected":7,"value":8)"},
       0,
       "cas.no=swapped:"},
      {{R"("cas","expected":null,"value":8,"swapped":true)"}, {R"("cas","expected":null,"value":9,"result":true)"}, 1},
      {{R"("cas","expected":null,"value":8,"swapped":true)"}, {R"("cas","expected":8,"value":9,"result":true)"}, 0},
      {{R"("read","value":0,"not_found":true)", R"("write","value":0)"}, {R"("read","value":0)"}, 0},
      {{R"("read","value":0,"not_found":true)", R"("write","value":0)", R"("delete")"}, {R"("read","value":0)"}, 1},
      {{R"("read","value":"")", R"("write","value":"a")", R"("delete")"}, {R"("write","value":"")", R"("read","value":"")"}, 0}};
  for (const char* process : {"client", "process"}) {  // with the second name, a file without a flag looks like the native format
    for (const Case& one : cases) {
      int time = 1000;
      const auto lines = [&](const std::string& name, const std::vector<std::string>& operations) {
        std::string text;
        for (const std::string& fields : operations) {
          time += 10;
          text += std::format(R"({{"{}":"{}","key":"k","op":{},"call":{},"return":{}}})", process, name, fields, time, time + 5) + "\n";
        }
        return text;
      };
      const std::string ann = lines("ann", one.ann), bob = lines("bob", one.bob);
      const int status = check({"-m", "linearizable", folder_.write("all.jsonl", ann + bob)});
      EXPECT_TRUE(status == one.status || process == std::string("process")) << ann << bob << said_;
      const std::string a = folder_.write("a.jsonl", ann), b = folder_.write("b.jsonl", bob);
      EXPECT_EQ(join("linearizable", a, b), one.answer.empty() ? status : 2) << ann << bob << said_;
      if (one.answer.empty()) continue;
      EXPECT_TRUE(said_.contains(one.answer)) << said_;
      EXPECT_EQ(join("linearizable", a, b, {"--columns", one.answer}), one.status) << ann << bob << said_;
    }
  }
}

TEST_F(JoinedLogs, ShareTheirRulesIfOneLacksAFieldOrHasAnother) {
  const std::string ann = folder_.write("a.jsonl", R"({"client":1,"op":"write","key":"k","value":0}
{"client":1,"op":"read","key":"k","value":0,"found":true})");
  for (const std::string extra : {R"("duration":5)", R"("type":"x")"}) {
    const std::string bob = folder_.write("b.jsonl", R"({"client":2,"op":"write","key":"k","value":3,)" + extra + "}\n" +
                                                         R"({"client":2,"op":"read","key":"k","value":0,)" + extra + "}\n");
    EXPECT_EQ(join("sequential", ann, bob), 2) << extra << said_;
    EXPECT_EQ(join("sequential", ann, bob, {"--columns", "read.no=found:"}), 1) << extra << said_;
    EXPECT_EQ(join("sequential", ann, bob, {"--columns", "read.ok=found:"}), 0) << extra << said_;
  }
}

TEST_F(JoinedLogs, AcceptEachWayToSayThatACasSwapped) {
  const std::string ann =
      folder_.write("a.jsonl", R"({"client":1,"op":"cas","key":"k","expected":null,"value":2,"swapped":true,"status":"ok"})");
  const auto bob = [&](const char* outcome, int read) {
    return folder_.write("b.jsonl", std::format(R"({{"client":2,"op":"cas","key":"k","expected":2,"value":3,{}}}
{{"client":2,"op":"read","key":"k","value":{},"status":"ok"}})",
                                                outcome, read));
  };
  EXPECT_EQ(join("sequential", ann, bob(R"("success":true,"status":"ok")", 3)), 0) << said_;
  EXPECT_EQ(join("sequential", ann, bob(R"("status":"ok")", 3)), 2) << said_;
  EXPECT_EQ(join("sequential", ann, bob(R"("status":"ok")", 3), {"--columns", "cas.ok=swapped:"}), 0) << said_;
  EXPECT_EQ(join("sequential", ann, bob(R"("status":"ok")", 2), {"--columns", "cas.ok=swapped:"}), 1) << said_;
}

TEST_F(JoinedLogs, AskAboutAFlagThatOnlyOneTableHas) {
  const std::string names = "client,op,key,value,found,start,end\n";
  const std::string ann = folder_.write("a.csv", names + "ann,write,k,0,,10,11\nann,read,k,0,True,12,13\n");
  const auto bob = [&](const std::string& rows) { return folder_.write("b.csv", "op,client,key,value,start,end,host\n" + rows); };
  EXPECT_EQ(join("linearizable", ann, bob("read,bob,k,0,14,15,h\n")), 2) << said_;
  EXPECT_EQ(join("linearizable", ann, bob("write,bob,k,7,14,15,h\nread,bob,k,7,16,17,h\n")), 0) << said_;
  const std::string explicit_flags = folder_.write("c.csv", names + "cy,read,k,,False,1,2\ncy,write,k,0,,10,11\ncy,read,k,0,True,12,13\n");
  EXPECT_EQ(join("linearizable", explicit_flags, bob("read,bob,k,0,14,15,h\n")), 0) << "that writer omits no flag\n" << said_;
}

TEST_F(JoinedLogs, AskIfOnlyOneWriterStoresTheEmptyString) {
  const std::string ann = folder_.write("a.jsonl", R"({"client":1,"op":"write","key":"k","value":"","start":1001,"end":1002})");
  const std::string bob = folder_.write("b.jsonl", R"({"thread":2,"op":"read","key":"k","value":"","start":1003,"end":1004})");
  EXPECT_EQ(join("linearizable", ann, bob), 2) << said_;
  EXPECT_EQ(join("linearizable", ann, bob, {"--initial", "null"}), 0) << said_;
}

TEST_F(JoinedLogs, AskIfAnEmptyCellMayBeTheEmptyString) {
  const std::string ann = folder_.write("a.jsonl", R"({"client":"a","op":"write","key":"k","value":"","start":1001,"end":1002})");
  const auto bob = [&](const std::string& cell) { return table("b.csv", "b,read,k," + cell + ",1003,1004\n"); };
  EXPECT_EQ(join("linearizable", ann, bob("")), 2) << said_;
  EXPECT_EQ(join("linearizable", ann, bob(""), {"--columns", "exact=value"}), 1) << said_;
  EXPECT_EQ(join("linearizable", ann, bob("\"\""), {"--columns", "exact=value"}), 0) << said_;
}

TEST_F(JoinedLogs, MayBeIndentedArrays) {
  const auto array = [&](const std::string& name, const char* operation, int value, int start) {
    nlohmann::json rows;
    for (const std::string& client : {name, name + "2"})
      rows.push_back({{"client", client},
                      {"op", operation},
                      {"key", "a}" + std::string(5000, 'b')},
                      {"value", value},
                      {"start", start},
                      {"end", start + 1}});
    const std::string in_compact_style = std::regex_replace(rows.dump(2), std::regex(R"(\},\s+\{)"), "}, {");
    return folder_.write(name + ".json", name == "ann" ? in_compact_style : nlohmann::json{{"ops", rows}}.dump(2));
  };
  EXPECT_EQ(join("linearizable", array("ann", "write", 7, 1001), array("bob", "read", 7, 1003)), 0) << said_;
  EXPECT_EQ(join("linearizable", array("ann", "write", 7, 1003), array("bob", "read", 7, 1001)), 1) << said_;
}

TEST_F(JoinedLogs, RaiseTheQuestionsOfOneFile) {
  const std::string names = "session,txn,op,key,value,start,end\n";
  const std::string ann = folder_.write("ann.csv", names + "ann,1,write,x,1,1000,1002\nann,1,write,y,1,1003,1005\n");
  const std::string bob = folder_.write("bob.csv", names + "bob,2,read,x,,1007,1008\nbob,2,read,y,,1009,1010\n");
  EXPECT_EQ(join("strict-serializable", ann, bob), 2) << said_;
  EXPECT_EQ(join("strict-serializable", ann, bob, {"--columns", "commits=later"}), 0) << said_;
  EXPECT_EQ(join("strict-serializable", ann, bob, {"--columns", "commits=included"}), 1) << said_;
  const std::string writer = folder_.write("w.jsonl", R"({"process":0,"op":"write","key":"k","value":0.30000000000000001})");
  EXPECT_EQ(join("sequential", writer, folder_.write("r.jsonl", R"({"process":1,"op":"read","key":"k","value":0.3})")), 2) << said_;
}

TEST_F(JoinedLogs, NeedAWordOnSpellingsThatDiffer) {
  const std::string padded = table("a.csv", "a,write,007,1,0,1\n"), plain = table("b.csv", "b,read,7,,2,3\n");
  EXPECT_EQ(join("linearizable", padded, plain), 2) << said_;
  EXPECT_EQ(join("linearizable", padded, plain, {"--columns", "loose=key", "--join-times", "shared"}), 1) << said_;
  const std::string writer = table("c.csv", "a,write,x,1,0,1\n"), bytes = table("d.csv", "b,read,x,b'1',2,3\n");
  EXPECT_EQ(join("linearizable", writer, bytes), 2) << said_;
  EXPECT_TRUE(said("two spellings")) << said_;
  EXPECT_EQ(join("linearizable", writer, bytes, {"--columns", "loose=value", "--join-times", "shared"}), 0) << said_;
}

TEST_F(JoinedLogs, KeepTheirAnnotations) {
  const std::string ann = folder_.write("ann.jsonl", R"({"annotation":"crash of n0","begin":15,"end":35}
{"process":"ann","op":"write","key":"k","value":7,"call":10,"return":20}
{"process":"ann","op":"write","key":"j","value":7,"call":35,"return":45})");
  const std::string bob = folder_.write("bob.jsonl", R"({"process":"bob","op":"read","key":"k","value":null,"call":30,"return":40})");
  EXPECT_EQ(join("linearizable", ann, bob), 1) << said_;
  EXPECT_TRUE(said("crash of n0, ongoing since before the read")) << said_;
}

TEST_F(JoinedLogs, AreRefusedIfTheyStateDifferentUnits) {
  const std::string ann = folder_.write("ann.csv", "process,op,key,value,call_ms,return_ms\nann,write,k,7,100000,100001\n");
  const std::string bob = folder_.write("bob.csv", "process,op,key,value,call_s,return_s\nbob,read,k,,2000,2001\n");
  EXPECT_EQ(join("linearizable", ann, bob), 2) << said_;
  EXPECT_NE(said_.find("state different units"), std::string::npos) << said_;
}

TEST_F(JoinedLogs, AreNamedWhenJudgedAloneAndViolateTogether) {
  const std::string ann = table("ann.csv", "ann,write,k,7,10,20\n"), bob = table("bob.csv", "bob,write,j,1,25,26\nbob,read,k,,30,40\n");
  for (const auto& paths : {std::vector{folder_.path().string()}, std::vector{ann, bob}}) {
    EXPECT_EQ(check(paths), 2);
    EXPECT_TRUE(said("look like parts of one run, so their separate verdicts may be wrong")) << said_;
  }
  EXPECT_EQ(check({"--join", "-m", "linearizable", folder_.path().string()}), 1) << said_;
  EXPECT_TRUE(said("Operation 0 is in " + ann + ":2; operation 2 is in " + bob + ":3.")) << said_;
  EXPECT_EQ(join("sequential", ann, bob), 0) << said_;
}

TEST_F(JoinedLogs, PassSeparatelyIfJoiningChangesNothingOrTheUserSaysSo) {
  const std::string ann = table("ann.csv", "ann,write,k,7,10,20\nann,read,k,7,21,22\n");
  const std::string right = table("bob.csv", "bob,write,k,8,30,40\nbob,read,k,8,41,42\n");
  const std::string stale = table("eve.csv", "eve,read,k,,30,40\n");
  EXPECT_EQ(check({"-m", "linearizable", ann, right}), 0) << said_;
  EXPECT_EQ(check({"-m", "linearizable", ann, stale}), 2) << said_;
  EXPECT_EQ(check({"-m", "linearizable", "--separate", ann, stale}), 0) << said_;
  const std::string same_id = table("client1.csv", "0,write,k,7,10,20\n0,read,k,7,21,22\n");
  EXPECT_EQ(check({"-m", "linearizable", same_id, table("client2.csv", "0,read,k,,30,40\n")}), 2) << said_;
}

TEST_F(JoinedLogs, AreNotSuspectedOfSeparateRuns) {
  const std::string run = "ann,write,k,7,10,20\nbob,read,k,7,30,40\n";
  EXPECT_EQ(check({table("1.csv", run), table("2.csv", run), table("3.csv", "eve,read,other,,1,2\n")}), 0);
  EXPECT_FALSE(said("parts of one run")) << said_;
}

TEST_F(JoinedLogs, GetOneScaleForTheirFractions) {
  const std::string write = table("a.csv", "ann,write,k,7,10.125,10.375\n");
  EXPECT_EQ(join("linearizable", write, table("b.csv", "bob,read,k,,10.5,11\n")), 1) << said_;
  EXPECT_EQ(join("linearizable", write, table("b.csv", "bob,read,k,,10.3,11\n")), 0) << said_;
  EXPECT_EQ(join("linearizable", table("a.csv", "ann,write,k,7,2024-05-31T12:00:00.125Z,2024-05-31T12:00:00.375Z\n"),
                 table("b.csv", "bob,read,k,,2024-05-31T12:00:01Z,2024-05-31T12:00:02Z\n")),
            1)
      << said_;
}

TEST_F(JoinedLogs, DoNotTakeAValueForATime) {
  const std::string read = table("a.csv", "ann,read,k,,0.2,0.45\nann,read,k,,0.5,0.7\n");
  EXPECT_EQ(join("linearizable", read, table("b.csv", "bob,write,k,1,0.1,0.25\n"), {"--join-times", "shared"}), 2) << said_;
  EXPECT_EQ(join("linearizable", read, table("b.csv", "bob,write,k,7,0.1,0.25\n"), {"--join-times", "shared"}), 1) << said_;
}

TEST_F(JoinedLogs, NeedAWordOnLocalTimes) {
  const std::string write = table("a.csv", "ann,write,k,7,2024-05-31T12:00:00.5+02:00,2024-05-31T12:00:01+02:00\n"),
                    local = table("b.csv", "bob,read,k,,2024-05-31 09:00:03,2024-05-31 09:00:04\n");
  EXPECT_EQ(join("linearizable", write, local), 2);
  EXPECT_TRUE(said("dates without a time zone")) << said_;
  EXPECT_EQ(join("linearizable", write, local, {"--join-times", "shared"}), 0) << said_;
  EXPECT_EQ(join("linearizable", write, table("c.csv", "bob,read,k,,2024-05-31T10:00:03Z,2024-05-31T10:00:04Z\n")), 1) << said_;
  EXPECT_EQ(join("linearizable", table("d.csv", "ann,write,k,7,2024-05-31 09:00:00,2024-05-31 09:00:01\n"), local), 1) << said_;
}

TEST_F(JoinedLogs, TakeAClientThatOnlyReadsANamedObject) {
  const std::string add = table("a.csv", "ann,add,k,2,10,20\n");
  EXPECT_EQ(join("linearizable", add, table("b.csv", "bob,read,k,2,30,40\n"), {"--object", "counter"}), 0) << said_;
  EXPECT_EQ(join("linearizable", add, table("b.csv", "bob,read,k,0,30,40\n"), {"--object", "counter"}), 1) << said_;
}

TEST_F(JoinedLogs, NeedAWordOnClocksThatMayDiffer) {
  const std::string write = table("a.csv", "ann,write,k,7,0,20\n"), read = table("b.csv", "bob,write,j,1,0,1\nbob,read,k,,30,40\n");
  EXPECT_EQ(join("linearizable", write, read), 2);
  EXPECT_TRUE(said("relative to different starting points")) << said_;
  EXPECT_EQ(join("linearizable", write, read, {"--join-times", "shared"}), 1);
  EXPECT_EQ(join("sequential", write, read, {"--join-times", "none"}), 0);
  EXPECT_EQ(join("linearizable", table("s.csv", "ann,write,k,7,1700000000,1700000002\n"),
                 table("ms.csv", "bob,read,k,,1700000001000,1700000001500\n")),
            2);
  EXPECT_TRUE(said("units may differ")) << said_;
}

TEST_F(JoinedLogs, HaveNoRealTimeIfOneHasNone) {
  const std::string timed = table("a.csv", "ann,read,k,,30,40\nann,write,k,7,10,20\n"),
                    untimed = folder_.write("b.history", "bob: R(k)7\n");
  EXPECT_EQ(join("linearizable", timed, untimed), 2);
  EXPECT_TRUE(said("joined without real time")) << said_;
  EXPECT_EQ(join("read-your-writes", timed, untimed), 1) << "a client's order is that of its calls: " << said_;
}

TEST_F(JoinedLogs, NeedAWordOnNamesThatCollide) {
  const std::string write = table("a.csv", "0,write,k,7,10,20\n"), read = table("b.csv", "0,read,k,,30,40\n");
  EXPECT_EQ(join("sequential", write, read), 2);
  EXPECT_TRUE(said("process 0 is in")) << said_;
  EXPECT_EQ(join("sequential", write, read, {"--join-processes", "shared"}), 1);
  EXPECT_EQ(join("sequential", write, read, {"--join-processes", "per-file"}), 0);
  EXPECT_EQ(join("linearizable", write, table("c.csv", "0,read,k,,15,25\n")), 0) << "it does not depend on the clients: " << said_;
}

TEST_F(JoinedLogs, AreRefusedWhereTheyDisagree) {
  const std::string first = folder_.write("a.jsonl", R"({"process":0,"op":"write","key":1,"value":1})");
  const auto refuses = [&](const std::string& second, const std::string& why) {
    EXPECT_EQ(join("sequential", first, folder_.write("b.jsonl", second)), 2);
    EXPECT_TRUE(said(why)) << said_;
  };
  refuses("{\"clio\":1,\"object\":\"queue\"}\n{\"process\":1,\"op\":\"enqueue\",\"key\":1,\"value\":1}", "different object types");
  refuses("{\"clio\":1,\"initial\":5}\n{\"process\":1,\"op\":\"read\",\"key\":1,\"value\":1}", "different initial values");
  refuses(R"({"process":1,"op":"read","value":1})", "has keys");
  refuses(R"({"process":1,"op":"read","key":"1","value":null})", "the key 1 is a string in");
  refuses("{\"process\":1,\"op\":\"read\",\"key\":1,\"value\":1}\n{broken\n", "b.jsonl\",\"error\":{\"line\":2");
  EXPECT_EQ(join("sequential", first, first), 2);
  EXPECT_TRUE(said("listed twice")) << said_;
}

}  // namespace
}  // namespace clio
