// The search of src/store/hand with the checker as its judge. A failure counts only once a run by hand has shown it again.
//
// Tested by tests/apps/cli/explore_test.cpp.

#include "src/apps/cli/explore/explored.hpp"

#include <algorithm>
#include <mutex>
#include <stdexcept>

#include "checker/check.hpp"
#include "src/store/hand/hand_run.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/record/by_hand.hpp"
#include "src/testing/record/history_of_run.hpp"

namespace clio {
namespace {

using SearchEnd = store::Exploration::End;

const Verdict* first_with_answer(const std::vector<Verdict>& verdicts, Answer answer) {
  const auto found = std::ranges::find_if(verdicts, [&](const Verdict& verdict) { return verdict.answer == answer; });
  return found == verdicts.end() ? nullptr : &*found;
}

/// What has failed, if the replay shows what the search has found; else empty.
std::string failure_shown(SearchEnd end, const FailingSchedule& replay) {
  const Verdict* violated = first_with_answer(replay.verdicts, Answer::violated);
  if (end == SearchEnd::violated && violated != nullptr) return std::string(violated->model->id) + " is violated";
  if (end == SearchEnd::disagreed && !replay.broken.empty()) return "two values are decided";
  if (end == SearchEnd::broken && !replay.broken.empty()) return "the invariant is broken";
  if (end == SearchEnd::stuck && !replay.stuck.empty()) return "a client waits for ever";
  return {};
}

/// A protocol that never responds satisfies every model. Empty if each operation has succeeded in some schedule.
std::string never_answered(const store::Bounds& bounds, const store::Exploration& search) {
  for (std::size_t i = 0; i < bounds.clients.size(); ++i) {
    const auto place = static_cast<std::size_t>(std::ranges::find(search.succeeded[i], false) - search.succeeded[i].begin());
    if (place == bounds.clients[i].size()) continue;
    return "operation " + std::to_string(place + 1) + " of c" + std::to_string(i) +
           " succeeds in no schedule; make sure that some node replies to it, or raise --timeouts or --steps";
  }
  return {};
}

store::Ordering ordering_needed_by(const std::vector<const Model*>& models) {
  const bool timed = std::ranges::any_of(models, [](const Model* model) { return model->needs_times; });
  return timed ? store::Ordering::real_time : store::Ordering::session;
}

}  // namespace

const store::Mutant* enabled_mutant(const store::RunConfig& config) {
  for (const store::Mutant& mutant : config.protocol->mutants) {
    if (mutant.name == config.options.mutant) return &mutant;
  }
  return nullptr;
}

FailingSchedule replay_failure(const ExploreRequest& request, const store::Exploration& search) {
  store::HandRun run(request.config);
  for (const store::Step& step : search.steps) {
    const std::string wrong = run.take(step);
    if (!wrong.empty()) throw std::logic_error("the failing schedule cannot be replayed at \"" + store::text_of(step) + "\": " + wrong);
  }
  FailingSchedule replay{.scenario = {{}, request.config, search.steps},
                         .what = {},
                         .story = run.story(),
                         .broken = run.result().broken,
                         .stuck = run.stuck(),
                         .history = history_of(run.result(), request.config, header_by_hand(request.config)),
                         .verdicts = {}};
  replay.verdicts = check(replay.history, request.models);
  replay.what = failure_shown(search.end, replay);
  if (replay.what.empty())
    throw std::logic_error("the failing schedule does not fail when it is replayed: " + playground_fragment(request.config, search.steps));

  ScenarioFile& scenario = replay.scenario;
  scenario.name = std::string(request.config.protocol->id) + ": " + replay.what;
  scenario.about = "A shortest failing schedule, found by clio explore.";
  scenario.available = replay.stuck.empty();
  scenario.invariants = replay.broken.empty();
  for (const Verdict& verdict : replay.verdicts) {
    if (verdict.answer != Answer::unknown) scenario.expect.emplace_back(verdict.model->id, verdict.answer == Answer::satisfied);
  }
  return replay;
}

Answer Explored::answer() const {
  if (failure) return Answer::violated;
  return search.end == SearchEnd::confirmed ? Answer::satisfied : Answer::unknown;
}

Explored explore_schedules(const ExploreRequest& request, const Limits& limits) {
  const auto start = std::chrono::steady_clock::now();
  Explored explored;
  const Header header = header_by_hand(request.config);
  std::mutex reason_mutex;
  const auto acceptable = [&](const store::RunResult& run) {
    const std::vector<Verdict> verdicts = check(history_of(run, request.config, header), request.models, {.explain = false});
    if (first_with_answer(verdicts, Answer::violated) != nullptr) return false;
    const Verdict* open = first_with_answer(verdicts, Answer::unknown);
    if (open == nullptr) return true;
    const std::lock_guard lock(reason_mutex);
    explored.reason = std::string(open->model->id) + " could not be decided for one of the histories: " + open->reason;
    return true;  // another history may still fail
  };

  Budget budget(limits);
  budget.phase("states");
  std::size_t held = 0;
  const auto go_on = [&](const store::Exploration& so_far) {
    budget.advance(so_far.states);
    if (so_far.bytes > held) budget.hold(so_far.bytes - held);
    held = std::max(held, so_far.bytes);
    return !budget.spent_now();
  };
  store::Bounds bounds = request.bounds;
  bounds.ordering = ordering_needed_by(request.models);
  explored.search = store::explore(request.config, bounds, acceptable, go_on, limits.jobs);

  const bool has_failed = explored.search.end != SearchEnd::confirmed && explored.search.end != SearchEnd::stopped;
  if (has_failed) {
    explored.reason.clear();
    explored.failure = replay_failure(request, explored.search);
  } else if (!explored.reason.empty()) {
    explored.search.depth = 0;  // an undecided history may be at any depth
  } else {
    explored.reason = explored.search.end == SearchEnd::stopped ? budget.reason() : never_answered(bounds, explored.search);
  }
  if (!explored.reason.empty()) explored.search.end = SearchEnd::stopped;
  explored.spent = std::chrono::steady_clock::now() - start;
  return explored;
}

}  // namespace clio
