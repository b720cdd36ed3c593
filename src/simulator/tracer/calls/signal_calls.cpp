// Sending signals and waiting for them. A program reaches only the processes of its own host. The exception is SIGKILL for
// one process, with which a supervisor fences a server.
#include <poll.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>

#include <cerrno>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

int valid_signal(int number) {
  if (number < 0 || number > Process::kSignalMax) throw Failure{EINVAL};
  return number;
}

siginfo_t sent_by(const Call& call, int number, int code) { return signal_from(call.process().id, valid_signal(number), code); }

siginfo_t queued_by(const Call& call, int number, Address info) {
  auto signal = call.get<siginfo_t>(info);
  signal.si_signo = valid_signal(number);
  return signal;
}

/// `which` is as for kill(2).
Outcome signal_processes(Call& call, int which, const siginfo_t& signal) {
  if (Process* const fenced = signal.si_signo == SIGKILL ? call.kernel().processes().with_id(which) : nullptr)
    return call.kernel().signals().send(*fenced, signal), answer(0);
  const int group = which == 0 ? call.process().group : -which;
  bool any = false;
  for (Process* process : call.kernel().processes().of(call.host())) {
    if (which > 0 ? process->id != which : which == -1 ? process == &call.process() : process->group != group) continue;
    any = true;
    call.kernel().signals().send(*process, signal);
  }
  return any ? answer(0) : fail(ESRCH);
}

Outcome signal_thread(Call& call, int id, const siginfo_t& signal) {
  for (Process* process : call.kernel().processes().of(call.host())) {
    for (const std::unique_ptr<Thread>& thread : process->threads) {
      if (thread->id == id) return call.kernel().signals().send(*process, signal, id), answer(0);
    }
  }
  return fail(ESRCH);
}

Outcome set_action(Call& call) {
  const int number = valid_signal(call.integer(0));
  if (call.argument(1) != 0 && number != SIGKILL && number != SIGSTOP)
    call.process().actions[number] = call.get<Process::Action>(call.argument(1));
  if (call.argument(1) != 0 && call.process().actions[number].handler == Process::Action::kIgnore)
    std::erase_if(call.process().pending, [number](const PendingSignal& signal) { return signal.info.si_signo == number; });
  return pass();
}

Outcome wait_for_signal(Call& call) {
  const Nanos timeout = call.argument(2) == 0 ? kNever : nanos_of(call.get<timespec>(call.argument(2)));
  if (timeout < 0) return fail(EINVAL);
  if (const std::optional<siginfo_t> signal = SignalSender::take(call.thread(), call.get<std::uint64_t>(call.argument(0))))
    return call.put(call.argument(1), *signal), answer(signal->si_signo);
  if (call.times_out_after(timeout)) return fail(EAGAIN);
  call.watch(call.process().signals);
  return call.wait(Call::Signals::interrupt);
}

/// It reports the signals of the process that made it, as it does in an epoll set on Linux.
class SignalFile final : public Description, public Watcher {
 public:
  explicit SignalFile(Process& process) : process_(process.weak_from_this()) {}

  void notice(unsigned /*events*/) override {
    if (events() != 0) watchers.wake(POLLIN);
  }
  [[nodiscard]] unsigned events() const override {
    const std::shared_ptr<Process> process = process_.lock();
    return process && (SignalSender::waiting(*process) & set) != 0 ? POLLIN : 0;
  }
  Outcome read(Call& call, const Buffers& into) override {
    if (size_of(into) < sizeof(signalfd_siginfo)) return fail(EINVAL);
    std::size_t done = 0;
    while (done + sizeof(signalfd_siginfo) <= size_of(into)) {
      const std::optional<siginfo_t> signal = SignalSender::take(call.thread(), set);
      if (!signal) break;
      const signalfd_siginfo told = as_read(*signal);
      done += call.scatter(into, done, {reinterpret_cast<const char*>(&told), sizeof told});
    }
    if (done > 0) return answer(static_cast<long>(done));
    if (!blocks()) return fail(EAGAIN);
    call.watch(call.process().signals);
    return call.wait(Call::Signals::restart);
  }

  std::uint64_t set = 0;

 private:
  static signalfd_siginfo as_read(const siginfo_t& signal) {
    signalfd_siginfo told{};
    told.ssi_signo = static_cast<std::uint32_t>(signal.si_signo), told.ssi_code = signal.si_code;
    if (signal.si_code != SI_TIMER) told.ssi_pid = static_cast<std::uint32_t>(signal.si_pid), told.ssi_uid = signal.si_uid;
    if (signal.si_signo == SIGCHLD && signal.si_code > 0) told.ssi_status = signal.si_status;
    if (signal.si_code < 0) told.ssi_int = signal.si_int, told.ssi_ptr = reinterpret_cast<Address>(signal.si_ptr);
    return told;
  }

  std::weak_ptr<Process> process_;
};

Outcome make_signal_file(Call& call) {
  const auto set = call.get<std::uint64_t>(call.argument(1));
  if (call.integer(0) != -1) {
    auto* const old = dynamic_cast<SignalFile*>(call.file().get());
    if (old == nullptr) return fail(EINVAL);
    old->set = set;
    old->notice(POLLIN);
    return answer(call.integer(0));
  }
  const int flags = call.number() == SYS_signalfd4 ? call.integer(3) : 0;
  const auto file = std::make_shared<SignalFile>(call.process());
  file->set = set, file->flags |= flags & SFD_NONBLOCK;
  call.process().signals.add(file);
  return answer(call.install(file, (flags & SFD_CLOEXEC) != 0));
}

}  // namespace

void add_signal_calls(CallTable& table) {
  table.handle({SYS_kill}, [](Call& call) { return signal_processes(call, call.integer(0), sent_by(call, call.integer(1), SI_USER)); });
  table.handle({SYS_tkill}, [](Call& call) { return signal_thread(call, call.integer(0), sent_by(call, call.integer(1), SI_TKILL)); });
  table.handle({SYS_tgkill}, [](Call& call) { return signal_thread(call, call.integer(1), sent_by(call, call.integer(2), SI_TKILL)); });
  table.handle({SYS_rt_sigqueueinfo},
               [](Call& call) { return signal_processes(call, call.integer(0), queued_by(call, call.integer(1), call.argument(2))); });
  table.handle({SYS_rt_tgsigqueueinfo},
               [](Call& call) { return signal_thread(call, call.integer(1), queued_by(call, call.integer(2), call.argument(3))); });

  table.handle({SYS_rt_sigaction}, set_action);
  table.handle({SYS_rt_sigprocmask, SYS_rt_sigreturn}, [](Call&) { return pass(); });  // traced: they may unblock a waiting signal
  table.leave_untraced({SYS_sigaltstack});
  table.handle({SYS_rt_sigpending}, [](Call& call) {
    call.put(call.argument(0), SignalSender::waiting(call.process(), call.thread().id) & call.thread().tracee.signal_mask());
    return answer(0);
  });

  table.handle({SYS_pause}, [](Call& call) { return call.wait(Call::Signals::interrupt); });
  table.handle({SYS_rt_sigsuspend}, [](Call& call) { return call.wait_with_mask(call.argument(0)), call.wait(Call::Signals::interrupt); });
  table.handle({SYS_rt_sigtimedwait}, wait_for_signal);
  table.handle({SYS_signalfd, SYS_signalfd4}, make_signal_file);
}

}  // namespace clio::tracer
