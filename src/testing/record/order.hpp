#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/record/description.hpp"

namespace clio {

/// The output paths of `clio record`. An empty path disables that output.
struct RecordOutputs {
  std::string history = {}, trace = {}, tested = {}, pcap = {};
  std::string folder = {};  ///< for the nodes' data and logs
  std::string record = {};  ///< the file for the RunRecord, which the parent process reads
};

/// A request from one Clio process to another to execute a run, passed with `clio record --order FILE`. The writer and the reader are the
/// same program, so the file has no version.
struct Order {
  static constexpr int kAnswers = 3, kOrderRefused = 100, kOrderFailed = 101;

  /// The test to run. The file stores only the fields that determine the run: the system under test, the runtime, the checks on logs and
  /// the settings. A swarm's fault profile is not stored, because the receiving process can generate it from these fields.
  TestDescription test;
  std::string scenario_file = {};  ///< a saved scenario with explicit operations; if set, it replaces the settings in `test`
  RecordOutputs outputs = {};
  bool stops_at_exit = false;  ///< if true, the run ends at the first unexpected server exit or failed assertion
  bool skips_checks = false;   ///< if true, the `finally` checks of the server file are skipped

  /// True if the process should stay alive and execute more orders, resuming each run from a snapshot. The protocol is:
  /// - The process rereads the order file whenever it receives a byte on its standard input.
  /// - After each run, it writes the run's wait status, as an int, to the file descriptor kAnswers.
  /// - The status kOrderRefused means that no snapshot is usable for the run.
  /// - The status kOrderFailed means that a snapshot could not be taken or restored.
  /// - If the servers cannot be snapshotted, the process exits after the first run.
  bool goes_on = false;
  std::vector<run::Time> moments = {};  ///< the times in this run at which to take snapshots for later runs, in ascending order

  /// The order may contain passwords, so `file` must be in a private directory. Throws std::runtime_error.
  void write(const std::filesystem::path& file) const;
  /// Throws UsageError.
  [[nodiscard]] static Order read(const std::filesystem::path& file);
};

}  // namespace clio
