#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/tracer/crash_stack.hpp"
#include "src/simulator/tracer/process.hpp"
#include "src/simulator/tracer/traps/sites.hpp"

namespace clio::tracer {

/// Keeps the traps, and the breakpoints that stand for them in the code of processes.
class TrapTable final : public Traps {
 public:
  explicit TrapTable(Kernel& kernel) : kernel_(kernel) {}

  [[nodiscard]] std::vector<const Sites*> sites(HostId host) const override;
  [[nodiscard]] Id set(Trap trap) override;
  void remove(Id trap) override;

  /// Plants the breakpoints that its process lacks. Throws Error.
  void before_run(Thread& thread);
  /// The thread has stopped at one of Process::breakpoints. It is either held, or can go on as if there had been none. Returns the wait
  /// status if it has stopped again for another reason.
  [[nodiscard]] std::optional<int> arrive(Thread& thread, Address address);
  /// Precondition: it is held.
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
