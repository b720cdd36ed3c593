#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// Lets a run continue many times from the same point. Each continuation is called a branch. Call these functions only between calls to
/// Simulator::step(), and only in a process that has no other threads.
class Snapshots {
 public:
  /// Takes a snapshot. After that, the calling process cannot continue the run itself: it can only call branch(), and must exit with
  /// _exit(2). Returns false, and leaves the run unchanged, if a snapshot is not possible. Throws Error if it fails halfway.
  [[nodiscard]] virtual bool freeze() = 0;
  /// Starts a branch by forking this process. In the child, returns nullopt, and the run continues. In the parent, waits for the child to
  /// exit and returns its wait status. The data directory stays as the child left it until the next call. Throws Error if the snapshot is
  /// no longer usable, or if the child's run is invalid.
  [[nodiscard]] virtual std::optional<int> branch() = 0;
  /// Returns what prevents this run from using snapshots, such as a write outside the data directory, or "" if nothing does. Before the
  /// snapshot is taken, an obstacle means that freeze() will never succeed. In a branch, it prevents any further branches from starting.
  [[nodiscard]] virtual std::string obstacle() const = 0;
  /// From now on, this seed determines the order of threads and the random choices of hosts and disks.
  virtual void reseed(std::uint64_t seed) = 0;
  /// `watcher` is called during each write of a program to its standard output or standard error. It may call hand_over().
  virtual void watch_output(std::function<void(HostId, std::string_view bytes)> watcher) = 0;
  /// Stops the process that has used the most CPU time on the host, and detaches from it, so that a debugger can attach. Returns its real
  /// process id, or 0 if the host has no process. The run cannot continue afterwards.
  [[nodiscard]] virtual int hand_over(HostId host) = 0;

 protected:
  ~Snapshots() = default;
};

}  // namespace clio::tracer
