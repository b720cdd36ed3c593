// The command: what it prints, how it exits, and going on from a checkpoint.

#include <gtest/gtest.h>
#include <unistd.h>

#include <array>
#include <fstream>
#include <sstream>

#include "src/analysis/watch/growing_file.hpp"
#include "src/apps/cli/program.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::watch {
namespace {

const std::string kBeginning =
    "{\"clio_recording\":1}\n"
    "{\"invoke\":0,\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":1,\"time\":1}\n"
    "{\"complete\":0,\"status\":\"ok\",\"time\":2}\n"
    "{\"invoke\":1,\"process\":1,\"op\":\"read\",\"key\":\"x\",\"time\":3}\n";
const std::string kStaleEnd = "{\"complete\":1,\"status\":\"ok\",\"value\":null,\"time\":4}\n";

struct Said {
  int status = 0;
  std::string text;
};
Said watch(std::vector<std::string> arguments) {
  std::ostringstream text;
  Console console{.out = text, .err = text};
  arguments.insert(arguments.begin(), {"watch", "--idle", "0"});
  const int status = run_program(arguments, console);
  return {status, text.str()};
}

TEST(WatchCommand, TellsTheLineAndExitsWithOne) {
  const test::TemporaryFolder folder;
  const Said said = watch({folder.write("run.rec", kBeginning + kStaleEnd)});
  EXPECT_EQ(said.status, 1);
  EXPECT_NE(said.text.find("run.rec:5: violates linearizable\n"), std::string::npos) << said.text;
  EXPECT_NE(said.text.find("lines 2, 4; --proof shows each step"), std::string::npos) << said.text;
}

TEST(WatchCommand, GoesOnFromItsCheckpoint) {
  const test::TemporaryFolder folder;
  const std::string recording = folder.write("run.rec", kBeginning), checkpoint = recording + ".watch";
  EXPECT_EQ(watch({"--allow-untested", "--checkpoint", checkpoint, recording}).status, 0);
  std::ofstream(recording, std::ios::app) << kStaleEnd;
  const Said said = watch({"--checkpoint", checkpoint, recording});
  EXPECT_EQ(said.status, 1);
  EXPECT_NE(said.text.find("resuming after line 4"), std::string::npos) << said.text;
  EXPECT_NE(said.text.find("run.rec:5: violates linearizable"), std::string::npos) << said.text;

  const Said other =
      watch({"--checkpoint", checkpoint, folder.write("other.rec", "{\"clio_recording\":1,\"name\":\"another\"}\n" + kBeginning)});
  EXPECT_EQ(other.status, 2);
  EXPECT_NE(other.text.find("starts differently; expected the same recording"), std::string::npos) << other.text;
  EXPECT_EQ(watch({"--checkpoint", checkpoint, "-m", "cache", recording}).status, 2);
}

TEST(WatchCommand, ExplainsTenViolationsUnlessItPrintsJson) {
  std::ostringstream text;
  text << kBeginning << kStaleEnd;
  for (int id = 2; id <= 12; ++id) {
    text << R"({"invoke":)" << id << R"(,"process":1,"op":"read","key":"x","time":)" << 10 * id << "}\n";
    text << R"({"complete":)" << id << R"(,"status":"ok","value":null,"time":)" << 10 * id + 1 << "}\n";
  }
  const test::TemporaryFolder folder;
  const std::string recording = folder.write("run.rec", text.str());
  const auto count = [](const std::string& whole, const std::string& part) {
    std::size_t found = 0;
    for (std::size_t at = whole.find(part); at != std::string::npos; at = whole.find(part, at + 1)) ++found;
    return found;
  };
  const Said said = watch({"--keep-going", recording});
  EXPECT_EQ(said.status, 1);
  EXPECT_EQ(count(said.text, "is violated: stale read"), 10u) << said.text;
  EXPECT_EQ(count(said.text, ": violates linearizable: process 1 found no value\n"), 2u) << said.text;
  EXPECT_EQ(count(said.text, "violated, 12 times"), 1u) << said.text;
  EXPECT_EQ(count(watch({"--keep-going", "--json", recording}).text, R"("anomaly":"stale-read")"), 12u);
}

TEST(WatchCommand, NeverReplacesAnythingButACheckpoint) {
  const test::TemporaryFolder folder;
  const std::string recording = folder.write("run.rec", kBeginning), notes = folder.write("notes", "mine");
  EXPECT_EQ(watch({"--checkpoint", notes, recording}).status, 2);
  EXPECT_EQ(watch({"--checkpoint", recording, recording}).status, 2);
}

TEST(WatchCommand, NamesTheModelsThatNeedTheWholeRecording) {
  const Said said = watch({"-m", "sequential", "missing.rec"});
  EXPECT_EQ(said.status, 2);
  EXPECT_NE(said.text.find("sequential can be checked only on a complete recording"), std::string::npos) << said.text;
}

TEST(GrowingFile, FollowsAFileAndSaysWhenItShrinks) {
  const test::TemporaryFolder folder;
  const std::string path = folder.write("run.rec", "one");
  Result<GrowingFile, std::string> file = GrowingFile::open(path);
  ASSERT_TRUE(file.has_value());
  std::string_view piece;
  const std::chrono::milliseconds at_once{0};
  EXPECT_EQ(file->read(piece, at_once).value(), GrowingFile::State::data);
  EXPECT_EQ(piece, "one");
  EXPECT_EQ(file->read(piece, at_once).value(), GrowingFile::State::nothing);
  std::ofstream(path, std::ios::app) << "two";
  EXPECT_EQ(file->bytes_behind(), 3u);
  EXPECT_EQ(file->read(piece, at_once).value(), GrowingFile::State::data);
  EXPECT_EQ(piece, "two");
  ASSERT_EQ(::truncate(path.c_str(), 1), 0);
  EXPECT_FALSE(file->read(piece, at_once).has_value());
}

}  // namespace
}  // namespace clio::watch
