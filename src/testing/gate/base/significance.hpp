#pragma once

#include <cstdint>
#include <vector>

namespace clio::gate {

// The statistical tests of --base. Each takes a `level`: the greatest probability with which it may return true for two equivalent commits.

/// How much larger a figure is in one run than in the base's run of the same seed.
struct Growth {
  std::uint64_t start = 0;  ///< the cluster start that the run began from
  double by = 0;
};

struct GrowthTest {
  double level = 0;
  double gross = 2;  ///< a growth that chance never gives to each of four runs; the default is larger than any growth
};

/// Whether the figure has grown by more than chance explains. The growths must be in seed order.
[[nodiscard]] bool is_significant(const std::vector<Growth>& growths, const GrowthTest& test);

/// In how many runs something happened.
struct Frequency {
  std::uint64_t runs = 0, of = 0;
  std::uint64_t seeds_per_start = 1;
};

/// Whether it happens more often now than chance explains.
[[nodiscard]] bool is_more_frequent(const Frequency& before, const Frequency& now, double level);

}  // namespace clio::gate
