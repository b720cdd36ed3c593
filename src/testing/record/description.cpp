// Tested by tests/simulator/servers/description_test.cpp.
#include "src/testing/record/description.hpp"

#include <algorithm>

#include "src/simulator/scenario/time_units.hpp"
#include "src/simulator/servers/node_images.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/support/text/server_urls.hpp"

namespace clio {
namespace {

/// A gate's results can be read without its server file. So only a run says what is wrong with that.
void take_outline(const ServersToRun& servers, TestDescription& test) {
  const Result<ServerFileOutline, std::string> outline = outline_of_file(servers);
  test.own_faults = outline ? std::optional(outline->faults) : std::nullopt;
  if (!outline || outline->roles.empty()) return;
  test.scenario.roles = outline->roles;
  test.scenario.nodes = nodes_in(outline->roles);
  test.role_counts = outline->counts;
}

}  // namespace

bool Expectation::asks_about(const Model* model) const { return std::ranges::count(keeps, model) + std::ranges::count(caught, model) > 0; }

SubjectKinds TestDescription::kind() const {
  if (std::holds_alternative<store::Setup>(what)) return kProtocol;
  if (std::holds_alternative<MaelstromProgram>(what)) return kMaelstrom;
  if (std::holds_alternative<HistoryCommand>(what)) return kCommand;
  if (servers().are_own()) return kOwnServers;
  if (servers().system.empty()) return kClientAlone;
  return servers().are_started() ? kKnownSystem : kDeployment;
}

TestDescription description_of(const store::RunConfig& config) {
  return {.what = static_cast<const store::Setup&>(config), .scenario = static_cast<const run::Scenario&>(config)};
}

TestDescription description_of(ServersToRun servers, std::optional<RuntimeKind> runtime) {
  const bool has_password_file = (servers.system + servers.login_options()).contains("--password-file");
  servers.at = with_users_marked(servers.at, has_password_file);
  if (!servers.key_prefix && !servers.at.empty()) servers.key_prefix = kOwnKeyPrefix;
  const RuntimeKind usual = servers.are_own() ? RuntimeKind::sim : RuntimeKind::tcp;
  TestDescription test{.runtime = servers.are_started() ? runtime.value_or(usual) : RuntimeKind::tcp,
                       .scenario = servers.are_started() ? default_system_config() : default_client_config()};
  if (servers.has_file()) {
    pin_inputs(servers);
    take_outline(servers, test);
  }
  test.what = std::move(servers);
  return test;
}

std::optional<WrongValue> set_setting(TestDescription& test, const Setting& setting, std::string_view value) {
  test.given.fixed.emplace(setting.name);
  auto* const protocol = std::get_if<store::Setup>(&test.what);
  if (setting.name == "faults" && (protocol == nullptr || run::names_swarm(value))) {
    const Result<run::Faults, std::string> faults =
        protocol == nullptr ? faults_of_servers(value, test.runtime, test.own_faults) : run::swarm_of_store(faults_in_microseconds(value));
    if (!faults) return WrongValue{.why = faults.error()};
    test.scenario.faults = *faults;
    return std::nullopt;
  }
  const std::optional<std::string> expected =
      protocol != nullptr ? setting.write(test.scenario, *protocol, value) : setting.set(test.scenario, value);
  if (expected) return WrongValue{.expected = *expected};
  if (auto* const servers = std::get_if<ServersToRun>(&test.what); servers != nullptr && setting.name == "reads") servers->reads = value;
  return std::nullopt;
}

std::string value_of(const TestDescription& test, const Setting& setting) {
  if (const auto* const protocol = std::get_if<store::Setup>(&test.what)) return setting.read(test.scenario, *protocol);
  return setting.name == "reads" && test.is(kWithClients) ? test.servers().reads : setting.get(test.scenario);
}

std::size_t operations_for_duration(const run::Scenario& config) {
  const run::Workload& workload = config.workload;
  return workload.sessions *
         std::max<std::size_t>(1, static_cast<std::size_t>(static_cast<double>(config.duration) / mean_pause(workload)));
}

}  // namespace clio
