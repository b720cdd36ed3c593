#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/runtime/log_rules.hpp"
#include "src/simulator/scenario/scenario.hpp"
#include "src/simulator/servers/container.hpp"
#include "src/simulator/servers/servers_to_run.hpp"

namespace clio {

/// How messages and log file names refer to the set-up command (Launch::setup).
inline constexpr const char* kSetupName = "setup";

/// Describes how to start a store and its clients (docs/formats/server-file.md). Its strings still contain their placeholders.
struct Launch {
  using Texts = std::vector<std::pair<std::string, std::string>>;  ///< pairs of name and text

  struct Process {
    /// The index of the process's node. An auxiliary process has no node and is exempt from faults; its `node` equals the number of nodes.
    std::size_t node = 0;
    std::string name, command;
    Texts files = {};               ///< the files (name and contents) to write into the node's directory when it is new or has been emptied
    bool fenced = false;            ///< if true, death by SIGKILL is not a failure, because the user's watchdog process may send it
    std::string first_start = {};   ///< used instead of `command` for the first start only
    std::string join_command = {};  ///< replaces `command` after the node has been removed and its data erased
  };
  /// A user-defined placeholder that expands to a list: `each` is filled in for every node, and the results are joined by `separator`.
  struct List {
    std::string name, each, separator;
  };

  /// A user-defined fault.
  struct OwnFault {
    std::string name, command;
    std::string undo = {};  ///< a command that runs when the fault ends, and is retried until it succeeds
  };
  /// The commands that add a node to the cluster and remove a node from it. They apply either to all nodes or to the nodes of one role.
  struct MemberCommands {
    run::Membership::Rules rules;
    std::string add, remove;
  };
  struct Versions {
    run::Versions::Rules rules = {};
    std::vector<std::string> order = {};  ///< the values of the placeholder {version}, oldest first
    std::string finalize = {};
  };
  /// A placeholder whose value is chosen for each run.
  struct Choice {
    std::string name;
    std::vector<std::string> values;
    std::size_t chosen = 0;
  };

  /// The settings of a role, which is a group of nodes that run the same programs. The programs are listed in Launch::processes.
  struct OfRole {
    enum class Listens : std::uint8_t { on_its_port, on_any_port, nowhere };

    std::string setup = {};  ///< replaces Launch::setup
    Texts environment = {};  ///< in addition to Launch::environment
    /// Maps port names to the fixed port numbers that the role uses in the simulator. The main port, {port}, has the empty name.
    std::map<std::string, std::uint16_t, std::less<>> fixed_ports = {};
    Listens listens = Listens::on_its_port;
  };

  std::size_t nodes = 0;
  run::Roles roles = {};
  std::vector<OfRole> of_roles = {};  ///< one for each of `roles`
  std::vector<Process> processes = {};
  /// The nodes that have an image. If the command of such a node's process is empty, the process runs the container's command.
  std::map<std::size_t, NodeContainer> containers = {};
  std::vector<std::string> ports = {};  ///< the names of additional ports
  /// The ports whose traffic contains node addresses. In a real-time run, Clio rewrites those addresses to point to its proxies.
  std::vector<std::string> translated_ports = {};
  std::vector<List> lists = {};
  Texts environment = {};
  /// A command that runs before a node's processes start, whenever the node's directory is new or has been emptied.
  std::string setup = {};
  std::string init = {};  ///< a command that runs as soon as every node listens on its port, and is retried until it succeeds
  /// A command that succeeds once all servers are ready; if it is empty, Clio waits until every node listens on its port.
  std::string ready = {};
  std::string client = {};
  std::optional<std::size_t> image_of_client = {};  ///< the node in whose image the clients run
  std::vector<OwnFault> faults = {};
  std::vector<Choice> choices = {};
  std::vector<std::string> fail_on = {};  ///< a log line that matches one of these fails the run; see LinePatterns
  LogRules rules = {};
  std::string leader = {};  ///< the pattern of the log line that announces a new leader; see LinePatterns
  std::vector<MemberCommands> members = {};
  Versions versions = {};
  Texts finally = {};  ///< commands that must succeed after the faults
  StartOptions start = {};
  /// The ports that the client will use, if the servers' command does not say where they listen. Used only in the simulator.
  std::vector<std::uint16_t> ports_of_client = {};
  std::string addresses = {};              ///< where the built-in client sends its requests by default
  std::vector<std::string> warnings = {};  ///< every run reports these

  /// Returns the membership and versions at the start of a run.
  [[nodiscard]] run::Changes changes() const;
  /// Returns the `add`, `remove` or `finalize` command that carries out the change. Precondition: the launch has such a command.
  [[nodiscard]] const std::string& command_of(const run::Fault& change) const;
  [[nodiscard]] run::Cluster cluster() const { return {nodes, roles}; }
  /// Returns the settings of the node's role, or the defaults if there are no roles.
  [[nodiscard]] const OfRole& of_node(std::size_t node) const;
  /// Returns null unless the node has an image.
  [[nodiscard]] const NodeContainer* container_of(std::size_t node) const;
  /// Returns the nodes that a session's client is configured to contact, one from each role. If the client command mentions specific roles,
  /// as in {ROLE.addresses}, the result covers only those roles.
  [[nodiscard]] run::NodeSet homes_of(std::size_t session) const;

  /// Applies a --choose option of the form NAME=VALUE, so that the Choice NAME has this value in all runs. Returns an error if the option
  /// is invalid. An option that sets a role's size (ROLE.nodes=N) is ignored, because it was applied when the server file was read.
  [[nodiscard]] std::optional<std::string> fix(const std::string& assignment);
  /// Selects this run's value for each Choice, and returns the values that differ from the default (a Choice's first value). The values are
  /// generated from Scenario::seed_of_start(), unless the scenario lists choices. Fails if the scenario lists a choice that the server file
  /// does not define.
  [[nodiscard]] Result<run::Choices, std::string> choose(const run::Scenario& scenario);
};

/// The program through which Clio tests a particular store (an adapter). For --system "redis --wait 1", the program is clio-redis and
/// `arguments` is "--wait 1". The program must be next to Clio or on the PATH.
struct SystemProgram {
  std::string command;    ///< quoted for a shell
  std::string arguments;  ///< the settings that follow the system's name

  [[nodiscard]] static Result<SystemProgram, std::string> named(const std::string& system);
  /// True if the program can read arguments from the environment variables CLIO_ARGUMENT_1, ..., which keeps passwords off its
  /// command line. Clio's own adapters can. Runs the program with --help to find out.
  [[nodiscard]] bool takes_hidden_arguments() const;
  /// Returns a command line. `action` is "servers", "ready" or "client" (see adapters/systems/system.hpp).
  [[nodiscard]] std::string line(const std::string& action, const std::string& more) const {
    return command + " " + action + " " + arguments + " " + more;
  }
};

/// Returns a launch with one process per node, named "server". Its client is not set.
[[nodiscard]] Launch launch_of_command(const std::string& server, std::size_t nodes);
/// Asks the adapter how to start its store: runs its "servers" action outside any Runtime, and parses the output as a Launch. `settings`
/// and the number of nodes are passed to that action, and also to the `ready` and `client` commands of the returned launch.
[[nodiscard]] Result<Launch, std::string> launch_of_system(const SystemProgram& program, const std::string& settings, std::size_t nodes);

}  // namespace clio
