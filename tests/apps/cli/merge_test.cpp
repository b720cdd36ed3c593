// clio check --merge joins only shards of one file that was read in one way.

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

class MergeOfShards : public testing::Test {
 protected:
  /// What the shard prints of a history in which `value` is read after 1 was written.
  std::string shard(const std::string& share, char value, std::vector<std::string> options = {}) const {
    const std::string history = std::string("process,op,key,value,call,return\n0,write,k,1,1,2\n1,read,k,") + value + ",3,4\n";
    options.insert(options.begin(), {"check", "-m", "linearizable", "--shard", share, folder_.write("run.csv", history)});
    return test::run_clio(options).text;
  }
  test::Said merged(const std::string& first, const std::string& second) const {
    return test::run_clio({"check", "--merge", "--json", folder_.write("1.json", first), folder_.write("2.json", second)});
  }

  test::TemporaryFolder folder_;
};

TEST_F(MergeOfShards, RefusesAnotherFileOfTheSameNameAndSize) {
  EXPECT_EQ(merged(shard("1/2", '1'), shard("2/2", '1')).status, 0);
  const test::Said said = merged(shard("1/2", '1'), shard("2/2", '2'));
  EXPECT_EQ(said.status, 2);
  EXPECT_NE(said.text.find("but different content"), std::string::npos) << said.text;
}

TEST_F(MergeOfShards, RefusesOtherOptions) {
  for (const std::vector<std::string>& options :
       {std::vector<std::string>{"--initial", "0"}, {"--read-nil", "initial"}, {"--fail-cas", "none"}, {"--columns", "key=key"}}) {
    const test::Said said = merged(shard("1/2", '1'), shard("2/2", '1', options));
    EXPECT_EQ(said.status, 2);
    EXPECT_NE(said.text.find("different options"), std::string::npos) << said.text;
  }
  EXPECT_EQ(merged(shard("1/2", '1'), shard("2/2", '1', {"--timeout", "9"})).status, 0);
}

TEST_F(MergeOfShards, SaysThatShardsWithoutDigestsWereNotCompared) {
  std::string older = shard("2/2", '1');
  const std::size_t digests = older.find("\"content_digest\"");
  older.erase(digests, older.find("\"operations\"") - digests);
  const test::Said said = merged(shard("1/2", '1'), older);
  EXPECT_EQ(said.status, 0);
  EXPECT_NE(said.text.find("cannot confirm that shard 2/2 used the same input"), std::string::npos) << said.text;
}

}  // namespace
}  // namespace clio
