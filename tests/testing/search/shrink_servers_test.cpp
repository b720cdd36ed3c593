// The shrinker on a model of servers, where a try costs nothing and can be counted.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "checker/check.hpp"
#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/testing/record/settings.hpp"
#include "src/testing/search/file_text.hpp"
#include "src/testing/search/kind_trials.hpp"
#include "src/testing/search/shrink.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/testing/search/made_up_subject.hpp"

namespace clio::run {
namespace {

/// With the fault `disk`, a crash of n0 empties the store. A session's first operation after that is unknown, and loses its client.
class ModelOfServers {
 public:
  explicit ModelOfServers(const Scenario& config) : config_(config), next_name_(static_cast<int>(config.workload.sessions)) {
    std::vector<Time> free(config.workload.sessions);
    for (std::size_t place = 0; place < config.plan->size(); ++place) {
      const Call& call = (*config.plan)[place];
      const Time at = std::max(free[call.session] + call.think, call.at);
      invocations_.emplace(at, Invoked{.call = call, .place = place, .began = at, .ended = at + 500});
      free[call.session] = at + kMillisecond;
    }
    for (std::size_t session = 0; session < config.workload.sessions; ++session) names_.push_back(static_cast<int>(session));
    for (Key key = 0; config.workload.final_reads && key < config.workload.keys; ++key) {
      const Time at = kSecond * (20 + key);
      invocations_.emplace(at, Invoked{.call = {.key = key}, .began = at, .ended = at + 500});
    }
  }

  RunRecord record() && {
    builder_.set_timed(true);
    std::vector<Invoked> invoked;
    for (auto& [at, one] : invocations_) {
      one.id = invoked.size();
      one.outcome = invoke(at, one.call.session, one.call) ? "ok" : "unknown";
      invoked.push_back(one);
    }
    RunRecord record = record_of(std::move(builder_).build().value());
    record.invoked = std::move(invoked);
    record.schedule = *config_.schedule;
    return record;
  }

 private:
  /// False if the client is lost.
  bool invoke(Time at, std::size_t session, const Call& planned) {
    const std::vector<Fault>& faults = config_.schedule.value();
    const auto crashes = std::count_if(faults.begin(), faults.end(), [&](const Fault& fault) {
      return fault.kind == Fault::Kind::crash && fault.node() == node_at(0) && fault.at <= at;
    });
    if (std::exchange(crashes_, crashes) != crashes && config_.faults.forgets != 0) registers_.clear();
    const bool writes = planned.operation == Operation::write, lost = std::exchange(crashes_seen_[session], crashes) != crashes;
    if (writes && !lost) registers_[planned.key] = planned.value;
    const bool has_value = writes || (!lost && registers_.contains(planned.key));
    builder_.add({.kind = writes ? Kind::write : Kind::read,
                  .status = lost ? Status::unknown : Status::ok,
                  .process = builder_.process(names_[session]),
                  .key = builder_.key(std::string_view("k" + std::to_string(planned.key))),
                  .value = has_value ? builder_.value(writes ? planned.value : registers_[planned.key]) : kNull,
                  .call = at,
                  .response = lost ? kNever : at + 500});
    if (lost) names_[session] = next_name_++;
    return !lost;
  }

  const Scenario& config_;
  std::multimap<Time, Invoked> invocations_;
  std::vector<int> names_;
  int next_name_;
  std::ptrdiff_t crashes_ = 0;
  std::map<std::size_t, std::ptrdiff_t> crashes_seen_;
  std::map<Key, std::int64_t> registers_;
  HistoryBuilder builder_;
};

const test::MadeUpSubject kModel([](const Scenario& scenario, const Site&) { return ModelOfServers(scenario).record(); });

Trial trial_of_model(const Scenario& scenario) { return trial_of(kModel, kModel.run(scenario, {}), violation_of(kLinearizable), {}); }

Scenario failing_model(std::uint64_t seed) {
  Scenario config = default_system_config();
  config.seed = seed;
  config.workload.reads = 0.8;
  config.faults = faults_of_servers("all", RuntimeKind::sim).value();
  config.plan = plan_of_clients(config);
  config.schedule = schedule_of_servers(config);
  std::erase_if(*config.schedule, [](const Fault& fault) { return fault.kind == Fault::Kind::crash; });
  config.schedule->push_back(
      {.kind = Fault::Kind::crash, .at = 5 * kSecond, .until = 5 * kSecond + 300 * kMillisecond, .nodes = {node_at(0)}});
  return config;
}

TEST(ShrinkingServers, NeedsFewTriesAndNamesTheFaults) {
  int shrunk_runs = 0;
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    const Scenario config = failing_model(seed);
    const Trial original = trial_of_model(config);
    if (original.outcome != Trial::Outcome::fails) continue;
    ++shrunk_runs;
    const Shrunk shrunk = shrink(kModel, config, original, {});
    EXPECT_EQ(shrunk.unfinished, "");
    EXPECT_EQ(shrunk.whole.plan->size(), 2000U);
    EXPECT_EQ(shrunk.smallest.plan->size(), 3U) << "a write, the operation that loses its client, and a read";
    EXPECT_FALSE(shrunk.smallest.workload.final_reads);
    ASSERT_EQ(shrunk.needed.size(), 2U);
    EXPECT_TRUE(shrunk.needed[0].starts_with("crash (kill) of n0 from ")) << shrunk.needed[0];
    EXPECT_EQ(shrunk.needed[1], "disk");
    EXPECT_TRUE(shrunk.untested.empty());
    EXPECT_LE(shrunk.tried, 60U);
    EXPECT_EQ(trial_of_model(shrunk.smallest).outcome, Trial::Outcome::fails);
  }
  EXPECT_GE(shrunk_runs, 3);
}

TEST(ShrinkingServers, SettlesTheKindsOfFaultInADozenReplays) {
  Scenario config = failing_model(1);
  while (trial_of_model(config).outcome != Trial::Outcome::fails) config = failing_model(config.seed + 1);
  const Trial original = trial_of_model(config);
  int replays = 0;
  const ShrinkOptions options{.site = {}, .limit = {}, .watch = [&](const ShrinkStanding&) { ++replays; }};
  KindTrials kinds(kModel, as_run(config, original.record), original.finding, options);
  EXPECT_EQ(kinds.needed(), KindTrials::Kinds{"crash"});
  EXPECT_LE(replays, 12);
  EXPECT_TRUE(kinds.needs_exactly({"crash"}));
  EXPECT_FALSE(kinds.needs_exactly({}) || kinds.needs_exactly({"crash", "pause"}));
}

TEST(ShrinkingServers, KeepsTheSmallestScenarioIfItsLastRunIsInterrupted) {
  const test::MadeUpSubject slow([](const Scenario&, const Site& site) {
    write_file(site.folder / "smallest.json", "so far");
    return RunRecord::unfinished(Grade::not_run, "stopped");
  });
  for (const bool is_interrupted : {true, false}) {
    const test::TemporaryFolder folder;
    EXPECT_FALSE(keep_smallest(slow, {}, {}, {.site = {.folder = folder.path(), .stop = [=] { return is_interrupted; }}}));
    EXPECT_EQ(file_text(folder.path() / "smallest.json"), is_interrupted ? "so far" : "");
  }
}

TEST(ShrinkingServers, ClaimsNoFaultThatNoReplayHasLeftOut) {
  Scenario config = failing_model(1);
  while (trial_of_model(config).outcome != Trial::Outcome::fails) config = failing_model(config.seed + 1);
  const Trial original = trial_of_model(config);
  const Shrunk late = shrink(kModel, config, original, {.site = {}, .limit = {}});
  EXPECT_EQ(late.unfinished, "shrinking reached its limit in real time");
  EXPECT_TRUE(late.needed.empty());
  EXPECT_GT(late.untested.size(), config.schedule.value().size());

  const Scenario smallest = shrink(kModel, config, original, {}).smallest;
  const test::MadeUpSubject unjudged([&](const Scenario& scenario, const Site& site) {
    return scenario == smallest ? kModel.run(scenario, site) : RunRecord::unfinished(Grade::cut_short, "too slow");
  });
  const Shrunk unsure = shrink(unjudged, smallest, trial_of_model(smallest), {});
  EXPECT_TRUE(unsure.needed.empty());
  EXPECT_EQ(unsure.untested.size(), 2U);
}

}  // namespace
}  // namespace clio::run
