#pragma once

#include <cstdint>
#include <limits>
#include <string_view>
#include <vector>

#include "checker/engines/linearizable/object_problem.hpp"
#include "checker/engines/linearizable/timeline.hpp"

namespace clio::linearizable {

/// Detects whether the results of a user-defined object grow over time, as sums, offsets and logs do. If so, the search can recognise
/// likely dead ends: a state whose sum is already 10 is unlikely to explain a later result of 7. This guess only changes the order in which
/// states are visited. The class looks for growth in the results of the most frequent request (an operation with its arguments), or in an
/// integer field of those results.
class Growth {
 public:
  static constexpr std::uint32_t kNoItem = ~std::uint32_t{0};

  /// Cost: O(n).
  Growth(const ObjectProblem& problem, const Timeline& times);

  [[nodiscard]] bool seen() const { return !heights_.empty(); }
  /// The field of the results that grows. Empty if the results grow as a whole.
  [[nodiscard]] std::string_view member() const { return member_; }
  /// Skips the first `called` items (operations) in call order, and returns the remaining item with the lowest result, or kNoItem. Only the
  /// results that were found to grow are compared. Precondition: seen().
  [[nodiscard]] std::uint32_t lowest_from(std::uint32_t called) const { return lowest_[called]; }
  /// Returns whichever of the two items has the lower result. `known` may be kNoItem. Precondition: seen().
  [[nodiscard]] std::uint32_t lower(std::uint32_t known, std::uint32_t item) const {
    return heights_[item] < (known == kNoItem ? kNoHeight : heights_[known]) ? item : known;
  }

 private:
  static constexpr std::int64_t kNoHeight = std::numeric_limits<std::int64_t>::max();

  [[nodiscard]] bool grows(const ObjectProblem& problem, const Timeline& times) const;

  std::string_view member_;
  std::vector<std::int64_t> heights_;  // by item: the number that it returned, or the size of the string or list
  std::vector<std::uint32_t> lowest_;  // the results of lowest_from(), indexed by its argument
};

}  // namespace clio::linearizable
