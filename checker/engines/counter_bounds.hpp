#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/engines/engine.hpp"

namespace clio {

/// A read of a counter that violates read-your-writes or monotonic-reads.
struct WrongCount {
  enum class Why : std::uint8_t {
    before_initial,  ///< it lies on the side of the initial value to which no add leads
    beyond_adds,     ///< all adds that it may have seen do not reach it
    own_adds,        ///< it falls short of the adds of its own session
    went_back,       ///< it falls short of an earlier read of its session
  };
  Why why;
  OpId read;
  bool falls;                ///< the key's adds are negative
  std::vector<OpId> others;  ///< the adds or the earlier read that set the bound, sorted; none can be left out
};

/// By key: 0 if the counter has a positive and a negative add that did not fail, else -1 if it has a negative one, else 1. O(n).
[[nodiscard]] std::vector<int> signs_of_deltas(const History& history);

/// The first wrong read of the first session that has one. Precondition: judged_by_bounds(), and no key has both signs. O(n log n).
[[nodiscard]] std::optional<WrongCount> wrong_count(const BaseRelations& relations, const Model& model);

/// The same as a finding. Its core holds all adds of the key, so it is closed for the stronger models too.
[[nodiscard]] Finding decide_by_bounds(const BaseRelations& relations, const Model& model);

}  // namespace clio
