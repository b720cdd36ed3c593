// Files that somebody else writes to while they are read.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "adapters/format.hpp"
#include "base/files/input_text.hpp"
#include "base/files/opened_file.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

namespace fs = std::filesystem;

const std::string kWriteLine = "{\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":1}\n";

class ChangingFiles : public testing::Test {
 protected:
  /// A file of several pages, written a while ago.
  std::string old_file() {
    std::string text;
    for (int i = 0; i < 1000; ++i) text += kWriteLine;
    std::string path = folder_.write("run.jsonl", text);
    fs::last_write_time(path, fs::file_time_type::clock::now() - std::chrono::hours(1));
    return path;
  }
  /// What is read of a file that is opened first and changed then.
  template <class Change>
  static std::string read_after(const std::string& path, Change change) {
    const auto opened = OpenedFile::open(path);
    EXPECT_TRUE(opened);
    change();
    const auto input = InputText::file(*opened);
    return input ? (input->grew() ? "grown: " : "") + std::to_string(input->text().size() / kWriteLine.size()) + " lines"
                 : input.error().message;
  }

  test::TemporaryFolder folder_;
};

TEST_F(ChangingFiles, ThatBecomeShorterAreRefused) {
  const std::string path = old_file();
  EXPECT_EQ(read_after(path, [&] { fs::resize_file(path, 100); }),
            "the file became shorter while Clio was reading it; only appending is safe, so run the check again when the file is complete");
}

TEST_F(ChangingFiles, ThatAreRewrittenAreNoticedAndThoseThatGrowAreNotMistakenForThem) {
  const std::string path = old_file();
  const auto opened = OpenedFile::open(path);
  ASSERT_TRUE(opened);
  std::string text(opened->size(), '\0');
  EXPECT_EQ(opened->read(text).value(), OpenedFile::Meanwhile::same);
  std::ofstream(path, std::ios::app | std::ios::binary) << kWriteLine;
  EXPECT_TRUE(opened->begins_with(text));
  std::fstream(path, std::ios::in | std::ios::out | std::ios::binary).seekp(40000) << "2";
  EXPECT_FALSE(opened->begins_with(text));
}

TEST_F(ChangingFiles, ThatGrowAreReadAsTheyWereUpToTheLastWholeLine) {
  const std::string path = old_file();
  const auto append = [&] { std::ofstream(path, std::ios::app | std::ios::binary) << kWriteLine; };
  EXPECT_EQ(read_after(path, append), "grown: 1000 lines");
  fs::resize_file(path, 5 * kWriteLine.size() + 10);
  fs::last_write_time(path, fs::file_time_type::clock::now() - std::chrono::hours(1));
  EXPECT_EQ(read_after(path, append), "grown: 5 lines");
}

TEST_F(ChangingFiles, ThatAreReplacedOrDeletedAreReadAsTheyWere) {
  const std::string path = old_file();
  EXPECT_EQ(read_after(path, [&] { fs::rename(folder_.write("other.jsonl", "{}"), path); }), "1000 lines");
  const std::string again = old_file();
  EXPECT_EQ(read_after(again, [&] { fs::remove(again); }), "1000 lines");
}

/// Reads as the native format does, once the file is empty.
std::string emptied;
HistoryOrErrors read_emptied(std::string_view text, const ReadOptions& options) {
  fs::resize_file(emptied, 0);
  return format_named("native")->read(text, options);
}

TEST_F(ChangingFiles, AreReadBeforeTheirReaderBegins) {
  emptied = old_file();
  const Format format{.id = "native", .title = "", .extensions = {}, .recognises = nullptr, .read = read_emptied};
  const auto loaded = load(emptied, &format);
  ASSERT_TRUE(loaded) << loaded.error().front().message;
  EXPECT_EQ(loaded->history.size(), 1000u);
}

}  // namespace
}  // namespace clio
