// What servers ask of their machine beyond files and sockets.
#include <arpa/inet.h>
#include <ifaddrs.h>
#include <linux/aio_abi.h>
#include <net/if.h>
#include <pthread.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <atomic>
#include <fstream>
#include <thread>

#include "tests/simulator/tracer/programs/conformance.hpp"

namespace conformance {
namespace {

void asynchronous_io() {
  aio_context_t context = 0;
  const int file = must(open("aio", O_RDWR | O_CREAT, 0600)), counter = must(eventfd(0, 0));
  SHOW(syscall(SYS_io_setup, 4, &context));
  const auto request = [&](std::uint16_t operation, std::string bytes) {
    iocb block{};
    block.aio_data = 7, block.aio_lio_opcode = operation, block.aio_fildes = static_cast<std::uint32_t>(file);
    if (!bytes.empty())
      block.aio_buf = reinterpret_cast<std::uintptr_t>(bytes.data()), block.aio_nbytes = bytes.size(), block.aio_offset = 2;
    block.aio_flags = IOCB_FLAG_RESFD, block.aio_resfd = static_cast<std::uint32_t>(counter);
    iocb* const blocks[] = {&block};
    SHOW(syscall(SYS_io_submit, context, 1, blocks));
    SHOW(get(counter, 8).size());
    io_event event{};
    SHOW(syscall(SYS_io_getevents, context, 1, 1, &event, nullptr));
    say(std::to_string(event.data) + " " + std::to_string(event.res) + " " + bytes);
  };
  request(IOCB_CMD_PWRITE, "text");
  request(IOCB_CMD_FDSYNC, "");
  request(IOCB_CMD_PREAD, "......");
  std::thread waiter([&] {
    io_event event{};
    (void)syscall(SYS_io_getevents, context, 1, 1, &event, nullptr);
  });
  sleep_ms(20);
  SHOW(syscall(SYS_io_destroy, context));
  waiter.join();
  SHOW(syscall(SYS_io_destroy, context));
}

void loopback_is_listed() {
  ifaddrs* all = nullptr;
  SHOW(getifaddrs(&all));
  for (const ifaddrs* one = all; one != nullptr; one = one->ifa_next) {
    const auto* const address = reinterpret_cast<const sockaddr_in*>(one->ifa_addr);
    if (address != nullptr && address->sin_family == AF_INET && address->sin_addr.s_addr == htonl(INADDR_LOOPBACK))
      say(std::string(one->ifa_name) + " " + std::to_string(one->ifa_flags & (IFF_UP | IFF_LOOPBACK)));
  }
}

void robust_mutexes() {
  pthread_mutexattr_t attributes;
  pthread_mutexattr_init(&attributes);
  pthread_mutexattr_setpshared(&attributes, PTHREAD_PROCESS_SHARED);
  pthread_mutexattr_setrobust(&attributes, PTHREAD_MUTEX_ROBUST);
  auto* const mutex = static_cast<pthread_mutex_t*>(mmap(nullptr, 4096, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  pthread_mutex_init(mutex, &attributes);
  const auto take_over = [&] {
    say(error_name(pthread_mutex_lock(mutex)));
    pthread_mutex_consistent(mutex);
    pthread_mutex_unlock(mutex);
  };
  for (const int signal : {SIGKILL, SIGTERM, 0}) {
    const Pipe locked;
    const pid_t owner = spawn([&] { pthread_mutex_lock(mutex), put(locked.out, "x"), sleep_ms(5), raise(signal); });
    get(locked.in);
    take_over();
    SHOW(end_of(owner));
  }
  std::thread([&] { pthread_mutex_lock(mutex); }).join();
  take_over();
}

/// As a JVM does at a safepoint. It takes long enough for the simulator to look whether it spins.
void computing_with_saved_flags() {
#ifdef __x86_64__
  for (int round = 0; round < 30'000'000; ++round) asm volatile("lea -128(%%rsp), %%rsp; pushfq; popfq; lea 128(%%rsp), %%rsp" ::: "cc");
#endif
  say("no trap");
}

void spinning_without_calls() {
  static std::atomic<int> turn;
  std::thread other([] {
    for (int round = 0; round < 5; ++round) {
      while (turn != 2 * round + 1) continue;
      ++turn;
    }
  });
  for (int round = 0; round < 5; ++round) {
    ++turn;
    while (turn != 2 * round + 2) {
      for (volatile int delay = 0; delay < 20;) delay = delay + 1;
    }
  }
  other.join();
  SHOW(turn.load());
}

void other_processes_in_proc() {
  const Pipe ready;
  const pid_t child = spawn([&] { prctl(PR_SET_NAME, "worker"), put(ready.out, "x"), pause(); });
  get(ready.in);
  const std::string folder = "/proc/" + std::to_string(child);
  std::string id, name;
  std::ifstream(folder + "/stat") >> id >> name;
  SHOW(name + (id == std::to_string(child) ? " has its id" : ""));
  SHOW(get(openat(must(open(folder.c_str(), O_RDONLY | O_DIRECTORY)), "comm", O_RDONLY)));
  kill(child, SIGKILL);
  SHOW(end_of(child));
  SHOW(access(folder.c_str(), F_OK));
}

void adopting_orphans() {
  SHOW(prctl(PR_SET_CHILD_SUBREAPER, 1));
  SHOW(end_of(spawn([] { spawn([] { _exit(7); }); })));
  int status = 0;
  must(wait(&status));
  SHOW(status_name(status));
}

void accepting_without_a_descriptor() {
  const int listener = bound_socket(AF_INET, SOCK_STREAM), client = must(socket(AF_INET, SOCK_STREAM, 0));
  must(listen(listener, 1));
  must(connect_to(client, name_of(listener)));
  rlimit usual{};
  getrlimit(RLIMIT_NOFILE, &usual);
  const rlimit tight{static_cast<rlim_t>(client + 1), usual.rlim_max};
  setrlimit(RLIMIT_NOFILE, &tight);
  SHOW(accept(listener, nullptr, nullptr));
  setrlimit(RLIMIT_NOFILE, &usual);
  SHOW(accept(listener, nullptr, nullptr) > 0);
}

void writes_move_times() {
  must(mkdir("folder", 0700));
  const int file = must(open("timed", O_RDWR | O_CREAT | O_DSYNC, 0600));
  put(file, "old");
  const timespec long_ago[] = {{-5, 0}, {7, 0}};
  struct stat status{};
  for (const char* name : {"folder", "timed"}) must(utimensat(AT_FDCWD, name, long_ago, 0));
  fstat(file, &status);
  say(std::to_string(status.st_atim.tv_sec) + " " + std::to_string(status.st_mtim.tv_sec));
  SHOW(pwrite(file, "new", 3, 0));
  close(must(creat("folder/entry", 0600)));
  for (const char* name : {"folder", "timed"}) SHOW(stat(name, &status) == 0 && status.st_mtim.tv_sec > 7);
  SHOW((fcntl(file, F_GETFL) & O_DSYNC) != 0);
}

}  // namespace

Cases machine_cases() {
  return {{"aio", asynchronous_io},         {"interfaces", loopback_is_listed},         {"robust", robust_mutexes},
          {"spin", spinning_without_calls}, {"flags", computing_with_saved_flags},      {"proc", other_processes_in_proc},
          {"subreaper", adopting_orphans},  {"emfile", accepting_without_a_descriptor}, {"times", writes_move_times}};
}

}  // namespace conformance
