#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "src/simulator/servers/servers_to_run.hpp"

namespace clio {

/// Adds the options that control how the nodes of --server start. `group` is their heading in the help.
inline void add_start_options(CLI::App& command, ServersToRun& servers, const std::string& group) {
  command
      .add_option("--first-server", servers.first_server,
                  "On the first node, run this command instead of --server, for example to start a primary")
      ->type_name("COMMAND")
      ->group(group);
  command.add_option("--first-id", servers.start.first_id, "The {id} of the first node. Reports still call that node n0")
      ->type_name("N")
      ->default_str("0")
      ->check(CLI::Range(0, kFirstIdMax).description(""))
      ->group(group);
  command.add_flag("--start-in-order", servers.start.in_order, "Start each node a few seconds after the previous node starts listening")
      ->group(group);
  command
      .add_flag("--own-directory", servers.start.own_directory,
                "Use each node's {folder} as its working directory. Clio fills {folder} with links to the files in your current directory")
      ->group(group);
}

}  // namespace clio
