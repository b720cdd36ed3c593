// Making a failing run small.
//
// A try is a whole run. It costs more the longer it lasts and the more calls it has, and with other people's programs there is time for
// few. So the passes that may remove most come first: the run is cut after the failure, the counterexample is tried alone or with a
// little around it, and whole kinds of fault are left out. Delta debugging (leave_out.hpp) then goes over faults and calls. A whole round
// without a change is the end. The budget only ends the search.
//
// Chance comes from named streams (src/simulator/scenario/random.hpp), so a run with something less differs only by what follows from that.
// But nodes are chaotic: with one call less they may elect another leader. So a large try is hardly more likely to fail than a small one,
// and many small ones come before any large one. Final reads stay until the faults are few, because they show a lost write however a
// failover has moved.
//
// Cost: at most O(n^2) tries for n calls and faults, and usually some dozens.
//
// Tested by tests/testing/search/shrink_test.cpp and tests/testing/gate/shrink_test.cpp.

#include "src/testing/search/shrink.hpp"

#include <algorithm>
#include <initializer_list>
#include <set>

#include "checker/support/listed.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/search/fewer_rounds.hpp"
#include "src/testing/search/file_text.hpp"
#include "src/testing/search/passes.hpp"
#include "src/testing/search/scenario_edits.hpp"

namespace clio::run {
namespace {

constexpr std::size_t kUntestedNamedMax = 6, kHoldsNamedMax = 2;
constexpr std::chrono::seconds kSmallestAfterSignal{2};

bool any_changes(Shrinker& shrinker, std::initializer_list<bool (*)(Shrinker&)> all) {
  bool changed = false;
  for (const auto pass : all) changed |= !shrinker.late() && pass(shrinker);
  return changed;
}

bool shrink_one_round(Shrinker& shrinker) {
  using namespace passes;
  return any_changes(shrinker, {without_closing_checks, focus, fewer_kinds, fewer_held_threads, fewer_faults, calmer, listed_messages,
                                plainer_profile, focus, without_final_reads, less_idle_time, fewer_other_calls, cut}) ||
         fewer_calls(shrinker) || any_changes(shrinker, {fewer_steps, fewer_sessions_and_keys, shorter_gaps, fewer_nodes, shorter_faults});
}

/// Runs the best scenario without each kind of fault, unless that was done before. True if one could go: then the others must be tested
/// again.
bool name_kinds(Shrinker& shrinker, Shrunk& shrunk) {
  shrunk.needed_kinds.clear();
  shrunk.untested_kinds.clear();
  shrunk.needed_holds.clear();
  const std::vector<HeldThread> held = shrinker.record().held;
  for (std::size_t i = 1; i <= std::min(kHoldsNamedMax, held.size()); ++i) {
    Scenario without = shrinker.best();
    std::erase(*without.schedule, held[held.size() - i].fault);
    if (shrinker.try_out(without)) return true;
    if (shrinker.is_known_to_pass(without)) shrunk.needed_holds.push_back(held[held.size() - i].fault);
  }
  std::set<std::string> kinds{kPowerFailure};
  for (const Fault& fault : *shrinker.best().schedule) kinds.insert(family_of(fault));
  for (const std::string& kind : kinds) {
    const Scenario without = without_faults(shrinker.best(), kind);
    if (shrinker.try_out(without)) return true;
    if (without != shrinker.best()) (shrinker.is_known_to_pass(without) ? shrunk.needed_kinds : shrunk.untested_kinds).push_back(kind);
  }
  return false;
}

/// The same for each single fault.
bool name_faults(Shrinker& shrinker, Shrunk& shrunk) {
  shrunk.needed.clear();
  shrunk.untested.clear();
  const auto can_go = [&](const std::string& name, const Scenario& without) {
    if (shrinker.try_out(without)) return true;
    (shrinker.is_known_to_pass(without) ? shrunk.needed : shrunk.untested).push_back(name);
    return false;
  };
  for (std::size_t i = 0; i < shrinker.best().schedule->size(); ++i) {
    Scenario without = shrinker.best();
    without.schedule->erase(without.schedule->begin() + static_cast<std::ptrdiff_t>(i));
    if (can_go(shrinker.subject().fault_text(shrinker.best(), (*shrinker.best().schedule)[i]), without)) return true;
  }
  shrunk.scheduled_needed = shrunk.needed.size(), shrunk.scheduled_untested = shrunk.untested.size();
  for (const Calmer& calmer : calmer_forms(shrinker.best())) {
    if (can_go(calmer.name, calmer.scenario)) return true;
  }
  return false;
}

/// Returns a list such as `20 scheduled faults; "disk"; "loss"`.
std::string counted_faults(std::vector<std::string> names, std::size_t scheduled) {
  for (std::size_t i = scheduled; i < names.size(); ++i) names[i] = "\"" + names[i] + "\"";
  if (scheduled == 0) return joined(names, "; ");
  names.erase(names.begin() + 1, names.begin() + static_cast<std::ptrdiff_t>(scheduled));
  names.front() = std::to_string(scheduled) + (scheduled == 1 ? " scheduled fault" : " scheduled faults");
  return joined(names, "; ");
}

}  // namespace

std::string Shrunk::needed_text() const {
  if (needed.empty() && untested.empty())
    return smallest.majority_serves ? "The failure needs no fault except the partition that isolates a minority."
                                    : "The run fails without any fault.";
  std::vector<std::string> sentences;
  for (const std::string family : {kMembersName, kVersionsName}) {
    const auto has_it = [&](const Scenario& scenario) {
      return scenario.schedule && std::ranges::any_of(*scenario.schedule, [&](const Fault& fault) { return family_of(fault) == family; });
    };
    if (has_it(whole) && !has_it(smallest)) sentences.push_back("The failure also occurs without a change of " + family + ".");
  }
  if (needed.size() == 1) sentences.push_back("To fail, the smallest run needs this fault: " + needed.front() + ".");
  const bool has_rounds = smallest.schedule && std::ranges::count(*smallest.schedule, Fault::Kind::round, &Fault::kind) > 0;
  if (needed.size() > kUntestedNamedMax && has_rounds)
    sentences.push_back("To fail, the smallest run needs all of these faults: " + counted_faults(needed, scheduled_needed) + ".");
  else if (needed.size() > 1)
    sentences.push_back("To fail, the smallest run needs all of these faults: " + joined(needed, "; ") + ".");
  if (untested.size() > kUntestedNamedMax) {
    sentences.push_back("Clio did not determine whether the failure needs these faults: " + counted_faults(untested, scheduled_untested) +
                        ".");
  } else if (!untested.empty()) {
    sentences.push_back("Clio did not determine whether the failure needs the following faults: " + joined(untested, "; ") + ".");
  }
  return joined(sentences, " ");
}

std::string Shrunk::rates_text() const {
  const std::vector<std::string> rates = message_rates(smallest);
  if (rates.empty()) return "";
  return "The smallest run still has random " + listed(rates) + ", because " +
         (has_tried_to_list ? "no list of single messages reproduced the failure." : "shrinking did not get to list the single messages.");
}

Shrunk shrink(const Subject& subject, const Scenario& scenario, Trial failing, ShrinkOptions options) {
  const std::unique_ptr<KeptSnapshots> snapshots = subject.snapshots(2);  // a try with fewer nodes needs another start than the best run
  options.site.snapshots = snapshots.get();
  const bool keeps_calls = failing.finding.keeps == Finding::Keeps::all_calls;
  Shrunk shrunk{.whole = as_run(scenario, failing.record)};
  ShrinkBudget budget(options, failing.record);
  FailingDraw drawn{scenario, std::move(failing)};
  budget.begin_phase(0.5);
  if (scenario.calls_on_demand() && !keeps_calls) drawn = with_fewer_rounds(subject, std::move(drawn), options, budget);
  Shrinker shrinker(subject, drawn.scenario, std::move(drawn.trial), options, budget);

  budget.begin_phase(0.8);  // the rest is for naming the faults of a run that could not be finished
  const bool smaller = keeps_calls ? passes::fewer_faults(shrinker) : passes::explanation_alone(shrinker) || passes::pin_and_cut(shrinker);
  shrunk.repeats = smaller || shrinker.late() || shrinker.fails_again() || shrinker.late();
  if (shrunk.repeats && !smaller && !keeps_calls) passes::cut(shrinker);
  if (shrunk.repeats) passes::fewer_held_threads(shrinker);
  while (shrunk.repeats && !keeps_calls && !shrinker.late() && shrink_one_round(shrinker)) {
  }
  const bool late = shrinker.late();
  const char* const reason = budget.is_time_the_limit() ? kShrinkOutOfTime : kShrinkLimitReached;
  budget.begin_phase(1);
  // Even an unfinished run should end at its failure.
  if (shrunk.repeats && !keeps_calls && !passes::end_at_violation(shrinker) && late && passes::without_final_reads(shrinker))
    passes::end_at_violation(shrinker);
  if (shrunk.repeats && !keeps_calls) passes::single_messages(shrinker);
  while (shrunk.repeats && (name_kinds(shrinker, shrunk) || name_faults(shrinker, shrunk))) {
  }
  if (shrunk.repeats && options.runs_max > 0 && !shrunk.untested_kinds.empty()) {  // a report needs the kinds, and there are few
    budget.stop_counting_runs();
    while (name_kinds(shrinker, shrunk)) {
    }
    budget.begin_phase(0);
    name_faults(shrinker, shrunk);
  }

  if (keeps_calls) shrunk.unfinished = "the failed check uses statistics over all operations, so shrinking removed only faults";
  if (late) shrunk.unfinished = reason;
  if (options.site.stopped()) shrunk.unfinished = kShrinkInterrupted;
  if (!shrunk.repeats) shrunk.unfinished = "the failure did not reproduce";
  shrunk.smallest = shrinker.best();
  shrunk.has_tried_to_list = shrinker.has_tried(with_message_faults(shrinker.best(), shrinker.record().message_faults));
  shrunk.tried = budget.tried();
  shrunk.why_slow = shrinker.why_slow();
  return shrunk;
}

std::optional<RunRecord> keep_smallest(const Subject& subject, const Scenario& smallest, const Finding& wanted,
                                       const ShrinkOptions& options) {
  namespace fs = std::filesystem;
  const fs::path& folder = options.site.folder;
  Site site = options.site;
  site.folder = folder / "smallest";
  site.keep = Site::Keep::everything;
  site.wanted = &wanted;
  // After a signal the run gets only a moment. Its scenario is written first, so that is kept in any case.
  site.stop = [&options, until = std::optional<std::chrono::steady_clock::time_point>()]() mutable {
    if (!until && options.site.stopped()) until = std::chrono::steady_clock::now() + kSmallestAfterSignal;
    return until && std::chrono::steady_clock::now() > *until;
  };
  fs::create_directories(site.folder);
  CheckOptions check = options.check;
  check.explain = false;
  Trial trial = trial_of(subject, subject.run(smallest, site), wanted, check);
  const bool fails = trial.outcome == Trial::Outcome::fails;
  const RunFiles &made = subject.traits().files, &kept = subject.traits().smallest;
  const bool stays = fails && folder / kept.history == site.folder / made.history;
  for (const auto file : {&RunFiles::history, &RunFiles::trace, &RunFiles::logs, &RunFiles::scenario, &RunFiles::capture}) {
    if (fails && !stays && fs::exists(site.folder / (made.*file))) fs::rename(site.folder / (made.*file), folder / (kept.*file));
  }
  const std::string so_far = !fails && options.site.stopped() ? file_text(site.folder / made.scenario) : "";
  if (!stays) fs::remove_all(site.folder);
  if (!so_far.empty()) {
    fs::create_directories((folder / kept.scenario).parent_path());
    write_file(folder / kept.scenario, so_far);
  }
  return fails ? std::optional(std::move(trial.record)) : std::nullopt;
}

}  // namespace clio::run
