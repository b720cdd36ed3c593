// Folders as people have them: histories under any name, between notes, pictures and reports.
#include "adapters/load/folder_contents.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

namespace fs = std::filesystem;

const std::string kNative = "{\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":1}\n";
const std::string kEvents = "{:process 0, :type :invoke, :f :write, :value 3}\n{:process 0, :type :ok, :f :write, :value 3}\n";
const std::string kFindings = "{:stats {:valid? true, :count 2},\n :linear {:valid? true, :op {:type :ok, :f :read}},\n :valid? true}\n";

using Names = std::vector<std::string>;

class FolderOfHistories : public testing::Test {
 protected:
  void file(const std::string& name, const std::string& text) { folder_.write(name, text); }
  void look(const Format* format = nullptr) {
    const auto found = contents_at(folder_.path().string(), format);
    ASSERT_TRUE(found) << found.error().message;
    histories_ = below(found->histories), others_ = below(found->others), of_runs_ = below(found->of_runs);
  }

  test::TemporaryFolder folder_;
  Names histories_, others_, of_runs_;

 private:
  [[nodiscard]] Names below(const Names& paths) const {
    Names names;
    for (const std::string& path : paths) names.push_back(fs::path(path).lexically_relative(folder_.path()).string());
    return names;
  }
};

TEST_F(FolderOfHistories, AreKnownByTheirStructureWhateverTheyAreCalled) {
  file("a.txt", "w(5,1,0,0)\nr(5,1,1,1)\n");
  file("b", kNative);
  file("c.json", "\xEF\xBB\xBF" + kNative);
  file("d.dat", kEvents);
  file("e.old", "P1: W(x)1\nP2: R(x)1\n");
  look();
  EXPECT_EQ(histories_, (Names{"a.txt", "b", "c.json", "d.dat", "e.old"}));
  EXPECT_EQ(others_, Names{});
}

TEST_F(FolderOfHistories, AreNotWhatPeopleKeepBesideThem) {
  file("run.jsonl", kNative);
  file("README", "Runs of Tuesday, see run.jsonl: the third one was stopped by hand.\n");
  file("notes.txt", "- w(x) was slow\n1. ask Ana\n[todo] 5 more runs\n");
  file("plot.png", std::string("\x89PNG\r\n\x1A\n\0\0\0\rIHDR", 16));
  file("config.json", "{\"name\":\"a run\",\"settings\":{\"protocol\":\"quorum\"}}\n");
  file("results.edn", kFindings);
  file("server.log", "2026-04-12 08:15:01 INFO listening on 8080\n");
  file("empty.txt", "");
  file("todo.txt", "Open:\n\n- ask Ana\n");
  file("warnings.json", "[]\n");
  file(".hidden", "x");
  look();
  EXPECT_EQ(histories_, Names{"run.jsonl"});
  EXPECT_EQ(others_, (Names{"README", "config.json", "empty.txt", "notes.txt", "plot.png", "results.edn", "server.log", "todo.txt",
                            "warnings.json"}));
}

TEST_F(FolderOfHistories, AreNotNotesThatOpenWithASchedule) {
  file("README.md", "# Lost updates\n\n    r1[x=8] w1[x=6] c1\n\nEach file here has one.\n");
  file("first", "r1[x=8] w1[x=6] c1\n");
  look();
  EXPECT_EQ(histories_, Names{"first"});
  EXPECT_EQ(others_, Names{"README.md"});
}

TEST_F(FolderOfHistories, AreNotWhatClioWroteAboutThem) {
  file("run.jsonl", kNative);
  file("verdicts.jsonl", "{\"schema\":1,\"history\":\"run.jsonl\",\"operations\":1}\n");
  file("run-trace.jsonl", "{\"at\":10000,\"event\":\"invoked\",\"operation\":0,\"session\":0,\"request\":1,\"command\":\"write k0 1\"}\n");
  file("runs.jsonl", "{\"event\":\"begins\",\"case\":\"quorum\",\"seed\":1}\n");
  file("why.cert", "clio-certificate 1\nmodel sequential\n");
  file("why.dot", "digraph {\n}\n");
  file("page.html", "<!doctype html>\n");
  file("EXPECTED.tsv", "run.jsonl\tlinearizable\tyes\n");
  look();
  EXPECT_EQ(histories_, Names{"run.jsonl"});
  EXPECT_EQ(others_.size(), 7u);
}

TEST_F(FolderOfHistories, AreThoseThatAreCalledSoEvenWhereNobodyCanReadThem) {
  file("broken.jsonl", "{\"proces\":0}\n");
  file("broken.csv", "no table\n");
  file("broken.edn", "{:proces 0");
  file("empty.jsonl", "");
  look();
  EXPECT_EQ(histories_, (Names{"broken.csv", "broken.edn", "broken.jsonl", "empty.jsonl"}));
}

TEST_F(FolderOfHistories, HoldOneHistoryForEachRunOfJepsen) {
  const std::string run = "register/20260412T081500.000Z/";
  file(run + "history.edn", kEvents);
  file(run + "history.txt", "0\t:invoke\t:write\t3\n0\t:ok\t:write\t3\n");
  file(run + "jepsen.log", "a log\n");
  file(run + "results.edn", kFindings);
  file(run + "test.jepsen", std::string("JEPSEN\0\0", 8));
  file(run + "independent/1/history.edn", kEvents);
  file(run + "independent/1/results.edn", kFindings);
  file(run + "n1/db.log", "listening\n");
  file("other/20260412T091500.000Z/jepsen.log", "INFO  jepsen.util - 0\t:invoke\t:write\t3\n");
  file("other/20260412T091500.000Z/history.edn", "");
  fs::create_directory_symlink(folder_.path() / run, folder_.path() / "latest");
  look();
  EXPECT_EQ(histories_, (Names{"other/20260412T091500.000Z/jepsen.log", run + "history.edn"}));
  EXPECT_EQ(of_runs_.size(), 8u);
  EXPECT_EQ(others_, Names{});
}

TEST_F(FolderOfHistories, AreNotWhatTheNodesOfMaelstromWrote) {
  file("lin-kv/latest/history.edn", kEvents);
  file("lin-kv/latest/node-logs/n0.log", "{\"client\":\"c2\",\"op\":\"write\",\"key\":0,\"value\":3}\n");
  look();
  EXPECT_EQ(histories_, Names{"lin-kv/latest/history.edn"});
  EXPECT_EQ(of_runs_, Names{"lin-kv/latest/node-logs/n0.log"});
}

TEST_F(FolderOfHistories, OfAGivenFormatSayWhatElseLiesThere) {
  file("a.plume", "w(5,1,0,0)\n");
  file("b.txt", "w(5,1,0,0)\n");
  look(format_named("plume"));
  EXPECT_EQ(histories_, Names{"a.plume"});
  EXPECT_EQ(others_, Names{"b.txt"});
}

}  // namespace
}  // namespace clio
