// A reservation is a Unix socket in the abstract namespace, named after the port (unix(7)). Such a name belongs to the network namespace,
// as ports do, needs no file, and is free again when its process dies.
//
// Tested by tests/simulator/servers/.
#include "src/simulator/runtime/reserved_ports.hpp"

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <atomic>
#include <stdexcept>
#include <string>

#include "checker/platform/platform.hpp"

namespace clio {
namespace {

constexpr unsigned kFirstPort = 20'000, kPortCount = 12'000;  // below the ports that the kernel gives to connections

/// A socket that is bound to the address, or -1.
template <class Address>
int socket_bound_to(int family, int type, const Address& address) {
  const int descriptor = platform::open_socket(family, type);
  if (descriptor < 0 || bind(descriptor, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) return descriptor;
  close(descriptor);
  return -1;
}

bool port_is_free(std::uint16_t port, int type) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  const int descriptor = socket_bound_to(AF_INET, type, address);
  return descriptor >= 0 && close(descriptor) == 0;
}

}  // namespace

ReservedPorts::~ReservedPorts() {
  for (const int lock : locks_) close(lock);
}

std::uint16_t ReservedPorts::another() {
  static std::atomic<unsigned> next = static_cast<unsigned>(getpid()) * 97;
  for (unsigned attempts = 0; attempts < kPortCount; ++attempts) {
    const auto port = static_cast<std::uint16_t>(kFirstPort + next++ % kPortCount);
    sockaddr_un name{};
    name.sun_family = AF_UNIX;
    ("clio-port-" + std::to_string(port)).copy(name.sun_path + 1, sizeof name.sun_path - 1);
    const int lock = socket_bound_to(AF_UNIX, SOCK_STREAM, name);
    if (lock < 0) continue;
    if (port_is_free(port, SOCK_STREAM) && port_is_free(port, SOCK_DGRAM)) {
      locks_.push_back(lock);
      return port;
    }
    close(lock);
  }
  throw std::runtime_error("no port is free from " + std::to_string(kFirstPort) + " to " + std::to_string(kFirstPort + kPortCount));
}

}  // namespace clio
