#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/record/description.hpp"

namespace clio {

/// Where `clio record` writes. An empty path asks for nothing.
struct RecordOutputs {
  std::string history = {}, trace = {}, tested = {}, pcap = {};
  std::string folder = {};  ///< for the nodes' data and logs
  std::string record = {};  ///< for run::write_record()
};

/// A run that one Clio asks of another, with `clio record --order FILE`. Both ends are the same program, so the file has no version.
struct Order {
  static constexpr int kAnswers = 3, kOrderRefused = 100, kOrderFailed = 101;

  /// The file holds what makes the run: what is run, the runtime, what is asked of logs, and the settings. A swarm's world is drawn again
  /// from these.
  TestDescription test;
  std::string scenario_file = {};  ///< if the run has a plan; it replaces the settings
  RecordOutputs outputs = {};
  bool stops_at_exit = false;  ///< as in SystemRun
  bool skips_checks = false;   ///< likewise

  /// Further runs will be ordered, which go on from snapshots. The process reads the file again after each byte on its standard input.
  /// When a run is over, it writes the run's wait status to kAnswers, as an int. A status of kOrderRefused means that no snapshot fits,
  /// and kOrderFailed that one could not be taken or restored. If the servers allow no snapshot, it makes the first run, and ends.
  bool goes_on = false;
  std::vector<run::Time> moments = {};  ///< at which further snapshots are worth taking, in ascending order

  /// It may hold passwords, so `file` must be in a private folder. Throws std::runtime_error.
  void write(const std::filesystem::path& file) const;
  /// Throws UsageError.
  [[nodiscard]] static Order read(const std::filesystem::path& file);
};

}  // namespace clio
