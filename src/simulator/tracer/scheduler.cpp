// Tested by tests/simulator/tracer/scheduler_test.cpp and spin_test.cpp.
#include "src/simulator/tracer/scheduler.hpp"

#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <fstream>

#include "src/simulator/tracer/call_log.hpp"
#include "src/simulator/tracer/calls/futex.hpp"
#include "src/simulator/tracer/crash_stack.hpp"
#include "src/simulator/tracer/crashes.hpp"
#include "src/simulator/tracer/invariant.hpp"
#include "src/simulator/tracer/kernel.hpp"
#include "src/simulator/tracer/processor/processor.hpp"

namespace clio::tracer {
namespace {

constexpr std::uint64_t kCallsOfTurnMax = 64;
constexpr std::uint64_t kWorkOfNewProgram = 200;
constexpr Nanos kCallTakes = kMicrosecond;
constexpr std::size_t kStepsForEachNudge = 16;  // probes get longer and rarer, and cost a thread that only computes some percent

bool reads_end_of_socket(const Call& call, Outcome outcome) {
  constexpr long kReads[] = {SYS_read, SYS_readv, SYS_recvfrom, SYS_recvmsg};
  if (outcome.kind != Outcome::Kind::answered || outcome.value != 0 || std::ranges::count(kReads, call.number()) == 0) return false;
  const std::shared_ptr<Description> file = call.description(call.integer(0));
  return file && file->type() == S_IFSOCK;
}

bool reads_counter(const Tracee& tracee) {
  processor::Registers unused = tracee.registers();
  return processor::read_counter(tracee.instruction(), unused, 0);
}

std::string thread_in_words(const Thread& thread) {
  std::string name;
  std::getline(std::ifstream("/proc/" + std::to_string(thread.tracee.id()) + "/comm"), name);
  return (name.empty() ? "a thread" : "the thread \"" + name + "\"") + " of the " + thread.process.program->command.name;
}

/// ", at flush (log.c:12), called from main (store.c:80)". Empty if the stack cannot be read.
std::string stack_in_words(const Thread& thread) {
  constexpr std::size_t kFramesMax = 8;
  const auto frames = frames_below(thread.tracee.id(), thread.tracee.program_counter(), 0);
  std::string text;
  for (std::size_t i = 0; frames && i < std::min(frames->size(), kFramesMax); ++i) {
    const auto& [function, place, has_indexed_line] = (*frames)[i];
    text.append(i == 0 ? ", at " : ", called from ").append(function.empty() ? place : std::string(function).append(" (") + place + ")");
  }
  return text;
}

std::string last_call_of(const Thread& thread) { return name_of_call(thread.last_call < 0 ? SYS_execve : thread.last_call); }

/// Whether the thread takes a signal at which it has stopped. It gets those that the simulator has sent and those of its own faults.
bool takes_signal(Thread& thread, const siginfo_t& info) {
  const int signal = info.si_signo;
  if (thread.delivering && thread.delivering->si_signo == signal && info.si_code == SI_TKILL) {
    thread.tracee.set_stopping_signal(*std::exchange(thread.delivering, std::nullopt));
    return true;
  }
  if (signal == SIGXFSZ && info.si_code == SI_USER) {  // of its own write
    thread.tracee.set_stopping_signal(signal_from(thread.process.id, signal, SI_USER));
    return true;
  }
  return info.si_code > 0 && (signal == SIGSEGV || signal == SIGBUS || signal == SIGFPE || signal == SIGILL || signal == SIGTRAP);
}

bool changes_mask(long call) { return call == SYS_rt_sigprocmask || call == SYS_rt_sigreturn; }

Probed probe(Thread& thread, std::size_t steps) {
  const std::uint64_t mask = thread.tracee.signal_mask();
  Probed probed = probe_for_spin(thread.tracee, steps, *thread.process.breakpoints);
  if (probed.status == W_STOPCODE(SIGSEGV)) probed.status.reset();  // the instruction will raise it again
  restore_sigtrap(thread, mask, probed.status);
  return probed;
}

bool has_held_thread(const Process& process) { return std::ranges::count(process.threads, Thread::State::held, &Thread::state) > 0; }

/// Go's collector polls for a held thread ten thousand times a second. Any wait may last longer than asked.
Nanos end_of_wait(const Call& call, Nanos deadline) {
  const bool polls = (call.number() == SYS_futex || call.number() == SYS_sched_yield) && deadline <= call.now() + 200 * kMicrosecond;
  return polls && has_held_thread(call.process()) ? call.now() + 10 * kMillisecond : deadline;
}

bool is_crash_of_child(const Process& process, const siginfo_t& info) {
  const bool is_its_own = info.si_code > 0 || info.si_pid == process.id;
  return is_signal_of_crash(info.si_signo) && is_its_own && process.real_id != process.program->group;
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
  const auto listed = std::ranges::find(runnable_, &thread);
  if (runnable && listed == runnable_.end()) runnable_.push_back(&thread);
  if (!runnable && listed != runnable_.end()) runnable_.erase(listed);
}

void Scheduler::suspend(Thread& thread, Nanos until) {
  invariant(thread.state == Thread::State::ready, "only the running thread begins to wait");
  invariant(thread.call || until != kNever, "a thread that waits outside of a system call has a timer");
  thread.state = Thread::State::waiting;
  reconsider(thread);
  thread.timer.set(until, [this, &thread] { wake(thread); });
}

void Scheduler::run_turn() {
  Thread& thread = *runnable_[random_() % runnable_.size()];
  invariant(thread.state == Thread::State::ready && !thread.process.status, "only ready threads of live processes are scheduled");
  invariant(!thread.process.stopped && !thread.process.host.paused, "stopped processes and paused hosts do not run");
  invariant(thread.call || !thread.futex, "a thread waits for a futex only during a system call");
  thread.timer.cancel();
  try {
    for (std::uint64_t calls = 1 + random_() % kCallsOfTurnMax; calls > 0 && thread.state == Thread::State::ready; --calls) {
      thread.tracee.has_siblings = thread.process.threads.size() > 1;
      work_ += thread.call && thread.call->number() == SYS_execve ? kWorkOfNewProgram : 1;
      if (thread.call && !finish_call(thread)) return;
      kernel_.signals().deliver(thread);
      if (thread.process.stopped) return;
      run_to_next_call(thread);
    }
  } catch (const Tracee::Died& died) {
    kernel_.processes().died(thread, died.status);
  } catch (const Tracee::Stuck&) {
    throw Error(thread_in_words(thread) + " is blocked in the Linux kernel, outside the simulator, during or after " +
                last_call_of(thread) + "; the simulator cannot unblock it");
  }
}

/// Says whether the thread may run on now.
bool Scheduler::finish_call(Thread& thread) {
  Call& call = *thread.call;
  const std::string asked = log_ ? call_in_words(call) : "";  // execve takes the paths away
  const Outcome outcome = handle(call);
  if (log_)
    std::fprintf(log_.get(), "%s = %s\n", asked.c_str(),
                 outcome_in_words(call.real_result_ ? answer(*call.real_result_) : outcome).c_str());
  if (thread.state != Thread::State::ready) return false;  // it has ended
  thread.process.program->refusals.after_call(call, outcome);
  if (kernel_.options().read_end && reads_end_of_socket(call, outcome)) kernel_.options().read_end(thread.process.host.id);
  const Nanos rest_of_retry = thread.retries.after_call(call, outcome);
  if (outcome.kind == Outcome::Kind::waits && !kernel_.signals().interrupt(call)) {
    (void)thread.idleness.after_call(call.number(), outcome);
    if (call.signals_ == Call::Signals::restart && call.number() != SYS_futex) thread.process.blocks_in_io = true;
    call.has_waited_ = true;
    suspend(thread, end_of_wait(call, call.deadline_.value_or(kNever)));
    return false;
  }
  if (outcome.kind == Outcome::Kind::answered) thread.tracee.set_result(outcome.value);
  if (outcome.kind == Outcome::Kind::passed && changes_mask(call.number()) && !thread.process.pending.empty()) thread.tracee.finish_call();
  const Nanos rest = std::max(rest_of_retry, thread.idleness.after_call(call.number(), outcome));
  if (thread.idleness.is_due_for_a_look()) {
    // The stack cannot be unwound from the clock page, so a loop that reads the clock should be caught between its system calls.
    if (thread.tracee.program_counter() - ClockPage::kCode < processor::kPageBytesMax) kernel_.watchdog().note_spin();
    look_at_cpu_time(thread);
  }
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
    return call.refuse(ENOSYS, "makes the system call " + name_of_call(call.number()) + ", which the simulator does not support");
  try {
    const Outcome outcome = rows[number].handler(call);
    if (outcome.kind != Outcome::Kind::passed) return outcome;
    if (call.thread().retries.needs_result(call)) return answer(call.execute());
    // The call still counts as passed, so the log does not change the run.
    if (log_ && shows_real_result(call.number())) call.thread().tracee.set_result(call.real_result_.emplace(call.execute()));
    return outcome;
  } catch (const Failure& failure) {
    return fail(failure.error);
  }
}

void Scheduler::run_to_next_call(Thread& thread) {
  Agenda& agenda = kernel_.agenda();
  const Host& host = thread.process.host;
  invariant(!thread.call, "a thread resumes only after its system call has a result");
  if (thread.process.program->command.has_traps) kernel_.traps().before_run(thread);
  kernel_.clock_page().show(host, agenda.now());
  const Probed stop = run_to_stop(thread);
  agenda.advance(host.after(kernel_.clock_page().passed(), agenda.now()) - agenda.now());
  if (kernel_.clock_page().passed() > 0) thread.retries.after_reading_clock();
  if (stop.cycle != 0) kernel_.watchdog().note_spin();
  if (stop.cycle != 0) return suspend(thread, agenda.now() + thread.idleness.after_spin(stop.cycle));
  if (!WIFSTOPPED(*stop.status)) return kernel_.processes().died(thread, *stop.status);
  agenda.advance(kCallTakes);
  thread.process.cpu_time += kernel_.clock_page().passed() + kCallTakes;
  if (thread.state == Thread::State::held) return;
  if (*stop.status >> 16 != PTRACE_EVENT_SECCOMP) return read_counter(thread);
  const Call& call = thread.call.emplace(kernel_, thread);
  thread.process.program->refusals.before_call(call, std::exchange(thread.last_call, call.number()));
}

/// Until the thread makes a system call, reads the time stamp counter, ends, is held, or is found to spin. Nothing that depends on real
/// time may change what it does.
Probed Scheduler::run_to_stop(Thread& thread) {
  Tracee& tracee = thread.tracee;
  const Breakpoints& breakpoints = *thread.process.breakpoints;
  const std::size_t known_cycle = thread.delivering || tracee.is_before_call() ? 0 : thread.idleness.cycle();
  Probed stop = known_cycle == 0 ? Probed() : probe(thread, 2 * known_cycle);
  if (!breakpoints.empty() && tracee.is_before_call() && changes_mask(tracee.registers().call)) tracee.finish_call();
  std::size_t nudges = 0, next_probe = 1;
  for (int signal = 0; stop.cycle == 0;) {
    const std::uint64_t mask = signal != 0 ? enter_handler(thread, signal) : breakpoints.empty() ? 0 : tracee.signal_mask();
    const int status = stop.status ? *stop.status : tracee.run(signal, /*nudged=*/!thread.delivering);
    if (!WIFSTOPPED(status) || status >> 16 == PTRACE_EVENT_SECCOMP) return {.status = status};
    const siginfo_t info = tracee.stopping_signal();
    if (info.si_signo == SIGSEGV && info.si_code == SI_KERNEL && reads_counter(tracee)) return {.status = status};
    if (const auto address = processor::breakpoint_of(info, tracee.program_counter()); address && breakpoints.contains(*address)) {
      stop = {.status = kernel_.traps().arrive(thread, *address)};
      restore_sigtrap(thread, mask, stop.status);
      if (thread.state == Thread::State::held) return {.status = status};
      signal = 0;
      continue;
    }
    signal = takes_signal(thread, info) ? info.si_signo : 0;
    if (is_signal_of_crash(signal)) note_deadly_signal(kernel_, thread, signal);
    if (signal != 0 && thread.process.actions[signal].handler == Process::Action::kDefault) {
      release_robust_locks(kernel_, thread.process);
      tell_cause_of_death(kernel_, thread.process, signal);
      kernel_.add_output(*thread.process.program, {.errors = true, .bytes = crash_report(tracee.id(), signal)});
      if (is_crash_of_child(thread.process, tracee.stopping_signal())) kernel_.child_crashed(*thread.process.program, signal);
    }
    stop = {};
    if (info.si_signo != SIGSTOP || thread.delivering) continue;
    look_at_cpu_time(thread);
    if (++nudges < next_probe) continue;
    stop = probe(thread, (nudges + 2) * kStepsForEachNudge);
    next_probe *= 4;
  }
  return stop;
}

void Scheduler::read_counter(Thread& thread) {
  const auto ticks = static_cast<std::uint64_t>(thread.process.host.reading(CLOCK_MONOTONIC, kernel_.agenda().now()));
  processor::read_counter(thread.tracee.instruction(), thread.tracee.changed_registers(), ticks);
  thread.retries.after_reading_clock();
  if (const Nanos rest = thread.idleness.after_reading_counter(); rest > 0) suspend(thread, kernel_.agenda().now() + rest);
}

/// Throws Error if the run should end here.
void Scheduler::look_at_cpu_time(Thread& thread) {
  const Options& options = kernel_.options();
  if (options.interrupted && options.interrupted()) throw Error("the run was interrupted");
  if (!thread.idleness.has_used_up(options.spin_limit, cpu_time_of(thread.tracee.id()), kernel_.agenda().now())) return;
  throw LimitReached(
      thread_in_words(thread) + " has used " + std::to_string(options.spin_limit.count()) + " ms of CPU time without waiting for anything" +
      stack_in_words(thread) + "; its last system call was " + last_call_of(thread) +
      ". If the thread is busy-waiting, make it sleep or yield, or disable busy polling. "
      "If it is only computing, raise CLIO_SPIN_LIMIT, as in CLIO_SPIN_LIMIT=60s" +
      (has_held_thread(thread.process) ? ". The thread may be waiting for another thread that the 'threads' fault has paused" : ""));
}

}  // namespace clio::tracer
