// clio maelstrom as a user runs it. Its refusals are in tests/apps/cli/transcripts/maelstrom.txt.

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "base/text/shell_word.hpp"
#include "src/testing/maelstrom/command_line/request.hpp"
#include "src/testing/maelstrom/store_folder.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::maelstrom::cli {
namespace {

namespace fs = std::filesystem;
using Typed = std::vector<std::string>;

maelstrom::Test test_typed_as(const Typed& words) { return test_of(Words(Subcommand::test, words)); }

TEST(MaelstromOptions, HaveMaelstromsDefaults) {
  const maelstrom::Test test = test_typed_as({});
  EXPECT_EQ(test.workload, Workload::lin_kv);
  EXPECT_EQ(test.nodes, (Typed{"n1", "n2", "n3", "n4", "n5"}));
  EXPECT_EQ(test.concurrency, 5U);
  EXPECT_EQ(test.time_limit, 60 * kSecond);
  EXPECT_EQ(test.rate, 5);
  EXPECT_EQ(test.nemesis_interval, 10 * kSecond);
  EXPECT_FALSE(test.availability);
  EXPECT_EQ(test.consistency_models, Typed{"strict-serializable"});
}

TEST(MaelstromOptions, TakeTheirValuesInEveryFormAndTheLastOneCounts) {
  const maelstrom::Test test =
      test_typed_as({"-wecho", "--rate", "1", "--rate=2.5", "--concurrency=2n", "--node-count", "3", "--nemesis", "loss", "--nemesis",
                     "kill , partition", "--nemesis-interval", "1/4", "--no-ssh", "--username", "me"});
  EXPECT_EQ(test.workload, Workload::echo);
  EXPECT_EQ(test.rate, 2.5);
  EXPECT_EQ(test.concurrency, 6U);
  EXPECT_EQ(test.nemeses, (std::vector{Fault::Kind::partition, Fault::Kind::crash}));
  EXPECT_EQ(test.nemesis_interval, 250 * kMillisecond);
  EXPECT_TRUE(test.arguments.empty());
}

TEST(MaelstromOptions, LeaveAllOtherWordsToTheNodes) {
  EXPECT_EQ(test_typed_as({"test", "--rate", "1", "[a,b]", "++", "-", "--log-stderr", "", "--", "--rate", "--", "-h"}).arguments,
            (Typed{"test", "[a,b]", "++", "-", "", "--rate", "--", "-h"}));
}

TEST(MaelstromOptions, WarnOfWordsThatLookLikeFaultsOrOptions) {
  const auto warnings = [](const Typed& words) { return Words(Subcommand::test, words).warnings().size(); };
  for (const char* word : {"kill", ",kill", "kill,pause", "node-count", "rate=5"})
    EXPECT_EQ(warnings({"--nemesis", "partition", word}), 1U) << word;
  EXPECT_EQ(warnings({"--nemesis", "kill", "-nfoo", "test", "n", "", "-", "--", "kill", "-node-count"}), 0U);
}

TEST(MaelstromOptions, JoinTheNodesAsJepsenDoes) {
  const test::TemporaryFolder folder;
  const std::string file = folder.write("nodes", "f1\r\n f2\n\n");
  EXPECT_EQ(test_typed_as({"-n", "a", "--nodes", "x, y", "--node", "b", "--nodes-file", file}).nodes,
            (Typed{"f1", "f2", "x", "y", "a", "b"}));
  EXPECT_EQ(test_typed_as({"--node-count", "2", "--nodes", "x,y", "-n", "a"}).nodes, (Typed{"n0", "n1", "a"}));
}

TEST(MaelstromOptions, AreWrittenAsTheyAreRead) {
  std::istringstream line(
      "-w kafka --bin ./x --nodes a,b --concurrency 3 --time-limit 7 --rate 0.1 --key-count 2 --max-txn-length 3 --max-writes-per-key 5 "
      "--topology tree3 --latency 9 --latency-dist uniform --nemesis partition,clock --nemesis-interval 0.3 --availability 0.95 "
      "--consistency-models read-committed,serializable --runtime real --seed 4");
  const Typed words{std::istream_iterator<std::string>(line), {}};
  EXPECT_EQ(options_of(test_typed_as(words)), words);
}

TEST(MaelstromStore, GivesEachRunAFolderOfItsOwnAndLinksTheLast) {
  const test::TemporaryFolder store;
  std::set<fs::path> folders;
  for (int i = 0; i < 20; ++i) folders.insert(make_run_folder(store.path(), Workload::g_set));
  EXPECT_EQ(folders.size(), 20U);
  const fs::path last = make_run_folder(store.path(), Workload::g_set);
  EXPECT_TRUE(std::regex_match(last.filename().string(), std::regex(R"(\d{8}T\d{6}\.\d{3}Z)"))) << last;
  for (const char* link : {"latest", "current", "g-set/latest"}) {
    EXPECT_TRUE(fs::equivalent(store / link, last)) << link;
    EXPECT_TRUE(fs::read_symlink(store / link).is_relative()) << link;
  }
}

/// An echo node. `wrong N` spoils the payloads that end in a number below N, `exit` ends it at its first request, and `hang` makes it
/// create the file $2 there and ignore all requests.
constexpr const char* kCommandEchoNode = R"(#!/bin/sh
printf '[%s]' "$@" >&2; echo >&2
while read -r line; do
  field() { value=${line#*\"$1\":}; value=${value%%[,\}]*}; }
  field src; client=$value
  field dest; me=$value
  field msg_id; body="\"in_reply_to\":$value"
  case $line in
    *'"init"'*) body="$body,\"type\":\"init_ok\"" ;;
    *) field echo; number=${value##* }
       [ "$1" = exit ] && exit 3
       [ "$1" = hang ] && echo $$ >>"$2" && continue
       [ "$1" = wrong ] && [ "${number%\"}" -lt "$2" ] && value='"wrong"'
       body="$body,\"type\":\"echo_ok\",\"echo\":$value" ;;
  esac
  echo "{\"src\":$me,\"dest\":$client,\"body\":{$body}}"
done
)";

constexpr const char* kGoodLine = "\n\nEverything looks good! ヽ(‘ー`)ノ\n";
constexpr const char* kInvalidLine = "\n\nAnalysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻\n";

class MaelstromCommand : public testing::Test {
 protected:
  MaelstromCommand() { fs::permissions(folder_.write("node", kCommandEchoNode), fs::perms::owner_all); }

  /// Runs a command in the folder. `$echo` is the beginning of a short test.
  int shell(const std::string& command) {
    const std::string line =
        "cd " + shell_quoted(folder_.path().string()) + " && PATH=" + shell_quoted(fs::path(test::clio_program()).parent_path().string()) +
        ":$PATH && echo='clio maelstrom test -w echo --bin node --node-count 1 --time-limit 1' && { " + command + "\n} >out.log 2>err.log";
    const int status = std::system(line.c_str());
    out_ = text("out.log");
    err_ = text("err.log");
    return WEXITSTATUS(status);
  }
  [[nodiscard]] std::string text(const std::string& name) const {
    std::ifstream file(folder_ / name);
    return {std::istreambuf_iterator<char>(file), {}};
  }
  [[nodiscard]] bool printed(const std::string& part) const { return out_.contains(part); }
  [[nodiscard]] std::string line_after(const std::string& line) const {
    const std::size_t begin = out_.find(line + "\n") + line.size() + 1;
    return out_.substr(begin, out_.find('\n', begin) - begin);
  }
  [[nodiscard]] std::ptrdiff_t stored_runs() const { return std::distance(fs::directory_iterator(folder_ / "store/echo"), {}) - 1; }

  test::TemporaryFolder folder_;
  std::string out_, err_;
};

class SimulatedMaelstromCommand : public MaelstromCommand {
 protected:
  void SetUp() override {
    if (!test::why_no_simulator().empty()) GTEST_SKIP() << test::why_no_simulator();
  }
};

TEST_F(SimulatedMaelstromCommand, EndsWithTheMapAndMaelstromsLineAndRepeatsTheSeedThatItPrints) {
  ASSERT_EQ(shell("$echo --log-stderr one -- '--two words'"), 0) << out_ << err_;
  EXPECT_TRUE(out_.ends_with(text("store/latest/results.edn") + kGoodLine)) << out_;
  EXPECT_EQ(text("store/latest/jepsen.log"), out_);
  EXPECT_TRUE(printed("Time is simulated") && printed("n0 stderr: [one][--two words]\n")) << out_;
  EXPECT_TRUE(text("store/latest/report.html").starts_with("<!"));

  std::smatch seed;
  ASSERT_TRUE(std::regex_search(out_, seed, std::regex(R"(seed (\d+)\.)")));
  ASSERT_EQ(shell("$echo --store other --seed " + seed.str(1) + " one -- '--two words'"), 0);
  for (const std::string file : {"history.edn", "results.edn", "results.json", "trace.jsonl", "node-logs/n0.log"}) {
    EXPECT_NE(text("store/latest/" + file), "") << file;
    EXPECT_EQ(text("other/latest/" + file), text("store/latest/" + file)) << file;
  }
}

TEST_F(SimulatedMaelstromCommand, FailsOnALineOfStandardError) {
  ASSERT_EQ(shell("$echo --seed 1 --shrink-limit 0 --fail-on panic --fail-on '/o[mn]e/' one"), 1) << out_ << err_;
  EXPECT_TRUE(printed("n0 broke an assertion: [one]")) << out_;
  EXPECT_EQ(shell("$echo --seed 1 --fail-on panic one"), 0) << out_ << err_;
}

TEST_F(SimulatedMaelstromCommand, ShrinksAFailureOfASwarmAndReplaysIt) {
  ASSERT_EQ(shell("$echo --seed 1 --rate 10 --nemesis swarm,-kill --shrink-limit 1h wrong 64"), 1) << out_ << err_;
  EXPECT_TRUE(printed("Faults: swarm,-kill, at a time scale of ")) << out_;
  const std::size_t command = out_.rfind("clio maelstrom test ");
  EXPECT_EQ(shell(out_.substr(command, out_.find('\n', command) - command)), 1) << out_ << err_;
}

TEST_F(SimulatedMaelstromCommand, EpisodesFindAMissedDependencyAndAreShrunkAndReplayed) {
  if (!fs::exists("/usr/bin/python3")) GTEST_SKIP() << "/usr/bin/python3 is missing";
  const std::string command =
      "clio maelstrom test --consistency-models causal-convergent --node-count 3 --nemesis swarm,-kill --seed 1 --jobs 1 --bin " +
      shell_quoted(test::source_dir() + "/tests/testing/maelstrom/nodes/causal.py");
  ASSERT_EQ(shell(command + " --test-count 2"), 0) << out_ << err_;
  ASSERT_EQ(shell(command + " --test-count 8 --shrink-limit 1h off-by-one"), 1) << out_ << err_;
  EXPECT_TRUE(printed("causal-convergent is violated") && printed("  delay of messages ")) << out_;
  EXPECT_EQ(shell("store/latest/repro.sh smallest"), 1) << out_ << err_;
}

TEST_F(SimulatedMaelstromCommand, FailsAlsoIfItOnlyHandsOverItsRecord) {
  EXPECT_EQ(shell("$echo --seed 1 --record record.json"), 0) << out_ << err_;
  EXPECT_EQ(shell("$echo --seed 1 --record record.json wrong 1000"), 1) << out_ << err_;
}

TEST_F(SimulatedMaelstromCommand, BeginsWithTheFaultsTheNamesTheArgumentsAndWarnings) {
  ASSERT_EQ(shell(": >my.py; $echo -n 3 --nemesis partition kill my.py node"), 0) << out_ << err_;
  for (const char* part : {"\nFaults: partition.\nNode names: n0, 3.\nEach node runs: node kill my.py node\n",
                           "! The argument kill looks like part of --nemesis, but is passed to the nodes.", "Did you mean --node-count 3?",
                           "will not find the file my.py"})
    EXPECT_TRUE(printed(part)) << part << "\n" << out_;
  EXPECT_FALSE(printed("the file node")) << out_;
}

TEST_F(SimulatedMaelstromCommand, ShrinksAFailureAndPrintsCommandsThatReplayIt) {
  ASSERT_EQ(shell("$echo --seed 1 --rate 10 --shrink-limit 1h wrong 64 \"it's\""), 1) << out_ << err_;
  EXPECT_TRUE(out_.ends_with(kInvalidLine)) << out_;
  EXPECT_TRUE(printed("has 1 operation and 0 faults:\n") && printed(" s  worker 0 sends to n0: echo ")) << out_;
  EXPECT_LT(out_.find("✗"), out_.find("Shrinking"));
  const std::string whole = text("store/latest/history.edn"), smallest = text("store/latest/smallest/history.edn");
  const std::string script = shell_quoted(fs::canonical(folder_ / "store/latest/repro.sh").string());
  const std::vector<std::pair<std::string, std::string>> replays{{"cd store && latest/repro.sh smallest", smallest},
                                                                 {"store/latest/repro.sh", smallest},
                                                                 {"cd / && " + script, whole},
                                                                 {line_after("To run seed 1 again:"), whole},
                                                                 {line_after("To replay the smallest run:"), smallest}};
  for (const auto& [command, history] : replays) {
    EXPECT_EQ(shell(command), 1) << command << "\n" << err_;
    EXPECT_EQ(text("store/latest/history.edn"), history) << command;
    EXPECT_EQ(text("store/latest/node-logs/n0.log"), "[wrong][64][it's]\n") << command;
  }
}

TEST_F(SimulatedMaelstromCommand, EndsAtTheFirstSeedThatIsNotValidWithAnyNumberOfJobs) {
  const auto outcome = [&](const std::string& jobs) {
    EXPECT_EQ(shell("rm -rf store; $echo --seed 1 --test-count 1000 --shrink-limit 0 --jobs " + jobs + " wrong 6"), 1) << out_ << err_;
    std::smatch seed;
    EXPECT_TRUE(std::regex_search(out_, seed, std::regex(R"(is valid\.\nSeed (\d+) is invalid: )"))) << out_;
    EXPECT_EQ(std::to_string(stored_runs()), seed.str(1));
    EXPECT_NE(text("store/latest/replay.json").find("\"seed\": " + seed.str(1) + ","), std::string::npos);
    return std::regex_replace(out_, std::regex(R"(\d{8}T[\d.]+Z)"), "TIMESTAMP");
  };
  EXPECT_EQ(outcome("1"), outcome("4"));
}

TEST_F(SimulatedMaelstromCommand, PrintsOnlyTheLastOfSeveralValidSeedsInFull) {
  ASSERT_EQ(shell("$echo --seed 5 --test-count 3"), 0) << out_ << err_;
  EXPECT_TRUE(printed("\nSeed 5 is valid.\nSeed 6 is valid.\nSeed 7 is valid.\n")) << out_;
  EXPECT_EQ(out_.find(kGoodLine), out_.size() - std::string(kGoodLine).size());
  EXPECT_NE(text("store/latest/jepsen.log").find("seed 7."), std::string::npos);
  EXPECT_EQ(shell("ls store/echo/2*/report.html | grep -c ."), 0);
  EXPECT_EQ(out_, "3\n");
}

TEST_F(SimulatedMaelstromCommand, ExitsWith2IfNothingIsKnown) {
  EXPECT_EQ(shell("$echo --rate 0"), 2) << err_;
  EXPECT_TRUE(out_.ends_with("\n\nErrors occurred during analysis, but no anomalies found. ಠ~ಠ\n")) << out_;
}

TEST_F(SimulatedMaelstromCommand, ExitsWith255IfANodeCrashesAlsoWhenTheRunIsJudgedAgain) {
  for (const char* command : {"$echo --shrink-limit 0 exit", "clio maelstrom analyze"}) {
    EXPECT_EQ(shell(command), 255) << err_;
    EXPECT_TRUE(printed("n0 exited with status 3")) << out_;
    EXPECT_TRUE(out_.ends_with(text("store/latest/results.edn") + kInvalidLine)) << out_;
  }
}

TEST_F(SimulatedMaelstromCommand, KeepsNoPassword) {
  ASSERT_EQ(shell("$echo --shrink-limit 0 --password ssh-secret -- wrong 128 --password node-secret"), 1) << err_;
  EXPECT_TRUE(printed("--password ***")) << out_;
  EXPECT_EQ(shell("cd store/latest && grep -e -secret repro.sh replay.json run.json jepsen.log results.json"), 1) << out_;
  EXPECT_EQ(shell("store/latest/repro.sh"), 254);
}

TEST_F(SimulatedMaelstromCommand, IsNotGreenIfAFileCannotBeWritten) {
  for (const char* command : {"trap '' XFSZ; ulimit -f 20; $echo", "trap '' XFSZ; ulimit -f 20; $echo --test-count 2", "$echo --store node",
                              "mkdir -p taken/latest; $echo --store taken", "$echo >/dev/full"}) {
    EXPECT_EQ(shell(command), 255) << command;
    EXPECT_TRUE(err_.starts_with("clio: cannot write ")) << command << ": " << err_;
    EXPECT_FALSE(printed("looks good")) << command;
  }
}

TEST_F(SimulatedMaelstromCommand, KeepsTheHistoryAfterASignalAndDoesNotCallItValid) {
  EXPECT_EQ(shell("mkfifo said; $echo --time-limit 80000 --log-stderr >said & "
                  "{ while read -r line && [ \"$line\" != 'n0 stderr: []' ]; do :; done; kill $!; cat; } <said; wait $!"),
            143);
  EXPECT_TRUE(printed("The run was interrupted and was not checked.")) << out_ << err_;
  EXPECT_EQ(shell("clio maelstrom analyze"), 255);
  EXPECT_TRUE(printed("stopped by signal 15")) << out_ << err_;
}

TEST_F(MaelstromCommand, SaysThatTimeIsReal) {
  EXPECT_EQ(shell("$echo --runtime real"), 0) << out_ << err_;
  EXPECT_TRUE(printed("The test runs in real time (--runtime selects real time), so --seed does not reproduce a run exactly.\n")) << out_;
}

TEST_F(MaelstromCommand, LeavesNoProcessAfterASignal) {
  ASSERT_EQ(shell("mkfifo nodes"), 0);
  for (const char* count : {"1", "5"}) {
    const std::string command = "exec 3<>nodes; $echo --runtime real --time-limit 600 --jobs 2 --test-count " + std::string(count) +
                                " hang \"$PWD\"/nodes & read -r node <&3; kill $!; wait $!; status=$?; "
                                "test -e /proc/$node || exit $status";
    EXPECT_EQ(shell(command), 143) << out_ << err_;
    EXPECT_TRUE(printed(" was interrupted")) << out_;
    EXPECT_TRUE(fs::is_directory(folder_ / "store/latest"));
  }
}

TEST_F(MaelstromCommand, JudgesAFolderOfMaelstromsWithTheOptionsInItsLog) {
  folder_.write("old/echo/1/history.edn", R"({:index 0, :time 1, :type :invoke, :process 0, :f :echo, :value "Please echo 1"}
{:index 1, :time 2, :type :ok, :process 0, :f :echo, :value {:echo "Please echo 1", :in_reply_to 1, :type "echo_ok"}}
)");
  EXPECT_EQ(shell("clio maelstrom analyze old/echo/1 --report page.html"), 0) << out_ << err_;
  EXPECT_TRUE(printed("as a run of echo.\nThe run's options are not known") && out_.ends_with(kGoodLine)) << out_;
  EXPECT_TRUE(text("page.html").starts_with("<!"));

  EXPECT_EQ(shell("mv old/echo/1 moved && clio maelstrom analyze moved"), 254);
  EXPECT_EQ(err_, "clio: moved does not record its workload; pass it with -w\n");
  EXPECT_EQ(shell("clio maelstrom analyze moved -w echo"), 0);

  folder_.write("moved/jepsen.log", "INFO jepsen.core: Command line:\nlein run test -w echo --bin \"/my nodes/echo\" --node-count 1\n");
  EXPECT_EQ(shell("clio maelstrom analyze -t moved/test.jepsen"), 0) << err_;
  EXPECT_FALSE(printed("not known")) << out_;

  folder_.write("moved/run.json", "{}");
  EXPECT_EQ(shell("clio maelstrom analyze moved"), 254);
}

}  // namespace
}  // namespace clio::maelstrom::cli
