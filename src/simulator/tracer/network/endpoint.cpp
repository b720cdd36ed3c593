#include "src/simulator/tracer/network/endpoint.hpp"

#include <arpa/inet.h>
#include <netinet/in.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/network/raw_bytes.hpp"

namespace clio::tracer {
namespace {

constexpr std::array<std::uint8_t, 12> kMappedPrefix{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
constexpr std::size_t kV4Offset = kMappedPrefix.size();

}  // namespace

int family_of(std::string_view name) {
  if (name.size() < sizeof(sa_family_t)) throw Failure{EINVAL};
  return from_raw_bytes<sa_family_t>(name);
}

Endpoint Endpoint::wildcard(int family) {
  Endpoint any;
  if (family == AF_INET) std::ranges::copy(kMappedPrefix, any.ip.begin());
  return any;
}

Endpoint Endpoint::of_v4(std::uint32_t address, std::uint16_t with_port) {
  return parse(raw_bytes(sockaddr_in{.sin_family = AF_INET, .sin_port = htons(with_port), .sin_addr = {htonl(address)}}));
}

Endpoint Endpoint::parse(std::string_view name) {
  const int family = family_of(name);
  Endpoint parsed = wildcard(family);
  if (family == AF_INET) {
    if (name.size() < sizeof(sockaddr_in)) throw Failure{EINVAL};
    const auto address = from_raw_bytes<sockaddr_in>(name);
    std::memcpy(&parsed.ip[kV4Offset], &address.sin_addr, sizeof address.sin_addr);
    parsed.port = ntohs(address.sin_port);
  } else if (family == AF_INET6) {
    if (name.size() < offsetof(sockaddr_in6, sin6_scope_id)) throw Failure{EINVAL};
    const auto address = from_raw_bytes<sockaddr_in6>(name);
    std::memcpy(parsed.ip.data(), &address.sin6_addr, sizeof address.sin6_addr);
    parsed.port = ntohs(address.sin6_port);
  } else {
    throw Failure{EAFNOSUPPORT};
  }
  return parsed;
}

bool Endpoint::is_v4() const { return std::equal(kMappedPrefix.begin(), kMappedPrefix.end(), ip.begin()); }

bool Endpoint::is_wildcard() const { return ip == wildcard(is_v4() ? AF_INET : AF_INET6).ip; }

bool Endpoint::is_local() const { return is_wildcard() || (is_v4() ? ip[kV4Offset] == IN_LOOPBACKNET : ip == loopback(0).ip); }

std::uint32_t Endpoint::v4() const { return ntohl(from_raw_bytes<sockaddr_in>(name(AF_INET)).sin_addr.s_addr); }

Endpoint Endpoint::loopback(std::uint16_t with_port) const {
  Endpoint local = wildcard(is_v4() ? AF_INET : AF_INET6);
  if (is_v4()) local.ip[kV4Offset] = IN_LOOPBACKNET;
  local.ip.back() = 1;
  local.port = with_port;
  return local;
}

std::string Endpoint::name(int family) const {
  if (family == AF_INET) {
    sockaddr_in address{.sin_family = AF_INET, .sin_port = htons(port)};
    std::memcpy(&address.sin_addr, &ip[kV4Offset], sizeof address.sin_addr);
    return raw_bytes(address);
  }
  sockaddr_in6 address{.sin6_family = AF_INET6, .sin6_port = htons(port)};
  std::memcpy(&address.sin6_addr, ip.data(), sizeof address.sin6_addr);
  return raw_bytes(address);
}

std::string Endpoint::ip_text() const {
  std::array<char, INET6_ADDRSTRLEN> buffer{};
  inet_ntop(is_v4() ? AF_INET : AF_INET6, &ip[is_v4() ? kV4Offset : 0], buffer.data(), buffer.size());
  return buffer.data();
}

std::string Endpoint::text() const { return (is_v4() ? ip_text() : "[" + ip_text() + "]") + ":" + std::to_string(port); }

}  // namespace clio::tracer
