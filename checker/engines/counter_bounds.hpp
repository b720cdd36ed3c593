#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/engines/engine.hpp"

namespace clio {

/// A read of a counter that violates read-your-writes or monotonic-reads.
struct WrongCount {
  enum class Why : std::uint8_t {
    before_initial,  ///< the result is on the wrong side of the initial value, for example below it although all adds are positive
    beyond_adds,     ///< the result is further from the initial value than the adds can explain
    own_adds,        ///< the result misses earlier adds of the read's own session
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
/// Precondition: the model is read-your-writes or monotonic-reads (judged_by_bounds()), and no key has adds of both signs.
[[nodiscard]] std::optional<WrongCount> wrong_count(const BaseRelations& relations, const Model& model);

/// Checks the model with wrong_count(). The core of a violation includes all adds on the key, so that it also violates stronger models.
[[nodiscard]] Finding decide_by_bounds(const BaseRelations& relations, const Model& model);

}  // namespace clio
