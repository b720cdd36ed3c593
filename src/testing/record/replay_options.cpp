// Tested by tests/simulator/servers/command_test.cpp.

#include "src/testing/record/replay_options.hpp"

#include <algorithm>
#include <vector>

#include "base/text/shell_word.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/record/description_rules.hpp"
#include "src/testing/record/fields.hpp"

namespace clio {
namespace {

/// Each as "loss=0.5".
std::vector<std::string> members_set_in(const run::Faults& faults) { return split_at_commas(text_of(faults)); }

/// "partition,crash,loss=0.5": the names of kinds in place of the members that they set.
std::string short_fault_list(const run::Faults& faults, RuntimeKind runtime, const OwnFaultNames& own) {
  if (faults.swarm) return text_of(faults);
  std::vector<std::string_view> kinds = run::fault_names(run::kOfServers);
  if (own.value_or(faults.commands) == faults.commands) kinds.insert(kinds.begin(), "all");
  std::vector<std::string> names, members = members_set_in(faults);
  for (const std::string_view kind : kinds) {
    const Result<run::Faults, std::string> of_kind = faults_of_servers(kind, runtime, faults.commands);
    if (!of_kind) continue;
    const std::vector<std::string> set = members_set_in(*of_kind);
    const auto is_left = [&](const std::string& member) { return std::ranges::contains(members, member); };
    if (!std::ranges::all_of(set, is_left)) continue;
    names.emplace_back(kind);
    for (const std::string& member : set) std::erase(members, member);
  }
  names.insert(names.end(), members.begin(), members.end());
  return joined(names, ",");
}

}  // namespace

std::string options_of(const TestDescription& test, run::Scenario usual, const std::string& scenario_file, Seed seed) {
  const FieldValues values = field_values(test);
  const run::Scenario& config = test.scenario;
  if (scenario_file.empty() && !config.faults.swarm && !config.plan) usual.duration = default_duration(config.workload, usual);
  std::string text;
  const auto add = [&text](std::string_view name, const std::string& value) {
    text += (text.empty() ? "--" : " --") + std::string(name) + " " + shell_quoted(value);
  };
  const auto add_fields = [&](std::span<const TestField> fields) {
    for (const TestField& field : fields) {
      for (const TestField::Texts& arguments : field.arguments(values)) {
        text += (text.empty() ? "" : " ") + field.option();
        for (const std::string& argument : arguments) text += " " + shell_quoted(argument);
      }
    }
  };
  // A history's header contains this text, and a replay compares it byte for byte, so the order must not change.
  const auto first_check = std::ranges::find(test_fields(), kChecksGroup, &TestField::group);
  add_fields({test_fields().begin(), first_check});
  if (test.is(kKnownSystem)) text += " --launch";
  if (test.judges_servers()) add("runtime", test.simulated() ? "sim" : "tcp");
  if (!scenario_file.empty()) add("scenario", scenario_file);
  add_fields({first_check, test_fields().end()});

  for (const Setting& setting : settings()) {
    const std::string_view name = setting.name;
    if (!takes(test, name) || (name == "seed" && seed == Seed::left_out)) continue;
    const std::string value = value_of(test, setting);
    const bool differs = name == "reads" ? !value.empty() : value != setting.get(usual);
    // Without --ops, a --duration would choose the number of operations.
    const bool would_change = name == "ops" && config.duration != usual.duration && !config.plan;
    if (name != "seed" && !differs && !would_change && !(is_drawn(config, name) && !usual.faults.swarm)) continue;
    add(name, name == "faults" && test.judges_servers() ? short_fault_list(config.faults, test.runtime, test.own_faults) : value);
  }
  return text;
}

run::Scenario default_scenario(const TestDescription& test) {
  return test.is(kStartedServers) ? default_system_config() : default_client_config();
}

}  // namespace clio
