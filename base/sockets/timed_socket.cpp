// One socket that never blocks, and poll() for the timeouts.
//
// Tested by tests/adapters/systems/record_at_test.cpp and tests/simulator/api/try_test.py.
#include "base/sockets/timed_socket.hpp"

#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstring>
#include <memory>
#include <stdexcept>

namespace clio::systems {

std::pair<std::string, int> host_and_port(std::string_view address) {
  const std::size_t colon = address.rfind(':');
  int port = 0;
  const char* const end = address.data() + address.size();
  const bool number = colon != std::string_view::npos && colon > 0 && std::from_chars(address.data() + colon + 1, end, port).ptr == end;
  if (!number || port < 1 || port > 65535) throw std::invalid_argument("--at: found \"" + std::string(address) + "\"; expected HOST:PORT");
  const bool brackets = address.starts_with('[') && address[colon - 1] == ']';
  return {std::string(brackets ? address.substr(1, colon - 2) : address.substr(0, colon)), port};
}

void TimedSocket::connect() {
  const auto [host, port] = host_and_port(address_);
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  wanted.ai_flags = AI_NUMERICSERV;
  addrinfo* first = nullptr;
  if (const int error = getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &first); error != 0) lose(gai_strerror(error));
  const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> found(first, freeaddrinfo);
  int error = 0;
  for (const addrinfo* place = first; place != nullptr; place = place->ai_next) {
    error = connect_to(*place);
    if (error == 0) return;
  }
  lose(std::strerror(error));
}

void TimedSocket::send(std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t size = ::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (size >= 0) {
      bytes.remove_prefix(static_cast<std::size_t>(size));
    } else if (errno != EAGAIN && errno != EINTR) {
      fail(errno);
    } else if (!wait_for(POLLOUT)) {
      lose("no answer in time");
    }
  }
}

std::optional<std::size_t> TimedSocket::try_receive(std::span<char> into) {
  while (wait_for(POLLIN)) {
    const ssize_t size = recv(socket_, into.data(), into.size(), 0);
    heard_ = heard_ || size > 0;
    if (size >= 0) return static_cast<std::size_t>(size);
    if (errno != EAGAIN && errno != EINTR) fail(errno);
  }
  return std::nullopt;
}

std::size_t TimedSocket::receive(std::span<char> into) {
  const std::optional<std::size_t> size = try_receive(into);
  if (!size) lose("no answer in time");
  if (*size == 0) fail(0);
  return *size;
}

void TimedSocket::fail(int error) const {
  if (!heard_ && (error == 0 || error == ECONNRESET || error == EPIPE)) lose(kClosedWithoutAnswer);
  lose(error == 0 ? "the server closed the connection" : std::strerror(error));
}

int TimedSocket::connect_to(const addrinfo& place) {
  close();
  start_timeout();
  socket_ = socket(place.ai_family, place.ai_socktype, place.ai_protocol);
  if (socket_ < 0 || fcntl(socket_, F_SETFL, O_NONBLOCK) != 0) return errno;
  const int on = 1;
  setsockopt(socket_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  if (::connect(socket_, place.ai_addr, place.ai_addrlen) == 0) return 0;
  if (errno != EINPROGRESS && errno != EINTR) return errno;
  if (!wait_for(POLLOUT)) return ETIMEDOUT;
  int error = 0;
  socklen_t size = sizeof error;
  return getsockopt(socket_, SOL_SOCKET, SO_ERROR, &error, &size) == 0 ? error : errno;
}

bool TimedSocket::wait_for(short events) const {
  for (;;) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end_ - std::chrono::steady_clock::now()).count();
    pollfd watched{.fd = socket_, .events = events, .revents = 0};
    const int ready = poll(&watched, 1, left > 0 ? static_cast<int>(left) : 0);
    if (ready >= 0 || errno != EINTR) return ready > 0;
  }
}

void TimedSocket::close() {
  if (socket_ >= 0) ::close(std::exchange(socket_, -1));
}

}  // namespace clio::systems
