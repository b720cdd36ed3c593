// What first-in first-out order forces on the values of a queue that were enqueued once and dequeued once.
//
// Such values leave in the order in which they came, and none of them is inside when the queue is found empty. These rules extend session
// order until nothing is new or there is a cycle. Any values may be judged without the others, so windows of a few dequeues keep it linear.
//
// Tested by tests/checker/sequential/counting_test.cpp.

#include "checker/engines/sequential/fifo_order.hpp"

#include <algorithm>
#include <array>
#include <bitset>
#include <set>
#include <span>
#include <unordered_map>
#include <utility>

namespace clio::sequential {
namespace {

constexpr std::size_t kFifoWindow = 32;  // dequeues

/// `ops`: pairs of an enqueue and its dequeue. A dequeue that found nothing is paired with itself.
bool forces_a_cycle(const BaseRelations& relations, std::span<const OpId> ops) {
  std::array<std::bitset<2 * kFifoWindow>, 2 * kFifoWindow> later{};  // transitively closed
  bool grown = false;
  const auto order = [&](std::size_t a, std::size_t b) {
    if (later[a][b]) return;
    grown = true;
    auto from_b = later[b];
    from_b.set(b);
    for (std::size_t i = 0; i < ops.size(); ++i) {
      if (i == a || later[i][a]) later[i] |= from_b;
    }
  };
  for (std::size_t a = 0; a < ops.size(); ++a) {
    for (std::size_t b = 0; b < ops.size(); ++b) {
      if ((a % 2 == 0 && b == a + 1) || relations.session_ordered(ops[a], ops[b])) order(a, b);
    }
  }
  while (std::exchange(grown, false)) {
    for (std::size_t a = 0; a < ops.size(); a += 2) {
      if (later[a][a] || later[a + 1][a + 1]) return true;
      for (std::size_t b = 0; b < ops.size(); b += 2) {
        if (a == b || (!later[a][b] && !later[a + 1][b + 1])) continue;
        const bool one_is_empty = ops[a] == ops[a + 1] || ops[b] == ops[b + 1];
        order(a, b);
        order(a + 1, one_is_empty ? b : b + 1);
      }
    }
  }
  return false;
}

}  // namespace

std::optional<std::vector<OpId>> contradicting_dequeues(const BaseRelations& relations, KeyId key) {
  const History& history = relations.history();
  std::unordered_map<ValueId, std::vector<OpId>> by_value;
  for (const OpId op : relations.on_key(key)) by_value[history.value(op)].push_back(op);
  const auto enqueues = [&](OpId op) { return history.kind(op) == Kind::enqueue; };
  std::vector<OpId> pairs;
  for (const OpId op : relations.on_key(key)) {
    if (enqueues(op) || relations.optional(op)) continue;
    const std::vector<OpId>& same = by_value[history.value(op)];
    const OpId other = same.front() == op ? same.back() : same.front();
    if (history.value(op) == kNull) pairs.insert(pairs.end(), {op, op});
    if (same.size() == 2 && enqueues(other)) pairs.insert(pairs.end(), {other, op});
  }
  for (std::size_t begin = 0; begin < pairs.size(); begin += kFifoWindow) {  // the windows overlap by half
    const auto window = std::span(pairs).subspan(begin, std::min(2 * kFifoWindow, pairs.size() - begin));
    if (!forces_a_cycle(relations, window)) continue;
    const std::set<OpId> core(window.begin(), window.end());
    return std::vector(core.begin(), core.end());
  }
  return std::nullopt;
}

}  // namespace clio::sequential
