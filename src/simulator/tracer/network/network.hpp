#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// The simulated network, with all sockets of a run. No socket exists in the real kernel. This object must outlive every Description, and
/// the Agenda and the Options must outlive this object.
class Network {
 public:
  [[nodiscard]] static std::unique_ptr<Network> make(Agenda& agenda, const Options& options);
  virtual ~Network() = default;

  virtual void add_calls(CallTable& table) = 0;
  // These implement the functions of Simulator with the same names.
  virtual void assign_port(std::uint16_t port, HostId host) = 0;
  [[nodiscard]] virtual bool listening(std::uint16_t port) const = 0;
  [[nodiscard]] virtual std::vector<Listener> listeners(HostId host) const = 0;
  virtual void reset_connections(HostId host) = 0;
  virtual void reset_link(HostId one, HostId other) = 0;
  virtual void repeat_old_datagrams(HostId host) = 0;
  virtual void ask_again() = 0;
  /// Disconnects or reconnects a host. A silent host loses its connections without notifying its peers, and sends and receives no packets.
  virtual void set_silent(HostId host, bool silent) = 0;
  /// True if the host has sent data to another host since it was last reconnected.
  [[nodiscard]] virtual bool has_sent(HostId host) const = 0;
  /// See Machines::lose_in_flight().
  virtual void lose_in_flight(HostId from, HostId to) = 0;
};

}  // namespace clio::tracer
