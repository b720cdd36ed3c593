#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string_view>

#include "src/simulator/tracer/network/endpoint.hpp"
#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {

class Connection;

/// The address and port to which a socket is bound, with the callbacks through which the socket receives traffic.
struct Binding {
  HostId host = 0;
  Endpoint at;                   ///< the port is 0 if the socket is not bound
  std::optional<Endpoint> peer;  ///< a connected datagram socket receives only from this address
  bool v6_only = false, reuses_address = false, reuses_port = false;
  /// Offers a new connection to the socket; set only while a stream socket listens. Returns false if the socket's backlog is full.
  std::function<bool(const std::shared_ptr<Connection>&)> admit;
  /// Delivers a datagram to the socket; set only for a datagram socket.
  std::function<void(const Endpoint& from, std::string_view bytes)> take;
};

/// The ports of one protocol, TCP or UDP. If Options::host_names is set, each host has its own Ports object. Otherwise all hosts share one,
/// as processes share the loopback interface.
class Ports {
 public:
  /// True if another socket's binding conflicts with `wanted`.
  [[nodiscard]] bool in_use(const Binding& wanted) const;
  /// Returns an unused port, or 0 if all are in use. Each host cycles through its own range, so that other hosts do not affect its ports.
  [[nodiscard]] std::uint16_t ephemeral(HostId host);
  /// Registers a binding. The Binding object must not move or change its port until it is passed to remove().
  void add(const Binding& binding);
  void remove(const Binding& binding);
  void assign(std::uint16_t port, HostId host) { assigned_[port] = host; }

  /// Returns the socket that receives a new connection or a datagram, or null if there is none.
  [[nodiscard]] const Binding* receiver(const Endpoint& from, const Endpoint& to) const;
  /// Returns the destination host of a packet, which is normally the host with the address `to`. For a loopback address, it is the host of
  /// receiver(). If there is no receiver, falls back to the port's host from assign(), then to the last host that bound the port, and
  /// finally to `sender`.
  [[nodiscard]] HostId host_of(const Endpoint& from, const Endpoint& to, HostId sender) const;
  /// True if a socket accepts connections or datagrams on this port.
  [[nodiscard]] bool listening(std::uint16_t port) const;
  void add_listeners(HostId host, std::vector<Listener>& listeners) const;

 private:
  std::multimap<std::uint16_t, const Binding*> bound_;
  std::map<std::uint16_t, HostId> assigned_, last_bound_by_;
  std::map<HostId, std::uint64_t> ephemeral_given_;
};

}  // namespace clio::tracer
