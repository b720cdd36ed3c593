// Threads and processes.
#include <pthread.h>
#include <semaphore.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <thread>

#include "tests/simulator/tracer/programs/conformance.hpp"

namespace conformance {
namespace {

void threads_take_turns() {
  std::mutex mutex;
  std::condition_variable changed;
  std::string turns;
  std::vector<std::thread> threads;
  for (std::size_t own = 0; own < 4; ++own) {
    threads.emplace_back([&, own] {
      for (int round = 0; round < 5; ++round) {
        std::unique_lock lock(mutex);
        changed.wait(lock, [&] { return turns.size() % 4 == own; });
        sched_yield();
        turns += std::to_string(own);
        changed.notify_all();
      }
    });
  }
  for (std::thread& thread : threads) thread.join();
  SHOW(turns);
  std::unique_lock lock(mutex);
  SHOW(lasts(10, [&] { return changed.wait_for(lock, std::chrono::milliseconds(10), [] { return false; }); }));
}

void threads_share_a_process() {
  const pid_t process = getpid();
  SHOW(syscall(SYS_gettid) == process);
  int descriptor = -1;
  std::thread([&] {
    SHOW(getpid() == process && syscall(SYS_gettid) != process);
    char name[16] = "";
    SHOW(pthread_setname_np(pthread_self(), "worker"));
    SHOW(pthread_getname_np(pthread_self(), name, sizeof name));
    SHOW(std::string(name));
    descriptor = Pipe().out;
  }).join();
  SHOW(state(descriptor));
}

void signals_choose_their_thread() {
  count_signal(SIGUSR1);
  block({SIGUSR1, SIGUSR2});
  std::thread taker([] {
    const sigset_t others = set_of({SIGUSR2});
    SHOW(sigsuspend(&others));
    SHOW(sigwaitinfo(&others, nullptr));
  });
  kill(getpid(), SIGUSR1);
  pthread_kill(taker.native_handle(), SIGUSR2);
  taker.join();
  SHOW(caught(SIGUSR1));
}

void cancelling_a_thread() {
  pthread_t sleeper{};
  const auto sleep_long = [](void*) -> void* {
    sleep_ms(60'000);
    return nullptr;
  };
  SHOW(pthread_create(&sleeper, nullptr, sleep_long, nullptr));
  sleep_ms(5);
  void* result = nullptr;
  SHOW(pthread_cancel(sleeper));
  SHOW(pthread_join(sleeper, &result));
  SHOW(result != nullptr);
}

void waiting_by_yielding() {
  std::atomic<bool> done = false;
  std::thread sleeper([&] {
    sleep_ms(5);
    done = true;
  });
  while (!done) sched_yield();
  sleeper.join();
  say("the sleeper woke");
}

void threads_end_their_process() {
  SHOW(end_of(spawn([] { std::thread([] { _exit(4); }).join(); })));
  SHOW(end_of(spawn([] {
    std::thread([] {
      sleep_ms(5);
      _exit(6);
    }).detach();
    syscall(SYS_exit, 0);
  })));
  SHOW(end_of(spawn([] { std::thread([] { execl("/bin/sh", "sh", "-c", "exit 7", nullptr); }).join(); })));
}

void forking_and_waiting() {
  const pid_t parent = getpid();
  const Pipe pipe;
  SHOW(wait(nullptr));
  const pid_t child = spawn([&] {
    get(pipe.in);
    _exit(getppid() == parent && getpid() != parent ? 3 : 1);
  });
  SHOW(end_of(child, WNOHANG));
  count_signal(SIGALRM);
  SHOW(under_alarms([] { return wait(nullptr); }));
  put(pipe.out, "go");
  siginfo_t info{};
  SHOW(waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOWAIT));
  SHOW(info.si_pid == child && info.si_code == CLD_EXITED && info.si_status == 3);
  SHOW(kill(child, 0));
  SHOW(end_of(child));
  SHOW(end_of(child));
}

void executing_programs() {
  SHOW(execl("./missing", "missing", nullptr));
  count_signal(SIGUSR1);
  signal(SIGUSR2, SIG_IGN);
  SHOW(end_of(spawn([] { execl("/bin/sh", "sh", "-c", "kill -USR2 $$; echo ignored; kill -USR1 $$; echo handled", nullptr); })));
  SHOW(end_of(spawn([] {
    const std::string line = "test $$ = " + std::to_string(getpid()) + " && echo one two | tr a-z A-Z | (read a b; echo $b $a)";
    execl("/bin/sh", "sh", "-c", line.c_str(), nullptr);
  })));
  const int script = must(open("script", O_WRONLY | O_CREAT, 0700));
  put(script, "#!/bin/sh\necho $0 $1\n");
  close(script);
  SHOW(end_of(spawn([] { execl("./script", "script", "argument", nullptr); })));
}

void vfork_and_posix_spawn() {
  const pid_t borrower = vfork();  // NOLINT(bugprone-unsafe-functions): it is what this tests
  if (borrower == 0) _exit(2);
  SHOW(end_of(borrower));
  const Pipe pipe(O_CLOEXEC);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, pipe.out, STDOUT_FILENO);
  char name[] = "echo", option[] = "-n", word[] = "spawned";
  char* const words[] = {name, option, word, nullptr};
  pid_t child = 0;
  SHOW(error_name(posix_spawn(&child, "./missing", nullptr, nullptr, words, environ)));
  SHOW(error_name(posix_spawnp(&child, name, &actions, nullptr, words, environ)));
  posix_spawn_file_actions_destroy(&actions);
  close(pipe.out);
  SHOW(read_to_end(pipe.in));
  SHOW(end_of(child));
}

void groups_and_sessions() {
  const pid_t leader = spawn([] { sleep_ms(60'000); }), member = spawn([] { sleep_ms(60'000); });
  SHOW(getpgid(leader) == getpgrp());
  SHOW(setpgid(leader, leader));
  SHOW(setpgid(member, leader));
  SHOW(getpgid(member) == leader);
  SHOW(kill(-leader, SIGTERM));
  SHOW(end_of(leader));
  SHOW(end_of(member));
  SHOW(setsid() == getpid() && getsid(0) == getpid() && getpgrp() == getpid());
  SHOW(setsid());
}

void orphans_live_on() {
  const Pipe order, report;
  SHOW(end_of(spawn([&] {
    const pid_t parent = getpid();
    spawn([&] {
      get(order.in);
      put(report.out, getppid() == parent ? "has its parent" : "is adopted");
    });
  })));
  put(order.out, "go");
  close(report.out);
  SHOW(read_to_end(report.in));
}

void semaphores_between_processes() {
  auto* shared = static_cast<sem_t*>(mmap(nullptr, 2 * sizeof(sem_t), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  SHOW(sem_init(&shared[0], 1, 0) + sem_init(&shared[1], 1, 0));
  const pid_t child = spawn([shared] {
    for (int round = 0; round < 3; ++round) {
      sem_wait(&shared[0]);
      say("child");
      sem_post(&shared[1]);
    }
  });
  for (int round = 0; round < 3; ++round) {
    say("parent");
    sem_post(&shared[0]);
    sem_wait(&shared[1]);
  }
  SHOW(end_of(child));
}

}  // namespace

Cases thread_cases() {
  return {{"turns", threads_take_turns},   {"one process", threads_share_a_process}, {"signals", signals_choose_their_thread},
          {"cancel", cancelling_a_thread}, {"yield", waiting_by_yielding},           {"ends", threads_end_their_process}};
}

Cases process_cases() {
  return {{"wait", forking_and_waiting},   {"exec", executing_programs}, {"vfork", vfork_and_posix_spawn},
          {"groups", groups_and_sessions}, {"orphans", orphans_live_on}, {"shared memory", semaphores_between_processes}};
}

}  // namespace conformance
