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

/// A socket's claim to a port.
struct Binding {
  HostId host = 0;
  Endpoint at;                   ///< port 0: not bound
  std::optional<Endpoint> peer;  ///< a connected datagram socket hears nobody else
  bool v6_only = false, reuses_address = false, reuses_port = false;
  /// Set while a stream socket listens. False if its backlog is full.
  std::function<bool(const std::shared_ptr<Connection>&)> admit;
  /// Set for a datagram socket.
  std::function<void(const Endpoint& from, std::string_view bytes)> take;
};

/// The ports of one protocol. A named host has its own. Hosts without names share them, as processes share the loopback interface.
class Ports {
 public:
  /// Whether another socket's claim excludes this one.
  [[nodiscard]] bool in_use(const Binding& wanted) const;
  /// An unused port, or 0. Each host goes round a range of its own, so that its ports do not depend on what other hosts do.
  [[nodiscard]] std::uint16_t ephemeral(HostId host);
  /// The binding must stay where it is, and keep its port, until remove().
  void add(const Binding& binding);
  void remove(const Binding& binding);
  void assign(std::uint16_t port, HostId host) { assigned_[port] = host; }

  /// The socket that gets a new connection or a datagram; null if there is none.
  [[nodiscard]] const Binding* receiver(const Endpoint& from, const Endpoint& to) const;
  /// The host to which such a packet travels. For a loopback address, that is the receiver's, the assigned one, the last that bound the
  /// port, or else the sender.
  [[nodiscard]] HostId host_of(const Endpoint& from, const Endpoint& to, HostId sender) const;
  /// Whether a socket takes connections or datagrams there.
  [[nodiscard]] bool listening(std::uint16_t port) const;
  void add_listeners(HostId host, std::vector<Listener>& listeners) const;

 private:
  std::multimap<std::uint16_t, const Binding*> bound_;
  std::map<std::uint16_t, HostId> assigned_, last_bound_by_;
  std::map<HostId, std::uint64_t> ephemeral_given_;
};

}  // namespace clio::tracer
