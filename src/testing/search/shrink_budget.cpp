// A budget in runs gives the same result on a busy machine as on an idle one. A try costs the share of the whole run's operations and
// faults that it has, so a run that shrinks well gets more tries.
//
// Tested by tests/testing/search/shrink_test.cpp.
#include "src/testing/search/shrink_budget.hpp"

#include <algorithm>

namespace clio::run {
namespace {

constexpr double kCheapestTry = 0.2;                         // in whole runs: even an empty run has to start and to settle
constexpr std::size_t kPatienceMin = 12, kPatienceMax = 40;  // tries without progress; a small run has few candidates left

}  // namespace

ShrinkBudget::ShrinkBudget(const ShrinkOptions& options, const RunRecord& whole)
    : options_(options), whole_size_(size_of(whole).work), counts_runs_(options.runs_max > 0), size_at_progress_(whole_size_) {}

ShrinkBudget::Size ShrinkBudget::size_of(const RunRecord& record) {
  const std::size_t items = 1 + record.invoked.size() + record.schedule.size();
  return {items - static_cast<std::size_t>(std::ranges::count_if(record.schedule, &Fault::is_message_fault)), items};
}

void ShrinkBudget::begin_phase(double share) {
  share_ = share;
  tried_at_progress_ = tried_;
}

void ShrinkBudget::announce(std::size_t calls, std::size_t faults) const {
  if (options_.watch) options_.watch({.calls = calls, .faults = faults, .tried = tried_, .budget_used = share_used()});
}

void ShrinkBudget::count(Size size, Trial::Outcome outcome) {
  ++tried_;
  runs_ += std::max(kCheapestTry, static_cast<double>(size.work) / static_cast<double>(whole_size_));
  const bool is_smaller_by_a_tenth = 10 * size.items <= 9 * size_at_progress_;
  const bool has_listed_messages = size.items > size_at_progress_ && size.items > size.work;
  if (outcome != Trial::Outcome::fails || !(is_smaller_by_a_tenth || has_listed_messages)) return;
  size_at_progress_ = size.items;
  tried_at_progress_ = tried_;
}

bool ShrinkBudget::is_used_up() const {
  const bool is_stuck = tried_ - tried_at_progress_ >= std::clamp(2 * size_at_progress_, kPatienceMin, kPatienceMax);
  return options_.site.stopped() || share_used() >= share_ || (counts_runs_ && is_stuck);
}

double ShrinkBudget::share_of_time() const {
  using Seconds = std::chrono::duration<double>;
  return options_.limit.count() <= 0 ? 1 : Seconds(std::chrono::steady_clock::now() - began_) / Seconds(options_.limit);
}

double ShrinkBudget::share_used() const {
  return std::max(share_of_time(), counts_runs_ ? runs_ / static_cast<double>(options_.runs_max) : 0);
}

}  // namespace clio::run
