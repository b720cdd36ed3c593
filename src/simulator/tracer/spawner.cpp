#include "src/simulator/tracer/spawner.hpp"

#include <linux/seccomp.h>
#include <seccomp.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <fstream>

#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

constexpr rlim_t kOpenFilesMax = 16'384, kStackBytes = rlim_t{8} << 20;
constexpr unsigned long kAskPersonality = 0xffffffff;

/// The exit status of a child that could not become a traced program.
enum Obstacle : int { kNoTracing = 101, kNoFolder, kNoFilter, kNoProgram, kEmulated, kNoBarrier };

enum class Hosts : std::uint8_t { without_image, with_image };

std::vector<sock_filter> filter_of(const CallTable& table, Hosts hosts) {
  const std::unique_ptr<void, void (*)(scmp_filter_ctx)> context(seccomp_init(SCMP_ACT_TRACE(0)), seccomp_release);
  if (!context) throw Error("this kernel cannot filter system calls with seccomp");
  seccomp_attr_set(context.get(), SCMP_FLTATR_ACT_BADARCH, SCMP_ACT_KILL_PROCESS);
  seccomp_attr_set(context.get(), SCMP_FLTATR_CTL_OPTIMIZE, 2);  // a binary tree
  int failed = 0;
  for (std::size_t number = 0; number < table.rows().size(); ++number) {
    const CallTable::Row& row = table.rows()[number];
    const scmp_arg_cmp without_bits{row.argument, SCMP_CMP_MASKED_EQ, row.bits, 0};
    if (row.untraced && !(row.is_traced_in_images && hosts == Hosts::with_image))
      failed |= seccomp_rule_add_array(context.get(), SCMP_ACT_ALLOW, static_cast<int>(number), row.bits != 0 ? 1 : 0, &without_bits);
  }
  const int file = memfd_create("filter", MFD_CLOEXEC);
  failed |= seccomp_export_bpf(context.get(), file);
  const off_t bytes = std::max<off_t>(lseek(file, 0, SEEK_END), 0);
  std::vector<sock_filter> filter(static_cast<std::size_t>(bytes) / sizeof(sock_filter));
  const bool read = pread(file, filter.data(), static_cast<std::size_t>(bytes), 0) == bytes;
  close(file);
  if (failed != 0 || !read) throw Error("libseccomp cannot build the system call filter");
  return filter;
}

void set_limit(int resource, rlim_t most) {
  rlimit limit{};
  getrlimit(resource, &limit);
  limit.rlim_cur = limit.rlim_max = std::min(most, limit.rlim_max);
  setrlimit(resource, &limit);
}

/// Between fork and exec only calls that are safe in a signal handler are made. All that a program inherits is set to fixed values.
[[noreturn]] void become_program(pid_t parent, const FirstProcess& first, const sock_fprog& filter, char* const* words,
                                 char* const* environment) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);  // until PTRACE_O_EXITKILL holds
  if (getppid() != parent) _exit(kNoProgram);
  setpgid(0, 0);
  const Process::Action usual[2];  // the kernel's struct sigaction; glibc's function refuses its own two signals
  const std::uint64_t no_signals = 0;
  for (int number = 1; number <= Process::kSignalMax; ++number) syscall(SYS_rt_sigaction, number, usual, nullptr, sizeof no_signals);
  syscall(SYS_rt_sigprocmask, SIG_SETMASK, &no_signals, nullptr, sizeof no_signals);
  if (ptrace(PTRACE_TRACEME, 0, nullptr, nullptr) != 0) _exit(errno == ENOSYS ? kEmulated : kNoTracing);
  kill(getpid(), SIGSTOP);
  if (!first.folder.empty() && chdir(first.folder.c_str()) != 0) _exit(kNoFolder);
  if (first.in_image && first.in_image->barrier && !first.in_image->barrier->enforce()) _exit(kNoBarrier);
  close_range(0, ~0U, 0);
  for (int stream = 0; stream < 3; ++stream) open("/dev/null", O_RDWR);
  umask(022);
  set_limit(RLIMIT_NOFILE, kOpenFilesMax);
  set_limit(RLIMIT_CORE, 0);
  rlimit stack{};
  getrlimit(RLIMIT_STACK, &stack);
  stack.rlim_cur = std::min(kStackBytes, stack.rlim_max);
  setrlimit(RLIMIT_STACK, &stack);
  personality(ADDR_NO_RANDOMIZE);
  prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) != 0) _exit(kNoFilter);
  execve(first.in_image ? first.in_image->executable->path().c_str() : words[0], words, environment);
  _exit(kNoProgram);
}

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

std::string why_no_tracing() {
  int scope = 0;
  std::ifstream("/proc/sys/kernel/yama/ptrace_scope") >> scope;
  if (scope > 1) return "kernel.yama.ptrace_scope is " + std::to_string(scope) + ", and the simulator needs 0 or 1";
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);) {
    if (line.starts_with("TracerPid:") && line != "TracerPid:\t0")
      return "Clio itself is running under a debugger or a tracer such as strace";
  }
  return "a security policy forbids ptrace; a container may need --cap-add SYS_PTRACE";
}

[[noreturn]] void refuse_spawn(int status, const FirstProcess& first) {
  switch (WIFEXITED(status) ? WEXITSTATUS(status) : 0) {
    case kEmulated:
      throw Error("the simulator cannot run, because programs may not be traced here: this " + std::string(processor::kName) +
                  " build of Clio is running under an emulator, such as QEMU or Rosetta. Use builds of Clio and your servers for this "
                  "machine's processor "
                  "(docs/install.md)");
    case kNoTracing: throw Error("the simulator cannot run, because programs may not be traced here: " + why_no_tracing());
    case kNoFolder: throw Error("a program cannot start in " + first.folder);
    case kNoBarrier: throw Error("the kernel rejected the Landlock rules for a program in an image");
    case kNoFilter:
      throw Error("the simulator cannot run, because programs may not be traced here: the kernel rejected the simulator's seccomp filter");
    default: throw Error(first.arguments.front() + " cannot be started in the simulator");
  }
}

}  // namespace

Spawner::Spawner(const CallTable& table, Watchdog& watchdog)
    : table_(table), watchdog_(watchdog), filter_(filter_of(table, Hosts::without_image)) {
  prctl(PR_GET_CHILD_SUBREAPER, &subreaper_before_);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  take_core();
}

Spawner::~Spawner() {
  leave_core();
  prctl(PR_SET_CHILD_SUBREAPER, subreaper_before_);
}

void Spawner::leave_core() {
  sched_setaffinity(0, sizeof cores_before_, &cores_before_);
  if (core_lease_ >= 0) close(std::exchange(core_lease_, -1));
}

/// Simulators that run side by side take different cores. The name of an abstract socket is the lease: it is gone with its process.
void Spawner::take_core() {
  if (sched_getaffinity(0, sizeof cores_before_, &cores_before_) != 0) return;
  core_lease_ = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const int present = std::max(sched_getcpu(), 0);
  int taken = present;
  for (int i = 0; i < CPU_SETSIZE; ++i) {
    const int core = (present + i) % CPU_SETSIZE;
    if (!CPU_ISSET(core, &cores_before_)) continue;
    sockaddr_un name{.sun_family = AF_UNIX, .sun_path = {}};
    ("clio-simulator-core-" + std::to_string(core)).copy(name.sun_path + 1, sizeof name.sun_path - 1);
    if (bind(core_lease_, reinterpret_cast<const sockaddr*>(&name), sizeof name) != 0) continue;
    taken = core;
    break;
  }
  cpu_set_t one{};
  CPU_SET(taken, &one);
  sched_setaffinity(0, sizeof one, &one);
}

bool Spawner::fixes_addresses() {
  const auto before = static_cast<unsigned long>(personality(kAskPersonality));
  const bool allowed = personality(before | ADDR_NO_RANDOMIZE) >= 0;
  personality(before);
  return allowed;
}

Tracee Spawner::spawn(const FirstProcess& first) {
  std::vector<std::string> arguments = first.arguments, environment;
  for (const auto& [name, value] : first.environment) environment.push_back(std::string(name).append("=").append(value));
  const std::vector<char*> words = pointers_to(arguments), variables = pointers_to(environment);
  if (first.in_image && filter_in_images_.empty()) filter_in_images_ = filter_of(table_, Hosts::with_image);
  std::vector<sock_filter>& instructions = first.in_image ? filter_in_images_ : filter_;
  const sock_fprog filter{static_cast<unsigned short>(instructions.size()), instructions.data()};
  const pid_t parent = getpid(), child = fork();
  if (child == 0) become_program(parent, first, filter, words.data(), variables.data());
  if (child < 0) throw Error(std::string("no process: ") + std::strerror(errno));

  int status = 0;
  while (waitpid(child, &status, __WALL) < 0 && errno == EINTR) {
  }
  if (!WIFSTOPPED(status)) refuse_spawn(status, first);
  Tracee tracee(watchdog_, child, child, child);
  tracee.set_options();
  while (status >> 16 != PTRACE_EVENT_EXEC) {
    status = tracee.run(0);
    if (!WIFSTOPPED(status)) refuse_spawn(status, first);
  }
  if (char byte = 0; !tracee.read(tracee.stack_pointer(), &byte, 1)) {
    kill(child, SIGKILL);
    reap(child);
    if (tracee.stack_pointer() == 0) refuse_spawn(W_EXITCODE(kEmulated, 0), first);  // the kernel has no such registers
    throw Error(
        "the simulator cannot run, because programs may not be traced here: a security policy forbids process_vm_readv; a container may "
        "need --cap-add SYS_PTRACE");
  }
  return tracee;
}

std::string name_of_call(long number) {
  const std::unique_ptr<char, void (*)(void*)> name(seccomp_syscall_resolve_num_arch(SCMP_ARCH_NATIVE, static_cast<int>(number)),
                                                    std::free);
  return name ? name.get() : std::to_string(number);
}

}  // namespace clio::tracer
