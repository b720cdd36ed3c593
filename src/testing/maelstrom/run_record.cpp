// A checker's counterexample need not be the first violation, and making it small can take longer than a run. Judging beginnings of the
// history is quick and does not depend on any time limit.
//
// Tested by tests/testing/maelstrom/run_record_test.cpp.

#include "src/testing/maelstrom/run_record.hpp"

#include <algorithm>

#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/workers.hpp"

namespace clio::maelstrom {
namespace {

std::string code_of(const Finding& finding) { return finding.part + "/" + finding.kind; }
std::string code_of(const Mistake& mistake) { return mistake.kind + (mistake.reason.empty() ? "" : ": " + printable(mistake.reason)); }

/// The first line, without its full stop.
std::string headline_of(std::string sentence) {
  sentence.erase(std::min(sentence.find('\n'), sentence.size()));
  if (sentence.ends_with('.') || sentence.ends_with(':')) sentence.pop_back();
  return sentence;
}

/// A counterexample that is too large to lead anywhere is replaced by the operation that completed last.
Finding earliest_like(const Test& test, const Run& run, const Finding& finding) {
  // The other workloads are judged by their final phase, or by a few operations that the finding names.
  const bool by_model =
      test.workload == Workload::lin_kv || test.workload == Workload::txn_list_append || test.workload == Workload::txn_rw_register;
  if (!by_model || finding.part != "workload") return finding;
  std::vector<std::pair<std::size_t, std::size_t>> completions;  // where each ends in the history, and the place of its call
  for (std::size_t i = 0; i < run.invoked.size(); ++i) completions.emplace_back(run.invoked[i].completion, i);
  std::ranges::sort(completions);
  Finding earliest = finding;
  for (std::size_t low = 0, high = completions.size(); low < high && !StopOnSignal::asked();) {
    const std::size_t middle = (low + high) / 2;
    const auto [end, last] = completions[middle];
    const std::vector<Finding> findings = analyze(test, {.history = run.history.substr(0, end)}, Depth::findings).findings;
    const auto same = std::ranges::find_if(
        findings, [&](const Finding& one) { return code_of(one) == code_of(finding) && one.validity == finding.validity; });
    if (same == findings.end()) {
      low = middle + 1;
      continue;
    }
    high = middle;
    earliest.operations = same->operations;
    earliest.at = run.began + run.invoked[last].ended;
    constexpr std::size_t kLeadingOperationsMax = 8;
    if (earliest.operations.empty() || earliest.operations.size() > kLeadingOperationsMax) earliest.operations = {last};
  }
  return earliest;
}

/// The call that refutes total availability best: the first that got no answer, or else the first with an error.
std::optional<std::size_t> first_unserved(const std::vector<run::Invoked>& invoked) {
  auto first = std::ranges::find_if(invoked, [](const run::Invoked& one) { return one.outcome == kTimeoutError; });
  if (first == invoked.end()) first = std::ranges::find_if(invoked, [](const run::Invoked& one) { return one.outcome != "ok"; });
  return first == invoked.end() ? std::nullopt : std::optional(static_cast<std::size_t>(first - invoked.begin()));
}

/// An operation may complete after the duration, but the final phase begins later than that.
std::optional<Micros> time_in_main_phase(const Test& test, const Run& run, std::optional<Micros> at) {
  return at && *at - run.began < test.duration() + kRecovery ? std::optional(*at - run.began) : std::nullopt;
}

run::Finding common_finding(const Test& test, const Run& run, const Finding& finding) {
  using Keeps = run::Finding::Keeps;
  const run::Grade doubt = finding.kind == "nothing-tested" ? run::Grade::nothing_done : run::Grade::undecided;
  run::Finding common{.grade = finding.validity == Validity::invalid ? run::Grade::invalid : doubt,
                      .code = code_of(finding),
                      .what = headline_of(finding.text),
                      .model = model_named(finding.kind) != nullptr ? finding.kind : "",
                      .remark = finding.stricter.empty() ? "" : "Clio is stricter than Maelstrom here. " + finding.stricter,
                      .calls = finding.operations,
                      .at = time_in_main_phase(test, run, finding.at)};
  if (finding.mistake) {
    const Mistake& mistake = run.mistakes.at(*finding.mistake);
    common.code = finding.part + "/" + code_of(mistake);
    common.fatal_line = printable(mistake.fatal_line);
    common.is_assertion = mistake.kind == "assertion-failed";
    if (mistake.weight == Mistake::Weight::crash) common.echo_of = code_of(mistake);
  }
  std::erase_if(common.calls, [&](std::size_t place) { return place >= run.invoked.size(); });
  if (finding.part == "stats" || finding.part == "availability") common.keeps = Keeps::all_calls;
  if (const auto unserved = first_unserved(run.invoked); unserved && finding.part == "availability" && test.availability == 1.0) {
    common.keeps = Keeps::its_call;
    common.calls = {*unserved};
  }
  return common;
}

}  // namespace

run::RunRecord record_of(const Test& test, const Run& run, const std::vector<Finding>& findings, const std::string& located) {
  run::RunRecord record{.invoked = run.invoked, .schedule = run.faults};
  for (const Warning& remark : run.remarks) record.remarks.push_back(remark);
  for (const Mistake& mistake : run.mistakes) {
    if (mistake.weight == Mistake::Weight::warning) {
      record.remarks.push_back({mistake.kind, "a node made a protocol mistake (" + mistake.kind +
                                                  ") that does not invalidate the run; for details, use 'clio maelstrom test'"});
    } else if (mistake.weight == Mistake::Weight::crash) {
      const std::string sentence = mistake.sentence();
      const std::size_t end = sentence.find('\n');
      record.findings.push_back({.grade = run::Grade::server_exited,
                                 .code = code_of(mistake),
                                 .what = headline_of(sentence),
                                 .output = end == std::string::npos ? "" : printable_text(sentence.substr(end + 1)),
                                 .ending = mistake.ending,
                                 .at = time_in_main_phase(test, run, mistake.at),
                                 .line = printable(mistake.last_words),
                                 .fatal_line = printable(mistake.fatal_line),
                                 .frames = mistake.frames,
                                 .crash_report_line = printable(mistake.crash_report_line)});
    }
  }
  if (record.findings.empty() && !run.abandoned.empty() && !run.reached_limit)
    return run::RunRecord::unfinished(run::Grade::not_run, headline_of(findings.empty() ? run.abandoned : findings.front().text));
  for (const Finding& finding : findings)
    record.findings.push_back(common_finding(test, run, code_of(finding) == located ? earliest_like(test, run, finding) : finding));
  if (run.reached_limit) record.findings.push_back(run::finding_of_limit(headline_of(run.abandoned)));
  return record;
}

}  // namespace clio::maelstrom
