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

/// The calm between the main phase and the final one.
inline constexpr Micros kRecovery = 10 * kSecond;

/// What a run came to. A stored run of Maelstrom's has only its history.
struct Run {
  std::string history;  ///< history.edn
  std::optional<Traffic> traffic = {};
  std::vector<Mistake> mistakes = {};      ///< in the order in which they were noticed
  std::vector<run::Invoked> invoked = {};  ///< Workers::invoked(); with `faults` and the same seed they give the same run
  std::vector<Fault> faults = {};
  Micros began = 0;                       ///< when the main phase began, on the clock of the history
  std::vector<std::string> hints = {};    ///< Services::hints()
  std::vector<std::string> remarks = {};  ///< Runtime::remarks()
  /// Why the run ended early: a node did not answer `init`, a signal came, a thread spins. Such a run is never valid.
  std::string abandoned = {};
  int signal = 0;  ///< that ended it early; 0: none
  /// history.txt of a kafka run of Maelstrom's. Its history.edn lacks what the final polls returned.
  std::string printed_history = {};
  run::FaultEffects fault_effects = {};
  bool has_logged = false;     ///< some node has written a line to its standard error
  bool reached_limit = false;  ///< `abandoned` names a limit
};

/// What is kept of a run, and what is printed while it runs.
struct Outputs {
  /// Gets node-logs/NODE.log, trace.jsonl, and node-data/NODE if the node wrote files. It must exist. Empty: nothing is kept.
  std::filesystem::path folder = {};
  std::ostream *log_stderr = nullptr, *log_net_send = nullptr, *log_net_recv = nullptr;
  /// Gets a line now and then that says how far a long run is. The lines depend on real time, so they belong in no stored file.
  std::ostream* progress = nullptr;
  std::chrono::milliseconds progress_after = std::chrono::seconds(5);  ///< real time until the first line
};

/// Why this machine cannot simulate; nothing if it can.
[[nodiscard]] std::optional<std::string> why_no_simulator();

/// Starts the nodes, runs the workload under its faults, and ends them. One process makes one run at a time. The error says why there is no
/// run. Precondition: !Workers::refusal(test).
[[nodiscard]] Result<Run, std::string> run_test(const Test& test, const Outputs& outputs = {});

/// "partition: n0 | n1 n2", "kill n1", "loss of 30 % of the messages".
[[nodiscard]] std::string text_of(const Fault& fault, const Test& test);

}  // namespace clio::maelstrom
