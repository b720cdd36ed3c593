#include "src/simulator/tracer/network/socket_options.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/time.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/network/raw_bytes.hpp"

namespace clio::tracer {
namespace {

constexpr int kUsualSocketBuffer = 212'992;  // also the most that a program may ask for
constexpr int kLeastSendBuffer = 4'608, kLeastReceiveBuffer = 2'304;

struct KnownOption {
  enum Type : std::uint8_t { flag, number, fixed, buffer, lingering, time };
  int level, name;
  Type type;
  int initial = 0;

  [[nodiscard]] std::size_t size() const { return type == time ? sizeof(timeval) : type == lingering ? sizeof(linger) : sizeof(int); }
};

constexpr KnownOption kKnownOptions[] = {
    // These are obeyed.
    {SOL_SOCKET, SO_REUSEADDR, KnownOption::flag},
    {SOL_SOCKET, SO_REUSEPORT, KnownOption::flag},
    {SOL_SOCKET, SO_SNDBUF, KnownOption::buffer, kUsualSocketBuffer},
    {SOL_SOCKET, SO_RCVBUF, KnownOption::buffer, kUsualSocketBuffer},
    {SOL_SOCKET, SO_LINGER, KnownOption::lingering},
    {SOL_SOCKET, SO_RCVTIMEO, KnownOption::time},
    {SOL_SOCKET, SO_SNDTIMEO, KnownOption::time},
    {IPPROTO_IPV6, IPV6_V6ONLY, KnownOption::flag},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, KnownOption::number},
    {SOL_SOCKET, SO_KEEPALIVE, KnownOption::flag},
    {IPPROTO_TCP, TCP_KEEPIDLE, KnownOption::number, 7'200},
    {IPPROTO_TCP, TCP_KEEPINTVL, KnownOption::number, 75},
    {IPPROTO_TCP, TCP_KEEPCNT, KnownOption::number, 9},
    // These may only be set to what they are. The JVM does that.
    {SOL_SOCKET, SO_RCVLOWAT, KnownOption::fixed, 1},
    {SOL_SOCKET, SO_PASSCRED, KnownOption::fixed},
    {IPPROTO_IP, IP_PKTINFO, KnownOption::fixed},
    {IPPROTO_IPV6, IPV6_RECVPKTINFO, KnownOption::fixed},
    // These only read back.
    {SOL_SOCKET, SO_BROADCAST, KnownOption::flag},
    {SOL_SOCKET, SO_DONTROUTE, KnownOption::flag},
    {SOL_SOCKET, SO_OOBINLINE, KnownOption::flag},
    {SOL_SOCKET, SO_DEBUG, KnownOption::flag},
    {SOL_SOCKET, SO_PRIORITY, KnownOption::number},
    {SOL_SOCKET, SO_MARK, KnownOption::number},
    {SOL_SOCKET, SO_BUSY_POLL, KnownOption::number},
    {SOL_SOCKET, SO_INCOMING_CPU, KnownOption::number},
    {SOL_SOCKET, SO_INCOMING_NAPI_ID, KnownOption::number},
    {IPPROTO_TCP, TCP_NODELAY, KnownOption::flag},
    {IPPROTO_TCP, TCP_CORK, KnownOption::flag},
    {IPPROTO_TCP, TCP_QUICKACK, KnownOption::flag, 1},
    {IPPROTO_TCP, TCP_MAXSEG, KnownOption::number, 32'768},
    {IPPROTO_TCP, TCP_SYNCNT, KnownOption::number, 6},
    {IPPROTO_TCP, TCP_LINGER2, KnownOption::number, 60},
    {IPPROTO_TCP, TCP_DEFER_ACCEPT, KnownOption::number},
    {IPPROTO_TCP, TCP_WINDOW_CLAMP, KnownOption::number},
    {IPPROTO_TCP, TCP_FASTOPEN, KnownOption::number},
    {IPPROTO_TCP, TCP_FASTOPEN_CONNECT, KnownOption::flag},
    {IPPROTO_TCP, TCP_NOTSENT_LOWAT, KnownOption::number},
    {IPPROTO_IP, IP_TOS, KnownOption::number},
    {IPPROTO_IP, IP_TTL, KnownOption::number, 64},
    {IPPROTO_IP, IP_MTU_DISCOVER, KnownOption::number, IP_PMTUDISC_WANT},
    {IPPROTO_IP, IP_RECVERR, KnownOption::flag},
    {IPPROTO_IP, IP_FREEBIND, KnownOption::flag},
    {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, KnownOption::flag},
    {IPPROTO_IP, IP_MULTICAST_ALL, KnownOption::flag, 1},
    {IPPROTO_IP, IP_MULTICAST_LOOP, KnownOption::flag, 1},
    {IPPROTO_IP, IP_MULTICAST_TTL, KnownOption::number, 1},
    {IPPROTO_IPV6, IPV6_TCLASS, KnownOption::number},
    {IPPROTO_IPV6, IPV6_UNICAST_HOPS, KnownOption::number, 64},
    {IPPROTO_IPV6, IPV6_MTU_DISCOVER, KnownOption::number, IPV6_PMTUDISC_WANT},
    {IPPROTO_IPV6, IPV6_RECVERR, KnownOption::flag},
    {IPPROTO_IPV6, IPV6_MULTICAST_ALL, KnownOption::flag, 1},
    {IPPROTO_IPV6, IPV6_MULTICAST_LOOP, KnownOption::flag, 1},
    {IPPROTO_IPV6, IPV6_MULTICAST_HOPS, KnownOption::number, 1},
};

const KnownOption* known_option(int level, int name) {
  const auto* found =
      std::ranges::find_if(kKnownOptions, [&](const KnownOption& option) { return option.level == level && option.name == name; });
  return found == std::end(kKnownOptions) ? nullptr : found;
}

std::string stored_option(const KnownOption& option, std::string_view value) {
  const int number = from_raw_bytes<int>(value);
  switch (option.type) {
    case KnownOption::flag: return raw_bytes(number != 0 ? 1 : 0);
    case KnownOption::fixed:
    case KnownOption::number: return raw_bytes(number);
    case KnownOption::buffer: {
      const int doubled = 2 * (number < 0 ? kUsualSocketBuffer : std::min(number, kUsualSocketBuffer));  // socket(7)
      return raw_bytes(std::max(doubled, option.name == SO_SNDBUF ? kLeastSendBuffer : kLeastReceiveBuffer));
    }
    case KnownOption::time:
      if (const auto time = from_raw_bytes<timeval>(value); time.tv_usec < 0 || time.tv_usec >= 1'000'000) throw Failure{EDOM};
      break;
    case KnownOption::lingering: break;
  }
  return std::string(value.substr(0, option.size()));
}

}  // namespace

bool SocketOptions::set(int level, int name, std::string_view value) {
  const KnownOption* option = known_option(level, name);
  if (option == nullptr) return false;
  if (value.size() < (level == IPPROTO_IP ? 1 : option->size())) throw Failure{EINVAL};
  if (option->type == KnownOption::fixed && from_raw_bytes<int>(value) != option->initial) return false;
  values_[{level, name}] = stored_option(*option, value);
  return true;
}

std::optional<std::string> SocketOptions::get(int level, int name) const {
  if (const auto found = values_.find({level, name}); found != values_.end()) return found->second;
  const KnownOption* option = known_option(level, name);
  if (option == nullptr) return std::nullopt;
  std::string value = raw_bytes(option->initial);
  value.resize(option->size());
  return value;
}

int SocketOptions::number(int level, int name) const { return from_raw_bytes<int>(get(level, name).value_or("")); }

void SocketOptions::set_default(int level, int name, int value) { values_.try_emplace({level, name}, raw_bytes(value)); }

Nanos SocketOptions::timeout(int name) const {
  const auto found = values_.find({SOL_SOCKET, name});
  if (found == values_.end()) return kNever;
  const Nanos time = nanos_of(from_raw_bytes<timeval>(found->second));
  return time == 0 ? kNever : std::max<Nanos>(time, 0);
}

}  // namespace clio::tracer
