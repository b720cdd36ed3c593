// A budget in simulated work gives the same result on a busy machine as on an idle one. A try costs its share of the whole run, half by
// its operations and faults and half by its simulated time. So a run that shrinks well gets more tries.
//
// Tested by tests/testing/search/shrink_test.cpp.
#include "src/testing/search/shrink_budget.hpp"

#include <algorithm>

namespace clio::run {
namespace {

constexpr double kCheapestTry = 0.1;  // in whole runs: even an empty run has to start and to settle
constexpr std::size_t kSmallCalls = 10;
constexpr double kShareWhenSmall = 0.07;                                               // of ShrinkOptions::runs_max
constexpr std::size_t kPatienceMin = 12, kPatienceWhenSmall = 40, kPatienceMax = 100;  // tries without progress

template <class Number>
double share_of(Number part, Number whole) {
  return static_cast<double>(part) / static_cast<double>(whole);
}

}  // namespace

ShrinkBudget::ShrinkBudget(const ShrinkOptions& options, const RunRecord& whole)
    : options_(options), whole_(size_of(whole)), counts_runs_(options.runs_max > 0), calls_(whole_.calls), size_at_progress_(whole_.work) {}

ShrinkBudget::Size ShrinkBudget::size_of(const RunRecord& record) {
  Size size{.items = 1 + record.invoked.size() + record.schedule.size(), .length = 1};
  size.work = size.items - static_cast<std::size_t>(std::ranges::count_if(record.schedule, &Fault::is_message_fault));
  for (const Invoked& one : record.invoked) {
    size.calls += one.place ? 1U : 0U;
    size.length = std::max(size.length, one.began);
  }
  for (const Fault& fault : record.schedule) size.length = std::max(size.length, fault.at);
  return size;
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
  runs_ += std::max(kCheapestTry, (share_of(size.work, whole_.work) + std::min(1.0, share_of(size.length, whole_.length))) / 2);
  const bool is_smaller_by_a_tenth = 10 * size.items <= 9 * size_at_progress_;
  const bool has_listed_messages = size.items > size_at_progress_ && size.items > size.work;
  if (outcome != Trial::Outcome::fails) return;
  if (!is_small() && size.calls < calls_) tried_at_progress_ = tried_;
  if (!is_small() && size.calls <= kSmallCalls) runs_ = 0;
  calls_ = std::min(calls_, size.calls);
  if (!is_smaller_by_a_tenth && !has_listed_messages) return;
  size_at_progress_ = size.items;
  tried_at_progress_ = tried_;
}

bool ShrinkBudget::is_small() const { return calls_ <= kSmallCalls; }

bool ShrinkBudget::is_used_up() const {
  const bool is_stuck =
      tried_ - tried_at_progress_ >= std::clamp(2 * size_at_progress_, kPatienceMin, is_small() ? kPatienceWhenSmall : kPatienceMax);
  return options_.site.stopped() || share_used() >= share_ || (counts_runs_ && !options_.are_runs_cheap && is_stuck);
}

double ShrinkBudget::share_of_time() const {
  using Seconds = std::chrono::duration<double>;
  return options_.limit.count() <= 0 ? 1 : Seconds(std::chrono::steady_clock::now() - began_) / Seconds(options_.limit);
}

double ShrinkBudget::share_used() const {
  const double allowed = static_cast<double>(options_.runs_max) * (is_small() && !options_.are_runs_cheap ? kShareWhenSmall : 1);
  return std::max(share_of_time(), counts_runs_ ? runs_ / allowed : 0);
}

}  // namespace clio::run
