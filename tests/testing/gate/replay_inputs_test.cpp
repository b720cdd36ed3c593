// repro.sh after everyday changes of the project.
#include "src/testing/gate/gate.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

TEST_F(GateOfServers, ReplaysBesideNewFilesAndNamesAChangedOne) {
  root_.write("a project/old notes.txt", "");
  root_.write("a project/greeting.txt", "hello\n");
  set_flaws("forgets");
  subject()["server"] = "ls; cat greeting.txt wanted.txt; env; " + subject()["server"].get<std::string>();
  config_["faults"]["f"] = "crash,crash_every=1000000,crash_for=100000";
  ASSERT_EQ(gate(), 1) << said();
  const std::string replay = "sh " + shell_quoted((latest() / failure().folder / "repro.sh").string());

  EXPECT_EQ(shell("mv 'old notes.txt' new.txt && " + replay), 1) << said();
  EXPECT_NE(said().find("The replay has the same bytes."), std::string::npos) << said();
  EXPECT_TRUE(has_said("in which new.txt has been added or removed since the original run")) << said();

  EXPECT_EQ(shell("JAVA_HOME=/elsewhere LANG=tlh PATH=$PATH:/more " + replay), 1) << said();
  EXPECT_NE(said().find("The replay has the same bytes."), std::string::npos) << said();

  EXPECT_EQ(shell("echo here >wanted.txt && " + replay), 2) << said();
  EXPECT_NE(said().find("wanted.txt has changed since the original run.\n"), std::string::npos) << said();

  EXPECT_EQ(shell("echo other >greeting.txt && " + replay), 2) << said();
  EXPECT_NE(said().find("greeting.txt has changed since the original run.\n"), std::string::npos) << said();

  EXPECT_EQ(shell(R"(sed -i 's/"processor":"[^"]*"/"processor":"riscv64"/' clio-gate/latest/runs/*/*/inputs.json && )" + replay), 2)
      << said();
  EXPECT_TRUE(has_said("The same seed produces a different run on a different processor")) << said();
  EXPECT_FALSE(has_said("changed")) << said();
}

TEST_F(GateOfServers, ReplaysTheSmallestRunIfAFileCameWhileItWasShrunk) {
  set_flaws("forgets");
  subject()["server"] = "ls; " + subject()["server"].get<std::string>();
  config_["faults"]["f"] = "crash,crash_every=1000000,crash_for=100000";
  const auto add_file = [this](const Standing& standing) {
    if (standing.shrinking) root_.write("a project/notes.txt", "");
  };
  const std::string text = config_.dump();
  const std::filesystem::path before = std::filesystem::current_path();
  std::filesystem::current_path(project_);
  (void)run_gate(read_config(text).value(), text, "gate.json", {.program = clio::test::clio_program(), .watch = add_file});
  std::filesystem::current_path(before);

  ASSERT_TRUE(std::filesystem::exists(project_ / "notes.txt"));
  EXPECT_EQ(shell("sh " + shell_quoted((latest() / failure().folder / "repro.sh").string())), 1) << said();
}

TEST_F(GateOfServers, ReplaysWithAPasswordInTheLogsAndALinkedFile) {
  root_.write("outside.txt", "hello\n");
  std::filesystem::create_symlink("../outside.txt", root_.path() / "a project/linked.txt");
  set_flaws("forgets");
  const nlohmann::json process{
      {"command", "cat linked.txt; export PASSWORD=hunter2 ; echo logged in as $PASSWORD; " + subject()["server"].get<std::string>()}};
  root_.write("a project/servers.json", nlohmann::json{{"processes", {process}}}.dump());
  subject().erase("server");
  subject()["server_file"] = "servers.json";
  config_["faults"]["f"] = "crash,crash_every=1000000,crash_for=100000";
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_NE(text_of(latest() / failure().folder / "logs/n0-server.log").find("logged in as ***"), std::string::npos);
  EXPECT_EQ(shell("sh " + shell_quoted((latest() / failure().folder / "repro.sh").string())), 1) << said();
  EXPECT_EQ(said().find("has changed since"), std::string::npos) << said();
}

}  // namespace
}  // namespace clio::gate
