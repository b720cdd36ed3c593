// The names of findings: in results, reports and folders.
//
// Tested by tests/testing/gate/result_test.cpp.

#include "src/simulator/run/finding.hpp"

#include <algorithm>

namespace clio::run {

std::string_view name_of(Grade grade) {
  switch (grade) {
    case Grade::passed: return "passed";
    case Grade::known: return "known";
    case Grade::violated: return "violated";
    case Grade::invariant_broken: return "invariant-broken";
    case Grade::assertion_failed: return "assertion-failed";
    case Grade::server_exited: return "server-exited";
    case Grade::invalid: return "invalid";
    case Grade::not_available: return "not-available";
    case Grade::undecided: return "undecided";
    case Grade::nothing_done: return "nothing-done";
    case Grade::not_the_same: return "not-the-same";
    case Grade::cut_short: return "cut-short";
    case Grade::not_run: return "not-run";
  }
  return {};
}

const Finding* first_of(const std::vector<Finding>& findings, Grade grade) {
  const auto found = std::ranges::find_if(findings, [&](const Finding& finding) { return finding.grade == grade; });
  return found == findings.end() ? nullptr : &*found;
}

std::optional<Grade> grade_named(std::string_view name) {
  for (const Grade grade : {Grade::passed, Grade::known, Grade::violated, Grade::invariant_broken, Grade::assertion_failed,
                            Grade::server_exited, Grade::invalid, Grade::not_available, Grade::undecided, Grade::nothing_done,
                            Grade::not_the_same, Grade::cut_short, Grade::not_run}) {
    if (name_of(grade) == name) return grade;
  }
  return std::nullopt;
}

}  // namespace clio::run
