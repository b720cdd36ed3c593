#include <sys/mman.h>
#include <sys/signalfd.h>

#include <csetjmp>
#include <cstdlib>

#include "tests/simulator/tracer/programs/conformance.hpp"

namespace conformance {
namespace {

siginfo_t last_info;
sigset_t mask_in_handler;
const char* stack_in_handler = nullptr;
int ticks_left = 0, tick_output = -1;
sigjmp_buf after_fault;

void handle(int signal, void (*handler)(int, siginfo_t*, void*), int flags = 0, sigset_t mask = set_of({})) {
  struct sigaction action{};
  action.sa_sigaction = handler;
  action.sa_flags = flags | SA_SIGINFO;
  action.sa_mask = mask;
  must(sigaction(signal, &action, nullptr));
}

void remember_signal(int /*signal*/, siginfo_t* info, void* /*context*/) {
  last_info = *info;
  stack_in_handler = static_cast<const char*>(__builtin_frame_address(0));
  sigprocmask(SIG_BLOCK, nullptr, &mask_in_handler);
}

bool is_pending(int signal) {
  sigset_t set;
  return sigpending(&set) == 0 && sigismember(&set, signal) == 1;
}

bool is_blocked(int signal) {
  sigset_t set;
  return sigprocmask(SIG_BLOCK, nullptr, &set) == 0 && sigismember(&set, signal) == 1;
}

void masks_hold_signals_back() {
  const sigset_t none = set_of({});
  count_signal(SIGUSR1);
  count_signal(SIGRTMIN);
  SHOW(kill(getpid(), SIGUSR1));
  SHOW(caught(SIGUSR1));
  block({SIGUSR1, SIGUSR2, SIGRTMIN, SIGKILL});
  SHOW(is_blocked(SIGKILL));
  for (const int signal : {SIGUSR1, SIGUSR1, SIGUSR2, SIGRTMIN, SIGRTMIN}) kill(getpid(), signal);
  SHOW(is_pending(SIGUSR1) && is_pending(SIGUSR2));
  SHOW(end_of(spawn([] { SHOW(is_blocked(SIGUSR1) && !is_pending(SIGUSR1)); })));
  signal(SIGUSR2, SIG_IGN);
  SHOW(is_pending(SIGUSR2));
  SHOW(sigprocmask(SIG_SETMASK, &none, nullptr));
  SHOW(caught(SIGUSR1));
  SHOW(caught(SIGRTMIN));
  SHOW(kill(getpid(), 0));
  SHOW(kill(getpid(), 99));
}

void what_handlers_see() {
  handle(SIGUSR1, remember_signal, 0, set_of({SIGUSR2}));
  kill(getpid(), SIGUSR1);
  SHOW(last_info.si_code == SI_USER && last_info.si_pid == getpid());
  SHOW(sigismember(&mask_in_handler, SIGUSR1) + sigismember(&mask_in_handler, SIGUSR2));
  SHOW(is_blocked(SIGUSR1) || is_blocked(SIGUSR2));
  raise(SIGUSR1);
  SHOW(last_info.si_code == SI_TKILL && last_info.si_pid == getpid());
  SHOW(sigqueue(getpid(), SIGUSR1, {.sival_int = 7}));
  SHOW(last_info.si_code == SI_QUEUE && last_info.si_value.sival_int == 7);

  static char other_stack[100'000];
  const stack_t stack{other_stack, 0, sizeof other_stack};
  SHOW(sigaltstack(&stack, nullptr));
  handle(SIGUSR1, remember_signal, static_cast<int>(SA_ONSTACK | SA_NODEFER | SA_RESETHAND));
  raise(SIGUSR1);
  SHOW(stack_in_handler > other_stack && stack_in_handler < other_stack + sizeof other_stack);
  SHOW(sigismember(&mask_in_handler, SIGUSR1));
  SHOW(end_of(spawn([] { raise(SIGUSR1); })));
}

void restarting_calls() {
  const Pipe pipe;
  char byte = 0;
  count_signal(SIGALRM);
  SHOW(under_alarms([&] { return read(pipe.in, &byte, 1); }));
  SHOW(under_alarms([] { return pause(); }));
  ticks_left = 3;
  tick_output = pipe.out;
  const auto write_at_last = [](int, siginfo_t*, void*) {
    if (--ticks_left == 0 && write(tick_output, "x", 1) != 1) _exit(1);
  };
  handle(SIGALRM, write_at_last, SA_RESTART);
  SHOW(under_alarms([&] { return read(pipe.in, &byte, 1); }));
  signal(SIGALRM, SIG_IGN);
  SHOW(lasts(15, [] { return under_alarms([] { return poll(nullptr, 0, 15); }); }));
}

pid_t signal_soon(int signal) {
  return spawn([signal] {
    sleep_ms(5);
    kill(getppid(), signal);
  });
}

void waiting_for_signals() {
  const sigset_t none = set_of({}), both = set_of({SIGUSR1, SIGUSR2});
  handle(SIGUSR1, remember_signal, SA_RESTART);
  block({SIGUSR1, SIGUSR2});
  pid_t sender = signal_soon(SIGUSR1);
  SHOW(sigsuspend(&none));
  SHOW(last_info.si_pid == sender && is_blocked(SIGUSR1));
  SHOW(sigismember(&mask_in_handler, SIGUSR2));
  SHOW(end_of(sender));

  const timespec at_once{}, short_time = time_of(10 * kMillisecond), hour{3600, 0};
  siginfo_t info{};
  SHOW(sigtimedwait(&both, &info, &at_once));
  SHOW(lasts(10, [&] { return sigtimedwait(&both, &info, &short_time); }));
  sender = signal_soon(SIGUSR2);
  SHOW(sigtimedwait(&both, &info, &hour));
  SHOW(info.si_pid == sender);
  SHOW(end_of(sender));
  kill(getpid(), SIGUSR2);
  kill(getpid(), SIGUSR1);
  for (int count = 0; count < 2; ++count) SHOW(sigwaitinfo(&both, nullptr));
}

void signals_by_descriptor() {
  const sigset_t one = set_of({SIGUSR1}), both = set_of({SIGUSR1, SIGUSR2});
  block({SIGUSR1, SIGUSR2});
  const int signals = must(signalfd(-1, &one, SFD_NONBLOCK));
  signalfd_siginfo infos[3] = {};
  kill(getpid(), SIGUSR2);
  SHOW(state(signals));
  SHOW(read(signals, infos, sizeof infos));
  const pid_t sender = signal_soon(SIGUSR1);
  SHOW(await(signals, POLLIN));
  SHOW(signalfd(signals, &both, 0));
  SHOW(get(signals, 10));
  SHOW(read(signals, infos, sizeof infos));
  SHOW(infos[0].ssi_signo == SIGUSR1 && static_cast<pid_t>(infos[0].ssi_pid) == sender && infos[1].ssi_signo == SIGUSR2);
  SHOW(state(signals));
  SHOW(end_of(sender));
}

void signals_about_children() {
  const sigset_t none = set_of({});
  handle(SIGCHLD, remember_signal);
  block({SIGCHLD});
  const pid_t child = spawn([] { _exit(5); });
  SHOW(sigsuspend(&none));
  SHOW(last_info.si_pid == child && last_info.si_code == CLD_EXITED && last_info.si_status == 5);
  SHOW(end_of(child, WNOHANG));
  signal(SIGCHLD, SIG_IGN);
  SHOW(end_of(spawn([] { sleep_ms(5); })));
}

void deadly_signals() {
  for (const int signal : {SIGTERM, SIGKILL, SIGHUP}) {
    const pid_t child = spawn([] { sleep_ms(60'000); });
    SHOW(kill(child, SIGWINCH));
    SHOW(kill(child, signal));
    SHOW(end_of(child));
  }
  SHOW(end_of(spawn([] { std::abort(); })));
}

void faults_of_memory() {
  auto* page = static_cast<volatile char*>(mmap(nullptr, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0));
  SHOW(end_of(spawn([page] { *page = 1; })));
  handle(SIGSEGV, [](int signal, siginfo_t* info, void* context) {
    remember_signal(signal, info, context);
    siglongjmp(after_fault, 1);
  });
  if (sigsetjmp(after_fault, 1) == 0) page[0] = 1;
  SHOW(last_info.si_addr == page && last_info.si_code == SEGV_ACCERR);
  if (sigsetjmp(after_fault, 1) == 0) page[1] = 1;
  SHOW(last_info.si_addr == page + 1);
}

void stopping_and_continuing() {
  const Pipe first, pipe;
  const pid_t child = spawn([&] {
    get(first.in);
    SHOW(get(pipe.in));
  });
  SHOW(kill(child, SIGSTOP));
  SHOW(end_of(child, WUNTRACED));
  put(first.out, "x");
  sleep_ms(10);
  SHOW(state(first.in));
  kill(child, SIGCONT);
  SHOW(end_of(child, WCONTINUED));
  put(pipe.out, "after the stop");
  SHOW(end_of(child));
}

}  // namespace

Cases signal_cases() {
  return {{"masks", masks_hold_signals_back}, {"handlers", what_handlers_see},     {"restart", restarting_calls},
          {"waits", waiting_for_signals},     {"signalfd", signals_by_descriptor}, {"SIGCHLD", signals_about_children},
          {"deaths", deadly_signals},         {"faults", faults_of_memory},        {"stop", stopping_and_continuing}};
}

}  // namespace conformance
