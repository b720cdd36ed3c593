// Tested by tests/compatibility/replay_test.py.
#include "src/testing/saved_runs/saved_failure.hpp"

#include "src/support/text/masked_line.hpp"
#include "src/testing/search/trial.hpp"

namespace clio::run {

ExitStatus exit_status_of(Grade grade) {
  switch (grade) {
    case Grade::passed:
    case Grade::known: return ExitStatus::holds;
    case Grade::violated:
    case Grade::invariant_broken:
    case Grade::assertion_failed:
    case Grade::server_exited:
    case Grade::invalid:
    case Grade::not_available:
    case Grade::not_the_same: return ExitStatus::violated;
    case Grade::undecided:
    case Grade::nothing_done:
    case Grade::cut_short: return ExitStatus::undecided;
    case Grade::not_run: return ExitStatus::unusable;
  }
  return ExitStatus::internal;
}

}  // namespace clio::run

namespace clio {
namespace {

/// Sentences about one failure differ in their times, nodes and values, so numbers are masked. The numbers in an exit status, a source
/// location and the name of a `finally` command tell failures apart, so those parts must be equal.
bool is_described_by(const run::Finding& finding, const std::string& sentence) {
  std::vector<std::string> exact_parts;
  if (finding.ending) exact_parts.push_back(finding.ending->text() + " ");
  for (const run::Frame& frame : finding.frames) exact_parts.push_back("(" + frame.place + ")");
  if (const std::string prefix = run::kFailedCheck; finding.code.starts_with(prefix))
    exact_parts.push_back('"' + finding.code.substr(prefix.size()) + '"');
  for (const std::string& part : exact_parts) {
    if (finding.what.contains(part) && !sentence.contains(part)) return false;
  }
  return masked_line(sentence) == masked_line(finding.what);
}

std::string ending_key(const run::Finding& finding) {
  if (finding.grade != run::Grade::server_exited || !finding.ending) return "";
  return std::string(run::Ending::kKindNames[static_cast<std::size_t>(finding.ending->kind)]) + " " +
         std::to_string(finding.ending->number);
}

}  // namespace

SavedFailure SavedFailure::of(const Model& violated) {
  return {Identity::model, std::string(violated.id), run::violation_of(violated).what};
}

SavedFailure SavedFailure::of(const run::Finding& finding) {
  if (exit_status_of(finding.grade) != ExitStatus::violated) return {};
  if (finding.code.empty()) return {.identity = Identity::sentence, .what = finding.what};
  return {.identity = Identity::reference, .key = finding.reference(), .what = finding.what};
}

const run::Finding* find_same(const std::vector<run::Finding>& findings, const SavedFailure& saved) {
  for (const run::Finding& finding : findings) {
    if (saved.identity == SavedFailure::Identity::reference && finding.reference() == saved.key) return &finding;
    if (saved.identity == SavedFailure::Identity::grade && name_of(finding.grade) == saved.key) return &finding;
    if (saved.identity == SavedFailure::Identity::ending && ending_key(finding) == saved.key) return &finding;
    if (saved.identity == SavedFailure::Identity::sentence && is_described_by(finding, saved.what)) return &finding;
  }
  return nullptr;
}

}  // namespace clio
