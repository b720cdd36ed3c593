#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "src/simulator/tracer/containers.hpp"
#include "src/simulator/tracer/deadly_signal.hpp"
#include "src/simulator/tracer/machines.hpp"
#include "src/simulator/tracer/snapshots.hpp"
#include "src/simulator/tracer/traps.hpp"

namespace clio::tracer {

// Runs unmodified programs in virtual time, one thread at a time (docs/simulator.md). This header and those that it includes are the
// library's whole public interface.

using Nanos = std::int64_t;
inline constexpr Nanos kMicrosecond = 1'000, kMillisecond = 1'000'000, kSecond = 1'000'000'000;

using ProgramId = std::uint32_t;

/// The path at which programs see Options::data_folder. Each host's subdirectory is named as in Options::host_names, or "n<host>" if that
/// list is empty.
inline constexpr std::string_view kDataFolder = "/clio/data";

/// A packet that travels from one host to another.
struct Packet {
  enum class Kind : std::uint8_t { connect, accept, data, close, reset, datagram };
  Kind kind = Kind::data;
  HostId from = 0, to = 0;
  std::uint16_t from_port = 0, to_port = 0;
  std::string_view bytes;
};

/// What the network does with a packet. A connection retransmits lost packets, and delivers each packet once and in order.
struct Fate {
  bool lost = false;
  Nanos delay = 100 * kMicrosecond;
  Nanos second_delay = 0;    ///< the delay of a datagram's duplicate; 0 means no duplicate
  std::size_t split_at = 0;  ///< splits a connection's packet in two after this many bytes; 0 means no split
  std::uint64_t number = 0;  ///< the caller's id for the packet, passed back to Options::arrived
  /// If true, this datagram may be duplicated after its receiver restarts; see Machines::repeat_old_datagrams().
  bool may_come_again = false;
  bool is_copy = false;       ///< set for Options::arrived if the same datagram has arrived before
  bool is_discarded = false;  ///< set for Options::arrived if data arrives on a connection that its receiver no longer has
};

/// A packet that has reached another host.
struct Arrival {
  Packet::Kind kind = Packet::Kind::data;
  HostId from = 0, to = 0;
  std::uint16_t from_port = 0, to_port = 0;
  std::size_t bytes = 0;
  Nanos at = 0;
};

/// Records what a run read from outside its data directory, so that a replay can detect changes. Paths are those that programs see.
struct Inputs {
  using Listing = std::map<std::string, unsigned char>;  ///< names, with their types as in readdir(3)
  std::map<std::string, Listing> folders;
  std::map<std::string, std::string> files;  ///< a fingerprint of each file's content or modification time; empty for a missing file
  /// Maps each inherited environment variable to its value in quotes, or to `not set`. Variables with secrets are never recorded.
  std::map<std::string, std::string> variables;
  std::string processor = {};                          ///< the processor architecture, as uname(2) reports it
  std::map<std::string, std::string> images = {};      ///< the id of each image, by name
  std::map<std::string, std::string> containers = {};  ///< each Container::settings_hash, by node name
};

struct Options {
  std::uint64_t seed = 1;
  std::string data_folder;               ///< an absolute path; it must exist
  Nanos date = 1'700'000'000 * kSecond;  ///< the wall clock time when the run begins; it must be before 2050
  std::size_t cores = 1;                 ///< the number of cores that each host reports, at most 64. Threads still run one at a time
  bool has_slow_clock_reads = true;      ///< if false, all clock reads take the same time
  bool yields_at_locks = true;           ///< whether a thread may give up its turn at a lock
  /// `fate` decides what happens to a packet. It is called whenever a packet leaves for another host, including retransmissions. Neither
  /// `fate` nor `arrived` may read a real clock, start a thread or process, or call the simulator, except for now() and at().
  std::function<Fate(const Packet&)> fate;
  std::function<void(const Packet&, const Fate&)> arrived;
  std::function<void(const Packet&)> stays = {};  ///< called for data that a host sends to itself, with the same restrictions as `fate`
  bool tracks_syncs = false;                      ///< track which writes are durable; all disk faults require this
  Nanos sync_time = 100 * kMicrosecond;
  /// Called when a sync begins, with the same restrictions as `fate`. Returns the sync's duration, which overrides `sync_time`.
  std::function<Nanos(HostId)> syncs = {};
  /// Returns true if programs should not see `name` when they list the working directory. This keeps the caller's own output files from
  /// affecting the next run.
  std::function<bool(std::string_view name)> unlisted;
  std::chrono::milliseconds spin_limit{10'000};  ///< the CPU time that a thread may use without waiting or doing I/O
  std::function<bool()> interrupted;             ///< once this returns true, a long step() throws Error
  /// Where the run records its inputs; not owned, and may be null. If `replays` is true, the run uses an earlier recording instead:
  /// programs see the recorded directory listings, and changed files cause warnings.
  Inputs* inputs = nullptr;
  bool replays = false;
  std::string call_log;  ///< the path of a log of every traced system call and its result; empty means no log
  /// The names of hosts 0, 1, ..., which must be distinct DNS labels. Further hosts are called "client-<host>". If the list is not empty,
  /// each host has its own address, ports and /tmp. If the list is empty, all hosts are called "localhost" and share the ports of one
  /// loopback interface.
  std::vector<std::string> host_names = {};
  std::map<HostId, Container> containers = {};  ///< the hosts that have an image; they must be in `host_names`
  /// Decides whether an arriving packet may be delivered now. Return nullopt to queue the packet, and all later packets of its connection,
  /// until Simulator::ask_again(). Return any duration to allow delivery. If packets have queued up, that duration is the interval between
  /// their deliveries. The function has the same restrictions as `fate`. If it is not set, packets are never queued.
  std::function<std::optional<Nanos>(const Arrival&)> lets_in = {};
  /// Called when a socket receives data from another host, with the same restrictions as `fate`.
  std::function<void(const Arrival&)> taken = {};
  /// Selects the copies that Machines::repeat_old_datagrams() delivers, with the same restrictions as `fate`. `nth` counts a link's old
  /// datagrams from 1. If it is not set, all are delivered.
  std::function<bool(HostId from, HostId to, std::uint32_t nth)> repeats_old = {};
  /// Called when a read from a socket returns 0, with the same restrictions as `fate`.
  std::function<void(HostId)> read_end = {};
};

/// A command for /bin/sh. Its standard streams are pipes to the caller. When its first process exits, all its descendants are killed.
struct Command {
  HostId host = 0;
  std::string name;  ///< its name in messages, such as "server of n1"
  std::string line;
  std::string folder;  ///< its initial working directory, as programs see it; empty means the caller's working directory
  /// Environment variables to set in addition to the few that are inherited, such as PATH.
  std::vector<std::pair<std::string, std::string>> environment;
  bool inherits_all = false;  ///< also inherit the caller's other environment variables, except those that describe its terminal or session
  /// Makes fstat(2) report the output as a terminal, so glibc flushes each line. isatty(3) stays false, so logs keep their format.
  bool by_lines = false;
  std::function<void(std::string_view bytes)> output, errors;
  /// Called when the program has exited and all its output has been delivered. Not called if kill() ended the program.
  std::function<void(int wait_status)> ended;
  /// Called when a child process crashes with a signal such as SIGSEGV or SIGABRT. Signals sent by other processes do not count.
  std::function<void(int signal)> child_crashed = {};
  std::function<void(const DeadlySignal&)> signalled = {};  ///< reports fatal signals, in order with the program's output
  /// Called when a process exits after ask_to_end() has sent it SIGTERM. For the program's last process, `ended` is called instead.
  std::function<void(int wait_status)> part_ended = {};
  /// Lets traps (traps.hpp) pause the command's threads. Go programs then get a default GOMAXPROCS of at least 3, so that one paused thread
  /// does not block all other goroutines.
  bool has_traps = false;
  /// Replaces `line` and `folder` if the host has a Container. Such a command inherits no environment variables.
  ContainerCommand in_container = {};
};

/// A system call that failed because the simulator does not support something.
struct RefusedCall {
  std::string name, error;        ///< for example "io_uring_setup" and "ENOSYS"
  Nanos at = 0;                   ///< the time of the latest failure
  bool has_ended_thread = false;  ///< its thread then wrote to standard error and ended, as after an uncaught exception
  bool was_survived = false;      ///< the program has taken a new request after such a failure
};

/// Thrown when the run cannot start or continue. The message names the cause and says what to do.
class Error : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Thrown when a run would take too long. This does not necessarily mean that a program has a bug.
class LimitReached : public Error {
 public:
  using Error::Error;
};

/// Thrown when the programs are set up in a way that would make the verdict unreliable. A run in real time is no remedy.
class WrongSetup : public Error {
 public:
  using Error::Error;
};

/// The deterministic simulator: the same seed, files and function calls produce the same run. Use the object only from the thread that
/// created it. Callbacks run inside step(), between two system calls, and may call anything except step(). No simulated process outlives
/// this object or this process.
class Simulator : public Machines, public Snapshots {
 public:
  /// Throws Error if this machine or this build cannot trace programs.
  [[nodiscard]] static std::unique_ptr<Simulator> make(Options options);
  virtual ~Simulator() = default;

  [[nodiscard]] virtual Nanos now() const = 0;
  /// A deterministic measure of the CPU time used so far: the number of traced system calls. Starting a program counts as many calls.
  [[nodiscard]] virtual std::uint64_t work() const = 0;
  /// Inside an output callback, returns the time at which the program wrote the output, which may be before now(). Elsewhere returns now().
  [[nodiscard]] virtual Nanos time_of_output() const = 0;
  /// Schedules a callback. Callbacks for the same time run in the order in which they were scheduled.
  virtual void at(Nanos when, std::function<void()> then) = 0;
  /// Schedules a callback with an explicit priority. Among callbacks that are due at the same time, the lowest `rank` runs first, and
  /// callbacks from at() run last. Replaces any existing callback with the same time and rank.
  virtual void at_rank(Nanos when, std::uint32_t rank, std::function<void()> then) = 0;
  /// Advances the simulation: runs threads for a while, and then at most one callback. Returns false if nothing will ever happen again.
  /// Throws Error if a thread spins or hangs. One step may cover a lot of virtual time, so use at() to inspect the state at a specific
  /// time.
  virtual bool step() = 0;

  [[nodiscard]] virtual ProgramId start(Command command) = 0;
  /// Writes to the program's standard input, without a size limit. Returns false if the input no longer has a reader.
  virtual bool send(ProgramId program, std::string_view bytes) = 0;
  virtual void close_input(ProgramId program) = 0;
  /// Sends SIGTERM, or ContainerCommand::stop_signal (see stop_targets.hpp). The program then runs until its last process exits.
  virtual void ask_to_end(ProgramId program) = 0;
  /// Kills all the program's processes immediately. Its pending output is delivered first; no callback is called after this returns.
  virtual void kill(ProgramId program) = 0;

  [[nodiscard]] virtual Traps& traps() = 0;
  /// Pauses or resumes a host. While the host is paused, its threads do not run, but its clocks and its network continue.
  virtual void set_paused(HostId host, bool paused) = 0;
  /// Makes the host's clocks run faster or slower than virtual time. Call this before the host's first program starts.
  virtual void set_drift(HostId host, std::int64_t parts_per_million) = 0;
  /// Sets how far the host's wall clock is ahead of the true time. The host's monotonic clock is not affected.
  virtual void set_clock_offset(HostId host, Nanos offset) = 0;
  /// Resets the host's open connections to other hosts, at both ends.
  virtual void reset_connections(HostId host) = 0;
  /// Resets the connections between two hosts, at both ends. Datagrams that are queued between them are lost.
  virtual void reset_link(HostId one, HostId other) = 0;
  /// Calls Options::lets_in again for the queued packets, after all other callbacks that are due now.
  virtual void ask_again() = 0;

  /// Routes packets for this port to the host, even while nothing listens on the port. Has no effect if Options::host_names is set.
  virtual void assign_port(std::uint16_t port, HostId host) = 0;
  /// Whether a socket listens on the port, or a datagram socket is bound to it.
  [[nodiscard]] virtual bool listening(std::uint16_t port) const = 0;
  /// Returns a host's listening sockets: stream sockets first, and each kind sorted by port.
  [[nodiscard]] virtual std::vector<Listener> listeners(HostId host) const = 0;

  /// Returns warnings about program behaviour that is unsupported or not reproducible: one sentence for each kind, in order of appearance.
  [[nodiscard]] virtual std::vector<std::string> remarks() const = 0;
  /// How this run's inputs differ from Options::inputs, which an earlier run has recorded.
  struct ChangedInputs {
    std::string processor = {}, original_processor = {};  ///< empty if they are the same
    std::vector<std::string> others = {};                 ///< paths, images and commands
  };
  [[nodiscard]] virtual const ChangedInputs& changed_inputs() const = 0;
  /// Returns the unsupported system calls that may explain the program's failure. Call this while the program runs, or from Command::ended.
  [[nodiscard]] virtual std::vector<RefusedCall> refused_calls(ProgramId program) const = 0;
  /// Returns `text`, which is a program's output, with the paths that programs see replaced by real paths.
  [[nodiscard]] virtual std::string with_real_paths(std::string_view text) const = 0;
};

}  // namespace clio::tracer
