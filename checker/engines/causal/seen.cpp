// Breadth first, so that nothing is found by a longer way than it has to be: a depth counts reads. Tested by
// tests/checker/causal/many_sessions_test.cpp.

#include "checker/engines/causal/seen.hpp"

#include <algorithm>
#include <numeric>

namespace clio::causal {

Seen::Seen(const Events& events)
    : events_(&events), end_(events.session_count(), kNothing), side_number_(events.size() - events.first_side(), kNothing) {}

void Seen::forget() {
  for (const std::uint32_t session : sessions_) end_[session] = kNothing;
  for (const Event side : sides_) side_number_[side - events_->first_side()] = kNothing;
  sessions_.clear();
  sides_.clear();
  stretches_.clear();
  explored_ = size_ = 0;
}

void Seen::enter(Event e, std::uint32_t depth) {
  const Events& ev = *events_;
  const std::uint32_t session = ev.session_of(e);
  if (end_[session] == kNothing) {  // events() numbers the session of every event, also of a side event with nothing before it
    end_[session] = ev.begin(session);
    sessions_.push_back(session);
  }
  if (ev.is_side(e)) {
    std::uint32_t& number = side_number_[e - ev.first_side()];
    if (number != kNothing) return;
    number = 0;
    sides_.push_back(e);
    stretches_.push_back({e, e + 1, depth});
    ++size_;
    if (ev.before_side(e) == kNoEvent) return;
    e = ev.before_side(e);
  }
  if (e < end_[session]) return;
  stretches_.push_back({end_[session], e + 1, depth});
  size_ += e + 1 - end_[session];
  end_[session] = e + 1;
}

bool Seen::add(Event e, std::uint32_t depth, std::size_t most) {
  enter(e, 0);
  for (; explored_ < stretches_.size() && size_ <= most; ++explored_) {
    const Stretch stretch = stretches_[explored_];
    if (stretch.depth == depth) continue;
    for (Event at = stretch.from; at < stretch.to; ++at) {
      if (events_->has_source(at)) enter(events_->source(at), stretch.depth + 1);
    }
  }
  return size_ <= most;
}

Events Seen::events(std::uint32_t& session) {
  const Events& ev = *events_;
  if (key_number_.empty()) key_number_.resize(ev.key_count());
  std::sort(sessions_.begin(), sessions_.end());
  std::sort(sides_.begin(), sides_.end());
  Events part;
  part.relations_ = &ev.relations();
  std::vector<Event> all;
  all.reserve(size_);
  std::vector<std::uint32_t> keys;
  for (const std::uint32_t s : sessions_) {
    if (s == session) session = static_cast<std::uint32_t>(part.begin_.size());
    part.begin_.push_back(static_cast<Event>(all.size()));
    for (Event e = ev.begin(s); e < end_[s]; ++e) all.push_back(e);
  }
  part.begin_.push_back(static_cast<Event>(all.size()));
  const auto local_session = [&](std::uint32_t s) {
    return static_cast<std::uint32_t>(std::lower_bound(sessions_.begin(), sessions_.end(), s) - sessions_.begin());
  };
  const auto number_of = [&](Event e) -> Event {  // kNoEvent: it is not seen
    if (ev.is_side(e)) {
      const std::uint32_t number = side_number_[e - ev.first_side()];
      return number == kNothing ? kNoEvent : part.begin_.back() + number;
    }
    const std::uint32_t s = ev.session_of(e);
    return end_[s] == kNothing || e >= end_[s] ? kNoEvent : part.begin_[local_session(s)] + (e - ev.begin(s));
  };
  for (const Event side : sides_) {
    side_number_[side - ev.first_side()] = static_cast<std::uint32_t>(all.size()) - part.begin_.back();
    part.before_side_.push_back(ev.before_side(side) == kNoEvent ? kNoEvent : number_of(ev.before_side(side)));
    all.push_back(side);
  }
  for (const Event e : all) keys.push_back(ev.key(e));
  std::sort(keys.begin(), keys.end());
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
  for (std::size_t k = 0; k < keys.size(); ++k) key_number_[keys[k]] = static_cast<std::uint32_t>(k);
  part.key_count_ = keys.size();
  for (const Event e : all) {
    const Event source = ev.has_source(e) ? number_of(ev.source(e)) : ev.source(e);
    part.op_.push_back(ev.op(e));
    part.key_.push_back(key_number_[ev.key(e)] | (ev.writes(e) ? Events::kWrites : 0u));
    part.source_.push_back(ev.has_source(e) && source == kNoEvent ? kUndecided : source);
    part.session_.push_back(local_session(ev.session_of(e)));
  }
  part.arrival_.resize(all.size());
  std::iota(part.arrival_.begin(), part.arrival_.end(), Event{0});
  std::sort(part.arrival_.begin(), part.arrival_.end(), [&](Event a, Event b) { return part.op_[a] < part.op_[b]; });
  return part;
}

}  // namespace clio::causal
