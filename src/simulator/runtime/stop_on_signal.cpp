// Tested by tests/apps/cli/stop_on_signal_test.cpp and tests/testing/gate/gate_test.cpp.
#include "src/simulator/runtime/stop_on_signal.hpp"

#include <unistd.h>

#include <csignal>
#include <cstdint>

#include "checker/platform/platform.hpp"

namespace clio {
namespace {

std::atomic<int> signal_number{0};
std::atomic<bool> stop_asked{false};
std::atomic<std::int64_t> asked_at{0};  ///< seconds on the monotonic clock
const StopOnSignal* outermost_stop = nullptr;
pid_t outermost_stop_pid = 0;  ///< a forked child begins anew

void on_signal(int caught) {
  if (signal_number.load() == 0) {
    asked_at.store(platform::monotonic_seconds());
    signal_number.store(caught);
    stop_asked.store(true);
  } else if (platform::monotonic_seconds() > asked_at.load() + 1) {
    (void)std::signal(caught, SIG_DFL);
    (void)std::raise(caught);
  }
}

}  // namespace

std::string stop_text(int signal) {
  return signal == kLimitSignal ? "the run's time limit was reached" : "stopped by signal " + std::to_string(signal);
}

StopOnSignal::StopOnSignal() {
  if (outermost_stop != nullptr && outermost_stop_pid == getpid()) return;
  outermost_stop = this;
  outermost_stop_pid = getpid();
  signal_number.store(0);
  stop_asked.store(false);
  for (const int number : {SIGINT, SIGTERM, kLimitSignal}) (void)std::signal(number, on_signal);
}
StopOnSignal::~StopOnSignal() {
  if (outermost_stop != this) return;
  outermost_stop = nullptr;
  for (const int number : {SIGINT, SIGTERM, kLimitSignal}) (void)std::signal(number, SIG_DFL);
}

const std::atomic<int>& StopOnSignal::number() { return signal_number; }
const std::atomic<bool>& StopOnSignal::asked() { return stop_asked; }

}  // namespace clio
