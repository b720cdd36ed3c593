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
#include "src/simulator/tracer/refusals.hpp"
#include "src/simulator/tracer/retries.hpp"
#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

// Programs, processes and threads as the simulator keeps them. An `id` is what programs see; real ones never reach them.

/// A Command that runs.
struct Program {
  struct Output {
    bool errors = false;
    std::string bytes = {};
    std::optional<DeadlySignal> signal = {};  ///< in place of bytes
    Nanos at = 0;
  };

  ProgramId id = 0;
  Command command;
  pid_t group = 0;  ///< the real id of its first process, and of the real process group of all
  std::unique_ptr<InputPipe> input;
  std::deque<Output> undelivered;
  Refusals refusals = {};
  std::uint64_t deadly_signals = 0;
  std::vector<int> asked_to_end = {};  ///< the processes that got the SIGTERM of a clean stop
  int stop_status = 0;                 ///< of the last of them that has ended, or of the first that has failed
};

struct FutexWait {
  Address address = 0;
  std::uint32_t bits = ~0U;
  bool shared = false;  ///< the word may lie in memory that other processes map
  Nanos since = 0, timeout = kNever;
  bool woken = false;
};

struct Thread {
  enum class State : std::uint8_t {
    ready,    ///< also while it runs
    waiting,  ///< for what its call watches, or for its timer
    held,     ///< by a trap; neither signals nor timers wake it
    parked,   ///< a first thread that has ended before the others: it really ends with the last of them
    ended
  };

  Thread(Process& owner, const Tracee& real, int number, Agenda& agenda) : process(owner), tracee(real), id(number), timer(agenda) {}

  Process& process;
  Tracee tracee;
  int id;
  State state = State::waiting;
  std::optional<Call> call;  ///< the one at which it stands
  Timer timer;
  std::optional<FutexWait> futex;
  Address cleared_at_exit = 0;                ///< set_tid_address(2)
  std::optional<siginfo_t> delivering;        ///< really sent, and about to stop the thread
  std::optional<std::uint64_t> mask_of_wait;  ///< of a call such as sigsuspend(2) that this signal has ended
  long last_call = -1;
  Idleness idleness;
  Retries retries;
  Address robust_list = 0;  ///< set_robust_list(2)
};

struct PendingSignal {
  siginfo_t info;
  int thread = 0;           ///< who is to take it; 0: whoever unblocks it first
  bool for_thread = false;  ///< no other thread may take it
};

/// A timer that sends a signal.
struct SignalTimer {
  explicit SignalTimer(Agenda& agenda) : timer(agenda) {}
  Timer timer;
  clockid_t clock = CLOCK_MONOTONIC;
  siginfo_t signal{};  ///< number 0: none is sent
  int thread = 0;
  int overrun = 0;  ///< of its last signal that was taken
  Nanos due = kNever, interval = 0;
};

/// A deadly signal that a thread has taken.
struct TakenSignal {
  DeadlySignal signal;
  int thread = 0;
  Address address = 0;  ///< of the instruction that it has interrupted
  Address caller = 0;   ///< the return address, if the thread has called a null pointer
};

struct AioContext;
struct FoundSites;

/// The code of a file in a process.
struct MappedSites {
  const FoundSites* sites = nullptr;
  Address begin = 0, end = 0;
  Address shift = 0;  ///< added to the address of a site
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
  static constexpr int kAlarm = -1;  ///< in `timers`: that of alarm(2) and setitimer(2)

  Process(std::shared_ptr<Program> of, Host& on) : program(std::move(of)), host(on) {}

  std::shared_ptr<Program> program;
  Host& host;
  pid_t real_id = 0;
  int id = 0, group = 0, session = 0;
  Process* parent = nullptr;  ///< null for a program's first process, and for an orphan that nobody has adopted
  std::vector<std::unique_ptr<Thread>> threads;
  std::shared_ptr<Descriptors> descriptors = std::make_shared<Descriptors>();

  std::array<Action, kSignalMax + 1> actions{};
  std::vector<PendingSignal> pending;
  std::vector<TakenSignal> deadly_signals;  ///< the last few, the oldest first
  std::map<int, SignalTimer> timers;
  int exit_signal = SIGCHLD, parent_death_signal = 0;
  WaitList signals, children;  ///< woken when a signal comes; when a child ends, or gives its memory back

  std::map<Address, std::shared_ptr<AioContext>> aio_contexts;
  std::vector<MappedSites> mapped_sites;
  std::shared_ptr<Breakpoints> breakpoints = std::make_shared<Breakpoints>();  ///< shared like its memory
  std::optional<Traps::Id> planted_until;                                      ///< it has the breakpoints of the traps up to this one
  Nanos started = 0;                                                           ///< on its host's monotonic clock
  Nanos cpu_time = 0;                                                          ///< what its calls and its reads of the clock have taken

  bool adopts_orphans = false;  ///< PR_SET_CHILD_SUBREAPER
  bool fresh = false;           ///< it has made no call since execve(2)
  bool borrows_memory = false;  ///< after vfork(2)
  bool blocks_in_io = false;    ///< a thread has waited in a call such as read(2)
  bool stopped = false;
  std::optional<int> change;  ///< the wait status of a stop or a continuation that nobody has waited for
  std::optional<int> status;  ///< of a process that has ended and that nobody has waited for
};

}  // namespace clio::tracer
