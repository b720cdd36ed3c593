// The limits of cgroups are read from files that stand in for /proc and /sys.
#include "adapters/process_memory.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <vector>

#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

TEST(CgroupMemoryLimit, IsTheLowestOnTheWayToTheRootInVersion2) {
  const test::TemporaryFolder root;
  root.write("proc/self/cgroup", "0::/ci.slice/job: 7/step\n");
  root.write("sys/fs/cgroup/ci.slice/job: 7/step/memory.max", "max\n");
  EXPECT_EQ(cgroup_memory_limit(root.path()), std::nullopt);
  root.write("sys/fs/cgroup/ci.slice/job: 7/memory.max", "3000\n");
  root.write("sys/fs/cgroup/ci.slice/memory.max", "2000\n");
  root.write("sys/fs/cgroup/other.slice/memory.max", "1000\n");
  EXPECT_EQ(cgroup_memory_limit(root.path()), 2000u);
}

TEST(CgroupMemoryLimit, IsThatOfTheMemoryControllerInVersion1) {
  const test::TemporaryFolder root;
  root.write("proc/self/cgroup", "5:cpu,cpuacct:/small\n4:blkio,memory:/jobs/7\n1:name=systemd:/small\n0::/\n");
  root.write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
  root.write("sys/fs/cgroup/memory/small/memory.limit_in_bytes", "1000\n");
  root.write("sys/fs/cgroup/memory/jobs/7/memory.limit_in_bytes", "5000\n");
  EXPECT_EQ(cgroup_memory_limit(root.path()), 5000u);
}

TEST(CgroupMemoryLimit, IsFoundAtTheMountOfAContainer) {
  const test::TemporaryFolder root;
  EXPECT_EQ(cgroup_memory_limit(root.path()), std::nullopt);
  root.write("proc/self/cgroup", "4:memory:/docker/0123abcd\n");
  root.write("sys/fs/cgroup/memory/memory.limit_in_bytes", "4000\n");
  EXPECT_EQ(cgroup_memory_limit(root.path()), 4000u);
}

TEST(ProcessMemory, CountsWhatTheProcessHasTouched) {
  constexpr std::size_t kBytes = std::size_t{64} << 20;
  const std::vector<char> touched(kBytes, 1);
  const MemoryUse use = process_memory();
  EXPECT_GT(use.used, kBytes / 2) << touched.back();
  EXPECT_GT(use.ceiling, use.used);
}

#if !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)  // they reserve more than any such limit
TEST(ProcessMemory, HasItsCeilingAtThreeQuartersOfAResourceLimit) {
  const std::size_t lower = process_memory().ceiling / 4 * 4;
  rlimit before{};
  ASSERT_EQ(getrlimit(RLIMIT_DATA, &before), 0);
  const rlimit lowered{.rlim_cur = lower, .rlim_max = before.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_DATA, &lowered), 0);
  const MemoryUse use = process_memory();
  ASSERT_EQ(setrlimit(RLIMIT_DATA, &before), 0);
  EXPECT_EQ(use.ceiling, lower / 4 * 3);
}
#endif

}  // namespace
}  // namespace clio
