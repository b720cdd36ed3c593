#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

struct addrinfo;

namespace clio::systems {

class Answer;

/// No answer came. `sent`: whether anything may have reached the server.
struct Lost {
  std::string why;
  bool sent;
  [[nodiscard]] Answer outcome() const;
};

/// Follows the address in a Lost if a server ends a connection before its first answer, as it does if it expects TLS.
inline constexpr std::string_view kClosedWithoutAnswer = "the server closed the connection without an answer";

/// "127.0.0.1:6379" in two parts. Throws std::invalid_argument.
[[nodiscard]] std::pair<std::string, int> host_and_port(std::string_view address);

/// A TCP connection with a timeout. Its calls throw Lost.
class TimedSocket {
 public:
  TimedSocket(std::string address, int timeout_ms) : address_(std::move(address)), timeout_(timeout_ms) {}
  ~TimedSocket() { close(); }
  TimedSocket(const TimedSocket&) = delete;
  TimedSocket& operator=(const TimedSocket&) = delete;

  /// Tries each address of the host.
  void connect();
  void start_timeout() { start_timeout(timeout_); }
  void start_timeout(std::chrono::milliseconds timeout) { end_ = std::chrono::steady_clock::now() + timeout; }
  /// From now on the server may have got a request.
  void begin_requests() { sent_ = true; }

  void send(std::string_view bytes);
  /// Returns the number of bytes, which is 0 at the end of the stream. Returns nothing at the end of the timeout.
  [[nodiscard]] std::optional<std::size_t> try_receive(std::span<char> into);
  /// Like try_receive(), but throws unless it gets at least one byte.
  [[nodiscard]] std::size_t receive(std::span<char> into);

  [[nodiscard]] bool heard() const { return heard_; }
  [[nodiscard]] const std::string& address() const { return address_; }
  [[noreturn]] void lose(std::string_view why) const { throw Lost{address_ + ": " + std::string(why), sent_}; }

 private:
  /// `error` is 0 at the end of the stream.
  [[noreturn]] void fail(int error) const;
  /// Returns an errno, or 0.
  int connect_to(const addrinfo& place);
  /// False at the end of the timeout.
  [[nodiscard]] bool wait_for(short events) const;
  void close();

  std::string address_;
  std::chrono::milliseconds timeout_;
  std::chrono::steady_clock::time_point end_;
  int socket_ = -1;
  bool sent_ = false;
  bool heard_ = false;  ///< whether any byte has arrived
};

}  // namespace clio::systems
