// Users' objects that are queues, stacks or lists: which scripts show it, and that all that follows from it is right.
#include "checker/history/as_built_in.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <random>
#include <string>
#include <vector>

#include "adapters/formats/native/call_line.hpp"
#include "adapters/objects/lua_text.hpp"
#include "checker/check.hpp"
#include "checker/history/user_object.hpp"
#include "tests/adapters/objects/text_object.hpp"
#include "tests/checker/linearizable/random_histories.hpp"

namespace clio {
namespace {

using test::object_of;

/// One process puts so many values into each key, and takes one out that is the answer of the first.
History used(const std::shared_ptr<const UserObject>& object, int values, const Value& put_answer = {}, const std::string& take = "take") {
  HistoryBuilder builder({.object = Object::user, .user = object});
  const auto call = [&](Value::Members asked, const Value& answer) {
    asked.emplace_back("key", "k");
    builder.add({.kind = Kind::call,
                 .process = builder.process(0),
                 .key = builder.key("k"),
                 .value = builder.value(answer),
                 .expected = builder.value(Value::object(std::move(asked)))});
  };
  for (int i = 1; i <= values; ++i) call({{"op", "put"}, {"value", i}}, put_answer);
  call({{"op", take}}, 1);
  return std::move(builder).build().value();
}

std::string like(const std::string& text, int values = 40) {
  const std::optional<History> built_in = as_built_in(used(object_of(text), values));
  return built_in ? std::string(name_of(built_in->object())) : "nothing";
}

std::string object_with(const std::string& put, const std::string& take) {
  return "initial = {}\nfunction put(state, op)\n" + put + "\nend\nfunction take(state)\n" + take + "\nend\n";
}

TEST(AsBuiltIn, SeesQueuesStacksAndListsHoweverTheyAreWritten) {
  const std::string insert = "table.insert(state, op.value)";
  EXPECT_EQ(like(object_with(insert, "return table.remove(state, 1)")), "queue");
  EXPECT_EQ(like(object_with("state[#state + 1] = op.value", "if #state == 0 then return null end return table.remove(state, 1)")),
            "queue");
  EXPECT_EQ(like(object_with(insert, "return table.remove(state)")), "stack");
  EXPECT_EQ(like(object_with(insert, "local last = state[#state]\nif last == nil then return end\nstate[#state] = nil\nreturn last")),
            "stack");
  EXPECT_EQ(like(object_with(insert, "return table.remove(state, #state)")), "stack");
  EXPECT_EQ(like(object_with("if not state.jobs then state.jobs = {} end table.insert(state.jobs, { job = op.value, by = \"me\" })",
                             "if not state.jobs then return end\nlocal first = table.remove(state.jobs, 1)\n"
                             "if #state.jobs == 0 then state.jobs = nil end\nreturn first.job")),
            "queue");
  EXPECT_EQ(like("initial = { items = {} }\nfunction put(state, op) table.insert(state.items, op.value) end\n"
                 "function take(state) return state.items end"),
            "nothing")
      << "the answer of a list that is not there is an empty list";
}

TEST(AsBuiltIn, ReversesTheAnswersOfAListThatInsertsAtTheFront) {
  const std::string insert = "table.insert(state, 1, op.value)";
  EXPECT_EQ(like(object_with(insert, "return table.remove(state)")), "queue");
  EXPECT_EQ(like(object_with(insert, "return table.remove(state, 1)")), "stack");

  HistoryBuilder builder({.object = Object::user, .user = object_of(object_with(insert, "return state"))});
  const auto call = [&](Value::Members asked, const Value& answer) {
    builder.add({.kind = Kind::call,
                 .process = builder.process(0),
                 .key = builder.key("k"),
                 .value = builder.value(answer),
                 .expected = builder.value(Value::object(std::move(asked)))});
  };
  for (int i = 1; i <= 3; ++i) call({{"op", "put"}, {"value", i}}, {});
  call({{"op", "take"}}, Value::Array{3, 2, 1});
  const std::optional<History> list = as_built_in(std::move(builder).build().value());
  ASSERT_TRUE(list);
  EXPECT_EQ(list->value_at(list->value(id_at<OpId>(3))), Value(Value::Array{1, 2, 3}));
}

TEST(AsBuiltIn, TakesNothingForAQueueThatIsNone) {
  const std::string insert = "table.insert(state, op.value)", first = "return table.remove(state, 1)";
  const std::vector<std::pair<std::string, std::string>> others = {
      {insert, "return state[1]"},
      {insert, "return table.remove(state, 2)"},
      {insert, "if #state == 3 then return table.remove(state) end " + first},
      {insert, "if #state > 30 then return table.remove(state) end " + first},
      {"if #state == 2 then return blocked end " + insert, first},
      {"if #state < 35 then " + insert + " end", first},
      {insert + " " + insert, first},
      {insert, "return choose(table.remove(state, 1), null)"},
  };
  for (const auto& [put, take] : others) EXPECT_EQ(like(object_with(put, take)), "nothing") << put << "\n" << take;
}

/// A counter of five bits beside the queue, which no list shows, and which drops a value when it is full.
TEST(AsBuiltIn, TrustsNoStateThatCountsInAnotherWay) {
  std::string up = "return", down;
  for (const char bit : {'e', 'd', 'c', 'b', 'a'}) {
    const std::string name = std::string("state.") + bit;
    up = "if not " + name + " then " + name + " = true else " + name + " = nil " + up + " end";
    down = "if " + name + " then " + name + " = nil else " + name + " = true " + down + " end";
  }
  const std::string text = "initial = { items = {} }\nfunction put(state, op) " + up + " table.insert(state.items, op.value) end\n" +
                           "function take(state) if #state.items == 0 then return end " + down + " return table.remove(state.items, 1) end";
  EXPECT_EQ(like(text, 5), "queue");
  EXPECT_EQ(like(text, 40), "nothing");
}

/// Texts put together by chance from what is allowed: whichever is taken for a built-in object answers like it for as long as one asks.
TEST(AsBuiltIn, IsRightAboutTextsMadeByChance) {
  const std::vector<std::string> before = {"",
                                           "",
                                           "",
                                           "if #state == 2 then return end ",
                                           "if #state > 3 then table.remove(state, 1) end ",
                                           "if state.full then return end ",
                                           "if #state == 4 then state.full = true end ",
                                           "if state[2] == nil then state.few = true else state.few = nil end ",
                                           "state.used = true ",
                                           "if not state[1] then state.used = nil end "},
                                 put = {"table.insert(state, op.value)", "state[#state + 1] = op.value", "table.insert(state, 1, op.value)",
                                        "table.insert(state, op.value) table.insert(state, table.remove(state))"},
                                 take = {"return table.remove(state, 1)",
                                         "return table.remove(state)",
                                         "return table.remove(state, #state)",
                                         "local last = state[#state] if last then state[#state] = nil end return last",
                                         "if #state < 3 then return table.remove(state, 1) end return table.remove(state, #state - 1)",
                                         "if state[3] then return table.remove(state) end return table.remove(state, 1)",
                                         "return state[1]"};
  std::minstd_rand dice(3);
  const auto any = [&](const std::vector<std::string>& texts) { return texts[dice() % texts.size()]; };
  int known = 0, others = 0;
  for (int round = 0; round < 600 && !HasFailure(); ++round) {
    const std::string text = object_with(any(before) + any(before) + any(put), any(before) + any(take));
    const std::shared_ptr<const UserObject> object = object_of(text);
    ASSERT_NE(object->alike_from(), 0u) << text;
    const std::optional<History> built_in = as_built_in(used(object, 60));
    ++(built_in ? known : others);
    if (!built_in) continue;
    const std::unique_ptr<UserObject::Server> server = object->serve();
    std::string state = server->initial("k", {});
    std::deque<int> values;
    for (int i = 1; i <= 150; ++i) {
      const bool puts = dice() % 3 != 0 && values.size() < 60;
      const Value request = puts ? Value::object({{"op", "put"}, {"value", i}}) : Value::object({{"op", "take"}});
      Value answer;
      if (puts) {
        values.push_back(i);
      } else if (!values.empty()) {
        const bool last = built_in->object() == Object::stack;
        answer = last ? values.back() : values.front();
        last ? values.pop_back() : values.pop_front();
      }
      std::vector<std::string> after;
      server->step(state, {.request = request, .process = answer, .answer = &answer}, after);
      ASSERT_EQ(after.size(), 1u) << "operation " << i << " of\n" << text;
      state = after.front();
    }
  }
  EXPECT_GT(known, 30);
  EXPECT_GT(others, 30);
}

/// Long only in a way that no short list shows: a page that is full, or tiers.
TEST(AsBuiltIn, WaitsUntilTheListThatGrowsIsLong) {
  const std::string pages = object_with(
      "local page = state[#state] if page == nil or #page == 10 then if #state == 10 then return end page = {} state[#state + 1] = page "
      "end "
      "page[#page + 1] = op.value",
      "local page = state[#state] if page == nil then return null end local value = table.remove(page) "
      "if #page == 0 then state[#state] = nil end return value");
  const std::string tiers =
      "initial = { front = {}, back = {} }\nfunction put(state, op) if #state.front < 40 then table.insert(state.front, op.value) "
      "elseif #state.back < 60 then table.insert(state.back, op.value) end end\nfunction take(state) "
      "local value = table.remove(state.front, 1) if #state.back > 0 then table.insert(state.front, table.remove(state.back, 1)) end "
      "return value end";
  for (const std::string& text : {pages, tiers}) {
    EXPECT_NE(object_of(text)->alike_from(), 0u);
    EXPECT_NE(like(text, 30), "nothing") << text;
    EXPECT_EQ(like(text, 500), "nothing") << text;
  }
}

TEST(AsBuiltIn, LetsTheServerCompareEmptyTables) {
  const std::string take = "if #state == 0 then return {} end return table.remove(state, 1)";
  EXPECT_EQ(like(object_with("table.insert(state, op.value)", take)), "nothing") << "{} and [] are the same answer";
}

/// Each looks at values, places or the number of operations in another way, and is a queue for a while.
TEST(AsBuiltIn, DoesNotTrustATextThatLooksAtValues) {
  const std::string first = "return table.remove(state, 1)", insert = "table.insert(state, op.value) ";
  for (const std::string looks : {"if op.value == 7 then return end ",
                                  "if 7 == op.value then return end ",
                                  "if op.value ~= state[1] then end ",
                                  "if op.value < 3 then return end ",
                                  "if state[op.value] then return end ",
                                  "if ({ [7] = 1 })[op.value] then return end ",
                                  "local odd = { false, true } if odd[op.value] then return end ",
                                  "if type(op.value) == \"string\" then return end ",
                                  "if (\"x\"):rep(op.value) then end ",
                                  "local n = op.value + 1 ",
                                  "local n = op.value .. \"\" ",
                                  "local n = -op.value ",
                                  "for i = op.value, 3 do return end ",
                                  "while state[1] do return end ",
                                  "repeat local n until true ",
                                  "if op.key then return end ",
                                  "if op.process then return end ",
                                  "local t = type if t(op.value) then end ",
                                  "local e = _ENV ",
                                  "local f = { type } f[1](op.value) ",
                                  "local t = table ",
                                  "if op.value.x then end for i = 1, 2 do end ",
                                  "state.n = #state ",
                                  "local n = #state if n == 5 then end ",
                                  "state[3] = nil ",
                                  "state[2], state[1] = state[1], state[2] ",
                                  "table.insert(state, 2, op.value) ",
                                  "table.remove(state, state.n) ",
                                  "table.concat(state) ",
                                  "if #state == 500 then return end ",
                                  "if not pcall then end if op.value // 1 then end ",
                                  "if op.value & 1 then end ",
                                  "goto done ::done:: ",
                                  "local s = 1.5 ",
                                  "tostring(op.value) ",
                                  "state[#op] = 1 ",
                                  "if op['key'] then end ",
                                  "if op['\\107ey'] then end ",
                                  "if #state >= 1.e2 then return end ",
                                  "function table.insert(a, b) end ",
                                  "table.insert(state, #state, op.value) ",
                                  "-- a comment\r if op.value == 3 then return end "}) {
    EXPECT_EQ(lua::alike_from(object_with(looks + insert, first)), 0u) << looks;
  }
  EXPECT_NE(lua::alike_from(object_with(insert, first)), 0u);
}

TEST(AsBuiltIn, ReadsTheTextAsLuaDoes) {
  const std::string queue = object_with("table.insert(state, op.value)", "return table.remove(state, 1)");
  for (const std::string harmless :
       {"-- op.value == 7\n", "--[[ a + b\n c ]] ", "--[==[ ]] a < b ]==] ", "local name = [[a == b]]\n", "local name = 'it\\'s a == b'\n",
        "function workload(client)\n  return choose({ op = \"put\", value = client.value + 1 }, { op = \"take\" })\nend\n",
        "function describe(op)\n  return \"put \" .. op.value\nend\n", "reads = { \"take\" }\n"})
    EXPECT_NE(lua::alike_from(harmless + queue), 0u) << harmless;
  EXPECT_EQ(lua::alike_from("local name = \"\" .. 1\n" + queue), 0u);
  EXPECT_EQ(lua::alike_from(queue + "--[[ never ends"), lua::alike_from(queue));
  for (const std::string no_helper :
       {"local function describe(state, op) return op.value == 3 end\n",
        "function workload(state, op) return op.value == 3 end\nother = workload\n", "local workload = 1 + 1 "})
    EXPECT_EQ(lua::alike_from(no_helper + queue), 0u) << no_helper;
  EXPECT_EQ(lua::alike_from("-- nothing but a comment"), 0u);
  for (const std::string broken :
       {"x = 1 function workload(client) choose()", "end end function workload", "function workload", "x = [==", "x = 'a\\"})
    EXPECT_EQ(lua::may_choose(broken), broken.contains("choose")) << broken;
}

TEST(LuaText, SaysWhetherAnOperationIsLeftAlone) {
  const std::string whole = object_with("state.by = op.by table.insert(state, op.value)", "return table.remove(state, 1)");
  EXPECT_TRUE(lua::only_reads_members(whole, "op"));
  EXPECT_TRUE(lua::only_reads_members("function workload(op)\n  op.value = 3\n  return { op = \"put\" }\nend\n" + whole, "op"));
  for (const std::string changes :
       {"op.value = nil ", "op.value, state.n = 1, 2 ", "state.n, op.value = 1, 2 ", "op['value'] = 1 ", "local o = op ",
        "state.last = op ", "table.insert(op, 1) ", "op.list[1] = 2 ", "op.list.first = 2 ", "function op.seen() end ", "local e = _ENV ",
        "table.sort(state, function(a) op.value = a end) ", "local function workload(o) op.value = nil\nend "})
    EXPECT_FALSE(lua::only_reads_members(object_with(changes, ""), "op")) << changes;
}

TEST(AsBuiltIn, AsksForAnswersThatTheBuiltInObjectUnderstands) {
  const std::string insert = "table.insert(state, op.value)", first = "return table.remove(state, 1)";
  const std::shared_ptr<const UserObject> queue = object_of(object_with(insert, first)),
                                          polite = object_of(object_with(insert + " return \"ok\"", first)),
                                          counting = object_of(object_with(insert + " return 1", first)),
                                          one = object_of(object_with(insert, "if #state == 0 then return 1 end " + first)),
                                          waiting = object_of(object_with(insert, "if #state == 0 then return blocked end " + first));
  EXPECT_TRUE(as_built_in(used(queue, 3)));
  EXPECT_FALSE(as_built_in(used(queue, 3, "ok")));
  EXPECT_TRUE(as_built_in(used(polite, 3, "ok")));
  EXPECT_FALSE(as_built_in(used(polite, 3)));
  EXPECT_FALSE(as_built_in(used(counting, 3, 2)));
  EXPECT_FALSE(as_built_in(used(one, 3))) << "1 is a value, and says that there is none";
  EXPECT_TRUE(as_built_in(used(waiting, 3)));
  EXPECT_FALSE(as_built_in(used(queue, 0)));
}

TEST(AsBuiltIn, KeepsTheNumbersOfKeysAndProcesses) {
  const std::shared_ptr<const UserObject> object = object_of(object_with("table.insert(state, op.value)", "return table.remove(state, 1)"));
  HistoryBuilder builder({.object = Object::user, .user = object});
  builder.set_timed(true);
  const KeyId keys[] = {builder.key("one"), builder.key("other")};
  const ProcessId processes[] = {builder.process("one"), builder.process("other")};
  for (const std::size_t i : {1u, 0u}) {
    const auto call = [&](Value::Members asked, const Value& answer, Time at) {
      asked.emplace_back("key", builder.key_name(keys[i]));
      const ValueId request = builder.value(Value::object(std::move(asked)));
      builder.add({.kind = Kind::call,
                   .process = processes[i],
                   .key = keys[i],
                   .value = builder.value(answer),
                   .expected = request,
                   .call = at,
                   .response = at + 1});
    };
    call({{"op", "put"}, {"value", "first"}}, {}, 0);
    call({{"op", "put"}, {"value", "second"}}, {}, 2);
    call({{"op", "take"}}, i == 0 ? "first" : "second", 4);
  }
  const History history = std::move(builder).build().value();
  const std::optional<History> built_in = as_built_in(history);
  ASSERT_TRUE(built_in);
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    EXPECT_EQ(built_in->key(op), history.key(op));
    EXPECT_EQ(built_in->process(op), history.process(op));
  }
  const Verdict verdict = check(history, kLinearizable);
  ASSERT_EQ(verdict.answer, Answer::violated);
  EXPECT_EQ(verdict.counterexample->operations, (std::vector<OpId>{OpId{0}, OpId{1}, OpId{2}}));
  EXPECT_TRUE(verdict.counterexample->validated);
}

/// A queue that gives out its values in the right order so many times, and then the last two the wrong way round.
Verdict verdict_after(int rounds, const std::string& script) {
  HistoryBuilder builder({.object = Object::user, .user = object_of(script)});
  builder.set_timed(true);
  Time now = 0;
  const auto call = [&](Value::Members asked, const Value& answer) {
    builder.add({.kind = Kind::call,
                 .process = builder.process(0),
                 .key = builder.key("k"),
                 .value = builder.value(answer),
                 .expected = builder.value(Value::object(std::move(asked))),
                 .call = now,
                 .response = now + 1});
    now += 2;
  };
  for (int value = 1; value <= rounds + 2; ++value) {
    call({{"op", "put"}, {"value", value}}, {});
    if (value != rounds + 1) call({{"op", "take"}}, value);
  }
  return check(std::move(builder).build().value(), kLinearizable);
}

TEST(AsBuiltIn, IsValidatedOnTheScriptOrSaysThatItIsNot) {
  const std::string queue = object_with("table.insert(state, op.value)", "return table.remove(state, 1)");
  const Verdict brief = verdict_after(5, queue), lengthy = verdict_after(100, queue);
  ASSERT_TRUE(brief.counterexample && lengthy.counterexample);
  EXPECT_EQ(brief.engine, "script as queue, fifo");
  EXPECT_TRUE(brief.counterexample->validated) << brief.counterexample->degraded;
  EXPECT_EQ(lengthy.counterexample->operations.size(), 3u);
  EXPECT_FALSE(lengthy.counterexample->validated);
  EXPECT_EQ(lengthy.counterexample->degraded, "not validated against the script itself, only against the equivalent built-in queue");
}

struct Written {
  Object object;
  std::string text;
};

class WrittenAnew : public testing::TestWithParam<Written> {};

/// With answers of many kinds: verdicts are those of the built-in object, and whoever checks the evidence asks the text.
TEST_P(WrittenAnew, HasTheVerdictsOfTheBuiltInObject) {
  const std::shared_ptr<const UserObject> object = object_of(GetParam().text);
  const Model* const models[] = {&kLinearizable, &kSequential, &kCache};
  int violated = 0, alike = 0;
  for (std::uint64_t seed = 0; seed < 400 && !HasFailure(); ++seed) {
    const test::Recipe recipe{.object = GetParam().object,
                              .operations_max = 8,
                              .keys = 1 + static_cast<int>(seed % 2),
                              .values = 1 + static_cast<int>(seed % 4),
                              .unknown = 15,
                              .failed = 5};
    const History built_in = test::random_history(recipe, seed);
    const HistoryOrErrors own = native::as_calls(built_in, object);
    ASSERT_TRUE(own.has_value()) << own.error().front().message;
    alike += as_built_in(*own) ? 1 : 0;
    const std::vector<Verdict> expected = check(built_in, models, {.explain = false}), found = check(*own, models);
    for (std::size_t i = 0; i < expected.size(); ++i) {
      EXPECT_EQ(found[i].answer, expected[i].answer) << models[i]->id << ", seed " << seed;
      if (found[i].answer != Answer::violated) continue;
      ++violated;
      EXPECT_TRUE(found[i].counterexample->validated) << found[i].counterexample->degraded << ", seed " << seed;
    }
  }
  EXPECT_GT(violated, 20);
  EXPECT_GT(alike, 100);
}

INSTANTIATE_TEST_SUITE_P(AsBuiltIn, WrittenAnew,
                         testing::Values(Written{Object::queue,
                                                 "initial = {}\nfunction enqueue(state, op) state[#state + 1] = { job = op.value } end\n"
                                                 "function dequeue(state) if #state > 0 then return table.remove(state, 1).job end end"},
                                         Written{Object::stack,
                                                 "initial = {}\nfunction push(state, op) state[#state + 1] = op.value end\n"
                                                 "function pop(state) local last = state[#state] state[#state] = nil return last end"},
                                         Written{Object::list,
                                                 "initial = {}\nfunction append(state, op) state[#state + 1] = op.value end\n"
                                                 "function read(state) return state end"}),
                         [](const auto& of) { return std::string(name_of(of.param.object)); });

}  // namespace
}  // namespace clio
