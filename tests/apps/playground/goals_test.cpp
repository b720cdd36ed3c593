// Each goal of the exercises, met and nearly met.

#include <gtest/gtest.h>

#include <set>

#include "tests/apps/playground/asking.hpp"

namespace clio::test {
namespace {

using Goals = std::set<std::string>;

Goals goals_of(const PageRun& run) {
  const nlohmann::json answer = run.end();
  EXPECT_EQ(answer.value("problem", nlohmann::json()), nullptr);
  return answer.value("reached", Goals());
}

PageRun consensus(const char* approach) { return {{{"protocol", "paxos"}, {"approach", approach}}}; }

/// n0 has acknowledged a write, and its messages to the backups are in flight.
PageRun early_write() { return {{{"protocol", "async-primary-backup"}, {"reads", "any"}}, {"write c0 n0 7"}}; }

TEST(ExerciseGoals, AFailoverLosesAWriteOnceThePrimaryShowsIt) {
  PageRun run = early_write().take({"drop replicate n0 n1", "drop replicate n0 n2", "crash n0"}).let_run();
  EXPECT_EQ(goals_of(run), Goals());
  EXPECT_EQ(goals_of(run.take({"read c1 n2"})), Goals());
  EXPECT_EQ(goals_of(run.take({"read c1 n1"})), Goals({"lost-write"}));
  EXPECT_EQ(goals_of(run.take({"write c1 n1 8"})), Goals({"lost-write"}));
}

TEST(ExerciseGoals, AStaleReadAtABackupLosesNoWrite) { EXPECT_EQ(goals_of(early_write().take({"read c1 n1"})), Goals()); }

TEST(ExerciseGoals, AWriteThatReachedTheBackupsIsNotLost) {
  EXPECT_EQ(goals_of(early_write().take({"crash n0"}).let_run().take({"read c1 n1", "read c1 n2"})), Goals());
}

TEST(ExerciseGoals, AnOverwrittenWriteIsNotLost) {
  PageRun run = early_write().take({"drop replicate n0 n1", "drop replicate n0 n2", "crash n0"}).let_run();
  EXPECT_EQ(goals_of(run.take({"write c1 n1 8", "read c2 n1"})), Goals());
}

TEST(ExerciseGoals, AWriteWithoutAnAnswerIsNotLost) {
  PageRun run{{{"protocol", "primary-backup"}}, {"write c0 n0 7", "drop replicate n0 n1", "drop replicate n0 n2", "crash n0"}};
  EXPECT_EQ(goals_of(run.let_run().take({"read c1 n1"})), Goals());
  EXPECT_EQ(run.end()["clients"][1]["last"], "read nothing");
}

TEST(ExerciseGoals, AcceptingEveryValueDecidesTwo) {
  PageRun run = consensus("accept-every").take({"propose c0 n0 1", "deliver offer n0 n1", "deliver holds n1 n0"});
  EXPECT_EQ(goals_of(run), Goals({"decided"}));
  EXPECT_EQ(goals_of(run.take({"propose c1 n2 2", "deliver offer n2 n1"})), Goals({"decided", "two-proposals"}));
  EXPECT_EQ(goals_of(run.take({"deliver holds n1 n2"})), Goals({"both-answered", "decided", "two-proposals", "two-values"}));
  EXPECT_TRUE(run.end().contains("broken"));
}

TEST(ExerciseGoals, OneNodeCanTellOfTwoValues) {
  PageRun run = consensus("accept-every").take({"propose c0 n0 1"}).let_run().take({"propose c1 n0 2"}).let_run();
  EXPECT_TRUE(goals_of(run).contains("two-values"));
}

TEST(ExerciseGoals, EqualValuesAreNoRivals) {
  EXPECT_EQ(goals_of(consensus("accept-every").take({"propose c0 n0 1"}).let_run().take({"propose c1 n2 1"}).let_run()),
            Goals({"decided"}));
}

TEST(ExerciseGoals, ASplitVoteIsStuck) {
  PageRun run = consensus("accept-first").take({"propose c0 n0 1", "propose c1 n1 2", "propose c2 n2 3"});
  while (!run.end()["messages"].empty()) run.take({run.end()["next"].get<std::string>()});
  EXPECT_EQ(goals_of(run), Goals({"stuck", "two-proposals"}));
  EXPECT_TRUE(run.end().contains("stuck"));
}

TEST(ExerciseGoals, ASingleAcceptorIsStuckWhileItIsDown) {
  PageRun run = consensus("single-acceptor").take({"crash n0", "propose c0 n1 1"});
  EXPECT_EQ(goals_of(run), Goals({"stuck"}));
  EXPECT_EQ(goals_of(run.take({"restart n0"})), Goals());
}

TEST(ExerciseGoals, TwoProposersDuelUpToRoundFour) {
  PageRun run{{{"protocol", "paxos"}, {"back-off", "no"}}, {"propose c0 n0 1", "propose c1 n1 2"}};
  EXPECT_EQ(goals_of(run), Goals({"two-proposals"}));
  for (int i = 0; i < 100 && !goals_of(run).contains("duel"); ++i) {
    const nlohmann::json message = run.end().at("messages").at(0);
    run.take({message["steps"][message["name"] == "accept" && message["to"] == 2 ? "drop" : "deliver"].get<std::string>()});
  }
  EXPECT_TRUE(goals_of(run).contains("duel"));
  EXPECT_FALSE(goals_of(run).contains("decided"));
}

TEST(ExerciseGoals, AProposerThatOnlyOutbidsItselfHasNoDuel) {
  PageRun run = consensus("paxos");
  for (int round = 0; round < 5; ++round) run.take({"propose c0 n0 1", "crash n0", "restart n0"});
  EXPECT_EQ(goals_of(run), Goals());
}

TEST(ExerciseGoals, PaxosAdoptsAnAcceptedValueAndDecidesOnlyThat) {
  PageRun run = consensus("paxos").take({"propose c0 n0 1", "deliver prepare n0 n1", "deliver promised n1 n0", "deliver accept n0 n1"});
  EXPECT_EQ(goals_of(run.take({"propose c1 n2 2", "deliver prepare n2 n1"})), Goals({"two-proposals"}));
  EXPECT_EQ(goals_of(run.take({"deliver promised n1 n2"})), Goals({"adopted", "two-proposals"}));
  EXPECT_EQ(goals_of(run.let_run()), Goals({"adopted", "both-answered", "decided", "two-proposals"}));
}

}  // namespace
}  // namespace clio::test
