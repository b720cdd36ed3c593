#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// Goes on from one moment of a run many times. Call these between two steps, in a process that has no other threads.
class Snapshots {
 public:
  /// Takes a snapshot. This process can then only branch(), and must end with _exit(2). False if that is not possible; the run is then
  /// unchanged. Throws Error if it has failed halfway.
  [[nodiscard]] virtual bool freeze() = 0;
  /// Forks this process, and the run goes on in the child, which gets nothing. The caller gets the child's wait status once that has ended.
  /// The data folder stays as the child has left it, until the next call. Throws Error if the snapshot is no longer usable,
  /// or the child's run does not count.
  [[nodiscard]] virtual std::optional<int> branch() = 0;
  /// Why freeze() has failed for more than an instant, or why this branch is the last of its snapshot. Mostly empty.
  [[nodiscard]] virtual std::string obstacle() const = 0;
  /// From now on this seed decides the order of threads, and the chance of hosts and disks.
  virtual void reseed(std::uint64_t seed) = 0;
  /// `watcher` is called while a program writes to its standard output or error, or gets a deadly signal. It may call hand_over().
  virtual void watch_output(std::function<void(HostId, std::string_view bytes)> watcher) = 0;
  /// Stops the host's busiest process and no longer traces it, so that a debugger can. Returns its real id, or 0 if the host has no
  /// process. The run cannot go on.
  [[nodiscard]] virtual int hand_over(HostId host) = 0;

 protected:
  ~Snapshots() = default;
};

}  // namespace clio::tracer
