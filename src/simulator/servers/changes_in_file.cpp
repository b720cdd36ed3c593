// Tested by tests/testing/gate/changes_test.cpp.
#include "src/simulator/servers/changes_in_file.hpp"

#include <algorithm>

#include "src/simulator/scenario/fault_table.hpp"

namespace clio {
namespace {

void add_member_commands(Launch& launch, const run::Cluster::Group& group, Members& owner) {
  const nlohmann::ordered_json* const given = owner.find(run::kMembersName);
  if (given == nullptr) return;
  const std::string where = owner.path(run::kMembersName);
  if (!group.takes_faults()) throw WrongMember{where + R"( has no effect in a role with "faults": false)"};
  Members members(*given, where);
  const std::string returns = members.text("returns");
  if (!returns.empty() && returns != "empty" && returns != "with-data") expected(members.path("returns"), returns, "with-data or empty");
  const auto least = static_cast<std::size_t>(members.number("least", 1, run::kNodesMax, 2));
  constexpr int kOwnStatusMax = 125;  // higher ones are the shell's
  const auto refused = static_cast<int>(members.number("refused", 1, kOwnStatusMax, 0));
  launch.members.push_back(
      {{group.nodes(), least, returns == "empty", refused}, members.required_text("add"), members.required_text("remove")});
  members.nothing_else();
}

bool uses_version(const nlohmann::ordered_json* json) { return json != nullptr && json->dump().contains("{version}"); }

/// Those of the roles that use {version} to start, and that take faults.
run::NodeSet nodes_with_versions(const Launch& launch, Members& file) {
  run::NodeSet nodes;
  for (const run::Cluster cluster = launch.cluster(); const run::Cluster::Group& group : cluster.groups()) {
    const auto* const own = group.role == nullptr ? file.find("processes") : &file.required("roles").at(group.role->name);
    if (group.takes_faults() && (uses_version(own) || uses_version(file.find("environment")))) nodes = nodes.with(group.nodes());
  }
  return nodes;
}

void add_versions(Launch& launch, Members& file) {
  const nlohmann::ordered_json* const given = file.find(run::kVersionsName);
  if (given == nullptr) return;
  using enum run::RollBack;
  Members members(*given, run::kVersionsName);
  Launch::Versions& versions = launch.versions = {.order = members.texts("order"), .finalize = members.text("finalize")};
  versions.rules = {.nodes = nodes_with_versions(launch, file),
                    .count = versions.order.size(),
                    .roll_back = members.choice("roll_back", std::array{never, while_mixed, always}, std::optional(never)),
                    .finalizes = !versions.finalize.empty()};
  members.nothing_else();
  if (versions.order.size() < 2) expected(members.path("order"), members.required("order"), "at least two versions, the oldest first");
  if (versions.rules.nodes.empty())
    throw WrongMember{"\"versions\" has no effect; use {version} in the command of a process that faults can target"};
}

}  // namespace

void add_names_of_changes(Members& file, std::vector<std::string>& faults) {
  const auto add = [&](const std::string& family) {
    for (const std::string& name : faults) {
      const run::FaultType* const type = run::fault_type_named(name);
      if (name == family || (type != nullptr && type->family == family))
        expected("a name in faults", name, "a different name, because this name is reserved in a file that has \"" + family + "\"");
    }
    faults.push_back(family);
  };
  const nlohmann::ordered_json* const roles = file.find("roles");
  const auto has_members = [](const nlohmann::ordered_json& role) { return Members(role, "roles").find(run::kMembersName) != nullptr; };
  if (roles != nullptr && file.find(run::kMembersName) != nullptr)
    throw WrongMember{R"(a file with "roles" cannot have "members" at the top level; move "members" into a role)"};
  if (roles != nullptr ? std::ranges::any_of(*roles, has_members) : file.find(run::kMembersName) != nullptr) add(run::kMembersName);
  if (file.find(run::kVersionsName) != nullptr) add(run::kVersionsName);
}

void add_changes(Launch& launch, Members& file) {
  for (const run::Cluster cluster = launch.cluster(); const run::Cluster::Group& group : cluster.groups()) {
    if (group.role == nullptr) {
      add_member_commands(launch, group, file);
    } else {
      Members role(file.required("roles").at(group.role->name), "roles." + group.role->name);
      add_member_commands(launch, group, role);
    }
  }
  add_versions(launch, file);
}

void expect_version_in_each_start(const Launch& launch, Members& file) {
  const auto has_it = [](const std::string& text) { return text.contains("{version}"); };
  if (launch.versions.order.empty() || uses_version(file.find("environment"))) return;
  for (const Launch::Process& one : launch.processes) {
    if (!has_it(one.command + one.first_start + one.join_command)) continue;
    if (!has_it(one.command) || (!one.join_command.empty() && !has_it(one.join_command)))
      throw WrongMember{"the " + std::string(has_it(one.command) ? "join_command" : "command") + " of the process " + one.name +
                        " does not use {version}, so the process would not be upgraded"};
  }
}

}  // namespace clio
