#pragma once

#include <cstdint>

#include "checker/history/history.hpp"

namespace clio::test {

/// What a simulated store reports as the version of an operation.
enum class Reports : std::uint8_t {
  revision,         ///< the store's revision, which a delete of a missing key does not raise (etcd's header.revision)
  skipping,         ///< the same, and a write of the current value does not raise it either
  modified,         ///< the revision of the key's last write; a delete and a missing key have none (ZooKeeper's mzxid)
  unchanged_index,  ///< the same, but a write of the current value keeps the revision (Consul's ModifyIndex)
  counter,          ///< the number of writes since the key was created (etcd's version)
};

struct StoreSettings {
  Reports reports = Reports::revision;
  std::uint64_t seed = 0;
  int operations = 30;
  unsigned updates_without_version = 0;  ///< in percent
  unsigned stale_reads = 0;              ///< in percent; such a read returns an earlier state of its key
  bool has_cas = true;
};

/// Returns a timed history in which three clients read, write two values and delete on two keys. Some updates time out. Without stale
/// reads, it is linearizable.
[[nodiscard]] History history_of_store(const StoreSettings& settings, Header header = {});

}  // namespace clio::test
