// What the text, JUnit, SARIF and Markdown reports say alike, so that they say the same.
//
// Tested by tests/testing/gate/reports_test.cpp.

#include "src/testing/gate/reports/report_words.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <set>

#include "adapters/format.hpp"
#include "base/text/shell_word.hpp"
#include "base/text/utf8.hpp"
#include "src/testing/gate/known/known_entries.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/testing/search/coverage_text.hpp"
#include "src/testing/search/survey.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/replace_all.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

constexpr std::size_t kListedMax = 20;  // operations of a core, in a sentence

/// "operations 2, 5 and 6", "line 3".
std::string numbered(const std::string& noun, const std::vector<std::uint64_t>& numbers) {
  std::vector<std::string> texts;
  for (std::size_t i = 0; i < std::min(numbers.size(), kListedMax); ++i) texts.push_back(std::to_string(numbers[i]));
  if (numbers.size() > kListedMax) texts.push_back(std::to_string(numbers.size() - kListedMax) + " more");
  return noun + (numbers.size() == 1 ? " " : "s ") + listed(texts);
}

/// An entry belongs to a subject, so the first case speaks for all.
std::vector<std::string> warnings_about_known(const GateResult& result, const CaseResult& one) {
  std::vector<std::string> all;
  if (2 * one.ended_early > one.runs)
    all.push_back(one.name + ": known failures ended " + std::to_string(one.ended_early) + " of " + counted(one.runs, "run") + " early, so those runs tested little");
  if (&*std::ranges::find(result.cases, one.subject, &CaseResult::subject) != &one || result.interrupted) return all;
  for (const std::string& name : names_of_known(one.expect)) {
    const auto has_it = [&](const CaseResult& other) { return other.subject == one.subject && std::ranges::count(other.known, name, &KnownRuns::name) > 0; };
    if (std::ranges::any_of(result.cases, has_it)) continue;
    const auto suggests_entry = [&](const CaseResult& other) { return other.subject == one.subject && !other.bugs.empty(); };
    const std::string advice = std::ranges::any_of(result.cases, suggests_entry) ? ". If a reported bug is the same failure, replace the entry with the one that summary.md suggests for that bug" : "";
    all.push_back(one.subject + ": the known failure \"" + name + "\" matched no run; the bug may be fixed or rare, or its \"known\" entry may be too narrow" + advice);
  }
  return all;
}

/// The remarks and coverage warnings of a case. The second list has those about sizes and objects that were not tried, which need no action.
std::array<std::vector<Warning>, 2> warnings_and_untried(const CaseResult& one) {
  CaseResult rest = one;
  std::erase_if(rest.coverage.values, [](const auto& setting) { return run::is_size_or_object(setting.first); });
  const std::vector<Warning> urgent = coverage_warnings_of(rest);
  std::array<std::vector<Warning>, 2> both;
  const bool writes_outside = std::ranges::count(one.remarks, run::kDataOutside, &Warning::code) > 0;
  for (const Warning& remark : one.remarks) {
    const bool is_consequence = writes_outside && remark.code == run::kNoSnapshot;
    both.at(remark.code == run::kNoLists || is_consequence ? 1 : 0).push_back(remark);
  }
  for (const Warning& warning : coverage_warnings_of(one)) both.at(std::ranges::count(urgent, warning) == 0 ? 1 : 0).push_back(warning);
  std::erase_if(both.front(), [&](const Warning& warning) { return std::ranges::count(one.complaints, warning.text) > 0; });
  return both;
}

}  // namespace

std::string percent(double share) { return decimals(100 * share, 1) + "%"; }

std::string messages_text(const CaseResult& one) {
  const bool counted_them = one.messages > 0 || one.is().has_invariants || one.is().validates;
  return one.operations == 0 || !counted_them ? "-" : decimals(static_cast<double>(one.messages) / static_cast<double>(one.operations), 1);
}

std::string latency_text(const Distribution& latency, double share) {
  return latency.count() == 0 ? "-" : duration_text(std::chrono::microseconds(latency.percentile(share)));
}

std::vector<std::string> stalest_reads(const GateResult& result, Detail detail) {
  std::vector<std::string> all;
  std::uint64_t linearizable = 0;
  for (const CaseResult& one : result.cases) {
    if (one.canary || !one.staleness) continue;
    const bool is_zero = bound_text(*one.staleness) == "0";
    if (detail == Detail::brief && !one.expect.asks_about(&kBoundedStaleness) && (is_zero || !one.expect.asks_about(&kEventual))) continue;
    if (is_zero) ++linearizable;
    else all.push_back(one.name + ": " + bound_and_read_text(*one.staleness));
  }
  if (linearizable > 0) all.push_back("zero for " + counted(linearizable, all.empty() ? "case" : "other case") + " (no stale reads)");
  return all;
}

std::vector<std::string> stable_latencies(const GateResult& result) {
  std::vector<std::string> all;
  for (const CaseResult& one : result.cases) {
    if (one.canary || one.stable.runs == 0) continue;
    all.push_back(one.name + ": median " + decimals(one.stable.mean(one.stable.median_ms), 0) + " ms, greatest " +
                  decimals(one.stable.mean(one.stable.greatest_ms), 0) + " ms");
  }
  return all;
}

std::vector<std::string> warnings_of(const GateResult& result) {
  std::vector<std::string> all = result.warnings;
  for (const CaseResult& one : result.cases) {
    const auto both = warnings_and_untried(one);
    for (const Warning& warning : both.front()) all.push_back(one.name + ": " + warning.text);
    for (const std::string& warning : warnings_about_known(result, one)) all.push_back(warning);
    if (one.losing == 0) continue;
    all.push_back(one.name + ": " + std::to_string(one.losing) + " of " + counted(one.runs, "run") +
                  " lost acknowledged writes, because older writes overwrote them (first under seed " + std::to_string(one.first_losing) +
                  "). The model \"eventual\" allows this; to treat it as a failure, add \"bounded-staleness\" or \"regular\" to \"keeps\"");
  }
  return all;
}

std::vector<std::string> untried_lines(const GateResult& result) {
  std::vector<std::string> all;
  if (const std::vector<std::string> failures = run::untested_failures(total_coverage(result)); !failures.empty())
    all.push_back(joined(failures, ", "));
  for (const CaseResult& one : result.cases) {
    const auto both = warnings_and_untried(one);
    for (const Warning& untried : both.back()) all.push_back(one.name + ": " + untried.text);
  }
  return all;
}

std::vector<std::string> calibration_advice(const GateResult& result) {
  std::map<std::string, Calibration> by_subject;
  std::set<std::string> in_conflict;  // their cases have measured different values, but would share one list
  for (const CaseResult& one : result.cases) {
    for (const auto& [name, value] : one.calibration) {
      if (by_subject[one.subject].emplace(name, value).first->second != value) in_conflict.insert(one.subject);
    }
  }
  std::vector<std::string> lines;
  for (const auto& [subject, values] : by_subject) {
    if (!in_conflict.contains(subject)) lines.push_back("to skip calibration, add to the subject \"" + subject + "\": \"calibration\": \"" + calibration_text(values) + "\"");
  }
  std::set<std::string> told;
  for (const CaseResult& one : result.cases) {
    const auto given = one.description.find("calibration");
    if (given != one.description.end() && !given->second.empty() && !by_subject.contains(one.subject) && told.insert(one.subject).second)
      lines.push_back(one.subject + " uses the configured \"calibration\"; remove that field if you change timeouts or the client");
  }
  return lines;
}

run::Coverage total_coverage(const GateResult& result) {
  run::Coverage all;
  for (const CaseResult& one : result.cases) {
    if (!one.canary) all.add(one.coverage);
  }
  return all;
}

std::vector<std::string> calibration_lines(const GateResult& result) {
  std::map<std::string, std::vector<std::string>> subjects;
  for (const CaseResult& one : result.cases) {
    std::vector<std::string>& alike = subjects[calibration_text(one.coverage)];
    if (std::find(alike.begin(), alike.end(), one.subject) == alike.end()) alike.push_back(one.subject);
  }
  std::vector<std::string> lines;
  for (const auto& [text, names] : subjects) {
    if (!text.empty()) lines.push_back(listed(names) + ": " + text);
  }
  std::ranges::move(calibration_advice(result), std::back_inserter(lines));
  return lines;
}

std::vector<std::string> tested_lines(const GateResult& result) {
  std::vector<std::string> lines = coverage_lines(total_coverage(result));
  std::set<std::uint64_t> scales;
  for (const CaseResult& one : result.cases) {
    if (!one.canary && one.scale_us != 0) scales.insert(one.scale_us);
  }
  if (!scales.empty()) lines.push_back("swarms at a time scale of " + joined(scales, ", ", [](std::uint64_t scale) { return milliseconds_text(static_cast<run::Time>(scale)); }));
  return exit_status_of(result) == ExitStatus::holds ? lines : std::vector<std::string>();
}

std::string untested_text(const GateResult& result) {
  return "no run tested " + listed(result.untested, "or") + "; use or remove " + (result.untested.size() == 1 ? "that part" : "those parts") + " of the configuration";
}

std::string conclusion(const GateResult& result) {
  std::uint64_t violated = 0, open = 0;
  for (const CaseResult& one : result.cases) {
    const ExitStatus outcome = exit_status_of(one);
    violated += outcome == ExitStatus::violated ? 1 : 0;
    open += outcome != ExitStatus::violated && outcome != ExitStatus::holds ? 1 : 0;
  }
  const std::string all = counted(result.cases.size(), "case") + ", " + counted(result.runs, "run");
  std::uint64_t known = 0;
  for (const CaseResult& one : result.cases) known += one.grades.contains(Grade::known) ? one.grades.at(Grade::known) : 0;
  if (exit_status_of(result) == ExitStatus::holds) return "passed: " + all + (known == 0 ? "" : ", " + std::to_string(known) + " with known failures");
  const auto has_failed = [](const CaseResult& one) { return !failures_of(one).empty(); };
  if (result.interrupted && result.interruption != kFirstFailure && exit_status_of(result) == ExitStatus::undecided && std::ranges::none_of(result.cases, has_failed))
    return "interrupted" + (result.interruption.empty() ? "" : " by " + result.interruption) + " after " + counted(result.runs, "run") + "; nothing has failed so far";
  std::vector<std::string> why;
  if (result.cases.empty()) why.emplace_back("there was nothing to check");
  if (violated > 0) why.push_back(std::to_string(violated) + " of " + counted(result.cases.size(), "case") + " failed");
  if (open > 0) why.push_back(counted(open, "case") + " inconclusive");
  if (!result.weakenings.empty()) why.push_back(counted(result.weakenings.size(), "regression") + " against the base");
  if (!result.untested.empty()) why.push_back(untested_text(result));
  const std::string interruption = "interrupted" + (result.interruption.empty() ? "" : " by " + result.interruption);
  const std::string end = why.empty() ? "" : result.interruption == kFirstFailure ? "; stopped at the first failure" : result.interrupted ? "; " + interruption : "";
  if (result.interrupted && why.empty()) why.push_back(interruption);
  return "FAILED: " + listed(why) + " (" + (violated > 0 ? counted(result.runs, "run") : all) + ")" + end;
}

std::string seeds_text(const Seeds& seeds) {
  if (seeds.budget) return "seeds starting at " + std::to_string(seeds.from) + " for " + duration_text(*seeds.budget);
  if (seeds.count == 1) return "seed " + std::to_string(seeds.from);
  return "seeds " + std::to_string(seeds.from) + " to " + std::to_string(seeds.from + std::max<std::uint64_t>(seeds.count, 1) - 1);
}

std::string findings_text(const CaseResult& one, bool passed) {
  std::vector<std::string> parts;
  for (const auto& [grade, count] : one.grades) {
    if (count > 0 && (passed || grade != Grade::passed)) parts.push_back(std::to_string(count) + " " + std::string(name_of(grade)));
  }
  if (one.runs == 0) return "not run";
  const std::string text = listed(parts);
  return one.complete ? text : text + (text.empty() ? "ended early" : "; ended early");
}

std::string caught_text(const CaseResult& one) {
  std::vector<std::string> parts;
  for (const Model* model : one.expect.caught) {
    const auto first = one.first_violated.find(model->id);
    const auto count = one.violated.find(model->id);
    const bool never = first == one.first_violated.end() || count == one.violated.end() || count->second == 0;
    parts.push_back(std::string(model->id) + (never ? " (never)" : " (seed " + std::to_string(first->second) + ")"));
  }
  if (one.expect.breaks_invariant)
    parts.push_back(std::string(invariant_name(one)) + (one.broken == 0 ? " (never)" : " (seed " + std::to_string(one.first_broken) + ")"));
  return listed(parts);
}

std::string promise_text(const CaseResult& one) {
  std::vector<std::string> parts;
  for (const Model* model : one.expect.caught) parts.emplace_back(model->id);
  if (one.expect.breaks_invariant) parts.emplace_back(invariant_name(one));
  return parts.empty() ? "-" : listed(parts);
}

std::string seeds_until_caught_text(const CaseResult& one, const Seeds& seeds) {
  if (const std::uint64_t until = seeds_until_caught(one, seeds); until > 0) return std::to_string(until);
  if (one.runs == 0) return "not run";
  return (one.complete ? "survived " : "not yet, after ") + std::to_string(one.runs);
}

std::string core_size_text(const CaseResult& one) {
  for (const Failure& failure : one.failures) {
    if ((failure.grade == Grade::passed || one.canary) && !failure.operations.empty())
      return counted(failure.operations.size(), "operation");
  }
  return "-";
}

std::string printable_lines(std::string_view text) {
  std::string lines;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    lines += printable(text.substr(0, end)) + "\n";
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

std::vector<const Failure*> failures_of(const CaseResult& one) {
  std::vector<const Failure*> all;
  if (one.canary && exit_status_of(one) == ExitStatus::holds) return all;  // whatever its runs came to, it is caught
  for (const Failure& failure : one.failures) {
    if (exit_status_of(failure.grade) != ExitStatus::holds) all.push_back(&failure);
  }
  return all;
}

std::vector<const Failure*> distinct_failures_of(const CaseResult& one) {
  std::vector<const Failure*> all = failures_of(one);
  std::set<std::string> seen;
  std::erase_if(all, [&](const Failure* failure) { return !failure->bug.empty() && !seen.insert(failure->bug).second; });
  return all;
}

std::vector<std::string> bug_lines(const GateResult& result) {
  std::vector<std::string> lines;
  for (const CaseResult& one : result.cases) {
    for (const Bug& bug : one.bugs) {
      const auto shrunk = std::find_if(one.failures.begin(), one.failures.end(), [&](const Failure& failure) { return failure.bug == bug.reason; });
      const bool renamed = shrunk != one.failures.end() && shrunk->grade == Grade::violated && !shrunk->anomaly_title.empty() && shrunk->title != bug.reason;
      const std::string of_starts = one.seeds_per_start == 1 ? "" : " and " + std::to_string(bug.starts) + " of " + counted(one.starts, "cluster start");
      lines.push_back(one.name + ": " + bug.reason + (renamed ? " (after shrinking: " + shrunk->anomaly_title + ")" : "") + "; in " + std::to_string(bug.runs) + " of " + counted(one.runs, "run") + of_starts + ", first under seed " + std::to_string(bug.first_seed) +
                      "; " + counted(one.clean_runs(bug), "clean run") + " would confirm a fix with 99 % confidence");
    }
    if (one.bugs.size() == kBugsMax) lines.push_back(one.name + ": there may be more bugs; only the first " + std::to_string(kBugsMax) + " are listed");
  }
  return lines;
}

std::string known_text(const GateResult& result, const CaseResult& one, const KnownRuns& seen) {
  const std::string folder = folder_of(result, {.folder = seen.folder});
  return seen.name + ", in " + std::to_string(seen.runs) + " of " + counted(one.runs, "run") + ", first under seed " + std::to_string(seen.first_seed) +
         (folder.empty() ? "" : " (" + folder + ")");
}

std::vector<std::string> known_lines(const GateResult& result) {
  std::vector<std::string> lines;
  for (const CaseResult& one : result.cases) {
    for (const KnownRuns& seen : one.known) lines.push_back(one.name + ": " + known_text(result, one, seen));
  }
  return lines;
}

std::vector<std::string> excused_lines(const GateResult& result) {
  std::map<std::string, std::map<std::string, std::uint64_t>> by_entry;
  for (const CaseResult& one : result.cases) {
    for (const KnownRuns& seen : one.known) {
      for (const auto& [identity, runs] : seen.excused) by_entry[one.subject + ": " + seen.name][identity] += runs;
    }
  }
  std::vector<std::string> lines;
  for (const auto& [entry, excused] : by_entry) {
    for (const auto& [identity, runs] : excused) {
      if (excused.size() > 1) lines.push_back(entry + ", in " + counted(runs, "run") + ": " + identity);
    }
  }
  return lines;
}

std::string folder_of(const GateResult& result, const Failure& failure) {
  if (failure.folder.empty() || result.folder.empty()) return failure.folder;
  return result.folder + (result.folder.ends_with('/') ? "" : "/") + failure.folder;
}

std::string violation_text(const GateResult& result, const Failure& failure) {
  std::string text;
  if (failure.grade == Grade::violated || failure.model != nullptr) {
    text = (failure.model == nullptr ? "a model" : std::string(failure.model->id)) + " is violated";
    if (!failure.anomaly.empty()) text += " (" + failure.anomaly + ")";
  } else {
    text = failure.grade == Grade::passed ? "the expected failure occurred" : meaning_of(failure.grade);
  }
  std::vector<std::string> where;
  if (!failure.key.empty()) where.push_back((failure.key.find(',') == std::string::npos ? "key " : "keys ") + failure.key);
  if (!failure.operations.empty()) where.push_back(numbered("operation", failure.operations));
  if (!where.empty()) text += ": " + listed(where, "with");
  if (!failure.folder.empty())
    text += (failure.operations.empty() ? ": " : " of ") + folder_of(result, failure) +
            (failure.operations.empty() ? "" : "/" + failure.history);
  if (!failure.lines.empty()) text += " (" + numbered("line", failure.lines) + ")";
  return text;
}

std::string shrinking_text(const Failure& failure) {
  std::string text;
  if (failure.operations_before != failure.operations_after || failure.faults_before != failure.faults_after) {
    text = "shrunk from " + counted(failure.operations_before, "operation") + " and " + counted(failure.faults_before, "fault") + " to " +
           counted(failure.operations_after, "operation") + " and " + counted(failure.faults_after, "fault");
  }
  if (!failure.shrinking.empty())
    text += (text.empty() ? "a smaller run may exist: " : "; a smaller run may exist: ") + failure.shrinking;
  return text;
}

std::string headline_text(const Failure& failure) {
  if (failure.explanation.empty() || failure.model == nullptr) {
    std::string line = failure.what;
    replace_all(line, kChoiceBegin, " - ");
    return line;
  }
  const std::string violated = std::string(failure.model->id) + " is violated";
  const std::string title = !failure.title.empty() ? failure.title : violated + (failure.anomaly.empty() ? "" : ": " + failure.anomaly);
  if (failure.what.empty()) return title;
  if (!failure.names_model) return failure.what + "; " + title;
  // The run's other violated models are left out, because the picture need not violate them.
  return failure.further.empty() ? title : title + "; " + failure.further;
}

std::vector<std::string> paragraphs_of(const Causes& causes) {
  std::vector<std::string> all;
  const auto add = [&](const char* label, const std::string& text) {
    if (!text.empty()) all.push_back(label + text);
  };
  add("cause: ", causes.recorded_cause);
  add("meanwhile: ", causes.meanwhile);
  add("note: ", causes.remarks);
  add("not repeatable: ", causes.difference);
  add("faults: ", causes.faults);
  add("simulator: ", causes.simulator);
  for (const std::string& other : causes.also) add("also: in the whole run, ", other);
  add("advice: ", causes.advice);
  return all;
}

std::vector<std::string> cause_paragraphs(const Failure& failure) {
  return paragraphs_of({failure.recorded_cause, failure.meanwhile, joined(failure.remarks, " "), failure.difference, joined(failure.injected, ", "), failure.cause, failure.also, failure.advice});
}

const std::string& picture_text(const Failure& failure) { return failure.title.empty() ? failure.core : failure.picture; }

std::vector<std::string> debug_commands(const std::string& folder) {
  const std::string debug = "clio debug " + shell_quoted(folder), there = debug + " --at violation ";
  return {debug + " --when", there + "--node NODE --run COMMAND", there + "--files DIR", there + "--node NODE --gdb"};
}

bool can_be_debugged(const CaseResult& one, const Failure& failure) {
  return one.simulated_servers && !failure.folder.empty() && failure.difference.empty() && failure.faults_before + failure.operations_before > 0;
}

std::string place_text(const GateResult& result, const Failure& failure) {
  if (failure.explanation.empty() || failure.model == nullptr) return violation_text(result, failure);
  const std::vector<std::uint64_t>& lines = failure.shown_lines.empty() ? failure.lines : failure.shown_lines;
  std::string text = lines.empty() ? numbered("operation", failure.operations) : numbered("line", lines);
  if (!failure.key.empty()) text.insert(0, (failure.key.find(',') == std::string::npos ? "key " : "keys ") + shortened(failure.key, 40) + ", ");
  return failure.folder.empty() ? text : text + " of " + folder_of(result, failure) + "/" + failure.history;
}

}  // namespace clio::gate
