// Making a failing run small.
//
// A try is a whole run of the user's programs. It costs more the longer it lasts and the more operations it has, and there is time for few.
// So the steps that may remove most come first: the run is cut after the failure, the counterexample is tried alone or with a little around
// it, and idle time is removed. Delta debugging (src/record/leave_out.hpp) then goes over faults and operations. A whole pass
// without a change is the end. The clock only ends the search, so a search that finishes always has the same result.
//
// Nodes are chaotic: with one operation less they draw other timeouts, and elect another leader. So a large try is hardly more likely to
// fail than a small one, and many small ones come before any large one.
//
// Some findings are easy to get for a trivial reason. A lone cas never succeeds, and neither does a write before the first election. So a
// finding about the share of operations that succeed keeps all operations. The exception is total availability, which one operation
// refutes. That operation must keep its time and end with the same error.
//
// Tested by tests/maelstrom/shrink_test.cpp.

#include "src/maelstrom/shrink.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/support/sort_and_unique.hpp"
#include "src/maelstrom/failure_place.hpp"
#include "src/maelstrom/scenario_edits.hpp"
#include "src/record/leave_out.hpp"
#include "src/record/stop_on_signal.hpp"

namespace clio::maelstrom {
namespace {

class ScenarioShrinker {
 public:
  ScenarioShrinker(const Test& test, const Run& run, const Finding& finding, std::chrono::milliseconds limit,
                   const std::function<Attempt(const Scenario&)>& attempt)
      : test_(test), wanted_(finding), attempt_(attempt), deadline_(std::chrono::steady_clock::now() + limit) {
    if (finding.part == "availability" && test.availability == 1.0) unserved_ = Unserved::of(run);
    adopt(run.scenario, run, finding);
  }

  Shrunk shrink() {
    const bool about_all =
        wanted_.part == "stats" || (wanted_.part == "availability" && !unserved_) || wanted_.validity == Validity::unknown;
    if (!(about_all ? fewer_faults() : cut()) && !fails_again()) return std::move(shrunk_);
    if (about_all) {
      shrunk_.unfinished = "the finding is about all operations of the run, so only faults were left out";
    } else {
      while (!late() && (fewer_parts() || simpler_parts())) {
      }
    }
    if (cut_short_) shrunk_.unfinished = StopOnSignal::asked() ? "it was interrupted" : "the limit for shrinking was reached";
    return std::move(shrunk_);
  }

 private:
  bool fewer_parts() {
    bool changed = focus();
    changed |= fewer_faults();
    changed |= focus();
    changed |= less_idle_time();
    changed |= fewer_operations(Core::kept);
    changed |= cut();
    return changed || fewer_operations(Core::tried);
  }

  bool simpler_parts() {
    bool changed = fewer_steps();
    changed |= shorter_gaps();
    changed |= fewer_nodes();
    changed |= shorter_faults();
    return changed;
  }

  [[nodiscard]] const Scenario& best() const { return shrunk_.scenario; }
  /// Whether the failure showed there. An operation may complete after the duration, but the final phase begins later than that.
  [[nodiscard]] bool in_main_phase() const { return failed_at_ && *failed_at_ < best().duration + kRecovery; }
  bool late() { return cut_short_ = cut_short_ || StopOnSignal::asked() || std::chrono::steady_clock::now() >= deadline_; }

  /// Makes `scenario` the best, and notes where its failure lies. False if the failure is another.
  bool adopt(const Scenario& scenario, const Run& run, const Finding& finding) {
    std::set<std::size_t> named(finding.operations.begin(), finding.operations.end());
    if (unserved_) {
      const std::optional<std::size_t> place = unserved_->place_in(run);
      if (!place) return false;
      named = {*place};
    }
    shrunk_.scenario = scenario;
    failed_at_ = finding.at ? std::optional(*finding.at - run.began) : std::nullopt;
    core_.clear();
    // A worker invokes its operations in the planned order, but a busy one falls behind the others.
    std::vector<std::vector<std::size_t>> planned(test_.concurrency);
    for (std::size_t i = best().operations.size(); i-- > 0;) planned[best().operations[i].worker].push_back(i);
    for (std::size_t i = 0; i < run.scenario.operations.size(); ++i) {
      std::vector<std::size_t>& next = planned[run.scenario.operations[i].worker];
      if (next.empty()) continue;
      if (named.contains(i)) core_.push_back(next.back());
      next.pop_back();
    }
    std::sort(core_.begin(), core_.end());
    return true;
  }

  bool fails(const Scenario& candidate) {
    ++shrunk_.tried;
    const Attempt attempt = attempt_(candidate);
    const Finding* const same = same_failure(attempt.findings, wanted_);
    if (StopOnSignal::asked()) cut_short_ = true;
    return !cut_short_ && same != nullptr && adopt(candidate, attempt.run, *same);
  }

  /// Takes the candidate over if it fails. No scenario is tried twice.
  bool try_out(const Scenario& candidate) {
    const std::vector<Planned>& operations = candidate.operations;
    if (unserved_ && std::find(operations.begin(), operations.end(), unserved_->operation) == operations.end()) return false;
    if (candidate == best() || late()) return false;
    return known_.insert(std::hash<std::string>()(scenario_text(candidate, test_))).second && fails(candidate);
  }

  bool fails_again() {
    if (late() || fails(best()) || cut_short_) return true;
    shrunk_.repeatable = false;
    shrunk_.unfinished = "the run does not fail again";
    return false;
  }

  /// Ends the main phase after the failure. If that showed only in the final phase, a short beginning of the run may be enough.
  bool cut() {
    std::vector<Micros> ends;
    if (!in_main_phase()) ends = {best().duration / 16, best().duration / 4, best().duration / 2};
    if (!core_.empty()) ends.push_back(best().operations[core_.back()].at);
    if (in_main_phase()) ends.push_back(*failed_at_);
    sort_and_unique(ends);
    return std::any_of(ends.begin(), ends.end(), [&](Micros end) { return try_out(cut_at(best(), end)); });
  }

  /// The counterexample alone, or with a little around it; the smallest candidate first.
  bool focus() {
    if (core_.empty()) return false;
    std::vector<Scenario> candidates = last_stretches();
    constexpr std::pair<Around, std::size_t> kChoices[] = {
        {Around::changes, 0}, {Around::changes, 4}, {Around::keys, 32}, {Around::changes, SIZE_MAX}, {Around::keys, SIZE_MAX}};
    for (const auto& [kept, count] : kChoices) candidates.push_back(around(best(), core_, kept, count, test_.workload));
    std::stable_sort(candidates.begin(), candidates.end(),
                     [](const Scenario& a, const Scenario& b) { return a.operations.size() < b.operations.size(); });
    if (std::none_of(candidates.begin(), candidates.end(), [&](const Scenario& one) { return try_out(one); })) return false;
    focus();
    return true;
  }

  /// What comes shortly before the failure, or shortly before one of the last faults, as a run of its own. Another node may lead in such a
  /// run, so each comes with the nodes in several roles.
  [[nodiscard]] std::vector<Scenario> last_stretches() const {
    if (!in_main_phase()) return {};
    const Micros last = best().operations[core_.back()].at;
    std::vector<Micros> starts{last - kSecond, last - 3 * kSecond};
    const std::vector<Fault>& faults = best().faults;
    for (std::size_t i = faults.size(); i-- > 0 && starts.size() < 4;) {
      if (faults[i].at <= last) starts.push_back(faults[i].at - kSecond / 2);
    }
    std::vector<Scenario> stretches;
    for (const Micros start : starts) {
      Scenario stretch = starting_at(best(), std::min(start, best().operations[core_.front()].at));
      for (Fault& fault : stretch.faults) {
        if (fault.kind == Nemesis::duplication) fault.ratio = 1;  // chance would pick other messages in the shorter run
      }
      const std::size_t operations = best().operations.size();
      const bool much_smaller = operations > 8 ? stretch.operations.size() <= operations / 2 : stretch.faults.size() < faults.size();
      for (std::size_t by = 0; much_smaller && by < std::min<std::size_t>(test_.nodes.size(), 5); ++by) {
        if (std::optional<Scenario> turned = with_nodes_rotated(stretch, by, test_)) stretches.push_back(*std::move(turned));
      }
    }
    return stretches;
  }

  /// `without(scenario, gone)` removes the parts that are marked.
  template <class Without>
  bool fewer(std::size_t parts, const Without& without) {
    if (parts == 0) return false;
    const auto fails_without = [&, whole = best()](const std::vector<bool>& gone) {
      Scenario candidate = whole;
      without(candidate, gone);
      return try_out(candidate);
    };
    return leave_out(parts, fails_without, [&] { return late(); });
  }
  template <class Item>
  static void erase_marked(std::vector<Item>& items, const std::vector<bool>& gone) {
    std::vector<Item> all = std::exchange(items, {});
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (!gone[i]) items.push_back(std::move(all[i]));
    }
  }

  bool fewer_faults() {
    Scenario calm = best();
    calm.faults.clear();
    return try_out(calm) ||
           fewer(best().faults.size(), [](Scenario& scenario, const std::vector<bool>& gone) { erase_marked(scenario.faults, gone); });
  }

  enum class Core : std::uint8_t { kept, tried };
  bool fewer_operations(Core core) {
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < best().operations.size(); ++i) {
      if (core == Core::tried || !std::binary_search(core_.begin(), core_.end(), i)) places.push_back(i);
    }
    return fewer(places.size(), [&](Scenario& scenario, const std::vector<bool>& gone) {
      std::vector<bool> marked(scenario.operations.size());
      for (std::size_t i = 0; i < places.size(); ++i) marked[places[i]] = gone[i];
      erase_marked(scenario.operations, marked);
    });
  }

  /// Of transactions.
  bool fewer_steps() {
    bool changed = false;
    for (std::size_t i = 0; i < best().operations.size() && best().operations[i].f == "txn"; ++i) {
      const auto steps = [&] { return *best().operations[i].value.as_array(); };
      for (std::size_t step = steps().size(); step-- > 0 && steps().size() > 1 && !late();) {
        Value::Array others = steps();
        others.erase(others.begin() + static_cast<std::ptrdiff_t>(step));
        Scenario candidate = best();
        candidate.operations[i].value = std::move(others);
        changed |= try_out(candidate);
      }
    }
    return changed;
  }

  static constexpr Micros kGaps[] = {10 * kMillisecond, 100 * kMillisecond, kSecond, 3 * kSecond, 6 * kSecond};

  /// All gaps at once, where that saves a quarter of the time. With few operations these tries are cheap, and make later ones cheaper.
  bool less_idle_time() {
    if (best().operations.size() > 100) return false;
    return std::any_of(std::begin(kGaps), std::end(kGaps), [&](Micros gap) {
      const Scenario candidate = with_shorter_gaps(best(), gap, 0, best().duration);
      return candidate.duration <= best().duration / 4 * 3 && try_out(candidate);
    });
  }

  /// Each gap by itself, where that halves it.
  bool shorter_gaps() {
    bool changed = false;
    for (std::size_t i = moments_of(best()).size() - 1; i-- > 0 && !late();) {
      const std::vector<Micros> moments = moments_of(best());
      changed |= std::any_of(std::begin(kGaps), std::end(kGaps), [&](Micros gap) {
        return 2 * gap <= moments[i + 1] - moments[i] && try_out(with_shorter_gaps(best(), gap, moments[i], moments[i]));
      });
    }
    return changed;
  }

  template <class Change>
  bool try_fault(std::size_t number, const Change& change) {
    Scenario candidate = best();
    change(candidate.faults[number]);
    std::stable_sort(candidate.faults.begin(), candidate.faults.end(), [](const Fault& a, const Fault& b) { return a.at < b.at; });
    return try_out(candidate);
  }

  /// A partition becomes one that cuts a single node off.
  bool fewer_nodes() {
    bool changed = false;
    for (std::size_t i = 0; i < best().faults.size(); ++i) {
      for (std::size_t node = 0; node < test_.nodes.size(); ++node) {
        const auto alone = links_of_node(node, test_.nodes.size());
        if (alone.size() < best().faults[i].blocked.size()) changed |= try_fault(i, [&](Fault& fault) { fault.blocked = alone; });
        if (best().faults[i].nodes.size() > 1) changed |= try_fault(i, [&](Fault& fault) { std::erase(fault.nodes, node); });
      }
    }
    return changed;
  }

  /// Faults that end earlier and begin later.
  bool shorter_faults() {
    bool changed = false;
    for (std::size_t i = 0; i < best().faults.size(); ++i) {
      for (const auto end : {&Fault::until, &Fault::at}) {
        const auto halve = [&](Fault& fault) { fault.*end = (fault.at + fault.until) / 2 / kMillisecond * kMillisecond; };
        while (best().faults[i].until - best().faults[i].at >= 400 * kMillisecond && try_fault(i, halve)) changed = true;
      }
    }
    return changed;
  }

  const Test& test_;
  const Finding& wanted_;
  const std::function<Attempt(const Scenario&)>& attempt_;
  const std::chrono::steady_clock::time_point deadline_;
  std::optional<Unserved> unserved_;
  bool cut_short_ = false;
  Shrunk shrunk_;
  std::vector<std::size_t> core_;    ///< the counterexample's places in best().operations, in ascending order
  std::optional<Micros> failed_at_;  ///< from the beginning of the main phase
  std::set<std::size_t> known_;      ///< hashes of the scenarios that were tried
};

}  // namespace

Shrunk shrink(const Test& test, const Run& run, const Finding& finding, std::chrono::milliseconds limit,
              const std::function<Attempt(const Scenario&)>& attempt) {
  const StopOnSignal signals;
  return ScenarioShrinker(test, run, finding, limit, attempt).shrink();
}

Shrunk shrink(const Test& test, const Run& run, const Finding& finding, std::chrono::milliseconds limit) {
  Test smaller = test;
  const auto attempt = [&](const Scenario& scenario) {
    smaller.scenario = scenario;
    Result<Run, std::string> made = run_test(smaller);
    if (!made || StopOnSignal::asked()) return Attempt();
    const Analysis analysis = analyze(smaller, *made, Depth::findings);
    const Finding* const same = same_failure(analysis.findings, finding);
    if (same == nullptr) return Attempt();
    Finding earliest = earliest_like(smaller, *made, *same);
    return Attempt{.run = std::move(made.value()), .findings = {std::move(earliest)}};
  };
  const StopOnSignal signals;
  return shrink(test, run, earliest_like(test, run, finding), limit, attempt);
}

}  // namespace clio::maelstrom
