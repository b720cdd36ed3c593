// Tested by tests/testing/gate/brief_test.cpp and tests/apps/cli/transcripts/gate.txt.
#include "src/testing/gate/reports/passed_gate.hpp"

#include <algorithm>
#include <cmath>

#include "base/text/shell_word.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/gate/reports/report_words.hpp"
#include "src/testing/search/coverage_text.hpp"
#include "src/testing/search/survey.hpp"

namespace clio::gate {
namespace {

// More seeds of the same faults would not test the missing ones.
constexpr const char* kSwarmAdvice = R"(next: set "faults": {"swarm": "swarm"} to try all kinds of fault, and then run more seeds)";

/// " on 3 and 5 nodes". Empty if Clio has not started them, or they have roles.
std::string nodes_text(const CaseResult& one) {
  std::vector<std::string> sizes;
  if (const auto listed_sizes = one.coverage.values.find("nodes"); listed_sizes != one.coverage.values.end()) {
    for (const auto& [size, runs] : listed_sizes->second) {
      if (runs > 0) sizes.push_back(size);
    }
  } else if (const auto given = one.description.find("nodes"); given != one.description.end()) {
    sizes.push_back(given->second);
  }
  return sizes.empty() ? "" : " on " + listed(sizes) + (sizes == std::vector<std::string>{"1"} ? " node" : " nodes");
}

std::string verdict_text(const GateResult& result) {
  const CaseResult& one = result.cases.front();
  if (result.cases.size() > 1 || one.canary || !caught_text(one).empty()) return conclusion(result);
  const std::string what = one.expect.keeps.empty() ? "failure" : "violation of " + listed(ids_of(one.expect.keeps), "or");
  return "passed: " + one.name + ", no " + (one.known.empty() ? "" : "new ") + what + " in " + counted(one.runs, "run") + nodes_text(one);
}

/// "40 seconds", "6 minutes".
std::string rough_time(double seconds) {
  const auto [unit, name] = seconds < 90 ? std::pair(1, "second") : seconds < 90 * 60 ? std::pair(60, "minute") : std::pair(3600, "hour");
  return counted(static_cast<std::uint64_t>(std::max(1L, std::lround(seconds / unit))), name);
}

std::string next_text(const GateResult& result, const Rerun& rerun) {
  constexpr std::uint64_t kFactor = 10, kFewRuns = 200;
  std::uint64_t seeds = 0;
  for (const CaseResult& one : result.cases) seeds = std::max(seeds, one.canary ? 0 : one.runs);
  if (rerun.command.empty() || seeds == 0) return "";
  const std::string base = rerun.base.empty() ? "" : " --base " + shell_quoted(rerun.base);
  return "next: " + rerun.command + base + " --seeds " + std::to_string(kFactor * seeds) + "   # about " +
         rough_time(rerun.calibration_seconds + kFactor * rerun.runs_seconds) + (seeds < kFewRuns ? "; rare bugs need more runs" : "");
}

}  // namespace

std::string passed_gate_text(const GateResult& result, const Rerun& rerun, std::size_t width, const Palette& palette) {
  const auto paragraph = [&](const std::string& text) { return wrapped(printable(text), width, "    ").substr(2) + "\n"; };
  std::string text =
      palette.sign(Answer::satisfied) + " " + palette.good(wrapped(printable(verdict_text(result)), width, "  ").substr(2)) + "\n";
  const run::Coverage coverage = total_coverage(result);
  std::vector<std::string> untested = run::untested_in_brief(coverage);
  const auto lacks_lists = [](const CaseResult& one) { return std::ranges::count(one.remarks, run::kNoLists, &Warning::code) > 0; };
  if (std::ranges::any_of(result.cases, lacks_lists) && !coverage.operations.contains("append"))
    untested.insert(untested.begin(), "lists (no append support detected)");

  if (coverage.all_operations().asked > 0) text += paragraph("tested: " + run::tested_in_brief(coverage));
  if (!untested.empty()) text += paragraph("not tested: " + joined(untested, ", "));
  for (const std::string& line : run::unchecked_lines(coverage)) text += paragraph(line);
  for (const std::string& line : known_lines(result)) text += paragraph("known: " + line);
  for (const std::string& line : stable_latencies(result)) text += paragraph("stable latency: " + line);
  for (const std::string& line : stalest_reads(result, Detail::brief)) text += paragraph("least staleness bound: " + line);
  const bool has_swarm = coverage.values.contains("faults");
  const bool needs_swarm = rerun.is_editable && !has_swarm && !run::untried_families(coverage).empty();
  const std::string next = needs_swarm ? kSwarmAdvice : next_text(result, rerun);
  if (!next.empty()) text += "  " + printable(next) + "\n";
  for (const std::string& line : rerun.is_editable ? calibration_advice(result) : std::vector<std::string>())
    text += "  " + printable(line) + "\n";
  return rerun.has_summary ? text + "  details: " + printable(folder_of(result, {.folder = "summary.md"})) + "\n" : text;
}

}  // namespace clio::gate
