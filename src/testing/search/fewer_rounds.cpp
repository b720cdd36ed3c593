// The faults of a round fit its elections to the microsecond. Without an earlier fault the nodes time out at other moments, and no later
// fault fits any more. So a scenario of rounds loses little but its end. But its profile is known to show the bug, and short runs are
// cheap. So the adversary plays again in that profile, with other seeds and fewer rounds. Repeating the choices of the last rounds finds no
// more.
//
// Tested by tests/testing/gate/rounds_test.cpp.
#include "src/testing/search/fewer_rounds.hpp"

#include <utility>

#include "base/files/temporary.hpp"
#include "src/testing/search/passes.hpp"

namespace clio::run {
namespace {

class ShortRunSearch {
 public:
  ShortRunSearch(const Subject& subject, FailingDraw failing, const ShrinkOptions& options, ShrinkBudget& budget)
      : subject_(subject),
        options_(options),
        budget_(budget),
        wanted_(failing.trial.finding),
        profile_seed_(failing.scenario.seed),
        rounds_(failing.scenario.faults.rounds.value().rounds),
        best_(std::move(failing)) {}

  FailingDraw shortest() && {
    constexpr std::size_t kFewRounds = 3;
    if (needs_only_outages()) return std::move(best_);
    cut_end();
    std::uint64_t seed = profile_seed_;
    for (std::size_t in_vain = 0; rounds_ > kFewRounds && in_vain < tries_in_vain_max(); ++in_vain) {
      if (!fails(++seed, rounds_ * 2 / 3)) continue;
      cut_end();
      in_vain = 0;
    }
    return std::move(best_);
  }

 private:
  [[nodiscard]] std::size_t tries_in_vain_max() const {
    constexpr std::size_t kFewCalls = 20;
    return options_.are_runs_cheap && ShrinkBudget::size_of(best_.trial.record).calls > kFewCalls ? 1000 : 100;
  }

  /// Returns true if the failure also occurs with plain outages instead of rounds, and adopts that run. Such a bug often needs a long
  /// backlog, which short runs lack. Returns false if the failure needs no fault at all: that is a race, which a short run shows best.
  bool needs_only_outages() {
    Shrinker shrinker(subject_, best_.scenario, best_.trial, options_, budget_);
    if (!passes::without_rounds(shrinker)) return false;
    shrinker.try_change([](Scenario& scenario) { scenario.schedule->clear(); });
    if (shrinker.best().schedule->empty()) return false;
    best_ = {shrinker.best(), shrinker.trial()};
    return true;
  }

  /// The closing reads show the damage, so the run can end soon after it is done.
  void cut_end() {
    for (std::size_t too_few = 0; too_few + 1 < rounds_;) {
      const std::size_t rounds = (too_few + rounds_) / 2;
      if (!fails(best_.scenario.seed, rounds)) too_few = rounds;
    }
  }

  /// If so, it is the best from now on.
  bool fails(std::uint64_t seed, std::size_t rounds) {
    if (budget_.is_used_up()) return false;
    budget_.announce(best_.trial.record.invoked.size(), best_.trial.record.schedule.size());
    Scenario scenario = best_.scenario;
    if (!subject_.traits().in_memory) scenario.start_seed = scenario.seed_of_start();
    scenario.fewer_rounds = {profile_seed_, rounds};
    scenario.faults.rounds->rounds = rounds;
    scenario.seed = seed;
    std::optional<TemporaryFolder> folder;
    Site site = options_.site;
    site.folder = subject_.traits().in_memory ? std::filesystem::path() : folder.emplace().path();
    site.keep = Site::Keep::nothing;
    site.wanted = &wanted_;
    RunRecord record = subject_.run(scenario, site);
    const ShrinkBudget::Size size = ShrinkBudget::size_of(record);
    Trial trial = trial_of(subject_, std::move(record), wanted_, options_.check);
    budget_.count(size, trial.outcome);
    if (trial.outcome != Trial::Outcome::fails || site.stopped()) return false;
    rounds_ = rounds;
    best_.scenario = std::move(scenario);
    best_.trial = std::move(trial);
    return true;
  }

  const Subject& subject_;
  const ShrinkOptions& options_;
  ShrinkBudget& budget_;
  const Finding wanted_;
  const std::uint64_t profile_seed_;
  std::size_t rounds_;  ///< of the best
  FailingDraw best_;
};

}  // namespace

FailingDraw with_fewer_rounds(const Subject& subject, FailingDraw failing, const ShrinkOptions& options, ShrinkBudget& budget) {
  return ShortRunSearch(subject, std::move(failing), options, budget).shortest();
}

}  // namespace clio::run
