// The example store of docs/own-server.md passes its gate, and each of its three bugs is caught. .ci/nightly runs more seeds.

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>
#include <string>

#include "base/text/shell_word.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

class ExampleStore : public testing::Test {
 protected:
  void SetUp() override {
    if (const std::string& why = why_no_simulator(); !why.empty()) GTEST_SKIP() << why;
  }

  nlohmann::json configuration(const std::string& name) const { return nlohmann::json::parse(std::ifstream(example_ + name)); }

  /// Expects exit status 0. Shrinking is cut short, because it would take most of the time.
  void expect_green(nlohmann::json config) const {
    config["limits"]["shrink"] = 1;
    const std::string command = "cd " + shell_quoted(example_) + " && PATH=/usr/bin:$PATH " + shell_quoted(clio_program()) + " gate " +
                                shell_quoted(folder_.write("gate.json", config.dump())) + " --out " + shell_quoted(folder_ / "out");
    const int status = std::system(command.c_str());
    EXPECT_TRUE(WIFEXITED(status) && WEXITSTATUS(status) == 0) << "the gate's report is above";
  }

 private:
  std::string example_ = source_dir() + "/docs/examples/store/";
  TemporaryFolder folder_;
};

TEST_F(ExampleStore, IsLinearizableUnderTheFaultsThatCatchItsBugs) {
  nlohmann::json config = configuration("gate.json");
  EXPECT_EQ(config["faults"], configuration("bugs.json")["faults"]);
  config["seeds"]["count"] = 3;
  expect_green(config);
}

// Another build of Python makes other runs of the same seeds. So each bug gets only the faults that show it soonest.
TEST_F(ExampleStore, EachBugIsCaught) {
  nlohmann::json config = configuration("bugs.json");
  config["workloads"] = {{"mixed", {{"ops", 250}, {"clients", 3}, {"read-ratio", 0.7}, {"think", "100ms"}, {"settle", "3s"}}}};
  config["faults"] = {
      {"0", "crash,down_max=3,crash_every=1000000"}, {"1", "crash,disk,down_max=3,crash_every=700000"}, {"2", "clock,clock_every=700000"}};
  ASSERT_EQ(config["subjects"].size(), 3U);
  for (std::size_t bug = 0; bug < 3; ++bug)
    config["subjects"][bug].update({{"faults", nlohmann::json::array({std::to_string(bug)})}, {"seeds_per_start", 8}});
  expect_green(config);
}

}  // namespace
}  // namespace clio::test
