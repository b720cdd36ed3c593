// Limits on time and memory hold whatever a script does.
#include <gtest/gtest.h>

#include <atomic>

#include "adapters/objects/lua_pattern.hpp"
#include "checker/objects/object_state.hpp"
#include "tests/adapters/objects/script_verdict.hpp"
#include "tests/adapters/objects/text_object.hpp"

namespace clio {
namespace {

using test::object_of;
using testing::IsSubstring;

std::string verdict_on_body(const std::string& body) {
  return test::script_verdict(object_of("function f(state) " + body + " end"), {R"("op":"f","result":true)"});
}

TEST(LuaLimits, ALibraryCallThatWouldNotEndIsRefused) {
  std::string gaps = "local t = { ";  // whose length Lua takes for 2^61
  for (int i = 0; i < 62; ++i) gaps += "[1 << " + std::to_string(i) + "] = 1, ";
  gaps += "} ";
  const std::string hard = "(('a'):rep(60), ('a*'):rep(30) .. 'b'";
  for (const std::string& body :
       {std::string("table.move({}, 1, 1 << 60, 1)"), std::string("('a'):rep(1e6):gsub('x*', ('%0'):rep(1e6))"),
        gaps + "table.insert(t, 1, 0)", gaps + "table.remove(t, 1)",
        std::string("local s, t = ('a'):rep(1 << 22), {} for i = 1, 9999 do t[i] = s end table.sort(t)"), "string.gsub" + hard + ", '')"})
    EXPECT_PRED_FORMAT2(IsSubstring, "thing.lua:1: runs for too long", verdict_on_body(body)) << body;
  EXPECT_EQ(verdict_on_body("return (''):rep(1 << 60) == ''"), "satisfied");
}

TEST(LuaLimits, ALoopOfSlowCallsIsRefusedAlsoAtTheTopLevel) {
  const auto object = lua_object("thing.lua", "local list = {} while true do table.insert(list, 1, 0) end");
  ASSERT_FALSE(object.has_value());
  EXPECT_EQ(object.error().message, "thing.lua:1: runs for too long: is there an infinite loop?");
}

TEST(LuaLimits, OrdinaryCallsOnLongStringsWork) {
  EXPECT_EQ(verdict_on_body("local s, n = ('key=value;'):rep(2000), 0 for k, v in s:gmatch('(%w+)=(.-);') do n = n + #k + #v end "
                            "return n == 16000 and select(2, s:gsub('%f[%w]%a+', '')) == 4000 and s:find('=', -7, true) == 19994"),
            "satisfied");
  EXPECT_PRED_FORMAT2(IsSubstring, "malformed pattern", verdict_on_body("return ('a'):find('[a')"));
}

TEST(LuaLimits, ThePatternsThatBacktrackAreToldFromThoseThatMatchFirst) {
  constexpr std::uint64_t kLimit = 100'000;
  const std::string hard = "a*a*a*a*a*a*a*a*b", letters(60, 'a');
  const auto is_slow = [&](const std::string& front, const std::string& pattern) {
    return lua::rounds_of({.subject = front + letters, .pattern = pattern + hard, .anchors = true}, kLimit) > kLimit;
  };
  // Each pattern reaches the hard part after the first text, and not after the second.
  const std::vector<std::array<std::string, 3>> cases{
      {"^%d+", "12", "x"},    {"^[^%s-]", "x", "-"}, {"^[]x-z]", "]", "w"},  {"^%b()", "(())", "(()"}, {"^(.)%1", "xx", "xy"},
      {"^.%f[%l]", "X", "x"}, {"^x?y", "y", "z"},    {"^x-y", "xxy", "xxz"}, {"^()%.", ".", "x"},      {"^%W", "!", "1"}};
  for (const auto& [pattern, reaching, other] : cases) {
    EXPECT_TRUE(is_slow(reaching, pattern)) << pattern;
    EXPECT_FALSE(is_slow(other, pattern)) << pattern;
  }
  EXPECT_FALSE(is_slow("b", ""));
  EXPECT_GT(lua::rounds_of({.subject = "b" + letters, .pattern = hard, .matches = 2}, kLimit), kLimit);
  const std::string many(20'000, 'a');
  EXPECT_GT(lua::rounds_of({.subject = many + many, .pattern = many + "b", .plain = true}, kLimit), kLimit);
}

/// Each step makes a new state of 100 kB. Ten operations overlap, and no order of them is right.
History history_with_large_states() {
  std::string lines;
  for (int i = 0; i < 10; ++i)
    lines += R"({"op":"add","call":0,"return":1,"process":)" + std::to_string(i) + ",\"value\":" + std::to_string(i) + "}\n";
  lines += R"({"op":"get","call":2,"return":3,"process":0,"result":"wrong"})";
  const auto object = object_of(
      "initial = { order = '', ballast = ('x'):rep(100000) } function add(state, op) state.order = state.order .. op.value end "
      "function get(state) return state.order end");
  return test::read_lines(object, lines).value();
}

TEST(LuaLimits, LargeStatesCountAgainstTheMemoryLimitAtEveryStep) {
  const History history = history_with_large_states();
  const BaseRelations relations(history);
  Budget budget({.memory_bytes = 2'000'000});
  {
    const std::unique_ptr<ObjectSpace> space = ObjectSpace::of(relations, KeyId{}, nullptr, &budget);
    const auto walk = [&] {
      StateId state = space->initial();
      for (int i = 0; i < 100; ++i) state = space->step(state, OpId{}).value();
    };
    EXPECT_THROW(walk(), SpaceBudgetSpent);
    EXPECT_LT(space->bytes(), 2'000'000U);
  }
  EXPECT_EQ(budget.memory_left(), 2'000'000U);
  for (const Model* model : {&kLinearizable, &kSequential}) {
    const Verdict verdict = check(history, *model, {.limits = {.memory_bytes = 2 << 20}});
    EXPECT_EQ(verdict.answer, Answer::unknown);
    EXPECT_PRED_FORMAT2(IsSubstring, "memory limit", verdict.reason);
  }
}

TEST(LuaLimits, AnInterruptionIsNoticedBeforeTheNextStep) {
  const History history = history_with_large_states();
  const BaseRelations relations(history);
  std::atomic<bool> interrupted = false;
  Budget budget({.interrupted = &interrupted});
  const std::unique_ptr<ObjectSpace> space = ObjectSpace::of(relations, KeyId{}, nullptr, &budget);
  const StateId state = space->step(space->initial(), OpId{}).value();
  interrupted = true;
  EXPECT_THROW(static_cast<void>(space->step(state, OpId{})), SpaceBudgetSpent);
}

}  // namespace
}  // namespace clio
