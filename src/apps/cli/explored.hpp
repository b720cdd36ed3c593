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

/// What `clio explore` is asked.
struct ExploreRequest {
  store::RunConfig config;  ///< for_run_by_hand(), with a session for each client of `bounds`
  store::Bounds bounds;
  std::vector<const Model*> models;
};

/// Whether clients of this protocol propose values, of which one is decided. Those of the others write.
[[nodiscard]] inline bool decides_once(const store::Entry& protocol) { return store::storing_step(protocol) == store::Step::What::propose; }

/// A failing schedule, taken once more by hand.
struct FailingSchedule {
  ScenarioFile scenario;  ///< expects what the replay has shown
  std::string what;       ///< "linearizable is violated"
  std::vector<std::string> story;
  std::string broken, stuck;  ///< as HandRun tells them
  History history;
  std::vector<Verdict> verdicts;  ///< one for each model of the request
};

/// Replays the schedule that a search has found, and judges its history. Throws std::logic_error if it does not fail as the search says.
[[nodiscard]] FailingSchedule replay_failure(const ExploreRequest& request, const store::Exploration& search);

struct Explored {
  store::Exploration search;
  std::string reason;  ///< why the search ended as `stopped`
  std::optional<FailingSchedule> failure;
  std::chrono::nanoseconds spent{0};

  [[nodiscard]] Answer answer() const;
};

/// Searches all schedules within `limits`, which count for the whole search. A history whose verdict is unknown stops it.
[[nodiscard]] Explored explore_schedules(const ExploreRequest& request, const Limits& limits);

}  // namespace clio
