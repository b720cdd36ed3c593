#include "src/simulator/tracer/network/socket_calls.hpp"

#include <linux/netlink.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/syscall.h>

#include <algorithm>

#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

constexpr int kSocketFlags = SOCK_NONBLOCK | SOCK_CLOEXEC;
constexpr int kMultipathTcp = 262;  // IPPROTO_MPTCP, which older headers lack
constexpr int kLongestOption = 256;

int install_socket(Call& call, const std::shared_ptr<Socket>& socket, int flags) {
  if ((flags & SOCK_NONBLOCK) != 0) socket->flags |= O_NONBLOCK;
  return call.install(socket, (flags & SOCK_CLOEXEC) != 0);
}

int unix_style(const Call& call) {
  const int style = call.integer(1) & ~kSocketFlags, protocol = call.integer(2);
  if (protocol != 0 && protocol != PF_UNIX) throw Failure{EPROTONOSUPPORT};
  if (style != SOCK_STREAM && style != SOCK_DGRAM && style != SOCK_SEQPACKET) throw Failure{ESOCKTNOSUPPORT};
  return style;
}

Outcome make_socket(Call& call, Wire& wire) {
  const int domain = call.integer(0), flags = call.integer(1), style = flags & ~kSocketFlags, protocol = call.integer(2);
  if (domain == AF_UNIX) return answer(install_socket(call, unix_socket(wire, unix_style(call), call.process()), flags));
  if (domain == AF_NETLINK && protocol == NETLINK_ROUTE)
    return answer(install_socket(call, route_socket(wire, style, call.process().id), flags));
  // ss asks netlink for the sockets, and Go tries multipath TCP. They go on without them.
  if (domain == AF_NETLINK || protocol == kMultipathTcp) return fail(EPROTONOSUPPORT);
  if (domain != AF_INET && domain != AF_INET6) {
    return call.refuse(EAFNOSUPPORT,
                       "requests a socket of family " + std::to_string(domain) + "; the simulator supports IPv4, IPv6 and AF_UNIX");
  }
  if (style == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP)) {
    return answer(install_socket(call, tcp_socket(wire, call.host().id, domain), flags));
  }
  if (style == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP)) {
    return answer(install_socket(call, udp_socket(wire, call.host().id, domain), flags));
  }
  return call.refuse(EPROTONOSUPPORT, "requests a socket of type " + std::to_string(style) + " and protocol " + std::to_string(protocol) +
                                          "; the simulator supports TCP and UDP");
}

Outcome make_socket_pair(Call& call, Wire& wire) {
  if (call.integer(0) != AF_UNIX) return fail(EOPNOTSUPP);
  const auto sockets = unix_socket_pair(wire, unix_style(call), call.process());
  std::array<int, 2> numbers = call.get<std::array<int, 2>>(call.argument(3));  // a bad pointer must fail before descriptors exist
  for (std::size_t index = 0; index < numbers.size(); ++index) numbers[index] = install_socket(call, sockets[index], call.integer(1));
  call.put(call.argument(3), numbers);
  return answer(0);
}

Outcome bind_socket(Call& call) {
  Socket& socket = socket_of(call);
  return answer(socket.bind(call, get_socket_name(call, call.argument(1), call.integer(2))));
}

Outcome connect_socket(Call& call) {
  Socket& socket = socket_of(call);
  const std::string name = get_socket_name(call, call.argument(1), call.integer(2));
  const int first = socket.connect(call, name);
  const int result = first == -EINPROGRESS && socket.blocks() ? socket.connect(call, name) : first;
  if (result != -EALREADY && result != -EAGAIN) return answer(result);
  return socket.wait_or(call, 0, SO_SNDTIMEO, result == -EALREADY && call.has_waited() ? -EINPROGRESS : first);
}

Outcome accept_connection(Call& call) {
  const int flags = call.number() == SYS_accept4 ? call.integer(3) : 0;
  if ((flags & ~kSocketFlags) != 0) return fail(EINVAL);
  Socket& listener = socket_of(call);
  // The descriptor comes first, because after EMFILE the connection must still wait.
  const bool one_waits = listener.listens() && (listener.events() & POLLIN) != 0;
  const int number = one_waits ? call.install(call.file(), (flags & SOCK_CLOEXEC) != 0) : -1;
  const std::shared_ptr<Socket> accepted = listener.accept();
  if (!accepted) return listener.wait_or(call, 0, SO_RCVTIMEO, -EAGAIN);
  if ((flags & SOCK_NONBLOCK) != 0) accepted->flags |= O_NONBLOCK;
  call.descriptors().at(number).description = accepted;
  put_socket_name(call, call.argument(1), call.argument(2), accepted->peer_name());
  return answer(number);
}

Outcome shut_socket_down(Call& call) {
  Socket& socket = socket_of(call);
  const int how = call.integer(1);
  if (how != SHUT_RD && how != SHUT_WR && how != SHUT_RDWR) return fail(EINVAL);
  return answer(socket.shutdown(how != SHUT_WR, how != SHUT_RD));
}

Outcome tell_socket_name(Call& call) {
  const Socket& socket = socket_of(call);
  const bool of_peer = call.number() == SYS_getpeername;
  if (of_peer && !socket.connected()) return fail(ENOTCONN);
  put_socket_name(call, call.argument(1), call.argument(2), of_peer ? socket.peer_name() : socket.own_name());
  return answer(0);
}

Outcome refuse_socket_option(const Call& call) {
  // Older kernels lack these optimisations too, so gRPC only tries them.
  const std::pair option(call.integer(1), call.integer(2));
  if (option == std::pair(SOL_SOCKET, SO_ZEROCOPY) || option == std::pair<int, int>(IPPROTO_TCP, TCP_INQ))
    return call.refuse_silently(ENOPROTOOPT);
  return call.refuse(ENOPROTOOPT, "uses socket option " + std::to_string(call.integer(2)) + " of level " + std::to_string(call.integer(1)) +
                                      ", which the simulator does not support");
}

Outcome set_socket_option(Call& call) {
  Socket& socket = socket_of(call);
  if (call.integer(4) < 0) return fail(EINVAL);
  const std::string value = call.bytes(call.argument(3), static_cast<std::size_t>(std::min(call.integer(4), kLongestOption)));
  return socket.set_option(call.integer(1), call.integer(2), value) ? answer(0) : refuse_socket_option(call);
}

Outcome get_socket_option(Call& call) {
  Socket& socket = socket_of(call);
  const int room = call.get<int>(call.argument(4));
  if (room < 0) return fail(EINVAL);
  const std::optional<std::string> value = socket.option(call.integer(1), call.integer(2));
  if (!value) return refuse_socket_option(call);
  const std::string_view fitting = std::string_view(*value).substr(0, static_cast<std::size_t>(room));
  call.put_bytes(call.argument(3), fitting);
  call.put(call.argument(4), static_cast<socklen_t>(fitting.size()));
  return answer(0);
}

}  // namespace

Socket& socket_of(Call& call) {
  if (auto* socket = dynamic_cast<Socket*>(call.file().get())) return *socket;
  throw Failure{is_open(call, call.integer(0)) ? ENOTSOCK : EBADF};
}

std::string get_socket_name(const Call& call, Address from, int size) {
  if (size < 0 || static_cast<std::size_t>(size) > sizeof(sockaddr_storage)) throw Failure{EINVAL};
  return call.bytes(from, static_cast<std::size_t>(size));
}

void put_socket_name(const Call& call, Address to, Address size, std::string_view name) {
  if (to == 0) return;
  const int room = call.get<int>(size);
  if (room < 0) throw Failure{EINVAL};
  call.put_bytes(to, name.substr(0, static_cast<std::size_t>(room)));
  call.put(size, static_cast<socklen_t>(name.size()));
}

void add_socket_calls(CallTable& table, Wire& wire) {
  table.handle({SYS_socket}, [&wire](Call& call) { return make_socket(call, wire); });
  table.handle({SYS_socketpair}, [&wire](Call& call) { return make_socket_pair(call, wire); });
  table.handle({SYS_bind}, bind_socket);
  table.handle({SYS_listen}, [](Call& call) { return answer(socket_of(call).listen(call.integer(1))); });
  table.handle({SYS_connect}, connect_socket);
  table.handle({SYS_accept, SYS_accept4}, accept_connection);
  table.handle({SYS_shutdown}, shut_socket_down);
  table.handle({SYS_getsockname, SYS_getpeername}, tell_socket_name);
  table.handle({SYS_setsockopt}, set_socket_option);
  table.handle({SYS_getsockopt}, get_socket_option);
}

}  // namespace clio::tracer
