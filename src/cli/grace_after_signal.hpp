#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <stop_token>
#include <thread>

#include "src/record/stop_on_signal.hpp"

namespace clio {

/// While it lives, it sets a flag a second after a signal has asked to stop. That second is for judging what is at hand.
class GraceAfterSignal {
 public:
  explicit GraceAfterSignal(std::atomic<bool>& over)
      : thread_([&over](const std::stop_token& destroyed) {
          std::mutex mutex;
          std::unique_lock lock(mutex);
          std::condition_variable_any never;
          const auto wait = [&](std::chrono::milliseconds time) { never.wait_for(lock, destroyed, time, [] { return false; }); };
          while (!destroyed.stop_requested() && !StopOnSignal::asked().load()) wait(std::chrono::milliseconds(50));
          wait(std::chrono::seconds(1));
          over.store(true);
        }) {}

 private:
  std::jthread thread_;
};

}  // namespace clio
