// What a search remembers: exact, and never more than the budget allows.

#include "checker/engines/state_set.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

namespace clio::test {
namespace {

std::vector<std::uint8_t> state_of(std::uint64_t number) {
  std::vector<std::uint8_t> state(number % 7, 9);
  append_number(state, number);
  return state;
}

TEST(StateSet, HoldsWhatWasInsertedAndNothingElse) {
  Budget budget{Limits{}};
  StateSet set(budget);
  for (std::uint64_t i = 0; i < 20'000; i += 2) EXPECT_TRUE(set.insert(state_of(i)));
  for (std::uint64_t i = 0; i < 20'000; i += 2) EXPECT_FALSE(set.insert(state_of(i)));
  EXPECT_EQ(set.size(), 10'000u);
  for (std::uint64_t i = 0; i < 20'000; ++i) EXPECT_EQ(set.insert(state_of(i)), i % 2 != 0) << i;
}

TEST(StateSet, StaysAsItIsWhereTheMemoryToGrowIsNotThere) {
  constexpr std::size_t kLimit = std::size_t{1} << 20;
  Budget budget(Limits{.memory_bytes = kLimit});
  {
    StateSet set(budget);
    std::uint64_t inserted = 0;
    while (!budget.spent()) EXPECT_TRUE(set.insert(state_of(inserted++))) << "what is dropped counts as new";
    --inserted;  // the last one was
    EXPECT_EQ(budget.reason(), "the memory limit of 1 MiB was reached");
    EXPECT_GT(inserted, 10'000u);
    EXPECT_EQ(set.size(), inserted);
  }
  EXPECT_EQ(budget.memory_left(), kLimit) << "given back";
}

}  // namespace
}  // namespace clio::test
