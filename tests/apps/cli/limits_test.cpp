// Commands at their limits, without a clock. tests/benchmarks/limits.py measures time and memory.
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

#include "adapters/process_memory.hpp"
#include "src/analysis/judgement/out_of_memory.hpp"
#include "src/apps/cli/check/certificate_limits.hpp"
#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

TEST(DeepJson, IsRefusedByEveryCommandThatReadsIt) {
  const TemporaryFolder folder;
  const std::string deep = std::string(200'000, '[') + std::string(200'000, ']');
  const std::string object = R"({"clio_watch":)" + deep + R"(,"shard":)" + deep + R"(,"at":1,"event":"x","a":)" + deep + R"(,"b":1})";
  const std::string history = folder.write("h.jsonl", R"({"process":0,"op":"write","value":1,"call":0,"return":1})");
  const std::string recording = folder.write("h.rec", "{\"clio_recording\":1}\n");
  const std::string out = (folder.path() / "out").string();
  for (const std::string& file : {folder.write("array.json", deep + "\n"), folder.write("object.json", object + "\n")}) {
    const std::vector<std::vector<std::string>> commands{{"gate", file, "--out", out},
                                                         {"gate", "--self-test", "--base", file, "--out", out},
                                                         {"record", "--scenario", file, "-o", out + ".jsonl"},
                                                         {"check", "--merge", file},
                                                         {"check", "--columns", file, history},
                                                         {"check", "--report", out + ".html", "--trace", file, history},
                                                         {"watch", "--idle", "0", "--checkpoint", file, recording}};
    for (const std::vector<std::string>& command : commands) {
      const Said said = run_clio(command);
      EXPECT_EQ(said.status, 2) << testing::PrintToString(command) << said.text.substr(0, 300);
    }
    EXPECT_NE(run_clio({"gate", file, "--out", out}).text.find("line 1: nested deeper than 128 levels"), std::string::npos);
  }
}

TEST(Program, PutsEveryBudgetUnderTheCeilingOfTheProcess) {
  ASSERT_EQ(run_clio({"models"}).status, 0);
  Budget budget({});
  budget.hold(process_memory().ceiling);
  EXPECT_TRUE(budget.out_of_memory());
}

TEST(Program, CountsAHistoryThatDoesNotFitIntoMemoryAsUndecided) {
  EXPECT_EQ(exit_status_of(Judgement{.error = out_of_memory()}), ExitStatus::undecided);
}

TEST(LimitsOfACertificate, LeaveItWhatTheVerdictHasNotUsed) {
  using std::chrono::seconds;
  EXPECT_EQ(limits_of_certificate({}, seconds(100)).time, std::nullopt);
  EXPECT_EQ(limits_of_certificate({.time = seconds(8)}, seconds(1)).time, seconds(8));
  EXPECT_EQ(limits_of_certificate({.time = seconds(8)}, seconds(7)).time, seconds(5));
  EXPECT_EQ(limits_of_certificate({.time = seconds(8)}, seconds(12)).time, seconds(2));
}

TEST(LimitsOfACertificate, LetTheProcessGrowByTheMemoryLimit) {
  constexpr std::size_t kBytes = std::size_t{16} << 20;
  const MemoryUse use = limits_of_certificate({.memory_bytes = kBytes}, {}).gauge();
  EXPECT_NEAR(static_cast<double>(use.ceiling - use.used), kBytes, kBytes / 4.0);
}

}  // namespace
}  // namespace clio::test
