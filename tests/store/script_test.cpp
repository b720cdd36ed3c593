// Protocols in Lua: the shipped examples, determinism, and what a script receives.
#include <gtest/gtest.h>

#include <sstream>

#include "adapters/formats/native/native.hpp"
#include "checker/check.hpp"
#include "checker/history/user_object.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/store/hand/explore.hpp"
#include "src/store/hand/hand_run.hpp"
#include "src/testing/record/by_hand.hpp"
#include "src/testing/record/history_of_run.hpp"
#include "src/testing/record/scenario_file.hpp"
#include "tests/store/scripts.hpp"

namespace clio::store::scripts {
namespace {

std::string bytes_of_run(const RunResult& run, const RunConfig& config) {
  std::ostringstream history;
  EXPECT_EQ(write_native(history_of(run, config, header_of(config)), history).size(), 0U);
  return history.str() + run::json_lines(run.trace);
}

bool keeps_its_model(const RunResult& run, const RunConfig& config) {
  const Model& model = *model_named(config.protocol->by_hand.value_or(ByHand()).models);
  return check(history_of(run, config, header_of(config)), model).answer == clio::Answer::satisfied;
}

std::vector<std::vector<Access>> accesses_of(std::string_view operations) {
  std::vector<std::vector<Access>> clients(1);
  for (const char letter : operations) {
    if (letter == ',') clients.emplace_back();
    if (letter == '1') clients.back().back().key = 1;
    if (letter == 'R' || letter == 'W') clients.back().push_back({.operation = letter == 'R' ? Operation::read : Operation::write});
  }
  return clients;
}

void take_steps(HandRun& run, std::initializer_list<const char*> steps) {
  for (const char* text : steps) ASSERT_EQ(run.take(step_in(text).value_or(Step())), "") << text;
}

class ExampleScripts : public testing::TestWithParam<const char*> {
 protected:
  RunConfig config_ = script_config(example_text(GetParam()));
};

TEST_P(ExampleScripts, KeepTheirGuaranteesAndGiveTheSameBytesForASeed) {
  config_.faults = run::faults_named("all").value_or(Faults());
  config_.trace = true;
  for (config_.seed = 1; config_.seed <= 15; ++config_.seed) {
    const RunResult run = simulate(config_);
    EXPECT_EQ(run.broken + run.unavailable, "") << config_.seed;
    EXPECT_TRUE(keeps_its_model(run, config_)) << config_.seed;
    EXPECT_EQ(bytes_of_run(run, config_), bytes_of_run(simulate(config_), config_)) << config_.seed;
  }
}

// Each thread has its own interpreter, and may fire a timer that another has set.
TEST_P(ExampleScripts, AreExploredAlikeByAnyNumberOfThreads) {
  config_.workload.sessions = 2;
  config_ = for_run_by_hand(config_);
  const auto counts = [&](unsigned jobs) {
    const auto yes = [](const auto&) { return true; };
    const Exploration all = explore(config_, {.clients = accesses_of("WR,WR"), .steps = 8}, yes, yes, jobs);
    return std::array{all.states, all.transitions, all.histories};
  };
  const auto alone = counts(1);
  EXPECT_GT(alone[0], 500U);
  EXPECT_EQ(counts(4), alone);
}

// The search copies its nodes, and shares them between schedules. A replay does neither.
TEST_P(ExampleScripts, HaveTwoBugsWhoseExploredHistoriesTheReplayRepeats) {
  ASSERT_EQ(config_.protocol->mutants.size(), 2U);
  const Bounds bounds{.clients = accesses_of(config_.protocol->by_hand.value_or(ByHand()).operations), .timeouts = 0};
  config_.workload.sessions = bounds.clients.size();
  config_ = for_run_by_hand(config_);
  const auto results = [](const RunResult& run) {
    std::multimap<Session, std::pair<Completed::Status, Value>> all;
    for (const Recorded& one : run.operations) all.insert({one.session, {one.status, one.value}});
    return all;
  };
  for (const Mutant& mutant : config_.protocol->mutants) {
    config_.options.mutant = mutant.name;
    RunResult rejected;
    const auto is_acceptable = [&](const RunResult& run) { return keeps_its_model(run, config_) || (rejected = run, false); };
    const Exploration found = explore(config_, bounds, is_acceptable, [](const Exploration&) { return true; });
    ASSERT_EQ(found.end, Exploration::End::violated) << mutant.name;
    const Result<ScenarioFile, std::string> saved = read_scenario(scenario_json({{}, config_, found.steps}));
    ASSERT_TRUE(saved) << saved.error();
    HandRun replay(saved->config);
    for (const Step& step : found.steps) ASSERT_EQ(replay.take(step), "");
    EXPECT_EQ(results(replay.result()), results(rejected)) << mutant.name;
  }
}

TEST_P(ExampleScripts, RepeatRandomSchedulesFromASavedScenario) {
  config_ = for_run_by_hand(config_);
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Random random(seed);
    HandRun run(config_);
    for (int i = 0; i < 60; ++i) {
      const std::vector<Step> possible = run.possible();
      const std::optional<Step> next = run.next();
      ASSERT_EQ(run.take(next && random.chance(0.5) ? *next : possible[random.below(possible.size())]), "");
    }
    EXPECT_TRUE(run.result().operations.empty() || keeps_its_model(run.result(), config_)) << seed;
    const Result<ScenarioFile, std::string> saved = read_scenario(scenario_json({{}, config_, run.steps()}));
    ASSERT_TRUE(saved) << saved.error();
    HandRun replay(saved->config);
    for (const Step& step : run.steps()) ASSERT_EQ(replay.take(step), "");
    EXPECT_EQ(bytes_of_run(replay.result(), config_), bytes_of_run(run.result(), config_)) << seed;
  }
}

TEST_P(ExampleScripts, RejectDamagedMessagesOrFailWithAnError) {
  HandRun run(for_run_by_hand(config_));
  take_steps(run, {"write c0 n0 7"});
  ASSERT_FALSE(run.in_flight().empty());
  const HandRun::Message message = run.in_flight().front();
  Random random(1);
  std::size_t rejected = 0;
  for (int i = 0; i < 3000; ++i) {
    std::string bytes = message.bytes.substr(0, random.chance(0.8) ? SIZE_MAX : random.below(message.bytes.size()));
    if (!bytes.empty())
      bytes[random.below(bytes.size())] = random.chance(0.5) ? "{(&rsdhiun"[random.below(10)] : static_cast<char>(random.below(256));
    Effects effects;
    try {
      run.cluster().host(message.to).protocol->copy()->step(0, Received{message.from, bytes}, effects);
    } catch (const std::runtime_error& error) {
      EXPECT_TRUE(std::string_view(error.what()).starts_with("p.lua")) << error.what();
    }
    const Note* const note = effects.list().empty() ? nullptr : std::get_if<Note>(&effects.list().front());
    rejected += note != nullptr && note->what == Note::What::rejected ? 1 : 0;
  }
  EXPECT_GT(rejected, 500U);
}

INSTANTIATE_TEST_SUITE_P(All, ExampleScripts, testing::Values("chain", "causal", "primary-backup"),
                         [](const auto& name) { return std::string(name.param).substr(0, std::string(name.param).find('-')); });

TEST(ProtocolScripts, KeepOnlyWhatTheyPersistAndIterateInOrder) {
  HandRun run(for_run_by_hand(script_config(R"(protocol = { guarantees = {} }
    function on_start(node, disk) node.disk = disk end
    function on_request(node, request)
      node.order = ""
      for name in pairs({ z = 1, a = 1, [2] = 1, m = 1, [-1] = 1 }) do node.order = node.order .. name end
      persist("kept", { request.value }) persist(3, true) persist("gone", 1) persist("gone", nil)
      explain("stores ", request.value)
    end)")));
  take_steps(run, {"write c0 n0 7"});
  EXPECT_EQ(run.story().back(), "c0 asks n0 to write 7 to k0. n0 stores 7.");
  EXPECT_EQ(run.cluster().host(Node{0}).protocol->facts(), (std::vector<Fact>{{"disk", "[]"}, {"order", "\"-12amz\""}}));
  take_steps(run, {"crash n0", "restart n0"});
  EXPECT_EQ(run.cluster().host(Node{0}).protocol->facts(), (std::vector<Fact>{{"disk", "{3: true, kept: [7]}"}}));
}

TEST(ProtocolScripts, GetEachWriteOnceAndAStickyClientAtOneNode) {
  RunConfig config = script_config(R"(protocol = { guarantees = {}, writes = "local" }
    function on_request(node, request)
      assert(request.client % node.count == node.id, "the client has moved")
      assert(request.op == "read" or not node[request.value], "the write has come again")
      node[request.value or 0] = true
      reply(request)
    end)");
  config.faults = run::faults_named("all").value_or(Faults());
  config.workload.final_reads = false;
  std::size_t unanswered = 0;
  for (config.seed = 1; config.seed <= 20; ++config.seed) {
    for (const Recorded& one : simulate(config).operations) unanswered += one.status == Completed::Status::unknown ? 1 : 0;
  }
  EXPECT_GT(unanswered, 20U);
}

TEST(ProtocolScripts, GetTheContextThatAnotherNodeGaveTheClient) {
  RunConfig config = script_config(R"(protocol = { guarantees = {}, writes = "local", reads = "any" }
    function on_request(node, request)
      assert((request.context[5] or 0) == request.id - 1, "the context is lost")
      reply(request, { context = { [5] = request.id } })
    end)");
  config.workload.final_reads = false;
  NodeSet nodes;
  for (const Recorded& one : simulate(config).operations) nodes = one.session == Session{0} ? nodes.with(one.node) : nodes;
  EXPECT_EQ(nodes.size(), 3U);
}

TEST(ProtocolScripts, HaveTheirInvariantCheckedByTheSimulatorAndTheSearch) {
  RunConfig config = script_config(R"(protocol = { guarantees = {} }
    function on_request(node, request) send(2, { type = "pass_on", request = request }) end
    function on_message(node, message) node.has_it = true reply(message.request) end
    function invariant(nodes) if nodes[2] and nodes[2].has_it then return "n2 has it" end end)");
  EXPECT_EQ(simulate(config).invariant, "n2 has it");
  config.workload.sessions = 1;
  const auto yes = [](const auto&) { return true; };
  const Exploration found = explore(for_run_by_hand(config), {.clients = accesses_of("W")}, yes, yes);
  EXPECT_EQ(found.end, Exploration::End::broken);
  ASSERT_EQ(found.steps.size(), 2U);
  EXPECT_EQ(text_of(found.steps[1]), "deliver pass_on n0 n2");
}

TEST(ProtocolScripts, AreExploredBeyondARedirectionOfAClientThatStays) {
  RunConfig config = script_config(R"(protocol = { guarantees = {}, writes = "local" }
    function on_request(node, request)
      if request.id == 2 then return redirect(request) end
      if request.op == "write" then node.value = request.value end
      reply(request, { value = node.value })
    end)");
  config.workload.sessions = 1;
  const auto finds_its_write = [](const RunResult& run) {
    const Recorded& last = run.operations.back();
    return run.operations.size() < 3 || last.status != Completed::Status::ok || last.value.has_value();
  };
  const Bounds bounds{.clients = accesses_of("WRR"), .crashes = 0};
  EXPECT_EQ(explore(for_run_by_hand(config), bounds, finds_its_write, [](const auto&) { return true; }).end, Exploration::End::violated);
}

/// Explores a script that stores values at n0. `more` defines the function is_stale(), after which a read finds nothing.
Exploration explored_register(const std::string& more) {
  RunConfig config = script_config("protocol = { guarantees = { 'linearizable' } }" + more + R"(
    function on_request(node, request)
      if node.id ~= 0 then return redirect(request, 0) end
      if request.op == "write" then node.value = request.value end
      reply(request, { value = not is_stale(node, request) and node.value or nil })
    end)");
  config.workload.sessions = 1;
  config = for_run_by_hand(config);
  const auto is_acceptable = [&](const RunResult& run) { return keeps_its_model(run, config); };
  return explore(config, {.clients = accesses_of("WR"), .crashes = 0}, is_acceptable, [](const auto&) { return true; });
}

TEST(ProtocolScripts, AreExploredWithALongTimerBesideAPeriodicOne) {
  const Exploration found = explored_register(R"(
    function on_start() set_timer("tick", 10) set_timer("expire", 25) end
    function on_timer(node, name) if name == "tick" then set_timer("tick", 10) else node.expired = true end end
    function is_stale(node) return node.expired end)");
  EXPECT_EQ(found.end, Exploration::End::violated);
  EXPECT_EQ(std::ranges::count(found.steps, "timer n0 2", [](const Step& step) { return text_of(step); }), 1);
}

TEST(ProtocolScripts, KeepAWholeFloatWhenTheyAreCopied) {
  const std::string script =
      "function on_start(node) node.half = 4 / 2 end function is_stale(node) return math.type(node.half) == 'float' end";
  EXPECT_EQ(explored_register(script).end, Exploration::End::violated);
}

TEST(ProtocolScripts, EndTheSearchIfEachMessageCausesAnother) {
  EXPECT_THROW(static_cast<void>(explored_register(R"(
    function on_message(_, message, from) send(from, { type = "ping", hops = message.hops + 1 }) end
    function is_stale() send(1, { type = "ping", hops = 0 }) end)")),
               UserObjectError);
}

TEST(ProtocolScripts, MoveAStickyClientToTheNodeThatTheyName) {
  HandRun run(
      for_run_by_hand(script_config("protocol = { guarantees = {}, reads = 'sticky' } function on_request(_, r) redirect(r, 2) end")));
  take_steps(run, {"read c0 n0"});
  EXPECT_TRUE(run.take(step_in("read c0 n1").value_or(Step())).starts_with("c0 stays at n2"));
}

TEST(StepsOnMessages, ListTheMessagesInFlightIfTheNameIsWrong) {
  HandRun run(for_run_by_hand(script_config(example_text("causal"))));
  take_steps(run, {"write c0 n1 7"});
  EXPECT_EQ(run.take(step_in("deliver copy n1 n0").value_or(Step())),
            "no \"copy\" message from n1 to n0 is in flight; messages in flight: replicate n1 n0, replicate n1 n2");
}

}  // namespace
}  // namespace clio::store::scripts
