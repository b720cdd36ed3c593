#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::test {

enum class StoreFault : std::uint8_t {
  stale_read,      ///< one read returns an earlier state of its key
  lost_write,      ///< an acknowledged update never takes effect, and at least two later reads miss it
  doubled_append,  ///< an append is applied a second time, and stays; lists and texts only
  dirty_read,      ///< one read shows an update that failed during the read or just before it
};

/// Which fault to plant into which object.
struct FaultyStore {
  StoreFault fault = StoreFault::stale_read;
  Object object = Object::register_;  ///< a register, list, text or set
  bool with_cas = false;              ///< registers only
};

/// A history that is linearizable but for one fault. Its line numbers are those of the file that write_native() makes of it.
struct FaultyHistory {
  History history;
  std::vector<OpId> culprits;  ///< an explanation may blame any of these; several only if the first reads of a doubled append overlap
  OpId doubled = kNoOp;        ///< the append that was applied twice
  bool ambiguous = false;      ///< another fault gives the same history; planted_faults.cpp has the rules
};

/// Five clients make 100 to 300 requests on one to three keys, with repeated values, timeouts and failed updates.
/// Returns nothing if this seed has no place for the fault, or if the fault leaves the history linearizable.
[[nodiscard]] std::optional<FaultyHistory> faulty_history(const FaultyStore& store, std::uint64_t seed);

}  // namespace clio::test
