#pragma once

#include <string>
#include <string_view>

#include "src/simulator/tracer/network/socket.hpp"

namespace clio::tracer {

/// What TCP and UDP have in common: addresses and ports.
class InternetSocket : public Socket {
 public:
  InternetSocket(Wire& wire, HostId host, int domain, int style);
  ~InternetSocket() override;

  [[nodiscard]] int bind(Call& call, std::string_view name) override;
  [[nodiscard]] bool set_option(int level, int name, std::string_view value) override;

 protected:
  /// Where a packet to this name goes. Throws Failure; an address outside the run gives ENETUNREACH and a remark.
  [[nodiscard]] Endpoint destination(Call& call, std::string_view name) const;
  /// The address from which this socket's packets to `to` come.
  [[nodiscard]] Endpoint source(const Endpoint& to) const;
  /// Takes an ephemeral port unless it has a port. Throws Failure{error} if none is free.
  void ensure_port(int error);

  Ports& ports_;
  Binding binding_;
};

}  // namespace clio::tracer
