// How long explaining may take, and that its steps do not copy what no verdict needs.

#include "checker/minimise/explaining_time.hpp"

#include <gtest/gtest.h>

#include "checker/explain/explain.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/history/parts.hpp"
#include "checker/schedule/schedule.hpp"

namespace clio::test {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

const Limits kBriefly{.explain_briefly = true};

/// One process updates the object with 1, again and again. Then it reads the initial value.
History forgotten_updates(Object object, int updates) {
  HistoryBuilder builder(Header{.object = object, .clock_uncertainty = 1, .annotations = {{.text = "crash of n0"}}});
  builder.set_timed(true);
  for (Time i = 0; i <= updates; ++i) {
    const Kind update = object == Object::register_ ? Kind::write : object == Object::list ? Kind::append : Kind::add;
    const Value initial = object == Object::register_ ? Value() : object == Object::counter ? Value(0) : Value(Value::Array{});
    builder.add({.kind = i < updates ? update : Kind::read,
                 .process = builder.process(0),
                 .key = builder.key("x"),
                 .value = builder.value(i < updates ? Value(1) : initial),
                 .call = 4 * i,
                 .response = 4 * i + 1});
  }
  return std::move(builder).build().value();
}

TEST(TimeForExplaining, IsASecondOrAsLongAsTheVerdictTook) {
  const History history = forgotten_updates(Object::counter, 100);
  EXPECT_EQ(ExplainingTime(history, kLinearizable, kBriefly).whole(), seconds(1));
  EXPECT_EQ(ExplainingTime(history, kLinearizable, kBriefly).shrinking(), milliseconds(500));
  EXPECT_EQ(ExplainingTime(history, kLinearizable, kBriefly).sweeping(), seconds(4));
  EXPECT_EQ(ExplainingTime(history, kLinearizable, kBriefly, seconds(3)).whole(), seconds(3));
  EXPECT_EQ(ExplainingTime(history, kLinearizable, kBriefly, seconds(30)).whole(), seconds(10));
}

TEST(TimeForExplaining, IsTheWholeLimitUnlessAskedToBeBrief) {
  const History history = forgotten_updates(Object::counter, 100);
  for (const seconds chosen : {seconds(0), seconds(10), seconds(60)}) {
    EXPECT_EQ(ExplainingTime(history, kLinearizable, {.explain_time = chosen}).shrinking(), chosen);
  }
  EXPECT_EQ(ExplainingTime(history, kLinearizable, {.explain_time = std::nullopt}).shrinking(), std::nullopt);
}

TEST(TimeForExplaining, IsNotShortenedForCyclesOrSmallHistories) {
  EXPECT_EQ(ExplainingTime(forgotten_updates(Object::register_, 100), kLinearizable, kBriefly).shrinking(), seconds(10));
  EXPECT_EQ(ExplainingTime(forgotten_updates(Object::list, 100), kSerializable, kBriefly).shrinking(), seconds(10));
  EXPECT_EQ(ExplainingTime(forgotten_updates(Object::counter, 63), kLinearizable, kBriefly).shrinking(), seconds(10));
}

TEST(TimeForExplaining, SufficesForTheStoryIfNoDecisionEnds) {
  const History history = forgotten_updates(Object::counter, 100);
  const Decide never = [](const History&, const Model&, Budget& budget) {
    EXPECT_LE(budget.time_left().value(), seconds(1));
    return Finding::unknown("none", "too hard");
  };
  const Counterexample found = explain(history, kLinearizable, all_operations(history), never, kBriefly);
  EXPECT_NE(found.blamed, kNoOp);
  EXPECT_FALSE(found.minimal);
  EXPECT_TRUE(found.degraded.starts_with("not minimal")) << found.degraded;
}

TEST(BareParts, DifferFromSubHistoriesOnlyInTheirAnnotations) {
  const History history = forgotten_updates(Object::list, 3);
  const std::vector operations{OpId{1}, OpId{3}};
  const SubHistory bare = bare_part(history, operations), full = sub_history(history, operations);
  Header expected = history.header();
  EXPECT_TRUE(full.history.header() == expected);
  expected.annotations.clear();
  EXPECT_TRUE(bare.history.header() == expected);
  EXPECT_EQ(bare.origin, operations);
  for (const OpId op : all_operations(full.history)) {
    EXPECT_EQ(bare.history.value_at(bare.history.value(op)), full.history.value_at(full.history.value(op)));
  }
}

TEST(BareParts, AreAllThatExplainingDecides) {
  for (const Object object : {Object::register_, Object::counter, Object::set, Object::list}) {
    const History history = forgotten_updates(object, 20);
    std::size_t decisions = 0;
    const Decide decide = [&](const History& part, const Model& model, Budget& budget) {
      ++decisions;
      EXPECT_TRUE(part.annotations().empty()) << name_of(object);
      return decide_by_schedule(part, model, budget);
    };
    EXPECT_TRUE(explain(history, kLinearizable, all_operations(history), decide, {}).minimal);
    EXPECT_GT(decisions, 0U);
  }
}

}  // namespace
}  // namespace clio::test
