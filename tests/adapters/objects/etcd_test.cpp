// Reports of etcd's robustness tests on the object that ships with Clio.
#include <gtest/gtest.h>

#include <filesystem>

#include "adapters/format.hpp"
#include "adapters/load/folder_contents.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/check.hpp"
#include "checker/history/digest.hpp"
#include "tests/support/note_texts.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

HistoryOrErrors read_report(const std::string& text, const ReadOptions& options = {}) {
  const std::string padded = text + std::string(kPaddingBytes, '\0');
  return read_text(*format_named("etcd"), std::string_view(padded).substr(0, text.size()), options);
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

/// The text with the first `old` in it replaced.
std::string edited_report(std::string text, const std::string& old, const std::string& replacement) {
  return text.replace(text.find(old), old.size(), replacement);
}

/// As Go's json.MarshalIndent writes it, but for the indentation.
std::string report_on_many_lines(const std::string& text) {
  std::string spread;
  for (const char letter : text) spread += letter + std::string(letter == '{' || letter == ',' ? "\n  " : letter == ':' ? " " : "");
  return spread;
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

TEST(EtcdReports, MayBeIndented) {
  const std::string report = put(1, 0, 2, "}\\\"") + range(2, 10, 2, "}\\\"", 2);
  const auto indented = load_bytes("operations.json", report_on_many_lines(report));
  ASSERT_TRUE(indented) << indented.error().front().message;
  EXPECT_EQ(digest(indented->history), digest(read_report(report).value()));
  EXPECT_EQ(indented->history.line(id_at<OpId>(1)), 27u);
  const HistoryOrErrors torn = read_report("{\n  \"ClientId\": 1,\n  \"Input\": ?");
  ASSERT_FALSE(torn);
  EXPECT_EQ(torn.error().front().line, 3u);
  EXPECT_TRUE(torn.error().front().message.starts_with("column 12: ")) << torn.error().front().message;
}

TEST(EtcdReports, MayHaveAFileForEachClient) {
  const test::TemporaryFolder folder;
  folder.write("run/client-1.json", put(1, 0, 2, "x"));
  folder.write("run/client-2.json", range(2, 10, 2, "x", 2));
  const std::vector<std::string> run{(folder.path() / "run").string()};
  EXPECT_EQ(contents_at(folder.path().string()).value().histories, run);
  EXPECT_EQ(histories_at(folder.path().string(), format_named("etcd")).value(), run);
  const History history = load(run.front()).value().history;
  EXPECT_EQ(history.size(), 2u);
  EXPECT_EQ(digest(load(run.front(), nullptr, {.object = shipped_object("etcd")}).value().history), digest(history));
}

TEST(EtcdReports, NameTheFilesThatAreLeftOut) {
  const test::TemporaryFolder folder;
  folder.write("client-1/operations.json", put(1, 0, 2, "x"));
  folder.write("client-2/watch.json", "{}");
  folder.write("client-3/operations.json.old", "{}");
  folder.write("server-a/member/wal/0.wal", "");
  folder.write("traffic.json", "{}");
  EXPECT_EQ(note_texts(load(folder.path().string() + "/").value().history.header()),
            (std::vector<std::string>{"watches are not checked; skipped: \"client-2/watch.json\"",
                                      "skipped client files with unrecognised names: \"client-3/operations.json.old\"",
                                      "the servers' data is ignored; Clio checks only what the clients saw"}));
}

TEST(EtcdReports, WithWhatClioDoesNotKnowAreRefused) {
  const auto error = [](const std::string& old, const std::string& replacement) {
    const HistoryOrErrors history = read_report(edited_report(put(1, 0, 2, "x"), old, replacement));
    return history ? "none" : history.error().front().message;
  };
  EXPECT_EQ(error("\"LeaseID\":0", "\"IgnoreValue\":true"),
            "found the unknown field \"IgnoreValue\" in Put; the report may be from a newer version of etcd");
  EXPECT_EQ(error("put-operation", "txn-operation"),
            "found the operation \"txn-operation\"; expected range-operation, put-operation or delete-operation");
  EXPECT_EQ(error("\"Revision\":2", "\"Revision\":\"2\""), "found the string \"2\" in Revision; expected an integer");
  EXPECT_TRUE(error("\"Error\":\"\"", "\"ClientError\":\"no\"").starts_with("found the ClientError \"no\""));
  const History empty_member = read_report(edited_report(put(1, 0, 2, "x"), "\"LeaseID\":0", "\"IgnoreValue\":false")).value();
  EXPECT_TRUE(empty_member.header().notes.front().text.ends_with("\"IgnoreValue\""));
}

TEST(EtcdReports, MayKnowOnlyThatARequestWasPersisted) {
  const auto verdict = [](int persisted_revision, int read_revision) {
    const std::string lost = edited_report(put(1, 0, 0, "x"), "\"Error\":\"\"",
                                           "\"Persisted\":true,\"PersistedRevision\":" + std::to_string(persisted_revision));
    return check(read_report(lost + range(2, 10, read_revision, "x", 2)).value(), kLinearizable).answer;
  };
  EXPECT_EQ(verdict(0, 2), Answer::satisfied);
  EXPECT_EQ(verdict(2, 2), Answer::satisfied);
  EXPECT_EQ(verdict(3, 2), Answer::violated);
}

TEST(EtcdReports, KeepAnUnansweredRevocationOnlyIfItMayMatter) {
  const std::string leases =
      R"({"ClientId":1,"Input":{"Type":"leaseGrant","LeaseGrant":{"LeaseID":7}},"Call":0,"Output":{"Revision":1},"Return":1})"
      R"({"ClientId":2,"Input":{"Type":"leaseRevoke","LeaseRevoke":{"LeaseID":7}},"Call":2,"Output":{"Error":"timeout"},"Return":3})";
  EXPECT_EQ(read_report(leases).value().size(), 1u);
  const std::string leased = edited_report(put(1, 10, 0, "x"), "\"LeaseID\":0", "\"LeaseID\":7");
  const std::string without_effect = edited_report(leased, "\"Error\":\"\"", "\"Persisted\":true,\"PersistedRevision\":1");
  EXPECT_EQ(check(read_report(leases + without_effect).value(), kLinearizable).answer, Answer::satisfied);
}

TEST(EtcdReports, GiveACopyOfThePlainScriptWhatItUnderstands) {
  const std::string versioned = edited_report(range(2, 10, 2, "x", 2), "\"ModRevision\":2", "\"ModRevision\":2,\"Version\":5");
  const std::string report = put(1, 0, 2, "x") + versioned;
  EXPECT_EQ(check(read_report(report).value(), kLinearizable).answer, Answer::violated);
  const History plain = read_report(report, {.object = lua_object("etcd.lua", shipped_object("etcd")->source()).value()}).value();
  EXPECT_EQ(check(plain, kLinearizable).answer, Answer::satisfied);
  EXPECT_NE(plain.header().notes.back().text.find("versions"), std::string::npos);
  EXPECT_EQ(digest(plain), "e11ff306c77044a3") << "certificates of earlier versions name this digest";
}

TEST(EtcdReports, OfItsOwnTestsAreLinearizable) {
  const std::filesystem::path report =
      std::filesystem::path(test::source_dir()) / "../shared/etcd-robustness/TestRobustness_Kubernetes_ClusterOfSize3";
  if (!std::filesystem::exists(report)) GTEST_SKIP() << "the report is not here";
  const auto loaded = load(report.string());  // a folder for each client
  ASSERT_TRUE(loaded) << loaded.error().front().message;
  EXPECT_GT(loaded->history.size(), 1000u);
  EXPECT_EQ(check(loaded->history, kLinearizable, {.limits = {.time = std::chrono::seconds(60)}, .explain = false}).answer,
            Answer::satisfied);
}

}  // namespace
}  // namespace clio
