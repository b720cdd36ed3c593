// Sockets, pipes, timers, futexes and waiting signals are the tracer's own data, so a fork of the tracer copies them. What the real kernel
// keeps is copied apart: each process forks too, and files are put back in place. So the branches of a snapshot run one after another.
// rr makes its checkpoints in the same way.
//
// Only the task that traces a thread may give it orders. So the snapshot's tracer makes the copies and lets go of them, and the branch
// attaches to them.
//
// Tested by tests/simulator/tracer/snapshot_test.cpp.
#include "src/simulator/tracer/snapshot/snapshot.hpp"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <functional>

#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {

Snapshot::Snapshot(Kernel& kernel) : kernel_(kernel), files_(kernel.files().data_folder()) {
  std::vector<std::pair<Process*, std::vector<OpenFile>>> all;
  std::vector<OpenFile*> of_all;
  for (Process* process : kernel.processes().running()) {
    all.emplace_back(process, open_files_of(*process, kernel.files().data_folder(), files_));
    for (OpenFile& file : all.back().second) of_all.push_back(&file);
  }
  for (OpenFile* file : of_all) {
    const auto shares = [file](const OpenFile* other) { return other != file && other->may_be(*file); };
    if (!file->path.empty() && std::ranges::any_of(of_all, shares)) file->path.clear();
  }
  for (auto& [process, open_files] : all) processes_.emplace_back(*process, std::move(open_files), files_);
}

void Snapshot::freeze() {
  kernel_.watchdog().stop();  // its thread would not survive a fork
  files_.keep_inodes();
  for (SavedProcess& process : processes_) process.freeze();
  std::error_code unreadable;
  for (const std::filesystem::path& link : std::filesystem::directory_iterator("/proc/self/fd", unreadable)) {
    const int descriptor = std::stoi(link.filename());
    if (is_within(link_target(link), kernel_.files().data_folder()) && std::filesystem::is_regular_file(link, unreadable))
      positions_.emplace_back(descriptor, ::lseek(descriptor, 0, SEEK_CUR));
  }
  kernel_.spawner().leave_core();
}

pid_t Snapshot::fork_all() {
  if (std::exchange(files_are_used_, true)) files_.restore();
  for (const auto& [descriptor, position] : positions_) ::lseek(descriptor, position, SEEK_SET);
  kernel_.spawner().take_core();
  for (SavedProcess& process : processes_) process.fork(kernel_.watchdog());
  const pid_t child = ::fork();
  if (child < 0) throw Error(std::string("cannot create a process: ") + std::strerror(errno));
  return child;
}

std::optional<int> Snapshot::branch() {
  const pid_t parent = getpid(), child = fork_all();
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) _exit(1);
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    for (SavedProcess& process : processes_) process.adopt();
    kernel_.watchdog().start();
    return std::nullopt;
  }
  kernel_.spawner().leave_core();  // the branch has its lease now
  const int status = reap(child);
  for (SavedProcess& process : processes_) process.reap_copy();
  while (waitpid(-1, nullptr, __WALL | WNOHANG) > 0) {  // the branch's orphans
  }
  if (std::ranges::any_of(processes_, std::mem_fn(&SavedProcess::holds_a_lock)))
    throw Error("a program locked a file through a descriptor that it shares with the snapshot");
  return status;
}

}  // namespace clio::tracer
