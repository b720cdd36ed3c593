// Tested by tests/systems/.
#include "adapters/systems/system.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdlib>
#include <iostream>
#include <stdexcept>
#include <thread>

#include "adapters/json/shallow_json.hpp"
#include "checker/platform/platform.hpp"

namespace clio::systems {
namespace {

constexpr auto kLookAgainAfter = std::chrono::milliseconds(100);

Json json_of(const Launch& launch, std::size_t nodes) {
  Json processes = Json::array();
  for (const Process& process : launch.processes) {
    Json files = Json::object();
    for (const auto& [name, text] : process.files) files[name] = text;
    processes.push_back({{"node", process.node < nodes ? Json(process.node) : Json("none")},
                         {"name", process.name},
                         {"command", process.command},
                         {"files", files}});
    if (process.fenced) processes.back()["fenced"] = true;
  }
  return {
      {"processes", processes}, {"ports", launch.ports}, {"translated_ports", launch.translated_ports}, {"arguments", launch.arguments}};
}

/// Answers requests until there are no more. A line that is no request ends the client, which Clio tells.
void serve(Client& client, const Settings& settings) {
  bool reached = false;  // until then a refusal does not mean that there is nothing, and Clio asks again
  for (std::string line; std::getline(std::cin, line);) {
    const Json asked = parse_shallow<Json>(line);
    const auto began = std::chrono::steady_clock::now();
    const bool only_whether_ready = asked.at("op") == "ready";
    Json answer = only_whether_ready ? Answer::done().json() : client.ask(Request(asked)).json();
    // A connection may have been closed since it was used last, and to ask again does a read no harm.
    const bool soon = std::chrono::steady_clock::now() - began < std::chrono::milliseconds(settings.timeout_ms) / 2;
    if (asked.at("op") == "read" && answer["status"] != "ok" && soon) answer = client.ask(Request(asked)).json();
    if (!only_whether_ready && answer["status"] == "ok") reached = true;
    if (!reached && answer["status"] == "fail") answer["status"] = "unknown";
    answer["id"] = asked.at("id");
    std::cout << answer.dump() << std::endl;
  }
}

void wait_until_ready(const System& system, const Settings& settings) {
  std::string told;
  for (;;) {
    const std::string missing = system.missing(settings);
    if (missing.empty()) return;
    if (missing != told) std::cerr << missing << std::endl;
    told = missing;
    std::this_thread::sleep_for(kLookAgainAfter);
  }
}

/// Of the environment that clients are started with; 0 without it.
std::uint64_t number_in(const char* variable) {
  const char* const text = std::getenv(variable);
  return text == nullptr ? 0 : std::strtoull(text, nullptr, 10);
}

}  // namespace

std::string Settings::node_at(std::string_view address) const {
  const auto found = std::find(at.begin(), at.end(), address);
  return found == at.end() ? std::string(address) : "n" + std::to_string(found - at.begin());
}

void System::watch(const Settings&) const { throw std::logic_error(name() + " replaces failed servers itself"); }

int run(System& system, int argc, char** argv) {
  platform::set_program_name(argv[0]);
  Settings settings;
  settings.reads = system.reads().front();
  settings.object = system.objects().front();
  CLI::App program("Lets 'clio record --system " + system.name() + "' ask " + system.name() + " (docs/real-stores.md)",
                   "clio-" + system.name());
  program.require_subcommand(1);
  CLI::App& servers = *program.add_subcommand("servers", "Print, as JSON, the processes of a store that is to be started");
  CLI::App& ready = *program.add_subcommand("ready", "Wait until all servers take part");
  CLI::App& client = *program.add_subcommand("client", "Answer requests on standard input (docs/clients.md)");
  CLI::App& watch = *program.add_subcommand("watch", "Replace a primary that fails, where the store leaves that to others");
  for (CLI::App* action : {&servers, &ready, &client, &watch}) {
    action->add_option("--nodes", settings.nodes, "Servers that hold the data")->check(CLI::Range(1, 9));
    action->add_option("--reads", settings.reads, "Who answers reads")->check(CLI::IsMember(system.reads()));
    action->add_option("--object", settings.object, "What keys hold")->check(CLI::IsMember(system.objects()));
    action->add_option("--timeout", settings.timeout_ms, "Milliseconds to wait for a server")->check(CLI::Range(1, 600'000));
    if (action != &servers) action->add_option("--at", settings.at, "HOST:PORT of each server")->delimiter(',')->required();
    system.add_options(*action);
  }
  try {
    program.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return program.exit(error) == 0 ? 0 : 2;
  }
  try {
    for (const std::string& address : settings.at) (void)host_and_port(address);
    if (servers.parsed()) std::cout << json_of(system.servers(settings), settings.nodes).dump(2) << '\n';
    if (ready.parsed()) wait_until_ready(system, settings);
    if (watch.parsed()) system.watch(settings);
    if (client.parsed()) serve(*system.client(settings), settings);
  } catch (const std::exception& error) {
    std::cerr << "clio-" << system.name() << ": " << error.what() << '\n';
    return 2;
  }
  return 0;
}

std::pair<std::string, int> host_and_port(std::string_view address) {
  const std::size_t colon = address.rfind(':');
  int port = 0;
  const char* const end = address.data() + address.size();
  const bool number = colon != std::string_view::npos && colon > 0 && std::from_chars(address.data() + colon + 1, end, port).ptr == end;
  if (!number || port < 1 || port > 65535) throw std::invalid_argument("--at: found \"" + std::string(address) + "\"; expected HOST:PORT");
  return {std::string(address.substr(0, colon)), port};
}

Json value_of(std::string_view text) {
  Json value = parse_shallow<Json>(text, nullptr, false);
  return value.is_discarded() ? Json(text) : value;
}

std::size_t session() { return number_in("CLIO_SESSION"); }
std::mt19937_64 random_of_session() { return std::mt19937_64(number_in("CLIO_SEED") * 1000 + session()); }

}  // namespace clio::systems
