// Server files are read as docs/formats/server-file.md says, and wrong ones are refused by member.
#include "src/simulator/servers/server_file.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <random>

#include "base/json/configuration_text.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/servers/launch.hpp"
#include "src/simulator/servers/placeholders.hpp"
#include "tests/analysis/report/json_schema.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

class ServerFiles : public testing::Test {
 protected:
  Result<Launch, std::string> read(const std::string& text) {
    const std::string path = folder_.write("servers.json", text);
    const Result<ServerFileOutline, std::string> outline = outline_of_file({.server_file = path});
    const run::Roles roles = outline ? outline->roles : run::Roles();
    return launch_of_file({.server_file = path}, roles.empty() ? 2 : nodes_in(roles), roles);
  }
  std::string refusal(const std::string& text) {
    const Result<Launch, std::string> launch = read(text);
    return launch ? "accepted" : launch.error().substr((folder_ / "servers.json: ").size());
  }
  static std::string against_schema(const std::string& text) {
    const auto schema = nlohmann::json::parse(std::ifstream(test::source_dir() + "/docs/schema/server-file.schema.json"));
    return test::schema_violation(schema, schema, nlohmann::json::parse(text));
  }

  test::TemporaryFolder folder_;
};

TEST_F(ServerFiles, GiveEachNodeItsProcesses) {
  const std::string text = R"({"$schema": "s", "setup": "init", "ready": "ping", "client": "ask", "ports": ["admin"],
    "environment": {"A": "1"}, "lists": {"all": {"each": "{id}", "separator": " "}},
    "processes": [{"command": "follow", "first_command": "lead", "files": {"a/b": ["x", "y"], "c": "z"}},
                  {"name": "extra", "node": 1, "command": "help"}, {"name": "watch", "node": "none", "command": "look"}]})";
  EXPECT_EQ(against_schema(text), "");
  const Result<Launch, std::string> launch = read(text);
  ASSERT_TRUE(launch.has_value()) << launch.error();
  std::string processes;
  for (const Launch::Process& one : launch->processes) processes += std::to_string(one.node) + " " + one.name + " " + one.command + "; ";
  EXPECT_EQ(processes, "0 server lead; 1 server follow; 1 extra help; 2 watch look; ");
  EXPECT_EQ(launch->processes[1].files, (Launch::Texts{{"a/b", "x\ny\n"}, {"c", "z"}}));
  EXPECT_EQ(launch->setup + launch->ready + launch->client + launch->lists[0].separator, "initpingask ");
}

TEST_F(ServerFiles, InTheDocumentAreValid) {
  const std::string page = *configuration_text(test::source_dir() + "/docs/formats/server-file.md"), fence = "```json\n";
  int examples = 0;
  for (std::size_t at = page.find(fence); at != std::string::npos; at = page.find(fence, at), ++examples) {
    at += fence.size();
    const std::string text = page.substr(at, page.find("```", at) - at);
    EXPECT_EQ(refusal(text), "accepted");
    EXPECT_EQ(against_schema(text), "");
  }
  EXPECT_EQ(examples, 3);
}

TEST_F(ServerFiles, AreReadOrRefusedWhateverIsDoneToThem) {
  const std::string whole = R"({"setup": "init {folder}", "ports": ["admin"], "translated_ports": ["peer"], "environment": {"A": "{id}"},
    "lists": {"all": {"each": "{id}={admin_port}", "separator": " "}}, "client": "ask {ports[1]} {all}",
    "processes": [{"command": "run {peer_addresses} {all[0]}", "files": {"a/b": ["{port}"]}}, {"name": "b", "node": 1, "command": "c"}]})";
  const std::vector<std::string> pieces{"",  "{",  "}",    "[",  "]",     "\"",  ",", "-1", "1e99", "99999999999999999999",
                                        "$", "{}", "null", "..", "{all}", "\xff"};
  const std::unique_ptr<Runtime> runtime = real_runtime("/data");
  std::mt19937 random(1);
  int filled = 0;
  for (int i = 0; i < 3000; ++i) {
    std::string text = whole;
    const std::size_t at = random() % text.size(), length = random() % 6;
    text.replace(at, length, pieces[random() % pieces.size()]);
    const Result<Launch, std::string> launch = read(text);
    if (!launch) {
      EXPECT_NE(launch.error().find("servers.json"), std::string::npos) << text;
      continue;
    }
    try {
      (void)filled_in(launch->client + launch->processes.front().command, *launch, *runtime, {.id = 0, .node = 0, .at_home = 0});
      ++filled;
    } catch (const std::runtime_error& error) {
      EXPECT_NE(std::string(error.what()).find('{'), std::string::npos) << text;
    }
  }
  EXPECT_GT(filled, 100);
}

TEST_F(ServerFiles, AreRefusedByMember) {
  const std::pair<const char*, const char*> cases[] = {
      {R"({})", "processes is missing"},
      {R"({"clio_servers": 2, "nodes": []})", "clio_servers is 2; expected 1"},
      {R"({"proceses": []})", "unknown field proceses"},
      {R"({"processes": [{"command": "a", "cwd": "b"}]})", "unknown field processes[0].cwd"},
      {R"({"processes": [{"name": "a"}]})", "processes[0].command is missing"},
      {R"({"processes": [{"command": "a", "node": 0}]})", "no process runs on node 1; add one, or reduce --nodes"},
      {R"({"processes": [{"command": "a", "node": 2}]})", R"(processes[0].node is 2; expected "none" or a node from 0 to 1)"},
      {R"({"processes": [{"command": "a"}, {"command": "b"}]})", R"(processes[1].name is "server"; expected a name that no other)"},
      {R"({"processes": [{"command": "a", "name": "x/y"}]})", R"(processes[0].name is "x/y"; expected a name of lowercase letters)"},
      {R"({"processes": [{"command": "a", "files": {"a/../../b": ""}}]})", R"(a name in processes[0].files is "a/../../b"; expected)"},
      {R"({"processes": [{"command": "a", "files": {"b": [1]}}]})", "processes[0].files.b is [1]; expected a string or an array of lines"},
      {R"({"lists": {"ports": {"each": "a"}}})", R"(a name in lists is "ports"; expected a name that is not already a placeholder)"},
      {R"({"environment": {"A": 1}})", "environment.A is 1; expected a string"},
  };
  for (const auto& [text, message] : cases) EXPECT_TRUE(refusal(text).starts_with(message)) << refusal(text);
}

}  // namespace
}  // namespace clio
