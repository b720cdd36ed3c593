#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace clio {

// What /proc tells of processes on this machine.

/// The processes that one has started and that still run; not what these have started.
[[nodiscard]] std::vector<pid_t> children_of(pid_t process);
/// Sends a signal to everything that a process has started, and to what that has started in turn; parents first, so that a stopped one
/// starts nothing more meanwhile.
void signal_descendants(pid_t process, int number);

/// What these have used, with their threads and the children that they have waited for. A process that ends meanwhile may be missed.
[[nodiscard]] std::chrono::milliseconds cpu_time_of_descendants(pid_t process);

/// The descendants that get the SIGTERM of a clean stop (src/simulator/tracer/stop_targets.hpp).
[[nodiscard]] std::vector<pid_t> stop_targets_below(pid_t process);

/// The connection between two ports of this machine, seen from the side of the first, as /proc calls it; 0 if there is none.
[[nodiscard]] std::uint64_t connection_between(std::uint16_t from, std::uint16_t to);
/// Whether a TCP socket listens on the port, or a UDP socket is bound to it.
[[nodiscard]] bool somebody_listens(std::uint16_t port);
/// The sockets that anything holds which a process has started, named as by connection_between().
[[nodiscard]] std::vector<std::uint64_t> sockets_of_descendants(pid_t process);

/// A program of one group has connected to a port on which a program of another group listens.
struct Crossing {
  std::size_t from = 0, to = 0;
  std::uint16_t port = 0;
};
/// The TCP connections that are open now between groups. `groups` says to which group each socket belongs.
[[nodiscard]] std::vector<Crossing> crossings(const std::map<std::uint64_t, std::size_t>& groups);

}  // namespace clio
