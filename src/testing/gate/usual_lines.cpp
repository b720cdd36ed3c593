// Tested by tests/testing/gate/story_test.cpp.
#include "src/testing/gate/usual_lines.hpp"

#include <unordered_map>

#include "src/analysis/report/html/trace.hpp"
#include "src/support/text/masked_line.hpp"
#include "src/support/text/numbered_lines.hpp"

namespace clio::gate {
namespace {

constexpr std::size_t kUsualPatternsMax = 1'000'000;

}  // namespace

void UsualLines::add(std::vector<std::uint64_t>& patterns, bool of_survey) {
  const std::lock_guard lock(adding_);
  has_survey_ = has_survey_ || of_survey;
  passing_runs_ += of_survey ? 0 : 1;
  std::erase_if(patterns, [this](std::uint64_t one) { return patterns_.size() >= kUsualPatternsMax || !patterns_.insert(one).second; });
}

void UsualLines::mark_others(Trace& trace) const {
  if (patterns_.size() >= kUsualPatternsMax || (!has_survey_ && passing_runs_ == 0)) return;
  trace.compared_with = {has_survey_, passing_runs_};
  std::unordered_map<std::uint64_t, std::uint32_t> numbers;
  NumberedLines numbered;
  std::vector<std::size_t> lines;
  for (Trace::Note& note : trace.notes) {
    if (trace.texts[note.what] != "logged") continue;
    const std::uint64_t pattern = pattern_hash(trace.texts[note.text]);
    if (!patterns_.contains(pattern)) note.unusual = numbers.try_emplace(pattern, numbers.size() + 1).first->second;
    numbered.add(note.node, trace.texts[note.text]);
    lines.push_back(note.line);
  }
  std::size_t agreements_max = 0;  // the more often lines agree, the less likely that is chance
  for (const auto& [hash, pattern] : numbered.patterns()) {
    const bool always_agreed =
        patterns_.contains(NumberedLines::mark_of(hash, false)) && !patterns_.contains(NumberedLines::mark_of(hash, true));
    if (!always_agreed || pattern.rule.empty() || pattern.agreements < agreements_max) continue;
    agreements_max = pattern.agreements;
    trace.disagreements = {{lines[pattern.first], lines[pattern.second], pattern.rule}};
  }
}

}  // namespace clio::gate
