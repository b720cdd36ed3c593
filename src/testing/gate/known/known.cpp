// Each finding of a run is matched by itself, so a known crash does not excuse a lost write in the same run. A violation is one finding for
// each weakest model that is kept and violated.
//
// Tested by tests/testing/gate/known_test.cpp.
#include "src/testing/gate/known/known.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "src/analysis/judgement/violations.hpp"
#include "src/support/text/masked_line.hpp"
#include "src/testing/gate/known/known_entries.hpp"
#include "src/testing/gate/known/known_match.hpp"
#include "src/testing/gate/results/checks.hpp"

namespace clio::gate {
namespace {

/// Whether the finding would fail the case, or catch it.
bool counts(const run::Finding& finding, const Expectation& expect) {
  if (finding.grade == Grade::invariant_broken) return expect.invariants || expect.breaks_invariant;
  return finding.grade == Grade::not_available ? expect.available : exit_status_of(finding.grade) == ExitStatus::violated;
}

/// An entry for "errno 28" must not excuse a later "errno 5". So a repeat becomes a finding if it matches a new set of entries, or would
/// get another one.
void unfold_repeats(std::vector<run::Finding>& findings, const Case& one) {
  const auto entries_of = [&](const run::Finding& finding) {
    std::vector<bool> matching;
    for (const KnownFailure& entry : one.expect.known) matching.push_back(looks_like(entry, {finding, kind_in_entries(finding.grade), ""}));
    return std::pair{matching, masked_line(finding.fatal_line)};
  };
  for (std::size_t i = 0, count = findings.size(); i < count; ++i) {
    std::vector<run::Finding> repeats = std::exchange(findings[i].repeats, {});
    std::set seen{entries_of(findings[i])};
    for (run::Finding& repeat : repeats) {
      if (seen.insert(entries_of(repeat)).second) findings.push_back(std::move(repeat));
    }
  }
}

/// The kept models that are violated, without those that imply another one of them.
std::vector<const Model*> weakest_violated(const Run& run, const Case& one) {
  std::vector<const Model*> weakest;
  for (auto model = run.violated.rbegin(); model != run.violated.rend(); ++model) {
    const auto is_weaker = [&](const Model* other) { return implies(**model, *other); };
    if (contains(one.expect.keeps, *model) && std::ranges::none_of(weakest, is_weaker)) weakest.push_back(*model);
  }
  return weakest;
}

/// Maelstrom's analysis tells a crash or a violation once more.
bool is_echo(const Symptom& symptom, const Symptom& earlier) {
  if (symptom.finding.grade != Grade::invalid) return false;
  return earlier.finding.ending ? earlier.finding.code == symptom.finding.echo_of
                                : earlier.finding.grade == Grade::violated && earlier.kind == symptom.kind;
}

struct MatchedSymptom {
  Symptom symptom;
  std::vector<OpId> explained = {};     ///< of a violation: the operations that its explanation names, sorted
  std::vector<std::string> names = {};  ///< of the entries that excuse it
  bool is_echo = false;
};

MatchedSymptom explained_symptom(const run::Finding& finding, const Run& run, const Case& one, const Config& config) {
  MatchedSymptom found{{finding, kind_in_entries(finding.grade), finding.grade == Grade::violated ? finding.what : finding.code}};
  Symptom& symptom = found.symptom;
  if (finding.is_assertion) symptom.kind = "assertion";
  if (const Model* const model = model_named(finding.model); model != nullptr && contains(run.violated, model)) {
    const Verdict verdict = check(*run.history, *model, check_options(one, config, true));
    symptom.kind = verdict.counterexample ? name_of(verdict.counterexample->anomaly) : "";
    if (verdict.counterexample && finding.grade == Grade::violated) {
      symptom.identity = violation_title(*run.history, *model, *verdict.counterexample);
      found.explained = verdict.counterexample->shown;
      std::ranges::sort(found.explained);
    }
  }
  if (finding.grade == Grade::invariant_broken) symptom.identity = masked_line(finding.fatal_line);
  if (symptom.identity.empty()) symptom.identity = meaning_of(finding.grade);
  return found;
}

/// One anomaly may violate two models of which neither implies the other.
bool is_same_anomaly(const MatchedSymptom& one, const MatchedSymptom& other) {
  if (one.explained.empty() || other.explained.empty()) return false;
  return std::ranges::includes(one.explained, other.explained) || std::ranges::includes(other.explained, one.explained);
}

/// The violations come first.
std::vector<MatchedSymptom> matched_symptoms(const Run& run, const run::RunRecord& record, const Case& one, const Config& config,
                                             const Origin* origin) {
  std::vector<MatchedSymptom> all;
  for (const Model* model : weakest_violated(run, one)) all.push_back(explained_symptom(run::violation_of(*model), run, one, config));
  for (const run::Finding& finding : run.findings) {
    if (counts(finding, one.expect)) all.push_back(explained_symptom(finding, run, one, config));
  }
  for (auto next = all.begin(); next != all.end(); ++next) {
    auto first = std::find_if(all.begin(), next, [&](const MatchedSymptom& earlier) { return is_echo(next->symptom, earlier.symptom); });
    if (first == next) next->names = matches_of(next->symptom, record, one, config, origin);
    if (first == next && next->names.empty())
      first = std::find_if(all.begin(), next, [&](const MatchedSymptom& earlier) { return is_same_anomaly(*next, earlier); });
    next->is_echo = first != next;
    if (next->is_echo) next->names = first->names;
  }
  return all;
}

}  // namespace

Symptom symptom_of(const run::Finding& finding, const Run& run, const Case& one, const Config& config) {
  return explained_symptom(finding, run, one, config).symptom;
}

std::string set_known_aside(Run& run, const run::RunRecord& record, const Case& one, const Config& config, const Origin* origin) {
  if (one.canary && one.expect.known.empty()) return "";
  unfold_repeats(run.findings, one);
  const std::vector<MatchedSymptom> all = matched_symptoms(run, record, one, config, origin);
  const std::vector<const Model*> weakest = weakest_violated(run, one);
  std::vector<const Model*> open;
  std::vector<run::Finding> left;
  std::string first;
  for (const auto& [symptom, explained, names, is_echo] : all) {
    const run::Finding& finding = symptom.finding;
    if (names.empty()) finding.grade == Grade::violated ? open.push_back(model_named(finding.model)) : left.push_back(finding);
    if (is_echo) continue;
    if (names.empty()) run.symptoms.push_back(symptom);
    for (const std::string& name : names) {
      if (first.empty() && finding.code.empty()) run.uncoded_known = finding.what;
      if (first.empty()) first = "known failure " + name + ": " + finding.what, run.quoted = finding.reference();
      if (std::ranges::count(run.known, name) == 0) run.known.push_back(name);
      run.excused[name].insert(symptom.identity);
      run.ended_early = run.ended_early || finding.ends_run;
    }
  }
  std::erase_if(run.findings, [&](const run::Finding& finding) { return counts(finding, one.expect); });
  run.findings.insert(run.findings.begin(), left.begin(), left.end());
  if (open != weakest) {
    std::erase_if(run.violated, [&](const Model* model) {
      return std::ranges::none_of(open, [&](const Model* other) { return implies(*model, *other); });
    });
    run.strength_known = false;
    run.staleness.reset();
  }
  return first;
}

}  // namespace clio::gate
