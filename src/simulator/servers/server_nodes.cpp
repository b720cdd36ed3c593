// Tested by tests/simulator/servers/ and tests/testing/gate/forming_test.cpp.
#include "src/simulator/servers/server_nodes.hpp"

#include <algorithm>
#include <fstream>
#include <utility>
#include <vector>

#include "base/text/utf8.hpp"
#include "src/simulator/run/finding.hpp"
#include "src/simulator/runtime/own_output.hpp"
#include "src/simulator/servers/placeholders.hpp"
#include "src/simulator/servers/sdk_output.hpp"

namespace clio {
namespace {

Launch::Texts environment_of_node(const Launch& launch, std::size_t node, const std::function<std::string(const std::string&)>& fill) {
  Launch::Texts environment, given = launch.environment;
  Launch::Texts overrides = launch.of_node(node).environment;
  if (const NodeContainer* const container = launch.container_of(node))
    overrides.insert(overrides.end(), container->environment.begin(), container->environment.end());
  for (const auto& own : overrides) {
    std::erase_if(given, [&](const auto& shared) { return shared.first == own.first; });
    given.push_back(own);
  }
  for (const auto& [variable, value] : given) {
    try {
      (void)fill(value);
      if (variable != kSdkOutputVariable) environment.emplace_back(variable, value);
    } catch (const NoOwnPort&) {  // the variable is for the nodes
    }
  }
  const auto is_buffering = [](const auto& variable) { return variable.first == "PYTHONUNBUFFERED"; };
  if (std::ranges::none_of(environment, is_buffering))
    environment.emplace_back("PYTHONUNBUFFERED", "1");  // or what a server prints is lost in a crash
  return environment;
}

/// True if the node's directory has a regular file. Those that Clio writes for the node count only if they have grown.
bool has_written_file(const ServerNode& node) {
  std::error_code unknown;
  for (std::filesystem::recursive_directory_iterator entry(node.folder, unknown), end; entry != end; entry.increment(unknown)) {
    if (!std::filesystem::is_regular_file(entry->symlink_status(unknown))) continue;
    const auto given =
        std::ranges::find(node.files, entry->path().lexically_relative(node.folder).string(), &Launch::Texts::value_type::first);
    if (given == node.files.end() || entry->file_size(unknown) > node.fill(given->second).size()) return true;
  }
  return false;
}

/// Lets relative paths to programs and configuration files work in a node's folder. A directory without files is probably meant for
/// data, so the node gets its own.
void link_working_directory(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  const auto is_hidden = [](const fs::directory_entry& entry) { return entry.path().filename().string().starts_with('.'); };
  for (const fs::directory_entry& entry : fs::directory_iterator(fs::current_path())) {
    const fs::path link = folder / entry.path().filename();
    std::error_code unreadable;
    if (fs::exists(link)) continue;
    if (entry.is_directory(unreadable) && std::ranges::all_of(fs::directory_iterator(entry, unreadable), is_hidden)) {
      fs::create_directory(link);
    } else if (!is_own_output(entry)) {
      fs::create_symlink(entry, link);
    }
  }
}

/// Combines the entrypoint and the command as Docker does: a container's own entrypoint disables the image's command, unless it is empty.
NodeContainer::Words own_arguments(const ServerNode& node) {
  const NodeContainer& container = *node.container;
  NodeContainer::Words words = container.entrypoint ? node.fill_each(*container.entrypoint) : container.image.entrypoint;
  NodeContainer::Words rest = container.entrypoint && !words.empty() ? NodeContainer::Words() : container.image.command;
  if (container.command) rest = node.fill_each(*container.command);
  words.insert(words.end(), rest.begin(), rest.end());
  return words;
}

}  // namespace

NodeContainer::Words ServerNode::fill_each(NodeContainer::Words words) const {
  for (std::string& word : words) word = fill(word);
  return words;
}

std::optional<std::string> ServerNode::renew_folder() const {
  try {
    const std::vector<std::filesystem::path> old(std::filesystem::directory_iterator(folder), {});
    for (const std::filesystem::path& entry : old) std::filesystem::remove_all(entry);
    // The directory of a node with an image is its root, in which {folder} is a subdirectory.
    const std::filesystem::path home = container == nullptr ? folder : folder / fill("{folder}").substr(1);
    for (const auto& [file, text] : files) {
      std::filesystem::create_directories((home / file).parent_path());
      if (!(std::ofstream(home / file, std::ios::binary) << fill(text) << std::flush)) return file + " cannot be written";
    }
    if (runs_in_folder) link_working_directory(folder);
    return std::nullopt;
  } catch (const std::filesystem::filesystem_error& error) {
    return error.code().message();
  }
}

bool ServerNode::runs_any() const {
  return std::ranges::any_of(processes, [](const ServerProcess& one) { return one.program != nullptr; });
}

Runtime::Command ServerNode::next_start(ServerProcess& process, bool has_returned) const {
  const std::string first_start = std::exchange(process.first_start, {});
  const std::string& line = has_returned && !process.join_command.empty() ? process.join_command
                            : first_start.empty()                         ? process.command
                                                                          : first_start;
  if (container != nullptr) return in_container(line.empty() ? own_arguments(*this) : NodeContainer::Words{"/bin/sh", "-c", fill(line)});
  Runtime::Command command{.name = process.title, .line = fill(runs_in_folder ? "cd {folder} || exit; " + line : line)};
  for (const auto& [variable, value] : environment) command.environment.emplace_back(variable, fill(value));
  return command;
}

Runtime::Command ServerNode::in_container(const NodeContainer::Words& words) const {
  const images::Image& image = container->image;
  Runtime::Command command{.environment = image.environment,
                           .node = number,
                           .in_container = {.arguments = words,
                                            .user = container->user.empty() ? image.user : container->user,
                                            .directory = container->directory.empty() ? image.directory : container->directory,
                                            .stop_signal = container->stop.signal}};
  std::erase_if(command.environment, [&](const auto& variable) { return std::ranges::count(container->unset, variable.first) > 0; });
  for (const auto& [variable, value] : environment) command.environment.emplace_back(variable, fill(value));
  return command;
}

void ServerNode::kill(const std::string& why) {
  stopping.reset();
  for (ServerProcess& process : processes) {
    if (!process.program) continue;
    process.program->kill();
    process.program.reset();
    process.log.mark(why);
  }
}

bool all_run(const std::deque<ServerNode>& nodes) {
  return std::ranges::all_of(nodes, [](const ServerNode& node) {
    return std::ranges::all_of(node.processes, [](const ServerProcess& one) { return one.is_setup || one.has_finished || one.program; });
  });
}

bool have_data(const std::deque<ServerNode>& nodes) { return std::ranges::any_of(nodes, has_written_file); }

std::optional<Warning> data_outside(const std::deque<ServerNode>& nodes, tracer::Machines& machines) {
  for (const ServerNode& node : nodes) {
    const std::filesystem::path file = machines.file_written_outside(static_cast<tracer::HostId>(node.number));
    if (file.empty()) continue;
    const std::string relative = file.lexically_relative(std::filesystem::current_path()).string();
    const bool is_local = !relative.starts_with("../");
    const char* const advice = !is_local || node.runs_in_folder
                                   ? "make the server write to {folder}"
                                   : "make the server write to {folder}, or set \"own_directory\" (--own-directory on the command line)";
    return Warning{run::kDataOutside, "a server wrote " + (is_local ? relative : file.string()) +
                                          ", which is outside {folder}. All nodes and runs share that file, and power failures do not "
                                          "affect it. If the file contains the store's data, delete it and " +
                                          advice};
  }
  return std::nullopt;
}

void remark_on_refusals(std::deque<ServerNode>& nodes) {
  for (ServerNode& node : nodes) {
    for (ServerProcess& process : node.processes) {
      if (process.program) process.program->remark_on_refusals();
    }
  }
}

std::optional<std::string> missing_process(const std::deque<ServerNode>& nodes) {
  for (const ServerNode& node : nodes) {
    for (const ServerProcess& process : node.processes) {
      if (process.is_setup ? node.set_up : process.has_finished || process.program != nullptr) continue;
      return process.title + (process.is_setup ? " has not succeeded" : " is exiting repeatedly") + process.log.lines_of_end();
    }
  }
  return std::nullopt;
}

std::string last_errors(const std::deque<ServerNode>& nodes, std::size_t length_max) {
  std::string lines;
  for (const ServerNode& node : nodes) {
    for (const ServerProcess& process : node.processes) {
      const std::string& error = process.log.last_error();
      if (!error.empty()) lines += "\nthe last error of the " + process.title + ": " + shortened(error, length_max);
    }
  }
  return lines;
}

std::deque<ServerNode> nodes_of_launch(const Launch& launch, const run::Changes& changes, Runtime& runtime,
                                       const std::filesystem::path& folder,
                                       const std::function<void(run::Node, const std::string& line)>& logged) {
  std::deque<ServerNode> nodes;  // moving it keeps the nodes in their places
  for (const Launch::Process& process : launch.processes) {
    const std::string name = node_name(run::node_at(process.node), launch.roles);
    const bool beside = process.node == launch.nodes;
    PointOfView view = view_of_node(launch, process.node, changes);
    view.at_home = process.node;
    const auto fill = [&launch, &runtime, view](const std::string& text) { return filled_in(text, launch, runtime, view); };
    const auto checked = [&](const std::string& text) { return (void)fill(text), text; };  // this also takes the ports
    if (nodes.size() <= process.node) nodes.resize(process.node + 1);
    ServerNode& node = nodes[process.node];
    const auto add_process = [&](const std::string& its_name, const std::string& command) {
      const auto kept = [logged, &node, its_name, beside](const std::string& line) {
        if (!beside) logged(run::node_at(node.number), (node.processes.size() > 1 ? its_name + ": " : "") + line);
      };
      node.processes.push_back({.name = its_name,
                                .title = beside ? its_name : its_name + " of " + name,
                                .command = checked(command),
                                .log = ServerLog(folder / "logs" / (name + "-" + its_name + ".log"), kept),
                                .is_setup = its_name == kSetupName});
    };
    if (node.processes.empty()) {
      node.number = process.node;
      node.name = name;
      node.folder = folder / name;
      node.fill = fill;
      node.container = launch.container_of(process.node);
      node.runs_in_folder = launch.start.own_directory;
      node.environment = environment_of_node(launch, process.node, fill);
      const std::string& own_setup = launch.of_node(process.node).setup;
      const std::string& setup = own_setup.empty() ? launch.setup : own_setup;
      if (!setup.empty() && !beside) add_process(kSetupName, setup);
    }
    add_process(process.name, process.command);
    node.processes.back().fenced = process.fenced;
    node.processes.back().first_start = checked(process.first_start);
    node.processes.back().join_command = checked(process.join_command);
    for (const auto& [file, text] : process.files) node.files.emplace_back(file, checked(text));
  }
  return nodes;
}

}  // namespace clio
