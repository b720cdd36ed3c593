// Tested by tests/servers/snapshots_test.cpp.
#include "src/cli/order_taker.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>

#include "src/run/same_past.hpp"
#include "src/subjects/snapshot_pool.hpp"

namespace clio {

void OrderTaker::read_order() {
  std::ifstream file(request_.orders, std::ios::binary);
  Order order = Order::read(file);
  for (auto& [name, value] : request_.settings) value = order.settings[name];
  request_.scenario = order.scenario;
  asked_ = asked_run(request_);
  moments_ = std::move(order.moments);
}

/// Real time decides only where snapshots are, and those change no run.
bool OrderTaker::is_worth_a_snapshot() const {
  constexpr int kChainMax = 8, kSavedCosts = 4;
  if (snapshots_before_ == 0 || snapshots_before_ >= kChainMax) return false;
  return run::snapshot_policy() == run::SnapshotPolicy::always || Clock::now() - branched_ > kSavedCosts * cost_of_branch_;
}

void OrderTaker::serve(tracer::Snapshots& snapshots, std::optional<run::Time> now) {
  const run::Scenario past = static_cast<const run::Scenario&>(asked_.scenario.config), &wanted = asked_.scenario.config;
  for (++snapshots_before_;;) {
    const Clock::time_point began = Clock::now();
    const std::optional<int> status = snapshots.branch();
    branched_ = Clock::now(), cost_of_branch_ = branched_ - began;
    if (!status) return;
    if (char wake = 0; !WIFEXITED(*status) || WEXITSTATUS(*status) != Order::kOrderRefused) {
      // A branch that was killed may have left anything behind.
      if (::write(Order::kAnswers, &*status, sizeof *status) < 0 || ::read(STDIN_FILENO, &wake, 1) != 1 || !WIFEXITED(*status)) break;
    }
    read_order();
    if (!same_start(past, wanted) || (now && same_until(past, wanted) <= *now)) break;
  }
  _exit(Order::kOrderRefused);
}

std::optional<run::Time> OrderTaker::at_moment(tracer::Snapshots& snapshots, std::optional<run::Time> now) {
  try {
    if (!now) read_order();
    if ((!now || is_worth_a_snapshot()) && snapshots.freeze()) serve(snapshots, now);
  } catch (const std::exception&) {  // the asker then makes the run without a snapshot
    _exit(Order::kOrderFailed);
  }
  const auto next = std::upper_bound(moments_.begin(), moments_.end(), now.value_or(0));
  return snapshots_before_ == 0 || next == moments_.end() ? std::nullopt : std::optional(*next);
}

}  // namespace clio
