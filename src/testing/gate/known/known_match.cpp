// Tested by tests/testing/gate/known_test.cpp.
#include "src/testing/gate/known/known_match.hpp"

#include <algorithm>
#include <fstream>

#include "src/simulator/runtime/line_patterns.hpp"
#include "src/support/text/masked_line.hpp"
#include "src/testing/gate/investigate.hpp"
#include "src/testing/gate/known/mechanism.hpp"
#include "src/testing/search/kind_trials.hpp"

namespace clio::gate {
namespace {

bool has_line(const std::filesystem::path& folder, const std::function<bool(const std::string&)>& meets) {
  std::error_code none;
  for (const std::filesystem::path& log : std::filesystem::directory_iterator(folder, none)) {
    std::ifstream lines(log, std::ios::binary);
    for (std::string line; std::getline(lines, line);) {
      if (meets(line)) return true;
    }
  }
  return false;
}

/// "exited with status 1: TEXT" for an exit, and else the text.
std::string after_ending(const run::Finding& finding, const std::string& text) {
  return !finding.ending ? text : finding.ending->text() + (text.empty() ? "" : ": " + text);
}

bool meets_log(const std::string& log, const run::Finding& finding, const std::filesystem::path& logs) {
  if (finding.grade == Grade::violated) return false;
  const LinePatterns patterns = LinePatterns::of({log}).value();
  const std::string& one_line = finding.ending ? finding.crash_report_line : finding.fatal_line;
  std::vector<std::string> texts{finding.line, one_line};
  if (finding.grade == Grade::not_available) texts.push_back(finding.what);
  if (!finding.step.empty() && log == pattern_of_step(finding.step)) return true;
  const bool has_masks = log.contains('#');
  if (has_masks) {
    texts.push_back(masked_line(one_line.empty() && !finding.ending ? logged_line(finding) : one_line));
    texts.push_back(masked_quotes(texts.back()));
  }
  const auto meets_whole = [&](const std::string& words) { return patterns.match(whole_text(finding, words)).has_value(); };
  const std::string masked = masked_line(finding.fatal_line);
  if (finding.ending && meets_whole(finding.fatal_line)) return true;
  if (finding.ending && has_masks && (meets_whole(masked) || meets_whole(masked_quotes(masked)))) return true;
  const auto meets = [&](const std::string& text) {
    return !text.empty() && (patterns.match(text) || patterns.match(after_ending(finding, text)));
  };
  return patterns.match(logged_line(finding)) || std::ranges::any_of(texts, meets) ||
         (finding.grade == Grade::not_available && has_line(logs, [&](const std::string& line) {
            return patterns.match(line) || (has_masks && patterns.match(masked_line(line)));
          }));
}

bool meets_stack(const std::vector<std::string>& stack, const std::vector<run::Frame>& frames) {
  const auto names = [](const std::string& name, const run::Frame& frame) {
    return name == frame.function || name == frame.place || name == frame.file();
  };
  return stack.size() <= frames.size() && std::equal(stack.begin(), stack.end(), frames.begin(), names);
}

}  // namespace

std::string pattern_of_step(const std::string& step) { return "step: " + step; }

std::string whole_text(const run::Finding& finding, const std::string& words) {
  return !finding.ending ? words : finding.ending->text() + (words.empty() ? ", no reason" : ", reason: " + words);
}

std::string logged_line(const run::Finding& finding) {
  if (finding.ending || !finding.line.empty()) return after_ending(finding, finding.line);
  return finding.code.empty() ? finding.what : finding.code + ": " + finding.what;
}

bool looks_like(const KnownFailure& entry, const Symptom& symptom, const std::filesystem::path& logs) {
  return (entry.as.empty() || std::ranges::count(entry.as, symptom.kind) > 0) && meets_stack(entry.stack, symptom.finding.frames) &&
         (entry.log.empty() || meets_log(entry.log, symptom.finding, logs));
}

run::Finding wanted_for(const Symptom& symptom) {
  run::Finding wanted = symptom.finding;
  if (wanted.grade == Grade::violated && !symptom.kind.empty()) wanted.anomalies = {symptom.kind};
  return wanted;
}

std::vector<std::string> matches_of(const Symptom& symptom, const run::RunRecord& record, const Case& one, const Config& config,
                                    const Origin* origin) {
  const std::filesystem::path logs = origin == nullptr ? "" : origin->site.folder / one.runs->traits().files.logs;
  std::vector<KnownFailure> entries = one.expect.known;
  std::erase_if(entries, [&](const KnownFailure& entry) { return !looks_like(entry, symptom, logs); });
  std::vector<std::string> names;
  for (const KnownFailure& entry : entries) {
    if (!entry.needs_replays()) names.push_back(entry.name);
  }
  if (!names.empty() || entries.empty() || origin == nullptr || record.why_unfinished() != nullptr) return names;

  run::ShrinkOptions options = shrink_options(one, config, origin->site);
  options.watch = origin->watch;
  run::KindTrials kinds(*one.runs, as_run(origin->scenario, record), wanted_for(symptom), options);
  NeededFaults smallest(*one.runs, origin->scenario, record, options);
  std::ranges::stable_partition(entries, &KnownFailure::only);  // the others shrink the run
  run::Finding wanted = symptom.finding;
  for (const KnownFailure& entry : entries) {
    if (wanted.grade == Grade::violated) wanted.anomalies = entry.as;
    if (entry.only ? kinds.needs_exactly(entry.by) : smallest.includes(wanted, entry.by).all) return {entry.name};
  }
  return {};
}

}  // namespace clio::gate
