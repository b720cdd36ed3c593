// A trace shows when a message reached a node, but not when the node read it or what it did about it. So this file states only the order of
// events. Messages that arrive at the same time, as after a partition, all precede the node's next action.
//
// Tested by tests/analysis/report/story_test.cpp.
#include "src/analysis/report/html/arrivals.hpp"

#include <algorithm>
#include <limits>

namespace clio {
namespace {

/// The events of one node, each list in the order of the trace.
struct NodeEvents {
  std::vector<Trace::Message*> arrivals;
  std::vector<std::size_t> restarts;  ///< the lines at which it stops, or starts again

  /// The last of `restarts` between two lines, or 0.
  [[nodiscard]] std::size_t restart_between(std::size_t first, std::size_t last) const {
    const auto next = std::ranges::lower_bound(restarts, last);
    return next != restarts.begin() && *std::prev(next) > first ? *std::prev(next) : 0;
  }

  /// Marks the last arrivals before an action of the node, unless they came before `since`. Returns the line of the very last, or 0.
  std::size_t mark_before(Time since, Time at, std::size_t line = std::numeric_limits<std::size_t>::max()) {
    auto next =
        std::ranges::partition_point(arrivals, [&](const Trace::Message* one) { return one->arrived <= at && one->arrival_line < line; });
    if (next == arrivals.begin() || (*std::prev(next))->arrived < since) return 0;
    const Trace::Message& last = **std::prev(next);
    while (next != arrivals.begin() && (*--next)->arrived == last.arrived && !(*next)->precedes_action) (*next)->precedes_action = true;
    return last.arrival_line;
  }
};

}  // namespace

void relate_arrivals(Trace& trace) {
  std::vector<NodeEvents> nodes(trace.nodes.size());
  for (const Trace::Note& note : trace.notes) {
    const std::string& what = trace.texts[note.what];
    if (what == "stopped" || (what == "started" && !nodes[note.node].restarts.empty())) nodes[note.node].restarts.push_back(note.line);
  }
  for (Trace::Message& message : trace.messages) {
    if (message.lost || message.arrived == kNever || message.is_handshake) continue;
    nodes[message.to].arrivals.push_back(&message);
    message.sender_restart = nodes[message.from].restart_between(message.line, message.arrival_line);
    message.receiver_restart = nodes[message.to].restart_between(message.line, message.arrival_line);
  }
  for (NodeEvents& node : nodes)
    std::ranges::sort(node.arrivals, [](const auto* a, const auto* b) { return a->arrival_line < b->arrival_line; });

  for (Trace::Note& note : trace.notes) {
    const bool is_exit = trace.texts[note.what] == "stopped" && note.text != 0;
    if (!is_exit && trace.texts[note.what] != "logged") continue;
    const std::size_t arrival = nodes[note.node].mark_before(-kNever, note.at, note.line);
    const auto hides_later = [&](const Trace::Gap& gap) {
      return gap.part == Trace::Part::events && gap.last_line > arrival && gap.first_line < note.line;
    };
    if (nodes[note.node].restart_between(arrival, note.line) == 0 && std::ranges::none_of(trace.gaps, hides_later))
      note.preceded_by = arrival;
  }
  const Time soon = 20'000 * trace.microsecond;  // long enough for a usual sync
  for (const Trace::Reply& reply : trace.replies) nodes[reply.node].mark_before(reply.at - soon, reply.at);
  for (const Trace::Exchange& exchange : trace.exchanges) {
    if (exchange.answer) nodes[exchange.node].mark_before(exchange.at - soon, exchange.at, exchange.line);
  }
  for (const Trace::Message& message : trace.messages) {
    if (!message.is_heartbeat && !message.is_handshake) nodes[message.from].mark_before(message.sent - soon, message.sent, message.line);
  }
  for (Trace::Message& message : trace.messages) {
    if (message.precedes_action || message.sender_restart != 0 || message.receiver_restart != 0) message.is_heartbeat = false;
  }
}

}  // namespace clio
