// The gate's result for the summary page of a CI job, in GitHub's and GitLab's common Markdown. Names and sentences are shown as the text
// that they are: markup in them is escaped, and drawings and commands stand in fences that are longer than any row of backticks inside.
//
// Tested by tests/testing/gate/markdown_test.cpp.

#include <algorithm>

#include "src/testing/gate/known/known_entries.hpp"
#include "src/testing/gate/reports/report_words.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

/// An entry is matched against the whole run, whose failure may need other faults than the smallest run's.
bool differs_from_smallest(const KnownFailure& entry, const Failure& failure) {
  const bool is_shrunk = failure.operations_before + failure.faults_before > 0;
  std::vector<std::string> kinds = failure.needed_kinds;
  std::erase_if(kinds, [&](const std::string& kind) {  // message faults never count for `by`
    return (kind == "loss" || kind == "duplication" || kind == "reordering") && std::ranges::count(entry.by, kind) == 0;
  });
  return is_shrunk && entry.only && !std::ranges::is_permutation(entry.by, kinds);
}

/// Text as text, in a paragraph or a cell: one line, nothing of it markup.
std::string escaped(std::string_view text) {
  std::string result;
  const std::string plain = printable(text);
  for (std::size_t i = 0; i < plain.size(); ++i) {
    const char c = plain[i];
    switch (c) {
      case '<': result += "&lt;"; break;
      case '>': result += "&gt;"; break;
      case '&': result += "&amp;"; break;
      case '\\':
      case '`':
      case '*':
      case '_':
      case '[':
      case ']':
      case '|':
      case '~':
      case '#':
      case '!':
      case '$': result.append("\\").append(1, c); break;
      case ':': result += plain.compare(i, 3, "://") == 0 ? "\\:" : ":"; break;  // no address becomes a link
      case '.': result += i >= 3 && plain.compare(i - 3, 4, "www.") == 0 ? "\\." : "."; break;
      default: result += c;
    }
  }
  return result;
}

/// The same where a list's item begins: nothing of it is a list or a heading of its own.
std::string item(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  std::string result = escaped(text);
  const std::size_t digits = std::min(result.find_first_not_of("0123456789"), result.size());
  const bool bullet = digits == 0 && !result.empty() && std::string_view("-+=").find(result.front()) != std::string_view::npos;
  const bool number = digits > 0 && digits < result.size() && (result[digits] == '.' || result[digits] == ')');
  if (bullet || number) result.insert(digits, 1, '\\');
  return result;
}

/// Text of any number of lines, word by word.
std::string fenced(std::string_view text, std::string_view language) {
  const std::string lines = printable_lines(text);
  std::size_t longest = 2, row = 0;
  for (const char c : lines) {
    row = c == '`' ? row + 1 : 0;
    longest = std::max(longest, row);
  }
  const std::string fence(longest + 1, '`');
  return fence + std::string(language) + "\n" + lines + fence + "\n";
}

std::string_view emoji(ExitStatus outcome) {
  switch (outcome) {
    case ExitStatus::holds: return "✅";
    case ExitStatus::violated: return "❌";
    case ExitStatus::undecided:
    case ExitStatus::unusable:
    case ExitStatus::internal: return "❓";
  }
  return {};
}

std::string row(const std::vector<std::string>& cells) {
  std::string text = "|";
  for (const std::string& cell : cells) text += " " + cell + " |";
  return text + "\n";
}

std::string cases_markdown(const GateResult& result) {
  std::string rows;
  for (const CaseResult& one : result.cases) {
    if (one.canary) continue;
    rows += row({std::string(emoji(exit_status_of(one))), escaped(one.name), std::to_string(one.runs), escaped(findings_text(one)),
                 caught_text(one), one.operations == 0 ? "-" : percent(one.availability()), latency_text(one.latency, 0.50),
                 latency_text(one.latency, 0.99), messages_text(one), one.staleness ? bound_text(*one.staleness) : "-"});
  }
  return rows.empty() ? ""
                      : "\n| | case | runs | findings | expected violation | succeeded | p50 | p99 | msgs/op | staleness "
                        "|\n|---|---|---:|---|---|---:|---:|---:|---:|---:|\n" +
                            rows;
}

std::string canaries_markdown(const GateResult& result) {
  std::string rows;
  for (const CaseResult& one : result.cases) {
    if (!one.canary) continue;
    rows += row({std::string(emoji(exit_status_of(one))), escaped(one.name), promise_text(one), seeds_until_caught_text(one, result.seeds),
                 core_size_text(one), escaped(findings_text(one))});
  }
  return rows.empty() ? "" : "\n| | canary | must violate | seeds until caught | counterexample | findings |\n|---|---|---|---:|---|---|\n" + rows;
}

std::string failure_section(const GateResult& result, const CaseResult& one, const Failure& failure) {
  const auto paragraph = [](const std::string& text) { return text.empty() ? "" : "\n" + text + "\n"; };
  std::string text = "\n### " + std::string(emoji(exit_status_of(failure.grade))) + " " + escaped(one.name) + ", seed " +
                     std::to_string(failure.seed) + ": " + std::string(name_of(failure.grade)) + "\n";
  // A word of ours stands before each sentence: none begins a line, where it could be a heading or a list.
  if (!failure.what.empty()) text += paragraph("What: " + escaped(headline_text(failure)));
  if (!failure.output.empty()) text += "\nOutput:\n\n" + fenced(failure.output, "text");
  if (!failure.explanation.empty()) text += paragraph("Why: " + escaped(failure.explanation));
  for (std::string cause : cause_paragraphs(failure)) {
    cause.front() = static_cast<char>(cause.front() - 'a' + 'A');
    text += paragraph(escaped(cause));
  }
  if (!failure.timeline.empty()) text += "\n" + fenced(joined(failure.timeline, "\n"), "text");
  if (!picture_text(failure).empty()) text += "\n" + fenced(picture_text(failure), "text");
  text += paragraph("**" + escaped(place_text(result, failure)) + "**");
  if (const std::string shrunk = shrinking_text(failure); !shrunk.empty()) text += paragraph("Run: " + escaped(shrunk));
  if (!failure.chain.empty() || !failure.rounds.empty()) text += "\n";
  for (const std::string& round : failure.rounds) text += "- " + item(round) + "\n";
  for (std::size_t i = 0; i < failure.chain.size(); ++i) text += std::to_string(i + 1) + ". " + item(failure.chain[i]) + "\n";
  if (!failure.command.empty()) text += "\n" + fenced(failure.command, "sh");
  if (!failure.entries.empty()) text += "\nTo suppress it, add to `known`:\n";
  for (std::size_t i = 0; i < failure.entries.size(); ++i) {
    text += "\n" + fenced(entry_text(failure.entries[i]), "json");
    if (i < failure.entry_notes.size() && !failure.entry_notes[i].empty()) text += paragraph("Note: " + escaped(failure.entry_notes[i]));
    if (differs_from_smallest(failure.entries[i], failure)) text += paragraph("Note: `by` describes the original run, not the smallest.");
  }
  if (can_be_debugged(one, failure)) text += "\nTo debug the run:\n\n" + fenced(joined(debug_commands(folder_of(result, failure)), "\n"), "sh");
  return text;
}

std::string markdown_list(const std::string& title, const std::vector<std::string>& items) {
  std::string text = items.empty() ? "" : "\n### " + title + "\n\n";
  for (const std::string& one : items) text += "- " + item(one) + "\n";
  return text;
}

}  // namespace

std::string markdown_report(const GateResult& result) {
  std::string text = "## " + std::string(emoji(exit_status_of(result))) + " gate" + (result.name.empty() ? "" : " " + escaped(result.name)) +
                     ": " + escaped(conclusion(result)) + "\n\n";
  if (!result.configuration.empty()) text += "Configuration: " + escaped(result.configuration) + ". ";
  text += "Run with " + seeds_text(result.seeds) + " in " + duration_text(std::chrono::milliseconds(result.elapsed_ms));
  if (!result.program.empty()) text += " by " + escaped(result.program);
  text += ".\n";
  std::vector<std::string> complaints, warnings;
  for (const CaseResult& one : result.cases) {
    for (const Warning& warning : one.warnings) warnings.push_back("in " + one.name + ": " + warning.text);
    for (const std::string& complaint : complaints_of(one)) complaints.push_back("in " + one.name + ": " + complaint);
  }
  for (const CaseResult& one : result.cases) {
    for (const Failure* failure : distinct_failures_of(one)) text += failure_section(result, one, *failure);
  }
  text += markdown_list("Why the gate fails", complaints) + markdown_list("Weaker than the base", result.weakenings) + markdown_list("Bugs", bug_lines(result));
  text += markdown_list("Calibration", calibration_lines(result)) + markdown_list("Tested", tested_lines(result)) + markdown_list("Not tested", untried_lines(result)) + markdown_list("Warnings", warnings_of(result));
  text += markdown_list("Known failures", known_lines(result)) + markdown_list("Known entries that suppressed several different failures", excused_lines(result)) + markdown_list("Warnings from reading the histories", warnings);
  text += cases_markdown(result) + canaries_markdown(result) + markdown_list("Stable latencies, averaged over the runs", stable_latencies(result)) + markdown_list("Least staleness bound, and the stalest read", stalest_reads(result));
  return text + markdown_list("Changed against the base", result.changes);
}

}  // namespace clio::gate
