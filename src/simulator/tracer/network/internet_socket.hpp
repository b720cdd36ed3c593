#pragma once

#include <string>
#include <string_view>

#include "src/simulator/tracer/network/socket.hpp"

namespace clio::tracer {

/// The base class of TCP and UDP sockets. It handles addresses and ports.
class InternetSocket : public Socket {
 public:
  InternetSocket(Wire& wire, HostId host, int domain, int style);
  ~InternetSocket() override;

  [[nodiscard]] int bind(Call& call, std::string_view name) override;
  [[nodiscard]] bool set_option(int level, int name, std::string_view value) override;

 protected:
  /// Converts the sockaddr `name` to a destination, which may be unreachable. Throws Failure.
  [[nodiscard]] Endpoint destination(const Call& call, std::string_view name) const;
  /// Returns `to`. If the host cannot reach that address, warns and throws Failure{ENETUNREACH}.
  [[nodiscard]] Endpoint reachable(const Call& call, const Endpoint& to) const;
  /// Returns the source address of this socket's packets to `to`.
  [[nodiscard]] Endpoint source(const Endpoint& to) const;
  /// Binds an ephemeral port unless the socket already has a port. Throws Failure{error} if none is free.
  void ensure_port(int error);

  Ports& ports_;
  Binding binding_;
};

}  // namespace clio::tracer
