// Tested by tests/adapters/jepsen_objects_test.cpp.
#include "adapters/formats/jepsen/locks.hpp"

#include <map>
#include <optional>
#include <string>

namespace clio::jepsen {
namespace {

struct Process {
  std::uint32_t first_at = 0;           ///< position of its first event
  std::uint32_t crashed_at = 0;         ///< of the :info that was its last event; 0: it did not crash
  std::optional<Function> begins_with;  ///< the first of its operations that may have taken effect
};
using Processes = std::map<std::int64_t, Process>;

Processes processes_of(const Log& log) {
  Processes processes;
  for (const Recorded& recorded : log.operations) {
    if (recorded.by != Recorded::By::number) continue;
    const auto [entry, added] = processes.try_emplace(recorded.process);
    if (added) entry->second.first_at = recorded.called_at;
    entry->second.crashed_at = recorded.outcome == Outcome::info ? recorded.returned_at : 0;
    if (!entry->second.begins_with && recorded.outcome != Outcome::fail) entry->second.begins_with = recorded.function;
  }
  return processes;
}

/// Whether each process from `threads` on follows one that had crashed; takes from `steps`.
bool explains(const Processes& processes, std::int64_t threads, std::size_t& steps) {
  for (auto process = processes.lower_bound(threads); process != processes.end(); ++process) {
    if (steps == 0) return false;
    --steps;
    const auto before = processes.find(process->first - threads);
    if (before == processes.end() || before->second.crashed_at == 0 || before->second.crashed_at >= process->second.first_at) return false;
  }
  return true;
}

}  // namespace

void follow_locks(Log& log) {
  const Processes processes = processes_of(log);
  if (processes.size() < 2 || processes.begin()->first < 0) return;
  const std::int64_t greatest = processes.rbegin()->first;
  std::size_t steps = 64 * processes.size();
  std::int64_t threads = 0;
  // The greatest process follows one of the others.
  for (auto before = processes.rbegin(); before != processes.rend() && threads == 0 && steps != 0; ++before) {
    const std::int64_t candidate = greatest - before->first;
    if (candidate >= 2 && before->second.crashed_at != 0 && explains(processes, candidate, steps)) threads = candidate;
  }
  if (threads == 0) return;
  std::map<std::int64_t, std::int64_t> same_as;
  for (const auto& [number, process] : processes) {
    if (number < threads || process.begins_with != Function::release) continue;
    const auto before = same_as.find(number - threads);
    same_as[number] = before == same_as.end() ? number - threads : before->second;
  }
  if (same_as.empty()) return;
  for (Recorded& recorded : log.operations) {
    if (recorded.by != Recorded::By::number) continue;
    if (const auto same = same_as.find(recorded.process); same != same_as.end()) recorded.process = same->second;
  }
  add_reader_note(log, "the process numbers suggest " + std::to_string(threads) + " threads, so Clio assumes that process " +
                           std::to_string(same_as.begin()->first) + " runs on the same thread as process " +
                           std::to_string(same_as.begin()->second) + " (which ended with :info) and may release that process's locks");
}

}  // namespace clio::jepsen
