// Reports of etcd's robustness tests on the object that ships with Clio.
#include <gtest/gtest.h>

#include <filesystem>

#include "adapters/folder_contents.hpp"
#include "adapters/format.hpp"
#include "checker/check.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

HistoryOrErrors read_report(const std::string& text) {
  const std::string padded = text + std::string(kPaddingBytes, '\0');
  return read_text(*format_named("etcd"), std::string_view(padded).substr(0, text.size()));
}

std::string put(int client, int call, int revision, const char* value) {
  return "{\"ClientId\":" + std::to_string(client) +
         ",\"Input\":{\"Type\":\"txn\",\"Txn\":{\"Conditions\":null,\"OperationsOnSuccess\":[{\"Type\":\"put-operation\",\"Put\":{\"Key\":"
         "\"a\",\"Value\":{\"Value\":\"" +
         value + "\",\"Hash\":0},\"LeaseID\":0}}],\"OperationsOnFailure\":null}},\"Call\":" + std::to_string(call) +
         ",\"Output\":{\"Txn\":{\"Failure\":false,\"Results\":[{\"KVs\":null,\"Count\":0,\"Deleted\":0}]},\"Revision\":" +
         std::to_string(revision) + ",\"Error\":\"\"},\"Return\":" + std::to_string(call + 5) + "}\n";
}

std::string range(int client, int call, int revision, const char* value, int modified) {
  return "{\"ClientId\":" + std::to_string(client) +
         ",\"Input\":{\"Type\":\"range\",\"Range\":{\"Start\":\"a\",\"End\":\"\",\"Limit\":0}},\"Call\":" + std::to_string(call) +
         ",\"Output\":{\"Range\":{\"KVs\":[{\"Key\":\"a\",\"Value\":{\"Value\":\"" + value +
         "\",\"Hash\":0},\"ModRevision\":" + std::to_string(modified) + "}],\"Count\":1},\"Revision\":" + std::to_string(revision) +
         ",\"Error\":\"\"},\"Return\":" + std::to_string(call + 5) + "}\n";
}

TEST(EtcdReports, AreJudgedByEtcdsOwnRevisions) {
  const HistoryOrErrors right = read_report(put(1, 0, 2, "x") + put(2, 10, 3, "y") + range(1, 20, 3, "y", 3));
  ASSERT_TRUE(right) << right.error().front().message;
  EXPECT_EQ(check(*right, kLinearizable).answer, Answer::satisfied);
  const HistoryOrErrors stale = read_report(put(1, 0, 2, "x") + put(2, 10, 3, "y") + range(1, 20, 2, "x", 2));
  ASSERT_TRUE(stale);
  EXPECT_EQ(check(*stale, kLinearizable).answer, Answer::violated);
  EXPECT_EQ(check(*stale, kSequential).answer, Answer::satisfied);
}

TEST(EtcdReports, AreOneHistoryWithAFolderForEachClient) {
  const test::TemporaryFolder folder;
  for (const char* client : {"client-1", "client-2"}) std::filesystem::create_directories(folder.path() / "run" / client);
  folder.write("run/client-1/operations.json", put(1, 0, 2, "x"));
  folder.write("run/client-2/operations.json", range(2, 10, 2, "x", 2));
  folder.write("run/client-2/watch.json", "{}");
  const auto found = contents_at(folder.path().string());
  ASSERT_TRUE(found);
  EXPECT_EQ(found->histories, std::vector<std::string>{(folder.path() / "run").string()});
  const auto whole = load(found->histories.front());
  ASSERT_TRUE(whole) << whole.error().front().message;
  EXPECT_EQ(check(whole->history, kLinearizable).answer, Answer::satisfied);
  EXPECT_EQ(histories_at(folder.path().string(), format_named("etcd")).value(), found->histories);
  // Alone, the second client has read what nobody wrote.
  const auto alone = load((folder.path() / "run/client-2/operations.json").string());
  ASSERT_TRUE(alone);
  EXPECT_EQ(check(alone->history, kLinearizable).answer, Answer::violated);
  EXPECT_EQ(alone->history.header().notes.size(), 1u);
}

TEST(EtcdReports, OfItsOwnTestsAreLinearizable) {
  const std::filesystem::path report =
      std::filesystem::path(test::source_dir()) / "../shared/etcd-robustness/TestRobustness_Kubernetes_ClusterOfSize3";
  if (!std::filesystem::exists(report)) GTEST_SKIP() << "the report is not here";
  const auto loaded = load(report.string());  // a folder for each client
  ASSERT_TRUE(loaded) << loaded.error().front().message;
  EXPECT_EQ(loaded->history.process_count(), 72u);  // 13 clients, each with a new id after what was not answered
  EXPECT_GT(loaded->history.size(), 1000u);
  EXPECT_EQ(check(loaded->history, kLinearizable, {.limits = {.time = std::chrono::seconds(60)}, .explain = false}).answer,
            Answer::satisfied);
}

}  // namespace
}  // namespace clio
