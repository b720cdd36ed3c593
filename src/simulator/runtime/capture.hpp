#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "src/simulator/run/ids.hpp"

namespace clio {
namespace tracer {
struct Packet;
}

/// The packets of a simulated run, for a pcapng file (docs/formats/trace.md). It holds them in memory.
class Capture {
 public:
  static constexpr std::size_t kBytesMax = std::size_t{256} << 20;

  /// Takes a packet that has arrived. Times are microseconds of the runtime.
  void add(const tracer::Packet& packet, run::Time at);
  /// The file's clock shows midnight at this time.
  void begin_history(run::Time at) { began_ = at; }
  /// Whether packets were left out, because it had kBytesMax.
  [[nodiscard]] bool is_full() const { return bytes_ >= kBytesMax; }
  /// `nodes` are the names of the first hosts. The others are clients.
  void write(std::ostream& out, const std::vector<std::string>& nodes) const;

 private:
  /// One direction between two sockets.
  struct Flow {
    std::uint32_t from = 0, to = 0;
    std::uint16_t from_port = 0, to_port = 0;

    [[nodiscard]] Flow reversed() const { return {to, from, to_port, from_port}; }
    auto operator<=>(const Flow&) const = default;
  };

  void add_segment(const Flow& flow, run::Time at, std::uint8_t flags, std::string_view bytes = {});
  void add_ip(const Flow& flow, run::Time at, std::uint8_t protocol, std::string_view rest);

  std::vector<std::pair<run::Time, std::string>> packets_;  ///< each begins with its IP header
  std::map<Flow, std::uint32_t> next_;                      ///< TCP's sequence numbers
  std::uint32_t hosts_ = 0;
  std::size_t bytes_ = 0;
  run::Time began_ = 0;
};

}  // namespace clio
