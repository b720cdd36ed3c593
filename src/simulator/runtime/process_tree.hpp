#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace clio {

// Reads information about this machine's processes from /proc.

/// Returns the process's direct children, except those that have exited.
[[nodiscard]] std::vector<pid_t> children_of(pid_t process);
/// Sends a signal to all descendants of a process. Parents are signalled before their children, so that they cannot start new children in
/// the meantime.
void signal_descendants(pid_t process, int number);

/// Returns the descendants' CPU time, including their threads and reaped children. A process that exits during the call may be missed.
[[nodiscard]] std::chrono::milliseconds cpu_time_of_descendants(pid_t process);

/// Returns the descendants that receive SIGTERM in a graceful shutdown (src/simulator/tracer/stop_targets.hpp).
[[nodiscard]] std::vector<pid_t> stop_targets_below(pid_t process);

/// Finds the connection between two local ports. Returns the id under which /proc lists the socket on port `from`, or 0 if there is no such
/// connection.
[[nodiscard]] std::uint64_t connection_between(std::uint16_t from, std::uint16_t to);
/// Whether a TCP socket listens on the port, or a UDP socket is bound to it.
[[nodiscard]] bool somebody_listens(std::uint16_t port);
/// Returns the sockets that the descendants of a process have open, with the same ids as connection_between().
[[nodiscard]] std::vector<std::uint64_t> sockets_of_descendants(pid_t process);

/// A TCP connection between two groups of programs, such as the processes of two nodes: a program in group `from` has connected to `port`,
/// on which group `to` listens.
struct Crossing {
  std::size_t from = 0, to = 0;
  std::uint16_t port = 0;
};
/// Returns the TCP connections that are currently open between groups. `groups` maps each socket's id (its inode number) to its group.
[[nodiscard]] std::vector<Crossing> crossings(const std::map<std::uint64_t, std::size_t>& groups);

}  // namespace clio
