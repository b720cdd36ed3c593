// Tested by tests/testing/gate/mechanism_test.cpp.
#include "src/testing/gate/known/mechanism.hpp"

#include <algorithm>

#include "src/analysis/judgement/violations.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/gate/investigate.hpp"
#include "src/testing/search/scenario_edits.hpp"

namespace clio::gate {
namespace {

/// The run does not catch the canary, so its failure is a finding like any other.
void report_as_other_bug(Run& run, const run::Finding& finding, std::string bug) {
  run.has_mechanism = false;
  run.grade = finding.grade;
  run.what = finding.what;
  run.quoted = finding.reference();
  run.further.clear();
  run.bug = std::move(bug);
}

}  // namespace

std::vector<std::string> read_anomalies(Members& members, const std::string& name, std::span<const std::string_view> others) {
  std::vector<std::string> ids, listed_ids = members.texts(name);
  for (const Anomaly anomaly : all_anomalies()) ids.emplace_back(name_of(anomaly));
  ids.insert(ids.end(), others.begin(), others.end());
  for (std::string& given : listed_ids) {  // it takes the words of a headline too
    const auto found = std::ranges::find_if(ids, [&](const std::string& id) { return given == id || given == anomaly_in_words(id); });
    if (found == ids.end()) expected(members.path(name), given, "one of " + joined(ids, ", ", anomaly_in_words));
    given = *found;
  }
  return listed_ids;
}

std::vector<std::string> read_kinds_of_faults(Members& members, const std::string& name, const Case& one) {
  std::vector<std::string> kinds = run::kinds_of_faults(), given = members.texts(name);
  if (one.own_faults) kinds.insert(kinds.end(), one.own_faults->begin(), one.own_faults->end());
  for (std::string& kind : given) {
    if (std::ranges::count(kinds, kind) == 0) kind = run::in_table_words(kind);
    if (std::ranges::count(kinds, kind) == 0) expected(members.path(name), kind, "one of " + joined(kinds, ", "));
  }
  if (!given.empty() && !one.simulated())
    throw WrongMember{members.path(name) +
                      " works only with a simulated subject, because Clio must replay a run to find out which faults cause its failure"};
  return given;
}

NeededFaults::Answer NeededFaults::includes(const run::Finding& wanted, const std::vector<std::string>& kinds) {
  const run::Scenario whole = as_run(drawn_, record_);
  for (const std::string& kind : kinds) {
    if (without_faults(whole, kind) == whole) return {.not_needed = kind};
  }
  if (!shrunk_) {
    run::Trial failing = trial_of(subject_, record_, wanted, options_.check);
    if (failing.outcome != run::Trial::Outcome::fails) return {};
    shrunk_ = std::make_shared<const run::Shrunk>(shrink(subject_, drawn_, std::move(failing), options_));
  }
  if (!shrunk_->repeats) return {};
  for (const std::string& kind : kinds) {
    if (std::ranges::count(shrunk_->needed_kinds, kind) > 0) continue;
    const run::Trial::Outcome outcome =
        outcome_of(subject_, without_faults(shrunk_->smallest, kind), wanted, options_.site, options_.check);
    if (outcome != run::Trial::Outcome::passes) return {.not_needed = outcome == run::Trial::Outcome::fails ? kind : ""};
  }
  return {.all = true};
}

void read_mechanism(Members& subject, Case& one) {
  Expectation& expect = one.expect;
  expect.caught_as = read_anomalies(subject, "caught_as");
  expect.caught_by = read_kinds_of_faults(subject, "caught_by", one);
  if (!expect.names_mechanism()) return;

  const std::string member = subject.path(expect.caught_as.empty() ? "caught_by" : "caught_as");
  if (!one.canary) throw WrongMember{member + " is only for a canary; set \"canary\" to true"};
  const bool has_one_model = expect.caught.size() == 1 && !expect.breaks_invariant;
  const bool has_only_invariant = expect.caught.empty() && expect.caught_as.empty();
  if (!has_one_model && !has_only_invariant)
    throw WrongMember{member + " requires " + subject.path("caught") + " to list exactly one model"};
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
  const std::optional<run::Finding> wanted = finding_of(one, run);
  run.has_mechanism = false;
  if (!wanted) return;
  const std::string bug = wanted->grade == Grade::violated || wanted->code.empty() ? wanted->what : wanted->code;
  const run::Scenario drawn = one.runs->draw(run.seed);
  NeededFaults faults(*one.runs, drawn, record, options);
  const auto [needs_all, not_needed] = faults.includes(*wanted, one.expect.caught_by);
  run.shrunk = faults.shrunk();
  run.has_mechanism = needs_all;
  if (!needs_all) report_as_other_bug(run, *wanted, not_needed.empty() ? bug : bug + ", even without the fault \"" + not_needed + "\"");
}

}  // namespace clio::gate
