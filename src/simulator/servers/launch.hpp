#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/run/scenario.hpp"
#include "src/simulator/runtime/log_rules.hpp"
#include "src/simulator/servers/servers_to_run.hpp"

namespace clio {

/// How messages and log file names refer to the set-up command (Launch::setup).
inline constexpr const char* kSetupName = "setup";

/// Describes how to start a store and its clients (docs/formats/server-file.md). Its strings still contain their placeholders.
struct Launch {
  using Texts = std::vector<std::pair<std::string, std::string>>;  ///< pairs of name and text

  struct Process {
    /// The node's index, or Launch::nodes for an auxiliary process, which belongs to no node and is exempt from faults.
    std::size_t node = 0;
    std::string name, command;
    Texts files = {};     ///< the names and contents of files that are written into the node's directory whenever it is created or emptied
    bool fenced = false;  ///< if true, being killed by SIGKILL is not a failure, because the user's supervisor may do that
    std::string first_start = {};   ///< replaces `command` at the first start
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
    std::vector<std::string> order = {};  ///< the values of {version}
    std::string finalize = {};
  };
  /// A placeholder whose value is chosen for each run.
  struct Choice {
    std::string name;
    std::vector<std::string> values;
    std::size_t chosen = 0;
  };

  /// The settings of a role (a group of nodes that run the same programs), apart from its processes.
  struct OfRole {
    enum class Listens : std::uint8_t { on_its_port, on_any_port, nowhere };

    std::string setup = {};  ///< replaces Launch::setup
    Texts environment = {};  ///< in addition to Launch::environment
    /// The port numbers in the simulator, by port name; the name of {port} is "".
    std::map<std::string, std::uint16_t, std::less<>> fixed_ports = {};
    Listens listens = Listens::on_its_port;
  };

  std::size_t nodes = 0;
  run::Roles roles = {};
  std::vector<OfRole> of_roles = {};  ///< one for each of `roles`
  std::vector<Process> processes = {};
  std::vector<std::string> ports = {};             ///< the names of additional ports
  std::vector<std::string> translated_ports = {};  ///< see Runtime::Links::translated
  std::vector<List> lists = {};
  Texts environment = {};
  /// A command that runs before a node's processes start, whenever the node's directory is new or has been emptied.
  std::string setup = {};
  std::string init = {};  ///< a command that runs as soon as every node listens on its port, and is retried until it succeeds
  /// A command that succeeds once all servers are ready; if it is empty, Clio waits until every node listens on its port.
  std::string ready = {};
  std::string client = {};
  std::vector<OwnFault> faults = {};
  std::vector<Choice> choices = {};
  std::vector<std::string> fail_on = {};  ///< a log line that matches one of these fails the run; see LinePatterns
  LogRules rules = {};
  std::string leader = {};  ///< the pattern of the log line that announces a new leader; see LinePatterns
  std::vector<MemberCommands> members = {};
  Versions versions = {};
  Texts finally = {};  ///< commands that must succeed after the faults
  StartOptions start = {};

  /// Returns the membership and versions at the start of a run.
  [[nodiscard]] run::Changes changes() const;
  /// Returns the `add`, `remove` or `finalize` command that carries out the change. Precondition: the launch has such a command.
  [[nodiscard]] const std::string& command_of(const run::Fault& change) const;
  [[nodiscard]] run::Cluster cluster() const { return {nodes, roles}; }
  /// Returns the settings of the node's role, or the defaults if there are no roles.
  [[nodiscard]] const OfRole& of_node(std::size_t node) const;
  /// Returns the nodes that are assigned to a client session, one per role. If the client command has placeholders for particular roles,
  /// such as {ROLE.addresses}, only those roles are included.
  [[nodiscard]] run::NodeSet homes_of(std::size_t session) const;

  /// Applies an assignment NAME=VALUE, so that the Choice named NAME has this value in every run. Returns an error if the assignment is
  /// invalid. Ignores ROLE.nodes=N, which is applied when the server file is read.
  [[nodiscard]] std::optional<std::string> fix(const std::string& assignment);
  /// Selects the value of each Choice for a run. Uses the scenario's values if it has any; otherwise the values depend on
  /// Scenario::seed_of_start(). Returns the choices whose selected value is not the first in their list. Fails if the scenario has a choice
  /// that the server file does not define.
  [[nodiscard]] Result<run::Choices, std::string> choose(const run::Scenario& scenario);
};

/// The shell command that runs Clio's adapter program for a particular store (a "system"). For "redis --wait 1", the program is clio-redis,
/// found next to Clio or on the PATH, and `arguments` is "--wait 1". If named() fails, its error says what was expected.
struct SystemProgram {
  std::string command;    ///< quoted for a shell
  std::string arguments;  ///< the settings that follow the system's name

  [[nodiscard]] static Result<SystemProgram, std::string> named(const std::string& system);
  /// True if the program can read arguments from the environment variables CLIO_ARGUMENT_1, ..., as Clio's own adapters can. Runs the
  /// program with --help to find out.
  [[nodiscard]] bool takes_hidden_arguments() const;
  /// Returns a command line. `action` is "servers", "ready" or "client" (see adapters/systems/system.hpp).
  [[nodiscard]] std::string line(const std::string& action, const std::string& more) const {
    return command + " " + action + " " + arguments + " " + more;
  }
};

/// Returns a launch with one process per node, named "server". Its client is not set.
[[nodiscard]] Launch launch_of_command(const std::string& server, std::size_t nodes);
/// Asks the adapter program how to start its store: runs the program directly, not in a Runtime, and parses its output as a Launch. Every
/// invocation of the program ("servers", "ready" and "client") receives `settings` and the number of nodes.
[[nodiscard]] Result<Launch, std::string> launch_of_system(const SystemProgram& program, const std::string& settings, std::size_t nodes);

}  // namespace clio
