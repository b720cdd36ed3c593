#include "tests/simulator/tracer/programs/conformance.hpp"

#include <arpa/inet.h>
#include <sys/time.h>

#include <array>
#include <atomic>

namespace conformance {
namespace {

std::array<std::atomic<int>, NSIG> signal_counts;

}  // namespace

void say(const std::string& line) {
  if (put(STDOUT_FILENO, line + "\n") < 0) _exit(3);
}

std::string error_name(int error) { return error == 0 ? "no error" : std::strerror(error); }

std::string event_names(unsigned events) {
  const std::pair<unsigned, const char*> names[] = {{POLLIN, "IN"},   {POLLPRI, "PRI"},   {POLLOUT, "OUT"},    {POLLERR, "ERR"},
                                                    {POLLHUP, "HUP"}, {POLLNVAL, "NVAL"}, {POLLRDHUP, "RDHUP"}};
  std::string text;
  for (const auto& name : names) {
    if ((events & name.first) != 0) text += (text.empty() ? "" : "|") + std::string(name.second);
  }
  return text.empty() ? "nothing" : text;
}

int must(long result) {
  if (result >= 0) return static_cast<int>(result);
  say("cannot prepare the case: " + shown(result));
  _exit(1);
}

Pipe::Pipe(int flags) {
  int ends[2];
  must(pipe2(ends, flags));
  in = ends[0];
  out = ends[1];
}

long put(int descriptor, const std::string& bytes) { return write(descriptor, bytes.data(), bytes.size()); }

std::string quoted(const char* bytes, long count) {
  return count < 0 ? shown(count) : "'" + std::string(bytes, static_cast<std::size_t>(count)) + "'";
}

std::string get(int descriptor, std::size_t most) {
  std::string bytes(most, '\0');
  return quoted(bytes.data(), read(descriptor, bytes.data(), most));
}

std::string state(int descriptor) {
  pollfd entry{descriptor, POLLIN | POLLPRI | POLLOUT | POLLRDHUP, 0};
  must(poll(&entry, 1, 0));
  return event_names(static_cast<unsigned>(entry.revents));
}

std::string await(int descriptor, short events) {
  pollfd entry{descriptor, events, 0};
  return must(poll(&entry, 1, 60'000)) == 0 ? "waited in vain" : state(descriptor);
}

void set_blocking(int descriptor, bool blocking) {
  must(fcntl(descriptor, F_SETFL, (fcntl(descriptor, F_GETFL) & ~O_NONBLOCK) | (blocking ? 0 : O_NONBLOCK)));
}

long fill(int descriptor) {
  const std::string piece(16'384, 'x');
  long total = 0;
  for (long count = 0; (count = put(descriptor, piece)) > 0;) total += count;
  return errno == EAGAIN ? total : -1;
}

std::string pattern(std::size_t size) {
  std::string bytes;
  for (int number = 0; bytes.size() < size; ++number) bytes += std::to_string(number) + " is followed by a space and ";
  return bytes.substr(0, size);
}

std::string read_to_end(int descriptor) {
  std::string all, piece(50'000, '\0');
  while (const int count = must(read(descriptor, piece.data(), piece.size()))) all.append(piece, 0, static_cast<std::size_t>(count));
  return all;
}

std::string Endpoint::host() const {
  char text[INET6_ADDRSTRLEN] = "";
  if (storage.ss_family == AF_INET) inet_ntop(AF_INET, &reinterpret_cast<const sockaddr_in&>(storage).sin_addr, text, sizeof text);
  if (storage.ss_family == AF_INET6) inet_ntop(AF_INET6, &reinterpret_cast<const sockaddr_in6&>(storage).sin6_addr, text, sizeof text);
  return text;
}

int Endpoint::port() const { return ntohs(reinterpret_cast<const sockaddr_in&>(storage).sin_port); }

Endpoint loopback(int family) {
  Endpoint name;
  name.storage.ss_family = static_cast<sa_family_t>(family);
  name.size = family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
  if (family == AF_INET) reinterpret_cast<sockaddr_in&>(name.storage).sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  if (family == AF_INET6) reinterpret_cast<sockaddr_in6&>(name.storage).sin6_addr = in6addr_loopback;
  return name;
}

Endpoint name_of(int socket) {
  Endpoint name;
  must(getsockname(socket, name.address(), &name.size));
  return name;
}

Endpoint peer_of(int socket) {
  Endpoint name;
  must(getpeername(socket, name.address(), &name.size));
  return name;
}

int bound_socket(int family, int type) {
  const int made = must(socket(family, type, 0));
  must(bind_to(made, loopback(family)));
  return made;
}

std::string receive(int socket, int flags, std::size_t most) {
  std::string bytes(most, '\0');
  return quoted(bytes.data(), recv(socket, bytes.data(), most, flags));
}

int option(int socket, int level, int name) {
  int value = 0;
  socklen_t size = sizeof value;
  return getsockopt(socket, level, name, &value, &size) < 0 ? -1 : value;
}

int set_option(int socket, int level, int name, int value) { return setsockopt(socket, level, name, &value, sizeof value); }

long now(clockid_t clock) {
  timespec time{};
  must(clock_gettime(clock, &time));
  return time.tv_sec * 1000 * kMillisecond + time.tv_nsec;
}

timespec time_of(long nanoseconds) { return {nanoseconds / (1000 * kMillisecond), nanoseconds % (1000 * kMillisecond)}; }

void sleep_ms(long milliseconds) {
  timespec left = time_of(milliseconds * kMillisecond);
  while (nanosleep(&left, &left) != 0) {
  }
}

std::string lasts(long milliseconds, const std::function<long()>& call) {
  const long start = now();
  const std::string result = shown(call());
  return result + (now() - start >= milliseconds * kMillisecond ? ", not early" : ", too early");
}

void count_signal(int signal, int flags) {
  struct sigaction action{};
  action.sa_handler = [](int number) { ++signal_counts[static_cast<std::size_t>(number)]; };
  action.sa_flags = flags;
  must(sigaction(signal, &action, nullptr));
}

int caught(int signal) { return signal_counts[static_cast<std::size_t>(signal)]; }

sigset_t set_of(std::initializer_list<int> signals) {
  sigset_t set;
  sigemptyset(&set);
  for (const int signal : signals) sigaddset(&set, signal);
  return set;
}

void block(std::initializer_list<int> signals) {
  const sigset_t set = set_of(signals);
  must(sigprocmask(SIG_BLOCK, &set, nullptr));
}

long under_alarms(const std::function<long()>& call) {
  const itimerval often{{0, 3000}, {0, 3000}}, never{};
  must(setitimer(ITIMER_REAL, &often, nullptr));
  const long result = call();
  const int error = errno;
  must(setitimer(ITIMER_REAL, &never, nullptr));
  errno = error;
  return result;
}

pid_t spawn(const std::function<void()>& child) {
  const pid_t id = must(fork());
  if (id != 0) return id;
  child();
  _exit(0);
}

std::string status_name(int status) {
  if (WIFEXITED(status)) return "exit " + std::to_string(WEXITSTATUS(status));
  if (WIFSIGNALED(status)) return "signal " + std::to_string(WTERMSIG(status));
  return WIFSTOPPED(status) ? "stopped by " + std::to_string(WSTOPSIG(status)) : "continued";
}

std::string end_of(pid_t child, int options) {
  int status = 0;
  const pid_t ended = waitpid(child, &status, options);
  return ended == child ? status_name(status) : shown(ended);
}

}  // namespace conformance
