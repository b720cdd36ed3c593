// A history judged in shards, key by key: together they say what one process says.
#include "src/analysis/report/merged_verdicts.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "adapters/format.hpp"
#include "src/analysis/report/json.hpp"
#include "src/support/text/shard.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

constexpr int kKeysOfShares = 40;

/// Registers that two sessions use; of the key `stale` the second reads an old value.
std::string history_with(int stale) {
  std::string text;
  for (int step = 0; step < 3; ++step) {
    for (int key = 0; key < kKeysOfShares; ++key) {
      const int time = 100 * (step * kKeysOfShares + key), read = key == stale && step == 2 ? 1 : step + 1;
      const std::string name = ",\"key\":\"k" + std::to_string(key) + "\",\"value\":";
      text += "{\"process\":0,\"op\":\"write\"" + name + std::to_string(step + 1) + ",\"call\":" + std::to_string(time) +
              ",\"return\":" + std::to_string(time + 10) + "}\n";
      text += "{\"process\":1,\"op\":\"read\"" + name + std::to_string(read) + ",\"call\":" + std::to_string(time + 20) +
              ",\"return\":" + std::to_string(time + 30) + "}\n";
    }
  }
  return text;
}

class SharesOfKeys : public testing::TestWithParam<const char*> {
 protected:
  /// What a shard prints of the file.
  std::string printed(const std::string& path, const Shard& shard, std::size_t& operations, unsigned jobs = 1) const {
    ReadOptions reading{.jobs = jobs, .bytes_a_thread = 4096};
    reading.wanted_key = [shard](const Value& key) { return has_key(shard, key); };
    Question question;
    question.models = {&kLinearizable, &kCache};
    const Judgement judgement = judge(path, load(path, nullptr, reading), question);
    EXPECT_TRUE(judgement.judged()) << judgement.error->message;
    operations += judgement.history().size();
    for (std::size_t key = 0; key < judgement.history().key_count(); ++key)
      EXPECT_TRUE(has_key(shard, judgement.history().key_name(id_at<KeyId>(key))));
    return judgement_json(judgement, {.shard = text_of(shard), .bytes = 5}) + "\n";
  }
  /// The file in the format that is tested.
  std::string file(int stale) const {
    const std::string native = folder_.write("history.jsonl", history_with(stale));
    std::string path = (folder_.path() / "history.in").string();
    std::ofstream out(path, std::ios::binary);
    EXPECT_TRUE(format_named(GetParam())->write(load(native)->history, out, {}).empty());
    return path;
  }
  test::TemporaryFolder folder_;
};

TEST_P(SharesOfKeys, SayTogetherWhatTheWholeIs) {
  for (const int stale : {-1, 0, 17}) {
    const std::string path = file(stale);
    for (const unsigned jobs : {1u, 3u}) {
      std::vector<std::pair<std::string, std::string>> files;
      std::size_t operations = 0;
      for (std::uint64_t number = 5; number > 0; --number)
        files.emplace_back(std::to_string(number), printed(path, {number, 5}, operations, jobs));
      EXPECT_EQ(operations, 6u * kKeysOfShares);
      const Result<MergedVerdicts, std::string> merged = merged_verdicts(files);
      ASSERT_TRUE(merged) << merged.error();
      EXPECT_EQ(merged->outcome, stale < 0 ? ExitStatus::holds : ExitStatus::violated);
      const bool named = merged->json.contains("\"operations\":[" + std::to_string(2 * stale));  // by its place in the whole file
      EXPECT_EQ(named, stale >= 0) << merged->json;
      EXPECT_NE(merged->text.find("240 operations, checked in 5 shards\n  " +
                                  std::string(stale < 0 ? "✓ linearizable  satisfied\n  ✓ cache" : "✗ linearizable  violated in shard ")),
                std::string::npos)
          << merged->text;
    }
  }
}

TEST_P(SharesOfKeys, ThatAreNoWholeAreNamed) {
  const std::string path = file(3);
  std::size_t operations = 0;
  const std::string first = printed(path, {1, 2}, operations), second = printed(path, {2, 2}, operations);
  const auto why_not = [](const std::vector<std::pair<std::string, std::string>>& files) {
    const auto merged = merged_verdicts(files);
    return merged ? "" : merged.error();
  };
  EXPECT_EQ(why_not({{"a", first}, {"b", second}}), "");
  EXPECT_EQ(why_not({{"b", second}}), "shard 1/2 is missing");
  EXPECT_EQ(why_not({{"a", first}, {"b", second}, {"c", first}}), "shard 1/2 appears twice: a and c");
  EXPECT_EQ(why_not({{"a", first}, {"c", printed(path, {2, 3}, operations)}}), "a and c come from runs with different numbers of shards");
  std::string other = second;
  EXPECT_EQ(why_not({{"a", first}, {"b", other.replace(other.find("\"bytes\":5"), 9, "\"bytes\":6")}}),
            "a and b come from runs with different histories");
  EXPECT_EQ(why_not({{"a", "{}"}}), "a does not contain a shard's verdict; expected the output of clio check --shard K/N");
}

INSTANTIATE_TEST_SUITE_P(Formats, SharesOfKeys, testing::Values("native", "columnar", "csv"));

}  // namespace
}  // namespace clio
