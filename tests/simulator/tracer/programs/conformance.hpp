#pragma once

// One program that must print the same natively and in the simulator. It prints results of system calls, and never a duration, a port,
// an id or an address. It must print the same on a loaded machine too: it waits for each state with a call that blocks.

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

/// Each case runs in a process of its own, with default signals and no descriptors but the standard streams.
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
/// A negative result is shown as errno's name.
template <std::integral Number>
std::string shown(Number result) {
  return static_cast<long>(result) < 0 ? error_name(errno) : std::to_string(result);
}
inline std::string shown(const std::string& text) { return text; }
#define SHOW(expression) ::conformance::say(#expression ": " + ::conformance::shown(expression))
std::string event_names(unsigned events);
/// Ends the case if a step of its preparation has failed.
int must(long result);

// Descriptors.
struct Pipe {
  explicit Pipe(int flags = 0);
  int in, out;  ///< to read from, and to write to
};
long put(int descriptor, const std::string& bytes);
/// What one read gives, in quotes, or the error.
std::string get(int descriptor, std::size_t most = 100);
std::string quoted(const char* bytes, long count);
/// All that poll(2) reports now.
std::string state(int descriptor);
/// Waits for one of the events, an error or a hang-up; then the same.
std::string await(int descriptor, short events);
void set_blocking(int descriptor, bool blocking);
/// Writes to a descriptor that does not block until it is full. Returns how much that took.
long fill(int descriptor);
/// Bytes in which a lost, doubled or misplaced piece shows.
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
/// With port 0, so that the system chooses one.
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
constexpr int kHourMs = 3'600'000;  ///< a timeout that never comes
long now(clockid_t clock = CLOCK_MONOTONIC);
timespec time_of(long nanoseconds);
void sleep_ms(long milliseconds);
/// The call's result, and whether it took at least so long.
std::string lasts(long milliseconds, const std::function<long()>& call);

// Signals and processes.
/// Installs a handler that counts.
void count_signal(int signal, int flags = 0);
int caught(int signal);
sigset_t set_of(std::initializer_list<int> signals);
void block(std::initializer_list<int> signals);
/// Sends SIGALRM every few milliseconds for as long as the call runs, so that one of them finds it waiting.
long under_alarms(const std::function<long()>& call);
pid_t spawn(const std::function<void()>& child);
std::string status_name(int status);
/// Waits for the child, and says how it ended.
std::string end_of(pid_t child, int options = 0);

}  // namespace conformance
