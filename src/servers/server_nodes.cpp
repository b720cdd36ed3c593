// Tested by tests/servers/ and tests/gate/forming_test.cpp.
#include "src/servers/server_nodes.hpp"

#include <algorithm>
#include <fstream>
#include <vector>

#include "src/servers/placeholders.hpp"
#include "src/servers/sdk_output.hpp"

namespace clio {
namespace {

Launch::Texts environment_of_node(const Launch& launch, const std::function<std::string(const std::string&)>& fill) {
  Launch::Texts environment;
  for (const auto& [variable, value] : launch.environment) {
    try {
      if (variable != kSdkOutputVariable) environment.emplace_back(variable, fill(value));
    } catch (const NoOwnPort&) {  // the variable is for the nodes
    }
  }
  const auto is_buffering = [](const auto& variable) { return variable.first == "PYTHONUNBUFFERED"; };
  if (std::none_of(environment.begin(), environment.end(), is_buffering))
    environment.emplace_back("PYTHONUNBUFFERED", "1");  // or what a server prints is lost in a crash
  return environment;
}

}  // namespace

std::optional<std::string> ServerNode::renew_folder() const {
  try {
    const std::vector<std::filesystem::path> old(std::filesystem::directory_iterator(folder), {});
    for (const std::filesystem::path& entry : old) std::filesystem::remove_all(entry);
    for (const auto& [name, text] : files) {
      std::filesystem::create_directories((folder / name).parent_path());
      if (!(std::ofstream(folder / name, std::ios::binary) << text << std::flush)) return name + " cannot be written";
    }
    return std::nullopt;
  } catch (const std::filesystem::filesystem_error& error) {
    return error.code().message();
  }
}

void ServerNode::kill(const std::string& why) {
  for (ServerProcess& process : processes) {
    if (!process.program) continue;
    process.program->kill();
    process.program.reset();
    process.log.mark(why);
  }
}

std::deque<ServerNode> nodes_of_launch(const Launch& launch, Runtime& runtime, const std::filesystem::path& folder,
                                       const std::function<void(run::Node, const std::string& line)>& logged) {
  std::deque<ServerNode> nodes;  // moving it keeps the nodes in their places
  for (const Launch::Process& process : launch.processes) {
    const std::string name = "n" + std::to_string(process.node);
    const bool beside = process.node == launch.nodes;
    const auto fill = [&](const std::string& text) {
      return filled_in(text, launch, runtime, {.id = process.node, .node = process.node, .at_home = process.node});
    };
    if (nodes.size() <= process.node) nodes.resize(process.node + 1);
    ServerNode& node = nodes[process.node];
    const auto add_process = [&](const std::string& its_name, const std::string& command) {
      const auto kept = [logged, &node, its_name, beside](const std::string& line) {
        if (!beside) logged(run::node_at(node.number), (node.processes.size() > 1 ? its_name + ": " : "") + line);
      };
      node.processes.push_back({.name = its_name,
                                .title = beside ? its_name : its_name + " of " + name,
                                .command = fill(command),
                                .log = ServerLog(folder / "logs" / (name + "-" + its_name + ".log"), kept),
                                .is_setup = its_name == kSetupName});
    };
    if (node.processes.empty()) {
      node.number = process.node;
      node.folder = folder / name;
      node.environment = environment_of_node(launch, fill);
      if (!launch.setup.empty() && !beside) add_process(kSetupName, launch.setup);
    }
    add_process(process.name, process.command);
    node.processes.back().fenced = process.fenced;
    node.processes.back().first_start = fill(process.first_start);
    for (const auto& [file, text] : process.files) node.files.emplace_back(file, fill(text));
  }
  return nodes;
}

}  // namespace clio
