// One run: made, judged, and what that means for its case.
//
// Tested by tests/gate/run_test.cpp.

#include "src/gate/run.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <span>
#include <sstream>

#include "adapters/formats/native/native.hpp"
#include "adapters/moved_times.hpp"
#include "checker/history/duration.hpp"
#include "checker/history/parts.hpp"
#include "checker/history/updates.hpp"
#include "checker/measures/write_visibility.hpp"
#include "checker/support/assert.hpp"
#include "src/judgement/advice.hpp"
#include "src/record/history_of_run.hpp"
#include "src/text/joined.hpp"
#include "src/text/words.hpp"

namespace clio::gate {
namespace {

/// Availability and messages are those of the workload. Extra final reads are left out, so that results compare with bases that have none.
void count(Run& run, const History& history) {
  run.operations = run.store_run && run.store_run->before_extra_reads ? run.store_run->before_extra_reads->operations : history.size();
  for (std::size_t i = 0; i < run.operations; ++i) {
    const auto op = static_cast<OpId>(i);
    switch (history.status(op)) {
      case Status::ok: ++run.ok; break;
      case Status::fail: ++run.failed; break;
      case Status::unknown: ++run.unknown; break;
    }
  }
}

/// The weakest first, for that is what the evidence is about: its reason stands for the stronger ones too.
std::string violated_text(std::span<const Model* const> strongest_first) {
  std::string text = std::string(strongest_first.back()->id) + " is violated";
  const std::span<const Model* const> others = strongest_first.first(strongest_first.size() - 1);
  return others.empty() ? text : text + (others.size() == 1 ? ", and so is " : ", and so are ") + listed_ids(others);
}

/// Says which limit to raise, and why the models that the case asks about are hard.
std::string gate_advice(const History& history, const Case& one, std::vector<Verdict> verdicts) {
  std::erase_if(verdicts, [&](const Verdict& verdict) { return !one.expect.asks_about(verdict.model); });
  const OpenModels open = open_models(verdicts);
  std::vector<std::string> limits;
  if (open.seconds) limits.emplace_back("limits.timeout");
  if (open.mib) limits.emplace_back("limits.memory");
  std::string text = limits.empty() ? "" : "; to search longer, raise " + listed(limits) + " in the configuration";
  const std::vector<std::string> hard = why_hard(history, open.models);
  return hard.empty() ? text : text + ". " + joined(hard, " ");
}

/// Worse findings come first: what is found of a run is the first that holds.
void conclude(Run& run, const Case& one, std::string invariant, std::string unavailable, const std::string& inapplicable) {
  std::vector<const Model*> broken;
  std::copy_if(run.violated.begin(), run.violated.end(), std::back_inserter(broken), [&](const Model* model) { return contains(one.expect.keeps, model); });
  std::vector<const Model*> open;
  std::copy_if(run.undecided.begin(), run.undecided.end(), std::back_inserter(open), [&](const Model* model) { return one.expect.asks_about(model); });
  const auto find = [&](Grade grade, std::string what) { run.grade = grade, run.what = std::move(what); };
  if (!broken.empty()) return find(Grade::violated, violated_text(broken));
  if (!invariant.empty() && one.expect.invariants) return find(Grade::invariant_broken, "an invariant broke " + invariant);
  if (run.ok > 0 && only_failed_updates(*run.history)) return find(Grade::nothing_done, "no write succeeded, so nothing is proved");
  if (run.ok == 0) return find(Grade::nothing_done, run.operations == 0 ? "the run has no operations" : "none of " + counted(run.operations, "operation") + " was answered");
  if (!unavailable.empty() && one.expect.available) return find(Grade::not_available, "not available again: " + unavailable);
  if (!open.empty()) return find(Grade::undecided, listed_ids(open) + (inapplicable.empty() ? " could not be decided within the limits" : " could not be judged: " + inapplicable));
}

/// Only a run that violates linearizable needs measuring. The answer never changes the run's finding.
std::optional<LeastBound> staleness_of_run(const Run& run, const Config& config) {
  if (run.ok == 0 || !not_applicable(*run.history, kRegular).empty()) return std::nullopt;  // as for bounded-staleness, without a bound
  if (run.strongest == &kLinearizable) return LeastBound{.seed = run.seed};
  if (!run.history->header().order_for_times.empty() || !moved_times(run.history->header()).empty()) return std::nullopt;
  const LeastBound unknown{.kind = LeastBound::Kind::at_least, .seed = run.seed};
  try {
    return contains(run.violated, &kLinearizable) ? least_bound(*run.history, run.seed, check_options(config, false).limits) : unknown;
  } catch (const UserObjectError&) {  // the script fails in an order that no model has tried
    return unknown;
  }
}

}  // namespace

std::uint64_t hash_of(std::string_view bytes) {
  std::uint64_t hash = 0xcbf29ce484222325u;
  for (const char byte : bytes) hash = (hash ^ static_cast<unsigned char>(byte)) * 0x100000001b3u;
  return hash;
}

std::string hex_text(std::uint64_t hash) {
  char text[17];
  std::snprintf(text, sizeof text, "%016llx", static_cast<unsigned long long>(hash));
  return text;
}

CheckOptions check_options(const Config& config, bool explain) {
  CheckOptions options;
  options.explain = explain;
  options.limits.time = options.limits.explain_time = config.timeout;
  options.limits.memory_bytes = config.memory_mib << 20;
  options.limits.interrupted = config.interrupted;
  return options;
}

std::size_t weakness(std::string_view id) {
  // Of two models that are not comparable either may stand first.
  static constexpr std::array kOrder{&kStrictSerializable, &kLinearizable, &kSerializable,    &kSequential,      &kSnapshotIsolation, &kPrefix,
                                     &kCache,              &kCausalConvergent, &kCausal,      &kWeakCausal,      &kPram,              &kReadAtomic,
                                     &kReadCommitted,      &kReadYourWrites, &kMonotonicReads, &kMonotonicWrites, &kWritesFollowReads, &kAdyaSerializable,
                                     &kAdyaSnapshotIsolation, &kAdyaReadCommitted};
  return static_cast<std::size_t>(std::find_if(kOrder.begin(), kOrder.end(), [&](const Model* model) { return model->id == id; }) - kOrder.begin());
}

History with_bound(History history, const Case& one) {
  if (one.source != Source::simulated || one.expect.staleness.empty()) return history;
  const Result<Time, std::string> bound = time_of(duration_of(one.expect.staleness).value(), history.header().time_unit);
  return bound ? with_staleness(std::move(history), *bound) : std::move(history);  // without a bound the model is not judged
}

void set_bound(Run& run, const Case& one) {
  if (!run.history || one.source != Source::simulated || one.expect.staleness.empty()) return;
  run.history = std::make_shared<const History>(with_bound(sub_history(*run.history, all_operations(*run.history)).history, one));
}

void judge_run(Run& run, const Case& one, const Config& config) {
  CLIO_ASSERT(run.history != nullptr);
  set_bound(run, one);
  const History& history = *run.history;
  const std::span<const Model* const> table = history.transactional() ? transaction_models() : operation_models();
  std::vector<const Model*>& models = run.judged;
  models.assign(table.begin(), table.end());
  for (const auto* asked : {&one.expect.keeps, &one.expect.caught}) {
    for (const Model* model : *asked) {
      if (!contains(models, model)) models.push_back(model);
    }
  }
  if (!contains(models, &kEventual) && not_applicable(history, kEventual).empty()) models.push_back(&kEventual);
  std::stable_sort(models.begin(), models.end(), [](const Model* a, const Model* b) { return weakness(a->id) < weakness(b->id); });
  count(run, history);
  run.strength_known = !models.empty();
  std::string inapplicable;  // why a model that the case speaks of is not for this history
  std::vector<Verdict> verdicts = check(history, models, check_options(config, false));
  for (const Verdict& verdict : verdicts) {
    if (!verdict.applies) {
      if (!one.expect.asks_about(verdict.model)) continue;
      inapplicable = verdict.reason;
    }
    const bool ranked = verdict.model->change == Change::none;  // the others stand beside the chain of strengths
    switch (verdict.answer) {
      case Answer::violated: run.violated.push_back(verdict.model); break;
      case Answer::unknown:
        run.undecided.push_back(verdict.model);
        if (ranked && run.strongest == nullptr) run.strength_known = false;
        break;
      case Answer::satisfied:
        if (ranked && run.strongest == nullptr) run.strongest = verdict.model;
        if (verdict.model == &kEventual && contains(one.expect.keeps, &kEventual) && history.object() == Object::register_) {
          run.lost_writes = lost_writes(history).value_or(LostWrites{}).count;
        }
        break;
    }
  }
  const store::RunResult* made = run.store_run.get();
  conclude(run, one, made == nullptr ? "" : made->broken, made == nullptr ? "" : made->unavailable, inapplicable);
  if (run.grade == Grade::undecided) run.what += gate_advice(history, one, std::move(verdicts));
  run.staleness = staleness_of_run(run, config);
}

void mark_not_the_same(Run& run) {
  if (run.grade == Grade::passed || run.grade > Grade::not_the_same) run.grade = Grade::not_the_same, run.what.clear();
  run.what += (run.what.empty() ? "" : "; ") + std::string("the same seed gave another run");
}

Run simulated_run(const Case& one, std::uint64_t seed, bool trace) {
  store::RunConfig run_config = one.config;
  run_config.seed = seed;
  run_config.trace = trace;
  run_config.stop_when_broken = false;  // what clients make of it is what the models are judged on
  Run run;
  run.seed = seed;
  auto made = std::make_shared<store::RunResult>(store::simulate(run_config));
  run.history = std::make_shared<const History>(history_of(*made, run_config, header_of(run_config)));
  std::ostringstream text;
  CLIO_ASSERT(write_native(*run.history, text).empty());
  run.hash = hash_of(text.view());
  const store::RunResult::Count& of_workload = made->before_extra_reads ? made->before_extra_reads->count : made->count;
  run.messages = of_workload.sent;
  run.bytes = of_workload.bytes;
  for (const store::Recorded& operation : made->operations) {
    if (operation.status == store::Completed::Status::ok && !operation.final_read) run.latencies.push_back(operation.response - operation.call);
  }
  run.store_run = std::move(made);
  return run;
}

}  // namespace clio::gate
