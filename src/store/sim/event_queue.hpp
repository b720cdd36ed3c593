#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "src/store/core/types.hpp"

namespace clio::store {

/// Something that will happen at a moment of virtual time.
struct Event {
  enum class Kind : std::uint8_t {
    message, timer, disk_done, flush, free, fault_begins, fault_ends, wake_session, next_operation, heal, membership,
    // Only in runs with rounds (simulated_rounds.cpp).
    end_of_link, release_link, end_of_sync, wake_rounds, end_of_rounds
  };
  Time at = 0;
  std::uint64_t order = 0;  ///< among events of the same time; those without one come last, in the order in which they were scheduled
  Kind kind = Kind::message;
  std::uint32_t who = 0;    ///< node, session, or fault of the schedule
  std::uint64_t what = 0;   ///< message (place in the pool), timer, whether to be a member
  std::uint64_t life = 0;   ///< of a node, of a timer, of a session's wake-up: void if it is no longer that one
};

/// Events by time, then by Event::order.
class EventQueue {
 public:
  void add(Event event) {
    if (event.order == 0) event.order = ++scheduled_ + (std::uint64_t{1} << 62);
    heap_.push_back(event);
    std::push_heap(heap_.begin(), heap_.end(), later);
  }
  [[nodiscard]] bool empty() const { return heap_.empty(); }
  Event take() {
    std::pop_heap(heap_.begin(), heap_.end(), later);
    const Event event = heap_.back();
    heap_.pop_back();
    return event;
  }

 private:
  static bool later(const Event& a, const Event& b) { return a.at != b.at ? a.at > b.at : a.order > b.order; }
  std::vector<Event> heap_;
  std::uint64_t scheduled_ = 0;
};

}  // namespace clio::store
