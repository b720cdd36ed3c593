#pragma once

#include <atomic>
#include <chrono>

#include "src/apps/cli/stoppable_thread.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"

namespace clio {

/// While it lives, it sets a flag a second after a signal has asked to stop. That second is for judging what is at hand.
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
