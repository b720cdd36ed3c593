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

  /// Reserves a port that is free for TCP and UDP, for the lifetime of this object or process. Throws std::runtime_error if none is free.
  [[nodiscard]] std::uint16_t another();

 private:
  std::vector<int> locks_;
};

}  // namespace clio
