#pragma once

#include <cstdint>
#include <vector>

namespace clio {

/// Reserves loopback ports, so that no other run of Clio takes a server's port, even while that server is down.
class ReservedPorts {
 public:
  ReservedPorts() = default;
  ~ReservedPorts();
  ReservedPorts(const ReservedPorts&) = delete;
  ReservedPorts& operator=(const ReservedPorts&) = delete;

  /// Finds a port that is free for TCP and UDP, and reserves it until this object is destroyed or the process exits. Throws
  /// std::runtime_error if no port is free.
  [[nodiscard]] std::uint16_t another();

 private:
  std::vector<int> locks_;
};

}  // namespace clio
