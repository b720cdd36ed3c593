// Memory that processes share: System V segments and /dev/shm. Perl has the system calls built in.
#include <sys/ipc.h>
#include <sys/shm.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "tests/simulator/tracer/simulated.hpp"

namespace clio::test {
namespace {

class SharedMemory : public SimulatorTest {
 protected:
  void SetUp() override {
    SimulatorTest::SetUp();
    if (std::system("perl -e '' 2>/dev/null") != 0) GTEST_SKIP() << "perl is not installed";
  }
  /// Flags: 01000 is IPC_CREAT and 02000 is IPC_EXCL. Commands of shmctl: 0 is IPC_RMID.
  static std::string perl(const std::string& script) { return "perl -e '" + script + "'"; }
};

TEST_F(SharedMemory, ASegmentOutlivesItsProcessUntilItIsRemoved) {
  Simulated simulated;
  EXPECT_EQ(simulated.run(perl(R"(print $id = shmget(42, 100, 03600); shmwrite($id, "kept", 0, 4) or die)")).output, "1");
  EXPECT_EQ(simulated.run(perl(R"(shmread(shmget(42, 0, 0), $text, 0, 4) or die; print $text)")).output, "kept");
  EXPECT_EQ(simulated.run(perl(R"(shmget(42, 100, 03600); print $! + 0)")).output, std::to_string(EEXIST));
  EXPECT_EQ(simulated.run(perl(R"(shmget(42, 101, 0); print $! + 0)")).output, std::to_string(EINVAL));
  EXPECT_EQ(simulated.run(perl(R"(shmctl(1, 0, 0) or die; shmget(42, 0, 0); print $! + 0)")).output, std::to_string(ENOENT));
  EXPECT_EQ(simulated.run(perl(R"(shmread(1, $text, 0, 4); print $! + 0)")).output, std::to_string(EINVAL));
  EXPECT_TRUE(simulated.remarks().empty());
}

TEST_F(SharedMemory, KeysBelongToOneHost) {
  constexpr key_t kKey = 0x636c696f;
  Simulated simulated;
  const std::string create = perl("print shmget(" + std::to_string(kKey) + ", 100, 03600)");
  EXPECT_EQ(simulated.run(create, 0).output, "1");
  EXPECT_EQ(simulated.run(create, 1).output, "1");
  EXPECT_EQ(shmget(kKey, 0, 0), -1) << "the real machine has the key";
}

TEST_F(SharedMemory, WorksAfterAChangeOfUser) {
  if (geteuid() != 0) GTEST_SKIP() << "only root can change its user";
  Simulated simulated;
  const std::string script = R"($> = 65534; $id = shmget(0, 9, 0600); shmwrite($id, "mine", 0, 4); shmread($id, $text, 0, 4); print $text)";
  const SimulatedProgram& program = simulated.run(perl(script));
  EXPECT_EQ(program.output, "mine") << program.errors;
}

TEST_F(SharedMemory, EachHostHasItsOwnDevShmUntilTheRunEnds) {
  const TemporaryFolder data;
  {
    Simulated simulated({.data_folder = data.path()});
    EXPECT_EQ(simulated.run("echo zero > /dev/shm/clio-test && ls /dev/shm", 0).output, "clio-test\n");
    EXPECT_EQ(simulated.run("ls /dev/shm; echo one > /dev/shm/clio-test", 1).output, "");
    EXPECT_EQ(simulated.run("cat /dev/shm/clio-test", 0).output, "zero\n");
    EXPECT_FALSE(std::filesystem::exists("/dev/shm/clio-test"));
  }
  EXPECT_FALSE(std::filesystem::exists(data.path() / ".clio-shm"));
}

}  // namespace
}  // namespace clio::test
