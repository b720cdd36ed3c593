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

/// What the set-up command is called in messages and in the name of its log.
inline constexpr const char* kSetupName = "setup";

/// What it takes to start a store and to ask it (docs/formats/server-file.md). Its texts still hold their placeholders.
struct Launch {
  using Texts = std::vector<std::pair<std::string, std::string>>;  ///< by name

  struct Process {
    std::size_t node = 0;  ///< `nodes` stands for a process beside the nodes, which no fault hits
    std::string name, command;
    Texts files = {};               ///< written into the node's folder while that is new
    bool fenced = false;            ///< a supervisor may end it with SIGKILL, which is then no failure
    std::string first_start = {};   ///< replaces `command` when it is started for the first time
    std::string join_command = {};  ///< replaces `command` once the node has been emptied to be added
  };
  /// A placeholder that stands for one entry for each node.
  struct List {
    std::string name, each, separator;
  };

  /// A fault of the user's.
  struct OwnFault {
    std::string name, command;
    std::string undo = {};  ///< is repeated until it succeeds, once the fault's time is over
  };
  /// How the members of all nodes, or of a role, are changed.
  struct MemberCommands {
    run::Membership::Rules rules;
    std::string add, remove;
  };
  struct Versions {
    run::Versions::Rules rules = {};
    std::vector<std::string> order = {};  ///< the values of {version}
    std::string finalize = {};
  };
  /// A placeholder whose value each run draws.
  struct Choice {
    std::string name;
    std::vector<std::string> values;
    std::size_t chosen = 0;
  };

  /// What a role has beside its processes.
  struct OfRole {
    enum class Listens : std::uint8_t { on_its_port, on_any_port, nowhere };

    std::string setup = {};                                              ///< replaces that of the launch
    Texts environment = {};                                              ///< beside that of the launch
    std::map<std::string, std::uint16_t, std::less<>> fixed_ports = {};  ///< in the simulator, by name; {port} has the empty one
    Listens listens = Listens::on_its_port;
  };

  std::size_t nodes = 0;
  run::Roles roles = {};
  std::vector<OfRole> of_roles = {};  ///< one for each of `roles`
  std::vector<Process> processes = {};
  std::vector<std::string> ports = {};             ///< the names of further ports
  std::vector<std::string> translated_ports = {};  ///< Runtime::Links::translated
  std::vector<List> lists = {};
  Texts environment = {};
  std::string setup = {};  ///< runs for a node whose folder is new, before its processes
  std::string init = {};   ///< is repeated until it has succeeded once, as soon as every node listens
  std::string ready = {};  ///< succeeds once all servers take part; empty: every node listens on its port
  std::string client = {};
  std::vector<OwnFault> faults = {};
  std::vector<Choice> choices = {};
  std::vector<std::string> fail_on = {};  ///< as LinePatterns takes them
  LogRules rules = {};
  std::string leader = {};  ///< as in ServersToRun
  std::vector<MemberCommands> members = {};
  Versions versions = {};
  Texts finally = {};  ///< commands that must succeed after the faults
  StartOptions start = {};

  /// As they are at the start of a run.
  [[nodiscard]] run::Changes changes() const;
  /// Of an add, remove or finalize. Precondition: there is one.
  [[nodiscard]] const std::string& command_of(const run::Fault& change) const;
  [[nodiscard]] run::Cluster cluster() const { return {nodes, roles}; }
  /// Without roles, it has only defaults.
  [[nodiscard]] const OfRole& of_node(std::size_t node) const;
  /// The session's own node of each role that the client's command names. If that names none, it is of every role.
  [[nodiscard]] run::NodeSet homes_of(std::size_t session) const;

  /// Makes VALUE the only value of a choice, given NAME=VALUE. Returns what is wrong with that. ROLE.nodes=N has been applied before.
  [[nodiscard]] std::optional<std::string> fix(const std::string& assignment);
  /// Takes the scenario's choices, or deals them out over the starts. Returns those that have not their first value. The error names one
  /// that it lacks.
  [[nodiscard]] Result<run::Choices, std::string> choose(const run::Scenario& scenario);
};

/// The program of a system as a shell calls it: "redis --wait 1" is clio-redis beside this program or on the PATH. What follows the name is
/// left to `arguments`. The error says what was expected.
struct SystemProgram {
  std::string command;    ///< quoted for a shell
  std::string arguments;  ///< the system's own settings

  [[nodiscard]] static Result<SystemProgram, std::string> named(const std::string& system);
  /// Whether it reads arguments from CLIO_ARGUMENT_1, ... as Clio's own programs do. It runs the program with --help.
  [[nodiscard]] bool takes_hidden_arguments() const;
  /// `action` is one of adapters/systems/system.hpp: servers, ready, client.
  [[nodiscard]] std::string line(const std::string& action, const std::string& more) const {
    return command + " " + action + " " + arguments + " " + more;
  }
};

/// One process for each node, named "server". It has no client yet.
[[nodiscard]] Launch launch_of_command(const std::string& server, std::size_t nodes);
/// Asks the system's program, outside any runtime. All its actions are told `settings` and the number of nodes.
[[nodiscard]] Result<Launch, std::string> launch_of_system(const SystemProgram& program, const std::string& settings, std::size_t nodes);

}  // namespace clio
