// Tested by tests/compatibility/replay_test.py.
#include "src/testing/gate/saved_failure.hpp"

#include "src/support/text/masked_line.hpp"
#include "src/testing/gate/checks.hpp"
#include "src/testing/gate/released_wording.hpp"
#include "src/testing/search/trial.hpp"

namespace clio::gate {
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
    if (finding.what.find(part) != std::string::npos && sentence.find(part) == std::string::npos) return false;
  }
  const std::string masked = masked_line(sentence);
  return masked == masked_line(finding.what) || masked == masked_line(with_released_wording(finding).what);
}

}  // namespace

SavedFailure SavedFailure::of(const Model& violated, std::string check) {
  return {.identity = Identity::model, .key = std::move(check), .what = run::violation_of(violated).what};
}

SavedFailure SavedFailure::of(const run::Finding& finding) {
  if (exit_status_of(finding.grade) != ExitStatus::violated) return {};
  if (finding.code.empty()) return described_as(finding.what);
  return {.identity = Identity::reference, .key = finding.reference(), .what = finding.what};
}

SavedFailure SavedFailure::described_as(std::string what) {
  if (what.starts_with("known failure ")) what.erase(0, what.find(": ") + 2);
  return {.identity = Identity::sentence, .what = std::move(what)};
}

const run::Finding* find_same(const std::vector<run::Finding>& findings, const SavedFailure& saved) {
  for (const run::Finding& finding : findings) {
    if (saved.identity == SavedFailure::Identity::reference && finding.reference() == saved.key) return &finding;
    if (saved.identity == SavedFailure::Identity::sentence && is_described_by(finding, saved.what)) return &finding;
  }
  return nullptr;
}

}  // namespace clio::gate
