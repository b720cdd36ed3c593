#pragma once

#include <sys/shm.h>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// A real System V shared memory segment that the tracer shares with programs. It is freed once this object and the segment's last user are
/// gone.
class RealSegment {
 public:
  explicit RealSegment(std::size_t bytes);
  ~RealSegment();
  RealSegment(const RealSegment&) = delete;
  RealSegment& operator=(const RealSegment&) = delete;

  /// Returns the errno if the kernel could not create the segment, otherwise 0.
  [[nodiscard]] int error() const { return error_; }
  /// Returns null if the kernel could not create the segment.
  [[nodiscard]] void* memory() const { return memory_; }
  [[nodiscard]] shmid_ds status() const;
  /// Executes shmat(2) in the thread. This works regardless of the thread's user id. Returns the address or a negative errno.
  long attach(Tracee& tracee, Address address, std::uint64_t flags) const;

 private:
  int id_, error_ = 0;
  void* memory_ = nullptr;
};

}  // namespace clio::tracer
