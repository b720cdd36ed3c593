// What is asked of a case, one check for each thing, from the counts over its runs.
//
// The expectations of the configuration come first; then what is asked of every case: that its runs were made, ended, did something, were
// decided. A case is green only where all of these are met, and no finding and no complaint is left over that none of them has spoken
// about: whoever adds a finding and forgets this file gets a red check, not a green case.
//
// Tested by tests/testing/gate/checks_test.cpp.

#include "src/testing/gate/results/checks.hpp"

#include <algorithm>

#include "src/testing/gate/known/mechanism.hpp"
#include "src/testing/search/coverage_warnings.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

std::uint64_t count_of(const std::map<std::string, std::uint64_t, std::less<>>& counts, std::string_view name) {
  const auto found = counts.find(name);
  return found == counts.end() ? 0 : found->second;
}

class Checks {
 public:
  explicit Checks(const CaseResult& one) : one_(one) {}

  std::vector<Check> all() {
    const bool simulated = one_.is().has_invariants, validates = one_.is().validates;
    for (const Model* model : one_.expect.keeps) keeps(*model);
    for (const Model* model : one_.expect.caught) caught(*model);
    if (one_.expect.breaks_invariant) breaks();
    if (one_.expect.names_mechanism()) mechanism();
    if (one_.canary) {  // whatever else its bug does to its runs, it has to be caught
      of_finding("runs the same under the same seed", Grade::not_the_same, CheckStanding::failed, "the same seed produced a different run");
      complete();
      if (validates) servers_run();
      if (one_.simulated_servers || validates || simulated || one_.source == Source::processes) can_be_run();
      complaints();
      return std::move(checks_);
    }
    if (!one_.expect.breaks_invariant && (runs(Grade::invariant_broken) > 0 || (one_.expect.invariants && simulated)))
      of_finding("keeps its invariants", Grade::invariant_broken, CheckStanding::failed, "an invariant of the protocol is broken");
    if (validates) valid();
    if (one_.is().watches_exits || one_.simulated_servers || runs(Grade::assertion_failed) > 0) servers_run();
    survey();
    sdk();
    own_checks();
    if (one_.expect.available || runs(Grade::not_available) > 0)
      of_finding("answers everything once healed", Grade::not_available, CheckStanding::failed,
                 one_.expect.majority ? "the cluster stopped serving requests while a minority of its nodes was disconnected, or some requests got no response after the faults were healed. This happened"
                                      : "not every request got a response after the faults were healed. This happened");
    if (one_.repeatable() || runs(Grade::not_the_same) > 0)
      of_finding("runs the same under the same seed", Grade::not_the_same, CheckStanding::failed, "the same seed produced a different run");
    complete();
    can_be_run();
    of_finding("ends within its limit", Grade::cut_short, CheckStanding::not_judged, "the run reached a limit before it finished. This happened");
    of_finding("does something", Grade::nothing_done, CheckStanding::not_judged, std::string(one_.is().nothing_done));
    decided();
    leftovers();
    gaps();
    complaints();
    return std::move(checks_);
  }

 private:
  [[nodiscard]] std::uint64_t runs(Grade grade) const {
    const auto found = one_.grades.find(grade);
    return found == one_.grades.end() ? 0 : found->second;
  }
  [[nodiscard]] std::string of_runs(std::uint64_t count) const {
    return " in " + std::to_string(count) + " of " + counted(one_.runs, "run");
  }
  [[nodiscard]] std::string with_its_bound(const Model& model) const {
    return std::string(model.id) + (model == kBoundedStaleness ? " of " + one_.expect.staleness : "");
  }
  /// ", for example under seed 7": of the kept ones, which need not be the first.
  static std::string example(const Check& check) {
    return check.failures.empty() ? "" : ", for example under seed " + std::to_string(check.failures.front()->seed);
  }

  Check& add(std::string name, const Model* model = nullptr) {
    checks_.push_back({.name = std::move(name), .model = model});
    if (one_.runs == 0) {
      checks_.back().standing = CheckStanding::not_judged;
      checks_.back().message = "there was no run";
    }
    return checks_.back();
  }
  void kept(Check& check, Grade grade) const {
    for (const Failure& failure : one_.failures) {
      if (failure.grade == grade) check.failures.push_back(&failure);
    }
  }

  /// Runs that left a history which models were decided on.
  [[nodiscard]] bool judged() const { return one_.runs > runs(Grade::not_run) + runs(Grade::nothing_done) + runs(Grade::cut_short); }
  void none_judged(Check& check) const {
    check.standing = CheckStanding::not_judged;
    check.message = runs(Grade::cut_short) == one_.runs ? "no run finished" : "no run could be checked";
  }

  void keeps(const Model& model) {
    Check& check = add("keeps " + std::string(model.id), &model);
    if (const std::uint64_t count = count_of(one_.violated, model.id); count > 0) {
      check.standing = CheckStanding::failed, check.grade = Grade::violated;
      const auto first = one_.first_violated.find(model.id);
      check.message = with_its_bound(model) + " is violated" + of_runs(count) +
                      (first == one_.first_violated.end() ? "" : ", first under seed " + std::to_string(first->second));
      for (const Failure& failure : one_.failures) {
        if (failure.grade == Grade::violated && (failure.model == nullptr || implies(model, *failure.model)))
          check.failures.push_back(&failure);
      }
    } else if (const std::uint64_t open = count_of(one_.undecided, model.id); open > 0) {
      check.standing = CheckStanding::not_judged, check.grade = Grade::undecided;
      check.message = std::string(model.id) + " could not be decided" + of_runs(open);
      kept(check, Grade::undecided);
    } else if (one_.runs > 0 && !judged()) {
      none_judged(check);
    } else if (const std::optional<Warning> why = why_untested(one_.coverage, model); why && !one_.canary) {
      check.standing = CheckStanding::not_judged, check.grade = Grade::nothing_done, check.message = why->text;
    }
  }

  void caught(const Model& model) {
    Check& check = add("is caught at " + std::string(model.id), &model);
    if (one_.runs == 0 || count_of(one_.violated, model.id) > 0) return;
    not_caught(check, with_its_bound(model) + " was never violated");
  }

  void breaks() {
    Check& check = add("is caught at " + std::string(invariant_name(one_)));
    if (one_.runs == 0 || one_.broken > 0) return;
    std::string what(one_.is().never_broken);
    for (const auto& [rule, lines] : one_.coverage.rules) what += lines == 0 ? ", and no log line matched the rule \"" + rule + "\"," : "";
    not_caught(check, what);
  }

  void mechanism() {
    const std::string how = mechanism_text(one_.expect);
    const bool has_failed = one_.expect.breaks_invariant ? one_.broken > 0 : count_of(one_.violated, one_.expect.caught.front()->id) > 0;
    if (!has_failed) return;  // the check of what it is caught at says so
    Check& check = add("is caught " + how);
    if (one_.mechanism_seed) return;
    not_caught(check, "it failed in other ways, but the required failure (" + how + ") never occurred");
    for (const Failure& failure : one_.failures) {
      if (!failure.bug.empty()) check.failures.push_back(&failure);
    }
  }

  /// An invalid run may have another finding, such as the model that it violates.
  void valid() {
    Check& check = add("has no invalid run");
    if (one_.broken > 0) {
      check.standing = CheckStanding::failed, check.grade = Grade::invalid;
      check.message = "the verdict is \"invalid\"" + of_runs(one_.broken) + ", first under seed " + std::to_string(one_.first_broken);
      kept(check, Grade::invalid);
      if (check.failures.empty()) kept(check, Grade::violated);
    } else if (one_.runs > 0 && !judged()) {
      none_judged(check);
    }
  }

  void servers_run() {
    of_finding("keeps its servers running", Grade::server_exited, CheckStanding::failed, std::string(one_.is().exit));
    if (runs(Grade::assertion_failed) > 0)
      of_finding("keeps its assertions", Grade::assertion_failed, CheckStanding::failed,
                 one_.coverage.finally.empty() ? "a server assertion failed" : "a \"finally\" check or an assertion failed");
  }

  /// In real time, the run that is made in its place may well pass.
  void survey() {
    if (one_.survey_failure.empty()) return;
    Check& check = add("passes the survey");
    check.standing = CheckStanding::failed;
    check.message = "a calibration run of the swarm failed, so the report shows that run instead of the first seed's run. The failure: " + one_.survey_failure;
  }

  /// Their failures are among those of assertions. Without a model, a rule that no line has met leaves nothing that was tested.
  void own_checks() {
    const run::Coverage& tested = one_.coverage;
    const auto untested = [&](std::string name, std::string why) {
      Check& check = add(std::move(name));
      check.standing = CheckStanding::not_judged;
      check.message = std::move(why);
    };
    for (const auto& [name, share] : tested.finally) {
      const std::string check = "the check \"" + name + "\"";
      if (share.asked == 0) untested("passes " + check, check + " never ran, because no run got that far");
      if (share.asked > 0 && share.answered == share.asked) add("passes " + check);
    }
    const bool has_only_rules = one_.expect.keeps.empty() && one_.expect.caught.empty() && !one_.expect.breaks_invariant &&
                                tested.finally.empty() && tested.fail_on.empty() && !tested.rules.empty();
    if (has_only_rules && std::ranges::all_of(tested.rules, [](const auto& rule) { return rule.second == 0; }))
      untested("tests its rules", "no log line matched a rule, so nothing was checked");
  }

  void sdk() {
    const std::string unreadable = unreadable_assertions(one_.coverage);
    if (unreadable.empty()) return;
    Check& check = add("writes assertions that can be read");
    check.standing = CheckStanding::not_judged;
    check.message = unreadable;
  }

  /// Only who had all its seeds has survived them.
  void not_caught(Check& check, const std::string& what) const {
    if (!judged()) return none_judged(check);
    const bool had_all = one_.complete && runs(Grade::cut_short) == 0;
    check.standing = had_all ? CheckStanding::failed : CheckStanding::not_judged;
    const std::string_view says = !had_all ? "not caught yet: " : one_.canary ? "the canary survives: " : "a failure was expected, but ";
    check.message = std::string(says) + what + " in " + counted(one_.runs, "run");
  }

  void of_finding(std::string name, Grade grade, CheckStanding standing, const std::string& what) {
    Check& check = add(std::move(name));
    if (runs(grade) == 0) return;
    check.standing = standing, check.grade = grade;
    kept(check, grade);
    check.message = what + of_runs(runs(grade)) + example(check);
  }

  void can_be_run() {
    of_finding("can be run", Grade::not_run, CheckStanding::not_judged, "the run could not be executed or left no readable output");
  }

  /// Undecided models have spoken for themselves; where none of them is counted, the runs are.
  void decided() {
    const auto spoken = [](const Check& check) { return check.grade == Grade::undecided; };
    if (runs(Grade::undecided) > 0 && std::any_of(checks_.begin(), checks_.end(), spoken)) return;
    of_finding("is decided within the limits", Grade::undecided, CheckStanding::not_judged,
               "a model could not be decided");
  }

  void complete() {
    Check& check = add("runs every seed");
    if (one_.complete || one_.runs == 0) return;
    check.standing = CheckStanding::not_judged;
    const bool is_unanswered = std::ranges::count(one_.remarks, run::kSurveyUnanswered, &Warning::code) > 0;
    check.message = is_unanswered ? "only one seed was run, because no operation of the calibration runs succeeded"
                                  : "not every seed was run: the gate ended after " + counted(one_.runs, "run");
  }

  /// They matter only if the case would pass otherwise.
  void gaps() {
    if (std::ranges::any_of(checks_, [](const Check& check) { return check.standing != CheckStanding::met; })) return;
    std::vector<Warning> warnings = coverage_warnings_of(one_);
    warnings.insert(warnings.end(), one_.remarks.begin(), one_.remarks.end());
    const auto gap = std::ranges::find_if(warnings, [&](const Warning& warning) { return prevents_pass(warning, one_.coverage, one_.expect.keeps); });
    if (gap == warnings.end()) return;
    Check& check = add("tests what its configuration asks for");
    check.standing = CheckStanding::not_judged;
    check.message = gap->text + ". This warning prevents a pass (docs/tested.md)";
  }

  void leftovers() {
    const auto spoken = [&](Grade grade) {
      return std::any_of(checks_.begin(), checks_.end(), [&](const Check& check) { return check.grade == grade; });
    };
    for (const auto& [grade, count] : one_.grades) {
      if (exit_status_of(grade) == ExitStatus::holds || count == 0 || spoken(grade)) continue;
      of_finding(std::string("has no run that is ").append(name_of(grade)), grade, CheckStanding::failed,
                 std::string("the result is ").append(name_of(grade)));
    }
    std::uint64_t found = 0;
    for (const auto& [grade, count] : one_.grades) found += count;
    if (found != one_.runs && one_.runs > 0) {
      Check& check = add("has a finding for each run");
      check.standing = CheckStanding::not_judged;
      check.message = "the gate recorded " + counted(found, "result") + " for " + counted(one_.runs, "run") + "; expected one result per run";
    }
  }

  /// Somebody else's, where nothing here says that the case fails.
  void complaints() {
    const bool red = std::any_of(checks_.begin(), checks_.end(), [](const Check& check) { return check.standing != CheckStanding::met; });
    if (red || one_.complaints.empty()) return;
    Check& check = add("passes");
    check.standing = CheckStanding::failed;
    check.message = listed(one_.complaints);
  }

  const CaseResult& one_;
  std::vector<Check> checks_;
};

}  // namespace

std::vector<Check> checks_of(const CaseResult& one) { return Checks(one).all(); }

std::vector<std::string> complaints_of(const CaseResult& one) {
  std::vector<std::string> all;
  for (const Check& check : checks_of(one)) {
    if (check.standing != CheckStanding::met && std::find(all.begin(), all.end(), check.message) == all.end()) all.push_back(check.message);
  }
  return all;
}

std::vector<Warning> coverage_warnings_of(const CaseResult& one) {
  return one.canary || !one.complete || !one.survey_failure.empty() ? std::vector<Warning>() : coverage_warnings(one.coverage, one.expect.keeps);
}

ExitStatus exit_status_of(const CaseResult& one) {
  ExitStatus outcome = ExitStatus::holds;
  for (const Check& check : checks_of(one)) {
    switch (check.standing) {
      case CheckStanding::met: break;
      case CheckStanding::failed: outcome = worse(outcome, ExitStatus::violated); break;
      case CheckStanding::not_judged:
        outcome = worse(outcome, check.grade == Grade::not_run ? ExitStatus::unusable : ExitStatus::undecided);
        break;
    }
  }
  return outcome;
}

std::uint64_t seeds_until_caught(const CaseResult& one, const Seeds& seeds) {
  if (one.expect.names_mechanism()) return one.mechanism_seed >= seeds.from ? *one.mechanism_seed - seeds.from + 1 : 0;
  std::uint64_t until = 0;
  for (const Model* model : one.expect.caught) {
    const auto first = one.first_violated.find(model->id);
    if (first == one.first_violated.end() || count_of(one.violated, model->id) == 0 || first->second < seeds.from) return 0;
    until = std::max(until, first->second - seeds.from + 1);
  }
  if (one.expect.breaks_invariant) {
    if (one.broken == 0 || one.first_broken < seeds.from) return 0;
    until = std::max(until, one.first_broken - seeds.from + 1);
  }
  return until;
}

std::string_view invariant_name(const CaseResult& one) { return one.is().invariant; }

std::string_view meaning_of(Grade grade) {
  switch (grade) {
    case Grade::passed: return "nothing is wrong";
    case Grade::known: return "it failed in a known way";
    case Grade::violated: return "a model that the subject must satisfy is violated";
    case Grade::invariant_broken: return "an invariant of the protocol is broken";
    case Grade::assertion_failed: return "a server assertion failed";
    case Grade::server_exited: return "a server exited unexpectedly";
    case Grade::invalid: return "the run is not valid";
    case Grade::not_available: return "not every request got a response after the faults were healed";
    case Grade::undecided: return "a model could not be decided";
    case Grade::nothing_done: return "too few operations succeeded to reveal a violation";
    case Grade::not_the_same: return "the same seed produced a different run";
    case Grade::cut_short: return "the run reached a limit before it finished";
    case Grade::not_run: return "the run could not be executed or left no readable output";
  }
  return {};
}

}  // namespace clio::gate
