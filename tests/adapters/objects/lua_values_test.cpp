// Values reach a script and come back unchanged, or the script is refused with the reason.
#include <gtest/gtest.h>

#include <sstream>

#include "adapters/formats/native/native.hpp"
#include "adapters/lint.hpp"
#include "adapters/objects/shipped.hpp"
#include "tests/adapters/objects/script_verdict.hpp"
#include "tests/adapters/objects/text_object.hpp"

namespace clio {
namespace {

using test::object_of;
using test::read_lines;
using test::script_verdict;
using testing::IsSubstring;

/// The verdict on one call of a function that returns `expression`.
std::string returning(const std::string& expression, const std::string& members) {
  return script_verdict(object_of("function f(state, op) return " + expression + " end"), {R"("op":"f",)" + members});
}

TEST(LuaValues, ALongListIsSortedWithoutTheClockAndKeepsTheOrderOfTies) {
  const auto object = object_of(R"(function f(state, op)
    local list, numbers = {}, {}
    for i = 1, op.value do list[i], numbers[i] = { key = i * i % 7, place = i }, i * 7919 % 1009 end
    table.sort(list, function(a, b) return a.key < b.key end)
    table.sort(numbers)
    for i = 2, op.value do
      local a, b = list[i - 1], list[i]
      if a.key > b.key or (a.key == b.key and a.place >= b.place) or numbers[i - 1] >= numbers[i] then return i end
    end
    return #list + #numbers
  end)");
  for (const int size : {101, 128, 601})
    EXPECT_EQ(script_verdict(object, {R"("op":"f","value":)" + std::to_string(size) + R"(,"result":)" + std::to_string(2 * size)}),
              "satisfied")
        << size;
}

TEST(LuaValues, ATableInTwoPlacesOfTheStateStaysOneTable) {
  for (const std::string initial : {"local t = { n = 0 } initial = { a = t, b = { t } }",
                                    "function initial() local s = { n = 0, b = {} } s.a, s.b[1] = s, s return s end"}) {
    const auto object = object_of(initial + " function add(state) state.a.n = state.a.n + 1 end function get(s) return s.b[1].n end");
    EXPECT_EQ(script_verdict(object, {R"("op":"add")", R"("op":"add")", R"("op":"get","result":2)"}), "satisfied") << initial;
    EXPECT_EQ(script_verdict(object, {R"("op":"add")", R"("op":"get","result":0)"}), "violated") << initial;
  }
}

TEST(LuaValues, EqualTablesStayApartAndSharedOnesAreAnsweredInFull) {
  const auto object = object_of(
      "function put(state, op) state.a, state.b, state.c = op.value, op.value, { 1 } end "
      "function grow(state) table.insert(state.a, 2) return state end");
  const std::string put = R"("op":"put","value":[1])";
  EXPECT_EQ(script_verdict(object, {put, R"("op":"grow","result":{"a":[1,2],"b":[1,2],"c":[1]})"}), "satisfied");
  EXPECT_EQ(script_verdict(object, {put, R"("op":"grow","result":{"a":[1,2],"b":[1],"c":[1]})"}), "violated");
}

TEST(LuaValues, ATableThatIsComparedCannotBeStored) {
  for (const char* const script : {"local FREE = {} initial = { owner = FREE } function f(state) return state.owner == FREE end",
                                   "Phase = { IDLE = {} } function f(state) state.p = Phase.IDLE return Phase.IDLE ~= state.p end",
                                   "A = {} NAMES = { [A] = 'a' } initial = { A } function f(state) return NAMES[state[1]] end"})
    EXPECT_PRED_FORMAT2(IsSubstring, "stores only copies", script_verdict(object_of(script), {R"("op":"f","result":true)"})) << script;
  for (const char* const script : {"local NONE = {} local function g() return NONE end function f(state) return g() == NONE end",
                                   "LIMITS = { n = 1 } function f(state) state.limits = LIMITS return LIMITS.n == #LIMITS + 1 end"})
    EXPECT_EQ(script_verdict(object_of(script), {R"("op":"f","result":true)"}), "satisfied") << script;
}

TEST(LuaValues, EveryValueIsToldFromItsNeighbours) {
  const std::vector<std::string> values{"null",
                                        "false",
                                        "0",
                                        "0.5",
                                        "1e300",
                                        "9007199254740992",
                                        "9007199254740993",
                                        "-1",
                                        "9223372036854775807",
                                        "9223372036854775808",
                                        "18446744073709551614",
                                        "18446744073709551615",
                                        R"("")",
                                        R"("a\u0000b")",
                                        R"("a\u0000c")",
                                        "[]",
                                        "[null]",
                                        "[null,null]",
                                        "[1,null,2]",
                                        R"({"a":null})",
                                        R"({"0":1})",
                                        R"({"00":1})",
                                        "[18446744073709551615]"};
  for (const std::string answer : {"state.v", "choose(state.v)"}) {  // compared as bytes, and inside Lua
    const auto object = object_of("function put(state, op) state.v = op.value end function get(state) return " + answer + " end");
    for (std::size_t i = 0; i < values.size(); ++i) {
      for (std::size_t j = i == 0 ? 0 : i - 1; j <= i + 1 && j < values.size(); ++j) {
        EXPECT_EQ(script_verdict(object, {R"("op":"put","value":)" + values[i], R"("op":"get","result":)" + values[j]}),
                  i == j ? "satisfied" : "violated")
            << values[i] << " " << values[j] << " " << answer;
      }
    }
  }
}

TEST(LuaValues, ANumberAsAKeyHasOneName) {
  EXPECT_EQ(returning("{ [2] = 1 }", R"("result":{"2":1})"), "satisfied");
  EXPECT_EQ(returning("{ [-2] = 1, [0.5] = 1 }", R"("result":{"-2":1,"0.5":1})"), "satisfied");
  for (const std::string name : {"02", "2.0", "0x2", " 2"})
    EXPECT_EQ(returning("{ [2] = 1 }", R"("result":{")" + name + R"(":1})"), "violated") << name;
}

TEST(LuaValues, LargeIntegersAreExactOrRefused) {
  const std::string given = R"("a":18446744073709551614,"b":18446744073709551615,"result":)";
  for (const char* const truth :
       {"op.a ~= op.b and op.a < op.b and op.a > math.maxinteger and op.b < 2^64 and op.a <= op.a", "op.a + 1 == op.b and op.b - op.a == 1",
        "op.b % 10 == 5 and op.b // 2 == math.maxinteger and op.b >> 60 == 15 and op.a & 3 == 2",
        "type(op.a) == 'number' and math.type(op.a) == 'integer' and tonumber(op.a) == op.a",
        "math.tointeger(op.a) == op.a and math.floor(op.b) == op.b and tonumber('ffffffffffffffff', 16) ~ 1 == -2",
        "'#' .. op.b == '#18446744073709551615' and tonumber(tostring(op.b)) == op.b", "next({ [op.b] = 1, [op.a] = 1 }) == op.a"})
    EXPECT_EQ(returning(truth, given + "true"), "satisfied") << truth;
  EXPECT_EQ(returning("{ [op.b] = 1 }", given + R"({"18446744073709551615":1})"), "satisfied");
  EXPECT_PRED_FORMAT2(IsSubstring, "outside -2^63 to 2^64 - 1", returning("op.b + 1", given + "0"));
  EXPECT_PRED_FORMAT2(IsSubstring, "large integer", returning("op.b ~ 1", given + "0"));
  EXPECT_PRED_FORMAT2(IsSubstring, "which Lua rounds", returning("op.b == 18446744073709551615", given + "true"));
  const std::string id = R"("op":"generate","value":1844674407370955161)";
  EXPECT_EQ(script_verdict(shipped_object("ids"), {id + "4", id + "5"}), "satisfied");
  EXPECT_EQ(script_verdict(shipped_object("ids"), {id + "4", id + "4"}), "violated");
}

TEST(LuaValues, NullIsAnAbsentArgumentWhereTheScriptTestsForOne) {
  for (const char* const script :
       {"function f(state, op) if op.ttl then return 1 end return 0 end", "function f(s, request) return request.ttl or 0 end",
        "function f(state, op) local a, t = op.a, op['ttl'] return t == nil and 0 or 1 end",
        "local function g(a, t) if not t then return 0 end end function f(state, op) return g(1, op.ttl) end",
        "function f(state, op) if (op.ttl) then return 1 end return 0 end",
        "function f(state, op) if (op.op and op.ttl) then return 1 end return 0 end",
        "function f(state, op) local t <const> = op.other or op.ttl return t and 1 or 0 end",
        "local function g(asked) return asked.ttl or 0 end function f(state, op) return g(op) end",
        "local M = {} function M.g(t) return t or 0 end function f(state, op) return M.g(op.ttl) end",
        "function g(state, op) return op.ttl or 0 end function f(state, op) return g(state, op) end",
        "function f(state, op) return op.options.ttl or 0 end"})
    EXPECT_EQ(script_verdict(object_of(script), {R"("op":"f","ttl":null,"options":{"ttl":null},"result":0)"}), "satisfied") << script;
  EXPECT_EQ(script_verdict(shipped_object("log"), {R"("op":"append","value":null,"offset":null,"token":null,"result":0)",
                                                   R"("op":"read","offset":null,"limit":null,"result":[null])"}),
            "satisfied");
}

TEST(LuaValues, NullStaysAValueWhereTheScriptKeepsItOrAsksForIt) {
  EXPECT_EQ(returning("op.x and op.x == null", R"("x":null,"result":true)"), "satisfied");
  EXPECT_EQ(returning("{ op.x, op.x }", R"("x":null,"result":[null,null])"), "satisfied");
  const auto stack = object_of(
      "function put(state, op) local v = op.item table.insert(state, v) end "
      "function take(state) local v = table.remove(state) if v == nil then return 'empty' end return v end");
  EXPECT_EQ(script_verdict(stack, {R"("op":"put","item":null)", R"("op":"take","result":null)"}), "satisfied");
}

TEST(LuaValues, EachOperationGivesNullItsOwnMeaning) {
  const auto object = object_of(
      "function add(state, op) return op.value or 1 end function push(state, op) state[#state + 1] = op.value return #state end "
      "function keep(state, op) state.expiry = op.ttl end function look(state, op) return state.expiry or 0 end");
  EXPECT_EQ(script_verdict(object, {R"("op":"add","value":null,"result":1)", R"("op":"push","value":null,"result":1)",
                                    R"("op":"look","ttl":null,"result":0)"}),
            "satisfied");
}

TEST(LuaValues, NullIsRefusedWhereItsMeaningIsUnclear) {
  for (const char* const script : {"function f(state, op) state.expiry = op.ttl end function g(state) return state.expiry or 0 end",
                                   "function f(s, op) return s.ttl == op.ttl end",
                                   "function f(state, op) for _, step in ipairs(op.steps) do if step.ttl then return 1 end end end"}) {
    EXPECT_PRED_FORMAT2(IsSubstring, "\"ttl\" is null",
                        script_verdict(object_of(script), {R"("op":"f","ttl":null,"steps":[{"ttl":null}])"}));
  }
}

TEST(LuaValues, ArgumentsMayHaveNamesThatTheFormatAlsoUses) {
  for (const std::string name : {"node", "version", "name", "object", "initial", "clock", "annotation", "txn", "success"}) {
    const auto object = object_of("function f(state, op) return op." + name + " end");
    EXPECT_EQ(script_verdict(object, {"\"" + name + R"(":7,"op":"f","result":7)"}), "satisfied") << name;
  }
  const std::string transaction = R"({"process":0,"node":"n","txn":[{"op":"f","result":"n"}]})";
  EXPECT_EQ(check(read_lines(object_of("function f(s, op) return op.node end"), transaction).value(), kSerializable).answer,
            Answer::satisfied);
  EXPECT_PRED_FORMAT2(IsSubstring, "the script reads op.status", returning("op.status", R"("status":"ok","result":"ok")"));
}

TEST(LuaValues, ANodeIsWrittenOnceAndIsNoArgumentUnlessTheScriptReadsIt) {
  const std::string line = R"({"process":0,"op":"f","node":"n1"})";
  for (const bool reads : {false, true}) {
    const History history = read_lines(object_of(reads ? "function f(s, op) return op.node end" : "function f() end"), line).value();
    EXPECT_EQ(history.value_at(history.expected(OpId{})).member("node") != nullptr, reads);
    std::ostringstream written;
    EXPECT_TRUE(write_native(history, written).empty());
    EXPECT_PRED_FORMAT2(IsSubstring, line, written.str());
  }
}

TEST(LuaValues, TheInitialTableIsForAllKeysWhereItsMembersCannotBeInitialValues) {
  const auto versioned = shipped_object("versioned-register");
  const std::string get = R"("op":"get","key":"x","result":)", table = R"({"value":{"a":1},"version":3})";
  EXPECT_EQ(script_verdict(versioned, {get + table}, R"({"initial":)" + table + "}"), "satisfied");
  EXPECT_EQ(script_verdict(versioned, {get + table}, R"({"initial":{"x":)" + table + "}}"), "satisfied");
  EXPECT_EQ(script_verdict(versioned, {get + "null"}, R"({"initial":{"y":)" + table + "}}"), "satisfied");
  const auto owned = object_of("function initial(key, given) return { given and given.owner } end function get(state) return state[1] end");
  EXPECT_EQ(script_verdict(owned, {get + R"("a")"}, R"({"initial":{"owner":"a"}})"), "satisfied");
  EXPECT_EQ(script_verdict(shipped_object("tally"), {R"("op":"read","key":"x","value":0)"}, R"({"initial":{"y":0}})"), "satisfied");
}

TEST(LuaValues, AnInitialTableWithoutEffectIsReported) {
  const auto first_rule = [](const std::string& key) {
    const std::string lines = "{\"initial\":{\"y\":5}}\n{\"process\":0,\"op\":\"read\",\"value\":0,\"key\":\"" + key + "\"}\n";
    const std::vector<LintFinding> findings = lint(read_lines(shipped_object("tally"), lines).value());
    return findings.empty() ? "" : findings.front().rule;
  };
  EXPECT_EQ(first_rule("x"), "unused-initial");
  EXPECT_EQ(first_rule("y"), "");
}

TEST(LuaValues, ATableIsPrintedByItsContents) {
  EXPECT_EQ(returning("tostring(op.x) .. ('%s'):format(op.x)", R"("x":[1],"result":"table: [1]table: [1]")"), "satisfied");
}

TEST(LuaValues, AReadThatChangesTheStateIsNoticedAtAnyCall) {
  for (const std::string change :
       {"state.n = 0", "state['n'] = 0", "local x x, state.n = 1, 0", "local x state.n, x = 0, 1", "reset(state)"}) {
    const auto object =
        object_of("reads = { 'f' } local function reset(s) s.n = 0 end\nfunction f(state, op)\n if op.last then " + change + " end\nend");
    const std::unique_ptr<UserObject::Server> server = object->serve();
    const std::string state = server->initial({}, {});
    const auto ask = [&](bool last) {
      UserObject::Server::Reply reply;
      return server->reply(state, {.request = Value::object({{"op", "f"}, {"last", last}}), .process = {}}, reply);
    };
    for (int i = 0; i < 20; ++i) EXPECT_TRUE(ask(false));
    EXPECT_THROW(static_cast<void>(ask(true)), UserObjectError) << change;
  }
}

TEST(LuaValues, ABuiltInObjectCanBeAskedForByName) {
  for (const ShippedObject& built_in : built_in_texts()) {
    const auto object = object_at(std::string(built_in.name));
    ASSERT_TRUE(object.has_value()) << built_in.name;
    EXPECT_EQ(name_of(read_lines(*object, "{}\n").value().object()), built_in.name);
  }
  const auto text = object_at("text").value();
  EXPECT_EQ(script_verdict(text, {R"("op":"append","value":"a")", R"("op":"read","value":"a")"}), "satisfied");
  EXPECT_EQ(script_verdict(text, {R"("op":"append","value":"a")", R"("op":"read","value":"")"}), "violated");
}

}  // namespace
}  // namespace clio
