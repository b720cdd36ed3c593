#pragma once

#include <cstdint>
#include <limits>
#include <string_view>
#include <vector>

#include "checker/engines/linearizable/object_problem.hpp"
#include "checker/engines/linearizable/timeline.hpp"

namespace clio::linearizable {

/// Whether the answers of a user's object grow, as sums, offsets, revisions and logs do: seen in the answers to what is asked most, or in a
/// member that all answers have. A state that is past an answer still to come then leads nowhere. That is a guess, good for the order in
/// which a search looks at states.
class Growth {
 public:
  static constexpr std::uint32_t kNoItem = ~std::uint32_t{0};

  /// O(n).
  Growth(const ObjectProblem& problem, const Timeline& times);

  [[nodiscard]] bool seen() const { return !heights_.empty(); }
  /// Of answers: the one that grows; empty: they do as a whole.
  [[nodiscard]] std::string_view member() const { return member_; }
  /// Of the items called from position `called` on, the one with the lowest answer; kNoItem if none asks. Precondition: seen().
  [[nodiscard]] std::uint32_t lowest_from(std::uint32_t called) const { return lowest_[called]; }
  /// The one of two with the lower answer; `known` may be kNoItem. Precondition: seen().
  [[nodiscard]] std::uint32_t lower(std::uint32_t known, std::uint32_t item) const {
    return heights_[item] < (known == kNoItem ? kNoHeight : heights_[known]) ? item : known;
  }

 private:
  static constexpr std::int64_t kNoHeight = std::numeric_limits<std::int64_t>::max();

  [[nodiscard]] bool grows(const ObjectProblem& problem, const Timeline& times) const;

  std::string_view member_;
  std::vector<std::int64_t> heights_;  // by item: a number that it was answered, or the size of a text or list
  std::vector<std::uint32_t> lowest_;  // by position among the calls
};

}  // namespace clio::linearizable
