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

/// A request from one Clio process to another to execute a run, passed with `clio record --job FILE`. The writer and the reader are the
/// same program, so the file has no version.
struct Job {
  static constexpr int kAnswers = 3, kRefused = 100, kFailed = 101;

  TestDescription test;            ///< as far as description_json() stores it
  std::string scenario_file = {};  ///< a saved scenario with explicit operations; if set, it replaces the settings in `test`
  RecordOutputs outputs = {};
  bool stops_at_exit = false;  ///< if true, the run ends at the first unexpected server exit or failed assertion
  bool skips_checks = false;   ///< if true, the `finally` checks of the server file are skipped

  /// True if the process should stay alive and execute more jobs, resuming each run from a snapshot. The protocol is:
  /// - The process rereads the job file whenever it receives a byte on its standard input.
  /// - After each run, it writes the run's wait status, as an int, to the file descriptor kAnswers.
  /// - The status kRefused means that no snapshot is usable for the run.
  /// - The status kFailed means that a snapshot could not be taken or restored.
  /// - If the servers cannot be snapshotted, the process exits after the first run.
  bool goes_on = false;
  std::vector<run::Time> moments = {};  ///< the times in this run at which to take snapshots for later runs, in ascending order

  /// The job may contain passwords, so `file` must be in a private directory. Throws std::runtime_error.
  void write(const std::filesystem::path& file) const;
  /// Throws UsageError.
  [[nodiscard]] static Job read(const std::filesystem::path& file);
};

}  // namespace clio
