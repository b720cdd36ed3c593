#pragma once

#include <sys/socket.h>
#include <sys/stat.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/network/socket_options.hpp"
#include "src/simulator/tracer/network/wire.hpp"

namespace clio::tracer {

/// The data that one system call sends or receives.
struct SocketMessage {
  Buffers buffers;
  int flags = 0;
  std::string name;                                  ///< the sockaddr of the destination or the sender; may be empty
  std::vector<std::shared_ptr<Description>> rights;  ///< the files passed with SCM_RIGHTS
  bool truncated = false;                            ///< the datagram was longer than the buffers
};

/// A socket of any family. Its virtual functions never wait: they return a negative errno, such as -EAGAIN, or throw Failure. A socket's
/// "name" is its address, as the raw bytes of a sockaddr.
class Socket : public Description {
 public:
  Socket(Wire& wire, int domain, int style) : wire_(wire), domain_(domain), style_(style) {}

  [[nodiscard]] mode_t type() const final { return S_IFSOCK; }
  [[nodiscard]] Outcome read(Call& call, const Buffers& into) final;
  [[nodiscard]] Outcome write(Call& call, const Buffers& from) final;

  // These handle a whole system call, including waiting.
  [[nodiscard]] Outcome send(Call& call, SocketMessage& message);
  [[nodiscard]] Outcome receive(Call& call, SocketMessage& message);
  /// Makes the call wait for this socket to change. A call that is non-blocking or has timed out returns `otherwise` instead. `timeout` is
  /// not a duration but the name of a socket option: SO_RCVTIMEO or SO_SNDTIMEO.
  [[nodiscard]] Outcome wait_or(Call& call, int message_flags, int timeout, long otherwise);

  [[nodiscard]] virtual int bind(Call& call, std::string_view name) = 0;
  /// If this returns -EINPROGRESS, -EALREADY or -EAGAIN and the socket is blocking, the caller waits and then calls it again.
  [[nodiscard]] virtual int connect(Call& call, std::string_view name) = 0;
  [[nodiscard]] virtual int listen(int /*backlog*/) { return -EOPNOTSUPP; }
  /// Returns null if no connection is pending.
  [[nodiscard]] virtual std::shared_ptr<Socket> accept() { throw Failure{EOPNOTSUPP}; }
  [[nodiscard]] virtual int shutdown(bool reading, bool writing) = 0;
  [[nodiscard]] virtual std::string own_name() const = 0;
  /// Returns the peer's address, or "" if the socket never had a peer.
  [[nodiscard]] virtual std::string peer_name() const = 0;
  [[nodiscard]] virtual bool connected() const = 0;
  [[nodiscard]] virtual bool listens() const { return false; }
  /// These transfer as many bytes as possible and return the count. They skip the first `done` bytes, which have already been transferred.
  /// `done` is always 0 for datagram sockets.
  [[nodiscard]] virtual long try_send(Call& call, SocketMessage& message, std::size_t done) = 0;
  [[nodiscard]] virtual long try_receive(Call& call, SocketMessage& message, std::size_t done) = 0;

  /// These implement setsockopt(2) and getsockopt(2). They return false or nullopt if the simulator does not support the option.
  [[nodiscard]] virtual bool set_option(int level, int name, std::string_view value);
  [[nodiscard]] virtual std::optional<std::string> option(int level, int name);

  [[nodiscard]] int domain() const { return domain_; }
  [[nodiscard]] bool is_stream() const { return style_ == SOCK_STREAM; }

 protected:
  static constexpr int kLongestBacklog = 4'096;

  [[nodiscard]] bool may_wait(int message_flags) const { return blocks() && (message_flags & MSG_DONTWAIT) == 0; }
  /// Returns SO_ERROR and clears it.
  [[nodiscard]] virtual int take_error() = 0;
  /// How many connections may wait for accept(2).
  [[nodiscard]] static std::size_t places_for(int backlog);
  /// Copies a received datagram into the program's buffers, and returns the value that the system call should return.
  [[nodiscard]] static long hand_over(Call& call, SocketMessage& message, std::string_view datagram);

  Wire& wire_;
  const int domain_, style_;
  SocketOptions options_;

 private:
  void check_level(int level, int error) const;
};

[[nodiscard]] std::shared_ptr<Socket> tcp_socket(Wire& wire, HostId host, int domain);
[[nodiscard]] std::shared_ptr<Socket> udp_socket(Wire& wire, HostId host, int domain);
[[nodiscard]] std::shared_ptr<Socket> route_socket(Wire& wire, int style, int process);
[[nodiscard]] std::shared_ptr<Socket> unix_socket(Wire& wire, int style, const Process& process);
[[nodiscard]] std::array<std::shared_ptr<Socket>, 2> unix_socket_pair(Wire& wire, int style, const Process& process);

}  // namespace clio::tracer
