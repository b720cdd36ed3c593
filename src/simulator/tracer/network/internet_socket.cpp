#include "src/simulator/tracer/network/internet_socket.hpp"

#include <netinet/in.h>

#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

/// The host that has this address on an interface, if there is one.
std::optional<HostId> owner_of_address(const Kernel& kernel, const Endpoint& address) {
  const std::optional<HostId> host = host_at(kernel.options(), address);
  return host && *host < kernel.host_count() ? host : std::nullopt;
}

std::string outside_the_run(const Kernel& kernel, const Endpoint& address) {
  if (const std::optional<HostId> owner = owner_of_address(kernel, address))
    return address.text() + ", but that is the address of " + kernel.host_name(*owner);
  if (kernel.has_named_hosts()) return address.text() + ", but no simulated host has that address: use a host name instead";
  return address.text() + ", but the simulator has only loopback addresses: use 127.0.0.1, ::1 or localhost";
}

}  // namespace

InternetSocket::InternetSocket(Wire& wire, HostId host, int domain, int style)
    : Socket(wire, domain, style),
      ports_(style == SOCK_STREAM ? wire.ports_of(host).tcp : wire.ports_of(host).udp),
      binding_{.host = host, .at = Endpoint::wildcard(domain)} {}

InternetSocket::~InternetSocket() { ports_.remove(binding_); }

int InternetSocket::bind(Call& call, std::string_view name) {
  const Endpoint at = Endpoint::parse(name);
  if (family_of(name) != domain_) return domain_ == AF_INET6 ? -EINVAL : -EAFNOSUPPORT;
  if (binding_.at.port != 0 || connected() || (binding_.v6_only && at.is_v4())) return -EINVAL;
  if (!at.is_local() && owner_of_address(call.kernel(), at) != binding_.host) {
    call.remark("binds to " + outside_the_run(call.kernel(), at));
    return -EADDRNOTAVAIL;
  }
  Binding wanted = binding_;
  wanted.at = at;
  if (at.port == 0) wanted.at.port = ports_.ephemeral(binding_.host);
  if (wanted.at.port == 0 || ports_.in_use(wanted)) return -EADDRINUSE;
  binding_.at = wanted.at;
  ports_.add(binding_);
  return 0;
}

bool InternetSocket::set_option(int level, int name, std::string_view value) {
  if (domain_ == AF_INET6 && level == IPPROTO_IPV6 && name == IPV6_V6ONLY && binding_.at.port != 0) throw Failure{EINVAL};
  if (!Socket::set_option(level, name, value)) return false;
  binding_.v6_only = options_.number(IPPROTO_IPV6, IPV6_V6ONLY) != 0;
  binding_.reuses_address = options_.number(SOL_SOCKET, SO_REUSEADDR) != 0;
  binding_.reuses_port = options_.number(SOL_SOCKET, SO_REUSEPORT) != 0;
  return true;
}

Endpoint InternetSocket::destination(const Call& call, std::string_view name) const {
  const Endpoint to = Endpoint::parse(name);
  // An IPv6 datagram socket also takes a sockaddr_in.
  if (family_of(name) != domain_ && (domain_ == AF_INET || is_stream())) throw Failure{domain_ == AF_INET ? EAFNOSUPPORT : EINVAL};
  const std::optional<HostId> owner = owner_of_address(call.kernel(), to);
  if (!to.is_local() && !to.is_v4()) throw Failure{ENETUNREACH};  // no host has a route for IPv6
  const bool is_dual = binding_.at.is_wildcard() && !binding_.at.is_v4() && !binding_.v6_only;
  if (!is_dual && to.is_v4() != binding_.at.is_v4()) throw Failure{to.is_v4() ? ENETUNREACH : EAFNOSUPPORT};
  // Linux routes no packet from a loopback address through another interface (__mkroute_output in net/ipv4/route.c).
  if (owner && owner != binding_.host && binding_.at.is_local() && !binding_.at.is_wildcard()) throw Failure{EINVAL};
  return to.is_wildcard() ? to.loopback(to.port) : to;
}

Endpoint InternetSocket::reachable(const Call& call, const Endpoint& to) const {
  if (to.is_local()) return to;
  const std::optional<HostId> owner = owner_of_address(call.kernel(), to);
  if (owner && share_a_network(wire_.options, *owner, binding_.host)) return to;
  for (const auto& [name, address] : attachment_of(wire_.options, binding_.host).extra_hosts) {
    if (owner || address != to.ip_text()) continue;
    throw WrongSetup(call.kernel().host_name(binding_.host) + " tries to reach " + name + " (" + to.text() +
                     "), which its extra_hosts place outside the simulated network; use a service's name and container port instead");
  }
  call.remark("tries to reach " + outside_the_run(call.kernel(), to) + (owner ? ", which is in another network" : ""));
  throw Failure{ENETUNREACH};
}

Endpoint InternetSocket::source(const Endpoint& to) const {
  if (!binding_.at.is_wildcard()) return binding_.at;
  if (to.is_local() || !wire_.has_named_hosts) return to.loopback(binding_.at.port);
  return Endpoint::of_v4(address_towards(wire_.options, binding_.host, to.v4()), binding_.at.port);
}

void InternetSocket::ensure_port(int error) {
  if (binding_.at.port != 0) return;
  binding_.at.port = ports_.ephemeral(binding_.host);
  if (binding_.at.port == 0) throw Failure{error};
  ports_.add(binding_);
}

}  // namespace clio::tracer
