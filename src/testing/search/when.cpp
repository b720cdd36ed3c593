// A violation often shows long after its cause. But once the cause has happened, the run fails however it goes on. So the share of random
// continuations that fail rises at the cause. Antithesis calls this causality analysis.
//
// Tested by tests/testing/search/when_test.cpp.
#include "src/testing/search/when.hpp"

#include <algorithm>

#include "src/testing/search/scenario_edits.hpp"

namespace clio::run {
namespace {

constexpr std::size_t kHalvingsMax = 12;

class Brancher {
 public:
  Brancher(const Subject& subject, const Scenario& scenario, const Finding& wanted, const WhenOptions& options, std::size_t moments)
      : subject_(subject),
        scenario_(scenario),
        wanted_(wanted),
        options_(options),
        runs_max_((moments + kHalvingsMax) * options.branches) {}

  /// Branches that cannot be judged do not count. With `until_one_passes` it answers only whether the failure is certain.
  Chance chance_at(Time at, bool until_one_passes) {
    Chance chance{.at = at};
    for (std::size_t i = 0; i < options_.branches && !options_.site.stopped(); ++i) {
      const Random random = Random(scenario_.seed).fork(static_cast<std::uint64_t>(at)).fork(i);
      Scenario branch = random_ending(scenario_, at, random);
      // Otherwise a branch would pass whenever the one read that shows the violation gets no answer.
      if (wanted_.grade == Grade::violated) branch.workload.final_reads = true;
      const Trial::Outcome outcome = run(branch, at);
      chance.branches += outcome == Trial::Outcome::unknown ? 0 : 1;
      chance.failed += outcome == Trial::Outcome::fails ? 1 : 0;
      if (until_one_passes && outcome == Trial::Outcome::passes) break;
    }
    return chance;
  }

  void find_needed_faults(When& when) {
    Scenario calm = scenario_;
    calm.faults = {};
    calm.schedule->clear();
    calm.majority_serves = false;
    if (calm.choices) calm.choices->clear();
    when.needs_no_fault = run(calm, 0) == Trial::Outcome::fails;
    if (when.needs_no_fault) return;
    for (const Calmer& calmer : calmer_forms(scenario_)) {
      if (run(calmer.scenario, 0) == Trial::Outcome::passes) when.needed_faults.push_back(calmer.name);
    }
  }

 private:
  Trial::Outcome run(const Scenario& branch, Time from) {
    if (options_.watch) options_.watch(runs_++, runs_max_);
    Site site = options_.site;
    site.snapshots = snapshots_.get(), site.shared_until = from;
    return outcome_of(subject_, branch, wanted_, site, options_.check);
  }

  const Subject& subject_;
  const Scenario& scenario_;
  const Finding& wanted_;
  const WhenOptions& options_;
  const std::unique_ptr<KeptSnapshots> snapshots_ = subject_.snapshots(1);
  std::size_t runs_ = 0, runs_max_;
};

}  // namespace

Scenario random_ending(Scenario scenario, Time from, Random random) {
  scenario.reseed = {from, random.next() >> 1};
  std::vector<Fault> schedule;
  for (Fault fault : *scenario.schedule) {
    const Time last = std::max(fault.until, scenario.duration);
    if (fault.at >= from) {
      const Time delay = random.between(0, std::max(fault.at - from, fault.until - fault.at));
      fault.at += delay, fault.until += delay;
      if (random.chance(0.5) || fault.at >= scenario.duration) continue;
    } else if (fault.until > from && !fault.in_sync) {  // the end of that one decides when it strikes
      fault.until = from + 1 + random.between(0, 2 * (fault.until - from));
    }
    fault.until = std::min(fault.until, last);
    schedule.push_back(std::move(fault));
  }
  std::ranges::stable_sort(schedule, [](const Fault& a, const Fault& b) { return a.at < b.at; });
  scenario.schedule = std::move(schedule);
  return scenario;
}

When when_it_went_wrong(const Subject& subject, const Scenario& scenario, const Finding& wanted, const std::vector<Time>& moments,
                        const WhenOptions& options) {
  Brancher brancher(subject, scenario, wanted, options, moments.size());
  When when;
  for (const Time at : moments) {
    const Chance chance = brancher.chance_at(at, false);
    if (options.site.stopped()) return {.chances = when.chances};
    when.chances.push_back(chance);
    if (!chance.is_certain()) when.uncertain = at, when.certain.reset();
    if (chance.is_certain() && !when.certain) when.certain = at;
  }
  if (when.certain && !when.uncertain) brancher.find_needed_faults(when);
  if (!when.certain || !when.uncertain) return when;
  // A moment is often right after a step, so that step is tried first.
  for (std::size_t i = 0; i < kHalvingsMax && *when.certain - *when.uncertain > kMillisecond; ++i) {
    const Time at = i == 0 ? *when.certain - kMillisecond : (*when.certain + *when.uncertain) / 2;
    const Chance chance = brancher.chance_at(at, true);
    if (options.site.stopped()) break;
    (chance.is_certain() ? when.certain : when.uncertain) = at;
  }
  return when;
}

}  // namespace clio::run
