#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/tracer/crash_stack.hpp"
#include "src/simulator/tracer/process.hpp"
#include "src/simulator/tracer/traps/sites.hpp"

namespace clio::tracer {

/// Manages the traps, and the breakpoints that implement them in the code of processes.
class TrapTable final : public Traps {
 public:
  explicit TrapTable(Kernel& kernel) : kernel_(kernel) {}

  [[nodiscard]] std::vector<const Sites*> sites(HostId host) const override;
  [[nodiscard]] Id set(Trap trap) override;
  void remove(Id trap) override;

  /// Inserts the breakpoints that the thread's process does not have yet. Throws Error.
  void before_run(Thread& thread);
  /// Handles a thread that has stopped at one of Process::breakpoints. Afterwards the thread is either paused, or can continue as if there
  /// had been no breakpoint. Returns the wait status if the thread has meanwhile stopped for another reason.
  [[nodiscard]] std::optional<int> arrive(Thread& thread, Address address);
  /// Call this when a thread dies. Precondition: a trap has paused the thread.
  void dies(const Thread& thread);

 private:
  struct Hold {
    Thread* thread;
    std::function<void()> ended;
  };

  void read_mappings(const Thread& thread);

  Kernel& kernel_;
  std::map<std::pair<std::string, ino_t>, FoundSites> files_;
  std::map<HostId, std::vector<const Sites*>> of_hosts_;
  std::map<Id, Trap> waiting_;
  std::map<Id, Hold> holds_;
  KnownPlaces places_;
  Id last_ = 0;
};

}  // namespace clio::tracer
