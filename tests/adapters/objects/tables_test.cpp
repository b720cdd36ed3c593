// Tables and JSON with names of their own, of objects that users write.
#include <gtest/gtest.h>

#include <filesystem>
#include <sstream>

#include "adapters/format.hpp"
#include "adapters/lint.hpp"
#include "adapters/objects/lua_object.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/check.hpp"
#include "checker/history/user_object.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

HistoryOrErrors read(const char* format, const std::string& text, std::shared_ptr<const UserObject> object,
                     std::map<std::string, std::string> columns = {}) {
  const std::string padded = text + std::string(kPaddingBytes, '\0');
  return read_text(*format_named(format), std::string_view(padded).substr(0, text.size()),
                   {.columns = std::move(columns), .object = std::move(object)});
}

/// What an operation was asked and what it answered, as JSON.
std::string told(const History& history, std::size_t i) {
  const OpId op{static_cast<std::uint32_t>(i)};
  return history.value_at(history.expected(op)).to_json() +
         (history.success(op) ? " -> " + history.value_at(history.value(op)).to_json() : "");
}
std::string told(const HistoryOrErrors& history, std::size_t i) { return history ? told(*history, i) : history.error().front().message; }

Answer linearizable(const HistoryOrErrors& history) { return check(*history, kLinearizable).answer; }

TEST(ArgumentsOfScripts, MayBeCalledNodeOrHaveAHyphen) {
  const auto object = lua_object("x.lua", "function elect(state, op) return op.node .. op['lease-id'] end").value();
  const std::string asked = R"({"lease-id":7,"node":"n1","op":"elect"} -> "n17")";
  EXPECT_EQ(told(read("csv", "process,op,node,lease-id,result\n0,elect,n1,7,n17\n", object), 0), asked);
  EXPECT_EQ(told(read("jepsen-edn",
                      "{:process 0 :type :invoke :f :elect :node \"n1\" :lease-id 7}\n{:process 0 :type :ok :f :elect :result \"n17\"}\n",
                      object),
                 0),
            asked);
}

TEST(ArgumentsOfScripts, AreAskedAboutIfTheyMayBeBlankStrings) {
  const auto object = lua_object("x.lua", "function put(state, op) state.value = op.value end").value();
  for (const auto& [cell, value] : {std::pair{" ", R"(" ")"}, {R"("")", R"("")"}}) {
    const std::string text = std::string("process,op,value,key\n0,put,") + cell + ",x\n";
    EXPECT_NE(told(read("csv", text, object), 0).find("may be a string or null"), std::string::npos) << text;
    EXPECT_NE(told(read("csv", text, object, {{"exact", "value"}}), 0).find(std::string(R"("value":)") + value), std::string::npos) << text;
  }
}

const std::string kLease =
    "Client;Operation;Key;Result;Start;End\n"
    "a;Acquire;backup;1;0;5\n"
    "b;acquire;backup;held;6;9\n"
    "a;release;backup;;10;\n"
    "b;acquire;backup;";

TEST(TablesOfUsersObjects, KeepNamesOfOperationsAndGiveAnswers) {
  const HistoryOrErrors right = read("csv", kLease + "2;20;25\n", shipped_object("lease"));
  EXPECT_EQ(told(right, 0), R"({"key":"backup","op":"acquire"} -> 1)");
  EXPECT_EQ(told(right, 1), R"({"key":"backup","op":"acquire"} -> "held")");
  EXPECT_EQ(told(right, 2), R"({"key":"backup","op":"release"})");
  EXPECT_EQ(linearizable(right), Answer::satisfied);
  EXPECT_EQ(linearizable(read("csv", kLease + "1;20;25\n", shipped_object("lease"))), Answer::violated);
}

TEST(TablesOfUsersObjects, HaveMembersThatTheObjectAsksFor) {
  const Result<std::shared_ptr<const UserObject>, InputError> object = lua_object("quota.lua", R"(
    initial = { left = 10 }
    function take(state, op)
      if op.amount > state.left then return { ok = false } end
      state.left = state.left - op.amount
      return { ok = true, left = state.left }
    end)");
  ASSERT_TRUE(object);
  // A latency, an id and an amount are members only where somebody asks for them.
  const std::string names = "process,op,amount,note,result,call,return\n";
  const HistoryOrErrors history =
      read("csv",
           names + "1,take,7,\"{\"\"from\"\":\"\"x\"\"}\",\"{\"\"ok\"\":true,\"\"left\"\":3}\",0,5\n2,take,4,,\"{\"\"ok\"\":false}\",6,7\n",
           *object);
  EXPECT_EQ(told(history, 0), R"({"amount":7,"note":{"from":"x"},"op":"take"} -> {"left":3,"ok":true})");
  EXPECT_EQ(linearizable(history), Answer::satisfied);
}

TEST(TablesOfUsersObjects, AreWrittenSoThatTheyReadBack) {
  std::size_t tables = 0;
  for (const auto& file : std::filesystem::directory_iterator(test::source_dir() + "/histories/objects")) {
    const auto loaded = load(file.path().string());
    ASSERT_TRUE(loaded) << loaded.error().front().message;
    std::ostringstream text;
    const std::vector<std::string> lost = format_named("csv")->write(loaded->history, text, {.lossy = true});
    EXPECT_EQ(lost.front(), "the object " + loaded->history.header().user->name() + " (pass --object when you read the table)");
    const HistoryOrErrors again = read("csv", text.str(), loaded->history.header().user);
    ASSERT_TRUE(again) << again.error().front().message << "\n" << text.str();
    ASSERT_EQ(again->size(), loaded->history.size());
    for (std::size_t i = 0; i < again->size(); ++i) EXPECT_EQ(told(again, i), told(loaded->history, i)) << text.str();
    ++tables;
  }
  EXPECT_GE(tables, 24u);
}

TEST(TablesOfUsersObjects, MayBeEvents) {
  const std::string events = "time,process,type,f,key,value\n1,a,invoke,add,k,5\n2,a,ok,add,k,5\n3,b,invoke,read,k,\n4,b,ok,read,k,";
  EXPECT_EQ(linearizable(read("csv", events + "5\n", object_named_or_built_in("counter"))), Answer::satisfied);
  const HistoryOrErrors wrong = read("csv", events + "6\n", object_named_or_built_in("counter"));
  EXPECT_EQ(told(wrong, 0), R"({"key":"k","op":"add","value":5})");
  EXPECT_EQ(told(wrong, 1), R"({"key":"k","op":"read"} -> 6)");
  EXPECT_EQ(linearizable(wrong), Answer::violated);
}

TEST(TablesOfUsersObjects, TakeAMappingOfOperationsAndOfFields) {
  const HistoryOrErrors history = read(
      "json", R"([{"who":"a","what":"lock","door":"x","said":1,"from":0,"to":5}])", shipped_object("lease"),
      {{"process", "who"}, {"op", "what"}, {"acquire", "lock"}, {"key", "door"}, {"result", "said"}, {"call", "from"}, {"return", "to"}});
  EXPECT_EQ(told(history, 0), R"({"key":"x","op":"acquire"} -> 1)");
}

TEST(TablesOfUsersObjects, OfOthersInJsonNeedNoMapping) {
  const HistoryOrErrors history = read("json",
                                       R"({"client":"a","operation":"acquire","key":"x","result":1,"start":0,"end":5})"
                                       "\n",
                                       shipped_object("lease"));
  EXPECT_EQ(told(history, 0), R"({"key":"x","op":"acquire"} -> 1)");
}

TEST(TablesOfUsersObjects, NameAnOperationThatTheObjectDoesNotHave) {
  EXPECT_EQ(told(read("csv", "process,op,key,call,return\na,aquire,x,1,2\n", shipped_object("lease")), 0),
            "the object lease has no operation \"aquire\"; did you mean acquire?\n"
            "  - If it does not read or write data: clio check --columns ignore=aquire --object lease FILE");
}

TEST(TablesOfUsersObjects, SayWhereSomeAnswersAreMissing) {
  const HistoryOrErrors history = read(
      "csv", "process,op,key,result,call,return\na,acquire,x,1,1,2\na,release,x,null,3,4\na,acquire,x,,5,6\n", shipped_object("lease"));
  ASSERT_TRUE(history) << history.error().front().message;
  EXPECT_EQ(lint(*history).front().rule, "missing-answers");
}

}  // namespace
}  // namespace clio
