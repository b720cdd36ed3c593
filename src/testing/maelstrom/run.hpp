#pragma once

#include <chrono>
#include <filesystem>
#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "checker/support/result.hpp"
#include "src/testing/maelstrom/mistakes.hpp"
#include "src/testing/maelstrom/network.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// The fault-free pause between a run's main phase (the workload and the faults) and its final phase (the final reads).
inline constexpr Micros kRecovery = 10 * kSecond;

/// The results of a run. If the run was loaded from a directory that Maelstrom wrote, only the history is set.
struct Run {
  std::string history;  ///< history.edn
  std::optional<Traffic> traffic = {};
  std::vector<Mistake> mistakes = {};  ///< in the order in which they were noticed
  /// The operations of the main phase. The run can be reproduced from these operations, `faults` and the seed.
  std::vector<run::Invoked> invoked = {};
  std::vector<Fault> faults = {};
  Micros began = 0;                     ///< when the main phase began, on the clock of the history
  std::vector<std::string> hints = {};  ///< hints about surprising behaviour of the services, to show if the run fails
  std::vector<Warning> remarks = {};    ///< the runtime's warnings, for example about nondeterministic programs
  /// Why the run ended early, for example because a node did not reply to `init`, a signal arrived, or a thread was spinning. Empty if the
  /// run finished. A run that ended early is never valid.
  std::string abandoned = {};
  int signal = 0;  ///< the signal that ended the run early, or 0
  /// The contents of history.txt, for a kafka run that Maelstrom stored. It is needed because Maelstrom's history.edn omits the results of
  /// the final polls.
  std::string printed_history = {};
  run::FaultEffects fault_effects = {};
  bool has_logged = false;     ///< true if some node has written a line to its standard error
  bool reached_limit = false;  ///< true if a limit ended the run early, such as the limit on real time or on the number of messages
};

/// Selects the files that a run writes, and what it prints while it is running.
struct Outputs {
  /// An existing directory for the run's files: trace.jsonl, node-logs/NODE.log, and node-data/NODE for each node that wrote files. If the
  /// path is empty, no files are saved.
  std::filesystem::path folder = {};
  std::ostream *log_stderr = nullptr, *log_net_send = nullptr, *log_net_recv = nullptr;
  /// Receives occasional progress lines during a long run. They depend on real time, so they must not be written to any stored file.
  std::ostream* progress = nullptr;
  std::chrono::milliseconds progress_after = std::chrono::seconds(5);  ///< real time until the first progress line
};

/// Returns why the simulator cannot run on this machine, or `nullopt` if it can.
[[nodiscard]] std::optional<std::string> why_no_simulator();

/// Starts the nodes, runs the workload while injecting faults, and stops the nodes. Returns an error message if the run could not be
/// executed. A process can execute only one run at a time. Precondition: Workers::refusal(test) is `nullopt`.
[[nodiscard]] Result<Run, std::string> run_test(const Test& test, const Outputs& outputs = {});

/// Describes a fault: "partition: n0 | n1 n2", "kill n1", "loss of 30 % of the messages".
[[nodiscard]] std::string text_of(const Fault& fault, const Test& test);

}  // namespace clio::maelstrom
