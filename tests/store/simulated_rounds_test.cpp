// Rounds in the store's simulator: the links that keep messages, and the runs that the adversary makes.
#include <gtest/gtest.h>

#include <algorithm>

#include "src/testing/gate/config/config.hpp"
#include "src/testing/subjects/included_store.hpp"
#include "tests/store/scripts.hpp"
#include "tests/store/toy_protocol.hpp"

namespace clio::store {
namespace {

constexpr auto kRound = Fault::Kind::round, kHold = Fault::Kind::hold, kReset = Fault::Kind::reset;
constexpr Time kCut = 50 * kMillisecond;

/// The toy's nodes greet each other every 10 ms.
RunResult greetings_under(std::vector<Fault> schedule) {
  RunConfig config{{}, {.protocol = &testing_toy::toy()}};
  config.plan.emplace();
  config.schedule = std::move(schedule);
  config.duration = 10 * kSecond;
  config.trace = true;
  return simulate(config);
}

std::ptrdiff_t from_0_to_2(const RunResult& run, TraceEvent::What what, Time from, Time until) {
  const auto link = what == TraceEvent::What::delivered ? std::pair(node_at(2), node_at(0)) : std::pair(node_at(0), node_at(2));
  return std::ranges::count_if(run.trace, [&](const TraceEvent& event) {
    return event.what == what && std::pair(event.node, event.peer) == link && event.at >= from && event.at <= until;
  });
}

TEST(SimulatedRounds, KeepMessagesUntilTheyEndEvenWithoutOperations) {
  for (const Fault& cut :
       {Fault{.kind = kRound, .at = kCut, .until = 3 * kCut, .side = NodeSet::first(2)},
        Fault{.kind = kHold, .at = kCut, .until = 3 * kCut, .nodes = {node_at(0)}, .side = NodeSet().with(node_at(2))}}) {
    const RunResult run = greetings_under({cut});
    EXPECT_EQ(from_0_to_2(run, TraceEvent::What::delivered, kCut, 3 * kCut - 1), 0);
    EXPECT_GE(from_0_to_2(run, TraceEvent::What::delivered, 3 * kCut, 3 * kCut), 9);
    EXPECT_EQ(run.count.lost, 0U);
  }
}

TEST(SimulatedRounds, LoseTheWaitingMessagesOfALinkThatIsReset) {
  const RunResult run = greetings_under(
      {{.kind = kRound, .at = kCut, .until = 3 * kCut}, {.kind = kReset, .at = 3 * kCut - 1, .until = 3 * kCut, .nodes = {node_at(2)}}});
  EXPECT_GE(from_0_to_2(run, TraceEvent::What::dropped, 3 * kCut - 1, 3 * kCut), 9);
  EXPECT_EQ(from_0_to_2(run, TraceEvent::What::delivered, kCut, 3 * kCut), 0);
}

TEST(SimulatedRounds, KeepOnlySoManyMessagesOnALink) {
  const RunResult run = greetings_under({{.kind = kRound, .at = kCut, .until = 5 * kSecond}});
  EXPECT_EQ(from_0_to_2(run, TraceEvent::What::delivered, 5 * kSecond, 5 * kSecond), 64);
}

std::shared_ptr<const run::Subject> subject_with(const std::string& faults, const std::string& members) {
  const auto config =
      gate::read_config(R"({"clio_gate": 1, "faults": {"f": ")" + faults + R"("}, "subjects": [{"name": "s", )" + members + "}]}");
  config.value().cases[0].runs->prepare({});
  return config->cases[0].runs;
}

class ProtocolsInRounds : public testing::TestWithParam<const char*> {};

TEST_P(ProtocolsInRounds, MakeTheSameRunFromTheListsOfFaultsAndOperations) {
  const auto subject = subject_with("rounds", GetParam());
  for (std::uint64_t seed = 1; seed <= 14; ++seed) {
    const run::Scenario drawn = subject->draw(seed);
    const run::RunRecord first = subject->run(drawn, {}), second = subject->run(as_run(drawn, first), {});
    EXPECT_TRUE(first.findings.empty()) << seed << first.findings.front().what;
    EXPECT_GT(std::ranges::count(first.schedule, kRound, &Fault::kind), 2) << seed;
    EXPECT_GT(first.figures.ok, 0U) << seed;
    const auto times = [](const run::Invoked& one) { return std::tuple(one.call.session, one.began, one.ended, one.outcome); };
    EXPECT_TRUE(std::ranges::equal(first.invoked, second.invoked, {}, times, times)) << seed;
    EXPECT_EQ(first.figures.messages, second.figures.messages) << seed;
  }
}

INSTANTIATE_TEST_SUITE_P(Store, ProtocolsInRounds,
                         testing::Values(R"("protocol": "multi-paxos")", R"("protocol": "primary-backup")", R"("protocol": "quorum")",
                                         R"("protocol": "causal")", R"("protocol": "multi-paxos", "settings": {"ops": 60})"),
                         [](const auto& tested) { return std::to_string(tested.index); });

TEST(SimulatedRounds, TakeSomeSeedsOfASwarmButOnlyInTheSimulator) {
  const auto seeds_with_rounds = [](const std::string& faults, const std::string& runtime) {
    const auto subject = subject_with(faults, R"("protocol": "multi-paxos", "runtime": ")" + runtime + '"');
    int count = 0;
    for (std::uint64_t seed = 1; seed <= 16; ++seed) count += subject->draw(seed).plays_rounds() ? 1 : 0;
    return count;
  };
  EXPECT_EQ(seeds_with_rounds("swarm", "sim"), 9);
  EXPECT_EQ(seeds_with_rounds("swarm,-rounds", "sim"), 0);
  EXPECT_EQ(seeds_with_rounds("swarm", "tcp"), 0);
}

TEST(ClockOfScript, JumpsWithTheFaultAndBack) {
  RunConfig config = scripts::script_config(R"(protocol = { guarantees = { "linearizable" } }
      function on_request(node, request) reply(request, { value = now() // 1000000 }) end)");
  config.workload.final_reads = false;
  config.plan = Plan{{.at = kCut}, {.at = 3 * kCut}, {.at = 5 * kCut}};
  config.schedule = {{.kind = Fault::Kind::clock, .at = 2 * kCut, .until = 4 * kCut, .nodes = {node_at(0)}, .amount = 7 * kSecond}};
  std::vector<Value> seconds;
  for (const Recorded& read : simulate(config).operations) seconds.push_back(read.value);
  EXPECT_EQ(seconds, (std::vector<Value>{0, 7, 0}));
  config.protocol = &testing_toy::toy();
  EXPECT_EQ(contradiction_in(config), "clock jumps do not affect toy, because it never reads the wall clock");
}

}  // namespace
}  // namespace clio::store
