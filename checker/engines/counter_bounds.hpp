#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/engines/engine.hpp"

namespace clio {

/// A read of a counter that violates read-your-writes or monotonic-reads.
struct WrongCount {
  enum class Why : std::uint8_t {
    before_initial,  ///< the result is below the initial value although all adds are positive, or above it although all are negative
    beyond_adds,     ///< all the adds that the read may have seen are not enough to reach the result
    own_adds,        ///< the result is too small in magnitude to include the earlier adds of the read's own session
    went_back,       ///< the result is closer to the initial value than the result of an earlier read in the same session
  };
  Why why;
  OpId read;
  bool falls;                ///< the key's adds are negative
  std::vector<OpId> others;  ///< the adds or the earlier read that the result contradicts; sorted, and minimal
};

/// Returns the sign of each key's adds, ignoring failed adds: 0 if both signs occur, -1 if only negative adds occur, and 1 otherwise.
/// Cost: O(n).
[[nodiscard]] std::vector<int> signs_of_deltas(const History& history);

/// Returns the first read that violates the model, searching session by session. Cost: O(n log n).
/// Precondition: judged_by_bounds(), and no key has adds of both signs.
[[nodiscard]] std::optional<WrongCount> wrong_count(const BaseRelations& relations, const Model& model);

/// Returns the result of wrong_count() as a Finding. Its core contains all adds on the key, so that it is also a valid core for stronger
/// models.
[[nodiscard]] Finding decide_by_bounds(const BaseRelations& relations, const Model& model);

}  // namespace clio
