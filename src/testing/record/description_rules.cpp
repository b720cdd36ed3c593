// Tested by tests/simulator/servers/description_test.cpp, which also compares the table with the gate's schema.
#include "src/testing/record/description_rules.hpp"

#include <algorithm>
#include <bit>
#include <filesystem>

#include "base/text/utf8.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/listed.hpp"
#include "src/simulator/runtime/line_patterns.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/store/core/entry.hpp"
#include "src/testing/record/fields.hpp"

namespace clio {
namespace {

constexpr SubjectKinds kRunByClio = kProtocol | kStartedServers, kWithSettings = kProtocol | kWithClients;

constexpr TestMember kTestMembers[] = {
    {"runtime", kRunByClio | kMaelstrom, kRunByClio | kMaelstrom},
    {"settings", kWithSettings, kWithSettings},
    {"workloads", kWithSettings | kMaelstrom, kWithSettings | kMaelstrom},
    {"seeds_per_start", kStartedServers, kStartedServers},
    {"calibration", kStartedServers, kStartedServers},
    {"available", kRunByClio, kProtocol | kOwnServers, "for Maelstrom, use its --availability option"},
    {"invariants", kRunByClio, kRunByClio},
    {"format", kWithClients | kCommand, kWithClients | kCommand},
    {"version_order", kWithClients | kCommand | kProtocol, kWithClients | kCommand | kProtocol},
    {"columns", kCommand, kCommand, "runs with a client are always recorded in Clio's own format"},
    {"settled_after", kCommand, kCommand, "Clio does the final reads itself, after the pause set by \"settle\""},
    {.name = "scenario", .simulated = kRunByClio, .in_real_time = kRunByClio, .of_subject = false},
    {.name = "folder", .simulated = kRunByClio, .in_real_time = kRunByClio, .of_subject = false},
    {.name = "trace", .simulated = kRunByClio, .in_real_time = kRunByClio, .of_subject = false},
    {.name = "pcap", .simulated = kStartedServers, .in_real_time = 0, .of_subject = false},
};

TestMember member_called(std::string_view name) {
  if (const Setting* const setting = setting_named(name)) return {name, setting->kinds, setting->kinds};
  if (const TestField* const field = test_field_named(name)) return {name, field->kinds, field->kinds};
  const auto* const found = std::ranges::find(kTestMembers, name, &TestMember::name);
  CLIO_ASSERT(found != std::end(kTestMembers));
  return *found;
}

std::optional<std::string> objection_to_login(const ServersToRun& servers, const Spelling& spelling) {
  for (const auto& [name, value] : servers.login) {
    if (!value) continue;
    std::string text = spelling.name(name);
    if (servers.at.empty())
      return text.append(" requires ").append(spelling.name("at")).append(", because it applies only to servers that are already running");
    if (value->empty()) return text.append(" is empty");
    if (std::error_code unknown; name != "user" && std::filesystem::is_other(*value, unknown)) {
      text.append(": ").append(*value).append(" must be a regular file, because each client process reads it separately");
      return text.append(name == "password-file" ? "; set CLIO_PASSWORD instead" : "");
    }
  }
  return std::nullopt;
}

bool has_faults_only_of_simulated_store(const run::Scenario& scenario) {
  const auto is_one = [](const run::Fault& fault) {
    return fault.kind == run::Fault::Kind::reset || fault.kind == run::Fault::Kind::clock;
  };
  return scenario.queues_messages() || scenario.faults.clock_every > 0 ||
         (scenario.schedule && std::ranges::any_of(*scenario.schedule, is_one));
}

}  // namespace

std::span<const TestMember> test_members() { return kTestMembers; }

bool takes(const TestDescription& test, std::string_view name) {
  const auto* const protocol = std::get_if<store::Setup>(&test.what);
  if (protocol != nullptr && protocol->protocol != nullptr && store::belongs_to_another(*protocol->protocol, name)) return false;
  if (name == "nodes" && !test.scenario.roles.empty()) return false;
  const TestMember member = member_called(name);
  return test.is(test.simulated() ? member.simulated : member.in_real_time);
}

std::string why_not_taken(const TestDescription& test, std::string_view name, const Spelling& spelling) {
  const TestMember member = member_called(name);
  const std::string own(spelling.kinds.at(static_cast<std::size_t>(std::countr_zero(test.kind()))));
  if (name == "nodes" && test.is(kOwnServers) && test.servers().compose.is_used())
    return "cannot be used with a Compose file, which determines the nodes";
  if (name == "nodes" && !test.scenario.roles.empty())
    return "cannot be used with a server file that has roles; to set a node count, use " + spelling.name("choose") +
           " with a value for \"" + test.scenario.roles.front().name + ".nodes\"";
  if (member.simulated == kProtocol) return "applies only to the included store, and cannot be used with " + own;
  if (test.is(member.simulated)) return "can be used with " + own + " only in the simulator (" + std::string(spelling.simulator) + ")";
  std::vector<std::string_view> kinds;
  for (std::size_t bit = 0; bit < spelling.kinds.size(); ++bit) {
    if ((member.simulated >> bit & 1) != 0 && !spelling.kinds.at(bit).empty()) kinds.push_back(spelling.kinds.at(bit));
  }
  return "requires " + listed(kinds, "or") + "; it cannot be used with " + own +
         (member.hint.empty() ? "" : " (" + std::string(member.hint) + ")");
}

std::optional<std::string> objection_to(const ServersToRun& servers, const Spelling& spelling) {
  const auto& name = spelling.name;
  const std::string own = name(!servers.server.empty() ? "server" : servers.server_file.empty() ? "compose" : "server_file");
  if (servers.compose.is_used() && (!servers.server.empty() || !servers.server_file.empty()))
    return own + " and " + name("compose") + " cannot be used together";
  for (const auto& [member, values] :
       {std::pair("without", &servers.compose.without), {"once", &servers.compose.once}, {"role", &servers.compose.roles}}) {
    if (!values->empty() && !servers.compose.is_used()) return name(member) + " requires " + name("compose");
  }
  if (!servers.images.empty() && !servers.has_file()) return name("images") + " requires " + name("compose") + " or " + name("server_file");
  if (!servers.server.empty() && !servers.server_file.empty())
    return own + " and " + name("server_file") + " cannot be used together; move the command into the file";
  if (servers.are_own() && !servers.system.empty())
    return own + " and " + name("system") + " cannot be used together, because Clio already knows how to start that system's servers";
  if (!servers.client.empty() && !servers.system.empty())
    return name("client") + " and " + name("system") + " cannot be used together, because Clio already has a client for that system";
  if (!servers.at.empty() && servers.system.empty()) return name("at") + " requires " + name("system") + ", such as redis";
  if (!servers.server.empty() && servers.client.empty() && servers.api.empty())
    return own + " needs " + name("client") + ", a program that sends the operations to the servers (docs/own-server.md)";
  if (!servers.api.empty() && !servers.client.empty()) return name("api") + " and " + name("client") + " cannot be used together";
  if (!servers.first_server.empty() && servers.server.empty()) return name("first_server") + " requires " + name("server");
  for (const auto& [member, is_given] : {std::pair("api", !servers.api.empty()),
                                         {"first_id", servers.start.first_id != 0},
                                         {"start_in_order", servers.start.in_order},
                                         {"own_directory", servers.start.own_directory}}) {
    if (is_given && !servers.are_own()) return name(member) + " requires " + name("server") + " or " + name("server_file");
  }
  if (!servers.choose.empty() && servers.server_file.empty())
    return name("choose") + " requires " + name("server_file") + ", which defines the choices";
  if (const auto wrong = wrong_pattern(servers.leader)) return name("leader") + ": " + *wrong;
  if (servers.key_prefix && first_invalid_utf8(*servers.key_prefix)) return name("key_prefix") + " is not valid UTF-8";
  return objection_to_login(servers, spelling);
}

std::optional<std::string> objection_to(const TestDescription& test, const Spelling& spelling) {
  const auto& name = spelling.name;
  const run::Scenario& scenario = test.scenario;
  const bool has_only_rounds = scenario.faults.swarm && scenario.faults.swarm->only_rounds;
  if (has_only_rounds && scenario.nodes < 2)
    return "the fault setting \"rounds\" needs at least 2 nodes; for a single node, use \"swarm\" instead";
  if (test.is(kProtocol) && !test.simulated() && (has_only_rounds || has_faults_only_of_simulated_store(scenario)))
    return "rounds, resets, clock jumps and holds without an amount need " + std::string(spelling.simulator);
  if (test.is(kProtocol)) return contradiction_in(test.of_store());
  if (std::optional<std::string> objection = test.is(kWithClients) ? objection_to(test.servers(), spelling) : std::nullopt)
    return objection;
  if (const auto patterns = LinePatterns::of(test.expect.fail_on); !patterns) return name("fail_on") + ": " + patterns.error();
  if (const auto wrong = wrong_rule_in(test.expect.rules)) return name(wrong->first) + ": " + wrong->second;
  if (scenario.workload.transaction_max > 1 && scenario.workload.object.empty())
    return name("transactions") + " requires " + name("object") + ", such as list or register";
  if (scenario.workload.scans && scenario.workload.object != name_of(Object::register_))
    return name("scans") + " requires " + name("object") + " to be set to \"register\"";
  if (scenario.workload.scans && scenario.workload.cas > 0)
    return name("cas-ratio") + " cannot be used with " + name("scans") + ", because that workload only inserts new keys";
  if (const std::optional<std::string> need = scenario.plan ? std::nullopt : need_of_majority(scenario))
    return "the check that a majority stays available needs " + *need;
  if (!test.simulated() && scenario.date != run::kUsualDate) return name("date") + " needs " + std::string(spelling.simulator);
  if (!test.simulated() && scenario.cores && !scenario.plan) return name("cores") + " needs " + std::string(spelling.simulator);
  if (!test.simulated() && test.given.seeds_per_start > 1)
    return name("seeds_per_start") + " needs " + std::string(spelling.simulator) +
           ", because runs can share a cluster start only in the simulator";
  return std::nullopt;
}

}  // namespace clio
