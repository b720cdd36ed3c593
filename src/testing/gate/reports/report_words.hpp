#pragma once

#include <string>
#include <vector>

#include "src/testing/gate/results/checks.hpp"

namespace clio::gate {

// What the reports say alike. None of it is escaped: each report does that in its own way.

/// "passed: 7 cases, 700 runs", "FAILED: 2 of 7 cases: 1 violated, 1 not judged; interrupted by SIGINT".
[[nodiscard]] std::string conclusion(const GateResult& result);
/// Names the parts of the configuration that prevent a pass. Precondition: there is one.
[[nodiscard]] std::string untested_text(const GateResult& result);
/// "gossip: median 310 ms, greatest 520 ms" for each case that has stable latencies.
[[nodiscard]] std::vector<std::string> stable_latencies(const GateResult& result);
/// "seeds 1 to 100", "seeds from 1 on for 60.0 s".
[[nodiscard]] std::string seeds_text(const Seeds& seeds);
/// "97 passed and 3 violated"; "not run". `passed`: those that passed too.
[[nodiscard]] std::string findings_text(const CaseResult& one, bool passed = true);
/// "linearizable (seed 4), sequential (never)": of what has to be caught; empty: nothing has to.
[[nodiscard]] std::string caught_text(const CaseResult& one);
/// What a canary breaks: "linearizable", "linearizable and an invariant".
[[nodiscard]] std::string promise_text(const CaseResult& one);
/// "4"; "survived 100"; "not yet, after 12".
[[nodiscard]] std::string seeds_until_caught_text(const CaseResult& one, const Seeds& seeds);
/// Of the run that was caught: "3 operations"; "-" where it is not known.
[[nodiscard]] std::string core_size_text(const CaseResult& one);
/// "99.2%".
[[nodiscard]] std::string percent(double share);
/// "4.2".
[[nodiscard]] std::string messages_text(const CaseResult& one);
/// "12.5 ms"; "-" where nothing was measured.
[[nodiscard]] std::string latency_text(const Distribution& latency, double share);
/// "CASE: 12.5ms (seed 7, P2 R(k0)5, op 31)" for each case that needs a bound above 0, then one line for those that need none. Not for canaries.
/// In brief, only for cases that ask about bounded-staleness, or about eventual if they need a bound.
[[nodiscard]] std::vector<std::string> stalest_reads(const GateResult& result, Detail detail = Detail::all);
/// The warnings about the configuration, then for each case the simulator's remarks, and whether runs lost acknowledged writes although
/// eventual holds.
[[nodiscard]] std::vector<std::string> warnings_of(const GateResult& result);
/// The numbers of nodes and the objects that no run has had, and why. They are not among the warnings.
[[nodiscard]] std::vector<std::string> untried_lines(const GateResult& result);
/// For each subject that was calibrated, the line for the configuration that makes this unnecessary.
/// Then a reminder for each subject that has such a line.
[[nodiscard]] std::vector<std::string> calibration_advice(const GateResult& result);
/// Of all cases but the canaries.
[[nodiscard]] run::Coverage total_coverage(const GateResult& result);
/// What calibration has detected of each subject, and then calibration_advice().
[[nodiscard]] std::vector<std::string> calibration_lines(const GateResult& result);
/// What a green gate has exercised. Empty for any other.
[[nodiscard]] std::vector<std::string> tested_lines(const GateResult& result);

/// Every line of the text as a terminal may have it, tabs too as escapes, with a newline behind the last.
[[nodiscard]] std::string printable_lines(std::string_view text);
/// The runs that failed, without those that were kept because they were caught as they had to be.
[[nodiscard]] std::vector<const Failure*> failures_of(const CaseResult& one);
/// The same with only the first run of each bug.
[[nodiscard]] std::vector<const Failure*> distinct_failures_of(const CaseResult& one);
/// For each bug how often it showed, and how many runs it takes to trust a fix.
[[nodiscard]] std::vector<std::string> bug_lines(const GateResult& result);
/// "CASE: #412, in 4 of 48 runs, first under seed 3 (FOLDER)" for each known failure that came.
[[nodiscard]] std::vector<std::string> known_lines(const GateResult& result);
/// For each known failure that has matched several identities in the cases of its subject, each of them with its runs.
[[nodiscard]] std::vector<std::string> excused_lines(const GateResult& result);
/// The same without the case.
[[nodiscard]] std::string known_text(const GateResult& result, const CaseResult& one, const KnownRuns& seen);
/// The path of a kept run's folder below the gate's; empty: it is not kept.
[[nodiscard]] std::string folder_of(const GateResult& result, const Failure& failure);
/// The commands of `clio debug` for a run in this folder: the one that needs no editing comes first.
[[nodiscard]] std::vector<std::string> debug_commands(const std::string& folder);
/// Whether `clio debug` can go to the failure.
[[nodiscard]] bool can_be_debugged(const CaseResult& one, const Failure& failure);
/// What was violated: "linearizable is violated (stale-read): key x, operations 2 and 5 of runs/17/history.jsonl (lines 3 and 6)".
[[nodiscard]] std::string violation_text(const GateResult& result, const Failure& failure);
/// "shrunk from 200 operations and 5 faults to 3 and 1", with why it may not be the smallest; empty: nothing was shrunk.
[[nodiscard]] std::string shrinking_text(const Failure& failure);
/// What went wrong in one line: "linearizable is violated: stale read".
[[nodiscard]] std::string headline_text(const Failure& failure);
/// The parts of a report that follow the explanation. An empty part is left out.
struct Causes {
  std::string recorded_cause = {};
  std::string meanwhile = {};
  std::string remarks = {};
  std::string difference = {};
  std::string faults = {};
  std::string simulator = {};
  std::vector<std::string> also = {};
  std::string advice = {};
};
/// Returns one paragraph for each part, beginning with its label.
[[nodiscard]] std::vector<std::string> paragraphs_of(const Causes& causes);
/// What follows the explanation, a paragraph each: the cause, the annotations and the remarks in the words of `clio check`, then what the
/// simulator adds. Each begins with a label in lower case.
[[nodiscard]] std::vector<std::string> cause_paragraphs(const Failure& failure);
/// The operations that the explanation is about, drawn. Results of older versions have only their core.
[[nodiscard]] const std::string& picture_text(const Failure& failure);
/// Where to look: "key x, lines 3 and 6 of runs/17/history.jsonl". Without an explanation it is violation_text().
[[nodiscard]] std::string place_text(const GateResult& result, const Failure& failure);

}  // namespace clio::gate
