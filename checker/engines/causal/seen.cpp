// Breadth first, so that nothing is found by a longer way than it has to be: a depth counts reads. Tested by
// tests/checker/causal/many_sessions_test.cpp.

#include "checker/engines/causal/seen.hpp"

#include <algorithm>
#include <numeric>

namespace clio::causal {

Seen::Seen(const EventOrder<Events>& order)
    : order_(&order), events_(&order.events()), lanes_(order.lane_count()), key_number_(events_->key_count(), kNothing) {}

Events Seen::window(std::uint32_t& session, std::uint32_t depth, Position floor) {
  floor_ = floor;
  collect(events_->end(session) - 1, depth);
  Events window;
  window.relations_ = &events_->relations();
  number_lanes(window);
  copy_events(window);
  session = lanes_[session].session;
  for (const std::uint32_t lane : opened_) lanes_[lane] = {};
  opened_.clear();
  return window;
}

void Seen::collect(Event top, std::uint32_t depth) {
  stretches_.clear();
  enter(top, 0);
  for (std::size_t i = 0; i < stretches_.size() && stretches_[i].depth < depth; ++i) {
    const Stretch stretch = stretches_[i];
    for (Event e = stretch.from; e < stretch.to; ++e) {
      if (events_->has_source(e)) enter(events_->source(e), stretch.depth + 1);
    }
  }
}

/// Adds an event and what precedes it in its session.
void Seen::enter(Event e, std::uint32_t depth) {
  if (order_->position(e) < floor_) return;
  const std::uint32_t number = order_->lane(e);
  const bool side = events_->is_side(e);
  Lane& lane = open(number, side ? e : events_->begin(number), e);
  if (e < lane.to) return;
  stretches_.push_back({lane.to, e + 1, depth});
  lane.to = e + 1;
  if (!side) return;
  const std::uint32_t session = events_->session_of(e);
  open(session, events_->begin(session), events_->end(session));  // a side event needs its session, even if that stays empty
  if (events_->before_side(e) != kNoEvent) enter(events_->before_side(e), depth);
}

/// A lane that is new to the window starts at the first event of [begin, end) that is not below the floor, or else at `end`.
Seen::Lane& Seen::open(std::uint32_t lane, Event begin, Event end) {
  if (lanes_[lane].from == kNothing) {
    const std::span<const Position> positions(&order_->position(0) + begin, end - begin);
    const auto below = std::ranges::lower_bound(positions, floor_) - positions.begin();
    lanes_[lane].from = lanes_[lane].to = begin + static_cast<Event>(below);
    opened_.push_back(lane);
  }
  return lanes_[lane];
}

void Seen::number_lanes(Events& window) {
  std::ranges::sort(opened_);  // sessions come before side events
  Event size = 0, first_side = 0;
  for (const std::uint32_t number : opened_) {
    Lane& lane = lanes_[number];
    lane.first_number = size;
    size += lane.to - lane.from;
    if (number < events_->session_count()) {
      lane.session = static_cast<std::uint32_t>(window.begin_.size());
      window.begin_.push_back(lane.first_number);
      first_side = size;
    } else {
      const Event before = events_->before_side(lane.from);
      lane.session = lanes_[events_->session_of(lane.from)].session;
      window.before_side_.push_back(before == kNoEvent ? kNoEvent : number_of(before));
    }
  }
  window.begin_.push_back(first_side);
  window.op_.resize(size);
  window.key_.resize(size);
  window.source_.resize(size);
  window.session_.resize(size);
  window.arrival_.resize(size);
  std::iota(window.arrival_.begin(), window.arrival_.end(), Event{0});  // NOLINT(modernize-use-ranges)
}

void Seen::copy_events(Events& window) {
  const Events& events = *events_;
  std::vector<std::uint32_t> keys;
  for (const std::uint32_t number : opened_) {
    const Lane lane = lanes_[number];
    for (Event e = lane.from, copy = lane.first_number; e < lane.to; ++e, ++copy) {
      std::uint32_t& key = key_number_[events.key(e)];
      if (key == kNothing) {
        key = static_cast<std::uint32_t>(keys.size());
        keys.push_back(events.key(e));
      }
      window.op_[copy] = events.op(e);
      window.key_[copy] = key | (events.writes(e) ? Events::kWrites : 0U);
      window.source_[copy] = events.has_source(e) ? std::min(number_of(events.source(e)), kFromInitial) : events.source(e);
      window.session_[copy] = lane.session;
    }
  }
  window.key_count_ = keys.size();
  for (const std::uint32_t key : keys) key_number_[key] = kNothing;
}

/// The event's number in the window, or kNoEvent, which is above kFromInitial.
Event Seen::number_of(Event e) const {
  const Lane& lane = lanes_[order_->lane(e)];
  return e - lane.from < lane.to - lane.from ? lane.first_number + (e - lane.from) : kNoEvent;
}

}  // namespace clio::causal
