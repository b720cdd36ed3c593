// The shrinker on a model of servers, where a try costs nothing and can be counted.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "checker/check.hpp"
#include "src/gate/shrink.hpp"
#include "src/record/client_run.hpp"
#include "src/record/server_faults.hpp"
#include "src/record/system_run.hpp"

namespace clio::gate {
namespace {

using store::Fault, store::kMillisecond, store::kSecond;

/// With the fault `disk`, a crash of n0 empties the store. A session's first operation after that is unknown, and loses its client.
class ModelOfServers {
 public:
  explicit ModelOfServers(const store::RunConfig& config) : config_(config), next_name_(static_cast<int>(config.workload.sessions)) {
    for (std::size_t session = 0; session < config.workload.sessions; ++session) {
      store::Time now = 0;
      for (const store::Planned& planned : config.plan.value()[session]) {
        now = std::max(now + planned.think, planned.at);
        invocations_.emplace(now, std::pair(session, planned));
        now += kMillisecond;
      }
      names_.push_back(static_cast<int>(session));
    }
    for (store::Key key = 0; config.workload.final_reads && key < config.workload.keys; ++key)
      invocations_.emplace(kSecond * (20 + key), std::pair(std::size_t{0}, store::Planned{.key = key}));
  }

  History history() && {
    builder_.set_timed(true);
    for (const Fault& fault : config_.schedule.value())
      builder_.header().annotations.push_back({.begin = fault.at, .end = fault.until, .text = "fault", .node = {}});
    for (const auto& [at, invocation] : invocations_) invoke(at, invocation.first, invocation.second);
    return std::move(builder_).build().value();
  }

 private:
  void invoke(store::Time at, std::size_t session, const store::Planned& planned) {
    const std::vector<Fault>& faults = config_.schedule.value();
    const auto crashes = std::count_if(faults.begin(), faults.end(), [&](const Fault& fault) {
      return fault.kind == Fault::Kind::crash && fault.node == store::node_at(0) && fault.at <= at;
    });
    if (std::exchange(crashes_, crashes) != crashes && config_.faults.forgets != 0) registers_.clear();
    const bool writes = planned.operation == store::Operation::write, lost = std::exchange(crashes_seen_[session], crashes) != crashes;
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
  }

  const store::RunConfig& config_;
  std::multimap<store::Time, std::pair<std::size_t, store::Planned>> invocations_;
  std::vector<int> names_;
  int next_name_;
  std::ptrdiff_t crashes_ = 0;
  std::map<std::size_t, std::ptrdiff_t> crashes_seen_;
  std::map<store::Key, std::int64_t> registers_;
  HistoryBuilder builder_;
};

Replayed replay_of_model(const store::RunConfig& config) {
  const History history = ModelOfServers(config).history();
  const Verdict verdict = check(history, kLinearizable, {.limits = {}, .explain = true});
  if (!verdict.counterexample) return {.outcome = Replayed::Outcome::passes};
  return failing_run(config, history, verdict.counterexample->operations);
}

store::RunConfig failing_model(std::uint64_t seed) {
  store::RunConfig config = default_system_config();
  config.seed = seed;
  config.workload.reads = 0.8;
  config.faults = faults_of_servers("all", RuntimeKind::sim).value();
  config.plan = plan_of_clients(config);
  config.schedule = schedule_of_servers(config);
  std::erase_if(*config.schedule, [](const Fault& fault) { return fault.kind == Fault::Kind::crash; });
  config.schedule->push_back(
      {.kind = Fault::Kind::crash, .at = 5 * kSecond, .until = 5 * kSecond + 300 * kMillisecond, .node = store::node_at(0)});
  return config;
}

TEST(ShrinkingServers, NeedsFewTriesAndNamesTheFaults) {
  int shrunk_runs = 0;
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    const store::RunConfig config = failing_model(seed);
    const Replayed original = replay_of_model(config);
    if (original.outcome != Replayed::Outcome::fails) continue;
    ++shrunk_runs;
    const Shrunk shrunk = shrink_run(config, original, replay_of_model, std::chrono::hours(1));
    EXPECT_EQ(shrunk.unfinished, "");
    EXPECT_EQ(shrunk.operations_before, 2000U);
    EXPECT_EQ(shrunk.operations_after, 3U) << "a write, the operation that loses its client, and a read";
    EXPECT_FALSE(shrunk.config.workload.final_reads);
    EXPECT_EQ(shrunk.needed, (std::vector<std::string>{"crash of n0 from 5000 ms to 5300 ms", "disk"}));
    EXPECT_TRUE(shrunk.untested.empty());
    EXPECT_LE(shrunk.tried, 60U);
    EXPECT_EQ(replay_of_model(shrunk.config).outcome, Replayed::Outcome::fails);
  }
  EXPECT_GE(shrunk_runs, 3);
}

TEST(ShrinkingServers, RecognisesTheSessionOfANewClient) {
  const store::RunConfig config = failing_model(1);
  const History history = ModelOfServers(config).history();
  store::RunConfig pinned = focused(config, failing_run(config, history, {}), Focus::everything);
  for (std::size_t session = 0; session < config.workload.sessions; ++session) {
    const std::vector<store::Planned>&was = config.plan.value()[session], &is = pinned.plan.value()[session];
    ASSERT_EQ(is.size(), was.size());
    for (std::size_t i = 1; i < is.size(); ++i) ASSERT_EQ(is[i].at, is[i - 1].at + kMillisecond + was[i].think);
  }
}

TEST(ShrinkingServers, ClaimsNoFaultThatNoReplayHasLeftOut) {
  const store::RunConfig config = failing_model(1);
  const Replayed original = failing_run(config, ModelOfServers(config).history(), {});
  const Shrunk late = shrink_run(config, original, replay_of_model, std::chrono::milliseconds(0));
  EXPECT_EQ(late.unfinished, "the limit for shrinking was reached");
  EXPECT_TRUE(late.needed.empty());
  EXPECT_GT(late.untested.size(), config.schedule.value().size());

  store::RunConfig few = config;
  for (auto& session : few.plan.value()) session.resize(1);
  const auto unjudged = [](const store::RunConfig&) { return Replayed(); };
  EXPECT_TRUE(shrink_run(few, failing_run(few, ModelOfServers(few).history(), {}), unjudged, std::chrono::hours(1)).needed.empty());
}

}  // namespace
}  // namespace clio::gate
