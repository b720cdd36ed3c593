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

/// Virtual time, and what is due when. Hosts read it through their own clocks (host.hpp).
class Agenda {
 public:
  using Key = std::pair<Nanos, std::uint64_t>;

  [[nodiscard]] Nanos now() const { return now_; }
  void advance(Nanos by) { now_ += by; }
  Key at(Nanos when, std::function<void()> then) { return due_.emplace(Key{std::max(when, now_), ++made_}, std::move(then)).first->first; }
  void at_rank(Nanos when, std::uint32_t rank, std::function<void()> then) { due_[{when, rank}] = std::move(then); }
  void cancel(const Key& key) { const auto entry = due_.extract(key); }  // its destructor may use the agenda
  void clear() {
    while (!due_.empty()) cancel(due_.begin()->first);
  }

  [[nodiscard]] Nanos next() const { return due_.empty() ? kNever : due_.begin()->first.first; }
  /// Precondition: something is due at some time.
  void run_next() {
    const auto entry = due_.extract(due_.begin());
    now_ = std::max(now_, entry.key().first);
    entry.mapped()();
  }

 private:
  Nanos now_ = 0;
  std::uint64_t made_ = std::numeric_limits<std::uint32_t>::max();  ///< above all ranks
  std::map<Key, std::function<void()>> due_;
};

/// At most one entry of the agenda, which goes with this object.
class Timer {
 public:
  explicit Timer(Agenda& agenda) : agenda_(agenda) {}
  ~Timer() { cancel(); }
  Timer(const Timer&) = delete;
  Timer& operator=(const Timer&) = delete;

  /// Replaces what was set before. kNever only cancels.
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
