// The rules are those of signal(7).
#include "src/simulator/tracer/signals.hpp"

#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "src/simulator/tracer/invariant.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

constexpr int kFirstQueuedSignal = 32;  // the kernel's SIGRTMIN: of lower ones, at most one of a kind waits

bool is_ignored(const Process& process, int number) {
  const Address handler = process.actions[number].handler;
  const bool harmless = number == SIGCHLD || number == SIGURG || number == SIGWINCH || number == SIGCONT;
  return handler == Process::Action::kIgnore || (handler == Process::Action::kDefault && harmless);
}

bool stops(const Process& process, int number) {
  return (number == SIGTSTP || number == SIGTTIN || number == SIGTTOU) && process.actions[number].handler == Process::Action::kDefault;
}

void note_overrun(Process& process, const siginfo_t& taken) {
  const auto timer = taken.si_code == SI_TIMER ? process.timers.find(taken.si_timerid) : process.timers.end();
  if (timer != process.timers.end()) timer->second.overrun = taken.si_overrun;
}

void really_send(Thread& thread, const siginfo_t& signal) {
  invariant(thread.state == Thread::State::ready, "only the running thread is sent a real signal");
  note_overrun(thread.process, signal);
  thread.delivering = signal;
  syscall(SYS_tgkill, thread.process.real_id, thread.tracee.id(), signal.si_signo);
}

}  // namespace

siginfo_t signal_from(int sender, int number, int code) {
  siginfo_t signal;
  std::memset(&signal, 0, sizeof signal);
  signal.si_signo = number, signal.si_code = code, signal.si_pid = sender, signal.si_uid = getuid();
  return signal;
}

std::uint64_t enter_handler(Thread& thread, int signal) {
  Process::Action& action = thread.process.actions[signal];
  const std::uint64_t mask = std::exchange(thread.mask_of_wait, std::nullopt).value_or(thread.tracee.signal_mask());
  if (action.handler <= Process::Action::kIgnore) return mask;
  if ((action.flags & SA_RESETHAND) != 0) action.handler = Process::Action::kDefault;
  return mask | action.mask | ((action.flags & SA_NODEFER) == 0 ? bit_of_signal(signal) : 0);
}

void restore_sigtrap(Thread& thread, std::uint64_t mask, std::optional<int>& stop) {
  Tracee& tracee = thread.tracee;
  const bool was_blocked = (mask & bit_of_signal(SIGTRAP)) != 0;
  if (was_blocked) tracee.set_signal_mask(tracee.signal_mask() | bit_of_signal(SIGTRAP));
  const Process::Action& action = thread.process.actions[SIGTRAP];
  if (action.handler == Process::Action::kDefault || (action.handler != Process::Action::kIgnore && !was_blocked)) return;
  if (stop && WIFSTOPPED(*stop) && WSTOPSIG(*stop) == SIGSTOP) stop.reset();  // the watchdog will send another
  if (stop || !tracee.write(ClockPage::kScratch, &action, sizeof action)) return;
  const Tracee::State state = tracee.state();
  tracee.park(ClockPage::system_call());
  tracee.has_siblings = thread.process.threads.size() > 1;
  tracee.execute(SYS_rt_sigaction, {SIGTRAP, ClockPage::kScratch, 0, sizeof action.mask});
  tracee.restore(state);
  tracee.finish_call();  // so that it can be stepped again
  tracee.changed_registers() = state.registers;
}

void SignalSender::send(Process& process, const siginfo_t& signal, int thread) {
  const int number = signal.si_signo;
  if (process.status || number == 0) return;
  if (number == SIGKILL) return kernel_.processes().kill(process);
  if (number == SIGSTOP) return stop_or_continue(process, number);
  if (number == SIGCONT) stop_or_continue(process, number);
  const auto same = [&](const PendingSignal& other) {
    if (signal.si_code == SI_TIMER) return other.info.si_code == SI_TIMER && other.info.si_timerid == signal.si_timerid;
    return number < kFirstQueuedSignal && other.info.si_signo == number && (other.for_thread ? other.thread : 0) == thread;
  };
  if (const auto earlier = std::ranges::find_if(process.pending, same); earlier != process.pending.end()) {
    if (signal.si_code == SI_TIMER) ++earlier->info.si_overrun;
    return;
  }
  const auto place = std::ranges::find_if(process.pending, [&](const PendingSignal& other) { return other.info.si_signo > number; });
  choose_thread(process, *process.pending.insert(place, {signal, thread, thread != 0}));
  process.signals.wake();
}

/// Linux prefers the first thread, and Python relies on that.
void SignalSender::choose_thread(Process& process, PendingSignal& signal) {
  if (!signal.for_thread) signal.thread = 0;
  for (const std::unique_ptr<Thread>& thread : process.threads) {
    if (thread->state == Thread::State::parked || (signal.for_thread && thread->id != signal.thread)) continue;
    if (thread->call && thread->call->mask_ != 0) kernel_.scheduler().wake(*thread);  // it waits under another mask
    if ((thread->tracee.signal_mask() & bit_of_signal(signal.info.si_signo)) != 0) continue;
    signal.thread = thread->id;
    return kernel_.scheduler().wake(*thread);
  }
}

void SignalSender::stop_or_continue(Process& process, int number) {
  constexpr int kContinued = 0xffff;
  if (process.stopped == (number != SIGCONT)) return;
  process.stopped = number != SIGCONT;
  process.change = process.stopped ? W_STOPCODE(number) : kContinued;
  if (Process* const parent = process.parent) {
    parent->children.wake();
    if ((parent->actions[SIGCHLD].flags & SA_NOCLDSTOP) == 0) send(*parent, news_of_child(process, *process.change));
  }
  for (const std::unique_ptr<Thread>& thread : process.threads) kernel_.scheduler().reconsider(*thread);
}

std::optional<siginfo_t> SignalSender::next_handled(Thread& thread, std::uint64_t blocked) {
  Process& process = thread.process;
  for (auto signal = process.pending.begin(); signal != process.pending.end();) {
    const siginfo_t info = signal->info;
    const bool for_it = signal->thread == 0 || signal->thread == thread.id;
    if (!for_it || (blocked & bit_of_signal(info.si_signo)) != 0) {
      if (signal->thread == thread.id && !signal->for_thread) choose_thread(process, *signal);  // it has blocked the signal since
      ++signal;
      continue;
    }
    signal = process.pending.erase(signal);
    if (stops(process, info.si_signo))
      stop_or_continue(process, info.si_signo);
    else if (!is_ignored(process, info.si_signo))
      return info;
  }
  return std::nullopt;
}

void SignalSender::deliver(Thread& thread) {
  if (thread.process.pending.empty() || thread.delivering) return;
  if (const std::optional<siginfo_t> signal = next_handled(thread, thread.tracee.signal_mask())) really_send(thread, *signal);
}

bool SignalSender::interrupt(Call& call) {
  Thread& thread = call.thread();
  if (thread.process.pending.empty() || call.signals_ == Call::Signals::stay) return false;
  const std::uint64_t usual_mask = thread.tracee.signal_mask();
  std::uint64_t mask = usual_mask;
  if (call.mask_ != 0) (void)thread.tracee.read(call.mask_, &mask, sizeof mask);
  const std::optional<siginfo_t> signal = next_handled(thread, mask);
  if (!signal) return false;
  const bool restarts = call.signals_ == Call::Signals::restart && (thread.process.actions[signal->si_signo].flags & SA_RESTART) != 0;
  really_send(thread, *signal);
  // The handler must run under the call's mask, and the usual one must be back after it. The kernel does both for sigsuspend.
  if ((usual_mask & bit_of_signal(signal->si_signo)) != 0) {
    thread.tracee.execute_once(SYS_rt_sigsuspend, {call.mask_, sizeof mask});
    thread.mask_of_wait = mask;
  }
  if (call.progress > 0) {
    thread.tracee.set_result(static_cast<long>(call.progress));
  } else if (restarts) {
    thread.tracee.repeat_call(call.number());
  } else {
    thread.tracee.set_result(-EINTR);
    try {
      if (call.interrupted) call.interrupted();
    } catch (const Failure& failure) {
      thread.tracee.set_result(-failure.error);
    }
  }
  return true;
}

std::optional<siginfo_t> SignalSender::take(Thread& thread, std::uint64_t set) {
  std::vector<PendingSignal>& pending = thread.process.pending;
  const auto found = std::ranges::find_if(pending, [&](const PendingSignal& signal) {
    return (set & bit_of_signal(signal.info.si_signo)) != 0 && (!signal.for_thread || signal.thread == thread.id);
  });
  if (found == pending.end()) return std::nullopt;
  const siginfo_t signal = found->info;
  pending.erase(found);
  note_overrun(thread.process, signal);
  return signal;
}

std::uint64_t SignalSender::waiting(const Process& process, int thread) {
  std::uint64_t set = 0;
  for (const PendingSignal& signal : process.pending) {
    if (thread == 0 || !signal.for_thread || signal.thread == thread) set |= bit_of_signal(signal.info.si_signo);
  }
  return set;
}

}  // namespace clio::tracer
