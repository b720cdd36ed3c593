// send(2), recv(2) and their relatives: their arguments, and descriptors that travel with a message.
#include <sys/syscall.h>

#include <algorithm>
#include <climits>
#include <cstddef>

#include "src/simulator/tracer/network/passed_file.hpp"
#include "src/simulator/tracer/network/raw_bytes.hpp"
#include "src/simulator/tracer/network/socket_calls.hpp"

namespace clio::tracer {
namespace {

constexpr std::size_t kLongestControl = 20'480;

Address address_in_program(const void* pointer) { return reinterpret_cast<Address>(pointer); }

Buffers buffer_of_arguments(const Call& call) {
  return {{from_raw_bytes<void*>(raw_bytes(call.argument(1))), std::min<std::size_t>(call.argument(2), INT_MAX)}};
}

Buffers buffers_of_header(const Call& call, const msghdr& header) {
  if (header.msg_iovlen > IOV_MAX) throw Failure{EMSGSIZE};
  return call.buffers(address_in_program(header.msg_iov), header.msg_iovlen);
}

[[noreturn]] void refuse_in_message(const Call& call, const std::string& what) {
  call.remark("sends " + what + ", which the simulator does not support");
  throw Failure{EOPNOTSUPP};
}

int flags_to_send(const Call& call, int flags) {
  if ((flags & MSG_OOB) != 0) refuse_in_message(call, "urgent data (MSG_OOB)");
  if ((flags & MSG_FASTOPEN) != 0) throw Failure{EOPNOTSUPP};  // as where it is switched off
  return flags;
}

int flags_to_receive(int flags) {
  if ((flags & MSG_OOB) != 0) throw Failure{EINVAL};
  if ((flags & MSG_ERRQUEUE) != 0) throw Failure{EAGAIN};
  return flags;
}

std::vector<std::shared_ptr<Description>> rights_to_send(const Call& call, const Socket& socket, const msghdr& header) {
  std::vector<std::shared_ptr<Description>> rights;
  if (header.msg_controllen == 0) return rights;
  if (header.msg_controllen > kLongestControl) throw Failure{ENOBUFS};
  const std::string control = call.bytes(address_in_program(header.msg_control), header.msg_controllen);
  for (std::string_view rest = control; rest.size() >= sizeof(cmsghdr);) {
    const auto part = from_raw_bytes<cmsghdr>(rest);
    if (part.cmsg_len < sizeof part || part.cmsg_len > rest.size()) throw Failure{EINVAL};
    if (socket.domain() != AF_UNIX || part.cmsg_level != SOL_SOCKET || part.cmsg_type != SCM_RIGHTS) {
      refuse_in_message(call,
                        "a control message of level " + std::to_string(part.cmsg_level) + " and type " + std::to_string(part.cmsg_type));
    }
    for (std::size_t at = sizeof part; at + sizeof(int) <= part.cmsg_len; at += sizeof(int))
      rights.push_back(right_to_pass(call, from_raw_bytes<int>(rest.substr(at))));
    rest.remove_prefix(std::min<std::size_t>(rest.size(), CMSG_ALIGN(part.cmsg_len)));
  }
  return rights;
}

SocketMessage message_to_send(const Call& call, const Socket& socket, Address at, int flags) {
  const auto header = call.get<msghdr>(at);
  SocketMessage message{.buffers = buffers_of_header(call, header), .flags = flags_to_send(call, flags)};
  if (header.msg_name != nullptr)
    message.name = get_socket_name(call, address_in_program(header.msg_name), static_cast<int>(header.msg_namelen));
  message.rights = rights_to_send(call, socket, header);
  return message;
}

/// Installs as many descriptors as the control buffer holds.
void put_received_rights(Call& call, msghdr& header, const SocketMessage& message) {
  const std::size_t room = header.msg_control == nullptr ? 0 : header.msg_controllen;
  std::string numbers;
  for (const std::shared_ptr<Description>& passed : message.rights) {
    if (CMSG_LEN(numbers.size() + sizeof(int)) > room) {
      header.msg_flags |= MSG_CTRUNC;
      break;
    }
    numbers += raw_bytes(install_right(call, passed, (message.flags & MSG_CMSG_CLOEXEC) != 0));
  }
  header.msg_controllen = numbers.empty() ? 0 : std::min<std::size_t>(room, CMSG_SPACE(numbers.size()));
  if (numbers.empty()) return;
  const cmsghdr part{.cmsg_len = CMSG_LEN(numbers.size()), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS};
  call.put_bytes(address_in_program(header.msg_control), raw_bytes(part) + numbers);
}

void put_received_header(Call& call, Address at, msghdr header, const SocketMessage& message) {
  if (header.msg_name != nullptr) {
    call.put_bytes(address_in_program(header.msg_name), std::string_view(message.name).substr(0, header.msg_namelen));
    header.msg_namelen = static_cast<socklen_t>(message.name.size());
  }
  header.msg_flags = (message.truncated ? MSG_TRUNC : 0) | (message.flags & MSG_CMSG_CLOEXEC);
  put_received_rights(call, header, message);
  call.put(at, header);
}

bool has_transferred(const Outcome& outcome) { return outcome.kind == Outcome::Kind::answered && outcome.value >= 0; }

Outcome send_to_name(Call& call) {
  Socket& socket = socket_of(call);
  SocketMessage message{.buffers = buffer_of_arguments(call), .flags = flags_to_send(call, call.integer(3))};
  if (call.argument(4) != 0) message.name = get_socket_name(call, call.argument(4), call.integer(5));
  return socket.send(call, message);
}

Outcome receive_with_name(Call& call) {
  Socket& socket = socket_of(call);
  SocketMessage message{.buffers = buffer_of_arguments(call), .flags = flags_to_receive(call.integer(3))};
  const Outcome outcome = socket.receive(call, message);
  if (has_transferred(outcome)) put_socket_name(call, call.argument(4), call.argument(5), message.name);
  return outcome;
}

Outcome send_one_message(Call& call) {
  Socket& socket = socket_of(call);
  SocketMessage message = message_to_send(call, socket, call.argument(1), call.integer(2));
  return socket.send(call, message);
}

Outcome receive_one_message(Call& call) {
  Socket& socket = socket_of(call);
  const auto header = call.get<msghdr>(call.argument(1));
  SocketMessage message{.buffers = buffers_of_header(call, header), .flags = flags_to_receive(call.integer(2))};
  const Outcome outcome = socket.receive(call, message);
  if (has_transferred(outcome)) put_received_header(call, call.argument(1), header, message);
  return outcome;
}

// In sendmmsg(2) and recvmmsg(2), Call::progress counts messages.

std::size_t count_of_messages(const Call& call) { return std::min<std::size_t>(static_cast<unsigned>(call.integer(2)), IOV_MAX); }

Outcome send_many_messages(Call& call) {
  Socket& socket = socket_of(call);
  while (call.progress < count_of_messages(call)) {
    const Address at = call.argument(1) + call.progress * sizeof(mmsghdr);
    SocketMessage message = message_to_send(call, socket, at, call.integer(3));
    const long sent = socket.try_send(call, message, 0);
    if (sent < 0) {
      const long so_far = call.progress > 0 ? static_cast<long>(call.progress) : sent;
      return sent == -EAGAIN ? socket.wait_or(call, message.flags, SO_SNDTIMEO, so_far) : answer(so_far);
    }
    call.put(at + offsetof(mmsghdr, msg_len), static_cast<unsigned>(sent));
    ++call.progress;
    if (static_cast<std::size_t>(sent) < size_of(message.buffers)) break;
  }
  return answer(static_cast<long>(call.progress));
}

Outcome receive_many_messages(Call& call) {
  Socket& socket = socket_of(call);
  // Linux looks at the timeout only after a message. Here any timeout ends the call once it has one.
  const bool one_is_enough = (call.integer(3) & MSG_WAITFORONE) != 0 || call.argument(4) != 0;
  while (call.progress < count_of_messages(call)) {
    const Address at = call.argument(1) + call.progress * sizeof(mmsghdr);
    const auto header = call.get<msghdr>(at);
    SocketMessage message{.buffers = buffers_of_header(call, header), .flags = flags_to_receive(call.integer(3))};
    const long received = socket.try_receive(call, message, 0);
    if (received < 0) {
      const long so_far = call.progress > 0 ? static_cast<long>(call.progress) : received;
      const bool waits = received == -EAGAIN && !(one_is_enough && call.progress > 0);
      return waits ? socket.wait_or(call, message.flags, SO_RCVTIMEO, so_far) : answer(so_far);
    }
    put_received_header(call, at, header, message);
    call.put(at + offsetof(mmsghdr, msg_len), static_cast<unsigned>(received));
    ++call.progress;
  }
  return answer(static_cast<long>(call.progress));
}

}  // namespace

void add_message_calls(CallTable& table) {
  table.handle({SYS_sendto}, send_to_name);
  table.handle({SYS_recvfrom}, receive_with_name);
  table.handle({SYS_sendmsg}, send_one_message);
  table.handle({SYS_recvmsg}, receive_one_message);
  table.handle({SYS_sendmmsg}, send_many_messages);
  table.handle({SYS_recvmmsg}, receive_many_messages);
}

}  // namespace clio::tracer
