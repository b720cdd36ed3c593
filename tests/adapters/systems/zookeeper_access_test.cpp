// `record --at` with a chroot of ZooKeeper that belongs to a user. Java takes its time, so the test with a server runs at night.
#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "tests/adapters/systems/guarded_store.hpp"

namespace clio {
namespace {

class GuardedZookeeper : public test::GuardedStore {
 protected:
  GuardedZookeeper() : GuardedStore("zookeeper", "command -v java && ls /usr/share/java/zookeeper.jar") {}
};

TEST_F(GuardedZookeeper, RefusesTlsAndHalfALogin) {
  expect_denied("--at " + address_ + " --tls-ca " + tls_->ca, "", "TLS is not supported for ZooKeeper");
  expect_denied("--at " + address_, "CLIO_PASSWORD=hunter2", "a password is given, but no user");
  expect_denied("--at " + address_ + " --user me", "", "a user is given, but no password");
}

TEST_F(GuardedZookeeper, WorksBelowAChrootAndSaysWhyNot) {
  if (std::getenv("CLIO_SOAK") == nullptr) GTEST_SKIP() << "this test is slow and runs at night; set CLIO_SOAK=1 to run it";
  const test::RunningServer server(
      "printf '%s\\n' dataDir=data admin.enableServer=false clientPortAddress=127.0.0.1 clientPort=" + std::to_string(port_) +
          " > zoo.cfg; exec java -Xmx256m -XX:TieredStopAtLevel=1 -cp /usr/share/java/zookeeper.jar "
          "org.apache.zookeeper.server.ZooKeeperServerMain ./zoo.cfg",
      port_);
  // A node that Clio creates as a user belongs to that user, so the key "app" can serve as a guarded chroot.
  const std::string password = "CLIO_PASSWORD=hunter2", chroot = address_ + "/app";
  expect_linearizable("--at " + address_);
  ASSERT_TRUE(ask("--at zookeeper://me:hunter2@" + address_, {R"({"id":1,"op":"write","key":"app","value":1})"}).has(R"("status":"ok")"));

  expect_denied("--user me --key-prefix '' --at " + chroot, "CLIO_PASSWORD=hunter3", "/app/k0: not authenticated");
  expect_denied("--key-prefix '' --at " + chroot, "", "/app/k0: not authenticated");
  expect_denied("--at " + address_ + "/nowhere", "", "no node (its parent /nowhere does not exist");
  expect_denied("--user me --key-prefix a/ --at " + chroot, password, "its parent /app/a does not exist");
  expect_denied("--at " + address_ + "/a//b", "", "must make a valid path");

  const std::string read = R"({"id":1,"op":"read","key":"app/k0"})";
  EXPECT_TRUE(ask("--at zk://me:hunter2@" + address_, {read}).has(R"("value":null)")) << "a rehearsal creates nothing";
  expect_linearizable("--cas-ratio 0.3 --key-prefix '' --at zk://me@localhost:" + std::to_string(port_) + "/app/", password);
  EXPECT_TRUE(history().has(R"("node":"n0")"));
  EXPECT_TRUE(ask("--at zk://me:hunter2@" + address_, {read}).has(R"("version")")) << "the run's keys are below the chroot";
  expect_denied("--user me --at " + chroot, "CLIO_PASSWORD=hunter3", "not authenticated");
}

}  // namespace
}  // namespace clio
