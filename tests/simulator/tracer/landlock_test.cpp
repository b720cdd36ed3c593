// The second barrier for programs in images, without the first.
#include "src/simulator/tracer/image/landlock.hpp"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "base/files/temporary.hpp"

namespace clio::tracer {
namespace {

TEST(WriteBarrier, AllowsChangesOnlyInItsDirectories) {
  const TemporaryFolder inside, outside;
  std::ofstream(outside / "kept") << "kept";
  const WriteBarrier barrier({inside.path()});
  if (!barrier.is_available()) GTEST_SKIP() << "this kernel lacks Landlock";
  const std::string script = "cd " + inside.path().string() + " && mkdir a b && : > a/file && ln a/file b/link && : > /dev/null; cd " +
                             outside.path().string() + "; exec 2> /dev/null; mkdir new; echo x >> kept; rm -f kept; ln kept " +
                             inside / "stolen";
  const pid_t child = fork();
  if (child == 0) _exit(barrier.enforce() ? execl("/bin/sh", "sh", "-c", script.c_str(), nullptr) : EXIT_FAILURE);
  ASSERT_EQ(waitpid(child, nullptr, 0), child);
  EXPECT_TRUE(std::filesystem::exists(inside / "b/link"));
  EXPECT_FALSE(std::filesystem::exists(inside / "stolen"));
  EXPECT_FALSE(std::filesystem::exists(outside / "new"));
  EXPECT_EQ(std::filesystem::file_size(outside / "kept"), 4U);
}

}  // namespace
}  // namespace clio::tracer
