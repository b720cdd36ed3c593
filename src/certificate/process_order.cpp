// Builds the order of a process from its end. An event can be placed once all that must follow it is placed. A read of the process locks
// its key until its source is placed, and other writes of the key wait meanwhile.
//
// Placing any other event never does harm, so these go first. The reads of the process are a chain, so at most one of them is ready.
// The walk therefore has no choice, and if it gets stuck there is no order. Tested by tests/certificate/lagging_test.cpp.
#include "src/certificate/process_order.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace clio::certificate {

using verify::kNone;

class ProcessOrders::Walk {
 public:
  Walk(const ProcessOrders& orders, Index process)
      : events_(orders.events_), causal_(orders.causal_), process_(process), successors_(events_.size()), keys_(orders.cells_) {}

  std::optional<std::vector<Index>> order() && {
    std::size_t effective = 0;
    for (const Event& event : events_) {
      if (!event.effective) continue;
      ++effective;
      if (event.previous != kNone) ++successors_[event.previous];
      if (follows_source(event)) ++successors_[event.source];
    }
    for (Index u = 0; u < events_.size(); ++u) {
      if (events_[u].effective && successors_[u] == 0) offer(u);
    }
    while (!ready_.empty() || own_read_ != kNone) {
      Index u = kNone;
      if (ready_.empty()) {
        std::swap(u, own_read_);
      } else {
        u = ready_.back();
        ready_.pop_back();
      }
      place(u);
    }
    if (order_.size() < effective) return std::nullopt;
    std::reverse(order_.begin(), order_.end());
    return std::move(order_);
  }

 private:
  struct Key {
    bool locked = false;
    Index source = kNone;  // for which the lock waits; kNone: the initial value
    std::vector<Index> waiting;
  };

  [[nodiscard]] bool own_read(const Event& event) const { return event.reads && event.process == process_; }
  [[nodiscard]] bool follows_source(const Event& event) const { return event.source != kNone && (causal_ || own_read(event)); }

  void offer(Index u) {
    if (own_read(events_[u])) {
      own_read_ = u;
    } else {
      ready_.push_back(u);
    }
  }

  /// Places the event, or lets it wait for its key.
  void place(Index u) {
    const Event& event = events_[u];
    Key& key = keys_[event.cell];
    if (key.locked && (event.writes ? key.source != u : own_read(event) && key.source != event.source)) return key.waiting.push_back(u);
    order_.push_back(u);
    if (key.locked && event.writes) {
      key.locked = false;
      for (const Index waiting : key.waiting) offer(waiting);
      key.waiting.clear();
    }
    if (own_read(event)) {
      key.locked = true;
      key.source = event.source;
    }
    if (event.previous != kNone && --successors_[event.previous] == 0) offer(event.previous);
    if (follows_source(event) && --successors_[event.source] == 0) offer(event.source);
  }

  const std::vector<Event>& events_;
  bool causal_;
  Index process_;
  std::vector<std::uint32_t> successors_;  // by unit: those not placed yet
  std::vector<Key> keys_;
  std::vector<Index> ready_, order_;
  Index own_read_ = kNone;  // the one that is ready
};

ProcessOrders::ProcessOrders(const verify::Facts& facts, const std::map<Index, Index>& sources, Base base)
    : events_(facts.units.size()), cells_(std::max<std::size_t>(facts.cells.size(), 1)), causal_(base == Base::causal) {
  for (Index u = 0; u < events_.size(); ++u) {
    const verify::Unit& unit = facts.units[u];
    events_[u] = {.process = facts.process(u), .previous = unit.previous, .writes = !unit.writes.empty(), .effective = unit.ok};
    if (events_[u].writes) events_[u].cell = unit.writes.begin()->first;
  }
  for (const auto& [reading, source] : sources) {
    Event& event = events_[facts.readings[reading].unit];
    event.reads = true;
    event.cell = facts.readings[reading].cell;
    event.source = source;
    if (source != kNone) events_[source].effective = true;
  }
}

std::optional<std::vector<verify::Index>> ProcessOrders::of(Index process) const { return Walk(*this, process).order(); }

}  // namespace clio::certificate
