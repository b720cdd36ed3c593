// Tested by tests/testing/search/subject_test.cpp.
#include "src/testing/search/trial.hpp"

#include <algorithm>

#include "base/files/temporary.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::run {
namespace {

/// The violation with the calls of its counterexample, and the moment at which the last of them was over.
Finding located_violation(const Subject& subject, const RunRecord& record, const Verdict& verdict) {
  Finding finding = violation_of(*verdict.model);
  if (!verdict.counterexample || verdict.counterexample->operations.empty()) return finding;
  finding.at = 0;
  for (const OpId op : verdict.counterexample->operations) {
    const std::optional<std::size_t> place = subject.invocation_of(record, op);
    if (place) finding.calls.push_back(*place);
    if (!place || !record.invoked[*place].place) finding.at.reset();
    if (finding.at)
      finding.at =
          std::max({*finding.at, record.invoked[*place].began, record.invoked[*place].outcome == "ok" ? record.invoked[*place].ended : 0});
  }
  return finding;
}

}  // namespace

Finding violation_of(const Model& model) {
  const std::string id(model.id);
  return {.grade = Grade::violated, .code = id, .what = id + " is violated", .model = id};
}

bool is_one_of(const Counterexample& counterexample, const std::vector<std::string>& anomalies) {
  return std::ranges::contains(anomalies, name_of(counterexample.anomaly));
}

Trial::Outcome outcome_of(const Subject& subject, const Scenario& scenario, const Finding& wanted, Site site, const CheckOptions& options) {
  const TemporaryFolder folder;
  site.folder = folder.path();
  site.keep = Site::Keep::nothing;
  site.wanted = &wanted;
  return trial_of(subject, subject.run(scenario, site), wanted, options).outcome;
}

Trial trial_of(const Subject& subject, RunRecord record, const Finding& wanted, CheckOptions options) {
  if (record.why_unfinished() != nullptr) return {};
  if (wanted.grade != Grade::violated) {
    const auto same =
        std::ranges::find_if(record.findings, [&](const Finding& one) { return one.grade == wanted.grade && one.code == wanted.code; });
    if (same == record.findings.end()) return {.outcome = Trial::Outcome::passes};
    Finding finding = *same;
    return {Trial::Outcome::fails, std::move(record), std::move(finding)};
  }
  if (!record.history) return {};
  try {
    options.explain = options.explain || !wanted.anomalies.empty();
    const Verdict verdict = check(*record.history, *model_named(wanted.model), options);
    if (verdict.answer != Answer::violated)
      return {.outcome = verdict.answer == Answer::satisfied ? Trial::Outcome::passes : Trial::Outcome::unknown};
    if (!wanted.anomalies.empty() && !(verdict.counterexample && is_one_of(*verdict.counterexample, wanted.anomalies))) return {};
    Finding finding = located_violation(subject, record, verdict);
    finding.anomalies = wanted.anomalies;
    std::vector<std::size_t> explained;
    for (const OpId op : verdict.counterexample ? verdict.counterexample->shown : std::vector<OpId>()) {
      if (const std::optional<std::size_t> place = subject.invocation_of(record, op)) explained.push_back(*place);
    }
    sort_and_unique(explained);
    return {Trial::Outcome::fails, std::move(record), std::move(finding), std::move(explained)};
  } catch (const UserObjectError&) {  // the object's script does not take these operations
    return {};
  }
}

}  // namespace clio::run
