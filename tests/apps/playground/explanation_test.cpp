// Steps say why: the key moments of each protocol, and that the sentences of random runs are true.

#include <gtest/gtest.h>

#include <map>
#include <random>
#include <set>

#include "src/store/hand/hand_run.hpp"
#include "src/store/protocols/paxos.hpp"
#include "src/testing/record/scenario_file.hpp"
#include "tests/apps/playground/asking.hpp"

namespace clio::test {
namespace {

using nlohmann::json;

bool says(const std::string& sentences, const std::string& part) { return sentences.contains(part); }

/// Takes more steps, and expects that the last of them says this.
void expect_told(PageRun& run, const std::vector<std::string>& steps, const std::string& part) {
  const json answer = run.take(steps).end();
  ASSERT_FALSE(answer.contains("problem")) << answer["problem"];
  EXPECT_PRED2(says, answer["story"].back().get<std::string>(), part);
}

TEST(Explanation, PaxosSaysWhenAValueIsChosenAndWhyItIsAdopted) {
  PageRun run{{{"protocol", "paxos"}}};
  expect_told(run, {"propose c0 n0 1", "deliver prepare n0 n1", "deliver promised n1 n0"}, "So n0 is free to propose its own value 1.");
  expect_told(run, {"deliver accept n0 n1"}, "Now a majority (n0, n1) has accepted 1 with ProposalSN 1.0, so 1 is chosen.");
  expect_told(run, {"propose c1 n2 2", "deliver prepare n2 n1", "deliver promised n1 n2"}, "n2 must adopt 1 instead of its own 2.");
  expect_told(run, {"deliver prepare n0 n2"}, "n2 rejects the proposal, because it has promised the higher ProposalSN 1.2.");
  expect_told(run, {"deliver prepare n2 n0", "deliver promised n0 n2"}, "n2 ignores the message, because it already has enough promises.");
  expect_told(run, {"deliver accept n2 n1"}, "so 1 stays chosen.");
  expect_told(run, {"deliver accepted n1 n2"}, "n2 decides 1. c1 is told that 1 is decided.");
}

TEST(Explanation, ABrokenPaxosIsNotToldAsACorrectOne) {
  const std::vector<std::string> first{"propose c0 n0 1", "deliver prepare n0 n1", "deliver promised n1 n0", "deliver accept n0 n1"};
  PageRun ignores{{{"protocol", "paxos"}, {"mutant", "adopted-value-ignored"}}, first};
  expect_told(ignores, {"propose c1 n2 2", "deliver prepare n2 n1", "deliver promised n1 n2"}, "Because of a bug, n2 is free to");
  expect_told(ignores, {"deliver accept n2 n1"}, "so 2 is chosen as well as 1.");
  PageRun few{{{"protocol", "paxos"}, {"mutant", "quorum-of-f"}}};
  expect_told(few, {"propose c0 n0 1"}, "n0 has promises from only a minority (n0).");
  EXPECT_FALSE(says(few.end()["story"].back(), "is chosen"));
}

TEST(Explanation, TheBadApproachesSayWhatGoesWrong) {
  PageRun first{{{"protocol", "paxos"}, {"approach", "accept-first"}}, {"propose c0 n0 1", "propose c1 n1 2", "propose c2 n2 3"}};
  expect_told(first, {"deliver offer n0 n1"}, "n1 rejects this proposal: it keeps the first value that it accepted, 2.");
  expect_told(first, {"deliver offer n0 n2", "deliver holds n1 n0", "deliver holds n2 n0"}, "the votes are split");
  PageRun every{{{"protocol", "paxos"}, {"approach", "accept-every"}}, {"propose c0 n0 1", "deliver offer n0 n1", "propose c1 n2 2"}};
  expect_told(every, {"deliver offer n2 n1"}, "so 2 replaces 1. Now a majority (n1, n2) has accepted 2, so 2 is chosen as well as 1.");
}

TEST(Explanation, APrimarySaysWhomItWaitsFor) {
  PageRun waits{{{"protocol", "primary-backup"}}};
  expect_told(waits, {"write c0 n1 7"}, "n1 is a backup, so it rejects the request, which only the primary may handle.");
  expect_told(waits, {"write c0 n0 7", "deliver replicate n0 n1", "deliver held n1 n0"}, "it has no confirmation from n2.");
  expect_told(waits, {"deliver replicate n0 n2", "deliver held n2 n0"}, "Every backup has confirmed log entry 1, so n0 commits it.");
  PageRun hurries{{{"protocol", "async-primary-backup"}}};
  expect_told(hurries, {"write c0 n0 7"}, "n0 commits log entry 1 without waiting for n1, n2.");
  expect_told(hurries, {"crash n0", "wait"}, "The failure detector considers n0 dead");
  expect_told(hurries, {"deliver replicate n0 n2"}, "n2 is in view 2, so it ignores this message from view 1.");
}

TEST(Explanation, AQuorumReadSaysThatItWritesBack) {
  PageRun run{{{"protocol", "quorum"}}, {"write c0 n0 7", "deliver query n0 n1", "deliver found n1 n0", "read c1 n2"}};
  expect_told(run, {"deliver query n2 n0", "deliver found n0 n2"}, "The value with the newest timestamp is 7.");
  expect_told(run, {"deliver query n0 n2", "deliver found n2 n0"},
              "n0 ignores the message, because it has already heard from a read quorum.");
  PageRun five{{{"protocol", "quorum"}, {"nodes", 5}, {"read-quorum", 2}, {"write-quorum", 4}}};
  five.take({"write c0 n0 7", "deliver query n0 n1", "deliver found n1 n0", "read c1 n2", "deliver query n2 n0"});
  expect_told(five, {"deliver found n0 n2"}, "Before it responds, it must write this value back to 4 replicas.");
}

TEST(Explanation, ACausalReplicaSaysWhatItWaitsForAndWhichWriteWins) {
  PageRun run{{{"protocol", "causal"}, {"reads", "any"}}, {"write c0 n0 1", "write c1 n1 2"}};
  expect_told(run, {"deliver writes n0 n1"}, "n1 keeps 2 in k0, because that value has a higher timestamp.");
  expect_told(run, {"write c1 n1 3 k1", "read c1 n2 k1"},
              "n2 delays the request until it has applied the 1st write of n0 and the 2nd write of n1,");
  expect_told(run, {"deliver writes n1 n2", "deliver writes n1 n2"}, "n2 delays k1 = 3 until it has applied the 1st write of n0.");
  expect_told(run, {"deliver writes n0 n2"}, "n2 stores 3 in k1. c1 reads 3.");
}

/// A random step. Most are deliveries, so that operations get far.
store::Step random_step(const store::HandRun& run, std::mt19937& random) {
  if (!run.in_flight().empty() && random() % 4 != 0) return run.step_on(random() % run.in_flight().size(), store::Step::What::deliver);
  const std::vector<store::Step> possible = run.possible();
  return possible[random() % possible.size()];
}

TEST(Explanation, EveryDeliveryIsExplainedAndAnIgnoredMessageChangesNothing) {
  for (const char* settings :
       {R"({"protocol": "paxos"})", R"({"protocol": "paxos", "nodes": 5, "back-off": "no"})", R"({"protocol": "quorum", "nodes": 5})",
        R"({"protocol": "paxos", "approach": "accept-first"})", R"({"protocol": "paxos", "approach": "single-acceptor"})",
        R"({"protocol": "primary-backup"})", R"({"protocol": "async-primary-backup", "reads": "any"})"}) {
    const store::RunConfig config = read_scenario(PageRun{json::parse(settings)}.scenario().dump()).value().config;
    std::size_t ignored = 0;
    for (unsigned seed = 1; seed <= 40; ++seed) {
      std::mt19937 random(seed);
      store::HandRun run(config);
      for (int i = 0; i < 80; ++i) {
        const store::Step step = random_step(run, random);
        const bool arrives = step.what == store::Step::What::deliver && run.cluster().runs(step.to);
        const std::string before = run.cluster().fingerprint();
        const std::size_t in_flight = run.in_flight().size();
        ASSERT_EQ(run.take(step), "");
        const std::string& told = run.story().back();
        ASSERT_FALSE(says(told, "from none")) << told;
        if (!arrives) continue;
        ASSERT_PRED2(says, told, ". ");
        if (!says(told, " ignores ")) continue;
        ++ignored;
        ASSERT_TRUE(before == run.cluster().fingerprint() && run.in_flight().size() == in_flight - 1) << told;
      }
    }
    EXPECT_GT(ignored, 0U) << settings;
  }
}

TEST(Explanation, AValueIsCalledChosenExactlyWhenTheFirstMajorityHasAcceptedIt) {
  const store::RunConfig config = read_scenario(PageRun{{{"protocol", "paxos"}}}.scenario().dump()).value().config;
  std::size_t chosen_runs = 0;
  for (unsigned seed = 1; seed <= 200; ++seed) {
    std::mt19937 random(seed);
    store::HandRun run(config);
    std::map<store::Ballot, std::set<store::Node>> accepted_by;
    store::Value chosen;
    for (int i = 0; i < 60; ++i) {
      ASSERT_EQ(run.take(random_step(run, random)), "");
      const bool was_chosen = chosen.has_value();
      for (const store::Node node : store::NodeSet::first(3)) {
        if (!run.cluster().runs(node)) continue;
        for (const auto& [key, acceptor] : dynamic_cast<const store::paxos::Replica&>(*run.cluster().host(node).protocol).acceptors()) {
          if (acceptor.accepted.round != 0) accepted_by[acceptor.accepted].insert(node);
          if (accepted_by[acceptor.accepted].size() >= 2) chosen = acceptor.choice.value;
        }
      }
      const std::string& told = run.story().back();
      ASSERT_EQ(says(told, ", so " + std::to_string(chosen.value_or(0)) + " is chosen."), chosen && !was_chosen) << told;
      ASSERT_FALSE(!chosen && says(told, "Now a majority")) << told;
    }
    chosen_runs += chosen ? 1 : 0;
  }
  EXPECT_GT(chosen_runs, 50U);
}

}  // namespace
}  // namespace clio::test
