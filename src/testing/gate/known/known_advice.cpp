// Every entry that a gate prints passes through here, so that none is printed untried.
//
// Tested by tests/testing/gate/known_test.cpp and crashes_test.cpp.
#include "src/testing/gate/known/known_advice.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

#include "base/files/temporary.hpp"
#include "checker/support/ordered_work.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "src/simulator/runtime/crash_reason.hpp"
#include "src/simulator/runtime/line_patterns.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/masked_line.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/gate/known/known_entries.hpp"
#include "src/testing/gate/known/known_match.hpp"
#include "src/testing/search/kind_trials.hpp"
#include "src/testing/search/scenario_edits.hpp"
#include "src/testing/search/second_run.hpp"

namespace clio::gate {
namespace {

constexpr std::size_t kIdentitiesMax = 250, kSamplesMax = 200;
constexpr std::size_t kRunsTriedByDefault = 4;  // of a violation, unless limits.shrink is set
constexpr const char* kPinned =
    "this entry uses line numbers or offsets, because nothing else distinguishes this failure; the entry may stop matching if you edit the "
    "server's code";

bool has_place(const run::Finding& finding) { return !finding.frames.empty() || !with_places("", finding.fatal_line).empty(); }

/// What an entry without lines and offsets cannot tell from this finding.
std::string note_on_breadth(const run::Finding& finding) {
  if (finding.grade == Grade::not_available)
    return "this entry also matches every other hang with this symptom; to narrow it, set \"log\" to a line that the server writes only in "
           "this hang";
  if (!has_place(finding)) return "this entry has no stack or source location, so it also matches other bugs with the same symptom";
  const bool has_function = !finding.frames.empty() && !finding.frames.front().function.empty();
  return has_function ? "" : "this entry also matches the same message from any other line of the same source file";
}

/// Entries that match the symptom, the best first. Those that survive an edit of the server come before the others.
std::vector<ProposedEntry> candidates_for(const Symptom& symptom) {
  const run::Finding& finding = symptom.finding;
  const auto whole = [&](const std::string& pattern) { return "/^" + whole_text(finding, pattern) + "$/"; };
  const std::string line = logged_line(finding), masked = masked_line(finding.fatal_line);
  if (finding.code.starts_with(run::kFailedCheck)) {
    return {{.entry = {.log = "/^" + plain_pattern(finding.code) + ": /", .as = {symptom.kind}},
             .note = "this entry matches every failure of this check; to narrow it, add the last line of the check's output to \"log\""}};
  }
  if (finding.grade == Grade::not_available) {  // the description of a hang is Clio's own text, which may be reworded
    const std::string log = finding.step.empty() ? "/" + plain_pattern(finding.code) + "/" : pattern_of_step(finding.step);
    return {{.entry = {.log = log, .as = {symptom.kind}}, .note = note_on_breadth(finding)}};
  }
  std::vector<std::string> logs, names, places;
  if (finding.ending || !masked.empty()) logs = {whole(plain_pattern(masked)), whole(plain_pattern(masked_quotes(masked)))};
  if (!finding.code.empty() && line != finding.code && line.contains(finding.code)) logs.push_back("/" + plain_pattern(finding.code) + "/");
  if (logs.empty()) logs.push_back("/" + plain_pattern(masked_line(line)) + "/");
  for (const run::Frame& frame : finding.frames) {
    names.push_back(frame.function.empty() ? frame.file() : frame.function);
    places.push_back(frame.place == frame.file() ? names.back() : frame.place);
  }
  // In a stripped program, only the offsets tell one segmentation fault from the next.
  const auto own = std::ranges::find_if(finding.frames, [](const run::Frame& frame) { return !frame.place.starts_with("libc.so"); });
  const bool needs_offsets = is_name_of_signal(finding.crash_report_line) && own != finding.frames.end() && own->place.contains("+0x");
  std::vector<ProposedEntry> all;
  for (const std::string& log : needs_offsets ? std::vector<std::string>() : logs)
    all.push_back({.entry = {.log = log, .as = {symptom.kind}, .stack = names}, .note = note_on_breadth(finding)});
  if (!masked.empty()) logs.push_back(whole(pattern_of_line(finding.fatal_line)));
  const std::string note = has_place(finding) ? kPinned : note_on_breadth(finding);
  for (const std::string& log : logs) all.push_back({.entry = {.log = log, .as = {symptom.kind}, .stack = places}, .note = note});
  return all;
}

/// Whether the replay for this sample can also be the first repetition of the kept run, which leaves its trace in the run's folder.
bool needs_trace(const KeptRun& kept, const std::string& identity, std::uint64_t seed) {
  const std::filesystem::path& folder = kept.site.folder;
  return seed == kept.run.seed && identity == kept.run.bug && kept.may_run_again && kept.run.cut_short.empty() &&
         kept.one.simulated_servers() && !exists(folder / kept.one.runs->traits().files.trace) && !exists(folder / run::kSecondRun);
}

run::RunRecord replay(const run::Subject& subject, const run::Scenario& scenario, run::Site site, bool leaves_trace) {
  if (leaves_trace) {
    run::RunRecord record = run_again(subject, scenario, site).record;
    if (site.stopped()) std::filesystem::remove_all(site.folder / run::kSecondRun);  // the signal may have ended it
    return record;
  }
  const TemporaryFolder folder;
  site.folder = folder.path();
  site.keep = run::Site::Keep::nothing;
  return subject.run(scenario, site);
}

/// "exit of seed 7", or "exit 2 of seed 7" if that is taken.
void give_name(ProposedEntry& proposed, std::set<std::string>& taken) {
  for (int number = 1; proposed.entry.name.empty() || !taken.insert(proposed.entry.name).second; ++number) {
    proposed.entry.name = anomaly_in_words(proposed.entry.as.front()) + (number == 1 ? "" : " " + std::to_string(number)) + " of seed " +
                          std::to_string(proposed.seed);
  }
}

}  // namespace

void KnownAdvice::add(const Case& one, const Run& run) {
  std::map<std::string, Samples>& of_case = samples_[&one];
  for (const Symptom& symptom : run.symptoms) {
    if (symptom.kind.empty() || (of_case.size() == kIdentitiesMax && !of_case.contains(symptom.identity))) continue;
    Samples& samples = of_case[symptom.identity];
    const auto is_alike = [&](const Sample& other) {
      return other.symptom.finding.fatal_line == symptom.finding.fatal_line && other.symptom.finding.frames == symptom.finding.frames;
    };
    const bool is_violation = symptom.finding.grade == Grade::violated;
    if (!is_violation && std::ranges::any_of(samples.kept, is_alike)) continue;
    const bool is_kept = samples.kept.size() < kSamplesMax;
    if (is_kept) samples.kept.push_back({symptom, run.seed});
    samples.dropped += is_kept ? 0 : 1;
  }
}

std::vector<std::string> KnownAdvice::others_like(const KnownFailure& entry, const Case& one, const std::string& identity) const {
  std::vector<std::string> others;
  for (const auto& [other_case, of_case] : samples_) {
    for (const auto& [other, samples] : of_case) {
      const auto matches = [&](const Sample& sample) { return looks_like(entry, sample.symptom); };
      if (other_case->subject == one.subject && other != identity && std::ranges::any_of(samples.kept, matches)) others.push_back(other);
    }
  }
  sort_and_unique(others);
  return others;
}

std::vector<ProposedEntry> KnownAdvice::by_words(const Case& one, std::vector<Sample> open) const {
  std::vector<ProposedEntry> all;
  while (!open.empty()) {
    const Sample first = open.front();
    const auto flaws = [&](const ProposedEntry& candidate) {
      const auto misses = std::ranges::count_if(open, [&](const Sample& sample) { return !looks_like(candidate.entry, sample.symptom); });
      return std::pair{others_like(candidate.entry, one, first.symptom.identity).size(), misses};
    };
    std::vector<ProposedEntry> candidates = candidates_for(first.symptom);
    std::erase_if(candidates, [&](const ProposedEntry& candidate) {
      return wrong_pattern(candidate.entry.log) || !looks_like(candidate.entry, first.symptom);
    });
    if (candidates.empty()) break;
    ProposedEntry& best = all.emplace_back(std::ranges::min(candidates, {}, flaws));
    best.seed = first.seed;
    std::erase_if(open, [&](const Sample& sample) { return looks_like(best.entry, sample.symptom); });
  }
  return all;
}

std::vector<ProposedEntry> KnownAdvice::by_faults(const KeptRun& kept, const Samples& samples, const run::ShrinkOptions& unlimited) {
  const Case& one = kept.one;
  const auto deadline = std::chrono::steady_clock::now() + unlimited.limit;
  run::ShrinkOptions options = unlimited;
  options.site.stop = [&] { return unlimited.site.stopped() || std::chrono::steady_clock::now() >= deadline; };
  std::vector<ProposedEntry> all;
  std::vector<std::uint64_t> matched;  // by each entry
  std::uint64_t tried = 0;
  for (std::size_t i = 0; i < samples.kept.size() && one.simulated() && !options.site.stopped(); ++i) {
    if (i >= kRunsTriedByDefault && options.runs_max > 0) break;
    const Sample& sample = samples.kept[i];
    const run::Finding wanted = wanted_for(sample.symptom);
    const run::Scenario drawn = one.runs->draw(sample.seed);
    const bool leaves_trace = needs_trace(kept, sample.symptom.identity, sample.seed);
    const run::Trial whole =
        trial_of(*one.runs, replay(*one.runs, drawn, leaves_trace ? unlimited.site : options.site, leaves_trace), wanted, options.check);
    if (whole.outcome != run::Trial::Outcome::fails) continue;
    run::KindTrials kinds(*one.runs, as_run(drawn, whole.record), wanted, options);
    const auto matches = [&](const ProposedEntry& earlier) {
      return looks_like(earlier.entry, sample.symptom) && kinds.needs_exactly(earlier.entry.by);
    };
    const auto place = static_cast<std::size_t>(std::ranges::find_if(all, matches) - all.begin());
    const std::vector<std::string> by = place < all.size() ? all[place].entry.by : kinds.needed();
    if (options.site.stopped()) break;
    if (place == all.size()) all.push_back({.entry = {.as = {sample.symptom.kind}, .by = by, .only = true}, .seed = sample.seed});
    matched.resize(all.size());
    ++matched[place];
    ++tried;
  }
  const Sample& first = samples.kept.front();
  if (all.empty() && options.site.stopped()) {
    const std::string note =
        "this entry matches every " + anomaly_in_words(first.symptom.kind) +
        (unlimited.site.stopped() ? "; let the gate finish to get a narrower entry" : "; raise --shrink to get a narrower entry");
    return {{{.as = {first.symptom.kind}}, first.seed, note}};
  }
  if (all.empty()) return {{{.as = {first.symptom.kind}}, first.seed, note_on_breadth(first.symptom.finding)}};
  const std::uint64_t runs = samples.kept.size() + samples.dropped;
  const char* const without_faults_text = message_rates(one.runs->draw(first.seed)).empty()
                                              ? " that also occurs without faults"
                                              : " that needs no fault except lost, duplicated or reordered messages";
  for (std::size_t i = 0; i < all.size(); ++i) {
    all[i].note = "this entry matches " + std::to_string(matched[i]) + " of " + counted(tried, "affected run") +
                  (tried < runs ? " that were tried" : "") +
                  (i == 0 ? ", and any other " + anomaly_in_words(first.symptom.kind) +
                                (all[i].entry.by.empty() ? without_faults_text : " that needs the same faults")
                          : "; it lists different faults than the first entry, so it may describe a different bug");
  }
  return all;
}

std::vector<ProposedEntry> KnownAdvice::entries_for(const KeptRun& kept, const std::string& identity) const try {
  const Case& one = kept.one;
  run::ShrinkOptions options = shrink_options(one, kept.config, kept.site);
  options.watch = kept.watch;
  options.runs_max = runs_for_shrinking(kept);
  // The first replay notes what the run reads, before the project's files can change.
  if (identity == kept.run.bug) options.site.environment.emplace_back("CLIO_INPUTS", (kept.site.folder / run::kInputsFile).string());
  const auto found = samples_.at(&one).find(identity);
  if (found == samples_.at(&one).end()) return {};
  const Samples& samples = found->second;
  const bool is_violation = samples.kept.front().symptom.finding.grade == Grade::violated;
  std::vector<ProposedEntry> all = is_violation ? by_faults(kept, samples, options) : by_words(one, samples.kept);
  for (ProposedEntry& proposed : all) {
    const std::vector<std::string> others = others_like(proposed.entry, one, identity);
    if (others.empty()) continue;
    proposed.note += std::string(proposed.note.empty() ? "this entry" : ". It") +
                     (proposed.entry.only ? " may also match" : " also matches") +
                     " these other failures of this gate: " + joined(others, "; ");
  }
  return all;
} catch (const std::runtime_error& error) {
  throw UnwritableEvidence(error.what());
}

std::vector<std::vector<ProposedEntry>> KnownAdvice::entries_for(const std::vector<KeptRun*>& runs, unsigned jobs) const {
  std::vector<std::pair<std::size_t, std::string>> tasks;  // the place of a run, and an identity
  std::set<std::pair<const Case*, std::string>> given;
  for (const bool is_its_bug : {true, false}) {
    for (std::size_t i = 0; i < runs.size(); ++i) {
      for (const Symptom& symptom : runs[i]->run.symptoms) {
        if ((symptom.identity == runs[i]->run.bug) == is_its_bug && given.emplace(&runs[i]->one, symptom.identity).second)
          tasks.emplace_back(i, symptom.identity);
      }
    }
  }
  std::vector<std::vector<ProposedEntry>> all(runs.size());
  std::map<std::string, std::set<std::string>> names;  // by subject
  std::size_t done = 0;
  in_order<std::vector<ProposedEntry>>(
      tasks.size(), jobs, [&](std::size_t i) { return entries_for(*runs[tasks[i].first], tasks[i].second); },
      [&](std::vector<ProposedEntry> entries) {
        const std::size_t place = tasks[done++].first;
        const Case& one = runs[place]->one;
        for (ProposedEntry& proposed : entries)
          give_name(proposed, names.try_emplace(one.subject, names_of_known(one.expect)).first->second);
        all[place].insert(all[place].end(), entries.begin(), entries.end());
      });
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const auto has_its_bug = [&](const KeptRun* other) { return &other->one == &runs[i]->one && other->run.bug == runs[i]->run.bug; };
    if (all[i].empty()) all[i] = all[static_cast<std::size_t>(std::ranges::find_if(runs, has_its_bug) - runs.begin())];
  }
  return all;
}

}  // namespace clio::gate
