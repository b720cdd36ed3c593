#pragma once

#include <atomic>
#include <chrono>

#include "src/apps/cli/output/stoppable_thread.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"

namespace clio {

/// If a stop signal arrives while this object exists, the object sets the flag `over` one second later. The delay leaves time to check the
/// data that was already read.
class GraceAfterSignal {
 public:
  explicit GraceAfterSignal(std::atomic<bool>& over) {
    thread_.start([this, &over] {
      while (!StopOnSignal::asked().load() && thread_.sleep(std::chrono::milliseconds(50))) {
      }
      if (thread_.sleep(std::chrono::seconds(1))) over.store(true);
    });
  }

 private:
  StoppableThread thread_;
};

}  // namespace clio
