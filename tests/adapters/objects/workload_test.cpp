// What clients are asked is said by an object's text, and each text that ships asks only for what it can carry out.
#include <gtest/gtest.h>

#include "adapters/objects/object_workload.hpp"
#include "adapters/objects/shipped.hpp"

namespace clio {
namespace {

std::shared_ptr<const UserObject> text(const std::string& workload) {
  return lua_object("store.lua", "function get() end function put() end reads = { 'get' } " + workload).value();
}

TEST(ObjectWorkload, SaysWhatIsAskedNext) {
  ObjectWorkload workload(
      *text("function workload(client) "
            "if client.reads then return { op = 'get' } end "
            "return choose({ op = 'put', value = client.value }, { op = 'put', key = 'own', last = client.last.result }) end"));
  const Value last = Value::object({{"op", "get"}, {"result", 7}});
  const auto next = [&](bool reads, std::size_t choice) {
    return workload.next({.process = 1, .key = "k0", .value = 5, .reads = reads, .last = last},
                         [choice](std::size_t count) { return choice % count; });
  };
  EXPECT_EQ(next(true, 0), Value::object({{"op", "get"}, {"key", "k0"}}));
  EXPECT_EQ(next(false, 0), Value::object({{"op", "put"}, {"key", "k0"}, {"value", 5}}));
  EXPECT_EQ(next(false, 1), Value::object({{"op", "put"}, {"key", "own"}, {"last", 7}}));
  EXPECT_TRUE(workload.only_reads(next(true, 0)));
  EXPECT_FALSE(workload.only_reads(next(false, 0)));
}

TEST(ObjectWorkload, SaysWhatIsWrongWithIt) {
  const auto complaint = [](const std::string& lua) -> std::string {
    try {
      ObjectWorkload workload(*text(lua));
      return workload.next({.key = "k0", .last = Value()}, [](std::size_t) { return 0; }).to_json();
    } catch (const UserObjectError& error) {
      return error.what();
    }
  };
  EXPECT_EQ(complaint("function workload() end"), "null") << "nothing is asked now";
  EXPECT_EQ(complaint(""),
            "store.lua: does not define a workload; expected a function workload(client) that returns an operation, such as { op = "
            "\"get\" }");
  EXPECT_EQ(complaint("function workload() return { op = 'take' } end"),
            "store.lua: workload: returns {\"op\":\"take\"}; expected an operation, such as { op = \"get\" }, or nil");
}

/// One client of one correct server is asked for a while, and always answered.
TEST(ObjectWorkload, CanBeCarriedOutWhereItShips) {
  std::size_t asked = 0;
  for (const std::span<const ShippedObject> objects : {shipped_objects(), built_in_texts()}) {
    for (const ShippedObject& shipped : objects) {
      if (!shipped.text.contains("function workload")) continue;
      const std::shared_ptr<const UserObject> object = object_named_or_built_in(shipped.name);
      ObjectWorkload workload(*object);
      const std::unique_ptr<UserObject::Server> server = object->serve();
      const Value process = 1;
      std::string state = server->initial("k0", Value());
      Value last;
      for (std::size_t turn = 0; turn < 60; ++turn) {
        const Value request =
            workload.next({.process = 1, .key = "k0", .value = static_cast<std::int64_t>(turn), .reads = turn % 3 == 0, .last = last},
                          [turn](std::size_t count) { return turn / 3 % count; });
        const std::vector<Value> answers = server->answers(state, {.request = request, .process = process});
        if (answers.empty()) continue;  // it would wait
        std::vector<std::string> after;
        server->step(state, {.request = request, .process = process, .answer = &answers.front()}, after);
        ASSERT_FALSE(after.empty()) << shipped.name;
        state = after.front();
        last = Value::object({{"op", *request.member("op")}, {"result", answers.front()}});
        ++asked;
      }
    }
  }
  EXPECT_GT(asked, 500u);
}

}  // namespace
}  // namespace clio
