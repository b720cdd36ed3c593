#pragma once

#include <csignal>
#include <string>
#include <vector>

#include "src/simulator/tracer/snapshot/open_files.hpp"

namespace clio::tracer {

/// A process that is copied for each branch. The original never runs again.
class SavedProcess {
 public:
  /// Only looks at the process. Throws Error if it cannot be copied.
  SavedProcess(Process& process, std::vector<OpenFile> open_files, const SavedFiles& files);

  /// Takes the state of its threads. From here on the process cannot go on.
  void freeze();
  /// Makes a copy, which stands still and is not traced. Throws Error.
  void fork(Watchdog& watchdog);
  /// In the branch: traces the copy, gives it its threads, and puts it in the original's place. Throws Error.
  void adopt();
  /// In the original's tracer, once the branch has ended.
  void reap_copy();
  /// Whether a copy has taken a lock through a description that it shares with the original. A crash has not released that lock then.
  [[nodiscard]] bool holds_a_lock() const;

 private:
  struct SavedThread {
    Tracee* tracee;
    Tracee::State state = {};
    std::string name = {};
    stack_t signal_stack = {};
  };
  /// Memory that fork(2) would leave out or wipe.
  struct Marked {
    Address begin, bytes;
    std::uint64_t advice, opposite;
  };

  void read_mappings(const SavedFiles& files);
  void add_thread(const SavedThread& saved);
  [[nodiscard]] Tracee& leader() { return *threads_.front().tracee; }

  Process& process_;
  std::vector<OpenFile> open_files_;
  std::vector<SavedThread> threads_;  ///< the leader first
  std::vector<Marked> marked_;
  std::string shared_state_;
  pid_t copy_ = 0;
};

}  // namespace clio::tracer
