#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "checker/history/history.hpp"
#include "tests/truth/execution.hpp"

namespace clio::truth {

/// How the updates of an execution are interpreted. The store replicates updates without looking at their values, so the same execution can
/// be turned into a history of any workload. In such a history, a read returns the state that results from applying, in the store's order,
/// the updates that the serving replica had applied.
enum class Workload : std::uint8_t {
  unique_values,
  create_and_delete,  ///< half of the updates delete the key
  flag,               ///< updates write one of two values
  status,             ///< updates write one of four values
  sets,               ///< an update adds a new element, or removes the element that its session added last
  lists,
  transactions  ///< each transaction reads two keys; an update transaction then writes unique values to both
};

/// A change of one register, or of one element (`member`) of a set or list.
struct Write {
  Kind kind = Kind::write;
  std::size_t key = 0;
  std::int64_t member = 0;  ///< 0 for a register
  std::int64_t value = 0;
  std::size_t version = 0;  ///< set for a write that a read observes
};

/// The reads and writes that an event performs in a given workload. The reads happen before the writes.
struct Access {
  struct Read {
    std::size_t key = 0;
    /// The writes that the read observes, in the store's order: the newest applied write of the register, or of each element of a set or
    /// list.
    std::vector<Write> shown = {};
  };
  std::vector<Read> reads = {};
  std::vector<Write> writes = {};
  Events sources = {};  ///< the updates that this event's reads observe
  Events missed = {};   ///< the updates that the replica had not applied, and that would have changed what a read observes
};

/// Returns one Access for each event of the execution.
[[nodiscard]] std::vector<Access> accesses_of(const Execution& execution, Workload workload, std::size_t keys);

/// Returns the history that the clients saw, without the store's internal information. `with_versions` adds the version of each
/// acknowledged update and of each value read, and sets Header::version_order. The empty store has version 1, as in etcd. Version 0 would
/// be ambiguous, because a read with version 0 could have observed any delete.
[[nodiscard]] History history_of(const Execution& execution, Workload workload, const std::vector<Access>& accesses,
                                 bool with_versions = false);

}  // namespace clio::truth
