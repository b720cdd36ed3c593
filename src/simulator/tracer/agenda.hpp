#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <utility>

#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {

inline constexpr Nanos kNever = std::numeric_limits<Nanos>::max();

/// The simulator's event queue, which also keeps the virtual time. Programs see this time only through their host's clocks (host.hpp).
class Agenda {
 public:
  using Key = std::pair<Nanos, std::uint64_t>;

  [[nodiscard]] Nanos now() const { return now_; }
  void advance(Nanos by) { now_ += by; }
  Key at(Nanos when, std::function<void()> then) { return due_.emplace(Key{std::max(when, now_), ++made_}, std::move(then)).first->first; }
  void at_rank(Nanos when, std::uint32_t rank, std::function<void()> then) { due_[{when, rank}] = std::move(then); }
  /// Removes the entry before destroying its callback, because the callback's destructor may use this queue.
  void cancel(const Key& key) { const auto entry = due_.extract(key); }
  void clear() {
    while (!due_.empty()) cancel(due_.begin()->first);
  }

  [[nodiscard]] Nanos next() const { return due_.empty() ? kNever : due_.begin()->first.first; }
  /// Precondition: at least one callback is scheduled.
  void run_next() {
    const auto entry = due_.extract(due_.begin());
    now_ = std::max(now_, entry.key().first);
    entry.mapped()();
  }

 private:
  Nanos now_ = 0;
  /// A counter that orders at()'s callbacks if they are due at the same time. It starts above the largest `rank` that at_rank() accepts, so
  /// that callbacks from at_rank() run first.
  std::uint64_t made_ = std::numeric_limits<std::uint32_t>::max();
  std::map<Key, std::function<void()>> due_;
};

/// Schedules at most one callback on the event queue, and cancels the callback when the timer is destroyed.
class Timer {
 public:
  explicit Timer(Agenda& agenda) : agenda_(agenda) {}
  ~Timer() { cancel(); }
  Timer(const Timer&) = delete;
  Timer& operator=(const Timer&) = delete;

  /// Cancels the previous callback and, unless `when` is kNever, schedules `then`.
  void set(Nanos when, std::function<void()> then) {
    cancel();
    if (when != kNever) key_ = agenda_.at(when, std::move(then));
  }
  void cancel() {
    if (key_.second != 0) agenda_.cancel(std::exchange(key_, {}));
  }

 private:
  Agenda& agenda_;
  Agenda::Key key_;
};

}  // namespace clio::tracer
