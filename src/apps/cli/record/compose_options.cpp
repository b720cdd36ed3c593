// Tested by tests/simulator/images/compose_test.py.
#include "src/apps/cli/record/compose_options.hpp"

#include <ostream>

#include "src/apps/cli/record/field_options.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/support/text/words.hpp"

namespace clio {

void ComposeOptions::add(CLI::App& command, FieldValues& values) {
  add_field_options(command, kComposeGroup, values);
  command.add_flag("--print-server-file", prints_, "Print the server file that is equivalent to --compose, and exit")
      ->needs("--compose")
      ->group(std::string(kComposeGroup));
}

bool ComposeOptions::prints_translation(const ServersToRun& servers, std::ostream& out) const {
  if (!prints_) return false;
  ServersToRun translated = servers;
  translated.translation = usable(server_file_text(servers));
  const run::Roles roles = usable(outline_of_file(translated)).roles;
  (void)usable(launch_of_file(translated, nodes_in(roles), roles));
  out << translated.translation;
  return true;
}

std::string grouping_text(const ServersToRun& servers, const std::string& given_addresses) {
  constexpr std::size_t kLabelWidth = 29;
  const run::Roles roles = usable(outline_of_file(servers)).roles;
  const Launch launch = usable(launch_of_file(servers, nodes_in(roles), roles));
  std::string text;
  for (const run::Role& role : roles)
    text += padded("role " + role.name + " ", kLabelWidth) + joined(role.node_names, ", ") + (role.faults ? "\n" : " (without faults)\n");
  if (!given_addresses.empty() || launch.addresses.empty()) return text;

  std::vector<std::string> addresses;
  for (const run::Cluster cluster = launch.cluster(); const run::Cluster::Group& group : cluster.groups()) {
    if (!launch.addresses.starts_with("{" + group.role->name + ".")) continue;
    for (const run::Node node : group.nodes()) {
      const std::uint16_t port = launch.containers.at(index(node)).port;
      if (port != 0) addresses.push_back(node_name(node, roles) + ":" + std::to_string(port));
    }
  }
  return text + padded("requests go to", kLabelWidth) + joined(addresses, ",") + " (to change this, pass --addresses)\n";
}

}  // namespace clio
