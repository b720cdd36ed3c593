// Computing takes no virtual time; a system call takes a microsecond. So a thread that polls without ever waiting would make a run crawl,
// and is made to rest for longer and longer.
#include "src/tracer/scheduler.hpp"

#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <cinttypes>

#include "src/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

constexpr std::uint64_t kCallsOfTurnMax = 64;
constexpr Nanos kCallTakes = kMicrosecond;
constexpr int kIdlenessOfPoll = 256;                                   // any other call counts 1
constexpr int kIdlenessAllowed = 32 * kIdlenessOfPoll;                 // without a rest
constexpr int kIdlenessMax = kIdlenessAllowed + 44 * kIdlenessOfPoll;  // with rests of 2 ms

/// Whether the call only found that there is nothing to do yet.
bool is_empty_poll(long number, long result) {
  switch (number) {
    case SYS_poll:
    case SYS_ppoll:
    case SYS_select:
    case SYS_pselect6:
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
    case SYS_epoll_pwait2:
    case SYS_wait4:
    case SYS_waitid:
    case SYS_sched_yield:
    case SYS_clock_gettime:
    case SYS_gettimeofday: return result == 0;
    case SYS_time: return true;
    default: return result == -EAGAIN || result == -ETIMEDOUT;
  }
}

/// How long the thread rests now; mostly not at all.
Nanos rest_after(Thread& thread, int idleness) {
  const int before = std::exchange(thread.idleness, thread.idleness + idleness);
  if (thread.idleness <= kIdlenessAllowed || before / kIdlenessOfPoll == thread.idleness / kIdlenessOfPoll) return 0;
  thread.idleness = std::min(thread.idleness, kIdlenessMax);
  return kMicrosecond << ((thread.idleness - kIdlenessAllowed) / kIdlenessOfPoll / 4);
}

/// The length of the instruction rdtsc or rdtscp at which the thread stands; 0 for any other.
std::uint64_t counter_read_at(const Tracee& tracee) {
  unsigned char code[3] = {};
  if (!tracee.read(tracee.registers().rip, code, sizeof code) || code[0] != 0x0f) return 0;
  return code[1] == 0x31 ? 2 : code[1] == 0x01 && code[2] == 0xf9 ? 3 : 0;
}

std::string stuck_message(const Thread& thread, Watchdog::Finding finding, std::chrono::milliseconds spin_limit) {
  const std::string who = "a thread of the " + thread.process.program->command.name;
  const std::string call = thread.last_call < 0 ? "its start" : name_of_call(thread.last_call);
  if (finding == Watchdog::Finding::hangs)
    return who + " waits in the real kernel, in or after " + call + "; the simulator cannot end that wait";
  return who + " has used " + std::to_string(spin_limit.count()) + " ms of CPU time since " + call +
         ", without a system call that lets others run. If it waits in a loop, let it sleep or yield there, or turn off busy polling " +
         "(such as Redis's io-threads). If it only computes, raise CLIO_SPIN_LIMIT, as in CLIO_SPIN_LIMIT=60s";
}

}  // namespace

Scheduler::Scheduler(Kernel& kernel, const Options& options)
    : kernel_(kernel),
      random_(options.seed),
      log_(options.call_log.empty() ? nullptr : std::fopen(options.call_log.c_str(), "we"), std::fclose) {
  if (!options.call_log.empty() && !log_) throw Error(options.call_log + ": " + std::strerror(errno));
}

void Scheduler::wake(Thread& thread) {
  if (thread.state != Thread::State::waiting) return;
  thread.state = Thread::State::ready;
  reconsider(thread);
}

void Scheduler::reconsider(Thread& thread) {
  const bool runnable = thread.state == Thread::State::ready && !thread.process.stopped && !thread.process.host.paused;
  const auto listed = std::find(runnable_.begin(), runnable_.end(), &thread);
  if (runnable && listed == runnable_.end()) runnable_.push_back(&thread);
  if (!runnable && listed != runnable_.end()) runnable_.erase(listed);
}

void Scheduler::suspend(Thread& thread, Nanos until) {
  thread.state = Thread::State::waiting;
  reconsider(thread);
  thread.timer.set(until, [this, &thread] { wake(thread); });
}

void Scheduler::run_turn() {
  Thread& thread = *runnable_[random_() % runnable_.size()];
  thread.timer.cancel();
  try {
    for (std::uint64_t calls = 1 + random_() % kCallsOfTurnMax; calls > 0 && thread.state == Thread::State::ready; --calls) {
      thread.tracee.has_siblings = thread.process.threads.size() > 1;
      if (thread.call && !finish_call(thread)) return;
      kernel_.signals().deliver(thread);
      if (thread.process.stopped) return;
      run_to_next_call(thread);
    }
  } catch (const Tracee::Died& died) {
    kernel_.processes().died(thread, died.status);
  } catch (const Tracee::Stuck&) {
    throw Error(stuck_message(thread, kernel_.watchdog().finding(), kernel_.options().spin_limit));
  }
}

/// Says whether the thread may run on now.
bool Scheduler::finish_call(Thread& thread) {
  Call& call = *thread.call;
  Outcome outcome = handle(call);
  log(call, outcome);
  if (thread.state != Thread::State::ready) return false;  // it has ended
  if (outcome.kind == Outcome::Kind::waits && !kernel_.signals().interrupt(call)) {
    if (call.number() != SYS_sched_yield) thread.idleness = 0;
    if (call.signals_ == Call::Signals::restart && call.number() != SYS_futex) thread.process.blocks_in_io = true;
    call.has_waited_ = true;
    suspend(thread, call.deadline_.value_or(kNever));
    return false;
  }
  const bool answered = outcome.kind == Outcome::Kind::answered;
  if (answered) thread.tracee.set_result(outcome.value);
  const bool changes_mask = call.number() == SYS_rt_sigprocmask || call.number() == SYS_rt_sigreturn;
  if (outcome.kind == Outcome::Kind::passed && changes_mask && !thread.process.pending.empty()) thread.tracee.finish_call();
  const Nanos rest = answered ? rest_after(thread, is_empty_poll(call.number(), outcome.value) ? kIdlenessOfPoll : 1) : 0;
  thread.call.reset();
  thread.futex.reset();
  if (rest > 0 && !thread.delivering) suspend(thread, kernel_.agenda().now() + rest);
  return thread.state == Thread::State::ready;
}

Outcome Scheduler::handle(Call& call) {
  if (std::exchange(call.process().fresh, false)) {
    kernel_.clock_page().map(call.thread().tracee);
    call.thread().tracee.repeat_call(call.number());
    return pass();
  }
  call.watcher_.reset();
  call.scratch_used_ = 0;
  const std::vector<CallTable::Row>& rows = kernel_.calls().rows();
  const auto number = static_cast<std::size_t>(call.number());
  if (number >= rows.size() || !rows[number].handler)
    return call.refuse(ENOSYS, "makes the system call " + name_of_call(call.number()) + ", which the simulator does not have");
  try {
    return rows[number].handler(call);
  } catch (const Failure& failure) {
    return fail(failure.error);
  }
}

void Scheduler::run_to_next_call(Thread& thread) {
  Agenda& agenda = kernel_.agenda();
  const Host& host = thread.process.host;
  for (int signal = 0;;) {
    kernel_.clock_page().show(host, agenda.now());
    const int status = thread.tracee.run(signal);
    agenda.advance(host.after(kernel_.clock_page().passed(), agenda.now()) - agenda.now());
    if (!WIFSTOPPED(status)) return kernel_.processes().died(thread, status);
    if (status >> 16 == PTRACE_EVENT_SECCOMP) {
      agenda.advance(kCallTakes);
      thread.last_call = thread.call.emplace(kernel_, thread).number();
      return;
    }
    signal = WSTOPSIG(status);
    if (!goes_on_after_signal(thread, signal)) return;
  }
}

/// The thread has stopped at a real signal. It gets those that the simulator has sent and those of its own faults; `signal` is set to 0
/// for any other.
bool Scheduler::goes_on_after_signal(Thread& thread, int& signal) {
  const siginfo_t info = thread.tracee.stopping_signal();
  if (thread.delivering && thread.delivering->si_signo == signal && info.si_code == SI_TKILL) {
    thread.tracee.set_stopping_signal(*std::exchange(thread.delivering, std::nullopt));
    return true;
  }
  const bool fault =
      info.si_code > 0 && (signal == SIGSEGV || signal == SIGBUS || signal == SIGFPE || signal == SIGILL || signal == SIGTRAP);
  if (!fault) signal = 0;
  const std::uint64_t length = signal == SIGSEGV && info.si_code == SI_KERNEL ? counter_read_at(thread.tracee) : 0;
  if (length == 0) return true;
  kernel_.agenda().advance(kCallTakes);
  const auto ticks = static_cast<std::uint64_t>(thread.process.host.reading(CLOCK_MONOTONIC, kernel_.agenda().now()));
  user_regs_struct& registers = thread.tracee.changed_registers();
  registers.rax = ticks & 0xffffffffU, registers.rdx = ticks >> 32, registers.rip += length;
  if (length == 3) registers.rcx = 0;  // the core
  if (const Nanos rest = rest_after(thread, 1); rest > 0) suspend(thread, kernel_.agenda().now() + rest);
  return false;
}

void Scheduler::log(const Call& call, Outcome outcome) const {
  if (!log_) return;
  const std::string result = outcome.kind == Outcome::Kind::answered ? std::to_string(outcome.value)
                             : outcome.kind == Outcome::Kind::passed ? "passed"
                                                                     : "waits";
  std::fprintf(log_.get(), "%" PRId64 " %s %d %s(%" PRIx64 ", %" PRIx64 ", %" PRIx64 ") = %s\n", call.now(),
               call.process().program->command.name.c_str(), call.thread().id, name_of_call(call.number()).c_str(), call.argument(0),
               call.argument(1), call.argument(2), result.c_str());
}

}  // namespace clio::tracer
