// Tested by tests/testing/search/shrink_test.cpp.
#include "src/testing/search/shrinker.hpp"

#include <algorithm>

#include "base/files/temporary.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "src/simulator/swarm/same_past.hpp"
#include "src/testing/search/scenario_edits.hpp"

namespace clio::run {
namespace {

constexpr std::size_t kEndsKeptMax = 16;  // operations of a scenario

}  // namespace

Shrinker::Shrinker(const Subject& subject, const Scenario& scenario, Trial failing, const ShrinkOptions& options, ShrinkBudget& budget)
    : subject_(subject), options_(options), budget_(budget), wanted_(failing.finding) {
  if (wanted_.keeps == Finding::Keeps::its_call) kept_call_ = failing.record.invoked.at(wanted_.calls.front());
  std::size_t place = 0;
  for (Invoked& one : failing.record.invoked) {
    if (one.place) one.place = place++;
  }
  Scenario written = as_run(scenario, failing.record);
  adopt(std::move(written), std::move(failing));
}

bool Shrinker::try_out(const Scenario& candidate) {
  if (kept_call_ && std::find(candidate.plan->begin(), candidate.plan->end(), kept_call_->call) == candidate.plan->end()) return false;
  if (candidate == best_ || late()) return false;
  const std::size_t fingerprint = fingerprint_of(candidate);
  if (refuted_.contains(fingerprint)) return false;
  Attempt attempt = run(candidate);
  if (attempt.outcome == Trial::Outcome::fails) return true;
  refuted_.emplace(fingerprint, std::move(attempt));
  return false;
}

bool Shrinker::try_change(const std::function<void(Scenario&)>& change) {
  Scenario candidate = best_;
  change(candidate);
  return try_out(candidate);
}

bool Shrinker::fails_again() { return run(best_).outcome == Trial::Outcome::fails; }

bool Shrinker::is_known_to_pass(const Scenario& scenario) const {
  const auto known = refuted_.find(fingerprint_of(scenario));
  return known != refuted_.end() && known->second.outcome == Trial::Outcome::passes;
}

bool Shrinker::has_tried(const Scenario& scenario) const { return refuted_.contains(fingerprint_of(scenario)); }

std::map<std::size_t, Time> Shrinker::ends_in(const Scenario& scenario) const {
  const auto known = refuted_.find(fingerprint_of(scenario));
  return known == refuted_.end() ? std::map<std::size_t, Time>() : known->second.ends;
}

Shrinker::Attempt Shrinker::run(const Scenario& candidate) {
  std::optional<TemporaryFolder> folder;
  Site site = options_.site;
  site.folder = subject_.traits().in_memory ? std::filesystem::path() : folder.emplace().path();
  site.keep = Site::Keep::nothing;
  site.wanted = &wanted_;
  site.stop = [this] { return budget_.is_out_of_time(); };
  if (site.snapshots != nullptr && candidate != best_ && same_start(best_, candidate)) site.shared_until = same_until(best_, candidate);
  budget_.announce(best_.plan->size(), best_.schedule->size());
  RunRecord record = subject_.run(candidate, site);
  for (const Warning& remark : record.remarks) {
    if (remark.code == kNoSnapshot) why_slow_ = remark.text;
  }
  const ShrinkBudget::Size size = ShrinkBudget::size_of(record);
  std::map<std::size_t, Time> ends;
  for (const Invoked& one : record.invoked) {
    if (one.place && one.outcome == "ok" && candidate.plan->size() <= kEndsKeptMax) ends.emplace(*one.place, one.ended);
  }
  Trial trial = trial_of(subject_, std::move(record), wanted_, options_.check);
  budget_.count(size, trial.outcome);
  if (site.stopped()) return {};  // the signal may have hit the run
  if (trial.outcome != Trial::Outcome::fails) return {trial.outcome, std::move(ends)};
  if (kept_call_) {
    const std::vector<Invoked>& all = trial.record.invoked;
    const auto same = std::ranges::find_if(
        all, [this](const Invoked& one) { return one.call == kept_call_->call && one.outcome == kept_call_->outcome; });
    if (same == all.end()) return {};  // it fails, but perhaps for another reason
    trial.finding.calls = {static_cast<std::size_t>(same - all.begin())};
  }
  adopt(candidate, std::move(trial));
  return {Trial::Outcome::fails};
}

void Shrinker::adopt(Scenario scenario, Trial failing) {
  best_ = std::move(scenario);
  failing_ = std::move(failing);
  Finding& finding = failing_.finding;
  const bool names_calls = !finding.calls.empty();
  for (std::size_t i = 0; i < record().invoked.size(); ++i) {
    const Invoked& one = record().invoked[i];
    if (!one.place) continue;
    best_.plan->at(*one.place).request = one.call.request;  // it may have adapted
    if (!names_calls && finding.at && one.began <= *finding.at) finding.calls = {i};
  }
  sort_and_unique(finding.calls);
}

}  // namespace clio::run
