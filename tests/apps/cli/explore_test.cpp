// What stands between the search and its answer: unknown verdicts, limits, and the replay. The words are in transcripts/explore.txt.

#include <gtest/gtest.h>

#include <stdexcept>

#include "checker/models/catalogue.hpp"
#include "src/apps/cli/explore/explored.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/testing/record/by_hand.hpp"
#include "src/testing/record/settings.hpp"

namespace clio {
namespace {

ExploreRequest one_quorum_write(const Model& model) {
  ExploreRequest request{.config = for_run_by_hand(default_config(*store::protocol_named("quorum"))),
                         .bounds = {.clients = {{store::Access{.operation = store::Operation::write}}}, .crashes = 0, .timeouts = 0},
                         .models = {&model}};
  request.config.workload.sessions = 1;
  return request;
}

TEST(ExploredSchedules, AreUnknownIfAVerdictIs) {
  EXPECT_EQ(explore_schedules(one_quorum_write(kLinearizable), {}).answer(), Answer::satisfied);
  const Explored explored = explore_schedules(one_quorum_write(kBoundedStaleness), {});  // it has no bound
  EXPECT_EQ(explored.answer(), Answer::unknown);
  EXPECT_TRUE(explored.reason.starts_with("bounded-staleness could not be decided for one of the histories: ")) << explored.reason;
}

TEST(ExploredSchedules, AreUnknownOnceALimitIsReached) {
  const std::atomic<bool> interrupted{true};
  for (const Limits& limits : {Limits{.time = std::chrono::seconds(0)}, Limits{.memory_bytes = 1}, Limits{.interrupted = &interrupted}}) {
    const Explored explored = explore_schedules(one_quorum_write(kLinearizable), limits);
    EXPECT_EQ(explored.answer(), Answer::unknown);
    EXPECT_FALSE(explored.reason.empty());
  }
}

TEST(ExploredSchedules, ThatDoNotFailInTheReplayAreAnInternalError) {
  using End = store::Exploration::End;
  const ExploreRequest request = one_quorum_write(kLinearizable);
  for (const End end : {End::violated, End::disagreed, End::stuck}) {
    for (const char* step : {"write c0 n0 1", "restart n0"}) {
      const store::Exploration search{.end = end, .steps = {store::step_in(step).value()}};
      EXPECT_THROW(static_cast<void>(replay_failure(request, search)), std::logic_error) << step;
    }
  }
}

}  // namespace
}  // namespace clio
