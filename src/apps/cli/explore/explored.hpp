#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "checker/limits.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/store/hand/clients.hpp"
#include "src/store/hand/explore.hpp"
#include "src/testing/record/scenario_file.hpp"

namespace clio {

struct ExploreRequest {
  /// The store's configuration. It must come from for_run_by_hand(), and have a session for each client in `bounds`.
  store::RunConfig config;
  store::Bounds bounds;
  std::vector<const Model*> models;
  std::vector<std::string> passed = {};  ///< the --operations of the command's earlier searches, none of which failed
};

/// True if the protocol is for consensus: its clients propose values, and one value is decided. In other protocols, clients write values.
[[nodiscard]] inline bool decides_once(const store::Entry& protocol) { return store::storing_step(protocol) == store::Step::What::propose; }

/// True if the operation is a compare-and-set, and not a proposal.
[[nodiscard]] inline bool compares(store::Access access, const store::Entry& protocol) {
  return access.operation == store::Operation::cas && !decides_once(protocol);
}

/// Returns the deliberate bug that the configuration enables, or null if it enables none.
[[nodiscard]] const store::Mutant* enabled_mutant(const store::RunConfig& config);

/// A failing schedule (a sequence of steps, such as message deliveries and crashes), together with the results of replaying it step by
/// step.
struct FailingSchedule {
  ScenarioFile scenario;  ///< the schedule as a scenario file, whose expected results are those of the replay
  std::string what;       ///< the failure, such as "linearizable is violated"
  std::vector<std::string> story;
  std::string broken, stuck;  ///< `broken` describes a violated invariant; `stuck` lists the clients that wait for ever
  History history;
  std::vector<Verdict> verdicts;  ///< one for each model of the request
};

/// Replays the schedule that a search found, and checks its history. Throws std::logic_error if the failure does not reproduce.
[[nodiscard]] FailingSchedule replay_failure(const ExploreRequest& request, const store::Exploration& search);

struct Explored {
  store::Exploration search;
  std::string reason;  ///< why the search was stopped early, if it was
  std::optional<FailingSchedule> failure;
  std::chrono::nanoseconds spent{0};

  [[nodiscard]] Answer answer() const;
};

/// Searches all schedules within the request's bounds for a failure. `limits` apply to the whole search. The search stops if the verdict
/// for any history is unknown.
[[nodiscard]] Explored explore_schedules(const ExploreRequest& request, const Limits& limits);

}  // namespace clio
