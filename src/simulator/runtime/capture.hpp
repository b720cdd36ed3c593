#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "src/simulator/scenario/ids.hpp"

namespace clio {
namespace tracer {
struct Packet;
}

/// Collects the packets of a simulated run in memory and writes them as a pcapng file (docs/formats/trace.md).
class Capture {
 public:
  static constexpr std::size_t kBytesMax = std::size_t{256} << 20;

  /// Records a packet that has arrived. Times are in microseconds on the runtime's clock.
  void add(const tracer::Packet& packet, run::Time at);
  /// Sets the time at which the history begins. All timestamps in the file are shifted so that the history begins at midnight.
  void begin_history(run::Time at) { began_ = at; }
  /// True if the capture has reached kBytesMax. Later packets are not recorded.
  [[nodiscard]] bool is_full() const { return bytes_ >= kBytesMax; }
  /// Writes the pcapng file. `nodes` contains the names of hosts 0, 1, ...; all further hosts are clients.
  void write(std::ostream& out, const std::vector<std::string>& nodes) const;

 private:
  /// One direction of the traffic between two sockets.
  struct Flow {
    std::uint32_t from = 0, to = 0;
    std::uint16_t from_port = 0, to_port = 0;

    [[nodiscard]] Flow reversed() const { return {to, from, to_port, from_port}; }
    auto operator<=>(const Flow&) const = default;
  };

  void add_segment(const Flow& flow, run::Time at, std::uint8_t flags, std::string_view bytes = {});
  void add_ip(const Flow& flow, run::Time at, std::uint8_t protocol, std::string_view rest);

  std::vector<std::pair<run::Time, std::string>> packets_;  ///< arrival times and raw IP packets
  std::map<Flow, std::uint32_t> next_;                      ///< the next TCP sequence number of each flow
  std::uint32_t hosts_ = 0;
  std::size_t bytes_ = 0;
  run::Time began_ = 0;
};

}  // namespace clio
