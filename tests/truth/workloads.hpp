#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "checker/history/history.hpp"
#include "tests/truth/execution.hpp"

namespace clio::truth {

/// The kind of history to generate from an execution. The store replicates updates without looking at their values, so a test can decide
/// afterwards what each update wrote. The result of a read is then recomputed by replaying the updates that its replica had applied, in the
/// store's order.
enum class Workload : std::uint8_t {
  unique_values,
  create_and_delete,  ///< half of the updates delete the key
  flag,               ///< updates write one of two values
  status,             ///< updates write one of four values
  sets,               ///< each update either adds a new element, or removes the element that its session most recently added
  lists,
  transactions  ///< each transaction reads two keys; an update transaction then writes unique values to both
};

/// A change of one register, or of one element (`member`) of a set or list.
struct Write {
  Kind kind = Kind::write;
  std::size_t key = 0;
  std::int64_t member = 0;  ///< 0 for a register
  std::int64_t value = 0;
  std::size_t version = 0;  ///< the update's Event::version; set only in Access::Read::shown
};

/// The reads and writes that an event performs in a given workload. The reads happen before the writes.
struct Access {
  struct Read {
    std::size_t key = 0;
    /// The writes that determine the read's result, in the store's order. For a register, this is the newest write that the replica had
    /// applied. For a set or list, it is the newest applied write of each element.
    std::vector<Write> shown = {};
  };
  std::vector<Read> reads = {};
  std::vector<Write> writes = {};
  Events sources = {};  ///< the updates that this event's reads observe
  Events missed = {};   ///< the updates that this event's reads would have observed if the replica had applied them
};

/// Returns one Access for each event of the execution.
[[nodiscard]] std::vector<Access> accesses_of(const Execution& execution, Workload workload, std::size_t keys);

/// Returns the history that the clients saw, without the store's internal information. If `with_versions` is true, each ok operation has a
/// version, and Header::version_order is set. Versions start at 1 for the empty store, as in etcd. Version 0 is avoided because a read with
/// that version could have observed either the initial state or any delete.
[[nodiscard]] History history_of(const Execution& execution, Workload workload, const std::vector<Access>& accesses,
                                 bool with_versions = false);

}  // namespace clio::truth
