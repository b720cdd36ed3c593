// Tested by tests/gate/known_test.cpp and tests/cli/transcripts/gate.txt.
#include "src/gate/failed_case.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "adapters/format.hpp"
#include "src/gate/known_entries.hpp"
#include "src/gate/report_words.hpp"
#include "src/run/fault_table.hpp"
#include "src/search/scenario_edits.hpp"
#include "src/text/joined.hpp"
#include "src/text/words.hpp"

namespace clio::gate {
namespace {

constexpr const char* kIndent = "    ";

/// "1 new bug in 48 runs, and 1 known (#412, in 4 runs)".
std::string summary_text(const CaseResult& one) {
  const std::string bugs = counted(one.bugs.size(), one.expect.known.empty() ? "bug" : "new bug") + " in " + counted(one.runs, "run");
  const std::string others = findings_text(one, false);
  std::string text = one.bugs.size() == kBugsMax ? "at least " + bugs : !one.bugs.empty() ? bugs : counted(one.runs, "run");
  if (one.bugs.empty() && !others.empty()) text = one.runs == 0 ? others : text + ", " + others;
  if (one.known.empty()) return text;
  const auto with_runs = [](const KnownRuns& seen) { return seen.name + ", in " + counted(seen.runs, "run"); };
  return text + (one.bugs.empty() ? "" : ", and " + std::to_string(one.known.size()) + " known") + " (" +
         joined(one.known, "; ", with_runs) + ")";
}

/// "lost write (linearizable), in 3 runs, first under seed 1".
std::string title_text(const CaseResult& one, const Failure& failure) {
  const bool is_named = failure.grade == Grade::not_available || failure.bug.starts_with(run::kFailedCheck);
  std::string title(is_named && !failure.bug.empty() ? failure.bug : meaning_of(failure.grade));
  if (failure.model != nullptr) title = std::string(failure.model->id) + " is violated";
  if (failure.model != nullptr && !failure.anomaly_title.empty())
    title = failure.anomaly_title + " (" + std::string(failure.model->id) + ")";
  const auto bug = std::ranges::find(one.bugs, failure.bug, &Bug::reason);
  const std::uint64_t runs = bug != one.bugs.end() ? bug->runs : failure.bug.empty() ? one.grades.at(failure.grade) : 1;
  const bool is_first = bug == one.bugs.end() || bug->first_seed == failure.seed;
  return title +
         (runs == 1 ? ", under seed " : ", in " + counted(runs, "run") + (is_first ? ", first under seed " : ", such as that of seed ")) +
         std::to_string(failure.seed);
}

/// "crashes" for "crash". A fault of the user's keeps its name.
std::string in_plural(const std::string& kind) {
  const run::FaultType* const type = run::fault_type_named(kind);
  if (kind == run::kMembersName || kind == run::kVersionsName) return "a change of " + kind;
  if (type == nullptr) return kind == run::kPowerFailure ? kind + "s" : kind;
  return !type->words.several.empty() ? std::string(type->words.several)
                                      : (type->words.one.empty() ? kind : std::string(type->words.one)) + "s";
}

/// "smallest run: 7 operations in 6 rounds; it needs crashes and pauses".
std::string smallest_text(const Failure& failure) {
  if (failure.operations_before + failure.faults_before == 0) return failure.shrinking.empty() ? "" : "not shrunk: " + failure.shrinking;
  std::string text =
      "smallest run: " + counted(failure.operations_after, "operation") +
      (failure.rounds.empty() ? " and " + counted(failure.faults_after, "fault") : " in " + counted(failure.rounds.size(), "round"));
  if (const std::string needs = needed_kinds_text(failure); !needs.empty()) text += "; it needs " + needs;
  return failure.shrinking.empty() ? text : text + "; " + failure.shrinking;
}

/// The last lines of each part of the output. A part is a heading, which says whose lines follow, and the indented lines below it.
std::string ends_of_parts(const std::string& output, std::size_t lines_max) {
  constexpr std::size_t kLinesOfPartMin = 3;
  std::vector<std::pair<std::string, std::vector<std::string>>> parts(1);
  std::istringstream in(output);
  for (std::string line; std::getline(in, line);) {
    const bool is_heading = lines_max >= kLinesOfPartMin && !line.starts_with(' ') && in.peek() == ' ';
    if (is_heading) parts.emplace_back().first = line + "\n";
    if (!is_heading) parts.back().second.push_back(line + "\n");
  }
  if (parts.size() > 1) lines_max = std::max(kLinesOfPartMin, lines_max / (parts.size() - 1));
  std::string text;
  for (const auto& [heading, lines] : parts) {
    text += heading;
    for (std::size_t i = lines.size() - std::min(lines.size(), lines_max); i < lines.size(); ++i) text += lines[i];
  }
  return text;
}

/// What a program has said. The folder has the rest of what a server said.
std::string output_text(const Failure& failure) {
  constexpr std::size_t kLinesMax = 8;
  if (failure.output.empty()) return "";
  const std::size_t lines_max = failure.grade == Grade::not_available ? kLinesMax : failure.grade == Grade::nothing_done ? 1 : SIZE_MAX;
  return "\n" + indented(printable_text(ends_of_parts(failure.output, lines_max)), "      ") + "\n\n";
}

std::string bug_text(const GateResult& result, const CaseResult& one, Failure failure, std::size_t width, const Palette& palette) {
  const auto paragraph = [&](const std::string& text) { return text.empty() ? "" : wrapped(printable(text), width, kIndent) + "\n"; };
  const auto line = [](const char* label, const std::string& text) {
    return text.empty() ? "" : kIndent + (label + printable(text)) + "\n";
  };
  std::string text = "\n" + palette.strong(wrapped(printable(title_text(one, failure)), width, "  ")) + "\n";
  const bool is_in_title = failure.model != nullptr && failure.names_model;
  text += paragraph(failure.explanation);
  if (!picture_text(failure).empty()) text += "\n" + indented(printable_lines(picture_text(failure)), "      ") + "\n\n";
  const std::size_t choices =
      failure.grade == Grade::not_run ? std::min(failure.what.find(kChoiceBegin), failure.what.size()) : failure.what.size();
  text += paragraph(!is_in_title ? failure.what.substr(0, choices) : failure.further.empty() ? "" : "also: " + failure.further);
  if (choices < failure.what.size()) text += indented(printable_text(failure.what.substr(choices + 1)), kIndent) + "\n";  // to be copied
  text += output_text(failure);
  failure.meanwhile.clear();
  if (one.source != Source::simulated) failure.cause.clear();  // it lists the faults
  for (const std::string& cause : cause_paragraphs(failure)) text += paragraph(cause);
  text += paragraph(smallest_text(failure));
  const std::string folder = folder_of(result, failure), page = folder + "/report.html";
  std::error_code missing;
  text += (std::filesystem::exists(page, missing) ? line("report: ", page) : line("folder: ", folder)) + line("replay: ", failure.command);
  return text + entry_lines(failure, width);
}

}  // namespace

std::string needed_kinds_text(const Failure& failure) {
  std::vector<std::string> kinds;
  const bool needs_power = std::ranges::count(failure.needed_kinds, run::kPowerFailure) > 0;
  for (const std::string& kind : failure.needed_kinds) {
    if (!failure.needed_holds.empty() && kind == name_of(run::Fault::Kind::threads)) continue;
    if (!needs_power || kind != name_of(run::Fault::Kind::crash)) kinds.push_back(in_plural(kind));
  }
  kinds.insert(kinds.end(), failure.needed_holds.rbegin(), failure.needed_holds.rend());
  return listed(kinds);
}

std::string entry_lines(const Failure& failure, std::size_t width) {
  std::string text;
  for (std::size_t i = 0; i < failure.entries.size(); ++i) {
    text += kIndent + std::string(i == 0 ? "to go on past it," : "and") +
            " add to \"known\": " + printable(entry_text(failure.entries[i])) + "\n";
    if (i < failure.entry_notes.size() && !failure.entry_notes[i].empty())
      text += wrapped(printable(failure.entry_notes[i]), width, "      ") + "\n";
  }
  return text;
}

std::string failed_case_text(const GateResult& result, const CaseResult& one, std::size_t width, const Palette& palette) {
  std::string text = palette.bad(wrapped(printable(one.name + ": " + summary_text(one)), width, "  ").substr(2)) + "\n";
  std::vector<const Failure*> shown = distinct_failures_of(one);
  std::set<Grade> grades;
  std::erase_if(shown, [&](const Failure* failure) { return !grades.insert(failure->grade).second && failure->bug.empty(); });
  CaseResult told = one;
  told.complete = one.complete || result.interrupted;  // the last line says that
  std::set<std::string> said;
  for (const Check& check : checks_of(one.canary ? one : told)) {
    const bool is_shown = !one.canary && !shown.empty() && (check.grade == Grade::violated || !check.failures.empty());
    if (check.standing != CheckStanding::met && !is_shown && said.insert(check.message).second)
      text += wrapped(printable(check.message), width, "  ") + "\n";
  }
  for (const Failure* failure : shown) text += bug_text(result, one, *failure, width, palette);
  return text;
}

}  // namespace clio::gate
