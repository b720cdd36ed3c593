// clio watch exits with 0 only if every line of the recording was judged.

#include <gtest/gtest.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <functional>
#include <sstream>
#include <utility>

#include "src/apps/cli/program.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::watch {
namespace {

/// Text that does something, once, when a phrase has been written to it.
class TextWithTrigger : public std::stringbuf {
 public:
  TextWithTrigger(std::string phrase, std::function<void()> action) : phrase_(std::move(phrase)), action_(std::move(action)) {}

 protected:
  int sync() override {
    if (action_ && view().contains(phrase_)) std::exchange(action_, nullptr)();
    return 0;
  }

 private:
  std::string phrase_;
  std::function<void()> action_;
};

class WatchEveryLine : public testing::Test {
 protected:
  /// Writes 1 and 2, then reads a value.
  static std::string run_that_reads(int value) {
    return R"({"clio_recording":1}
{"invoke":0,"process":0,"op":"write","value":1,"time":1}
{"complete":0,"status":"ok","time":2}
{"invoke":1,"process":0,"op":"write","value":2,"time":3}
{"complete":1,"status":"ok","time":4}
{"invoke":2,"process":1,"op":"read","time":5}
{"complete":2,"status":"ok","value":)" +
           std::to_string(value) + ",\"time\":6}\n";
  }

  /// The exit status. `meanwhile` is done at the first status line, when the beginning of the file has been read.
  int watched(std::vector<std::string> arguments, std::function<void()> meanwhile = nullptr) {
    TextWithTrigger text("operations in memory", std::move(meanwhile));
    std::ostream stream(&text);
    Console console{.out = stream, .err = stream};
    arguments.insert(arguments.begin(), {"watch", path_, "--status", "0.001"});
    const int status = run_program(arguments, console);
    said_ = text.str();
    return status;
  }
  void record(const std::string& text) const { std::ofstream(path_) << text; }
  void append_and_interrupt(const std::string& text) const {
    std::ofstream(path_, std::ios::app) << text;
    (void)std::raise(SIGINT);
  }
  [[nodiscard]] bool said(const char* phrase) const { return said_.contains(phrase); }

  test::TemporaryFolder folder_;
  std::string path_ = folder_.write("run.rec", run_that_reads(2)), checkpoint_ = path_ + ".watch", said_;
};

TEST_F(WatchEveryLine, JudgesTheLastLinesWhenItIsInterrupted) {
  EXPECT_EQ(watched({}, [&] { append_and_interrupt(""); }), 0) << said_;
  EXPECT_TRUE(said("interrupted at line 7")) << said_;
  const std::string stale =
      "{\"invoke\":3,\"process\":1,\"op\":\"read\",\"time\":7}\n{\"complete\":3,\"status\":\"ok\",\"value\":1,\"time\":8}\n";
  EXPECT_EQ(watched({}, [&] { append_and_interrupt(stale); }), 1) << said_;
  EXPECT_TRUE(said("run.rec:9: violates")) << said_;
}

TEST_F(WatchEveryLine, IsUnknownWhenItIsInterruptedFarBehind) {
  EXPECT_EQ(watched({}, [&] { append_and_interrupt(std::string(std::size_t{6} << 20, ' ') + "\n"); }), 3) << said_;
  EXPECT_TRUE(said("interrupted before the rest of the recording was read")) << said_;
}

TEST_F(WatchEveryLine, RefusesAFileThatWasRotatedOrOverwritten) {
  const auto rotate = [&] {
    std::filesystem::rename(path_, path_ + ".1");
    record(run_that_reads(2));
  };
  EXPECT_EQ(watched({"--idle", "0"}, rotate), 2);
  EXPECT_TRUE(said("rotated or replaced")) << said_;
  EXPECT_EQ(watched({"--idle", "0"}, [&] { record(run_that_reads(1)); }), 2);
  EXPECT_TRUE(said("overwritten")) << said_;
}

TEST_F(WatchEveryLine, RefusesAFileThatWasOverwrittenFarFromItsEnd) {
  const std::string padding(10'000, '\n');
  record(run_that_reads(2) + padding);
  EXPECT_EQ(watched({"--idle", "0"}, [&] { record(run_that_reads(1) + padding + "\n"); }), 2);
  EXPECT_TRUE(said("overwritten")) << said_;
}

TEST_F(WatchEveryLine, RefusesTheCheckpointOfAnotherRunOfTheSameLength) {
  EXPECT_EQ(watched({"--idle", "0", "--checkpoint", checkpoint_}), 0);
  record(run_that_reads(1));
  EXPECT_EQ(watched({"--idle", "0", "--checkpoint", checkpoint_}), 2);
  EXPECT_TRUE(said("the recording does not match the checkpoint")) << said_;
}

TEST_F(WatchEveryLine, BeginsAgainWithACheckpointThatHasNoDigest) {
  std::ofstream(checkpoint_) << R"({"clio_watch":1,"position":)" << run_that_reads(1).size()
                             << R"(,"lines":7,"operations":3,"horizon":5,"ends_dropped":false,"real_time_limited":false,)"
                                R"("others_limited":false,"archived":true,"models":[{"id":"linearizable","violations":0,"unknown_from":0,)"
                                R"("why":"","judged":true}],"held":1,"dropped_bytes":0})"
                                "\n1 4294967295 {\"clio_recording\":1}\n";
  record(run_that_reads(1));
  EXPECT_EQ(watched({"--idle", "0", "--checkpoint", checkpoint_}), 1);
  EXPECT_TRUE(said("is checked from its first line")) << said_;
}

TEST_F(WatchEveryLine, JudgesByAScriptAndKeepsItsCheckpointApart) {
  const std::string script = path_ + ".lua";
  std::ofstream(script) << "function write(state, op) state.first = state.first or op.value end\n"
                           "function read(state) return state.first end\n";
  record(run_that_reads(2));
  EXPECT_EQ(watched({"--idle", "0", "--object", script}), 1) << said_;
  record(run_that_reads(1));
  EXPECT_EQ(watched({"--idle", "0", "--object", script, "--checkpoint", checkpoint_}), 0) << said_;
  EXPECT_EQ(watched({"--idle", "0", "--checkpoint", checkpoint_}), 2);
  EXPECT_TRUE(said("a different --object")) << said_;
}

TEST_F(WatchEveryLine, IsUnknownWithoutAnOperation) {
  for (const char* text : {"", "{\"clio_recording\":1}\n"}) {
    record(text);
    EXPECT_EQ(watched({"--idle", "0"}), 3);
    EXPECT_TRUE(said("no operation")) << said_;
  }
}

TEST_F(WatchEveryLine, WarnsOfATornLastLine) {
  record(run_that_reads(2) + "{\"invoke\":3,\"pro");
  EXPECT_EQ(watched({"--idle", "0"}), 0);
  EXPECT_TRUE(said("warning: line 8 is truncated")) << said_;
}

}  // namespace
}  // namespace clio::watch
