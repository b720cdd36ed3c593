// What stands between the search and its answer: unknown verdicts, limits, and the replay. The words are in transcripts/explore.txt.

#include <gtest/gtest.h>

#include <stdexcept>

#include "checker/models/catalogue.hpp"
#include "src/apps/cli/explore/explored.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/store/script/script.hpp"
#include "src/support/text/joined.hpp"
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

/// Explores a script that keeps all data at n0, and whose on_request() ends with `body`.
Explored explore_script(const std::string& body, std::vector<std::vector<store::Access>> clients, const std::string& fields = "") {
  const std::string text = "protocol = { guarantees = {}, cas = true, " + fields + R"( }
    function on_start(node, disk) node.data = disk end
    function on_message(node, message) node.data[message.key] = message.value end
    function on_request(node, request)
      local key, value = request.key, request.value
      )" + body + "\nend";
  ExploreRequest request{.config = for_run_by_hand(default_config(*store::script_protocol("p.lua", text).value())),
                         .bounds = {.clients = std::move(clients), .crashes = fields.empty() ? 1U : 0U},
                         .models = {fields.empty() ? &kLinearizable : &kCausalConvergent}};
  request.config.workload.sessions = request.bounds.clients.size();
  return explore_schedules(request, {});
}

std::string steps_of(const Explored& explored) {
  return joined(explored.search.steps, "; ", [](const store::Step& step) { return store::text_of(step); });
}

const std::string kAtFirstNode = R"(if node.id ~= 0 then return redirect(request, 0) end
  if request.op == "read" then return reply(request, { value = node.data[key] }) end )";
constexpr store::Access kRead0{store::Operation::read, 0}, kRead1{store::Operation::read, 1}, kWrite0{store::Operation::write, 0},
    kWrite1{store::Operation::write, 1}, kCas0{store::Operation::cas, 0};

TEST(ExploredSchedules, CrashANodeBetweenTheEffectsOfAHandler) {
  const auto explore = [](const std::string& effects) {
    return explore_script(kAtFirstNode + "node.data[key] = value " + effects, {{kWrite0, kRead0}});
  };
  EXPECT_EQ(explore("persist(key, value) reply(request)").answer(), Answer::satisfied);
  EXPECT_EQ(steps_of(explore("reply(request) persist(key, value)")), "write c0 n0 1 crash n0 1; restart n0; read c0 n0");
  EXPECT_EQ(steps_of(explore("persist(key, 99) persist(key, value) reply(request)")), "write c0 n0 1 crash n0 2; restart n0; read c0 n0");
}

TEST(ExploredSchedules, SendACompareAndSetWithEachExpectedValue) {
  const auto explore = [](const std::string& differs) {
    return explore_script(kAtFirstNode + "if " + differs + R"( then return reply(request, { success = false, value = node.data[key] }) end
      node.data[key] = value persist(key, value) reply(request))",
                          {{kCas0, kRead0}, {kCas0}});
  };
  EXPECT_EQ(explore("node.data[key] ~= request.expected").answer(), Answer::satisfied);
  EXPECT_EQ(steps_of(explore("false")), "cas c0 n0 2 1");
  EXPECT_EQ(steps_of(explore("request.expected and node.data[key] ~= request.expected")), "cas c0 n0 null 1; cas c1 n0 null 2");
}

TEST(ExploredSchedules, RepeatARedirectedRequest) {
  const Explored explored = explore_script(R"(if request.op == "read" then return reply(request, { value = node.data[key] }) end
    if node.id ~= key then return redirect(request, key) end
    node.data[key] = value reply(request) broadcast({ type = "copy", key = key, value = value }))",
                                           {{kWrite0, kWrite1}, {kRead1, kRead0}}, "writes = 'local'");
  EXPECT_EQ(explored.answer(), Answer::violated);
  EXPECT_NE(steps_of(explored).find("write c0 n0 2 k1; write c0 n1 2 k1"), std::string::npos) << steps_of(explored);
}

TEST(ExploredSchedules, AreUnknownIfOneOperationNeverSucceeds) {
  const Explored explored = explore_script(
      kAtFirstNode + "if key == 1 then return redirect(request) end node.data[key] = value persist(key, value) reply(request)",
      {{kRead0}, {kWrite0, kWrite1}});
  EXPECT_EQ(explored.answer(), Answer::unknown);
  EXPECT_TRUE(explored.reason.starts_with("operation 2 of c1 succeeds in no schedule")) << explored.reason;
}

TEST(ExploredSchedules, HaveStepsThatAreReadAsTheyAreWritten) {
  for (const char* text :
       {"cas c1 n0 null 7 k1", "cas c0 n2 6 7 crash n2 1", "wait crash n1 2", "deliver crash n0 n1 2", "deliver crash n0 n1 crash n1 3"})
    EXPECT_EQ(store::text_of(store::step_in(text).value()), text);
  for (const char* text : {"cas c0 n0 7", "crash n0 1", "wait crash n0 0", "wait crash n0"}) EXPECT_FALSE(store::step_in(text)) << text;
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
