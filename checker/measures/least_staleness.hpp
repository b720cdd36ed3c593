#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio {

/// The smallest bound with which a history satisfies bounded-staleness. Times are in the history's unit; 0 means linearizable.
struct LeastStaleness {
  enum class Outcome : std::uint8_t {
    exact,      ///< `at_least` is the smallest bound that is satisfied
    none,       ///< no bound is large enough, because staleness cannot explain the violation
    undecided,  ///< a limit was reached; `reason` says which
  };
  Outcome outcome = Outcome::undecided;
  Time at_least = 0;            ///< every smaller bound is violated
  std::optional<Time> at_most;  ///< a bound that is known to be satisfied
  OpId read = kNoOp;            ///< the stalest read, which determines `at_least`; for `none`, a read in the violation; may be kNoOp
  std::string reason;
};

/// Returns nullopt if bounded-staleness does not apply to the history, whatever the bound. `limits.time` limits the whole measurement.
/// Cost: a few linearizability checks for registers, sets and lists. Other objects need up to two checks for each bit of the bound.
[[nodiscard]] std::optional<LeastStaleness> least_staleness(const History& history, const Limits& limits = {});

}  // namespace clio
