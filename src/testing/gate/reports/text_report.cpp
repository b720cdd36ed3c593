// The report for people. Every name may come from a file or a command: nothing reaches the terminal that could command it.
//
// Tested by tests/testing/gate/reports_test.cpp.

#include <algorithm>
#include <utility>

#include "src/testing/gate/reports/failed_case.hpp"
#include "src/testing/gate/reports/passed_gate.hpp"
#include "src/testing/gate/reports/report_words.hpp"
#include "src/analysis/report/violation_text.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

constexpr std::size_t kLastColumnMin = 24;  // narrower, and what stands last gets a line of its own

struct Row {
  ExitStatus outcome = ExitStatus::holds;
  std::vector<std::string> cells;
  std::string last;  ///< any length: it is broken into lines
};

std::string mark(ExitStatus outcome, const Palette& palette) {
  return palette.sign(outcome == ExitStatus::holds ? Answer::satisfied : outcome == ExitStatus::violated ? Answer::violated : Answer::unknown);
}

/// Text in lines of its own, after something that stands `column` wide before it.
std::string hanging(const std::string& text, std::size_t width, std::size_t column) {
  return wrapped(text, std::max(width, column + kLastColumnMin), std::string(column, ' ')).substr(column);
}

/// Cells below their heads, the first to the left and numbers to the right.
std::string table(const Row& head, const std::vector<Row>& rows, std::size_t width, const Palette& palette) {
  std::vector<std::size_t> widths;
  for (std::size_t i = 0; i < head.cells.size(); ++i) {
    widths.push_back(columns(head.cells[i]));
    for (const Row& row : rows) widths[i] = std::max(widths[i], columns(row.cells[i]));
  }
  const auto line = [&](const Row& row, const std::string& begin) {
    std::string text;
    for (std::size_t i = 0; i < row.cells.size(); ++i) {
      const std::string blanks(widths[i] - columns(row.cells[i]), ' ');
      text += i == 0 ? row.cells[i] + blanks : "  " + blanks + row.cells[i];
    }
    const std::size_t column = 2 + columns(text) + 2;
    text.insert(0, begin);
    if (row.last.empty()) return text + "\n";
    if (column + kLastColumnMin <= width) return text + "  " + hanging(row.last, width, column) + "\n";
    return text + "\n" + wrapped(row.last, width, "      ") + "\n";
  };
  std::string text = palette.faint(line(head, "  "));
  for (const Row& row : rows) text += line(row, mark(row.outcome, palette) + " ");
  return text;
}

/// In brief, a case that has not passed gets a paragraph instead.
bool has_row(const CaseResult& one, Detail detail) { return detail == Detail::all || exit_status_of(one) == ExitStatus::holds; }

std::string cases_table(const GateResult& result, std::size_t width, const Palette& palette, Detail detail) {
  std::vector<Row> rows;
  for (const CaseResult& one : result.cases) {
    if (one.canary || !has_row(one, detail)) continue;
    std::string last = findings_text(one, false);
    if (const std::string caught = caught_text(one); !caught.empty()) last += (last.empty() ? "" : "; ") + ("expected violation of " + caught);
    const auto passed = one.grades.find(Grade::passed);
    rows.push_back(
        {.outcome = exit_status_of(one),
         .cells = {printable(one.name), std::to_string(one.runs), std::to_string(passed == one.grades.end() ? 0 : passed->second),
                   one.operations == 0 ? "-" : percent(one.availability()), latency_text(one.latency, 0.50),
                   latency_text(one.latency, 0.99), messages_text(one)},
         .last = last});
  }
  if (rows.empty()) return {};
  Row head{.cells = {"case", "runs", "passed", "succeeded", "p50", "p99", "msgs/op"}};
  if (std::all_of(rows.begin(), rows.end(), [](const Row& row) { return row.cells.back() == "-"; })) {
    head.cells.pop_back();
    for (Row& row : rows) row.cells.pop_back();
  }
  return "\n" + table(head, rows, width, palette);
}

std::string canaries_table(const GateResult& result, std::size_t width, const Palette& palette, Detail detail) {
  std::vector<Row> rows;
  for (const CaseResult& one : result.cases) {
    if (!one.canary || !has_row(one, detail)) continue;
    rows.push_back({.outcome = exit_status_of(one),
                    .cells = {printable(one.name), promise_text(one), seeds_until_caught_text(one, result.seeds), core_size_text(one)},
                    .last = findings_text(one, false)});
  }
  if (rows.empty()) return {};
  return "\n" + table({.cells = {"canary", "must violate", "seeds until caught", "counterexample"}}, rows, width, palette);
}

std::string failure_text(const GateResult& result, const CaseResult& one, const Failure& failure, std::size_t width,
                         const Palette& palette) {
  const std::string indent = "    ";
  const auto paragraph = [&](const std::string& text) { return text.empty() ? "" : wrapped(printable(text), width, indent) + "\n"; };
  const std::string run = printable(one.name) + ", seed " + std::to_string(failure.seed) + ": ";
  const bool caught = one.canary && one.passed(), only_violation = caught && !failure.title.empty();
  std::string text = caught
                         ? "\n" + mark(ExitStatus::holds, palette) + palette.strong(" " + run + "caught") + "\n"
                         : "\n" + mark(exit_status_of(failure.grade), palette) + palette.bad(" " + run + std::string(name_of(failure.grade))) + "\n";
  const std::string above = paragraph(only_violation ? failure.title : headline_text(failure));
  text += palette.strong(above);
  if (!failure.output.empty() && !only_violation) text += indent + "output:\n" + indented(printable_text(failure.output), "      ") + "\n";
  std::string story = paragraph(failure.explanation);
  for (const std::string& cause : cause_paragraphs(failure)) story += paragraph(cause);
  std::string more = shrinking_text(failure);
  if (!failure.chain.empty()) more += (more.empty() ? "" : "; ") + std::string("the run's report.html shows each event");
  const std::string below = paragraph(place_text(result, failure)) + paragraph(more);
  const std::string picture = picture_text(failure).empty() ? "" : indented(printable_lines(picture_text(failure)), "      ") + "\n";
  const std::string block = above + story + picture + below;
  const bool spaced = !picture.empty() && static_cast<std::size_t>(std::count(block.begin(), block.end(), '\n')) + 2 <= kViolationLinesMax;
  text += story + (spaced ? "\n" + picture + "\n" : picture) + below;
  if (!only_violation) text += timeline_text(failure, "      ");
  const bool has_all = failure.near_rounds.size() == failure.rounds.size();
  const std::string of_run = failure.operations_after > 0 ? " of the smallest run" : "";
  if (!failure.rounds.empty()) text += paragraph(has_all ? "the rounds" + of_run + ":" : "the rounds" + of_run + " nearest to the failure (report.html lists all " + counted(failure.rounds.size(), "round") + "):");
  for (const std::uint64_t place : failure.near_rounds) {
    if (place < failure.rounds.size()) text += wrapped(printable(failure.rounds[place]), width, indent + "  ").substr(2) + "\n";
  }
  if (!failure.command.empty()) text += indent + "replay: " + printable(failure.command) + "\n";
  if (!can_be_debugged(one, failure)) return text;
  text += indent + "debug: " + printable(debug_commands(folder_of(result, failure)).front()) + "\n";
  text += indent + "       or use --at violation with --node NODE --run COMMAND, --node NODE --gdb, or --files DIR\n";
  return text;
}

std::string list(const std::string& title, const std::vector<std::string>& items, std::size_t width) {
  std::string text = items.empty() ? "" : "\n" + title + "\n";
  for (const std::string& item : items) text += "  - " + hanging(printable(item), width, 4) + "\n";
  return text;
}

std::vector<std::string> reading_warnings(const GateResult& result) {
  std::vector<std::string> all;
  for (const CaseResult& one : result.cases) {
    for (const Warning& warning : one.warnings) all.push_back(one.name + ": " + warning.text);
  }
  return all;
}

/// A canary ends with the run that catches it.
std::string caught_runs(const GateResult& result, std::size_t width, const Palette& palette) {
  std::string text;
  for (const CaseResult& one : result.cases) {
    if (one.canary && one.passed() && !one.failures.empty()) text += failure_text(result, one, one.failures.back(), width, palette);
  }
  return text;
}

std::string against_base(const GateResult& result, std::size_t width) {
  return list("weaker than the base:", result.weakenings, width) + list("changed against the base:", result.changes, width);
}

std::string last_line(const GateResult& result, const std::string& text, std::size_t width, const Palette& palette) {
  const ExitStatus outcome = exit_status_of(result);
  const std::string end = hanging(printable(text), width, 2);
  return "\n" + mark(outcome, palette) + " " + (outcome == ExitStatus::holds ? palette.good(end) : palette.bad(end)) + "\n";
}

std::string full_report(const GateResult& result, std::size_t width, const Palette& palette, Caught caught) {
  const std::string name = result.name.empty() ? "gate" : "gate " + printable(result.name);
  std::string text = palette.strong(name) + (result.configuration.empty() ? "" : "  " + printable(result.configuration)) + "\n  " +
                     seeds_text(result.seeds) + ", " + counted(result.runs, "run") + " in " +
                     duration_text(std::chrono::milliseconds(result.elapsed_ms));
  if (!result.program.empty()) text += ", " + printable(result.program);
  text += "\n";
  std::vector<std::string> complaints;
  for (const CaseResult& one : result.cases) {
    for (const Failure* failure : distinct_failures_of(one)) text += failure_text(result, one, *failure, width, palette);
    for (const std::string& complaint : complaints_of(one)) complaints.push_back(one.name + ": " + complaint);
  }
  text += cases_table(result, width, palette, Detail::all) + canaries_table(result, width, palette, Detail::all) +
          list("stable latencies, averaged over the runs:", stable_latencies(result), width) +
          list("least staleness bound, and the stalest read:", stalest_reads(result), width);
  if (caught == Caught::shown) text += caught_runs(result, width, palette);
  return text + list("warnings:", warnings_of(result), width) + list("warnings from reading the histories:", reading_warnings(result), width) +
         list("known failures:", known_lines(result), width) + list("known entries that suppressed several different failures:", excused_lines(result), width) +
         list("bugs:", bug_lines(result), width) + list("why the gate fails:", complaints, width) + against_base(result, width) +
         list("calibration:", calibration_lines(result), width) + list("tested:", tested_lines(result), width) +
         list("not tested:", untried_lines(result), width) + last_line(result, conclusion(result), width, palette);
}

/// The bugs come first. One case needs no table.
std::string brief_report(const GateResult& result, std::size_t width, const Palette& palette, Caught caught, const Rerun& rerun) {
  const bool has_one_case = result.cases.size() == 1 && !result.cases.front().canary && caught_text(result.cases.front()).empty();
  std::string text, summaries, warnings;
  for (const CaseResult& one : result.cases) {
    if (has_row(one, Detail::brief)) continue;
    text += bugs_text(result, one, rerun, width, palette);
    summaries += case_summary_text(result, one, width, palette);
  }
  const bool shows_bug = !text.empty();
  text += list("weaker than the base:", result.weakenings, width);
  if (!has_one_case) text += cases_table(result, width, palette, Detail::brief) + canaries_table(result, width, palette, Detail::brief);
  if (caught == Caught::shown) text += caught_runs(result, width, palette);
  text += list("known entries that suppressed several different failures:", excused_lines(result), width);
  if (!shows_bug || !rerun.has_summary) text += list("changed against the base:", result.changes, width);  // the list would push the bug off the screen
  for (const std::vector<std::string>& all : {warnings_of(result), reading_warnings(result)}) {
    for (const std::string& warning : all) warnings += hanging("warning: " + printable(warning), width, 2) + "\n";
  }
  if (exit_status_of(result) == ExitStatus::holds) {
    text += "\n" + passed_gate_text(result, rerun, width, palette) + warnings;
  } else {
    const auto has_entries = [](const CaseResult& one) { return std::ranges::any_of(one.failures, [](const Failure& failure) { return !failure.entries.empty(); }); };
    if (rerun.has_summary && shows_bug && !result.changes.empty()) summaries += "  changes against the base: " + printable(folder_of(result, {.folder = "summary.md"})) + "\n";
    if (rerun.has_summary && std::ranges::any_of(result.cases, has_entries)) summaries += "  details, and how to suppress a known bug: " + printable(folder_of(result, {.folder = "summary.md"})) + "\n";
    text += "\n" + warnings + summaries + last_line(result, conclusion(result), width, palette).substr(1);
  }
  return text.substr(1);
}

}  // namespace

std::string text_report(const GateResult& result, std::size_t width, const Palette& palette, Caught caught, Detail detail, const Rerun& rerun) {
  return detail == Detail::all ? full_report(result, width, palette, caught) : brief_report(result, width, palette, caught, rerun);
}

}  // namespace clio::gate
