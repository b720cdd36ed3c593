// Tested by tests/simulator/servers/description_test.cpp, which also compares the table with the gate's schema.
#include "src/testing/record/description_rules.hpp"

#include <algorithm>
#include <bit>
#include <filesystem>

#include "adapters/text/utf8.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/listed.hpp"
#include "src/simulator/runtime/line_patterns.hpp"
#include "src/store/core/entry.hpp"

namespace clio {
namespace {

constexpr SubjectKinds kRunByClio = kProtocol | kStartedServers, kWithSettings = kProtocol | kWithClients;

constexpr TestMember kTestMembers[] = {
    {"runtime", kRunByClio | kMaelstrom, kRunByClio | kMaelstrom},
    {"settings", kWithSettings, kWithSettings},
    {"workloads", kWithSettings | kMaelstrom, kWithSettings | kMaelstrom},
    {"key_prefix", kWithClients, kWithClients},
    {"choose", kOwnServers, kOwnServers},
    {"seeds_per_start", kStartedServers, kStartedServers},
    {"calibration", kStartedServers, kStartedServers},
    {"fail_on", kStartedServers | kMaelstrom, kStartedServers | kMaelstrom},
    {"finally", kStartedServers, kStartedServers},
    {"agree", kStartedServers, kStartedServers},
    {"never_falls", kStartedServers, kStartedServers},
    {"leader", kStartedServers, kStartedServers},
    {"available", kRunByClio, kProtocol | kOwnServers, "Maelstrom's option is --availability"},
    {"invariants", kRunByClio, kStartedServers},
    {"format", kWithClients | kCommand, kWithClients | kCommand},
    {"version_order", kWithClients | kCommand | kProtocol, kWithClients | kCommand | kProtocol},
    {"columns", kCommand, kCommand, "a client writes Clio's own format"},
    {"settled_after", kCommand, kCommand, "Clio makes the final reads itself, after the setting \"settle\""},
    {.name = "path", .simulated = kStartedServers, .in_real_time = kStartedServers, .of_subject = false},
    {.name = "scenario", .simulated = kRunByClio, .in_real_time = kRunByClio, .of_subject = false},
    {.name = "folder", .simulated = kRunByClio, .in_real_time = kRunByClio, .of_subject = false},
    {.name = "trace", .simulated = kRunByClio, .in_real_time = kRunByClio, .of_subject = false},
    {.name = "pcap", .simulated = kStartedServers, .in_real_time = 0, .of_subject = false},
};

/// Settings that only one protocol looks at.
constexpr std::pair<std::string_view, std::string_view> kSettingsOfOneProtocol[] = {
    {"read-quorum", "quorum"},
    {"write-quorum", "quorum"},
    {"when", "read-only-replicas"},
    {"what", "read-only-replicas"},
    {"time-to-live", "read-only-replicas"},
    {"concurrent", "causal"},
    {"approach", "paxos"},
    {"back-off", "paxos"},
};

TestMember member_called(std::string_view name) {
  if (const Setting* const setting = setting_named(name)) return {name, setting->kinds, setting->kinds};
  const auto* const found = std::ranges::find(kTestMembers, name, &TestMember::name);
  CLIO_ASSERT(found != std::end(kTestMembers));
  return *found;
}

std::optional<std::string> objection_to_login(const ServersToRun& servers, const Spelling& spelling) {
  for (const auto& [name, value] : servers.login) {
    std::string text = spelling.name(name);
    if (servers.at.empty()) return text.append(" goes with ").append(spelling.name("at")).append(": it is for servers that run already");
    if (value.empty()) return text.append(" is empty");
    if (std::error_code unknown; name != "user" && std::filesystem::is_other(value, unknown)) {
      text.append(": ").append(value).append(" is no regular file, but every client reads it");
      return text.append(name == "password-file" ? "; set CLIO_PASSWORD instead" : "");
    }
  }
  return std::nullopt;
}

}  // namespace

std::span<const TestMember> test_members() { return kTestMembers; }

bool takes(const TestDescription& test, std::string_view name) {
  const auto* const protocol = std::get_if<store::Setup>(&test.what);
  for (const auto& [setting, id] : kSettingsOfOneProtocol) {
    if (protocol != nullptr && setting == name) return protocol->protocol->id == id;
  }
  if (name == "nodes" && !test.scenario.roles.empty()) return false;
  const TestMember member = member_called(name);
  return test.is(test.simulated() ? member.simulated : member.in_real_time);
}

std::string why_not_taken(const TestDescription& test, std::string_view name, const Spelling& spelling) {
  const TestMember member = member_called(name);
  const std::string own(spelling.kinds.at(static_cast<std::size_t>(std::countr_zero(test.kind()))));
  if (name == "nodes" && !test.scenario.roles.empty())
    return "does not go with a server file that has roles; to fix a count, give " + spelling.name("choose") + " a value for " +
           test.scenario.roles.front().name + ".nodes";
  if (member.simulated == kProtocol) return "is about the included store, and means nothing with " + own;
  if (test.is(member.simulated)) return "needs " + std::string(spelling.simulator) + " with " + own;
  std::vector<std::string_view> kinds;
  for (std::size_t bit = 0; bit < spelling.kinds.size(); ++bit) {
    if ((member.simulated >> bit & 1) != 0 && !spelling.kinds.at(bit).empty()) kinds.push_back(spelling.kinds.at(bit));
  }
  return "goes with " + listed(kinds, "or") + "; it means nothing with " + own +
         (member.hint.empty() ? "" : " (" + std::string(member.hint) + ")");
}

std::optional<std::string> objection_to(const ServersToRun& servers, const Spelling& spelling) {
  const auto& name = spelling.name;
  const std::string own = name(servers.server.empty() ? "server_file" : "server");
  if (!servers.server.empty() && !servers.server_file.empty())
    return own + " and " + name("server_file") + " exclude each other; put the command into the file";
  if (servers.are_own() && !servers.system.empty())
    return own + " and " + name("system") + " exclude each other: a system has its own servers";
  if (!servers.client.empty() && !servers.system.empty())
    return name("client") + " and " + name("system") + " exclude each other: a system has its own client";
  if (!servers.at.empty() && servers.system.empty()) return name("at") + " goes with " + name("system") + ", such as redis";
  if (!servers.server.empty() && servers.client.empty() && servers.api.empty())
    return own + " needs " + name("client") + ", a program that sends the operations to the servers (docs/own-server.md)";
  if (!servers.api.empty() && !servers.client.empty()) return name("api") + " and " + name("client") + " exclude each other";
  if (!servers.first_server.empty() && servers.server.empty()) return name("first_server") + " goes with " + name("server");
  for (const auto& [member, is_given] : {std::pair("api", !servers.api.empty()),
                                         {"first_id", servers.start.first_id != 0},
                                         {"start_in_order", servers.start.in_order},
                                         {"own_directory", servers.start.own_directory}}) {
    if (is_given && !servers.are_own()) return name(member) + " goes with " + name("server") + " or " + name("server_file");
  }
  if (!servers.choose.empty() && servers.server_file.empty())
    return name("choose") + " goes with " + name("server_file") + ", which has the choices";
  if (const auto wrong = wrong_pattern(servers.leader)) return name("leader") + ": " + *wrong;
  if (servers.key_prefix && first_invalid_utf8(*servers.key_prefix)) return name("key_prefix") + " is not UTF-8";
  return objection_to_login(servers, spelling);
}

std::optional<std::string> objection_to(const TestDescription& test, const Spelling& spelling) {
  const auto& name = spelling.name;
  const run::Scenario& scenario = test.scenario;
  if (test.is(kProtocol)) return contradiction_in(test.of_store());
  if (std::optional<std::string> objection = test.is(kWithClients) ? objection_to(test.servers(), spelling) : std::nullopt)
    return objection;
  if (const auto patterns = LinePatterns::of(test.expect.fail_on); !patterns) return name("fail_on") + ": " + patterns.error();
  if (const auto wrong = wrong_rule_in(test.expect.rules)) return name(wrong->first) + ": " + wrong->second;
  if (scenario.workload.transaction_max > 1 && scenario.workload.object.empty())
    return name("transactions") + " needs " + name("object") + ": transactions of what? (list, register, ...)";
  if (scenario.workload.scans && scenario.workload.object != name_of(Object::register_))
    return name("scans") + " needs " + name("object") + " to be given as register";
  if (scenario.workload.scans && scenario.workload.cas > 0)
    return name("cas-ratio") + " does not go with " + name("scans") + ", whose writes only insert";
  if (const std::optional<std::string> need = scenario.plan ? std::nullopt : need_of_majority(scenario))
    return "the promise that a majority serves needs " + *need;
  if (scenario.faults.swarm && scenario.faults.swarm->only_rounds && scenario.nodes < 2)
    return "rounds need at least 2 nodes; a single one takes swarm";
  if (!test.simulated() && scenario.date != run::kUsualDate) return name("date") + " needs " + std::string(spelling.simulator);
  if (!test.simulated() && scenario.cores && !scenario.plan) return name("cores") + " needs " + std::string(spelling.simulator);
  if (!test.simulated() && test.given.seeds_per_start > 1)
    return name("seeds_per_start") + " needs " + std::string(spelling.simulator) + ": only a simulated cluster start can be shared";
  return std::nullopt;
}

}  // namespace clio
