// Shrinking a run of a real server can take hours, but most of what tells two bugs apart is the kinds of fault that they need. There are
// few kinds, so leaving out each in turn, until none can go, takes about a dozen replays.
//
// Without some fault, the nodes may elect another leader and miss the bug by chance, so that fault seems to be needed. Three rules keep
// that rare. Faults that shift every message always stay. The pauses, holds and resets of rounds count as part of these. And faults that
// only hold nodes or messages up are interchangeable, so they stay too, unless the run needs no other kind.
//
// Tested by tests/testing/gate/known_test.cpp, and measured by tests/raft/pairs_of_bugs.py.
#include "src/testing/search/kind_trials.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <utility>

#include "src/simulator/scenario/fault_table.hpp"
#include "src/testing/search/scenario_edits.hpp"

namespace clio::run {
namespace {

bool only_holds_up(const std::string& kind) {
  using enum Fault::Kind;
  return std::ranges::any_of(std::array{partition, clog, pause, slow, hold, reset, round, stall, loss},
                             [&](Fault::Kind one) { return name_of(one) == kind; });
}

KindTrials::Kinds kinds_in(const Scenario& scenario, const Subject::Traits& traits) {
  const bool has_rounds = std::ranges::count(*scenario.schedule, Fault::Kind::round, &Fault::kind) > 0;
  std::set<std::string> kinds{kPowerFailure};
  if (traits.reads_clock && (scenario.faults.skew_max > 0 || scenario.faults.drift_ppm > 0)) kinds.emplace(name_of(Fault::Kind::clock));
  for (const Fault& fault : *scenario.schedule) {
    if (!has_rounds || std::ranges::count(kPartsOfRounds, fault.kind) == 0) kinds.insert(family_of(fault));
    if (fault.moves_version()) kinds.emplace(name_of(Fault::Kind::restart));  // which is left of it without versions
  }
  return {kinds.begin(), kinds.end()};
}

KindTrials::Kinds without_kind(KindTrials::Kinds kinds, const std::string& kind) {
  std::erase(kinds, kind);
  return kinds;
}

}  // namespace

KindTrials::KindTrials(const Subject& subject, Scenario whole, Finding wanted, const ShrinkOptions& options)
    : subject_(subject),
      whole_(std::move(whole)),
      wanted_(std::move(wanted)),
      options_(options),
      present_(kinds_in(whole_, subject.traits())),
      fails_{{fingerprint_of(whole_), true}} {}

bool KindTrials::fails_with(const Kinds& kinds) {
  const auto lacks = [&](const std::string& kind) { return std::ranges::count(kinds, kind) == 0; };
  Scenario scenario = lacks(kVersionsName) ? without_faults(whole_, kVersionsName) : whole_;
  for (const std::string& kind : present_) {
    if (!lacks(kind)) continue;
    scenario = without_faults(std::move(scenario), kind);
    if (kind == name_of(Fault::Kind::round)) scenario = without_parts_of_rounds(std::move(scenario));
  }
  const auto [known, is_new] = fails_.try_emplace(fingerprint_of(scenario), false);
  if (!is_new || options_.site.stopped()) return known->second;
  if (options_.watch) options_.watch({.calls = whole_.plan->size(), .faults = whole_.schedule->size(), .tried = fails_.size() - 2});
  Site site = options_.site;
  site.snapshots = snapshots_.get();
  return known->second = outcome_of(subject_, scenario, wanted_, site, options_.check) == Trial::Outcome::fails;
}

bool KindTrials::needs_exactly(const Kinds& kinds) {
  Kinds kept = kinds;
  if (!kinds.empty() && std::ranges::none_of(kinds, only_holds_up)) std::ranges::copy_if(present_, std::back_inserter(kept), only_holds_up);
  return std::ranges::all_of(kinds, [&](const std::string& kind) { return std::ranges::count(present_, kind) > 0; }) && fails_with(kept) &&
         std::ranges::none_of(kinds, [&](const std::string& kind) { return fails_with(without_kind(kept, kind)); });
}

KindTrials::Kinds KindTrials::needed() {
  Kinds kinds = present_;
  const auto stays = [&](const std::string& kind) { return only_holds_up(kind) && !std::ranges::all_of(kinds, only_holds_up); };
  for (Kinds before; kinds != before;) {
    before = kinds;
    for (const std::string& kind : before) {
      if (!stays(kind) && fails_with(without_kind(kinds, kind))) std::erase(kinds, kind);
    }
  }
  if (!std::ranges::all_of(kinds, only_holds_up)) std::erase_if(kinds, only_holds_up);
  return kinds;
}

}  // namespace clio::run
