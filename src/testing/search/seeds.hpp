#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "checker/support/ordered_work.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// Which seeds are run: `count` from `from` on, or as many as `budget` allows.
struct Seeds {
  std::uint64_t from = 1;
  std::uint64_t count = 100;                        ///< where there is no budget
  std::optional<std::chrono::milliseconds> budget;  ///< for all subjects together
  bool operator==(const Seeds&) const = default;
};

/// The loop over seeds. All subjects get the first seed before any gets the second, so that a budget is spent on all alike.
///
/// `make` gets a subject's place and a scenario, on up to `jobs` threads. `take` gets what it returns, in seed order and on the calling
/// thread. So the outcome does not depend on `jobs`, and memory does not grow with the seeds. `more` is asked before each run, by one
/// thread at a time, and false ends the loop. What one of them throws is thrown here, once all threads have ended.
template <class Made>
void for_each_seed(const std::vector<const Subject*>& subjects, const Seeds& seeds, unsigned jobs, const std::function<bool()>& more,
                   const std::function<Made(std::size_t, const Scenario&)>& make, const std::function<void(Made)>& take) {
  const auto began = std::chrono::steady_clock::now();
  const auto wanted = [&](std::size_t i) {
    const bool due = seeds.budget ? i == 0 || std::chrono::steady_clock::now() - began < *seeds.budget : i < seeds.count * subjects.size();
    return due && more();
  };
  const auto work = [&](std::size_t i) {
    const std::size_t which = i % subjects.size();
    return make(which, subjects[which]->draw(seeds.from + i / subjects.size()));
  };
  in_order_while<Made>(jobs, wanted, work, take);
}

}  // namespace clio::run
