// Where two runs of one seed first differ.
#include "src/testing/search/second_run.hpp"

#include <gtest/gtest.h>

#include "tests/support/temporary_folder.hpp"

namespace clio::run {
namespace {

class TwoRuns : public testing::Test {
 protected:
  TwoRuns() { write("history.jsonl", "{}\n", "{}\n"); }
  void write(const std::string& name, const std::string& first, const std::string& second) const {
    folder_.write(name, first);
    folder_.write("again/" + name, second);
  }
  [[nodiscard]] std::string difference() const { return first_difference(folder_.path(), folder_.path() / "again", {}); }

  clio::test::TemporaryFolder folder_;
};

TEST_F(TwoRuns, AreTheSameIfOnlyTheSecondHasATrace) {
  write("logs/n0-server.log", "a\nb", "a\nb");
  folder_.write("again/trace.jsonl", "{}\n");
  EXPECT_EQ(difference(), "");
}

TEST_F(TwoRuns, DifferFirstWhereTheVirtualTimeIsLeast) {
  write("history.jsonl", "{}\n{\"call\":1000,\"return\":9000}\n", "{}\n{\"call\":1000,\"return\":9001}\n");
  write("trace.jsonl", "{\"at\":1}\n{\"at\":2500}\n", "{\"at\":1}\n{\"at\":2600}\n");
  EXPECT_EQ(difference(),
            "Two runs of this seed first differ in line 2 of trace.jsonl, at 2.50 ms of virtual time. The first run has `{\"at\":2500}`, "
            "the second run has `{\"at\":2600}`. The second run is kept in again/.");
}

TEST_F(TwoRuns, TakeTheTimeOfALogLineFromTheTrace) {
  write("logs/n1-server.log", "tick\ntock\n", "tick\ntick\n");
  folder_.write("again/trace.jsonl", R"({"at":1000,"event":"logged","node":1,"text":"tick"}
{"at":2000,"event":"logged","node":0,"text":"tick"}
{"at":3000,"event":"logged","node":1,"text":"tick"}
)");
  EXPECT_NE(difference().find("line 2 of logs/n1-server.log, at 3.00 ms of virtual time. The first run has `tock`"), std::string::npos)
      << difference();
}

TEST_F(TwoRuns, DifferIfOneHasMore) {
  folder_.write("again/logs/n0-server.log", std::string(300, 'x') + "\n");
  EXPECT_NE(difference().find("The first run has nothing, the second run has `" + std::string(100, 'x') + "...`"), std::string::npos);
}

TEST_F(TwoRuns, DifferIfTheSecondCouldNotBeMade) {
  std::filesystem::remove(folder_.path() / "again/history.jsonl");
  folder_.write("again/output.txt", "clio: no such server\n");
  EXPECT_EQ(difference(), "The second run left no history (clio: no such server).");
}

}  // namespace
}  // namespace clio::run
