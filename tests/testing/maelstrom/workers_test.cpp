// What the workers ask and when: generators, process numbers, final phases, topologies and scenarios.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "src/testing/maelstrom/clients/topology.hpp"
#include "tests/testing/maelstrom/fake_cluster.hpp"
#include "tests/testing/maelstrom/planned.hpp"

namespace clio::maelstrom::fake {
namespace {

std::vector<Workload> all_workloads() {
  std::vector<Workload> all;
  for (std::size_t i = 0; i < std::size(kWorkloadNames); ++i) all.push_back(static_cast<Workload>(i));
  return all;
}

double share_of(const Cluster& cluster, const std::string& f) {
  const std::vector<Planned> invoked = planned_of(cluster.workers->invoked());
  const auto count = std::count_if(invoked.begin(), invoked.end(), [&](const Planned& planned) { return planned.f == f; });
  return static_cast<double>(count) / static_cast<double>(invoked.size());
}

/// Drops some requests and answers others slowly, so that all workers are often busy.
void make_sluggish(Cluster& cluster) {
  cluster.misbehave = [&cluster](const Request& request) {
    const std::size_t number = cluster.requests.size();
    if (number % 41 != 0) cluster.send(request, cluster.serve(request), static_cast<Micros>(number % 5) * 20 * kMillisecond);
    return true;
  };
}

TEST(MaelstromWorkers, EveryWorkloadWritesAHistoryThatClioReads) {
  for (const Workload workload : all_workloads()) {
    SCOPED_TRACE(name_of(workload));
    Cluster cluster(test_of(workload, 2, 50, 8 * kSecond));
    make_sluggish(cluster);
    ASSERT_TRUE(cluster.run());
    EXPECT_TRUE(cluster.mistakes.all().empty());
    EXPECT_GT(cluster.events("ok").size(), 20U);
    EXPECT_EQ(cluster.events().size(), 2 * cluster.events("invoke").size());
    if (workload == Workload::echo) continue;  // it has no object
    EXPECT_EQ(cluster.reader_error(), "");
  }
}

TEST(MaelstromWorkers, EventsHaveMaelstromsFields) {
  Cluster cluster(test_of(Workload::lin_kv, 1, 5, kSecond));
  cluster.test.scenario = scenario_of(cluster.test, kSecond,
                                      {{0, 0, "read", Value::Array{7, nullptr}},
                                       {1000, 1, "write", Value::Array{7, 1}},
                                       {2000, 1, "cas", Value::Array{7, Value::Array{2, 3}}},
                                       {3000, 0, "read", Value::Array{7, nullptr}}});
  cluster.workers->note_nemesis("stop-partition", "nil", ":network-healed");
  ASSERT_TRUE(cluster.run());
  EXPECT_TRUE(cluster.workers->history().starts_with(
      "{:index 0, :time 0, :type :info, :process :nemesis, :f :stop-partition, :value nil}\n"
      "{:index 1, :time 0, :type :info, :process :nemesis, :f :stop-partition, :value :network-healed}\n"
      "{:index 2, :time 0, :type :invoke, :process 0, :f :read, :value [7 nil]}\n"));
  EXPECT_NE(cluster.workers->history().find("{:index 4, :time 1000000, :type :invoke, :process 1, :f :write, :value [7 1]}\n"),
            std::string::npos);
  EXPECT_EQ(cluster.events("fail").at(0).rest, "[7 nil], :error [:key-does-not-exist nil]");
  EXPECT_EQ(cluster.events("fail").at(1).rest, R"([7 [2 3]], :error [:precondition-failed "differs"])");
  EXPECT_EQ(cluster.events("ok").at(1).rest, "[7 1]");
  EXPECT_EQ(cluster.requests.at(2).body, R"({"type":"cas","key":7,"from":2,"to":3,"msg_id":2})");
}

TEST(MaelstromWorkers, GapsAreUniformAroundTheRateAndWorkersTakeTurns) {
  Cluster cluster(test_of(Workload::unique_ids, 2, 10, 200 * kSecond));
  ASSERT_TRUE(cluster.run());
  const std::vector<Planned> invoked = planned_of(cluster.workers->invoked());
  EXPECT_NEAR(static_cast<double>(invoked.size()), 2000, 100);
  EXPECT_EQ(invoked.front().at, 0);
  EXPECT_LT(invoked.back().at, 200 * kSecond);
  for (std::size_t i = 1; i < invoked.size(); ++i) {
    ASSERT_LE(invoked[i].at - invoked[i - 1].at, 200 * kMillisecond);
    ASSERT_EQ(invoked[i].worker, i % 4);
  }
  for (const Request& request : cluster.requests) ASSERT_EQ(request.node, (request.client - cluster.requests[0].client) % 2);
  EXPECT_LT(cluster.runtime.timers_set().size(), 4 * invoked.size() + 200) << "a request must not cost a timer for its timeout";
}

TEST(MaelstromWorkers, SlowAnswersLowerTheRate) {
  Cluster cluster(test_of(Workload::echo, 1, 1e12, 10 * kSecond));
  cluster.misbehave = [&](const Request& request) {
    cluster.send(request, cluster.serve(request), kSecond);
    return true;
  };
  ASSERT_TRUE(cluster.run());
  EXPECT_EQ(cluster.events("ok").size(), 20U);
  EXPECT_GT(cluster.runtime.now(), 10 * kSecond);
}

TEST(MaelstromWorkers, RateZeroLeavesOnlyTheFinalReads) {
  for (const Workload workload : {Workload::broadcast, Workload::g_set, Workload::g_counter, Workload::pn_counter}) {
    Cluster cluster(test_of(workload, 2, 0, 3 * kSecond));
    ASSERT_TRUE(cluster.run());
    std::set<std::string> processes;
    for (const Event& event : cluster.events("ok")) {
      EXPECT_GE(event.at, 13 * kSecond);
      EXPECT_TRUE(event.f == "read" && event.rest.ends_with(", :final? true")) << event.rest;
      processes.insert(event.process);
    }
    EXPECT_EQ(processes.size(), 4U);
    EXPECT_EQ(cluster.events().size(), 8U);
  }
}

TEST(MaelstromWorkers, AnUnknownOutcomeGivesANewProcessAndInSomeWorkloadsANewClient) {
  for (const Workload workload : {Workload::echo, Workload::unique_ids}) {
    Cluster cluster(test_of(workload, 1, 1000, 7 * kSecond));
    cluster.misbehave = [](const Request&) { return true; };
    ASSERT_TRUE(cluster.run());
    const std::vector<Event> unknown = cluster.events("info");
    ASSERT_EQ(unknown.size(), 4U);
    EXPECT_EQ(unknown[0].at, 5 * kSecond);
    EXPECT_TRUE(unknown[0].rest.ends_with(", :error :net-timeout"));
    EXPECT_EQ(std::stoi(unknown[2].process), std::stoi(unknown[0].process) + 2);
    EXPECT_EQ(cluster.network.name(cluster.requests[2].client) == "c3", workload == Workload::echo);
    EXPECT_EQ(cluster.requests[2].field("msg_id"), workload == Workload::echo ? "1" : "2");
  }
}

TEST(MaelstromWorkers, SetsAddEachIntegerOnce) {
  Cluster cluster(test_of(Workload::broadcast, 2, 100, 5 * kSecond));
  ASSERT_TRUE(cluster.run());
  EXPECT_NEAR(share_of(cluster, "read"), 0.5, 0.08);
  std::int64_t next = 0;
  for (const Planned& planned : planned_of(cluster.workers->invoked()))
    ASSERT_EQ(planned.value, planned.f == "read" ? Value() : Value(next++));
}

TEST(MaelstromWorkers, CountersDrawMaelstromsDeltas) {
  for (const Workload workload : {Workload::g_counter, Workload::pn_counter}) {
    Cluster cluster(test_of(workload, 2, 1000, 2 * kSecond));
    ASSERT_TRUE(cluster.run());
    std::set<std::int64_t> deltas;
    for (const Planned& planned : planned_of(cluster.workers->invoked())) {
      if (planned.f == "add") deltas.insert(*planned.value.as_int());
    }
    EXPECT_NEAR(share_of(cluster, "add"), workload == Workload::g_counter ? 1.0 / 3 : 0.5, 0.04);
    EXPECT_EQ(*deltas.begin(), workload == Workload::g_counter ? 0 : -5);
    EXPECT_EQ(*deltas.rbegin(), 4);
  }
}

TEST(MaelstromWorkers, EachGroupOfLinKvSharesAKeyAndHalfOfItReads) {
  maelstrom::Test test = test_of(Workload::lin_kv, 3, 1000, 2 * kSecond);
  test.concurrency = 12;
  Cluster cluster(test);
  ASSERT_TRUE(cluster.run());
  EXPECT_NEAR(share_of(cluster, "read"), 0.5, 0.04);
  EXPECT_NEAR(share_of(cluster, "cas"), 1.0 / 3, 0.04);
  for (const Planned& planned : planned_of(cluster.workers->invoked())) {
    ASSERT_EQ(planned.value.as_array()->front(), Value(std::uint64_t{planned.worker / 6}));
    ASSERT_EQ(planned.f == "read", planned.worker % 6 < 3);
  }
}

TEST(MaelstromWorkers, LinKvLeavesAKeyAfterTwentyProcessesAndWaitsTenLatencies) {
  maelstrom::Test test = test_of(Workload::lin_kv, 1, 100, 60 * kSecond);
  test.latency = 200 * kMillisecond;
  Cluster cluster(test);
  cluster.misbehave = [](const Request&) { return true; };
  ASSERT_TRUE(cluster.run());
  EXPECT_EQ(cluster.events().at(2).at, 2 * kSecond);
  std::set<std::string> processes;
  for (const Event& event : cluster.events()) {
    if (event.rest.starts_with("[0 ")) processes.insert(event.process);
    ASSERT_NE(event.type, event.f == "read" ? "info" : "fail");
  }
  EXPECT_EQ(processes.size(), 20U);
  EXPECT_TRUE(cluster.events().back().rest.starts_with("[1 "));
}

TEST(MaelstromWorkers, TransactionsDrawKeysAsElleDoes) {
  maelstrom::Test test = test_of(Workload::txn_rw_register, 2, 1000, 2 * kSecond);
  test.max_writes_per_key = 100000;
  Cluster cluster(test);
  ASSERT_TRUE(cluster.run());
  std::map<std::int64_t, double> uses;
  std::set<std::size_t> lengths;
  double steps = 0, reads = 0;
  for (const Planned& planned : planned_of(cluster.workers->invoked())) {
    lengths.insert(planned.value.as_array()->size());
    for (const Value& step : *planned.value.as_array()) {
      ++uses[*step.as_array()->at(1).as_int()];
      ++steps;
      reads += step.as_array()->front() == "r" ? 1 : 0;
    }
  }
  EXPECT_EQ(lengths, (std::set<std::size_t>{1, 2, 3, 4}));
  EXPECT_EQ(uses.rbegin()->first, 9);
  EXPECT_NEAR(uses[9] / steps, 0.5, 0.03);
  EXPECT_NEAR(uses[7] / steps, 0.125, 0.03);
  EXPECT_NEAR(reads / steps, 0.5, 0.03);
}

TEST(MaelstromWorkers, AKeyIsRetiredAfterItsLastWrite) {
  maelstrom::Test test = test_of(Workload::txn_list_append, 1, 100, kSecond);
  test.key_count = 1;
  test.max_writes_per_key = 3;
  Cluster cluster(test);
  ASSERT_TRUE(cluster.run());
  std::int64_t appends = 0;
  for (const Planned& planned : planned_of(cluster.workers->invoked())) {
    for (const Value& step : *planned.value.as_array()) {
      if (step.as_array()->front() == "r") continue;
      ASSERT_EQ(step, Value(Value::Array{"append", appends / 3, appends % 3 + 1}));
      ++appends;
    }
  }
  EXPECT_GT(appends, 50);
}

TEST(MaelstromWorkers, KafkaMixesSendsPollsAssignsAndCrashes) {
  maelstrom::Test test = test_of(Workload::kafka, 1, 10, 300 * kSecond);
  test.max_writes_per_key = 200;
  Cluster cluster(test);
  ASSERT_TRUE(cluster.run());
  EXPECT_NEAR(share_of(cluster, "send"), share_of(cluster, "poll"), 0.06);
  EXPECT_NEAR(share_of(cluster, "assign"), 1.0 / 64, 0.007);
  EXPECT_NEAR(share_of(cluster, "crash") * 3000, 300.0 / 15, 8);
}

Planned kafka_step(Micros at, const char* f, Value::Array step) { return {at, 0, f, Value::Array(1, Value(std::move(step)))}; }

/// One worker sends so many messages to the key "a".
maelstrom::Test kafka_sends(int messages) {
  maelstrom::Test test = test_of(Workload::kafka, 1, 0, kSecond);
  test.concurrency = 1;
  test.scenario = scenario_of(test, kSecond, {});
  for (int message = 1; message <= messages; ++message)
    test.scenario->plan->push_back(kafka_step(0, "send", {"send", "a", message}).call());
  return test;
}

TEST(MaelstromWorkers, KafkasEventsSayWhatWasAskedAndCommitted) {
  Cluster cluster(kafka_sends(2));
  const Planned assign{0, 0, "assign", Value::Array{"a"}}, poll = kafka_step(0, "poll", {"poll"});
  for (const Planned& planned : {assign, poll, poll, poll, assign, poll}) cluster.test.scenario->plan->push_back(planned.call());
  bool refused = false;
  cluster.misbehave = [&](const Request& request) {
    if (request.type != "commit_offsets" || std::exchange(refused, true)) return false;
    cluster.send(request, request.reply(R"("type":"error","code":11)"));
    return true;
  };
  ASSERT_TRUE(cluster.run());
  std::vector<std::string> completions;
  for (const Event& event : cluster.events()) {
    if (event.type != "invoke") completions.push_back(event.type + " " + event.f + " " + event.rest);
  }
  const std::string both = R"(ok poll [[:poll {"a" [[0 1] [1 2]]}]], :offsets {"a" 0}, :commit {"a" 1})";
  EXPECT_EQ(completions,
            (std::vector<std::string>{
                R"(ok send [[:send "a" [0 1]]])", R"(ok send [[:send "a" [1 2]]])", R"(ok assign ["a"], :committed {})",
                R"(fail poll [[:poll]], :offsets {"a" 0}, :commit {"a" 1}, :error [:temporarily-unavailable nil])", both,
                R"(ok poll [[:poll {}]], :offsets {"a" 2})", R"(ok assign ["a"], :committed {"a" 1})",
                R"(ok poll [[:poll {}]], :offsets {"a" 2})", "info crash nil", R"(ok assign ["a"], :seek-to-beginning? true)", both}));
}

TEST(MaelstromWorkers, KafkasFinalPollsGiveUpAfterTenSeconds) {
  Cluster cluster(kafka_sends(1));
  cluster.poll_size = 0;
  ASSERT_TRUE(cluster.run());
  EXPECT_NEAR(static_cast<double>(cluster.requests.size()), 50, 12);
  EXPECT_NEAR(static_cast<double>(cluster.runtime.now()), 21e6, 4e5);
}

TEST(MaelstromWorkers, KafkasFinalPollsReachTheEndDespiteSmallBatchesAndALostReply) {
  Cluster cluster(kafka_sends(100));
  cluster.poll_size = 1;
  cluster.misbehave = [&](const Request&) { return cluster.requests.size() == 105; };
  ASSERT_TRUE(cluster.run());
  EXPECT_EQ(cluster.events("info").size(), 2U);
  EXPECT_TRUE(cluster.events().back().rest.starts_with(R"([[:poll {"a" [[99 100]]}]])"));
}

TEST(MaelstromWorkers, TopologiesAreMaelstroms) {
  const auto sent = [](Topology topology, std::size_t nodes) {
    maelstrom::Test test = test_of(Workload::broadcast, nodes, 0, 0);
    test.topology = topology;
    std::string text = clients::topology_request(test).members.substr(std::string_view(R"("topology":)").size());
    std::erase_if(text, [](char c) { return c == '"' || c == 'n'; });
    return text;
  };
  EXPECT_EQ(sent(Topology::grid, 5), "{0:[3,1],1:[4,2,0],2:[1],3:[0,4],4:[1,3]}");
  EXPECT_EQ(sent(Topology::grid, 1), "{0:[]}");
  EXPECT_EQ(sent(Topology::line, 3), "{0:[1],1:[0,2],2:[1]}");
  EXPECT_EQ(sent(Topology::total, 3), "{0:[1,2],1:[0,2],2:[0,1]}");
  EXPECT_EQ(sent(Topology::tree, 6), "{0:[1,2],1:[0,3,4],2:[0,5],3:[1],4:[1],5:[2]}");
  EXPECT_EQ(sent(Topology::tree2, 6), sent(Topology::tree, 6));
  EXPECT_EQ(sent(Topology::tree3, 6), "{0:[1,2,3],1:[0,4,5],2:[0],3:[0],4:[1],5:[1]}");
  EXPECT_EQ(sent(Topology::tree4, 6), "{0:[1,2,3,4],1:[0,5],2:[0],3:[0],4:[0],5:[1]}");
}

TEST(MaelstromWorkers, ARestartedNodeGetsTheTopologyWithoutATimeLimit) {
  Cluster cluster(test_of(Workload::broadcast, 2, 0, 0));
  ASSERT_TRUE(cluster.run());
  cluster.misbehave = [&](const Request& request) {
    cluster.send(request, cluster.serve(request), 60 * kSecond);
    return true;
  };
  bool done = false;
  cluster.workers->set_up_again(1, [&] { done = true; });
  EXPECT_EQ(cluster.runtime.run_until([&] { return done; }), std::nullopt);
  EXPECT_EQ(cluster.requests.back().node, 1U);
  EXPECT_EQ(cluster.requests.back().body, cluster.requests.front().body);
  EXPECT_TRUE(cluster.mistakes.all().empty());
}

TEST(MaelstromWorkers, TheScenarioOfARunRepeatsItWithTheSameTimers) {
  for (const Workload workload : all_workloads()) {
    for (const double rate : {10.0, 1e6}) {
      SCOPED_TRACE(std::string(name_of(workload)) + " at " + std::to_string(rate));
      Cluster drawn(test_of(workload, 2, rate, 7 * kSecond));
      make_sluggish(drawn);
      ASSERT_TRUE(drawn.run());
      maelstrom::Test test = test_of(workload, 2, 5, 60 * kSecond);
      test.scenario = scenario_of(test, 7 * kSecond, planned_of(drawn.workers->invoked()));
      ASSERT_EQ(Workers::refusal(test), std::nullopt);
      Cluster replayed(test);
      make_sluggish(replayed);
      ASSERT_TRUE(replayed.run());
      EXPECT_TRUE(replayed.workers->history() == drawn.workers->history());
      EXPECT_TRUE(replayed.runtime.timers_set() == drawn.runtime.timers_set());
      EXPECT_TRUE(planned_of(replayed.workers->invoked()) == planned_of(drawn.workers->invoked()));

      std::size_t number = 0;
      std::erase_if(*test.scenario->plan, [&](const Call&) { return ++number % 3 == 0; });
      ASSERT_EQ(Workers::refusal(test), std::nullopt);
      Cluster part(test);
      make_sluggish(part);
      ASSERT_TRUE(part.run());
      EXPECT_EQ(planned_of(part.workers->invoked()).size(), test.scenario->plan->size());
    }
  }
}

TEST(MaelstromWorkers, AnOperationWaitsOnlyForItsOwnWorker) {
  Cluster cluster(test_of(Workload::echo, 1, 0, 0));
  cluster.test.scenario =
      scenario_of(cluster.test, kSecond, {{0, 0, "echo", "lost"}, {10, 0, "echo", "waits"}, {20, 1, "echo", "overtakes"}});
  cluster.misbehave = [](const Request& request) { return request.field("echo") == R"("lost")"; };
  ASSERT_TRUE(cluster.run());
  const std::vector<Event> invoked = cluster.events("invoke");
  ASSERT_EQ(invoked.size(), 3U);
  EXPECT_EQ(invoked[1].at, 20);
  EXPECT_EQ(invoked[2].at, 5 * kSecond);
  EXPECT_EQ(planned_of(cluster.workers->invoked()).back(), (Planned{20, 0, "echo", "waits"}));
}

TEST(MaelstromWorkers, LinKvRefusesTheDefaultConcurrency) {
  EXPECT_EQ(Workers::refusal({.bin = "node"}),
            "the number of clients is 5, but lin-kv needs a multiple of 10, because each key has a reader and a writer at every node; "
            "pass --concurrency 2n (or 4n, 6n, ...)");
}

TEST(MaelstromWorkers, AScenarioOfOtherOperationsIsRefused) {
  const auto refusal = [](Workload workload, const std::vector<Planned>& operations) {
    maelstrom::Test test = test_of(workload, 1, 0, 0);
    test.scenario = scenario_of(test, kSecond, operations);
    return Workers::refusal(test).value_or("");
  };
  EXPECT_EQ(
      refusal(Workload::g_set, {{0, 0, "add", 1}, {0, 0, "add", 1}}),
      R"(operation 2 of the scenario is "add" with the value 1, but the g-set workload accepts only read with null, or add with an integer that no other operation has)");
  EXPECT_EQ(refusal(Workload::echo, {{0, 2, "echo", ""}}),
            "operation 1 of the scenario is for worker 2, but the last worker is 1; pass the --concurrency of the run that the scenario "
            "came from");
  EXPECT_NE(refusal(Workload::echo, {{5, 0, "echo", ""}, {4, 0, "echo", ""}}), "");
  EXPECT_NE(refusal(Workload::g_counter, {{0, 0, "add", -1}}), "");
  EXPECT_NE(refusal(Workload::txn_rw_register, {kafka_step(0, "txn", {"append", 1, 1})}), "");
  EXPECT_NE(refusal(Workload::kafka, {kafka_step(0, "send", {"send", 1, 1})}), "");
  const Value odd[] = {1.5, Value::object({}), Value::Array{1, Value::Array{1}}, Value::Array(1, Value::Array{}), Value::Array{1, 2, 3}};
  for (const Workload workload : all_workloads()) {
    for (const char* const f : {"echo", "generate", "broadcast", "add", "read", "write", "cas", "txn", "send", "poll", "assign", "crash"}) {
      for (const Value& value : odd) ASSERT_NE(refusal(workload, {{0, 0, f, value}}), "") << f << " " << value.to_json();
    }
  }
}

}  // namespace
}  // namespace clio::maelstrom::fake
