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

/// Thrown if no response arrived. `sent` is true if the request may have reached the server.
struct Lost {
  std::string why;
  bool sent;
  [[nodiscard]] Answer outcome() const;
};

/// The message in Lost::why (after the address) for a server that closed the connection without sending anything. This often means that the
/// server expects TLS and the client did not use it.
inline constexpr std::string_view kClosedWithoutAnswer = "the server closed the connection without an answer";

/// Splits an address such as "127.0.0.1:6379" into host and port. Throws std::invalid_argument if it is malformed.
[[nodiscard]] std::pair<std::string, int> host_and_port(std::string_view address);

/// A TCP connection with a timeout. Its methods throw Lost.
class TimedSocket {
 public:
  TimedSocket(std::string address, int timeout_ms) : address_(std::move(address)), timeout_(timeout_ms) {}
  ~TimedSocket() { close(); }
  TimedSocket(const TimedSocket&) = delete;
  TimedSocket& operator=(const TimedSocket&) = delete;

  /// Resolves the host name and tries each of its IP addresses until one accepts the connection.
  void connect();
  void start_timeout() { start_timeout(timeout_); }
  void start_timeout(std::chrono::milliseconds timeout) { end_ = std::chrono::steady_clock::now() + timeout; }
  /// Records that the server may receive requests from now on, so that later failures have Lost::sent set.
  void begin_requests() { sent_ = true; }

  void send(std::string_view bytes);
  /// Returns the number of bytes received, which is 0 at the end of the stream. Returns nullopt on a timeout.
  [[nodiscard]] std::optional<std::size_t> try_receive(std::span<char> into);
  /// Like try_receive(), but throws Lost on a timeout or at the end of the stream.
  [[nodiscard]] std::size_t receive(std::span<char> into);

  [[nodiscard]] bool heard() const { return heard_; }
  [[nodiscard]] const std::string& address() const { return address_; }
  [[noreturn]] void lose(std::string_view why) const { throw Lost{address_ + ": " + std::string(why), sent_}; }

 private:
  /// Throws Lost with a message for the errno value `error`. An `error` of 0 means that the server closed the connection.
  [[noreturn]] void fail(int error) const;
  /// Returns 0 on success, and otherwise an errno value.
  int connect_to(const addrinfo& place);
  /// Returns false on a timeout.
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
