#pragma once

#include <cstdint>
#include <vector>

namespace clio {

/// Ports of the loopback address that no other run of Clio takes, even while the server that has one is down.
class ReservedPorts {
 public:
  ReservedPorts() = default;
  ~ReservedPorts();
  ReservedPorts(const ReservedPorts&) = delete;
  ReservedPorts& operator=(const ReservedPorts&) = delete;

  /// Reserves a port that is free for TCP and UDP, until this object or this process goes. Throws std::runtime_error if there is none.
  [[nodiscard]] std::uint16_t another();

 private:
  std::vector<int> locks_;
};

}  // namespace clio
