#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// All sockets of a run. None of them is a socket of the real kernel. It outlives every Description, but not the agenda.
class Network {
 public:
  [[nodiscard]] static std::unique_ptr<Network> make(Agenda& agenda, const Options& options);
  virtual ~Network() = default;

  virtual void add_calls(CallTable& table) = 0;
  // As in Simulator.
  virtual void assign_port(std::uint16_t port, HostId host) = 0;
  [[nodiscard]] virtual bool listening(std::uint16_t port) const = 0;
  [[nodiscard]] virtual std::vector<Listener> listeners(HostId host) const = 0;
  virtual void reset_connections(HostId host) = 0;
  virtual void reset_link(HostId one, HostId other) = 0;
  virtual void repeat_old_datagrams(HostId host) = 0;
  virtual void ask_again() = 0;
  /// A silent host has forgotten its connections, and no packet comes from it or reaches it.
  virtual void set_silent(HostId host, bool silent) = 0;
};

}  // namespace clio::tracer
