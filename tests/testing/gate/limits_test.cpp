// A run that reaches a limit names it, is judged as far as it came, and leaves the other seeds alone.
#include "src/testing/subjects/shell_run.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

using namespace std::chrono_literals;

TEST(CpuLimit, IgnoresABusyMachineButNotARunThatIsStuck) {
  run::CpuLimit busy(120s);
  for (auto real = 120s; real < 2400s; real += 10s) ASSERT_EQ(busy.look(real, real / 20), std::nullopt) << real.count();
  EXPECT_EQ(busy.look(2400s, 120s), "it did not finish within 120 s of CPU time");

  run::CpuLimit stuck(120s);
  EXPECT_EQ(stuck.look(120s, 60s), std::nullopt);
  EXPECT_EQ(stuck.look(239s, 61s), std::nullopt);
  EXPECT_TRUE(stuck.look(240s, 61s).value().starts_with("it was stuck for 120 s"));
}

class RunAtALimit : public GateOfServers {
 protected:
  /// The store serves, while a shell beside it begins to spin after so many seconds.
  void spin_after(int seconds, const std::string& flaws = "") {
    set_flaws(flaws + " & sleep " + std::to_string(seconds) + "; i=0; while :; do i=$((i + 1)); done");
    config_.update({{"seeds", {{"count", 2}}}, {"stop", "first"}, {"run_twice", 1}});
  }
  int gate_with(const std::string& variables) {
    root_.write("a project/gate.json", config_.dump());
    return shell(variables + " \"$clio\" gate gate.json");
  }
  void expect_cut_short(int status, const std::string& limit) {
    ASSERT_EQ(status, 3) << said();
    EXPECT_EQ(result().cases.at(0).grades, (std::map<Grade, std::uint64_t>{{Grade::cut_short, 2}})) << said();
    EXPECT_NE(failure().what.find(limit), std::string::npos) << said();
  }
};

TEST_F(RunAtALimit, NamesItAndLetsOtherSeedsRun) {
  spin_after(0);
  expect_cut_short(gate_with("CLIO_SPIN_LIMIT=100ms"), "CLIO_SPIN_LIMIT");

  spin_after(2);
  subject()["keeps"] = {"linearizable", "eventual"};
  expect_cut_short(gate_with("CLIO_SPIN_LIMIT=100ms"), "CLIO_SPIN_LIMIT");
  EXPECT_GT(result().cases.at(0).answered, 0U);
  EXPECT_EQ(gate("--recheck clio-gate/latest"), 3) << said();

  set_flaws("& sleep 2; while :; do echo again; done");
  expect_cut_short(gate_with("CLIO_MESSAGE_LIMIT=2000"), "CLIO_MESSAGE_LIMIT");

  spin_after(2);
  config_["limits"]["run"] = 1;
  for (const int seeds_per_start : {1, 2}) {
    subject()["seeds_per_start"] = seeds_per_start;
    expect_cut_short(gate(), "1.00 s of CPU time (limits.run)");
    EXPECT_GT(result().cases.at(0).answered, 0U);
  }
}

TEST_F(RunAtALimit, StillShowsAViolationBeforeIt) {
  spin_after(3, "ignores");
  config_["limits"]["run"] = 1;
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::violated);
  EXPECT_EQ(failure().difference, "");
  EXPECT_NE(said().find("cut short"), std::string::npos) << said();
  EXPECT_EQ(shell(failure().command), 1) << said();
}

TEST_F(RunAtALimit, OfMaelstromsNodesIsJudgedToo) {
  root_.write("a project/node", "#!/bin/sh\n(sleep 3; i=0; while :; do i=$((i + 1)); done) &\nexec /usr/bin/python3 -S " +
                                    shell_quoted(clio::test::source_dir() + "/tests/testing/gate/broken_node.py") + " none");
  ASSERT_EQ(shell("chmod +x node"), 0);
  config_ = {{"clio_gate", 1}, {"seeds", {{"count", 2}}}, {"limits", {{"run", 1}}}};
  subject() = {{"name", "n"}, {"maelstrom", "-w lin-kv --bin ./node --node-count 1 --concurrency 2 --rate 20 --time-limit 10"}};
  expect_cut_short(gate(), "CPU time (limits.run)");
  expect_cut_short(gate_with("CLIO_SPIN_LIMIT=100ms"), "CLIO_SPIN_LIMIT");
  subject()["maelstrom"] = "-w unique-ids --bin ./node --node-count 2 --rate 20 --time-limit 10";
  EXPECT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::invalid);
}

}  // namespace
}  // namespace clio::gate
