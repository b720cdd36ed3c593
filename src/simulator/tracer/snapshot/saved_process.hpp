#pragma once

#include <csignal>
#include <string>
#include <vector>

#include "src/simulator/tracer/snapshot/open_files.hpp"

namespace clio::tracer {

/// A process in a snapshot. Each branch (a continuation of the run from the snapshot) gets its own copy of the process. The original never
/// runs again.
class SavedProcess {
 public:
  /// Inspects the process without changing it. Throws Error if the process cannot be copied.
  SavedProcess(Process& process, std::vector<OpenFile> open_files, const SavedFiles& files);

  /// Saves the state of the process's threads. After this the process cannot continue.
  void freeze();
  /// Creates a copy, which is stopped and not traced. Throws Error.
  void fork(Watchdog& watchdog);
  /// Call this in the branch. Attaches to the copy, recreates its threads, and substitutes it for the original. Throws Error.
  void adopt();
  /// Reaps the copy. Call this in the process that took the snapshot, after the branch has exited.
  void reap_copy();
  /// True if a copy's file lock has leaked into the original process, through a shared open file description. Such a lock would wrongly
  /// survive a crash of the copy.
  [[nodiscard]] bool holds_a_lock() const;

 private:
  struct SavedThread {
    Tracee* tracee;
    Tracee::State state = {};
    std::string name = {};
    stack_t signal_stack = {};
  };
  /// A memory range marked with MADV_DONTFORK or MADV_WIPEONFORK, which fork(2) would not copy.
  struct Marked {
    Address begin, bytes;
    std::uint64_t advice, opposite;
  };

  void read_mappings(const SavedFiles& files);
  void add_thread(const SavedThread& saved);
  [[nodiscard]] Tracee& leader() { return *threads_.front().tracee; }

  Process& process_;
  std::vector<OpenFile> open_files_;
  std::vector<SavedThread> threads_;  ///< the main thread first
  std::vector<Marked> marked_;
  std::string shared_state_;
  pid_t copy_ = 0;
};

}  // namespace clio::tracer
