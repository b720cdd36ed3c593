#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "adapters/systems/access.hpp"
#include "adapters/systems/timed_socket.hpp"

namespace clio::systems {

/// A blocking TCP connection to a server, with TLS if `access` asks for it. It is for stores whose library brings no TLS.
///
/// With TLS, the server's certificate must be trusted and must name the host or its IP address.
class Stream {
 public:
  /// `address` is HOST:PORT. Throws Lost with `sent` false, Denied if a certificate is rejected, and std::invalid_argument if a file of
  /// `access` cannot be used.
  Stream(const std::string& address, const Access& access, int timeout_ms);
  ~Stream();
  Stream(const Stream&) = delete;
  Stream& operator=(const Stream&) = delete;

  /// Sends all bytes, and starts the timeout for their answer. Throws Lost with `sent` true.
  void write(std::string_view bytes);
  /// Waits for at least one byte and returns their number. Throws Lost with `sent` true at the end of the stream or of the timeout.
  /// Under TLS 1.3 a server rejects the client's certificate only after the handshake, so the first read or write may throw Denied.
  [[nodiscard]] std::size_t read(std::span<char> into);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

/// Whether the server takes part in a TLS handshake, whatever its certificate.
[[nodiscard]] bool speaks_tls(const std::string& address, int timeout_ms);

}  // namespace clio::systems
