#pragma once

#include <array>
#include <csignal>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/calls/pipes.hpp"
#include "src/simulator/tracer/idleness.hpp"
#include "src/simulator/tracer/image/credentials.hpp"
#include "src/simulator/tracer/refusals.hpp"
#include "src/simulator/tracer/retries.hpp"
#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

// The simulator's records of programs, processes and threads. A field named `id` is the simulated id that programs see. Programs never see
// real process or thread ids.

/// A running Command.
struct Program {
  struct Output {
    bool errors = false;
    std::string bytes = {};
    std::optional<DeadlySignal> signal = {};  ///< if set, this entry reports a signal instead of bytes
    Nanos at = 0;
  };

  ProgramId id = 0;
  Command command;
  pid_t group = 0;  ///< the real id of its first process, which is also the real process group of all its processes
  std::unique_ptr<InputPipe> input;
  std::deque<Output> undelivered;
  Refusals refusals = {};
  std::uint64_t deadly_signals = 0;
  std::vector<int> asked_to_end = {};  ///< the processes that were sent SIGTERM for a graceful shutdown
  /// The wait status to report after a graceful shutdown. It is the status of the first process in `asked_to_end` to fail. If none of them
  /// failed, it is the status of the last one to exit.
  int stop_status = 0;
};

struct FutexWait {
  Address address = 0;
  std::uint32_t bits = ~0U;
  bool shared = false;  ///< the futex word may lie in memory that other processes map
  Nanos since = 0, timeout = kNever;
  bool woken = false;
};

struct Thread {
  enum class State : std::uint8_t {
    ready,    ///< runnable or running
    waiting,  ///< blocked in a system call, until an event or a timeout wakes it
    held,     ///< paused at a breakpoint (traps.hpp); neither signals nor timers wake it
    parked,   ///< a main thread that has exited before the other threads; the real thread is kept alive until they exit too
    ended
  };

  Thread(Process& owner, const Tracee& real, int number, Agenda& agenda) : process(owner), tracee(real), id(number), timer(agenda) {}

  Process& process;
  Tracee tracee;
  int id;
  State state = State::waiting;
  std::optional<Call> call;  ///< the system call at which the thread is stopped
  Timer timer;
  std::optional<FutexWait> futex;
  Address cleared_at_exit = 0;          ///< from set_tid_address(2): a futex word that is zeroed and woken when the thread exits
  std::optional<siginfo_t> delivering;  ///< a signal in transit: the tracer has sent it, but the thread has not yet received it
  /// Set if the signal in `delivering` has interrupted a call such as sigsuspend(2). The value is that call's temporary signal mask.
  std::optional<std::uint64_t> mask_of_wait;
  long last_call = -1;
  Idleness idleness;
  Retries retries;
  Address robust_list = 0;  ///< from set_robust_list(2): the address of the list of robust mutexes that the thread holds
};

struct PendingSignal {
  siginfo_t info;
  int thread = 0;           ///< the thread that will receive the signal; if 0, whichever thread first unblocks it
  bool for_thread = false;  ///< no other thread may receive it
};

/// A timer that sends a signal.
struct SignalTimer {
  explicit SignalTimer(Agenda& agenda) : timer(agenda) {}
  Timer timer;
  clockid_t clock = CLOCK_MONOTONIC;
  siginfo_t signal{};  ///< no signal is sent if the signal number is 0
  int thread = 0;
  int overrun = 0;  ///< the overrun count of the last signal that was delivered
  Nanos due = kNever, interval = 0;
};

/// A fatal signal that a thread has received.
struct TakenSignal {
  DeadlySignal signal;
  int thread = 0;
  Address address = 0;  ///< the address of the interrupted instruction
  Address caller = 0;   ///< the return address, if the thread crashed by calling a null function pointer
};

struct AioContext;
struct FoundSites;

/// A program or library that is mapped into a process. Its `sites` are the instructions at which a thread can be paused (traps.hpp).
struct MappedSites {
  const FoundSites* sites = nullptr;
  Address begin = 0, end = 0;
  Address shift = 0;  ///< add this to a site's address in the file to get its address in the process
};

struct Process : std::enable_shared_from_this<Process> {
  /// The kernel's struct sigaction.
  struct Action {
    static constexpr Address kDefault = 0, kIgnore = 1;
    Address handler = kDefault;
    std::uint64_t flags = 0;
    Address restorer = 0;
    std::uint64_t mask = 0;
  };
  static constexpr int kSignalMax = 64;
  static constexpr int kAlarm = -1;  ///< the key in `timers` for the timer of alarm(2) and setitimer(2)

  Process(std::shared_ptr<Program> of, Host& on) : program(std::move(of)), host(on) {}

  std::shared_ptr<Program> program;
  Host& host;
  pid_t real_id = 0;
  int id = 0, group = 0, session = 0;
  Process* parent = nullptr;  ///< null for a program's first process, and for an orphan that nobody has adopted
  std::vector<std::unique_ptr<Thread>> threads;
  std::shared_ptr<Descriptors> descriptors = std::make_shared<Descriptors>();
  std::optional<Credentials> credentials;  ///< set if its host has an image

  std::array<Action, kSignalMax + 1> actions{};
  std::vector<PendingSignal> pending;
  std::vector<TakenSignal> deadly_signals;  ///< the last few potentially fatal signals, oldest first
  std::map<int, SignalTimer> timers;
  int exit_signal = SIGCHLD, parent_death_signal = 0;
  /// `signals` is woken when a signal arrives; `children` is woken when a child exits, or calls execve(2) after vfork(2).
  WaitList signals, children;

  std::map<Address, std::shared_ptr<AioContext>> aio_contexts;
  std::vector<MappedSites> mapped_sites;
  std::shared_ptr<Breakpoints> breakpoints = std::make_shared<Breakpoints>();  ///< shared by processes that share memory
  std::optional<Traps::Id> planted_until;  ///< the id of the newest trap whose breakpoint has been inserted in this process
  Nanos started = 0;                       ///< the start time on its host's monotonic clock
  Nanos cpu_time = 0;                      ///< the virtual time taken by its system calls and clock reads

  bool adopts_orphans = false;  ///< PR_SET_CHILD_SUBREAPER
  bool fresh = false;           ///< it has made no system call since execve(2)
  bool borrows_memory = false;  ///< it uses its parent's memory after vfork(2)
  bool blocks_in_io = false;    ///< true if any of its threads has blocked in a call such as read(2) since the last execve(2)
  bool traces_reads = false;    ///< see WrittenFile::watch_reads()
  bool stopped = false;
  std::optional<int> change;  ///< the wait status that reports a stop or a SIGCONT, until the parent collects it
  std::optional<int> status;  ///< the wait status after the process has exited, until the parent collects it
};

}  // namespace clio::tracer
