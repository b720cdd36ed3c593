#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <utility>

#include "src/simulator/runtime/runtime.hpp"

namespace clio {

/// Schedules one callback on a runtime. Setting the alarm again, or destroying it, cancels the callback.
class Alarm {
 public:
  explicit Alarm(Runtime& runtime) : runtime_(runtime) {}
  ~Alarm() { cancel(); }
  Alarm(const Alarm&) = delete;
  Alarm& operator=(const Alarm&) = delete;

  void at(run::Time when, std::function<void()> then) { runtime_.at(when, unless_cancelled(std::move(then))); }
  /// Like at(), for an operation or a fault of the scenario; see Runtime::planned_at().
  void planned_at(run::Time when, std::uint32_t rank, std::function<void()> then) {
    runtime_.planned_at(when, rank, unless_cancelled(std::move(then)));
  }
  void after(run::Time delay, std::function<void()> then) { at(runtime_.now() + delay, std::move(then)); }
  void cancel() { ++*newest_; }

 private:
  [[nodiscard]] std::function<void()> unless_cancelled(std::function<void()> then) {
    return [newest = newest_, number = ++*newest_, then = std::move(then)] {
      if (*newest == number) then();
    };
  }

  Runtime& runtime_;
  std::shared_ptr<std::uint64_t> newest_ = std::make_shared<std::uint64_t>(0);  ///< the number of the only callback that may still run
};

}  // namespace clio
