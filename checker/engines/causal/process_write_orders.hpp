#pragma once

#include <algorithm>
#include <atomic>
#include <memory>
#include <numeric>
#include <vector>

#include "checker/engines/causal/many_sessions.hpp"
#include "checker/engines/causal/unserved_processes.hpp"
#include "checker/engines/causal/write_order.hpp"
#include "checker/budget/reservation.hpp"
#include "checker/support/first_false.hpp"
#include "checker/support/object_pool.hpp"

namespace clio::causal {

/// What a session guarantee says of all processes.
struct WriteOrders {
  bool spent = false;  ///< the budget ended first, and nothing was refuted
  std::vector<std::vector<OpId>> conflicts;  ///< of the first process without an order, or of all such processes
};

/// An order of the writes for each process that reads: the session guarantees, for operations and for transactions.
template <class Layout>
[[nodiscard]] WriteOrders process_write_orders(const Layout& events, Visibility sees, Budget& budget, bool all_conflicts) {
  Reservation reservation(budget, SessionWrites<Layout>::bytes(events));
  if (budget.spent_now()) return {.spent = true, .conflicts = {}};
  const SessionWrites<Layout> writes(events);
  using Order = WriteOrder<Layout>;
  reservation.add(std::min<std::size_t>(budget.jobs(), events.session_count()) * Order::bytes(writes));
  if (budget.spent_now()) return {.spent = true, .conflicts = {}};
  std::vector<std::uint32_t> processes(events.session_count());
  std::iota(processes.begin(), processes.end(), 0u);
  if (processes.size() >= kManySessions) {
    const Reservation filter(budget, EventOrder<Layout>::bytes(events));
    if (budget.spent_now()) return {.spent = true, .conflicts = {}};
    keep_unserved_processes(writes, sees, budget, processes);
  }
  std::vector<std::vector<OpId>> conflict_of(events.session_count());
  std::atomic<bool> spent{false};
  ObjectPool<Order> pool([&] { return std::make_unique<Order>(writes, sees); });
  const auto has_order = [&](std::size_t i) {
    const std::uint32_t process = processes[i];
    auto order = pool.borrow();
    const typename Order::End outcome = order->run(process, budget);
    if (outcome == Order::End::spent) spent = true;
    if (outcome == Order::End::impossible) conflict_of[process] = order->why();
    pool.give_back(std::move(order));
    return outcome == Order::End::exists;
  };
  first_false(processes.size(), budget.jobs(), has_order, all_conflicts);
  WriteOrders orders;
  for (std::vector<OpId>& conflict : conflict_of) {
    if (!conflict.empty() && (orders.conflicts.empty() || all_conflicts)) orders.conflicts.push_back(std::move(conflict));
  }
  orders.spent = orders.conflicts.empty() && spent;
  return orders;
}

}  // namespace clio::causal
