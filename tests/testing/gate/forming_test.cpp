// The steps of a server file that form a cluster, and what holds until it is formed.
#include <unistd.h>

#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class FormingACluster : public GateOfServers {
 protected:
  static constexpr const char* kServer = "exec /usr/bin/python3 -S tiny_store.py server {port} {folder}";

  int record(const std::string& options = "") {
    file_["client"] = "exec /usr/bin/python3 -S tiny_store.py client {ports[0]}";
    root_.write("a project/servers.json", file_.dump());
    return shell("\"$clio\" record --server-file servers.json --nodes 2 --clients 1 --ops 30 --think 200ms --folder run -o run.jsonl " +
                 options);
  }
  [[nodiscard]] std::string log(const std::string& name) const { return text_of(project_ / "run/logs" / (name + ".log")); }
  [[nodiscard]] static std::size_t times(const std::string& text, const std::string& part) {
    std::size_t count = 0;
    for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
    return count;
  }

  nlohmann::json file_ = {{"processes", {{{"command", kServer}}}}};
};

TEST_F(FormingACluster, RunsInitOnceAndTheFirstStartOnce) {
  file_["processes"][0] = {{"first_start", std::string("echo bootstrap; sleep 1; ") + kServer},
                           {"command", std::string("echo join; ") + kServer}};
  // It fails the first time.
  file_["init"] =
      "/usr/bin/python3 -c 'import socket; socket.create_connection((\"127.0.0.1\", {ports[1]}))' && echo >>tries && [ $(wc -l <tries) = 2 "
      "]";
  file_["ready"] = "[ $(wc -l <tries) = 2 ]";
  ASSERT_EQ(record("--faults crash,crash_every=500ms,crash_for=100ms"), 0) << said();
  EXPECT_EQ(text_of(project_ / "tries"), "\n\n");
  EXPECT_EQ(times(log("n1-server"), "bootstrap"), 1U);
  EXPECT_EQ(times(log("n1-server"), "join"), times(log("n1-server"), "clio: started") - 1);
  EXPECT_GT(times(log("n1-server"), "join"), 0U);
}

TEST_F(FormingACluster, SaysWhyInitHasNotSucceeded) {
  file_["init"] = "echo no quorum; exit 3";
  EXPECT_EQ(record("--liveness 2s"), 2);
  EXPECT_NE(said().find("the init command exited with status 3\n  no quorum"), std::string::npos) << said();
}

TEST_F(FormingACluster, KeepsWhatWasWrittenBeforeTheFirstOperation) {
  file_["setup"] = "echo made >{folder}/unsynced";
  file_["processes"][0]["command"] = std::string("grep made {folder}/unsynced && ") + kServer;
  EXPECT_EQ(record("--faults disk,kills=0,torn=0,crash,crash_every=500ms,crash_for=100ms"), 0) << said();
  EXPECT_GT(times(log("n0-server"), "lost power"), 0U);
}

TEST_F(FormingACluster, FillsPlaceholdersBesideAProcessOfNoNode) {
  file_["environment"] = {{"OWN", "{port}"}, {"ALL", "{ports}"}};
  file_["processes"].push_back({{"name", "watcher"}, {"node", "none"}, {"command", "echo \"[$OWN] $ALL\"; exec sleep 1000"}});
  ASSERT_EQ(record(), 0) << said();
  EXPECT_NE(log("n2-watcher").find("[] 2"), std::string::npos) << log("n2-watcher");
}

TEST_F(FormingACluster, LetsAServerChangeItsUser) {
  if (geteuid() != 0) GTEST_SKIP() << "only root can change its user";
  root_.write("a project/as_nobody.py",
              "import os\nsource = open('tiny_store.py').read()\nos.setgid(65534)\nos.setuid(65534)\nexec(source)\n");
  file_["setup"] = "chown 65534 {folder}";
  file_["processes"][0]["command"] = "exec /usr/bin/python3 -S as_nobody.py server {port} {folder}";
  std::filesystem::permissions(root_.path(), std::filesystem::perms::others_exec, std::filesystem::perm_options::add);
  EXPECT_EQ(record("--faults disk,crash,crash_every=500ms,crash_for=100ms"), 0) << said();
  EXPECT_EQ(shell("\"$clio\" check -m linearizable run.jsonl"), 0) << said();
}

}  // namespace
}  // namespace clio::gate
