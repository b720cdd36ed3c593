// What the deprecated declarations promise, through their released paths.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"

#include <gtest/gtest.h>

#include <clio/adapters/formats/csv/csv_rows.hpp>
#include <clio/adapters/formats/jepsen/events.hpp>
#include <clio/adapters/objects/lua_program.hpp>
#include <clio/adapters/objects/quick_data.hpp>
#include <clio/adapters/objects/quick_object.hpp>

namespace clio {
namespace {

std::string as_state(const Value& value) {
  std::string bytes;
  value_bytes::write(value, bytes);
  return bytes;
}

TEST(DeprecatedProgram, LeavesTheScriptToLua) {
  const lua::Program program("initial = 0\nfunction get(state) return state end");
  EXPECT_FALSE(program.operation("get"));
  EXPECT_FALSE(program.only_joins("get"));
  const Value nothing;
  UserObject::Server::Reply reply;
  EXPECT_FALSE(lua::QuickObject(program, false).reply(0, as_state(Value(0)), {nothing, nothing}, reply));
}

TEST(DeprecatedHeap, ChangesAStateAndWritesItsBytes) {
  using lua::Datum;
  const Value::Array plain{Value(), Value(true), Value(2.5), Value(-70000), Value("text")};
  lua::Heap heap;
  lua::Table& state = *heap.begin(as_state(Value::object({{"gone", Value(1)}, {"list", Value(plain)}}))).held;
  lua::Table& list = *state.member("list").held;
  EXPECT_EQ(heap.tell(Datum(&list)), as_state(Value(plain)));
  EXPECT_EQ(list.at(Datum(std::int64_t{5})).as_text(), "text");
  EXPECT_EQ(list.at(Datum(std::int64_t{6})).type, Datum::nil);

  EXPECT_EQ(heap.remove(list, 0).type, Datum::null);
  heap.insert(list, 1, Datum(3.0));
  heap.set(list, Datum(std::int64_t{1}), heap.joined("a", "b"));
  heap.set(list, Datum(std::int64_t{5}), Datum());
  heap.set(state, heap.joined("gone"), Datum());
  heap.set(state, heap.joined("added"), heap.copy(Value(7)));
  const Value changed(Value::Array{Value("ab"), Value(3), Value(2.5), Value(-70000)});
  EXPECT_EQ(heap.end(), as_state(Value::object({{"added", Value(7)}, {"list", changed}})));
}

TEST(DeprecatedHeap, SortsUnorderedAnswersAndRefusesGaps) {
  lua::Heap heap;
  const lua::Datum list = heap.begin(as_state(Value(Value::Array{Value(2), Value(1)})));
  heap.mark_unordered(*list.held);
  EXPECT_EQ(heap.tell(list), as_state(Value(Value::Array{Value(1), Value(2)})));
  EXPECT_THROW(heap.set(*list.held, lua::Datum(std::int64_t{1}), lua::Datum()), lua::Unclear);
  EXPECT_THROW(heap.insert(*list.held, 3, list), lua::Unclear);
}

TEST(DeprecatedReadLog, PairsEventsAndAnnotates) {
  const auto log = jepsen::read_log(
      "{:process :nemesis :type :info :f :kill :time 3}\n"
      "{:process 0 :type :invoke :f :get :time 5}\n{:process 0 :type :ok :f :get :value 1 :time 9}\n",
      edn::Syntax::edn, 0);
  ASSERT_TRUE(log);
  EXPECT_TRUE(log->timed() && log->processes);
  EXPECT_EQ(log->operations.at(0).function, jepsen::Function::get);
  EXPECT_EQ(log->operations.at(0).response, 9);
  EXPECT_EQ(log->annotations.at(0).begin, 3);
  EXPECT_FALSE(jepsen::read_log("{:type :invoke :f :read}\n{:type :ok :f :read :value 1}", edn::Syntax::edn, 0).value().processes);
}

TEST(DeprecatedRows, AreReadAsStrings) {
  csv::Rows rows("a,\"b\"\"c\"\n");
  std::vector<std::string> cells;
  ASSERT_TRUE(rows.next(cells));
  EXPECT_EQ(cells, (std::vector<std::string>{"a", "b\"c"}));
  EXPECT_FALSE(rows.next(cells));
}

}  // namespace
}  // namespace clio

#pragma GCC diagnostic pop
