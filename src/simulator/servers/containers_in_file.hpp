#pragma once

#include <set>
#include <string>
#include <vector>

#include "src/simulator/servers/launch.hpp"
#include "src/support/json/members.hpp"

// Reads the fields `image` and `containers` of a role in a server file. The functions throw WrongMember.
namespace clio {

/// Returns the names of the role's containers, which become the names of its nodes. Empty if they have none.
[[nodiscard]] std::vector<std::string> container_names_in(Members& role);
/// Returns the number of nodes that the role's containers imply.
[[nodiscard]] std::size_t container_count_in(Members& role);
void add_image_names(Members& role, std::set<std::string>& names);
/// Gives each node of the group a NodeContainer, if the role has an image. Unless the role has `processes`, adds the nodes' processes too,
/// and returns true.
bool add_containers(Launch& launch, const run::Cluster::Group& group, Members& role);

/// Checks that the node waits only for conditions that can come true.
void expect_possible_dependencies(const Launch& launch, std::size_t node);

/// Reads the field `environment` of a server file, a role or a container.
[[nodiscard]] Launch::Texts environment_in(Members& owner);

}  // namespace clio
