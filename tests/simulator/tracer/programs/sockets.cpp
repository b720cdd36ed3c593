// UDP, unix sockets, and the name "localhost".
#include <netdb.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/un.h>

#include "tests/simulator/tracer/programs/conformance.hpp"

namespace conformance {
namespace {

long send_to(int socket, const std::string& bytes, Endpoint to) {
  return sendto(socket, bytes.data(), bytes.size(), 0, to.address(), to.size);
}

void datagrams_keep_their_bounds(int family) {
  const int receiver = bound_socket(family, SOCK_DGRAM), sender = must(socket(family, SOCK_DGRAM, 0));
  SHOW(state(receiver));
  SHOW(receive(receiver, MSG_DONTWAIT));
  SHOW(bind_to(sender, name_of(receiver)));
  SHOW(put(sender, "to nobody"));
  SHOW(name_of(sender).port() > 0);
  SHOW(listen(receiver, 1));
  SHOW(send_to(sender, "first", name_of(receiver)));
  SHOW(await(receiver, POLLIN));
  SHOW(send_to(sender, "second", name_of(receiver)));
  int unread = 0;
  SHOW(ioctl(receiver, FIONREAD, &unread) == 0 ? unread : -1);
  SHOW(receive(receiver, MSG_PEEK));
  SHOW(recv(receiver, nullptr, 0, MSG_PEEK | MSG_TRUNC));
  SHOW(get(receiver));

  char bytes[3];
  iovec piece{bytes, sizeof bytes};
  Endpoint from;
  msghdr message{from.address(), from.size, &piece, 1, nullptr, 0, 0};
  SHOW(quoted(bytes, recvmsg(receiver, &message, 0)));
  SHOW(message.msg_flags == MSG_TRUNC);
  from.size = message.msg_namelen;
  SHOW(from.host());
  SHOW(from.port() == name_of(sender).port());
  SHOW(state(receiver));
  SHOW(send_to(receiver, "", from));
  SHOW(await(sender, POLLIN));
  SHOW(receive(sender, 0));
  SHOW(send_to(sender, std::string(70'000, 'x'), name_of(receiver)));
}

void connected_datagrams(int family) {
  const int one = bound_socket(family, SOCK_DGRAM), other = bound_socket(family, SOCK_DGRAM), stranger = bound_socket(family, SOCK_DGRAM);
  SHOW(connect_to(one, name_of(other)));
  SHOW(connect_to(other, name_of(one)));
  SHOW(peer_of(one) == name_of(other));
  SHOW(connect_to(stranger, name_of(one)));
  SHOW(put(stranger, "is refused"));
  SHOW(await(stranger, 0));
  SHOW(get(stranger));
  SHOW(state(stranger));
  SHOW(put(other, "is taken"));
  SHOW(get(one));
}

struct SocketPair {
  explicit SocketPair(int type) {
    int ends[2];
    must(socketpair(AF_UNIX, type, 0, ends));
    one = ends[0];
    other = ends[1];
  }
  int one, other;
};

void pair_of_streams() {
  const SocketPair pair(SOCK_STREAM);
  SHOW(state(pair.one));
  SHOW(put(pair.one, "two "));
  SHOW(put(pair.one, "writes"));
  SHOW(state(pair.other));
  SHOW(get(pair.other));
  SHOW(shutdown(pair.one, SHUT_WR));
  SHOW(state(pair.one));
  SHOW(state(pair.other));
  SHOW(get(pair.other));
  SHOW(put(pair.other, "last"));
  close(pair.other);
  SHOW(state(pair.one));
  SHOW(get(pair.one));
  SHOW(get(pair.one));
}

void pair_with_closed_end() {
  const SocketPair polite(SOCK_STREAM), rude(SOCK_STREAM | SOCK_NONBLOCK);
  count_signal(SIGPIPE);
  close(polite.other);
  SHOW(state(polite.one));
  SHOW(put(polite.one, "x"));
  SHOW(caught(SIGPIPE));
  SHOW(fill(rude.one) > 0);
  SHOW(state(rude.one));
  close(rude.other);
  SHOW(state(rude.one));
  SHOW(get(rude.one));
  SHOW(get(rude.one));
}

void pairs_of_messages() {
  for (const int type : {SOCK_DGRAM, SOCK_SEQPACKET}) {
    const SocketPair pair(type | SOCK_NONBLOCK);
    SHOW(put(pair.one, "first"));
    SHOW(put(pair.one, "second"));
    SHOW(get(pair.other, 2));
    SHOW(get(pair.other));
    close(pair.one);
    SHOW(get(pair.other));
  }
}

void named_unix_socket() {
  Endpoint name;
  name.storage.ss_family = AF_UNIX;
  name.size = sizeof(sockaddr_un);
  std::memcpy(reinterpret_cast<sockaddr_un&>(name.storage).sun_path, "socket", 7);
  const int listener = must(socket(AF_UNIX, SOCK_STREAM, 0)), client = must(socket(AF_UNIX, SOCK_STREAM, 0));
  SHOW(connect_to(client, name));
  SHOW(bind_to(listener, name));
  SHOW(name_of(listener).size);
  struct stat status{};
  SHOW(stat("socket", &status) == 0 && S_ISSOCK(status.st_mode));
  SHOW(connect_to(client, name));
  SHOW(listen(listener, 1));
  SHOW(connect_to(client, name));
  SHOW(state(listener));
  const int server = must(accept(listener, nullptr, nullptr));
  SHOW(peer_of(client) == name_of(listener));
  SHOW(peer_of(server).size);
  ucred peer{};
  socklen_t size = sizeof peer;
  SHOW(getsockopt(server, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 && peer.pid == getpid() && peer.uid == getuid());
  SHOW(put(client, "by name"));
  SHOW(get(server));
  close(listener);
  const int successor = must(socket(AF_UNIX, SOCK_STREAM, 0));
  SHOW(connect_to(successor, name));
  SHOW(bind_to(successor, name));
  SHOW(unlink("socket"));
  SHOW(bind_to(successor, name));
}

/// Sends a descriptor through the pair, closes it, and returns the one that arrives.
int hand_over(const SocketPair& pair, int descriptor) {
  char byte = 'x';
  iovec piece{&byte, 1};
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof descriptor)] = {};
  msghdr message{nullptr, 0, &piece, 1, control, sizeof control, 0};
  auto* header = reinterpret_cast<cmsghdr*>(control);
  header->cmsg_len = CMSG_LEN(sizeof descriptor);
  header->cmsg_level = SOL_SOCKET;
  header->cmsg_type = SCM_RIGHTS;
  std::memcpy(CMSG_DATA(header), &descriptor, sizeof descriptor);
  must(sendmsg(pair.one, &message, 0));
  close(descriptor);
  std::memset(control, 0, sizeof control);
  must(recvmsg(pair.other, &message, 0));
  std::memcpy(&descriptor, CMSG_DATA(header), sizeof descriptor);
  return descriptor;
}

void passing_descriptors() {
  const SocketPair pair(SOCK_STREAM);
  const Pipe pipe;
  const int out = hand_over(pair, pipe.out);
  SHOW(state(pipe.in));
  SHOW(put(out, "handed over"));
  close(out);
  SHOW(read_to_end(pipe.in));

  const int file = must(open("passed", O_RDWR | O_CREAT, 0600)), copy = must(dup(file));
  put(file, "one");
  const int arrived = hand_over(pair, file);
  SHOW(arrived == file);
  put(arrived, "two");
  SHOW(lseek(copy, 0, SEEK_CUR));
  SHOW(get(hand_over(pair, must(open("passed", O_RDONLY)))));
}

void resolving_localhost() {
  const int listener = bound_socket(AF_INET, SOCK_STREAM);
  must(listen(listener, 1));
  const std::string port = std::to_string(name_of(listener).port());
  for (const int family : {AF_INET, AF_UNSPEC}) {
    addrinfo hints{};
    hints.ai_family = family;
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    SHOW(getaddrinfo("localhost", port.c_str(), &hints, &found) == 0);
    // Machines differ in whether the name has an IPv6 address too.
    const addrinfo* entry = found;
    while (entry != nullptr && entry->ai_family != AF_INET) entry = entry->ai_next;
    SHOW(entry != nullptr && std::memcmp(entry->ai_addr, name_of(listener).address(), entry->ai_addrlen) == 0);
    if (found != nullptr) freeaddrinfo(found);
  }
}

}  // namespace

Cases udp_cases(int family) {
  return {{"bounds", [family] { datagrams_keep_their_bounds(family); }}, {"connected", [family] { connected_datagrams(family); }}};
}

Cases unix_socket_cases() {
  return {{"streams", pair_of_streams},
          {"closed end", pair_with_closed_end},
          {"messages", pairs_of_messages},
          {"named", named_unix_socket},
          {"descriptors", passing_descriptors}};
}

Cases name_cases() { return {{"localhost", resolving_localhost}}; }

}  // namespace conformance
