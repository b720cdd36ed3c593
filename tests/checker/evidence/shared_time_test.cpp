// After a violation, the remaining models of a classification share one short time limit.

#include "checker/budget/shared_time.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <random>
#include <utility>
#include <vector>

#include "checker/check.hpp"

namespace clio::test {
namespace {

/// A serial history of five values with one stale read. Each read has dozens of possible sources, so no search decides `sequential`.
History with_one_stale_read() {
  constexpr int kOperations = 60'000, kKeys = 200, kAgeMin = 1000;
  struct Register {
    ValueId value = kNull, previous = kNull;
    int written_at = 0;
  };
  std::vector<Register> registers(kKeys);
  std::mt19937 random(1);
  HistoryBuilder builder;
  builder.set_timed(true);
  int plant_from = kOperations / 2;
  for (int i = 0; i < kOperations; ++i) {
    const int key = static_cast<int>(random() % kKeys);
    Register& held = registers[static_cast<std::size_t>(key)];
    Operation row{
        .process = builder.process(i % 12), .key = builder.key(key), .value = held.value, .call = Time{2} * i, .response = Time{2} * i + 1};
    if (random() % 5 < 2) {
      row.kind = Kind::write;
      row.value = builder.value(static_cast<int>(random() % 5));
      held = {row.value, held.value, i};
    } else if (i > plant_from && i - held.written_at > kAgeMin && held.previous != held.value) {
      row.value = held.previous;
      plant_from = kOperations;
    }
    builder.add(row);
  }
  return std::move(builder).build().value();
}

TEST(SharedTimes, EndTheSearchesThatRemainAfterAViolation) {
  const std::vector<Verdict> verdicts = classify(with_one_stale_read(), {.hurries_after_violation = true});
  const auto verdict_of = [&](const Model& model) {
    return *std::ranges::find_if(verdicts, [&](const Verdict& verdict) { return *verdict.model == model; });
  };
  ASSERT_EQ(verdict_of(kLinearizable).answer, Answer::violated);
  EXPECT_EQ(verdict_of(kLinearizable).counterexample->anomaly, Anomaly::stale_read);
  EXPECT_EQ(verdict_of(kSequential).answer, Answer::unknown);
  EXPECT_EQ(verdict_of(kSequential).reason, SharedTime::kReason);
}

}  // namespace
}  // namespace clio::test
