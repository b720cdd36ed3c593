#pragma once

// A filter for the session guarantees, which saves most of the passes over the history if there are many processes.
//
// A store usually has one order of its writes that serves all processes. An EventOrder serves a process if none of its reads sees a write
// that it missed in that order. Each round drops the processes that the order serves, and sorts again with the edges that the others need.
// Different processes may be served by different rounds, because each process has an order of its own.
//
// Tested by tests/checker/transactional/large_histories_test.cpp.

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/engines/causal/event_order.hpp"
#include "checker/engines/causal/first_sight.hpp"
#include "checker/limits.hpp"

namespace clio::causal {

/// Removes some of the processes that have an order under the guarantee. Precondition: `processes` is ascending.
template <class Layout>
void keep_unserved_processes(const SessionWrites<Layout>& writes, Visibility sees, Budget& budget, std::vector<std::uint32_t>& processes) {
  constexpr int kRoundsMax = 16;
  const Layout& events = writes.events();
  std::vector<Write> write_of(events.size());
  for (Write w = 0; w < writes.size(); ++w) write_of[writes.event(w)] = w;
  EventOrder<Layout> order(events);
  FirstSight<Layout> sight(writes, sees);
  std::size_t new_edges = 0;
  const auto serves = [&](std::uint32_t process) {
    std::size_t broken = 0;
    for (std::uint32_t i = writes.reads_begin(process); i < writes.reads_end(process); ++i) {
      const Event source = events.read_source(writes.read(i).id);
      const std::span<const Position> missed = order.missed_writes(writes.read(i).id, source);
      const auto seen =
          std::find_if(missed.rbegin(), missed.rend(), [&](Position at) { return sight.of(write_of[order.order()[at]]) <= i; });
      if (seen == missed.rend()) continue;
      if (source == kFromInitial) return false;
      order.require(order.order()[*seen], source);
      ++broken;
    }
    new_edges += broken;
    return broken == 0;
  };
  for (int round = 0; round < kRoundsMax && order.sort(); ++round) {
    new_edges = 0;
    sight.forget();
    std::vector<std::uint32_t> unserved;
    for (auto process = processes.rbegin(); process != processes.rend(); ++process) {
      if (budget.spent()) return;
      sight.compute_earlier(*process);
      if (!serves(*process)) unserved.push_back(*process);
    }
    processes.assign(unserved.rbegin(), unserved.rend());
    if (new_edges == 0) return;
  }
}

}  // namespace clio::causal
