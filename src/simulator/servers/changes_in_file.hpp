#pragma once

#include <string>
#include <vector>

#include "src/simulator/servers/launch.hpp"
#include "src/support/json/members.hpp"

// Reads the fields `members` and `versions` of a server file (docs/changes.md). All functions throw WrongMember.
namespace clio {

/// Appends "members" and "versions" to `faults`, each only if the file has that field. `faults` lists the names of the file's user-defined
/// faults.
void add_names_of_changes(Members& file, std::vector<std::string>& faults);
/// Reads the fields `members` and `versions` into `launch`. Precondition: `launch.nodes` and `launch.roles` are set.
void add_changes(Launch& launch, Members& file);
/// Checks that either all start commands of a process use {version} or none does. Precondition: the processes of `launch` are set.
void expect_version_in_each_start(const Launch& launch, Members& file);

}  // namespace clio
