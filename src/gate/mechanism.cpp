// Tested by tests/gate/mechanism_test.cpp.
#include "src/gate/mechanism.hpp"

#include <algorithm>

#include "src/gate/investigate.hpp"
#include "src/judgement/violations.hpp"
#include "src/run/fault_table.hpp"
#include "src/search/scenario_edits.hpp"
#include "src/text/words.hpp"

namespace clio::gate {
namespace {

/// It takes the words of a headline too.
std::string id_of_anomaly(const std::string& name, const std::string& where) {
  std::vector<std::string> known;
  for (const Anomaly anomaly : all_anomalies()) {
    std::string id(name_of(anomaly));
    known.push_back(anomaly_in_words(id));
    if (name == id || name == known.back()) return id;
  }
  expected(where, name, "one of " + joined(known, ", "));
}

/// The run does not catch the canary, so its failure is a finding like any other.
void report_as_other_bug(Run& run, const run::Finding& finding, std::string bug) {
  run.has_mechanism = false;
  run.grade = finding.grade;
  run.what = finding.what;
  run.bug = std::move(bug);
}

}  // namespace

void read_mechanism(Members& subject, Case& one) {
  Expectation& expect = one.expect;
  for (const std::string& name : subject.texts("caught_as")) expect.caught_as.push_back(id_of_anomaly(name, subject.path("caught_as")));
  expect.caught_by = subject.texts("caught_by");
  std::vector<std::string> kinds = run::kinds_of_faults();
  if (one.own_faults) kinds.insert(kinds.end(), one.own_faults->begin(), one.own_faults->end());
  for (std::string& kind : expect.caught_by) {
    if (std::ranges::count(kinds, kind) == 0) kind = run::in_table_words(kind);
    if (std::ranges::count(kinds, kind) == 0) expected(subject.path("caught_by"), kind, "one of " + joined(kinds, ", "));
  }
  if (!expect.names_mechanism()) return;

  const std::string member = subject.path(expect.caught_as.empty() ? "caught_by" : "caught_as");
  if (!one.canary) throw WrongMember{member + " is only for a canary; set \"canary\" to true"};
  const bool has_one_model = expect.caught.size() == 1 && !expect.breaks_invariant;
  const bool has_only_invariant = expect.caught.empty() && expect.caught_as.empty();
  if (!has_one_model && !has_only_invariant) throw WrongMember{member + " needs exactly one model in " + subject.path("caught")};
  if (!expect.caught_by.empty() && !one.runs->traits().repeats)
    throw WrongMember{subject.path("caught_by") + " needs a simulated subject, because only a replay shows which faults a run needs"};
}

std::string mechanism_text(const Expectation& expect) {
  std::vector<std::string> parts;
  if (!expect.caught_as.empty()) parts.push_back("as " + joined(expect.caught_as, " or ", anomaly_in_words));
  if (!expect.caught_by.empty()) parts.push_back("by " + listed(expect.caught_by));
  return joined(parts, ", ");
}

void match_anomaly(Run& run, const Case& one, const Config& config) {
  const Expectation& expect = one.expect;
  run.has_mechanism = expect.breaks_invariant ? run.broken : contains(run.violated, expect.caught.front());
  if (!run.has_mechanism || expect.caught_as.empty()) return;
  const Model& model = *expect.caught.front();
  const run::Finding violation = run::violation_of(model);
  const Verdict verdict = check(*run.history, model, check_options(one, config, true));
  if (!verdict.counterexample) return report_as_other_bug(run, violation, violation.what);
  if (!run::is_one_of(*verdict.counterexample, expect.caught_as))
    report_as_other_bug(run, violation, violation_title(*run.history, model, *verdict.counterexample));
}

void match_faults(Run& run, const run::RunRecord& record, const Case& one, const run::ShrinkOptions& options) {
  const run::Subject& subject = *one.runs;
  const std::vector<std::string>& kinds = one.expect.caught_by;
  const std::optional<run::Finding> wanted = finding_of(one, run);
  run.has_mechanism = false;
  if (!wanted) return;
  const std::string bug = wanted->grade == Grade::violated || wanted->code.empty() ? wanted->what : wanted->code;

  const run::Scenario drawn = subject.draw(run.seed);
  const run::Scenario whole = as_run(drawn, record);
  for (const std::string& kind : kinds) {
    if (without_faults(whole, kind) == whole) return report_as_other_bug(run, *wanted, bug + ", without " + kind);
  }
  run::Trial failing = trial_of(subject, record, *wanted, options.check);
  if (failing.outcome != run::Trial::Outcome::fails) return report_as_other_bug(run, *wanted, bug);
  run.shrunk = std::make_shared<const run::Shrunk>(shrink(subject, drawn, std::move(failing), options));
  if (!run.shrunk->repeats) return report_as_other_bug(run, *wanted, bug);
  for (const std::string& kind : kinds) {
    const run::Scenario without = without_faults(run.shrunk->smallest, kind);
    const run::Trial::Outcome outcome = outcome_of(subject, without, *wanted, options.site, options.check);
    if (outcome == run::Trial::Outcome::fails) return report_as_other_bug(run, *wanted, bug + ", without " + kind);
    if (outcome == run::Trial::Outcome::unknown) return report_as_other_bug(run, *wanted, bug);
  }
  run.has_mechanism = true;
}

}  // namespace clio::gate
