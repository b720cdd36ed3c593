// Tested by tests/simulator/servers/description_test.cpp.
#include "src/testing/record/fields.hpp"

#include <algorithm>

namespace clio {
namespace {

// A change of such a field shows elsewhere: in the translated server file, in the programs under test, or among the case's expectations.
constexpr bool kNotCompared = false;

#define CLIO_PLACE(MEMBER) [](FieldValues& values) -> TestField::Place { return &values.MEMBER; }

const TestField kTestFields[] = {
    {"server", "COMMAND", kOwnServerGroup, kOwnServers, CLIO_PLACE(servers.server),
     "The shell command that starts one node of your server. Clio runs this command once for each node, and injects faults. Requires "
     "--client (docs/own-server.md)",
     "A shell command that starts one node"},
    {"server_file", "FILE", kOwnServerGroup, kOwnServers, CLIO_PLACE(servers.server_file),
     "Instead of --server, start the servers as this file describes. Use this option if the servers need more than one command "
     "(docs/formats/server-file.md)",
     "Instead of `server`: the path of a server file"},
    {"compose", "FILE", kComposeGroup, kOwnServers, CLIO_PLACE(servers.compose.files),
     "Instead of --server, run the services of this Compose file in the simulator",
     "Instead of `server`: one or more [Compose files](../compose.md)"},
    {"without", "SERVICE", kComposeGroup, kOwnServers, CLIO_PLACE(servers.compose.without), "Leave this service out, such as a dashboard",
     "The services of `compose` to leave out", "", kNotCompared},
    {"once", "SERVICE", kComposeGroup, kOwnServers, CLIO_PLACE(servers.compose.once),
     "Begin the test only after this service has exited with status 0",
     "The services of `compose` that must exit with status 0 before the test begins", "", kNotCompared},
    {"role", "SERVICE=ROLE", kComposeGroup, kOwnServers, CLIO_PLACE(servers.compose.roles),
     "Put this service into this role. Faults spare a majority of each role", "Maps services of `compose` to the roles that they belong to",
     "", kNotCompared},
    {"images", "FILE", kComposeGroup, kOwnServers, CLIO_PLACE(servers.images),
     "Look for images in this archive from 'docker save', before asking docker and podman",
     "Archives from `docker save`, in which Clio looks for images first", "", kNotCompared},
    {"client", "COMMAND", kOwnServerGroup, kOwnServers | kClientAlone, CLIO_PLACE(servers.client),
     "The shell command that starts one client of your server. Clio runs this command once for each client. Without --server, the server "
     "must already be running (docs/clients.md)",
     "A shell command that starts one client"},
    {"api", "JSON", kOwnServerGroup, kOwnServers, CLIO_PLACE(servers.api),
     "Instead of --client, use Clio's built-in client, with these request templates and response rules (docs/try.md)",
     "Instead of `client`: the templates and rules of [the built-in client](#the-built-in-client)"},
    {"first_server", "COMMAND", kOwnServerGroup, kOwnServers, CLIO_PLACE(servers.first_server),
     "On the first node, run this command instead of --server, for example to start a primary",
     "The command that starts the first node, if it differs from `server`"},
    {"first_id", "N", kOwnServerGroup, kOwnServers, CLIO_PLACE(servers.start.first_id),
     "The {id} of the first node. Reports still call that node n0", "The `{id}` of the first node (default: 0)", "0"},
    {"start_in_order", "", kOwnServerGroup, kOwnServers, CLIO_PLACE(servers.start.in_order),
     "Start each node a few seconds after the previous node starts listening", "Start the nodes one after another"},
    {"own_directory", "", kOwnServerGroup, kOwnServers, CLIO_PLACE(servers.start.own_directory),
     "Use each node's {folder} as its working directory. Clio fills {folder} with links to the files in your current directory",
     "Use each node's `{folder}` as its working directory ([details](server-file.md#how-nodes-start))"},
    {"system", "SYSTEM", kSourceGroup, kKnownSystem | kDeployment, CLIO_PLACE(servers.system),
     "Test a real store: redis, postgres, etcd or zookeeper. Options for that store may follow, as in 'redis --wait 1' (docs/recipes.md)",
     "`redis`, `postgres`, `etcd` or `zookeeper`, optionally followed by options, as in `\"redis --wait 1\"`"},
    {"at", "HOST:PORT,...", kSourceGroup, kDeployment, CLIO_PLACE(servers.at),
     "With --system, connect to these running servers instead of starting new ones. You can also pass URLs. With a redis://, rediss:// or "
     "postgresql:// URL, --system is optional (docs/deployments.md)",
     "The servers' addresses, each as `HOST:PORT` or as a URL without a password"},
    {"user", "NAME", kLoginGroup, kDeployment, CLIO_PLACE(servers.login["user"]), "Log in as this user", "The user name for logging in",
     "the user in the URL, else the store's default user"},
    {"password_file", "FILE", kLoginGroup, kDeployment, CLIO_PLACE(servers.login["password-file"]), "Read the password from this file",
     "A file that contains the password (default: the environment variable `CLIO_PASSWORD`)", "the environment variable CLIO_PASSWORD"},
    {"tls_ca", "FILE", kLoginGroup, kDeployment, CLIO_PLACE(servers.login["tls-ca"]),
     "Use TLS, and trust the certificates in this PEM file", "A PEM file with the certificates to trust",
     "the system's trusted certificates"},
    {"tls_cert", "FILE", kLoginGroup, kDeployment, CLIO_PLACE(servers.login["tls-cert"]), "Use TLS with this client certificate",
     "A PEM file with the client certificate", "none"},
    {"tls_key", "FILE", kLoginGroup, kDeployment, CLIO_PLACE(servers.login["tls-key"]), "The private key of the client certificate",
     "A PEM file with the key of the client certificate", "read from the --tls-cert file"},
    {"fail_on", "TEXT", kChecksGroup, kStartedServers | kMaelstrom, CLIO_PLACE(fail_on),
     "Fail the run if a server logs a line with this text, or with this /regular expression/",
     "A list of strings or /regular expressions/. A run fails if a server logs a line that contains any of them", "", kNotCompared},
    {"agree", "/REGEX/", kChecksGroup, kStartedServers, CLIO_PLACE(rules.agree),
     "Fail the run if the servers' logs disagree. With two capture groups, as in /entry ([0-9]+) is (.*)/, all nodes must log the same "
     "value for each entry. With one group, as in /leads term ([0-9]+)/, only one node may log each term (docs/assertions.md)",
     "Regular expressions that [compare the nodes' logs](../assertions.md#rules-across-nodes). With two capture groups, lines that agree "
     "on the first group must agree on the second. With one group, each captured value may be logged by only one node",
     "", kNotCompared},
    {"never_falls", "/REGEX/", kChecksGroup, kStartedServers, CLIO_PLACE(rules.never_falls),
     "Capture a number from each server's log with this expression, and fail the run if the number decreases while the server keeps "
     "running",
     "Regular expressions that capture a number in a server's log, such as a commit index. The number must never decrease while a process "
     "is running",
     "", kNotCompared},
    {"finally", "NAME COMMAND", kChecksGroup, kStartedServers, CLIO_PLACE(servers.finally),
     "Run this command after the faults have healed, and fail the run unless the command succeeds within the --liveness timeout. NAME "
     "identifies the check in reports",
     "Named [shell commands that check the final state](../runs.md#checks-that-are-commands). After the faults have healed, each must "
     "succeed within the `liveness` timeout"},
    {"leader", "TEXT", kRunningGroup, kStartedServers, CLIO_PLACE(servers.leader),
     "The text or /regular expression/ that a server logs when it becomes the leader. By default, Clio recognises common phrases such as "
     "'became leader'",
     "The text or /regular expression/ that a node logs when it becomes the leader. By default, Clio [recognises common "
     "messages](../swarm.md#how-clio-detects-the-leader). Use `none` if the store has no leader"},
    {"choose", "NAME=VALUE", kRunningGroup, kOwnServers, CLIO_PLACE(servers.choose),
     "Use this value for a choice that the server file defines, instead of picking a value at random",
     "Constant values for the server file's [choices](server-file.md#choices), such as `{\"sync\": \"off\"}`. To set the size of a role, "
     "write `{\"volume.nodes\": 3}`"},
    {"path", "DIR", kRunningGroup, kStartedServers, CLIO_PLACE(servers.path), "Prepend this directory to the PATH of servers and clients",
     ""},
    {"key_prefix", "TEXT", kWorkloadGroup, kWithClients, CLIO_PLACE(servers.key_prefix),
     "A prefix for every key; applies to --client and --system. Servers that are already running get new keys in each run. With '', "
     "registers are called k0, k1, ... instead, and are overwritten",
     "A prefix for the names of the client's keys. For a `client` subject, `\"\"` selects the fixed names `k0`, `k1` and so on, instead of "
     "new keys in each run",
     "clio- with --at, else none"},
};

#undef CLIO_PLACE

using Arguments = std::vector<TestField::Texts>;

Arguments arguments_of(const std::string* text) { return text->empty() ? Arguments() : Arguments{{*text}}; }
Arguments arguments_of(const std::optional<std::string>* text) { return *text ? Arguments{{**text}} : Arguments(); }
Arguments arguments_of(const bool* flag) { return Arguments(*flag ? 1 : 0); }
Arguments arguments_of(const std::size_t* number) { return *number == 0 ? Arguments() : Arguments{{std::to_string(*number)}}; }

Arguments arguments_of(const TestField::Texts* texts) {
  Arguments all;
  for (const std::string& text : *texts) all.push_back({text});
  return all;
}

Arguments arguments_of(const TestField::NamedTexts* texts) {
  Arguments all;
  for (const auto& [name, text] : *texts) all.push_back({name, text});
  return all;
}

}  // namespace

FieldValues field_values(const TestDescription& test) {
  return {test.is(kWithClients) ? test.servers() : ServersToRun(), test.expect.fail_on, test.expect.rules};
}

std::string TestField::option() const { return option_called(name); }

std::vector<TestField::Texts> TestField::arguments(FieldValues values) const {
  return std::visit([](const auto* value) { return arguments_of(value); }, place(values));
}

std::span<const TestField> test_fields() { return kTestFields; }

const TestField* test_field_named(std::string_view name) {
  const auto* const found = std::ranges::find(kTestFields, name, &TestField::name);
  return found == std::end(kTestFields) ? nullptr : found;
}

std::string option_called(std::string_view name) {
  std::string option = name == "api" ? "--client-api" : "--" + std::string(name);
  std::ranges::replace(option, '_', '-');
  return option;
}

}  // namespace clio
