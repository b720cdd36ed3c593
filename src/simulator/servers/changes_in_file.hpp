#pragma once

#include <string>
#include <vector>

#include "src/simulator/servers/launch.hpp"
#include "src/support/json/members.hpp"

// Reads the fields `members` and `versions` of a server file (docs/changes.md). All functions throw WrongMember.
namespace clio {

/// If the file has the field `members` or `versions`, appends that name to `faults`, because each field enables a fault of the same name.
void add_names_of_changes(Members& file, std::vector<std::string>& faults);
/// Reads the fields `members` and `versions` into `launch`. Precondition: `launch.nodes` and `launch.roles` are set.
void add_changes(Launch& launch, Members& file);
/// Checks that an upgrade takes effect: if a process uses {version}, both its `command` and its `join_command` (if any) must use it.
/// Precondition: the processes of `launch` are set.
void expect_version_in_each_start(const Launch& launch, Members& file);

}  // namespace clio
