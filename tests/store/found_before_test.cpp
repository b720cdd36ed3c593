// What keys held before a run: the history's initial state, and which values are new to the store.
#include "src/simulator/clients/found_before.hpp"

#include <gtest/gtest.h>

#include <limits>

namespace clio {
namespace {

using Held = std::vector<std::pair<std::size_t, Value>>;

FoundBefore found(const Held& held) {
  FoundBefore found;
  for (const auto& [key, value] : held) found.add(key, value);
  return found;
}

TEST(FoundBefore, IsTheInitialStateOfKeysThatHeldSomething) {
  const FoundBefore all = found({{0, nullptr}, {1, 5}, {1, 5}, {2, "five"}});
  EXPECT_EQ(all.initial(), (Held{{1, 5}, {2, "five"}}));
  EXPECT_TRUE(all.disputed().empty());
  EXPECT_TRUE(all.under_way().empty());
}

TEST(FoundBefore, TakesWhatOnlySomeSessionsReadForWritesUnderWay) {
  FoundBefore disputed = found({{0, 7}, {1, 5}, {1, nullptr}, {1, 6}, {2, 8}, {2, 9}});
  EXPECT_EQ(disputed.disputed(), (std::vector<std::size_t>{1, 2}));
  EXPECT_EQ(disputed.initial(), (Held{{0, 7}, {2, 8}})) << "nothing, where a session found nothing";
  EXPECT_EQ(disputed.under_way(), (Held{{1, 5}, {1, 6}, {2, 9}}));
  disputed.forget(1), disputed.forget(2);
  EXPECT_TRUE(disputed.disputed().empty());
}

TEST(FoundBefore, GivesEachRunValuesOfItsOwn) {
  EXPECT_EQ(FoundBefore().fresh_after(100), 0);
  EXPECT_EQ(found({{0, nullptr}, {1, "text"}, {2, -5}}).fresh_after(100), 0);
  EXPECT_EQ(found({{0, 3}, {1, 98}}).fresh_after(100), 100'000) << "the run before may have written up to 99999";
  EXPECT_EQ(found({{0, 3}, {1, 200'017}}).fresh_after(100), 300'000);
  EXPECT_EQ(found({{0, std::int64_t{1} << 40}}).fresh_after(100), 0) << "no run writes that";
}

TEST(FoundBefore, StaysWithin31BitsAsLongAsThereIsRoom) {
  constexpr std::int64_t kLast = 21'473 * std::int64_t{100'000};  // the last whole block
  EXPECT_EQ(found({{0, kLast - 1}}).fresh_after(99'999), kLast);
  EXPECT_EQ(found({{0, kLast + 5}}).fresh_after(99'999), 0);
  EXPECT_EQ(found({{0, kLast + 5}, {1, 17}, {2, 100'001}, {3, 300'001}}).fresh_after(99'999), 200'000);
  EXPECT_EQ(found({{0, kLast + 5}, {1, 17}, {2, 100'001}, {3, 300'001}}).fresh_after(150'000), 400'000) << "room for two blocks";
}

}  // namespace
}  // namespace clio
