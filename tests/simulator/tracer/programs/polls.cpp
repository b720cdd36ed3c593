// poll, select and epoll.
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/select.h>

#include "tests/simulator/tracer/programs/conformance.hpp"

namespace conformance {
namespace {

pid_t write_soon(int descriptor) {
  return spawn([descriptor] {
    sleep_ms(5);
    put(descriptor, "x");
  });
}

void polling_several() {
  const Pipe pipe;
  const int file = must(open("polled", O_RDWR | O_CREAT, 0600));
  pollfd entries[] = {{pipe.in, POLLIN, POLLERR}, {-1, POLLIN, POLLERR}, {pipe.out, POLLOUT, 0}, {file, POLLIN, 0}, {50, 0, 0}};
  SHOW(poll(entries, 5, -1));
  for (const pollfd& entry : entries) SHOW(event_names(static_cast<unsigned>(entry.revents)));
  SHOW(lasts(10, [&] { return poll(entries, 2, 10); }));
  SHOW(lasts(10, [] { return poll(nullptr, 0, 10); }));
  count_signal(SIGALRM, SA_RESTART);
  SHOW(under_alarms([&] { return poll(entries, 1, -1); }));
  const pid_t writer = write_soon(pipe.out);
  SHOW(poll(entries, 1, kHourMs));
  SHOW(end_of(writer));
}

fd_set descriptor_set(std::initializer_list<int> descriptors) {
  fd_set set;
  FD_ZERO(&set);
  for (const int descriptor : descriptors) FD_SET(descriptor, &set);
  return set;
}

void selecting() {
  const Pipe pipe, ended;
  close(ended.out);
  fd_set readable = descriptor_set({pipe.in, ended.in}), writable = descriptor_set({pipe.out}), odd = descriptor_set({pipe.in});
  SHOW(select(10, &readable, &writable, &odd, nullptr));
  for (const bool is_set : {FD_ISSET(pipe.in, &readable), FD_ISSET(ended.in, &readable), FD_ISSET(pipe.out, &writable)}) SHOW(is_set);
  SHOW(FD_ISSET(pipe.in, &odd));
  readable = descriptor_set({ended.out});
  SHOW(select(10, &readable, nullptr, nullptr, nullptr));

  readable = descriptor_set({pipe.in});
  timeval limit{0, 10'000};
  SHOW(lasts(10, [&] { return select(10, &readable, nullptr, nullptr, &limit); }));
  SHOW(limit.tv_sec + limit.tv_usec + FD_ISSET(pipe.in, &readable));
  readable = descriptor_set({pipe.in});
  limit = {3600, 0};
  count_signal(SIGALRM);
  SHOW(under_alarms([&] { return select(10, &readable, nullptr, nullptr, &limit); }));
  SHOW(limit.tv_sec > 3000 && limit.tv_sec < 3600 && FD_ISSET(pipe.in, &readable));
  const pid_t writer = write_soon(pipe.out);
  SHOW(select(10, &readable, nullptr, nullptr, &limit));
  SHOW(end_of(writer));
}

void waiting_with_masks() {
  const sigset_t none = set_of({});
  const timespec at_once{};
  epoll_event event{};
  count_signal(SIGUSR1);
  block({SIGUSR1});
  raise(SIGUSR1);
  SHOW(ppoll(nullptr, 0, nullptr, &none));
  raise(SIGUSR1);
  SHOW(caught(SIGUSR1));
  SHOW(pselect(0, nullptr, nullptr, nullptr, nullptr, &none));
  raise(SIGUSR1);
  SHOW(epoll_pwait(must(epoll_create1(0)), &event, 1, -1, &none));
  raise(SIGUSR1);
  pollfd ready{Pipe().out, POLLOUT, 0};
  SHOW(ppoll(&ready, 1, nullptr, &none));
  SHOW(caught(SIGUSR1));
  SHOW(ppoll(nullptr, 0, &at_once, &none));
  SHOW(caught(SIGUSR1));
}

int control(int set, int operation, int descriptor, unsigned events = 0) {
  epoll_event event{events, {.fd = descriptor}};
  return epoll_ctl(set, operation, descriptor, &event);
}

/// The descriptors that a wait reports, in its order.
std::string reported(int set, int most = 8, int timeout = 0) {
  epoll_event events[8];
  const int count = epoll_wait(set, events, most, timeout);
  std::string text = shown(count);
  for (int at = 0; at < count; ++at) text += ", " + std::to_string(events[at].data.fd) + " " + event_names(events[at].events);
  return text;
}

std::string reported_twice(int set) {
  const std::string first = reported(set);
  return first + "; " + reported(set);
}

void levels_and_edges() {
  for (const unsigned mode : {0U, unsigned{EPOLLET}, unsigned{EPOLLONESHOT}}) {
    const int set = must(epoll_create1(0));
    const Pipe pipe;
    SHOW(control(set, EPOLL_CTL_ADD, pipe.in, EPOLLIN | mode));
    SHOW(reported(set));
    put(pipe.out, "a");
    SHOW(reported_twice(set));
    put(pipe.out, "b");
    SHOW(reported(set));
    SHOW(control(set, EPOLL_CTL_MOD, pipe.in, EPOLLIN | mode));
    SHOW(reported(set));
    put(pipe.out, "c");
    SHOW(get(pipe.in));
    SHOW(reported(set));
    close(pipe.out);
    SHOW(reported_twice(set));
  }
}

void edges_of_eventfd() {
  const int set = must(epoll_create1(0)), counter = must(eventfd(0, 0));
  must(control(set, EPOLL_CTL_ADD, counter, EPOLLIN | EPOLLET));
  for (int round = 0; round < 2; ++round) {
    eventfd_write(counter, 1);
    SHOW(reported_twice(set));
  }
}

void edges_of_a_connection() {
  const int set = must(epoll_create1(0)), listener = bound_socket(AF_INET, SOCK_STREAM), client = must(socket(AF_INET, SOCK_STREAM, 0));
  must(listen(listener, 1));
  must(control(set, EPOLL_CTL_ADD, listener, EPOLLIN | EPOLLEXCLUSIVE));
  must(connect_to(client, name_of(listener)));
  SHOW(reported(set, 8, 60'000));
  const int server = must(accept(listener, nullptr, nullptr));
  must(control(set, EPOLL_CTL_ADD, server, EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET));
  SHOW(reported_twice(set));
  for (int round = 0; round < 2; ++round) {
    put(client, "x");
    SHOW(reported(set, 8, 60'000));
  }
  close(client);
  SHOW(reported(set, 8, 60'000));
}

void order_of_ready_entries() {
  const int set = must(epoll_create(1));
  const Pipe pipes[3];
  for (const Pipe& pipe : pipes) must(control(set, EPOLL_CTL_ADD, pipe.in, EPOLLIN));
  for (const int which : {2, 0, 1}) put(pipes[which].out, "x");
  for (int round = 0; round < 3; ++round) SHOW(reported(set, 2));
  SHOW(control(set, EPOLL_CTL_DEL, pipes[0].in));
  SHOW(reported(set));
}

void entries_of_closed_descriptors() {
  const int set = must(epoll_create1(0));
  const Pipe pipe;
  const int copy = must(dup(pipe.out));
  must(control(set, EPOLL_CTL_ADD, pipe.out, EPOLLOUT));
  close(pipe.out);
  SHOW(reported(set));
  const int successor = must(eventfd(1, 0));
  SHOW(control(set, EPOLL_CTL_DEL, successor));
  SHOW(control(set, EPOLL_CTL_ADD, successor, EPOLLIN));
  SHOW(reported(set));
  close(copy);
  SHOW(reported(set));
  SHOW(state(pipe.in));
}

void nested_sets() {
  const int outer = must(epoll_create1(0)), inner = must(epoll_create1(0));
  const Pipe pipe;
  must(control(inner, EPOLL_CTL_ADD, pipe.in, EPOLLIN));
  SHOW(control(outer, EPOLL_CTL_ADD, inner, EPOLLIN));
  SHOW(control(inner, EPOLL_CTL_ADD, outer, EPOLLIN));
  SHOW(lasts(10, [&] {
    epoll_event event{};
    return epoll_wait(outer, &event, 1, 10);
  }));
  const pid_t writer = write_soon(pipe.out);
  SHOW(reported(outer, 8, -1));
  SHOW(state(outer));
  SHOW(get(pipe.in));
  SHOW(state(outer));
  SHOW(end_of(writer));
}

void misuse_of_epoll() {
  const int set = must(epoll_create1(EPOLL_CLOEXEC));
  const Pipe pipe;
  SHOW(fcntl(set, F_GETFD));
  SHOW(epoll_create(0));
  SHOW(control(set, EPOLL_CTL_MOD, pipe.in));
  SHOW(control(set, EPOLL_CTL_ADD, pipe.in));
  SHOW(control(set, EPOLL_CTL_ADD, pipe.in));
  SHOW(control(set, EPOLL_CTL_ADD, set));
  SHOW(control(set, EPOLL_CTL_ADD, 50));
  SHOW(control(set, EPOLL_CTL_ADD, must(open("watched", O_RDWR | O_CREAT, 0600))));
  SHOW(control(pipe.in, EPOLL_CTL_ADD, pipe.out));
  SHOW(reported(set, 0));
  SHOW(reported(50));
  SHOW(get(set));
}

}  // namespace

Cases poll_cases() { return {{"poll", polling_several}, {"select", selecting}, {"masks", waiting_with_masks}}; }

Cases epoll_cases() {
  return {{"levels and edges", levels_and_edges},
          {"eventfd", edges_of_eventfd},
          {"connection", edges_of_a_connection},
          {"order", order_of_ready_entries},
          {"closed descriptors", entries_of_closed_descriptors},
          {"nested", nested_sets},
          {"misuse", misuse_of_epoll}};
}

}  // namespace conformance
