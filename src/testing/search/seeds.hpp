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

/// The seeds to run: `count` seeds starting at `from`, or as many as fit into `budget`.
struct Seeds {
  std::uint64_t from = 1;
  std::uint64_t count = 100;                        ///< used only if there is no budget
  std::optional<std::chrono::milliseconds> budget;  ///< a time limit for all subjects together
  bool operator==(const Seeds&) const = default;
};

/// Runs every subject under every seed. All subjects run one seed before any runs the next, so that they share a time budget equally.
/// - `more` is called before each run, by one thread at a time. The loop ends when it returns false.
/// - `make` executes one run, given a subject's index and a scenario. It is called on up to `jobs` threads.
/// - `take` receives each result of `make` on the calling thread. Results arrive in seed order, whatever the value of `jobs`.
/// Memory use does not grow with the number of seeds. An exception from a callback is rethrown after all threads have finished.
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
