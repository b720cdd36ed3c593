#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "checker/history/history.hpp"
#include "tests/truth/execution.hpp"

namespace clio::truth {

/// What the updates of an execution stand for. The store replicates them without looking at their values. So one execution gives a
/// history of each workload, in which a read returns the result of the updates that its replica had applied, in the store's order.
enum class Workload : std::uint8_t {
  unique_values,
  create_and_delete,  ///< half of the updates delete the key
  flag,               ///< two values
  status,             ///< four values
  sets,               ///< an update adds a new member, or removes the last one that its session added
  lists,
  transactions  ///< each reads two keys, and an update then writes unique values to both
};

/// A change of one register, or of one member of a set or list.
struct Write {
  Kind kind = Kind::write;
  std::size_t key = 0;
  std::int64_t member = 0;  ///< 0 for a register
  std::int64_t value = 0;
  std::size_t version = 0;  ///< of a write that a read shows
};

/// What an event does under a workload. It reads before it writes.
struct Access {
  struct Read {
    std::size_t key = 0;
    std::vector<Write> shown = {};  ///< the newest applied write of the register or of each member, in the store's order
  };
  std::vector<Read> reads = {};
  std::vector<Write> writes = {};
  Events sources = {};  ///< the updates whose writes its reads show
  Events missed = {};   ///< the updates that would have changed which write a read shows
};

/// One access for each event.
[[nodiscard]] std::vector<Access> accesses_of(const Execution& execution, Workload workload, std::size_t keys);

/// What the clients saw. It holds nothing of the store's knowledge, unless `with_versions` adds the version of each acknowledged update
/// and of each value that was read, and declares the version order. As in etcd, the empty store has version 1; a read
/// with version 0 could come from any delete.
[[nodiscard]] History history_of(const Execution& execution, Workload workload, const std::vector<Access>& accesses,
                                 bool with_versions = false);

}  // namespace clio::truth
