// The gate's result as JUnit XML: a suite for each case, a test for each thing that is asked of it; what was not judged is an error. One
// suite more says whether everything asked was run, and what a base has to say. A bug fails the first test that shows it. Further tests
// that it breaks are skipped, and so is what a gate did not run because it stopped at the bug.
//
// Tested by tests/testing/gate/junit_test.cpp.

#include <map>

#include "src/testing/gate/reports/report_words.hpp"
#include "src/analysis/report/junit_document.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

std::string failure_message(const GateResult& result, const Failure& failure) {
  std::string text = "seed " + std::to_string(failure.seed) + ": " +
                     (failure.what.empty() ? std::string(meaning_of(failure.grade)) : headline_text(failure)) + "\n";
  if (!failure.output.empty()) text += "output:\n" + indented(failure.output, "  ") + "\n";
  if (!failure.explanation.empty()) text += failure.explanation + "\n";
  for (const std::string& cause : cause_paragraphs(failure)) text += cause + "\n";
  if (!picture_text(failure).empty()) text += "\n" + indented(picture_text(failure), "  ") + "\n\n";
  text += place_text(result, failure) + "\n";
  if (const std::string shrunk = shrinking_text(failure); !shrunk.empty()) text += shrunk + "\n";
  for (const std::string& round : failure.rounds) text += "  " + round + "\n";
  for (std::size_t i = 0; i < failure.chain.size(); ++i) text += "  " + std::to_string(i + 1) + ". " + failure.chain[i] + "\n";
  if (!failure.command.empty()) text += "replay: " + failure.command + "\n";
  return text;
}

std::string_view type_of(const Check& check) {
  if (check.grade != Grade::passed) return name_of(check.grade);
  return check.standing == CheckStanding::failed ? "not-caught" : "not-judged";
}

bool stopped_at_bug(const GateResult& result) { return result.interruption == kFirstFailure && exit_status_of(result) == ExitStatus::violated; }

bool is_known_to_be_violated(const CaseResult& one, const Model* model) {
  const auto is_excused = [&](const Model* violated) {
    const auto shows = [&](const auto& excused) { return excused.first.starts_with(run::violation_of(*violated).what); };
    return implies(*model, *violated) && std::ranges::any_of(one.known, [&](const KnownRuns& seen) { return std::ranges::any_of(seen.excused, shows); });
  };
  return contains(one.expect.keeps, model) && std::ranges::any_of(one.expect.keeps, is_excused);
}

/// The test that each bug has failed, by the bug's subject and identity.
using FailedTests = std::map<std::pair<std::string, std::string>, std::string>;

/// Returns the earlier test that shows the bugs of this check, or "" if the check has a bug of its own.
std::string earlier_test(const CaseResult& one, const Check& check, FailedTests& failed) {
  std::string earlier;
  bool has_own = false;
  const std::string name = one.name + ": " + check.name;
  for (const Failure* failure : check.failures) {
    const std::string bug = failure->bug.empty() ? name : failure->bug;
    const auto [first, is_new] = failed.try_emplace({one.subject, bug}, name);
    has_own = has_own || is_new;
    earlier = first->second;
  }
  return has_own ? "" : earlier;
}

std::string test_of(const GateResult& result, const CaseResult& one, const Check& check, FailedTests& failed_tests, JUnitCounts& counts) {
  ++counts.tests;
  const auto skipped = [&](const std::string& why) {
    ++counts.skipped;
    return junit_case(one.name, check.name, {}, junit_element("skipped", "", why));
  };
  if (check.standing == CheckStanding::met)
    return is_known_to_be_violated(one, check.model) ? skipped("a known failure violates this model") : junit_case(one.name, check.name, {}, {});
  const bool failed = check.standing == CheckStanding::failed;
  if (!failed && check.failures.empty() && stopped_at_bug(result)) return skipped(check.message);
  if (const std::string earlier = failed ? earlier_test(one, check, failed_tests) : ""; !earlier.empty())
    return skipped(check.message + "; the same bug fails the test \"" + earlier + "\"");
  std::string text;
  for (const Failure* failure : check.failures) text += (text.empty() ? "" : "\n") + failure_message(result, *failure);
  ++(failed ? counts.failures : counts.errors);
  return junit_case(one.name, check.name, {}, junit_element(failed ? "failure" : "error", type_of(check), check.message, text));
}

/// What is known of a case beside its tests.
std::string output(const CaseResult& one) {
  std::string text = counted(one.runs, "run") + ": " + findings_text(one) + "\n";
  if (const std::string caught = caught_text(one); !caught.empty()) text += "expected violation of " + caught + "\n";
  if (one.operations > 0) {
    text += "available " + percent(one.availability()) + ", latency p50 " + latency_text(one.latency, 0.50) + ", p99 " +
            latency_text(one.latency, 0.99) + (messages_text(one) == "-" ? "" : ", " + messages_text(one) + " messages per operation") + "\n";
  }
  if (one.staleness) text += "least staleness bound: " + bound_and_read_text(*one.staleness) + "\n";
  return text;
}

std::string whole(const GateResult& result) {
  JUnitCounts counts;
  const std::string suite = result.name.empty() ? "gate" : result.name;
  ++counts.tests;
  std::string body;
  if (!result.untested.empty()) {
    ++counts.errors;
    body = junit_element("error", "not-judged", untested_text(result));
  } else if (stopped_at_bug(result)) {
    ++counts.skipped;
    body = junit_element("skipped", "", "the gate stopped at the first failure");
  } else if (result.interrupted || result.cases.empty()) {
    ++counts.errors;
    body = junit_element("error", result.cases.empty() ? "nothing-judged" : "interrupted", conclusion(result));
  }
  std::string tests = junit_case(suite, "runs everything that is asked", {}, body);
  ++counts.tests;
  body.clear();
  if (!result.weakenings.empty()) {
    ++counts.failures;
    std::string text;
    for (const std::string& weakening : result.weakenings) text += weakening + "\n";
    body = junit_element("failure", "weakened", counted(result.weakenings.size(), "regression") + " against the base", text);
  }
  tests += junit_case(suite, "is no weaker than its base", {}, body);
  std::string said = conclusion(result) + "\n";
  for (const std::string& warning : warnings_of(result)) said += "warning: " + warning + "\n";
  for (const std::string& change : result.changes) said += "changed: " + change + "\n";
  return junit_suite(suite, counts, std::chrono::milliseconds(result.elapsed_ms), tests, said);
}

}  // namespace

std::string junit_report(const GateResult& result) {
  std::string suites = whole(result);
  FailedTests failed;
  for (const CaseResult& one : result.cases) {
    JUnitCounts counts;
    std::string tests;
    for (const Check& check : checks_of(one)) tests += test_of(result, one, check, failed, counts);
    for (const KnownRuns& seen : one.known) {  // as test runners report an expected failure
      ++counts.tests, ++counts.skipped;
      tests += junit_case(one.name, "known failure " + seen.name, {}, junit_element("skipped", "", "known failure " + known_text(result, one, seen)));
    }
    suites += junit_suite(one.name, counts, {}, tests, output(one));
  }
  return clio::junit_report(suites);
}

}  // namespace clio::gate
