// The members of Kernel that make up Snapshots.
//
// Tested by tests/simulator/tracer/snapshot_test.cpp.
#include <algorithm>

#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

/// Whether the real kernel holds a state of it that cannot be read out. That lasts only until its next turn.
bool is_in_transit(const Process* process) {
  const auto gets_signal = [](const std::unique_ptr<Thread>& thread) { return thread->delivering.has_value(); };
  return process->fresh || process->borrows_memory || std::ranges::any_of(process->threads, gets_signal);
}

template <class Action>
auto with_errors_of_tracees(const Action& action) try {
  return action();
} catch (const Tracee::Died&) {
  throw Error("a process of the snapshot has been killed");
}

}  // namespace

bool Kernel::freeze() {
  processes_.sweep();
  const std::vector<Process*> running = processes_.running();
  if (!why_not_frozen_.empty() || !lasting_change().empty() || std::ranges::any_of(running, is_in_transit)) return false;
  try {
    snapshot_ = std::make_unique<Snapshot>(*this);
  } catch (const Error& error) {
    why_not_frozen_ = error.what();
    return false;
  }
  clock_page_.share_with_forks();
  with_errors_of_tracees([this] { snapshot_->freeze(); });
  return true;
}

std::optional<int> Kernel::branch() {
  return with_errors_of_tracees([this] { return snapshot_->branch(); });
}

std::string Kernel::lasting_change() const {
  if (const std::string path = files_->changed_outside(); !path.empty())
    return "a program writes to " + path + ", outside the data directory";
  // Linux lets such a file be linked only once.
  const auto is_saved = [this](FileKey key) { return snapshot_ && snapshot_->files().has_unnamed(key); };
  return std::ranges::any_of(files_->named_later(), is_saved)
             ? "a program creates a link to a file that was opened with O_TMPFILE during the cluster start"
             : "";
}

std::string Kernel::obstacle() const {
  if (std::string change = lasting_change(); !change.empty()) return change;
  const std::string folder = snapshot_ ? snapshot_->files().lost_folder() : "";
  return folder.empty() ? why_not_frozen_
                        : "a program removes or renames the directory " + folder + ", which was created during the cluster start";
}

void Kernel::reseed(std::uint64_t seed) {
  options_.seed = seed;
  scheduler_.reseed(seed);
  for (auto& [id, one] : hosts_) one.random = Host(id, seed).random;
  files_->reseed(seed);
}

int Kernel::hand_over(HostId id) {
  Process* busiest = nullptr;
  for (Process* process : processes_.running()) {
    if (process->host.id != id || process->fresh || (writer_ != nullptr && process->program.get() != writer_)) continue;
    if (busiest == nullptr || process->cpu_time >= busiest->cpu_time) busiest = process;
  }
  if (busiest == nullptr) return 0;
  // All threads are parked first, because a thread that is let go stops the others.
  std::vector<Tracee::State> states;
  for (const std::unique_ptr<Thread>& thread : busiest->threads) {
    states.push_back(thread->tracee.state());
    thread->tracee.park(ClockPage::system_call());
    thread->tracee.prepare_release();
  }
  for (std::size_t i = 0; i < states.size(); ++i) busiest->threads[i]->tracee.release(states[i].registers);
  spawner_.leave_core();
  return busiest->real_id;
}

}  // namespace clio::tracer
