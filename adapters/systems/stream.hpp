#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "adapters/systems/access.hpp"
#include "base/sockets/timed_socket.hpp"

namespace clio::systems {

/// A blocking TCP connection to a server, with TLS if `access` requires it. Use it for stores whose client library does not support TLS.
///
/// With TLS, the server's certificate must be trusted and must match the host name or IP address.
class Stream {
 public:
  /// Connects to `address`, which is HOST:PORT. Throws Denied if a certificate is rejected, and std::invalid_argument if a certificate or
  /// key file in `access` cannot be used. If the connection fails, throws Lost with `sent` false, which means that no request was sent.
  Stream(const std::string& address, const Access& access, int timeout_ms);
  ~Stream();
  Stream(const Stream&) = delete;
  Stream& operator=(const Stream&) = delete;

  /// Sends all bytes and starts the response timeout. On failure, throws Lost with `sent` true.
  void write(std::string_view bytes);
  /// Waits for at least one byte and returns the number read. At the end of the stream or on a timeout, throws Lost with `sent` true.
  /// Under TLS 1.3 a server rejects the client's certificate only after the handshake, so the first read or write may throw Denied.
  [[nodiscard]] std::size_t read(std::span<char> into);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

/// True if the server responds to a TLS handshake. Its certificate is not verified.
[[nodiscard]] bool speaks_tls(const std::string& address, int timeout_ms);

}  // namespace clio::systems
