// Tested by tests/gate/only_what_was_run_test.cpp.
#include "src/gate/without_effect.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

#include "adapters/names/names.hpp"
#include "src/gate/deployment.hpp"
#include "src/record/client_run.hpp"
#include "src/record/members.hpp"
#include "src/record/system_run.hpp"
#include "src/store/catalogue/catalogue.hpp"

namespace clio::gate {
namespace {

/// Settings that only one protocol looks at.
constexpr std::array<std::pair<std::string_view, std::string_view>, 8> kSettingsOfOneProtocol{{{"read-quorum", "quorum"},
                                                                                               {"write-quorum", "quorum"},
                                                                                               {"when", "read-only-replicas"},
                                                                                               {"what", "read-only-replicas"},
                                                                                               {"time-to-live", "read-only-replicas"},
                                                                                               {"concurrent", "causal"},
                                                                                               {"approach", "paxos"},
                                                                                               {"back-off", "paxos"}}};

bool takes_setting(const Case& one, std::string_view setting) {
  const auto is_it = [&](std::string_view name) { return names::plain_word(name) == names::plain_word(setting); };
  const auto among = [&](const auto& settings) { return std::any_of(settings.begin(), settings.end(), is_it); };
  if (asks_deployment(one) && setting == "reads") return true;
  if (one.source == Source::client) return among(kClientSettings);
  if (one.source == Source::server && is_it("reads")) return false;
  if (one.has_servers()) return among(kClientSettings) || among(kServerSettings);
  return std::all_of(kSettingsOfOneProtocol.begin(), kSettingsOfOneProtocol.end(),
                     [&](const auto& entry) { return !is_it(entry.first) || entry.second == one.config.protocol->id; });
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

std::vector<std::string> parts_without_effect(const nlohmann::ordered_json& configuration, const std::vector<Case>& cases) {
  std::vector<std::string> found;
  const auto no_case = [&](const auto& fits) { return std::none_of(cases.begin(), cases.end(), fits); };
  const auto report = [&](const std::string& part, const char* why) { found.push_back(part + " has no effect: " + why); };
  std::map<std::string, const nlohmann::ordered_json*> own;  // settings, by subject
  for (const auto& subject : object_in(configuration, "subjects")) own[Members(subject, "").text("name")] = &object_in(subject, "settings");

  for (const auto& faults : object_in(configuration, "faults").items()) {
    if (no_case([&](const Case& one) { return one.faults == faults.key(); }))
      report("faults." + faults.key(),
             "no subject gets it, so the gate says nothing about these faults (a command or a client never gets faults)");
  }
  for (const auto& workload : object_in(configuration, "workloads").items()) {
    const auto runs_it = [&](const Case& one) { return one.source != Source::command && one.workload == workload.key(); };
    if (no_case(runs_it)) {
      report("workloads." + workload.key(),
             workload.value().is_string() ? "no maelstrom subject gets it" : "no subject gets it (a command never gets a workload)");
      continue;
    }
    if (workload.value().is_string()) continue;
    for (const auto& setting : workload.value().items()) {
      const std::string& name = setting.key();
      if (no_case([&](const Case& one) { return runs_it(one) && takes_setting(one, name) && !member_in(*own.at(one.subject), name); }))
        report("workloads." + workload.key() + "." + name, "every subject with this workload ignores the setting or has its own");
    }
  }
  for (const auto& subject : own) {
    for (const auto& setting : subject.second->items()) {
      if (no_case([&](const Case& one) { return one.subject == subject.first && takes_setting(one, setting.key()); }))
        report("settings." + setting.key() + " of \"" + subject.first + "\"", "this kind of subject ignores the setting");
    }
  }

  const auto simulated = [](const Case& one) { return one.source == Source::simulated; };
  const auto& limits = object_in(configuration, "limits");
  const bool none_repeats = no_case([](const Case& one) { return one.repeatable(); });
  if (none_repeats && Members(configuration, "").ratio("run_twice", 0) > 0) report("run_twice", "only simulated runs are repeated");
  if (none_repeats && member_in(limits, "shrink")) report("limits.shrink", "only simulated runs are shrunk");
  if (std::all_of(cases.begin(), cases.end(), simulated) && member_in(limits, "run"))
    report("limits.run", "it does not limit simulated runs");
  return found;
}

}  // namespace clio::gate
