#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/sendfile.h>
#include <sys/uio.h>

#include "tests/simulator/tracer/programs/conformance.hpp"

namespace conformance {
namespace {

int listening_socket(int family) {
  const int listener = bound_socket(family, SOCK_STREAM);
  must(listen(listener, 8));
  return listener;
}

struct Connection {
  explicit Connection(int family) : listener(listening_socket(family)), client(must(socket(family, SOCK_STREAM, 0))) {
    must(connect_to(client, name_of(listener)));
    server = must(accept(listener, nullptr, nullptr));
  }
  int listener, client, server;
};

void unconnected_stream(int family) {
  const int fresh = must(socket(family, SOCK_STREAM, 0));
  Endpoint peer;
  SHOW(state(fresh));
  SHOW(get(fresh));
  SHOW(send(fresh, "x", 1, MSG_NOSIGNAL));
  SHOW(shutdown(fresh, SHUT_RDWR));
  SHOW(getpeername(fresh, peer.address(), &peer.size));
  SHOW(name_of(fresh).host());
  SHOW(name_of(fresh).port());
  SHOW(accept(fresh, nullptr, nullptr));
  SHOW(lseek(fresh, 0, SEEK_SET));
  SHOW(listen(Pipe().in, 1));
  SHOW(listen(50, 1));
}

void stream_options(int family) {
  const int fresh = must(socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  SHOW(fcntl(fresh, F_GETFL));
  SHOW(fcntl(fresh, F_GETFD));
  for (const int name : {SO_TYPE, SO_DOMAIN, SO_PROTOCOL, SO_ACCEPTCONN, SO_REUSEADDR, SO_KEEPALIVE}) SHOW(option(fresh, SOL_SOCKET, name));
  SHOW(set_option(fresh, SOL_SOCKET, SO_KEEPALIVE, 1));
  SHOW(option(fresh, SOL_SOCKET, SO_KEEPALIVE));
  SHOW(option(fresh, IPPROTO_TCP, TCP_NODELAY));
  SHOW(set_option(fresh, IPPROTO_TCP, TCP_NODELAY, 1));
  SHOW(option(fresh, IPPROTO_TCP, TCP_NODELAY));
  SHOW(set_option(fresh, SOL_SOCKET, SO_SNDBUF, 20'000));
  SHOW(option(fresh, SOL_SOCKET, SO_SNDBUF));
  SHOW(option(fresh, SOL_SOCKET, SO_RCVBUF) > 0);
}

void listening_and_accepting(int family) {
  const int listener = listening_socket(family), client = must(socket(family, SOCK_STREAM, 0));
  set_blocking(listener, false);
  SHOW(name_of(listener).host());
  SHOW(option(listener, SOL_SOCKET, SO_ACCEPTCONN));
  SHOW(state(listener));
  SHOW(accept(listener, nullptr, nullptr));
  SHOW(get(listener));
  SHOW(bind_to(listener, loopback(family)));
  SHOW(bind_to(client, name_of(listener)));
  SHOW(connect_to(client, name_of(listener)));
  SHOW(connect_to(client, name_of(listener)));
  SHOW(put(client, "before accept"));
  SHOW(await(listener, POLLIN));
  Endpoint peer;
  const int server = must(accept4(listener, peer.address(), &peer.size, SOCK_CLOEXEC));
  SHOW(peer == name_of(client));
  SHOW(peer_of(server) == name_of(client));
  SHOW(peer_of(client) == name_of(server));
  SHOW(fcntl(server, F_GETFL));
  SHOW(fcntl(server, F_GETFD));
  SHOW(get(server));
  SHOW(state(listener));
}

void stream_of_bytes(int family) {
  const Connection link(family);
  SHOW(state(link.server));
  SHOW(receive(link.server, MSG_DONTWAIT));
  char first[] = "hello ", second[] = "world";
  const iovec pieces[] = {{first, 6}, {second, 5}};
  SHOW(writev(link.client, pieces, 2));
  SHOW(await(link.server, POLLIN));
  int unread = 0;
  SHOW(ioctl(link.server, FIONREAD, &unread) == 0 ? unread : -1);
  SHOW(receive(link.server, MSG_PEEK, 5));
  SHOW(get(link.server, 3));
  SHOW(get(link.server, 0));
  const pid_t child = spawn([&] {
    sleep_ms(5);
    put(link.client, ", again");
  });
  SHOW(receive(link.server, MSG_WAITALL, 15));
  SHOW(end_of(child));
  SHOW(state(link.server));
}

void half_close(int family) {
  const Connection link(family);
  SHOW(put(link.client, "question"));
  SHOW(shutdown(link.client, SHUT_WR));
  SHOW(state(link.client));
  SHOW(send(link.client, "x", 1, MSG_NOSIGNAL));
  SHOW(await(link.server, POLLRDHUP));
  SHOW(get(link.server));
  SHOW(get(link.server));
  SHOW(put(link.server, "answer"));
  SHOW(await(link.client, POLLIN));
  SHOW(shutdown(link.server, SHUT_WR));
  SHOW(state(link.server));
  SHOW(await(link.client, POLLRDHUP));
  SHOW(get(link.client));
  SHOW(get(link.client));
  SHOW(pending_error(link.client));
}

void shutting_down_reads(int family) {
  const Connection link(family);
  SHOW(shutdown(link.client, SHUT_RD));
  SHOW(state(link.client));
  SHOW(get(link.client));
  SHOW(put(link.client, "still"));
  SHOW(get(link.server));
  SHOW(shutdown(link.listener, SHUT_RDWR));
  SHOW(accept(link.listener, nullptr, nullptr));
}

void writing_to_closed_peer(int family) {
  const Connection link(family);
  count_signal(SIGPIPE);
  close(link.server);
  SHOW(await(link.client, POLLRDHUP));
  SHOW(put(link.client, "is taken"));
  SHOW(await(link.client, 0));
  SHOW(get(link.client));
  SHOW(put(link.client, "is not"));
  SHOW(caught(SIGPIPE));
  SHOW(state(link.client));
  SHOW(send(link.client, "x", 1, MSG_NOSIGNAL));
  SHOW(caught(SIGPIPE));
  SHOW(end_of(spawn([&] {
    signal(SIGPIPE, SIG_DFL);
    put(link.client, "x");
  })));
}

void closing_with_unread_bytes(int family) {
  const Connection link(family);
  SHOW(put(link.client, "unread"));
  SHOW(await(link.server, POLLIN));
  close(link.server);
  SHOW(await(link.client, 0));
  SHOW(get(link.client));
  SHOW(state(link.client));
  SHOW(get(link.client));
  SHOW(send(link.client, "x", 1, MSG_NOSIGNAL));
  Endpoint peer;
  SHOW(getpeername(link.client, peer.address(), &peer.size));
  SHOW(shutdown(link.client, SHUT_WR));
}

void closing_without_lingering(int family) {
  const Connection link(family);
  const linger at_once{1, 0};
  SHOW(setsockopt(link.server, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once));
  close(link.server);
  SHOW(await(link.client, 0));
  SHOW(send(link.client, "x", 1, MSG_NOSIGNAL));
  SHOW(send(link.client, "x", 1, MSG_NOSIGNAL));
  SHOW(pending_error(link.client));
}

void closing_the_listener(int family) {
  const int listener = listening_socket(family), client = must(socket(family, SOCK_STREAM, 0));
  SHOW(connect_to(client, name_of(listener)));
  SHOW(await(listener, POLLIN));
  close(listener);
  SHOW(await(client, 0));
  SHOW(pending_error(client));
  SHOW(pending_error(client));
}

void refusal(int family) {
  const Endpoint deaf = name_of(bound_socket(family, SOCK_STREAM));
  SHOW(connect_to(must(socket(family, SOCK_STREAM, 0)), deaf));
  const int client = must(socket(family, SOCK_STREAM | SOCK_NONBLOCK, 0));
  SHOW(connect_to(client, deaf));
  SHOW(await(client, POLLOUT));
  SHOW(pending_error(client));
  SHOW(pending_error(client));
  SHOW(state(client));
}

void connecting_without_blocking(int family) {
  const int listener = listening_socket(family), client = must(socket(family, SOCK_STREAM | SOCK_NONBLOCK, 0));
  SHOW(connect_to(client, name_of(listener)));
  SHOW(await(client, POLLOUT));
  SHOW(pending_error(client));
  SHOW(connect_to(client, name_of(listener)));
  SHOW(connect_to(client, name_of(listener)));
  SHOW(get(client));
}

void full_stream_buffers(int family) {
  const Connection link(family);
  set_blocking(link.client, false);
  const int set = must(epoll_create1(0));
  epoll_event event{EPOLLOUT | EPOLLET, {}};
  must(epoll_ctl(set, EPOLL_CTL_ADD, link.client, &event));
  SHOW(epoll_wait(set, &event, 1, 0));
  const long sent = fill(link.client);
  SHOW(sent >= 16'384);
  const pid_t reader = spawn([&] {
    close(link.client);
    SHOW(static_cast<long>(read_to_end(link.server).size()) == sent);
  });
  SHOW(epoll_wait(set, &event, 1, 60'000));
  close(link.client);
  SHOW(end_of(reader));
}

void long_blocking_write(int family) {
  const Connection link(family);
  const std::string bytes = pattern(8'000'000);
  const pid_t writer = spawn([&] { _exit(put(link.client, bytes) == static_cast<long>(bytes.size()) ? 0 : 1); });
  close(link.client);
  SHOW(read_to_end(link.server) == bytes);
  SHOW(end_of(writer));
}

void stream_timeouts_and_signals(int family) {
  const Connection link(family);
  char byte = 0;
  count_signal(SIGALRM);
  SHOW(under_alarms([&] { return read(link.client, &byte, 1); }));
  SHOW(under_alarms([&] { return accept(link.listener, nullptr, nullptr); }));
  const timeval limit{0, 30'000};
  SHOW(setsockopt(link.client, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit));
  SHOW(lasts(10, [&] { return read(link.client, &byte, 1); }));  // the kernel counts this one in whole ticks
}

void death_of_the_peer(int family) {
  const Connection link(family);
  const pid_t holder = spawn([] { sleep_ms(60'000); });
  close(link.server);
  SHOW(state(link.client));
  kill(holder, SIGKILL);
  SHOW(get(link.client));
  SHOW(end_of(holder));
}

void sending_a_file(int family) {
  const Connection link(family);
  must(set_option(link.client, SOL_SOCKET, SO_SNDBUF, 20'000));
  const std::string bytes = pattern(300'000);
  const int file = must(open("sent", O_RDWR | O_CREAT | O_TRUNC, 0600));
  must(put(file, bytes));
  const pid_t sender = spawn([&] {
    off_t offset = 10;
    SHOW(sendfile(link.client, file, &offset, bytes.size()));
    SHOW(offset);
    lseek(file, 299'990, SEEK_SET);
    SHOW(sendfile(link.client, file, nullptr, 4));
    SHOW(sendfile(link.client, file, nullptr, 100));
  });
  close(link.client);
  SHOW(read_to_end(link.server) == bytes.substr(10) + bytes.substr(299'990));
  SHOW(end_of(sender));
}

}  // namespace

Cases tcp_cases(int family) {
  const auto with = [family](void (*run)(int)) { return [family, run] { run(family); }; };
  return {{"unconnected", with(unconnected_stream)},
          {"options", with(stream_options)},
          {"accept", with(listening_and_accepting)},
          {"bytes", with(stream_of_bytes)},
          {"half-close", with(half_close)},
          {"shut down reads", with(shutting_down_reads)},
          {"closed peer", with(writing_to_closed_peer)},
          {"reset by unread bytes", with(closing_with_unread_bytes)},
          {"reset by SO_LINGER", with(closing_without_lingering)},
          {"reset by the listener", with(closing_the_listener)},
          {"refusal", with(refusal)},
          {"non-blocking connect", with(connecting_without_blocking)},
          {"full buffers", with(full_stream_buffers)},
          {"long write", with(long_blocking_write)},
          {"timeouts and signals", with(stream_timeouts_and_signals)},
          {"death of the peer", with(death_of_the_peer)},
          {"sendfile", with(sending_a_file)}};
}

}  // namespace conformance
