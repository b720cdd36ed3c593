// Roles without running anything: their files, placeholders, faults and scenarios. tests/testing/gate/roles_test.cpp runs them.

#include <gtest/gtest.h>

#include <random>
#include <set>

#include "src/simulator/servers/placeholders.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/testing/record/description.hpp"
#include "src/testing/record/scenario_file.hpp"
#include "src/testing/search/scenario_edits.hpp"
#include "src/testing/subjects/fault_profiles.hpp"
#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::run {
namespace {

constexpr const char* kThreeRoles = R"({
  "lists": {"cluster": {"each": "{host}={peer_address}"}},
  "faults": {"compact": {"command": "compact {address}", "role": "master"}},
  "roles": {
    "master": {"nodes": 3, "port": 9333, "ports": {"peer": 2380}, "processes": [{"command": "m {cluster}", "first_command": "first"}]},
    "volume": {"nodes": [5, 2], "port": 8080, "setup": "format", "processes": [{"command": "v {master.hosts[0]}"}]},
    "gate-way": {"faults": false, "processes": [{"command": "g"}]}},
  "client": "c {volume.address}"})";

class RolesOfServers : public testing::Test {
 protected:
  [[nodiscard]] Result<Launch, std::string> launch_of(const std::string& text) const {
    const std::string path = folder_.write("other.json", text);
    const Result<ServerFileOutline, std::string> outline = outline_of_file({.server_file = path});
    if (!outline) return Unexpected(outline.error());
    return launch_of_file({.server_file = path}, std::max<std::size_t>(1, nodes_in(outline->roles)), outline->roles);
  }
  [[nodiscard]] Scenario under(const std::string& faults) const {
    TestDescription test = test_;
    EXPECT_FALSE(set_setting(test, *setting_named("faults"), faults));
    test.scenario.duration = 600 * kSecond;
    return test.scenario;
  }
  /// Holds the schedule to what roles promise, and returns the most nodes that were down together.
  static std::size_t check_schedule(const Scenario& scenario, const std::vector<Fault>& schedule) {
    const Cluster cluster = scenario.cluster();
    std::size_t most = 0;
    for (const Fault& fault : schedule) {
      const bool is_aimed_at_node = fault.kind != Fault::Kind::partition;
      EXPECT_TRUE(!is_aimed_at_node || cluster.targets(fault.name).contains(fault.node())) << label_of(fault, scenario.roles);
      EXPECT_TRUE(is_aimed_at_node || !fault.side.intersected(cluster.targets()).empty()) << label_of(fault, scenario.roles);
      NodeSet down;
      for (const Fault& other : schedule) {
        const bool stops = other.kind == Fault::Kind::crash || other.kind == Fault::Kind::replace;
        if (stops && other.at <= fault.at && fault.at < other.until) down.insert(other.node());
      }
      for (const Cluster::Group& group : cluster.groups()) EXPECT_LE(down.intersected(group.nodes()).size(), group.minority());
      most = std::max(most, down.size());
    }
    return most;
  }

  test::TemporaryFolder folder_;
  TestDescription test_ = description_of({.server_file = folder_.write("servers.json", kThreeRoles)}, RuntimeKind::sim);
};

TEST_F(RolesOfServers, FillPlaceholdersWithNamesInTheSimulatorAndWithFreePortsInRealTime) {
  if (!test::why_no_simulator().empty()) GTEST_SKIP() << test::why_no_simulator();
  const Launch launch = launch_of(kThreeRoles).value();
  const std::unique_ptr<Runtime> simulated = simulated_runtime(folder_.path().string(), test_.scenario).value();
  const auto filled = [&](const std::string& text, const PointOfView& view) -> std::string {
    try {
      return filled_in(text, launch, *simulated, view);
    } catch (const std::runtime_error& error) {
      return error.what();
    }
  };
  const PointOfView volume = view_of_node(launch, 7), client = view_of_client(launch, 6);
  EXPECT_EQ(filled("{id} {nodes} {host} {address} {folder}", volume), "4 5 volume-4 volume-4:8080 /clio/data/volume-4");
  EXPECT_EQ(filled("{master.hosts} {master.addresses[2]} {master.host}", volume), "master-0,master-1,master-2 master-2:9333 master-1");
  EXPECT_EQ(filled("{master.cluster[1]} {hosts[0]} {gate-way.nodes}", volume), "master-1=master-1:2380 volume-0 1");
  EXPECT_EQ(filled("{id} {volume.address}", client), "6 volume-1:8080");
  EXPECT_EQ(filled("{{master.host}} {self.port} {.Name} {1..3} ${a.b}", client), "{master.host} {self.port} {.Name} {1..3} ${a.b}");
  EXPECT_EQ(filled("{addresses}", client),
            "{addresses} must begin with a role here; use {master.addresses}, {volume.addresses} or {gate-way.addresses}. If several roles "
            "serve requests, write one placeholder for each of those roles");
  EXPECT_EQ(filled("{masters.host}", client),
            "{masters.host} does not name a role; expected one of master, volume, gate-way, as in {master.hosts[0]}");
  EXPECT_EQ(filled("{volume_address}", client), "{volume_address} is not a placeholder; did you mean {volume.address}?");
  EXPECT_TRUE(filled("{hostname}", volume).starts_with("{hostname} is not a placeholder"));
  EXPECT_TRUE(filled("{master.name}", client).starts_with("{master.name} is not a placeholder; "));
  EXPECT_EQ(filled("{master.hosts[3]}", client), "{master.hosts[3]} has an invalid index; expected an index from 0 to 2");

  const std::unique_ptr<Runtime> real = real_runtime("/data");
  EXPECT_EQ(filled_in("{volume.host} {volume.address}", launch, *real, client),
            "127.0.0.1 127.0.0.1:" + std::to_string(real->reached_port("", 4)));
  EXPECT_EQ(filled_in("{host} {a.hosts}", launch_of_command("s", 1), *real, {}), "{host} {a.hosts}");  // as released files have them
}

TEST_F(RolesOfServers, AreWaitedForOnTheirPortOnlyIfTheFileUsesIt) {
  const auto waits_on_port = [&](const std::string& command, const std::string& more = "") {
    const std::string text = R"({"roles": {"a": {"processes": [{"command": ")" + command + R"("}]}})" + more + "}";
    return launch_of(text).value().of_node(0).listens == Launch::OfRole::Listens::on_its_port;
  };
  EXPECT_FALSE(waits_on_port("s ${port} {{port}} {peer_port} {address_mode}"));
  EXPECT_TRUE(waits_on_port("{ports[0]}"));
  EXPECT_TRUE(waits_on_port("s", R"(, "environment": {"AT": "{address}"})"));
  EXPECT_TRUE(waits_on_port("s", R"(, "client": "c {a.addresses}")"));
}

TEST_F(RolesOfServers, AreRefusedWithWhatToType) {
  const std::string runs = R"("processes": [{"command": "c"}])";
  for (const auto& [roles, message] : std::vector<std::pair<std::string, std::string>>{
           {"{}", "all roles are exempt from faults; expected at least one role that faults can target"},
           {R"({"my_db": {}})", "expected a host name"},
           {R"({"client": {}})", "the clients' hosts"},
           {R"({"a": {"nodes": [2, 0]}})", "roles.a.nodes is [2,0]; expected a number from 1 to 63"},
           {R"({"a": {"nodes": 60}, "b": {"nodes": [1, 4]}})", "the roles have up to 64 nodes in total; expected at most 63"},
           {R"({"a": {}})", "roles.a.processes is missing"},
           {R"({"a": {"port": 70000, )" + runs + "}}", R"(roles.a.port is 70000; expected a port from 1 to 65535, or "none")"},
           {R"({"a": {"nodes": 2, "processes": [{"command": "c", "node": 0}]}})", "no process runs on a-1"},
           {R"({"a": {"processes": [{"command": "c", "node": "none"}]}})", R"(a role with "faults": false)"},
           {R"({"a": {)" + runs + "}}, " + runs, R"(a file with "roles" cannot have "processes" at the top level)"},
           {R"({"a": {)" + runs + R"(}}, "faults": {"f": {"command": "c", "role": "b"}})", "faults.f.role is \"b\"; expected one of a"}}) {
    const Result<Launch, std::string> launch = launch_of(R"({"roles": )" + roles + "}");
    ASSERT_FALSE(launch) << roles;
    EXPECT_NE(launch.error().find(message), std::string::npos) << launch.error();
  }
}

TEST_F(RolesOfServers, AreReadOrRefusedWhateverIsDoneToTheirFile) {
  const std::vector<std::string> pieces{"", "{", "}", "[", "]", "\"", ",", "-1", "0", "1e99", ".", "{}", "null", "[]", "\xff"};
  const std::unique_ptr<Runtime> runtime = real_runtime("/data");
  std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp)
  int filled = 0;
  for (int i = 0; i < 3000; ++i) {
    std::string text = kThreeRoles;
    const std::size_t at = random() % text.size(), length = random() % 6;
    const Result<Launch, std::string> launch = launch_of(text.replace(at, length, pieces[random() % pieces.size()]));
    if (!launch) continue;
    try {
      for (const Launch::Process& one : launch->processes) (void)filled_in(one.command, *launch, *runtime, view_of_node(*launch, one.node));
      (void)filled_in(launch->client, *launch, *runtime, view_of_client(*launch, 9));
      ++filled;
    } catch (const std::runtime_error& error) {
      EXPECT_EQ(error.what()[0], '{') << error.what();
    }
  }
  EXPECT_GT(filled, 100);
}

TEST_F(RolesOfServers, DrawTheirCountsByTheSeedOfTheStartUnlessTheyAreChosen) {
  test_.given.seeds_per_start = 2;
  const FaultProfiles profiles(test_);
  std::set<std::size_t> sizes;
  for (std::uint64_t seed = 1; seed < 40; seed += 2) {
    sizes.insert(profiles.of_seed(seed).scenario.nodes);
    EXPECT_EQ(profiles.of_seed(seed + 1).scenario.roles, profiles.of_seed(seed).scenario.roles);
  }
  EXPECT_EQ(sizes, (std::set<std::size_t>{6, 9}));
  const FaultProfiles chosen(description_of({.server_file = test_.servers().server_file, .choose = {"volume.nodes=7"}}, RuntimeKind::sim));
  EXPECT_EQ(chosen.of_seed(5).scenario.nodes, 11U);
}

TEST_F(RolesOfServers, LoseAMinorityEachAndAreCutFromEachOther) {
  const Scenario scenario = under("all,replace,corrupt,crash_every=500ms");
  const std::vector<Fault> schedule = schedule_of_servers(scenario);
  EXPECT_EQ(check_schedule(scenario, schedule), 3U);
  const auto cuts_only_masters_from_volumes = [](const Fault& fault) {
    const auto is_cut = [&](std::size_t from, std::size_t to) { return cuts(fault, 9, node_at(from), node_at(to), fault.at); };
    return is_cut(0, 3) && is_cut(7, 2) && !is_cut(0, 1) && !is_cut(0, 8) && !is_cut(3, 8) && !is_cut(3, 4);
  };
  EXPECT_TRUE(std::ranges::any_of(schedule, cuts_only_masters_from_volumes));
  const NodeSet minority = minority_to_cut(scenario, schedule);
  for (const Cluster cluster = scenario.cluster(); const Cluster::Group& group : cluster.groups())
    EXPECT_EQ(minority.intersected(group.nodes()).size(), group.minority());
}

TEST_F(RolesOfServers, KeepTheNamesOfTheirNodesInScenariosAndWhenTheyShrink) {
  const auto read = [&](const std::string& text) {
    return read_scenario_of_servers(text, RuntimeKind::sim, test_.own_faults, test_.scenario.roles);
  };
  const Scenario whole = read(R"({"roles": {"master": 4}, "schedule": [{"fault": "crash", "node": "master-3", "at": 1, "until": 2},
      {"fault": "partition", "side": ["master-3", "volume-1"], "against": ["gate-way-0"], "at": 3, "until": 4}]})")
                             .value()
                             .config;
  EXPECT_EQ(read(scenario_json(ServersScenario{{}, whole})).value().config, whole);
  const Scenario less = on_fewer_nodes(whole, 3, 0);
  ASSERT_EQ(less.schedule->size(), 1U);
  EXPECT_EQ(label_of(less.schedule->front(), less.roles), "partition (symmetric) {volume-1} against {gate-way-0}");
  EXPECT_EQ(label_of({.kind = Fault::Kind::partition, .side = NodeSet::first(4)}, less.roles), "partition (symmetric) {master-*,volume-0}");
  EXPECT_TRUE(read(R"({"schedule": [{"fault": "crash", "node": 1, "at": 1, "until": 2}]})")
                  .error()
                  .starts_with("schedule[0].node is 1; expected one of master-0, "));
  EXPECT_FALSE(read(R"({"settings": {"nodes": 9}})"));
  EXPECT_EQ(read_scenario_of_servers(R"({"roles": {"a": 1}})", RuntimeKind::sim).error(),
            R"(the scenario has "roles", which requires a server file that defines roles)");
}

}  // namespace
}  // namespace clio::run
