// Pipes, eventfd, and what can be done with any descriptor.
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include <climits>

#include "tests/simulator/tracer/programs/conformance.hpp"

namespace conformance {
namespace {

void pipe_to_its_end() {
  const Pipe pipe(O_NONBLOCK);
  SHOW(state(pipe.in) + ", " + state(pipe.out));
  SHOW(get(pipe.in));
  SHOW(get(pipe.in, 0));
  SHOW(get(pipe.out));
  SHOW(put(pipe.in, "x"));
  SHOW(put(pipe.out, "one "));
  SHOW(put(pipe.out, "two three"));
  int unread = 0;
  SHOW(ioctl(pipe.in, FIONREAD, &unread) == 0 ? unread : -1);
  char first[2], second[5];
  const iovec pieces[] = {{first, 2}, {nullptr, 0}, {second, 5}};
  SHOW(readv(pipe.in, pieces, 3));
  SHOW(quoted(first, 2) + quoted(second, 5));
  SHOW(read(pipe.in, mmap(nullptr, 1, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0), 1));
  close(pipe.out);
  SHOW(state(pipe.in));
  SHOW(get(pipe.in));
  SHOW(state(pipe.in));
  SHOW(get(pipe.in));
  struct stat status{};
  SHOW(fstat(pipe.in, &status) == 0 && S_ISFIFO(status.st_mode));
  SHOW(lseek(pipe.in, 0, SEEK_CUR));
}

void pipe_without_reader() {
  const Pipe pipe;
  close(pipe.in);
  SHOW(state(pipe.out));
  SHOW(end_of(spawn([&] { put(pipe.out, "x"); })));
  count_signal(SIGPIPE);
  SHOW(put(pipe.out, ""));
  SHOW(put(pipe.out, "x"));
  SHOW(caught(SIGPIPE));
}

void full_pipe() {
  const Pipe pipe(O_NONBLOCK);
  SHOW(fcntl(pipe.in, F_GETPIPE_SZ));
  SHOW(put(pipe.out, pattern(65'000)));
  SHOW(state(pipe.out));
  SHOW(put(pipe.out, pattern(PIPE_BUF)));
  SHOW(put(pipe.out, pattern(500)));
  SHOW(put(pipe.out, pattern(500)));
  SHOW(get(pipe.in, 4000).size());
  SHOW(state(pipe.out));
  SHOW(get(pipe.in, 96).size());
  SHOW(state(pipe.out));
  SHOW(put(pipe.out, pattern(10'000)));
  SHOW(fcntl(pipe.out, F_SETPIPE_SZ, 4096));
  SHOW(fcntl(pipe.out, F_SETPIPE_SZ, 100'000));
  SHOW(fill(pipe.out));
}

void long_write_to_pipe() {
  const Pipe pipe;
  const std::string bytes = pattern(1'000'000);
  const pid_t writer = spawn([&] { SHOW(put(pipe.out, bytes)); });
  close(pipe.out);
  SHOW(read_to_end(pipe.in) == bytes);
  SHOW(end_of(writer));
}

void interrupted_write_to_pipe() {
  const Pipe pipe;
  const std::string bytes = pattern(100'000);
  count_signal(SIGALRM, SA_RESTART);
  SHOW(under_alarms([&] { return put(pipe.out, bytes); }));
  count_signal(SIGALRM);
  SHOW(under_alarms([&] { return put(pipe.out, bytes); }));
}

void small_writes_stay_whole() {
  constexpr std::size_t kSize = 3000;
  const Pipe pipe;
  for (const char letter : {'a', 'b', 'c'}) {
    spawn([&] {
      for (int count = 0; count < 50; ++count) put(pipe.out, std::string(kSize, letter));
    });
  }
  close(pipe.out);
  const std::string all = read_to_end(pipe.in);
  long whole = 0;
  for (std::size_t at = 0; at < all.size(); at += kSize) whole += all.substr(at, kSize) == std::string(kSize, all[at]) ? 1 : 0;
  SHOW(whole);
  while (wait(nullptr) > 0) {
  }
}

void copies_of_descriptors() {
  const Pipe pipe(O_CLOEXEC), other;
  SHOW(dup(pipe.out));
  SHOW(fcntl(pipe.out, F_DUPFD_CLOEXEC, 20));
  SHOW(dup3(pipe.out, 21, O_CLOEXEC));
  SHOW(dup2(pipe.out, pipe.out));
  SHOW(dup3(pipe.out, pipe.out, 0));
  SHOW(dup2(50, pipe.out));
  for (const int descriptor : {pipe.out, 7, 20, 21, 22}) SHOW(fcntl(descriptor, F_GETFD));
  int on = 1;
  SHOW(ioctl(20, FIONBIO, &on));
  SHOW(fcntl(7, F_GETFL));
  SHOW(dup2(pipe.out, other.out));
  SHOW(state(other.in));
  SHOW(put(other.out, "by a copy"));
  SHOW(get(pipe.in));
  for (const int descriptor : {pipe.out, other.out, 7, 20}) close(descriptor);
  SHOW(state(pipe.in));
  SHOW(dup2(must(open("/dev/null", O_WRONLY)), 21));
  SHOW(state(pipe.in));
  SHOW(put(21, "to nowhere"));
  SHOW(close(20));
  SHOW(get(20));
  SHOW(isatty(pipe.in) - 1);
  SHOW(isatty(20) - 1);
}

void closing_on_exec() {
  const Pipe closed, kept(O_CLOEXEC), input;
  SHOW(ioctl(closed.out, FIOCLEX));
  SHOW(fcntl(kept.out, F_SETFD, 0));
  const pid_t shell = spawn([&] {
    dup2(input.in, STDIN_FILENO);
    close(input.out);
    execl("/bin/sh", "sh", "-c", "read word; echo -n $word >&6", nullptr);
  });
  close(closed.out);
  close(kept.out);
  SHOW(get(closed.in));
  SHOW(state(kept.in));
  put(input.out, "kept\n");
  SHOW(read_to_end(kept.in));
  SHOW(end_of(shell));
}

void closing_a_range() {
  const Pipe pipe;
  must(dup2(pipe.out, 30));
  closefrom(pipe.out);
  SHOW(state(pipe.in));
  SHOW(state(30));
}

long take_count(int counter) {
  eventfd_t count = 0;
  return eventfd_read(counter, &count) < 0 ? -1 : static_cast<long>(count % 1000);
}

void counting_events() {
  const int counter = must(eventfd(2, EFD_NONBLOCK)), semaphore = must(eventfd(1, EFD_SEMAPHORE));
  SHOW(eventfd_write(counter, 3));
  SHOW(state(counter));
  SHOW(get(counter, 4));
  SHOW(take_count(counter));
  SHOW(take_count(counter));
  SHOW(state(counter));
  SHOW(eventfd_write(counter, UINT64_MAX));
  SHOW(eventfd_write(counter, UINT64_MAX - 1));
  SHOW(eventfd_write(counter, 1));
  SHOW(state(counter));
  const pid_t child = spawn([&] {
    sleep_ms(5);
    eventfd_write(semaphore, 2);
  });
  for (int count = 0; count < 3; ++count) SHOW(take_count(semaphore));
  SHOW(end_of(child));
}

}  // namespace

Cases pipe_cases() {
  return {{"to the end", pipe_to_its_end},
          {"no reader", pipe_without_reader},
          {"full", full_pipe},
          {"long write", long_write_to_pipe},
          {"interrupted write", interrupted_write_to_pipe},
          {"small writes", small_writes_stay_whole}};
}

Cases descriptor_cases() {
  return {{"copies", copies_of_descriptors}, {"close on exec", closing_on_exec}, {"range", closing_a_range}, {"eventfd", counting_events}};
}

}  // namespace conformance
