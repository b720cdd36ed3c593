// The table of methods: which one decides what, and that the depth-first search stays complete when it drops frames.
#include "checker/engines/linearizable/methods.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <vector>

#include "checker/engines/linearizable/explore.hpp"
#include "checker/engines/linearizable/object_system.hpp"
#include "checker/engines/linearizable/reductions.hpp"
#include "checker/support/name_list.hpp"
#include "tests/checker/linearizable/rows.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/paths.hpp"

namespace clio::test {
namespace {

TEST(OneWayCounter, LeavesOutALargeTimedOutAddThatDoesNotFit) {
  HistoryBuilder builder(Header{.object = Object::counter});
  builder.set_timed(true);
  const KeyId key = builder.key(0);
  int process = 0;
  for (const int delta : {5, 4, 4}) {
    builder.add(
        {.kind = Kind::add, .status = Status::unknown, .process = builder.process(process++), .key = key, .value = builder.value(delta)});
  }
  builder.add({.process = builder.process(process), .key = key, .value = builder.value(8), .call = 1, .response = 2});
  const History history = std::move(builder).build().value();
  Budget budget(Limits{});
  EXPECT_TRUE(linearizable::one_way_counter(BaseRelations(history), key, budget).has_value());
}

TEST(Methods, AreThoseOfTheTableInTheReadme) {
  std::ifstream page(source_dir() + "/checker/engines/README.md");
  std::vector<std::string> shown;
  std::string line;
  while (std::getline(page, line) && !line.starts_with("| method |")) {
  }
  while (std::getline(page, line) && line.starts_with("|")) {
    if (line.starts_with("| `")) shown.push_back(line.substr(3, line.find('`', 3) - 3));
  }
  const std::vector<std::string_view> names = linearizable::method_names();
  EXPECT_EQ(shown, std::vector<std::string>(names.begin(), names.end()));
}

TEST(Methods, AreNamedByTheFinding) {
  const auto method = [](const std::string& history) { return linearizable(history_of(history)).engine; };
  EXPECT_EQ(method("P1: W(x)1 R(x)1"), "zones");
  EXPECT_EQ(method("P1: W(x)1 W(x)1 R(x)1"), "short register search");
  EXPECT_EQ(method("P1: W(x)1 W(x)1 R(x)1 W(y)1 W(z)2 W(z)2"), "zones, short register search");
  EXPECT_EQ(method("P1: W(x)1 W(x)1 R(x)2 W(y)1"), "short register search") << "of a violation, only the method that found it";
  const auto of_twice = [](Object object, Kind put, int second) {
    return linearizable(timed({{put, 1, 0, 1}, {put, second, 2, 3}}, object)).engine;
  };
  EXPECT_EQ(of_twice(Object::queue, Kind::enqueue, 2), "fifo");
  EXPECT_EQ(of_twice(Object::queue, Kind::enqueue, 1), "fifo search");
  EXPECT_EQ(of_twice(Object::stack, Kind::push, 2), "lifo");
  EXPECT_EQ(of_twice(Object::stack, Kind::push, 1), "lifo search");
  EXPECT_EQ(of_twice(Object::set, Kind::add, 2), "set as registers, chains");
  EXPECT_EQ(of_twice(Object::list, Kind::append, 2), "list as register, chains");
  EXPECT_EQ(of_twice(Object::counter, Kind::add, 2), "object search");
}

TEST(Methods, AreListedOnceEach) {
  std::string names = "eager search";
  add_names(names, "short eager search, eager search, eager");
  EXPECT_EQ(names, "eager search, short eager search, eager");
}

/// Two pushes overlap, and only the last pop, thousands of layers later, shows which came first.
clio::Search search_with_little_room(int popped_last) {
  std::vector<Row> rows{{Kind::push, 1, 0, 2}, {Kind::push, 2, 1, 3}};
  Time now = 4;
  for (int i = 0; i < 2000; ++i, now += 4) rows.insert(rows.end(), {{Kind::push, 9, now, now + 1}, {Kind::pop, 9, now + 2, now + 3}});
  rows.push_back({Kind::pop, popped_last, now, now + 1});
  const History history = timed(rows, Object::stack);
  const BaseRelations relations(history);
  const linearizable::ObjectProblem problem = linearizable::object_problem(relations, KeyId{0});
  const linearizable::Timeline times = linearizable::timeline_of(problem);
  const linearizable::Foresight foresight(problem, times);
  Budget budget{Limits{}};
  linearizable::ObjectSystem<1> system(problem, times, foresight, budget);
  linearizable::DepthFirst search(system, budget, 64);
  const clio::Search outcome = search.run(1'000'000);
  if (outcome == clio::Search::found) {
    EXPECT_EQ(linearizable::order_of(problem, times, search.choices()).size(), history.size());
  }
  return outcome;
}

TEST(DepthFirst, StartsAgainWhenItNeedsFramesThatItDropped) {
  EXPECT_EQ(search_with_little_room(1), clio::Search::found);
  EXPECT_EQ(search_with_little_room(2), clio::Search::found);
  EXPECT_EQ(search_with_little_room(3), clio::Search::exhausted);
}

}  // namespace
}  // namespace clio::test
