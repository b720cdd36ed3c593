// A gate in shards: together they are what one machine finds, and what does not fit together is named.
#include "src/testing/gate/results/shard.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "src/testing/gate/gate.hpp"
#include "src/testing/gate/results/evidence.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

/// Promises that are kept, one that is broken, a canary that is caught in an early seed at one model and later at the other, and commands.
const std::string kRunInShares = R"({
  "clio_gate": 1, "seeds": {"from": 3, "count": 22}, "run_twice": 0.3, "keep": {"failing": 2, "sampled": 1},
  "workloads": {"w": {"ops": 30, "clients": 3, "keys": 2}}, "faults": {"all": "all"},
  "subjects": [
    {"name": "kept", "protocol": "primary-backup", "keeps": ["linearizable"]},
    {"name": "broken", "protocol": "async-primary-backup", "settings": {"reads": "any"}, "keeps": ["linearizable"]},
    {"name": "bug", "protocol": "async-primary-backup", "settings": {"reads": "any"}, "canary": true, "keeps": [], "caught": ["linearizable", "sequential"]},
    {"name": "command", "command": "echo \"P1: W(x)$(({seed}%5)) R(x)1\" > {out}", "format": "lecture", "keeps": ["sequential"]}
  ]})";

/// All that a result says but times and where it stands; with the files that are kept.
std::string told(GateResult result) {
  std::string files;
  for (const auto& entry : fs::recursive_directory_iterator(result.folder)) {
    if (entry.path().filename() == "history.jsonl") files += entry.path().lexically_relative(result.folder).string() + "\n";
  }
  result.folder.clear(), result.elapsed_ms = 0;
  for (CaseResult& one : result.cases) {
    for (Failure& failure : one.failures) failure.command.clear(), failure.shrinking.clear();
  }
  return result_json(result) + std::to_string(std::count(files.begin(), files.end(), '\n')) + " files";
}

class Shards : public testing::Test {
 protected:
  GateOptions into(const std::string& folder) const {
    return {.folder = folder_.path() / folder, .program = "clio", .jobs = 2, .stop = nullptr, .base = nullptr, .watch = {}};
  }
  std::string run(const Shard& shard, const std::string& folder, const std::string& configuration = kRunInShares) const {
    return run_shard(*read_config(configuration), configuration, "gate.json", into(folder), shard).folder.string();
  }
  std::string why_not(const std::vector<std::string>& folders) const {
    const Result<GateResult, std::string> merged = merge_shards(folders, into("merged"));
    return merged ? "" : merged.error();
  }
  clio::test::TemporaryFolder folder_;
};

TEST_F(Shards, TogetherAreWhatOneMachineFinds) {
  const GateResult whole = run_gate(*read_config(kRunInShares), kRunInShares, "gate.json", into("whole"));
  ASSERT_GT(whole.cases[1].violated.at("linearizable"), 2u);
  ASSERT_FALSE(whole.cases[1].failures.empty());
  ASSERT_FALSE(whole.cases[3].passed());
  for (const std::uint64_t shards : {1u, 4u, 30u}) {  // of the last, some have no seed
    const std::string parent = "of-" + std::to_string(shards);
    for (std::uint64_t number = shards; number > 0; --number) (void)run({number, shards}, parent);
    const Result<GateResult, std::string> merged = merge_shards({(folder_.path() / parent).string()}, into("merged-" + parent));
    ASSERT_TRUE(merged) << merged.error();
    EXPECT_EQ(told(*merged), told(whole));
  }
}

TEST_F(Shards, ThatDoNotFitTogetherAreNamed) {
  const std::string first = run({1, 3}, "a"), second = run({2, 3}, "b"), third = run({3, 3}, "c");
  EXPECT_EQ(why_not({first, third}), "shard 2/3 is missing");
  EXPECT_EQ(why_not({first, second}), "shard 3/3 is missing");
  EXPECT_EQ(why_not({first, second, third, run({2, 3}, "again")}).substr(0, 25), "shard 2/3 appears twice: ");
  std::string other = kRunInShares;
  other.replace(other.find("\"ops\": 30"), 9, "\"ops\": 31");
  const std::string changed = run({2, 3}, "changed", other);
  EXPECT_EQ(why_not({first, changed, third}),
            "shard 1/3 in " + first + " and shard 2/3 in " + changed + " were run with different configurations");
  EXPECT_EQ(!why_not({first, run({2, 4}, "four"), third}).contains("were run with different numbers of shards"), false);
  EXPECT_EQ(why_not({folder_.path().string() + "/a", folder_.write("empty/file", "")}).substr(0, 14), "found no shard");

  const fs::path file = fs::path(second) / ShardFile::kName;
  std::string text;
  std::getline(std::ifstream(file), text, '\0');
  std::ofstream(file) << text.substr(0, text.find("{\"ends\""));
  EXPECT_EQ(why_not({first, second, third}), "shard 2/3 in " + second + " is not complete (its process was killed): run it again");
  std::ofstream(file) << text.replace(text.find("\"seed\":"), 8, "\"sead\":");
  EXPECT_THROW((void)why_not({first, second, third}), UnwritableEvidence);
}

TEST(ShardNames, AreSharesOfAWhole) {
  EXPECT_EQ(shard_named("3/8").value(), (Shard{3, 8}));
  for (const char* wrong : {"", "3", "0/8", "9/8", "3/8 ", "-1/8", "3/0", "3/1000000"}) EXPECT_FALSE(shard_named(wrong)) << wrong;
  for (std::uint64_t number = 1, keys = 0; number <= 8; ++number, keys = 0) {
    for (int key = 0; key < 8000; ++key) keys += has_key({number, 8}, "k" + std::to_string(key)) ? 1 : 0;
    EXPECT_NEAR(static_cast<double>(keys), 1000, 150);
  }
  std::uint64_t next = 5;
  for (std::uint64_t number = 1; number <= 7; ++number) {
    const Seeds seeds = seeds_of({number, 7}, {.from = 5, .count = 100, .budget = std::nullopt});
    EXPECT_EQ(seeds.from, next);
    next += seeds.count;
  }
  EXPECT_EQ(next, 105u);
}

}  // namespace
}  // namespace clio::gate
