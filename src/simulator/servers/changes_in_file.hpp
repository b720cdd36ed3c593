#pragma once

#include <string>
#include <vector>

#include "src/simulator/servers/launch.hpp"
#include "src/support/json/members.hpp"

// Reads `members` and `versions` of a server file (docs/changes.md). All functions throw WrongMember.
namespace clio {

/// Adds "members" and "versions" to the names of the file's own faults, if it has them.
void add_names_of_changes(Members& file, std::vector<std::string>& faults);
/// The launch has its nodes and roles.
void add_changes(Launch& launch, Members& file);
/// Once the launch has its processes: each start of a process must use {version} if one does.
void expect_version_in_each_start(const Launch& launch, Members& file);

}  // namespace clio
