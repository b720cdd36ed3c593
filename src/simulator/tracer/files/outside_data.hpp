#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "src/simulator/tracer/files/inodes.hpp"
#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// Detects a server that keeps data outside its disk, where faults cannot destroy it. A file counts as data if the server writes it while
/// it serves, and reads it after a power failure. A log is not read, and a configuration file is written before the server serves.
///
/// Tested by tests/testing/gate/colours_test.cpp.
class OutsideData {
 public:
  enum class State : std::uint8_t { written, mapped, spared };

  void note(HostId host, const FileKey& file, State state) { files_.try_emplace({file, host}, state); }
  /// Call this when a file is new, or has been truncated.
  void forget(const FileKey& file) { files_.erase(files_.lower_bound({file, 0}), files_.upper_bound({file, UINT32_MAX})); }
  /// Call this when everything that the host has written counts as synced.
  void synced(HostId host) {
    std::erase_if(files_, [&](const auto& entry) { return entry.first.second == host && entry.second == State::written; });
  }
  /// Call this when the host's disk loses data.
  void spare(HostId host) {
    for (auto& [key, state] : files_) state = key.second == host ? State::spared : state;
  }
  [[nodiscard]] bool was_spared(HostId host, const FileKey& file) const {
    const auto found = files_.find({file, host});
    return found != files_.end() && found->second == State::spared;
  }

  std::string finding;  ///< see Machines::data_beyond_faults()

 private:
  std::map<std::pair<FileKey, HostId>, State> files_;
};

}  // namespace clio::tracer
