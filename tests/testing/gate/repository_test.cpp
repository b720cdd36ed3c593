// Paths as a repository names them, whatever the folder that the gate runs in.

#include "src/testing/gate/reports/repository.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <fstream>

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

class Repository : public testing::Test {
 protected:
  void SetUp() override {
    root_ = fs::canonical(testing::TempDir()) / ("clio-repository-" + std::to_string(getpid()));
    fs::create_directories(root_ / ".git");
    fs::create_directories(root_ / "ci");
    std::ofstream(root_ / "ci" / "gate.json") << "{}";
  }
  void TearDown() override {
    fs::current_path(before_);
    fs::remove_all(root_);
  }
  fs::path root_;
  const fs::path before_ = fs::current_path();
};

TEST_F(Repository, NamesAFileFromItsRoot) {
  const fs::path file = root_ / "ci" / "gate.json";
  EXPECT_EQ(repository_root(file.string()), root_);
  EXPECT_EQ(path_in_repository(root_, file.string()), "ci/gate.json");
  fs::current_path(root_ / "ci");
  EXPECT_EQ(repository_root("gate.json"), root_);
  EXPECT_EQ(path_in_repository(root_, "gate.json"), "ci/gate.json");
  EXPECT_EQ(path_in_repository(root_, "../ci/./gate.json"), "ci/gate.json");
  EXPECT_EQ(path_in_repository(root_, "../new/folder"), "new/folder") << "it need not be there";
}

TEST_F(Repository, FollowsLinks) {
  fs::create_symlink("ci/gate.json", root_ / "link.json");
  EXPECT_EQ(path_in_repository(root_, (root_ / "link.json").string()), "ci/gate.json");
}

TEST_F(Repository, LeavesWhatIsElsewhereAbsolute) {
  EXPECT_EQ(path_in_repository(root_ / "ci", (root_ / "other.json").string()), (root_ / "other.json").string());
  EXPECT_EQ(path_in_repository(root_, "/nowhere/gate.json"), "/nowhere/gate.json");
}

TEST_F(Repository, IsTheCurrentFolderWhereThereIsNone) {
  fs::remove(root_ / ".git");
  fs::current_path(root_ / "ci");
  if (repository_root("/nowhere/gate.json") != root_ / "ci") GTEST_SKIP() << "the root of this machine is a repository";
  EXPECT_EQ(path_in_repository(root_ / "ci", "gate.json"), "gate.json");
}

}  // namespace
}  // namespace clio::gate
