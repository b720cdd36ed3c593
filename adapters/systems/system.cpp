// Tested by tests/adapters/systems/.
#include "adapters/systems/system.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <chrono>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <sstream>
#include <stdexcept>
#include <thread>

#include "adapters/systems/stream.hpp"
#include "base/json/shallow_json.hpp"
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
  return {{"processes", processes},
          {"ports", launch.ports},
          {"translated_ports", launch.translated_ports},
          {"leader", launch.leader},
          {"arguments", launch.arguments + " --launched"}};
}

/// The options that say where the servers are and how to get in.
struct AccessOptions {
  std::vector<std::string> at;
  std::string user, password_file, ca_file, certificate_file, key_file;
  bool launched = false;  ///< Clio has started the servers, so they have no password
};

void add_access_options(CLI::App& action, AccessOptions& options) {
  action.add_option("--at", options.at, "HOST:PORT or URL of each server, separated by commas (docs/deployments.md)")->required();
  action.add_option("--user", options.user, "Log in as this user");
  action.add_option("--password-file", options.password_file, "Read the password from this file instead of CLIO_PASSWORD");
  action.add_option("--tls-ca", options.ca_file, "Use TLS, and trust the certificates in this PEM file");
  action.add_option("--tls-cert", options.certificate_file, "Use TLS with this client certificate");
  action.add_option("--tls-key", options.key_file, "The key of the client certificate");
  action.add_flag("--launched", options.launched)->group("");
}

std::optional<std::string> variable(const std::string& name) {
  const char* const text = name.empty() ? nullptr : std::getenv(name.c_str());
  return text == nullptr || *text == '\0' ? std::nullopt : std::optional<std::string>(text);
}

/// Throws std::invalid_argument.
Deployment deployment_asked(const AccessOptions& options, const UrlForm& form) {
  std::string at;
  for (const std::string& part : options.at) at += (at.empty() ? "" : ",") + part;
  Deployment deployment = deployment_of(at, form);
  Access& access = deployment.access;
  if (!options.user.empty() && !access.user.empty() && options.user != access.user)
    throw std::invalid_argument("--user and the URL of --at specify different users; use only one of them");
  if (access.user.empty()) access.user = options.user;
  if (!access.password && !options.password_file.empty()) access.password = password_in_file(options.password_file);
  if (!access.password && !options.launched) access.password = variable("CLIO_PASSWORD");
  if (!access.password && !options.launched) access.password = variable(form.password_variable);

  if (!options.key_file.empty() && options.certificate_file.empty()) throw std::invalid_argument("--tls-key needs --tls-cert");
  const bool plain_url = !deployment.scheme.empty() && !access.tls && !form.tls_schemes.empty();
  const auto tls_file = [&](const std::string& option, const std::string& path) {
    if (path.empty()) return path;
    if (plain_url) {
      throw std::invalid_argument(option + " requires TLS, but " + deployment.scheme + ":// does not use TLS; write " +
                                  form.tls_schemes.front() + ":// in --at, or omit " + option);
    }
    if (::access(path.c_str(), R_OK) != 0) throw std::invalid_argument(option + ": " + path + ": " + std::strerror(errno));
    access.tls = true;
    return path;
  };
  access.ca_file = tls_file("--tls-ca", options.ca_file);
  access.certificate_file = tls_file("--tls-cert", options.certificate_file);
  access.key_file = tls_file("--tls-key", options.key_file);
  return deployment;
}

/// The command line. What may hold a password comes in the environment, and counts as if it followed the action.
std::vector<std::string> arguments_of(int argc, char** argv) {
  std::vector<std::string> arguments(argv + 1, argv + argc), hidden;
  while (const char* const word = std::getenv(("CLIO_ARGUMENT_" + std::to_string(hidden.size() + 1)).c_str())) hidden.emplace_back(word);
  if (!arguments.empty()) arguments.insert(arguments.begin() + 1, hidden.begin(), hidden.end());
  return arguments;
}

std::string without_secrets(std::string text, const Access& access) {
  text = without_password(std::move(text), access.password.value_or(""));
  for (const auto& [name, value] : access.parameters) {
    if (name.ends_with("password")) text = without_password(std::move(text), value);
  }
  return text;
}

std::string with_hint(const Denied& denied, const Access& access) {
  const auto says = [&](const char* word) { return denied.why.contains(word); };
  const bool wants_password = says("NOAUTH") || says("WRONGPASS") || says("no password") || says("user name is empty");
  if (access.password || !wants_password || says("CLIO_PASSWORD")) return denied.why;
  return denied.why + "\nNo password was given. Set CLIO_PASSWORD, pass --password-file FILE, or write USER:PASSWORD@HOST in the URL.";
}

/// Answers requests until there are no more. A line that is no request ends the client, which Clio tells.
class Service {
 public:
  Service(const System& system, const Settings& settings, bool launched)
      : client_(system.client(settings)), settings_(settings), form_(system.url_form()), launched_(launched) {}

  /// Throws Denied.
  void run() {
    for (std::string line; std::getline(std::cin, line);) {
      const Json asked = parse_shallow<Json>(line);
      Json answer = asked.at("op") == "ready" ? answer_ready() : answer_to(asked);
      answer["id"] = asked.at("id");
      std::cout << answer.dump() << std::endl;
    }
  }

 private:
  /// A run with other objects than registers reads nothing before it begins. One read shows whether the client may come in.
  Json answer_ready() {
    if (const std::optional<std::string> key = variable("CLIO_FIRST_KEY")) (void)answer_to({{"op", "read"}, {"key", *key}});
    return Answer::done().json();
  }

  Json answer_to(const Json& asked) {
    Json answer;
    try {
      answer = ask(asked);
    } catch (const Denied& denied) {
      if (!reached_) throw;
      answer = Answer::refused(denied.why).json();
    }
    if (answer["status"] == "ok") reached_ = true;
    if (!reached_ && answer["status"] == "fail") answer["status"] = "unknown";
    if (answer.contains("why")) {
      const Json why = without_secrets(answer["why"].get<std::string>(), settings_.access);
      answer["why"] = Json::parse(why.dump(-1, ' ', false, Json::error_handler_t::replace));  // a server's words need not be UTF-8
    }
    return answer;
  }

  Json ask(const Json& asked) {
    const auto began = std::chrono::steady_clock::now();
    Json answer = client_->ask(Request(asked)).json();
    if (asked.at("op") != "read" || answer["status"] == "ok") return answer;
    // A connection may have been closed since it was used last, and to ask again does a read no harm.
    if (std::chrono::steady_clock::now() - began < std::chrono::milliseconds(settings_.timeout_ms) / 2)
      answer = client_->ask(Request(asked)).json();
    if (!reached_ && !launched_) deny_if_tls_is_expected(answer.value("why", ""));
    return answer;
  }

  void deny_if_tls_is_expected(const std::string& why) const {
    if (settings_.access.tls || form_.tls_schemes.empty()) return;
    for (const std::string& address : settings_.at) {
      if (why.contains(address + ": " + std::string(kClosedWithoutAnswer)) && speaks_tls(address, settings_.timeout_ms))
        throw Denied{address + ": the server expects TLS; write --at " + form_.tls_schemes.front() + "://" + address};
    }
  }

  std::unique_ptr<Client> client_;
  const Settings& settings_;
  UrlForm form_;
  bool launched_;
  bool reached_ = false;  ///< until an operation succeeds, a refusal does not mean that there is nothing, and Clio asks again
};

void wait_until_ready(const System& system, const Settings& settings) {
  std::string told;
  for (;;) {
    const std::string missing = system.missing(settings);
    if (missing.empty()) return;
    if (missing != told) std::cerr << without_secrets(missing, settings.access) << std::endl;
    told = missing;
    std::this_thread::sleep_for(kLookAgainAfter);
  }
}

/// Of the environment that clients are started with; 0 without it.
std::uint64_t number_in(const char* name) {
  const char* const text = std::getenv(name);
  return text == nullptr ? 0 : std::strtoull(text, nullptr, 10);
}

}  // namespace

std::string Settings::node_at(std::string_view address) const {
  const auto found = std::ranges::find(at, address);
  return found == at.end() ? std::string(address) : "n" + std::to_string(found - at.begin());
}

void System::watch(const Settings&) const { throw std::logic_error(name() + " handles failover itself"); }

int run(System& system, int argc, char** argv) {
  platform::set_program_name(argv[0]);
  Settings settings;
  AccessOptions options;
  settings.reads = system.reads().front();
  settings.object = system.objects().front();
  CLI::App program("Lets 'clio record --system " + system.name() + "' send requests to " + system.name() + " (docs/recipes.md)",
                   "clio-" + system.name());
  program.require_subcommand(1);
  // Clio looks for the variable's name in this text.
  program.footer("Arguments that contain a password can be passed as CLIO_ARGUMENT_1, CLIO_ARGUMENT_2, ... in the environment.");
  CLI::App& servers = *program.add_subcommand("servers", "Print the processes that make up the store, as JSON");
  CLI::App& ready = *program.add_subcommand("ready", "Wait until all servers have joined the cluster");
  CLI::App& client = *program.add_subcommand("client", "Execute requests from standard input (docs/clients.md)");
  CLI::App& watch = *program.add_subcommand("watch", "Replace a failed primary, for stores without built-in failover");
  for (CLI::App* action : {&servers, &ready, &client, &watch}) {
    action->add_option("--nodes", settings.nodes, "The number of data servers")->check(CLI::Range(1, 9));
    action->add_option("--reads", settings.reads, "Which servers handle reads")->check(CLI::IsMember(system.reads()));
    action->add_option("--object", settings.object, "The type of object stored under each key")->check(CLI::IsMember(system.objects()));
    action->add_option("--timeout", settings.timeout_ms, "Milliseconds to wait for a server")->check(CLI::Range(1, 600'000));
    if (action != &servers) add_access_options(*action, options);
    system.add_options(*action);
  }
  const std::vector<std::string> arguments = arguments_of(argc, argv);
  try {
    program.parse(std::vector<std::string>(arguments.rbegin(), arguments.rend()));
  } catch (const CLI::ParseError& error) {
    std::ostringstream said;
    const int status = program.exit(error, std::cout, said);
    std::string message = said.str();
    for (std::size_t i = 0; i < arguments.size(); ++i) {
      const bool after_name = i > 0 && arguments[i - 1].ends_with("password");
      if (after_name || arguments[i].contains('@') || arguments[i].contains("password=")) message = without_password(message, arguments[i]);
    }
    std::cerr << message;
    return status == 0 ? 0 : 2;
  }
  std::string failure;
  try {
    options.launched = options.launched || watch.parsed();
    if (!servers.parsed()) {
      Deployment deployment = deployment_asked(options, system.url_form());
      settings.at = std::move(deployment.addresses);
      settings.access = std::move(deployment.access);
    }
    if (servers.parsed()) std::cout << json_of(system.servers(settings), settings.nodes).dump(2) << '\n';
    if (ready.parsed()) wait_until_ready(system, settings);
    if (watch.parsed()) system.watch(settings);
    if (client.parsed()) Service(system, settings, options.launched).run();
    return 0;
  } catch (const Denied& denied) {
    failure = with_hint(denied, settings.access);
  } catch (const std::exception& error) {
    failure = error.what();
  }
  std::cerr << "clio-" + system.name() + ": " + without_secrets(failure, settings.access) + "\n";
  return 2;
}

Answer Lost::outcome() const { return sent ? Answer::unknown(why) : Answer::refused(why); }

Json value_of(std::string_view text) {
  Json value = parse_shallow<Json>(text, nullptr, false);
  return value.is_discarded() ? Json(text) : value;
}

std::size_t session() { return number_in("CLIO_SESSION"); }
std::mt19937_64 random_of_session() { return std::mt19937_64(number_in("CLIO_SEED") * 1000 + session()); }

}  // namespace clio::systems
