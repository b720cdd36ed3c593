// Judging kept runs again: what stands in their folders is all that is needed.
//
// Tested by tests/testing/gate/gate_test.cpp.

#include <algorithm>
#include <filesystem>
#include <limits>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "base/json/configuration_text.hpp"
#include "base/text/shell_word.hpp"
#include "checker/explain/cause.hpp"
#include "checker/support/ordered_work.hpp"
#include "src/analysis/judgement/replica_trace.hpp"
#include "src/testing/saved_runs/check_line.hpp"
#include "src/testing/gate/results/checks.hpp"
#include "src/testing/gate/results/evidence.hpp"
#include "src/testing/gate/gate.hpp"
#include "src/testing/gate/investigate.hpp"
#include "src/support/json/members.hpp"
#include "src/analysis/report/commit.hpp"
#include "src/analysis/report/html/trace.hpp"
#include "src/simulator/run/ending_json.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

std::string text_of(const fs::path& path) {
  Result<std::string, std::string> text = configuration_text(path.string());
  if (!text) throw UnwritableEvidence(text.error());
  return std::move(text).value();
}

/// A kept run: what meta.json says of it, and where its history stands.
struct Kept {
  std::string name;     ///< its case; empty: meta.json cannot be read, `what` says why
  std::uint64_t seed = 0;
  std::optional<Grade> grade;  ///< when it was run; nothing: the gate ended before it was judged
  std::string what, output, hash;
  std::vector<std::string> known;
  std::optional<run::Ending> ending;
  bool met_own_limit = false;  ///< its history cannot show that
  std::string folder;   ///< relative
  std::string history;  ///< its path; empty: it has left none
};

Kept kept_in(const fs::path& meta, const fs::path& folder) {
  const fs::path run = meta.parent_path();
  Kept kept;
  kept.folder = fs::relative(run, folder).string();
  try {
    const nlohmann::ordered_json json = parsed(text_of(meta));
    Members members(json, "", "meta.json");
    const std::string name = members.text("case");
    kept.seed = static_cast<std::uint64_t>(members.number("seed", 0, std::numeric_limits<std::int64_t>::max()));
    kept.grade = grade_named(members.text("finding"));
    kept.what = members.text("what"), kept.output = members.text("output"), kept.hash = members.text("hash");
    kept.known = members.texts("known");
    kept.ending = run::ending_in(json);
    kept.met_own_limit = members.truth("own_limit", false);
    if (name.empty()) throw WrongMember{"the field \"case\" is missing"};
    kept.name = name;
  } catch (const WrongMember& wrong) {
    kept.what = meta.string() + ": " + wrong.message;
  }
  for (const char* name : {"history.jsonl", "history", "history.edn"}) {
    if (fs::exists(run / name)) kept.history = (run / name).string();
  }
  return kept;
}

std::vector<Kept> kept_below(const fs::path& folder) {
  std::vector<Kept> all;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder, fs::directory_options::skip_permission_denied)) {
    if (entry.path().filename() == "meta.json") all.push_back(kept_in(entry.path(), folder));
  }
  std::sort(all.begin(), all.end(), [](const Kept& a, const Kept& b) { return std::tie(a.name, a.seed, a.folder) < std::tie(b.name, b.seed, b.folder); });
  return all;
}

/// What a history cannot show: it was found when the run was made, and stays.
bool only_seen_live(Grade grade) {
  return grade == Grade::invariant_broken || grade == Grade::assertion_failed || grade == Grade::server_exited || grade == Grade::not_available || grade == Grade::not_the_same || grade == Grade::cut_short || grade == Grade::not_run;
}

/// Whether the history is the subject's own file. The gate replaces a history.jsonl that it could read by its native form.
bool as_the_subject_wrote(const Kept& kept) {
  return !kept.history.ends_with(".jsonl") || !kept.grade || *kept.grade == Grade::not_run || *kept.grade == Grade::cut_short;
}

/// The kept run, judged again.
Run judged_again(const Kept& kept, const Case& one, const Config& config) {
  Run run;
  run.seed = kept.seed;
  if (kept.history.empty()) {
    run.grade = Grade::not_run, run.what = "the run did not write a history";
  } else {
    run::Reading reading = one.runs->reading();
    if (!as_the_subject_wrote(kept)) {  // the native form has the final marks, and the bound of a real run
      reading.columns.clear(), reading.settled_after.clear();
      if (!one.runs->traits().repeats) reading.staleness.clear();
    }
    run::RunRecord record = one.runs->stored(kept.history, reading);
    if (kept.grade == Grade::cut_short) record.findings.push_back({.grade = Grade::cut_short, .what = kept.what});
    run = judge_run(record, kept.seed, one, config);
    if (run.grade == Grade::cut_short) run.what = kept.what;
    if (run.hash != 0 && !kept.hash.empty() && hex_text(run.hash) != kept.hash) run.grade = Grade::not_run, run.what = "the run's history has changed since the gate checked it";
  }
  const bool live = kept.grade && only_seen_live(*kept.grade) && *kept.grade != run.grade;
  if (live && (exit_status_of(run.grade) == ExitStatus::holds || run.grade > *kept.grade || run.hash == 0)) run.grade = *kept.grade, run.what = kept.what;
  if (kept.grade == Grade::known && run.grade != Grade::not_run) {  // only logs and replays could match it again
    run.grade = Grade::known, run.what = kept.what;
    run.violated.clear(), run.undecided.clear(), run.bug.clear(), run.symptoms.clear();
  }
  if (kept.grade == Grade::undecided && kept.met_own_limit && run.grade != Grade::not_run) {
    run.grade = Grade::undecided, run.what = kept.what;
    run.undecided.append_range(std::exchange(run.violated, {})), run.bug.clear(), run.symptoms.clear();
  }
  run.known = kept.known;
  if (run.grade == kept.grade) run.output = kept.output, run.ending = kept.ending;
  return run;
}

/// A protocol may promise eventual now, but runs that were recorded before that have no final marks.
void keep_promises_as_they_were(Config& config, const GateResult& then) {
  for (Case& one : config.cases) {
    const auto before = std::find_if(then.cases.begin(), then.cases.end(), [&](const CaseResult& known) { return known.name == one.name(); });
    if (one.is(kProtocol) && before != then.cases.end() && !before->expect.asks_about(&kEventual)) std::erase(one.expect.keeps, &kEventual);
  }
}

void not_judged(CaseResult& known, GateResult& result, const std::string& folder, std::uint64_t seed, const std::string& what) {
  ++result.runs, ++known.runs, ++known.grades[Grade::not_run];
  Failure& failure = known.failures.emplace_back();
  failure.seed = seed, failure.grade = Grade::not_run, failure.what = what, failure.folder = folder;
}

}  // namespace

GateResult recheck(const fs::path& folder, unsigned jobs) {
  Config config;
  const std::string configuration = text_of(folder / "configuration.json");
  if (configuration.empty()) {
    config = self_test(1);
  } else {
    Result<Config, std::string> read = read_config(configuration);
    if (!read) throw UnwritableEvidence((folder / "configuration.json").string() + ": " + read.error());
    config = std::move(read).value();
  }
  const Result<GateResult, std::string> then = fs::exists(folder / "result.json") ? read_result(text_of(folder / "result.json")) : Result<GateResult, std::string>(Unexpected(std::string("result.json is missing")));
  if (then) keep_promises_as_they_were(config, *then);
  GateResult result;
  result.name = config.name, result.configuration = (folder / "configuration.json").string(), result.program = version_and_commit(), result.seeds = config.seeds;
  std::map<std::string, std::size_t> cases;
  for (const Case& one : config.cases) {
    cases[one.name()] = result.cases.size();
    result.cases.push_back(blank_result(one));
  }
  std::vector<Kept> kept = kept_below(folder);
  if (kept.empty()) throw UnwritableEvidence(folder.string() + " has no kept runs");
  std::set<std::string> there;
  for (const Kept& one : kept) {
    there.insert(one.folder);
    if (!one.name.empty() && !cases.contains(one.name)) throw UnwritableEvidence(folder.string() + "/" + one.folder + ": the configuration has no case \"" + one.name + "\"");
  }
  const auto unreadable = std::partition(kept.begin(), kept.end(), [](const Kept& one) { return !one.name.empty(); });
  std::vector<Kept> lost(unreadable, kept.end());
  kept.erase(unreadable, kept.end());
  std::sort(kept.begin(), kept.end(), [](const Kept& a, const Kept& b) { return std::tie(a.name, a.seed, a.folder) < std::tie(b.name, b.seed, b.folder); });
  std::size_t next = 0;
  in_order<Run>(
      kept.size(), jobs, [&](std::size_t i) { return judged_again(kept[i], config.cases[cases.at(kept[i].name)], config); },
      [&](const Run& run) {
        const Kept& from = kept[next++];
        CaseResult& known = result.cases[cases.at(from.name)];
        ++result.runs;
        count_run(known, run);
        for (const std::int64_t latency : run.latencies) known.latency.add(latency);
        if (exit_status_of(run.grade) == ExitStatus::holds) return;
        Failure& failure = known.failures.emplace_back();
        failure.seed = run.seed, failure.grade = run.grade, failure.what = run.what, failure.further = run.further, failure.output = run.output, failure.ending = run.ending, failure.folder = from.folder;
        for (const Model* model : run.violated) {
          if (contains(known.expect.keeps, model)) failure.model = model;
        }
        failure.names_model = failure.model == nullptr || run.grade == Grade::violated;
        const Case& one = config.cases[cases.at(from.name)];
        failure.history = one.runs->traits().judged;
        if (failure.model != nullptr && run.history) {
          failure.history = fs::path(from.history).filename().string();
          Verdict verdict = check(*run.history, *failure.model, check_options(one, config, true));
          const auto events = one.is(kProtocol) ? replica_events_in_file(trace_beside(from.history), *run.history) : nullptr;
          if (verdict.counterexample && events) add_cause(*run.history, *failure.model, *verdict.counterexample, events.get());
          if (verdict.counterexample) explain_failure(*run.history, *verdict.counterexample, failure);
        }
        CheckLine line{.history = shell_quoted(from.history.empty() ? (folder / from.folder).string() : from.history), .object = one.runs->reading().object_name, .as_the_subject_wrote = as_the_subject_wrote(from)};
        if (failure.model != nullptr) line.models = {failure.model};
        const bool analyzed = known.is().validates && failure.model == nullptr;
        failure.command = "clio " + (analyzed ? "maelstrom analyze " + shell_quoted((folder / from.folder).string()) : check_arguments(one, line));
      });
  for (const Kept& one : lost) {
    CaseResult& known = result.cases.emplace_back();
    known.name = known.subject = one.folder;
    not_judged(known, result, one.folder, 0, one.what);
  }

  // What the gate itself came to: what cannot be seen in kept runs is taken from there.
  if (!then) {
    result.interrupted = true, result.interruption = "an unknown event before the gate wrote its result (" + then.error() + ")";
  } else {
    result.interrupted = then->interrupted, result.interruption = then->interruption;
    for (const CaseResult& before : then->cases) {
      const auto found = cases.find(before.name);
      if (found == cases.end()) continue;
      CaseResult& known = result.cases[found->second];
      known.complete = before.complete, known.remarks = before.remarks, known.survey_failure = before.survey_failure;
      if (before.coverage.runs > 0) known.coverage = before.coverage;  // the kept runs are only a sample
      for (const Failure& failure : before.failures) {
        if (!failure.folder.empty() && !there.contains(failure.folder)) not_judged(known, result, failure.folder, failure.seed, "the kept run " + failure.folder + " or its meta.json is missing");
      }
      if (known.runs == 0 && !before.complaints.empty()) known.runs = before.runs, known.grades = before.grades;
      if (known.canary && !known.is().validates) known.broken = before.broken, known.first_broken = before.first_broken;
      // Only replays show which faults a run needs, and a history does not show an assertion.
      if (known.mechanism_seed || known.expect.breaks_invariant) known.mechanism_seed = before.mechanism_seed;
      if (known.canary) continue;  // the run that was caught is kept, and must be caught again
      for (const auto& [model, runs] : before.violated) {
        const bool asked = std::any_of(known.expect.caught.begin(), known.expect.caught.end(), [&, &id = model](const Model* one) { return one->id == id; });
        if (asked) known.violated[model] = std::max(known.violated[model], runs);
      }
      known.broken = before.broken, known.first_broken = before.first_broken;
    }
  }
  std::erase_if(result.cases, [](const CaseResult& known) { return known.runs == 0; });
  result.folder = folder.string();
  result.warnings = config.warnings;
  for (CaseResult& known : result.cases) known.complaints = complaints_of(known);
  return result;
}

}  // namespace clio::gate
