// Crashes that strike during an update, and the messages that they lose, in the included store.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>

#include "src/store/catalogue/catalogue.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {
namespace {

RunConfig async_store(const std::string& faults, std::uint64_t seed) {
  RunConfig config{{}, {.protocol = protocol_named("async-primary-backup")}};
  config.faults = run::faults_named(faults).value();
  config.seed = seed;
  config.trace = true;
  return config;
}

std::size_t events_with(const RunResult& run, const std::string& text) {
  return static_cast<std::size_t>(std::ranges::count(run.trace, text, &TraceEvent::text));
}

struct Crashes {
  std::size_t all = 0, after_response = 0, runs_without = 0;
};

Crashes crashes_under(const std::string& faults) {
  constexpr Time kJustAfter = 100;
  Crashes crashes;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    const std::size_t before = crashes.all;
    std::map<Node, Time> responded_at;
    for (const TraceEvent& event : simulate(async_store(faults, seed)).trace) {
      if (event.what == TraceEvent::What::answered) responded_at[event.node] = event.at;
      if (event.what != TraceEvent::What::stopped) continue;
      ++crashes.all;
      crashes.after_response += event.at - responded_at[event.node] <= kJustAfter ? 1 : 0;
    }
    crashes.runs_without += crashes.all == before ? 1 : 0;
  }
  return crashes;
}

TEST(AimedCrashes, ComeInEveryRunAndOftenJustAfterAResponse) {
  const Crashes aimed = crashes_under("crash"), timed = crashes_under("crash_every=500ms");
  EXPECT_EQ(aimed.runs_without, 0U);
  EXPECT_GT(2 * aimed.after_response, aimed.all);
  EXPECT_LT(5 * timed.after_response, timed.all);
}

TEST(AimedCrashes, KeepTheRateThatTheUserHasSet) {
  EXPECT_GT(crashes_under("crash,crash_every=100s").runs_without, 90U);
  EXPECT_LT(crashes_under("crash,crash_every=200ms").all, crashes_under("crash_every=200ms").all * 3 / 2);
}

TEST(AimedCrashes, YieldToAParameterWhereverItStands) {
  EXPECT_EQ(run::faults_named("aimed=0,crash_every=2s,crash"), run::faults_named("crash,aimed=0,crash_every=2s"));
  EXPECT_EQ(run::faults_named("aimed=0,crash")->aimed, 0);
}

TEST(AimedCrashes, NeverTakeDownMoreNodesThanAllowed) {
  for (const std::size_t most : {1U, 2U}) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
      const RunResult run = simulate(async_store("crash,replace,crash_every=40ms,aimed=1,down_max=" + std::to_string(most), seed));
      run::NodeSet down;
      for (const TraceEvent& event : run.trace) {
        if (event.what == TraceEvent::What::stopped) down.insert(event.node);
        if (event.what == TraceEvent::What::started) down.erase(event.node);
        ASSERT_LE(down.size(), most) << seed;
      }
    }
  }
}

TEST(AimedCrashes, ReplayFromTheScheduleOfTheRun) {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    RunConfig config = async_store("all", seed);
    const RunResult run = simulate(config);
    config.schedule = run.schedule;
    ASSERT_EQ(json_lines(simulate(config).trace), json_lines(run.trace)) << seed;
  }
}

TEST(MessagesInFlight, AreLostOnlyToThePeersThatTheCrashNames) {
  std::size_t lost = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    RunConfig config = async_store("crash,in_flight=1", seed);
    config.schedule = simulate(config).schedule;
    for (Fault& crash : *config.schedule) crash.lost_to = crash.lost_to.without(node_at(1));
    for (const TraceEvent& event : simulate(config).trace) {
      if (event.text != "the sender crashed") continue;
      ++lost;
      EXPECT_NE(event.peer, node_at(1));
    }
    EXPECT_EQ(events_with(simulate(async_store("crash,in_flight=0", seed)), "the sender crashed"), 0U);
  }
  EXPECT_GT(lost, 10U);
}

}  // namespace
}  // namespace clio::store
