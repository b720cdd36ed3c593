#pragma once

#include <boost/dynamic_bitset.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "src/store/run/run.hpp"

namespace clio::truth {

/// A set of events, by their positions in the execution.
using Events = boost::dynamic_bitset<>;

/// An operation on Clio's included store, together with internal information that clients cannot see.
struct Event {
  std::size_t session = 0, key = 0;
  std::int64_t update = 0;  ///< the unique value that the operation wrote; 0 for a read
  store::Time call = 0, response = 0;
  bool ok = true;  ///< false for an update whose outcome the client does not know
  bool final = false;
  std::size_t version = 0;  ///< an update's 1-based position in the store's order of updates; 0 if no replica applied the update
  Events applied = {};      ///< the updates that the serving replica had applied before this operation
};

/// The events in call order. Failed operations and reads without a response are omitted.
using Execution = std::vector<Event>;

/// Runs the store and builds the execution from its trace. Fails the test if the execution does not explain the result of every read.
/// Returns nullopt if an update has no unique Event::version, because a primary lost it and the client retried it at a new primary.
/// Preconditions: the workload has no cas, and the protocol is primary-backup or `causal`. With `causal`, the run must have no crashes.
[[nodiscard]] std::optional<Execution> execution_of(store::RunConfig config);

}  // namespace clio::truth
