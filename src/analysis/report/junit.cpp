#include "src/analysis/report/junit.hpp"

#include <algorithm>

#include "src/analysis/judgement/advice.hpp"
#include "src/analysis/report/junit_document.hpp"
#include "src/analysis/report/violation_text.hpp"

namespace clio {
namespace {

/// What --proof prints, without the headline, which is the failure's message. CI servers wrap lines themselves.
std::string failure_text(const Judgement& judgement, const Verdict& verdict, const FilePlaces* places) {
  const std::string block = violation_text(judgement.history(), *verdict.model, {}, *verdict.counterexample, {.width = 2000, .proof = true, .places = places});
  std::string text;
  for (std::size_t begin = block.find('\n') + 1, end = 0; begin < block.size(); begin = end) {
    end = block.find('\n', begin) + 1;
    const std::size_t indent = std::min<std::size_t>(4, end - begin - 1);
    text.append(block, begin + indent, end - begin - indent);
  }
  return text;
}

std::string violation(const Judgement& judgement, const Verdict& verdict, const FilePlaces* places, JUnitCounts& counts) {
  const Counterexample& counterexample = *verdict.counterexample;
  ++counts.failures;
  const std::string text = counterexample.explanation.empty() ? std::string() : failure_text(judgement, verdict, places);
  return junit_element("failure", name_of(counterexample), std::string(verdict.model->id) + " is violated", text);
}

std::string cases(const Judgement& judgement, const FilePlaces* places, JUnitCounts& counts) {
  if (!judgement.judged()) {
    ++counts.tests;
    ++counts.errors;
    const std::string type = judgement.error ? "unreadable" : "internal-error";
    const std::string message =
        judgement.error
            ? (judgement.error->line == 0 ? "" : "line " + std::to_string(judgement.error->line) + ": ") + judgement.error->message
            : judgement.internal_error;
    return junit_case(judgement.path, "read", {}, junit_element("error", type, message));
  }
  std::string text;
  for (const Verdict& verdict : judgement.verdicts) {
    ++counts.tests;
    std::string body;
    switch (verdict.answer) {
      case Answer::satisfied: break;
      case Answer::violated: body = violation(judgement, verdict, places, counts); break;
      case Answer::unknown:
        ++counts.errors;
        body = junit_element("error", verdict.applies ? "undecided" : "not-applicable", verdict.reason);
        break;
    }
    text += junit_case(judgement.path, verdict.model->id, verdict.spent, body);
  }
  return text;
}

}  // namespace

std::string junit_suite(const Judgement& judgement, const std::string& longer_search, const FilePlaces* places) {
  JUnitCounts counts;
  const std::string body = cases(judgement, places, counts);
  std::chrono::nanoseconds time{0};
  for (const Verdict& verdict : judgement.verdicts) time += verdict.spent;
  std::string warnings;
  for (const Warning& warning : judgement.warnings) warnings += "warning: " + warning.text + "\n";
  if (const auto advice = judgement.judged() ? advice_on(judgement.history(), judgement.verdicts, longer_search) : std::nullopt) {
    for (const std::string& fact : advice->hard) warnings += fact + "\n";
    if (!advice->command.empty()) warnings += "To search longer: " + advice->command + "\n";
  }
  return junit_suite(judgement.path, counts, time, body, warnings);
}

}  // namespace clio
