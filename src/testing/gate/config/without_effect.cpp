// Tested by tests/testing/gate/only_what_was_run_test.cpp.
#include "src/testing/gate/config/without_effect.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <string_view>

#include "adapters/names/names.hpp"
#include "src/support/json/members.hpp"
#include "src/testing/record/description_rules.hpp"

namespace clio::gate {
namespace {

/// The configuration may spell a setting in several ways.
bool takes_setting(const Case& one, std::string_view name) {
  return std::any_of(settings().begin(), settings().end(), [&](const Setting& setting) {
    return names::plain_word(setting.name) == names::plain_word(name) && takes(one, setting.name);
  });
}

bool asks_for_fault_or_check(std::string_view name) {
  return std::ranges::any_of(settings(), [&](const Setting& setting) {
    return names::plain_word(setting.name) == names::plain_word(name) && (setting.name == "faults" || setting.group == kChecksGroup);
  });
}

/// Finds a member in any spelling that the configuration's reader accepts.
const nlohmann::ordered_json* member_in(const nlohmann::ordered_json& json, const std::string& name) {
  return json.is_object() ? Members(json, "").find(name) : nullptr;
}

/// An empty object where there is no such member.
const nlohmann::ordered_json& object_in(const nlohmann::ordered_json& json, const char* name) {
  static const nlohmann::ordered_json kAbsent = nlohmann::ordered_json::object();
  const nlohmann::ordered_json* const member = member_in(json, name);
  return member != nullptr ? *member : kAbsent;
}

}  // namespace

void note_parts_without_effect(const nlohmann::ordered_json& configuration, Config& config) {
  const std::vector<Case>& cases = config.cases;
  const auto no_case = [&](const auto& fits) { return std::none_of(cases.begin(), cases.end(), fits); };
  const auto report = [&](const std::string& part, const char* why) { config.warnings.push_back(part + " has no effect: " + why); };
  const auto report_untested = [&](const std::string& part, const char* why) {
    report(part, why);
    config.untested.push_back(part);
  };
  const auto report_setting = [&](const std::string& name, const std::string& part, const char* why) {
    asks_for_fault_or_check(name) ? report_untested(part, why) : report(part, why);
  };
  std::map<std::string, const nlohmann::ordered_json*> own;  // settings, by subject
  for (const auto& subject : object_in(configuration, "subjects")) own[Members(subject, "").text("name")] = &object_in(subject, "settings");

  for (const auto& faults : object_in(configuration, "faults").items()) {
    if (no_case([&](const Case& one) { return one.faults == faults.key(); }))
      report_untested("faults." + faults.key(),
                      "no subject uses it, so these faults are not tested (command and client subjects never use fault sets)");
  }
  for (const auto& workload : object_in(configuration, "workloads").items()) {
    const auto runs_it = [&](const Case& one) { return one.workload == workload.key(); };
    if (no_case(runs_it)) {
      report_untested("workloads." + workload.key(), workload.value().is_string()
                                                         ? "no maelstrom subject uses it"
                                                         : "no subject uses it (command subjects never use workloads)");
      continue;
    }
    if (workload.value().is_string()) continue;
    for (const auto& setting : workload.value().items()) {
      const std::string& name = setting.key();
      if (no_case([&](const Case& one) { return runs_it(one) && takes_setting(one, name) && !member_in(*own.at(one.subject), name); }))
        report_setting(name, "workloads." + workload.key() + "." + name,
                       "every subject with this workload ignores or overrides the setting");
    }
  }
  for (const auto& subject : own) {
    for (const auto& setting : subject.second->items()) {
      if (no_case([&](const Case& one) { return one.subject == subject.first && takes_setting(one, setting.key()); }))
        report_setting(setting.key(), "settings." + setting.key() + " of \"" + subject.first + "\"",
                       "this kind of subject ignores the setting");
    }
  }

  const auto simulated = [](const Case& one) { return one.runs->traits().in_memory; };
  const auto& limits = object_in(configuration, "limits");
  const bool none_repeats = no_case([](const Case& one) { return one.runs->traits().repeats; });
  if (none_repeats && Members(configuration, "").ratio("run_twice", 0) > 0)
    report_untested("run_twice", "only simulated runs are repeated");
  if (none_repeats && member_in(limits, "shrink")) report("limits.shrink", "only simulated runs are shrunk");
  if (std::ranges::all_of(cases, simulated) && member_in(limits, "run"))
    report("limits.run", "it does not limit simulated runs of the included store");
}

}  // namespace clio::gate
