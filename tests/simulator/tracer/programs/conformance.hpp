#pragma once

// A program whose output must be identical natively and in the simulator. It prints the results of system calls, but never a duration,
// port, id or address. It uses blocking calls to wait for each expected state, so that its output is also the same on a busy machine.

#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <concepts>
#include <csignal>
#include <cstdint>
#include <cstring>
#include <ctime>
#include <functional>
#include <string>
#include <vector>

namespace conformance {

/// Each case runs in its own process, with default signal handling and no descriptors except the standard streams.
struct Case {
  const char* name;
  std::function<void()> run;
};
using Cases = std::vector<Case>;

Cases tcp_cases(int family);
Cases udp_cases(int family);
Cases unix_socket_cases();
Cases name_cases();
Cases pipe_cases();
Cases descriptor_cases();
Cases poll_cases();
Cases epoll_cases();
Cases timer_cases();
Cases signal_cases();
Cases thread_cases();
Cases process_cases();
Cases file_cases();
Cases machine_cases();

// Printing.
void say(const std::string& line);
std::string error_name(int error);
/// Formats the result of a system call: the number itself, or the name of errno if the result is negative.
template <std::integral Number>
std::string shown(Number result) {
  return static_cast<long>(result) < 0 ? error_name(errno) : std::to_string(result);
}
inline std::string shown(const std::string& text) { return text; }
#define SHOW(expression) ::conformance::say(#expression ": " + ::conformance::shown(expression))
std::string event_names(unsigned events);
/// Checks a setup step of a case: exits if `result` is negative, and otherwise returns it.
int must(long result);

// Descriptors.
struct Pipe {
  explicit Pipe(int flags = 0);
  int in, out;  ///< the read end and the write end
};
long put(int descriptor, const std::string& bytes);
/// Returns the result of one read, in quotes, or the error.
std::string get(int descriptor, std::size_t most = 100);
std::string quoted(const char* bytes, long count);
/// Returns the names of the events that poll(2) currently reports for the descriptor.
std::string state(int descriptor);
/// Waits for one of the events, an error or a hang-up, and then returns state().
std::string await(int descriptor, short events);
void set_blocking(int descriptor, bool blocking);
/// Writes to a non-blocking descriptor until it is full. Returns the number of bytes written.
long fill(int descriptor);
/// Returns test data in which a lost, duplicated or misplaced piece can be detected.
std::string pattern(std::size_t size);
std::string read_to_end(int descriptor);

// Sockets.
struct Endpoint {
  sockaddr_storage storage{};
  socklen_t size = sizeof storage;

  sockaddr* address() { return reinterpret_cast<sockaddr*>(&storage); }
  [[nodiscard]] std::string host() const;
  [[nodiscard]] int port() const;
  bool operator==(const Endpoint& other) const { return size == other.size && std::memcmp(&storage, &other.storage, size) == 0; }
};
/// Returns the loopback address with port 0, so that the system chooses a port.
Endpoint loopback(int family);
Endpoint name_of(int socket);
Endpoint peer_of(int socket);
inline int bind_to(int socket, Endpoint name) { return bind(socket, name.address(), name.size); }
inline int connect_to(int socket, Endpoint name) { return connect(socket, name.address(), name.size); }
int bound_socket(int family, int type);
std::string receive(int socket, int flags, std::size_t most = 100);
int option(int socket, int level, int name);
int set_option(int socket, int level, int name, int value);
inline std::string pending_error(int socket) { return error_name(option(socket, SOL_SOCKET, SO_ERROR)); }

// Time.
constexpr long kMillisecond = 1'000'000;
constexpr int kHourMs = 3'600'000;  ///< a timeout that no test reaches
long now(clockid_t clock = CLOCK_MONOTONIC);
timespec time_of(long nanoseconds);
void sleep_ms(long milliseconds);
/// Runs the call and formats its result, followed by ", not early" if it took at least `milliseconds`, or else by ", too early".
std::string lasts(long milliseconds, const std::function<long()>& call);

// Signals and processes.
/// Installs a handler that counts deliveries of the signal; caught() returns the count.
void count_signal(int signal, int flags = 0);
int caught(int signal);
sigset_t set_of(std::initializer_list<int> signals);
void block(std::initializer_list<int> signals);
/// Sends SIGALRM every few milliseconds while the call runs, so that a signal arrives while the call is blocked.
long under_alarms(const std::function<long()>& call);
pid_t spawn(const std::function<void()>& child);
std::string status_name(int status);
/// Waits for the child and returns a description of its wait status.
std::string end_of(pid_t child, int options = 0);

}  // namespace conformance
