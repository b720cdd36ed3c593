#pragma once

#include <atomic>
#include <chrono>
#include <thread>

#include "src/apps/cli/output/sleep.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"

namespace clio {

/// If a stop signal arrives while this object exists, the object sets the flag `over` one second later. The delay leaves time to check the
/// data that was already read.
class GraceAfterSignal {
 public:
  explicit GraceAfterSignal(std::atomic<bool>& over) {
    thread_ = std::jthread([&over](const std::stop_token& stop) {
      while (!StopOnSignal::asked().load() && sleep_unless_stopped(stop, std::chrono::milliseconds(50))) {
      }
      if (sleep_unless_stopped(stop, std::chrono::seconds(1))) over.store(true);
    });
  }

 private:
  std::jthread thread_;
};

}  // namespace clio
