// fork(2) copies a process's memory, descriptors, signal handlers and filter, but only one thread. The others are made again. Of a thread,
// the real kernel knows only its registers, signal mask, signal stack and name; the simulator keeps the rest.
//
// Tested by tests/simulator/tracer/snapshot_test.cpp.
#include "src/simulator/tracer/snapshot/saved_process.hpp"

#include <sched.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstring>
#include <span>
#include <sstream>

#include "src/simulator/tracer/clock_page.hpp"
#include "src/simulator/tracer/files/file_system.hpp"

namespace clio::tracer {
namespace {

pid_t made_or_thrown(long result) {
  if (result < 0) throw Error(std::string("a process cannot be copied: ") + std::strerror(static_cast<int>(-result)));
  return static_cast<pid_t>(result);
}

}  // namespace

SavedProcess::SavedProcess(Process& process, std::vector<OpenFile> open_files, const SavedFiles& files)
    : process_(process), open_files_(std::move(open_files)) {
  const std::string who = "the " + process.program->command.name;
  const auto is_stuck = [](const OpenFile& file) { return file.needs_its_path() && file.path.empty(); };
  if (std::ranges::any_of(open_files_, is_stuck))
    throw Error(who + " holds a file lock that cannot be copied, because the file is deleted or its descriptor is shared");
  if (process.descriptors.use_count() > 1) throw Error(who + " has processes that share one file descriptor table");
  read_mappings(files);
  for (const std::unique_ptr<Thread>& thread : process.threads)
    threads_.insert(thread->tracee.id() == process.real_id ? threads_.begin() : threads_.end(), {&thread->tracee});
}

/// proc_pid_smaps(5). The lines of a mapping begin with that of /proc/PID/maps, and end with its flags.
void SavedProcess::read_mappings(const SavedFiles& files) {
  std::istringstream lines(content_of("/proc/" + std::to_string(process_.real_id) + "/smaps"));
  std::string head;
  bool has_own_pages = false;
  for (std::string line; std::getline(lines, line);) {
    if (head.empty()) head = line;
    if (line.starts_with("Anonymous:")) has_own_pages = !line.ends_with(" 0 kB");
    if (!line.starts_with("VmFlags:")) continue;
    const auto has = [&](const char* flag) { return line.contains(flag); };
    const Mapping one = mapping_in(std::exchange(head, {}));
    if (has(" dc")) marked_.push_back({one.begin, one.end - one.begin, MADV_DONTFORK, MADV_DOFORK});
    if (has(" wf")) marked_.push_back({one.begin, one.end - one.begin, MADV_WIPEONFORK, MADV_KEEPONFORK});
    const bool is_file = !one.name.starts_with("/SYSV") && !one.name.starts_with("/dev/zero");
    if (has(" sh") && has(" mw") && one.begin != ClockPage::kClocks && !(is_file && files.has_inode(one.inode)))
      throw Error("the " + process_.program->command.name + " uses shared memory");
    // Truncating a file, as a branch and its restore may do, also takes these pages from the original.
    if (has_own_pages && files.has_inode(one.inode))
      throw Error("the " + process_.program->command.name +
                  " executes a file in its data directory, or has modified a private mapping of a file in that directory");
  }
}

void SavedProcess::freeze() {
  for (SavedThread& saved : threads_) {
    Tracee& tracee = *saved.tracee;
    saved.state = tracee.state();
    saved.name = content_of("/proc/" + std::to_string(tracee.id()) + "/comm");
    if (saved.name.ends_with('\n')) saved.name.pop_back();
    tracee.park(ClockPage::system_call());
    tracee.execute(SYS_sigaltstack, {0, ClockPage::kScratch});
    (void)tracee.read(ClockPage::kScratch, &saved.signal_stack, sizeof saved.signal_stack);
    saved.signal_stack.ss_flags &= ~SS_ONSTACK;
  }
  release_locks(leader(), open_files_);
  for (const Marked& memory : marked_) leader().execute(SYS_madvise, {memory.begin, memory.bytes, memory.opposite});
  shared_state_ = shared_state_of(process_.real_id, open_files_);
}

void SavedProcess::fork(Watchdog& watchdog) {
  if (shared_state_of(process_.real_id, open_files_) != shared_state_) throw Error("the snapshot can no longer be restored");
  cpu_set_t core{};
  if (sched_getaffinity(0, sizeof core, &core) == 0) sched_setaffinity(process_.real_id, sizeof core, &core);
  copy_ = made_or_thrown(leader().execute(SYS_clone, {}));
  Tracee copy(watchdog, copy_, copy_, 0);
  copy.await_birth();
  copy.prepare_release();
  copy.release(copy.registers());
}

void SavedProcess::adopt() {
  pid_t& group = process_.program->group;
  if (group == process_.real_id) group = copy_;  // a program's first process is adopted before the others
  process_.real_id = copy_;
  leader().attach(copy_, group);
  leader().park(ClockPage::system_call());
  made_or_thrown(leader().execute(SYS_setpgid, {0, static_cast<std::uint64_t>(group)}));
  for (const Marked& memory : marked_) leader().execute(SYS_madvise, {memory.begin, memory.bytes, memory.advice});
  restore_open_files(leader(), open_files_);
  for (const SavedThread& other : std::span(threads_).subspan(1)) add_thread(other);
  for (const SavedThread& saved : threads_) saved.tracee->restore(saved.state), saved.tracee->has_siblings = threads_.size() > 1;
}

void SavedProcess::add_thread(const SavedThread& saved) {
  constexpr std::uint64_t kThread = CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD | CLONE_SYSVSEM;
  Tracee& tracee = *saved.tracee;
  tracee.become(made_or_thrown(leader().execute(SYS_clone, {kThread})), copy_, process_.program->group);
  tracee.await_birth();
  if ((saved.signal_stack.ss_flags & SS_DISABLE) == 0 && tracee.write(ClockPage::kScratch, &saved.signal_stack, sizeof saved.signal_stack))
    tracee.execute(SYS_sigaltstack, {ClockPage::kScratch});
  if (saved.name != threads_.front().name && tracee.write(ClockPage::kScratch, saved.name.c_str(), saved.name.size() + 1))
    tracee.execute(SYS_prctl, {PR_SET_NAME, ClockPage::kScratch});
}

bool SavedProcess::holds_a_lock() const { return holds_any_lock(process_.real_id, open_files_); }

void SavedProcess::reap_copy() {
  if (copy_ == 0) return;
  ::kill(copy_, SIGKILL);  // its id is still taken, because only the original can reap it
  leader().execute(SYS_wait4, {static_cast<std::uint64_t>(std::exchange(copy_, 0)), 0, __WALL});
}

}  // namespace clio::tracer
