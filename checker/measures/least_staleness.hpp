#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio {

/// The least bound with which a history satisfies bounded-staleness. Times are in the unit of the history; 0 means linearizable.
struct LeastStaleness {
  enum class Outcome : std::uint8_t {
    exact,      ///< `at_least` holds, and no smaller bound does
    none,       ///< no bound holds: something other than the age of reads is wrong
    undecided,  ///< a limit was reached; `reason` says which
  };
  Outcome outcome = Outcome::undecided;
  Time at_least = 0;            ///< every smaller bound is violated
  std::optional<Time> at_most;  ///< a bound that holds
  OpId read = kNoOp;            ///< the read that needs `at_least`; for `none`, a read of the violation; may be kNoOp
  std::string reason;
};

/// Nothing where bounded-staleness would not apply even with a bound. `limits.time` is for the whole measurement.
/// Cost: a few decisions of linearizability for registers, sets and lists; up to two for each bit of the bound otherwise.
[[nodiscard]] std::optional<LeastStaleness> least_staleness(const History& history, const Limits& limits = {});

}  // namespace clio
