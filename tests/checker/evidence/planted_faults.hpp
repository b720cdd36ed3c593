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

/// Specifies the bug that the generated store has, and the store's data type.
struct FaultyStore {
  StoreFault fault = StoreFault::stale_read;
  Object object = Object::register_;  ///< a register, list, text or set
  bool with_cas = false;              ///< registers only
};

/// A history that is linearizable except for one fault. Its line numbers match the output of write_native().
struct FaultyHistory {
  History history;
  /// The operations that Clio's explanation of the violation may correctly blame. There are several only if the first reads that see a
  /// doubled append overlap in time.
  std::vector<OpId> culprits;
  OpId doubled = kNoOp;    ///< the append that was applied twice
  bool ambiguous = false;  ///< a different fault could produce the same history (see planted_faults.cpp)
};

/// Generates a history in which five clients send 100 to 300 requests on one to three keys, with repeated values, timeouts and failed
/// updates. Returns nullopt if the fault cannot be planted with this seed, or if the history is still linearizable.
[[nodiscard]] std::optional<FaultyHistory> faulty_history(const FaultyStore& store, std::uint64_t seed);

}  // namespace clio::test
