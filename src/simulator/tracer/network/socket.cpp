#include "src/simulator/tracer/network/socket.hpp"

#include <netinet/in.h>

#include <algorithm>
#include <csignal>

#include "src/simulator/tracer/network/raw_bytes.hpp"

namespace clio::tracer {

Outcome Socket::read(Call& call, const Buffers& into) {
  if (size_of(into) == 0) return answer(0);
  SocketMessage message{.buffers = into};
  return receive(call, message);
}

Outcome Socket::write(Call& call, const Buffers& from) {
  SocketMessage message{.buffers = from};
  return send(call, message);
}

Outcome Socket::send(Call& call, SocketMessage& message) {
  long result = try_send(call, message, call.progress);
  if (result >= 0) {
    call.progress += static_cast<std::size_t>(result);
    if (call.progress == size_of(message.buffers)) return answer(static_cast<long>(call.progress));
  }
  const bool is_full = result >= 0 || result == -EAGAIN;
  if (call.progress > 0) result = static_cast<long>(call.progress);
  if (is_full) return wait_or(call, message.flags, SO_SNDTIMEO, result);
  if (result == -EPIPE && is_stream() && (message.flags & MSG_NOSIGNAL) == 0) call.raise(SIGPIPE);
  return answer(result);
}

Outcome Socket::receive(Call& call, SocketMessage& message) {
  const bool wants_all = is_stream() && (message.flags & MSG_WAITALL) != 0;
  long result = try_receive(call, message, call.progress);
  while (result > 0 && wants_all) {
    call.progress += static_cast<std::size_t>(result);
    const bool is_over = call.progress == size_of(message.buffers) || !message.rights.empty();
    result = is_over ? 0 : try_receive(call, message, call.progress);
  }
  const long so_far = call.progress > 0 ? static_cast<long>(call.progress) : result;
  return result == -EAGAIN ? wait_or(call, message.flags, SO_RCVTIMEO, so_far) : answer(so_far);
}

Outcome Socket::wait_or(Call& call, int message_flags, int timeout, long otherwise) {
  if (!may_wait(message_flags)) return answer(otherwise);
  const Nanos limit = options_.timeout(timeout);
  if (call.times_out_after(limit)) return answer(otherwise);
  call.watch(watchers);
  return call.wait(limit == kNever ? Call::Signals::restart : Call::Signals::interrupt);  // signal(7)
}

void Socket::check_level(int level, int error) const {
  if (level != SOL_SOCKET && domain_ == AF_UNIX) throw Failure{EOPNOTSUPP};
  if ((level == IPPROTO_IPV6 && domain_ != AF_INET6) || (level == IPPROTO_TCP && !is_stream())) throw Failure{error};
}

bool Socket::set_option(int level, int name, std::string_view value) {
  check_level(level, ENOPROTOOPT);
  return options_.set(level, name, value);
}

std::optional<std::string> Socket::option(int level, int name) {
  check_level(level, EOPNOTSUPP);
  if (level == SOL_SOCKET) {
    if (name == SO_ERROR) return raw_bytes(take_error());
    if (name == SO_TYPE) return raw_bytes(style_);
    if (name == SO_DOMAIN) return raw_bytes(domain_);
    if (name == SO_ACCEPTCONN) return raw_bytes(listens() ? 1 : 0);
    if (name == SO_PROTOCOL) return raw_bytes<int>(domain_ == AF_UNIX ? IPPROTO_IP : is_stream() ? IPPROTO_TCP : IPPROTO_UDP);
  }
  return options_.get(level, name);
}

std::size_t Socket::places_for(int backlog) {
  return static_cast<std::size_t>(backlog < 0 ? kLongestBacklog : std::min(backlog, kLongestBacklog)) + 1;
}

long Socket::hand_over(Call& call, SocketMessage& message, std::string_view datagram) {
  const std::size_t fitted = call.scatter(message.buffers, 0, datagram);
  message.truncated = fitted < datagram.size();
  return static_cast<long>((message.flags & MSG_TRUNC) != 0 ? datagram.size() : fitted);
}

}  // namespace clio::tracer
