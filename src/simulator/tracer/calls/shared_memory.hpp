#pragma once

#include <sys/shm.h>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// A System V segment of the real kernel that the tracer shares with programs. It goes when this object and its last user have gone.
class RealSegment {
 public:
  explicit RealSegment(std::size_t bytes);
  ~RealSegment();
  RealSegment(const RealSegment&) = delete;
  RealSegment& operator=(const RealSegment&) = delete;

  /// The errno if the kernel has refused it; else 0.
  [[nodiscard]] int error() const { return error_; }
  /// Null if the kernel has refused it.
  [[nodiscard]] void* memory() const { return memory_; }
  [[nodiscard]] shmid_ds status() const;
  /// Makes shmat(2) in the thread, whatever its user is. Returns the address or a negative errno.
  long attach(Tracee& tracee, Address address, std::uint64_t flags) const;

 private:
  int id_, error_ = 0;
  void* memory_ = nullptr;
};

}  // namespace clio::tracer
