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

#include "src/simulator/tracer/deadly_signal.hpp"
#include "src/simulator/tracer/machines.hpp"
#include "src/simulator/tracer/snapshots.hpp"
#include "src/simulator/tracer/traps.hpp"

namespace clio::tracer {

// Runs unmodified programs in virtual time, one thread at a time (docs/simulator.md). This header and those that it includes are all
// that users of the library see.

using Nanos = std::int64_t;
inline constexpr Nanos kMicrosecond = 1'000, kMillisecond = 1'000'000, kSecond = 1'000'000'000;

using ProgramId = std::uint32_t;

/// Where programs see Options::data_folder. A host's folder in it has its name from Options::host_names, or else "n<host>".
inline constexpr std::string_view kDataFolder = "/clio/data";

/// The IPv4 address of a host in a run with Options::host_names: "10.0.0.1" for host 0.
[[nodiscard]] std::string address_of(HostId host);

/// What travels from one host to another.
struct Packet {
  enum class Kind : std::uint8_t { connect, accept, data, close, reset, datagram };
  Kind kind = Kind::data;
  HostId from = 0, to = 0;
  std::uint16_t from_port = 0, to_port = 0;
  std::string_view bytes;
};

/// What the network does with a packet. A connection sends a lost packet again, and delivers its packets once and in order.
struct Fate {
  bool lost = false;
  Nanos delay = 100 * kMicrosecond;
  Nanos second_delay = 0;       ///< of a datagram's duplicate; 0: none
  std::size_t split_at = 0;     ///< if a connection's data has more bytes than this, the rest is a packet of its own; 0: never
  std::uint64_t number = 0;     ///< the caller's name for the packet, for Options::arrived
  bool may_come_again = false;  ///< of a datagram: see Machines::repeat_old_datagrams()
};

/// A packet that has reached another host.
struct Arrival {
  Packet::Kind kind = Packet::Kind::data;
  HostId from = 0, to = 0;
  std::uint16_t from_port = 0, to_port = 0;
  std::size_t bytes = 0;
  Nanos at = 0;
};

/// What a run has read outside its data folder, by the paths that programs see.
struct Inputs {
  using Listing = std::map<std::string, unsigned char>;  ///< names, with their types as in readdir(3)
  std::map<std::string, Listing> folders;
  std::map<std::string, std::string> files;      ///< with a fingerprint, which is empty for one that was missing
  std::map<std::string, std::string> variables;  ///< those that every program inherits, in quotes; they hold no secrets
  std::string processor = {};                    ///< as uname(2) has it
};

struct Options {
  std::uint64_t seed = 1;
  std::string data_folder;               ///< an absolute path; it must exist
  Nanos date = 1'700'000'000 * kSecond;  ///< the wall clock when the run begins; before 2050
  std::size_t cores = 1;                 ///< how many each host reports, at most 64. Threads still run one at a time
  bool has_old_timing = false;           ///< as in version 0.6: all reads of the clock take equally long, and locks never yield
  /// Asked whenever a packet leaves for another host, also when it is sent again. Neither callback may read a real clock, start a
  /// thread or process, or call the simulator, except now() and at().
  std::function<Fate(const Packet&)> fate;
  std::function<void(const Packet&, const Fate&)> arrived;
  std::function<void(const Packet&)> stays = {};  ///< likewise told of data that a host sends to itself
  bool tracks_syncs = false;                      ///< needed by all faults of disks
  Nanos sync_time = 100 * kMicrosecond;
  /// Told when a sync begins, with the same limits. It says how long the sync takes, instead of `sync_time`.
  std::function<Nanos(HostId)> syncs = {};
  /// Names that listings of the working folder leave out, so that the caller's own output does not change the next run.
  std::function<bool(std::string_view name)> unlisted;
  std::chrono::milliseconds spin_limit{10'000};  ///< the CPU time that a thread may use without waiting or any input or output
  std::function<bool()> interrupted;             ///< once it says so, a step() that takes long throws Error
  /// Borrowed; may be null. The run fills it, unless it `replays`: then folders are listed as they were, and remarks name changed files.
  Inputs* inputs = nullptr;
  bool replays = false;
  std::string call_log;  ///< a file for every traced call and its answer; empty: none
  /// The names of hosts 0, 1, ..., which must be distinct labels of DNS. Later hosts are called "client-<host>". Each host then has its own
  /// address, ports and /tmp. Without names, all hosts are called "localhost" and share the ports of one loopback interface.
  std::vector<std::string> host_names = {};
  /// Asked before a packet is delivered, with the same limits as `fate`. If it gives nothing, the packet waits for ask_again(), and so does
  /// the rest of its connection. Else it gives the pause between packets that have waited. Empty: none waits.
  std::function<std::optional<Nanos>(const Arrival&)> lets_in = {};
  std::function<void(const Arrival&)> taken = {};  ///< likewise told of data that a socket has got from another host
};

/// A command for /bin/sh. Its standard streams are pipes to the caller. When its first process ends, all that it started are killed.
struct Command {
  HostId host = 0;
  std::string name;  ///< for messages: "server of n1"
  std::string line;
  std::string folder;  ///< where it starts, as programs see it; empty: the caller's working folder
  /// On top of the few variables that are passed on, such as PATH.
  std::vector<std::pair<std::string, std::string>> environment;
  bool inherits_all = false;  ///< also the caller's other variables are passed on, unless they describe its terminal or session
  /// fstat(2) takes its output for a terminal, so glibc flushes each line. isatty(3) does not, so logs keep their form.
  bool by_lines = false;
  std::function<void(std::string_view bytes)> output, errors;
  std::function<void(int wait_status)> ended;  ///< after its last output; never after kill()
  /// Another process than its first has died of a signal such as SIGSEGV or SIGABRT, which no other process has sent.
  std::function<void(int signal)> child_crashed = {};
  std::function<void(const DeadlySignal&)> signalled = {};  ///< in order with its output
  /// After ask_to_end(): a process that got the signal has ended, and others still run.
  std::function<void(int wait_status)> part_ended = {};
  /// Traps can hold its threads. Go then gets at least three processors, unless GOMAXPROCS is set, because a held thread keeps its own.
  bool has_traps = false;
};

/// A system call that has failed because the simulator lacks something.
struct RefusedCall {
  std::string name, error;  ///< "io_uring_setup" and "ENOSYS"
  Nanos at = 0;             ///< of the last time
};

/// The run cannot begin or cannot go on. The message names the cause and says what to do.
class Error : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// The run would take too long. That need not be the fault of a program.
class LimitReached : public Error {
 public:
  using Error::Error;
};

/// The same seed, files and calls give the same run. Use it from the thread that made it. Callbacks run inside step(), between two system
/// calls, and may call everything but step(). No process outlives this object or this process.
class Simulator : public Machines, public Snapshots {
 public:
  /// Throws Error where this machine or this build cannot trace programs.
  [[nodiscard]] static std::unique_ptr<Simulator> make(Options options);
  virtual ~Simulator() = default;

  [[nodiscard]] virtual Nanos now() const = 0;
  /// Output is handed over after its thread's turn. While that happens, this is when it was written, and otherwise now().
  [[nodiscard]] virtual Nanos time_of_output() const = 0;
  /// Calls for the same time run in the order in which they were made.
  virtual void at(Nanos when, std::function<void()> then) = 0;
  /// These run before the other calls for the same time, the lowest rank first. So it does not matter when they are made. A call replaces
  /// one with the same time and rank.
  virtual void at_rank(Nanos when, std::uint32_t rank, std::function<void()> then) = 0;
  /// Runs threads for a while, and at most one callback that is due. False if nothing will ever happen again. Throws Error if a thread
  /// spins or hangs. Much virtual time may pass in one step, so use at() to look at the state at a certain time.
  virtual bool step() = 0;

  [[nodiscard]] virtual ProgramId start(Command command) = 0;
  /// Writes to its standard input, without limit. False if nobody can read it any more.
  virtual bool send(ProgramId program, std::string_view bytes) = 0;
  virtual void close_input(ProgramId program) = 0;
  /// Sends SIGTERM as stop_targets.hpp says. From now on the program lasts as long as any of its processes.
  virtual void ask_to_end(ProgramId program) = 0;
  /// Ends all its processes at once. What it has written is delivered first; no callback comes after this returns.
  virtual void kill(ProgramId program) = 0;

  [[nodiscard]] virtual Traps& traps() = 0;
  /// The threads of a paused host stand still. Its clocks and its network go on.
  virtual void set_paused(HostId host, bool paused) = 0;
  /// Call it before the host's first program starts.
  virtual void set_drift(HostId host, std::int64_t parts_per_million) = 0;
  /// Sets how far the host's wall clock is ahead. Its monotonic clock never jumps.
  virtual void set_clock_offset(HostId host, Nanos offset) = 0;
  /// Resets the host's open connections to other hosts, at both ends.
  virtual void reset_connections(HostId host) = 0;
  /// The same between two hosts. Datagrams that wait between them are lost.
  virtual void reset_link(HostId one, HostId other) = 0;
  /// Asks Options::lets_in again about the packets that wait, after all other calls that are due now.
  virtual void ask_again() = 0;

  /// Says whose port this is, also while nothing listens there. It has no effect in a run with Options::host_names.
  virtual void assign_port(std::uint16_t port, HostId host) = 0;
  /// Whether a socket listens on the port, or a datagram socket is bound to it.
  [[nodiscard]] virtual bool listening(std::uint16_t port) const = 0;
  /// Those of one host: stream sockets first, and each kind by port.
  [[nodiscard]] virtual std::vector<Listener> listeners(HostId host) const = 0;

  /// What programs asked for that the simulator refused or cannot repeat: one sentence for each kind, in order of appearance.
  [[nodiscard]] virtual std::vector<std::string> remarks() const = 0;
  /// The refusals that the program may not have got over. Call it while the program runs, or in its Command::ended.
  [[nodiscard]] virtual std::vector<RefusedCall> refused_calls(ProgramId program) const = 0;
  /// A program's text with real paths in place of those that programs see.
  [[nodiscard]] virtual std::string with_real_paths(std::string_view text) const = 0;
};

}  // namespace clio::tracer
