// Whole runs with nodes that are a few lines of shell, simulated and in real time.

#include "src/testing/maelstrom/run.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/testing/maelstrom/planned.hpp"

namespace clio::maelstrom {
namespace {

using Weight = Mistake::Weight;

/// `reply TYPE [MEMBERS]` answers the message in $line.
constexpr const char* kShellNodeWords = R"sh(#!/bin/sh
field() { value=${line#*\"$1\":}; value=${value%%[,\}]*}; }
take() { read -r line || return; field src; src=$value; field dest; me=$value; field msg_id; id=$value; field type; type=$value; }
message() { printf '{"src":%s,"dest":%s,"body":{"type":"%s","in_reply_to":%s%s}}' "$me" "$src" "$1" "$id" "$2"; }
reply() { printf '%s\n' "$(message "$@")"; }
echoes() { while take; do field echo; reply echo_ok ",\"echo\":$value"; done; }
)sh";

class ShellNodes : public testing::Test {
 protected:
  void SetUp() override {
    if (!test::why_no_simulator().empty()) GTEST_SKIP() << test::why_no_simulator();
  }

  maelstrom::Run run(const std::string& script) {
    test_.bin = folder_.write("the node's script", kShellNodeWords + script);
    std::filesystem::permissions(test_.bin, std::filesystem::perms::owner_all);
    Result<maelstrom::Run, std::string> made = run_test(test_, {.folder = folder_.path()});
    EXPECT_TRUE(made) << made.error();
    return made ? std::move(made).value() : maelstrom::Run();
  }

  /// The sentence of the run's only mistake.
  std::string mistake(const std::string& script, const std::string& kind, Weight weight) {
    const maelstrom::Run made = run(script);
    std::string all;
    for (const Mistake& one : made.mistakes) all += one.sentence() + "\n";
    EXPECT_EQ(made.mistakes.size(), 1U) << all;
    if (made.mistakes.empty()) return "";
    EXPECT_EQ(made.mistakes[0].kind, kind) << all;
    EXPECT_EQ(made.mistakes[0].weight, weight) << all;
    return made.mistakes[0].sentence();
  }

  [[nodiscard]] std::string kept(const std::string& name) const {
    std::ostringstream text;
    text << std::ifstream(folder_ / name).rdbuf();
    return text.str();
  }

  /// Echoes at these times, in milliseconds.
  void plan(std::initializer_list<Micros> times, std::vector<Fault> faults, Micros duration = 3 * kSecond) {
    test_.scenario = scenario_of(test_, duration, {}, std::move(faults));
    for (const Micros at : times) test_.scenario->plan->push_back(call_of(at * kMillisecond, {.f = "echo", .value = "hello"}));
  }

  test::TemporaryFolder folder_;
  maelstrom::Test test_{.workload = Workload::echo, .nodes = {"n0"}, .concurrency = 1, .time_limit = 2 * kSecond};
};

#define EXPECT_SAYS(text, part) EXPECT_PRED_FORMAT2(testing::IsSubstring, part, text)

TEST_F(ShellNodes, GetTheirArgumentsAndTheCallersVariables) {
  test_.arguments = {"two words", "$HOME"};
  setenv("LEVEL_OF_A_NODE", "7", 1);
  setenv("SSH_TTY", "differs", 1);
  const maelstrom::Run made = run(R"(echo "$1|$2|$LEVEL_OF_A_NODE|$SSH_TTY|$PWD|$TMPDIR" >&2; take; reply init_ok; echoes)");
  unsetenv("LEVEL_OF_A_NODE");
  unsetenv("SSH_TTY");
  EXPECT_TRUE(made.mistakes.empty());
  EXPECT_EQ(made.abandoned, "");
  EXPECT_SAYS(made.history, ":type :ok");
  EXPECT_EQ(kept("node-logs/n0.log"), "two words|$HOME|7||/clio/data/n0|/clio/data/n0\n");
}

TEST_F(ShellNodes, BelowTheWorkingFolderDoNotLearnWhereThatIs) {
  const std::filesystem::path before = std::filesystem::current_path();
  std::filesystem::current_path(folder_.path());
  test_.arguments = {"first"};
  run(R"(echo "$0 $1" >&2; take; reply init_ok; echoes)");
  std::filesystem::current_path(before);
  EXPECT_EQ(kept("node-logs/n0.log"), "/clio/up/up/up/up/cwd/the node's script first\n");
}

TEST_F(ShellNodes, GiveTheSameBytesForASeedAndForItsScenario) {
  test_.nodes = {"a", "b"};
  test_.concurrency = 2;
  test_.nemeses = {Fault::Kind::partition, Fault::Kind::crash,       Fault::Kind::pause,
                   Fault::Kind::loss,      Fault::Kind::duplication, Fault::Kind::clock};
  test_.nemesis_interval = 300 * kMillisecond;
  const std::string script = "take; reply init_ok; echoes";
  const maelstrom::Run first = run(script);
  const std::string trace = kept("trace.jsonl");
  EXPECT_EQ(run(script).history, first.history);
  EXPECT_EQ(kept("trace.jsonl"), trace);
  test_.scenario = scenario_of(test_, test_.time_limit, planned_of(first.invoked), first.faults);
  EXPECT_EQ(run(script).history, first.history);
  test_.scenario.reset();
  test_.seed = 2;
  EXPECT_NE(run(script).history, first.history);
}

TEST_F(ShellNodes, AreToldOfOutputThatIsNoJson) {
  const std::string text = mistake("take; reply init_ok; echo starting; echo still; echoes", "not-json", Weight::invalid);
  EXPECT_SAYS(text, "n0, in line 2 of its output, wrote text that is not JSON");
  EXPECT_SAYS(text, "standard error. (2 times in all)\n  starting");
}

TEST_F(ShellNodes, AreToldOfAnUnflushedReply) {
  EXPECT_SAYS(mistake("take; { reply init_ok; cat >/dev/null; :; } | sort", "unflushed", Weight::crash), "Flush standard output");
}

TEST_F(ShellNodes, AreToldOfUnflushedRepliesAfterInit) {
  const maelstrom::Run made = run("take; reply init_ok; echoes | sort");
  ASSERT_FALSE(made.mistakes.empty());
  EXPECT_EQ(made.mistakes.back().kind, "unflushed");
  EXPECT_EQ(made.mistakes.back().line, 2U);
}

TEST_F(ShellNodes, AreToldOfAMissingNewline) {
  EXPECT_SAYS(mistake("take; message init_ok; echoes", "no-newline", Weight::crash), "in line 1 of its output, did not end its line");
}

TEST_F(ShellNodes, AreToldOfAWrongReplyToInit) {
  EXPECT_SAYS(mistake("take; id=0; reply init_ok; echoes", "wrong-in-reply-to", Weight::crash), "with in_reply_to 0; expected");
  EXPECT_SAYS(mistake("take; reply init; echoes", "init-failed", Weight::crash), R"(with the type "init"; expected)");
  EXPECT_SAYS(mistake("echo waiting >&2; cat >/dev/null", "init-failed", Weight::crash), "did not answer init within 10 s");
}

TEST_F(ShellNodes, AreToldOfAReplyToTheWrongDestination) {
  EXPECT_SAYS(mistake("take; src=$me; reply init_ok; cat >/dev/null", "wrong-dest", Weight::crash),
              R"(sent init_ok to n0, which is itself; expected "dest": "c0")");
  EXPECT_SAYS(run("take; src=$me; reply init_ok; take; exit 1").mistakes.at(0).text, "sent init_ok to n0");
  const std::string script = R"(take; reply init_ok; while take; do src=$me; [ "$type" = '"echo"' ] && reply echo_ok; done)";
  EXPECT_SAYS(mistake(script, "wrong-dest", Weight::warning), R"(sent echo_ok to n0, which is itself; expected "dest": "c2")");
}

TEST_F(ShellNodes, ThatSpinAreOfferedRealTime) {
  setenv("CLIO_SPIN_LIMIT", "100ms", 1);
  const maelstrom::Run made = run("while :; do :; done");
  unsetenv("CLIO_SPIN_LIMIT");
  EXPECT_SAYS(made.abandoned, "; use --runtime real to run the programs");
}

TEST_F(ShellNodes, ShowTheirProgressAndTheCommonestMessageWithoutChangingTheRun) {
  const std::string script =
      "take; reply init_ok; src=$me; reply ping; for i in 1 2 3; do reply gossip; done; take; take; take; take; echoes";
  plan({100}, {});
  const std::string history = run(script).history;
  std::ostringstream lines;
  EXPECT_EQ(run_test(test_, {.progress = &lines, .progress_after = {}}).value().history, history);
  EXPECT_SAYS(lines.str(), " s of the run; so far 1 operation and 4 server messages, 75 % of type \"gossip\".\n");
}

TEST_F(ShellNodes, ThatAreNeverAskedAfterARestartGetAWarning) {
  test_.nemeses = {Fault::Kind::crash};
  test_.nemesis_interval = 500 * kMillisecond;
  test_.rate = 100;
  const std::string script = "take; reply init_ok; echoes";
  EXPECT_SAYS(mistake(script, "restart-untested", Weight::warning), "Raise --time-limit or --concurrency");
  test_.concurrency = 200;
  EXPECT_TRUE(run(script).mistakes.empty());
}

TEST_F(ShellNodes, ThatExitAreReportedWithTheirLastWords) {
  const std::string text = mistake("take; reply init_ok; take; echo 'no handler' >&2; exit 3", "exited", Weight::crash);
  EXPECT_SAYS(text, "n0 exited with status 3 after line 1 of its output");
  EXPECT_SAYS(text, "\n  no handler");
  test_.workload = Workload::broadcast;
  EXPECT_SAYS(mistake("take; reply init_ok; take; exit 3", "exited", Weight::crash), "status 3");  // not also for ignoring topology
}

TEST_F(ShellNodes, KeepTheirFolderAndGetANewInitAfterAKill) {
  plan({100, 2500}, {{.kind = Fault::Kind::crash, .at = kSecond, .until = 2 * kSecond, .nodes = {kN0}}});
  const maelstrom::Run made = run(R"(take; echo "$type" >>lives; reply init_ok; echoes)");
  EXPECT_TRUE(made.mistakes.empty());
  EXPECT_EQ(kept("node-data/n0/lives"), "\"init\"\n\"init\"\n");
  EXPECT_EQ(kept("node-logs/n0.log"), "clio: killed by the nemesis\nclio: started again\n");
  EXPECT_EQ(made.history.find(":net-timeout"), std::string::npos);
}

TEST_F(ShellNodes, ThatDoNotComeBackAfterAKillHaveCrashed) {
  plan({100}, {{.kind = Fault::Kind::crash, .at = kSecond, .until = 2 * kSecond, .nodes = {kN0}}}, 15 * kSecond);
  const std::string script = "test -e lock && cat >/dev/null; : >lock; take; reply init_ok; echoes";
  EXPECT_SAYS(mistake(script, "init-failed", Weight::crash), "within 10 s of a restart");
}

TEST_F(ShellNodes, ThatWaitForAPeerForEverAfterAKillAreNamed) {
  plan({100}, {{.kind = Fault::Kind::crash, .at = kSecond, .until = 2 * kSecond, .nodes = {kN0}}}, 15 * kSecond);
  const std::string script = "take; test -e lock && src=$me && reply hello && cat >/dev/null && exit; : >lock; reply init_ok; echoes";
  EXPECT_SAYS(mistake(script, "not-back", Weight::warning), "was restarted, but had not replied to the init request when the run ended");
}

TEST_F(ShellNodes, GetOneInitInEachLife) {
  plan({2500}, {{.kind = Fault::Kind::crash, .at = kSecond, .until = 2 * kSecond, .nodes = {kN0}},
                {.kind = Fault::Kind::crash, .at = 2 * kSecond + 10, .until = 2 * kSecond + 20, .nodes = {kN0}}});
  const maelstrom::Run made = run(R"(take; reply init_ok; take; echo "$type" >&2; reply echo_ok ',"echo":"hello"'; cat >/dev/null)");
  EXPECT_TRUE(made.mistakes.empty());
  EXPECT_TRUE(kept("node-logs/n0.log").ends_with("clio: started again\n\"echo\"\n")) << kept("node-logs/n0.log");
}

TEST_F(ShellNodes, StayPausedThroughAKillAndThenGetTheirFullTimeForInit) {
  plan({20'000},
       {{.kind = Fault::Kind::pause, .at = kSecond, .until = 19 * kSecond, .nodes = {kN0}},
        {.kind = Fault::Kind::crash, .at = 2 * kSecond, .until = 3 * kSecond, .nodes = {kN0}}},
       21 * kSecond);
  const maelstrom::Run made = run("take; reply init_ok; echoes");
  EXPECT_TRUE(made.mistakes.empty());
  EXPECT_SAYS(made.history, ":type :ok");
}

TEST_F(ShellNodes, GetNothingButInitUntilTheyHaveAnsweredIt) {
  plan({2100}, {{.kind = Fault::Kind::crash, .at = kSecond, .until = 2 * kSecond, .nodes = {kN0}}});
  const maelstrom::Run made = run("take; timeout 1 head -n 1 >&2; reply init_ok; echoes");
  EXPECT_EQ(kept("node-logs/n0.log").find("hello"), std::string::npos);
  EXPECT_SAYS(made.history, ":type :ok");
}

TEST_F(ShellNodes, MayWaitForEachOtherInARingBeforeTheyAnswerInit) {
  test_.nodes = {"1", "2", "3"};
  const maelstrom::Run made = run(R"sh(take; client=$src; src=\"$(($(echo "$me" | tr -d \") % 3 + 1))\"; reply hello
                                       read -r _; src=$client; reply init_ok; echoes)sh");
  EXPECT_EQ(made.abandoned, "");
  EXPECT_TRUE(made.mistakes.empty());
}

TEST_F(ShellNodes, SeeTheirClockJumpAndComeBack) {
  plan({500, 1500, 2500}, {{.kind = Fault::Kind::clock, .at = kSecond, .until = 2 * kSecond, .nodes = {kN0}, .amount = -60 * kSecond}});
  run(R"(take; reply init_ok; while take; do date +%s >&2; reply echo_ok ',"echo":"hello"'; done)");
  long before = 0, during = 0, after = 0;
  std::istringstream(kept("node-logs/n0.log")) >> before >> during >> after;
  EXPECT_EQ(during - before, -59);
  EXPECT_EQ(after - before, 2);
}

TEST_F(ShellNodes, AnswerOnlyAfterAPause) {
  plan({1100}, {{.kind = Fault::Kind::pause, .at = kSecond, .until = 2 * kSecond, .nodes = {kN0}}});
  run("take; reply init_ok; echoes");
  const std::string trace = kept("trace.jsonl");
  ASSERT_NE(trace.find(R"("answered")"), std::string::npos);
  EXPECT_GT(trace.find(R"("answered")"), trace.find(R"("healed")"));
}

TEST_F(ShellNodes, InRealTimeGetMessagesThatAreLargerThanAPipe) {
  test_.runtime = RuntimeKind::tcp;
  test_.scenario = scenario_of(test_, 100 * kMillisecond, {{.f = "echo", .value = std::string(300'000, 'x')}});
  const maelstrom::Run made = run(R"(take; reply init_ok; head -n 1 >big; tr -cd x <big | wc -c >&2; tr -d x <big | echoes; cat)");
  EXPECT_EQ(kept("node-logs/n0.log"), "300000\n");
  EXPECT_SAYS(made.history, ":type :ok");
}

}  // namespace
}  // namespace clio::maelstrom
