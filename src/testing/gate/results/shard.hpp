#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/support/text/shard.hpp"
#include "src/testing/gate/config/config.hpp"
#include "src/testing/gate/results/result.hpp"
#include "src/testing/gate/run.hpp"

namespace clio::gate {

/// Returns the consecutive range of a gate's seeds that this shard runs. The range may be empty.
[[nodiscard]] Seeds seeds_of(const Shard& shard, const Seeds& all);

/// The data that the gate records for one run. A shard file stores one such record per line. When shards are merged, each record is
/// processed as if its run had been executed locally.
struct Made {
  std::size_t which = 0;            ///< the index of the case
  bool skipped = false;             ///< true if the run is ignored: its case needs no more runs, or the gate was interrupted
  bool twice = false;               ///< true if the run was executed twice to check that it is deterministic
  std::string folder;               ///< the run's directory, relative to the gate's directory; empty for an in-memory run
  std::filesystem::path elsewhere;  ///< for a run that comes from a shard, the directory in which the shard left the run's files
  std::vector<Warning> warnings;    ///< warnings from the simulator, or from parsing the history that a command wrote
  Distribution latency;
  Run run;
};
[[nodiscard]] std::string line_of(const Made& made, const Config& config);
/// True if the case should stop after this run, because later seeds would only repeat the same error. There are three such errors: the run
/// could not be simulated, `clio maelstrom test` could not execute it, or no operation succeeded during calibration.
[[nodiscard]] inline bool ends_its_case(const Case& one, const Made& made) {
  return ((one.simulated_servers() || one.runs->traits().validates) && made.run.grade == Grade::not_run) ||
         std::ranges::count(made.warnings, run::kSurveyUnanswered, &Warning::code) > 0;
}

/// A shard's file (FOLDER/shard.jsonl), which consists of a header line, one line for each run, and an end line.
class ShardFile {
 public:
  /// The name of the file within a gate's directory.
  static constexpr std::string_view kName = "shard.jsonl";
  /// Returns the first line, which identifies the shard and contains the settings that all shards of the gate must share.
  [[nodiscard]] static std::string header(const Shard& shard, const Config& config, const std::string& path, std::string_view program);
  [[nodiscard]] static std::string end(std::uint64_t elapsed_ms, const std::string& interruption);

  /// Opens the file in a gate's directory, and validates its header and end lines.
  [[nodiscard]] static Result<ShardFile, std::string> open(const std::filesystem::path& folder);

  [[nodiscard]] const Shard& shard() const { return shard_; }
  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  [[nodiscard]] std::uint64_t elapsed_ms() const { return elapsed_ms_; }
  /// Returns what differs between the two shards, such as "seeds" or "limits". Empty if both belong to the same gate.
  [[nodiscard]] std::string difference(const ShardFile& other) const;
  /// Returns the parsed configuration of the whole gate, which all shards share. configuration() returns the text of that configuration,
  /// and path() returns the path of its file.
  [[nodiscard]] Result<Config, std::string> config() const;
  [[nodiscard]] const std::string& configuration() const { return configuration_; }
  /// Returns each case's test settings, which must be the same in all shards. May be empty.
  [[nodiscard]] const std::vector<Described>& descriptions() const { return descriptions_; }
  [[nodiscard]] const std::string& path() const { return path_; }

  /// Calls `take` with each run in order. Throws UnwritableEvidence if a line is damaged, missing, duplicated or out of order.
  void each_run(const Config& config, const std::function<void(Made)>& take) const;

 private:
  std::filesystem::path folder_;
  Shard shard_;
  std::string configuration_, path_, program_;
  std::string objects_;               ///< a hash of the scripts that define the data types under test; may be empty
  bool asynchronous_models_ = false;  ///< false if its runs were not checked for `eventual`
  std::vector<Described> descriptions_;
  Seeds seeds_;
  std::int64_t timeout_ms_ = 0;
  std::size_t memory_mib_ = 0;
  std::uint64_t elapsed_ms_ = 0;
};

/// Finds the shards below these directories and returns them in order. Returns an error if a shard is missing, duplicated, unfinished, or
/// belongs to a different gate.
[[nodiscard]] Result<std::vector<ShardFile>, std::string> shards_below(const std::vector<std::string>& folders);

}  // namespace clio::gate
