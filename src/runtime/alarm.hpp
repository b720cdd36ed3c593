#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <utility>

#include "src/runtime/runtime.hpp"

namespace clio {

/// One call at a later time of a runtime. Setting the alarm again, or destroying it, cancels the call.
class Alarm {
 public:
  explicit Alarm(Runtime& runtime) : runtime_(runtime) {}
  ~Alarm() { cancel(); }
  Alarm(const Alarm&) = delete;
  Alarm& operator=(const Alarm&) = delete;

  void at(run::Time when, std::function<void()> then) {
    runtime_.at(when, [newest = newest_, number = ++*newest_, then = std::move(then)] {
      if (*newest == number) then();
    });
  }
  void after(run::Time delay, std::function<void()> then) { at(runtime_.now() + delay, std::move(then)); }
  void cancel() { ++*newest_; }

 private:
  Runtime& runtime_;
  std::shared_ptr<std::uint64_t> newest_ = std::make_shared<std::uint64_t>(0);  ///< shared with calls that outlive the alarm
};

}  // namespace clio
