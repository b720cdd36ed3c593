#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::test {

enum class StoreFault : std::uint8_t {
  stale_read,      ///< one read returns an earlier state of its key
  lost_write,      ///< an acknowledged update never takes effect, and at least two later reads miss it
  doubled_append,  ///< an append is permanently applied twice; lists and texts only
  dirty_read,      ///< one read returns the value of an update that failed during or just before the read
};

struct FaultyStore {
  StoreFault fault = StoreFault::stale_read;
  Object object = Object::register_;  ///< a register, list, text or set
  bool with_cas = false;              ///< registers only
};

/// A history that is linearizable except for one fault. Each operation has the line number that it would have in write_native()'s output.
struct FaultyHistory {
  History history;
  /// An explanation of the violation is correct if it blames one of these operations. Usually there is only one. For a doubled append,
  /// these are the earliest reads that see the duplicate, which may be several concurrent reads.
  std::vector<OpId> culprits;
  OpId doubled = kNoOp;    ///< the append that was applied twice
  bool ambiguous = false;  ///< true if a different fault could produce the same history, and is an equal or better explanation
};

/// Generates a history in which five clients send 100 to 300 requests on one to three keys, with repeated values, timeouts and failed
/// updates. Returns nullopt if the fault cannot be planted with this seed, or if the history is still linearizable.
[[nodiscard]] std::optional<FaultyHistory> faulty_history(const FaultyStore& store, std::uint64_t seed);

}  // namespace clio::test
