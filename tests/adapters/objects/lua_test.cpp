// What a text may do, what it may not, and what is said of it.
#include <gtest/gtest.h>

#include "adapters/format.hpp"
#include "checker/check.hpp"
#include "checker/wording/describe.hpp"
#include "tests/adapters/objects/text_object.hpp"

namespace clio {
namespace {

using test::object_of;

History history_of(const std::string& text, const std::string& lines) {
  const std::string padded = lines + std::string(kPaddingBytes, '\0');
  HistoryOrErrors read = read_text(*format_named("native"), std::string_view(padded).substr(0, lines.size()), {.object = object_of(text)});
  if (read) return std::move(read).value();
  ADD_FAILURE() << read.error().front().message;
  return {};
}

/// The same whoever runs the text: with a fraction in it, that is Lua alone.
Answer sequential(const std::string& text, const std::string& lines) {
  const Answer answer = check(history_of(text, lines), kSequential).answer;
  EXPECT_EQ(check(history_of("local half = 0.5 " + text, lines), kSequential).answer, answer) << text;
  return answer;
}

/// What is said of a text whose operation `f` is wrong.
std::string complaint(const std::string& text) {
  const History history = history_of(text, "{\"process\":1,\"op\":\"f\",\"result\":1}\n");
  try {
    return std::string("nothing, but ") + std::string(name_of(check(history, kSequential).answer));
  } catch (const UserObjectError& error) {
    return error.what();
  }
}

TEST(LuaObject, TriesAllThatACorrectServerMayChoose) {
  const std::string coin =
      "function toss(state) state.side = choose('heads', 'tails') return state.side end function look(state) return state.side end";
  EXPECT_EQ(
      sequential(coin, "{\"process\":1,\"op\":\"toss\",\"result\":\"tails\"}\n{\"process\":1,\"op\":\"look\",\"result\":\"tails\"}\n"),
      Answer::satisfied);
  EXPECT_EQ(
      sequential(coin, "{\"process\":1,\"op\":\"toss\",\"result\":\"tails\"}\n{\"process\":1,\"op\":\"look\",\"result\":\"heads\"}\n"),
      Answer::violated);
  EXPECT_EQ(sequential(coin, "{\"process\":1,\"op\":\"toss\"}\n{\"process\":1,\"op\":\"look\",\"result\":\"heads\"}\n"), Answer::satisfied);
  const std::string two = "function f() return { choose(1, 2), choose(1, 2, 3) } end";
  EXPECT_EQ(sequential(two, "{\"process\":1,\"op\":\"f\",\"result\":[2,3]}\n"), Answer::satisfied);
  EXPECT_EQ(sequential(two, "{\"process\":1,\"op\":\"f\",\"result\":[3,2]}\n"), Answer::violated);
}

TEST(LuaObject, LearnsFromAReadWhatWasChosen) {
  const std::string coin =
      "reads = { 'look' } function toss(state) state.side = choose('heads', 'tails') end function look(state) return state.side end";
  const std::string toss = "{\"process\":1,\"op\":\"toss\"}\n", heads = "{\"process\":1,\"op\":\"look\",\"result\":\"heads\"}\n";
  EXPECT_EQ(sequential(coin, toss + heads + heads), Answer::satisfied);
  EXPECT_EQ(sequential(coin, toss + heads + "{\"process\":1,\"op\":\"look\",\"result\":\"tails\"}\n"), Answer::violated);
}

TEST(LuaObject, TellsTheProcessOnlyWhoeverAsks) {
  const std::string keeps = "function keep(state, op) state.last = op end function last(state) return state.last.process end";
  const std::string kept = "{\"process\":1,\"op\":\"keep\"}\n{\"process\":1,\"op\":\"last\",\"result\":1}\n";
  EXPECT_EQ(sequential(keeps, kept), Answer::satisfied);
  const std::string whole = "function keep(state, op) state.last = op end function last(state) return state.last end";
  const std::string without = "{\"process\":1,\"op\":\"keep\"}\n{\"process\":2,\"op\":\"last\",\"result\":{\"op\":\"keep\"}}\n";
  EXPECT_EQ(sequential(whole, without), Answer::satisfied);
}

TEST(LuaObject, WaitsWhereItIsBlocked) {
  const std::string gate =
      "function open(state) state.open = true end function pass(state) if not state.open then return blocked end return 'in' end";
  const std::string passes = "{\"process\":1,\"op\":\"pass\",\"result\":\"in\"}\n", opens = "{\"process\":2,\"op\":\"open\"}\n";
  EXPECT_EQ(sequential(gate, passes + opens), Answer::satisfied);
  EXPECT_EQ(sequential(gate, passes), Answer::violated);
}

/// Many of the same, so that the object's states are no longer looked at each time.
std::string often(const std::string& operation, const std::string& result) {
  std::string lines;
  for (int i = 0; i < 100; ++i)
    lines += "{\"process\":1,\"op\":\"" + operation + "\",\"value\":" + std::to_string(i) + ",\"result\":" + result + "}\n";
  return lines;
}

TEST(LuaObject, IsAskedAsIfItsStateHadBeenReadBack) {
  const std::string halves =
      "function add(state) state.n = (state.n or 0) + 0.5 + 0.5 end function text(state) return tostring(state.n) end";
  EXPECT_EQ(sequential(halves, "{\"process\":1,\"op\":\"add\"}\n" + often("text", "\"1\"")), Answer::satisfied);
  const std::string pair =
      "reads = { 'any', 'list' } function put(state) state[1] = 2 state[2] = 1 end function any(state) return unordered(state) end "
      "function list(state) return state end";
  const std::string before = often("put", "null") + often("any", "[1,2]");
  EXPECT_EQ(sequential(pair, before + often("list", "[2,1]")), Answer::satisfied);
  EXPECT_EQ(sequential(pair, before + often("list", "[1,2]")), Answer::violated);
  const std::string inner =
      "reads = { 'any', 'list' } function put(state) state.all = unordered{ 2, 1 } end "
      "function any(state) unordered(state.all) return state end function list(state) return { state.all } end";
  const std::string marked = often("put", "null") + often("any", "{\"all\":[1,2]}");
  EXPECT_EQ(sequential(inner, marked + often("list", "[[2,1]]")), Answer::satisfied);
  EXPECT_EQ(sequential(inner, marked + often("list", "[[1,2]]")), Answer::violated);
}

TEST(LuaObject, OnlyReadsWhereNoOperationChooses) {
  const std::string reads = "reads = { 'f' }\nfunction f(state) return state end\n";
  const std::string workload = "function workload(client)\n  return choose({ op = 'f' }, { op = 'g' })\nend\n";
  const std::string chooses = "function g(state) state.n = choose(1, 2) end\n";
  EXPECT_TRUE(object_of(reads + workload)->only_reads("f"));
  EXPECT_FALSE(object_of(reads + workload + chooses)->only_reads("f"));
  EXPECT_FALSE(object_of(chooses + reads + workload)->only_reads("f"));
  EXPECT_FALSE(
      object_of(reads + "function workload() return choose({ op = 'f' }, { op = 'g' }) end\n" + chooses + "--\nend_ = 1")->only_reads("f"));
}

TEST(LuaObject, IsNotBelievedByWhoeverChecksAnOrder) {
  for (const std::string hundred : {"100", "1e2"}) {  // only Lua reads the second
    const std::string late =
        "reads = { 'f' } function add(state) state.n = (state.n or 0) + 1 end function f(state) if state.n == " + hundred +
        " then state.n = 0 end return 1 end";
    const History history = history_of(late, often("f", "1") + often("add", "null") + "{\"process\":1,\"op\":\"f\",\"result\":1}\n");
    EXPECT_THROW(static_cast<void>(check(history, kSequential)), UserObjectError) << hundred;
  }
}

TEST(LuaObject, ComparesAnswersAsJson) {
  const auto answers = [&](const std::string& result, const std::string& recorded) {
    const std::string line = "{\"process\":1,\"op\":\"f\",\"result\":" + recorded + "}\n";
    const Answer answer = sequential("function f() return " + result + " end", line);
    EXPECT_EQ(sequential("function f() return choose(" + result + ") end", line), answer) << "compared by the server: " << result;
    return answer == Answer::satisfied;
  };
  EXPECT_TRUE(answers("unordered{3, 1, 2}", "[1,2,3]"));
  EXPECT_FALSE(answers("unordered{3, 1, 1}", "[1,3,3]"));
  EXPECT_FALSE(answers("{3, 1}", "[1,3]"));
  EXPECT_TRUE(answers("{}", "[]"));
  EXPECT_TRUE(answers("{}", "{}"));
  EXPECT_TRUE(answers("nil", "null"));
  EXPECT_TRUE(answers("{ a = null, b = 4 / 2 }", "{\"b\":2,\"a\":null}"));
  EXPECT_FALSE(answers("{ a = 1 }", "{\"a\":1,\"b\":2}"));
  EXPECT_FALSE(answers("{ a = 1, b = 2 }", "{\"a\":1}"));
  EXPECT_TRUE(answers("{ [0] = 5 }", "{\"0\":5}"));
  EXPECT_FALSE(answers("1", "\"1\""));
  EXPECT_TRUE(answers("1.0", "1"));
  EXPECT_FALSE(answers("'a'", "null"));
}

TEST(LuaObject, MayAnswerAnotherKindOfValueEachTime) {
  const std::string text =
      "initial = { at = 1 } local all = { null, true, 5, -500, 'ab', { 7 }, { 7, 8 }, { a = 1 }, { a = 2, b = 1 }, unordered{ 2, 1 } } "
      "function turn(state) state.at = state.at + 1 end function look(state) return all[state.at] end";
  std::string turns;
  for (int i = 1; i < 10; ++i)
    turns += "{\"process\":0,\"op\":\"turn\",\"call\":" + std::to_string(2 * i) + ",\"return\":" + std::to_string(2 * i + 1) + "}\n";
  const auto seen = [&](const std::string& recorded) {
    const History history =
        history_of(text, turns + "{\"process\":1,\"op\":\"look\",\"result\":" + recorded + ",\"call\":0,\"return\":99}\n");
    return check(history, kLinearizable).answer;
  };
  for (const char* const answer : {"null", "true", "5", "-500", "\"ab\"", "[7]", "[7,8]", "{\"a\":1}", "{\"a\":2,\"b\":1}", "[1,2]"})
    EXPECT_EQ(seen(answer), Answer::satisfied) << answer;
  for (const char* const other :
       {"false", "6", "-501", "\"a\"", "[]", "[8]", "[7,8,9]", "{\"a\":2}", "{\"c\":3}", "{\"1\":7,\"a\":1}", "[1,2,3]"})
    EXPECT_EQ(seen(other), Answer::violated) << other;
}

TEST(LuaObject, SaysWhereAndWhyItIsWrong) {
  EXPECT_EQ(complaint("function f(state)\n  return state.x.y\nend"),
            "thing.lua:2: attempt to index a nil value (field 'x') (operation 0, line 1)");
  EXPECT_EQ(complaint("function f() while true do end end"),
            "thing.lua:1: runs for too long: is there an infinite loop? (operation 0, line 1)");
  EXPECT_EQ(complaint("function f() return ('x'):rep(300 << 20) end"),
            "thing.lua: f: needs more than 256 MB of memory (operation 0, line 1)");
  EXPECT_EQ(complaint("function f(state) local t = { ('x'):rep(10000) } for i = 1, 25 do t = { t, t } end return t end"),
            "thing.lua: f: needs more than 256 MB of memory (operation 0, line 1)");
  EXPECT_NE(complaint("function f() count = 1 end").find("thing.lua:1: sets the global count"), std::string::npos);
  EXPECT_NE(complaint("local n = 0 function f() n = n + 1 return n end").find("is not deterministic"), std::string::npos);
  EXPECT_NE(complaint("function f(state) for i = 1, 40 do state.t = { state.t } end end").find("nested more than 32 tables deep"),
            std::string::npos);
  EXPECT_NE(complaint("function f(state) state.f = f return 1 end").find("the state contains a function"), std::string::npos);
  EXPECT_NE(complaint("reads = { 'f' } function f(state) state.n = 1 return 1 end").find("changes the state, although `reads` lists it"),
            std::string::npos);
}

TEST(LuaObject, ReachesNoFilesClocksOrOtherTexts) {
  for (const char* name : {"io", "os", "require", "load", "dofile", "loadfile", "debug", "package", "coroutine", "math.random",
                           "string.dump", "_G", "print"}) {
    EXPECT_EQ(complaint("function f() return " + std::string(name) + " == nil and 1 or 0 end"), "nothing, but satisfied") << name;
  }
}

TEST(LuaObject, IsRefusedWhereItsTextIsWrong) {
  const auto wrong = [](const char* text) {
    const auto read = lua_object("folder/thing.lua", text);
    return read ? std::string("nothing") : std::to_string(read.error().line) + " " + read.error().message;
  };
  EXPECT_EQ(wrong("x = 1\nfunction f(").substr(0, 14), "2 thing.lua:2:");
  EXPECT_NE(wrong("local x = 1").find("defines no operations"), std::string::npos);
  EXPECT_EQ(wrong("function f() end"), "nothing");
}

TEST(LuaObject, KeepsOneStateForEqualTables) {
  const auto made = object_of("function f(state, op) for _, name in ipairs(op.value) do state[name] = 2 * 0.5 end end");
  const std::unique_ptr<UserObject::Server> server = made->serve();
  std::vector<std::string> after;
  for (const Value::Array& order : {Value::Array{"a", "b", "c"}, Value::Array{"c", "a", "b"}}) {
    const Value request = Value::object({{"op", "f"}, {"value", order}});
    server->step(server->initial({}, {}), {.request = request, .process = {}}, after);
  }
  ASSERT_EQ(after.size(), 2u);
  EXPECT_EQ(after[0], after[1]);
}

TEST(LuaObject, IsShownWithItsOwnWords) {
  const History plain =
      history_of("function take(state, op) return 1 end", "{\"process\":\"a\",\"op\":\"take\",\"key\":\"x\",\"limit\":3,\"result\":1}\n");
  EXPECT_EQ(describe(plain, OpId{}), "a take(x,limit=3)->1");
  const History named = history_of("function take() return 1 end function describe(op) return 'takes ' .. op.key end",
                                   "{\"process\":\"a\",\"op\":\"take\",\"key\":\"x\",\"result\":1}\n");
  EXPECT_EQ(describe(named, OpId{}), "a takes x->1");
}

TEST(LuaObject, JudgesTransactions) {
  const std::string counter = "function add(state, op) state.n = (state.n or 0) + op.value return state.n end";
  const std::string both =
      "{\"process\":1,\"txn\":[{\"op\":\"add\",\"key\":\"x\",\"value\":1,\"result\":1},{\"op\":\"add\",\"key\":\"y\",\"value\":1,"
      "\"result\":2}]}\n";
  const std::string other =
      "{\"process\":2,\"txn\":[{\"op\":\"add\",\"key\":\"x\",\"value\":1,\"result\":2},{\"op\":\"add\",\"key\":\"y\",\"value\":1,"
      "\"result\":1}]}\n";
  EXPECT_EQ(check(history_of(counter, both + other), kSerializable).answer, Answer::violated);
  const std::string later = "{\"process\":2,\"txn\":[{\"op\":\"add\",\"key\":\"y\",\"value\":1,\"result\":1}]}\n";
  EXPECT_EQ(check(history_of(counter, both + later), kSerializable).answer, Answer::satisfied);
}

TEST(LuaObject, IsNamedWhereAnOperationIsNot) {
  const std::string lines = "{\"process\":1,\"op\":\"acquier\"}\n" + std::string(kPaddingBytes, ' ');
  const HistoryOrErrors read = read_text(*format_named("native"), std::string_view(lines).substr(0, lines.size() - kPaddingBytes),
                                         {.object = object_of("function acquire() end function release() end")});
  ASSERT_FALSE(read.has_value());
  EXPECT_EQ(read.error().front().message, "the object thing has no operation \"acquier\"; did you mean acquire?");
}

}  // namespace
}  // namespace clio
